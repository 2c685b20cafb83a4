//! The share tool: the *Share* dialog, and its tabs that share and open runs and lessons as links and files. The other
//! tabs are the tools `image_export`, `code_block` and `embed`.
//!
//! Opening a run replays it, in slices to keep the UI responsive. The current run stays until the replay is complete,
//! so cancelling loses nothing.

mod alerts;
mod dialog;
mod file_tab;
mod link_tab;
#[cfg(test)]
mod tests;

use crate::ui::browser::read_text_file;
use crate::ui::player::{Chunk, Effect, Navigation, Player, Tool, ViewId, dispatcher};
use crate::ui::router::Location;
pub(crate) use alerts::view_dialogs;
pub(crate) use dialog::{view_button, view_content_switch, view_dialog};
pub(crate) use file_tab::view as view_file_tab;
pub(crate) use link_tab::{view as view_link_tab, view_for_logs as view_logs_link_tab};
use quorum_sharing::embed::{EmbedContent, ShareableLesson};
use quorum_timeline::{
    FILE_ENDING, MAX_TEXT, OpenError, Replay, ReplayProgress, Replayer, Saved, Session,
};
use quorum_view::ToLocalizedString;
use quorum_words::tr;
use std::rc::Rc;
use web_sys::File;

/// The number of simulation steps replayed immediately when a run is opened. Most runs are shorter.
const INITIAL_REPLAY_STEPS: u64 = 3_000;

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Message {
    /// Creates a new link and copies it to the clipboard.
    CopyLink,
    /// Shares the current simulation run (`true`), or the open lesson or scenario (`false`).
    SetPreferRun(bool),
    /// Reports whether this link was copied to the clipboard.
    LinkCopied(String, bool),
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
    /// Opens the files that the user has chosen or dropped, of any kind.
    OpenFiles(Vec<File>),
    /// Shows the reason why an action has failed.
    ReportFailure(String),
}

/// The origin of a simulation run that is being opened.
enum RunSource {
    LinkOrFile,
    /// Browser storage, which has this text.
    Storage(Rc<str>),
}

#[derive(Default)]
pub(crate) struct State {
    /// The simulation run or lesson that the share link opens, or the error from creating the link.
    link_target: Option<Result<EmbedContent, String>>,
    /// The link that was last copied to the clipboard, and whether that succeeded.
    copy_result: Option<(String, bool)>,
    lesson: Option<ShareableLesson>,
    /// The link to the open scenario with its captions, if the user hasn't acted in it.
    scenario: Option<Location>,
    /// Whether to share the simulation run even if a lesson or such a scenario is open.
    prefers_run: bool,
    /// The message in the error dialog, if it is open.
    error: Option<String>,
    /// The text of a run from browser storage that could not be opened.
    failed_run: Option<Rc<str>>,
    /// The reason why another action than opening has failed, while its dialog is open.
    failure: Option<String>,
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
            Message::LinkCopied(link, succeeded) => self.copy_result = Some((link, succeeded)),
            Message::SaveFile => match self.lesson_to_share() {
                Some(lesson) => {
                    for (name, text) in lesson.files.iter().cloned() {
                        player.emit(Effect::Download(name, text));
                    }
                }
                None => {
                    let saved = player.session.save();
                    if let Err(error) = saved.check() {
                        self.report_failure(error.localize());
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
                self.cancel_opening();
                player.status = Some(tr!("recording.cancelled").to_owned());
            }
            Message::DismissError => {
                (self.error, self.failed_run, self.failure) = (None, None, None)
            }
            Message::SaveFailedRun => {
                if let Some(text) = &self.failed_run {
                    player.emit(download_run_effect("kept", text.to_string()));
                }
            }
            Message::OpenFiles(files) => {
                // The dialog would cover whatever the files open.
                if player.open_views.iter().any(|view| view.is_share_tab()) {
                    player.emit(Navigation::CloseView(ViewId::Share));
                }
                player.emit(Effect::OpenFiles(files));
            }
            Message::ReportFailure(reason) => self.report_failure(reason),
        }
    }

    fn reset(&mut self) {
        *self = State {
            error: self.error.take(),
            failed_run: self.failed_run.take(),
            ..State::default()
        };
    }
}

impl State {
    /// Opens a run from browser storage. `saved` is the result of parsing `text`.
    pub(crate) fn open_stored_run(
        &mut self,
        text: &str,
        saved: Result<Saved, OpenError>,
        player: &mut Player,
    ) {
        self.open_run(saved, RunSource::Storage(text.into()), player);
    }

