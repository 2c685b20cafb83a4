//! The members' chips, arranged in the boxes of their roles. Chips shrink as a box fills, but not their names on a slide.

use super::chip_size::{
    FULL_NAME_FONT_SIZE, GAP, MinNameFontSize, NAME_SHARE, ONE_LINE_SIZE, WIDTH_EM,
};
use super::layout::Layout;
use super::transitions::{RoleHistory, role_title};
use crate::diagrams::figure::{Align, Label, text_width};
use crate::diagrams::stage::geometry::Rect;
use crate::model::frame::{BallotView, MemberView, RoleView};
use crate::model::member_names::Names;
use crate::model::members::is_stale_leader;
use crate::model::replication::ReplicationView;
use quorum_cluster::World;
use quorum_raft::quorum::majority;
use quorum_raft::{NodeId, Term};
use quorum_words::tr;

const MAX_HEIGHT: f64 = 40.0;
/// The largest width of a chip in the tray.
const MAX_CRASHED_WIDTH: f64 = 90.0;

#[derive(Clone, PartialEq, Debug)]
pub struct Chip {
    pub member: NodeId,
    pub role: RoleView,
    pub term: Term,
    pub is_learner: bool,
    /// Whether the member made the latest move.
    pub has_changed_role: bool,
    pub rect: Rect,
    /// The labels, relative to the chip's top left corner.
    pub name: Label,
    pub term_label: Option<Label>,
    pub note: Option<Label>,
    pub description: String,
}

pub(super) fn place_chips(
    layout: &Layout,
    members: &[&MemberView],
    names: &Names,
    world: &World,
    replication: &ReplicationView,
    history: &RoleHistory,
) -> Vec<Chip> {
    let min_name_font_size = layout.min_name_font_size;
    let notes = |member: &MemberView| notes(member, world, replication);
    let place = |member: &&MemberView| {
        let area = layout
            .boxes
            .iter()
            .find(|it| it.role == member.role)?
            .content;
        let others = || members.iter().filter(|it| it.role == member.role);
        let has_notes = others().any(|it| !notes(it).is_empty());
        let (columns, mut cell) = grid(area, others().count(), has_notes, min_name_font_size);
        if member.role == RoleView::Crashed {
            cell.0 = cell.0.min(MAX_CRASHED_WIDTH * min_name_font_size.zoom());
        }
        let index = others().position(|it| it.id == member.id)?;
        let (column, row) = ((index % columns) as f64, (index / columns) as f64);
        let rect = Rect::sized(
            area.left + column * cell.0,
            area.top + row * cell.1,
            cell.0 - GAP,
            cell.1 - GAP,
        );
        Some(Chip::new(
            member,
            &notes(member),
            rect,
            min_name_font_size,
            names,
            history,
        ))
    };
    members.iter().filter_map(place).collect()
}

/// Returns the number of columns for `count` chips, and the size of a cell with its gap. Prefers few columns.
fn grid(
    area: Rect,
    count: usize,
    has_notes: bool,
    min_name_font_size: MinNameFontSize,
) -> (usize, (f64, f64)) {
    let grids = (1..=count).map(|columns| {
        let height = (area.height() + GAP) / count.div_ceil(columns) as f64;
        (
            columns,
            (
                (area.width() + GAP) / columns as f64,
                height.min(MAX_HEIGHT * min_name_font_size.zoom()),
            ),
        )
    });
    let fit = |(width, height): (f64, f64), required_size: (f64, f64)| {
        ((width - GAP) / required_size.0).min((height - GAP) / required_size.1)
    };
    let fitting = |required_size| grids.clone().find(|it| fit(it.1, required_size) >= 1.0);
    // A number and a short term need less width than a name.
    let most_readable = || {
        grids
            .clone()
            .max_by(|a, b| fit(a.1, (44.0, 16.0)).total_cmp(&fit(b.1, (44.0, 16.0))))
    };
    let best = fitting(min_name_font_size.chip_size(2))
        .filter(|_| has_notes)
        .or_else(|| fitting(min_name_font_size.chip_size(1)));
    best.or_else(most_readable).unwrap_or((1, ONE_LINE_SIZE))
}

