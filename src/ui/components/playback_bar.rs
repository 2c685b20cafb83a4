//! The playback bar of every screen: *Partition* or *Heal*, the step and play buttons, and the speed menu.

use super::{input_value, on_click};
use crate::ui::player::{
    Control, Navigation, PauseReason, Permission, Player, PlayerMessage, Speed, dispatcher,
};
use crate::ui::scheduler::{Memo, memo};
use quorum_view::playground::TourHighlight;
use quorum_words::tr;
use yew::prelude::*;

/// The parts of the playback bar that differ between screens.
#[derive(Default)]
pub(crate) struct PlaybackBar {
    /// The screen's own buttons at the start of the bar.
    pub start: Html,
    /// The screen's slider or steps, between the buttons and the speed menu.
    pub track: Html,
    pub end: Html,
    pub hides_network_button: bool,
    /// Whether a lesson sets the speed, unless the user has chosen one.
    pub has_lesson: bool,
    pub suggested: Option<TourHighlight>,
}

impl PlaybackBar {
    pub(crate) fn view(self, player: &Player) -> Html {
        let playback = &player.playback;
        let may_seek = player.permits(Permission::ControlPlayback);
        let is_playing =
            playback.appears_playing() && !playback.is_paused_for(PauseReason::Explanation);
        let highlight = |control| (self.suggested == Some(control)).then_some("suggested");
        let icon_button = |id: &'static str,
                           class: Classes,
                           (name, shape): (&'static str, &'static str),
                           control| {
            html! {
                <button type="button" {class} data-press={id} aria-label={name} title={name}
                    data-speed={(id == "play").then(|| playback.speed_label())} onclick={on_click(Navigation::Press(control))}>
                    <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true"><path d={shape} fill="currentColor" /></svg>
                </button>
            }
        };
        let step = |id, label_and_icon, forward| {
            may_seek.then(|| {
                icon_button(
                    id,
                    classes!("btn", "ghost", "step-button"),
                    label_and_icon,
                    Control::Step(forward),
                )
            })
        };
        let play = if is_playing {
            (tr!("play.pause"), "M2.5 1H6v12H2.5zM8 1h3.5v12H8z")
        } else {
            (tr!("play.play"), "M3.5 1l10 6-10 6z")
        };
        html! {
            <div class="playback-bar">
                <div class="playback-actions">
                    {self.start}
                    if !self.hides_network_button && player.permits(Permission::Partition) {
                        {view_network_button(player, highlight(TourHighlight::Partition))}
                    }
                    <div class="playback-buttons">
                        {step("step-back", (tr!("play.step-back"), "M12 1 5 7l7 6zM1.6 1H4v12H1.6z"), false)}
                        {icon_button("play", classes!("btn", "play-button", highlight(TourHighlight::Play)), play, Control::PlayOrPause)}
                        {step("step-forward", (tr!("play.step"), "M2 1l7 6-7 6zM10 1h2.4v12H10z"), true)}
                    </div>
                </div>
                <div class="playback-time">
                    {self.track}
                    if may_seek { {view_speed_menu(player, is_playing, self.has_lesson)} }
                    {self.end}
                </div>
            </div>
        }
    }
}

/// Renders *Partition* or *Heal*. It stays clickable while disabled, so that a click can show the reason.
fn view_network_button(player: &Player, highlight: Option<&'static str>) -> Html {
    let heals = player.has_cut_link();
    let (long, short) = if heals {
        (tr!("playground.heal"), tr!("stage.heal"))
    } else {
        (tr!("playground.partition"), tr!("stage.cut"))
    };
    html! {
        <button type="button" class={classes!("btn", highlight)} data-press="network" aria-label={long}
            aria-disabled={(!heals && player.frame().member_ids.len() < 2).then_some("true")} onclick={on_click(Navigation::Press(Control::PartitionOrHeal))}>
            <span class="long-label">{long}</span><span class="short-label">{short}</span>
        </button>
    }
}

/// Renders a label with the actual speed, under an invisible `<select>`, which could only show "Automatic".
fn view_speed_menu(player: &Player, is_playing: bool, has_lesson: bool) -> Html {
    let (playback, is_incident) = (&player.playback, player.incident.is_some());
    let is_automatic = playback.is_auto_speed() || has_lesson && !playback.is_speed_pinned;
    let select = SpeedSelectProps {
        selected: (!is_automatic).then_some(playback.speed),
        is_incident,
    };
    let current = if is_incident {
        select.label(playback.speed)
    } else if is_playing || !is_automatic {
        playback.actual_speed_label()
    } else {
        tr!("playground.paused").to_owned()
    };
    let title = is_incident.then(|| tr!("incident.pace", times = current));
    html! { <span class="speed-menu" {title}><span data-testid="speed">{current}</span>{memo(select)}</span> }
}

#[derive(PartialEq)]
struct SpeedSelectProps {
    /// `None` for automatic speed.
    selected: Option<Speed>,
    is_incident: bool,
}

impl SpeedSelectProps {
    /// Returns a speed's name. A replay of real etcd logs has no constant speed, so it shows a multiple of its default.
    fn label(&self, speed: Speed) -> String {
        if self.is_incident {
            speed.relative_label()
        } else {
            speed.long_label()
        }
    }
}

impl Memo for SpeedSelectProps {
    fn view(&self) -> Html {
        let onchange = dispatcher().reform(|event: Event| {
            PlayerMessage::SetSpeed(input_value(&event).parse().ok().map(Speed::from_index))
        });
        let fixed = (0..=Speed::MAX_INDEX).map(|index| Some(Speed::from_index(index)));
        let options = (!self.is_incident).then_some(None).into_iter().chain(fixed).map(|speed| {
            let (value, text) = match speed {
                Some(speed) => (speed.index().to_string(), self.label(speed)),
                None => ("auto".to_owned(), tr!("playground.auto").to_owned()),
            };
            // After the user picks an option, the browser ignores `selected`. A new key makes Yew recreate the option.
            let selected = speed == self.selected;
            html! { <option key={format!("{value}{selected}")} value={value.clone()} {selected}>{text}</option> }
        });
        html! { <select aria-label={tr!("play.speed")} {onchange}>{for options}</select> }
    }
}
