//! The component that plays the preview of an animation, and saves it as a GIF.
//!
//! Both draw one frame at a time with a player of their own, and re-render only this component. To save a frame, its
//! drawing is copied from the DOM, turned into pixels and encoded, with a return to the browser between these steps.

use super::{
    Drawings, FRAME_SIZE_PX, FrameOptions, ImageView, LAYOUT_SIZE, Message, capture_drawings,
    view_themed,
};
use crate::timeline::Position;
use crate::ui::browser::{
    SizeObserver, download_bytes, media_matches, now_ms, rasterize, with_fonts, yield_to_browser,
};
use crate::ui::player::{Player, dispatcher};
use crate::ui::scheduler::Shared;
use crate::view::image_export::animation::{AnimationFrame, Caption, MessageMotion};
use crate::view::image_export::{GifWriter, scaled_image_svg};
use crate::words::tr;
use gloo_timers::callback::Timeout;
use std::marker::PhantomData;
use std::rc::Rc;
use web_sys::{Element, HtmlCanvasElement};
use yew::prelude::*;

/// The inputs that determine the GIF. A change to any of them cancels its export.
#[derive(Clone, PartialEq)]
pub struct AnimationInputs {
    /// The player to copy.
    pub player: Shared<Player>,
    /// The frames, which are empty while they are planned.
    pub frames: Rc<[AnimationFrame]>,
    pub captions: Rc<[Caption]>,
    /// The position to show while there are no frames.
    pub placeholder: Position,
    pub view: ImageView,
    pub is_dark: bool,
}

#[derive(Properties, PartialEq)]
pub struct AnimationProps {
    pub inputs: AnimationInputs,
    pub file_name: String,
    pub alt: String,
    pub range: Html,
    /// The buttons after *Save GIF*.
    pub buttons: Html,
    pub notes: Html,
}

pub enum AnimationMessage {
    /// Reports the width of the preview.
    Resized(f64),
    TogglePreview,
    /// Shows the frame of the preview that is due.
    Tick,
    SaveOrCancel,
    /// Delivers the pixels of the current frame, or `None` if the browser can't draw it, to the export with this number.
    Rasterized(u32, Option<Vec<u8>>),
}

struct Export {
    writer: GifWriter,
    is_rasterizing: bool,
}

pub struct AnimatedImage<D> {
    player: Player,
    /// The index of the frame that is drawn.
    index: usize,
    is_previewing: bool,
    /// The timer for the preview's next frame, and the wall-clock time at which that is due.
    next_tick: Option<(Timeout, f64)>,
    export: Option<Export>,
    export_count: u32,
    /// The size of the file that was saved from the current inputs, in bytes.
    saved_size: Option<usize>,
    preview_width: f64,
    preview_ref: NodeRef,
    canvas_ref: NodeRef,
    observer: Option<SizeObserver>,
    drawings: PhantomData<D>,
}

impl<D: Drawings> Component for AnimatedImage<D> {
    type Message = AnimationMessage;
    type Properties = AnimationProps;

