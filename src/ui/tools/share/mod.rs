//! Shares and opens runs, as links and as files. Also shares the open lesson.
//!
//! A long run is opened in slices, so that the page stays responsive. The present run stays until the new one is there,
//! and can be restored afterwards. Nothing is lost by a cancel: the run of the last visit stays where the browser has stored
//! it until there is another one to be stored, and then it is the one before that.

mod dialogs;
mod panel;
#[cfg(test)]
mod tests;

use crate::timeline::{
    FILE_ENDING, MAX_TEXT, OpenError, Replay, ReplayProgress, Replayer, Saved, Session,
};
use crate::ui::browser::read_file;
use crate::ui::player::{Chunk, Effect, Navigation, Player, Tool, ViewId, dispatcher};
use crate::view::Wording;
use crate::view::embed::{EmbedContent, ShareableLesson};
use crate::words::tr;
pub use dialogs::view_dialogs;
pub use panel::{view_button, view_panel};
use std::rc::Rc;
use web_sys::File;

/// How many steps are replayed at once when a run is opened. Most runs are shorter than this.
const INITIAL_REPLAY_STEPS: u64 = 3_000;

/// What a person can ask about sharing and opening.
#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// Make a link and copy it.
    CopyLink,
    /// Share the run as it is now (`true`), or the lesson.
    SetShareRun(bool),
    /// Whether the browser has copied the link.
    LinkCopied(bool),
    /// Save the run, or the lesson, as a file.
    SaveFile,
    /// Open the run that a text holds.
    OpenRun(String),
    /// The text of a file that was chosen, or dropped on the page; or why there is none.
    FileRead(Result<String, String>),
    /// Continue to open a run, for about this many steps.
    ContinueOpening(u64),
    /// Stop opening; the present run stays.
    CancelOpening,
    /// Close the message that something could not be opened.
    DismissError,
    /// Save what could not be opened as a file.
    SaveFailedRun,
    /// Restore the run that was there before this one was opened.
    RestorePrevious,
}

/// Where a run that is being opened comes from.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RunSource {
    /// A link or a file.
    LinkOrFile,
    /// The last visit: [`State::last_visit_run`].
    LastVisit,
    /// [`State::previous_run`].
    PreviousRun,
}

