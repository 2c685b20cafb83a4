//! Renders the page to HTML without a browser, and queries the result with CSS selectors.

use super::Page;
use scraper::{ElementRef, Selector};
use yew::prelude::*;

/// A snapshot of the rendered page. Charts appear only after a `Gesture::Resize` has given them a size.
pub(crate) struct Dom(scraper::Html);

pub(crate) fn render(html: Html) -> String {
    futures::executor::block_on(crate::ui::components::render_to_string(html))
}

impl Page {
    pub(crate) fn dom(&self) -> Dom {
        Dom(scraper::Html::parse_fragment(&render(super::view_page(
            self,
        ))))
    }

    /// Renders the page and returns the text of the first element that matches `selector`.
    pub(crate) fn text(&self, selector: &str) -> String {
        self.dom().text(selector)
    }
}

impl Dom {
    /// Returns all elements that match `selector`, in document order.
    pub(crate) fn find_all(&self, selector: &str) -> Vec<ElementRef<'_>> {
        let selector = Selector::parse(selector).expect("invalid CSS selector");
        self.0.select(&selector).collect()
    }

    /// Returns the first element that matches `selector`. Panics if there is none.
    #[track_caller]
    pub(crate) fn find(&self, selector: &str) -> ElementRef<'_> {
        let first = self.find_all(selector).into_iter().next();
        first.unwrap_or_else(|| panic!("the page shows no {selector}"))
    }

    pub(crate) fn count(&self, selector: &str) -> usize {
        self.find_all(selector).len()
    }

    pub(crate) fn has(&self, selector: &str) -> bool {
        self.count(selector) > 0
    }

    /// Returns whether the text of any element that matches `selector` contains `part`.
    pub(crate) fn has_text(&self, selector: &str, part: &str) -> bool {
        self.texts(selector).iter().any(|text| text.contains(part))
    }

    #[track_caller]
    pub(crate) fn text(&self, selector: &str) -> String {
        text_content(self.find(selector))
    }

    pub(crate) fn texts(&self, selector: &str) -> Vec<String> {
        let elements = self.find_all(selector);
        elements.into_iter().map(text_content).collect()
    }

    /// Returns the attribute `name` of each element that matches `selector`, skipping elements that lack it.
    pub(crate) fn attributes(&self, selector: &str, name: &str) -> Vec<&str> {
        let elements = self.find_all(selector).into_iter();
        elements.filter_map(|element| element.attr(name)).collect()
    }

    #[track_caller]
    pub(crate) fn attribute(&self, selector: &str, name: &str) -> &str {
        let value = self.find(selector).value().attr(name);
        value.unwrap_or_else(|| panic!("{selector} has no attribute {name}"))
    }

    /// Returns the buttons whose accessible name (`aria-label`, or else text) is `name`.
    pub(crate) fn buttons_named(&self, name: &str) -> Vec<ElementRef<'_>> {
        let mut buttons = self.find_all("button, [role=button]");
        buttons.retain(|button| accessible_name(*button) == name);
        buttons
    }

    /// Returns the text of a cluster statistic in the page header, such as `writes`, `can-lose`, `term` or `revision`.
    #[track_caller]
    pub(crate) fn header_stat(&self, name: &str) -> String {
        self.text(&format!("[data-vital={name}]"))
    }

    /// Returns the role of each member in the cluster diagram, ordered by member ID.
    pub(crate) fn member_roles(&self) -> Vec<&str> {
        self.attributes(".member", "data-role")
    }
}

/// Returns the text of an element, trimmed and with each run of whitespace collapsed to one space.
pub(crate) fn text_content(element: ElementRef) -> String {
    let text: String = element.text().collect();
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn accessible_name(element: ElementRef) -> String {
    match element.value().attr("aria-label") {
        Some(label) => label.to_owned(),
        None => text_content(element),
    }
}
