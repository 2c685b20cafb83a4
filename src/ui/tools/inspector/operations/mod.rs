//! The operations of the clients: a chart over time, and details of the selected operation.
//!
//! The chart zooms so that all operations fit in, until somebody moves or zooms it.

mod panel;
#[cfg(test)]
mod tests;

use crate::cluster::OperationId;
use crate::sim::SimTime;
use crate::timeline::{BranchId, Position};
use crate::ui::components::chart::{ChartViewport, Gesture, GestureResult, HIT_RADIUS_PX};
use crate::ui::player::Player;
use crate::ui::scheduler::Shared;
use crate::view::inspector::operations::{
    MIN_SPAN_US, OperationChartOptions, OperationPage, active_range, draw_chart, operation_page,
};
use crate::view::sequence::{Diagram, Selectable, TimeWindow};
use crate::view::stage::geometry::Point;
pub use panel::view_panel;

/// The visible time while there are no operations.
const INITIAL_VIEW: TimeWindow = TimeWindow {
    from: 0,
    span_us: 1_000_000,
};
/// The longest time that can be visible at once, in microseconds: as long as the longest runs.
const MAX_SPAN_US: u64 = 3_600_000_000;

#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// Shows the operations on keys with this prefix.
    SetPrefix(String),
    /// A gesture on the chart.
    Chart(Gesture),
    /// Closes the details of the operation.
    CloseDetails,
    /// Goes to a moment, while the chart stays where it is.
    Seek(SimTime),
}

pub struct State {
    prefix: String,
    pane: ChartViewport,
    /// Whether the chart zooms so that all operations fit in.
    auto_fits: bool,
    /// Whether it has done so since it became visible.
    has_fitted: bool,
    selected: Option<OperationId>,
    details: Option<OperationPage>,
    /// The chart; `None` while it is hidden.
    pub(super) diagram: Option<Shared<Diagram>>,
    /// Of what it was made: the branch, the playhead, the end, what was to be seen.
    cache_key: Option<(BranchId, Position, Position, OperationChartOptions)>,
    /// The playhead when it was made.
    drawn_at: SimTime,
}

impl Default for State {
    fn default() -> State {
        State {
            prefix: String::new(),
            pane: ChartViewport::new(INITIAL_VIEW, MAX_SPAN_US),
            auto_fits: true,
            has_fitted: false,
            selected: None,
            details: None,
            diagram: None,
            cache_key: None,
            drawn_at: SimTime::ZERO,
        }
    }
}

impl State {
    /// The state for another run, in which the chart has the same size.
    pub fn for_new_run(&self) -> State {
        let mut pane = self.pane.for_new_run();
        pane.window = INITIAL_VIEW;
        State {
            pane,
            ..State::default()
        }
    }

