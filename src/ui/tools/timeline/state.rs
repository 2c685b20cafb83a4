//! The state of the timeline, and what it does to the run. Uses no browser API.

use super::message::Message;
use super::plan::Plan;
use crate::cluster::OperationId;
use crate::sim::SimTime;
use crate::timeline::{BranchId, Position, StepFilter};
use crate::ui::elements::Lens;
use crate::ui::elements::chart::Gesture;
use crate::ui::pace::Shared;
use crate::ui::run::{Chunk, Effect, Navigation, Permission, Run, Speed, Tool, ViewId};
use crate::view::inspector::why::Topic;
use crate::view::stage::geometry::Point;
use crate::view::timeline::{self, RequestMark, TimelineView, Window, seek_target};
use crate::words::tr;

/// As near as this to the pointer counts as under it, in pixels.
const REACH: u32 = 5;
/// How often a picture is made again that changes with time alone, in microseconds of a run that plays.
const TENTH_US: u64 = 100_000;

#[derive(Default)]
pub struct State {
    pub picture: Shared<TimelineView>,
    /// The marks of attempts that were retried.
    pub retried: Shared<Vec<RequestMark>>,
    /// The position of the tooltip in pixels, and its text.
    pub tip: Option<(u32, String)>,
    /// The height of the lanes and the marks above them, in pixels.
    pub height: u32,
    /// The request whose mark is under the pointer.
    pub pointed: Option<OperationId>,
    /// The mark of the request that the inspector tells of.
    pub selected: Option<RequestMark>,
    /// How long nobody could write, as a sentence.
    pub outages: Option<String>,
    /// The playhead in words, while the run is paused.
    pub playhead: String,
    /// What the step buttons step to.
    pub step_by: StepFilter,
    /// The visible part of the run.
    pub lens: Lens,
    /// Where the last undo led. If somebody continues from there, a new branch begins.
    undone: Option<Position>,
    /// The last position of the playhead. When it moves, it has to stay visible.
    playhead_at: Position,
    /// The last place of the pointer.
    pointer: Point,
    /// The request on whose mark a finger has come down, until it moves.
    pressed: Option<OperationId>,
    drawn: Option<PictureInputs>,
}

/// Everything that the picture depends on.
#[derive(Clone, Copy, PartialEq)]
struct PictureInputs {
    branch: BranchId,
    /// The number of changes to the branch's outline.
    changes: u64,
    /// The session's edits, which include renamed and deleted branches.
    edits: u64,
    /// The end of the branch, rounded, while something in the picture grows with time.
    end: Option<u64>,
    window: Window,
    width: u32,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Core;

    fn update(&mut self, message: Message, run: &mut Run) {
        if message.needs_time() && !run.permits(Permission::Time) {
            return;
        }
        match message {
            Message::Play => {
                // The words of a selected mark would hide how long nobody could write, and so would a long message.
                let hides = self.selected.is_some()
                    || run
                        .status
                        .as_ref()
                        .is_some_and(|status| status.contains(". "));
                if run.incident.is_some() || hides && !run.playback.playing {
                    run.status = None;
                }
                self.leave_undone(run);
                run.toggle();
            }
            Message::Speed(step) => run.playback.set_speed(Speed::at(step)),
            Message::Automatic => run.playback.set_automatic(),
            Message::Slower => run.playback.set_speed(run.playback.speed.slower()),
            Message::Faster => run.playback.set_speed(run.playback.speed.faster()),
            Message::Step(landmark, forward) => self.step_to(landmark, forward, run),
            Message::StepChosen(forward) => self.step_to(self.step_by, forward, run),
            Message::StepBy(landmark) => self.step_by = landmark,
            Message::Request(forward) => self.select_next(forward, run),
            Message::Start => {
                run.go(Position::START);
                run.status = None;
            }
            Message::Live => {
                let end = run.scene().end();
                run.scene_mut().seek_position(end);
                run.status = None;
            }
            Message::Page(forward) => {
                let (by, now) = (self.window(run).span_us / 10, run.scene().position().time);
                let there = match forward {
                    true => now.after(by),
                    false => SimTime(now.0.saturating_sub(by)),
                };
                run.scene_mut().seek(there);
                run.status = None;
            }
            // Nobody has done anything in an incident.
            Message::Undo | Message::Redo if run.incident.is_some() => {}
            Message::Undo => self.undo(run),
            Message::Redo => self.redo(run),
            Message::Gesture(gesture) => {
                self.press(gesture, run);
                if let Some(x) = self.lens.gesture(gesture, run.scene().whole()) {
                    self.follow_finger(x, matches!(gesture, Gesture::Down(..)), run);
                }
            }
            Message::Zoom(notches) => {
                let scene = run.scene();
                self.lens
                    .zoom(notches, scene.position().time, scene.whole());
            }
            Message::Switch(id) => run.switch_branch(id),
        }
        run.playback.held = self.lens.holds_playhead();
    }

