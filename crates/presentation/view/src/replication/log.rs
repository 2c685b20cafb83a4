//! The log matrix with values in its cells, and the entries that were just overwritten.

use super::entries::PutEntry;
use crate::frame::{CellState, LogCell, LogRow};
use crate::log::build_cell;
use crate::member_names::Names;
use crate::members::log_entry;
use quorum_cluster::{Member, TraceEvent, TraceEventKind};
use quorum_raft::{Entry, Event, Index, NodeId, Payload, Term};
use quorum_timeline::{Position, Session};
use quorum_words::tr;

/// The time for which an overwritten entry stays in view, in microseconds: about a second in slow motion.
const OVERWRITTEN_SHOWN_US: u64 = 14_000;
/// The size of the largest cluster whose overwritten entries are shown. Each of them costs a replay.
const MAX_MEMBERS: usize = 9;

/// An entry that a member has removed from its log, because it conflicted with the leader's.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct OverwrittenEntry {
    pub member: NodeId,
    pub index: Index,
    pub term: Term,
    /// The value that it would have written; `None` for other entries.
    pub value: Option<String>,
}

/// The entries that were overwritten a moment ago. Finding them replays part of the run, so they are cached.
#[derive(Clone, Debug, Default)]
pub(super) struct OverwriteCache {
    /// The positions of the truncations that `entries` was computed for.
    truncations: Vec<Position>,
    key: String,
    entries: Vec<OverwrittenEntry>,
}

impl OverwriteCache {
    /// Returns the entries that were overwritten just before the playhead.
    pub(super) fn recent(&mut self, session: &Session, key: &str) -> &[OverwrittenEntry] {
        if key.is_empty() || session.world().visible_members().count() > MAX_MEMBERS {
            return &[];
        }
        let recent = session.trace().iter().rev();
        let truncations: Vec<(Position, NodeId, Index, Index)> = recent
            .take_while(|event| session.now().since(event.time) <= OVERWRITTEN_SHOWN_US)
            .filter_map(as_truncation)
            .collect();
        let positions: Vec<Position> = truncations.iter().map(|(at, ..)| *at).collect();
        if positions != self.truncations || key != self.key {
            (self.truncations, self.key) = (positions, key.to_owned());
            self.entries.clear();
            for (at, member, from, to) in truncations {
                let before = Position {
                    step: at.step - 1,
                    ..at
                };
                session.visit_range(before, before, &mut |world| {
                    let old = (from.0..=to.0).map(Index);
                    let old = old.filter_map(|index| log_entry(world.member(member)?, index));
                    self.entries.extend(old.map(|entry| OverwrittenEntry {
                        member,
                        index: entry.index,
                        term: entry.term,
                        value: PutEntry::from_entry(entry, key).map(|put| put.value),
                    }));
                });
            }
        }
        &self.entries
    }
}

fn as_truncation(event: &TraceEvent) -> Option<(Position, NodeId, Index, Index)> {
    match event.fact {
        TraceEventKind::Learned {
            member,
            event: Event::Truncated { from, to },
        } => Some((crate::packets::position_of(event), member, from, to)),
        _ => None,
    }
}

/// Returns the columns `first` to `last` of all logs. A cell shows the value that its entry writes to the key, and an
/// `overwritten` entry keeps its cell.
pub fn value_rows(
    session: &Session,
    key: &str,
    (first, last): (Index, Index),
    overwritten: &[OverwrittenEntry],
) -> Vec<LogRow> {
    let names = Names::from_world(session.world());
    let value_cell = |member: &Member, index: Index| {
        let mut old = overwritten.iter();
        if let Some(old) = old.find(|old| (old.member, old.index) == (member.id(), index)) {
            return LogCell {
                state: CellState::Stored,
                term: old.term,
                label: { old.value.clone() }.unwrap_or_else(|| tr!("value.no-op").to_owned()),
            };
        }
        build_cell(member, index, |entry| {
            cell_label(entry, key).unwrap_or_else(|| names.entry_label(entry))
        })
    };
    let row = |member: &Member| LogRow {
        member: member.id(),
        cells: (first.0..=last.0)
            .map(|index| value_cell(member, Index(index)))
            .collect(),
    };
    session.world().visible_members().map(row).collect()
}

fn cell_label(entry: &Entry, key: &str) -> Option<String> {
    match entry.payload {
        Payload::Noop => Some(tr!("value.no-op").to_owned()),
        _ => PutEntry::from_entry(entry, key).map(|put| put.value),
    }
}
