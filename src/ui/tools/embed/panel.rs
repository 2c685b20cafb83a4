use super::{EmbedPage, MIN_AND_DEFAULT_HEIGHT_PX, Message, State, scorm};
use crate::lessons::PackagedLesson;
use crate::ui::browser::{base_url, copy_field, is_local, window_size};
use crate::ui::components::{
    Dialog, button, close_button, copy_status_text, input_value, on_input, segment_button,
};
use crate::ui::player::{Navigation, Permission, ViewId, dispatcher};
use crate::view::embed::{EmbedFormat, Embedding, ShareableLesson};
use crate::words::{Language, key, tr};
use yew::prelude::*;

/// The room for the preview, in pixels.
const MAX_PREVIEW_SIZE_PX: (u32, u32) = (480, 330);

/// The width of the window that the dialog's margins and padding take, in pixels.
const DIALOG_MARGINS_PX: u32 = 82;

const CLOSE: Navigation = Navigation::Close(ViewId::Embed);

/// Renders the dialog.
pub fn view_dialog(state: &State) -> Html {
    let title = tr!("embed.title");
    let home = base_url();
    html! {
        <Dialog label={title} class="embed" on_close={dispatcher().reform(|()| CLOSE)}>
            <div class="row between">
                <h2>{title}</h2>
                {close_button("close-embed", CLOSE)}
            </div>
            <div class="embed-choice">{state.view_options()}</div>
            {match state.embedding() {
                Ok(embedding) => html! { <>{view_preview(&embedding, &home)}{state.view_snippet(&embedding, &home)}</> },
                Err(error) => html! {
                    <div>
                        <p class="error" role="alert">{error}</p>
                        // A lesson that cannot be embedded still fits into a package.
                        {state.view_package_button()}
                        {state.view_package_status()}
                    </div>
                },
            }}
        </Dialog>
    }
}

impl State {
    fn view_options(&self) -> Html {
        let checkbox = |name: &str, checked: bool, message: Message| {
            let onchange = dispatcher().reform(move |_: Event| message.clone());
            html! { <label><input type="checkbox" {checked} {onchange} />{name.to_owned()}</label> }
        };
        let parts = ViewId::EMBEDDABLE.into_iter().enumerate();
        let parts = parts.map(|(index, (_, part))| {
            let name = match part {
                ViewId::Log => tr!("log.title"),
                ViewId::Write => tr!("write.title"),
                ViewId::Console => tr!("console.title"),
                _ => tr!("embed.timeline"),
            };
            checkbox(
                name,
                !self.hidden_panels()[index],
                Message::TogglePanel(index),
            )
        });
        let pages = [
            (EmbedPage::Playground, tr!("embed.playground")),
            (EmbedPage::CustomPanels, tr!("embed.parts")),
            (EmbedPage::Workbench, tr!("embed.whole")),
        ];
        let pages = pages.into_iter().skip(usize::from(!self.fits_playground));
        let pages = pages.map(|(page, name)| {
            segment_button(name, page == self.effective_page(), Message::SetPage(page))
        });
        let is_playground =
            self.embedded_lesson().is_none() && self.effective_page() == EmbedPage::Playground;
        let rights = Permission::ALL.into_iter().enumerate();
        let rights =
            rights.filter(|(_, (_, right))| !is_playground || *right != Permission::OtherFaults);
        let rights = rights.map(|(index, (_, permission))| {
            let name = tr(match permission {
                Permission::ControlPlayback => key!("embed.time"),
                Permission::Write => key!("embed.write"),
                Permission::Crash => key!("embed.crash"),
                Permission::Partition => key!("embed.cut"),
                Permission::OtherFaults => key!("embed.faults"),
            });
            checkbox(
                name,
                !self.forbidden[index],
                Message::TogglePermission(index),
            )
        });
        html! {
            <>
                if let Some(ShareableLesson { title, .. }) = &self.lesson {
                    <div class="segments" role="group" aria-label={tr!("embed.what")}>
                        {segment_button(title.clone(), !self.embeds_run, Message::SetEmbedLesson(true))}
                        {segment_button(tr!("embed.moment"), self.embeds_run, Message::SetEmbedLesson(false))}
                    </div>
                }
                if self.embedded_lesson().is_none() {
                    <fieldset>
                        <legend>{tr!("embed.shown")}</legend>
                        <div class="segments">{for pages}</div>
                        if !self.fits_playground { <p class="dim">{tr!("embed.no-playground")}</p> }
                        if self.effective_page() == EmbedPage::CustomPanels { {for parts} }
                    </fieldset>
                }
                <fieldset><legend>{tr!("embed.allowed")}</legend>{for rights}</fieldset>
                <fieldset>
                    <legend>{tr!("embed.looks")}</legend>
                    if self.embedded_lesson().is_some() {
                        {view_number_input("embed-step", tr!("embed.step"), &self.start_step, "1", Message::SetStep)}
                    }
                    {view_number_input("embed-width", tr!("embed.width"), &self.width, "100%", Message::SetWidth)}
                    {view_number_input("embed-height", tr!("embed.height"), &self.height,
                        &MIN_AND_DEFAULT_HEIGHT_PX[1].to_string(), Message::SetHeight)}
                    {view_select("embed-language", tr!("embed.language"), &self.language,
                        &Language::ALL.map(|language| (language.code(), language.name())), Message::SetLanguage)}
                    {view_select("embed-theme", tr!("embed.theme"), &self.theme,
                        &[("light", tr!("top.to-light")), ("dark", tr!("top.to-dark"))], Message::SetTheme)}
                    {checkbox(tr!("embed.poster"), !self.skips_poster, Message::SetPoster(self.skips_poster))}
                </fieldset>
            </>
        }
    }

