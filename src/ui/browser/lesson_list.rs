//! Reads the course's list of lessons from the static HTML of the home page.

use super::document;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

/// A lesson in the home page's course list.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ListedLesson {
    /// The name of the lesson's folder.
    pub slug: String,
    /// The lesson's position in the course, from 1.
    pub number: usize,
    /// The lesson's title in each language, in the order of `Language::ALL`.
    pub titles: Vec<String>,
}

pub fn listed_lessons() -> Vec<ListedLesson> {
    let Ok(links) = document().query_selector_all("#welcome-page [data-lesson]") else {
        return Vec::new();
    };
    let links =
        (0..links.length()).filter_map(|index| links.get(index)?.dyn_into::<HtmlElement>().ok());
    let listed = links.zip(1..).filter_map(|(link, number)| {
        let titles = link.children();
        let titles = (0..titles.length()).filter_map(|index| titles.item(index));
        let titles = titles.filter_map(|title: Element| title.text_content());
        Some(ListedLesson {
            slug: link.dataset().get("lesson")?,
            number,
            titles: titles.collect(),
        })
    });
    listed.collect()
}
