//! The outline of a run: what a timeline draws of it. It is small enough to be kept in full for
//! every branch, so drawing a long run does not need its trace.

mod certain;
mod deprecated;
mod outage;
mod request;
mod waits;

pub use certain::Fate;
#[expect(deprecated, reason = "a released name")]
pub use deprecated::Vacancy;
pub use outage::Outage;
pub use request::{Request, RequestEnd, RequestKind};
pub use waits::{Height, Sign, Waits};

use super::landmark::is_from_leader;
use super::position::Position;
use super::run_state::{Operations, RunState};
use certain::CertainEntries;
use quorum_cluster::{Address, OperationId, TraceEvent, TraceEventKind, World};
use quorum_raft::{Event, Index, NodeId, Role, Term};
use quorum_sim::SimTime;
use std::ops::RangeInclusive;
use std::sync::OnceLock;
use waits::GatheredWaits;

/// The state of a member as a timeline draws it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Standing {
    Follower,
    /// It is a candidate, or a pre-candidate that asks whether it could win.
    Candidate,
    Leader,
    /// Its process is paused.
    Paused,
    /// Its process does not run.
    Crashed,
}

/// A time in which a member's term and standing stay the same. It ends where the member's next
/// stretch begins.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Stretch {
    /// The position after the step that changed the term or the standing.
    pub from: Position,
    pub term: Term,
    pub standing: Standing,
}

/// The stretches of one member, without gaps.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Lane {
    pub member: NodeId,
    /// Oldest first; the first one begins when the member was created.
    pub stretches: Vec<Stretch>,
}

/// An event that a timeline marks with a tick.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Mark {
    /// The position after the step of the event.
    pub at: Position,
    pub what: Happening,
}

impl Mark {
    fn is_rare(&self) -> bool {
        !matches!(self.what, Happening::Committed(_))
    }
}

/// The kinds of events that get a tick.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Happening {
    /// A member became leader in this term.
    Elected(NodeId, Term),
    Crashed(NodeId),
    /// A member started, either again or later than the run itself.
    Restarted(NodeId),
    /// A leader committed entries up to this one.
    Committed(Index),
    /// A checker found a violation.
    Violated,
}

/// A time in which at least one link between members was cut. A new one begins whenever the set of
/// cut links changes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Cut {
    pub from: Position,
    /// `None` if the links are still cut.
    pub to: Option<Position>,
}

/// A time in which a member that was removed from the cluster does not run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Absence {
    pub member: NodeId,
    pub from: Position,
    /// `None` if the member is still gone.
    pub to: Option<Position>,
}

/// The outline of one branch.
#[derive(Clone, Debug, Default)]
pub struct Chronicle {
    lanes: Vec<Lane>,
    marks: Vec<Mark>,
    /// The marks without the commits, of which there are as many as writes.
    rare_marks: Vec<Mark>,
    cuts: Vec<Cut>,
    absences: Vec<Absence>,
    outages: Vec<Outage>,
    requests: Vec<Request>,
    waits: GatheredWaits,
    certain: CertainEntries,
    /// For programs that ask for them.
    vacancies: OnceLock<Vec<Outage>>,
    cut_links: Vec<(Address, Address)>,
    changes: u64,
    /// Whether this step may have changed a lane, a cut, an absence or an outage.
    look: bool,
    /// Whether this step may have changed only whether somebody can write.
    look_for_outage: bool,
    /// Whether nobody can write, or a disk stands still: then everything that is stored or applied may change that.
    is_strained: bool,
    /// The entries that a leader has put into its log in this step.
    appended: Vec<(NodeId, RangeInclusive<Index>)>,
    /// The number of requests that were sent in this step.
    new_requests: usize,
    /// The highest index that was committed in this step.
    committed: Option<Index>,
    /// Whether a member received a message from a leader in this step. Followers learn of commits
    /// from these messages, and such commits are not marked again.
    told: bool,
}

impl Chronicle {
    /// An outline that is known from elsewhere, and not from a run. Each list is in the order of time.
    pub fn told(
        lanes: Vec<Lane>,
        marks: Vec<Mark>,
        cuts: Vec<Cut>,
        absences: Vec<Absence>,
        outages: Vec<Outage>,
    ) -> Chronicle {
        Chronicle {
            lanes,
            rare_marks: marks
                .iter()
                .filter(|mark| mark.is_rare())
                .copied()
                .collect(),
            marks,
            cuts,
            absences,
            vacancies: outages.clone().into(),
            outages,
            ..Chronicle::default()
        }
    }

