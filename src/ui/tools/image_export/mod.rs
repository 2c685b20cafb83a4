//! The *Image* tab of the *Share* dialog, which saves a run as an animated GIF, a still or a storyboard.
//!
//! There is no separate renderer. The page draws a copy of the run with the stage and the *Logs* view, and
//! [`capture_svgs`] copies that drawing from the DOM. `animation` and `still` are the components that preview and save it.
//! `block_image` makes the same files for the blocks of a Markdown file.

mod animation;
mod block_image;
mod gif;
mod handout;
mod panel;
mod range;
mod still;
mod storyboard;

pub(crate) use block_image::view_block_drawer;
pub(crate) use panel::{PanelInputs, view};
pub(crate) use still::StillSource;

use crate::ui::browser::{capture_svgs, unix_time_us};
use crate::ui::player::{Chunk, Effect, Player, Tool, dispatcher};
use crate::ui::router::ScenarioSource;
use crate::ui::scheduler::Shared;
use handout::{HandoutDrawer, HandoutResult};
use quorum_script::BlockView;
use quorum_sharing::image_export::animation::{
    Caption, CaptionedScript, Clip, MessageMotion, RangeHandle,
};
use quorum_sharing::image_export::{SvgFragment, TimeRange};
use quorum_timeline::{Position, Session};
use quorum_view::narrator::EntryNaming;
use quorum_view::scenarios::{Handout, HandoutPanel};
use quorum_view::sequence::TimeWindow;
use quorum_words::tr;
use storyboard::Storyboard;
use yew::prelude::*;

/// The CSS selector for the elements left out of exported images: controls, their hints, and selection and focus marks.
/// `styles/share/drawing.css` hides the same ones in the preview of an animation.
const EXCLUDED_SELECTOR: &str =
    "button, .power, .brackets, .focus-ring, .stroke, .wall-text, .flight.selected .frame";
/// The width and height of an animation, and of a still with the log and the status line.
const FRAME_SIZE_PX: (u16, u16) = (1_280, 720);
/// The size for which a frame is laid out. It is then scaled up, so that its text can be read in a column of notes.
pub(crate) const LAYOUT_SIZE: (f64, f64) = (832.0, 468.0);
/// The size of a still that has only the *States* view, the sequence diagram or the quorum table.
pub(crate) const FIGURE_IMAGE_SIZE: (f64, f64) = (1_020.0, 560.0);
/// The limits of one slice of planning: wall-clock microseconds, and simulation events.
const SLICE_US: i64 = 30_000;
const SLICE_EVENTS: u32 = 2_000;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum ImageKind {
    Animation,
    #[default]
    Still,
    Storyboard,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ImageView {
    Single(BlockView),
    /// The view of each step of a scenario, which is offered for an animation.
    Scripted,
    /// The two runs of a comparison, which are offered as a still while they are on screen.
    SideBySide,
}

impl Default for ImageView {
    fn default() -> ImageView {
        ImageView::Single(BlockView::Ring)
    }
}

impl ImageView {
    /// Returns whether the view can be drawn at any time and in either theme.
    fn is_redrawn(self) -> bool {
        self != ImageView::SideBySide
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum StillFormat {
    #[default]
    Png,
    Svg,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Message {
    SetKind(ImageKind),
    SetView(ImageView),
    SetDark(bool),
    /// Sets whether a still has the log and the status line.
    SetDetails(bool),
    /// Drags a handle of the range to a place on the track, in percent.
    DragHandle(RangeHandle, f64),
    /// Applies the range that the user has dragged.
    ReleaseHandle,
    /// Plans the next slice of the animation.
    ContinuePlanning,
    /// Sets the caption of the storyboard panel at this index.
    SetPanelCaption(usize, String),
    /// Reports the panels of a scenario's storyboard, and whether they are dark.
    StoryboardDrawn(bool, HandoutResult),
    /// Starts to draw the panels of a script, for the host page's call with this ID.
    DrawForHost(f64, String),
    DrawnForHost(HandoutResult),
    /// Reports the format in which a still or a storyboard was saved.
    Saved(StillFormat),
    CopyMarkdown,
    /// Reports whether this Markdown was copied to the clipboard.
    MarkdownCopied(String, bool),
    /// Reports that the browser could not draw the image.
    CaptureFailed,
}

/// The properties of a frame, apart from the moment that it shows.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct FrameOptions<'a> {
    pub view: BlockView,
    pub motion: MessageMotion,
    /// The scenario's title, which may be empty.
    pub title: &'a str,
    pub caption: Option<&'a str>,
    /// Whether the ring has the log beside it.
    pub has_log: bool,
    /// The start and end of a code block's step.
    pub step: Option<(Position, Position)>,
    /// The time range of the sequence diagram, if it is not fitted.
    pub window: Option<TimeWindow>,
}

impl FrameOptions<'_> {
    /// Returns the options for a paused picture without a caption.
    pub(crate) fn at_rest(
        view: BlockView,
        step: Option<(Position, Position)>,
    ) -> FrameOptions<'static> {
        FrameOptions {
            view,
            motion: MessageMotion::Resting,
            title: "",
            caption: None,
            has_log: true,
            step,
            window: None,
        }
    }

    /// Returns the options for a frame in the step at `index` of `captions`.
    fn new(
        view: ImageView,
        motion: MessageMotion,
        captions: &[Caption],
        index: usize,
    ) -> FrameOptions<'_> {
        // If no caption has any text, frames need no room for them.
        let has_text = captions.iter().any(|it| !it.text.is_empty());
        let caption = captions.get(index);
        // A step that takes no time, such as a conclusion, keeps the time range of the one before.
        let ranges = captions
            .iter()
            .take(index + 1)
            .filter_map(|it| Some((it.from, it.step?.0)));
        FrameOptions {
            view: match view {
                ImageView::Single(view) => view,
                _ => caption
                    .and_then(|it| it.step)
                    .map_or(BlockView::Ring, |it| it.1),
            },
            motion,
            title: "",
            has_log: true,
            caption: caption.filter(|_| has_text).map(|it| &it.text[..]),
            step: ranges.rev().find(|(from, to)| from.time < to.time),
            window: None,
        }
    }
}

