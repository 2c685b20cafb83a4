//! Tracks which symbols of the cluster diagram the student knows, so that a lesson explains each when it first appears.

use crate::ui::components::LegendSymbol;
use quorum_lessons::UiPart;
use quorum_raft::Role;
use quorum_timeline::Session;

/// The maximum number of legend symbols that one lesson step introduces.
const MAX_NEW_PER_STEP: usize = 2;

/// The legend symbols that the student has already been shown. Persisted in the browser.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct KnownSymbols {
    known: Vec<LegendSymbol>,
    /// The symbols that the current lesson step introduces.
    pub new_in_this_step: Vec<LegendSymbol>,
}

impl KnownSymbols {
    /// Parses a whitespace-separated list of known symbols. Unrecognized names are ignored.
    pub(crate) fn from_text(text: &str) -> KnownSymbols {
        let named = |name: &str| {
            let mut all = LegendSymbol::CLUSTER_SYMBOLS.into_iter();
            all.find(|symbol| stored_name(*symbol) == name)
        };
        KnownSymbols {
            known: text.split_ascii_whitespace().filter_map(named).collect(),
            new_in_this_step: Vec::new(),
        }
    }

    /// Serializes the known symbols as a space-separated list of their names.
    pub(crate) fn to_text(&self) -> String {
        let names: Vec<&str> = self.known.iter().copied().map(stored_name).collect();
        names.join(" ")
    }

    /// Marks the symbols that the current lesson step introduced as known.
    pub(crate) fn end_step(&mut self) {
        self.known.append(&mut self.new_in_this_step);
    }

    /// Chooses the diagram symbols to explain in a new lesson step: up to `MAX_NEW_PER_STEP` visible symbols that the
    /// student doesn't know yet.
    pub(crate) fn start_step(&mut self, session: &Session, parts: &[UiPart]) {
        let all = LegendSymbol::CLUSTER_SYMBOLS.into_iter();
        let new = all.filter(|s| !self.known.contains(s) && is_visible(*s, session, parts));
        self.new_in_this_step = new.take(MAX_NEW_PER_STEP).collect();
    }
}

/// Returns the symbol's name in browser storage. It is empty if lessons never introduce the symbol.
fn stored_name(symbol: LegendSymbol) -> &'static str {
    match symbol {
        LegendSymbol::Leader => "Leader",
        LegendSymbol::Follower => "Follower",
        LegendSymbol::Candidate => "Candidate",
        LegendSymbol::Crashed => "Crashed",
        LegendSymbol::Timer => "Timer",
        LegendSymbol::Term => "Term",
        LegendSymbol::Request => "Request",
        LegendSymbol::Response => "Answer",
        LegendSymbol::Committed => "Committed",
        LegendSymbol::Persisted => "Stored",
        _ => "",
    }
}

fn is_visible(symbol: LegendSymbol, session: &Session, parts: &[UiPart]) -> bool {
    let world = session.world();
    let mut nodes = world.members().map(|member| Some(member.server()?.node()));
    let logs = parts.contains(&UiPart::Log);
    match symbol {
        // The views in the ring's place have their own labels.
        _ if parts.iter().any(|it| {
            matches!(
                it,
                UiPart::LogsView | UiPart::StatesView | UiPart::QuorumTable
            )
        }) =>
        {
            false
        }
        // Beside the table of keys, the diagram has no room for terms.
        LegendSymbol::Term if parts.contains(&UiPart::Keys) && !logs => false,
        LegendSymbol::Leader | LegendSymbol::Term => world.leader().is_some(),
        LegendSymbol::Follower | LegendSymbol::Timer => {
            nodes.flatten().any(|node| node.role() == Role::Follower)
        }
        LegendSymbol::Candidate => {
            let is_candidate = |role| matches!(role, Role::PreCandidate | Role::Candidate);
            nodes.flatten().any(|node| is_candidate(node.role()))
        }
        LegendSymbol::Crashed => nodes.any(|node| node.is_none()),
        LegendSymbol::Request | LegendSymbol::Response => {
            world.messages_in_flight().next().is_some() && !world.has_kubernetes()
        }
        // The lesson text explains the symbols of the Kubernetes demo.
        LegendSymbol::Pod | LegendSymbol::StoppedPod => false,
        // These symbols have their own labels, or the lesson text explains them.
        LegendSymbol::Value
        | LegendSymbol::QuorumMeter
        | LegendSymbol::Heartbeat
        | LegendSymbol::LostMessage
        | LegendSymbol::Unsynced
        | LegendSymbol::NoOp => false,
        LegendSymbol::Committed | LegendSymbol::Persisted => {
            logs && nodes.flatten().any(|node| node.commit_index().0 > 0)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::WorldOptions;

    #[test]
    fn symbols_that_a_release_stored_stay_known() {
        let stored = "Leader Follower Candidate Crashed Timer Term Request Answer Committed Stored";
        let symbols = KnownSymbols::from_text(stored);
        assert_eq!(symbols.to_text(), stored);
        assert_eq!(symbols.known[7], LegendSymbol::Response);
        assert_eq!(symbols.known[9], LegendSymbol::Persisted);
    }

    #[test]
    fn each_symbol_is_introduced_once_and_at_most_two_per_step() {
        use LegendSymbol::{Committed, Follower, Leader, Term, Timer};
        let mut session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        let mut symbols = KnownSymbols::default();
        symbols.start_step(&session, &[]);
        assert_eq!(symbols.new_in_this_step, [Follower, Timer], "no leader yet");
        symbols.end_step();
        session.advance(3_000_000);
        symbols.start_step(&session, &[UiPart::Log]);
        assert_eq!(symbols.new_in_this_step, [Leader, Term]);
        symbols.end_step();
        symbols = KnownSymbols::from_text(&(symbols.to_text() + " Unicorn"));
        assert_eq!(symbols.to_text(), "Follower Timer Leader Term");
        let mut later = Vec::new();
        for _ in 0..3 {
            symbols.start_step(&session, &[UiPart::Log]);
            later.extend(symbols.new_in_this_step.clone());
            symbols.end_step();
        }
        assert!(later.contains(&Committed) && !later.contains(&Leader));
    }
}
