//! The home page below the playground: the parts of the course, the puzzles and the common questions. The HTML shows a
//! new student's state, and `start/course/overview.js` adds the stored progress.

use super::content::{Group, LessonDocument, SiteContent};
use super::translated::per_language;
use quorum_words::tr;
use yew::prelude::*;

pub(super) fn view_content_counts(content: &SiteContent) -> Html {
    let puzzles = content.puzzles().map_or(0, |group| group.items.len());
    let lessons = content.lessons().count() - puzzles;
    html! {
        <>
            {per_language(|| tr!("welcome.contents", lessons = lessons, puzzles = puzzles))}
            // The single-file build has no FAQ pages, and omits every element with `data-page`.
            <i data-page="">{per_language(|| tr!("welcome.contents-faq", questions = content.questions().count()))}</i>
        </>
    }
}

pub(super) fn view_parts(content: &SiteContent) -> Html {
    let parts = content.parts().iter().enumerate();
    parts.map(|(i, part)| view_part(part, i == 0)).collect()
}

fn view_part(part: &Group<LessonDocument>, is_current: bool) -> Html {
    let title = || per_language(|| part.title.get());
    let minutes: u32 = part.items.iter().map(|it| it.lesson().minutes).sum();
    let status = html! { <small class="part-status">{format_minutes(minutes)}</small> };
    html! {
        <details class="part" open=true data-part="" data-current={is_current.then_some("")}>
            <summary>
                <h3>{title()}</h3>
                if let Some(description) = &part.description { <span class="part-description">{per_language(|| description.get())}</span> }
                {status.clone()}
            </summary>
            {view_lessons(part)}
            <p class="part-action">
                <a class={classes!("btn", is_current.then_some("primary"))} href={page_url(&part.items[0])}>
                    <span class="part-verb">{per_language(|| tr!("welcome.start-part"))}</span>
                    <span class="visually-hidden">{" "}{title()}</span>
                </a>
                {status}
            </p>
        </details>
    }
}

/// Renders the button that expands the list of puzzles, and that list.
pub(super) fn view_puzzles(content: &SiteContent) -> Html {
    let Some(puzzles) = content.puzzles() else {
        return Html::default();
    };
    html! {
        <>
            <button type="button" class="tile" id="puzzles-toggle" aria-expanded="false" aria-controls="puzzles">
                <b>{per_language(|| tr!("welcome.puzzles", n = puzzles.items.len()))}</b>
                <span>{per_language(|| tr!("welcome.puzzles-about"))}{" "}<span id="puzzles-status"></span></span>
            </button>
            <div id="puzzles" data-part="">
                <h3 class="visually-hidden">{per_language(|| puzzles.title.get())}</h3>
                {view_lessons(puzzles)}
            </div>
        </>
    }
}

fn view_lessons(group: &Group<LessonDocument>) -> Html {
    let items = group.items.iter().map(|document| {
        let minutes = document.lesson().minutes;
        html! {
            <li>
                <a href={page_url(document)} data-lesson={document.name.clone()} data-minutes={minutes.to_string()}
                    data-members={document.member_count().to_string()}>{per_language(|| document.title())}</a>
                <small>{format_minutes(minutes)}</small>
            </li>
        }
    });
    html! { <ol class="lessons">{for items}</ol> }
}

pub(super) fn view_common_questions(content: &SiteContent) -> Html {
    let common = content.questions().filter(|it| it.config.is_on_home_page);
    let items = common.map(|question| {
        let title = per_language(|| question.document.title());
        html! { <li><a href={page_url(&question.document)}>{title}</a></li> }
    });
    html! {
        <>
            <div>
                <h2>{per_language(|| tr!("welcome.faq"))}</h2>
                <a href="questions/">{per_language(|| tr!("welcome.all-questions", n = content.questions().count()))}</a>
            </div>
            <ol>{for items}</ol>
        </>
    }
}

fn page_url(document: &LessonDocument) -> String {
    format!("{}/", document.source_path)
}

fn format_minutes(minutes: u32) -> String {
    format!("{minutes} min")
}
