//! The lesson: its text, the buttons that lead through it, its timeline, and what the members have stored.
//!
//! [`Guide`] knows where a learner is, and where each button leads. This module plays the run as the lesson needs it:
//! paused, slowly where it matters, and faster where nothing happens.

mod chooser;
mod decision;
mod feedback;
mod follow;
mod foot;
mod forward;
mod give;
mod line;
mod load;
mod met;
mod own;
mod pace;
mod print;
mod progress;
mod proof;
mod puzzle;
mod reader;
mod statement;
mod stored;
mod terms;
mod words;

pub use chooser::chooser;
pub use decision::{curtain, lacks, morals, waits};
pub use foot::{exploring, foot};
pub use forward::settle;
pub use line::{asks, line, stopped};
pub use met::Met;
pub use own::read_all;
pub(crate) use print::printed_terms;
pub use print::{PrintedStep, printed};
pub use progress::Progress;
pub use proof::Edit;
pub use reader::reader;
pub use statement::run_statement;
pub use stored::stored;
pub(crate) use terms::{key_terms, term_name};
pub use words::{code_spans, with_code};

use crate::cluster::Action;
use crate::kv::{Request, Revision};
use crate::lessons::{ForwardLabel, Guide, Homework, StepPhase, Text, UiPart};
use crate::timeline::{OpenError, Position, RecordedAction, Saved, Session};
use crate::ui::browser::Listed;
use crate::ui::pace::Shared;
use crate::ui::run::{Chunk, Highlights, Priority, Run, Tool};
use crate::view::lesson::{self as view, LeaderChange, LessonPage, LessonTimeline, RuleImpact};
use crate::view::proofs::Assignment;
use crate::words::glossary::Term;
use pace::Pace;
use proof::Proved;
use puzzle::Puzzle;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use yew::prelude::*;

/// The parts that show when the latest write became certain.
const CERTAINTY: [UiPart; 2] = [UiPart::Futures, UiPart::Milestones];

/// What a person can ask of the lesson.
#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// Opens the lesson that the address of the page names: one of the course, or, with a dot in its name, a file.
    Open(String),
    /// Goes to another lesson of the course.
    Choose(String),
    /// The text at this address has been loaded, or could not be.
    Loaded(String, Result<String, String>),
    /// Goes on to the next place.
    Next,
    /// Skips what plays. Does nothing if that has ended since the button was drawn.
    Skip,
    Back,
    /// Goes to a step, from 0.
    Step(usize),
    /// Chooses an answer.
    Answer(usize),
    /// Lets the lesson do the task.
    ShowMe,
    /// Gives another hint in a puzzle.
    Hint,
    /// Begins the puzzle anew.
    StartAgain,
    /// Returns to the lesson.
    Return,
    /// Shows the learner's own run of the previous task.
    OwnRun,
    /// Shows or hides the script of the step.
    ToggleScript,
    /// Changes the text of one's own lesson.
    Write(String),
    /// Opens one's own lesson from the text of a file, or says why there is none.
    File(Result<String, String>),
    /// Announces one's own lesson in several files, one for each language.
    Languages,
    /// One of these files, for the language with this code.
    Translation(String, Result<String, String>),
    /// Checks one's own lesson as `quorum-headless lesson` does.
    Check,
    /// Switches between writing and reading.
    ToggleWriting,
    /// Changes or copies what the learner hands in.
    Proof(Edit),
}

/// A lesson that is open.
struct Open {
    name: String,
    /// The lesson as an address has it: its name, nothing for one's own, or the full text of one that came in a link.
    address: String,
    /// The text of its file.
    text: String,
    guide: Guide,
    /// Who led its run, and when.
    reigns: Vec<LeaderChange>,
    /// How far the learner has seen its run.
    seen: Position,
    /// The text below the story of each step: what is read while the run goes on, or when a task is done.
    afterwords: Vec<Text>,
    key_terms: Vec<&'static Term>,
    /// What the learner can hand in, and what they have so far.
    assignment: Assignment,
    homework: Homework,
    /// The run of the guide that the page knows: see [`Guide::session_generation`].
    runs: u64,
    /// What has come of the rule that the learner has broken, once the run has stopped.
    harm: Option<RuleImpact>,
    /// The steps in which the learner has broken a rule.
    tried: BTreeSet<usize>,
}

