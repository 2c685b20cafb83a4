//! What a puzzle has below its goals: the number of moves, help for those who ask for it, and a new start.

use super::feedback::Feedback;
use super::words::{spans, words};
use super::{Message, Open, State};
use crate::lessons::{Guide, HelpOutcome, StepPhase, StyledSpan};
use crate::timeline::Session;
use crate::ui::elements::button;
use crate::ui::run::Run;
use crate::view::lesson::{LessonPage, PageText};
use crate::words::tr;
use yew::prelude::*;

/// How far a learner is in a puzzle.
#[derive(Clone, PartialEq, Debug)]
pub struct Puzzle {
    /// How many moves the learner has made, and how many the story has.
    moves: (usize, usize),
    /// Whether there is another hint.
    has_hint: bool,
    /// Why the present attempt does not count, although one may think so.
    near_miss: Option<Vec<StyledSpan>>,
    /// Whether the learner has gone to a moment or a run in which nothing counts.
    explores: bool,
}

impl Puzzle {
    /// `None` in other steps.
    pub fn of(guide: &Guide, session: &Session) -> Option<Puzzle> {
        guide.is_puzzle().then(|| Puzzle {
            moves: (guide.moves(session), guide.fewest_moves()),
            has_hint: guide.has_hint(session),
            near_miss: guide.near_miss(session).map(<[StyledSpan]>::to_vec),
            explores: guide.is_exploring(session),
        })
    }
}

/// The words of a sentence without its style.
fn plain(line: &[StyledSpan]) -> String {
    line.iter().map(|span| span.text.as_str()).collect()
}

impl State {
    /// Looks how far the learner is in a puzzle. A screen reader says at once why an attempt does not count.
    pub(super) fn refresh_puzzle(&mut self, session: &Session) {
        let guide = self.open.as_ref().map(|open| &open.guide);
        let puzzle = guide.and_then(|guide| Puzzle::of(guide, session));
        let near_miss = |puzzle: &Option<Puzzle>| puzzle.as_ref()?.near_miss.clone();
        if let Some(why) = near_miss(&puzzle).filter(|_| near_miss(&self.puzzle).is_none()) {
            self.said = plain(&why);
        }
        let moves = |puzzle: &Option<Puzzle>| puzzle.as_ref().map(|puzzle| puzzle.moves);
        self.needs_time &= moves(&puzzle) == moves(&self.puzzle);
        self.puzzle = puzzle;
    }

    /// Gives the next hint to somebody who has asked for it. Whoever has done enough learns that instead.
    pub(super) fn help(&mut self, run: &Run) {
        let Some(open) = &mut self.open else {
            return;
        };
        self.needs_time = open.guide.request_help(&run.session) == HelpOutcome::Time;
        let hints = open.guide.revealed_hints();
        let hint = hints.last().filter(|_| !self.needs_time);
        self.said = match hint {
            Some(hint) => super::words::plain(hint.text),
            None => tr!("puzzle.time").to_owned(),
        };
    }
}

pub fn puzzle(page: &LessonPage, puzzle: &Puzzle) -> Html {
    let does = page.phase == StepPhase::Doing;
    let (made, fewest) = puzzle.moves;
    let count = match page.phase {
        StepPhase::Done { by_learner: true } if made <= fewest => {
            tr!("puzzle.fewest", moves = made)
        }
        StepPhase::Done { by_learner: true } => tr!("puzzle.more", moves = made, fewest = fewest),
        StepPhase::Doing => tr!("puzzle.moves", moves = made),
        _ => String::new(),
    };
    let help = match puzzle.has_hint {
        true => button("btn", tr!("lesson.hint"), Message::Hint),
        false => button("btn", tr!("lesson.show-me"), Message::ShowMe),
    };
    html! {
        <div class="row moves">
            if !count.is_empty() { <span data-testid="moves">{count}</span> }
            if does { {help} }
            {button("btn", tr!("puzzle.again"), Message::StartAgain)}
        </div>
    }
}

/// What the learner is told about the present attempt, and the latest hint.
pub fn advice(page: &LessonPage, puzzle: &Puzzle, open: &Open, state: &State) -> Html {
    let hint = page.hints.last().filter(|_| !state.needs_time);
    let has_news = puzzle.near_miss.is_some() || puzzle.explores;
    let is_told = has_news || state.needs_time || hint.is_some();
    if page.phase != StepPhase::Doing || !is_told {
        return Html::default();
    }
    // The last paragraph is the one that stays in view, so the result of the latest move comes after the hint.
    let notes = [
        state.needs_time.then(|| tr!("puzzle.time")),
        puzzle.explores.then(|| tr!("lesson.exploring")),
    ];
    let notes = notes.into_iter().flatten();
    let text = { hint.map(|hint| super::words::plain(&hint.text)).into_iter() }
        .chain(notes.clone().map(str::to_owned))
        .chain(puzzle.near_miss.as_deref().map(plain));
    html! {
        <Feedback text={text.collect::<String>()}>
            <div class="lesson-hint" data-testid="hint">
                if let Some(hint) = hint { {words(hint, &open.address)} }
                {for notes.map(|note| html! { <p>{note}</p> })}
                if let Some(why) = &puzzle.near_miss { <p data-testid="almost">{spans(why, &PageText::default(), &open.address)}</p> }
            </div>
        </Feedback>
    }
}
