//! The *Logs* view: the logs in the stage's place. It is SVG, so that an image or a printout is a copy of the screen.

mod cell;
mod legend;
mod markers;
mod messages;
mod row;
mod scroller;

use super::matrix::highlighted_entries;
use super::{Message, State};
use crate::ui::browser::initial_element_size;
use crate::ui::components::{button, error_alert};
use crate::ui::player::{Permission, Player, ViewId};
use crate::ui::scheduler::{FrozenAt, keyed_memo};
use legend::Legend;
use quorum_raft::NodeId;
use quorum_sharing::image_export::animation::MessageMotion;
use quorum_view::log_columns::Column;
use quorum_view::logs_view::{HEADER_HEIGHT, LogsView, SIDE_LABEL_HEIGHT, Viewport};
use quorum_view::stage::geometry::format_coord;
use quorum_words::tr;
use row::RowProps;
use scroller::Scroller;
use std::rc::Rc;
use yew::prelude::*;

/// The size above which the whole drawing is scaled up, as for a projector.
const UNSCALED_SIZE: (f64, f64) = (1_000.0, 600.0);

/// The largest row height beside the ring.
const SIDE_ROW_HEIGHT: f64 = 60.0;

/// The measured size of the view, and the part of the logs that the user has moved to.
#[derive(Default)]
pub(super) struct ViewState {
    pub size: Option<(f64, f64)>,
    pub scroll_top: u32,
    pub anchor: Option<u64>,
}

/// The logs, and the way in which they are drawn.
struct Drawing<'a> {
    logs: LogsView,
    player: &'a Player,
    scale: f64,
    is_still: bool,
    /// Whether messages travel between the rows.
    is_moving: bool,
    /// The member whose card is open.
    open_member: Option<NodeId>,
}

/// Renders the view. `has_question` hides the notes, which could give away the answer to a quiz.
pub(crate) fn view(
    state: &State,
    player: &Player,
    open_member: Option<NodeId>,
    has_question: bool,
) -> Html {
    let ViewState {
        size,
        scroll_top,
        anchor,
    } = state.enlarged;
    let (width, height) = size.unwrap_or_else(initial_element_size);
    let scale = (width / UNSCALED_SIZE.0)
        .min(height / UNSCALED_SIZE.1)
        .max(1.0);
    let legend = Legend::new(player, width / scale, height / scale);
    let mut viewport = viewport(
        state,
        player,
        (width / scale, height / scale - legend.height()),
        has_question,
    );
    viewport.scroll_top = Some(f64::from(scroll_top) / scale);
    viewport.look_ahead_us = player.look_ahead_us();
    let logs = LogsView::new(&player.session, &player.frame().replication, &viewport);
    let ranges = logs.columns.iter().filter(|it| it.is_collapsed);
    let pages: Vec<(u64, u64)> = ranges
        .map(|it| (it.last, page_anchor(it, anchor, logs.layout.max_columns)))
        .collect();
    let drawing = Drawing {
        logs,
        player,
        scale,
        is_still: false,
        is_moving: player.playback.appears_playing(),
        open_member,
    };
    html! {
        <section class="logs-view" aria-label={tr!("log.title")}>
            <Scroller selected={player.selected_member()} pages={pages.clone()}>
                if width > 0.0 { {drawing.view(&legend)} }
            </Scroller>
            if anchor.is_some() && !pages.is_empty() { {button("btn logs-latest", tr!("logs.latest"), Message::MoveTo(None))} }
            // The playground's status line shows its errors.
            {error_alert("logs-error", player.error_for_view(ViewId::Stage).filter(|_| player.policy.shows_errors_on_stage))}
        </section>
    }
}

