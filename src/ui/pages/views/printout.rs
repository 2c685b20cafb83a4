//! The print view: a whole lesson, an exam sheet, a storyboard, or one moment of a run with the events that led to it.
//! It exists only while the browser prints. Diagrams have fixed sizes, because no resize events fire during print layout.

use super::sharing::screen_view;
use crate::ui::browser::{base_url, svg_data_url};
use crate::ui::components::view_spans;
use crate::ui::layout::view_brand;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::{Exports, Player, ViewId};
use crate::ui::router::Location;
use crate::ui::tools::image_export::{ImageKind, ImageView};
use crate::ui::tools::lesson::PrintedStep;
use crate::ui::tools::{figures, knowledge, lesson, log, sequence, stage};
use quorum_lessons::UiPart;
use quorum_script::BlockView;
use quorum_sharing::image_export::notable_event_positions;
use quorum_words::tr;
use yew::prelude::*;

/// The width and height in pixels of a cluster diagram that is printed beside a lesson step's text.
const STEP_STAGE_SIZE: (f64, f64) = (440.0, 340.0);
/// The width and height in pixels of a cluster diagram that is printed at full page width.
const FULL_STAGE_SIZE: (f64, f64) = (672.0, 440.0);
/// The width and the row height of the logs below a lesson step's text. All logs are scaled down to their place.
const STEP_LOGS_SIZE: (f64, f64) = (440.0, 28.0);
/// The width and the row height of the logs below a diagram, and in its place.
const SMALL_LOGS_SIZE: (f64, f64) = (820.0, 28.0);
const FULL_LOGS_SIZE: (f64, f64) = (900.0, 64.0);
/// The maximum number of key events listed in a run's printout.
const MAX_EVENTS: usize = 10;

pub(crate) fn view_printout(page: &Page) -> Option<Html> {
    let image = &page.tools.image_export;
    let image = (page.layout.is_open(ViewId::Image) && image.is_prepared()).then_some(image);
    match page.player.policy.exports {
        Exports::None | Exports::GivenLogs => None,
        _ if image.is_some_and(|it| it.kind() == ImageKind::Storyboard) => {
            let (title, panels) = chunks::export::view_printed_storyboard(page);
            let title = if title.is_empty() {
                tr!("picture.cluster")
            } else {
                &title
            };
            Some(html! { <>{view_header(title, None)}{panels}</> })
        }
        Exports::Run => Some(run_printout(
            page,
            image.map_or(screen_view(page), |it| it.view()),
        )),
        Exports::Lesson { .. } => lesson_printout(page),
    }
}

fn lesson_printout(page: &Page) -> Option<Html> {
    let state = &page.tools.lesson;
    let (lesson, steps) = (state.guide()?.lesson(), lesson::printed_steps(state)?);
    // Omit links that encode the whole lesson in the fragment: they are too long to type.
    let name = state.url_id();
    let name = name.filter(|name| !name.is_empty() && !name.starts_with('#'));
    let url = name.map(|name| base_url() + &Location::of_lesson(name).to_url());
    Some(html! {
        <>
            {view_header(&lesson.title, url.as_deref())}
            {for steps.iter().map(view_step)}
            <section class="learned"><h2>{tr!("lesson.known")}</h2><p>{lesson::view_with_code(&lesson.objective)}</p></section>
            {lesson::view_printed_terms(state)}
        </>
    })
}

