//! The signs of requests, and what they mean.

use super::plan::Plan;
use crate::timeline::{LatencyBucket, RequestClass};
use crate::view::timeline::{RequestMark, TimelineView};
use crate::words::{Key, key, tr};
use std::fmt::Write;
use yew::prelude::*;

/// The symbol of a mark.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Symbol {
    Of(RequestClass),
    /// A failed attempt that the client retried.
    Retried,
}

/// All symbols with their names, the most important last: it is drawn over the others.
const SYMBOLS: [(Symbol, &str, Key); 6] = [
    (
        Symbol::Of(RequestClass::Read),
        "tl-read",
        key!("time.legend.read"),
    ),
    (
        Symbol::Of(RequestClass::Write),
        "tl-write",
        key!("time.legend.write"),
    ),
    (Symbol::Retried, "tl-retried", key!("time.legend.retried")),
    (
        Symbol::Of(RequestClass::Waiting),
        "tl-waiting",
        key!("time.legend.waiting"),
    ),
    (
        Symbol::Of(RequestClass::Unknown),
        "tl-unknown",
        key!("time.legend.unknown"),
    ),
    (
        Symbol::Of(RequestClass::Failed),
        "tl-failed",
        key!("time.legend.failed"),
    ),
];

/// Adds a symbol with this middle to a path.
fn draw(path: &mut String, symbol: Symbol, x: u32, y: u32) {
    // Writing to a string cannot fail.
    let _ = match symbol {
        // The style sheet makes a dot of it.
        Symbol::Of(RequestClass::Write) => write!(path, "M{x} {y}h0"),
        Symbol::Of(RequestClass::Read) => {
            write!(path, "M{x} {y}m-1.5 0a1.5 1.5 0 1 0 3 0a1.5 1.5 0 1 0-3 0")
        }
        Symbol::Of(RequestClass::Unknown) => write!(path, "M{x} {y}m0-4l4 4-4 4-4-4z"),
        Symbol::Of(RequestClass::Failed) => write!(path, "M{x} {y}m-3-3l6 6m0-6l-6 6"),
        Symbol::Of(RequestClass::Waiting) => write!(path, "M{x} {y}m0-3v6"),
        Symbol::Retried => write!(path, "M{x} {y}m-2-3l4 3-4 3"),
    };
}

/// Pairs each mark with its symbol. `retried` is a subsequence of the picture's marks.
fn symbols(
    picture: &TimelineView,
    retried: &[RequestMark],
) -> impl Iterator<Item = (RequestMark, Symbol)> {
    let mut retried = retried.iter().peekable();
    picture
        .requests
        .iter()
        .map(move |mark| match retried.next_if_eq(&mark) {
            Some(_) => (*mark, Symbol::Retried),
            None => (*mark, Symbol::Of(mark.sign)),
        })
}

/// The marks of all requests: one path for each symbol.
pub fn marks(picture: &TimelineView, retried: &[RequestMark], plan: Plan) -> Html {
    let paths = SYMBOLS.map(|(symbol, class, _)| {
        let mut path = String::new();
        for (mark, _) in symbols(picture, retried).filter(|(_, own)| *own == symbol) {
            draw(&mut path, symbol, mark.x, plan.place(mark.height));
        }
        html! { if !path.is_empty() { <path {class} d={path} /> } }
    });
    html! { <>{for paths}</> }
}

/// The names of the symbols that are in sight.
pub fn legend(picture: &TimelineView, retried: &[RequestMark]) -> Html {
    let in_sight = |symbol| symbols(picture, retried).any(|(_, own)| own == symbol);
    let seen = SYMBOLS.into_iter().filter(|(symbol, ..)| in_sight(*symbol));
    let names = seen.map(|(symbol, class, name)| {
        let mut path = String::new();
        draw(&mut path, symbol, 5, 5);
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
pub fn scale(plan: Plan) -> Html {
    let labels = [
        ("10 s", 10_000_000),
        ("1 s", 1_000_000),
        ("100 ms", 100_000),
        ("10 ms", 10_000),
    ];
    let labels = labels.map(|(name, us)| {
        let y = plan.place(LatencyBucket::from_micros(us));
        html! { <span style={format!("top:{y}px")}>{name}</span> }
    });
    html! { <div class="tl-scale" aria-hidden="true">{for labels}</div> }
}

/// The lines of the scale.
pub fn lines(plan: Plan, width: u32) -> String {
    let heights = [10_000_000, 1_000_000, 100_000, 10_000]
        .map(|us| plan.place(LatencyBucket::from_micros(us)));
    heights.map(|y| format!("M0 {y}h{width}")).concat()
}
