//! Checks the *States* view against the engine and the trace, after every step of the narrator's random runs.

use super::random::{seeds, workbench_action};
use crate::diagrams::replication::Cache;
use crate::diagrams::states::{SegmentKind, StatesView, Viewport};
use crate::model::frame::RoleView;
use crate::model::replication::ReplicationView;
use crate::test_support::Xorshift;
use quorum_cluster::{Action, TraceEventKind, World, WorldOptions};
use quorum_raft::{Event, NodeId, Role, RoleReason, Term};
use quorum_timeline::Session;
use std::collections::{BTreeMap, BTreeSet};

/// A term as the trace has it.
struct TraceTerm {
    term: Term,
    started: u64,
    elected: Option<(u64, NodeId)>,
}

#[derive(Default)]
struct Oracle {
    /// The number of trace events that have been read.
    read: usize,
    roles: BTreeMap<NodeId, Role>,
    terms: Vec<TraceTerm>,
    latest_terms: BTreeMap<NodeId, Term>,
    /// Whether a member has restarted in an earlier term, after which terms may repeat. `states::tests` covers that.
    has_lost_term: bool,
    /// The kinds of arrow and segment that have been checked.
    seen: BTreeSet<String>,
}

fn role_of(world: &World, id: NodeId) -> Option<(Role, Term)> {
    let node = world.member(id)?.server()?.node();
    Some((node.role(), node.term()))
}

impl Oracle {
    fn check(&mut self, session: &Session) {
        let frame = crate::frame(session);
        let replication = ReplicationView::new(session, "", &mut Cache::default());
        // No term collapses at this width.
        let viewport = Viewport {
            size: (100_000.0, 440.0),
            ..Viewport::default()
        };
        let view = StatesView::new(
            session,
            &Vec::from_iter(&frame.members),
            &replication,
            viewport,
        );
        check_boxes(session.world(), &view);
        self.check_arrows(session, &view);
        if !self.has_lost_term {
            self.check_bars(session.world(), &view);
        }
    }

    fn check_arrows(&mut self, session: &Session, view: &StatesView) {
        let (trace, mut expected) = (session.trace(), Vec::new());
        let new: Vec<_> = trace.iter().rev().take(trace.len() - self.read).collect();
        for event in new.into_iter().rev() {
            let TraceEventKind::Learned {
                member,
                event:
                    Event::RoleChanged {
                        role, term, reason, ..
                    },
            } = event.fact
            else {
                continue;
            };
            let from = self
                .roles
                .insert(member, role)
                .filter(|_| reason != RoleReason::Started);
            if (from, role) != (Some(Role::Follower), Role::Follower) {
                expected.push((from, role, reason == RoleReason::LostQuorum));
            }
            self.has_lost_term |= self.latest_terms.insert(member, term) > Some(term);
            let known = self.terms.iter_mut().find(|it| it.term == term);
            match (role, known) {
                (Role::Candidate, None) => self.terms.push(TraceTerm {
                    term,
                    started: event.step,
                    elected: None,
                }),
                (Role::Leader, Some(known)) => known.elected = Some((event.step, member)),
                _ => {}
            }
        }
        self.read = trace.len();
        if !expected.is_empty() {
            let taken = view
                .arrows
                .iter()
                .filter(|it| it.just_taken_term.is_some())
                .map(|it| it.transition);
            let name = |it| format!("{it:?}");
            let taken =
                BTreeSet::from_iter(taken.map(|it| name((it.from, it.to, it.is_check_quorum))));
            assert_eq!(taken, BTreeSet::from_iter(expected.into_iter().map(name)));
            self.seen.extend(taken);
        }
        // The engine changes no role without an event.
        for (member, role) in &self.roles {
            assert!(role_of(session.world(), *member).is_none_or(|it| it.0 == *role));
        }
    }

