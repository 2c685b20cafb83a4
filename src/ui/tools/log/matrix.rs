//! The log matrix: a grid of Raft log entries with one row per member and one column per log index.
//!
//! Scrolling is virtualized: only the columns in or near the viewport are in the DOM.

use super::cell_events;
use super::row::{LogRowProps, cells_style};
use crate::raft::{Index, NodeId, Term};
use crate::ui::browser::SizeObserver;
use crate::ui::player::Player;
use crate::ui::scheduler::{Memo, SharedList, keyed_memo, memo};
use crate::view::{CellState, LogRow, MemberView};
use crate::words::tr;
use web_sys::Element;
use yew::prelude::*;

/// The number of extra columns rendered beyond each edge of the viewport.
const OVERSCAN_COLUMNS: usize = 4;
/// The default width of a log matrix column, including the gap between columns, in CSS pixels.
const COLUMN_PX: u32 = 59;
const WIDE_COLUMN_PX: u32 = 84;
/// The minimum width at which the log matrix can use `WIDE_COLUMN_PX`: room for the row headers and five wide columns.
const MIN_WIDE_LAYOUT_PX: i32 = 92 + 5 * 84;
/// The width of the row headers (member names) in the log matrix variant whose cells show written values. This width
/// and `MIN_VALUE_COLUMN_PX` must match the style sheet.
const VALUE_ROW_HEADER_PX: i32 = 52;
const MIN_VALUE_COLUMN_PX: i32 = 44;

#[derive(Properties, PartialEq)]
struct LogMatrixProps {
    /// The log indexes of the first and last columns.
    pub index_range: (Index, Index),
    /// The highest log index that the header marks as certain (can no longer be lost).
    pub last_certain_index: Index,
    pub rows: SharedList<LogRow>,
    /// The members in the order of `rows`, for the row headers.
    pub members: SharedList<MemberView>,
    pub selected_member: NodeId,
    /// The index of the log entry whose *Why?* explanation is open.
    pub explained_index: Option<Index>,
    /// The log entries that the lesson or *Why?* highlights. See [`LogRowProps::highlighted_entries`].
    pub highlighted_entries: Vec<(Index, Option<Term>)>,
    /// Whether to use wide columns if at least five fit.
    pub prefers_wide: bool,
    /// Whether each cell shows the value that its log entry writes. See [`view_with_values`].
    #[prop_or_default]
    pub shows_values: bool,
    /// The cells, by member and log index, whose entry was just overwritten by a conflicting entry from the leader.
    #[prop_or_default]
    pub overwritten_cells: Vec<(NodeId, Index)>,
}

/// The half-open range of columns that are in the DOM, counted from the first column of the log matrix.
#[derive(Clone, Copy, PartialEq)]
struct ColumnRange {
    start_column: usize,
    end_column: usize,
}

impl ColumnRange {
    /// Returns the columns to render for a scroll offset (`left`), viewport `width` and `column` width, in pixels.
    fn new(left: f64, width: f64, column: u32) -> ColumnRange {
        let first = (left / f64::from(column)) as usize;
        let count = (width / f64::from(column)) as usize + 1;
        // Round, so that the matrix doesn't re-render on every pixel of scrolling.
        let from = first.saturating_sub(OVERSCAN_COLUMNS) / OVERSCAN_COLUMNS * OVERSCAN_COLUMNS;
        let to = (first + count + 2 * OVERSCAN_COLUMNS) / OVERSCAN_COLUMNS * OVERSCAN_COLUMNS;
        ColumnRange {
            start_column: from,
            end_column: to,
        }
    }
}

enum MatrixMessage {
    Scrolled,
    /// The matrix or its scroll container was resized. Also sent when the highlighted entries change.
    Resized,
}

struct LogMatrix {
    scroller_ref: NodeRef,
    grid_ref: NodeRef,
    rendered_columns: ColumnRange,
    column_width: u32,
    /// Whether the matrix scrolls automatically to keep the latest entries visible.
    follows_tail: bool,
    /// The scroll container's `scrollWidth` at the last resize, in pixels.
    content_width: i32,
    client_width: i32,
    resize_observers: Option<[SizeObserver; 2]>,
}

