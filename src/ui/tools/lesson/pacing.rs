//! How fast the run of a lesson plays, and when a learner gets help.

use crate::cluster::Action;
use crate::lessons::{Guide, Highlight, StepPhase, UiPart};
use crate::timeline::{Position, Session};
use crate::ui::player::{Highlights, Player, Speed, Wait};

/// Steps of the speed scale: the usual one, and the one for this many microseconds before the decisive moment.
const DEFAULT_SPEED: usize = 4;
const SLOW_MOTION: (u64, usize) = (25_000, 2);
/// In a film of more than this many microseconds, slow motion is a step faster: the learner has waited already.
const LONG_PLAYBACK_US: u64 = 75_000;
/// The step of the speed scale while the decisive moment is at least this many microseconds away.
const FAST_FORWARD_TIERS: [(u64, usize); 2] = [(300_000, 8), (120_000, 7)];
/// Time passes faster while no message is on its way. To show how the timers run out, it passes this many steps slower
/// than that in the last microseconds before the decisive moment.
const IDLE_SLOWDOWN: (u64, usize) = (120_000, 2);
/// After this time without progress there is a hint. After the same time again there is another one, or an offer to do
/// the task. In microseconds of wall-clock time.
const HINT_DELAY_US: u64 = 20_000_000;
/// How long a control is shown before the lesson presses it, in microseconds.
const CONTROL_HIGHLIGHT_US: u64 = 1_600_000;
/// How long the run waits before the story begins, in microseconds, so that the learner can look up from the text; and
/// how long it waits after the story has done something to the cluster, so that the learner sees it before the next event.
const START_DELAY_US: u64 = 700_000;
const ACTION_PAUSE_US: u64 = 1_500_000;
/// How long it waits when something has come of that.
const OUTCOME_PAUSE_US: u64 = 700_000;

#[derive(Default)]
pub struct Pacer {
    /// How long the learner has made no progress, in microseconds.
    idle_us: u64,
    /// Whether the lesson offers to do the task.
    pub offers_solution: bool,
    /// How many actions the present branch had, and whether time stood, when somebody looked last.
    last_activity: (usize, bool),
    /// How much longer the first control is shown before the lesson does the task, in microseconds.
    highlight_left_us: Option<u64>,
    /// How far the learner has seen the story, and what has just happened in it.
    last_position: Option<Position>,
    action_highlights: Vec<Highlight>,
    /// How many steps faster than the lesson a person wants the run, or slower; and the speed that was set last.
    speed_offset: isize,
    last_speed: Option<Speed>,
}

impl Pacer {
    /// The learner makes progress, so the time until the next help begins again.
    pub fn reset_hint_timer(&mut self) {
        self.idle_us = 0;
        self.offers_solution = false;
    }

    /// Counts wall-clock time without progress. Returns whether there is more help now. In a puzzle there is help only for
    /// those who ask.
    pub fn tick_hint_timer(&mut self, wall_us: u64, guide: &mut Guide, session: &Session) -> bool {
        if guide.phase() != StepPhase::Doing || guide.is_exploring(session) || guide.is_puzzle() {
            return false;
        }
        self.idle_us += wall_us;
        if self.idle_us < HINT_DELAY_US {
            return false;
        }
        self.idle_us = 0;
        let hints = guide.revealed_hints().len();
        let (is_new, offered) = (guide.reveal_hint(), self.offers_solution);
        self.offers_solution |= hints > 0 || !is_new;
        is_new || !offered
    }

    /// Whether the learner has just done something that the story of the task does not need, or has stopped time where a
    /// member is to be paused. Then a hint is welcome at once.
    pub fn is_off_track(&mut self, guide: &Guide, player: &Player) -> bool {
        if guide.phase() != StepPhase::Doing
            || guide.is_exploring(&player.session)
            || guide.is_puzzle()
        {
            return false;
        }
        let actions = player.session.recording().actions;
        let is_paused = !player.playback.is_playing;
        let (seen, was_paused) =
            std::mem::replace(&mut self.last_activity, (actions.len(), is_paused));
        let script = &guide.played_step().actions;
        let needs = |action: &Action| {
            let kind = std::mem::discriminant(action);
            let mut kinds = script
                .iter()
                .map(|needed| std::mem::discriminant(&needed.action));
            is_client_action(action) || kinds.any(|needed| needed == kind)
        };
        let strays = actions.iter().skip(seen).any(|item| !needs(&item.action));
        let pauses = script
            .iter()
            .any(|item| matches!(item.action, Action::Pause { .. }));
        strays || is_paused && !was_paused && pauses
    }

    /// Lets the lesson do the task. First it shows the control that it is going to press.
    pub fn start_solution(&mut self) {
        self.highlight_left_us = Some(CONTROL_HIGHLIGHT_US);
    }

    /// Counts wall-clock time while a control is shown. Returns whether that was long enough.
    pub fn tick_highlight(&mut self, wall_us: u64) -> bool {
        if let Some(left) = &mut self.highlight_left_us {
            *left = left.saturating_sub(wall_us);
        }
        self.highlight_left_us.take_if(|left| *left == 0).is_some()
    }

    /// Highlights what the lesson is about to press, or what has just happened in its story.
    pub fn highlights(&self, guide: &Guide) -> Option<Highlights> {
        let items = match self.highlight_left_us {
            Some(_) => vec![control_highlight(
                &guide.played_step().actions.first()?.action,
            )?],
            None => self.action_highlights.clone(),
        };
        let (alone, you) = (false, guide.decision().map(|decision| decision.member));
        (!items.is_empty()).then_some(Highlights {
            items,
            dims_others: alone,
            student_member: you,
        })
    }