    fn view_snippet(&self, embedding: &Embedding, home: &str) -> Html {
        let formats = [
            (EmbedFormat::Frame, "HTML"),
            (EmbedFormat::Element, "<quorum-cluster>"),
            (EmbedFormat::Markdown, "Markdown"),
        ];
        let formats = formats.into_iter();
        let formats = formats.map(|(format, name)| {
            segment_button(name, format == self.format, Message::SetFormat(format))
        });
        let onclick =
            dispatcher().reform(|_: MouseEvent| Message::Copied(copy_field("#embed-code")));
        html! {
            <div class="embed-code">
                <div class="segments" role="group" aria-label={tr!("embed.form")}>{for formats}</div>
                <textarea id="embed-code" readonly=true rows="4" spellcheck="false" aria-label={tr!("embed.code")}
                    value={embedding.to_snippet(self.format, home)} />
                if is_local() { <p class="dim">{tr!("embed.home", address = home)}</p> }
                <div class="row">
                    <button type="button" class="btn primary" {onclick}>{tr!("recording.copy")}</button>
                    if self.format == EmbedFormat::Markdown {
                        {button("btn", tr!("embed.picture"), Message::SaveImage)}
                    }
                    {self.view_package_button()}
                    <b role="status">{copy_status_text(self.copied)}</b>
                </div>
                {self.view_package_status()}
            </div>
        }
    }

    /// The button that saves the lesson as a package, if there is one.
    fn view_package_button(&self) -> Html {
        let Some(ShareableLesson {
            name: Ok(name),
            title,
            ..
        }) = self.embedded_lesson()
        else {
            return Html::default();
        };
        let lesson = PackagedLesson {
            name: name.clone(),
            title: title.clone(),
        };
        let onclick = Callback::from(move |_: MouseEvent| scorm::save_package(&lesson));
        html! { <button type="button" class="btn" {onclick}>{tr!("embed.package")}</button> }
    }

    /// Says whether the package was saved.
    fn view_package_status(&self) -> Html {
        match &self.package_result {
            Some(Ok(())) => html! { <p role="status">{tr!("embed.packed")}</p> },
            Some(Err(error)) => html! { <p class="error" role="alert">{error.clone()}</p> },
            None => Html::default(),
        }
    }
}

/// The embedded page, scaled down to the room in the dialog.
fn view_preview(embedding: &Embedding, home: &str) -> Html {
    let width = if embedding.width == 0 {
        800
    } else {
        embedding.width
    };
    let height = embedding.height;
    let available = window_size()
        .0
        .unsigned_abs()
        .saturating_sub(DIALOG_MARGINS_PX);
    let scale = [
        (MAX_PREVIEW_SIZE_PX.0.min(available), width),
        (MAX_PREVIEW_SIZE_PX.1, height),
    ]
    .map(|(style, size)| style * 100 / size.max(1));
    let percent = scale[0].min(scale[1]).min(100);
    let url = embedding.url(home);
    let frame = format!("width:{width}px;height:{height}px;transform:scale({percent}%)");
    let style = format!(
        "width:{}px;height:{}px",
        width * percent / 100,
        height * percent / 100
    );
    html! {
        <div class="embed-view" style={style}>
            // Without a new key, the frame would only go to another place of the same page.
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

/// A list of choices. The first one leaves it to the reader.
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
