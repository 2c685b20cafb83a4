//! Names of the first release that have been replaced. Programs that use them compile and work as before, and each name
//! says what its successor is. The project itself uses none of them.
#![deprecated(note = "each name in here says what it is called now")]

use super::{Case, Judge, Outcome, Story, TimedAction, play_judged, replay_judged};
use quorum_cluster::TraceEvent;
use quorum_script::{Condition, NameBindings};
use quorum_timeline::Moment;

/// Now [`TimedAction`].
#[deprecated(note = "now `chaos::TimedAction`")]
pub type Deed = TimedAction;

/// Now [`play_judged`]. With a condition, the run fails if that holds after a step, and for no other reason.
#[deprecated(note = "now `chaos::play_judged`")]
pub fn play_unless(
    case: &Case,
    condition: Option<&Condition>,
    watch: impl FnMut(&[TraceEvent]),
) -> Outcome {
    let holds =
        |moment: Moment<'_>| condition.is_some_and(|it| it.holds(moment, &NameBindings::default()));
    let judge: Judge<'_> = &holds;
    play_judged(case, condition.map(|_| judge), watch)
}

/// Now [`replay_judged`], with a condition as in [`play_unless`].
#[deprecated(note = "now `chaos::replay_judged`")]
pub fn replay_unless(
    story: &Story,
    condition: Option<&Condition>,
    watch: impl FnMut(&[TraceEvent]),
) -> Outcome {
    let holds =
        |moment: Moment<'_>| condition.is_some_and(|it| it.holds(moment, &NameBindings::default()));
    let judge: Judge<'_> = &holds;
    replay_judged(story, condition.map(|_| judge), watch)
}