    fn create(ctx: &Context<Self>) -> Self {
        let source = &ctx.props().inputs.player;
        let mut image = AnimatedImage {
            player: source.copy_for_image(source.session.clone()),
            index: 0,
            is_previewing: !media_matches("(prefers-reduced-motion: reduce)"),
            next_tick: None,
            export: None,
            export_count: 0,
            saved_size: None,
            preview_width: 0.0,
            preview_ref: NodeRef::default(),
            canvas_ref: NodeRef::default(),
            observer: None,
            drawings: PhantomData,
        };
        image.restart_preview(&ctx.props().inputs);
        image
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &AnimationProps) -> bool {
        let inputs = &ctx.props().inputs;
        if inputs.player != old.inputs.player {
            self.player = inputs.player.copy_for_image(inputs.player.session.clone());
        }
        if *inputs != old.inputs {
            self.saved_size = None;
            self.restart_preview(inputs);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, message: AnimationMessage) -> bool {
        let inputs = &ctx.props().inputs;
        match message {
            AnimationMessage::Resized(width) => self.preview_width = width,
            AnimationMessage::TogglePreview => {
                (self.is_previewing, self.next_tick) = (!self.is_previewing, None)
            }
            AnimationMessage::Tick => self.advance_preview(ctx),
            AnimationMessage::SaveOrCancel if self.export.is_some() => self.restart_preview(inputs),
            AnimationMessage::SaveOrCancel => self.start_export(inputs),
            AnimationMessage::Rasterized(number, _)
                if number != self.export_count || self.export.is_none() =>
            {
                return false;
            }
            AnimationMessage::Rasterized(_, pixels) => {
                if pixels
                    .and_then(|pixels| self.encode(pixels, ctx.props()))
                    .is_none()
                {
                    self.restart_preview(inputs);
                    dispatcher().emit(Message::CaptureFailed);
                }
            }
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if is_first && let Some(element) = self.preview_ref.cast::<Element>() {
            let link = ctx.link().clone();
            self.observer = Some(SizeObserver::new(element, move |width, _| {
                link.send_message(AnimationMessage::Resized(width))
            }));
        }
        if let Some(export) = &mut self.export {
            if !std::mem::replace(&mut export.is_rasterizing, true) {
                let (number, canvas) = (self.export_count, self.canvas_ref.cast());
                ctx.link().send_future(async move {
                    AnimationMessage::Rasterized(number, rasterize_frame(canvas).await)
                });
            }
        } else if self.is_previewing
            && self.next_tick.is_none()
            && let Some(frame) = ctx.props().inputs.frames.get(self.index)
        {
            self.schedule_tick(ctx, now_ms() + f64::from(frame.duration_ms));
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let drawing = view_themed(
            props.inputs.is_dark,
            D::frame(&self.player, self.frame_options(&props.inputs)),
        );
        let is_exporting = self.export.is_some();
        // Coordinates are read from the DOM, so the drawing is scaled only while it is the preview.
        let (class, style) = if is_exporting {
            ("image-source", None)
        } else {
            (
                "image-scaled",
                Some(format!(
                    "transform:scale({:.4})",
                    self.preview_width / LAYOUT_SIZE.0
                )),
            )
        };
        html! {
            <>
                <div class="image-preview animated" ref={&self.preview_ref} role="img" aria-label={props.alt.clone()}>
                    // The key gives each export a new stage, so that it doesn't depend on the frames that were previewed.
                    <div {class} {style} key={is_exporting.to_string()}>{drawing}</div>
                    <div key="canvas">
                        if is_exporting { <canvas ref={&self.canvas_ref} width={FRAME_SIZE_PX.0.to_string()} height={FRAME_SIZE_PX.1.to_string()} /> }
                    </div>
                </div>
                <div class="image-range">{self.view_preview_button(ctx)}{props.range.clone()}</div>
                <div class="share-actions">
                    {props.notes.clone()}
                    {self.view_progress(props)}
                    <div class="row">{self.view_save_button(ctx)}{props.buttons.clone()}</div>
                </div>
            </>
        }
    }
}

impl<D: Drawings> AnimatedImage<D> {
    fn show_frame(&mut self, index: usize, inputs: &AnimationInputs) {
        self.index = index;
        self.player.session.seek_position(
            inputs
                .frames
                .get(index)
                .map_or(inputs.placeholder, |it| it.position),
        );
        self.player.refresh(0);
    }

    /// Ends any export. A preview that is paused shows the outcome.
    fn restart_preview(&mut self, inputs: &AnimationInputs) {
        (self.export, self.next_tick) = (None, None);
        self.show_frame(
            if self.is_previewing {
                0
            } else {
                inputs.frames.len().saturating_sub(1)
            },
            inputs,
        );
    }

    /// Shows the frame that is due. A slow device skips frames, so that the preview takes as long as the GIF.
    fn advance_preview(&mut self, ctx: &Context<Self>) {
        let inputs = &ctx.props().inputs;
        let Some((_, due_ms)) = self.next_tick.take() else {
            return;
        };
        /// The delay beyond which the preview continues where it was, as after a visit to another tab.
        const MAX_LAG_MS: f64 = 500.0;
        let now = now_ms();
        let (mut index, mut until_ms) = (self.index, due_ms.clamp(now - MAX_LAG_MS, now));
        while until_ms <= now {
            index = (index + 1) % inputs.frames.len();
            until_ms += f64::from(inputs.frames[index].duration_ms);
        }
        self.show_frame(index, inputs);
        self.schedule_tick(ctx, until_ms);
    }

    fn schedule_tick(&mut self, ctx: &Context<Self>, due_ms: f64) {
        let link = ctx.link().clone();
        let timer = Timeout::new((due_ms - now_ms()).ceil() as u32, move || {
            link.send_message(AnimationMessage::Tick)
        });
        self.next_tick = Some((timer, due_ms));
    }

    fn start_export(&mut self, inputs: &AnimationInputs) {
        let writer = GifWriter::new(FRAME_SIZE_PX.0, FRAME_SIZE_PX.1).ok();
        self.export = writer.map(|writer| Export {
            writer,
            is_rasterizing: false,
        });
        (self.next_tick, self.saved_size) = (None, None);
        self.export_count += 1;
        self.player = inputs.player.copy_for_image(inputs.player.session.clone());
        self.show_frame(0, inputs);
    }

    /// Adds the current frame to the GIF, and then draws the next one or saves the file.
    fn encode(&mut self, pixels: Vec<u8>, props: &AnimationProps) -> Option<()> {
        let (export, inputs) = (self.export.as_mut()?, &props.inputs);
        export.is_rasterizing = false;
        export
            .writer
            .add_frame(pixels, inputs.frames.get(self.index)?.duration_ms)
            .ok()?;
        if self.index + 1 < inputs.frames.len() {
            self.show_frame(self.index + 1, inputs);
        } else {
            let file = self.export.take()?.writer.finish().ok()?;
            download_bytes(&props.file_name, &file);
            self.saved_size = Some(file.len());
            self.restart_preview(inputs);
        }
        Some(())
    }

    fn frame_options<'a>(&self, inputs: &'a AnimationInputs) -> FrameOptions<'a> {
        let frame = inputs.frames.get(self.index);
        let at_placeholder = || {
            inputs
                .captions
                .iter()
                .rposition(|it| it.from <= inputs.placeholder)
        };
        let caption = frame.map_or_else(at_placeholder, |it| it.caption);
        let motion = frame.map_or(MessageMotion::Moving, |it| it.motion);
        FrameOptions::new(inputs.view, motion, &inputs.captions, caption.unwrap_or(0))
    }

    fn view_preview_button(&self, ctx: &Context<Self>) -> Html {
        let (name, shape) = if self.is_previewing {
            (tr!("image.pause"), "M2.5 1H6v12H2.5zM8 1h3.5v12H8z")
        } else {
            (tr!("image.play"), "M3.5 1l10 6-10 6z")
        };
        html! {
            <button type="button" class="btn ghost icon" aria-label={name} title={name} disabled={self.export.is_some()}
                onclick={ctx.link().callback(|_| AnimationMessage::TogglePreview)}>
                <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true"><path d={shape} fill="currentColor" /></svg>
            </button>
        }
    }

    fn view_progress(&self, props: &AnimationProps) -> Html {
        let status = match (&self.export, self.saved_size) {
            (Some(_), _) => Some(tr!("image.saving").to_owned()),
            (None, size) => size.map(|bytes| {
                tr!(
                    "image.saved",
                    file = props.file_name,
                    size = bytes.div_ceil(1_000)
                )
            }),
        };
        html! {
            <div class="image-progress">
                <b role="status">{status}</b>
                if self.export.is_some() {
                    <progress max={props.inputs.frames.len().to_string()} value={self.index.to_string()} aria-label={tr!("image.saving")} />
                }
            </div>
        }
    }

    /// Renders one button for both commands, so that it keeps the focus.
    fn view_save_button(&self, ctx: &Context<Self>) -> Html {
        // The second click of a double click must not cancel.
        let onclick = ctx.link().batch_callback(|event: MouseEvent| {
            (event.detail() < 2).then_some(AnimationMessage::SaveOrCancel)
        });
        let (class, label) = match self.export {
            Some(_) => ("btn", tr!("new.cancel").to_owned()),
            None => ("btn primary", tr!("image.save", format = "GIF")),
        };
        html! { <button type="button" id="save-gif" {class} disabled={ctx.props().inputs.frames.is_empty()} {onclick}>{label}</button> }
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
