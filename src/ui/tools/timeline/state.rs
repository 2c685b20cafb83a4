//! The state of the timeline, and what it does to the run. Uses no browser API.

use super::layout::VerticalLayout;
use super::message::Message;
use crate::cluster::OperationId;
use crate::sim::SimTime;
use crate::timeline::{BranchId, Position, StepFilter};
use crate::ui::components::Viewport;
use crate::ui::components::chart::Gesture;
use crate::ui::player::{Chunk, Effect, Navigation, Permission, Player, Speed, Tool, ViewId};
use crate::ui::scheduler::Shared;
use crate::view::inspector::why::Topic;
use crate::view::stage::geometry::Point;
use crate::view::timeline::{self, RequestMark, TimelineView, Window, seek_target};
use crate::words::tr;

/// As near as this to the pointer counts as under it, in pixels.
const HIT_RADIUS_PX: u32 = 5;
/// How often a picture is made again that changes with time alone, in microseconds of a run that plays.
const REDRAW_INTERVAL_US: u64 = 100_000;

#[derive(Default)]
pub struct State {
    pub timeline: Shared<TimelineView>,
    /// The marks of attempts that were retried.
    pub retried: Shared<Vec<RequestMark>>,
    /// The position of the tooltip in pixels, and its text.
    pub tooltip: Option<(u32, String)>,
    /// The height of the lanes and the marks above them, in pixels.
    pub height: u32,
    /// The request whose mark is under the pointer.
    pub hovered_request: Option<OperationId>,
    /// The mark of the request that the inspector tells of.
    pub selected_mark: Option<RequestMark>,
    /// How long nobody could write, as a sentence.
    pub outage_summary: Option<String>,
    /// The playhead in words, while the run is paused.
    pub playhead_text: String,
    /// What the step buttons step to.
    pub step_filter: StepFilter,
    /// The visible part of the run.
    pub viewport: Viewport,
    /// Where the last undo led. If somebody continues from there, a new branch begins.
    undo_position: Option<Position>,
    /// The last position of the playhead. When it moves, it has to stay visible.
    last_playhead: Position,
    /// The last place of the pointer.
    pointer: Point,
    /// The request on whose mark a finger has come down, until it moves.
    pressed_request: Option<OperationId>,
    cache_key: Option<CacheKey>,
}

/// Everything that the picture depends on.
#[derive(Clone, Copy, PartialEq)]
struct CacheKey {
    branch: BranchId,
    /// The number of changes to the branch's outline.
    change_count: u64,
    /// The session's edits, which include renamed and deleted branches.
    edit_count: u64,
    /// The end of the branch, rounded, while something in the picture grows with time.
    end: Option<u64>,
    window: Window,
    width: u32,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Core;

