//! String-level post-processing of rendered HTML: removing attributes, disabling controls and interning fragments.

use serde::Serialize;
use yew::prelude::*;

/// Converts an HTML string to `Html` without escaping it.
pub(super) fn raw_html(html: impl Into<AttrValue>) -> Html {
    Html::from_html_unchecked(html.into())
}

/// Removes everything from each `start` through the next `end`, inclusive.
pub(super) fn remove_between(html: &str, start: &str, end: &str) -> String {
    let mut parts = html.split(start);
    let first = parts.next().unwrap_or_default();
    let rest = parts.map(|part| part.split_once(end).map_or("", |(_, rest)| rest));
    std::iter::once(first).chain(rest).collect()
}

/// Applies `edit` to each HTML tag. Tags are found by searching for `<` and `>`, which is safe because Yew escapes
/// these characters in text and in attribute values.
pub(super) fn map_tags(html: &str, edit: impl Fn(&str) -> String) -> String {
    let mut edited = String::new();
    for part in html.split_inclusive('>') {
        let (text, tag) = part.split_at(part.find('<').unwrap_or(part.len()));
        edited.extend([text, &edit(tag)]);
    }
    edited
}

pub(super) fn remove_attributes(html: &str, names: &[&str]) -> String {
    map_tags(html, |mut tag| {
        let mut kept = String::new();
        while let Some((before, value, after)) = split_at_first_quoted(tag) {
            match before.rsplit_once(' ') {
                Some((start, name)) if names.contains(&name.trim_end_matches('=')) => kept += start,
                _ => kept.extend([before, "\"", value, "\""]),
            }
            tag = after;
        }
        kept + tag
    })
}

/// Splits a tag into the text before, inside and after its first pair of double quotes.
fn split_at_first_quoted(tag: &str) -> Option<(&str, &str, &str)> {
    let (before, rest) = tag.split_once('"')?;
    let (value, after) = rest.split_once('"')?;
    Some((before, value, after))
}

/// Disables the buttons and form fields in `html`, since they can't work until the app has loaded. Buttons with a
/// `data-press` attribute stay enabled: a script records the click for the app to handle later. So does the search
/// button, which needs no app.
pub(super) fn disable_controls(html: &str) -> String {
    map_tags(html, |tag| {
        let is_field = ["<input ", "<select ", "<textarea "]
            .iter()
            .any(|start| tag.starts_with(start));
        let is_kept = [" disabled", " data-press=", " data-site-search="];
        if is_kept.iter().any(|attribute| tag.contains(attribute)) {
            tag.to_owned()
        } else if is_field {
            // Hide the field from screen readers, since removing its id may have detached its label.
            tag.replacen(' ', " disabled aria-hidden=\"true\" ", 1)
        } else {
            tag.replacen("<button ", "<button disabled ", 1)
        }
    })
}

/// A deduplicated list of HTML fragments. Prerendered animation frames and lesson steps share most of their markup, so
/// a frame or step is stored as a sequence of fragment indexes.
#[derive(Default, Serialize)]
pub(super) struct HtmlInterner(Vec<String>);

impl HtmlInterner {
    /// Returns the index of a fragment, adding it if it is new.
    pub(crate) fn intern(&mut self, html: &str) -> usize {
        let known = self.0.iter().position(|part| part == html);
        known.unwrap_or_else(|| {
            self.0.push(html.to_owned());
            self.0.len() - 1
        })
    }

    /// Splits `html` after each `</div>` and `</g>`, and returns the indexes of the interned fragments.
    pub(crate) fn split_and_intern(&mut self, html: &str) -> Vec<usize> {
        let pieces = html
            .split_inclusive("</div>")
            .flat_map(|piece| piece.split_inclusive("</g>"));
        pieces.map(|piece| self.intern(piece)).collect()
    }
}
