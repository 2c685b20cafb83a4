//! What the guide does for a learner who solves a puzzle.

use super::{Guide, Phase};
use crate::lesson::Puzzle;
use crate::text::Span;
use quorum_timeline::Session;

/// How long a learner may have to wait for the next goal, in microseconds.
const PATIENCE_US: u64 = 5_000_000;

/// What somebody gets who asks for help in a puzzle.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Help {
    /// Another hint: [`Guide::hints`] has it.
    Hint,
    /// The learner has done enough: the next goal is reached as soon as time passes.
    Time,
    /// There is no other hint.
    Nothing,
}

impl Guide {
    /// Whether the task counts the moves.
    pub fn is_puzzle(&self) -> bool {
        self.puzzle().is_some()
    }

    pub(super) fn puzzle(&self) -> Option<&Puzzle> {
        self.besides.get(self.step)?.puzzle.as_ref()
    }

    /// Begins the task anew, with no moves.
    pub fn start_again(&mut self, session: &mut Session) {
        self.open(self.step, session);
        // Who begins anew has seen enough of what they did.
        self.own = None;
    }

    /// Why the present attempt does not count, although one may think so.
    pub fn near_miss(&self, session: &Session) -> Option<&[Span]> {
        if self.phase != Phase::Doing || self.is_exploring(session) {
            return None;
        }
        let (goal, names) = (self.reached(), &self.place().names);
        let mut misses = self.puzzle()?.near_misses.iter();
        let miss =
            misses.find(|miss| miss.goal == goal && miss.condition.holds(session.moment(), names));
        miss.map(|miss| &miss.text[..])
    }

    /// Whether there is another hint for the next goal of a puzzle. Hints about what is done do not count.
    pub fn has_hint(&self, session: &Session) -> bool {
        self.phase == Phase::Doing && self.next_needed(session).is_some()
    }

    /// Helps a learner who has asked for it.
    pub fn help(&mut self, session: &Session) -> Help {
        let next = self.next_needed(session);
        match next.filter(|_| self.phase == Phase::Doing) {
            None => Help::Nothing,
            Some(_) if self.needs_only_time(session) => Help::Time,
            Some(hint) => {
                self.given.push(hint);
                Help::Hint
            }
        }
    }

    fn next_needed(&self, session: &Session) -> Option<usize> {
        self.next_hint(|hint| self.is_needless(hint, session))
    }

    /// Whether what a hint says is done.
    pub(super) fn is_needless(&self, hint: usize, session: &Session) -> bool {
        let needless = self.puzzle().and_then(|puzzle| puzzle.needless.get(hint));
        let needless = needless.and_then(Option::as_ref);
        needless.is_some_and(|condition| condition.holds(session.moment(), &self.place().names))
    }

    /// Whether the next goal is reached if nobody does anything more.
    pub(super) fn needs_only_time(&self, session: &Session) -> bool {
        let (Some(free), Some(task)) = (&self.free, self.task()) else {
            return false;
        };
        let mut future = session.clone();
        // What the learner did later, if they have gone back, does not happen there.
        future.fork();
        future.advance(PATIENCE_US);
        let mut watch = free.watch.clone();
        watch.look(&future, &task.goals, &self.place().names);
        watch.reached() > self.reached()
    }
}
