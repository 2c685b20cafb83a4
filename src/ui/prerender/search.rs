//! The texts that the site search covers, as plain data. `scripts/site/search.mjs` turns them into an index.

use super::content::{FaqQuestion, LessonDocument, SiteContent};
use quorum_lessons::{Block, Step, StyledSpan, Text};
use quorum_script::BlockView;
use quorum_view::playground::experiments::EXPERIMENTS;
use quorum_view::scenarios::listed_groups;
use quorum_words::glossary::terms;
use quorum_words::{language, slug, tr};
use serde::Serialize;
use std::collections::BTreeMap;

/// The searchable content of the site in one language.
#[derive(Serialize)]
pub(super) struct SearchSource {
    /// The BCP 47 language tag.
    pub language: &'static str,
    /// The texts of the search dialog.
    pub labels: BTreeMap<&'static str, &'static str>,
    pub pages: Vec<SearchPage>,
}

#[derive(Default, Serialize)]
pub(super) struct SearchPage {
    /// `glossary`, `lesson`, `puzzle`, `faq`, `figure`, `experiment` or `scenario`.
    pub kind: &'static str,
    /// The page's name in its URL, or a term's anchor.
    pub name: String,
    pub title: String,
    /// A definition, a short answer or a description.
    pub summary: String,
    pub keywords: Vec<String>,
    pub minutes: Option<u32>,
    pub sections: Vec<SearchSection>,
}

/// A step of a lesson, an FAQ answer or an experiment. It has neither the quiz question nor its wrong answers, which
/// would read as facts in a search result.
#[derive(Default, Serialize)]
pub(super) struct SearchSection {
    pub heading: String,
    pub text: String,
    /// The number of answers to the step's quiz question, or 0 if it has none.
    #[serde(rename = "choices")]
    pub choice_count: usize,
    /// The feedback to the right answer.
    pub feedback: String,
    /// The text that follows the step's question or task.
    pub epilogue: String,
}

/// Collects the searchable content in the current language.
pub(super) fn search_source(content: &SiteContent) -> SearchSource {
    let lessons = content.parts().iter().flat_map(|part| &part.items);
    let puzzles = content.puzzles().into_iter().flat_map(|group| &group.items);
    let pages = glossary_pages()
        .chain(content.questions().map(faq_page))
        .chain(lessons.map(|it| lesson_page("lesson", it)))
        .chain(puzzles.map(|it| lesson_page("puzzle", it)))
        .chain(figure_pages())
        .chain(experiment_pages())
        .chain(scenario_pages());
    SearchSource {
        language: language().tag(),
        labels: labels(),
        pages: pages.collect(),
    }
}

fn labels() -> BTreeMap<&'static str, &'static str> {
    BTreeMap::from([
        ("title", tr!("site-search.title")),
        ("placeholder", tr!("question.find")),
        ("hint", tr!("site-search.hint")),
        ("loading", tr!("site-search.loading")),
        ("failed", tr!("site-search.failed")),
        ("retry", tr!("chunk.again")),
        ("close", tr!("stage.close")),
        ("found", tr!("question.found")),
        ("none", tr!("site-search.none")),
        ("matches", tr!("question.matches")),
        ("step", tr!("site-search.step")),
        ("minutes", tr!("site-search.minutes")),
        ("tryIt", tr!("site-search.try-it")),
        ("glossary", tr!("glossary.title")),
        ("faq", tr!("site-search.faq")),
        ("lesson", tr!("site-search.lesson")),
        ("puzzle", tr!("site-search.puzzle")),
        ("figure", tr!("site-search.figure")),
        ("experiment", tr!("site-search.experiment")),
        ("scenario", tr!("site-search.scenario")),
    ])
}