    fn check_bars(&mut self, world: &World, view: &StatesView) {
        let bars = &view.terms.bars;
        assert_eq!(bars.len(), self.terms.len());
        for (index, (bar, expected)) in bars.iter().zip(&self.terms).enumerate() {
            let part = |kind| bar.segments.iter().find(|it| it.kind == kind);
            assert_eq!(bar.term, Some(expected.term));
            assert_eq!(
                part(SegmentKind::Election).unwrap().from.step,
                expected.started
            );
            assert_eq!(
                part(SegmentKind::Leadership).map(|it| it.from.step),
                expected.elected.map(|it| it.0)
            );
            assert!(bar.segments.iter().all(|it| it.rect.width() >= 12.0));
            let Some((_, leader)) = expected.elected else {
                continue;
            };
            let name = world.member(leader).unwrap().name();
            assert!(
                part(SegmentKind::Leadership)
                    .unwrap()
                    .description
                    .ends_with(&format!("{name} leads"))
            );
            let (leads, is_last) = (
                role_of(world, leader) == Some((Role::Leader, expected.term)),
                index + 1 == bars.len(),
            );
            let mut tails = view
                .terms
                .stale_leader_spans
                .iter()
                .filter(|it| (it.term, it.member) == (expected.term, leader));
            let has_tail = tails.any(|it| it.description.contains("still acts"));
            assert_eq!(has_tail, leads && !is_last);
            assert!(part(SegmentKind::Leaderless).map_or(leads || !is_last, |_| !leads));
            self.seen.extend(has_tail.then(|| "tail".to_owned()));
        }
        // A term in which the vote is called split never gets a leader.
        for (bar, expected) in bars.iter().zip(&self.terms) {
            let name = format!("split in {:?}", expected.term);
            if bar.segments[0].description.contains("split vote") {
                self.seen.extend([name.clone(), "split".to_owned()]);
            }
            assert!(!(self.seen.contains(&name) && expected.elected.is_some()));
        }
    }
}

fn check_boxes(world: &World, view: &StatesView) {
    let ids = Vec::from_iter(world.visible_members().map(|it| it.id()));
    assert_eq!(Vec::from_iter(view.chips.iter().map(|it| it.member)), ids);
    for chip in &view.chips {
        let expected = match role_of(world, chip.member).map(|it| it.0) {
            None => RoleView::Crashed,
            Some(Role::Follower) => RoleView::Follower,
            Some(Role::PreCandidate) => RoleView::PreCandidate,
            Some(Role::Candidate) => RoleView::Candidate,
            Some(Role::Leader) => RoleView::Leader,
        };
        let (own, rect) = (
            view.boxes
                .iter()
                .find(|it| it.role == expected)
                .unwrap()
                .rect,
            chip.rect,
        );
        assert!(
            own.left <= rect.left
                && rect.right <= own.right
                && own.top <= rect.top
                && rect.bottom <= own.bottom
        );
        assert!(role_of(world, chip.member).is_none_or(|it| it.1 == chip.term));
    }
}

fn run(seed: u64) -> BTreeSet<String> {
    let mut random = Xorshift::new(seed);
    let mut options = WorldOptions::with_members(random.pick(&[1, 2, 3, 3, 4, 5, 5]).unwrap());
    (options.raft.pre_vote, options.raft.check_quorum) =
        (random.below(2) == 0, random.below(3) > 0);
    options.raft.async_storage_writes = random.below(4) == 0;
    let (mut session, mut oracle) = (Session::new(options, seed).unwrap(), Oracle::default());
    oracle.check(&session);
    for _ in 0..30 {
        for _ in 0..random.pick(&[0, 3, 20, 100]).unwrap() {
            if oracle.terms.len() > 10 {
                return oracle.seen;
            }
            session.step();
            oracle.check(&session);
        }
        let members = Vec::from_iter(session.world().visible_members().map(|it| it.id()));
        let action = match random.below(5) {
            0 => random
                .pick(&members)
                .map(|member| Action::TimeOutNow { member }),
            _ => workbench_action(session.world(), &mut random),
        };
        if let Some(action) = action {
            _ = session.act(action);
            oracle.check(&session);
        }
    }
    oracle.seen
}

#[test]
fn boxes_arrows_and_bars_match_the_engine_after_every_step() {
    let seen: BTreeSet<String> = seeds(40, 4)
        .flat_map(|seed| {
            println!("seed {seed}");
            run(seed)
        })
        .collect();
    let arrows = seen.iter().filter(|it| it.starts_with('(')).count();
    assert!(
        arrows == 12 && seen.contains("tail") && seen.contains("split"),
        "{seen:?}"
    );
}
