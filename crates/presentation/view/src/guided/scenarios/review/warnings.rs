//! Finds the places at which a run is likely to differ from the story that its author has in mind.

use super::super::ScriptProblem;
use crate::model::members::node_of;
use crate::text::wording::describe::unlisted_members;
use quorum_cluster::{
    Action, ClientId, OperationId, Packet, TICK_US, TraceEvent, TraceEventKind, World,
};
use quorum_raft::{Event, Message, NodeId, Role, RoleReason};
use quorum_script::{BlockRunner, Predicate, StatementKind};
use quorum_timeline::Session;
use quorum_words::tr;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Warning {
    pub line: usize,
    kind: WarningKind,
}

/// The cause of a warning, with the names that it mentions.
#[derive(Clone, PartialEq, Eq, Debug)]
enum WarningKind {
    /// Random timeouts elected `winner`. `can_replace` is whether `elect` does all that the statement does.
    RandomElection {
        winner: String,
        can_replace: bool,
    },
    UnlistedMembers(String),
    /// A client sent a request before the response to its previous one.
    Race {
        other_client: char,
    },
    CancelledTimeout(String),
}

#[derive(Default)]
pub(super) struct WarningCollector {
    warnings: Vec<Warning>,
    /// The members whose current campaign a random timeout has started.
    random_campaigners: Vec<NodeId>,
    /// The newest leader, if chance has elected it.
    randomly_elected_leader: Option<(NodeId, Warning)>,
    /// The members that are in the pre-vote of a `time-out` statement, with its line.
    forced_pre_votes: Vec<(NodeId, usize)>,
}

impl WarningCollector {
    /// Checks an event of the statement that has begun last. `caption` is that of its step.
    pub(crate) fn observe(&mut self, event: &TraceEvent, runner: &BlockRunner, caption: &str) {
        let (session, line) = (runner.session(), runner.line());
        let kind = runner.latest_statement().map(|it| &it.kind);
        match &event.fact {
            TraceEventKind::Learned {
                member,
                event: Event::RoleChanged { role, reason, .. },
            } => {
                self.check_pre_vote(session.world(), line, *member, *role, *reason);
                self.check_election(runner, caption, *member, *role, *reason);
            }
            // A scheduled partition appears twice: in its statement, and when it is due.
            TraceEventKind::Acted(action)
                if kind.is_some_and(is_partition)
                    && let Some(groups) = partition_groups(action) =>
            {
                let unlisted = unlisted_members(groups, session, event.step);
                let names: Vec<String> = unlisted
                    .iter()
                    .map(|id| session.world().display_name(*id))
                    .collect();
                if !names.is_empty() {
                    self.warn(line, WarningKind::UnlistedMembers(names.join(", ")));
                }
            }
            TraceEventKind::Acted(action) if let Action::Request { client, .. } = **action => {
                let sent = session.operations().last().map(|it| it.id);
                if let Some(other_client) = find_race(session.world(), client, sent) {
                    self.warn(line, WarningKind::Race { other_client });
                }
            }
            _ => {}
        }
    }

    fn check_election(
        &mut self,
        runner: &BlockRunner,
        caption: &str,
        member: NodeId,
        role: Role,
        reason: RoleReason,
    ) {
        let (world, kind) = (
            runner.session().world(),
            runner.latest_statement().map(|it| &it.kind),
        );
        let is_chosen = kind.is_some_and(StatementKind::chooses_election);
        if matches!(
            reason,
            RoleReason::ElectionTimeout | RoleReason::ToldToCampaign
        ) {
            self.random_campaigners.retain(|id| *id != member);
            if reason == RoleReason::ElectionTimeout {
                self.random_campaigners.push(member);
            }
        }
        if role != Role::Leader {
            return;
        }
        self.randomly_elected_leader = None;
        if is_chosen || !self.random_campaigners.contains(&member) {
            return;
        }
        let warning = Warning {
            line: runner.line(),
            kind: WarningKind::RandomElection {
                winner: world.display_name(member),
                can_replace: kind.is_some_and(waits_only_for_leader),
            },
        };
        let is_named = |id: NodeId| mentions(caption, &world.display_name(id));
        if !is_named(member) && world.members().any(|it| is_named(it.id())) {
            self.warn(warning.line, warning.kind.clone());
        }
        self.randomly_elected_leader = Some((member, warning));
    }

    fn check_pre_vote(
        &mut self,
        world: &World,
        line: usize,
        member: NodeId,
        role: Role,
        reason: RoleReason,
    ) {
        let forced = self
            .forced_pre_votes
            .extract_if(.., |it| it.0 == member)
            .next();
        if let Some((_, line)) =
            forced.filter(|_| role != Role::Candidate && reason != RoleReason::Started)
        {
            self.warn(
                line,
                WarningKind::CancelledTimeout(world.display_name(member)),
            );
        }
        if (role, reason) == (Role::PreCandidate, RoleReason::ToldToCampaign) {
            self.forced_pre_votes.push((member, line));
        }
    }

