//! What a puzzle has below its goals: the number of moves, help for those who ask for it, and a new start.

use super::feedback::Feedback;
use super::rich_text::{view_spans, view_text};
use super::{Message, OpenLesson, State};
use crate::lessons::{Guide, HelpOutcome, StepPhase, StyledSpan};
use crate::timeline::Session;
use crate::ui::components::button;
use crate::ui::player::Player;
use crate::view::lesson::{LessonPage, PageText};
use crate::words::tr;
use yew::prelude::*;

/// How far a learner is in a puzzle.
#[derive(Clone, PartialEq, Debug)]
pub struct PuzzleStatus {
    /// How many moves the learner has made, and how many the story has.
    moves_and_par: (usize, usize),
    /// Whether there is another hint.
    has_hint: bool,
    /// Why the present attempt does not count, although one may think so.
    near_miss: Option<Vec<StyledSpan>>,
    /// Whether the learner has gone to a moment or a run in which nothing counts.
    is_exploring: bool,
}

impl PuzzleStatus {
    /// `None` in other steps.
    pub fn from_guide(guide: &Guide, session: &Session) -> Option<PuzzleStatus> {
        guide.is_puzzle().then(|| PuzzleStatus {
            moves_and_par: (guide.moves(session), guide.fewest_moves()),
            has_hint: guide.has_hint(session),
            near_miss: guide.near_miss(session).map(<[StyledSpan]>::to_vec),
            is_exploring: guide.is_exploring(session),
        })
    }
}

/// The words of a sentence without its style.
fn spans_to_text(line: &[StyledSpan]) -> String {
    line.iter().map(|span| span.text.as_str()).collect()
}

impl State {
    /// Looks how far the learner is in a puzzle. A screen reader says at once why an attempt does not count.
    pub(super) fn refresh_puzzle(&mut self, session: &Session) {
        let guide = self.open.as_ref().map(|open| &open.guide);
        let puzzle = guide.and_then(|guide| PuzzleStatus::from_guide(guide, session));
        let near_miss = |puzzle: &Option<PuzzleStatus>| puzzle.as_ref()?.near_miss.clone();
        if let Some(why) = near_miss(&puzzle).filter(|_| near_miss(&self.puzzle).is_none()) {
            self.announcement = spans_to_text(&why);
        }
        let moves =
            |puzzle: &Option<PuzzleStatus>| puzzle.as_ref().map(|puzzle| puzzle.moves_and_par);
        self.shows_wait_hint &= moves(&puzzle) == moves(&self.puzzle);
        self.puzzle = puzzle;
    }

    /// Gives the next hint to somebody who has asked for it. Whoever has done enough learns that instead.
    pub(super) fn give_hint(&mut self, player: &Player) {
        let Some(open) = &mut self.open else {
            return;
        };
        self.shows_wait_hint = open.guide.request_help(&player.session) == HelpOutcome::Time;
        let hints = open.guide.revealed_hints();
        let hint = hints.last().filter(|_| !self.shows_wait_hint);
        self.announcement = match hint {
            Some(hint) => super::rich_text::plain_text(hint.text),
            None => tr!("puzzle.time").to_owned(),
        };
    }
}

pub fn view_puzzle_controls(page: &LessonPage, puzzle: &PuzzleStatus) -> Html {
    let is_solving = page.phase == StepPhase::Doing;
    let (made, fewest) = puzzle.moves_and_par;
    let count = match page.phase {
        StepPhase::Done { by_learner: true } if made <= fewest => {
            tr!("puzzle.fewest", moves = made)
        }
        StepPhase::Done { by_learner: true } => tr!("puzzle.more", moves = made, fewest = fewest),
        StepPhase::Doing => tr!("puzzle.moves", moves = made),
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

/// What the learner is told about the present attempt, and the latest hint.
pub fn view_puzzle_feedback(
    page: &LessonPage,
    puzzle: &PuzzleStatus,
    open: &OpenLesson,
    state: &State,
) -> Html {
    let hint = page.hints.last().filter(|_| !state.shows_wait_hint);
    let has_news = puzzle.near_miss.is_some() || puzzle.is_exploring;
    let has_feedback = has_news || state.shows_wait_hint || hint.is_some();
    if page.phase != StepPhase::Doing || !has_feedback {
        return Html::default();
    }
    // The last paragraph is the one that stays in view, so the result of the latest move comes after the hint.
    let notes = [
        state.shows_wait_hint.then(|| tr!("puzzle.time")),
        puzzle.is_exploring.then(|| tr!("lesson.exploring")),
    ];
    let notes = notes.into_iter().flatten();
    let text = {
        hint.map(|hint| super::rich_text::plain_text(&hint.text))
            .into_iter()
    }
    .chain(notes.clone().map(str::to_owned))
    .chain(puzzle.near_miss.as_deref().map(spans_to_text));
    html! {
        <Feedback text={text.collect::<String>()}>
            <div class="lesson-hint" data-testid="hint">
                if let Some(hint) = hint { {view_text(hint, &open.locator)} }
                {for notes.map(|note| html! { <p>{note}</p> })}
                if let Some(why) = &puzzle.near_miss { <p data-testid="almost">{view_spans(why, &PageText::default(), &open.locator)}</p> }
            </div>
        </Feedback>
    }
}
