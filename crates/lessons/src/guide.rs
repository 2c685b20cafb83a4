//! A learner's way through a lesson.

mod decide;
mod free;
mod hints;
mod puzzle;
mod resume;
mod still;
mod travel;

pub use puzzle::Help;

use super::decision::PlayedDecision;
use super::lesson::{Besides, Lesson, Question, Step, Task};
use super::mark::Part;
use super::play::{Halo, Played, PlayedStep, Read, play};
use super::watch::Watch;
use free::Free;
use quorum_raft::rules::Rule;
use quorum_timeline::{BranchId, Position, Recording, Session};
use still::Still;

/// Where a learner is in a lesson, and where each button leads.
///
/// The lesson's run stays as it was played. While the learner reads a step, answers its question or does its task, the
/// session is on a separate branch that begins at the step's moment: time may pass there, and the learner may act,
/// while the lesson's story stays where it is. The branch is kept if the learner has acted on it; otherwise it is
/// deleted when the lesson goes on.
///
/// Call [`Guide::watch`] after letting time pass. The guide never lets time pass itself.
#[derive(Clone, Debug)]
pub struct Guide {
    lesson: Lesson,
    played: Played,
    step: usize,
    phase: Phase,
    /// The chosen answer to the question of this step, as a place among the choices.
    answer: Option<usize>,
    /// The puzzle or the decision of each step.
    besides: Vec<Besides>,
    /// The decision of this step.
    decision: Option<PlayedDecision>,
    /// The rule that the chosen answer breaks, and where the step is in the run without it.
    without: Option<(Rule, PlayedStep)>,
    /// How often another run has taken the place of the session.
    runs: u64,
    /// The last of the runs that were replaced, if the learner had acted in it.
    left: Option<Box<Session>>,
    /// The hints that were given for the next goal, as places among those of the task.
    given: Vec<usize>,
    /// Whether the run was stopped once while the learner read this step: its text is true only for a while.
    has_rested: bool,
    /// Where time stands still until the learner has done something; `None` while it passes.
    still: Option<Still>,
    /// Where the learner is free to act; `None` while the lesson plays.
    free: Option<Free>,
    /// Which goals are reached while the lesson does the task.
    shown: Option<Watch>,
    /// The run in which the learner did the task of this step, up to the moment when it was done.
    done: Option<Recording>,
    /// The run in which the learner did the previous task: its branch, and how far they were.
    own: Option<(BranchId, Position)>,
}

/// What a learner is doing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Phase {
    /// The learner reads the text of a step.
    Reading,
    /// The learner is asked what will happen.
    Asking,
    /// The run plays up to where it stops by itself.
    Playing,
    /// The run has stopped there, and the page says whether the answer was right.
    Stopped,
    /// The run plays on to the next step.
    GoingOn,
    /// The learner has a task to do.
    Doing,
    /// The lesson does the task for the learner.
    Showing,
    /// The task is done.
    Done {
        /// Whether the learner did it, and not the lesson.
        by_learner: bool,
    },
    /// The last step is over.
    Finished,
}

/// The label of the button that goes forward.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Forward {
    /// To the next step, or on with the story.
    Next,
    /// Past a question, a task, or what is playing.
    Skip,
    /// On with the run that has stopped.
    GoOn,
    /// To the next lesson.
    NextLesson,
}

/// Something that [`Guide::watch`] has noticed. The page announces it, and can stop time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum GuideEvent {
    /// The run has stopped at the moment that answers the question.
    Stopped,
    /// Time has passed while the learner read, for as long as the text stays true.
    Rested,
    /// Another step has begun, or the lesson is at its end.
    Opened,
    /// The learner has done what time has stood still for.
    Moved,
    /// One goal of the task is reached, and others are left.
    Reached,
    /// The task is done.
    Done,
}

impl Guide {
    /// Begins a lesson that was [played](super::play), at its first step.
    pub fn new(lesson: Lesson, played: Played, session: &mut Session) -> Guide {
        Guide::at(lesson, played, 0, session)
    }

    /// Begins at a step. The session has its cluster.
    fn at(lesson: Lesson, played: Played, step: usize, session: &mut Session) -> Guide {
        let mut guide = Guide {
            step: step.min(lesson.steps.len() - 1),
            lesson,
            played,
            phase: Phase::Reading,
            answer: None,
            besides: Vec::new(),
            decision: None,
            without: None,
            runs: 0,
            left: None,
            given: Vec::new(),
            has_rested: false,
            still: None,
            free: None,
            shown: None,
            done: None,
            own: None,
        };
        guide.open(step, session);
        guide
    }

