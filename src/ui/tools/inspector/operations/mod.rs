//! The operations of the clients: a chart over time, and details of the selected operation.
//!
//! The chart zooms so that all operations fit in, until somebody moves or zooms it.

mod panel;
#[cfg(test)]
mod tests;

use crate::cluster::OperationId;
use crate::sim::SimTime;
use crate::timeline::{BranchId, Position};
use crate::ui::elements::chart::{Did, Gesture, Pane, REACH};
use crate::ui::pace::Shared;
use crate::ui::run::Run;
use crate::view::inspector::operations::{
    MIN_SPAN_US, OperationChartOptions, OperationPage, active_range, draw_chart, operation_page,
};
use crate::view::sequence::{Diagram, Selectable, TimeWindow};
use crate::view::stage::geometry::Point;
pub use panel::panel;

/// The visible time while there are no operations.
const FIRST: TimeWindow = TimeWindow {
    from: 0,
    span_us: 1_000_000,
};
/// The longest time that can be visible at once, in microseconds: as long as the longest runs.
const LONGEST_US: u64 = 3_600_000_000;

#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// Shows the operations on keys with this prefix.
    Prefix(String),
    /// A gesture on the chart.
    Chart(Gesture),
    /// Closes the details of the operation.
    Close,
    /// Goes to a moment, while the chart stays where it is.
    Go(SimTime),
}

pub struct State {
    prefix: String,
    pane: Pane,
    /// Whether the chart zooms so that all operations fit in.
    fits: bool,
    /// Whether it has done so since it became visible.
    fitted: bool,
    chosen: Option<OperationId>,
    page: Option<OperationPage>,
    /// The chart; `None` while it is hidden.
    pub(super) picture: Option<Shared<Diagram>>,
    /// Of what it was made: the branch, the playhead, the end, what was to be seen.
    made_of: Option<(BranchId, Position, Position, OperationChartOptions)>,
    /// The playhead when it was made.
    drawn_at: SimTime,
}

impl Default for State {
    fn default() -> State {
        State {
            prefix: String::new(),
            pane: Pane::new(FIRST, LONGEST_US),
            fits: true,
            fitted: false,
            chosen: None,
            page: None,
            picture: None,
            made_of: None,
            drawn_at: SimTime::ZERO,
        }
    }
}

impl State {
    /// The state for another run, in which the chart has the same size.
    pub fn for_another_run(&self) -> State {
        let mut pane = self.pane.for_another_run();
        pane.view = FIRST;
        State {
            pane,
            ..State::default()
        }
    }

    pub fn update(&mut self, message: Message, run: &mut Run) {
        match message {
            Message::Prefix(prefix) => {
                self.prefix = prefix;
                self.fitted = false;
            }
            Message::Chart(gesture) => self.gesture(gesture, run),
            Message::Close => (self.chosen, self.page) = (None, None),
            Message::Go(time) => self.go(time, run),
        }
    }

    /// Carries out a gesture on the chart.
    fn gesture(&mut self, gesture: Gesture, run: &mut Run) {
        match gesture {
            Gesture::Choose(forward) => self.choose_next(forward, run),
            Gesture::Enter => {
                if let Some(id) = self.chosen {
                    self.visit(id, run);
                }
            }
            Gesture::Fit => (self.fits, self.fitted) = (true, false),
            gesture => {
                let (now, end) = (run.session.now(), run.session.end().time);
                match self
                    .pane
                    .gesture(gesture, self.picture.as_deref(), now, end)
                {
                    Did::Nothing => {}
                    Did::Moved => self.fits = false,
                    Did::Clicked(at) => self.click(at, run),
                }
            }
        }
    }

    /// Selects the operation after the selected one, or the one before.
    fn choose_next(&mut self, forward: bool, run: &Run) {
        let Some(picture) = self.picture.clone() else {
            return;
        };
        let chosen = self.chosen.map(Selectable::Operation);
        let mut from = chosen;
        // Actions on the cluster are skipped, since only operations have details.
        while let Some(spot) = picture.next_target(from, forward) {
            from = Some(spot.thing);
            if let (Selectable::Operation(id), true) = (spot.thing, from != chosen) {
                return self.choose(id, run);
            }
        }
    }

