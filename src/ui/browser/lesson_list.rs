//! Reads the course's list of lessons from the static HTML of the home page.

use super::document;
use quorum_words::language;
use wasm_bindgen::JsCast;
use web_sys::{Element, NodeList};

/// A lesson in the home page's course list.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct ListedLesson {
    /// The name of the lesson's folder.
    pub slug: String,
    /// The lesson's title in each language, in the order of `Language::ALL`.
    pub titles: Vec<String>,
    /// The title of the lesson's part of the course, in each language. The puzzles are a part too.
    pub part_titles: Vec<String>,
    /// The part's audience, in each language. Empty for the puzzles.
    pub part_descriptions: Vec<String>,
}

impl ListedLesson {
    /// Returns the lesson's title in the current language.
    pub(crate) fn title(&self) -> &str {
        in_current_language(&self.titles)
    }

    /// Returns the title of the lesson's part in the current language.
    pub(crate) fn part_title(&self) -> &str {
        in_current_language(&self.part_titles)
    }

    /// Returns the description of the lesson's part in the current language, or an empty string.
    pub(crate) fn part_description(&self) -> &str {
        in_current_language(&self.part_descriptions)
    }
}

fn in_current_language(texts: &[String]) -> &str {
    let text = texts.get(language() as usize).or(texts.first());
    text.map_or("", String::as_str)
}

pub(crate) fn listed_lessons() -> Vec<ListedLesson> {
    let links = elements(
        document()
            .query_selector_all("#welcome-page [data-lesson]")
            .ok(),
    );
    let listed = links.iter().filter_map(|link| {
        let part = link.closest("[data-part]").ok()??;
        let description = part.query_selector(".part-description").ok()?;
        Some(ListedLesson {
            part_descriptions: description.as_ref().map(translations).unwrap_or_default(),
            slug: link.get_attribute("data-lesson")?,
            titles: translations(link),
            part_titles: translations(&part.query_selector("h3").ok()??),
        })
    });
    listed.collect()
}

fn elements(nodes: Option<NodeList>) -> Vec<Element> {
    let count = nodes.as_ref().map_or(0, NodeList::length);
    let element = |index| nodes.as_ref()?.get(index)?.dyn_into().ok();
    (0..count).filter_map(element).collect()
}

/// Returns the texts of an element that has one child per language.
fn translations(parent: &Element) -> Vec<String> {
    let children = parent.children();
    let texts = (0..children.length()).filter_map(|index| children.item(index)?.text_content());
    texts.collect()
}