#[derive(Default)]
pub struct State {
    /// What the link leads to, or why there is none.
    link: Option<Result<EmbedContent, String>>,
    /// Whether the browser has copied the link, once that is known.
    link_copied: Option<bool>,
    /// The open lesson, if there is one.
    lesson: Option<ShareableLesson>,
    /// Whether the run is shared, although a lesson is open.
    shares_run: bool,
    /// Why something could not be opened.
    error: Option<String>,
    /// The text that could not be opened, if the browser has stored it.
    failed_run: Option<Rc<str>>,
    /// The run that was there before the present one was opened, as a text.
    previous_run: Option<Rc<str>>,
    /// The run of the last visit, as a text, until it or another one is open. Meanwhile the page has a run in which nobody has
    /// done anything.
    last_visit_run: Option<Rc<str>>,
    /// Whether the run that comes is that of the last visit.
    is_resuming: bool,
    pending_replay: Option<(Box<Replayer>, RunSource)>,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Core;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::CopyLink => self.make_link(player),
            Message::SetShareRun(shares_run) => {
                self.shares_run = shares_run;
                self.make_link(player);
            }
            Message::LinkCopied(copied) => self.link_copied = Some(copied),
            Message::SaveFile => match self.shared_lesson() {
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
                    player.emit(save_effect("run", saved.to_file()));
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
                    // It need not be tried at each visit.
                    self.demote_last_visit_run();
                }
            }
            Message::SaveFailedRun => {
                if let Some(text) = &self.failed_run {
                    player.emit(save_effect("kept", text.to_string()));
                }
            }
            Message::RestorePrevious => {
                player.emit(Navigation::Close(ViewId::Share));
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

    /// Somebody works with the first run instead of that of the last visit.
    fn refresh(&mut self, player: &Player) {
        if !player.is_untouched() {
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
    /// Whether there is a run to reopen.
    fn can_restore_previous(&self) -> bool {
        self.previous_run.is_some() || self.last_visit_run.is_some()
    }

    /// How far opening is; `None` if nothing is being opened. Otherwise the next frame has to send [`Message::GoOn`].
    pub fn open_progress(&self) -> Option<ReplayProgress> {
        let (replayer, _) = self.pending_replay.as_ref()?;
        Some(replayer.progress())
    }

    /// Whether the text that could not be opened is one that the browser has stored.
    pub fn has_failed_run(&self) -> bool {
        self.failed_run.is_some()
    }

    /// Whether the run of the last visit is not open, and no other one has taken its place. Until then it must not be
    /// overwritten.
    pub fn has_last_visit_run(&self) -> bool {
        self.last_visit_run.is_some()
    }

    /// Keeps the run of the last visit while something else is shown. `text`: as the browser has stored it. `saved`: what could
    /// be read of it.
    pub fn set_last_visit_run(&mut self, text: String, saved: &Result<Saved, OpenError>) {
        let text = saved.as_ref().map_or(text, Saved::to_base64url);
        self.last_visit_run = Some(text.into());
    }

    /// Opens the run that the browser has stored as this text.
    pub fn restore_last_visit(
        &mut self,
        text: String,
        saved: Result<Saved, OpenError>,
        player: &mut Player,
    ) {
        self.set_last_visit_run(text, &saved);
        self.open_run(saved, RunSource::LastVisit, player);
    }

    /// The run that can be reopened, as a text for the browser to store.
    pub fn previous_run(&self) -> Option<&Rc<str>> {
        self.previous_run.as_ref()
    }

    /// Takes the run that could be reopened at the last visit.
    pub fn set_previous_run(&mut self, text: String) {
        self.previous_run = Some(text.into());
    }

    /// The run of the last visit becomes the one before the present one.
    fn demote_last_visit_run(&mut self) {
        self.previous_run = self.last_visit_run.take().or(self.previous_run.take());
    }

    /// Why something could not be opened, until somebody has read it.
    pub fn error(&self) -> Option<&str> {
        self.error.as_deref()
    }

    /// Shows why something could not be opened.
    pub fn set_error(&mut self, error: String) {
        self.error = Some(error);
    }

    /// Must be called when the panel opens. `lesson`: the open one. `is_exploring`: whether its learner has left it to
    /// explore.
    pub fn on_open(
        &mut self,
        player: &Player,
        lesson: Option<ShareableLesson>,
        is_exploring: bool,
    ) {
        (self.lesson, self.shares_run) = (lesson, is_exploring);
        self.make_link(player);
    }

    /// Whether the run is shared, although a lesson is open.
    pub fn shares_run(&self) -> bool {
        self.shares_run
    }

    /// The lesson, if that is what is shared.
    fn shared_lesson(&self) -> Option<&ShareableLesson> {
        self.lesson.as_ref().filter(|_| !self.shares_run)
    }

    fn make_link(&mut self, player: &Player) {
        self.link_copied = None;
        self.link = Some(match self.shared_lesson() {
            Some(lesson) => lesson.content_at_step(1),
            None => player.share_fragment().map(EmbedContent::Run),
        });
    }

    /// Keeps the run that is left, or that of the last visit, so that somebody can go back. `is_untouched`: whether nobody has
    /// done anything in the run that is left.
    pub fn store_outgoing_run(&mut self, outgoing: &Session, is_untouched: bool) {
        self.demote_last_visit_run();
        let is_resuming = std::mem::take(&mut self.is_resuming);
        if !is_resuming && (!is_untouched || self.previous_run.is_none()) {
            self.previous_run = Some(outgoing.save().to_base64url().into());
        }
    }

    /// Begins to open a run, if it could be read.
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

    /// Continues to open a run.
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
            // The two change places.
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
        // A link could not be opened, so the run of the last visit goes on.
        if let Some(text) = self
            .last_visit_run
            .clone()
            .filter(|_| source == RunSource::LinkOrFile)
        {
            self.open_run(Saved::from_text(&text), RunSource::LastVisit, player);
        }
    }
}

fn save_effect(name: &str, text: String) -> Effect {
    Effect::Download(format!("{name}{FILE_ENDING}"), text)
}

/// Reads the first file that somebody has chosen, or dropped on the page.
pub fn read_first_file(files: &[File]) {
    if let Some(file) = files.first() {
        let too_long = OpenError::TooLong.wording();
        read_file(
            file,
            MAX_TEXT,
            &too_long,
            dispatcher().reform(Message::FileRead),
        );
    }
}
