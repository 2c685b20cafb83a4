//! Renders the track with the user's actions, and the two handles that choose a range of it.

use super::Message;
use crate::ui::components::on_input;
use crate::ui::player::dispatcher;
use quorum_sharing::image_export::TimeRange;
use quorum_sharing::image_export::animation::{Clip, RangeHandle};
use quorum_view::stage::geometry::format_coord;
use quorum_words::tr;
use yew::prelude::*;

/// The number of positions that a handle can take per percent of the track.
const STEPS_PER_PERCENT: u32 = 2;

pub(crate) fn view(clip: &Clip, range: TimeRange) -> Html {
    let [from, to] = [range.from, range.to].map(|at| clip.track().percent_at(at));
    let handle = |id: &'static str,
                  name: &'static str,
                  handle: RangeHandle,
                  percent: f64,
                  time: String| {
        let oninput = on_input(move |value| {
            let steps: u32 = value.parse().unwrap_or(0);
            Message::DragHandle(handle, f64::from(steps) / f64::from(STEPS_PER_PERCENT))
        });
        let value = (percent * f64::from(STEPS_PER_PERCENT)).round() as u32;
        html! {
            <input type="range" {id} min="0" max={(100 * STEPS_PER_PERCENT).to_string()} value={value.to_string()} aria-label={name}
                aria-valuetext={time} {oninput} onchange={dispatcher().reform(|_: Event| Message::ReleaseHandle)}
                onpointerup={dispatcher().reform(|_: PointerEvent| Message::ReleaseHandle)} />
        }
    };
    let marks = clip.markers().iter().map(|mark| {
        html! { <u style={format!("--at:{}%", format_coord(mark.percent))}><span>{mark.label.clone()}</span></u> }
    });
    html! {
        <div class="range-track" style={format!("--from:{};--to:{}", format_coord(from), format_coord(to))}>
            <div class="range-marks" aria-hidden="true">{for marks}</div>
            <i />
            {handle("range-from", tr!("picture.from"), RangeHandle::Start, from, range.from.to_string())}
            {handle("range-to", tr!("picture.to"), RangeHandle::End, to, range.to.to_string())}
        </div>
    }
}
