//! The component that draws the frames of an animation, and encodes them as a GIF.
//!
//! Each frame is rendered, copied from the DOM, turned into pixels and encoded, with a return to the browser between
//! these steps.

use super::{Drawings, FRAME_SIZE_PX, FrameOptions, ImageView, capture_drawings, view_themed};
use crate::ui::browser::{rasterize, with_fonts, yield_to_browser};
use crate::ui::player::Player;
use crate::ui::scheduler::Shared;
use quorum_sharing::image_export::animation::{AnimationFrame, Caption, Clip, MessageMotion};
use quorum_sharing::image_export::{GifWriter, scaled_image_svg};
use quorum_timeline::Position;
use std::marker::PhantomData;
use std::rc::Rc;
use web_sys::HtmlCanvasElement;
use yew::prelude::*;

/// The inputs that determine a GIF.
#[derive(Clone, PartialEq)]
pub(crate) struct AnimationInputs {
    /// The player to copy.
    pub player: Shared<Player>,
    /// The frames, which are empty while they are planned.
    pub frames: Rc<[AnimationFrame]>,
    pub title: Rc<str>,
    pub captions: Rc<[Caption]>,
    pub has_log: bool,
    /// The position to show while there are no frames.
    pub placeholder: Position,
    pub view: ImageView,
    pub is_dark: bool,
}

impl AnimationInputs {
    /// Returns the inputs for all frames of `clip`, in the light theme.
    pub(crate) fn new(player: Shared<Player>, clip: &Clip, view: ImageView) -> AnimationInputs {
        AnimationInputs {
            player,
            frames: clip.frames().clone(),
            title: clip.title().clone(),
            captions: clip.captions().clone(),
            has_log: clip.has_log(),
            placeholder: Position::START,
            view,
            is_dark: false,
        }
    }

    pub(crate) fn copy_player(&self) -> Player {
        self.player.copy_for_image(self.player.session.clone())
    }

    /// Moves `player` to the frame at `index`.
    pub(crate) fn seek(&self, player: &mut Player, index: usize) {
        let frame = self.frames.get(index);
        let position = frame.map_or(self.placeholder, |it| it.position);
        player.session.seek_position(position);
        player.refresh(0);
    }

    /// Renders the frame at `index`, at which `player` must be.
    pub(crate) fn view_frame<D: Drawings>(&self, player: &Player, index: usize) -> Html {
        let frame = self.frames.get(index);
        let at_placeholder = || {
            let mut captions = self.captions.iter();
            captions.rposition(|it| it.from <= self.placeholder)
        };
        let caption = frame.map_or_else(at_placeholder, |it| it.caption);
        let motion = frame.map_or(MessageMotion::Moving, |it| it.motion);
        let options = FrameOptions {
            title: &self.title,
            has_log: self.has_log,
            ..FrameOptions::new(self.view, motion, &self.captions, caption.unwrap_or(0))
        };
        view_themed(self.is_dark, D::frame(player, options))
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct GifProps {
    pub inputs: AnimationInputs,
    /// Receives the number of frames that are encoded.
    pub on_progress: Callback<usize>,
    /// Receives the file, or `None` if the browser can't draw a frame.
    pub on_done: Callback<Option<Vec<u8>>>,
}

/// A canvas that shows each frame as it is encoded. It ignores changes of its properties, and removing it cancels it.
pub(crate) struct GifDrawer<D> {
    player: Player,
    /// The index of the frame that is drawn.
    index: usize,
    writer: Option<GifWriter>,
    canvas_ref: NodeRef,
    drawings: PhantomData<D>,
}

impl<D: Drawings> Component for GifDrawer<D> {
    /// The pixels of the current frame, or `None` if the browser can't draw it.
    type Message = Option<Vec<u8>>;
    type Properties = GifProps;

    fn create(ctx: &Context<Self>) -> Self {
        let inputs = &ctx.props().inputs;
        let mut player = inputs.copy_player();
        inputs.seek(&mut player, 0);
        GifDrawer {
            player,
            index: 0,
            writer: GifWriter::new(FRAME_SIZE_PX.0, FRAME_SIZE_PX.1).ok(),
            canvas_ref: NodeRef::default(),
            drawings: PhantomData,
        }
    }

    fn changed(&mut self, _: &Context<Self>, _: &GifProps) -> bool {
        false
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        ctx.link()
            .send_future(rasterize_frame(self.canvas_ref.cast()));
    }

    fn update(&mut self, ctx: &Context<Self>, pixels: Option<Vec<u8>>) -> bool {
        let props = ctx.props();
        if self.encode(pixels, &props.inputs).is_none() {
            props.on_done.emit(None);
            return false;
        }
        self.index += 1;
        if self.index == props.inputs.frames.len() {
            let file = self.writer.take().and_then(|it| it.finish().ok());
            props.on_done.emit(file);
            return false;
        }
        props.inputs.seek(&mut self.player, self.index);
        props.on_progress.emit(self.index);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        html! {
            <>
                <div class="image-source">{ctx.props().inputs.view_frame::<D>(&self.player, self.index)}</div>
                <canvas ref={&self.canvas_ref} width={FRAME_SIZE_PX.0.to_string()} height={FRAME_SIZE_PX.1.to_string()} />
            </>
        }
    }
}

impl<D> GifDrawer<D> {
    fn encode(&mut self, pixels: Option<Vec<u8>>, inputs: &AnimationInputs) -> Option<()> {
        let duration_ms = inputs.frames.get(self.index)?.duration_ms;
        self.writer.as_mut()?.add_frame(pixels?, duration_ms).ok()
    }
}

/// Copies the frame that is drawn, and returns its pixels.
async fn rasterize_frame(canvas: Option<HtmlCanvasElement>) -> Option<Vec<u8>> {
    yield_to_browser().await.ok()?;
    let svg = scaled_image_svg(capture_drawings().first()?, FRAME_SIZE_PX.0.into(), "");
    let pixels = rasterize(&with_fonts(&svg), &canvas?).await.ok()?;
    yield_to_browser().await.ok()?;
    Some(pixels)
}
