//! The static page of a lesson: its whole text, for readers without the app, for search engines and for link previews.

use super::content::{Content, Document};
use super::faq::plain_cluster;
use super::static_page::{Draft, StaticPage};
use super::text::{blocks, inline, spans, with_code};
use super::urls::{app_url, file_name};
use crate::lessons::{Question, Step, morals, step_epilogues};
use crate::ui::tools::lesson::key_terms;
use crate::view::lesson as view;
use crate::words::{language, tr};
use yew::prelude::*;

/// Renders the page of each lesson in the current language.
pub(super) async fn pages(content: &Content) -> Vec<StaticPage> {
    let mut pages = Vec::new();
    for group in &content.course {
        for document in &group.items {
            let next = content.lessons().nth(pages.len() + 1);
            let draft = Draft {
                kind: "lesson",
                folder: document.folder.clone(),
                title: document.title(),
                description: document.lesson().learn.clone(),
                picture: plain_cluster(document.members()),
                main: main(document, group.title.get(), next),
            };
            pages.push(draft.render().await);
        }
    }
    pages
}

fn main(document: &Document, group: String, next: Option<&Document>) -> Html {
    let lesson = document.lesson();
    let source = &document.translation().source;
    let conclusions =
        step_epilogues(source)
            .into_iter()
            .zip(morals(source))
            .map(|(afterword, moral)| {
                let moral = moral
                    .map(|moral| html! { <p>{spans(&moral.rule)}{" "}{spans(&moral.promise)}</p> });
                (moral.is_some() || !afterword.blocks.is_empty())
                    .then(|| html! { <>{blocks(&afterword)}{moral}</> })
            });
    html! {
        <main class="page long" lang={document.foreign_tag()}>
            <section class="intro">
                <p class="at"><a href="../../">{group}</a></p>
                <h1>{document.title()}</h1>
                <p class="answer">{with_code(&lesson.learn)}</p>
                <p class="try">
                    <a class="btn" href={app_url(&format!("lesson={}", document.name))}>{tr!("welcome.start")}</a>
                    {" "}{tr!("welcome.minutes", n = lesson.minutes)}
                </p>
            </section>
            <article class="all">
                {for lesson.steps.iter().zip(conclusions).map(|(step, conclusion)| section(step, conclusion))}
                {key_terms(&view::key_terms(source), None)}
                if let Some(next) = next {
                    <p class="next">
                        {tr!("lesson-page.next")}{" "}
                        <a href={format!("../{}/{}", next.name, file_name(language()))}>{next.title()}</a>
                    </p>
                }
            </article>
        </main>
    }
}

/// Renders a step. The `conclusion` is the text that follows its question or task.
fn section(step: &Step, conclusion: Option<Html>) -> Html {
    let goals = step
        .task
        .iter()
        .flat_map(|task| &task.goals)
        .filter(|goal| !goal.text.is_empty());
    let goals: Vec<Html> = goals
        .map(|goal| html! { <li>{spans(&goal.text)}</li> })
        .collect();
    html! {
        <section>
            <h2>{step.title.clone()}</h2>
            {blocks(&step.text)}
            if !goals.is_empty() { <p>{tr!("lesson-page.goals")}</p><ul>{for goals}</ul> }
            if let Some(asked) = &step.question {
                {question(asked, conclusion)}
            } else if conclusion.is_some() {
                <details><summary>{tr!("lesson-page.done")}</summary>{conclusion}</details>
            }
        </section>
    }
}

/// Renders a question with its choices. The right answer is collapsed.
fn question(question: &Question, conclusion: Option<Html>) -> Html {
    let right = question.choices.iter().filter(|choice| choice.is_right);
    html! {
        <>
            {blocks(&question.text)}
            <ol>{for question.choices.iter().map(|choice| html! { <li>{spans(&choice.text)}</li> })}</ol>
            <details>
                <summary>{tr!("lesson-page.answer")}</summary>
                {for right.map(|choice| html! { <p><b>{spans(&choice.text)}</b>{" "}{inline(&choice.reply)}</p> })}
                {conclusion}
            </details>
        </>
    }
}
