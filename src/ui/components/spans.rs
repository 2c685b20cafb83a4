//! Renders rich text made of [`TextSpan`]s: plain text, coloured member names and code.

use super::term_style;
use quorum_view::{Names, TextSpan};
use yew::prelude::*;

/// The length of the longest name that is kept on one line. A longer one may not fit into a narrow column.
const MAX_UNBROKEN_NAME_LEN: usize = 20;

pub(crate) fn view_spans(spans: &[TextSpan], names: &Names) -> Html {
    let nodes = spans.iter().map(|span| match span {
        TextSpan::Text(text) => html! { {text.clone()} },
        TextSpan::Member(id, term) => {
            let name = names.member(*id);
            let unbroken = (name.len() <= MAX_UNBROKEN_NAME_LEN).then_some("unbroken");
            html! { <b class={classes!("name", unbroken)} style={term_style(*term)}>{name}</b> }
        }
        TextSpan::Code(text) => html! { <code>{text.clone()}</code> },
    });
    nodes.collect()
}

/// Renders text in which `**bold**` is emphasized and `[brackets]` link to the course. Markup is parsed only in
/// [`TextSpan::Text`], so user-entered values, which are [`TextSpan::Code`], are shown verbatim.
pub(crate) fn view_markup(spans: &[TextSpan], names: &Names) -> Html {
    let rendered = spans.iter().map(|span| {
        let TextSpan::Text(text) = span else {
            return view_spans(std::slice::from_ref(span), names);
        };
        let emphasized = |text: &str| -> Html {
            let parts = text.split("**").enumerate();
            let parts = parts.map(|(i, part)| match i % 2 {
                0 => html! { {part.to_owned()} },
                _ => html! { <b>{part.to_owned()}</b> },
            });
            parts.collect()
        };
        let parts = text.split(['[', ']']).enumerate();
        let parts = parts.map(|(i, part)| match i % 2 {
            0 => emphasized(part),
            _ => html! { <a href="#course">{part.to_owned()}</a> },
        });
        parts.collect()
    });
    rendered.collect()
}
