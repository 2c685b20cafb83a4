//! The glossary page: all terms in alphabetical order, each with a link to the lesson step that introduces the term.

use super::content::{LessonDocument, SiteContent};
use super::faq::draw_plain_cluster;
use super::static_page::PageDraft;
use crate::ui::tools::lesson::view_term_name;
use quorum_lesson_view::{TermIntroduction, introductions};
use quorum_words::glossary::{Term, terms};
use quorum_words::{language, slug, tr};
use yew::prelude::*;

pub(super) fn glossary_page(content: &SiteContent) -> PageDraft {
    let lessons: Vec<&LessonDocument> = content.lessons().collect();
    let parsed: Vec<_> = lessons.iter().map(|it| it.lesson()).collect();
    let introductions = introductions(&parsed);
    let mut sorted: Vec<(String, &Term)> =
        terms().iter().map(|item| (sort_key(item), item)).collect();
    sorted.sort_by(|(a, _), (b, _)| a.cmp(b));
    let groups = sorted.chunk_by(|(a, _), (b, _)| index_letter(a) == index_letter(b));
    let letters = groups.clone().map(|group| {
        let letter = index_letter(&group[0].0);
        html! { <a href={format!("#{letter}")}>{letter}</a> }
    });
    let sections = groups.map(|group| {
        let letter = index_letter(&group[0].0);
        let entries = group.iter().map(|(_, term)| {
            let introduction = introductions.iter().find(|item| item.term.key == term.key);
            view_entry(term, introduction.map(|item| lesson_link(item, &lessons)))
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
    PageDraft {
        kind: "glossary",
        folder: "glossary".to_owned(),
        title: tr!("glossary.title").to_owned(),
        description,
        preview_image: draw_plain_cluster(3),
        main_html: main,
    }
}

/// Renders a glossary entry. Its anchor comes from the English name, so it is the same in every language.
fn view_entry(term: &Term, link: Option<Html>) -> Html {
    html! {
        <div id={slug(term.english_name)}>
            <dt>{view_term_name(term)}</dt>
            <dd>{term.definition}{" "}{link}</dd>
        </div>
    }
}

fn lesson_link(introduction: &TermIntroduction, lessons: &[&LessonDocument]) -> Html {
    let lesson = lessons[introduction.lesson];
    let (name, step, code) = (&lesson.name, introduction.step + 1, language().code());
    let text = tr!("glossary.lesson", title = lesson.title());
    html! { <a href={format!("../?lesson={name}&step={step}&lang={code}")}>{text}</a> }
}

/// Returns the glossary heading for a sort key: its first letter, or `0-9`.
fn index_letter(key: &str) -> String {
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