/// The drawings of an image. The page supplies them, because they are those of other tools.
pub(crate) trait Drawings: 'static {
    /// Renders the cluster with its log and its status line, in [`LAYOUT_SIZE`].
    fn frame(player: &Player, options: FrameOptions) -> Html;
    /// Renders the ring alone, for a storyboard.
    fn ring(player: &Player, size: (f64, f64)) -> Html;
    /// Renders a step of a scenario, with its caption and its outcome.
    fn panel(handout: &Handout, panel: &HandoutPanel) -> Html;
}

/// The state of the page when the dialog opens.
pub(crate) struct ScreenState {
    pub view: ImageView,
    pub is_dark: bool,
    /// Whether the screen has a question or typed logs. The rest of the run could give away the answer, or is not on screen.
    pub offers_only_bare_still: bool,
    /// The scenario that the run is, or has started from.
    pub script: Option<CaptionedScript>,
    /// The origin of `script`, unless that is typed logs or the user has acted in it.
    pub source: Option<ScenarioSource>,
    /// The index of the scenario's step whose caption is on screen, if the scenario is a code block.
    pub step: Option<usize>,
    /// Whether the scenario's steps choose different views.
    pub has_scripted_views: bool,
    /// The time range to which the user has moved the sequence diagram.
    pub window: Option<TimeWindow>,
}

/// The copy of the run that the open dialog exports.
struct OpenRun {
    /// A player at the run's playhead.
    still: Shared<Player>,
    clip: Clip,
    /// A player of the clip's run, once that has reached its outcome.
    clip_player: Option<Shared<Player>>,
    /// The handle that the user is dragging, and the range so far.
    drag: Option<(RangeHandle, TimeRange)>,
    has_moved_handle: bool,
    storyboard: Storyboard,
    /// The scenario whose steps are the storyboard instead, as long as the user hasn't acted in it.
    scenario: Option<ScenarioSource>,
    /// That scenario's panels, and whether they are dark.
    handout: Option<(bool, HandoutResult)>,
    screen_view: ImageView,
    screen_step: Option<usize>,
    screen_window: Option<TimeWindow>,
    has_scripted_views: bool,
    offers_only_bare_still: bool,
}

#[derive(Default)]
pub(crate) struct State {
    run: Option<OpenRun>,
    kind: ImageKind,
    view: ImageView,
    is_dark: bool,
    omits_details: bool,
    /// The format in which the last still was saved, which the Markdown names.
    format: StillFormat,
    shows_markdown: bool,
    /// The Markdown that was last copied, and whether that succeeded.
    copy_result: Option<(String, bool)>,
    /// The ID of the host page's call that waits for panels, and its script.
    host_call: Option<(f64, String)>,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Export;

