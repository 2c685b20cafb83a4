//! Renders the *Embed* tab: the options, the live preview and the snippet to copy.

use super::{EmbedLayout, Message, State, scorm};
use crate::ui::browser::{base_url, copy_field, is_localhost_or_file, is_single_file, window_size};
use crate::ui::components::{copy_status_text, dropdown, input_value, on_input, segment_button};
use crate::ui::player::{Permission, ViewId, dispatcher};
use quorum_lessons::PackagedLesson;
use quorum_script::BlockView;
use quorum_sharing::embed::{EmbedFormat, EmbedOptions, ShareableLesson};
use quorum_words::{Language, key, tr};
use yew::prelude::*;

/// The maximum width and height of the embed preview.
const MAX_PREVIEW_SIZE_PX: (u32, u32) = (360, 300);

/// The horizontal space that the dialog's margins and padding take up.
const DIALOG_MARGINS_PX: u32 = 64;

pub(crate) fn view(state: &State) -> Html {
    let home = base_url();
    let (preview, actions) = match state.build_embedding() {
        Ok(embedding) => (
            view_preview(&embedding, &home),
            state.view_snippet(&embedding, &home),
        ),
        // A lesson that cannot be embedded can still be exported as a SCORM package.
        Err(error) => (
            Html::default(),
            html! { <><p class="error" role="alert">{error}</p><div>{state.view_scorm_button()}</div></> },
        ),
    };
    html! {
        <>
            <div class="embed-setup"><div class="embed-choice">{state.view_options()}</div>{preview}</div>
            <div class="embed-code share-actions">{actions}{state.view_scorm_status()}</div>
        </>
    }
}

impl State {
    fn view_options(&self) -> Html {
        let checkbox = |name: &str, checked: bool, message: Message| {
            let onchange = dispatcher().reform(move |_: Event| message.clone());
            html! { <label><input type="checkbox" {checked} {onchange} />{name.to_owned()}</label> }
        };
        let panels = ViewId::EMBEDDABLE.into_iter().enumerate();
        let panels = panels.map(|(index, (_, panel))| {
            let name = match panel {
                ViewId::Log => tr!("log.title"),
                ViewId::Write => tr!("write.title"),
                ViewId::Console => tr!("console.title"),
                _ => tr!("embed.timeline"),
            };
            let is_shown = !self.hidden_panels()[index];
            checkbox(name, is_shown, Message::TogglePanel(index))
        });
        let pages = [
            (EmbedLayout::Playground, tr!("embed.playground")),
            (EmbedLayout::CustomPanels, tr!("embed.parts")),
            (EmbedLayout::Workbench, tr!("embed.whole")),
        ];
        let pages = pages.into_iter().skip(usize::from(!self.fits_playground));
        let pages = pages.map(|(page, name)| {
            segment_button(
                name,
                page == self.effective_layout(),
                Message::SetLayout(page),
            )
        });
        let permissions = Permission::ALL.into_iter().enumerate();
        let permissions = permissions.map(|(index, (_, permission))| {
            let name = tr(match permission {
                Permission::ControlPlayback => key!("embed.time"),
                Permission::Write => key!("embed.write"),
                Permission::Crash => key!("embed.crash"),
                Permission::Partition => key!("embed.cut"),
                Permission::OtherFaults => key!("embed.faults"),
            });
            let is_allowed = !self.denied_permissions[index];
            checkbox(name, is_allowed, Message::TogglePermission(index))
        });
        let views = BlockView::ALL.map(|it| (tr(ViewId::of(it).info().title), it == self.view));
        html! {
            <>
                if self.lesson.is_none() && self.logs.is_none() && self.scenario.is_none() {
                    <fieldset>
                        <legend>{tr!("embed.shown")}</legend>
                        <div class="segments">{for pages}</div>
                        if !self.fits_playground { <p class="dim">{tr!("embed.no-playground")}</p> }
                        if self.effective_layout() == EmbedLayout::CustomPanels { {for panels} }
                        if self.effective_layout() == EmbedLayout::Playground && self.experiment.is_some() {
                            {checkbox(tr!("embed.experiment"), !self.omits_experiment, Message::SetIncludesExperiment(self.omits_experiment))}
                        }
                        <label>{tr!("image.view")}{dropdown(tr!("image.view"), views, |index| Message::SetView(BlockView::ALL[index]))}</label>
                    </fieldset>
                }
                if self.logs.is_none() { <fieldset><legend>{tr!("embed.allowed")}</legend>{for permissions}</fieldset> }
                <fieldset>
                    <legend>{tr!("embed.looks")}</legend>
                    if self.lesson.is_some() {
                        {view_number_input("embed-step", tr!("embed.step"), &self.start_step, "1", Message::SetStartStep)}
                    }
                    {view_number_input("embed-width", tr!("embed.width"), &self.width, "100%", Message::SetWidth)}
                    {view_number_input("embed-height", tr!("embed.height"), &self.height,
                        &self.default_height().to_string(), Message::SetHeight)}
                    {view_select("embed-language", tr!("embed.language"), &self.language,
                        &Language::ALL.map(|language| (language.code(), language.name())), Message::SetLanguage)}
                    {view_select("embed-theme", tr!("embed.theme"), &self.theme,
                        &[("light", tr!("top.to-light")), ("dark", tr!("top.to-dark"))], Message::SetTheme)}
                    if self.logs.is_none() {
                        {checkbox(tr!("embed.poster"), !self.skips_poster, Message::SetPosterEnabled(self.skips_poster))}
                        {checkbox(tr!("embed.paused"), self.starts_paused, Message::SetStartsPaused(!self.starts_paused))}
                    }
                </fieldset>
            </>
        }
    }