#[derive(Default)]
pub struct State {
    pub course: Shared<Vec<Listed>>,
    /// How far somebody is in the lessons.
    pub progress: Progress,
    pub met: Met,
    /// Whether a learning platform marks the answers.
    pub is_marked: bool,
    /// The text for a screen reader.
    pub said: String,
    /// The lesson and the step whose marks are explained.
    explained: Option<(String, usize)>,
    /// The run that the browser has stored since the last visit.
    kept: Option<Session>,
    open: Option<Open>,
    /// The lesson that will be open once its run has replaced the present one.
    next: Option<Open>,
    /// The lesson that is being loaded.
    wanted: Option<String>,
    trouble: Option<String>,
    /// Whether one's own lesson has changed since it was checked, and what was found then.
    unchecked: bool,
    flaws: String,
    shows_script: bool,
    /// One's own lesson, if there is one. `writes`: whether it is being written, and not read.
    pub own: Option<Rc<str>>,
    pub writes: bool,
    /// One's own lesson by the codes of its languages, if it has several.
    translations: BTreeMap<String, String>,
    proved: Proved,
    pace: Pace,
    page: Option<LessonPage>,
    /// How far the learner is in this puzzle; `None` elsewhere.
    puzzle: Option<Puzzle>,
    /// Whether somebody has asked for a hint who only has to wait.
    needs_time: bool,
    line: LessonTimeline,
    /// What the text refers to.
    pub highlights: Shared<Highlights>,
    /// The newest revision when the step began.
    began: Revision,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Lesson;
    const PRIORITY: Priority = Priority::Stage;

    fn update(&mut self, message: Message, run: &mut Run) {
        match message {
            Message::Open(name) => self.want(name, run),
            Message::Choose(name) => self.choose(name, run),
            Message::Loaded(from, text) => self.take_text(&from, text, run),
            Message::ToggleScript => self.shows_script = !self.shows_script,
            Message::Write(text) => self.write(text, run),
            Message::File(file) => {
                self.translations.clear();
                self.open_file(file, run);
            }
            Message::Languages => self.translations.clear(),
            Message::Translation(code, file) => self.open_translation(code, file, run),
            Message::Check => self.check(),
            // A lesson with mistakes cannot be read. They stand below its text.
            Message::ToggleWriting => self.writes = !self.writes || self.trouble.is_some(),
            Message::Proof(edit) => self.edit(edit, run),
            Message::OwnRun => {
                if let Some(open) = &self.open {
                    open.guide.show_student_run(&mut run.session);
                    run.playback.playing = false;
                }
            }
            Message::Hint => self.help(run),
            _ => self.lead(&message, run),
        }
    }

    fn refresh(&mut self, run: &Run) {
        let Some(open) = &mut self.open else {
            self.page = None;
            return self.highlights.refresh(Highlights::default());
        };
        let (guide, session) = (&open.guide, &run.session);
        let mut page = view::page(guide, session);
        let you = guide.decision().map(|decision| decision.member);
        let of_text = || match page.is_exploring {
            true => Highlights::default(),
            false => Highlights {
                halos: guide.highlights().into_iter().cloned().collect(),
                alone: matches!(
                    page.phase,
                    StepPhase::Reading | StepPhase::Asking | StepPhase::Stopped
                ) && you.is_none(),
                you,
            },
        };
        let highlights = self.pace.points_at(guide).unwrap_or_else(of_text);
        let place = guide.played_step();
        let here = match guide.phase() {
            phase if phase.is_playing() && !page.is_exploring => session.position(),
            StepPhase::Stopped | StepPhase::Done { by_learner: false } => place.stop,
            StepPhase::Finished => place.end,
            _ => place.from,
        };
        open.seen = open.seen.max(here);
        let here = (guide.step_index(), here);
        // Who has led is known of one run only, and a member that decides cannot know it.
        let tells = guide.lesson().has_one_cluster() && !guide.has_decisions();
        let reigns = if tells { &open.reigns[..] } else { &[] };
        self.line = view::timeline(guide.played(), reigns, open.seen, here);
        // There, *Start again* leads back.
        page.is_exploring &= !guide.is_puzzle();
        self.page = Some(page);
        self.highlights.refresh(highlights);
        self.refresh_puzzle(session);
    }

