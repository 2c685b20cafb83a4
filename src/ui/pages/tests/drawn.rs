//! Draws the page without a browser, and reads what it shows.

use super::Page;
use scraper::{ElementRef, Selector};
use yew::prelude::*;

/// The page as HTML, at the moment when it was drawn. Charts need a size first: [`Gesture::Size`](super::Gesture::Size).
pub struct Drawn(scraper::Html);

pub fn render(html: Html) -> String {
    futures::executor::block_on(crate::ui::elements::render(html))
}

impl Page {
    /// Draws the whole page, as a browser would show it now.
    pub fn drawn(&self) -> Drawn {
        Drawn(scraper::Html::parse_fragment(&render(self.draw())))
    }

    /// The text of the first element that the selector finds.
    pub fn text(&self, selector: &str) -> String {
        self.drawn().text(selector)
    }
}

impl Drawn {
    /// All elements that the selector finds, in the order of the page.
    pub fn all(&self, selector: &str) -> Vec<ElementRef<'_>> {
        let selector = Selector::parse(selector).expect("a test has a valid selector");
        self.0.select(&selector).collect()
    }

    /// The first element that the selector finds.
    #[track_caller]
    pub fn one(&self, selector: &str) -> ElementRef<'_> {
        let first = self.all(selector).into_iter().next();
        first.unwrap_or_else(|| panic!("the page shows no {selector}"))
    }

    pub fn has(&self, selector: &str) -> bool {
        !self.all(selector).is_empty()
    }

    #[track_caller]
    pub fn text(&self, selector: &str) -> String {
        text(self.one(selector))
    }

    pub fn texts(&self, selector: &str) -> Vec<String> {
        self.all(selector).into_iter().map(text).collect()
    }

    /// The attribute of each element that the selector finds and that has one.
    pub fn attributes(&self, selector: &str, name: &str) -> Vec<&str> {
        let all = self.all(selector).into_iter();
        all.filter_map(|one| one.value().attr(name)).collect()
    }

    #[track_caller]
    pub fn attribute(&self, selector: &str, name: &str) -> &str {
        let value = self.one(selector).value().attr(name);
        value.unwrap_or_else(|| panic!("{selector} has no attribute {name}"))
    }

    /// The buttons with this accessible name.
    pub fn buttons(&self, name: &str) -> Vec<ElementRef<'_>> {
        let mut buttons = self.all("button, [role=button]");
        buttons.retain(|button| self::name(*button) == name);
        buttons
    }

    /// One of the vitals: `writes`, `can-lose`, `term`, `revision`.
    #[track_caller]
    pub fn vital(&self, name: &str) -> String {
        self.text(&format!("[data-vital={name}]"))
    }

    /// The roles of all members on the stage, in the order of their ids.
    pub fn roles(&self) -> Vec<&str> {
        self.attributes(".member", "data-role")
    }
}

/// The text of an element, with single spaces.
pub fn text(element: ElementRef) -> String {
    let text: String = element.text().collect();
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// The name that a screen reader reads.
fn name(element: ElementRef) -> String {
    match element.value().attr("aria-label") {
        Some(label) => label.to_owned(),
        None => text(element),
    }
}
