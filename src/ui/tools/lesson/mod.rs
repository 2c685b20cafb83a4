//! The lesson: its text, the buttons that lead through it, its timeline, and what the members have stored.
//!
//! [`Guide`] knows where a learner is, and where each button leads. This module plays the run as the lesson needs it:
//! paused, slowly where it matters, and faster where nothing happens.

mod decision;
mod editor;
mod feedback;
mod footer;
mod key_table;
mod known_symbols;
mod load;
mod next_button;
mod pacing;
mod picker;
mod playback;
mod print;
mod progress;
mod puzzle;
mod reader;
mod rich_text;
mod share;
mod statement;
mod submission;
mod terms;
mod timeline;

pub use decision::{
    view_curtain, view_decision_prompt, view_disabled_rule_notice, view_rule_summary,
};
pub use editor::read_lesson_files;
pub use footer::{view_exploring_notice, view_footer};
pub use key_table::view_key_table;
pub use known_symbols::KnownSymbols;
pub use next_button::scroll_after_focus;
pub use picker::view_picker;
pub(crate) use print::view_printed_terms;
pub use print::{PrintedStep, printed_steps};
pub use progress::CourseProgress;
pub use reader::view_reader;
pub use rich_text::{parse_code_spans, view_with_code};
pub use statement::run_statement;
pub use submission::FormMessage;
pub(crate) use terms::{view_key_terms, view_term_name};
pub use timeline::{view_question_prompt, view_stopped_notice, view_timeline};

use crate::cluster::Action;
use crate::kv::{Request, Revision};
use crate::lessons::{ForwardLabel, Guide, Homework, StepPhase, Text, UiPart};
use crate::timeline::{OpenError, Position, RecordedAction, Saved, Session};
use crate::ui::browser::ListedLesson;
use crate::ui::player::{Chunk, Highlights, Player, RefreshPriority, Tool};
use crate::ui::scheduler::Shared;
use crate::view::lesson::{self as view, LeaderChange, LessonPage, LessonTimeline, RuleImpact};
use crate::view::proofs::Assignment;
use crate::words::glossary::Term;
use pacing::Pacer;
use puzzle::PuzzleStatus;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use submission::SubmissionForm;
use yew::prelude::*;

/// The parts that show when the latest write became certain.
const CERTAINTY_PARTS: [UiPart; 2] = [UiPart::Futures, UiPart::Milestones];

/// What a person can ask of the lesson.
#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// Opens the lesson that the address of the page names: one of the course, or, with a dot in its name, a file.
    Open(String),
    /// Goes to another lesson of the course.
    SelectLesson(String),
    /// The text at this address has been loaded, or could not be.
    Loaded(String, Result<String, String>),
    /// Goes on to the next place.
    Next,
    /// Skips what plays. Does nothing if that has ended since the button was drawn.
    Skip,
    Back,
    /// Goes to a step, from 0.
    GoToStep(usize),
    /// Chooses an answer.
    Answer(usize),
    /// Lets the lesson do the task.
    ShowSolution,
    /// Gives another hint in a puzzle.
    Hint,
    /// Begins the puzzle anew.
    RestartPuzzle,
    /// Returns to the lesson.
    ReturnToLesson,
    /// Shows the learner's own run of the previous task.
    ShowStudentRun,
    /// Shows or hides the script of the step.
    ToggleScript,
    /// Changes the text of one's own lesson.
    SetDraft(String),
    /// Opens one's own lesson from the text of a file, or says why there is none.
    FileLoaded(Result<String, String>),
    /// Announces one's own lesson in several files, one for each language.
    ClearTranslations,
    /// One of these files, for the language with this code.
    TranslationLoaded(String, Result<String, String>),
    /// Checks one's own lesson as `quorum-headless lesson` does.
    LintDraft,
    /// Switches between writing and reading.
    ToggleEditor,
    /// Changes or copies what the learner hands in.
    Submission(FormMessage),
}

/// A lesson that is open.
struct OpenLesson {
    name: String,
    /// The lesson as an address has it: its name, nothing for one's own, or the full text of one that came in a link.
    locator: String,
    /// The text of its file.
    source: String,
    guide: Guide,
    /// Who led its run, and when.
    leader_intervals: Vec<LeaderChange>,
    /// How far the learner has seen its run.
    furthest_seen: Position,
    /// The text below the story of each step: what is read while the run goes on, or when a task is done.
    epilogues: Vec<Text>,
    key_terms: Vec<&'static Term>,
    /// What the learner can hand in, and what they have so far.
    assignment: Assignment,
    homework: Homework,
    /// The run of the guide that the page knows: see [`Guide::session_generation`].
    run_generation: u64,
    /// What has come of the rule that the learner has broken, once the run has stopped.
    rule_violation: Option<RuleImpact>,
    /// The steps in which the learner has broken a rule.
    rule_breaking_steps: BTreeSet<usize>,
}

