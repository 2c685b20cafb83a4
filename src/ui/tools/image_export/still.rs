//! The component that previews and saves a still or a storyboard. The preview is the SVG file itself.

use super::{
    EXCLUDED_SELECTOR, FRAME_SIZE_PX, Message, StillFormat, capture_drawings, view_themed,
};
use crate::ui::browser::{capture_svgs, download_image, svg_data_url, with_fonts};
use crate::ui::player::dispatcher;
use quorum_sharing::image_export::{
    DrawnHandout, StoryboardPanel, SvgFragment, scaled_image_svg, single_image_svg, storyboard_svg,
};
use quorum_sim::SimTime;
use quorum_words::tr;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub(crate) enum StillSource {
    /// A drawing that is cropped to its content.
    Drawing(Html),
    /// A frame like those of an animation.
    Frame(Html),
    /// The drawings of a storyboard, with the time and the caption of each.
    Panels(Html, Vec<(SimTime, String)>),
    /// The panels of a scenario, which are drawn already.
    Handout(Rc<DrawnHandout>),
    /// The element of the page that matches this selector.
    OnPage(&'static str),
}

#[derive(Properties, PartialEq)]
pub(crate) struct StillProps {
    pub source: StillSource,
    /// A text that changes whenever the drawings do. Copying them again for each typed letter would be slow.
    pub drawing_key: String,
    pub is_dark: bool,
    /// The name of the saved file, without its extension.
    pub name: String,
    pub alt: String,
    pub range: Html,
    /// The buttons after those that save the image.
    pub buttons: Html,
    pub notes: Html,
}

#[derive(Default)]
pub(crate) struct StillImage {
    /// The copied drawings, and their `drawing_key`.
    captured: Option<(String, Vec<SvgFragment>)>,
}

impl StillFormat {
    pub(super) fn extension(self) -> &'static str {
        match self {
            StillFormat::Png => "png",
            StillFormat::Svg => "svg",
        }
    }
}

impl Component for StillImage {
    type Message = ();
    type Properties = StillProps;

    fn create(_: &Context<Self>) -> Self {
        StillImage::default()
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        if self.fragments(ctx.props()).is_none() {
            ctx.link().send_message(());
        }
    }

    fn update(&mut self, ctx: &Context<Self>, (): ()) -> bool {
        let fragments = match ctx.props().source {
            StillSource::OnPage(selector) => capture_svgs(selector, EXCLUDED_SELECTOR),
            _ => capture_drawings(),
        };
        self.captured = Some((ctx.props().drawing_key.clone(), fragments));
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (props, svg) = (ctx.props(), self.svg(ctx.props()));
        let drawings = match &props.source {
            StillSource::Drawing(it) | StillSource::Frame(it) | StillSource::Panels(it, _) => {
                it.clone()
            }
            _ => Html::default(),
        };
        let save_button = |class: &'static str, format: StillFormat| {
            let (name, svg) = (
                format!("{}.{}", props.name, format.extension()),
                svg.clone(),
            );
            let onclick = dispatcher().reform(move |_: MouseEvent| match &svg {
                Some(svg) => {
                    download_image(name.clone(), svg.clone());
                    Message::Saved(format)
                }
                None => Message::CaptureFailed,
            });
            html! { <button type="button" {class} {onclick}>{tr!("image.save", format = format.extension().to_ascii_uppercase())}</button> }
        };
        html! {
            <>
                <div class="image-preview">
                    if let Some(svg) = &svg { <img src={svg_data_url(svg)} alt={props.alt.clone()} /> }
                    <div class="image-source">
                        if self.fragments(props).is_none() { {view_themed(props.is_dark, drawings)} }
                    </div>
                </div>
                <div class="image-range">{props.range.clone()}</div>
                <div class="share-actions">
                    {props.notes.clone()}
                    <div class="row">{save_button("btn primary", StillFormat::Png)}{save_button("btn", StillFormat::Svg)}{props.buttons.clone()}</div>
                </div>
            </>
        }
    }
}

impl StillImage {
    fn fragments(&self, props: &StillProps) -> Option<&[SvgFragment]> {
        let (key, fragments) = self.captured.as_ref()?;
        (*key == props.drawing_key).then_some(fragments)
    }

    /// Returns the image, or `None` if there is nothing to copy.
    fn svg(&self, props: &StillProps) -> Option<String> {
        let fragments = self.fragments(props)?;
        let svg = match &props.source {
            StillSource::Frame(_) => {
                scaled_image_svg(fragments.first()?, FRAME_SIZE_PX.0.into(), &props.alt)
            }
            StillSource::Handout(handout) => handout.to_svg()?,
            StillSource::Panels(_, labels) => {
                let panels = fragments
                    .iter()
                    .zip(labels)
                    .map(|(drawing, (time, caption))| StoryboardPanel {
                        drawing: drawing.clone(),
                        time: time.to_string(),
                        caption: caption.clone(),
                    });
                storyboard_svg(&panels.collect::<Vec<_>>())?
            }
            _ => single_image_svg(fragments.first()?, &props.alt),
        };
        Some(with_fonts(&svg))
    }
}