    fn refresh(&mut self, run: &Run) {
        let (scene, whole) = (run.scene(), run.scene().whole());
        let position = scene.position();
        if position != self.playhead_at {
            self.playhead_at = position;
            let zoom = self.lens.zoom;
            self.lens.zoom = zoom.map(|window| window.showing(position.time, whole));
        }
        let (window, width) = (self.window(run), self.lens.width);
        let end = scene.end().time;
        // In a pause, people compare the band with the header.
        let every_us = if run.playback.playing { TENTH_US } else { 1 };
        let inputs = PictureInputs {
            branch: run.session.current_branch(),
            changes: scene.outline().change_count(),
            edits: run.session.edits(),
            end: timeline::changes_with_time(scene.outline(), end).then_some(end.0 / every_us),
            window,
            width,
        };
        if self.drawn != Some(inputs) {
            self.drawn = Some(inputs);
            let picture = scene.timeline(window, width);
            self.retried.refresh(picture.retried_marks(scene.outline()));
            // Much of what happens is not seen here.
            if *self.picture != picture {
                self.picture = Shared::new(picture);
            }
        }
        self.playhead = match run.playback.playing {
            true => String::new(),
            false => scene.playhead_words(),
        };
        // Logs tell only when there was no leader.
        let is_run = run.incident.is_none();
        let summary = is_run.then(|| timeline::outage_summary(scene.outline(), end));
        self.outages = summary.flatten();
        self.selected = match run.question.filter(|_| run.views.contains(&ViewId::Why)) {
            Some(Topic::Operation(id)) => self.picture.mark_of(scene.outline(), id, end),
            _ => None,
        };
        self.pointed = self.lens.hover.and_then(|x| self.request_at(x, run));
        let request = self.pointed.and_then(|id| scene.request_words(id, end));
        let under = |x| {
            (
                x,
                request.unwrap_or_else(|| scene.under_words(&self.picture, x)),
            )
        };
        self.tip = self.lens.hover.map(under);
    }

    fn reset(&mut self) {
        *self = State {
            step_by: self.step_by,
            height: self.height,
            lens: self.lens.for_another(),
            ..State::default()
        };
    }

    fn forget_words(&mut self) {
        self.drawn = None;
    }
}

impl State {
    /// The visible part of the run.
    pub fn window(&self, run: &Run) -> Window {
        self.lens.zoom.unwrap_or_else(|| run.scene().whole())
    }

    /// The request whose mark is near this pixel and the pointer.
    fn request_at(&self, x: u32, run: &Run) -> Option<OperationId> {
        let plan = Plan::of(self.height, &self.picture);
        let (height, reach) = plan.height(self.pointer.y, REACH)?;
        let mark = self.picture.request_near(x, height, (REACH, reach))?;
        self.picture.request_of(run.scene().outline(), mark)
    }