/// Renders all rows on white and without controls, for an image or a printout.
pub(crate) fn view_still(
    state: &State,
    player: &Player,
    (width, row_height): (f64, f64),
    has_question: bool,
) -> Html {
    let rows =
        player.frame().members.len() + player.frame().replication.partition_sides.len().min(1);
    let height = (rows as f64 * row_height).min(720.0) + HEADER_HEIGHT;
    let viewport = viewport(state, player, (width, height), has_question);
    let mut logs = LogsView::new(&player.session, &player.frame().replication, &viewport);
    // The symbols of the other messages need their tooltips.
    logs.messages.retain(|it| !it.entries.is_empty());
    let drawing = Drawing {
        logs,
        player,
        scale: 1.0,
        is_still: true,
        is_moving: false,
        open_member: None,
    };
    html! {
        <div class="logs-view logs-still" style={format!("width:{}px", format_coord(width))} inert=true>
            {drawing.view(&Legend::new(player, width, f64::INFINITY))}
        </div>
    }
}

/// Renders all rows within `size`, for an exported image or a frame of an animation. Beside the ring, which shows the
/// messages, there are only the entries.
pub(crate) fn view_for_image(
    player: &Player,
    size: (f64, f64),
    motion: MessageMotion,
    is_beside_ring: bool,
) -> Html {
    /// The height that each member needs, with the heading of a partition's side.
    const MIN_ROW_HEIGHT: f64 = 28.0;
    let rows = player.frame().members.len() as f64;
    let sides = player.frame().replication.partition_sides.len() as f64;
    let scale = (size.1
        / (rows * MIN_ROW_HEIGHT + sides * SIDE_LABEL_HEIGHT + 2.0 * HEADER_HEIGHT))
        .min(1.0);
    let (width, height) = (size.0 / scale, size.1 / scale);
    let legend = Legend::new(player, width, if is_beside_ring { 0.0 } else { height });
    let mut viewport = viewport(
        &State::default(),
        player,
        (width, height - legend.height()),
        is_beside_ring,
    );
    if is_beside_ring {
        viewport.is_beside_ring = true;
        viewport.height = viewport
            .height
            .min(HEADER_HEIGHT + sides * SIDE_LABEL_HEIGHT + rows * SIDE_ROW_HEIGHT);
    }
    let mut logs = LogsView::new(&player.session, &player.frame().replication, &viewport);
    logs.messages.retain(|it| {
        !is_beside_ring && (motion == MessageMotion::Moving || !it.entries.is_empty())
    });
    let drawing = Drawing {
        logs,
        player,
        scale,
        is_still: true,
        is_moving: motion != MessageMotion::Resting && !is_beside_ring,
        open_member: None,
    };
    html! {
        <div class="logs-view" inert=true>
            <ContextProvider<FrozenAt> context={FrozenAt(player.frame().time)}>{drawing.view(&legend)}</ContextProvider<FrozenAt>>
        </div>
    }
}

fn viewport(state: &State, player: &Player, size: (f64, f64), has_question: bool) -> Viewport {
    let mut viewport = Viewport::default();
    (viewport.width, viewport.height) = size;
    (viewport.anchor, viewport.hides_notes) = (state.enlarged.anchor, has_question);
    viewport.highlighted = highlighted_entries(player)
        .iter()
        .map(|it| it.0)
        .chain(player.explained_entry())
        .map(|it| it.0)
        .collect();
    viewport
}

/// Returns the index to move to, so that the end of `range` that borders on the current columns comes into view.
fn page_anchor(range: &Column, current: Option<u64>, max_columns: u32) -> u64 {
    let half = u64::from(max_columns / 2).saturating_sub(2);
    if current.is_some_and(|index| index < range.first) {
        (range.first + half).min(range.last)
    } else {
        range.last.saturating_sub(half).max(range.first)
    }
}

