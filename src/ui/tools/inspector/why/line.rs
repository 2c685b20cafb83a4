//! The line of certainty: in which futures a write is kept, and since when in all of them.

use super::Message;
use crate::raft::NodeId;
use crate::sim::SimTime;
use crate::ui::elements::{button, sentence};
use crate::ui::run::ask;
use crate::view::certainty::{
    Certainty, CertaintyStatus, FailureScenario, LogTimeAxis, SurvivalCount,
};
use crate::view::{Names, names::duration};
use crate::words::tr;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The width of the picture, and where time begins in it, in units of its own.
const WIDTH: f64 = 312.0;
const LEFT: f64 = 46.0;
/// The distance between two rows, and the height of a bar.
const PITCH: f64 = 16.0;
const BAR: f64 = 11.0;
/// The room above the rows for the numbers of futures, and below them for the names of moments.
const ABOVE: f64 = 18.0;
const BELOW: f64 = 38.0;
/// The height of the area that stands for many rows.
const AREA: f64 = 96.0;
/// The least distance between the middles of two names below the picture.
const NAME: f64 = 48.0;
/// The width of a letter.
const LETTER: f64 = 6.1;

/// `question`: what somebody has asked, if the line is the whole answer.
pub fn view(certainty: &Certainty, question: Option<Html>) -> Html {
    let verdict = match certainty.verdict {
        CertaintyStatus::Certain => "certain",
        CertaintyStatus::Open => "open",
        CertaintyStatus::Gone => "gone",
    };
    let about = match certainty.futures.is_empty() {
        false => tr!("certain.futures").to_owned(),
        true => tr!(
            "certain.futures-many",
            all = certainty.shares.last().map_or(0, |share| share.all)
        ),
    };
    html! {
        <div class="sect certainty" data-testid="certainty" data-verdict={verdict}>
            {question}
            if certainty.is_empty {
                <p>{tr!("why.life.noop")}</p>
            } else {
                <p><code>{certainty.command.clone()}</code></p>
            }
            <p class="dim">{certainty.about.clone()}</p>
            <h2 class="verdict">{certainty.answer.clone()}</h2>
            <p>{certainty.remark.clone()}</p>
            {picture(certainty)}
            <p class="faint small">{about}</p>
        </div>
    }
}

/// What happened to the write, with a link to each moment.
pub fn told(certainty: &Certainty, names: &Names) -> Html {
    let told = certainty.told.iter().map(|told| {
        let at = told.at;
        html! {
            <li>{button("moment", told.ms.clone(), Message::Time(at))}<span>{sentence(&told.sentence, names)}</span></li>
        }
    });
    html! {
        <div class="sect">
            <h2>{tr!("certain.happened")}</h2>
            <ol class="plain told">{for told}</ol>
        </div>
    }
}

fn x(axis: &LogTimeAxis, us: u64) -> f64 {
    LEFT + axis.fraction_at(us) * (WIDTH - LEFT)
}

pub fn picture(certainty: &Certainty) -> Html {
    let axis = &certainty.axis;
    let rows = match certainty.futures.len() {
        0 => AREA,
        rows => rows as f64 * PITCH,
    };
    let (end, height) = (ABOVE + rows, ABOVE + rows + BELOW);
    let decided = certainty.shares.last().map_or(0, |share| share.from_us);
    let usual = axis.begin.after(decided);
    let certain = certainty.marks.iter().find(|mark| mark.is_certain);
    let sure = certain.map_or(WIDTH, |mark| x(axis, mark.at_us));
    let futures = certainty.futures.iter().enumerate();
    let futures =
        futures.map(|(place, it)| row(it, axis, (ABOVE + place as f64 * PITCH, sure, usual)));
    html! {
        <svg class="futures" viewBox={format!("0 0 {WIDTH} {height}")} role="group" aria-label={certainty.answer.clone()}>
            <text class="without" x="0" y="11">{if certainty.futures.is_empty() { "" } else { tr!("certain.without") }}</text>
            {for numbers(&certainty.shares, axis)}
            {for futures}
            if certainty.futures.is_empty() {
                <path class="stays" d={area(&certainty.shares, axis, end)} />
                <path class="lost" d={format!("M{LEFT} {end}H{WIDTH}")} />
            }
            {for moments(certainty, end)}
        </svg>
    }
}

/// In how many futures the write is kept, above the place since when that is so. The last number matters most.
fn numbers(shares: &[SurvivalCount], axis: &LogTimeAxis) -> Vec<Html> {
    let mut free = WIDTH;
    let mut numbers = Vec::new();
    // At first no disk has it.
    let first = shares.iter().take_while(|share| share.kept == 0).count();
    for share in shares[first..].iter().rev() {
        let whole = tr!("certain.share", kept = share.kept, all = share.all);
        let (place, width) = (x(axis, share.from_us), |text: &str| {
            text.chars().count() as f64 * LETTER
        });
        let text = match numbers.is_empty() || place + width(&whole) <= free {
            true => whole,
            false => share.kept.to_string(),
        };
        let from = place.min(free - width(&text));
        // Far from its place, a number would tell something else.
        if !numbers.is_empty() && from < place - 3.0 * LETTER {
            continue;
        }
        free = from - LETTER;
        let class = if share.kept == share.all {
            "all"
        } else {
            "some"
        };
        numbers.push(html! { <text {class} x={format!("{from:.1}")} y="11">{text}</text> });
    }
    numbers
}