    /// Begins at another place of the lesson, where the run may have to wait.
    pub fn enter_phase(&mut self, guide: &Guide, player: &mut Player) {
        self.action_highlights.clear();
        self.last_activity = (
            player.session.recording().actions.len(),
            !player.playback.is_playing,
        );
        self.last_position = Some(player.session.position());
        player.playback.wait = match guide.phase() {
            StepPhase::Playing => Wait::Timed(START_DELAY_US),
            // The text has changed, and says what to watch.
            StepPhase::GoingOn => Wait::Timed(ACTION_PAUSE_US),
            _ if guide.is_frozen() => Wait::ForUser,
            _ => Wait::None,
        };
    }

    /// Looks for events of the story since the last frame. After an event the run waits, so that the learner sees it
    /// before the next one. Returns whether there is anything to draw.
    pub fn pause_after_events(&mut self, guide: &Guide, player: &mut Player) -> bool {
        let plays = matches!(guide.phase(), StepPhase::Playing | StepPhase::Showing);
        if !plays || player.playback.is_waiting() || guide.is_exploring(&player.session) {
            return false;
        }
        let was_shown = !std::mem::take(&mut self.action_highlights).is_empty();
        let (now, played) = (player.session.position(), guide.played_step());
        let Some(before) = self
            .last_position
            .replace(now)
            .filter(|before| *before < now)
        else {
            return was_shown;
        };
        let is_new = |step: u64| before.step < step && step <= now.step;
        let actions = played.actions.iter().filter(|item| is_new(item.step));
        let actions: Vec<&Action> = actions.map(|item| &item.action).collect();
        let decided = played.moments.iter().any(|moment| is_new(moment.step));
        // Requests need no highlight, since their messages are visible.
        let acted = actions.iter().any(|action| !is_client_action(action));
        let is_news = decided || acted;
        if is_news {
            let shown = actions
                .into_iter()
                .filter(|action| !is_client_action(action));
            self.action_highlights = shown.filter_map(control_highlight).collect();
            player.playback.wait = Wait::Timed(if acted {
                ACTION_PAUSE_US
            } else {
                OUTCOME_PAUSE_US
            });
        }
        is_news || was_shown
    }

    /// Sets the speed that the lesson needs now. If a person has changed it, it stays as much faster or slower.
    pub fn update_speed(&mut self, guide: &Guide, player: &mut Player) {
        let chosen = player.playback.speed;
        if let Some(set) = self.last_speed.filter(|set| *set != chosen) {
            self.speed_offset += chosen.step() as isize - set.step() as isize;
        }
        let left = guide.us_to_next_moment(&player.session).unwrap_or(0);
        // After a decision all of the story matters, and not only its end.
        let left = match guide.decision() {
            Some(_) if left < FAST_FORWARD_TIERS[0].0 => 0,
            _ => left,
        };
        let steady = player.playback.is_sped_up() && (1..IDLE_SLOWDOWN.0).contains(&left);
        let steadier = if steady { IDLE_SLOWDOWN.1 } else { 0 };
        let speed = |step: usize| {
            Speed::from_step(
                step.saturating_sub(steadier)
                    .saturating_add_signed(self.speed_offset),
            )
        };
        let has_shop = player.kubernetes.is_some();
        let far = match guide.phase() {
            _ if left > 0 || has_shop => left,
            // No moment is left to see on the way to the next step, or to the end of a task.
            StepPhase::GoingOn => guide.played_step().end.time.since(player.session.now()),
            StepPhase::Showing => guide.played_step().stop.time.since(player.session.now()),
            _ => 0,
        };
        let base = match FAST_FORWARD_TIERS.iter().find(|(from, _)| far >= *from) {
            Some((_, step)) => *step,
            // What a shop is about takes seconds, and no single message decides it.
            None if has_shop => DEFAULT_SPEED + 1,
            None if left == 0 => DEFAULT_SPEED,
            None => speed_before_key_moment(guide, &player.session, left),
        };
        let speed = speed(base);
        if speed != chosen || player.playback.is_auto_speed() {
            player.playback.set_speed(speed);
        }
        self.last_speed = Some(speed);
    }
}

/// The step of the speed scale while the next moment of the story is `left_us` microseconds away.
///
/// Slow motion before each moment would make a film boring. So it has one decisive moment at most: the last one before
/// the reply to a question or the end of a task, or else its only one. The way to the next step has none.
fn speed_before_key_moment(guide: &Guide, session: &Session, left_us: u64) -> usize {
    let played = guide.played_step();
    let mut moments = played
        .moments
        .iter()
        .filter(|moment| **moment <= played.stop);
    let soon_after = session.now().after(left_us + SLOW_MOTION.0);
    let is_decisive = match guide.phase() {
        StepPhase::GoingOn => false,
        _ if guide.decision().is_some() => true,
        _ if guide.step().is_interactive() => moments.all(|moment| moment.time <= soon_after),
        _ => moments.count() == 1,
    };
    let is_long = played.stop.time.since(played.from.time) > LONG_PLAYBACK_US;
    match (is_decisive, left_us < SLOW_MOTION.0) {
        (true, true) => SLOW_MOTION.1 + usize::from(is_long),
        (true, false) | (false, true) => DEFAULT_SPEED,
        (false, false) => DEFAULT_SPEED + 1,
    }
}

/// Whether an action only asks the cluster something.
fn is_client_action(action: &Action) -> bool {
    matches!(
        action,
        Action::Request { .. } | Action::Run { .. } | Action::Feed { .. }
    )
}

/// What a person would press for an action, if it is on the page.
fn control_highlight(action: &Action) -> Option<Highlight> {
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
