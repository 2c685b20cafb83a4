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
use crate::ui::run::{Chunk, Effect, Navigation, Run, Tool, ViewId, ask};
use crate::view::Wording;
use crate::view::embed::{EmbedContent, ShareableLesson};
use crate::words::tr;
pub use dialogs::dialogs;
pub use panel::{button, panel};
use std::rc::Rc;
use web_sys::File;

/// How many steps are replayed at once when a run is opened. Most runs are shorter than this.
const FIRST_SLICE: u64 = 3_000;

/// What a person can ask about sharing and opening.
#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// Make a link and copy it.
    Link,
    /// Share the run as it is now (`true`), or the lesson.
    Moment(bool),
    /// Whether the browser has copied the link.
    Copied(bool),
    /// Save the run, or the lesson, as a file.
    Save,
    /// Open the run that a text holds.
    Open(String),
    /// The text of a file that was chosen, or dropped on the page; or why there is none.
    File(Result<String, String>),
    /// Continue to open a run, for about this many steps.
    GoOn(u64),
    /// Stop opening; the present run stays.
    Cancel,
    /// Close the message that something could not be opened.
    Dismiss,
    /// Save what could not be opened as a file.
    SaveUnopened,
    /// Restore the run that was there before this one was opened.
    Back,
}

/// Where a run that is being opened comes from.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Origin {
    /// A link or a file.
    Given,
    /// The last visit: [`State::last_visit`].
    LastVisit,
    /// [`State::before`].
    Before,
}

#[derive(Default)]
pub struct State {
    /// What the link leads to, or why there is none.
    link: Option<Result<EmbedContent, String>>,
    /// Whether the browser has copied the link, once that is known.
    copied: Option<bool>,
    /// The open lesson, if there is one.
    lesson: Option<ShareableLesson>,
    /// Whether the run is shared, although a lesson is open.
    shares_moment: bool,
    /// Why something could not be opened.
    trouble: Option<String>,
    /// The text that could not be opened, if the browser has stored it.
    unopened: Option<Rc<str>>,
    /// The run that was there before the present one was opened, as a text.
    before: Option<Rc<str>>,
    /// The run of the last visit, as a text, until it or another one is open. Meanwhile the page has a run in which nobody has
    /// done anything.
    last_visit: Option<Rc<str>>,
    /// Whether the run that comes is that of the last visit.
    resumes: bool,
    opening: Option<(Box<Replayer>, Origin)>,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Core;

    fn update(&mut self, message: Message, run: &mut Run) {
        match message {
            Message::Link => self.make_link(run),
            Message::Moment(moment) => {
                self.shares_moment = moment;
                self.make_link(run);
            }
            Message::Copied(copied) => self.copied = Some(copied),
            Message::Save => match self.lesson() {
                Some(lesson) => {
                    for (name, text) in lesson.files.iter().cloned() {
                        run.ask(Effect::Save(name, text));
                    }
                }
                None => {
                    let saved = run.session.save();
                    if let Err(error) = saved.check() {
                        self.tell_trouble(error.wording());
                    }
                    run.ask(save("run", saved.to_file()));
                }
            },
            Message::Open(text) | Message::File(Ok(text)) => {
                (self.trouble, self.unopened) = (None, None);
                self.open(Saved::from_text(&text), Origin::Given, run);
            }
            Message::File(Err(why)) => self.tell_trouble(why),
            Message::GoOn(steps) => self.advance(steps, run),
            Message::Cancel => {
                self.opening = None;
                run.status = Some(match self.last_visit.is_some() {
                    true => tr!("recording.cancelled-kept").to_owned(),
                    false => tr!("recording.cancelled").to_owned(),
                });
            }
            Message::Dismiss => {
                self.trouble = None;
                if self.unopened.take().is_some() {
                    // It need not be tried at each visit.
                    self.settle();
                }
            }
            Message::SaveUnopened => {
                if let Some(text) = &self.unopened {
                    run.ask(save("kept", text.to_string()));
                }
            }
            Message::Back => {
                run.ask(Navigation::Close(ViewId::Share));
                let (text, origin) = match &self.last_visit {
                    Some(text) => (Some(text.clone()), Origin::LastVisit),
                    None => (self.before.clone(), Origin::Before),
                };
                if let Some(text) = text {
                    self.open(Saved::from_text(&text), origin, run);
                }
            }
        }
    }

    /// Somebody works with the first run instead of that of the last visit.
    fn refresh(&mut self, run: &Run) {
        if !run.is_untouched() {
            self.settle();
        }
    }

    fn reset(&mut self) {
        *self = State {
            trouble: self.trouble.take(),
            unopened: self.unopened.take(),
            before: self.before.take(),
            ..State::default()
        };
    }
}

impl State {
    /// Whether there is a run to reopen.
    fn has_way_back(&self) -> bool {
        self.before.is_some() || self.last_visit.is_some()
    }

    /// How far opening is; `None` if nothing is being opened. Otherwise the next frame has to send [`Message::GoOn`].
    pub fn progress(&self) -> Option<ReplayProgress> {
        let (replayer, _) = self.opening.as_ref()?;
        Some(replayer.progress())
    }

    /// Whether the text that could not be opened is one that the browser has stored.
    pub fn has_unopened(&self) -> bool {
        self.unopened.is_some()
    }

