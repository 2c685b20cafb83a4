//! The timeline's request marks (a scatter plot of latency over time), with their legend and latency axis.

use self::Symbol::{OfRequestClass, Retried};
use super::layout::VerticalLayout;
use quorum_timeline::LatencyBucket;
use quorum_timeline::RequestClass::{self, Failed, Read, Unknown, Waiting, Write};
use quorum_view::timeline::{RequestMark, TimelineView};
use quorum_words::{Key, key, tr};
use std::fmt::Write as _;
use yew::prelude::*;

/// The symbol with which a request is plotted on the timeline.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Symbol {
    OfRequestClass(RequestClass),
    /// A failed attempt that the client retried.
    Retried,
}

/// Each symbol with its CSS class and legend text, in drawing order: the most important is last, so it is on top.
const LEGEND_ENTRIES: [(Symbol, &str, Key); 6] = [
    (OfRequestClass(Read), "tl-read", key!("time.legend.read")),
    (OfRequestClass(Write), "tl-write", key!("time.legend.write")),
    (Retried, "tl-retried", key!("time.legend.retried")),
    (
        OfRequestClass(Waiting),
        "tl-waiting",
        key!("time.legend.waiting"),
    ),
    (
        OfRequestClass(Unknown),
        "tl-unknown",
        key!("time.legend.unknown"),
    ),
    (
        OfRequestClass(Failed),
        "tl-failed",
        key!("time.legend.failed"),
    ),
];

/// Appends a symbol centred on `(x, y)` to SVG path data.
fn push_symbol(path: &mut String, symbol: Symbol, x: u32, y: u32) {
    // Writing to a string cannot fail.
    let _ = match symbol {
        // The style sheet draws this zero-length line as a dot.
        OfRequestClass(Write) => write!(path, "M{x} {y}h0"),
        OfRequestClass(Read) => write!(path, "M{x} {y}m-1.5 0a1.5 1.5 0 1 0 3 0a1.5 1.5 0 1 0-3 0"),
        OfRequestClass(Unknown) => write!(path, "M{x} {y}m0-4l4 4-4 4-4-4z"),
        OfRequestClass(Failed) => write!(path, "M{x} {y}m-3-3l6 6m0-6l-6 6"),
        OfRequestClass(Waiting) => write!(path, "M{x} {y}m0-3v6"),
        Retried => write!(path, "M{x} {y}m-2-3l4 3-4 3"),
    };
}

/// Pairs each request mark with its symbol. `retried` must be a subsequence of `timeline.requests`.
fn marks_with_symbols(
    timeline: &TimelineView,
    retried: &[RequestMark],
) -> impl Iterator<Item = (RequestMark, Symbol)> {
    let mut retried = retried.iter().peekable();
    let marks = timeline.requests.iter();
    marks.map(move |mark| match retried.next_if_eq(&mark) {
        Some(_) => (*mark, Retried),
        None => (*mark, OfRequestClass(mark.class)),
    })
}

/// Renders the marks of all requests, as one SVG path per symbol.
pub(crate) fn view_marks(
    timeline: &TimelineView,
    retried: &[RequestMark],
    layout: VerticalLayout,
) -> Html {
    let paths = LEGEND_ENTRIES.map(|(symbol, class, _)| {
        let mut path = String::new();
        for (mark, _) in marks_with_symbols(timeline, retried).filter(|(_, s)| *s == symbol) {
            push_symbol(
                &mut path,
                symbol,
                mark.x,
                layout.latency_to_y(mark.latency_bucket),
            );
        }
        html! { if !path.is_empty() { <path {class} d={path} /> } }
    });
    html! { <>{for paths}</> }
}

/// Renders the legend for the request symbols that occur in the visible time range.
pub(crate) fn view_legend(timeline: &TimelineView, retried: &[RequestMark]) -> Html {
    let is_visible = |symbol| marks_with_symbols(timeline, retried).any(|(_, s)| s == symbol);
    let visible = LEGEND_ENTRIES.into_iter().filter(|(s, ..)| is_visible(*s));
    let names = visible.map(|(symbol, class, name)| {
        let mut path = String::new();
        push_symbol(&mut path, symbol, 5, 5);
        html! {
            <li><svg width="10" height="10" aria-hidden="true"><path {class} d={path} /></svg>{tr(name)}</li>
        }
    });
    html! {
        <div class="tl-legend" data-testid="signs">
            <span>{tr!("time.legend")}</span>
            <ul class="plain" aria-label={tr!("time.legend")}>{for names}</ul>
        </div>
    }
}

/// Renders the labels of the logarithmic latency axis, from 10 ms to 10 s.
pub(crate) fn view_latency_axis(layout: VerticalLayout) -> Html {
    let labels = [
        ("10 s", 10_000_000),
        ("1 s", 1_000_000),
        ("100 ms", 100_000),
        ("10 ms", 10_000),
    ];
    let labels = labels.map(|(name, us)| {
        let y = layout.latency_to_y(LatencyBucket::from_micros(us));
        html! { <span style={format!("top:{y}px")}>{name}</span> }
    });
    html! { <div class="tl-scale" aria-hidden="true">{for labels}</div> }
}

/// Returns the SVG path data for the latency axis's horizontal grid lines.
pub(crate) fn grid_lines_path(layout: VerticalLayout, width: u32) -> String {
    let heights = [10_000_000, 1_000_000, 100_000, 10_000]
        .map(|us| layout.latency_to_y(LatencyBucket::from_micros(us)));
    heights.map(|y| format!("M0 {y}h{width}")).concat()
}
