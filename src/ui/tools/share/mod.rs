//! The share tool, which shares and opens simulation runs as links and files, and shares the open lesson.
//!
//! Opening a run replays it, in slices to keep the UI responsive. The current run stays until the replay is complete,
//! so cancelling loses nothing. The replaced run is saved as the "previous run", which the user can restore. The run
//! saved on the user's last visit also becomes the previous run, once a newer run takes its place in browser storage.

mod dialogs;
mod panel;
#[cfg(test)]
mod tests;

use crate::timeline::{
    FILE_ENDING, MAX_TEXT, OpenError, Replay, ReplayProgress, Replayer, Saved, Session,
};
use crate::ui::browser::read_text_file;
use crate::ui::player::{Chunk, Effect, Navigation, Player, Tool, ViewId, dispatcher};
use crate::view::Wording;
use crate::view::embed::{EmbedContent, ShareableLesson};
use crate::words::tr;
pub use dialogs::view_dialogs;
pub use panel::{view_panel, view_panel_toggle};
use std::rc::Rc;
use web_sys::File;

/// The number of simulation steps replayed immediately when a run is opened. Most runs are shorter.
const INITIAL_REPLAY_STEPS: u64 = 3_000;

#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// Creates a new link and copies it to the clipboard.
    CopyLink,
    /// Shares the current simulation run (`true`) or the open lesson (`false`).
    SetPreferRun(bool),
    /// Reports whether the link was copied to the clipboard.
    LinkCopied(bool),
    /// Downloads the shared run or lesson as a file.
    SaveFile,
    /// Opens the simulation run encoded in this text, which is a link or the contents of a file.
    OpenRun(String),
    /// Delivers the text of a chosen or dropped file, or the read error.
    FileRead(Result<String, String>),
    /// Continues to replay the saved run that is being opened, by roughly the given number of simulation steps.
    ContinueOpening(u64),
    /// Stops opening a run and keeps the current one.
    CancelOpening,
    /// Closes the error dialog.
    DismissError,
    /// Downloads the stored run that could not be opened, so that it isn't lost.
    SaveFailedRun,
    /// Reopens the run saved on the user's last visit (`last_visit_run`) if there is one, and otherwise `previous_run`.
    RestorePrevious,
}

/// The origin of a simulation run that is being opened.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RunSource {
    LinkOrFile,
    /// The run stored at the user's last visit, [`State::last_visit_run`].
    LastVisit,
    /// The run that the current one replaced, [`State::previous_run`].
    PreviousRun,
}

#[derive(Default)]
pub struct State {
    /// The simulation run or lesson that the share link opens, or the error from creating the link.
    link_target: Option<Result<EmbedContent, String>>,
    /// The query parameters of the share link.
    link_parameters: Vec<(&'static str, String)>,
    /// Whether copying the link to the clipboard succeeded, or `None` before the attempt.
    copy_succeeded: Option<bool>,
    lesson: Option<ShareableLesson>,
    /// Whether to share the simulation run even if a lesson is open.
    prefers_run: bool,
    /// The message in the error dialog, if it is open.
    error: Option<String>,
    /// The text of a run from browser storage that could not be opened.
    failed_run: Option<Rc<str>>,
    /// The encoded simulation run that the current one replaced.
    previous_run: Option<Rc<str>>,
    /// The encoded simulation run from the user's last visit, which the user can resume. Cleared once the user opens a
    /// run or makes a change to the current one.
    last_visit_run: Option<Rc<str>>,
    /// Whether the app is switching to the run from the user's last visit. If so, the outgoing run isn't saved.
    is_resuming: bool,
    pending_replay: Option<(Box<Replayer>, RunSource)>,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Core;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::CopyLink => self.make_link(player),
            Message::SetPreferRun(shares_run) => {
                self.prefers_run = shares_run;
                self.make_link(player);
            }
            Message::LinkCopied(copied) => self.copy_succeeded = Some(copied),
            Message::SaveFile => match self.lesson_to_share() {
                Some(lesson) => {
                    for (name, text) in lesson.files.iter().cloned() {
                        player.emit(Effect::Download(name, text));
                    }
                }
                None => {
                    let saved = player.session.save();
                    if let Err(error) = saved.check() {
                        self.set_error(error.wording());
                    }
                    player.emit(download_run_effect("run", saved.to_file()));
                }
            },
            Message::OpenRun(text) | Message::FileRead(Ok(text)) => {
                (self.error, self.failed_run) = (None, None);
                self.open_run(Saved::from_text(&text), RunSource::LinkOrFile, player);
            }
            Message::FileRead(Err(error)) => self.set_error(error),
            Message::ContinueOpening(steps) => self.continue_opening(steps, player),
            Message::CancelOpening => {
                self.pending_replay = None;
                player.status = Some(if self.last_visit_run.is_some() {
                    tr!("recording.cancelled-kept").to_owned()
                } else {
                    tr!("recording.cancelled").to_owned()
                });
            }
            Message::DismissError => {
                self.error = None;
                if self.failed_run.take().is_some() {
                    // Don't retry the broken run on every visit.
                    self.demote_last_visit_run();
                }
            }
            Message::SaveFailedRun => {
                if let Some(text) = &self.failed_run {
                    player.emit(download_run_effect("kept", text.to_string()));
                }
            }
            Message::RestorePrevious => {
                player.emit(Navigation::CloseView(ViewId::Share));
                let (text, source) = match &self.last_visit_run {
                    Some(text) => (Some(text.clone()), RunSource::LastVisit),
                    None => (self.previous_run.clone(), RunSource::PreviousRun),
                };
                if let Some(text) = text {
                    self.open_run(Saved::from_text(&text), source, player);
                }
            }
        }
    }

    /// Moves `last_visit_run` to `previous_run` once the user has started to work in a new simulation run.
    fn refresh(&mut self, player: &Player) {
        if !player.is_unedited_first_run() {
            self.demote_last_visit_run();
        }
    }

    fn reset(&mut self) {
        *self = State {
            error: self.error.take(),
            failed_run: self.failed_run.take(),
            previous_run: self.previous_run.take(),
            ..State::default()
        };
    }
}

