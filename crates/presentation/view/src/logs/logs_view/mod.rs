//! View model of the *Logs* view: the members' logs as the Raft paper draws them, with replication and votes.
//!
//! Only the rows and columns that are on screen are computed, so the cost doesn't depend on the length of the logs.
//!
//! | module | job |
//! |---|---|
//! | `layout` | sizes and positions |
//! | `cells` | the entries of a row, and the place where two logs diverge |
//! | `notes`, `note_text` | the typed statement beside each row, and its words |
//! | `messages` | the messages between the rows |

mod cells;
mod layout;
mod messages;
mod note_text;
pub(crate) mod notes;
#[cfg(test)]
mod tests;

pub use cells::Cell;
pub use layout::{HEADER_HEIGHT, Layout, NotePlace, SIDE_LABEL_HEIGHT};
pub use messages::RowMessage;
pub use note_text::NoteText;

use crate::logs::log_columns::{Column, choose_columns};
use crate::model::member_names::Names;
use crate::model::members::{is_running_unpaused, last_index, term_of};
use crate::model::replication::{PartitionSide, ReplicationView};
use notes::{Note, Notes};
use quorum_base::SharedSort;
use quorum_cluster::Member;
use quorum_raft::{Index, NodeId};
use quorum_timeline::Session;

/// The space that the view has, and the part of the logs that it should show.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Viewport {
    pub width: f64,
    pub height: f64,
    /// The vertical scroll offset, or `None` to draw all rows.
    pub scroll_top: Option<f64>,
    /// The index that the user has moved to. Without one, the columns follow the ends and the differences of the logs.
    pub anchor: Option<u64>,
    /// The indexes that a lesson or an answer refers to.
    pub highlighted: Vec<u64>,
    /// Whether to leave out the notes and comparisons, which could give away the answer to a quiz.
    pub hides_notes: bool,
    /// The time past the playhead for which to include the messages that will be sent.
    pub look_ahead_us: u64,
    /// Whether the logs are beside the ring, without notes. Columns then collapse before they get too narrow for values.
    pub is_beside_ring: bool,
}

/// The logs at the playhead.
#[derive(Clone, PartialEq, Debug)]
pub struct LogsView {
    pub layout: Layout,
    pub columns: Vec<Column>,
    /// The rows that are at least partly on screen.
    pub rows: Vec<Row>,
    /// The height of all rows.
    pub height: f64,
    pub messages: Vec<RowMessage>,
}

/// One member's log.
#[derive(Clone, PartialEq, Debug)]
pub struct Row {
    pub member: NodeId,
    pub top: f64,
    pub cells: Vec<Cell>,
    /// The matchIndex and nextIndex that the member's leader keeps for it.
    pub progress: Option<(Index, Index)>,
    /// The nextIndex before the leader went back.
    pub previous_next_index: Option<Index>,
    /// The entries that a consistency check or a vote compares, each with whether it succeeded.
    pub compared_entries: Vec<(Index, bool)>,
    pub note: Option<NoteText>,
    /// Whether the member's side of a partition has a quorum. `None` also for a majority that has no leader yet.
    pub side_has_quorum: Option<bool>,
    /// The name of the member's side, if the row above is on another one.
    pub side_label: Option<String>,
}

impl LogsView {
    pub fn new(session: &Session, replication: &ReplicationView, viewport: &Viewport) -> LogsView {
        let (world, notes) = (session.world(), Notes::new(session));
        let (mut members, names): (Vec<&Member>, _) =
            (world.visible_members().collect(), Names::from_world(world));
        // The rows of a side stay together, below its heading.
        members.shared_sort_by_key(|it| {
            replication.partition_sides[replication.side_index(it.id())?]
                .members
                .iter()
                .min()
                .copied()
        });
        let mut rows = annotated_rows(&members, &notes, replication, &names, viewport.hides_notes);
        for row in rows.iter_mut().filter(|_| viewport.is_beside_ring) {
            (row.progress, row.previous_next_index) = (None, None);
        }
        let last = members.iter().map(|it| last_index(it).0).max().unwrap_or(0);
        let deleted = replication.overwritten.iter().map(|it| it.index.0);
        let end = rows
            .iter()
            .filter_map(|it| Some(it.progress?.1.0))
            .chain(deleted)
            .fold(last.max(1), u64::max);
        let content = layout::Content {
            rows: rows.len(),
            side_labels: rows.iter().filter(|it| it.side_label.is_some()).count(),
            last_index: end,
            last_term: members
                .iter()
                .map(|it| term_of(world, it.id()).0)
                .max()
                .unwrap_or(0),
            is_beside_ring: viewport.is_beside_ring,
            keeps_values: viewport.is_beside_ring && !world.uses_paper_preset(),
            has_short_names: members.iter().all(|it| names.member(it.id()).len() <= 3),
        };
        let layout = Layout::new(viewport.width, viewport.height, &content);
        let anchors = match viewport.anchor {
            Some(index) => vec![index.min(end)],
            None => [
                &viewport.highlighted[..],
                &[last, end],
                &notable_indexes(&members, &rows, &notes),
            ]
            .concat(),
        };
        let columns = choose_columns((1, end), &anchors, layout.max_columns, 1, 1);

        let mut height = 0.0;
        for row in &mut rows {
            row.top = height + row.side_label.as_ref().map_or(0.0, |_| SIDE_LABEL_HEIGHT);
            height = row.top + layout.row_height;
        }
        let tops: Vec<(NodeId, f64)> = rows.iter().map(|it| (it.member, it.top)).collect();
        if let Some(scrolled) = viewport.scroll_top {
            let top = scrolled
                .min(height + HEADER_HEIGHT - viewport.height)
                .max(0.0);
            rows.retain(|it| it.top + layout.row_height > top && it.top < top + viewport.height);
        }
        cells::fill_rows(world, &mut rows, &columns, &replication.overwritten, &names);
        let messages = messages::row_messages(
            session,
            viewport.look_ahead_us,
            &rows,
            &tops,
            &columns,
            &names,
        );
        LogsView {
            layout,
            columns,
            rows,
            height,
            messages,
        }
    }
}

