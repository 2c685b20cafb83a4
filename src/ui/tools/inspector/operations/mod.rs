//! The inspector's operations tab: a time chart of client operations, and the details of the selected operation.
//!
//! The chart zooms to fit all operations until the user pans or zooms it.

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
    MIN_SPAN_US, OperationChartOptions, OperationDetails, active_range, draw_chart,
    operation_details,
};
use crate::view::sequence::{Diagram, Selectable, TimeWindow};
use crate::view::stage::geometry::Point;
pub use panel::view_panel;

/// The chart's time window while there are no operations.
const INITIAL_VIEW: TimeWindow = TimeWindow {
    from: 0,
    span_us: 1_000_000,
};
/// The widest time window that the chart can show: one hour, the length of the longest simulation runs.
const MAX_SPAN_US: u64 = 3_600_000_000;

#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// Filters the operations by key prefix.
    SetPrefix(String),
    Chart(Gesture),
    CloseDetails,
    /// Moves the playhead without scrolling the chart.
    Seek(SimTime),
}

pub struct State {
    prefix: String,
    pane: ChartViewport,
    /// Whether the chart zooms automatically to fit all operations.
    auto_fits: bool,
    /// Whether the chart has zoomed to fit since it became visible or the prefix changed.
    has_fitted: bool,
    selected: Option<OperationId>,
    details: Option<OperationDetails>,
    /// The chart's geometry, or `None` while the operations tab is hidden.
    pub(super) diagram: Option<Shared<Diagram>>,
    /// The branch, playhead, end of the branch and chart options that `diagram` was computed for.
    cache_key: Option<(BranchId, Position, Position, OperationChartOptions)>,
    /// The playhead time when `diagram` was computed.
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
    /// Returns the initial state for a new simulation run, keeping only the chart's size.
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
                let diagram = self.diagram.as_deref();
                match self.pane.handle_gesture(gesture, diagram, now, end) {
                    GestureResult::Unchanged => {}
                    GestureResult::WindowChanged => self.auto_fits = false,
                    GestureResult::Clicked(at) => self.handle_click(at, player),
                }
            }
        }
    }

    /// Selects the next operation in the chart, or the previous one if `forward` is false.
    fn select_next(&mut self, forward: bool, player: &Player) {
        let Some(diagram) = self.diagram.clone() else {
            return;
        };
        let selected = self.selected.map(Selectable::Operation);
        let mut from = selected;
        // Skip the markers of cluster actions, since only operations have details.
        while let Some(hit) = diagram.next_target(from, forward) {
            from = Some(hit.thing);
            if let (Selectable::Operation(id), true) = (hit.thing, from != selected) {
                return self.select(id, player);
            }
        }
    }

    /// Handles a click in the chart by moving the playhead to the clicked item: a client operation, the marker of a
    /// user action, or a point on the time axis. A clicked operation is also selected.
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
        self.details = operation_details(&player.session, id);
    }

    /// Selects an operation and seeks to its response, or to its invocation if it is still pending.
    fn select_and_seek(&mut self, id: OperationId, player: &mut Player) {
        self.select(id, player);
        if let Some(page) = &self.details {
            self.seek(page.returned.unwrap_or(page.called), player);
        }
    }

    /// Moves the playhead without scrolling the chart.
    fn seek(&mut self, time: SimTime, player: &mut Player) {
        self.freeze_view();
        player.seek_time(time);
    }

    /// Stops the chart from zooming to fit and from following the playhead.
    fn freeze_view(&mut self) {
        (self.auto_fits, self.pane.follows_playhead) = (false, false);
    }

    /// Selects an operation, clears the prefix filter, and centers the chart on the operation if it is out of view.
    pub fn select_and_reveal(&mut self, id: OperationId, player: &Player) {
        self.select(id, player);
        let Some(page) = &self.details else {
            return;
        };
        let called = page.called;
        self.freeze_view();
        self.prefix.clear();
        let window = &mut self.pane.window;
        if called < window.start() || window.to() < called {
            let middle = i64::try_from(called.0).unwrap_or(i64::MAX);
            window.from = middle - i64::try_from(window.span_us / 2).unwrap_or(0);
        }
    }

    /// Returns whether the playhead has moved by more than a quarter of the time window since the chart was computed.
    pub fn is_stale(&self, player: &Player) -> bool {
        let since = player.session.now().0.abs_diff(self.drawn_at.0);
        self.diagram.is_some() && since > self.pane.window.span_us / 4
    }

    /// Recomputes the chart and the selected operation's details if their inputs have changed.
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
            self.details = operation_details(session, id);
        }
    }

    /// Zooms to fit all operations unless they already fit. During playback the chart therefore stays still, and zooms
    /// out only when the playhead reaches its edge.
    fn fit_to_operations(&mut self, player: &Player) {
        if !self.auto_fits {
            return;
        }
        let now = player.session.now();
        let span = active_range(&player.session, &self.prefix);
        let (from, to) = span.unwrap_or((now, now));
        let window = self.pane.window;
        if self.has_fitted && window.start() <= from && to <= window.to() {
            return;
        }
        self.has_fitted = span.is_some();
        self.pane.follows_playhead = !self.has_fitted;
        self.pane.window = if self.has_fitted {
            TimeWindow::covering(from, to, MIN_SPAN_US)
        } else {
            INITIAL_VIEW
        };
    }

    /// Drops the chart's geometry while the operations tab is hidden.
    pub fn hide(&mut self) {
        (self.diagram, self.cache_key) = (None, None);
        self.has_fitted = false;
    }

    /// Invalidates the cached chart and its tooltip, which contain translated text.
    pub fn language_changed(&mut self) {
        self.cache_key = None;
        self.pane.tooltip = None;
    }
}
