//! The strip in the place of the stage, and the handles on the timeline that mark its stretch.

use super::{LEFT_OUT, Message, State, save_buttons};
use crate::sim::SimTime;
use crate::ui::browser::{drawings, save_picture};
use crate::ui::elements::{button, close_button, typing};
use crate::ui::layout;
use crate::ui::run::{Navigation, Run, ViewId};
use crate::view::image_export::{StoryboardPanel, storyboard_svg};
use crate::view::names;
use crate::view::timeline::Window;
use crate::words::tr;
use yew::prelude::*;

/// The size of each picture, in pixels. `styles/picture.css` shows it smaller where there is less room.
pub const STILL: (f64, f64) = (440.0, 340.0);
/// How many places a handle has on the timeline.
const PLACES: u32 = 500;

/// `still` draws the stage of a run.
pub fn view(state: &State, still: impl Fn(&Run) -> Html) -> Html {
    let captions: Vec<(String, String)> = { state.moments.iter() }
        .map(|moment| (moment.run.frame.time.to_string(), moment.sentence.clone()))
        .collect();
    let (from, to) = (
        names::seconds(state.stretch.from),
        names::seconds(state.stretch.to),
    );
    let save = move |ending: &str| {
        let pairs = drawings(".page .strip .still", LEFT_OUT)
            .into_iter()
            .zip(captions.clone());
        let panels = pairs.map(|(drawing, (time, sentence))| StoryboardPanel {
            drawing,
            time,
            sentence,
        });
        if let Some(file) = storyboard_svg(&panels.collect::<Vec<_>>()) {
            save_picture(format!("quorum-{from}-{to}.{ending}"), file);
        }
    };
    let field = |place: usize, sentence: &str| {
        let oninput = typing(move |text| Message::Sentence(place, text));
        html! { <textarea rows="3" aria-label={tr!("picture.sentence", n = place + 1)} value={sentence.to_owned()} {oninput} /> }
    };
    html! {
        <section class="strip" aria-label={tr!("picture.title")}>
            <div class="row">
                {save_buttons(tr!("picture.save-strip"), save)}
                {button("btn", tr!("picture.print"), layout::Message::Print)}
                <p class="dim">{tr!("picture.about")}</p>
                {close_button("close-strip", Navigation::Close(ViewId::Strip))}
            </div>
            {figures(state, still, field)}
        </section>
    }
}

/// The four pictures. `caption` gets the place of each, and its sentence.
pub fn figures(
    state: &State,
    still: impl Fn(&Run) -> Html,
    caption: impl Fn(usize, &str) -> Html,
) -> Html {
    let figures = state.moments.iter().enumerate().map(|(place, moment)| {
        html! {
            <figure>
                <div class="scaled">{still(&moment.run)}</div>
                <figcaption>
                    <p class="row between"><b>{place + 1}</b><span class="dim">{moment.run.frame.time.to_string()}</span></p>
                    {caption(place, &moment.sentence)}
                </figcaption>
            </figure>
        }
    });
    html! { <div class="figures">{for figures}</div> }
}

/// The stretch on a timeline that shows this window: a frame over the lanes with a tick for each picture, and below them a
/// handle at each end.
pub fn handles(state: &State, window: Window) -> [Html; 2] {
    let percent = |at: SimTime| f64::from(window.x_at(at, 10_000)) / 100.0;
    let handle = |id: &'static str, name: &'static str, is_end: bool, at: SimTime| {
        let oninput = typing(move |place| {
            Message::Mark(is_end, window.time_at(place.parse().unwrap_or(0), PLACES))
        });
        // To the nearest place: otherwise a key would not move it on.
        let place = window.x_at(at, 2 * PLACES).div_ceil(2);
        html! {
            <input type="range" {id} min="0" max={PLACES.to_string()} value={place.to_string()} aria-label={name}
                aria-valuetext={at.to_string()} {oninput} />
        }
    };
    let (from, to) = (state.stretch.from, state.stretch.to);
    let ticks = state.moments.iter().map(
        |moment| html! { <u style={format!("left:{}%", percent(moment.run.frame.time))}></u> },
    );
    let frame = format!("left:{}%;right:{}%", percent(from), 100.0 - percent(to));
    [
        html! { <div class="stretch"><i style={frame}></i>{for ticks}</div> },
        html! {
            <div class="handles">
                {handle("stretch-from", tr!("picture.from"), false, from)}
                {handle("stretch-to", tr!("picture.to"), true, to)}
            </div>
        },
    ]
}