    fn update(&mut self, message: Message, player: &mut Player) {
        // The copied Markdown may no longer describe the image.
        self.shows_markdown &= match message {
            Message::Saved(format) => format == self.format,
            Message::MarkdownCopied(..) | Message::ContinuePlanning => true,
            _ => false,
        };
        match message {
            Message::SetKind(kind) => self.kind = kind,
            Message::SetView(view) => self.view = view,
            Message::SetDark(is_dark) => self.is_dark = is_dark,
            Message::SetDetails(has_details) => self.omits_details = !has_details,
            Message::Saved(format) => self.format = format,
            Message::CopyMarkdown => (self.shows_markdown, self.copy_result) = (true, None),
            Message::MarkdownCopied(text, succeeded) => self.copy_result = Some((text, succeeded)),
            Message::CaptureFailed => {
                player.emit(Effect::ReportFailure(tr!("image.failed").to_owned()))
            }
            Message::DrawForHost(id, script) => self.host_call = Some((id, script)),
            Message::DrawnForHost(result) => {
                if let Some((id, _)) = self.host_call.take() {
                    player.emit(Effect::RespondToHost(
                        id,
                        result.map(|it| handout::to_json(&it)),
                    ));
                }
            }
            _ => self.edit_run(message),
        }
    }

    fn refresh(&mut self, player: &Player) {
        if !player.open_views.iter().any(|view| view.is_share_tab()) {
            (self.run, self.shows_markdown) = (None, false);
        }
        let naming = if self.view() == ImageView::Single(BlockView::Logs) {
            EntryNaming::Index
        } else {
            EntryNaming::Value
        };
        if let Some(run) = &mut self.run {
            run.refresh(naming, self.kind);
        }
    }

    fn reset(&mut self) {
        *self = State::default();
    }

    fn next_background_message(&self) -> Option<(Message, u32)> {
        let run = self.run.as_ref().filter(|it| !it.offers_only_bare_still)?;
        run.clip
            .is_planning()
            .then_some((Message::ContinuePlanning, 0))
    }
}

impl State {
    pub(crate) fn is_prepared(&self) -> bool {
        self.run.is_some()
    }

    pub(crate) fn is_drawing_for_host(&self) -> bool {
        self.host_call.is_some()
    }

    /// Copies the run, and starts to plan its animation.
    pub(crate) fn prepare(&mut self, player: &Player, screen: ScreenState) {
        let clip = Clip::new(&player.session, screen.script);
        let run = OpenRun {
            scenario: screen.source.filter(|_| !clip.captions().is_empty()),
            handout: None,
            still: Shared::new(player.copy_for_image(player.session.clone())),
            clip,
            clip_player: None,
            drag: None,
            has_moved_handle: false,
            storyboard: Storyboard::default(),
            screen_view: screen.view,
            screen_step: screen.step,
            screen_window: screen.window,
            has_scripted_views: screen.has_scripted_views,
            offers_only_bare_still: screen.offers_only_bare_still,
        };
        let is_animated = run.offers(ImageKind::Animation) && screen.view.is_redrawn();
        self.kind = if is_animated {
            ImageKind::Animation
        } else {
            ImageKind::Still
        };
        let view = if run.offers_scripted_views() {
            ImageView::Scripted
        } else {
            screen.view
        };
        (self.run, self.view, self.is_dark) = (Some(run), view, screen.is_dark);
    }

    pub(crate) fn kind(&self) -> ImageKind {
        self.kind
    }

    /// Returns the options for the still, while the dialog is open.
    pub(crate) fn still_options(&self) -> Option<FrameOptions<'_>> {
        Some(self.run.as_ref()?.still_options(self.view()))
    }

    /// Returns the view of the image. A storyboard has the ring, unless its scenario chooses the views.
    pub(crate) fn view(&self) -> ImageView {
        match (self.kind, self.view) {
            (ImageKind::Storyboard, _) | (ImageKind::Animation, ImageView::SideBySide) => {
                ImageView::default()
            }
            (ImageKind::Still, ImageView::Scripted) => self
                .run
                .as_ref()
                .map_or_else(ImageView::default, |it| it.screen_view),
            (_, view) => view,
        }
    }

    /// Returns the player for a still.
    pub(crate) fn still_player(&self) -> Option<&Player> {
        Some(&self.run.as_ref()?.still)
    }

    /// Returns the run, with the playhead where a link from the image should open it.
    pub(crate) fn linked_session(&self) -> Option<Session> {
        let run = self.run.as_ref()?;
        let mut session = run.still.session.clone();
        if let Some(range) = self.range().filter(|_| self.kind != ImageKind::Still) {
            session.seek_position(run.clip.position_at(range.from));
        }
        Some(session)
    }

    /// Returns the range, if the image has one that the user can move.
    fn chosen_range(&self) -> Option<TimeRange> {
        match self.kind {
            ImageKind::Still => None,
            ImageKind::Storyboard if self.run.as_ref()?.scenario.is_some() => None,
            _ => self.range(),
        }
    }

    fn range(&self) -> Option<TimeRange> {
        let run = self.run.as_ref()?;
        let applied = if self.kind == ImageKind::Animation {
            run.clip.animated_range()
        } else {
            run.clip.range()
        };
        run.drag.map(|(_, range)| range).or(applied)
    }

    fn edit_run(&mut self, message: Message) {
        let (range, Some(run)) = (self.range(), &mut self.run) else {
            return;
        };
        match message {
            Message::DragHandle(handle, percent) => {
                run.drag =
                    range.map(|it| (handle, run.clip.range_with_handle_at(it, handle, percent)))
            }
            Message::ReleaseHandle => {
                if let Some((handle, range)) = run.drag.take() {
                    run.clip.set_range(range, handle);
                    run.has_moved_handle = true;
                }
            }
            Message::SetPanelCaption(index, text) => run.storyboard.set_caption(index, text),
            Message::StoryboardDrawn(is_dark, result) => run.handout = Some((is_dark, result)),
            _ => run.plan_slice(),
        }
    }
}

