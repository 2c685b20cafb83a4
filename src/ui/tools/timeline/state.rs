//! The timeline's `State` and its `update`: seeking, stepping, undo and request selection. Uses no browser API.

use super::layout::VerticalLayout;
use super::message::Message;
use crate::ui::components::TimelineViewport;
use crate::ui::components::chart::Gesture;
use crate::ui::player::{Chunk, Effect, Navigation, PauseReason, Permission, Player, Tool, ViewId};
use crate::ui::scheduler::Shared;
use quorum_cluster::OperationId;
use quorum_sim::SimTime;
use quorum_timeline::{BranchId, Position, StepFilter};
use quorum_view::inspector::why::Topic;
use quorum_view::narrator::suits_sentence_steps;
use quorum_view::stage::geometry::Point;
use quorum_view::timeline::{self, RequestMark, TimelineView, Window, seek_target};
use quorum_words::tr;

/// The maximum distance from the pointer at which a request mark counts as hovered, in pixels.
const HIT_RADIUS_PX: u32 = 5;
/// The simulated microseconds between chart updates during playback, unless an event forces an earlier update.
const REDRAW_INTERVAL_US: u64 = 100_000;

#[derive(Default)]
pub(crate) struct State {
    pub timeline: Shared<TimelineView>,
    /// The plotted points of the failed request attempts that a client retried.
    pub retried_marks: Shared<Vec<RequestMark>>,
    /// The tooltip's x position in pixels, and its text.
    pub tooltip: Option<(u32, String)>,
    /// The height of the plot area (request marks and member lanes), in pixels.
    pub height: u32,
    /// The request whose mark is under the pointer.
    pub hovered_request: Option<OperationId>,
    /// The plotted point of the selected request, which the *Why?* panel is explaining.
    pub selected_mark: Option<RequestMark>,
    /// A sentence that says how long writes were unavailable.
    pub outage_summary: Option<String>,
    /// A description of the playhead's position. Empty during playback.
    pub playhead_description: String,
    /// The kind of event that the step buttons jump to. `None` steps by sentence.
    pub step_filter: Option<StepFilter>,
    /// The chart's width, zoom and pointer state.
    pub viewport: TimelineViewport,
    /// The playhead's position after the last undo. Playing or stepping forward from there forks a new branch.
    playhead_after_undo: Option<Position>,
    /// The playhead's position at the last refresh. When it changes, a zoomed chart scrolls to keep the playhead
    /// visible.
    last_playhead: Position,
    pointer_position: Point,
    /// The request whose mark is being pressed. Cleared if the press turns into a drag.
    pressed_request: Option<OperationId>,
    cache_key: Option<CacheKey>,
}

/// The inputs of the cached [`TimelineView`], which is recomputed when they change.
#[derive(Clone, Copy, PartialEq)]
struct CacheKey {
    branch: BranchId,
    /// A counter that increases whenever the `RunSummary` (the data that the timeline plots) changes.
    summary_version: u64,
    /// A counter that increases with each user action, and when a history branch is created, renamed or deleted.
    edit_count: u64,
    /// The run's end time. During playback, it is counted in whole `REDRAW_INTERVAL_US` periods, so that the cache is
    /// invalidated less often. `None` if the chart doesn't change as time passes.
    rounded_end_time: Option<u64>,
    window: Window,
    width: u32,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Controls;

    fn update(&mut self, message: Message, player: &mut Player) {
        if message.needs_time_permission() && !player.permits(Permission::ControlPlayback) {
            return;
        }
        match message {
            Message::TogglePlay => {
                // A selected request's description or a long status message would hide the outage summary.
                let is_long = player.status.as_ref().is_some_and(|s| s.contains(". "));
                let hides_summary = self.selected_mark.is_some() || is_long;
                if player.incident.is_some() || hides_summary && !player.playback.is_playing {
                    player.status = None;
                }
                self.fork_if_just_undone(player);
                player.toggle_playback();
            }
            Message::Slower => player.playback.set_speed(player.playback.speed.slower()),
            Message::Faster => player.playback.set_speed(player.playback.speed.faster()),
            Message::Step(filter, forward) => self.step_to(Some(filter), forward, player),
            Message::StepStatusLine(forward) => self.step_to(None, forward, player),
            Message::StepWithCurrentFilter(forward) => {
                self.step_to(self.step_filter, forward, player)
            }
            Message::SetStepFilter(filter) => self.step_filter = filter,
            Message::SelectAdjacentRequest(forward) => {
                self.select_adjacent_request(forward, player)
            }
            Message::SeekToStart => {
                player.seek_position(Position::START);
                player.status = None;
            }
            Message::SeekToEnd => {
                let end = player.scene().end();
                player.scene_mut().seek_position(end);
                player.status = None;
            }
            Message::SeekByTenthOfWindow(forward) => {
                let step_us = self.window(player).span_us / 10;
                let now = player.scene().position().time;
                let target = if forward {
                    now.after(step_us)
                } else {
                    SimTime(now.0.saturating_sub(step_us))
                };
                player.scene_mut().seek(target);
                player.status = None;
            }
            // An incident is read from the logs of a real cluster, so it has no user actions to undo.
            Message::Undo | Message::Redo if player.incident.is_some() => {}
            Message::Undo => self.undo(player),
            Message::Redo => self.redo(player),
            Message::Gesture(gesture) => {
                self.track_pointer(gesture, player);
                let full = player.scene().full_window();
                if let Some(x) = self.viewport.handle_gesture(gesture, full) {
                    self.seek_to_pointer(x, matches!(gesture, Gesture::PointerDown(..)), player);
                }
            }
            Message::ZoomBySteps(notches) => {
                let (now, full) = (player.scene().position().time, player.scene().full_window());
                self.viewport.zoom_by(notches, now, full);
            }
            Message::SwitchBranch(id) => player.switch_branch(id),
        }
        player
            .playback
            .set_paused_for(PauseReason::Scrubbing, self.viewport.is_scrubbing());
    }