    /// A click selects an operation and goes to its end. Elsewhere it goes to the moment of an action, or of the axis.
    fn click(&mut self, at: Point, run: &mut Run) {
        let picture = self.picture.as_ref();
        let spot = picture.and_then(|picture| picture.hit_test(at, REACH));
        match spot.map(|spot| spot.thing) {
            Some(Selectable::Operation(id)) => self.visit(id, run),
            Some(Selectable::Deed(position)) => self.go(position.time, run),
            _ if at.y < self.pane.plot().vertical_extent().0 => {
                self.go(self.pane.plot().time_at(at.x), run);
            }
            _ => {}
        }
    }

    fn choose(&mut self, id: OperationId, run: &Run) {
        self.chosen = Some(id);
        self.page = operation_page(&run.session, id);
    }

    /// Selects an operation, and goes to where it returned, or to its call if it is still pending.
    fn visit(&mut self, id: OperationId, run: &mut Run) {
        self.choose(id, run);
        if let Some(page) = &self.page {
            self.go(page.returned.unwrap_or(page.called), run);
        }
    }

    /// Goes to a moment, while the chart stays where it is.
    fn go(&mut self, time: SimTime, run: &mut Run) {
        self.stand();
        run.go_to(time);
    }

    /// Keeps the chart where it is.
    fn stand(&mut self) {
        (self.fits, self.pane.follows) = (false, false);
    }

    /// Selects an operation. If it is not visible, moves the chart so that the operation is in the middle.
    pub fn show(&mut self, id: OperationId, run: &Run) {
        self.choose(id, run);
        let Some(page) = &self.page else {
            return;
        };
        let called = page.called;
        self.stand();
        self.prefix.clear();
        let view = &mut self.pane.view;
        if called < view.start() || view.to() < called {
            let middle = i64::try_from(called.0).unwrap_or(i64::MAX);
            view.from = middle - i64::try_from(view.span_us / 2).unwrap_or(0);
        }
    }

    /// Whether the playhead is far from where it was when the chart was made.
    pub fn has_run_away(&self, run: &Run) -> bool {
        let since = run.session.now().0.abs_diff(self.drawn_at.0);
        self.picture.is_some() && since > self.pane.view.span_us / 4
    }

    /// Refreshes the chart and the details.
    pub fn refresh(&mut self, run: &Run) {
        let session = &run.session;
        self.fit(run);
        self.pane.follow(session.now());
        if !self.pane.is_measured() {
            return;
        }
        let wanted = OperationChartOptions {
            view: self.pane.view,
            size: self.pane.size,
            prefix: self.prefix.clone(),
            chosen: self.chosen,
        };
        let (branch, at, end) = (session.current_branch(), session.position(), session.end());
        let made_of = Some((branch, at, end, wanted.clone()));
        if self.made_of == made_of {
            return;
        }
        self.made_of = made_of;
        self.drawn_at = session.now();
        self.picture = Some(Shared::new(draw_chart(session, &wanted)));
        if let Some(id) = self.chosen {
            self.page = operation_page(session, id);
        }
    }

    /// Zooms so that all operations fit in, unless they already do. So the chart stands still while the run plays, and
    /// zooms out when the playhead comes to its edge.
    fn fit(&mut self, run: &Run) {
        if !self.fits {
            return;
        }
        let now = run.session.now();
        let span = active_range(&run.session, &self.prefix);
        let (from, to) = span.unwrap_or((now, now));
        let view = self.pane.view;
        if self.fitted && view.start() <= from && to <= view.to() {
            return;
        }
        self.fitted = span.is_some();
        self.pane.follows = !self.fitted;
        self.pane.view = match self.fitted {
            true => TimeWindow::around(from, to, MIN_SPAN_US),
            false => FIRST,
        };
    }

    /// Drops the chart while the page is hidden.
    pub fn hide(&mut self) {
        (self.picture, self.made_of) = (None, None);
        self.fitted = false;
    }

    /// Forgets all texts, since the page has another language.
    pub fn forget_words(&mut self) {
        self.made_of = None;
        self.pane.tip = None;
    }
}
