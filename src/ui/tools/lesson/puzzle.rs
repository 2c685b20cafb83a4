//! The controls and feedback of a puzzle: move counter, hints on request, and restart button.

use super::feedback::Feedback;
use super::rich_text::{plain_text, view_spans, view_text};
use super::{Message, OpenLesson, State};
use crate::ui::components::button;
use crate::ui::player::Player;
use quorum_lesson_view::{LessonPage, Passage};
use quorum_lessons::{Guide, HintOutcome, StepPhase, StyledSpan};
use quorum_timeline::Session;
use quorum_words::tr;
use yew::prelude::*;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct PuzzleStatus {
    /// The number of moves that the student has made, and the number in the lesson's solution.
    moves_and_par: (usize, usize),
    /// Whether another hint is available.
    has_hint: bool,
    /// The explanation to show when the student's attempt looks like a solution to the puzzle but isn't one.
    near_miss_feedback: Option<Vec<StyledSpan>>,
    /// Whether the student has left the puzzle attempt for another time or history branch. Moves there don't count.
    is_exploring: bool,
}

impl PuzzleStatus {
    /// Returns the status of the current puzzle, or `None` if the lesson step is not a puzzle.
    pub(crate) fn from_guide(guide: &Guide, session: &Session) -> Option<PuzzleStatus> {
        guide.is_puzzle().then(|| PuzzleStatus {
            moves_and_par: (guide.move_count(session), guide.reference_move_count()),
            has_hint: guide.has_hint(session),
            near_miss_feedback: guide.near_miss(session).map(<[StyledSpan]>::to_vec),
            is_exploring: guide.is_exploring(session),
        })
    }
}

fn spans_to_text(line: &[StyledSpan]) -> String {
    line.iter().map(|span| span.text.as_str()).collect()
}

impl State {
    /// Recomputes the puzzle's status. If the student's attempt has just become a near miss (it looks like a solution
    /// but isn't), announces the reason to screen readers.
    pub(super) fn refresh_puzzle(&mut self, session: &Session) {
        let guide = self.open_lesson.as_ref().map(|open| &open.guide);
        let puzzle = guide.and_then(|guide| PuzzleStatus::from_guide(guide, session));
        let near_miss = |puzzle: &Option<PuzzleStatus>| puzzle.as_ref()?.near_miss_feedback.clone();
        if let Some(feedback) = near_miss(&puzzle).filter(|_| near_miss(&self.puzzle).is_none()) {
            self.announcement = spans_to_text(&feedback);
        }
        let moves = |puzzle: &Option<PuzzleStatus>| Some(puzzle.as_ref()?.moves_and_par);
        self.shows_wait_hint &= moves(&puzzle) == moves(&self.puzzle);
        self.puzzle = puzzle;
    }

    /// Reveals the next puzzle hint, or tells the student to wait if letting the simulation run reaches the next goal.
    pub(super) fn give_hint(&mut self, player: &Player) {
        let Some(open) = &mut self.open_lesson else {
            return;
        };
        self.shows_wait_hint = open.guide.request_hint(&player.session) == HintOutcome::Wait;
        let hints = open.guide.revealed_hints();
        let hint = hints.last().filter(|_| !self.shows_wait_hint);
        self.announcement = match hint {
            Some(hint) => plain_text(hint.text),
            None => tr!("puzzle.time").to_owned(),
        };
    }
}

pub(crate) fn view_puzzle_controls(page: &LessonPage, puzzle: &PuzzleStatus) -> Html {
    let is_solving = page.phase == StepPhase::Solving;
    let (move_count, par) = puzzle.moves_and_par;
    let count = match page.phase {
        StepPhase::Done { by_student: true } if move_count <= par => {
            tr!("puzzle.fewest", moves = move_count)
        }
        StepPhase::Done { by_student: true } => {
            tr!("puzzle.more", moves = move_count, fewest = par)
        }
        StepPhase::Solving => tr!("puzzle.moves", moves = move_count),
        _ => String::new(),
    };
    let help = if puzzle.has_hint {
        button("btn", tr!("lesson.hint"), Message::Hint)
    } else {
        button("btn", tr!("lesson.show-me"), Message::ShowSolution)
    };
    html! {
        <div class="row moves">
            if !count.is_empty() { <span data-testid="moves">{count}</span> }
            if is_solving { {help} }
            {button("btn", tr!("puzzle.again"), Message::RestartPuzzle)}
        </div>
    }
}

/// Renders the latest puzzle hint and the feedback on the student's current attempt.
pub(crate) fn view_puzzle_feedback(
    page: &LessonPage,
    puzzle: &PuzzleStatus,
    open: &OpenLesson,
    state: &State,
) -> Html {
    let hint = page.hints.last().filter(|_| !state.shows_wait_hint);
    let has_note = puzzle.near_miss_feedback.is_some() || puzzle.is_exploring;
    let has_feedback = has_note || state.shows_wait_hint || hint.is_some();
    if page.phase != StepPhase::Solving || !has_feedback {
        return Html::default();
    }
    // The last paragraph is the one that stays in view, so the result of the latest move comes after the hint.
    let notes = [
        state.shows_wait_hint.then(|| tr!("puzzle.time")),
        puzzle.is_exploring.then(|| tr!("lesson.exploring")),
    ];
    let notes = notes.into_iter().flatten();
    let mut text = hint.map(|hint| plain_text(&hint.text)).unwrap_or_default();
    text.extend(notes.clone());
    text += &spans_to_text(puzzle.near_miss_feedback.as_deref().unwrap_or_default());
    html! {
        <Feedback {text}>
            <div class="lesson-hint" data-testid="hint">
                if let Some(hint) = hint { {view_text(hint, &open.url_id)} }
                {for notes.map(|note| html! { <p>{note}</p> })}
                if let Some(feedback) = &puzzle.near_miss_feedback { <p data-testid="almost">{view_spans(feedback, &Passage::default(), &open.url_id)}</p> }
            </div>
        </Feedback>
    }
}