    fn reset(&mut self) {
        *self = State {
            step_filter: self.step_filter,
            height: self.height,
            viewport: self.viewport.for_new_timeline(),
            ..State::default()
        };
    }

    fn language_changed(&mut self) {
        self.cache_key = None;
    }
}

impl State {
    /// Updates the chart. Unlike the messages, which also come from keys, only the workbench's chunk needs this.
    pub(crate) fn refresh_chart(&mut self, player: &Player) {
        let (scene, full) = (player.scene(), player.scene().full_window());
        let position = scene.position();
        if position != self.last_playhead {
            self.last_playhead = position;
            let zoom = self.viewport.zoom_window;
            self.viewport.zoom_window =
                zoom.map(|window| window.panned_to_include(position.time, full));
        }
        let (window, width) = (self.window(player), self.viewport.width);
        let end = scene.end().time;
        let is_playing = player.playback.is_playing;
        // While paused, be exact: users compare an outage band's duration with the one in the top bar.
        let every_us = if is_playing { REDRAW_INTERVAL_US } else { 1 };
        let inputs = CacheKey {
            branch: player.session.current_branch(),
            summary_version: scene.summary().change_count(),
            edit_count: player.session.edits(),
            rounded_end_time: timeline::is_time_dependent(scene.summary(), end)
                .then_some(end.0 / every_us),
            window,
            width,
        };
        if self.cache_key != Some(inputs) {
            self.cache_key = Some(inputs);
            let timeline = scene.timeline(window, width);
            self.retried_marks
                .set_if_changed(timeline.retried_marks(scene.summary()));
            // Many events don't change the chart. Keep the old `Shared` then, so that it isn't re-rendered.
            if *self.timeline != timeline {
                self.timeline = Shared::new(timeline);
            }
        }
        self.playhead_description = if is_playing {
            String::new()
        } else {
            scene.describe_playhead()
        };
        // An incident's logs show only when there was no leader, not when writes were unavailable.
        let is_run = player.incident.is_none();
        let summary = is_run.then(|| timeline::outage_summary(scene.summary(), end));
        self.outage_summary = summary.flatten();
        let is_why_open = player.open_views.contains(&ViewId::Why);
        self.selected_mark = match player.why.topic().filter(|_| is_why_open) {
            Some(Topic::Operation(id)) => self.timeline.mark_for_request(scene.summary(), id, end),
            _ => None,
        };
        let hover_x = self.viewport.hover_x;
        let hovered = hover_x.and_then(|x| self.request_at(x, player));
        self.hovered_request = hovered;
        self.tooltip = hover_x.map(|x| {
            let request = hovered.and_then(|id| scene.describe_request(id, end));
            let text = request.unwrap_or_else(|| scene.describe_hover(&self.timeline, x));
            (x, text)
        });
    }

    /// Returns the time range that the timeline shows: the zoomed range, or else the entire run.
    pub(crate) fn window(&self, player: &Player) -> Window {
        let zoomed = self.viewport.zoom_window;
        zoomed.unwrap_or_else(|| player.scene().full_window())
    }

    /// Returns the request whose mark is near pixel column `x` and the pointer's last y position.
    fn request_at(&self, x: u32, player: &Player) -> Option<OperationId> {
        let timeline = &self.timeline;
        let layout = VerticalLayout::new(self.height, timeline);
        let (height, reach) = layout.y_to_latency(self.pointer_position.y, HIT_RADIUS_PX)?;
        let mark = timeline.nearest_request_mark(x, height, (HIT_RADIUS_PX, reach))?;
        timeline.request_for_mark(player.scene().summary(), mark)
    }

