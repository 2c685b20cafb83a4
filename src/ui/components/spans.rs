//! Renders rich text made of [`TextSpan`]s: plain text, coloured member names and code.

use super::term_style;
use crate::view::{Names, TextSpan};
use yew::prelude::*;

pub fn view_spans(spans: &[TextSpan], names: &Names) -> Html {
    let nodes = spans.iter().map(|span| match span {
        TextSpan::Text(text) => html! { {text.clone()} },
        TextSpan::Member(id, term) => {
            html! { <b class="name" style={term_style(*term)}>{names.member(*id)}</b> }
        }
        TextSpan::Code(text) => html! { <code>{text.clone()}</code> },
    });
    nodes.collect()
}
