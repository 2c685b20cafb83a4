//! The four panels of a storyboard of a run that is no scenario, with captions that the user can edit.

use super::{Drawings, Message, State};
use crate::ui::components::on_input;
use crate::ui::player::Player;
use quorum_sharing::image_export::{TimeRange, caption, storyboard_times};
use quorum_sim::SimTime;
use quorum_words::tr;
use yew::prelude::*;

/// The width and height of each panel. `styles/print.css` scales it down.
const PANEL_SIZE_PX: (f64, f64) = (440.0, 340.0);

struct Panel {
    /// A copy of the run, paused at the moment that this panel shows.
    player: Player,
    /// The generated caption, before any edits by the user.
    default_caption: String,
    caption: String,
}

#[derive(Default)]
pub(super) struct Storyboard {
    range: Option<TimeRange>,
    panels: Vec<Panel>,
}

impl Storyboard {
    /// Chooses the panels for `range` of the player's run, unless it has them.
    pub(crate) fn refresh(&mut self, player: &Player, range: TimeRange) {
        if self.range.replace(range) == Some(range) {
            return;
        }
        let (session, before) = (&player.session, std::mem::take(&mut self.panels));
        let panel = |at: SimTime| {
            let mut copy = session.clone();
            copy.seek(at);
            let caption = caption(&copy);
            // Keep an edited caption as long as the panel shows the same moment.
            let same = before
                .iter()
                .find(|old| old.player.frame().time == at && old.default_caption == caption);
            Panel {
                caption: same.map_or(&caption, |old| &old.caption).clone(),
                player: player.copy_for_image(copy),
                default_caption: caption,
            }
        };
        // The first panel shows the cluster before an action at the start of the range.
        let from = SimTime(range.from.0.saturating_sub(1));
        self.panels = storyboard_times(session, TimeRange { from, ..range })
            .map(panel)
            .into();
    }

    pub(crate) fn set_caption(&mut self, index: usize, text: String) {
        if let Some(panel) = self.panels.get_mut(index) {
            panel.caption = text;
        }
    }

    /// Returns the time and the caption of each panel.
    pub(crate) fn labels(&self) -> Vec<(SimTime, String)> {
        self.panels
            .iter()
            .map(|it| (it.player.frame().time, it.caption.clone()))
            .collect()
    }

    pub(crate) fn view_drawings<D: Drawings>(&self) -> Html {
        self.panels
            .iter()
            .map(|it| D::ring(&it.player, PANEL_SIZE_PX))
            .collect()
    }

    pub(crate) fn view_caption_fields(&self) -> Html {
        let fields = self.panels.iter().enumerate().map(|(index, panel)| {
            let oninput = on_input(move |text| Message::SetPanelCaption(index, text));
            html! {
                <li><textarea rows="2" dir="auto" aria-label={tr!("picture.sentence", n = index + 1)} value={panel.caption.clone()} {oninput} /></li>
            }
        });
        html! { <ol class="storyboard-captions">{for fields}</ol> }
    }
}

/// Renders the panels for a printout.
pub(crate) fn view_printed<D: Drawings>(state: &State) -> Html {
    let panels = state.run.iter().flat_map(|run| &run.storyboard.panels);
    let figures = panels.enumerate().map(|(index, panel)| {
        html! {
            <figure>
                <div class="scaled">{D::ring(&panel.player, PANEL_SIZE_PX)}</div>
                <figcaption>
                    <p class="row between"><b>{index + 1}</b><span class="dim">{panel.player.frame().time.to_string()}</span></p>
                    {panel.caption.clone()}
                </figcaption>
            </figure>
        }
    });
    html! { <div class="figures">{for figures}</div> }
}