    /// Whether the run of the last visit is not open, and no other one has taken its place. Until then it must not be
    /// overwritten.
    pub fn has_last_visit(&self) -> bool {
        self.last_visit.is_some()
    }

    /// Keeps the run of the last visit while something else is shown. `text`: as the browser has stored it. `saved`: what could
    /// be read of it.
    pub fn keep_last_visit(&mut self, text: String, saved: &Result<Saved, OpenError>) {
        let text = saved.as_ref().map_or(text, Saved::to_base64url);
        self.last_visit = Some(text.into());
    }

    /// Opens the run that the browser has stored as this text.
    pub fn restore(&mut self, text: String, saved: Result<Saved, OpenError>, run: &mut Run) {
        self.keep_last_visit(text, &saved);
        self.open(saved, Origin::LastVisit, run);
    }

    /// The run that can be reopened, as a text for the browser to store.
    pub fn before(&self) -> Option<&Rc<str>> {
        self.before.as_ref()
    }

    /// Takes the run that could be reopened at the last visit.
    pub fn keep_before(&mut self, text: String) {
        self.before = Some(text.into());
    }

    /// The run of the last visit becomes the one before the present one.
    fn settle(&mut self) {
        self.before = self.last_visit.take().or(self.before.take());
    }

    /// Why something could not be opened, until somebody has read it.
    pub fn trouble(&self) -> Option<&str> {
        self.trouble.as_deref()
    }

    /// Shows why something could not be opened.
    pub fn tell_trouble(&mut self, why: String) {
        self.trouble = Some(why);
    }

    /// Must be called when the panel opens. `lesson`: the open one. `explores`: whether its learner has left it to
    /// explore.
    pub fn present(&mut self, run: &Run, lesson: Option<ShareableLesson>, explores: bool) {
        (self.lesson, self.shares_moment) = (lesson, explores);
        self.make_link(run);
    }

    /// Whether the run is shared, although a lesson is open.
    pub fn shares_moment(&self) -> bool {
        self.shares_moment
    }

    /// The lesson, if that is what is shared.
    fn lesson(&self) -> Option<&ShareableLesson> {
        self.lesson.as_ref().filter(|_| !self.shares_moment)
    }

    fn make_link(&mut self, run: &Run) {
        self.copied = None;
        self.link = Some(match self.lesson() {
            Some(lesson) => lesson.content_at_step(1),
            None => run.link().map(EmbedContent::Run),
        });
    }

    /// Keeps the run that is left, or that of the last visit, so that somebody can go back. `is_untouched`: whether nobody has
    /// done anything in the run that is left.
    pub fn leave(&mut self, left: &Session, is_untouched: bool) {
        self.settle();
        let resumes = std::mem::take(&mut self.resumes);
        if !resumes && (!is_untouched || self.before.is_none()) {
            self.before = Some(left.save().to_base64url().into());
        }
    }

    /// Begins to open a run, if it could be read.
    fn open(&mut self, saved: Result<Saved, OpenError>, origin: Origin, run: &mut Run) {
        let saved = saved.map_err(|error| error.wording());
        match saved.and_then(|saved| Replayer::new(saved).map_err(|error| error.wording())) {
            Ok(replayer) => {
                self.opening = Some((Box::new(replayer), origin));
                self.advance(FIRST_SLICE, run)
            }
            Err(error) => self.fail(error, origin, run),
        }
    }

    /// Continues to open a run.
    fn advance(&mut self, steps: u64, run: &mut Run) {
        let Some((replayer, origin)) = self.opening.take() else {
            return;
        };
        match replayer.advance(steps) {
            Ok(Replay::Running(replayer)) => self.opening = Some((replayer, origin)),
            Ok(Replay::Done(session)) => self.finish(session, origin, run),
            Err(error) => self.fail(error.wording(), origin, run),
        }
    }

    fn finish(&mut self, session: Box<Session>, origin: Origin, run: &mut Run) {
        match origin {
            Origin::Given => {}
            Origin::LastVisit => {
                (self.last_visit, self.resumes) = (None, true);
                return run.ask(Effect::Resume(session));
            }
            // The two change places.
            Origin::Before => self.before = None,
        }
        let time = session.end().time;
        run.status = Some(tr!("recording.opened", time = time));
        run.ask(Effect::Adopt(session, false));
    }

    fn fail(&mut self, error: String, origin: Origin, run: &mut Run) {
        self.trouble = Some(match origin {
            Origin::Given => error,
            _ => tr!("recording.kept-error", error = error),
        });
        self.unopened = match origin {
            Origin::Given => None,
            Origin::LastVisit => self.last_visit.clone(),
            Origin::Before => self.before.clone(),
        };
        // A link could not be opened, so the run of the last visit goes on.
        if let Some(text) = self.last_visit.clone().filter(|_| origin == Origin::Given) {
            self.open(Saved::from_text(&text), Origin::LastVisit, run);
        }
    }
}

fn save(name: &str, text: String) -> Effect {
    Effect::Save(format!("{name}{FILE_ENDING}"), text)
}

/// Reads the first file that somebody has chosen, or dropped on the page.
pub fn read(files: &[File]) {
    if let Some(file) = files.first() {
        let too_long = OpenError::TooLong.wording();
        read_file(file, MAX_TEXT, &too_long, ask().reform(Message::File));
    }
}
