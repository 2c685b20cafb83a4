//! Renders the storyboard editor, which replaces the stage, and the timeline handles that set its time range.

use super::{EXCLUDED_SELECTOR, Message, State, save_image, view_save_buttons};
use crate::sim::SimTime;
use crate::ui::browser::capture_svgs;
use crate::ui::components::{button, close_button, on_input};
use crate::ui::layout;
use crate::ui::player::{Navigation, Player, ViewId};
use crate::view::image_export::{StoryboardPanel, storyboard_svg};
use crate::view::names;
use crate::view::timeline::Window;
use crate::words::tr;
use yew::prelude::*;

/// The width and height of each storyboard panel. `styles/picture.css` scales it down if space is short.
pub const PANEL_SIZE_PX: (f64, f64) = (440.0, 340.0);
/// The number of positions that a time range handle can take on the timeline.
const SLIDER_STEPS: u32 = 500;

/// Renders the storyboard editor. `view_stage` renders the stage (cluster diagram) of one panel.
pub fn view(state: &State, view_stage: impl Fn(&Player) -> Html) -> Html {
    let captions: Vec<(String, String)> = { state.storyboard_panels.iter() }
        .map(|panel| (panel.player.frame().time.to_string(), panel.caption.clone()))
        .collect();
    let [from, to] = [state.time_range.from, state.time_range.to].map(names::format_seconds);
    let save = move |extension: &str| {
        let drawings = capture_svgs(".page .strip .still", EXCLUDED_SELECTOR);
        let pairs = drawings.into_iter().zip(captions.clone());
        let panels = pairs.map(|(drawing, (time, caption))| StoryboardPanel {
            drawing,
            time,
            sentence: caption,
        });
        save_image(
            format!("quorum-{from}-{to}.{extension}"),
            storyboard_svg(&panels.collect::<Vec<_>>()),
        );
    };
    let field = |index: usize, caption: &str| {
        let oninput = on_input(move |text| Message::SetPanelCaption(index, text));
        html! { <textarea rows="3" aria-label={tr!("picture.sentence", n = index + 1)} value={caption.to_owned()} {oninput} /> }
    };
    html! {
        <section class="strip" aria-label={tr!("picture.title")}>
            <div class="row">
                {view_save_buttons(tr!("picture.save-strip"), save)}
                {button("btn", tr!("picture.print"), layout::Message::Print)}
                <p class="dim">{tr!("picture.about")}</p>
                {close_button("close-strip", Navigation::CloseView(ViewId::Storyboard))}
            </div>
            {view_figures(state, view_stage, field)}
        </section>
    }
}

/// Renders the four storyboard panels. `caption` renders a panel's caption, given its index and text.
pub fn view_figures(
    state: &State,
    view_stage: impl Fn(&Player) -> Html,
    caption: impl Fn(usize, &str) -> Html,
) -> Html {
    let figures = state.storyboard_panels.iter().enumerate().map(|(index, panel)| {
        html! {
            <figure>
                <div class="scaled">{view_stage(&panel.player)}</div>
                <figcaption>
                    <p class="row between"><b>{index + 1}</b><span class="dim">{panel.player.frame().time.to_string()}</span></p>
                    {caption(index, &panel.caption)}
                </figcaption>
            </figure>
        }
    });
    html! { <div class="figures">{for figures}</div> }
}

/// Renders the storyboard's time range on the timeline, whose visible part is `window`. Returns `[outline, handles]`.
/// The outline overlays the timeline and has a tick per storyboard image. The two drag handles go below the timeline.
pub fn view_range_handles(state: &State, window: Window) -> [Html; 2] {
    let percent = |at: SimTime| f64::from(window.x_at(at, 10_000)) / 100.0;
    let handle = |id: &'static str, name: &'static str, is_end: bool, at: SimTime| {
        let oninput = on_input(move |value| {
            let time = window.time_at(value.parse().unwrap_or(0), SLIDER_STEPS);
            Message::MoveRangeHandle(is_end, time)
        });
        // Round to the nearest position. Rounding down would undo a step made with the arrow key.
        let value = window.x_at(at, 2 * SLIDER_STEPS).div_ceil(2);
        html! {
            <input type="range" {id} min="0" max={SLIDER_STEPS.to_string()} value={value.to_string()} aria-label={name}
                aria-valuetext={at.to_string()} {oninput} />
        }
    };
    let (from, to) = (state.time_range.from, state.time_range.to);
    let ticks = state.storyboard_panels.iter().map(
        |panel| html! { <u style={format!("left:{}%", percent(panel.player.frame().time))}></u> },
    );
    let frame = format!("left:{}%;right:{}%", percent(from), 100.0 - percent(to));
    [
        html! { <div class="stretch"><i style={frame}></i>{for ticks}</div> },
        html! {
            <div class="handles" style={format!("--middle:{}", (percent(from) + percent(to)) / 200.0)}>
                {handle("stretch-from", tr!("picture.from"), false, from)}
                {handle("stretch-to", tr!("picture.to"), true, to)}
            </div>
        },
    ]
}
