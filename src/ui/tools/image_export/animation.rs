//! The component that plays the preview of an animation, and saves it as a GIF.
//!
//! The preview draws one frame at a time with a player of its own, and re-renders only this component.

use super::gif::{AnimationInputs, GifDrawer};
use super::{Drawings, LAYOUT_SIZE, Message};
use crate::ui::browser::{SizeObserver, download_bytes, media_matches, now_ms};
use crate::ui::player::{Player, dispatcher};
use gloo_timers::callback::Timeout;
use quorum_words::tr;
use std::marker::PhantomData;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct AnimationProps {
    /// A change to any of these cancels the export.
    pub inputs: AnimationInputs,
    pub file_name: String,
    pub alt: String,
    pub range: Html,
    /// The buttons after *Save GIF*.
    pub buttons: Html,
    pub notes: Html,
}

pub(crate) enum AnimationMessage {
    /// Reports the width of the preview.
    Resized(f64),
    TogglePreview,
    /// Shows the frame of the preview that is due.
    Tick,
    SaveOrCancel,
    /// Reports the number of frames that the export has encoded.
    Progress(usize),
    /// Delivers the GIF, or `None` if the browser can't draw it.
    Encoded(Option<Vec<u8>>),
}

pub(crate) struct AnimatedImage<D> {
    player: Player,
    /// The index of the frame that is drawn.
    index: usize,
    is_previewing: bool,
    /// The timer for the preview's next frame, and the wall-clock time at which that is due.
    next_tick: Option<(Timeout, f64)>,
    /// The number of encoded frames, during an export.
    encoded_frames: Option<usize>,
    /// The size of the file that was saved from the current inputs, in bytes.
    saved_size: Option<usize>,
    preview_width: f64,
    preview_ref: NodeRef,
    observer: Option<SizeObserver>,
    drawings: PhantomData<D>,
}

impl<D: Drawings> Component for AnimatedImage<D> {
    type Message = AnimationMessage;
    type Properties = AnimationProps;

    fn create(ctx: &Context<Self>) -> Self {
        let mut image = AnimatedImage {
            player: ctx.props().inputs.copy_player(),
            index: 0,
            is_previewing: !media_matches("(prefers-reduced-motion: reduce)"),
            next_tick: None,
            encoded_frames: None,
            saved_size: None,
            preview_width: 0.0,
            preview_ref: NodeRef::default(),
            observer: None,
            drawings: PhantomData,
        };
        image.restart_preview(&ctx.props().inputs);
        image
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &AnimationProps) -> bool {
        let inputs = &ctx.props().inputs;
        if inputs.player != old.inputs.player {
            self.player = inputs.copy_player();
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
            AnimationMessage::SaveOrCancel if self.encoded_frames.is_some() => {
                self.restart_preview(inputs)
            }
            AnimationMessage::SaveOrCancel => {
                (self.encoded_frames, self.next_tick, self.saved_size) = (Some(0), None, None)
            }
            AnimationMessage::Progress(frames) => {
                self.encoded_frames = self.encoded_frames.and(Some(frames))
            }
            AnimationMessage::Encoded(file) => {
                match file {
                    Some(file) => {
                        download_bytes(&ctx.props().file_name, &file);
                        self.saved_size = Some(file.len());
                    }
                    None => dispatcher().emit(Message::CaptureFailed),
                }
                self.restart_preview(inputs);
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
        if self.encoded_frames.is_none()
            && self.is_previewing
            && self.next_tick.is_none()
            && let Some(frame) = ctx.props().inputs.frames.get(self.index)
        {
            self.schedule_tick(ctx, now_ms() + f64::from(frame.duration_ms));
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let (inputs, link) = (&props.inputs, ctx.link());
        let style = format!("transform:scale({:.4})", self.preview_width / LAYOUT_SIZE.0);
        html! {
            <>
                <div class="image-preview animated" ref={&self.preview_ref} role="img" aria-label={props.alt.clone()}>
                    if self.encoded_frames.is_some() {
                        <GifDrawer<D> inputs={inputs.clone()} on_progress={link.callback(AnimationMessage::Progress)}
                            on_done={link.callback(AnimationMessage::Encoded)} />
                    } else {
                        <div class="image-scaled" {style}>{inputs.view_frame::<D>(&self.player, self.index)}</div>
                    }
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
        inputs.seek(&mut self.player, index);
    }

    /// Ends any export. A preview that is paused shows the outcome.
    fn restart_preview(&mut self, inputs: &AnimationInputs) {
        (self.encoded_frames, self.next_tick) = (None, None);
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

    fn view_preview_button(&self, ctx: &Context<Self>) -> Html {
        let (name, shape) = if self.is_previewing {
            (tr!("image.pause"), "M2.5 1H6v12H2.5zM8 1h3.5v12H8z")
        } else {
            (tr!("image.play"), "M3.5 1l10 6-10 6z")
        };
        html! {
            <button type="button" class="btn ghost icon" aria-label={name} title={name} disabled={self.encoded_frames.is_some()}
                onclick={ctx.link().callback(|_| AnimationMessage::TogglePreview)}>
                <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true"><path d={shape} fill="currentColor" /></svg>
            </button>
        }
    }

    fn view_progress(&self, props: &AnimationProps) -> Html {
        let status = match (&self.encoded_frames, self.saved_size) {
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
                if let Some(done) = self.encoded_frames {
                    <progress max={props.inputs.frames.len().to_string()} value={done.to_string()} aria-label={tr!("image.saving")} />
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
        let (class, label) = match self.encoded_frames {
            Some(_) => ("btn", tr!("new.cancel").to_owned()),
            None => ("btn primary", tr!("image.save", format = "GIF")),
        };
        html! { <button type="button" id="save-gif" {class} disabled={ctx.props().inputs.frames.is_empty()} {onclick}>{label}</button> }
    }
}