impl State {
    fn can_restore_previous(&self) -> bool {
        self.previous_run.is_some() || self.last_visit_run.is_some()
    }

    /// Returns the replay progress of the run that is being opened, if any. While it is `Some`, the caller must send
    /// [`Message::ContinueOpening`] on each animation frame.
    pub fn replay_progress(&self) -> Option<ReplayProgress> {
        let (replayer, _) = self.pending_replay.as_ref()?;
        Some(replayer.progress())
    }

    /// Returns whether a run from browser storage failed to open and can be saved as a file.
    pub fn has_failed_run(&self) -> bool {
        self.failed_run.is_some()
    }

    /// Returns whether the run from the last visit is still waiting to be resumed, and so must not be overwritten in
    /// storage.
    pub fn has_last_visit_run(&self) -> bool {
        self.last_visit_run.is_some()
    }

    /// Remembers the simulation run from the user's last visit, so that it can be resumed later. `text` is the run as
    /// read from browser storage, and `saved` is the result of parsing `text`.
    pub fn set_last_visit_run(&mut self, text: String, saved: &Result<Saved, OpenError>) {
        let text = saved.as_ref().map_or(text, Saved::to_base64url);
        self.last_visit_run = Some(text.into());
    }

    /// Opens the run from the last visit. `text` is the stored text, and `saved` the result of parsing it.
    pub fn restore_last_visit(
        &mut self,
        text: String,
        saved: Result<Saved, OpenError>,
        player: &mut Player,
    ) {
        self.set_last_visit_run(text, &saved);
        self.open_run(saved, RunSource::LastVisit, player);
    }

    /// Returns the encoded run that the current one replaced, for saving to browser storage.
    pub fn previous_run(&self) -> Option<&Rc<str>> {
        self.previous_run.as_ref()
    }

    /// Sets the previous run, which the user can restore, from its text in browser storage.
    pub fn set_previous_run(&mut self, text: String) {
        self.previous_run = Some(text.into());
    }

    /// Moves `last_visit_run`, if set, to `previous_run`, overwriting the run there.
    fn demote_last_visit_run(&mut self) {
        self.previous_run = self.last_visit_run.take().or(self.previous_run.take());
    }

    /// Returns the message in the error dialog, until the user dismisses it.
    pub fn error(&self) -> Option<&str> {
        self.error.as_deref()
    }

    /// Opens the error dialog with this message.
    pub fn set_error(&mut self, error: String) {
        self.error = Some(error);
    }

    /// Creates the share link when the panel opens. The link points to `lesson`, unless that is `None` or the student
    /// has left the lesson's script (`is_exploring`). In those cases it points to the simulation run.
    pub fn on_panel_open(
        &mut self,
        player: &Player,
        lesson: Option<ShareableLesson>,
        is_exploring: bool,
    ) {
        (self.lesson, self.prefers_run) = (lesson, is_exploring);
        self.make_link(player);
    }

