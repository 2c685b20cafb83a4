use super::{HEIGHTS, Message, Shown, State, package};
use crate::lessons::PackagedLesson;
use crate::ui::browser::{copy, home, is_here_only, window_size};
use crate::ui::elements::{Dialog, button, close_button, copied_words, segment, typed, typing};
use crate::ui::run::{Navigation, Permission, ViewId, ask};
use crate::view::embed::{EmbedFormat, Embedding, ShareableLesson};
use crate::words::{Language, key, tr};
use yew::prelude::*;

/// The room for the preview, in pixels.
const ROOM: (u32, u32) = (480, 330);

/// The width of the window that the dialog's margins and padding take, in pixels.
const MARGINS: u32 = 82;

const CLOSE: Navigation = Navigation::Close(ViewId::Embed);

/// Renders the dialog.
pub fn dialog(state: &State) -> Html {
    let title = tr!("embed.title");
    let home = home();
    html! {
        <Dialog label={title} class="embed" close={ask().reform(|()| CLOSE)}>
            <div class="row between">
                <h2>{title}</h2>
                {close_button("close-embed", CLOSE)}
            </div>
            <div class="embed-choice">{state.choices()}</div>
            {match state.embedding() {
                Ok(embedding) => html! { <>{preview(&embedding, &home)}{state.code(&embedding, &home)}</> },
                Err(why) => html! {
                    <div>
                        <p class="error" role="alert">{why}</p>
                        // A lesson that cannot be embedded still fits into a package.
                        {state.package()}
                        {state.packed()}
                    </div>
                },
            }}
        </Dialog>
    }
}

impl State {
    fn choices(&self) -> Html {
        let check = |name: &str, checked: bool, message: Message| {
            let onchange = ask().reform(move |_: Event| message.clone());
            html! { <label><input type="checkbox" {checked} {onchange} />{name.to_owned()}</label> }
        };
        let parts = ViewId::EMBEDDED.into_iter().enumerate();
        let parts = parts.map(|(place, (_, part))| {
            let name = match part {
                ViewId::Log => tr!("log.title"),
                ViewId::Write => tr!("write.title"),
                ViewId::Console => tr!("console.title"),
                _ => tr!("embed.timeline"),
            };
            check(name, !self.hidden()[place], Message::Part(place))
        });
        let pages = [
            (Shown::Playground, tr!("embed.playground")),
            (Shown::Parts, tr!("embed.parts")),
            (Shown::Workbench, tr!("embed.whole")),
        ];
        let pages = pages.into_iter().skip(usize::from(!self.fits_playground));
        let pages =
            pages.map(|(page, name)| segment(name, page == self.page(), Message::Page(page)));
        let is_playground = self.chosen().is_none() && self.page() == Shown::Playground;
        let rights = Permission::ALL.into_iter().enumerate();
        let rights = rights.filter(|(_, (_, it))| !is_playground || *it != Permission::Faults);
        let rights = rights.map(|(place, (_, permission))| {
            let name = tr(match permission {
                Permission::Time => key!("embed.time"),
                Permission::Write => key!("embed.write"),
                Permission::Crash => key!("embed.crash"),
                Permission::Cut => key!("embed.cut"),
                Permission::Faults => key!("embed.faults"),
            });
            check(name, !self.forbidden[place], Message::Allow(place))
        });
        html! {
            <>
                if let Some(ShareableLesson { title, .. }) = &self.lesson {
                    <div class="segments" role="group" aria-label={tr!("embed.what")}>
                        {segment(title.clone(), !self.shows_run, Message::Lesson(true))}
                        {segment(tr!("embed.moment"), self.shows_run, Message::Lesson(false))}
                    </div>
                }
                if self.chosen().is_none() {
                    <fieldset>
                        <legend>{tr!("embed.shown")}</legend>
                        <div class="segments">{for pages}</div>
                        if !self.fits_playground { <p class="dim">{tr!("embed.no-playground")}</p> }
                        if self.page() == Shown::Parts { {for parts} }
                    </fieldset>
                }
                <fieldset><legend>{tr!("embed.allowed")}</legend>{for rights}</fieldset>
                <fieldset>
                    <legend>{tr!("embed.looks")}</legend>
                    if self.chosen().is_some() {
                        {size("embed-step", tr!("embed.step"), &self.step, "1", Message::Step)}
                    }
                    {size("embed-width", tr!("embed.width"), &self.width, "100%", Message::Width)}
                    {size("embed-height", tr!("embed.height"), &self.height,
                        &HEIGHTS[1].to_string(), Message::Height)}
                    {select("embed-language", tr!("embed.language"), &self.language,
                        &Language::ALL.map(|language| (language.code(), language.name())), Message::Language)}
                    {select("embed-theme", tr!("embed.theme"), &self.theme,
                        &[("light", tr!("top.to-light")), ("dark", tr!("top.to-dark"))], Message::Theme)}
                    {check(tr!("embed.poster"), !self.at_once, Message::Poster(self.at_once))}
                </fieldset>
            </>
        }
    }

