//! The log matrix: a grid of Raft log entries with one row per member and one column per log index.
//!
//! Columns collapse to fit its width. A click on a collapsed range shows them all, until the user scrolls back to the end.

use super::cell_events;
use super::matrix_columns::{MatrixColumns, MatrixContent};
use super::row::LogRowProps;
use crate::ui::browser::SizeObserver;
use crate::ui::components::ViewSwitch;
use crate::ui::player::{Player, WhyQuery};
use crate::ui::scheduler::{Memo, SharedList, keyed_memo, memo};
use quorum_raft::{Index, NodeId, Term};
use quorum_view::log_columns::common_prefix_len;
use quorum_view::replication::Abbreviations;
use quorum_view::{CellState, LogRow, MemberView};
use quorum_words::tr;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The greatest width of a column in a lesson or with long labels, including the gap between columns, in CSS pixels.
const WIDE_COLUMN_PX: u32 = 104;
/// The least width of a column with longer labels, such as `+ learner infra4`.
const MIN_LABEL_COLUMN_PX: u32 = 74;
/// The least width of a column with labels of up to five characters. They leave out the usual key.
const MIN_VALUE_COLUMN_PX: u32 = 54;
/// The least width of a column with labels of up to two characters.
const MIN_SHORT_COLUMN_PX: u32 = 40;
/// The width of a character in a long label.
const CHAR_WIDTH_PX: f64 = 6.2;
/// The width that is assumed for the cells until it has been measured.
const INITIAL_WIDTH_PX: u32 = 1_200;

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
    pub has_load: bool,
    pub placement: MatrixPlacement,
    /// The cells, by member and log index, whose entry was just overwritten by a conflicting entry from the leader.
    pub overwritten_cells: Vec<(NodeId, Index)>,
}

enum MatrixMessage {
    Scrolled,
    Resized,
    /// Shows all columns, and scrolls to this index.
    Expand(u64),
}

struct LogMatrix {
    scroller_ref: NodeRef,
    /// The width that is left for the cells.
    width: u32,
    /// The scroll offset while all columns are shown.
    scroll_left: Option<u32>,
    /// Whether `scroll_left` has yet to be applied to the DOM.
    needs_scroll: bool,
    /// The number of rows when `width` was measured. More rows can add a scroll bar.
    measured_rows: usize,
    resize_observer: Option<SizeObserver>,
}

/// The surroundings of the log matrix.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum MatrixPlacement {
    /// The playground's column. In an embed, its heading has the switch between the views.
    Playground { switch: Option<ViewSwitch> },
    /// A panel of the workbench or an embed, which underlines the indexes of durable entries.
    Panel,
    /// A lesson's figure, which underlines them once the lesson has explained that.
    Figure { underlines_certain: bool },
}

/// Renders the log matrix: the Raft logs of all members, one row each.
pub(crate) fn view(player: &Player, placement: MatrixPlacement) -> Html {
    let has_load = player
        .frame()
        .clients
        .iter()
        .any(|it| it.requests_per_second.is_some());
    let frame = if has_load {
        player.side_panel_frame()
    } else {
        player.frame()
    };
    let certain = match placement {
        MatrixPlacement::Panel
        | MatrixPlacement::Figure {
            underlines_certain: true,
        } => frame.certain_index,
        _ => Index(0),
    };
    let overwritten = player
        .frame()
        .replication
        .overwritten
        .iter()
        .filter(|_| !has_load);
    let overwritten: Vec<_> = overwritten.map(|cell| (cell.member, cell.index)).collect();
    html! {
        <LogMatrix index_range={frame.log_range} last_certain_index={certain} rows={frame.log_rows.clone()} members={frame.members.clone()} selected_member={player.selected_member()}
            explained_index={player.explained_entry()} highlighted_entries={highlighted_entries(player)} placement={placement} {has_load} overwritten_cells={overwritten} />
    }
}

