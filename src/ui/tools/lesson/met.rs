//! The marks that a learner knows. Each is explained when it first appears.

use crate::lessons::UiPart;
use crate::raft::Role;
use crate::timeline::Session;
use crate::ui::elements::Mark;

/// How many marks a step explains at most.
const MOST: usize = 2;

/// The marks that a learner knows, which the browser stores, and those that the present step explains.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Met {
    before: Vec<Mark>,
    /// The marks that the present step explains.
    pub new: Vec<Mark>,
}

impl Met {
    /// Reads the known marks. Unknown words are ignored.
    pub fn from_text(text: &str) -> Met {
        let named = |word: &str| {
            Mark::ALL
                .into_iter()
                .find(|mark| format!("{mark:?}") == word)
        };
        Met {
            before: text.split_ascii_whitespace().filter_map(named).collect(),
            new: Vec::new(),
        }
    }

    /// The known marks as a text.
    pub fn to_text(&self) -> String {
        let words: Vec<String> = self.before.iter().map(|mark| format!("{mark:?}")).collect();
        words.join(" ")
    }

    /// Leaves a step: the marks that it explained are known now.
    pub fn leave(&mut self) {
        self.before.append(&mut self.new);
    }

    /// Begins a step: explains the first marks that are visible and not known yet.
    pub fn begin(&mut self, session: &Session, parts: &[UiPart]) {
        let is_new = |mark: &Mark| !self.before.contains(mark) && is_seen(*mark, session, parts);
        self.new = Mark::ALL.into_iter().filter(is_new).take(MOST).collect();
    }
}

fn is_seen(mark: Mark, session: &Session, parts: &[UiPart]) -> bool {
    let world = session.world();
    let mut nodes = world
        .members()
        .map(|member| member.server().map(|server| server.node()));
    let logs = parts.contains(&UiPart::Log);
    match mark {
        Mark::Leader | Mark::Term => world.leader().is_some(),
        Mark::Follower | Mark::Timer => nodes.flatten().any(|node| node.role() == Role::Follower),
        Mark::Candidate => {
            let asks = |role| matches!(role, Role::PreCandidate | Role::Candidate);
            nodes.flatten().any(|node| asks(node.role()))
        }
        Mark::Crashed => nodes.any(|node| node.is_none()),
        Mark::Request | Mark::Answer => {
            world.messages_in_flight().next().is_some() && !world.has_kubernetes()
        }
        // The words of a lesson tell what a shop is.
        Mark::Pod | Mark::Unanswered => false,
        // These carry their own labels, or the text of a lesson explains them.
        Mark::Value | Mark::Meter | Mark::Alive => false,
        Mark::Committed | Mark::Stored => {
            logs && nodes.flatten().any(|node| node.commit_index().0 > 0)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::WorldOptions;

    #[test]
    fn a_mark_is_explained_once_and_two_in_a_step() {
        let mut session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        let mut met = Met::default();
        met.begin(&session, &[]);
        assert_eq!(met.new, [Mark::Follower, Mark::Timer], "nobody leads yet");
        met.leave();
        session.advance(3_000_000);
        met.begin(&session, &[UiPart::Log]);
        assert_eq!(met.new, [Mark::Leader, Mark::Term]);
        met.leave();
        met = Met::from_text(&(met.to_text() + " Unicorn"));
        assert_eq!(met.to_text(), "Follower Timer Leader Term");
        let mut later = Vec::new();
        for _ in 0..3 {
            met.begin(&session, &[UiPart::Log]);
            later.extend(met.new.clone());
            met.leave();
        }
        assert!(later.contains(&Mark::Committed) && !later.contains(&Mark::Leader));
    }
}