    /// One lane per member, in the order of their ids.
    pub fn lanes(&self) -> &[Lane] {
        &self.lanes
    }

    /// All marks, oldest first.
    pub fn marks(&self) -> &[Mark] {
        &self.marks
    }

    /// All marks except those of commits, oldest first.
    pub fn rare_marks(&self) -> &[Mark] {
        &self.rare_marks
    }

    /// All cuts, oldest first.
    pub fn cuts(&self) -> &[Cut] {
        &self.cuts
    }

    /// All times in which a removed member was gone, oldest first.
    pub fn absences(&self) -> &[Absence] {
        &self.absences
    }

    /// A number that changes whenever the outline does.
    pub fn changes(&self) -> u64 {
        self.changes
    }

    /// Records a fact of the current step.
    pub(super) fn see(&mut self, event: &TraceEvent) {
        let at = Position::after(event);
        match &event.fact {
            TraceEventKind::Crashed { member, .. } => self.mark(at, Happening::Crashed(*member)),
            TraceEventKind::Started { member } => self.mark(at, Happening::Restarted(*member)),
            TraceEventKind::Violated(_) => self.mark(at, Happening::Violated),
            TraceEventKind::Learned { member, event } => match event {
                Event::RoleChanged { role, term, .. } => {
                    self.look = true;
                    if *role == Role::Leader {
                        self.mark(at, Happening::Elected(*member, *term));
                    }
                }
                Event::Committed { index } => {
                    self.committed = self.committed.max(Some(*index));
                }
                Event::Appended { first, last } => self.appended.push((*member, *first..=*last)),
                Event::ConfChanged { .. } => self.look = true,
                Event::TransferStarted { .. } | Event::TransferAborted { .. } => {
                    self.look_for_outage = true;
                }
                _ => {}
            },
            TraceEventKind::Wrote { .. } | TraceEventKind::Synced { .. } if self.is_strained => {
                self.look_for_outage = true;
            }
            // Members raise alarms without being asked.
            TraceEventKind::Applied { operation, .. } => {
                let own = operation.unwrap_or_default() == OperationId::default();
                self.look_for_outage |= own || self.is_strained;
            }
            TraceEventKind::Called { call, .. } => self.called(at, call),
            TraceEventKind::Returned {
                operation, outcome, ..
            } => self.returned(at, *operation, outcome),
            TraceEventKind::Acted(_)
            | TraceEventKind::Ended { .. }
            | TraceEventKind::FailedToStart { .. } => self.look = true,
            fact => self.told |= is_from_leader(fact),
        }
    }

    /// Ends the current step. `now` is the run after it.
    pub(super) fn close(&mut self, now: &RunState) {
        let (at, world) = (now.position(), &now.world);
        let told = std::mem::take(&mut self.told);
        if let Some(index) = self.committed.take().filter(|_| !told) {
            self.mark(at, Happening::Committed(index));
        }
        while let Some((leader, new)) = self.appended.pop() {
            self.note_entries(at, leader, new, world);
        }
        self.link_retries(now);
        if let Some(certain) = now.certain {
            self.certain.add(at, certain, world);
        }
        let look = std::mem::take(&mut self.look);
        if look {
            self.vacancies = OnceLock::new();
            self.look_at_members(at, world);
            self.look_for_absent(at, world);
            self.look_at_links(at, world);
        }
        if std::mem::take(&mut self.look_for_outage) || look {
            self.look_for_outage(at, world);
        }
    }

    fn mark(&mut self, at: Position, what: Happening) {
        // The members that start with the run get no marks.
        if at.step > 0 {
            let mark = Mark { at, what };
            self.marks.push(mark);
            self.rare_marks.extend(Some(mark).filter(Mark::is_rare));
            self.changes += 1;
        }
        self.look |= Mark { at, what }.is_rare();
    }