#[derive(Default)]
pub struct State {
    pub course: Shared<Vec<ListedLesson>>,
    /// How far somebody is in the lessons.
    pub progress: CourseProgress,
    pub symbols: KnownSymbols,
    /// Whether a learning platform marks the answers.
    pub is_lms_graded: bool,
    /// The text for a screen reader.
    pub announcement: String,
    /// The lesson and the step whose marks are explained.
    legend_step: Option<(String, usize)>,
    /// The run that the browser has stored since the last visit.
    saved_session: Option<Session>,
    open: Option<OpenLesson>,
    /// The lesson that will be open once its run has replaced the present one.
    pending_open: Option<OpenLesson>,
    /// The lesson that is being loaded.
    loading_name: Option<String>,
    error: Option<String>,
    /// Whether one's own lesson has changed since it was checked, and what was found then.
    needs_lint: bool,
    lint_output: String,
    shows_script: bool,
    /// One's own lesson, if there is one. `writes`: whether it is being written, and not read.
    pub draft: Option<Rc<str>>,
    pub is_editing: bool,
    /// One's own lesson by the codes of its languages, if it has several.
    translations: BTreeMap<String, String>,
    submission_form: SubmissionForm,
    pacer: Pacer,
    page: Option<LessonPage>,
    /// How far the learner is in this puzzle; `None` elsewhere.
    puzzle: Option<PuzzleStatus>,
    /// Whether somebody has asked for a hint who only has to wait.
    shows_wait_hint: bool,
    timeline: LessonTimeline,
    /// What the text refers to.
    pub highlights: Shared<Highlights>,
    /// The newest revision when the step began.
    step_start_revision: Revision,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Lesson;
    const PRIORITY: RefreshPriority = RefreshPriority::Stage;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::Open(name) => self.load(name, player),
            Message::SelectLesson(name) => self.navigate_to(name, player),
            Message::Loaded(from, text) => self.handle_loaded(&from, text, player),
            Message::ToggleScript => self.shows_script = !self.shows_script,
            Message::SetDraft(text) => self.set_draft(text, player),
            Message::FileLoaded(file) => {
                self.translations.clear();
                self.open_file(file, player);
            }
            Message::ClearTranslations => self.translations.clear(),
            Message::TranslationLoaded(code, file) => self.open_translation(code, file, player),
            Message::LintDraft => self.lint_draft(),
            // A lesson with mistakes cannot be read. They stand below its text.
            Message::ToggleEditor => self.is_editing = !self.is_editing || self.error.is_some(),
            Message::Submission(edit) => self.message(edit, player),
            Message::ShowStudentRun => {
                if let Some(open) = &self.open {
                    open.guide.show_student_run(&mut player.session);
                    player.playback.is_playing = false;
                }
            }
            Message::Hint => self.give_hint(player),
            _ => self.handle_navigation(&message, player),
        }
    }

    fn refresh(&mut self, player: &Player) {
        let Some(open) = &mut self.open else {
            self.page = None;
            return self.highlights.set_if_changed(Highlights::default());
        };
        let (guide, session) = (&open.guide, &player.session);
        let mut page = view::page(guide, session);
        let you = guide.decision().map(|decision| decision.member);
        let of_text = || {
            if page.is_exploring {
                Highlights::default()
            } else {
                Highlights {
                    items: guide.highlights().into_iter().cloned().collect(),
                    dims_others: matches!(
                        page.phase,
                        StepPhase::Reading | StepPhase::Asking | StepPhase::Stopped
                    ) && you.is_none(),
                    student_member: you,
                }
            }
        };
        let highlights = self.pacer.highlights(guide).unwrap_or_else(of_text);
        let played = guide.played_step();
        let position = match guide.phase() {
            phase if phase.is_playing() && !page.is_exploring => session.position(),
            StepPhase::Stopped | StepPhase::Done { by_learner: false } => played.stop,
            StepPhase::Finished => played.end,
            _ => played.from,
        };
        open.furthest_seen = open.furthest_seen.max(position);
        let position = (guide.step_index(), position);
        // Who has led is known of one run only, and a member that decides cannot know it.
        let shows_leaders = guide.lesson().has_one_cluster() && !guide.has_decisions();
        let reigns = if shows_leaders {
            &open.leader_intervals[..]
        } else {
            &[]
        };
        self.timeline = view::timeline(guide.played(), reigns, open.furthest_seen, position);
        // There, *Start again* leads back.
        page.is_exploring &= !guide.is_puzzle();
        self.page = Some(page);
        self.highlights.set_if_changed(highlights);
        self.refresh_puzzle(session);
    }

    /// A lesson is checked when its author pauses, since that takes longer than reading it.
    fn background_work(&self) -> Option<(Message, u32)> {
        const PAUSE_MS: u32 = 600;
        let is_due = self.is_editing && self.needs_lint && self.error.is_none();
        is_due.then_some((Message::LintDraft, PAUSE_MS))
    }

    /// The next run has a lesson only if it was opened for one.
    fn reset(&mut self) {
        *self = State {
            course: self.course.clone(),
            progress: std::mem::take(&mut self.progress),
            symbols: std::mem::take(&mut self.symbols),
            is_lms_graded: self.is_lms_graded,
            needs_lint: self.needs_lint,
            open: self.pending_open.take(),
            draft: self.draft.take(),
            is_editing: self.is_editing,
            translations: std::mem::take(&mut self.translations),
            shows_script: self.shows_script,
            ..State::default()
        };
    }

    /// The text, for the workbench, which has the tools elsewhere.
    fn view(&self, _: &Player) -> Html {
        html! {
            <div class="words docked">
                {view_reader(self, Html::default())}{view_exploring_notice(self)}{view_footer(self)}
            </div>
        }
    }

    fn has_content(&self) -> bool {
        self.is_active()
    }
}

