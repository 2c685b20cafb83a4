//! Pictures for slides, handouts and chats: what the stage shows now, or a strip of four moments.
//!
//! Nothing is drawn for a file. The stage draws, and [`capture_svgs`] copies that.

mod storyboard;

pub use storyboard::{PANEL_SIZE_PX, view, view_figures, view_range_handles};

use crate::sim::SimTime;
use crate::timeline::BranchId;
use crate::ui::browser::{capture_svgs, download_image};
use crate::ui::components::button;
use crate::ui::layout;
use crate::ui::player::{Navigation, Player, Tool, ViewId};
use crate::view::image_export::{
    TimeRange, caption, default_time_range, single_image_svg, storyboard_times,
};
use crate::view::names;
use crate::view::timeline::Window;
use crate::words::tr;
use yew::prelude::*;

/// What is on the stage, but says nothing about the cluster: controls and their hints, and the marks of the selection and of the focus.
const EXCLUDED_SELECTOR: &str =
    "button, .brackets, .focus-ring, .stroke, .wall-text, .flight.selected .frame";

/// What a person can do with the strip.
#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// Moves the beginning of the stretch, or its end (`true`).
    MoveHandle(bool, SimTime),
    /// Changes the sentence of a picture.
    SetCaption(usize, String),
}

/// A picture of the strip.
struct StoryboardPanel {
    /// A copy of the run that stands at this moment.
    player: Player,
    /// What the page says at this moment, and what somebody has made of it.
    default_caption: String,
    caption: String,
}

#[derive(Default)]
pub struct State {
    range: TimeRange,
    panels: Vec<StoryboardPanel>,
    /// What the moments were made from: the stretch, the branch, and how often the run was edited.
    cache_key: Option<(TimeRange, BranchId, u64)>,
}

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, player: &mut Player) {
        let TimeRange { from, to } = &mut self.range;
        match message {
            Message::MoveHandle(false, at) => *from = at.min(*to),
            Message::MoveHandle(true, at) => *to = at.min(player.session.end().time).max(*from),
            Message::SetCaption(index, text) => {
                if let Some(panel) = self.panels.get_mut(index) {
                    panel.caption = text;
                }
            }
        }
    }

    fn refresh(&mut self, player: &Player) {
        if !player.open_views.contains(&ViewId::Storyboard) {
            return;
        }
        let session = &player.session;
        // Another branch may be shorter.
        self.range.to = self.range.to.min(session.end().time);
        self.range.from = self.range.from.min(self.range.to);
        let key = Some((self.range, session.current_branch(), session.edits()));
        if std::mem::replace(&mut self.cache_key, key) == key {
            return;
        }
        let before = std::mem::take(&mut self.panels);
        let panel = |at: SimTime| {
            let mut copy = session.clone();
            copy.seek(at);
            let caption = caption(&copy);
            // What somebody has written stays as long as its picture.
            let same = before
                .iter()
                .find(|old| old.player.frame.time == at && old.default_caption == caption);
            StoryboardPanel {
                caption: same.map_or(&caption, |old| &old.caption).clone(),
                player: Player::paused(copy),
                default_caption: caption,
            }
        };
        self.panels = storyboard_times(session, self.range).map(panel).into();
    }

    fn reset(&mut self) {
        *self = State::default();
    }

    fn language_changed(&mut self) {
        self.cache_key = None;
    }
}

impl State {
    /// Must be called when the strip is opened. `window`: what is in sight on the timeline.
    pub fn on_open(&mut self, player: &mut Player, window: Window) {
        player.playback.is_playing = false;
        self.range = default_time_range(&player.session, window);
    }
}

/// What a person sees in the middle of the page.
#[derive(Clone, PartialEq)]
pub enum ImageSource {
    Stage,
    /// Something that comes with an SVG file of its own.
    Svg(String),
    /// Nothing that can be saved.
    Unavailable,
}

/// The buttons for the panel that shares.
pub fn view_export_buttons(player: &Player, source: ImageSource) -> Html {
    let has_image = source != ImageSource::Unavailable;
    let (name, title) = (
        format!("quorum-{}", names::seconds(player.session.now())),
        player.status_line_text(),
    );
    let save = move |extension: &str| {
        let svg = match &source {
            ImageSource::Svg(svg) => Some(svg.clone()),
            _ => capture_svgs(".page .stagewrap", EXCLUDED_SELECTOR)
                .first()
                .map(|drawing| single_image_svg(drawing, &title)),
        };
        if let Some(svg) = svg {
            download_image(format!("{name}.{extension}"), svg);
        }
    };
    html! {
        <div class="row">
            if has_image {
                {view_save_buttons(tr!("picture.save"), save)}
                {button("btn", tr!("picture.strip"), Navigation::Open(ViewId::Storyboard))}
            }
            {button("btn", tr!("picture.print"), layout::Message::Print)}
        </div>
    }
}

/// One button for each kind of file. `save` gets the end of its name.
fn view_save_buttons(label: &'static str, save: impl Fn(&str) + Clone + 'static) -> Html {
    let kind = |extension: &'static str, is_short: bool| {
        let (save, kind) = (save.clone(), extension.to_uppercase());
        let name = tr!("picture.as", what = label, kind = kind);
        let text = if is_short {
            tr!("picture.or", kind = kind)
        } else {
            name.clone()
        };
        html! { <button type="button" class="btn" aria-label={name} onclick={move |_| save(extension)}>{text}</button> }
    };
    html! { <span class="saves">{kind("png", false)}{kind("svg", true)}</span> }
}