    fn code(&self, embedding: &Embedding, home: &str) -> Html {
        let forms = [
            (EmbedFormat::Frame, "HTML"),
            (EmbedFormat::Element, "<quorum-cluster>"),
            (EmbedFormat::Markdown, "Markdown"),
        ];
        let forms = forms.into_iter();
        let forms = forms.map(|(form, name)| segment(name, form == self.form, Message::Form(form)));
        let onclick = ask().reform(|_: MouseEvent| Message::Copied(copy("#embed-code")));
        html! {
            <div class="embed-code">
                <div class="segments" role="group" aria-label={tr!("embed.form")}>{for forms}</div>
                <textarea id="embed-code" readonly=true rows="4" spellcheck="false" aria-label={tr!("embed.code")}
                    value={embedding.to_snippet(self.form, home)} />
                if is_here_only() { <p class="dim">{tr!("embed.home", address = home)}</p> }
                <div class="row">
                    <button type="button" class="btn primary" {onclick}>{tr!("recording.copy")}</button>
                    if self.form == EmbedFormat::Markdown {
                        {button("btn", tr!("embed.picture"), Message::Picture)}
                    }
                    {self.package()}
                    <b role="status">{copied_words(self.copied)}</b>
                </div>
                {self.packed()}
            </div>
        }
    }

    /// The button that saves the lesson as a package, if there is one.
    fn package(&self) -> Html {
        let Some(ShareableLesson {
            name: Ok(name),
            title,
            ..
        }) = self.chosen()
        else {
            return Html::default();
        };
        let lesson = PackagedLesson {
            name: name.clone(),
            title: title.clone(),
        };
        let onclick = Callback::from(move |_: MouseEvent| package::save(&lesson));
        html! { <button type="button" class="btn" {onclick}>{tr!("embed.package")}</button> }
    }

    /// Says whether the package was saved.
    fn packed(&self) -> Html {
        match &self.packed {
            Some(Ok(())) => html! { <p role="status">{tr!("embed.packed")}</p> },
            Some(Err(why)) => html! { <p class="error" role="alert">{why.clone()}</p> },
            None => Html::default(),
        }
    }
}

/// The embedded page, scaled down to the room in the dialog.
fn preview(embedding: &Embedding, home: &str) -> Html {
    let width = if embedding.width == 0 {
        800
    } else {
        embedding.width
    };
    let height = embedding.height;
    let available = window_size().0.unsigned_abs().saturating_sub(MARGINS);
    let scale = [(ROOM.0.min(available), width), (ROOM.1, height)]
        .map(|(room, size)| room * 100 / size.max(1));
    let percent = scale[0].min(scale[1]).min(100);
    let address = embedding.url(home);
    let frame = format!("width:{width}px;height:{height}px;transform:scale({percent}%)");
    let room = format!(
        "width:{}px;height:{}px",
        width * percent / 100,
        height * percent / 100
    );
    html! {
        <div class="embed-view" style={room}>
            // Without a new key, the frame would only go to another place of the same page.
            <iframe key={address.clone()} src={address} title={tr!("embed.preview")} style={frame}></iframe>
        </div>
    }
}

fn size(
    id: &'static str,
    name: &str,
    text: &str,
    usual: &str,
    message: fn(String) -> Message,
) -> Html {
    html! {
        <label for={id}>{name.to_owned()}
            <input {id} type="text" inputmode="numeric" autocomplete="off" value={text.to_owned()}
                placeholder={usual.to_owned()} oninput={typing(message)} />
        </label>
    }
}

/// A list of choices. The first one leaves it to the reader.
fn select(
    id: &'static str,
    name: &str,
    chosen: &str,
    choices: &[(&'static str, &'static str)],
    message: fn(String) -> Message,
) -> Html {
    let onchange = ask().reform(move |event: Event| message(typed(&event)));
    let usual = [("", tr!("embed.reader"))];
    let options = usual.iter().chain(choices).map(|(value, name)| {
        html! { <option value={*value} selected={*value == chosen}>{*name}</option> }
    });
    html! { <label for={id}>{name.to_owned()}<select {id} {onchange}>{for options}</select></label> }
}
