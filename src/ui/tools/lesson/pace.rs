//! How fast the run of a lesson plays, and when a learner gets help.

use crate::cluster::Action;
use crate::lessons::{Guide, Highlight, StepPhase, UiPart};
use crate::timeline::{Position, Session};
use crate::ui::run::{Highlights, Run, Speed, Wait};

/// Steps of the speed scale: the usual one, and the one for this many microseconds before the decisive moment.
const SPEED: usize = 4;
const BEFORE_MOMENT: (u64, usize) = (25_000, 2);
/// In a film of more than this many microseconds, slow motion is a step faster: the learner has waited already.
const LONG_FILM_US: u64 = 75_000;
/// The step of the speed scale while the decisive moment is at least this many microseconds away.
const LONG_BEFORE: [(u64, usize); 2] = [(300_000, 8), (120_000, 7)];
/// Time passes faster while no message is on its way. To show how the timers run out, it passes this many steps slower
/// than that in the last microseconds before the decisive moment.
const STEADY: (u64, usize) = (120_000, 2);
/// After this time without progress there is a hint. After the same time again there is another one, or an offer to do
/// the task. In microseconds of wall-clock time.
const HINT_US: u64 = 20_000_000;
/// How long a control is shown before the lesson presses it, in microseconds.
const CONTROL_US: u64 = 1_600_000;
/// How long the run waits before the story begins, in microseconds, so that the learner can look up from the text; and
/// how long it waits after the story has done something to the cluster, so that the learner sees it before the next event.
const LOOK_UP_US: u64 = 700_000;
const SILENCE_US: u64 = 1_500_000;
/// How long it waits when something has come of that.
const GLANCE_US: u64 = 700_000;

#[derive(Default)]
pub struct Pace {
    /// How long the learner has made no progress, in microseconds.
    waited_us: u64,
    /// Whether the lesson offers to do the task.
    pub offers: bool,
    /// How many actions the present branch had, and whether time stood, when somebody looked last.
    looked: (usize, bool),
    /// How much longer the first control is shown before the lesson does the task, in microseconds.
    control_us: Option<u64>,
    /// How far the learner has seen the story, and what has just happened in it.
    seen: Option<Position>,
    happened: Vec<Highlight>,
    /// How many steps faster than the lesson a person wants the run, or slower; and the speed that was set last.
    faster: isize,
    set: Option<Speed>,
}

impl Pace {
    /// The learner makes progress, so the time until the next help begins again.
    pub fn progress(&mut self) {
        self.waited_us = 0;
        self.offers = false;
    }

    /// Counts wall-clock time without progress. Returns whether there is more help now. In a puzzle there is help only for
    /// those who ask.
    pub fn wait(&mut self, wall_us: u64, guide: &mut Guide, session: &Session) -> bool {
        if guide.phase() != StepPhase::Doing || guide.is_exploring(session) || guide.is_puzzle() {
            return false;
        }
        self.waited_us += wall_us;
        if self.waited_us < HINT_US {
            return false;
        }
        self.waited_us = 0;
        let hints = guide.revealed_hints().len();
        let (is_new, offered) = (guide.reveal_hint(), self.offers);
        self.offers |= hints > 0 || !is_new;
        is_new || !offered
    }

    /// Whether the learner has just done something that the story of the task does not need, or has stopped time where a
    /// member is to be paused. Then a hint is welcome at once.
    pub fn is_astray(&mut self, guide: &Guide, run: &Run) -> bool {
        if guide.phase() != StepPhase::Doing
            || guide.is_exploring(&run.session)
            || guide.is_puzzle()
        {
            return false;
        }
        let actions = run.session.recording().actions;
        let stands = !run.playback.playing;
        let (seen, stood) = std::mem::replace(&mut self.looked, (actions.len(), stands));
        let story = &guide.played_step().actions;
        let needs = |action: &Action| {
            let kind = std::mem::discriminant(action);
            let mut kinds = story
                .iter()
                .map(|needed| std::mem::discriminant(&needed.action));
            asks(action) || kinds.any(|needed| needed == kind)
        };
        let strays = actions.iter().skip(seen).any(|one| !needs(&one.action));
        let pauses = story
            .iter()
            .any(|one| matches!(one.action, Action::Pause { .. }));
        strays || stands && !stood && pauses
    }

    /// Lets the lesson do the task. First it shows the control that it is going to press.
    pub fn show(&mut self) {
        self.control_us = Some(CONTROL_US);
    }

    /// Counts wall-clock time while a control is shown. Returns whether that was long enough.
    pub fn has_shown_control(&mut self, wall_us: u64) -> bool {
        if let Some(left) = &mut self.control_us {
            *left = left.saturating_sub(wall_us);
        }
        self.control_us.take_if(|left| *left == 0).is_some()
    }

    /// Highlights what the lesson is about to press, or what has just happened in its story.
    pub fn points_at(&self, guide: &Guide) -> Option<Highlights> {
        let halos = match self.control_us {
            Some(_) => vec![control(&guide.played_step().actions.first()?.action)?],
            None => self.happened.clone(),
        };
        let (alone, you) = (false, guide.decision().map(|decision| decision.member));
        (!halos.is_empty()).then_some(Highlights { halos, alone, you })
    }