/// Returns the index and term of each log entry that the lesson highlights. If the lesson also highlights exactly one
/// member, the term comes from that member's log. Otherwise it is `None`, which matches any entry at the index.
///
/// While *Why?* explains a sentence about an entry, only that entry is highlighted.
pub(super) fn highlighted_entries(player: &Player) -> Vec<(Index, Option<Term>)> {
    let is_explained = player.why == WhyQuery::StatusLine;
    if let Some((index, term)) = player.narration().entry.filter(|_| is_explained) {
        return vec![(index, Some(term))];
    }
    let frame = player.side_panel_frame();
    let members = frame.log_rows.iter().map(|row| row.member);
    let mut highlighted = members.filter(|member| player.highlights().has_member(*member));
    let owner = highlighted.next().filter(|_| highlighted.next().is_none());
    let row = frame.log_rows.iter().find(|row| Some(row.member) == owner);
    let term = |index: Index| {
        let offset = index.0.checked_sub(frame.log_range.0.0)?;
        let cell = row?.cells.get(offset as usize)?;
        (cell.state != CellState::Missing).then_some(cell.term)
    };
    let entries = player.highlights().log_indexes().into_iter();
    entries.map(|index| (index, term(index))).collect()
}

impl Component for LogMatrix {
    type Message = MatrixMessage;
    type Properties = LogMatrixProps;