impl State {
    /// Whether a lesson is open, is being loaded, or could not be loaded.
    pub fn is_active(&self) -> bool {
        self.open.is_some() || self.loading_name.is_some() || self.error.is_some()
    }

    /// Keeps the run of the last visit. If the lesson that is opened next has the same run, it continues there.
    pub fn set_saved_run(&mut self, saved: Result<Saved, OpenError>) {
        self.saved_session = saved.ok().and_then(|saved| saved.replay().ok());
    }

    /// Whether a lesson is being loaded and none is open, so that the present run is of no interest.
    pub fn is_initial_load(&self) -> bool {
        self.loading_name.is_some() && self.open.is_none()
    }

    /// Whether a lesson is being loaded.
    pub fn is_loading(&self) -> bool {
        self.loading_name.is_some()
    }

    /// The name of the lesson that is being loaded, or else of the open one.
    pub fn name(&self) -> Option<&str> {
        let open = self.open.as_ref().map(|open| &open.name);
        self.loading_name.as_ref().or(open).map(String::as_str)
    }

    /// The same lesson as an address has it.
    pub fn locator(&self) -> Option<&str> {
        let open = self.open.as_ref().map(|open| &open.locator);
        self.loading_name.as_ref().or(open).map(String::as_str)
    }

    /// Where the learner is in the open lesson.
    pub fn guide(&self) -> Option<&Guide> {
        self.open.as_ref().map(|open| &open.guide)
    }

    /// The name of the lesson, the step from 0, and the number of steps.
    pub fn step_position(&self) -> Option<(String, usize, usize)> {
        let open = self.open.as_ref()?;
        let steps = open.guide.lesson().steps.len();
        Some((open.name.clone(), open.guide.step_index(), steps))
    }

    /// Whether the answer that the learner has chosen in this step is right. The reply to it comes later.
    pub fn is_answer_correct(&self) -> Option<bool> {
        let guide = self.guide()?;
        let chosen = guide.question()?.choices.get(guide.chosen_answer()?)?;
        Some(chosen.is_right)
    }

    /// What the learner is doing.
    pub fn phase(&self) -> Option<StepPhase> {
        self.guide().map(Guide::phase)
    }

    /// Whether the learner has left the lesson to explore the run.
    pub fn is_exploring(&self, player: &Player) -> bool {
        let guide = self.guide();
        guide.is_some_and(|guide| guide.is_exploring(&player.session))
    }

