//! Shows that the lesson has left the student's own run: the picture rewinds, and a notice stays until the next action.

use super::{Message, State};
use crate::ui::browser::media_matches;
use crate::ui::components::button;
use crate::ui::player::{Effect, PlaybackHold, Player};
use quorum_lesson_view::{Rewind, StudentRun};
use quorum_words::tr;
use yew::prelude::*;

/// The wall-clock time between two frames of the animation.
const FRAME_WALL_US: u64 = 40_000;
/// The time for reading the notice, if a script is about to play. The status line then takes its place.
const READING_WALL_US: u64 = 3_000_000;

/// A student's run that the lesson has just left for one that looks different.
pub(super) struct AbandonedRun {
    /// The run, or `None` if the lesson has started another session.
    run: Option<StudentRun>,
    animation: Option<Animation>,
    /// `Session::edits` when the run was left. The next action changes it.
    edits: u64,
}

struct Animation {
    rewind: Rewind,
    /// The playback state that the lesson has chosen for the step, which applies afterwards.
    is_playing: bool,
    hold: PlaybackHold,
}

impl State {
    /// Starts the animation and the notice if the picture no longer shows `run`. Call it after entering the new phase.
    pub(super) fn abandon_run(
        &mut self,
        run: StudentRun,
        is_same_session: bool,
        player: &mut Player,
    ) {
        if !run.differs_from(&player.session) {
            return;
        }
        let playback = &mut player.playback;
        if self.phase().is_some_and(|it| it.is_playing()) {
            playback.hold = PlaybackHold::Timed(READING_WALL_US);
        }
        let animates = is_same_session && !media_matches("(prefers-reduced-motion: reduce)");
        let animation = animates.then(|| Animation {
            rewind: Rewind::start(&run, &mut player.session),
            // Time only reaches the lesson while playback is on.
            is_playing: std::mem::replace(&mut playback.is_playing, true),
            hold: std::mem::replace(&mut playback.hold, PlaybackHold::Timed(FRAME_WALL_US)),
        });
        let left = AbandonedRun {
            run: is_same_session.then_some(run),
            animation,
            edits: player.session.edits(),
        };
        let (title, detail) = left.notice();
        self.announcement
            .insert_str(0, &format!("{title} {detail} "));
        self.abandoned_run = Some(left);
    }

    /// Returns whether the playhead belongs to the animation. Nothing may act on the session until it has finished.
    pub(crate) fn is_rewinding(&self) -> bool {
        self.abandoned_run
            .as_ref()
            .is_some_and(|it| it.animation.is_some())
    }

    pub(crate) fn has_abandoned_run(&self) -> bool {
        self.abandoned_run.is_some()
    }

    /// Advances the animation by `wall_us`, or removes the notice once a script plays. Returns whether it did either.
    pub(super) fn tick_rewind(&mut self, wall_us: u64, player: &mut Player) -> bool {
        let Some(animation) = self
            .abandoned_run
            .as_mut()
            .and_then(|it| it.animation.as_mut())
        else {
            let plays = self.phase().is_some_and(|it| it.is_playing()) && player.rate() > 0.0;
            return self.abandoned_run.take_if(|_| plays).is_some();
        };
        if animation.rewind.advance(wall_us, &mut player.session) {
            player.playback.hold = PlaybackHold::Timed(FRAME_WALL_US);
        } else {
            self.finish_rewind(player);
        }
        true
    }

    /// Skips to the end of the animation, if one is running.
    pub(crate) fn finish_rewind(&mut self, player: &mut Player) {
        if let Some(left) = &mut self.abandoned_run
            && let Some(animation) = left.animation.take()
        {
            animation.rewind.finish(&mut player.session);
            player.playback.is_playing = animation.is_playing;
            player.playback.hold = animation.hold;
            // A command that was still running in the console may have acted on the student's run.
            left.edits = player.session.edits();
        }
    }

    /// Removes the notice if the student has acted on the cluster, or steps through the run and needs the status line.
    pub(super) fn dismiss_outdated_notice(&mut self, player: &Player) {
        let has_acted =
            |it: &AbandonedRun| it.edits != player.session.edits() || player.is_stepping();
        self.abandoned_run
            .take_if(|it| it.animation.is_none() && has_acted(it));
    }

    pub(super) fn show_abandoned_run(&mut self, player: &mut Player) {
        if let Some(run) = self.abandoned_run.take().and_then(|it| it.run) {
            run.restore_playhead(&mut player.session);
            // The button disappears when it is pressed.
            player.emit(Effect::Focus(".exploring .btn, #lesson-next"));
            player.playback.is_playing = false;
        }
    }
}

impl AbandonedRun {
    fn notice(&self) -> (&'static str, &'static str) {
        match self.run {
            Some(_) => (tr!("lesson.rewound"), tr!("lesson.rewound-kept")),
            None => (tr!("lesson.new-run"), tr!("lesson.new-run-detail")),
        }
    }
}

/// Renders the notice that replaces the status line after the lesson has left the student's run.
pub(crate) fn view_rewind_notice(state: &State) -> Option<Html> {
    let left = state.abandoned_run.as_ref()?;
    let (title, detail) = left.notice();
    Some(html! {
        <div class="rewind-notice" data-testid="rewind-notice">
            <p><b>{title}</b>{" "}{detail}</p>
            if left.run.is_some() { {button("btn", tr!("lesson.your-run"), Message::ShowMyRun)} }
        </div>
    })
}

/// Renders the label that lies on the picture while the playhead moves.
pub(crate) fn view_rewind_label(state: &State) -> Html {
    let Some(animation) = state
        .abandoned_run
        .as_ref()
        .and_then(|it| it.animation.as_ref())
    else {
        return Html::default();
    };
    let (label, icon) = if animation.rewind.is_going_back() {
        (tr!("lesson.rewinding"), "M8 3v10L1 8zM15 3v10L8 8z")
    } else {
        (tr!("lesson.replaying"), "M8 3v10l7-5zM1 3v10l7-5z")
    };
    html! {
        <p class="rewind-label" aria-hidden="true"><svg viewBox="0 0 16 16"><path d={icon} /></svg>{label}</p>
    }
}