fn run_printout(page: &Page, view: ImageView) -> Html {
    let view = match view {
        ImageView::Single(view) => view,
        _ => page.shown_view().block_view().unwrap_or_default(),
    };
    let session = &page.player.session;
    let player = Player::new_paused(session.clone());
    // The logs stand alone, as on an exam sheet.
    let limit = if view == BlockView::Logs {
        0
    } else {
        MAX_EVENTS
    };
    let events = notable_event_positions(session, limit).into_iter().map(|at| {
        let mut past = session.clone();
        past.seek_position(at);
        html! { <tr><th scope="row">{at.time.to_string()}</th><td>{quorum_sharing::image_export::caption(&past)}</td></tr> }
    });
    let events: Vec<Html> = events.collect();
    html! {
        <>
            {view_header(&tr!("picture.moment", time = session.now()), None)}
            <figure class="across">
                if view == BlockView::Sequence {
                    <img src={svg_data_url(&sequence::export_svg(&page.tools.sequence, &page.player))} alt={tr!("sequence.title")} />
                } else if view == BlockView::Logs {
                    {log::enlarged::view_still(&page.tools.log, &player, FULL_LOGS_SIZE, false)}
                } else if view == BlockView::States {
                    {figures::view_states_still(&player, FULL_STAGE_SIZE)}
                } else if view == BlockView::Quorum {
                    {figures::view_quorum_still(&player, FULL_STAGE_SIZE)}
                } else {
                    {stage::view_static(&player, FULL_STAGE_SIZE)}
                }
                <figcaption>{view_status_line(&player)}</figcaption>
            </figure>
            if view != BlockView::Logs { {log::enlarged::view_still(&log::State::default(), &player, SMALL_LOGS_SIZE, false)} }
            if !events.is_empty() { <section><h2>{tr!("picture.happened")}</h2><table class="turns">{for events}</table></section> }
        </>
    }
}

fn view_header(title: &str, url: Option<&str>) -> Html {
    html! { <header><p class="row">{view_brand(base_url())}<span class="dim">{url.map(str::to_owned)}</span></p><h1>{title.to_owned()}</h1></header> }
}

fn view_status_line(player: &Player) -> Html {
    view_spans(&player.frame().status_line, &player.frame().names)
}

/// Renders one printed lesson step: its text and tables, with the diagram beside them.
fn view_step(step: &PrintedStep) -> Html {
    let player = &step.player;
    let is_small = player.frame().member_ids.len() < 3;
    let has_keys = step.ui_parts.contains(&UiPart::Keys);
    let keys = has_keys.then(|| lesson::view_key_table(&lesson::State::default(), player));
    // The key table has a column per member, so larger clusters need the full page width.
    let (narrow, wide) = if is_small { (keys, None) } else { (None, keys) };
    let (diagram, tables) = match &step.deciding_member_and_message {
        Some((member, arrival)) => {
            let mut known = knowledge::State::default();
            known.refresh_member(player, *member, arrival.as_ref());
            let diagram = knowledge::view_diagram(&known);
            (diagram, knowledge::view_own_state(&known, false))
        }
        None => {
            let (width, mut height) = STEP_STAGE_SIZE;
            let has_part = |part| step.ui_parts.contains(&part);
            let figure = if has_part(UiPart::StatesView) {
                Some(figures::view_states_still(player, STEP_STAGE_SIZE))
            } else {
                has_part(UiPart::QuorumTable)
                    .then(|| figures::view_quorum_still(player, STEP_STAGE_SIZE))
            };
            // One or two members don't form a ring, so they need less height.
            if is_small && player.kubernetes().is_none() && figure.is_none() {
                height /= 1.7;
            }
            let tables = html! {
                <>
                    {narrow}
                    if step.ui_parts.iter().any(|it| matches!(it, UiPart::Log | UiPart::LogsView)) {
                        <div class={(!step.ui_parts.contains(&UiPart::LogsView)).then_some("entries-only")}>
                            {log::enlarged::view_still(&log::State::default(), player, STEP_LOGS_SIZE, step.has_question)}
                        </div>
                    }
                </>
            };
            let stage = figure.unwrap_or_else(|| {
                stage::view_static_step(player, (width, height), step.has_question)
            });
            let style = format!("--high:{height:.0}px");
            (html! { <div class="scaled" {style}>{stage}</div> }, tables)
        }
    };
    html! {
        <section class="step">
            <div><div class="step-words">{step.content.clone()}</div>{tables}</div>
            {diagram}
            {wide}
            {step.explanation_prompt.clone()}
        </section>
    }
}
