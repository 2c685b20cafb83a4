//! The stops of a scenario: the moments at which it waits for a presenter's next key press. Stop 0 is the end of the setup.

use super::OpenScenario;
use crate::ui::player::Player;

/// A scenario's place among its stops, which the host page of a code block follows.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct StopProgress {
    /// The stop that the playhead has reached, or that comes next.
    pub stop: usize,
    pub last_stop: usize,
    /// Whether the playhead is still before `stop`.
    pub is_before_stop: bool,
}

impl OpenScenario {
    /// Returns the index of the step that ends at each stop, from stop 1 on.
    fn stop_steps(&self) -> Vec<usize> {
        let (outline, count) = (&self.outline, self.outline.captions.len());
        // The first caption is shown from the start, and an empty one gives way to the next.
        let is_skipped = |step: usize| {
            step == 0 && outline.end_of(0) == outline.start()
                || outline.captions[step].is_empty() && step + 1 < count
        };
        (0..count).filter(|step| !is_skipped(*step)).collect()
    }

    pub(super) fn progress(&self, player: &Player) -> StopProgress {
        let (steps, position) = (self.stop_steps(), player.session.position());
        let is_at_start =
            self.step == 0 && position <= self.outline.start() && !player.playback.is_playing;
        let next = steps.partition_point(|step| *step < self.step);
        let target = steps.get(next).filter(|_| !is_at_start);
        StopProgress {
            stop: target.map_or(0, |_| next + 1),
            last_stop: steps.len(),
            is_before_stop: !self.has_reader_actions
                && target.is_some_and(|it| position < self.outline.end_of(*it)),
        }
    }

    /// Pauses at `stop`, or at the last one.
    pub(super) fn go_to_stop(&mut self, stop: usize, player: &mut Player) {
        let step = self.stop_steps().into_iter().take(stop).next_back();
        self.show_end_of(step, player);
    }

    /// Plays from the stop before `stop` to that one.
    pub(super) fn play_to_stop(&mut self, stop: usize, player: &mut Player) {
        self.go_to_stop(stop.saturating_sub(1), player);
        let Some(step) = self.stop_steps().into_iter().take(stop).next_back() else {
            return;
        };
        self.step = step;
        if player.session.position() < self.outline.end_of(step) {
            player.play_to(self.outline.end_of(step));
        }
    }
}