    fn view_snippet(&self, embedding: &EmbedOptions, home: &str) -> Html {
        let formats = [
            (EmbedFormat::Iframe, "HTML"),
            (EmbedFormat::Element, "<quorum-cluster>"),
        ];
        let formats = formats.into_iter().map(|(format, name)| {
            segment_button(name, format == self.format, Message::SetFormat(format))
        });
        let onclick =
            dispatcher().reform(|_: MouseEvent| Message::Copied(copy_field("#embed-code")));
        html! {
            <>
                <textarea id="embed-code" readonly=true rows="3" spellcheck="false" aria-label={tr!("embed.code")}
                    value={embedding.to_snippet(self.format, home)} />
                if is_localhost_or_file() { <p class="dim">{tr!("embed.home", address = home)}</p> }
                <div class="row">
                    <div class="segments" role="group" aria-label={tr!("embed.form")}>{for formats}</div>
                    <button type="button" class="btn primary" {onclick}>{tr!("recording.copy")}</button>
                    {self.view_scorm_button()}
                    <b role="status">{copy_status_text(self.copied)}</b>
                </div>
            </>
        }
    }

    /// Renders the button that exports the embedded lesson as a SCORM package, or nothing if no lesson is embedded.
    fn view_scorm_button(&self) -> Html {
        let Some(ShareableLesson {
            name: Ok(name),
            title,
            ..
        }) = &self.lesson
        else {
            return Html::default();
        };
        let lesson = PackagedLesson {
            name: name.clone(),
            title: title.clone(),
        };
        let onclick = Callback::from(move |_: MouseEvent| scorm::save_package(&lesson));
        html! { <button type="button" class="btn" disabled={is_single_file()} {onclick}>{tr!("embed.package")}</button> }
    }

    /// Renders the result of the last SCORM export, if any.
    fn view_scorm_status(&self) -> Html {
        match &self.scorm_export_result {
            Some(Ok(())) => html! { <p role="status">{tr!("embed.packed")}</p> },
            Some(Err(error)) => html! { <p class="error" role="alert">{error.clone()}</p> },
            None if is_single_file() && self.lesson.is_some() => {
                html! { <p class="dim">{tr!("share.needs-site")}</p> }
            }
            None => Html::default(),
        }
    }
}

/// Renders a live preview of the embed in an iframe, scaled down to fit the dialog.
fn view_preview(embedding: &EmbedOptions, home: &str) -> Html {
    let width = if embedding.width == 0 {
        800
    } else {
        embedding.width
    };
    let height = embedding.height;
    let window_width = window_size().0.unsigned_abs();
    let available = window_width.saturating_sub(DIALOG_MARGINS_PX);
    let (max_width, max_height) = MAX_PREVIEW_SIZE_PX;
    let fit = |max: u32, size: u32| (max * 100 / size.max(1)).min(100);
    let percent = fit(max_width.min(available), width).min(fit(max_height, height));
    let url = embedding.url(home);
    let frame = format!("width:{width}px;height:{height}px;transform:scale({percent}%)");
    let [scaled_width, scaled_height] = [width, height].map(|size| size * percent / 100);
    let style = format!("width:{scaled_width}px;height:{scaled_height}px");
    html! {
        <div class="embed-view" style={style}>
            // The key recreates the iframe when the URL changes. A change to the fragment alone would not reload it.
            <iframe key={url.clone()} src={url} title={tr!("embed.preview")} style={frame}></iframe>
        </div>
    }
}

fn view_number_input(
    id: &'static str,
    name: &str,
    text: &str,
    default: &str,
    message: fn(String) -> Message,
) -> Html {
    html! {
        <label for={id}>{name.to_owned()}
            <input {id} type="text" inputmode="numeric" autocomplete="off" value={text.to_owned()}
                placeholder={default.to_owned()} oninput={on_input(message)} />
        </label>
    }
}

/// Renders a labelled `<select>` of `(value, label)` choices for the embed's language or theme. An extra first option,
/// with an empty value, leaves the choice to whoever views the embed.
fn view_select(
    id: &'static str,
    name: &str,
    current: &str,
    choices: &[(&'static str, &'static str)],
    message: fn(String) -> Message,
) -> Html {
    let onchange = dispatcher().reform(move |event: Event| message(input_value(&event)));
    let default = [("", tr!("embed.reader"))];
    let options = default.iter().chain(choices).map(|(value, name)| {
        html! { <option value={*value} selected={*value == current}>{*name}</option> }
    });
    html! { <label for={id}>{name.to_owned()}<select {id} {onchange}>{for options}</select></label> }
}
