//! The cluster's vitals in the top bar: write availability, fault tolerance, term and revision.

use crate::ui::components::{glossary_term_button, on_click, term_style};
use crate::ui::player::{Navigation, Player, ViewId};
use crate::ui::scheduler::{Memo, Shared, memo};
use quorum_view::names::format_duration;
use quorum_view::recovery::{DiscardedWrites, discarded_writes};
use quorum_view::{ClusterHealth, Names, WriteAvailability};
use quorum_words::{key, tr};
use yew::prelude::*;

pub(crate) fn view(player: &Player) -> Html {
    memo(VitalsProps {
        vitals: player.side_panel_frame().health.clone(),
        names: player.side_panel_frame().names.clone(),
        discarded_writes: discarded_writes(player.session.checker()),
    })
}

#[derive(PartialEq)]
struct VitalsProps {
    vitals: Shared<ClusterHealth>,
    names: Shared<Names>,
    discarded_writes: Option<DiscardedWrites>,
}

fn view_stat(name: Html, key: &'static str, value: String) -> Html {
    html! { <div class={classes!("vital", format!("vital-{key}"))}>{name}<b data-vital={key}>{value}</b></div> }
}

/// Renders whether the cluster accepts writes, and how many more failures it tolerates.
fn view_availability(vitals: &ClusterHealth) -> Html {
    let (class, text) = match vitals.write_availability {
        WriteAvailability::Available => ("vital available", tr!("vital.available").to_owned()),
        WriteAvailability::Starting => ("vital", tr!("vital.writes-starting").to_owned()),
        WriteAvailability::Unavailable(us) => (
            "vital warn",
            tr!("vital.unavailable", time = format_duration(us)),
        ),
    };
    let is_available = vitals.write_availability == WriteAvailability::Available;
    let tolerance = vitals.fault_tolerance().filter(|_| is_available);
    html! {
        <>
            <div {class} title={tr!("vital.availability")}><b data-vital="writes">{text}</b></div>
            if let Some(more) = tolerance {
                {view_stat(glossary_term_button(key!("word.quorum"), tr!("vital.can-lose")), "can-lose", tr!("vital.more", n = more))}
            }
        </>
    }
}

impl Memo for VitalsProps {
    fn view(&self) -> Html {
        let vitals: &ClusterHealth = &self.vitals;
        let leader = vitals.leader.map(|id| self.names.member(id));
        // The term and revision are unknown if no member is running.
        let display = |number: u64| match vitals.reachable {
            0 => "–".to_owned(),
            _ => number.to_string(),
        };
        let notice = match self.discarded_writes {
            Some(writes) => Some(view_checks_notice("discarded", writes.label.to_owned())),
            None => vitals
                .has_violation
                .then(|| view_checks_notice("violated", format!("✕ {}", tr!("vital.violated")))),
        };
        html! {
            <section class="vitals" aria-label={tr!("top.vitals")} style={term_style(vitals.term)} data-leader={leader}>
                {for notice}
                {view_availability(vitals)}
                {view_stat(glossary_term_button(key!("word.term"), tr!("vital.term")), "term", display(vitals.term.0))}
                {view_stat(glossary_term_button(key!("word.revision"), tr!("vital.revision")), "revision", display(vitals.revision))}
                if !vitals.disabled_rules.is_empty() {
                    <div class="vital warn" title={vitals.disabled_rules.join(", ")}>
                        <span>{tr!("vital.modified")}</span>
                        <b data-vital="modified">{vitals.disabled_rules.len()}</b>
                    </div>
                }
            </section>
        }
    }
}

/// Renders the notice of a safety violation or of discarded writes. A click opens the list of safety properties.
fn view_checks_notice(kind: &'static str, text: String) -> Html {
    html! {
        <button type="button" class={classes!("vital", kind)} title={tr!("vital.checks")} onclick={on_click(Navigation::OpenView(ViewId::Checks))}>
            <b data-vital={kind}>{text}</b>
            <span class="visually-hidden">{", "}{tr!("vital.checks")}</span>
        </button>
    }
}
