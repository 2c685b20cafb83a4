//! The verdict on given logs, with the assumptions that decide it: the size of the cluster, and the current term.

use super::impossibility::{Impossibility, find_contradictions};
use super::logs::GivenLogs;
use super::search::Feasibility;

/// The feasibility of given logs, with all direct defects and the conditions under which it changes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogVerdict {
    pub feasibility: Feasibility,
    /// The reasons why the logs are impossible. Empty if they aren't.
    pub impossibilities: Vec<Impossibility>,
    /// For impossible logs, the size of a larger cluster in which they are possible.
    pub feasible_cluster_size: Option<usize>,
    /// For possible logs, a term above all of theirs before which they are impossible.
    pub later_term: Option<u8>,
}

impl LogVerdict {
    /// Judges `logs`. A larger cluster has at most `max_members`, and its other members have the log `shared`.
    pub(crate) fn new(logs: &GivenLogs, shared: &[u8], max_members: usize) -> LogVerdict {
        let feasibility = logs.feasibility();
        let (mut impossibilities, mut feasible_cluster_size, mut later_term) =
            (Vec::new(), None, None);
        match &feasibility {
            Feasibility::Possible(history) => later_term = history.required_later_term(),
            Feasibility::Impossible(reason @ Impossibility::NoElections { .. }) => {
                impossibilities.push(*reason);
                let mut larger = logs.clone();
                feasible_cluster_size = (logs.rows.len() + 1..=max_members).find(|_| {
                    larger.rows.push(shared.to_vec());
                    matches!(larger.feasibility(), Feasibility::Possible(_))
                });
            }
            Feasibility::Impossible(_) => impossibilities = find_contradictions(logs),
            Feasibility::NotDecided => {}
        }
        LogVerdict {
            feasibility,
            impossibilities,
            feasible_cluster_size,
            later_term,
        }
    }
}