/// A future: a line while the write would be lost, and a bar while it would be kept.
/// `sure`: the place since when the write is certain. `usual`: when the power fails for those who don't point at a moment.
fn row(
    future: &FailureScenario,
    axis: &LogTimeAxis,
    (y, sure, usual): (f64, f64, SimTime),
) -> Html {
    let without = future.without.iter().map(NodeId::to_string);
    let without: Vec<String> = without.collect();
    let label = match without.is_empty() {
        true => tr!("certain.nobody").to_owned(),
        false => without.join(" "),
    };
    let bar = |class: &'static str, from: f64, to: f64| {
        let (x, width) = (format!("{from:.1}"), format!("{:.1}", to - from));
        html! { <rect {class} {x} y={format!("{:.1}", y + 2.0)} {width} height={BAR.to_string()} /> }
    };
    let bars = future.kept.iter().map(|(from, to)| {
        let (from, to) = (x(axis, *from), to.map_or(WIDTH, |to| x(axis, to)));
        // Before the write is certain, it may still be lost in another future.
        let sure = sure.clamp(from, to);
        html! {
            <>
                if sure > from { {bar("kept", from, sure)} }
                if to > sure { {bar("stays", sure, to)} }
            </>
        }
    });
    let (axis, group) = (*axis, future.without.clone());
    let watch = move |at| ask().emit(Message::Watch(at, group.clone()));
    let onclick = {
        let watch = watch.clone();
        move |event: MouseEvent| watch(moment(&event, &axis).unwrap_or(usual))
    };
    let onkeydown = move |event: KeyboardEvent| {
        if matches!(&event.key()[..], "Enter" | " ") {
            event.prevent_default();
            watch(usual);
        }
    };
    html! {
        <g class="future" key={label.clone()} role="button" tabindex="0" aria-label={tr!("certain.watch", members = label)} {onclick} {onkeydown}>
            <rect class="whole" x="0" y={format!("{y:.1}")} width={WIDTH.to_string()} height={PITCH.to_string()} />
            <text x="0" y={format!("{:.1}", y + 11.5)}>{label}</text>
            <path class="lost" d={format!("M{LEFT} {:.1}H{WIDTH}", y + 2.0 + BAR / 2.0)} />
            {for bars}
        </g>
    }
}

/// The moment under the pointer; `None` on the name of a row, or if the click came from elsewhere, such as a screen reader.
fn moment(event: &MouseEvent, axis: &LogTimeAxis) -> Option<SimTime> {
    if event.detail() == 0 {
        return None;
    }
    let picture = event.target()?.dyn_into::<Element>().ok()?;
    let edges = picture.closest("svg").ok()??.get_bounding_client_rect();
    let x = (f64::from(event.client_x()) - edges.left()) / edges.width() * WIDTH;
    (x >= LEFT).then(|| axis.time_at((x - LEFT) / (WIDTH - LEFT)))
}

/// The share of the futures in which the write is kept, as an area.
fn area(shares: &[SurvivalCount], axis: &LogTimeAxis, end: f64) -> String {
    let mut path = format!("M{LEFT} {end}");
    for share in shares {
        let y = end - AREA * share.kept as f64 / share.all.max(1) as f64;
        path += &format!("H{:.1}V{y:.1}", x(axis, share.from_us));
    }
    path + &format!("H{WIDTH}V{end}Z")
}

/// A line for each moment, with its name below the picture. Names that would cover each other move apart, and their lines bend.
fn moments(Certainty { marks, axis, .. }: &Certainty, end: f64) -> Vec<Html> {
    let mut places: Vec<f64> = marks.iter().map(|mark| x(axis, mark.at_us)).collect();
    let last = WIDTH - NAME / 2.0;
    for place in 0..places.len() {
        let least = match place {
            0 => LEFT + NAME / 2.0,
            _ => places[place - 1] + NAME,
        };
        places[place] = places[place].max(least);
    }
    let mut most = last;
    for place in places.iter_mut().rev() {
        *place = place.min(most);
        most = *place - NAME;
    }
    let y = format!("{:.1}", end + 21.0);
    let named = marks.iter().zip(places).map(|(mark, middle)| {
        let class = if mark.is_certain { "sure" } else { "learns" };
        let (from, top) = (x(axis, mark.at_us), ABOVE - 4.0);
        let line = format!(
            "M{from:.1} {top}V{:.1}L{middle:.1} {:.1}",
            end + 1.0,
            end + 10.0
        );
        let x = format!("{middle:.1}");
        html! {
            <g {class} text-anchor="middle">
                <path d={line} />
                <text class="ms" x={x.clone()} y={y.clone()}>{duration(mark.at_us)}</text>
                <text {x} y={format!("{:.1}", end + 34.0)}>{mark.name.clone()}</text>
            </g>
        }
    });
    let zero = html! { <text x={LEFT.to_string()} y={y.clone()} text-anchor="middle">{"0"}</text> };
    named.chain([zero]).collect()
}