    /// Checks the state in which the block ends.
    pub(crate) fn observe_end(&mut self, session: &Session) {
        let world = session.world();
        let is_pre_vote = |packet: &Packet| matches!(packet, Packet::Raft(sent) if matches!(sent.message, Message::PreVoteRequest { .. } | Message::PreVoteResponse { .. }));
        if world
            .messages_in_flight()
            .any(|(_, it)| is_pre_vote(&it.payload))
        {
            return;
        }
        for (member, line) in std::mem::take(&mut self.forced_pre_votes) {
            if node_of(world, member).is_some() {
                self.warn(
                    line,
                    WarningKind::CancelledTimeout(world.display_name(member)),
                );
            }
        }
    }

    /// Checks whether a leader that chance has elected is in the way of the statement that has failed.
    pub(crate) fn observe_failure(&mut self, runner: &BlockRunner) {
        let leader = runner.session().world().leader().map(|it| it.id());
        if runner
            .latest_statement()
            .is_some_and(|it| it.kind.chooses_election())
            && let Some((_, warning)) = self
                .randomly_elected_leader
                .take()
                .filter(|it| Some(it.0) == leader)
        {
            self.warn(warning.line, warning.kind);
        }
    }

    /// Adds a warning, unless its line has one of the same kind.
    fn warn(&mut self, line: usize, kind: WarningKind) {
        let is_same = |it: &Warning| {
            it.line == line && std::mem::discriminant(&it.kind) == std::mem::discriminant(&kind)
        };
        if !self.warnings.iter().any(is_same) {
            let at = self.warnings.partition_point(|it| it.line <= line);
            self.warnings.insert(at, Warning { line, kind });
        }
    }

    /// Returns the warnings, in the order of their lines.
    pub(crate) fn take(&mut self) -> Vec<Warning> {
        std::mem::take(&mut self.warnings)
    }
}

impl Warning {
    pub(crate) fn describe(&self, script: &str) -> ScriptProblem {
        let (cause, fix) = match &self.kind {
            WarningKind::RandomElection {
                winner,
                can_replace,
            } => {
                let fix = if *can_replace {
                    tr!("review.fix-elect-instead")
                } else {
                    tr!("review.fix-elect-above")
                };
                (tr!("review.chance", member = winner), fix.to_owned())
            }
            WarningKind::UnlistedMembers(members) => (
                tr!("review.unlisted", members = members),
                tr!("review.fix-unlisted").to_owned(),
            ),
            WarningKind::Race { other_client } => (
                tr!("review.race").to_owned(),
                tr!("review.fix-race", client = other_client),
            ),
            WarningKind::CancelledTimeout(member) => (
                tr!("review.cancelled", member = member),
                tr!("review.fix-cancelled", member = member),
            ),
        };
        ScriptProblem::new(script, self.line, &cause, &fix)
    }
}

/// Returns the letter of an idle client if the request `sent` can overtake an earlier one of the same `client`.
fn find_race(world: &World, client: ClientId, sent: Option<OperationId>) -> Option<char> {
    // An older request is stuck, for example behind a partition.
    let max_age_us = world.options().raft.election_timeout * TICK_US;
    let pending = || world.pending_operations();
    pending().find(|it| {
        it.client == client && Some(it.id) != sent && world.now().since(it.called) < max_age_us
    })?;
    let idle = (0..ClientId::COUNT).find(|id| pending().all(|it| it.client.0 != *id));
    Some(char::from(b'A' + idle.unwrap_or(0)))
}

fn is_partition(kind: &StatementKind) -> bool {
    match kind {
        StatementKind::Timed(kind, _) => is_partition(kind),
        kind => matches!(kind, StatementKind::Cut(_)),
    }
}

fn partition_groups(action: &Action) -> Option<&[Vec<NodeId>]> {
    match action {
        Action::During { action, .. } | Action::At { action, .. } => partition_groups(action),
        Action::Partition { groups } => Some(groups),
        _ => None,
    }
}

fn waits_only_for_leader(kind: &StatementKind) -> bool {
    matches!(kind, StatementKind::WaitUntil { condition, .. } if condition.tests == [(false, Predicate::LeaderKnown)])
}

/// Returns whether `caption` has `name` as a whole word. Case matters only for a single letter, since `a` is a word too.
fn mentions(caption: &str, name: &str) -> bool {
    // Chinese, Japanese and Korean need no space next to a name.
    let is_word_char = |c: char| c.is_alphanumeric() && c < '\u{2e80}';
    let (caption, name) = match name.len() {
        1 => (caption.to_owned(), name.to_owned()),
        _ => (caption.to_ascii_lowercase(), name.to_ascii_lowercase()),
    };
    caption.match_indices(&name).any(|(at, _)| {
        !caption[..at].ends_with(is_word_char)
            && !caption[at + name.len()..].starts_with(is_word_char)
    })
}
