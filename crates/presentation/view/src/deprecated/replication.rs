//! Deprecated items of [`crate::replication`].

use crate::diagrams::replication::OverwrittenEntry;
use crate::explanations::narrator::narrate;
use crate::facts::entries::PutEntry;
use crate::logs::log::build_cell;
use crate::model::frame::Frame;
use crate::model::frame::{CellState, LogCell, LogRow};
use crate::model::member_names::Names;
use crate::scenes::message_labels::ValueLabeller;
use quorum_cluster::Member;
use quorum_raft::{Entry, Index, Payload};
use quorum_timeline::Session;
use quorum_words::tr;

impl<'a> ValueLabeller<'a> {
    /// Builds the view model at the playhead like [`crate::frame()`], but labels each message with the value that it
    /// writes. Lost messages that get no label, such as heartbeats, are omitted.
    #[deprecated = "use `build_narrated_frame`"]
    pub fn build_labelled_frame(self, session: &Session) -> Frame {
        self.build_narrated_frame(session, &narrate(session))
    }
}

/// Returns a table of the Raft logs, with one row per member and one cell per index in `first..=last`. A cell shows the
/// value that its entry puts to `key`. An entry in `overwritten` is shown instead of the entry that replaced it.
#[deprecated = "the app no longer uses it"]
pub fn log_rows_with_values(
    session: &Session,
    key: &str,
    (first, last): (Index, Index),
    overwritten: &[OverwrittenEntry],
) -> Vec<LogRow> {
    let names = Names::from_world(session.world());
    let label = |entry: &Entry| cell_label(entry, key).unwrap_or_else(|| names.entry_label(entry));
    let value_cell = |member: &Member, index: Index| {
        let mut old = overwritten.iter();
        if let Some(old) = old.find(|old| (old.member, old.index) == (member.id(), index)) {
            return LogCell {
                state: CellState::Stored,
                term: old.term,
                label: label(&old.entry),
            };
        }
        build_cell(member, index, label)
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
        // Without its key, a value such as `age=10` would look like a put of another key.
        _ => PutEntry::from_entry(entry, key)
            .map(|put| put.value)
            .filter(|it| !it.contains('=')),
    }
}