/// The variant of the log matrix to render.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MatrixStyle {
    Standard,
    /// The variant for lessons, with wide columns if they fit. `marks_unlosable_entries` marks entries that can no longer be
    /// lost.
    Lesson {
        marks_unlosable_entries: bool,
    },
}

/// Renders the log matrix: the Raft logs of all members, one row each.
pub fn view(player: &Player, style: MatrixStyle) -> Html {
    let (frame, wide) = (&player.side_panel_frame, style != MatrixStyle::Standard);
    let certain = match style {
        MatrixStyle::Lesson {
            marks_unlosable_entries: false,
        } => Index(0),
        _ => frame.certain_index,
    };
    html! {
        <LogMatrix index_range={frame.log_range} last_certain_index={certain} rows={frame.log_rows.clone()} members={frame.members.clone()} selected_member={player.selected_member}
            explained_index={player.explained_entry()} highlighted_entries={highlighted_entries(player)} prefers_wide={wide} />
    }
}

/// Renders the playground's log matrix, whose larger cells show the written values.
pub fn view_with_values(player: &Player) -> Html {
    let frame = &player.frame;
    let overwritten = player.key_replication.overwritten.iter();
    let overwritten: Vec<_> = overwritten.map(|cell| (cell.member, cell.index)).collect();
    html! {
        <LogMatrix index_range={frame.log_range} last_certain_index={Index(0)} rows={frame.log_rows.clone()} members={frame.members.clone()}
            selected_member={player.selected_member} explained_index={player.explained_entry()} highlighted_entries={highlighted_entries(player)} prefers_wide=false shows_values=true overwritten_cells={overwritten} />
    }
}

/// Returns the index and term of each log entry that the lesson highlights. If the lesson also highlights exactly one
/// member, the term comes from that member's log. Otherwise it is `None`, which matches any entry at the index.
///
/// While *Why?* explains a sentence about an entry, only that entry is highlighted.
fn highlighted_entries(player: &Player) -> Vec<(Index, Option<Term>)> {
    let is_explained = player.explains_status_line && player.is_why_open;
    if let Some((index, term)) = player.narration.entry.filter(|_| is_explained) {
        return vec![(index, Some(term))];
    }
    let frame = &player.side_panel_frame;
    let members = frame.log_rows.iter().map(|row| row.member);
    let mut highlighted = members.filter(|member| player.highlights.has_member(*member));
    let owner = highlighted.next().filter(|_| highlighted.next().is_none());
    let row = frame.log_rows.iter().find(|row| Some(row.member) == owner);
    let term = |index: Index| {
        let offset = index.0.checked_sub(frame.log_range.0.0)?;
        let cell = row?.cells.get(offset as usize)?;
        (cell.state != CellState::Missing).then_some(cell.term)
    };
    let entries = player.highlights.log_indexes().into_iter();
    entries.map(|index| (index, term(index))).collect()
}

impl Component for LogMatrix {
    type Message = MatrixMessage;
    type Properties = LogMatrixProps;