    /// Returns whether the simulation run is shared even if a lesson is open.
    pub fn prefers_run(&self) -> bool {
        self.prefers_run
    }

    /// Returns the open lesson, unless the user has chosen to share the simulation run instead.
    fn lesson_to_share(&self) -> Option<&ShareableLesson> {
        self.lesson.as_ref().filter(|_| !self.prefers_run)
    }

    fn make_link(&mut self, player: &Player) {
        self.copy_succeeded = None;
        self.link_parameters.clear();
        if player.is_playground {
            self.link_parameters.push(("playground", "home".to_owned()));
            if !player.playback.appears_playing() {
                self.link_parameters.push(("play", "no".to_owned()));
            }
        }
        if self.lesson_to_share().is_none() {
            self.link_parameters.extend(player.view_parameter());
        }
        self.link_target = Some(match self.lesson_to_share() {
            Some(lesson) => lesson.content_at_step(1),
            None => player.share_fragment().map(EmbedContent::Run),
        });
    }

    /// Saves the run that is being replaced in `previous_run`, so that the user can restore it. If the user did nothing
    /// in the outgoing run (`is_untouched`), it is saved only if `previous_run` is empty.
    pub fn store_outgoing_run(&mut self, outgoing: &Session, is_untouched: bool) {
        self.demote_last_visit_run();
        let is_resuming = std::mem::take(&mut self.is_resuming);
        if !is_resuming && (!is_untouched || self.previous_run.is_none()) {
            self.previous_run = Some(outgoing.save().to_base64url().into());
        }
    }

    /// Starts replaying a saved run, or shows the error if it could not be parsed.
    fn open_run(
        &mut self,
        saved: Result<Saved, OpenError>,
        source: RunSource,
        player: &mut Player,
    ) {
        let saved = saved.map_err(|error| error.wording());
        match saved.and_then(|saved| Replayer::new(saved).map_err(|error| error.wording())) {
            Ok(replayer) => {
                self.pending_replay = Some((Box::new(replayer), source));
                self.continue_opening(INITIAL_REPLAY_STEPS, player)
            }
            Err(error) => self.fail_opening(error, source, player),
        }
    }

    /// Replays about `steps` more steps of the run that is being opened, and switches to it when the replay is
    /// complete.
    fn continue_opening(&mut self, steps: u64, player: &mut Player) {
        let Some((replayer, source)) = self.pending_replay.take() else {
            return;
        };
        match replayer.advance(steps) {
            Ok(Replay::Running(replayer)) => self.pending_replay = Some((replayer, source)),
            Ok(Replay::Done(session)) => self.finish_opening(session, source, player),
            Err(error) => self.fail_opening(error.wording(), source, player),
        }
    }

    fn finish_opening(&mut self, session: Box<Session>, source: RunSource, player: &mut Player) {
        match source {
            RunSource::LinkOrFile => {}
            RunSource::LastVisit => {
                (self.last_visit_run, self.is_resuming) = (None, true);
                return player.emit(Effect::ResumeSession(session));
            }
            // The current run and the previous run swap places.
            RunSource::PreviousRun => self.previous_run = None,
        }
        let time = session.end().time;
        player.status = Some(tr!("recording.opened", time = time));
        player.emit(Effect::ReplaceSession(session, false));
    }

    fn fail_opening(&mut self, error: String, source: RunSource, player: &mut Player) {
        self.error = Some(match source {
            RunSource::LinkOrFile => error,
            _ => tr!("recording.kept-error", error = error),
        });
        self.failed_run = match source {
            RunSource::LinkOrFile => None,
            RunSource::LastVisit => self.last_visit_run.clone(),
            RunSource::PreviousRun => self.previous_run.clone(),
        };
        // If a link or file fails to open, fall back to the run from the last visit.
        if source == RunSource::LinkOrFile
            && let Some(text) = self.last_visit_run.clone()
        {
            self.open_run(Saved::from_text(&text), RunSource::LastVisit, player);
        }
    }
}

fn download_run_effect(name: &str, text: String) -> Effect {
    Effect::Download(format!("{name}{FILE_ENDING}"), text)
}

/// Reads the first of the chosen or dropped files and dispatches `Message::FileRead`.
pub fn read_first_file(files: &[File]) {
    if let Some(file) = files.first() {
        let on_load = dispatcher().reform(Message::FileRead);
        read_text_file(file, MAX_TEXT, &OpenError::TooLong.wording(), on_load);
    }
}