    /// Reads in the file of the lesson which tasks are puzzles, and which questions are decisions. Call it after
    /// [`Guide::new`], [`Guide::resume`] and [`Guide::translate`]. Without it, they are tasks and questions like any other.
    /// Returns whether the step begins anew, since it has another decision now.
    pub fn read_file(&mut self, text: &str, session: &mut Session) -> bool {
        let (were_known, before) = (!self.besides.is_empty(), self.choices());
        self.besides = Lesson::read(text).map_or_else(|_| Vec::new(), |(_, besides)| besides);
        if !were_known && self.is_puzzle() {
            self.stand(session);
        }
        let is_other = self.phase != Phase::Finished && self.choices() != before;
        match is_other {
            true => self.open(self.step, session),
            false => self.point_anew(),
        }
        is_other
    }

    pub fn lesson(&self) -> &Lesson {
        &self.lesson
    }

    /// Goes on with the same lesson in another language. Returns `false` and changes nothing if that has another story:
    /// see [`Guide::resume`].
    pub fn translate(&mut self, lesson: Lesson) -> bool {
        // Halos are listed in the order of the text, which depends on the language.
        let Ok((_, mut played)) = play(&lesson) else {
            return false;
        };
        played.branch = self.played.branch;
        let places = |played: &Played| -> Vec<(Position, Position)> {
            let steps = played.steps.iter();
            steps.map(|step| (step.from, step.stop)).collect()
        };
        let is_same = places(&played) == places(&self.played);
        if is_same {
            (self.lesson, self.played) = (lesson, played);
        }
        is_same
    }

    /// How the lesson's run went.
    pub fn played(&self) -> &Played {
        &self.played
    }

    /// The number of the step, from 0. At the end it is that of the last one.
    pub fn number(&self) -> usize {
        self.step
    }

    pub fn step(&self) -> &Step {
        &self.lesson.steps[self.step]
    }

    /// Where the step is in the lesson's run, or in the run without the rule that the learner has broken.
    pub fn place(&self) -> &PlayedStep {
        match &self.without {
            Some((_, place)) => place,
            None => &self.played.steps[self.step],
        }
    }

    pub fn phase(&self) -> Phase {
        self.phase
    }