impl Drawing<'_> {
    fn view(&self, legend: &Legend) -> Html {
        let is_moving = self.is_moving;
        let rows = html! {
            <>
                <g role="grid" aria-label={tr!("log.title")}>{self.view_rows()}</g>
                if !is_moving { {messages::view_at_rest(&self.logs)} }
            </>
        };
        html! {
            <>
                {self.view_svg("logs-head", HEADER_HEIGHT, self.view_indexes())}
                <div class="logs-body">
                    {self.view_svg("logs-rows", self.logs.height, rows)}
                    if is_moving { {messages::view_moving(&self.logs, self.player, self.scale)} }
                </div>
                {self.view_svg("logs-legend", legend.height(), legend.view())}
            </>
        }
    }

    fn view_svg(&self, class: &'static str, height: f64, content: Html) -> Html {
        let width = self.logs.layout.width;
        let pixels = |length: f64| format_coord((length * self.scale).floor());
        let view_box = format!("0 0 {} {}", format_coord(width), format_coord(height));
        html! { <svg {class} width={pixels(width)} height={pixels(height)} viewBox={view_box}>{content}</svg> }
    }

    fn view_indexes(&self) -> Html {
        let layout = &self.logs.layout;
        let indexes = self
            .logs
            .columns
            .iter()
            .enumerate()
            .map(|(position, column)| {
                let label = if column.is_collapsed {
                    "…".to_owned()
                } else {
                    column.first.to_string()
                };
                view_text("index", (layout.column_centre(position), 10.0), None, label)
            });
        html! { <g aria-hidden="true">{view_text("index-title", (layout.cells_left - 12.0, 10.0), None, tr!("logs.index").to_owned())}{for indexes}</g> }
    }

    fn view_rows(&self) -> Html {
        let (player, layout) = (self.player, self.logs.layout);
        let mut highlighted = highlighted_entries(player);
        highlighted.extend(player.explained_entry().map(|index| (index, None)));
        let short_names = player.frame().names.abbreviate_all(
            &player.frame().member_ids,
            if layout.shows_roles { 11 } else { 7 },
        );
        let abbreviations = Rc::new(cell::abbreviate_labels(&self.logs));
        let rows = self.logs.rows.iter().filter_map(|row| {
            let mut members = player.frame().members.iter().zip(&short_names);
            let (member, name) = members.find(|it| it.0.id == row.member)?;
            let hears_leader = player
                .frame()
                .replication
                .heartbeat_links
                .iter()
                .any(|it| it.1 == member.id);
            let props = RowProps {
                row: row.clone(),
                layout,
                name: name.clone(),
                abbreviations: abbreviations.clone(),
                role: member.role,
                role_name: member.status_label,
                is_learner: member.learner,
                term: member.term,
                timer: member
                    .timer
                    .filter(|_| !hears_leader && (self.is_moving || !self.is_still)),
                has_power_button: !self.is_still && player.permits(Permission::Crash),
                is_card_open: self.open_member == Some(member.id),
                is_last_selected: player.selected_member() == member.id,
                is_highlighted: player.highlights().has_member(member.id),
                highlighted_entries: highlighted.clone(),
            };
            Some(keyed_memo(member.id.0, props))
        });
        rows.collect()
    }
}

/// Renders a line of text that is vertically centred on `y`.
fn view_text(
    class: &'static str,
    (x, y): (f64, f64),
    font_size: Option<f64>,
    text: String,
) -> Html {
    html! { <text {class} x={format_coord(x)} y={format_coord(y)} dy="0.36em" font-size={font_size.map(format_coord)}>{text}</text> }
}

fn view_rect(
    class: &'static str,
    (x, y): (f64, f64),
    (width, height): (f64, f64),
    corner: f64,
) -> Html {
    html! { <rect {class} x={format_coord(x)} y={format_coord(y)} width={format_coord(width)} height={format_coord(height)} rx={format_coord(corner)} /> }
}

/// Renders a path through the points of each of the `lines`.
fn view_lines(class: &'static str, lines: &[&[(f64, f64)]]) -> Html {
    let points = lines.iter().flat_map(|line| line.iter().enumerate());
    let d: String = points
        .map(|(at, (x, y))| {
            format!(
                "{}{} {}",
                if at == 0 { 'M' } else { 'L' },
                format_coord(*x),
                format_coord(*y)
            )
        })
        .collect();
    html! { <path {class} {d} /> }
}
