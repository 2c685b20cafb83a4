//! The static page with a lesson's full text. It serves search engines, link previews and readers without the app.

use super::content::{LessonDocument, SiteContent};
use super::faq::draw_plain_cluster;
use super::rich_text::{view_backticked, view_blocks, view_inline, view_spans};
use super::static_page::{PageDraft, StaticPage};
use super::urls::{app_url, page_url_suffix};
use crate::ui::tools::lesson::view_key_terms;
use quorum_lesson_view::introduced_terms;
use quorum_lessons::{Block, Lesson, Question, Step};
use quorum_words::{language, tr};
use yew::prelude::*;

/// Renders the page of each lesson in the current language.
pub(super) async fn render_pages(content: &SiteContent) -> Vec<StaticPage> {
    let mut pages = Vec::new();
    for group in &content.course {
        for (index, document) in group.items.iter().enumerate() {
            let next = group.items.get(index + 1);
            let draft = PageDraft {
                kind: "lesson",
                folder: document.source_path.clone(),
                title: document.title(),
                description: opening_paragraph(document.lesson())
                    .unwrap_or_else(|| document.title()),
                preview_image: draw_plain_cluster(document.member_count()),
                main_html: view_main(document, group.title.get(), next),
            };
            pages.push(draft.render().await);
        }
    }
    pages
}

/// Returns the text for link previews. The lesson's summary would give away the answers to its questions.
fn opening_paragraph(lesson: &Lesson) -> Option<String> {
    match lesson.steps.first()?.text.blocks.first()? {
        Block::Paragraph(spans) => Some(spans.iter().map(|span| span.text.as_str()).collect()),
        _ => None,
    }
}

fn view_main(document: &LessonDocument, group: String, next: Option<&LessonDocument>) -> Html {
    let lesson = document.lesson();
    let conclusions = lesson.steps.iter().map(|step| {
        let epilogue = &step.epilogue;
        let moral = step.takeaway().map(|moral| {
            html! { <p>{view_spans(&moral.rule)}{" "}{view_spans(&moral.safety_property)}</p> }
        });
        (moral.is_some() || !epilogue.blocks.is_empty())
            .then(|| html! { <>{view_blocks(epilogue)}{moral}</> })
    });
    html! {
        <main class="page long" lang={document.fallback_lang_tag()}>
            <section class="intro">
                <p class="at"><a href="../../#course">{group}</a></p>
                <h1>{document.title()}</h1>
                <p class="answer">{tr!("lesson-page.about")}</p>
                <p class="try">
                    <a class="btn" href={app_url(&format!("lesson={}", document.name))}>{tr!("welcome.start")}</a>
                    {" "}{tr!("welcome.minutes", n = lesson.minutes)}
                </p>
            </section>
            <article class="all">
                {for lesson.steps.iter().zip(conclusions).map(|(step, conclusion)| view_step(step, conclusion))}
                <section><details><summary>{tr!("lesson.known")}</summary><p>{view_backticked(&lesson.objective)}</p></details></section>
                {view_key_terms(&introduced_terms(lesson), None)}
                if let Some(next) = next {
                    <p class="next">
                        {tr!("lesson-page.next")}{" "}
                        <a href={format!("../{}/{}", next.name, page_url_suffix(language()))}>{next.title()}</a>
                    </p>
                }
            </article>
        </main>
    }
}

/// Renders a lesson step. `conclusion` is the text that follows its quiz question or task.
fn view_step(step: &Step, conclusion: Option<Html>) -> Html {
    let goals = step.task.iter().flat_map(|task| &task.goals);
    let goals: Vec<Html> = goals
        .filter(|goal| !goal.text.is_empty())
        .map(|goal| html! { <li>{view_spans(&goal.text)}</li> })
        .collect();
    html! {
        <section>
            <h2>{step.title.clone()}</h2>
            {view_blocks(&step.text)}
            if !goals.is_empty() { <p>{tr!("lesson-page.goals")}</p><ul>{for goals}</ul> }
            if let Some(quiz) = &step.question {
                {view_quiz(quiz, conclusion)}
            } else if conclusion.is_some() {
                <details><summary>{tr!("lesson-page.done")}</summary>{conclusion}</details>
            }
        </section>
    }
}

/// Renders a quiz question with its choices. The correct answer is in a collapsed `<details>`.
fn view_quiz(question: &Question, conclusion: Option<Html>) -> Html {
    let right = question.choices.iter().filter(|choice| choice.is_correct);
    html! {
        <>
            {view_blocks(&question.text)}
            <ol>{for question.choices.iter().map(|choice| html! { <li>{view_spans(&choice.text)}</li> })}</ol>
            <details>
                <summary>{tr!("lesson-page.answer")}</summary>
                {for right.map(|choice| html! { <p><b>{view_spans(&choice.text)}</b>{" "}{view_inline(&choice.feedback)}</p> })}
                {conclusion}
            </details>
        </>
    }
}