    pub fn text(&self) -> Read<'_> {
        Read {
            text: &self.step().text,
            halos: &self.place().text,
        }
    }

    pub fn question(&self) -> Option<&Question> {
        self.step().question.as_ref()
    }

    pub fn task(&self) -> Option<&Task> {
        self.step().task.as_ref()
    }

    /// How many goals of the task are reached. They are reached in order.
    pub fn reached(&self) -> usize {
        let goals = self.task().map_or(0, |task| task.goals.len());
        match (self.phase, &self.free, &self.shown) {
            (Phase::Doing, Some(free), _) => free.watch.reached(),
            (Phase::Showing | Phase::Done { by_learner: false }, _, Some(shown)) => shown.reached(),
            (Phase::Done { .. }, ..) => goals,
            _ => 0,
        }
    }

    /// How many moves the learner has made in this task. Those that they went back behind do not count.
    pub fn moves(&self, session: &Session) -> usize {
        let (from, here) = (self.place().from, session.position());
        let made = |run: &Recording, until: Position| {
            let actions = run.actions.iter();
            actions
                .filter(|action| from.step < action.step && action.step <= until.step)
                .count()
        };
        match &self.done {
            Some(run) => made(run, run.end),
            None => made(&session.recording(), here),
        }
    }

    /// How many moves the story of this task has.
    pub fn fewest_moves(&self) -> usize {
        self.place().actions.len()
    }

    /// The chosen answer, as a place among the choices.
    pub fn answered(&self) -> Option<usize> {
        self.answer
    }

    /// The reply to the chosen answer, once the run has stopped.
    pub fn reply(&self) -> Option<Read<'_>> {
        if self.phase != Phase::Stopped {
            return None;
        }
        let choice = self.answer?;
        Some(Read {
            text: &self.question()?.choices.get(choice)?.reply,
            halos: self.place().replies.get(choice)?,
        })
    }

    /// The run with which the learner has done the task of this step, up to where it was done: for a
    /// [proof](super::Proof).
    pub fn done(&self) -> Option<&Recording> {
        self.done.as_ref()
    }

    /// What is marked with a halo now.
    pub fn halos(&self) -> Vec<&Halo> {
        match self.phase {
            Phase::Doing if !self.given.is_empty() => {
                let last = self.hints().pop();
                last.into_iter().flat_map(|hint| hint.halos).collect()
            }
            Phase::Reading | Phase::Asking | Phase::Doing => {
                let place = self.place();
                place.text.iter().chain(&place.question).collect()
            }
            Phase::Stopped => self
                .reply()
                .into_iter()
                .flat_map(|reply| reply.halos)
                .collect(),
            _ => Vec::new(),
        }
    }

    /// The parts of the page that are open: those that the steps so far have mentioned.
    pub fn parts(&self) -> Vec<Part> {
        let steps = &self.lesson.steps[..=self.step];
        let mut parts: Vec<Part> = steps.iter().flat_map(Step::parts).collect();
        parts.sort_unstable();
        parts.dedup();
        parts
    }

    /// The label of the button that goes forward.
    pub fn forward(&self) -> Forward {
        match self.phase {
            Phase::Asking | Phase::Playing | Phase::GoingOn | Phase::Doing | Phase::Showing => {
                Forward::Skip
            }
            Phase::Stopped if self.place().stop < self.place().end => Forward::GoOn,
            Phase::Reading | Phase::Stopped | Phase::Done { .. } => Forward::Next,
            Phase::Finished => Forward::NextLesson,
        }
    }

    /// Carries out the button that goes forward. Does nothing at the end of the lesson, since the guide does not know
    /// the next one.
    pub fn next(&mut self, session: &mut Session) {
        let PlayedStep {
            from, stop, end, ..
        } = *self.place();
        match self.phase {
            Phase::Reading if from < stop => self.play(Phase::Playing, from, session),
            Phase::Stopped if stop < end => self.play(Phase::GoingOn, stop, session),
            Phase::Playing | Phase::GoingOn | Phase::Showing => self.arrive(session),
            Phase::Stopped if self.without.is_some() => self.open(self.step, session),
            Phase::Finished => {}
            _ => self.open(self.step + 1, session),
        }
    }

    /// Goes back: to the beginning of the step if its story has begun, else to the step before.
    pub fn back(&mut self, session: &mut Session) {
        let step = self.step.saturating_sub(usize::from(!self.has_begun()));
        self.open(step, session);
    }

    /// Whether there is something to go back to.
    pub fn can_go_back(&self) -> bool {
        self.step > 0 || self.has_begun()
    }

    fn has_begun(&self) -> bool {
        !matches!(self.phase, Phase::Reading | Phase::Asking | Phase::Doing)
    }

    /// Goes to the beginning of a step, by its number from 0; behind the last one, to the end of the lesson.
    pub fn open(&mut self, step: usize, session: &mut Session) {
        let last = self.lesson.steps.len() - 1;
        self.own = self.own_run(session);
        let left = std::mem::replace(&mut self.step, step.min(last));
        let is_elsewhere = self.lesson.start_of(left) != self.lesson.start_of(self.step);
        if self.without.take().is_some() || is_elsewhere {
            self.play_again(session);
        }
        (self.answer, self.given, self.done) = (None, Vec::new(), None);
        self.phase = match self.step() {
            _ if step > last => Phase::Finished,
            Step {
                question: Some(_), ..
            } => Phase::Asking,
            Step { task: Some(_), .. } => Phase::Doing,
            _ => Phase::Reading,
        };
        self.find_decision(session);
        // At the end no text describes another moment, so the learner keeps looking at what they have done.
        if self.phase != Phase::Finished || self.own.is_none() {
            self.rest(session);
        }
    }

    /// The run in which the learner has acted in the task that they leave, and how far they are.
    fn own_run(&self, session: &Session) -> Option<(BranchId, Position)> {
        let does = matches!(self.phase, Phase::Doing | Phase::Done { by_learner: true });
        let has_acted = self.free.as_ref()?.has_acted(session);
        let is_own = does && has_acted && !self.is_exploring(session);
        is_own.then(|| (session.current_branch(), session.position()))
    }

    /// Whether the lesson shows its own run again, although the learner did the previous task in another one.
    pub fn has_own_run(&self) -> bool {
        self.own.is_some() && matches!(self.phase, Phase::Reading | Phase::Asking | Phase::Doing)
    }

    /// Goes to the run in which the learner did the previous task.
    pub fn show_own_run(&self, session: &mut Session) {
        if let Some((branch, at)) = self.own
            && session.switch_branch(branch).is_ok()
        {
            session.seek_position(at);
        }
    }

    /// Chooses an answer, by its place. The run begins to play.
    pub fn answer(&mut self, choice: usize, session: &mut Session) {
        let choices = self.question().map_or(0, |question| question.choices.len());
        if self.phase == Phase::Asking && choice < choices {
            self.answer = Some(choice);
            self.break_rule(choice, session);
            self.play(Phase::Playing, self.begins(), session);
        }
    }

    /// Lets the lesson do the task: the session is at its beginning, and [`PlayedStep::actions`] has what will be done.
    pub fn show_me(&mut self, session: &mut Session) {
        if self.phase == Phase::Doing {
            self.play(Phase::Showing, self.place().from, session);
            self.shown = Some(Watch::new(session));
        }
    }

    /// Looks which goals are reached while the lesson does the task.
    fn watch_shown(&mut self, session: &Session) {
        let task = self.lesson.steps[self.step].task.as_ref();
        if let (Some(task), Some(shown)) = (task, &mut self.shown) {
            let names = &self.played.steps[self.step].names;
            shown.look(session, &task.goals, names);
        }
    }

    /// Goes back to the moment that the text describes. A task starts again from its beginning.
    pub fn come_back(&mut self, session: &mut Session) {
        match self.phase {
            Phase::Playing | Phase::Showing => self.play(self.phase, self.begins(), session),
            Phase::GoingOn => self.play(self.phase, self.place().stop, session),
            Phase::Finished if self.own.is_some() => self.show_own_run(session),
            _ => self.rest(session),
        }
    }

    /// Whether the learner has gone their own way: has acted without being asked to, or gone to a moment that the text
    /// does not describe.
    pub fn is_exploring(&self, session: &Session) -> bool {
        let (branch, here) = (session.current_branch(), session.position());
        let from = self.place().from;
        // Here the learner is asked to act, or may.
        let may_act = matches!(
            self.phase,
            Phase::Doing | Phase::Done { .. } | Phase::Finished
        );
        match &self.free {
            None => branch != self.played.branch || here < from,
            // Time waits for whoever decides.
            _ if self.phase == Phase::Asking
                && self.decision.is_some()
                && here != self.begins() =>
            {
                true
            }
            Some(free) if may_act => !free.leads_to(branch, session) || here < free.from,
            Some(free) => branch != free.branch || here < free.from || !free.is_untouched(session),
        }
    }

    /// Notices what has happened since the last call. If the run has reached the place where it should stop, the
    /// playhead is put exactly there.
    pub fn watch(&mut self, session: &mut Session) -> Option<GuideEvent> {
        if self.is_exploring(session) {
            return None;
        }
        match self.phase {
            Phase::Reading | Phase::Asking => {
                let PlayedStep { from, calm_us, .. } = *self.place();
                let until = from.time.after(calm_us);
                // A learner who lets time pass after that wants to see more.
                let rests = !self.has_rested && session.now() > until;
                if rests {
                    self.has_rested = true;
                    session.seek(until);
                }
                rests.then_some(GuideEvent::Rested)
            }
            Phase::Doing => self.watch_task(session),
            Phase::Done { .. } => self.goes_on(session).then_some(GuideEvent::Moved),
            Phase::Playing | Phase::GoingOn | Phase::Showing => {
                if self.phase == Phase::Showing {
                    self.watch_shown(session);
                }
                if self.goes_to() > session.position() {
                    return None;
                }
                self.arrive(session);
                Some(match self.phase {
                    Phase::Stopped => GuideEvent::Stopped,
                    Phase::Done { .. } => GuideEvent::Done,
                    _ => GuideEvent::Opened,
                })
            }
            Phase::Stopped | Phase::Finished => None,
        }
    }

    /// The same while the learner does a task.
    fn watch_task(&mut self, session: &mut Session) -> Option<GuideEvent> {
        let moves = self.goes_on(session);
        let helpful = self.helpful();
        let goals = &self.lesson.steps[self.step].task.as_ref()?.goals;
        let names = &self.played.steps[self.step].names;
        let watch = &mut self.free.as_mut()?.watch;
        let before = watch.reached();
        let at = watch.look(session, goals, names);
        let (reached, all) = (watch.reached(), goals.len());
        // The hints were for a goal that is reached now.
        if self.helpful() != helpful {
            self.given.clear();
        }
        let needed = |hint: &usize| !self.is_needless(*hint, session);
        self.given = self.given.iter().copied().filter(needed).collect();
        let Some(at) = at.filter(|_| reached > before || reached == all) else {
            return moves.then_some(GuideEvent::Moved);
        };
        if reached == all {
            self.done = Some(session.recording().until(at));
            self.phase = Phase::Done { by_learner: true };
            self.still = None;
        }
        // Nobody should have to press Play only to see the next goal reached.
        if self.is_puzzle() && (reached == all || !self.needs_only_time(session)) {
            self.stop_at(at, session);
        }
        Some(match reached == all {
            true => GuideEvent::Done,
            false => GuideEvent::Reached,
        })
    }

    /// Microseconds until the next decisive moment; `None` if nothing is playing.
    pub fn until_moment(&self, session: &Session) -> Option<u64> {
        let (here, place) = (session.position(), self.place());
        // The run shows the answer where it stops.
        let stop = self.question().map(|_| &place.stop);
        let moments = place.moments.iter().chain(stop);
        let next = moments.filter(|moment| self.free.is_none() && **moment > here);
        Some(next.min()?.time.since(here.time))
    }
}
