//! Static HTML previews of the app, which `start/preview.js` shows while the Wasm module loads. There is one for each
//! lesson step, and one each for the workbench, the homework submissions page and the log analysis page.

use super::content::{Files, LessonDocument, SiteContent};
use super::markup::{HtmlInterner, disable_controls, map_tags, remove_attributes};
use super::{set_language, stage_placeholder};
use crate::ui::browser::{ListedLesson, base_url};
use crate::ui::components::render_to_string;
use crate::ui::pages::{
    IncidentRoute, LessonRoute, Page, Route, SubmissionsRoute, WorkbenchRoute, document_title,
    view_page,
};
use crate::ui::scheduler::Shared;
use crate::ui::tools::lesson;
use quorum_sharing::embed::roles_url_value;
use quorum_words::{Language, language, tr};
use serde_json::{Value, json};
use yew::html;

/// Renders the previews of the app that are shown while the Wasm module loads. Returns JSON files, keyed by site path.
pub(super) async fn render_preview_files(content: &SiteContent) -> Result<Files, String> {
    let course = Shared::new(listed_lessons(content));
    let mut files = Files::new();
    for language in Language::ALL {
        set_language(language);
        let path = |name: &str| format!("previews/{name}.{}.json", language.code());
        let lessons = content.lessons().map(|lesson| (&lesson.name, lesson));
        let questions = content
            .questions()
            .map(|question| (&question.document.source_path, &question.document));
        for (name, document) in lessons.chain(questions) {
            let preview = lesson_step_previews(name, document, course.clone(), &mut files).await?;
            files.insert(path(&document.source_path), preview.to_string());
        }
        let routes: [&dyn Route; 3] = [&WorkbenchRoute, &SubmissionsRoute, &IncidentRoute];
        for route in routes {
            let mut page = Page::default_workbench();
            page.set_route(route);
            let mut parts = HtmlInterner::default();
            let preview = json!({ "steps": [render_page_preview(&page, &mut parts, &mut files).await], "parts": parts });
            files.insert(path(route.id().name()), preview.to_string());
        }
    }
    Ok(files)
}

fn listed_lessons(content: &SiteContent) -> Vec<ListedLesson> {
    let in_all_languages = |text: &dyn Fn() -> String| {
        Vec::from(Language::ALL.map(|language| {
            set_language(language);
            text()
        }))
    };
    let lessons = content.course.iter().flat_map(|part| {
        part.items.iter().map(|lesson| ListedLesson {
            slug: lesson.name.clone(),
            titles: in_all_languages(&|| lesson.title()),
            part_titles: in_all_languages(&|| part.title.get()),
            part_descriptions: part
                .description
                .as_ref()
                .map_or_else(Vec::new, |it| in_all_languages(&|| it.get())),
        })
    });
    lessons.collect()
}

/// Renders an HTML preview of each step of a lesson and of its end screen, as `?lesson=NAME&step=N` would show them.
/// Returns the previews as JSON, and adds the geometry of their cluster diagrams to `files`.
async fn lesson_step_previews(
    name: &str,
    document: &LessonDocument,
    course: Shared<Vec<ListedLesson>>,
    files: &mut Files,
) -> Result<Value, String> {
    let translation = document.current_translation();
    let mut page = Page::default_workbench();
    page.tools.lesson.course = course;
    // `start/preview.js` removes the notice about graded answers unless the URL enables grading.
    page.tools.lesson.is_lms_graded = true;
    page.set_route(&LessonRoute);
    page.update(lesson::Message::Open(name.to_owned()).into());
    let requested = format!("{}/{}.md", document.source_path, language().code());
    page.update(lesson::Message::Loaded(requested, Ok(translation.source.clone())).into());
    let source = format!("{}/{}", document.source_path, translation.language.code());
    if let Some(error) = page.tools.lesson.error() {
        return Err(format!("{source}.md does not play: {error}"));
    }
    let mut parts = HtmlInterner::default();
    let legend = page.tools.lesson.known_symbols.clone();
    let mut steps = vec![render_page_preview(&page, &mut parts, files).await];
    for step in 1..=translation.lesson.steps.len() {
        page.tools.lesson.known_symbols = legend.clone();
        page.update(lesson::Message::GoToStep(step).into());
        steps.push(render_page_preview(&page, &mut parts, files).await);
    }
    Ok(json!({ "source": source, "steps": steps, "parts": parts }))
}

/// Renders a static preview of `page` as JSON, storing its HTML fragments in `parts`.
///
/// The stage (cluster diagram) has no size at build time, so a placeholder replaces it. Adds a file to `files` that
/// gives the placeholder's geometry for a range of sizes.
async fn render_page_preview(page: &Page, parts: &mut HtmlInterner, files: &mut Files) -> Value {
    let html = render_to_string(view_page(page)).await;
    let html = html.replace(&base_url(), "./");
    // Ids would be duplicated while the app takes over, so remove them and the attributes that refer to them.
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
    // The Content Security Policy allows inline styles only if they are set through the DOM.
    let html = map_tags(&html, |tag| tag.replace(" style=\"", " data-style=\""));
    let mut preview = json!({ "title": document_title(page), "html": parts.split_and_intern(&disable_controls(&html)) });
    let members = page.player.frame().members.iter();
    let members: Vec<_> = members.map(|member| (**member).clone()).collect();
    if page.player.kubernetes().is_some() || members.len() > stage_placeholder::MAX_MEMBERS {
        let note = html! { <p class="stage-loading">{tr!("playground.loading")}</p> };
        preview["placeholder"] = parts.split_and_intern(&render_to_string(note).await).into();
    } else if page.route.info().shows_run {
        let table = format!(
            "previews/ring-{}-{}.json",
            page.route.id().name(),
            members.len()
        );
        let svg = render_to_string(stage_placeholder::draw_placeholder(&roles_url_value(
            &members,
        )))
        .await;
        (preview["placeholder"], preview["layout"]) =
            (parts.split_and_intern(&svg).into(), json!(table));
        files.entry(table).or_insert_with(|| {
            stage_placeholder::layout_samples_json(members.len(), page.player.policy.corners)
        });
    }
    preview
}