impl OpenRun {
    fn offers(&self, kind: ImageKind) -> bool {
        match kind {
            ImageKind::Still => true,
            ImageKind::Storyboard => !self.offers_only_bare_still,
            ImageKind::Animation => !self.offers_only_bare_still && self.clip.has_actions(),
        }
    }

    /// Returns the options for a still of the run in `view`.
    fn still_options(&self, view: ImageView) -> FrameOptions<'_> {
        let (player, captions) = (&self.still, self.clip.captions());
        // At the end of a step, the image shows that step's result.
        let at_playhead = || {
            captions
                .iter()
                .rposition(|it| it.from < player.session.position())
        };
        let step = self.screen_step.or_else(at_playhead).unwrap_or(0);
        let options = FrameOptions::new(view, MessageMotion::Resting, captions, step);
        FrameOptions {
            title: self.clip.title(),
            has_log: player.frame().members.iter().any(|it| it.log.is_some()),
            window: self.screen_window,
            ..options
        }
    }

    /// Returns whether an animation can follow the scenario's views. It has no steps once the reader has acted.
    fn offers_scripted_views(&self) -> bool {
        self.has_scripted_views && !self.clip.captions().is_empty()
    }

    fn plan_slice(&mut self) {
        let (deadline, mut events) = (unix_time_us().map(|it| it + SLICE_US), 0);
        self.clip.plan(&mut || {
            events += 1;
            events >= SLICE_EVENTS || unix_time_us() > deadline
        });
    }

    fn refresh(&mut self, naming: EntryNaming, kind: ImageKind) {
        if self.still.policy.entry_naming != naming {
            let mut still = self.still.copy_for_image(self.still.session.clone());
            still.policy.entry_naming = naming;
            still.refresh(0);
            (self.still, self.clip_player) = (Shared::new(still), None);
        }
        let Some(range) = self.clip.range() else {
            return;
        };
        let player = self.clip_player.get_or_insert_with(|| {
            let mut player = self.still.copy_for_image(self.clip.session().clone());
            // A lesson's highlights belong to the current moment.
            player.set_highlights(Shared::default());
            Shared::new(player)
        });
        if kind == ImageKind::Storyboard && self.scenario.is_none() {
            self.storyboard.refresh(player, range);
        }
    }
}

/// Renders the storyboard for a printout, and returns it after its title, which may be empty.
pub(crate) fn view_printed_storyboard<D: Drawings>(state: &State) -> (String, Html) {
    let scenario = state.run.as_ref().and_then(|it| it.scenario.as_ref());
    let handout = scenario.and_then(handout::view_printed::<D>);
    handout.unwrap_or_else(|| (String::new(), storyboard::view_printed::<D>(state)))
}

/// Renders the invisible component that draws the panels for which the host page has asked.
pub(crate) fn view_handout_for_host<D: Drawings>(state: &State) -> Html {
    html! {
        if let Some((id, script)) = &state.host_call {
            <HandoutDrawer<D> key={*id as u64} source={ScenarioSource::Script(script.clone())} is_dark=false
                on_done={dispatcher().reform(Message::DrawnForHost)} />
        }
    }
}

/// Wraps drawings in the element that gives them their theme.
fn view_themed(is_dark: bool, drawings: Html) -> Html {
    html! { <div class="image-drawing" data-theme={if is_dark { "dark" } else { "light" }} inert=true>{drawings}</div> }
}

/// Copies the drawings that [`view_themed`] has rendered.
fn capture_drawings() -> Vec<SvgFragment> {
    capture_svgs(".image-drawing > *", EXCLUDED_SELECTOR)
}