    /// A lesson is checked when its author pauses, since that takes longer than reading it.
    fn background(&self) -> Option<(Message, u32)> {
        const PAUSE_MS: u32 = 600;
        let is_due = self.writes && self.unchecked && self.trouble.is_none();
        is_due.then_some((Message::Check, PAUSE_MS))
    }

    /// The next run has a lesson only if it was opened for one.
    fn reset(&mut self) {
        *self = State {
            course: self.course.clone(),
            progress: std::mem::take(&mut self.progress),
            met: std::mem::take(&mut self.met),
            is_marked: self.is_marked,
            unchecked: self.unchecked,
            open: self.next.take(),
            own: self.own.take(),
            writes: self.writes,
            translations: std::mem::take(&mut self.translations),
            shows_script: self.shows_script,
            ..State::default()
        };
    }

    /// The text, for the workbench, which has the tools elsewhere.
    fn view(&self, _: &Run) -> Html {
        html! {
            <div class="words docked">
                {reader(self, Html::default())}{exploring(self)}{foot(self)}
            </div>
        }
    }

    fn is_begun(&self) -> bool {
        self.is_here()
    }
}

impl State {
    /// Whether a lesson is open, is being loaded, or could not be loaded.
    pub fn is_here(&self) -> bool {
        self.open.is_some() || self.wanted.is_some() || self.trouble.is_some()
    }

    /// Keeps the run of the last visit. If the lesson that is opened next has the same run, it continues there.
    pub fn keep(&mut self, saved: Result<Saved, OpenError>) {
        self.kept = saved.ok().and_then(|saved| saved.replay().ok());
    }

    /// Whether a lesson is being loaded and none is open, so that the present run is of no interest.
    pub fn is_coming(&self) -> bool {
        self.wanted.is_some() && self.open.is_none()
    }

    /// Whether a lesson is being loaded.
    pub fn is_wanted(&self) -> bool {
        self.wanted.is_some()
    }

    /// The name of the lesson that is being loaded, or else of the open one.
    pub fn name(&self) -> Option<&str> {
        let open = self.open.as_ref().map(|open| &open.name);
        self.wanted.as_ref().or(open).map(String::as_str)
    }

    /// The same lesson as an address has it.
    pub fn address(&self) -> Option<&str> {
        let open = self.open.as_ref().map(|open| &open.address);
        self.wanted.as_ref().or(open).map(String::as_str)
    }

    /// Where the learner is in the open lesson.
    pub fn guide(&self) -> Option<&Guide> {
        self.open.as_ref().map(|open| &open.guide)
    }

    /// The name of the lesson, the step from 0, and the number of steps.
    pub fn place(&self) -> Option<(String, usize, usize)> {
        let open = self.open.as_ref()?;
        let steps = open.guide.lesson().steps.len();
        Some((open.name.clone(), open.guide.step_index(), steps))
    }

    /// Whether the answer that the learner has chosen in this step is right. The reply to it comes later.
    pub fn answered(&self) -> Option<bool> {
        let guide = self.guide()?;
        let chosen = guide.question()?.choices.get(guide.chosen_answer()?)?;
        Some(chosen.is_right)
    }

    /// What the learner is doing.
    pub fn phase(&self) -> Option<StepPhase> {
        self.guide().map(Guide::phase)
    }

    /// Whether the learner has left the lesson to explore the run.
    pub fn is_exploring(&self, run: &Run) -> bool {
        let guide = self.guide();
        guide.is_some_and(|guide| guide.is_exploring(&run.session))
    }