    /// The kind of step, for the style sheet.
    pub fn step_css_kind(&self) -> Option<&'static str> {
        let guide = self.guide()?;
        match (guide.question(), guide.task()) {
            _ if guide.phase() == StepPhase::Finished => None,
            (Some(_), _) => Some("asks"),
            (None, Some(_)) => Some("does"),
            (None, None) => None,
        }
    }

    /// Whether a question is open.
    pub fn is_asking(&self, player: &Player) -> bool {
        self.phase() == Some(StepPhase::Asking) && !self.is_exploring(player)
    }

    /// The proof that was made, if there is one.
    #[cfg(test)]
    pub fn submission_link(&self) -> Option<String> {
        self.submission_form.link.clone()?.ok()
    }

    /// Why the lesson that was asked for cannot be opened.
    pub fn error(&self) -> Option<&str> {
        self.error.as_deref()
    }

    /// Whether a part of the page is shown in the present step: if the step names it and, in a task, if an earlier step
    /// did.
    pub fn shows_part(&self, part: UiPart) -> bool {
        let task = self.guide().filter(|guide| guide.task().is_some());
        let is_kept = task.is_some_and(|guide| match part {
            // A task that is done in the console needs the room of the form.
            UiPart::Write if self.step_lists_part(UiPart::Console) => {
                client_requests(&guide.played_step().actions).any(|request| request.key().is_some())
            }
            _ => !CERTAINTY_PARTS.contains(&part),
        });
        !self.shows_summary()
            && (self.step_lists_part(part) || is_kept && self.has_introduced_part(part))
    }

    /// Whether the present step shows when the latest write became certain.
    pub fn shows_certainty(&self) -> bool {
        CERTAINTY_PARTS
            .into_iter()
            .any(|part| self.shows_part(part))
    }

    /// Whether the present step or an earlier one has shown when a write became certain.
    pub fn has_shown_certainty(&self) -> bool {
        CERTAINTY_PARTS
            .into_iter()
            .any(|part| self.has_introduced_part(part))
    }

    /// Whether a script of the lesson sends a request of this kind.
    pub fn sends_request(&self, is_of_kind: fn(&Request) -> bool) -> bool {
        let mut steps = self
            .guide()
            .into_iter()
            .flat_map(|guide| &guide.played().steps);
        steps.any(|step| client_requests(&step.actions).any(is_of_kind))
    }

    /// Whether the present step or an earlier one names a part of the page.
    pub fn has_introduced_part(&self, part: UiPart) -> bool {
        self.guide()
            .is_some_and(|guide| guide.visible_parts().contains(&part))
    }

    /// Whether the present step names a part of the page.
    pub fn step_lists_part(&self, part: UiPart) -> bool {
        let guide = self.guide();
        // What comes of a decision is seen in the logs.
        let decides = |guide: &Guide| part == UiPart::Log && guide.decision().is_some();
        guide.is_some_and(|guide| decides(guide) || guide.step().parts().any(|named| named == part))
    }

    /// Whether this is a task in which somebody may have to cut the network: the lesson does, or the task is a puzzle, whose
    /// solution it must not give away.
    pub fn may_need_partition(&self) -> bool {
        let Some(guide) = self.guide().filter(|guide| guide.task().is_some()) else {
            return false;
        };
        let actions = guide.played().steps.iter().flat_map(|step| &step.actions);
        let mut cuts = actions.filter(|item| matches!(item.action, Action::Partition { .. }));
        guide.is_puzzle() || cuts.next().is_some()
    }

    /// Goes to another place of the lesson.
    fn handle_navigation(&mut self, message: &Message, player: &mut Player) {
        let Some(OpenLesson { guide, .. }) = &mut self.open else {
            return;
        };
        self.error = None;
        let session = &mut player.session;
        match message {
            Message::Next if guide.forward_label() == ForwardLabel::NextLesson => {
                if let Some(next) = self.next_in_course() {
                    self.navigate_to(next.slug.clone(), player);
                }
                return;
            }
            Message::Skip if !guide.phase().is_playing() => return,
            Message::Next | Message::Skip => guide.next(session),
            Message::Back => guide.back(session),
            Message::GoToStep(step) => guide.open_step(*step, session),
            Message::Answer(choice) => guide.answer(*choice, session),
            Message::ShowSolution => self.pacer.start_solution(),
            Message::RestartPuzzle => guide.start_again(session),
            _ => guide.return_to_lesson(session),
        }
        self.enter_phase_and_focus(player);
    }

    /// The lesson after the open one in the course.
    fn next_in_course(&self) -> Option<&ListedLesson> {
        let open = self.open.as_ref()?;
        let index = self
            .course
            .iter()
            .position(|lesson| lesson.slug == open.name)?;
        self.course.get(index + 1)
    }
}

/// The client requests among the actions of a script.
fn client_requests(actions: &[RecordedAction]) -> impl Iterator<Item = &Request> {
    actions.iter().filter_map(|item| match &item.action {
        Action::Request { request, .. } => Some(request),
        _ => None,
    })
}