    /// A click on a mark selects its request. Whoever drags from there moves the playhead.
    fn press(&mut self, gesture: Gesture, run: &mut Run) {
        match gesture {
            Gesture::Size(_, height) => self.height = height as u32,
            Gesture::Down(_, at) => {
                self.pointer = at;
                let is_second = self.lens.holds_playhead();
                let x = at.x.max(0.0) as u32;
                self.pressed = self.request_at(x, run).filter(|_| !is_second);
            }
            Gesture::Move(_, at) => self.pointer = at,
            Gesture::Up(..) => {
                if let Some(id) = self.pressed.take() {
                    select(id, run);
                }
            }
            Gesture::Cancel(_) => self.pressed = None,
            _ => {}
        }
    }

    /// Selects the mark after the selected one, or before it. Without one, it begins at the playhead.
    fn select_next(&self, forward: bool, run: &mut Run) {
        let chronicle = run.scene().outline();
        // Requests are numbered from 1, in the order in which they were sent.
        let sent = chronicle.count_requests_before(run.scene().position().time) as u64;
        let (before, after) = match (run.question, self.selected) {
            (Some(Topic::Operation(id)), Some(_)) => (id.0, id.0),
            _ => (sent + 1, sent),
        };
        let marks = self.picture.requests.iter();
        let marked = marks.filter_map(|mark| self.picture.request_of(chronicle, *mark));
        let next = match forward {
            true => marked.filter(|id| id.0 > after).min(),
            false => marked.filter(|id| id.0 < before).max(),
        };
        run.playback.playing = false;
        let Some(id) = next else {
            run.status = Some(tr!("time.nowhere").to_owned());
            return;
        };
        select(id, run);
        // A screen reader says which one it is, and Tab goes on in its answer.
        run.status = run.scene().request_words(id, run.scene().end().time);
        run.ask(Effect::Focus(".why"));
    }

    /// Moves the playhead to a pixel. A finger that has just come down there means what happened near it.
    fn follow_finger(&mut self, x: u32, is_down: bool, run: &mut Run) {
        if is_down && self.pressed.is_some() {
            return;
        }
        self.pressed = None;
        let (window, width) = (self.window(run), self.lens.width);
        let scene = run.scene_mut();
        let place = match is_down {
            true => seek_target(scene.outline(), window, width, x),
            false => Err(window.time_at(x, width)),
        };
        match place {
            Ok(position) => scene.seek_position(position),
            Err(time) => scene.seek(time),
        }
        run.status = None;
    }

    /// Begins a new branch if the playhead is where an undo led, so that the undone action does not happen again.
    fn leave_undone(&mut self, run: &mut Run) {
        let undone = self.undone.take();
        if undone == Some(run.session.position()) && !run.session.is_live() {
            let before = run.session.current_branch();
            run.session.fork();
            run.report_branch(before);
        }
    }

    fn step_to(&mut self, landmark: StepFilter, forward: bool, run: &mut Run) {
        run.playback.playing = false;
        if forward {
            self.leave_undone(run);
        }
        let found = run.scene_mut().step(landmark, forward);
        run.status = (!found).then(|| tr!("time.nowhere").to_owned());
    }

    fn undo(&mut self, run: &mut Run) {
        run.status = Some(match run.scene_mut().undo() {
            Some(what) => {
                run.playback.playing = false;
                self.undone = Some(run.scene().position());
                tr!("time.undone", what = what)
            }
            None => tr!("time.nothing-to-undo").to_owned(),
        });
    }

    fn redo(&mut self, run: &mut Run) {
        self.undone = None;
        run.status = Some(match run.scene_mut().redo() {
            Some(what) => tr!("time.redone", what = what),
            None => tr!("time.nothing-to-redo").to_owned(),
        });
    }
}

/// Asks what has become of a request. Answers tell of the past, so the playhead goes to its end if that lies ahead.
fn select(id: OperationId, run: &mut Run) {
    let request = run.session.summary().request(id);
    let returned = request.and_then(|request| request.returned);
    let end = returned.unwrap_or(run.session.end().time);
    if end > run.session.now() {
        run.go_to(end);
    }
    run.status = None;
    run.ask(Navigation::Why(Some(Topic::Operation(id))));
}