    fn update(&mut self, message: Message, player: &mut Player) {
        if message.needs_time_permission() && !player.permits(Permission::ControlPlayback) {
            return;
        }
        match message {
            Message::TogglePlay => {
                // The words of a selected mark would hide how long nobody could write, and so would a long message.
                let hides = self.selected_mark.is_some()
                    || player
                        .status
                        .as_ref()
                        .is_some_and(|status| status.contains(". "));
                if player.incident.is_some() || hides && !player.playback.is_playing {
                    player.status = None;
                }
                self.fork_after_undo(player);
                player.toggle_playback();
            }
            Message::SetSpeed(step) => player.playback.set_speed(Speed::from_step(step)),
            Message::SetAutoSpeed => player.playback.enable_auto_speed(),
            Message::Slower => player.playback.set_speed(player.playback.speed.slower()),
            Message::Faster => player.playback.set_speed(player.playback.speed.faster()),
            Message::Step(filter, forward) => self.step_to(filter, forward, player),
            Message::StepWithCurrentFilter(forward) => {
                self.step_to(self.step_filter, forward, player)
            }
            Message::SetStepFilter(filter) => self.step_filter = filter,
            Message::SelectAdjacentRequest(forward) => {
                self.select_adjacent_request(forward, player)
            }
            Message::SeekToStart => {
                player.seek(Position::START);
                player.status = None;
            }
            Message::SeekToEnd => {
                let end = player.scene().end();
                player.scene_mut().seek_position(end);
                player.status = None;
            }
            Message::SeekByPage(forward) => {
                let (by, now) = (
                    self.window(player).span_us / 10,
                    player.scene().position().time,
                );
                let target = if forward {
                    now.after(by)
                } else {
                    SimTime(now.0.saturating_sub(by))
                };
                player.scene_mut().seek(target);
                player.status = None;
            }
            // Nobody has done anything in an incident.
            Message::Undo | Message::Redo if player.incident.is_some() => {}
            Message::Undo => self.undo(player),
            Message::Redo => self.redo(player),
            Message::Gesture(gesture) => {
                self.track_pointer(gesture, player);
                if let Some(x) = self
                    .viewport
                    .handle_gesture(gesture, player.scene().whole())
                {
                    self.seek_to_pointer(x, matches!(gesture, Gesture::PointerDown(..)), player);
                }
            }
            Message::Zoom(notches) => {
                let scene = player.scene();
                self.viewport
                    .zoom_by(notches, scene.position().time, scene.whole());
            }
            Message::SwitchBranch(id) => player.switch_branch(id),
        }
        player.playback.is_scrubbing = self.viewport.is_scrubbing();
    }