    fn look_at_members(&mut self, at: Position, world: &World) {
        for (place, member) in world.members().enumerate() {
            let server = member.server();
            let standing = match server.map(|server| server.node().role()) {
                None => Standing::Crashed,
                Some(_) if member.settings().paused => Standing::Paused,
                Some(Role::Leader) => Standing::Leader,
                Some(Role::Candidate | Role::PreCandidate) => Standing::Candidate,
                Some(_) => Standing::Follower,
            };
            let term = match server {
                Some(server) => server.node().term(),
                None => member.persistent_state().hard_state.term,
            };
            let id = member.id();
            if self.lanes.get(place).is_none_or(|lane| lane.member != id) {
                let lane = Lane {
                    member: id,
                    stretches: Vec::new(),
                };
                self.lanes.insert(place, lane);
            }
            let stretches = &mut self.lanes[place].stretches;
            let same = |last: &Stretch| last.term == term && last.standing == standing;
            if !stretches.last().is_some_and(same) {
                self.changes += 1;
                stretches.push(Stretch {
                    from: at,
                    term,
                    standing,
                });
            }
        }
    }

    fn look_for_absent(&mut self, at: Position, world: &World) {
        let present: Vec<NodeId> = world.visible_members().map(|member| member.id()).collect();
        for absence in self.absences.iter_mut().filter(|it| it.to.is_none()) {
            if present.contains(&absence.member) {
                absence.to = Some(at);
                self.changes += 1;
            }
        }
        let gone = world.members().map(|member| member.id());
        for member in gone.filter(|id| !present.contains(id)) {
            let is_known = |it: &Absence| it.member == member && it.to.is_none();
            if !self.absences.iter().any(is_known) {
                let (from, to) = (at, None);
                self.absences.push(Absence { member, from, to });
                self.changes += 1;
            }
        }
    }

    fn look_at_links(&mut self, at: Position, world: &World) {
        let cut = cut_links(world);
        if cut == self.cut_links {
            return;
        }
        self.changes += 1;
        if let Some(last) = self.cuts.last_mut().filter(|last| last.to.is_none()) {
            last.to = Some(at);
        }
        if !cut.is_empty() {
            self.cuts.push(Cut { from: at, to: None });
        }
        self.cut_links = cut;
    }

    /// The outline up to and including the last step of `then`.
    pub(super) fn until(&self, then: &RunState) -> Chronicle {
        let (step, world) = (then.position().step, &then.world);
        let before = |at: &Position| at.step <= step;
        let lanes = self.lanes.iter().map(|lane| Lane {
            member: lane.member,
            stretches: until(&lane.stretches, |stretch| before(&stretch.from)),
        });
        let requests = self.requests_until(step, &then.operations);
        let mut until = Chronicle {
            lanes: lanes.filter(|lane| !lane.stretches.is_empty()).collect(),
            marks: until(&self.marks, |mark| before(&mark.at)),
            rare_marks: until(&self.rare_marks, |mark| before(&mark.at)),
            cuts: until(&self.cuts, |cut| before(&cut.from)),
            absences: until(&self.absences, |absence| before(&absence.from)),
            outages: until(&self.outages, |outage| before(&outage.from)),
            waits: GatheredWaits::of(&requests),
            requests,
            certain: self.certain.until(then.position()),
            cut_links: cut_links(world),
            changes: self.changes + 1,
            look_for_outage: true,
            ..Chronicle::default()
        };
        let cuts = until.cuts.iter_mut().map(|it| &mut it.to);
        let absences = until.absences.iter_mut().map(|it| &mut it.to);
        let outages = until.outages.iter_mut().map(|it| &mut it.to);
        for to in cuts.chain(absences).chain(outages) {
            *to = to.filter(before);
        }
        until
    }

    /// The last mark at or before this time.
    pub fn last_before(&self, time: SimTime) -> Option<&Mark> {
        let after = self.marks.partition_point(|mark| mark.at.time <= time);
        self.marks[..after].last()
    }
}

fn until<T: Clone>(all: &[T], wanted: impl Fn(&T) -> bool) -> Vec<T> {
    all[..all.partition_point(wanted)].to_vec()
}

fn cut_links(world: &World) -> Vec<(Address, Address)> {
    let is_member = |address: Address| matches!(address, Address::Member(_));
    world
        .links()
        .filter(|((from, to), link)| link.settings().cut && is_member(*from) && is_member(*to))
        .map(|(ends, _)| ends)
        .collect()
}
