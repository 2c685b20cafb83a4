//! Pictures for slides, handouts and chats: what the stage shows now, or a strip of four moments.
//!
//! Nothing is drawn for a file. The stage draws, and [`drawings`] copies that.

mod strip;

pub use strip::{STILL, figures, handles, view};

use crate::sim::SimTime;
use crate::timeline::BranchId;
use crate::ui::browser::{drawings, save_picture};
use crate::ui::elements::button;
use crate::ui::layout;
use crate::ui::run::{Navigation, Run, Tool, ViewId};
use crate::view::image_export::{
    TimeRange, caption, default_time_range, single_image_svg, storyboard_times,
};
use crate::view::names;
use crate::view::timeline::Window;
use crate::words::tr;
use yew::prelude::*;

/// What is on the stage, but says nothing about the cluster: controls and their hints, and the marks of the selection and of the focus.
const LEFT_OUT: &str =
    "button, .brackets, .focus-ring, .stroke, .wall-text, .flight.selected .frame";

/// What a person can do with the strip.
#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// Moves the beginning of the stretch, or its end (`true`).
    Mark(bool, SimTime),
    /// Changes the sentence of a picture.
    Sentence(usize, String),
}

/// A picture of the strip.
struct Moment {
    /// A copy of the run that stands at this moment.
    run: Run,
    /// What the page says at this moment, and what somebody has made of it.
    caption: String,
    sentence: String,
}

#[derive(Default)]
pub struct State {
    stretch: TimeRange,
    moments: Vec<Moment>,
    /// What the moments were made from: the stretch, the branch, and how often the run was edited.
    made_of: Option<(TimeRange, BranchId, u64)>,
}

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, run: &mut Run) {
        let TimeRange { from, to } = &mut self.stretch;
        match message {
            Message::Mark(false, at) => *from = at.min(*to),
            Message::Mark(true, at) => *to = at.min(run.session.end().time).max(*from),
            Message::Sentence(place, text) => {
                if let Some(moment) = self.moments.get_mut(place) {
                    moment.sentence = text;
                }
            }
        }
    }

    fn refresh(&mut self, run: &Run) {
        if !run.views.contains(&ViewId::Strip) {
            return;
        }
        let session = &run.session;
        // Another branch may be shorter.
        self.stretch.to = self.stretch.to.min(session.end().time);
        self.stretch.from = self.stretch.from.min(self.stretch.to);
        let made_of = Some((self.stretch, session.current_branch(), session.edits()));
        if std::mem::replace(&mut self.made_of, made_of) == made_of {
            return;
        }
        let before = std::mem::take(&mut self.moments);
        let moment = |at: SimTime| {
            let mut then = session.clone();
            then.seek(at);
            let caption = caption(&then);
            // What somebody has written stays as long as its picture.
            let same = before
                .iter()
                .find(|old| old.run.frame.time == at && old.caption == caption);
            Moment {
                sentence: same.map_or(&caption, |old| &old.sentence).clone(),
                run: Run::still(then),
                caption,
            }
        };
        self.moments = storyboard_times(session, self.stretch).map(moment).into();
    }

    fn reset(&mut self) {
        *self = State::default();
    }

    fn forget_words(&mut self) {
        self.made_of = None;
    }
}

impl State {
    /// Must be called when the strip is opened. `window`: what is in sight on the timeline.
    pub fn present(&mut self, run: &mut Run, window: Window) {
        run.playback.playing = false;
        self.stretch = default_time_range(&run.session, window);
    }
}

/// What a person sees in the middle of the page.
#[derive(Clone, PartialEq)]
pub enum Seen {
    Stage,
    /// Something that comes with an SVG file of its own.
    File(String),
    /// Nothing that can be saved.
    Other,
}

/// The buttons for the panel that shares.
pub fn buttons(run: &Run, seen: Seen) -> Html {
    let has_picture = seen != Seen::Other;
    let (name, title) = (
        format!("quorum-{}", names::seconds(run.session.now())),
        run.sentence(),
    );
    let save = move |ending: &str| {
        let svg = match &seen {
            Seen::File(svg) => Some(svg.clone()),
            _ => drawings(".page .stagewrap", LEFT_OUT)
                .first()
                .map(|drawing| single_image_svg(drawing, &title)),
        };
        if let Some(svg) = svg {
            save_picture(format!("{name}.{ending}"), svg);
        }
    };
    html! {
        <div class="row">
            if has_picture {
                {save_buttons(tr!("picture.save"), save)}
                {button("btn", tr!("picture.strip"), Navigation::Open(ViewId::Strip))}
            }
            {button("btn", tr!("picture.print"), layout::Message::Print)}
        </div>
    }
}

/// One button for each kind of file. `save` gets the end of its name.
fn save_buttons(what: &'static str, save: impl Fn(&str) + Clone + 'static) -> Html {
    let kind = |ending: &'static str, is_short: bool| {
        let (save, kind) = (save.clone(), ending.to_uppercase());
        let name = tr!("picture.as", what = what, kind = kind);
        let text = if is_short {
            tr!("picture.or", kind = kind)
        } else {
            name.clone()
        };
        html! { <button type="button" class="btn" aria-label={name} onclick={move |_| save(ending)}>{text}</button> }
    };
    html! { <span class="saves">{kind("png", false)}{kind("svg", true)}</span> }
}
