//! Fills the tabs of the *Share* dialog for the current screen.

use super::image_frame::ImageDrawings;
use super::loading::view_when_loaded;
use crate::ui::browser::base_url;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::{Chunk, Exports, Navigation, ViewId, dispatcher};
use crate::ui::router::{Location, Parameter, RouteId, ScenarioSource};
use crate::ui::tools::image_export::{
    self, Drawings as _, FIGURE_IMAGE_SIZE, ImageKind, ImageView, PanelInputs, ScreenState,
    StillSource,
};
use crate::ui::tools::{
    code_block, embed, figures, log, log_editor, recent_runs, sequence, share, stage,
};
use quorum_script::BlockView;
use quorum_sharing::image_export::animation::CaptionedScript;
use quorum_timeline::MAX_LINK;
use quorum_words::tr;
use yew::prelude::*;

/// The width and the height of an image of only the ring.
const RING_IMAGE_SIZE: (f64, f64) = (840.0, 540.0);
/// The width and the row height of an image of only the logs.
const LOGS_IMAGE_SIZE: (f64, f64) = (1_020.0, 66.0);

pub(crate) fn view_share_dialog(page: &Page) -> Html {
    let (tab, state) = (
        page.layout.overlay.unwrap_or(ViewId::Share),
        &page.tools.share,
    );
    let is_logs = page.player.policy.exports == Exports::GivenLogs;
    let content = match (tab, shared_logs(page)) {
        (ViewId::File, _) => share::view_file_tab(
            state,
            !is_logs,
            recent_runs::view_list(&page.tools.recent_runs),
        ),
        (_, None) if is_logs => {
            html! { <p class="error" role="alert">{tr!("share.invalid-logs")}</p> }
        }
        (ViewId::Share, Some(logs)) => share::view_logs_link_tab(state, logs),
        (ViewId::Share, None) => share::view_link_tab(state, page.route.share_location(page)),
        _ => view_when_loaded(page, Chunk::Export, chunks::export::view_tab),
    };
    let options = match (tab, is_logs) {
        (ViewId::File, true) | (ViewId::Image | ViewId::CodeBlock, false) => Html::default(),
        (ViewId::Image, true) => {
            log_editor::view_hide_checkbox(&page.tools.log_editor, tr!("sheet.hide"))
        }
        (_, true) => log_editor::view_hide_checkbox(&page.tools.log_editor, tr!("given.hide")),
        (_, false) => share::view_content_switch(state, tab),
    };
    share::view_dialog(tab, !is_logs, options, content)
}

pub(crate) fn view_export_tab(page: &Page) -> Html {
    if page.layout.is_open(ViewId::Embed) {
        return embed::view(&page.tools.embed);
    }
    if page.layout.is_open(ViewId::CodeBlock) {
        return view_code_block_tab(page);
    }
    let inputs = PanelInputs {
        bare_still: bare_still(page),
        own_alt: shared_logs(page).and_then(|_| page.tools.log_editor.alt_text()),
        link: &|| image_link(page),
        prints_lesson: matches!(page.player.policy.exports, Exports::Lesson { .. }),
    };
    image_export::view::<ImageDrawings>(&page.tools.image_export, inputs)
}

fn view_code_block_tab(page: &Page) -> Html {
    // The captions say how the run goes on.
    if has_open_question(page) {
        return html! { <p>{tr!("code-block.has-question")}</p> };
    }
    let show_link = Callback::from(|_| {
        dispatcher().emit(share::Message::SetPreferRun(true));
        dispatcher().emit(Navigation::OpenView(ViewId::Share));
    });
    code_block::view(&page.tools.code_block, show_link)
}

pub(crate) fn view_printed_storyboard(page: &Page) -> (String, Html) {
    image_export::view_printed_storyboard::<ImageDrawings>(&page.tools.image_export)
}

pub(crate) fn view_handout_for_host(page: &Page) -> Html {
    image_export::view_handout_for_host::<ImageDrawings>(&page.tools.image_export)
}

/// Returns the view that a printout or an image shows, unless the *Image* tab has another one.
pub(crate) fn screen_view(page: &Page) -> ImageView {
    page.shown_view()
        .block_view()
        .map_or(ImageView::SideBySide, ImageView::Single)
}

/// Returns the link to the typed logs, if the screen shows valid ones.
pub(crate) fn shared_logs(page: &Page) -> Option<&Location> {
    let is_logs = page.player.policy.exports == Exports::GivenLogs;
    page.tools.log_editor.link.as_ref().filter(|_| is_logs)
}

fn open_script(page: &Page) -> Option<CaptionedScript> {
    let tools = &page.tools;
    tools
        .scenario_bar
        .script()
        .or_else(|| tools.scenarios.script())
}

