//! Finds the leaders that a higher term deposes, for the trace of `quorum-headless run`.
//!
//! Every member reports a higher term with the same minor event, so only earlier events show that it was a leader. The
//! other causes of a step-down, a lost quorum and removal, have major events of their own.

use quorum_cluster::TraceEventKind;
use quorum_raft::{Event, NodeId, Role, RoleReason};
use quorum_view::{EventDescription, Names, TextSpan};
use quorum_words::tr;
use std::collections::BTreeSet;

/// Tracks the leaders in a trace.
#[derive(Default)]
pub(super) struct StepDowns {
    /// The members whose latest role change made them leaders. A restart is a role change too.
    leaders: BTreeSet<NodeId>,
}

impl StepDowns {
    /// Takes the next event of the trace. Returns its description if a leader steps down because of a higher term.
    pub(super) fn observe(
        &mut self,
        kind: &TraceEventKind,
        names: &Names,
    ) -> Option<EventDescription> {
        let TraceEventKind::Learned {
            member,
            event: Event::RoleChanged {
                role, term, reason, ..
            },
        } = kind
        else {
            return None;
        };
        if *role == Role::Leader {
            self.leaders.insert(*member);
            return None;
        }
        let was_leader = self.leaders.remove(member);
        match reason {
            RoleReason::HigherTerm { from } if was_leader => {
                let (member, other) = (names.member(*member), names.member(*from));
                let status = tr!(
                    "status.higher-term",
                    member = member,
                    new = term,
                    other = other
                );
                // Unlike the status line, a trace line has no full stop.
                let text = status.trim_end_matches('.').to_owned();
                Some(EventDescription {
                    spans: vec![TextSpan::Text(text)],
                    major: true,
                })
            }
            _ => None,
        }
    }
}