/// Returns all rows, still without their cells and positions.
fn annotated_rows(
    members: &[&Member],
    notes: &Notes,
    replication: &ReplicationView,
    names: &Names,
    hides_notes: bool,
) -> Vec<Row> {
    let (mut rows, mut comparisons, mut side_above) = (Vec::new(), Vec::new(), None);
    for member in members {
        let id = member.id();
        let note = notes.member_note(member).filter(|_| !hides_notes);
        comparisons.extend(
            note.as_ref()
                .and_then(|it| it.compared_entries(id))
                .into_iter()
                .flatten(),
        );
        let side_index = replication.side_index(id);
        let side = side_index.map(|at| &replication.partition_sides[at]);
        let starts_side = std::mem::replace(&mut side_above, side_index) != side_index;
        rows.push(Row {
            member: id,
            top: 0.0,
            cells: Vec::new(),
            progress: notes
                .leader_of(id)
                .and_then(|it| it.progress(id))
                .map(|it| (it.match_index, it.next_index)),
            previous_next_index: match note {
                Some(Note::InFlight {
                    previous_next_index,
                    ..
                }) => previous_next_index,
                _ => None,
            },
            compared_entries: Vec::new(),
            note: note.map(|it| NoteText::new(&it, names)),
            side_has_quorum: side
                .filter(|it| !hides_notes && !it.awaits_leader())
                .map(|it| it.has_quorum),
            side_label: side
                .filter(|_| starts_side)
                .map(|it| side_label(it, members, names, hides_notes)),
        });
    }
    for row in &mut rows {
        for (_, index, is_ok) in comparisons
            .iter()
            .filter(|it| it.0 == row.member && it.1 > Index(0))
        {
            // The sender's entry takes part in several comparisons, of which a failure matters most.
            match row.compared_entries.iter_mut().find(|it| it.0 == *index) {
                Some(known) => known.1 &= is_ok,
                None => row.compared_entries.push((*index, *is_ok)),
            }
        }
    }
    rows
}

/// Names a side and its running members, which are those that it counts.
fn side_label(
    side: &PartitionSide,
    members: &[&Member],
    names: &Names,
    hides_count: bool,
) -> String {
    let running = members
        .iter()
        .filter(|it| is_running_unpaused(it))
        .map(|it| it.id());
    let running: Vec<NodeId> = running.filter(|id| side.members.contains(id)).collect();
    if hides_count || running.is_empty() {
        return names.comma_separated(&side.members);
    }
    format!("{} ({})", side.title(), names.comma_separated(&running))
}

/// Returns the indexes at which a comparison failed, a log leaves the leader's, or a log ends, in that order.
fn notable_indexes(members: &[&Member], rows: &[Row], notes: &Notes) -> Vec<u64> {
    let failed = rows
        .iter()
        .flat_map(|it| &it.compared_entries)
        .filter(|it| !it.1);
    let mut indexes: Vec<u64> = failed.map(|it| it.0.0).collect();
    let is_leader = |member: &Member| {
        notes
            .leaders
            .first()
            .is_some_and(|it| it.id() == member.id())
    };
    if let Some(reference) = members
        .iter()
        .max_by_key(|it| (is_leader(it), last_index(it)))
    {
        for member in members {
            let shared = cells::last_shared_index(member, reference);
            indexes.extend([shared + 1, shared]);
        }
    }
    indexes.extend(members.iter().map(|it| last_index(it).0));
    indexes
}