/// Returns the scenario that the run is, unless the user has acted in it.
pub(crate) fn untouched_scenario(page: &Page) -> Option<ScenarioSource> {
    open_script(page).filter(|it| it.is_unmodified_run(&page.player.session))?;
    match page.tools.scenarios.active_name() {
        Some(name) => Some(ScenarioSource::BuiltIn(name.to_owned())),
        None => page.location().scenario(),
    }
}

/// Returns the link that opens that scenario with its captions, unless its script is too long for one.
pub(crate) fn scenario_location(page: &Page) -> Option<Location> {
    let mut location = match untouched_scenario(page)? {
        ScenarioSource::Script(text) => Location::of_script(&text),
        // Some of the workbench's scenarios need its console.
        ScenarioSource::BuiltIn(name) if page.tools.scenarios.active_name().is_some() => {
            Location::new(RouteId::Workbench)
                .with(Parameter::Workbench, "scenarios")
                .with(Parameter::Scenario, &name)
        }
        ScenarioSource::BuiltIn(name) => {
            Location::new(RouteId::Playground).with(Parameter::Scenario, &name)
        }
    };
    location.set(Parameter::View, page.own_view_parameter());
    (location.fragment.len() <= MAX_LINK).then_some(location)
}

pub(crate) fn screen_state(page: &Page) -> ScreenState {
    let (tools, player) = (&page.tools, &page.player);
    ScreenState {
        source: untouched_scenario(page),
        view: screen_view(page),
        is_dark: page.is_dark,
        offers_only_bare_still: has_open_question(page) || shared_logs(page).is_some(),
        step: tools.scenario_bar.shown_step.map(|it| it.index),
        window: tools.sequence.chosen_window(player),
        has_scripted_views: page.scripted_views().len() > 1,
        script: open_script(page).or_else(|| tools.log_editor.script(player)),
    }
}

fn has_open_question(page: &Page) -> bool {
    matches!(page.player.policy.exports, Exports::Lesson { .. })
        && page.tools.lesson.is_asking(&page.player)
}

/// Returns the still of the chosen view, without the log and the status line.
fn bare_still(page: &Page) -> Option<StillSource> {
    let (tools, has_question) = (&page.tools, has_open_question(page));
    let player = tools.image_export.still_player()?;
    Some(
        match (page.player.policy.exports, tools.image_export.view()) {
            (Exports::None | Exports::Lesson { has_image: false }, _) => return None,
            (Exports::GivenLogs, _) => StillSource::Drawing(chunks::lesson::view_exam_sheet(page)?),
            (_, ImageView::Single(BlockView::Sequence)) => {
                let options = tools.image_export.still_options()?;
                StillSource::Drawing(sequence::view_for_image(
                    player,
                    FIGURE_IMAGE_SIZE,
                    options.step,
                    options.window,
                ))
            }
            (_, ImageView::Single(BlockView::States)) => {
                StillSource::Drawing(figures::view_states_still(player, FIGURE_IMAGE_SIZE))
            }
            (_, ImageView::Single(BlockView::Quorum)) => {
                StillSource::Drawing(figures::view_quorum_still(player, FIGURE_IMAGE_SIZE))
            }
            (_, ImageView::SideBySide) => StillSource::OnPage("#app .page .stagewrap"),
            (_, ImageView::Single(BlockView::Logs)) => StillSource::Drawing(
                log::enlarged::view_still(&tools.log, player, LOGS_IMAGE_SIZE, has_question),
            ),
            _ if has_question => {
                StillSource::Drawing(stage::view_static_step(player, RING_IMAGE_SIZE, true))
            }
            _ => StillSource::Drawing(ImageDrawings::ring(player, RING_IMAGE_SIZE)),
        },
    )
}

/// Returns the URL of what the image shows: the typed logs, the lesson's step, the whole scenario, or the run from the image's first moment.
fn image_link(page: &Page) -> Result<String, String> {
    let image = &page.tools.image_export;
    if let Some(logs) = shared_logs(page) {
        return Ok(base_url() + &logs.to_url());
    }
    if let Some(lesson) = page.tools.share.lesson_to_share() {
        return Ok(lesson.content_at_step(lesson.step)?.url(&base_url(), &[]));
    }
    if let Some(scenario) = page.tools.share.scenario_to_share()
        && image.kind() != ImageKind::Still
    {
        return Ok(base_url() + &scenario.to_url());
    }
    let mut location = page.route.share_location(page);
    if image.kind() != ImageKind::Still {
        location.set(Parameter::Play, None);
    }
    if let ImageView::Single(view) = image.view() {
        location.set(
            Parameter::View,
            (view != BlockView::Ring).then(|| view.name()),
        );
    }
    let session = image
        .linked_session()
        .unwrap_or_else(|| page.player.session.clone());
    let fragment = page.player.copy_for_image(session).share_fragment()?;
    Ok(base_url() + &location.with_fragment(fragment).to_url())
}