    /// Tracks the pointer and the chart's height, and selects a request when its mark is clicked rather than dragged.
    fn track_pointer(&mut self, gesture: Gesture, player: &mut Player) {
        match gesture {
            Gesture::Resize(_, height) => self.height = height as u32,
            Gesture::PointerDown(_, at) => {
                self.pointer_position = at;
                let is_second_finger = self.viewport.is_scrubbing();
                let x = at.x.max(0.0) as u32;
                self.pressed_request = self.request_at(x, player).filter(|_| !is_second_finger);
            }
            Gesture::PointerMove(_, at) => self.pointer_position = at,
            Gesture::PointerUp(..) => {
                if let Some(id) = self.pressed_request.take() {
                    select_request(id, player);
                }
            }
            Gesture::PointerCancel(_) => self.pressed_request = None,
            _ => {}
        }
    }

    /// Selects the next (`forward`) or previous request plotted on the timeline. The search starts at the selected
    /// request, or at the playhead if no request is selected.
    fn select_adjacent_request(&self, forward: bool, player: &mut Player) {
        let summary = player.scene().summary();
        // Requests are numbered from 1, in the order in which they were sent.
        let sent = summary.count_requests_before(player.scene().position().time) as u64;
        let (before, after) = match (player.why.topic(), self.selected_mark) {
            (Some(Topic::Operation(id)), Some(_)) => (id.0, id.0),
            _ => (sent + 1, sent),
        };
        let marks = self.timeline.requests.iter();
        let marked = marks.filter_map(|mark| self.timeline.request_for_mark(summary, *mark));
        let next = if forward {
            marked.filter(|id| id.0 > after).min()
        } else {
            marked.filter(|id| id.0 < before).max()
        };
        player.playback.is_playing = false;
        let Some(id) = next else {
            player.status = Some(tr!("time.nowhere").to_owned());
            return;
        };
        select_request(id, player);
        // The status tells a screen reader which request it is. Moving the focus lets Tab continue in the explanation.
        player.status = player
            .scene()
            .describe_request(id, player.scene().end().time);
        player.emit(Effect::Focus(".why"));
    }

    /// Moves the playhead to pixel column `x`. The initial press (`is_down`) snaps to a nearby event marker.
    fn seek_to_pointer(&mut self, x: u32, is_down: bool, player: &mut Player) {
        if is_down && self.pressed_request.is_some() {
            return;
        }
        self.pressed_request = None;
        let (window, width) = (self.window(player), self.viewport.width);
        let scene = player.scene_mut();
        let target = if is_down {
            seek_target(scene.summary(), window, width, x)
        } else {
            Err(window.time_at(x, width))
        };
        match target {
            Ok(position) => scene.seek_position(position),
            Err(time) => scene.seek(time),
        }
        player.status = None;
    }

    /// Forks a new branch if the playhead is still where the last undo left it, so that the undone action isn't
    /// replayed.
    fn fork_if_just_undone(&mut self, player: &mut Player) {
        let undone = self.playhead_after_undo.take();
        if undone == Some(player.session.position()) && !player.session.is_live() {
            let before = player.session.current_branch();
            player.session.fork();
            player.report_new_branch(before);
        }
    }

    fn step_to(&mut self, filter: Option<StepFilter>, forward: bool, player: &mut Player) {
        player.playback.is_playing = false;
        if forward {
            self.fork_if_just_undone(player);
        }
        let by_status_line =
            filter.is_none() && player.incident.is_none() && suits_sentence_steps(&player.session);
        let found = if by_status_line {
            player.step_status_line(forward)
        } else {
            player
                .scene_mut()
                .step(filter.unwrap_or(StepFilter::Message), forward)
        };
        // The status line reports that no sentence follows.
        let is_reported = by_status_line && forward;
        player.status = (!found && !is_reported).then(|| tr!("time.nowhere").to_owned());
    }

    fn undo(&mut self, player: &mut Player) {
        player.status = Some(match player.scene_mut().undo() {
            Some(action) => {
                player.playback.is_playing = false;
                self.playhead_after_undo = Some(player.scene().position());
                tr!("time.undone", what = action)
            }
            None => tr!("time.nothing-to-undo").to_owned(),
        });
    }

    fn redo(&mut self, player: &mut Player) {
        self.playhead_after_undo = None;
        player.status = Some(match player.scene_mut().redo() {
            Some(action) => tr!("time.redone", what = action),
            None => tr!("time.nothing-to-redo").to_owned(),
        });
    }
}

/// Opens the panel that explains a request's outcome. The panel covers only events before the playhead, so this first
/// seeks forward to the response, or to the end of the run if the request got no response.
fn select_request(id: OperationId, player: &mut Player) {
    let request = player.session.summary().request(id);
    let returned = request.and_then(|request| request.returned);
    let end = returned.unwrap_or(player.session.end().time);
    if end > player.session.now() {
        player.seek_time(end);
    }
    player.status = None;
    player.emit(Navigation::Explain(Some(Topic::Operation(id))));
}
