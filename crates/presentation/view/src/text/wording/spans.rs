//! Builds localized rich text (`TextSpan`s) from message templates.

use crate::model::frame::TextSpan;
use quorum_words::{Key, TemplatePart, template_parts};
use std::fmt::Display;

/// Translates the message `key`, filling its placeholders with the spans in `args`. Unmatched placeholders are omitted.
pub(crate) fn tr_spans(key: Key, args: &[(&str, TextSpan)]) -> Vec<TextSpan> {
    template_parts(key)
        .filter_map(|part| match part {
            TemplatePart::Literal(text) => Some(TextSpan::Text(text.to_owned())),
            TemplatePart::Placeholder(name) => args
                .iter()
                .find(|(other, _)| *other == name)
                .map(|(_, span)| span.clone()),
        })
        .collect()
}

/// Formats `value` as a plain-text span.
pub(crate) fn text_span(value: impl Display) -> TextSpan {
    TextSpan::Text(value.to_string())
}
