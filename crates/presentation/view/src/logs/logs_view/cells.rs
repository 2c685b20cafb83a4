//! The cells of the *Logs* view.

use super::Row;
use crate::logs::log::build_cell;
use crate::logs::log_columns::Column;
use crate::model::frame::{CellState, LogCell};
use crate::model::member_names::Names;
use crate::model::members::{last_index, log_entry};
use crate::model::replication::OverwrittenEntry;
use quorum_cluster::{Member, World};
use quorum_raft::{Entry, Index, Payload, Term};

/// One column of one member's log.
#[derive(Clone, PartialEq, Debug)]
pub struct Cell {
    pub column: Column,
    /// The entry, or the member's last one in a collapsed range. The last cell of a snapshot has the snapshot's term.
    pub entry: LogCell,
    pub is_configuration: bool,
    /// The term of the entry that the member has just deleted at this index.
    pub deleted_term: Option<Term>,
}

pub(super) fn fill_rows(
    world: &World,
    rows: &mut [Row],
    columns: &[Column],
    overwritten: &[OverwrittenEntry],
    names: &Names,
) {
    for &column in columns {
        // Most members have the same entry, and decoding it is the costly part.
        let mut label: Option<(&Entry, String)> = None;
        for row in rows.iter_mut() {
            let Some(member) = world.member(row.member) else {
                continue;
            };
            let index = Index(last_index(member).0.clamp(column.first, column.last));
            let mut entry = build_cell(member, index, |entry| match &label {
                Some((same, text)) if *same == entry => text.clone(),
                _ => label.insert((entry, names.entry_label(entry))).1.clone(),
            });
            if entry.state == CellState::Snapshot {
                entry.term = term_at(member, index).unwrap_or_default();
            }
            let is_acknowledged = row.progress.is_some_and(|(matched, _)| matched >= index);
            let deleted = overwritten
                .iter()
                .find(|it| (it.member, it.index) == (row.member, index));
            row.cells.push(Cell {
                column,
                entry,
                is_configuration: !column.is_collapsed
                    && log_entry(member, index)
                        .is_some_and(|it| matches!(it.payload, Payload::ConfChange(_))),
                deleted_term: deleted
                    .filter(|_| !is_acknowledged && !column.is_collapsed)
                    .map(|it| it.term),
            });
        }
    }
}

/// Returns the term at `index`, unless the log is shorter or has compacted it away.
fn term_at(member: &Member, index: Index) -> Option<Term> {
    if let Some(server) = member.server() {
        return server.node().term_at(index);
    }
    let snapshot = &member.persistent_state().snapshot;
    log_entry(member, index)
        .map(|it| it.term)
        .or((snapshot.index == index).then_some(snapshot.term))
}

/// Returns the index up to which two logs match. The Log Matching property allows a binary search.
pub(super) fn last_shared_index(a: &Member, b: &Member) -> u64 {
    let (mut shared, mut limit) = (0, last_index(a).min(last_index(b)).0);
    while shared < limit {
        let middle = Index((shared + limit).div_ceil(2));
        if term_at(a, middle)
            .zip(term_at(b, middle))
            .is_none_or(|(a, b)| a == b)
        {
            shared = middle.0;
        } else {
            limit = middle.0 - 1;
        }
    }
    shared
}
