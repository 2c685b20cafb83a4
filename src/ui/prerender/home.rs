//! Fills in the `index.html` template. The result contains all translations, and CSS shows one language at a time.

use super::content::{Group, LessonDocument, SiteContent};
use super::first_frame::render_first_frame;
use super::markup::{map_tags, raw_html, remove_attributes};
use super::{set_language, stage_placeholder};
use crate::ui::components::render_to_string;
use crate::ui::layout::{Section, TopBar, next_language, view_share_button};
use crate::words::{Key, Language, key, tr};
use yew::prelude::*;

/// Fills in the `index.html` template. Replaces placeholder comments such as `<!-- The course -->` with generated HTML,
/// and puts translated text into each element that has a `say` attribute.
pub(super) async fn fill_template(template: &str, content: &SiteContent) -> Result<String, String> {
    let mut frames = String::new();
    for language in Language::ALL {
        set_language(language);
        let frame = render_first_frame().await;
        frames += &format!("<div lang=\"{}\">{frame}</div>", language.tag());
    }
    let tags = Language::ALL.map(Language::tag).join(" ");
    let mut page = fill_translations(template).await?;
    let languages = html! { <meta name="languages" content={tags} /> };
    for (name, html) in [
        ("languages", languages),
        ("top bar", raw_html(render_top_bar().await)),
        ("first frame", raw_html(frames)),
        (
            "phone layouts",
            raw_html(super::first_frame::phone_layouts_json()),
        ),
        ("contents", view_content_counts(content)),
        ("first lesson", first_lesson_link(content.first_lesson())),
        ("course", view_course(content)),
        ("FAQ", view_faq(content)),
        ("posters", stage_placeholder::draw_posters()),
    ] {
        let comment = format!("<!-- The {name} -->");
        if !page.contains(&comment) {
            return Err(format!("index.html needs the comment {comment}."));
        }
        page = page.replace(&comment, &render_to_string(html).await);
    }
    Ok(page)
}

/// Replaces each element that has a `say` attribute (a translation key) with one translated copy per language.
async fn fill_translations(template: &str) -> Result<String, String> {
    let (mut page, mut rest) = (String::new(), template);
    while let Some((before, after)) = rest.split_once(" say=\"") {
        let parsed = before.rsplit_once('<').zip(after.split_once("\"></"));
        let ((before, start), (key, after)) =
            parsed.ok_or("index.html: an element with `say` must be empty.")?;
        let (name, after) = after.split_once('>').unwrap_or_default();
        page += before;
        for language in Language::ALL {
            set_language(language);
            let text = render_to_string(html! { {tr(Key::named(key))} }).await;
            page += &format!("<{start} lang=\"{}\">{text}</{name}>", language.tag());
        }
        rest = after;
    }
    Ok(page + rest)
}

/// Renders `content` once per language, each in a `<span>` with a `lang` attribute.
fn per_language<T: Into<Html>>(content: impl Fn() -> T) -> Html {
    let spans = Language::ALL.map(|language| {
        set_language(language);
        html! { <span lang={language.tag()}>{content().into()}</span> }
    });
    spans.into_iter().collect()
}

async fn render_top_bar() -> String {
    let label = |key| per_language(|| tr(key));
    let next = || html! { <span title={next_language().name()}>{next_language().code().to_ascii_uppercase()}</span> };
    let bar = TopBar {
        home_url: String::new(),
        pages_url: Some(String::new()),
        language_switch: html! { <button type="button" id="language" class="topbar-item">{per_language(next)}</button> },
        theme_label: key!("welcome.theme"),
        label,
        ..TopBar::new(Some(Section::Playground), false, false)
    };
    let items = html! {
        <>
            <p class="tagline">{label(key!("welcome.tagline"))}</p>
            // On a phone, the playground's own button is below the first screen.
            <button type="button" class="topbar-item" id="welcome-experiments" data-press="experiments">{label(key!("experiment.title"))}</button>
            // `start/welcome.js` points this link at a returning student's next lesson.
            <a class="topbar-item" id="welcome-continue" href="#course">{label(key!("welcome.nav-course"))}</a>
            {view_share_button(None, label(key!("recording.share")))}
        </>
    };
    set_language(Language::English);
    // A script switches the theme without waiting for the app, and a button's tooltip can't be in all languages.
    let html = render_to_string(bar.view(items)).await;
    map_tags(&html.replace(" data-press=\"theme\"", ""), |tag| {
        remove_attributes(
            tag,
            tag.starts_with("<button").then_some("title").as_slice(),
        )
    })
}