fn glossary_pages() -> impl Iterator<Item = SearchPage> {
    terms().iter().map(|term| SearchPage {
        kind: "glossary",
        name: slug(term.english_name),
        title: term.name.to_owned(),
        summary: term.definition.to_owned(),
        keywords: Vec::from_iter(
            (term.name != term.english_name).then(|| term.english_name.to_owned()),
        ),
        ..SearchPage::default()
    })
}

fn faq_page(question: &FaqQuestion) -> SearchPage {
    let config = &question.config;
    let translated = config.translated_keywords.get(language().code());
    let keywords = config
        .keywords
        .iter()
        .chain(translated.into_iter().flatten());
    SearchPage {
        keywords: keywords.cloned().collect(),
        ..lesson_page("faq", &question.document)
    }
}

fn lesson_page(kind: &'static str, document: &LessonDocument) -> SearchPage {
    let lesson = document.lesson();
    SearchPage {
        kind,
        name: document.name.clone(),
        title: document.title(),
        summary: lesson.objective.replace('`', ""),
        keywords: Vec::new(),
        minutes: Some(lesson.minutes),
        sections: lesson.steps.iter().map(step_section).collect(),
    }
}

fn step_section(step: &Step) -> SearchSection {
    let choices = step.question.iter().flat_map(|quiz| &quiz.choices);
    let right = choices.clone().find(|choice| choice.is_correct);
    SearchSection {
        heading: step.title.clone(),
        text: plain_text(&step.text),
        choice_count: choices.count(),
        feedback: right.map(|it| plain_text(&it.feedback)).unwrap_or_default(),
        epilogue: plain_text(&step.epilogue),
    }
}

/// Returns the playground's figures. Each has the name of its view.
fn figure_pages() -> impl Iterator<Item = SearchPage> {
    let figures = [
        (
            BlockView::States,
            tr!("site-search.states"),
            tr!("site-search.states-text"),
            tr!("site-search.states-words"),
        ),
        (
            BlockView::Quorum,
            tr!("quorum.title"),
            tr!("site-search.quorum-text"),
            tr!("site-search.quorum-words"),
        ),
    ];
    figures
        .into_iter()
        .map(|(view, title, summary, keywords)| SearchPage {
            kind: "figure",
            name: view.name().to_owned(),
            title: title.to_owned(),
            summary: summary.to_owned(),
            keywords: split_keywords(keywords),
            ..SearchPage::default()
        })
}

fn experiment_pages() -> impl Iterator<Item = SearchPage> {
    EXPERIMENTS.iter().map(|experiment| SearchPage {
        kind: "experiment",
        name: experiment.name.to_owned(),
        title: experiment.title().to_owned(),
        keywords: split_keywords(experiment.keywords()),
        ..SearchPage::default()
    })
}

fn scenario_pages() -> impl Iterator<Item = SearchPage> {
    let scenarios = listed_groups().into_iter().flat_map(|(_, all)| all);
    scenarios.map(|scenario| SearchPage {
        kind: "scenario",
        name: scenario.name.to_owned(),
        title: tr(scenario.title).to_owned(),
        summary: tr(scenario.text).replace('`', ""),
        keywords: split_keywords(tr(scenario.words)),
        ..SearchPage::default()
    })
}

fn split_keywords(list: &str) -> Vec<String> {
    list.split(", ").map(str::to_owned).collect()
}

/// Returns `text` without markup, with a line for each paragraph, list item, table row or line of code.
fn plain_text(text: &Text) -> String {
    let line = |spans: &Vec<StyledSpan>| -> String {
        spans.iter().map(|span| span.text.as_str()).collect()
    };
    let lines = text.blocks.iter().flat_map(|block| match block {
        Block::Paragraph(spans) => vec![line(spans)],
        Block::List(_, items) => items.iter().map(line).collect(),
        Block::Table(rows) => rows
            .iter()
            .map(|cells| cells.iter().map(line).collect::<Vec<_>>().join(" · "))
            .collect(),
        Block::Code(code) => vec![code.trim_end().to_owned()],
    });
    lines.collect::<Vec<_>>().join("\n")
}
