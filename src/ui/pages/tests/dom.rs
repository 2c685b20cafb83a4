//! Draws the page without a browser, and reads what it shows.

use super::Page;
use scraper::{ElementRef, Selector};
use yew::prelude::*;

/// The page as HTML, at the moment when it was drawn. Charts need a size first: [`Gesture::Resize`](super::Gesture::Resize).
pub struct Dom(scraper::Html);

pub fn render(html: Html) -> String {
    futures::executor::block_on(crate::ui::components::render_to_string(html))
}

impl Page {
    /// Draws the whole page, as a browser would show it now.
    pub fn dom(&self) -> Dom {
        Dom(scraper::Html::parse_fragment(&render(self.view())))
    }

    /// The text of the first element that the selector finds.
    pub fn text(&self, selector: &str) -> String {
        self.dom().text(selector)
    }
}

impl Dom {
    /// All elements that the selector finds, in the order of the page.
    pub fn find_all(&self, selector: &str) -> Vec<ElementRef<'_>> {
        let selector = Selector::parse(selector).expect("a test has a valid selector");
        self.0.select(&selector).collect()
    }

    /// The first element that the selector finds.
    #[track_caller]
    pub fn find(&self, selector: &str) -> ElementRef<'_> {
        let first = self.find_all(selector).into_iter().next();
        first.unwrap_or_else(|| panic!("the page shows no {selector}"))
    }

    pub fn has(&self, selector: &str) -> bool {
        !self.find_all(selector).is_empty()
    }

    #[track_caller]
    pub fn text(&self, selector: &str) -> String {
        text_content(self.find(selector))
    }

    pub fn texts(&self, selector: &str) -> Vec<String> {
        self.find_all(selector)
            .into_iter()
            .map(text_content)
            .collect()
    }

    /// The attribute of each element that the selector finds and that has one.
    pub fn attributes(&self, selector: &str, name: &str) -> Vec<&str> {
        let elements = self.find_all(selector).into_iter();
        elements
            .filter_map(|element| element.value().attr(name))
            .collect()
    }

    #[track_caller]
    pub fn attribute(&self, selector: &str, name: &str) -> &str {
        let value = self.find(selector).value().attr(name);
        value.unwrap_or_else(|| panic!("{selector} has no attribute {name}"))
    }

    /// The buttons with this accessible name.
    pub fn buttons_named(&self, name: &str) -> Vec<ElementRef<'_>> {
        let mut buttons = self.find_all("button, [role=button]");
        buttons.retain(|button| self::accessible_name(*button) == name);
        buttons
    }

    /// One of the vitals: `writes`, `can-lose`, `term`, `revision`.
    #[track_caller]
    pub fn header_stat(&self, name: &str) -> String {
        self.text(&format!("[data-vital={name}]"))
    }

    /// The roles of all members on the stage, in the order of their ids.
    pub fn member_roles(&self) -> Vec<&str> {
        self.attributes(".member", "data-role")
    }
}

/// The text of an element, with single spaces.
pub fn text_content(element: ElementRef) -> String {
    let text: String = element.text().collect();
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// The name that a screen reader reads.
fn accessible_name(element: ElementRef) -> String {
    match element.value().attr("aria-label") {
        Some(label) => label.to_owned(),
        None => text_content(element),
    }
}