    pub fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::SetPrefix(prefix) => {
                self.prefix = prefix;
                self.has_fitted = false;
            }
            Message::Chart(gesture) => self.handle_gesture(gesture, player),
            Message::CloseDetails => (self.selected, self.details) = (None, None),
            Message::Seek(time) => self.seek(time, player),
        }
    }

    /// Carries out a gesture on the chart.
    fn handle_gesture(&mut self, gesture: Gesture, player: &mut Player) {
        match gesture {
            Gesture::MoveSelection(forward) => self.select_next(forward, player),
            Gesture::SeekToSelected => {
                if let Some(id) = self.selected {
                    self.select_and_seek(id, player);
                }
            }
            Gesture::ZoomToFit => (self.auto_fits, self.has_fitted) = (true, false),
            gesture => {
                let (now, end) = (player.session.now(), player.session.end().time);
                match self
                    .pane
                    .handle_gesture(gesture, self.diagram.as_deref(), now, end)
                {
                    GestureResult::Unchanged => {}
                    GestureResult::WindowChanged => self.auto_fits = false,
                    GestureResult::Clicked(at) => self.handle_click(at, player),
                }
            }
        }
    }

    /// Selects the operation after the selected one, or the one before.
    fn select_next(&mut self, forward: bool, player: &Player) {
        let Some(diagram) = self.diagram.clone() else {
            return;
        };
        let selected = self.selected.map(Selectable::Operation);
        let mut from = selected;
        // Actions on the cluster are skipped, since only operations have details.
        while let Some(hit) = diagram.next_target(from, forward) {
            from = Some(hit.thing);
            if let (Selectable::Operation(id), true) = (hit.thing, from != selected) {
                return self.select(id, player);
            }
        }
    }

    /// A click selects an operation and goes to its end. Elsewhere it goes to the moment of an action, or of the axis.
    fn handle_click(&mut self, at: Point, player: &mut Player) {
        let diagram = self.diagram.as_ref();
        let hit = diagram.and_then(|diagram| diagram.hit_test(at, HIT_RADIUS_PX));
        match hit.map(|hit| hit.thing) {
            Some(Selectable::Operation(id)) => self.select_and_seek(id, player),
            Some(Selectable::Deed(position)) => self.seek(position.time, player),
            _ if at.y < self.pane.plot().vertical_extent().0 => {
                self.seek(self.pane.plot().time_at(at.x), player);
            }
            _ => {}
        }
    }

    fn select(&mut self, id: OperationId, player: &Player) {
        self.selected = Some(id);
        self.details = operation_page(&player.session, id);
    }

    /// Selects an operation, and goes to where it returned, or to its call if it is still pending.
    fn select_and_seek(&mut self, id: OperationId, player: &mut Player) {
        self.select(id, player);
        if let Some(page) = &self.details {
            self.seek(page.returned.unwrap_or(page.called), player);
        }
    }

    /// Goes to a moment, while the chart stays where it is.
    fn seek(&mut self, time: SimTime, player: &mut Player) {
        self.freeze_view();
        player.seek_time(time);
    }

    /// Keeps the chart where it is.
    fn freeze_view(&mut self) {
        (self.auto_fits, self.pane.follows_playhead) = (false, false);
    }

    /// Selects an operation. If it is not visible, moves the chart so that the operation is in the middle.
    pub fn select_and_reveal(&mut self, id: OperationId, player: &Player) {
        self.select(id, player);
        let Some(page) = &self.details else {
            return;
        };
        let called = page.called;
        self.freeze_view();
        self.prefix.clear();
        let view = &mut self.pane.window;
        if called < view.start() || view.to() < called {
            let middle = i64::try_from(called.0).unwrap_or(i64::MAX);
            view.from = middle - i64::try_from(view.span_us / 2).unwrap_or(0);
        }
    }

    /// Whether the playhead is far from where it was when the chart was made.
    pub fn is_stale(&self, player: &Player) -> bool {
        let since = player.session.now().0.abs_diff(self.drawn_at.0);
        self.diagram.is_some() && since > self.pane.window.span_us / 4
    }

    /// Refreshes the chart and the details.
    pub fn refresh(&mut self, player: &Player) {
        let session = &player.session;
        self.fit_to_operations(player);
        self.pane.follow_playhead(session.now());
        if !self.pane.is_measured() {
            return;
        }
        let options = OperationChartOptions {
            view: self.pane.window,
            size: self.pane.size,
            prefix: self.prefix.clone(),
            chosen: self.selected,
        };
        let (branch, at, end) = (session.current_branch(), session.position(), session.end());
        let cache_key = Some((branch, at, end, options.clone()));
        if self.cache_key == cache_key {
            return;
        }
        self.cache_key = cache_key;
        self.drawn_at = session.now();
        self.diagram = Some(Shared::new(draw_chart(session, &options)));
        if let Some(id) = self.selected {
            self.details = operation_page(session, id);
        }
    }

    /// Zooms so that all operations fit in, unless they already do. So the chart stands still while the run plays, and
    /// zooms out when the playhead comes to its edge.
    fn fit_to_operations(&mut self, player: &Player) {
        if !self.auto_fits {
            return;
        }
        let now = player.session.now();
        let span = active_range(&player.session, &self.prefix);
        let (from, to) = span.unwrap_or((now, now));
        let view = self.pane.window;
        if self.has_fitted && view.start() <= from && to <= view.to() {
            return;
        }
        self.has_fitted = span.is_some();
        self.pane.follows_playhead = !self.has_fitted;
        self.pane.window = if self.has_fitted {
            TimeWindow::around(from, to, MIN_SPAN_US)
        } else {
            INITIAL_VIEW
        };
    }

    /// Drops the chart while the page is hidden.
    pub fn hide(&mut self) {
        (self.diagram, self.cache_key) = (None, None);
        self.has_fitted = false;
    }

    /// Forgets all texts, since the page has another language.
    pub fn language_changed(&mut self) {
        self.cache_key = None;
        self.pane.tooltip = None;
    }
}
