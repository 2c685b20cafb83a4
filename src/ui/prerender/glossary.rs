//! The glossary page: all terms in alphabetical order, each with a link to the step that introduces it.

use super::content::{Content, Document};
use super::faq::plain_cluster;
use super::static_page::Draft;
use crate::ui::tools::lesson::term_name;
use crate::view::lesson::{TermIntroduction, introductions};
use crate::words::glossary::{Term, terms};
use crate::words::{language, slug, tr};
use yew::prelude::*;

pub(super) fn draft(content: &Content) -> Draft {
    let lessons: Vec<&Document> = content.lessons().collect();
    let sources = lessons.iter().map(|it| &it.translation().source[..]);
    let introductions = introductions(&sources.collect::<Vec<_>>());
    let mut sorted: Vec<(String, &Term)> = terms().iter().map(|it| (sort_key(it), it)).collect();
    sorted.sort_by(|(one, _), (other, _)| one.cmp(other));
    let groups = sorted.chunk_by(|(one, _), (other, _)| initial(one) == initial(other));
    let letters = groups.clone().map(|group| {
        let letter = initial(&group[0].0);
        html! { <a href={format!("#{letter}")}>{letter}</a> }
    });
    let sections = groups.map(|group| {
        let letter = initial(&group[0].0);
        let entries = group.iter().map(|(_, term)| {
            let introduction = introductions.iter().find(|it| it.term.key == term.key);
            entry(term, introduction.map(|it| lesson_link(it, &lessons)))
        });
        html! { <><h2 id={letter.clone()}>{letter}</h2><dl>{for entries}</dl></> }
    });
    let description = tr!("glossary.about", n = sorted.len());
    let main = html! {
        <main class="page long">
            <section class="intro">
                <h1>{tr!("glossary.title")}</h1>
                <p class="answer">{description.clone()}</p>
                <nav class="letters" aria-label={tr!("glossary.letters")}>{for letters}</nav>
            </section>
            <article class="all">{for sections}</article>
        </main>
    };
    Draft {
        kind: "glossary",
        folder: "glossary".to_owned(),
        title: tr!("glossary.title").to_owned(),
        description,
        picture: plain_cluster(3),
        main,
    }
}

/// Renders an entry. Its anchor is the same in all languages.
fn entry(term: &Term, link: Option<Html>) -> Html {
    html! {
        <div id={slug(term.english_name)}>
            <dt>{term_name(term)}</dt>
            <dd>{term.definition}{" "}{link}</dd>
        </div>
    }
}

fn lesson_link(introduction: &TermIntroduction, lessons: &[&Document]) -> Html {
    let lesson = lessons[introduction.lesson];
    let (name, step, code) = (&lesson.name, introduction.step + 1, language().code());
    let text = tr!(
        "glossary.lesson",
        n = introduction.lesson + 1,
        title = lesson.title()
    );
    html! { <a href={format!("../?lesson={name}&step={step}&lang={code}")}>{text}</a> }
}

/// Returns the heading that a sort key is listed under.
fn initial(key: &str) -> String {
    match key.chars().next() {
        Some(letter) if !letter.is_ascii_digit() => letter.to_string(),
        _ => "0-9".to_owned(),
    }
}

/// Returns a term's name in capitals and without Portuguese accents, so that "índice" sorts under I.
fn sort_key(term: &Term) -> String {
    let unaccented = |letter: char| match letter {
        'á' | 'â' | 'ã' => 'a',
        'ç' => 'c',
        'é' | 'ê' => 'e',
        'í' => 'i',
        'ó' | 'ô' | 'õ' => 'o',
        'ú' => 'u',
        other => other,
    };
    let letters = term.name.chars().map(unaccented);
    letters.map(|letter| letter.to_ascii_uppercase()).collect()
}
