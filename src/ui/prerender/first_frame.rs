//! The playground as static HTML, which the home page shows until the Wasm module has loaded.

use super::markup::{disable_controls, raw_html, remove_attributes, remove_between};
use super::stage_placeholder::layout_table_json;
use crate::ui::components::render_to_string;
use crate::ui::pages::{Page, PlaygroundRoute};
use crate::ui::player::{Player, StageCorners};
use crate::ui::scheduler::FrozenAt;
use crate::ui::tools::stage;
use quorum_view::playground::TOUR_CLUSTER_SIZE;
use quorum_words::tr;
use yew::prelude::*;

/// The CSS class and pixel size of the desktop and phone cluster diagrams. CSS shows one, scaled to the window.
const STAGE_SIZES: [(&str, (f64, f64)); 2] =
    [("roomy", (993.0, 620.0)), ("compact", (390.0, 340.0))];

/// Returns the ring's geometry on the stages of common phones, to which `start/first-frame.js` fits the first frame.
pub(super) fn phone_layouts_json() -> String {
    let widths = [
        320, 344, 360, 375, 384, 390, 393, 402, 412, 430, 440, 480, 560, 639,
    ];
    let heights: Vec<u32> = (220..540).step_by(10).chain([600, 680, 770]).collect();
    layout_table_json(TOUR_CLUSTER_SIZE, StageCorners::Clients, &widths, &heights)
}

/// Renders the playground's initial state as static HTML in the current language.
pub(super) async fn render_first_frame() -> String {
    let mut page = Page::new_playground(false, false);
    page.player.prepare_for_prerendering();
    let mut stages = String::new();
    for (class, size) in STAGE_SIZES {
        stages += &render_static_stage(&page.player, class, size).await;
    }
    let playground = PlaygroundRoute::view_around_stage(&page, raw_html(stages), None);
    let html = render_to_string(html! { <div class="page playground">{playground}</div> }).await;
    // The Content Security Policy forbids `style` attributes, and ids would be duplicated.
    let html = remove_attributes(&html, &["style", "id", "data-testid", "tabindex"]);
    append_loading_note(&disable_controls(&html).replace(" role=\"alert\"", ""))
}

/// Appends "Loading the cluster…" to the status line. That line is the page's largest text, and is already true.
fn append_loading_note(html: &str) -> String {
    let start = html
        .find("class=\"pg-status\"")
        .expect("the playground should have a status line");
    let (before, line) = html.split_at(start);
    let note = format!(
        r#"<span role="status" class="pg-loading">{}</span></p>"#,
        tr!("playground.loading")
    );
    before.to_owned() + &line.replacen("</p>", &note, 1)
}

async fn render_static_stage(player: &Player, class: &str, (width, height): (f64, f64)) -> String {
    let stage = stage::view_for_playground(player, Vec::new(), None, Some((width, height)));
    let still = FrozenAt(player.session.now());
    let html = render_to_string(
        html! { <ContextProvider<FrozenAt> context={still}>{stage}</ContextProvider<FrozenAt>> },
    )
    .await;
    let html = remove_between(&html, "<title>", "</title>");
    let html = remove_between(&html, "<defs>", "</defs>");
    let stage_attributes = format!("aria-hidden=\"true\" class=\"stage {class}\"");
    let svg_start = format!("<svg viewBox=\"0 0 {width} {height}\" ");
    remove_attributes(&html, &["role", "tabindex", "aria-label", "aria-hidden"])
        .replace("class=\"stage\"", &stage_attributes)
        .replace("<svg ", &svg_start)
}