    /// The kind of step, for the style sheet.
    pub fn kind(&self) -> Option<&'static str> {
        let guide = self.guide()?;
        match (guide.question(), guide.task()) {
            _ if guide.phase() == StepPhase::Finished => None,
            (Some(_), _) => Some("asks"),
            (None, Some(_)) => Some("does"),
            (None, None) => None,
        }
    }

    /// Whether a question is open.
    pub fn asks_now(&self, run: &Run) -> bool {
        self.phase() == Some(StepPhase::Asking) && !self.is_exploring(run)
    }

    /// The proof that was made, if there is one.
    #[cfg(test)]
    pub fn proof(&self) -> Option<String> {
        self.proved.link.clone()?.ok()
    }

    /// Why the lesson that was asked for cannot be opened.
    pub fn trouble(&self) -> Option<&str> {
        self.trouble.as_deref()
    }

    /// Whether a part of the page is shown in the present step: if the step names it and, in a task, if an earlier step
    /// did.
    pub fn shows(&self, part: UiPart) -> bool {
        let task = self.guide().filter(|guide| guide.task().is_some());
        let is_kept = task.is_some_and(|guide| match part {
            // A task that is done in the console needs the room of the form.
            UiPart::Write if self.names(UiPart::Console) => {
                requests(&guide.played_step().actions).any(|request| request.key().is_some())
            }
            _ => !CERTAINTY.contains(&part),
        });
        !self.sums_up() && (self.names(part) || is_kept && self.has_named(part))
    }

    /// Whether the present step shows when the latest write became certain.
    pub fn shows_certainty(&self) -> bool {
        CERTAINTY.into_iter().any(|part| self.shows(part))
    }

    /// Whether the present step or an earlier one has shown when a write became certain.
    pub fn has_shown_certainty(&self) -> bool {
        CERTAINTY.into_iter().any(|part| self.has_named(part))
    }

    /// Whether a script of the lesson sends a request of this kind.
    pub fn sends(&self, is_of_kind: fn(&Request) -> bool) -> bool {
        let mut steps = self
            .guide()
            .into_iter()
            .flat_map(|guide| &guide.played().steps);
        steps.any(|step| requests(&step.actions).any(is_of_kind))
    }

    /// Whether the present step or an earlier one names a part of the page.
    pub fn has_named(&self, part: UiPart) -> bool {
        self.guide()
            .is_some_and(|guide| guide.visible_parts().contains(&part))
    }

    /// Whether the present step names a part of the page.
    pub fn names(&self, part: UiPart) -> bool {
        let guide = self.guide();
        // What comes of a decision is seen in the logs.
        let decides = |guide: &Guide| part == UiPart::Log && guide.decision().is_some();
        guide.is_some_and(|guide| decides(guide) || guide.step().parts().any(|named| named == part))
    }

    /// Whether this is a task in which somebody may have to cut the network: the lesson does, or the task is a puzzle, whose
    /// solution it must not give away.
    pub fn cuts(&self) -> bool {
        let Some(guide) = self.guide().filter(|guide| guide.task().is_some()) else {
            return false;
        };
        let actions = guide.played().steps.iter().flat_map(|step| &step.actions);
        let mut cuts = actions.filter(|one| matches!(one.action, Action::Partition { .. }));
        guide.is_puzzle() || cuts.next().is_some()
    }

    /// Goes to another place of the lesson.
    fn lead(&mut self, message: &Message, run: &mut Run) {
        let Some(Open { guide, .. }) = &mut self.open else {
            return;
        };
        self.trouble = None;
        let session = &mut run.session;
        match message {
            Message::Next if guide.forward_label() == ForwardLabel::NextLesson => {
                if let Some(next) = self.next_listed() {
                    self.choose(next.name.clone(), run);
                }
                return;
            }
            Message::Skip if !guide.phase().is_playing() => return,
            Message::Next | Message::Skip => guide.next(session),
            Message::Back => guide.back(session),
            Message::Step(step) => guide.open_step(*step, session),
            Message::Answer(choice) => guide.answer(*choice, session),
            Message::ShowMe => self.pace.show(),
            Message::StartAgain => guide.start_again(session),
            _ => guide.return_to_lesson(session),
        }
        self.show_place(run);
    }

    /// The lesson after the open one in the course.
    fn next_listed(&self) -> Option<&Listed> {
        let open = self.open.as_ref()?;
        let here = self
            .course
            .iter()
            .position(|lesson| lesson.name == open.name)?;
        self.course.get(here + 1)
    }
}

/// The client requests among the actions of a script.
fn requests(actions: &[RecordedAction]) -> impl Iterator<Item = &Request> {
    actions.iter().filter_map(|one| match &one.action {
        Action::Request { request, .. } => Some(request),
        _ => None,
    })
}
