//! Renders the *Image* tab: its options, and the preview with its buttons.

use super::animation::AnimatedImage;
use super::gif::AnimationInputs;
use super::handout::HandoutDrawer;
use super::still::{StillImage, StillSource};
use super::{
    Drawings, FIGURE_IMAGE_SIZE, ImageKind, ImageView, LAYOUT_SIZE, Message, OpenRun, State, range,
};
use crate::ui::browser::is_localhost_or_file;
use crate::ui::components::{AutoCopyField, button, copy_status_text, on_click, segment_button};
use crate::ui::layout;
use crate::ui::player::{ViewId, dispatcher};
use quorum_script::BlockView;
use quorum_sharing::embed::markdown_image;
use quorum_sharing::image_export::animation::{MAX_DURATION_MS, RangeHandle};
use quorum_sharing::image_export::{
    animation_alt_text, join_captions, quorum_alt_text, sequence_alt_text, states_alt_text,
    still_alt_text,
};
use quorum_sharing::notes::file_stem;
use quorum_view::names::format_seconds;
use quorum_view::sequence::{DiagramOptions, fitted_window};
use quorum_words::tr;
use yew::prelude::*;

/// The parts of the tab that depend on the screen.
pub(crate) struct PanelInputs<'a> {
    /// The still of the chosen view, without the log and the status line. `None` if the screen has no image.
    pub bare_still: Option<StillSource>,
    /// The description of the still, if that doesn't show the run.
    pub own_alt: Option<String>,
    /// Returns the URL to which the image links, or the reason why there is none.
    pub link: &'a dyn Fn() -> Result<String, String>,
    /// Whether *Print* gives the whole lesson instead of the still.
    pub prints_lesson: bool,
}

pub(crate) fn view<D: Drawings>(state: &State, inputs: PanelInputs) -> Html {
    let (Some(run), Some(bare_still)) = (&state.run, inputs.bare_still.clone()) else {
        return html! { <><p>{tr!("image.none")}</p><div>{view_print_button(inputs.prints_lesson)}</div></> };
    };
    let tab = Tab { state, run, inputs };
    html! {
        <div class="image-tab">
            <div class="image-options">{tab.view_options()}</div>
            {match state.kind {
                ImageKind::Animation => tab.view_animation::<D>(),
                ImageKind::Storyboard => tab.view_storyboard::<D>(),
                ImageKind::Still if tab.offers_details() && !state.omits_details => tab.view_still(StillSource::Frame(D::frame(&run.still, run.still_options(state.view())))),
                ImageKind::Still => tab.view_still(bare_still),
            }}
        </div>
    }
}

struct Tab<'a> {
    state: &'a State,
    run: &'a OpenRun,
    inputs: PanelInputs<'a>,
}

