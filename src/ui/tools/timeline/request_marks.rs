//! The signs of requests, and what they mean.

use super::layout::VerticalLayout;
use crate::timeline::{LatencyBucket, RequestClass};
use crate::view::timeline::{RequestMark, TimelineView};
use crate::words::{Key, key, tr};
use std::fmt::Write;
use yew::prelude::*;

/// The symbol of a mark.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Symbol {
    Class(RequestClass),
    /// A failed attempt that the client retried.
    Retried,
}

/// All symbols with their names, the most important last: it is drawn over the others.
const SYMBOLS: [(Symbol, &str, Key); 6] = [
    (
        Symbol::Class(RequestClass::Read),
        "tl-read",
        key!("time.legend.read"),
    ),
    (
        Symbol::Class(RequestClass::Write),
        "tl-write",
        key!("time.legend.write"),
    ),
    (Symbol::Retried, "tl-retried", key!("time.legend.retried")),
    (
        Symbol::Class(RequestClass::Waiting),
        "tl-waiting",
        key!("time.legend.waiting"),
    ),
    (
        Symbol::Class(RequestClass::Unknown),
        "tl-unknown",
        key!("time.legend.unknown"),
    ),
    (
        Symbol::Class(RequestClass::Failed),
        "tl-failed",
        key!("time.legend.failed"),
    ),
];

/// Adds a symbol with this middle to a path.
fn push_symbol(path: &mut String, symbol: Symbol, x: u32, y: u32) {
    // Writing to a string cannot fail.
    let _ = match symbol {
        // The style sheet makes a dot of it.
        Symbol::Class(RequestClass::Write) => write!(path, "M{x} {y}h0"),
        Symbol::Class(RequestClass::Read) => {
            write!(path, "M{x} {y}m-1.5 0a1.5 1.5 0 1 0 3 0a1.5 1.5 0 1 0-3 0")
        }
        Symbol::Class(RequestClass::Unknown) => write!(path, "M{x} {y}m0-4l4 4-4 4-4-4z"),
        Symbol::Class(RequestClass::Failed) => write!(path, "M{x} {y}m-3-3l6 6m0-6l-6 6"),
        Symbol::Class(RequestClass::Waiting) => write!(path, "M{x} {y}m0-3v6"),
        Symbol::Retried => write!(path, "M{x} {y}m-2-3l4 3-4 3"),
    };
}

/// Pairs each mark with its symbol. `retried` is a subsequence of the picture's marks.
fn marks_with_symbols(
    timeline: &TimelineView,
    retried: &[RequestMark],
) -> impl Iterator<Item = (RequestMark, Symbol)> {
    let mut retried = retried.iter().peekable();
    timeline
        .requests
        .iter()
        .map(move |mark| match retried.next_if_eq(&mark) {
            Some(_) => (*mark, Symbol::Retried),
            None => (*mark, Symbol::Class(mark.sign)),
        })
}

/// The marks of all requests: one path for each symbol.
pub fn render_marks(
    timeline: &TimelineView,
    retried: &[RequestMark],
    layout: VerticalLayout,
) -> Html {
    let paths = SYMBOLS.map(|(symbol, class, _)| {
        let mut path = String::new();
        for (mark, _) in marks_with_symbols(timeline, retried).filter(|(_, s)| *s == symbol) {
            push_symbol(&mut path, symbol, mark.x, layout.latency_to_y(mark.height));
        }
        html! { if !path.is_empty() { <path {class} d={path} /> } }
    });
    html! { <>{for paths}</> }
}

/// The names of the symbols that are in sight.
pub fn render_legend(timeline: &TimelineView, retried: &[RequestMark]) -> Html {
    let is_visible = |symbol| marks_with_symbols(timeline, retried).any(|(_, s)| s == symbol);
    let visible = SYMBOLS
        .into_iter()
        .filter(|(symbol, ..)| is_visible(*symbol));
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

/// The scale beside the marks: heights with their names.
pub fn render_latency_axis(layout: VerticalLayout) -> Html {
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

/// The lines of the scale.
pub fn grid_lines_path(layout: VerticalLayout, width: u32) -> String {
    let heights = [10_000_000, 1_000_000, 100_000, 10_000]
        .map(|us| layout.latency_to_y(LatencyBucket::from_micros(us)));
    heights.map(|y| format!("M0 {y}h{width}")).concat()
}
