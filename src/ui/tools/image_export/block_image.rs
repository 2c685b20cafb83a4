//! The component that plays a code block's script, and makes its image file without any preview.

use super::gif::{AnimationInputs, GifDrawer};
use super::handout::{HandoutDrawer, HandoutResult};
use super::{Drawings, ImageView};
use crate::ui::browser::{png_bytes, with_fonts, yield_to_browser};
use crate::ui::player::{Player, script_slice};
use crate::ui::router::ScenarioSource;
use crate::ui::scheduler::Shared;
use quorum_script::BlockView;
use quorum_sharing::image_export::animation::{CaptionedScript, Clip, MAX_DURATION_MS};
use quorum_sharing::image_export::animation_alt_text;
use quorum_sharing::notes::{DrawnImage, ImageFormat};
use quorum_view::scenarios::{CaptionedRun, ScriptLoader};
use quorum_words::tr;
use std::marker::PhantomData;
use yew::prelude::*;

/// Renders the invisible component that draws `script`. `on_progress` receives the share of a GIF that is done.
pub(crate) fn view_block_drawer<D: Drawings>(
    script: &str,
    format: ImageFormat,
    on_progress: Callback<f64>,
    on_done: Callback<Result<DrawnImage, String>>,
) -> Html {
    html! { <BlockDrawer<D> script={script.to_owned()} {format} {on_progress} {on_done} /> }
}

#[derive(Properties, PartialEq)]
struct BlockDrawerProps {
    script: String,
    format: ImageFormat,
    on_progress: Callback<f64>,
    on_done: Callback<Result<DrawnImage, String>>,
}

/// An invisible component that ignores changes of its properties. Removing it cancels its work.
struct BlockDrawer<D> {
    job: Job,
    /// The reason why the image has another format than the requested one.
    notice: Option<String>,
    drawings: PhantomData<D>,
}

enum Job {
    Play(Box<ScriptLoader>),
    Plan(Box<Clip>, Shared<Player>),
    /// The frames, and the alt text.
    Animate(AnimationInputs, String),
    DrawPanels,
    Done,
}

enum DrawerMessage {
    Continue,
    Animated(Option<Vec<u8>>),
    PanelsDrawn(HandoutResult),
    /// Delivers the panels as SVG, and as PNG if the browser has drawn one.
    Rasterized(DrawnImage, Option<Vec<u8>>),
}

impl<D: Drawings> Component for BlockDrawer<D> {
    type Message = DrawerMessage;
    type Properties = BlockDrawerProps;

    fn create(ctx: &Context<Self>) -> Self {
        let props = ctx.props();
        // The panels report any error of the script.
        let loader = (props.format == ImageFormat::Gif).then(|| ScriptLoader::new(&props.script));
        let loader = loader.and_then(Result::ok);
        BlockDrawer {
            job: loader.map_or(Job::DrawPanels, |it| Job::Play(Box::new(it))),
            notice: None,
            drawings: PhantomData,
        }
    }

    fn changed(&mut self, _: &Context<Self>, _: &BlockDrawerProps) -> bool {
        false
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        if matches!(self.job, Job::Play(_) | Job::Plan(..)) {
            ctx.link().send_future(async {
                let _ = yield_to_browser().await;
                DrawerMessage::Continue
            });
        }
    }

