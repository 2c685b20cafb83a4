//! Renders glossary terms in a lesson: tooltips in the text, and the list of key terms.

use crate::ui::components::inline_glossary_term;
use quorum_words::glossary::{Term, find_mentions, lookup};
use quorum_words::tr;
use yew::prelude::*;

/// Renders text with a tooltip on each glossary term that is not in `seen` yet, and adds those terms to `seen`.
pub(crate) fn view_with_tooltips(text: &str, is_bold: bool, seen: &mut Vec<&'static str>) -> Html {
    if is_bold && let Some(term) = lookup(text) {
        seen.push(term.key);
        return inline_glossary_term(term.name_and_definition, text);
    }
    let (mut parts, mut end) = (Vec::new(), 0);
    for (range, term) in find_mentions(text) {
        if !term.is_frequent && !seen.contains(&term.key) {
            seen.push(term.key);
            parts.push(html! { {text[end..range.start].to_owned()} });
            end = range.end;
            parts.push(inline_glossary_term(term.name_and_definition, &text[range]));
        }
    }
    parts.push(html! { {text[end..].to_owned()} });
    parts.into_iter().collect()
}

/// Renders a term's name, followed by the English name if that differs.
pub(crate) fn view_term_name(term: &Term) -> Html {
    html! {
        <>
            {term.name}
            if term.name != term.english_name { {" "}<span lang="en">{"("}{term.english_name}{")"}</span> }
        </>
    }
}

/// Renders glossary terms with their definitions, and a link to `glossary_url` if given. An empty list renders nothing.
pub(crate) fn view_key_terms(terms: &[&'static Term], glossary_url: Option<String>) -> Html {
    if terms.is_empty() {
        return Html::default();
    }
    let entries = terms.iter().map(|term| {
        html! { <div><dt>{view_term_name(term)}</dt>{" "}<dd>{term.definition}</dd></div> }
    });
    html! {
        <section class="key-terms">
            <h2>{tr!("glossary.key-terms")}</h2>
            <dl>{for entries}</dl>
            if let Some(href) = glossary_url { <p><a {href}>{tr!("glossary.all")}</a></p> }
        </section>
    }
}
