//! Sentences of the catalogue with members and commands in them.

use crate::frame::Span;
use quorum_words::{Key, TemplatePart, template_parts};
use std::fmt::Display;

/// The text of a key, with spans in its placeholders. A placeholder without a span stays empty.
pub fn phrase(key: Key, fills: &[(&str, Span)]) -> Vec<Span> {
    template_parts(key)
        .filter_map(|piece| match piece {
            TemplatePart::Words(words) => Some(Span::Text(words.to_owned())),
            TemplatePart::Place(name) => fills
                .iter()
                .find(|(other, _)| *other == name)
                .map(|(_, span)| span.clone()),
        })
        .collect()
}

/// A number or a word as a span.
pub fn word(value: impl Display) -> Span {
    Span::Text(value.to_string())
}