    fn update(&mut self, ctx: &Context<Self>, message: DrawerMessage) -> bool {
        let on_done = &ctx.props().on_done;
        match (message, std::mem::replace(&mut self.job, Job::Done)) {
            (DrawerMessage::Continue, Job::Play(loader)) => self.job = play(loader),
            (DrawerMessage::Continue, Job::Plan(clip, player)) => self.plan(clip, player),
            (DrawerMessage::Animated(Some(bytes)), Job::Animate(_, alt)) => {
                on_done.emit(Ok(DrawnImage::new(ImageFormat::Gif, bytes, alt)))
            }
            (DrawerMessage::Animated(_), _) => self.use_panels(tr!("notes.export.no-gif").into()),
            (DrawerMessage::PanelsDrawn(result), _) => save_panels(ctx, result),
            (DrawerMessage::Rasterized(mut image, png), _) => {
                match png {
                    Some(bytes) => (image.format, image.bytes) = (ImageFormat::Png, bytes),
                    None => self.notice = Some(tr!("notes.export.no-png").to_owned()),
                }
                image.notice = self.notice.take();
                on_done.emit(Ok(image));
            }
            (DrawerMessage::Continue, job) => self.job = job,
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (props, link) = (ctx.props(), ctx.link());
        let drawer = match &self.job {
            Job::Animate(inputs, _) => {
                let frames = inputs.frames.len() as f64;
                let on_progress = props.on_progress.reform(move |it| it as f64 / frames);
                html! { <GifDrawer<D> inputs={inputs.clone()} {on_progress} on_done={link.callback(DrawerMessage::Animated)} /> }
            }
            Job::DrawPanels => {
                let source = ScenarioSource::Script(props.script.clone());
                html! { <HandoutDrawer<D> {source} is_dark=false on_done={link.callback(DrawerMessage::PanelsDrawn)} /> }
            }
            _ => Html::default(),
        };
        html! { <div class="image-source" aria-hidden="true">{drawer}</div> }
    }
}

fn play(mut loader: Box<ScriptLoader>) -> Job {
    match loader.advance(&mut script_slice()) {
        Ok(None) => Job::Play(loader),
        Ok(Some(run)) => start_planning(run),
        Err(_) => Job::DrawPanels,
    }
}

fn start_planning(run: CaptionedRun) -> Job {
    let script = CaptionedScript::of_block(&run.captioned_timeline, run.session.current_branch())
        .with_heartbeat_steps(run.usage.heartbeat_steps.clone());
    let clip = Clip::new(&run.session, Some(script));
    let has_only_logs = run.usage.views == [BlockView::Logs];
    let player = Player::of_block(clip.session().clone(), &run.usage, has_only_logs);
    Job::Plan(Box::new(clip), Shared::new(player))
}

impl<D> BlockDrawer<D> {
    fn use_panels(&mut self, reason: String) {
        (self.job, self.notice) = (Job::DrawPanels, Some(reason));
    }

    fn plan(&mut self, mut clip: Box<Clip>, player: Shared<Player>) {
        clip.plan(&mut script_slice());
        if clip.is_planning() {
            self.job = Job::Plan(clip, player);
        } else if clip.is_shortened() {
            self.use_panels(tr!("notes.export.too-long", n = MAX_DURATION_MS / 1_000));
        } else if !clip.has_actions() {
            self.use_panels(tr!("notes.export.no-motion").to_owned());
        } else {
            let inputs = AnimationInputs::new(player, &clip, ImageView::Scripted);
            self.job = Job::Animate(inputs, animation_alt_text(&clip));
        }
    }
}

fn save_panels<D: Drawings>(ctx: &Context<BlockDrawer<D>>, result: HandoutResult) {
    let (props, failed) = (ctx.props(), || tr!("image.failed").to_owned());
    // Two columns would be too small to read in a column of text.
    let drawn = result.and_then(|it| {
        let svg = it.to_svg_with_columns(1).ok_or_else(failed)?;
        Ok((with_fonts(&svg), it.description()))
    });
    let as_svg = |(svg, alt): (String, _)| DrawnImage::new(ImageFormat::Svg, svg.into(), alt);
    match drawn {
        Ok(drawn) if props.format != ImageFormat::Svg => ctx.link().send_future(async move {
            let png = png_bytes(&drawn.0).await;
            DrawerMessage::Rasterized(as_svg(drawn), png)
        }),
        drawn => props.on_done.emit(drawn.map(as_svg)),
    }
}
