//! Fills in `index.html`. The page has each text in every language, and a style sheet shows one of them.

use super::content::{Content, Document, Group};
use super::first_frame::first_frame;
use super::{ring, set_language};
use crate::ui::elements::render;
use crate::words::{Key, Language, language, tr};
use yew::prelude::*;

/// Replaces the comments that name a part, and the elements with a `say` attribute.
pub(super) async fn fill(template: &str, content: &Content) -> Result<String, String> {
    let mut frames = String::new();
    for language in Language::ALL {
        set_language(language);
        frames += &format!(
            "<div lang=\"{}\">{}</div>",
            language.tag(),
            first_frame().await
        );
    }
    let tags = Language::ALL.map(Language::tag).join(" ");
    let mut page = fill_texts(template).await?;
    for (name, html) in [
        (
            "languages",
            render(html! { <meta name="languages" content={tags} /> }).await,
        ),
        ("next language", render(next_language()).await),
        ("first frame", frames),
        ("contents", render(contents(content)).await),
        (
            "first lesson",
            render(first_lesson(content.first_lesson())).await,
        ),
        ("course", render(course(content)).await),
        ("FAQ", render(faq(content)).await),
        ("posters", render(ring::posters()).await),
    ] {
        let comment = format!("<!-- The {name} -->");
        if !page.contains(&comment) {
            return Err(format!("index.html needs the comment {comment}."));
        }
        page = page.replace(&comment, &html);
    }
    Ok(page)
}

/// Repeats each empty element with a `say` attribute for each language, with that text of the catalogue.
async fn fill_texts(template: &str) -> Result<String, String> {
    let (mut page, mut rest) = (String::new(), template);
    while let Some((before, after)) = rest.split_once(" say=\"") {
        let parsed = before.rsplit_once('<').zip(after.split_once("\"></"));
        let ((before, start), (key, after)) =
            parsed.ok_or("index.html: an element with `say` must be empty.")?;
        let (name, after) = after.split_once('>').unwrap_or_default();
        page += before;
        for language in Language::ALL {
            set_language(language);
            let text = render(html! { {tr(Key::named(key))} }).await;
            page += &format!("<{start} lang=\"{}\">{text}</{name}>", language.tag());
        }
        rest = after;
    }
    Ok(page + rest)
}

/// Renders a `<span>` for each language.
fn in_each<T: Into<Html>>(content: impl Fn() -> T) -> Html {
    let spans = Language::ALL.map(|language| {
        set_language(language);
        html! { <span lang={language.tag()}>{content().into()}</span> }
    });
    spans.into_iter().collect()
}

fn next_language() -> Html {
    in_each(|| {
        let next = Language::ALL[(language() as usize + 1) % Language::ALL.len()];
        html! { <span title={next.name()}>{next.code().to_ascii_uppercase()}</span> }
    })
}

/// Returns the lessons and the puzzles.
fn split_puzzles(content: &Content) -> (Vec<&Document>, Vec<&Document>) {
    let mut lessons: Vec<_> = content.lessons().collect();
    let count = content.course.last().map_or(0, |group| group.items.len());
    let puzzles = lessons.split_off(lessons.len() - count);
    (lessons, puzzles)
}

fn minutes<'a>(lessons: impl IntoIterator<Item = &'a Document>) -> u32 {
    lessons.into_iter().map(|it| it.lesson().minutes).sum()
}

fn contents(content: &Content) -> Html {
    let (lessons, puzzles) = split_puzzles(content);
    html! {
        <>
            {in_each(|| tr!("welcome.contents", lessons = lessons.len(), puzzles = puzzles.len()))}
            // The single file has no FAQ pages, and leaves out everything with `data-page`.
            <i data-page="">{in_each(|| tr!("welcome.contents-faq", questions = content.questions().count()))}</i>
        </>
    }
}

fn first_lesson(first: &Document) -> Html {
    html! {
        <>
            <a class="btn primary" href={format!("{}/", first.folder)}>{in_each(|| tr!("welcome.first"))}</a>
            <small>{in_each(|| tr!("welcome.minutes", n = first.lesson().minutes))}</small>
        </>
    }
}

/// Renders collapsible groups, of which the first is open. `note` is shown beside a group's title.
fn groups<T>(
    groups: &[Group<T>],
    note: impl Fn(&[T]) -> String,
    mut link: impl FnMut(&T) -> Html,
) -> Html {
    let groups = groups.iter().enumerate().map(|(i, group)| html! {
        <details open={i == 0}>
            <summary>{in_each(|| group.title.get())}<small>{note(&group.items)}</small></summary>
            <ol>{for group.items.iter().map(|item| html! { <li>{link(item)}</li> })}</ol>
        </details>
    });
    groups.collect()
}

fn course(content: &Content) -> Html {
    let (lessons, _) = split_puzzles(content);
    let sum = in_each(|| {
        tr!(
            "welcome.sum",
            lessons = lessons.len(),
            minutes = minutes(lessons.iter().copied())
        )
    });
    let mut number = 0;
    let link = |lesson: &Document| {
        number += 1;
        html! {
            <a href={format!("{}/", lesson.folder)} data-lesson={lesson.name.clone()} data-number={number.to_string()}
                data-members={lesson.members().to_string()}>{in_each(|| lesson.title())}</a>
        }
    };
    html! {
        <>
            <p><b>{in_each(|| tr!("welcome.course"))}</b><span>{sum}</span></p>
            {groups(&content.course, |lessons| format!("{} min", minutes(lessons)), link)}
        </>
    }
}

fn faq(content: &Content) -> Html {
    html! {
        <>
            <p><b>{in_each(|| tr!("welcome.faq"))}</b><a href="questions/">{in_each(|| tr!("welcome.search"))}</a></p>
            {groups(&content.faq, |questions| questions.len().to_string(), |question| html! {
                <a href={format!("{}/", question.document.folder)}>{in_each(|| question.document.title())}</a>
            })}
        </>
    }
}