    fn create(_: &Context<Self>) -> Self {
        LogMatrix {
            scroller_ref: NodeRef::default(),
            grid_ref: NodeRef::default(),
            rendered_columns: ColumnRange::new(0.0, 1200.0, COLUMN_PX),
            column_width: COLUMN_PX,
            follows_tail: true,
            content_width: 0,
            client_width: 0,
            resize_observers: None,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, event: MatrixMessage) -> bool {
        let Some(element) = self.scroller_ref.cast::<Element>() else {
            return false;
        };
        let available = element.client_width();
        match event {
            MatrixMessage::Resized => {
                (self.content_width, self.client_width) = (element.scroll_width(), available);
                // Once the whole log fits, as at the start of a run, follow new entries again.
                self.follows_tail |= self.content_width <= available;
                self.auto_scroll(ctx.props(), &element);
            }
            // The scroll to a highlighted entry came from `auto_scroll`, not from the user.
            MatrixMessage::Scrolled if !ctx.props().highlighted_entries.is_empty() => {}
            // The browser scrolled because of a resize. `Resized` follows.
            MatrixMessage::Scrolled
                if (element.scroll_width(), available)
                    != (self.content_width, self.client_width) => {}
            MatrixMessage::Scrolled => {
                self.follows_tail = self.content_width - element.scroll_left() - available
                    < self.column_width as i32;
            }
        }
        let column = if ctx.props().shows_values {
            // Five columns fill the width, or fewer if five don't fit.
            let cells = (available - VALUE_ROW_HEADER_PX).max(MIN_VALUE_COLUMN_PX);
            (cells / (cells / MIN_VALUE_COLUMN_PX).min(5)) as u32
        } else if ctx.props().prefers_wide && available >= MIN_WIDE_LAYOUT_PX {
            WIDE_COLUMN_PX
        } else {
            COLUMN_PX
        };
        let left = f64::from(element.scroll_left());
        let view = ColumnRange::new(left, f64::from(available), column);
        let changed = (view, column) != (self.rendered_columns, self.column_width);
        (self.rendered_columns, self.column_width) = (view, column);
        changed
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &LogMatrixProps) -> bool {
        if ctx.props().highlighted_entries != before.highlighted_entries {
            ctx.link().send_message(MatrixMessage::Resized);
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if !first {
            return;
        }
        // Reading the width here would force a synchronous layout. A `ResizeObserver` reports it after layout.
        let observe = |node: &NodeRef| {
            let link = ctx.link().clone();
            let on_resize = move |_, _| link.send_message(MatrixMessage::Resized);
            Some(SizeObserver::new(node.cast::<Element>()?, on_resize))
        };
        let observers = observe(&self.grid_ref).zip(observe(&self.scroller_ref));
        self.resize_observers = observers.map(<[SizeObserver; 2]>::from);
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let (dense, selected) = (props.rows.len() > 6, props.selected_member);
        let class = if props.shows_values {
            "value-log"
        } else {
            "logs"
        };
        let head = html! { <><h2>{tr!("log.title")}</h2><span class="legend">{tr!("value.log-legend")}</span></> };
        html! {
            <section class={classes!(class, dense.then_some("dense"))} id="sheet-log"
                style={format!("--column:{}px", self.column_width)} aria-label={tr!("log.title")}>
                if props.shows_values { {head} } else { <div class="sheet-head">{head}</div> }
                <div class="scroller" ref={&self.scroller_ref} tabindex="0" role="group"
                    aria-label={tr!("log.title")} onscroll={ctx.link().callback(|_| MatrixMessage::Scrolled)}
                    onclick={cell_events::handle_click} onmouseover={cell_events::handle_hover} onfocusin={cell_events::handle_focus} onmouseleave={cell_events::handle_mouse_leave}
                    onkeydown={move |event| cell_events::handle_key_down(&event, selected)}>
                    {self.view_grid(props)}
                </div>
            </section>
        }
    }
}

impl LogMatrix {
    /// Scrolls to the first highlighted entry, or else to the latest entries if `follows_tail` is set.
    fn auto_scroll(&self, props: &LogMatrixProps, element: &Element) {
        let end = self.content_width - element.client_width();
        let first = props
            .highlighted_entries
            .iter()
            .map(|(index, _)| index)
            .min();
        let target = first.map(|entry| entry.0.saturating_sub(props.index_range.0.0) as i32);
        match target.map(|offset| offset * self.column_width as i32) {
            Some(left) => element.set_scroll_left(left.min(end)),
            None if self.follows_tail => element.set_scroll_left(end),
            None => {}
        }
    }

    fn view_grid(&self, props: &LogMatrixProps) -> Html {
        let (first, last) = (props.index_range.0.0, props.index_range.1.0);
        let count = (last + 1).saturating_sub(first) as usize;
        let (from, to) = (
            self.rendered_columns.start_column.min(count),
            self.rendered_columns.end_column.min(count),
        );
        let head = HeaderProps {
            first_index: first,
            start_column: from,
            end_column: to,
            column_count: count,
            column_width: self.column_width,
            // Clamped, so that a change beyond the last column doesn't re-render the header.
            last_certain_index: props.last_certain_index.min(props.index_range.1),
        };
        let rows = props.rows.iter().zip(props.members.iter());
        let rows = rows.map(|(row, member)| {
            let row_props = LogRowProps {
                row: row.clone(),
                name: member.name.clone(),
                term: member.term,
                role: member.role,
                first_index: first,
                rendered_columns: (from, to),
                column_width: self.column_width,
                is_selected: props.selected_member == row.member,
                explained_index: props.explained_index,
                highlighted_entries: props.highlighted_entries.clone(),
                shows_values: props.shows_values,
                overwritten_indexes: { props.overwritten_cells.iter() }
                    .filter_map(|(member, index)| (*member == row.member).then_some(*index))
                    .collect(),
            };
            keyed_memo(row.member.0, row_props)
        });
        html! {
            <div class="matrix" ref={&self.grid_ref} role="grid" aria-label={tr!("log.title")}
                aria-colcount={(count + 1).to_string()}>
                {memo(head)}
                {for rows}
            </div>
        }
    }
}

/// Props of the log matrix's header row, which shows the log indexes.
#[derive(PartialEq)]
struct HeaderProps {
    first_index: u64,
    start_column: usize,
    end_column: usize,
    column_count: usize,
    column_width: u32,
    last_certain_index: Index,
}

impl Memo for HeaderProps {
    fn view(&self) -> Html {
        let numbers = (self.start_column..self.end_column).map(|i| {
            let index = self.first_index + i as u64;
            let is_certain = index <= self.last_certain_index.0;
            html! {
                <span class="index" role="columnheader" key={index} data-certain={is_certain.then_some("true")}
                    title={is_certain.then(|| tr!("log.certain"))}>{index}</span>
            }
        });
        html! {
            <div class="logrow head" role="row">
                <span class="rowname" role="columnheader">{tr!("look.member")}</span>
                if self.column_count == 0 {
                    <span class="empty" role="columnheader">{tr!("log.empty")}</span>
                } else {
                    <div class="cells" style={cells_style(self.start_column, self.column_count, self.column_width)}>{for numbers}</div>
                }
            </div>
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::WorldOptions;
    use crate::lessons::Highlight;
    use crate::timeline::Session;
    use crate::ui::player::Highlights;

    #[test]
    fn only_visible_columns_are_rendered() {
        let view = ColumnRange::new(59.0 * 1000.0, 590.0, 59);
        assert!(view.start_column <= 1000 && view.start_column >= 990);
        assert!(view.end_column >= 1011 && view.end_column <= 1025);
    }

    #[test]
    fn highlighting_an_entry_and_a_member_selects_that_members_term() {
        let session = Session::new(WorldOptions::with_members(3), 1).unwrap();
        let mut player = Player::new(session);
        player.session.advance(1_000_000);
        let leader = player.session.world().leader().unwrap().id();
        player.refresh(0);
        player.sync_side_panels();
        let mut highlight = |items: Vec<Highlight>| {
            player.highlights.set_if_changed(Highlights {
                items,
                dims_others: true,
                student_member: None,
            });
            highlighted_entries(&player)
        };
        let (first, member) = (Highlight::Entry(Index(1)), Highlight::Members(vec![leader]));
        assert_eq!(highlight(vec![first.clone()]), [(Index(1), None)]);
        let entries = highlight(vec![member.clone(), first]);
        assert_eq!(entries, [(Index(1), Some(Term(1)))]);
        assert_eq!(highlight(vec![member]), []);
    }

    #[test]
    fn scrolling_one_pixel_keeps_the_column_range() {
        assert!(ColumnRange::new(100.0, 590.0, 59) == ColumnRange::new(101.0, 590.0, 59));
    }
}
