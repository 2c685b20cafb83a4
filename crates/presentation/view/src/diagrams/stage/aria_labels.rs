//! ARIA labels that describe the stage (cluster diagram), its members and its partition lines to screen readers.

use super::side_letters::side_letters;
use crate::model::frame::{BallotView, ClusterHealth, LostMessageView, MemberView, RoleView};
use crate::model::member_names::Names;
use crate::text::wording::names::role_and_term_text;
use quorum_raft::{NodeId, Term};
use quorum_words::{key, tr, tr_with};

impl Names {
    /// Returns the stage's ARIA label, such as `Cluster: 5 members, infra4 is the leader of term 3`, followed by the
    /// sides of any partition.
    pub fn stage_label(&self, vitals: &ClusterHealth, groups: &[Vec<NodeId>]) -> String {
        let knows_term = vitals.revision > 0 || vitals.term > Term(0);
        let leader = vitals.leader.map(|leader| self.member(leader));
        let leader = match (leader, knows_term) {
            (Some(leader), true) => tr!("stage.leads", member = leader, term = vitals.term),
            (Some(leader), false) => tr!("question.leads", who = leader),
            (None, true) => tr!("stage.nobody-leads", term = vitals.term),
            (None, false) => tr!("incident.note-unknown").to_owned(),
        };
        let members: usize = groups.iter().map(Vec::len).sum();
        let key = match members {
            1 => key!("stage.label-one"),
            _ => key!("stage.label"),
        };
        let mut label = tr_with(key, &[("n", &members), ("leader", &leader)]);
        if groups.len() > 1 {
            let sides: Vec<_> = groups
                .iter()
                .map(|group| self.comma_separated(group))
                .collect();
            let sides = sides.join(&format!(" {} ", tr!("stage.and")));
            label += &tr!("stage.label-cut", sides = sides);
        }
        label
    }

    /// Returns a sentence for each side of a partition that names its members. Empty without a partition.
    pub fn partition_announcement(&self, sides: &[Vec<NodeId>]) -> String {
        self.announce_sides(sides, &side_letters(sides.len(), self, &[]))
    }

    /// Like [`Self::partition_announcement`], with the `letters` that the stage shows.
    pub fn announce_sides(&self, sides: &[Vec<NodeId>], letters: &[String]) -> String {
        let named = sides.iter().zip(letters).filter(|_| sides.len() > 1);
        let sentences = named.map(|(side, letter)| {
            tr!(
                "stage.side-members",
                n = letter,
                members = self.comma_separated(side)
            )
        });
        sentences.collect::<Vec<_>>().join(" ")
    }

    /// Returns the ARIA label of the line that shows a network partition. The label lists the members that the line
    /// cuts off (`behind`), and says that a click heals the partition.
    pub fn cut_label(&self, isolated_members: &[NodeId]) -> String {
        tr!(
            "stage.wall",
            members = self.comma_separated(isolated_members)
        )
    }
}

/// Returns a member's ARIA label: its name, role, log position, partition side and machine faults.
pub fn member_label(view: &MemberView, side: Option<char>) -> String {
    let log = match view.log {
        Some((_, last)) => tr!("stage.log", last = last, commit = view.commit),
        // For a real cluster, only the server logs are known, not the Raft log.
        None if view.revision == 0 => String::new(),
        None => tr!("stage.no-log").to_owned(),
    };
    let granted = |ballot: &&(NodeId, BallotView)| ballot.1 == BallotView::Granted;
    let (votes, voters) = (view.ballots.iter().filter(granted), view.ballots.len());
    let key = match voters {
        0 => key!("stage.member"),
        _ => key!("stage.member-votes"),
    };
    let role = match view.role {
        RoleView::Crashed => view.status_label.to_string(),
        _ if !view.knows_term() => view.status_label.to_string(),
        other => role_and_term_text(other, view.term),
    };
    let mut label = tr_with(
        key,
        &[
            ("name", &view.name),
            ("role", &role),
            ("votes", &votes.count()),
            ("voters", &voters),
            ("log", &log),
        ],
    );
    label.truncate(label.trim_end_matches(", ").len());
    if let Some(side) = side {
        label += &tr!("stage.side", side = side);
    }
    for remark in &view.machine.fault_labels {
        label += ", ";
        label += remark;
    }
    label
}

/// Returns the ARIA label of a lost message, with the reason for the loss.
pub fn lost_message_label(loss: &LostMessageView) -> String {
    let (description, reason) = (&loss.message.description, &loss.reason);
    tr!("stage.lost", what = description, reason = reason)
}