    fn create(_: &Context<Self>) -> Self {
        LogMatrix {
            scroller_ref: NodeRef::default(),
            width: INITIAL_WIDTH_PX,
            scroll_left: None,
            needs_scroll: false,
            measured_rows: 0,
            resize_observer: None,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, event: MatrixMessage) -> bool {
        let Some(element) = self.scroller_ref.cast::<Element>() else {
            return false;
        };
        let before = self.columns(ctx.props());
        match event {
            MatrixMessage::Resized => {
                let header = element.query_selector("[role=rowheader]").ok().flatten();
                self.width = (element.client_width() - header.map_or(0, |it| it.client_width()))
                    .max(0) as u32;
            }
            MatrixMessage::Scrolled => {
                let is_at_end =
                    element.scroll_left() + element.client_width() + 1 >= element.scroll_width();
                self.scroll_left = self
                    .scroll_left
                    .and((!is_at_end).then(|| element.scroll_left().max(0) as u32));
            }
            MatrixMessage::Expand(index) => {
                let content = self.content(ctx.props(), true);
                let right = (index + 1).min(content.last).saturating_sub(content.first) as u32
                    * content.value_widths.1;
                (self.scroll_left, self.needs_scroll) =
                    (Some(right.saturating_sub(self.width)), true);
            }
        }
        self.columns(ctx.props()) != before
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &LogMatrixProps) -> bool {
        let props = ctx.props();
        if props.highlighted_entries != before.highlighted_entries
            || props.index_range.1 < before.index_range.1
        {
            self.scroll_left = None;
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        let Some(element) = self.scroller_ref.cast::<Element>() else {
            return;
        };
        if std::mem::take(&mut self.needs_scroll) {
            element.set_scroll_left(self.scroll_left.unwrap_or(0) as i32);
        }
        let rows = ctx.props().rows.len();
        if std::mem::replace(&mut self.measured_rows, rows) != rows && !first {
            ctx.link().send_message(MatrixMessage::Resized);
        }
        if first {
            let link = ctx.link().clone();
            self.resize_observer = Some(SizeObserver::new(element, move |_, _| {
                link.send_message(MatrixMessage::Resized)
            }));
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let (dense, selected) = (props.rows.len() > 6, props.selected_member);
        let class = if matches!(props.placement, MatrixPlacement::Playground { .. }) {
            "value-log"
        } else {
            "logs"
        };
        let (columns, expand) = (
            self.columns(props),
            ctx.link().callback(MatrixMessage::Expand),
        );
        let names = props.members.iter().map(|it| it.name.chars().count());
        let name_length = names.max().unwrap_or_default();
        let head = html! { <><h2>{tr!("log.title")}</h2><span class="legend">{tr!("value.log-legend")}</span></> };
        html! {
            <section class={classes!(class, dense.then_some("dense"), (!columns.has_values).then_some("terms-only"))} id="sheet-log"
                style={format!("--column:{}px;--name-length:{name_length};--rows:{}", columns.column_width, props.rows.len())} aria-label={tr!("log.title")}>
                if let MatrixPlacement::Playground { switch } = props.placement {
                    {head}
                    if !columns.has_values { <span class="legend short">{tr!("value.log-terms")}</span> }
                    {switch.map(ViewSwitch::view)}
                } else {
                    <div class="sheet-head">{head}</div>
                }
                <div class="scroller" ref={&self.scroller_ref} tabindex="0" role="group"
                    aria-label={tr!("log.title")} onscroll={ctx.link().callback(|_| MatrixMessage::Scrolled)}
                    onclick={cell_events::on_click(expand.clone())} onmouseover={cell_events::handle_hover} onfocusin={cell_events::handle_focus} onmouseleave={cell_events::handle_mouse_leave}
                    onkeydown={move |event| cell_events::handle_key_down(&event, selected, &expand)}>
                    {LogMatrix::view_grid(props, &columns)}
                </div>
                if let MatrixPlacement::Figure { underlines_certain } = props.placement {
                    <p class="log-legend">
                        {tr!("value.log-legend")}
                        if underlines_certain { {" · "}<span><b class="certain">{tr!("log.underlined")}</b>{": "}{tr!("log.certain")}</span> }
                    </p>
                }
            </section>
        }
    }
}

impl LogMatrix {
    /// Returns the logs to fit. `may_widen` allows wider columns for long labels.
    fn content(&self, props: &LogMatrixProps, may_widen: bool) -> MatrixContent {
        let (first, last) = (props.index_range.0.0, props.index_range.1.0);
        let rows: Vec<&LogRow> = props.rows.iter().map(|row| &**row).collect();
        let highlighted = props
            .highlighted_entries
            .iter()
            .map(|(index, _)| *index)
            .chain(props.explained_index);
        // A put stays recognizable in a narrow column, but an entry such as a membership change doesn't.
        let is_wide = self.width >= 5 * MIN_LABEL_COLUMN_PX;
        let mut labels = rows.iter().flat_map(|row| &row.cells).map(|it| &it.label);
        let has_long_labels =
            may_widen && labels.any(|it| it.len() > 8 && (is_wide || !it.contains('=')));
        let fitting = (self.width / MIN_SHORT_COLUMN_PX) as usize;
        let mut latest = rows
            .iter()
            .flat_map(|row| row.cells.iter().rev().take(fitting));
        let has_short_values = latest.all(|cell| cell.label.len() <= 2 && cell.term.0 < 10);
        MatrixContent {
            first,
            last,
            first_difference: first + common_prefix_len(&rows) as u64,
            highlighted: highlighted.min().map(|index| index.0),
            value_widths: (
                if has_short_values {
                    MIN_SHORT_COLUMN_PX
                } else if has_long_labels {
                    MIN_LABEL_COLUMN_PX
                } else {
                    MIN_VALUE_COLUMN_PX
                },
                match props.placement {
                    MatrixPlacement::Figure { .. } => WIDE_COLUMN_PX.max(self.width / 3),
                    _ if has_long_labels => WIDE_COLUMN_PX,
                    // `start/welcome.css` has the same greatest width.
                    _ => (self.width / 5).max(MIN_VALUE_COLUMN_PX + 6),
                },
            ),
            has_load: props.has_load,
            width: self.width,
        }
    }

    fn columns(&self, props: &LogMatrixProps) -> MatrixColumns {
        let content = self.content(props, true);
        match self.scroll_left {
            Some(left) => content.scrolled_to(left),
            None => Some(content.fitted())
                .filter(|it| it.has_values)
                .unwrap_or_else(|| self.content(props, false).fitted()),
        }
    }

    fn view_grid(props: &LogMatrixProps, columns: &MatrixColumns) -> Html {
        let (first, last) = (props.index_range.0.0, props.index_range.1.0);
        let count = (last + 1).saturating_sub(first) as usize;
        let head = HeaderProps {
            columns: columns.clone(),
            highlighted: props.highlighted_entries.iter().map(|it| it.0).collect(),
            // Clamped, so that a change beyond the last column doesn't re-render the header.
            last_certain_index: props.last_certain_index.min(props.index_range.1),
        };
        let abbreviations = Rc::new(abbreviate_labels(props, columns));
        let rows = props.rows.iter().zip(props.members.iter());
        let rows = rows.map(|(row, member)| {
            let row_props = LogRowProps {
                row: row.clone(),
                name: member.name.clone(),
                term: member.term,
                role: member.role,
                first_index: first,
                abbreviations: abbreviations.clone(),
                columns: columns.clone(),
                is_selected: props.selected_member == row.member,
                explained_index: props.explained_index,
                highlighted_entries: props.highlighted_entries.clone(),
                overwritten_indexes: { props.overwritten_cells.iter() }
                    .filter_map(|(member, index)| (*member == row.member).then_some(*index))
                    .collect(),
            };
            keyed_memo(row.member.0, row_props)
        });
        html! {
            <div class="matrix" role="grid" aria-label={tr!("log.title")}
                aria-colcount={(count + 1).to_string()}>
                {memo(head)}
                {for rows}
            </div>
        }
    }
}

/// Shortens the labels of the rendered cells to the width that their terms leave.
fn abbreviate_labels(props: &LogMatrixProps, columns: &MatrixColumns) -> Abbreviations {
    let shown = columns
        .rendered
        .iter()
        .filter(|it| columns.has_values && !it.is_collapsed);
    let offsets = shown.map(|it| (it.first - props.index_range.0.0) as usize);
    let cells = offsets.flat_map(|offset| props.rows.iter().map(move |row| &row.cells[offset]));
    let term_digits = cells.clone().map(|it| it.term.0).fold(1, u64::max).ilog10() + 1;
    let width = f64::from(columns.column_width.saturating_sub(13 + 8 * term_digits));
    Abbreviations::of_entries(
        &mut cells.map(|it| &it.label[..]),
        ((width / CHAR_WIDTH_PX) as usize).max(5),
    )
}

/// Props of the log matrix's header row, which shows the log indexes.
#[derive(PartialEq)]
struct HeaderProps {
    columns: MatrixColumns,
    highlighted: Vec<Index>,
    last_certain_index: Index,
}

impl Memo for HeaderProps {
    fn view(&self) -> Html {
        let numbers = self.columns.rendered.iter().map(|column| {
            let index = column.first;
            if column.is_collapsed {
                return html! { <span class="collapsed" role="columnheader" key={index} data-index={column.last.to_string()}>{"…"}</span> };
            }
            let is_certain = index <= self.last_certain_index.0;
            html! {
                <span class={classes!("index", self.highlighted.contains(&Index(index)).then_some("marked"))} role="columnheader" key={index} data-certain={is_certain.then_some("true")}
                    title={is_certain.then(|| tr!("log.certain"))}>{index}</span>
            }
        });
        html! {
            <div class={classes!("logrow", "head", self.columns.rendered.is_empty().then_some("without-entries"))} role="row">
                <span class="rowname" role="columnheader">{tr!("look.member")}</span>
                if self.columns.rendered.is_empty() {
                    <span class="empty" role="columnheader">{tr!("log.empty")}</span>
                } else {
                    <div class="cells" style={self.columns.style.clone()}>{for numbers}</div>
                }
            </div>
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ui::player::Highlights;
    use crate::ui::scheduler::Shared;
    use quorum_cluster::WorldOptions;
    use quorum_lessons::Highlight;
    use quorum_timeline::Session;

    #[test]
    fn highlighting_an_entry_and_a_member_selects_that_members_term() {
        let session = Session::new(WorldOptions::with_members(3), 1).unwrap();
        let mut player = Player::new(session);
        player.session.advance(1_000_000);
        let leader = player.session.world().leader().unwrap().id();
        player.refresh(0);
        player.sync_side_panels();
        let mut highlight = |items: Vec<Highlight>| {
            player.set_highlights(Shared::new(Highlights {
                items,
                is_reading: true,
                student_member: None,
            }));
            highlighted_entries(&player)
        };
        let (first, member) = (Highlight::Entry(Index(1)), Highlight::Members(vec![leader]));
        assert_eq!(highlight(vec![first.clone()]), [(Index(1), None)]);
        let entries = highlight(vec![member.clone(), first]);
        assert_eq!(entries, [(Index(1), Some(Term(1)))]);
        assert_eq!(highlight(vec![member]), []);
    }
}
