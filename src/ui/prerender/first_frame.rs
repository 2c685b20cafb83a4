//! The playground as static HTML, which the home page shows until the Wasm module has loaded.

use super::markup::{disable_controls, raw, remove_attributes, remove_between};
use crate::ui::elements::render;
use crate::ui::pace::StillAt;
use crate::ui::pages::Page;
use crate::ui::run::{Run, ViewId};
use crate::ui::tools::stage;
use crate::words::tr;
use yew::prelude::*;

/// The stages of a desktop and a phone. The style sheet shows one of them, scaled to the window.
const STAGES: [(&str, (f64, f64)); 2] = [("roomy", (993.0, 620.0)), ("compact", (390.0, 340.0))];

/// Renders the first frame in the current language.
pub(super) async fn first_frame() -> String {
    let mut page = Page::new_playground(false, false);
    page.run.notice = Some((ViewId::Stage, tr!("playground.loading").to_owned()));
    page.run.frame.flights = Default::default();
    let mut stages = String::new();
    for (class, size) in STAGES {
        stages += &still_stage(&page.run, class, size).await;
    }
    let html =
        render(html! { <div class="page playground">{page.playground(raw(stages))}</div> }).await;
    // The Content Security Policy forbids style attributes, and ids would occur twice.
    let html = remove_attributes(&html, &["style", "id", "data-testid", "tabindex"]);
    disable_controls(&html).replace("role=\"alert\"", "role=\"status\"")
}

async fn still_stage(run: &Run, class: &str, (width, height): (f64, f64)) -> String {
    let stage = stage::of_playground(run, Vec::new(), Some((width, height)));
    let still = StillAt(run.session.now());
    let html = render(
        html! { <ContextProvider<StillAt> context={still}>{stage}</ContextProvider<StillAt>> },
    )
    .await;
    let html = remove_between(
        &remove_between(&html, "<title>", "</title>"),
        "<defs>",
        "</defs>",
    );
    remove_attributes(&html, &["role", "tabindex", "aria-label", "aria-hidden"])
        .replace(
            "class=\"stage\"",
            &format!("aria-hidden=\"true\" class=\"stage {class}\""),
        )
        .replacen(
            "<svg ",
            &format!("<svg viewBox=\"0 0 {width} {height}\" "),
            1,
        )
}