    fn refresh(&mut self, player: &Player) {
        let (scene, full) = (player.scene(), player.scene().whole());
        let position = scene.position();
        if position != self.last_playhead {
            self.last_playhead = position;
            let zoom = self.viewport.zoom_window;
            self.viewport.zoom_window = zoom.map(|window| window.showing(position.time, full));
        }
        let (window, width) = (self.window(player), self.viewport.width);
        let end = scene.end().time;
        // In a pause, people compare the band with the header.
        let every_us = if player.playback.is_playing {
            REDRAW_INTERVAL_US
        } else {
            1
        };
        let inputs = CacheKey {
            branch: player.session.current_branch(),
            change_count: scene.outline().change_count(),
            edit_count: player.session.edits(),
            end: timeline::changes_with_time(scene.outline(), end).then_some(end.0 / every_us),
            window,
            width,
        };
        if self.cache_key != Some(inputs) {
            self.cache_key = Some(inputs);
            let timeline = scene.timeline(window, width);
            self.retried
                .set_if_changed(timeline.retried_marks(scene.outline()));
            // Much of what happens is not seen here.
            if *self.timeline != timeline {
                self.timeline = Shared::new(timeline);
            }
        }
        self.playhead_text = if player.playback.is_playing {
            String::new()
        } else {
            scene.playhead_words()
        };
        // Logs tell only when there was no leader.
        let is_run = player.incident.is_none();
        let summary = is_run.then(|| timeline::outage_summary(scene.outline(), end));
        self.outage_summary = summary.flatten();
        self.selected_mark = match player
            .why_topic
            .filter(|_| player.open_views.contains(&ViewId::Why))
        {
            Some(Topic::Operation(id)) => self.timeline.mark_of(scene.outline(), id, end),
            _ => None,
        };
        self.hovered_request = self
            .viewport
            .hover_x
            .and_then(|x| self.request_at(x, player));
        let request = self
            .hovered_request
            .and_then(|id| scene.request_words(id, end));
        let tooltip = |x| {
            (
                x,
                request.unwrap_or_else(|| scene.under_words(&self.timeline, x)),
            )
        };
        self.tooltip = self.viewport.hover_x.map(tooltip);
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
    /// The visible part of the run.
    pub fn window(&self, player: &Player) -> Window {
        self.viewport
            .zoom_window
            .unwrap_or_else(|| player.scene().whole())
    }

    /// The request whose mark is near this pixel and the pointer.
    fn request_at(&self, x: u32, player: &Player) -> Option<OperationId> {
        let layout = VerticalLayout::new(self.height, &self.timeline);
        let (height, reach) = layout.y_to_latency(self.pointer.y, HIT_RADIUS_PX)?;
        let mark = self
            .timeline
            .request_near(x, height, (HIT_RADIUS_PX, reach))?;
        self.timeline.request_of(player.scene().outline(), mark)
    }

    /// A click on a mark selects its request. Whoever drags from there moves the playhead.
    fn track_pointer(&mut self, gesture: Gesture, player: &mut Player) {
        match gesture {
            Gesture::Resize(_, height) => self.height = height as u32,
            Gesture::PointerDown(_, at) => {
                self.pointer = at;
                let is_second = self.viewport.is_scrubbing();
                let x = at.x.max(0.0) as u32;
                self.pressed_request = self.request_at(x, player).filter(|_| !is_second);
            }
            Gesture::PointerMove(_, at) => self.pointer = at,
            Gesture::PointerUp(..) => {
                if let Some(id) = self.pressed_request.take() {
                    select_request(id, player);
                }
            }
            Gesture::PointerCancel(_) => self.pressed_request = None,
            _ => {}
        }
    }

    /// Selects the mark after the selected one, or before it. Without one, it begins at the playhead.
    fn select_adjacent_request(&self, forward: bool, player: &mut Player) {
        let summary = player.scene().outline();
        // Requests are numbered from 1, in the order in which they were sent.
        let sent = summary.count_requests_before(player.scene().position().time) as u64;
        let (before, after) = match (player.why_topic, self.selected_mark) {
            (Some(Topic::Operation(id)), Some(_)) => (id.0, id.0),
            _ => (sent + 1, sent),
        };
        let marks = self.timeline.requests.iter();
        let marked = marks.filter_map(|mark| self.timeline.request_of(summary, *mark));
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
        // A screen reader says which one it is, and Tab goes on in its answer.
        player.status = player.scene().request_words(id, player.scene().end().time);
        player.emit(Effect::Focus(".why"));
    }

    /// Moves the playhead to a pixel. A finger that has just come down there means what happened near it.
    fn seek_to_pointer(&mut self, x: u32, is_down: bool, player: &mut Player) {
        if is_down && self.pressed_request.is_some() {
            return;
        }
        self.pressed_request = None;
        let (window, width) = (self.window(player), self.viewport.width);
        let scene = player.scene_mut();
        let target = if is_down {
            seek_target(scene.outline(), window, width, x)
        } else {
            Err(window.time_at(x, width))
        };
        match target {
            Ok(position) => scene.seek_position(position),
            Err(time) => scene.seek(time),
        }
        player.status = None;
    }

    /// Begins a new branch if the playhead is where an undo led, so that the undone action does not happen again.
    fn fork_after_undo(&mut self, player: &mut Player) {
        let undone = self.undo_position.take();
        if undone == Some(player.session.position()) && !player.session.is_live() {
            let before = player.session.current_branch();
            player.session.fork();
            player.report_new_branch(before);
        }
    }

    fn step_to(&mut self, filter: StepFilter, forward: bool, player: &mut Player) {
        player.playback.is_playing = false;
        if forward {
            self.fork_after_undo(player);
        }
        let found = player.scene_mut().step(filter, forward);
        player.status = (!found).then(|| tr!("time.nowhere").to_owned());
    }

    fn undo(&mut self, player: &mut Player) {
        player.status = Some(match player.scene_mut().undo() {
            Some(action) => {
                player.playback.is_playing = false;
                self.undo_position = Some(player.scene().position());
                tr!("time.undone", what = action)
            }
            None => tr!("time.nothing-to-undo").to_owned(),
        });
    }

    fn redo(&mut self, player: &mut Player) {
        self.undo_position = None;
        player.status = Some(match player.scene_mut().redo() {
            Some(action) => tr!("time.redone", what = action),
            None => tr!("time.nothing-to-redo").to_owned(),
        });
    }
}

/// Asks what has become of a request. Answers tell of the past, so the playhead goes to its end if that lies ahead.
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