/// Splits the course into `(lessons, puzzles)`. The course is divided into groups, and the last group holds the
/// puzzles.
fn lessons_and_puzzles(content: &SiteContent) -> (Vec<&LessonDocument>, Vec<&LessonDocument>) {
    let mut lessons: Vec<_> = content.lessons().collect();
    let count = content.course.last().map_or(0, |group| group.items.len());
    let puzzles = lessons.split_off(lessons.len() - count);
    (lessons, puzzles)
}

fn total_minutes<'a>(lessons: impl IntoIterator<Item = &'a LessonDocument>) -> u32 {
    lessons
        .into_iter()
        .map(|document| document.lesson().minutes)
        .sum()
}

fn view_content_counts(content: &SiteContent) -> Html {
    let (lessons, puzzles) = lessons_and_puzzles(content);
    html! {
        <>
            {per_language(|| tr!("welcome.contents", lessons = lessons.len(), puzzles = puzzles.len()))}
            // The single-file build has no FAQ pages, and omits every element with `data-page`.
            <i data-page="">{per_language(|| tr!("welcome.contents-faq", questions = content.questions().count()))}</i>
        </>
    }
}

fn first_lesson_link(first: &LessonDocument) -> Html {
    html! {
        <>
            <a class="btn primary" href={format!("{}/", first.source_path)}>{per_language(|| tr!("welcome.first"))}</a>
            <small>{per_language(|| tr!("welcome.minutes", n = first.lesson().minutes))}</small>
        </>
    }
}

/// Renders each group of lessons or FAQ entries as a collapsible list of links. Only the first list starts expanded.
/// `note` returns the text beside a group's title.
fn view_groups<T>(
    groups: &[Group<T>],
    note: impl Fn(&[T]) -> String,
    mut link: impl FnMut(&T) -> Html,
) -> Html {
    let groups = groups.iter().enumerate().map(|(i, group)| html! {
        <details open={i == 0}>
            <summary>{per_language(|| group.title.get())}<small>{note(&group.items)}</small></summary>
            <ol>{for group.items.iter().map(|item| html! { <li>{link(item)}</li> })}</ol>
        </details>
    });
    groups.collect()
}

fn view_course(content: &SiteContent) -> Html {
    let (lessons, _) = lessons_and_puzzles(content);
    // A translation has its own front matter, so the total is computed per language.
    let minutes = || total_minutes(lessons.iter().copied());
    let sum = per_language(|| tr!("welcome.sum", lessons = lessons.len(), minutes = minutes()));
    let mut number = 0;
    let link = |lesson: &LessonDocument| {
        number += 1;
        html! {
            <a href={format!("{}/", lesson.source_path)} data-lesson={lesson.name.clone()} data-number={number.to_string()}
                data-members={lesson.member_count().to_string()}>{per_language(|| lesson.title())}</a>
        }
    };
    html! {
        <>
            <p><b>{per_language(|| tr!("welcome.course"))}</b><span>{sum}</span></p>
            {view_groups(&content.course, |lessons| format!("{} min", total_minutes(lessons)), link)}
        </>
    }
}

fn view_faq(content: &SiteContent) -> Html {
    html! {
        <>
            <p><b>{per_language(|| tr!("welcome.faq"))}</b><a href="questions/">{per_language(|| tr!("welcome.search"))}</a></p>
            {view_groups(&content.faq, |questions| questions.len().to_string(), |question| html! {
                <a href={format!("{}/", question.document.source_path)}>{per_language(|| question.document.title())}</a>
            })}
        </>
    }
}
