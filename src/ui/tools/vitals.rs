//! The few numbers that sum up the state of the cluster, in the top bar.

use crate::ui::elements::{click, define, term_style};
use crate::ui::pace::{Memo, Shared, memo};
use crate::ui::run::{Navigation, Run, ViewId};
use crate::view::{Names, Vitals, WritesView, names::duration};
use crate::words::{key, say, tell};
use yew::prelude::*;

pub fn view(run: &Run) -> Html {
    memo(Shown {
        vitals: run.side_frame.vitals.clone(),
        names: run.side_frame.names.clone(),
    })
}

#[derive(PartialEq)]
struct Shown {
    vitals: Shared<Vitals>,
    names: Shared<Names>,
}

fn vital(name: Html, key: &'static str, value: String) -> Html {
    html! { <div class="vital">{name}<b data-vital={key}>{value}</b></div> }
}

/// Whether anybody can write, and how many more members may fail as long as that is so.
fn writes(vitals: &Vitals) -> Html {
    let (class, told) = match vitals.writes {
        WritesView::Possible => ("vital", say!("vital.writes-yes").to_owned()),
        WritesView::Starting => ("vital", say!("vital.writes-starting").to_owned()),
        WritesView::NoneFor(us) => (
            "vital warn",
            tell!("vital.writes-none", time = duration(us)),
        ),
    };
    let can_lose = vitals
        .can_lose()
        .filter(|_| vitals.writes == WritesView::Possible);
    html! {
        <>
            <div {class}><span>{say!("vital.writes")}</span><b data-vital="writes">{told}</b></div>
            if let Some(more) = can_lose {
                {vital(define(key!("word.quorum"), say!("vital.can-lose")), "can-lose", tell!("vital.more", n = more))}
            }
        </>
    }
}

impl Memo for Shown {
    fn view(&self) -> Html {
        let vitals: &Vitals = &self.vitals;
        let leader = vitals.leader.map(|id| self.names.member(id));
        // Only members that run tell these numbers.
        let told = |number: u64| match vitals.reachable {
            0 => "–".to_owned(),
            _ => number.to_string(),
        };
        html! {
            <section class="vitals" aria-label={say!("top.vitals")} style={term_style(vitals.term)} data-leader={leader}>
                {writes(vitals)}
                {vital(define(key!("word.term"), say!("vital.term")), "term", told(vitals.term.0))}
                {vital(define(key!("word.revision"), say!("vital.revision")), "revision", told(vitals.revision))}
                {safe(vitals)}
                if !vitals.modified.is_empty() {
                    <div class="vital warn" title={vitals.modified.join(", ")}>
                        <span>{say!("vital.modified")}</span>
                        <b data-vital="modified">{vitals.modified.len()}</b>
                    </div>
                }
            </section>
        }
    }
}

/// Whether a property was violated; a click shows all of them.
fn safe(vitals: &Vitals) -> Html {
    let (class, sign, word) = match vitals.violated {
        true => ("vital safe error", "✕", say!("vital.violated")),
        false => ("vital safe", "✓", say!("vital.safe")),
    };
    html! {
        <button type="button" {class} title={say!("vital.checks")} onclick={click(Navigation::Open(ViewId::Checks))}>
            <b data-vital="safe">{sign}{" "}{word}</b>
            <span class="visually-hidden">{", "}{say!("vital.checks")}</span>
        </button>
    }
}