impl Tab<'_> {
    fn offers_details(&self) -> bool {
        self.state.kind == ImageKind::Still
            && self.state.view().is_redrawn()
            && !self.run.offers_only_bare_still
    }

    /// Describes the still, after a scenario's title and caption.
    fn captioned_alt_text(&self, size: (f64, f64)) -> String {
        let options = self.run.still_options(self.state.view());
        let caption = options.caption.unwrap_or_default();
        join_captions(&[options.title, caption, &self.alt_text(size)])
    }

    /// Describes the still's view, drawn at `size`.
    fn alt_text(&self, size: (f64, f64)) -> String {
        let (session, options) = (
            &self.run.still.session,
            self.run.still_options(self.state.view()),
        );
        match options.view {
            BlockView::Quorum => quorum_alt_text(session, size),
            // The description could answer a lesson's open question.
            _ if self.run.offers_only_bare_still => tr!("embed.run").to_owned(),
            BlockView::States => states_alt_text(session, size),
            BlockView::Sequence => {
                let fitted = || fitted_window(session, size.0, options.step);
                let window = options.window.unwrap_or_else(fitted);
                sequence_alt_text(
                    session,
                    &DiagramOptions {
                        window,
                        size,
                        member: None,
                        message: None,
                        entry: None,
                    },
                )
            }
            _ => still_alt_text(session),
        }
    }

    fn view_options(&self) -> Html {
        let (state, view) = (self.state, self.state.view());
        let theme = |name: &'static str, is_dark: bool| {
            segment_button(name, state.is_dark == is_dark, Message::SetDark(is_dark))
        };
        let themes = view_choice(
            tr!("embed.theme"),
            html! { <>{theme(tr!("image.light"), false)}{theme(tr!("image.dark"), true)}</> },
        );
        if self.inputs.own_alt.is_some() {
            return themes;
        }
        let kinds = [
            (ImageKind::Animation, tr!("image.animation")),
            (ImageKind::Still, tr!("image.still")),
            (ImageKind::Storyboard, tr!("image.storyboard")),
        ];
        let kinds = kinds.map(|(kind, name)| html! {
            <button type="button" aria-pressed={(kind == state.kind).to_string()} disabled={!self.run.offers(kind)} onclick={on_click(Message::SetKind(kind))}>{name}</button>
        });
        let is_still = state.kind == ImageKind::Still;
        let scripted = (!is_still && self.run.offers_scripted_views())
            .then(|| (ImageView::Scripted, tr!("image.script-views")));
        let compared = (is_still && self.run.screen_view == ImageView::SideBySide)
            .then(|| (ImageView::SideBySide, tr!("what-if.both")));
        let views =
            BlockView::ALL.map(|it| (ImageView::Single(it), tr(ViewId::of(it).info().title)));
        let views = scripted.into_iter().chain(views).chain(compared);
        let views = views.map(|(it, name)| segment_button(name, it == view, Message::SetView(it)));
        html! {
            <>
                {view_choice(tr!("image.kind"), kinds.into_iter().collect())}
                if state.kind != ImageKind::Storyboard { {view_choice(tr!("image.view"), views.collect())} }
                if view.is_redrawn() { {themes} }
                if self.offers_details() {
                    <label>
                        <input type="checkbox" checked={!state.omits_details} onclick={on_click(Message::SetDetails(state.omits_details))} />
                        {if view == ImageView::Single(BlockView::Ring) { tr!("image.details") } else { tr!("image.status-line") }}
                    </label>
                }
                if state.kind == ImageKind::Storyboard && self.run.scenario.is_none() { {self.run.storyboard.view_caption_fields()} }
                if self.run.offers_only_bare_still {
                    <p class="dim">{tr!("image.has-question")}</p>
                } else if !self.run.offers(ImageKind::Animation) {
                    <p class="dim">{tr!("image.no-actions")}</p>
                }
            </>
        }
    }

    fn view_animation<D: Drawings>(&self) -> Html {
        let (state, clip) = (self.state, &self.run.clip);
        let is_ready = self.run.drag.is_none() && !clip.is_planning();
        let player = self.run.clip_player.as_ref().unwrap_or(&self.run.still);
        let inputs = AnimationInputs {
            frames: if is_ready {
                clip.frames().clone()
            } else {
                Default::default()
            },
            placeholder: match (self.run.drag, clip.range()) {
                (Some((RangeHandle::End, range)), _) => clip.position_at(range.to),
                (Some((_, range)), _) | (None, Some(range)) => clip.position_at(range.from),
                (None, None) => self.run.still.session.position(),
            },
            is_dark: state.is_dark,
            ..AnimationInputs::new(player.clone(), clip, state.view())
        };
        let (file_name, alt) = (self.base_name() + ".gif", animation_alt_text(clip));
        let notes = html! {
            <>
                <p class="dim image-note">
                    if !is_ready {
                        {tr!("image.planning")}
                    } else if clip.is_shortened() && self.run.has_moved_handle {
                        <b>{tr!("image.handle-followed", n = MAX_DURATION_MS / 1_000)}</b>
                    } else if clip.is_shortened() {
                        <b>{tr!("image.shortened", n = MAX_DURATION_MS / 1_000)}</b>
                    } else {
                        {tr!("image.duration", n = (clip.duration_ms() + 500) / 1_000)}
                    }
                </p>
                {self.view_markdown(&alt, &file_name)}
            </>
        };
        html! { <AnimatedImage<D> {inputs} {file_name} {alt} range={self.view_range()} buttons={view_markdown_button(is_ready)} {notes} /> }
    }

    fn view_storyboard<D: Drawings>(&self) -> Html {
        let (run, is_dark) = (self.run, self.state.is_dark);
        let Some(source) = run.scenario.clone() else {
            let (drawings, labels) = (run.storyboard.view_drawings::<D>(), run.storyboard.labels());
            return self.view_still(StillSource::Panels(drawings, labels));
        };
        match run.handout.as_ref().filter(|it| it.0 == is_dark) {
            Some((_, Ok(handout))) => self.view_still(StillSource::Handout(handout.clone())),
            Some((_, Err(error))) => html! { <p class="error" role="alert">{error}</p> },
            None => {
                let on_done = dispatcher().reform(move |it| Message::StoryboardDrawn(is_dark, it));
                html! { <div class="image-preview" aria-busy="true"><HandoutDrawer<D> key={u8::from(is_dark)} {source} {is_dark} {on_done} /></div> }
            }
        }
    }

    fn view_still(&self, source: StillSource) -> Html {
        let (state, name) = (self.state, self.base_name());
        let (alt, times) = match (&source, &self.inputs.own_alt) {
            (_, Some(alt)) => (alt.clone(), Vec::new()),
            (StillSource::Panels(_, labels), _) => {
                let (times, captions): (Vec<_>, Vec<_>) = labels.iter().cloned().unzip();
                (
                    tr!("image.alt.storyboard", captions = captions.join(" ")),
                    times,
                )
            }
            (StillSource::Handout(handout), _) => (handout.description(), Vec::new()),
            (StillSource::Frame(_), _) => (self.captioned_alt_text(LAYOUT_SIZE), Vec::new()),
            _ => (self.captioned_alt_text(FIGURE_IMAGE_SIZE), Vec::new()),
        };
        let view = match state.view() {
            ImageView::Single(view) => view.name(),
            _ => "",
        };
        let options = [
            state.kind as u8,
            state.is_dark.into(),
            state.omits_details.into(),
        ]
        .map(|it| it.to_string());
        let times: String = times.iter().map(|it| format!(" {}", it.0)).collect();
        let drawing_key =
            options.concat() + view + &times + self.inputs.own_alt.as_deref().unwrap_or_default();
        let notes = self.view_markdown(&alt, &format!("{name}.{}", state.format.extension()));
        let prints_lesson = self.inputs.prints_lesson && self.state.kind == ImageKind::Still;
        let buttons = html! { <>{view_print_button(prints_lesson)}{view_markdown_button(true)}</> };
        html! { <StillImage {source} {drawing_key} is_dark={state.is_dark} {name} {alt} range={self.view_range()} {buttons} {notes} /> }
    }

    fn view_range(&self) -> Html {
        self.state
            .chosen_range()
            .map(|it| range::view(&self.run.clip, it))
            .unwrap_or_default()
    }

    /// Returns the name of the saved file, without its extension.
    fn base_name(&self) -> String {
        match self.state.chosen_range() {
            _ if self.inputs.own_alt.is_some() => "quorum-logs".to_owned(),
            _ if let Some(stem) = file_stem(self.run.clip.title()) => stem,
            None if self.state.kind == ImageKind::Storyboard => "quorum-storyboard".to_owned(),
            Some(range) => format!(
                "quorum-{}-{}",
                format_seconds(range.from),
                format_seconds(range.to)
            ),
            _ => format!("quorum-{}", format_seconds(self.run.still.session.now())),
        }
    }

    /// Renders the Markdown once the user has asked for it, which also copies it.
    fn view_markdown(&self, alt: &str, file: &str) -> Html {
        if !self.state.shows_markdown {
            return Html::default();
        }
        let link = if is_localhost_or_file() {
            Err(tr!("image.local").to_owned())
        } else {
            (self.inputs.link)().map_err(|reason| tr!("image.no-link", reason = reason))
        };
        let text = markdown_image(alt, file, link.as_deref().ok());
        let result = self.state.copy_result.as_ref().filter(|it| it.0 == text);
        let (succeeded, copied) = (result.map(|it| it.1), text.clone());
        let on_result = dispatcher()
            .reform(move |succeeded| Message::MarkdownCopied(copied.clone(), succeeded));
        html! {
            <div class="image-markdown">
                <AutoCopyField id="image-markdown" aria_label={tr!("image.markdown")} {text} {succeeded} {on_result} />
                <p role="status"><b>{copy_status_text(succeeded)}</b>{" "}{tr!("image.place-file", file = file)}{" "}{link.err()}</p>
            </div>
        }
    }
}

fn view_choice(name: &'static str, buttons: Html) -> Html {
    html! { <fieldset><legend>{name}</legend><div class="segments">{buttons}</div></fieldset> }
}

fn view_print_button(prints_lesson: bool) -> Html {
    button(
        "btn",
        if prints_lesson {
            tr!("image.print-lesson")
        } else {
            tr!("picture.print")
        },
        layout::Message::Print,
    )
}

fn view_markdown_button(is_enabled: bool) -> Html {
    html! { <button type="button" class="btn" disabled={!is_enabled} onclick={on_click(Message::CopyMarkdown)}>{tr!("image.copy-markdown")}</button> }
}
