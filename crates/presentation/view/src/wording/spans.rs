//! Sentences of the catalogue with members and commands in them.

use crate::frame::TextSpan;
use quorum_words::{Key, TemplatePart, template_parts};
use std::fmt::Display;

/// The text of a key, with spans in its placeholders. A placeholder without a span stays empty.
pub fn tr_spans(key: Key, args: &[(&str, TextSpan)]) -> Vec<TextSpan> {
    template_parts(key)
        .filter_map(|part| match part {
            TemplatePart::Words(text) => Some(TextSpan::Text(text.to_owned())),
            TemplatePart::Place(name) => args
                .iter()
                .find(|(other, _)| *other == name)
                .map(|(_, span)| span.clone()),
        })
        .collect()
}

/// A number or a word as a span.
pub fn text_span(value: impl Display) -> TextSpan {
    TextSpan::Text(value.to_string())
}