/// Returns the facts that a member's box doesn't tell, most important first.
fn notes(member: &MemberView, world: &World, replication: &ReplicationView) -> Vec<String> {
    if member.role == RoleView::Crashed {
        return Vec::new();
    }
    let mut notes = Vec::new();
    if member.learner {
        notes.push(tr!("role.learner").to_owned());
    }
    if member.machine.paused {
        notes.push(tr!("state.paused").to_owned());
    }
    if world
        .member(member.id)
        .is_some_and(|it| is_stale_leader(world, it))
    {
        notes.push(tr!("role.believes").to_owned());
    }
    // A candidate counts its own vote only once that is durable.
    let granted = member
        .ballots
        .iter()
        .filter(|it| it.1 == BallotView::Granted)
        .count();
    let (has_votes, all) = (
        member.role != RoleView::Leader && granted > 0,
        member.ballots.len(),
    );
    if has_votes {
        notes.push(if member.role == RoleView::PreCandidate {
            tr!("states.pre-votes", n = granted, all = all)
        } else {
            tr!("states.votes", n = granted, all = all)
        });
    }
    let mut sides = replication.partition_sides.iter();
    if sides.any(|it| !it.has_quorum && it.members.contains(&member.id)) {
        notes.push(tr!("states.partitioned").to_owned());
    }
    if has_votes {
        notes.push(tr!("states.needs", n = majority(all)));
    }
    notes
}

impl Chip {
    fn new(
        member: &MemberView,
        notes: &[String],
        rect: Rect,
        min_name_font_size: MinNameFontSize,
        names: &Names,
        history: &RoleHistory,
    ) -> Chip {
        // A slide's names need nearly all of a narrow chip.
        let is_narrow = rect.width() < min_name_font_size.0 * (WIDTH_EM + 1.0);
        let padding = (rect.width() * if is_narrow { 0.05 } else { 0.08 }).min(12.0);
        let width = rect.width() - 2.0 * padding;
        let fits_below = |text: &String| {
            rect.height() >= min_name_font_size.chip_size(2).1
                && text_width(text, 10.0) <= rect.width() - 4.0
        };
        let note = (1..=notes.len())
            .rev()
            .map(|count| notes[..count].join(" · "))
            .find(fits_below);
        let line = Rect::sized(
            padding,
            0.0,
            width,
            if note.is_some() {
                rect.height() * NAME_SHARE
            } else {
                rect.height()
            },
        );
        let font_size = (line.height() * 0.68)
            .min(rect.width() / WIDTH_EM)
            .clamp(10.0, FULL_NAME_FONT_SIZE)
            .floor()
            .max(min_name_font_size.0);
        let term_size = (font_size - 2.0).max(10.0);
        let (term, short_term) = (
            tr!("value.term", term = member.term),
            format!("T{}", member.term),
        );
        let right = match member.role {
            RoleView::Crashed => None,
            _ if member.learner && note.is_none() => notes.first().cloned(),
            _ if text_width(&member.name, font_size) + text_width(&term, term_size) + 6.0
                <= width =>
            {
                Some(term.clone())
            }
            _ => Some(short_term),
        };
        let name_width = width
            - right
                .as_ref()
                .map_or(0.0, |it| text_width(it, term_size) + 1.0);
        let name = short_name(member, names, name_width / font_size);
        let role = match member.role {
            RoleView::Crashed => member.status_label.to_owned(),
            role => role_title(role).to_ascii_lowercase(),
        };
        let facts = [&member.name, &role, &term].into_iter().chain(notes);
        Chip {
            member: member.id,
            role: member.role,
            term: member.term,
            is_learner: member.learner,
            has_changed_role: history.changed_members.contains(&member.id),
            rect,
            name: Label::plain(
                &name,
                Rect::sized(line.left, 0.0, rect.width(), line.height()),
                font_size,
                Align::Start,
            ),
            term_label: right.map(|it| {
                Label::plain(
                    &it,
                    Rect::between(0.0, 0.0, line.right, line.bottom),
                    term_size,
                    Align::End,
                )
            }),
            note: note.map(|it| {
                Label::plain(
                    &it,
                    Rect::between(
                        2.0,
                        rect.height() * 0.5,
                        rect.width() - 2.0,
                        rect.height() - 1.0,
                    ),
                    (11.0 * min_name_font_size.zoom()).floor(),
                    Align::Middle,
                )
            }),
            description: facts.map(String::as_str).collect::<Vec<_>>().join(", "),
        }
    }
}

/// Returns the member's name, shortened to `width_em`. A default name becomes its number, as on the ring.
fn short_name(member: &MemberView, names: &Names, width_em: f64) -> String {
    if text_width(&member.name, 100.0) <= width_em * 100.0 {
        return member.name.clone();
    }
    let number = member.id.0.to_string();
    if member.name.strip_prefix("infra") == Some(&number) {
        return number;
    }
    let ids: Vec<NodeId> = names.0.iter().map(|it| it.0).collect();
    let names = names.abbreviate_all(&ids, ((width_em / 0.62) as usize).max(2));
    let own = ids.iter().zip(names).find(|it| *it.0 == member.id);
    own.map_or(number, |it| it.1)
}