    /// Begins at another place of the lesson, where the run may have to wait.
    pub fn begin(&mut self, guide: &Guide, run: &mut Run) {
        self.happened.clear();
        self.looked = (run.session.recording().actions.len(), !run.playback.playing);
        self.seen = Some(run.session.position());
        run.playback.wait = match guide.phase() {
            StepPhase::Playing => Wait::Looks(LOOK_UP_US),
            // The text has changed, and says what to watch.
            StepPhase::GoingOn => Wait::Looks(SILENCE_US),
            _ if guide.is_frozen() => Wait::Acts,
            _ => Wait::Not,
        };
    }

    /// Looks for events of the story since the last frame. After an event the run waits, so that the learner sees it
    /// before the next one. Returns whether there is anything to draw.
    pub fn follow_story(&mut self, guide: &Guide, run: &mut Run) -> bool {
        let plays = matches!(guide.phase(), StepPhase::Playing | StepPhase::Showing);
        if !plays || run.playback.waits() || guide.is_exploring(&run.session) {
            return false;
        }
        let was_shown = !std::mem::take(&mut self.happened).is_empty();
        let (here, place) = (run.session.position(), guide.played_step());
        let Some(before) = self.seen.replace(here).filter(|before| *before < here) else {
            return was_shown;
        };
        let is_new = |step: u64| before.step < step && step <= here.step;
        let actions = place.actions.iter().filter(|one| is_new(one.step));
        let actions: Vec<&Action> = actions.map(|one| &one.action).collect();
        let decided = place.moments.iter().any(|moment| is_new(moment.step));
        // Requests need no highlight, since their messages are visible.
        let acted = actions.iter().any(|action| !asks(action));
        let is_news = decided || acted;
        if is_news {
            let shown = actions.into_iter().filter(|action| !asks(action));
            self.happened = shown.filter_map(control).collect();
            run.playback.wait = Wait::Looks(if acted { SILENCE_US } else { GLANCE_US });
        }
        is_news || was_shown
    }

    /// Sets the speed that the lesson needs now. If a person has changed it, it stays as much faster or slower.
    pub fn set_speed(&mut self, guide: &Guide, run: &mut Run) {
        let chosen = run.playback.speed;
        if let Some(set) = self.set.filter(|set| *set != chosen) {
            self.faster += chosen.step() as isize - set.step() as isize;
        }
        let left = guide.us_to_next_moment(&run.session).unwrap_or(0);
        // After a decision all of the story matters, and not only its end.
        let left = match guide.decision() {
            Some(_) if left < LONG_BEFORE[0].0 => 0,
            _ => left,
        };
        let steady = run.playback.hurries() && (1..STEADY.0).contains(&left);
        let steadier = if steady { STEADY.1 } else { 0 };
        let speed = |step: usize| {
            Speed::at(
                step.saturating_sub(steadier)
                    .saturating_add_signed(self.faster),
            )
        };
        let has_shop = run.shop.is_some();
        let far = match guide.phase() {
            _ if left > 0 || has_shop => left,
            // No moment is left to see on the way to the next step, or to the end of a task.
            StepPhase::GoingOn => guide.played_step().end.time.since(run.session.now()),
            StepPhase::Showing => guide.played_step().stop.time.since(run.session.now()),
            _ => 0,
        };
        let usual = match LONG_BEFORE.iter().find(|(from, _)| far >= *from) {
            Some((_, step)) => *step,
            // What a shop is about takes seconds, and no single message decides it.
            None if has_shop => SPEED + 1,
            None if left == 0 => SPEED,
            None => speed_before(guide, &run.session, left),
        };
        let speed = speed(usual);
        if speed != chosen || run.playback.is_automatic() {
            run.playback.set_speed(speed);
        }
        self.set = Some(speed);
    }
}

/// The step of the speed scale while the next moment of the story is `left_us` microseconds away.
///
/// Slow motion before each moment would make a film boring. So it has one decisive moment at most: the last one before
/// the reply to a question or the end of a task, or else its only one. The way to the next step has none.
fn speed_before(guide: &Guide, session: &Session, left_us: u64) -> usize {
    let place = guide.played_step();
    let mut moments = place.moments.iter().filter(|moment| **moment <= place.stop);
    let soon_after = session.now().after(left_us + BEFORE_MOMENT.0);
    let is_decisive = match guide.phase() {
        StepPhase::GoingOn => false,
        _ if guide.decision().is_some() => true,
        _ if guide.step().is_interactive() => moments.all(|moment| moment.time <= soon_after),
        _ => moments.count() == 1,
    };
    let is_long = place.stop.time.since(place.from.time) > LONG_FILM_US;
    match (is_decisive, left_us < BEFORE_MOMENT.0) {
        (true, true) => BEFORE_MOMENT.1 + usize::from(is_long),
        (true, false) | (false, true) => SPEED,
        (false, false) => SPEED + 1,
    }
}

/// Whether an action only asks the cluster something.
fn asks(action: &Action) -> bool {
    matches!(
        action,
        Action::Request { .. } | Action::Run { .. } | Action::Feed { .. }
    )
}

/// What a person would press for an action, if it is on the page.
fn control(action: &Action) -> Option<Highlight> {
    Some(match action {
        Action::Request { .. } => Highlight::Part(UiPart::Write),
        Action::Run { .. } | Action::Feed { .. } => Highlight::Part(UiPart::Console),
        Action::Crash { member }
        | Action::Restart { member }
        | Action::Pause { member }
        | Action::Resume { member } => Highlight::Members(vec![*member]),
        Action::Partition { groups } => {
            Highlight::Members(groups.iter().min_by_key(|group| group.len())?.clone())
        }
        _ => Highlight::Part(UiPart::Worker(action.target_worker()?)),
    })
}
