//! The arrows of the state diagram, their conditions, and the role changes that took them.

use crate::model::frame::RoleView;
use quorum_raft::Role::{Candidate, Follower, Leader, PreCandidate};
use quorum_raft::rules::Rule;
use quorum_raft::{NodeId, Options, Role, RoleReason, Term};
use quorum_timeline::{ElectionEvent, ElectionEventKind};
use quorum_words::tr;

/// An arrow of the state diagram.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Transition {
    /// The role before, or `None` if the member was down.
    pub from: Option<Role>,
    pub to: Role,
    /// Whether this is the second arrow from leader to follower, which CheckQuorum adds.
    pub is_check_quorum: bool,
}

impl Transition {
    const START: Transition = Transition {
        from: None,
        to: Follower,
        is_check_quorum: false,
    };
    pub(super) const CHECK_QUORUM: Transition = Transition {
        is_check_quorum: true,
        ..Transition::new(Leader, Follower)
    };

    pub(super) const fn new(from: Role, to: Role) -> Transition {
        Transition {
            from: Some(from),
            to,
            is_check_quorum: false,
        }
    }

    /// Returns the arrow of a role change, or `None` if a follower only learns of a term or a leader.
    fn of(from: Option<Role>, to: Role, reason: RoleReason) -> Option<Transition> {
        match (from, to, reason) {
            (None, ..) | (.., RoleReason::Started) => Some(Transition::START),
            (.., RoleReason::LostQuorum) => Some(Transition::CHECK_QUORUM),
            (Some(Follower), Follower, _) => None,
            (Some(from), ..) => Some(Transition::new(from, to)),
        }
    }

    /// Returns the arrow's label. If it was just taken, the condition that was its `reason` is between two `**`.
    pub(super) fn conditions(self, reason: Option<RoleReason>) -> String {
        let emphasize = |text: &str, applies: bool| {
            if applies {
                format!("**{text}**")
            } else {
                text.to_owned()
            }
        };
        let default_condition = match (self.from, self.to) {
            (None, _) => tr!("states.starts"),
            _ if self.is_check_quorum => tr!("states.lost-quorum"),
            _ if reason == Some(RoleReason::Removed) => tr!("states.removed"),
            (Some(Leader), _) => tr!("states.higher-term"),
            (_, Follower) => {
                let has_higher_term = matches!(reason, Some(RoleReason::HigherTerm { .. }));
                return tr!(
                    "states.gives-up",
                    leader = emphasize(
                        tr!("states.found-leader"),
                        reason == Some(RoleReason::FoundLeader)
                    ),
                    term = emphasize(tr!("states.higher-term"), has_higher_term),
                    lost = emphasize(
                        tr!("states.lost-vote"),
                        reason == Some(RoleReason::ElectionLost)
                    )
                );
            }
            (_, Leader) => tr!("states.won-vote"),
            (Some(Follower), Candidate) => tr!("states.timeout-new-term"),
            (Some(Follower), _) => tr!("states.timeout"),
            (Some(PreCandidate), Candidate) => tr!("states.won-pre-vote"),
            (_, Candidate) => tr!("states.timeout-next-term"),
            (_, PreCandidate) => tr!("states.timeout-again"),
        };
        // An operator or a leadership transfer has stood in for the usual condition.
        if reason == Some(RoleReason::ToldToCampaign) {
            return emphasize(tr!("states.told"), true);
        }
        emphasize(default_condition, reason.is_some())
    }
}

/// A member's move along an arrow.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct RoleChange {
    pub member: NodeId,
    pub term: Term,
    pub transition: Transition,
    pub reason: RoleReason,
}

/// The arrows of a run, and its latest change.
pub(super) struct RoleHistory {
    /// The arrows that the run's options make usual, and any other that it has taken.
    pub transitions: Vec<Transition>,
    /// The arrows that the run has only because a member was told to campaign, as in a leadership transfer.
    forced_campaign_transitions: Vec<Transition>,
    /// The role changes in the latest step that has moved a member.
    latest_changes: Vec<RoleChange>,
    /// The members that this step has moved, also into the tray.
    pub changed_members: Vec<NodeId>,
}

impl RoleHistory {
    pub(crate) fn new(events: &[ElectionEvent], options: &Options) -> RoleHistory {
        let mut history = RoleHistory {
            transitions: default_transitions(options),
            forced_campaign_transitions: Vec::new(),
            latest_changes: Vec::new(),
            changed_members: Vec::new(),
        };
        let (mut roles, mut latest_step) = (Vec::<(NodeId, Role)>::new(), 0);
        for event in events {
            let ElectionEvent { member, term, .. } = *event;
            let known = roles.iter().position(|it| it.0 == member);
            let change = match event.kind {
                ElectionEventKind::Became(role, reason) => {
                    let from = known.map(|at| roles.swap_remove(at).1);
                    roles.push((member, role));
                    let Some(transition) = Transition::of(from, role, reason) else {
                        continue;
                    };
                    Some(RoleChange {
                        member,
                        term,
                        transition,
                        reason,
                    })
                }
                ElectionEventKind::Stopped => None,
                _ => continue,
            };
            if std::mem::replace(&mut latest_step, event.at.step) != event.at.step {
                history.latest_changes.clear();
                history.changed_members.clear();
            }
            history.changed_members.push(member);
            history.latest_changes.extend(change);
            if let Some(new) = change.filter(|it| !history.transitions.contains(&it.transition)) {
                history.transitions.push(new.transition);
                history
                    .forced_campaign_transitions
                    .extend((new.reason == RoleReason::ToldToCampaign).then_some(new.transition));
            }
        }
        history
    }

    /// Returns the label of `transition`, as [`Transition::conditions`] does.
    pub(crate) fn label(&self, transition: Transition) -> String {
        match self.latest_change(transition) {
            None if self.forced_campaign_transitions.contains(&transition) => {
                tr!("states.told").to_owned()
            }
            change => transition.conditions(change.map(|it| it.reason)),
        }
    }

    /// Returns the change that has just taken `transition`, if any.
    pub(crate) fn latest_change(&self, transition: Transition) -> Option<&RoleChange> {
        self.latest_changes
            .iter()
            .rfind(|it| it.transition == transition)
    }
}

fn default_transitions(options: &Options) -> Vec<Transition> {
    let campaigns: &[(Role, Role)] = if options.is_pre_vote_enabled() {
        &[
            (Follower, PreCandidate),
            (PreCandidate, PreCandidate),
            (PreCandidate, Candidate),
            (Candidate, PreCandidate),
            (PreCandidate, Follower),
        ]
    } else {
        &[(Follower, Candidate), (Candidate, Candidate)]
    };
    let all = campaigns.iter().chain(&[
        (Candidate, Leader),
        (Candidate, Follower),
        (Leader, Follower),
    ]);
    let has_check_quorum = options.check_quorum && options.rules.is_on(Rule::CheckQuorum);
    all.map(|(from, to)| Transition::new(*from, *to))
        .chain(has_check_quorum.then_some(Transition::CHECK_QUORUM))
        .chain([Transition::START])
        .collect()
}

pub(super) fn role_title(role: RoleView) -> &'static str {
    match role {
        RoleView::Follower => tr!("states.follower"),
        RoleView::PreCandidate => tr!("states.pre-candidate"),
        RoleView::Candidate => tr!("states.candidate"),
        RoleView::Leader => tr!("states.leader"),
        RoleView::Crashed => tr!("states.crashed"),
    }
}
