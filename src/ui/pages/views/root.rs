//! The root view, and everything that floats above a route or stands in for it.

use super::loading::{view_loading_banner, view_when_loaded};
use crate::ui::components::{DefinitionTooltip, button};
use crate::ui::layout;
use crate::ui::pages::shortcuts::help_entries;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::{Chunk, ViewId};
use crate::ui::tools::{branches, help, share};
use quorum_words::{language, tr};
use yew::prelude::*;

pub(crate) fn view_page(page: &Page) -> Html {
    // Changing the key makes Yew recreate every element, so no text stays in the old language.
    let key = format!("{} {}", page.route.id().name(), language().tag());
    let printed = page.printout.is_some().then_some("printed");
    let block = match page.layout.block_mode {
        Some(_) if page.layout.is_slide() => Some("as-slide"),
        mode => mode.map(|_| "as-block"),
    };
    html! {
        <>
            // The printout comes first, so that its SVG pattern ids resolve to it and not to the hidden page.
            if let Some(printout) = &page.printout { <article class="printout">{printout.clone()}</article> }
            <div class={classes!("page", page.route.info().css_class, page.route.state_classes(page), block, printed)} {key}>
                if let Some(content) = view_instead_of_scenario(page) {
                    {content}
                } else if page.is_route_loaded() {
                    {(page.route.info().view)(page)}
                }
            </div>
            // Outside the page, no route's styles reach the drawings that are exported.
            if page.layout.is_sharing() { {chunks::workbench::view_share_dialog(page)} }
            if page.tools.image_export.is_drawing_for_host() { {chunks::export::view_handout_for_host(page)} }
            {view_loading_banner(page)}
        </>
    }
}

/// Renders the page's content while its scenario can't be shown.
fn view_instead_of_scenario(page: &Page) -> Option<Html> {
    if !page.tools.scenario_bar.problems.is_empty() {
        return Some(html! {
            <main class="pg-script-error" data-fixed-height="">
                <div role="alert"><h1>{tr!("block.failed")}</h1>{chunks::lesson::view_script_problems(page)}</div>
            </main>
        });
    }
    (page.navigator.is_opening_scenario() && page.player.script.is_none()).then(|| {
        html! { <main class="pg-script-loading" data-unknown-height=""><h1>{tr!("playground.loading")}</h1></main> }
    })
}

/// Renders the open overlay panel, if any.
pub(crate) fn view_overlay_panel(page: &Page) -> Html {
    let (tools, player) = (&page.tools, &page.player);
    match page.layout.overlay {
        Some(ViewId::Branches) => branches::view(&tools.branches, player),
        Some(ViewId::Help) => {
            let can_act = player.incident.is_none();
            help::view_dialog(
                &help_entries(can_act),
                can_act,
                player.kubernetes().is_some(),
            )
        }
        _ => Html::default(),
    }
}

/// Renders everything that floats above the page: the overlay panel, URL errors, dialogs and the definition
/// tooltip.
pub(crate) fn view_overlays(page: &Page) -> Html {
    html! {
        <>
            if page.layout.overlay.is_some() && !page.layout.is_sharing() {
                {view_when_loaded(page, Chunk::Workbench, chunks::workbench::view_open_panel)}
            }
            if !page.navigator.errors().is_empty() { {view_url_errors(page.navigator.errors())} }
            {share::view_dialogs(&page.tools.share)}
            <DefinitionTooltip />
        </>
    }
}

/// Renders a dismissible alert that lists the invalid URL parameters.
fn view_url_errors(errors: &[String]) -> Html {
    html! {
        <div class="address-note" role="alert">
            {for errors.iter().map(|error| html! { <p>{error.clone()}</p> })}
            {button("btn", tr!("stage.close"), layout::Message::DismissUrlErrors)}
        </div>
    }
}
