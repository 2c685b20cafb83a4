//! Image export for slides, handouts and chats: a screenshot of the stage (cluster diagram), or a storyboard of four
//! moments of a simulation run. There is no separate renderer: [`capture_svgs`] copies the stage's SVG from the DOM.

mod storyboard;

pub use storyboard::{PANEL_SIZE_PX, view, view_figures, view_range_handles};

use crate::sim::SimTime;
use crate::timeline::BranchId;
use crate::ui::browser::{capture_svgs, download_image};
use crate::ui::components::button;
use crate::ui::layout;
use crate::ui::player::{Effect, Navigation, Player, Tool, ViewId, dispatcher};
use crate::view::image_export::{
    TimeRange, caption, default_time_range, single_image_svg, storyboard_times,
};
use crate::view::names;
use crate::view::timeline::Window;
use crate::words::tr;
use yew::prelude::*;

/// The CSS selector for the elements left out of exported images: controls, their hints, and selection and focus marks.
const EXCLUDED_SELECTOR: &str =
    "button, .power, .brackets, .focus-ring, .stroke, .wall-text, .flight.selected .frame";

#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// Moves the start (`false`) or the end (`true`) of the storyboard's time range.
    MoveRangeHandle(bool, SimTime),
    /// Sets the caption of the storyboard panel at this index.
    SetPanelCaption(usize, String),
    /// Reports that there was nothing to capture.
    CaptureFailed,
}

/// One of the four images of a storyboard.
struct StoryboardPanel {
    /// A copy of the simulation run, paused at the moment that this image shows.
    player: Player,
    /// The generated caption, before any edits by the user.
    default_caption: String,
    caption: String,
}

#[derive(Default)]
pub struct State {
    time_range: TimeRange,
    storyboard_panels: Vec<StoryboardPanel>,
    /// The inputs that `storyboard_panels` was built from: the time range, the branch and the session's edit count.
    cache_key: Option<(TimeRange, BranchId, u64)>,
}

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, player: &mut Player) {
        let TimeRange { from, to } = &mut self.time_range;
        match message {
            Message::CaptureFailed => {
                player.emit(Effect::ReportFailure(tr!("picture.failed").to_owned()))
            }
            Message::MoveRangeHandle(false, at) => *from = at.min(*to),
            Message::MoveRangeHandle(true, at) => {
                *to = at.min(player.session.end().time).max(*from)
            }
            Message::SetPanelCaption(index, text) => {
                if let Some(panel) = self.storyboard_panels.get_mut(index) {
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
        // The user may have switched to a shorter branch.
        self.time_range.to = self.time_range.to.min(session.end().time);
        self.time_range.from = self.time_range.from.min(self.time_range.to);
        let key = Some((self.time_range, session.current_branch(), session.edits()));
        if std::mem::replace(&mut self.cache_key, key) == key {
            return;
        }
        let before = std::mem::take(&mut self.storyboard_panels);
        let panel = |at: SimTime| {
            let mut copy = session.clone();
            copy.seek(at);
            let caption = caption(&copy);
            // Keep an edited caption as long as the panel shows the same moment.
            let same = before
                .iter()
                .find(|old| old.player.frame().time == at && old.default_caption == caption);
            StoryboardPanel {
                caption: same.map_or(&caption, |old| &old.caption).clone(),
                player: Player::new_paused(copy),
                default_caption: caption,
            }
        };
        self.storyboard_panels = storyboard_times(session, self.time_range).map(panel).into();
    }

    fn reset(&mut self) {
        *self = State::default();
    }

    fn language_changed(&mut self) {
        self.cache_key = None;
    }
}

impl State {
    /// Pauses playback and picks the initial time range from the timeline's visible `window`. Call it when the
    /// storyboard opens.
    pub fn on_open(&mut self, player: &mut Player, window: Window) {
        player.playback.is_playing = false;
        self.time_range = default_time_range(&player.session, window);
    }
}

/// The source of an exported image. It depends on the view that the app is showing.
#[derive(Clone, PartialEq)]
pub enum ImageSource {
    Stage,
    /// A still of the *Logs* view, which has all rows and a white background in either theme.
    Logs(Html),
    /// A view that supplies its own SVG document.
    Svg(String),
    /// A view that cannot be exported as an image.
    Unavailable,
}

/// Renders the share panel's buttons for saving an image, opening the storyboard and printing.
pub fn view_export_buttons(player: &Player, source: ImageSource, offers_storyboard: bool) -> Html {
    let has_image = source != ImageSource::Unavailable;
    let name = format!("quorum-{}", names::format_seconds(player.session.now()));
    let title = player.status_line_text();
    let still = match &source {
        ImageSource::Logs(still) => html! { <div class="image-source">{still.clone()}</div> },
        _ => Html::default(),
    };
    let save = move |extension: &str| {
        let svg = match &source {
            ImageSource::Svg(svg) => Some(svg.clone()),
            ImageSource::Logs(_) => capture_svgs(".image-source > *", EXCLUDED_SELECTOR)
                .pop()
                .map(|mut drawing| {
                    drawing.ground = "white".to_owned();
                    single_image_svg(&drawing, &title)
                }),
            _ => capture_svgs("#app .page :is(.stagewrap, .stage)", EXCLUDED_SELECTOR)
                .first()
                .map(|drawing| single_image_svg(drawing, &title)),
        };
        save_image(format!("{name}.{extension}"), svg);
    };
    html! {
        <div class="row">
            if has_image {
                {view_save_buttons(tr!("picture.save"), save)}
                if offers_storyboard { {button("btn", tr!("picture.strip"), Navigation::OpenView(ViewId::Storyboard))} }
            }
            {button("btn", tr!("picture.print"), layout::Message::Print)}
            {still}
        </div>
    }
}

/// Downloads a captured image, or reports that there is none.
fn save_image(name: String, svg: Option<String>) {
    match svg {
        Some(svg) => download_image(name, svg),
        None => dispatcher().emit(Message::CaptureFailed),
    }
}

/// Renders a save button each for PNG and SVG. `save` is called with the file extension.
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
