//! The table of all members' Raft logs, showing the value that each entry writes and any just-overwritten entries.

use crate::facts::entries::PutEntry;
use crate::model::frame::{CellState, Frame, LogCell};
use crate::model::members::log_entry;
use crate::model::replication::OverwrittenEntry;
use quorum_cluster::{TraceEvent, TraceEventKind};
use quorum_raft::{Event, Index, NodeId};
use quorum_timeline::{Position, Session};

/// The time for which an overwritten log entry stays visible, in simulated microseconds. Slow-motion playback stretches
/// this to about one real second.
const OVERWRITTEN_SHOWN_US: u64 = 14_000;
/// The largest cluster size for which overwritten log entries are shown. The limit exists because recovering the
/// entries replays part of the simulation once per truncated log.
const MAX_MEMBERS_FOR_OVERWRITES: usize = 9;

/// A cache of recently overwritten log entries. Finding them requires replaying part of the simulation run.
#[derive(Clone, Debug, Default)]
pub(super) struct OverwriteCache {
    /// The timeline positions of the log truncations that `entries` was computed for.
    truncation_positions: Vec<Position>,
    etcd_key: String,
    entries: Vec<OverwrittenEntry>,
}

impl OverwriteCache {
    /// Returns the entries that were overwritten just before the playhead.
    pub(super) fn recently_overwritten(
        &mut self,
        session: &Session,
        key: &str,
    ) -> &[OverwrittenEntry] {
        if key.is_empty() || session.world().visible_members().count() > MAX_MEMBERS_FOR_OVERWRITES
        {
            return &[];
        }
        let recent = session.trace().iter().rev();
        let truncations: Vec<(Position, NodeId, Index, Index)> = recent
            .take_while(|event| session.now().since(event.time) <= OVERWRITTEN_SHOWN_US)
            .filter_map(as_truncation)
            .collect();
        let positions: Vec<Position> = truncations.iter().map(|(at, ..)| *at).collect();
        if positions != self.truncation_positions || key != self.etcd_key {
            (self.truncation_positions, self.etcd_key) = (positions, key.to_owned());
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
                        entry: entry.clone(),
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
        } => Some((
            crate::model::packets::event_timeline_position(event),
            member,
            from,
            to,
        )),
        _ => None,
    }
}

/// Leaves out `key` from the labels of its puts, and shows each overwritten entry instead of the entry that replaced it.
pub fn show_values(frame: &mut Frame, key: &str) {
    let prefix = format!("{key}=");
    for row in &mut frame.log.rows {
        for (cell, index) in row.cells.iter_mut().zip(frame.log.first.0..) {
            let mut old = frame.replication.overwritten.iter();
            if let Some(old) = old.find(|old| (old.member, old.index.0) == (row.member, index)) {
                *cell = LogCell {
                    state: CellState::Persisted,
                    term: old.term,
                    label: frame.names.entry_label(&old.entry),
                };
            }
            // Without its key, a value such as `age=10` would look like a put of another key.
            if cell
                .label
                .strip_prefix(&prefix)
                .is_some_and(|it| !it.is_empty() && !it.contains('='))
            {
                cell.label.drain(..prefix.len());
            }
        }
    }
}
