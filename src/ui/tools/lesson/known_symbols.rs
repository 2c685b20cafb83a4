//! The marks that a learner knows. Each is explained when it first appears.

use crate::lessons::UiPart;
use crate::raft::Role;
use crate::timeline::Session;
use crate::ui::components::LegendSymbol;

/// How many marks a step explains at most.
const MAX_NEW_PER_STEP: usize = 2;

/// The marks that a learner knows, which the browser stores, and those that the present step explains.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct KnownSymbols {
    known: Vec<LegendSymbol>,
    /// The marks that the present step explains.
    pub introduced: Vec<LegendSymbol>,
}

impl KnownSymbols {
    /// Reads the known marks. Unknown words are ignored.
    pub fn from_text(text: &str) -> KnownSymbols {
        let named = |word: &str| {
            LegendSymbol::ALL
                .into_iter()
                .find(|mark| format!("{mark:?}") == word)
        };
        KnownSymbols {
            known: text.split_ascii_whitespace().filter_map(named).collect(),
            introduced: Vec::new(),
        }
    }

    /// The known marks as a text.
    pub fn to_text(&self) -> String {
        let words: Vec<String> = self.known.iter().map(|mark| format!("{mark:?}")).collect();
        words.join(" ")
    }

    /// Leaves a step: the marks that it explained are known now.
    pub fn end_step(&mut self) {
        self.known.append(&mut self.introduced);
    }

    /// Begins a step: explains the first marks that are visible and not known yet.
    pub fn start_step(&mut self, session: &Session, parts: &[UiPart]) {
        let is_new =
            |mark: &LegendSymbol| !self.known.contains(mark) && is_visible(*mark, session, parts);
        self.introduced = LegendSymbol::ALL
            .into_iter()
            .filter(is_new)
            .take(MAX_NEW_PER_STEP)
            .collect();
    }
}

fn is_visible(mark: LegendSymbol, session: &Session, parts: &[UiPart]) -> bool {
    let world = session.world();
    let mut nodes = world
        .members()
        .map(|member| member.server().map(|server| server.node()));
    let logs = parts.contains(&UiPart::Log);
    match mark {
        LegendSymbol::Leader | LegendSymbol::Term => world.leader().is_some(),
        LegendSymbol::Follower | LegendSymbol::Timer => {
            nodes.flatten().any(|node| node.role() == Role::Follower)
        }
        LegendSymbol::Candidate => {
            let is_candidate = |role| matches!(role, Role::PreCandidate | Role::Candidate);
            nodes.flatten().any(|node| is_candidate(node.role()))
        }
        LegendSymbol::Crashed => nodes.any(|node| node.is_none()),
        LegendSymbol::Request | LegendSymbol::Answer => {
            world.messages_in_flight().next().is_some() && !world.has_kubernetes()
        }
        // The words of a lesson tell what a shop is.
        LegendSymbol::Pod | LegendSymbol::Unanswered => false,
        // These carry their own labels, or the text of a lesson explains them.
        LegendSymbol::Value | LegendSymbol::Meter | LegendSymbol::Alive => false,
        LegendSymbol::Committed | LegendSymbol::Stored => {
            logs && nodes.flatten().any(|node| node.commit_index().0 > 0)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::WorldOptions;

    #[test]
    fn each_symbol_is_introduced_once_and_at_most_two_per_step() {
        let mut session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        let mut symbols = KnownSymbols::default();
        symbols.start_step(&session, &[]);
        assert_eq!(
            symbols.introduced,
            [LegendSymbol::Follower, LegendSymbol::Timer],
            "nobody leads yet"
        );
        symbols.end_step();
        session.advance(3_000_000);
        symbols.start_step(&session, &[UiPart::Log]);
        assert_eq!(
            symbols.introduced,
            [LegendSymbol::Leader, LegendSymbol::Term]
        );
        symbols.end_step();
        symbols = KnownSymbols::from_text(&(symbols.to_text() + " Unicorn"));
        assert_eq!(symbols.to_text(), "Follower Timer Leader Term");
        let mut later = Vec::new();
        for _ in 0..3 {
            symbols.start_step(&session, &[UiPart::Log]);
            later.extend(symbols.introduced.clone());
            symbols.end_step();
        }
        assert!(later.contains(&LegendSymbol::Committed) && !later.contains(&LegendSymbol::Leader));
    }
}