    pub(crate) fn cancel_opening(&mut self) {
        self.pending_replay = None;
    }

    /// Opens a dialog with the reason why an action has failed.
    pub(crate) fn report_failure(&mut self, reason: String) {
        self.failure = Some(reason);
    }

    /// Returns the replay progress of the run that is being opened, if any. While it is `Some`, the caller must send
    /// [`Message::ContinueOpening`] on each animation frame.
    pub(crate) fn replay_progress(&self) -> Option<ReplayProgress> {
        let (replayer, _) = self.pending_replay.as_ref()?;
        Some(replayer.progress())
    }

    /// Returns whether a run from browser storage failed to open and can be saved as a file.
    pub(crate) fn has_failed_run(&self) -> bool {
        self.failed_run.is_some()
    }

    /// Returns the message in the error dialog, until the user dismisses it.
    pub(crate) fn error(&self) -> Option<&str> {
        self.error.as_deref()
    }

    /// Opens the error dialog with this message.
    pub(crate) fn set_error(&mut self, error: String) {
        self.error = Some(error);
    }

    /// Creates the share link when the dialog opens. The link points to `lesson`, unless that is `None` or the student
    /// has left the lesson's script (`is_exploring`). In those cases it points to the simulation run.
    pub(crate) fn on_dialog_open(
        &mut self,
        player: &Player,
        lesson: Option<ShareableLesson>,
        scenario: Option<Location>,
        is_exploring: bool,
    ) {
        self.scenario = scenario;
        (self.lesson, self.prefers_run) = (lesson, is_exploring);
        self.make_link(player);
    }

    /// Returns whether the simulation run is shared even if a lesson is open.
    #[cfg(test)]
    pub(crate) fn prefers_run(&self) -> bool {
        self.prefers_run
    }

    /// Returns the open lesson, unless the user has chosen to share the simulation run instead.
    pub(crate) fn lesson_to_share(&self) -> Option<&ShareableLesson> {
        self.lesson.as_ref().filter(|_| !self.prefers_run)
    }

    /// Returns the link to the open scenario, unless the user has acted in it or has chosen to share the run instead.
    pub(crate) fn scenario_to_share(&self) -> Option<&Location> {
        self.scenario.as_ref().filter(|_| !self.prefers_run)
    }

    fn make_link(&mut self, player: &Player) {
        self.copy_result = None;
        self.link_target = Some(match self.lesson_to_share() {
            Some(lesson) => lesson.content_at_step(1),
            None => player.share_fragment().map(EmbedContent::Run),
        });
    }

    /// Starts replaying a saved run, or shows the error if it could not be parsed.
    fn open_run(
        &mut self,
        saved: Result<Saved, OpenError>,
        source: RunSource,
        player: &mut Player,
    ) {
        let saved = saved.map_err(|error| error.localize());
        match saved.and_then(|saved| Replayer::new(saved).map_err(|error| error.localize())) {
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
            Err(error) => self.fail_opening(error.localize(), source, player),
        }
    }

    fn finish_opening(&mut self, session: Box<Session>, source: RunSource, player: &mut Player) {
        if let RunSource::Storage(_) = source {
            return player.emit(Effect::ResumeSession(session));
        }
        let time = session.end().time;
        player.status = Some(tr!("recording.opened", time = time));
        player.emit(Effect::ReplaceSession(session, false));
    }

    fn fail_opening(&mut self, error: String, source: RunSource, player: &mut Player) {
        (self.error, self.failed_run) = match source {
            RunSource::LinkOrFile => (Some(error), None),
            RunSource::Storage(text) => {
                (Some(tr!("recording.kept-error", error = error)), Some(text))
            }
        };
        player.emit(Effect::OpenFailed(self.failed_run.is_some()));
    }
}

fn download_run_effect(name: &str, text: String) -> Effect {
    Effect::Download(format!("{name}{FILE_ENDING}"), text)
}

/// Reads the first of the chosen or dropped files and dispatches `Message::FileRead`.
pub(crate) fn read_first_file(files: &[File]) {
    if let Some(file) = files.first() {
        let on_load = dispatcher().reform(Message::FileRead);
        read_text_file(file, MAX_TEXT, &OpenError::TooLong.localize(), on_load);
    }
}
