//! The inspector's operations tab: a time chart of client operations, and the details of the selected operation.
//!
//! The chart zooms to fit all operations until the user pans or zooms it.

mod panel;
#[cfg(test)]
mod tests;

use crate::ui::components::chart::{ChartViewport, Gesture, GestureResult, HIT_RADIUS_PX};
use crate::ui::player::Player;
use crate::ui::scheduler::Shared;
pub(crate) use panel::view_panel;
use quorum_cluster::OperationId;
use quorum_sim::SimTime;
use quorum_timeline::{BranchId, Position};
use quorum_view::inspector::operations::{
    MIN_SPAN_US, OperationChartOptions, OperationDetails, active_range, draw_chart,
    operation_details,
};
use quorum_view::sequence::{Diagram, Selectable, TimeWindow};
use quorum_view::stage::geometry::Point;

/// The chart's time window while there are no operations.
const INITIAL_TIME_WINDOW: TimeWindow = TimeWindow {
    from: 0,
    span_us: 1_000_000,
};
/// The widest time window that the chart can show: one hour, the length of the longest simulation runs.
const MAX_SPAN_US: u64 = 3_600_000_000;

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Message {
    /// Filters the operations by key prefix.
    SetPrefix(String),
    ChartGesture(Gesture),
    CloseDetails,
    /// Moves the playhead without scrolling the chart.
    Seek(SimTime),
}

pub(crate) struct State {
    prefix: String,
    viewport: ChartViewport,
    /// Whether the chart zooms automatically to fit all operations.
    auto_zooms_to_fit: bool,
    /// Whether the chart has zoomed to fit since it became visible or the prefix changed.
    has_zoomed_to_fit: bool,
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
            viewport: ChartViewport::new(INITIAL_TIME_WINDOW, MAX_SPAN_US),
            auto_zooms_to_fit: true,
            has_zoomed_to_fit: false,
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
    pub(crate) fn for_new_run(&self) -> State {
        let mut pane = self.viewport.for_new_run();
        pane.time_window = INITIAL_TIME_WINDOW;
        State {
            viewport: pane,
            ..State::default()
        }
    }

    pub(crate) fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::SetPrefix(prefix) => {
                self.prefix = prefix;
                self.has_zoomed_to_fit = false;
            }
            Message::ChartGesture(gesture) => self.handle_gesture(gesture, player),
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
            Gesture::ZoomToFit => (self.auto_zooms_to_fit, self.has_zoomed_to_fit) = (true, false),
            gesture => {
                let (now, end) = (player.session.now(), player.session.end().time);
                let diagram = self.diagram.as_deref();
                match self.viewport.handle_gesture(gesture, diagram, now, end) {
                    GestureResult::Unchanged => {}
                    GestureResult::WindowChanged => self.auto_zooms_to_fit = false,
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
            from = Some(hit.target);
            if let (Selectable::Operation(id), true) = (hit.target, from != selected) {
                return self.select(id, player);
            }
        }
    }

    /// Handles a click in the chart by moving the playhead to the clicked item: a client operation, the marker of a
    /// user action, or a point on the time axis. A clicked operation is also selected.
    fn handle_click(&mut self, at: Point, player: &mut Player) {
        let diagram = self.diagram.as_ref();
        let hit = diagram.and_then(|diagram| diagram.hit_test(at, HIT_RADIUS_PX));
        match hit.map(|hit| hit.target) {
            Some(Selectable::Operation(id)) => self.select_and_seek(id, player),
            Some(Selectable::Action(position)) => self.seek(position.time, player),
            _ if at.y < self.viewport.plot_scale().vertical_extent().0 => {
                self.seek(self.viewport.plot_scale().time_at(at.x), player);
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
        self.freeze_viewport();
        player.seek_time(time);
    }

    /// Stops the chart from zooming to fit and from following the playhead.
    fn freeze_viewport(&mut self) {
        (self.auto_zooms_to_fit, self.viewport.follows_playhead) = (false, false);
    }

    /// Selects an operation, clears the prefix filter, and centers the chart on the operation if it is out of view.
    pub(crate) fn select_and_reveal(&mut self, id: OperationId, player: &Player) {
        self.select(id, player);
        let Some(page) = &self.details else {
            return;
        };
        let called = page.called;
        self.freeze_viewport();
        self.prefix.clear();
        let window = &mut self.viewport.time_window;
        if called < window.start() || window.to() < called {
            let middle = i64::try_from(called.0).unwrap_or(i64::MAX);
            window.from = middle - i64::try_from(window.span_us / 2).unwrap_or(0);
        }
    }

    /// Returns whether the playhead has moved by more than a quarter of the time window since the chart was computed.
    pub(crate) fn has_playhead_drifted(&self, player: &Player) -> bool {
        let since = player.session.now().0.abs_diff(self.drawn_at.0);
        self.diagram.is_some() && since > self.viewport.time_window.span_us / 4
    }

    /// Recomputes the chart and the selected operation's details if their inputs have changed.
    pub(crate) fn refresh(&mut self, player: &Player) {
        let session = &player.session;
        self.fit_to_operations(player);
        self.viewport.follow_playhead(session.now());
        if !self.viewport.is_measured() {
            return;
        }
        let options = OperationChartOptions {
            window: self.viewport.time_window,
            size: self.viewport.size,
            prefix: self.prefix.clone(),
            selected: self.selected,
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

    /// Zooms the chart to fit all operations, if automatic zoom is on. Does nothing if they are all in view already, so
    /// that during playback the chart stays still until the playhead reaches its edge.
    fn fit_to_operations(&mut self, player: &Player) {
        if !self.auto_zooms_to_fit {
            return;
        }
        let now = player.session.now();
        let span = active_range(&player.session, &self.prefix);
        let (from, to) = span.unwrap_or((now, now));
        let window = self.viewport.time_window;
        if self.has_zoomed_to_fit && window.start() <= from && to <= window.to() {
            return;
        }
        self.has_zoomed_to_fit = span.is_some();
        self.viewport.follows_playhead = !self.has_zoomed_to_fit;
        self.viewport.time_window = if self.has_zoomed_to_fit {
            TimeWindow::covering(from, to, MIN_SPAN_US)
        } else {
            INITIAL_TIME_WINDOW
        };
    }

    /// Drops the chart's geometry while the operations tab is hidden.
    pub(crate) fn drop_diagram(&mut self) {
        (self.diagram, self.cache_key) = (None, None);
        self.has_zoomed_to_fit = false;
    }

    /// Invalidates the cached chart and its tooltip, which contain translated text.
    pub(crate) fn language_changed(&mut self) {
        self.cache_key = None;
        self.viewport.tooltip = None;
    }
}
