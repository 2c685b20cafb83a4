//! Previews: the app's own markup for each step of a lesson, and for the pages without a lesson. `start/preview.js` shows one
//! until the Wasm module has loaded.

use super::content::{Content, Document, Files};
use super::markup::{Parts, disable_controls, edit_tags, remove_attributes};
use super::{ring, set_language};
use crate::ui::browser::{Listed, home};
use crate::ui::elements::render;
use crate::ui::pace::Shared;
use crate::ui::pages::{Incident, Kind, Lesson, Page, Proofs, Workbench};
use crate::ui::tools::lesson;
use crate::view::embed::role_letters;
use crate::words::{Language, language, tr};
use serde_json::{Value, json};
use yew::html;

/// Returns the files of `previews/`, by their paths in the site.
pub(super) async fn files(content: &Content) -> Result<Files, String> {
    let course = Shared::new(listed_lessons(content));
    let mut files = Files::new();
    for language in Language::ALL {
        set_language(language);
        let path = |name: &str| format!("previews/{name}.{}.json", language.code());
        let lessons = content.lessons().map(|lesson| (&lesson.name, lesson));
        let questions = content
            .questions()
            .map(|it| (&it.document.folder, &it.document));
        for (name, document) in lessons.chain(questions) {
            let preview = lesson_preview(name, document, course.clone(), &mut files).await?;
            files.insert(path(&document.folder), preview.to_string());
        }
        for kind in [&Workbench as &dyn Kind, &Proofs, &Incident] {
            let mut page = Page::first_workbench();
            page.turn_to(kind);
            let mut parts = Parts::default();
            let preview =
                json!({ "steps": [snapshot(&page, &mut parts, &mut files).await], "parts": parts });
            files.insert(path(kind.name()), preview.to_string());
        }
    }
    Ok(files)
}

fn listed_lessons(content: &Content) -> Vec<Listed> {
    let lessons = content.lessons().zip(1..).map(|(lesson, number)| {
        let titles = Language::ALL.map(|language| {
            set_language(language);
            lesson.title()
        });
        Listed {
            name: lesson.name.clone(),
            number,
            titles: titles.into(),
        }
    });
    lessons.collect()
}

/// Opens a lesson as the app does for `?lesson=NAME&step=N`, and takes a snapshot of each step and of the end.
async fn lesson_preview(
    name: &str,
    document: &Document,
    course: Shared<Vec<Listed>>,
    files: &mut Files,
) -> Result<Value, String> {
    let translation = document.translation();
    let mut page = Page::first_workbench();
    page.tools.lesson.course = course;
    // `start/preview.js` removes the note about marked answers unless the URL asks for it.
    page.tools.lesson.is_marked = true;
    page.turn_to(&Lesson);
    page.update(lesson::Message::Open(name.to_owned()).into());
    let requested = format!("{}/{}.md", document.folder, language().code());
    page.update(lesson::Message::Loaded(requested, Ok(translation.source.clone())).into());
    if let Some(error) = page.tools.lesson.trouble() {
        return Err(format!(
            "{}/{}.md does not play: {error}",
            document.folder,
            translation.language.code()
        ));
    }
    let mut parts = Parts::default();
    let legend = page.tools.lesson.met.clone();
    let mut steps = vec![snapshot(&page, &mut parts, files).await];
    for step in 1..=translation.lesson.steps.len() {
        page.tools.lesson.met = legend.clone();
        page.update(lesson::Message::Step(step).into());
        steps.push(snapshot(&page, &mut parts, files).await);
    }
    Ok(
        json!({ "source": format!("{}/{}", document.folder, translation.language.code()), "steps": steps, "parts": parts }),
    )
}

/// Renders a page, and adds the layout table of its ring to `files`. The stage has no size yet, so a placeholder stands in for it.
async fn snapshot(page: &Page, parts: &mut Parts, files: &mut Files) -> Value {
    let html = render(page.draw()).await.replace(&home(), "./");
    // Ids would occur twice while the app takes over. The Content Security Policy allows styles only through the DOM.
    let html = remove_attributes(
        &html,
        &[
            "id",
            "data-testid",
            "aria-controls",
            "aria-labelledby",
            "aria-describedby",
            "for",
        ],
    );
    let html = edit_tags(&html, |tag| tag.replace(" style=\"", " data-style=\""));
    let mut snapshot =
        json!({ "title": page.title(), "html": parts.split(&disable_controls(&html)) });
    let members: Vec<_> = page
        .run
        .frame
        .members
        .iter()
        .map(|member| (**member).clone())
        .collect();
    if page.run.shop.is_some() || members.len() > ring::MAX_MEMBERS {
        let note = html! { <p class="stage-loading">{tr!("playground.loading")}</p> };
        snapshot["placeholder"] = parts.split(&render(note).await).into();
    } else if page.kind.has_run() {
        let table = format!("previews/ring-{}-{}.json", page.kind.name(), members.len());
        let svg = render(ring::placeholder(&role_letters(&members))).await;
        (snapshot["placeholder"], snapshot["layout"]) = (parts.split(&svg).into(), json!(table));
        files
            .entry(table)
            .or_insert_with(|| ring::layout_table(members.len(), page.kind.leads()));
    }
    snapshot
}
