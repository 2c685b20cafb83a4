//! The dialog with the HTML that embeds the run or the lesson in another page, and with a preview.

mod panel;
mod scorm;
#[cfg(test)]
mod tests;

use crate::ui::player::{Effect, Permission, Player, Tool, ViewId};
use crate::view::embed::{
    EmbedContent, EmbedFormat, Embedding, POSTER_FILE_NAME, ShareableLesson, poster_svg,
    role_letters,
};
use crate::view::frame;
use crate::view::playground::supports_session;
use crate::words::tr;
pub use panel::view_dialog;

#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// Show the lesson, or the run as it is.
    SetEmbedLesson(bool),
    /// Show the run on this page.
    SetPage(EmbedPage),
    /// Show the part at this place of [`ViewId::EMBEDDABLE`], or leave it out.
    TogglePanel(usize),
    /// Allow what is at this place of [`Permission::ALL`], or forbid it.
    TogglePermission(usize),
    /// The step of the lesson to begin with, as typed; empty for the first.
    SetStep(String),
    /// The width as typed; empty for all the room there is.
    SetWidth(String),
    /// The height as typed.
    SetHeight(String),
    /// The language; empty for that of the reader.
    SetLanguage(String),
    /// The theme; empty for that of the reader.
    SetTheme(String),
    /// Show a picture until somebody presses it.
    SetPoster(bool),
    /// Write the code for a page of this kind.
    SetFormat(EmbedFormat),
    /// Whether the browser has copied the code.
    Copied(bool),
    /// Save the picture.
    SaveImage,
    /// The package for a learning platform is saved, or could not be made.
    PackageSaved(Result<(), String>),
}

/// The page that shows an embedded run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub enum EmbedPage {
    #[default]
    Playground,
    /// The stage with the chosen parts.
    CustomPanels,
    Workbench,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub struct State {
    /// The run when the dialog was opened, as the fragment of a link, or why there is none.
    link: Option<Result<String, String>>,
    /// A letter for each member's state, as in the parameter `poster`; and the picture as a file.
    poster_code: String,
    poster_svg: String,
    /// The lesson that is open, if one is.
    lesson: Option<ShareableLesson>,
    embeds_run: bool,
    page: EmbedPage,
    /// Whether the playground can continue the run.
    fits_playground: bool,
    /// Which parts differ from [`DEFAULT_PANELS`].
    toggled_panels: [bool; ViewId::EMBEDDABLE.len()],
    forbidden: [bool; Permission::ALL.len()],
    start_step: String,
    width: String,
    height: String,
    language: String,
    theme: String,
    skips_poster: bool,
    format: EmbedFormat,
    copied: Option<bool>,
    package_result: Option<Result<(), String>>,
}

/// The parts that are chosen at first. A frame of the usual height has no room for more.
const DEFAULT_PANELS: [bool; ViewId::EMBEDDABLE.len()] = [true, true, false, false];
/// The least and the usual height, in pixels.
const MIN_AND_DEFAULT_HEIGHT_PX: [u32; 2] = [320, 500];

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, player: &mut Player) {
        self.copied = None;
        match message {
            Message::SetEmbedLesson(lesson) => self.embeds_run = !lesson,
            Message::SetPage(page) => self.page = page,
            Message::TogglePanel(index) => self.toggled_panels[index] = !self.toggled_panels[index],
            Message::TogglePermission(index) => self.forbidden[index] = !self.forbidden[index],
            Message::SetStep(text) => self.start_step = text,
            Message::SetWidth(text) => self.width = text,
            Message::SetHeight(text) => self.height = text,
            Message::SetLanguage(language) => self.language = language,
            Message::SetTheme(theme) => self.theme = theme,
            Message::SetPoster(poster) => self.skips_poster = !poster,
            Message::SetFormat(format) => self.format = format,
            Message::Copied(copied) => self.copied = Some(copied),
            Message::PackageSaved(result) => self.package_result = Some(result),
            Message::SaveImage => player.emit(Effect::Download(
                POSTER_FILE_NAME.to_owned(),
                self.poster_svg.clone(),
            )),
        }
    }
}

impl State {
    /// Takes the present run and the open lesson. `embeds_run`: whether to embed the run, and not the lesson.
    pub fn on_open(&mut self, player: &Player, lesson: Option<ShareableLesson>, embeds_run: bool) {
        self.link = Some(player.share_fragment());
        self.embeds_run = embeds_run;
        self.fits_playground = supports_session(&player.session);
        let now = frame(&player.session);
        (self.poster_code, self.poster_svg) = (role_letters(&now.members), poster_svg(&now));
        self.lesson = lesson;
        (self.copied, self.package_result) = (None, None);
    }

    /// Returns the chosen page, or the nearest one that can show the run.
    fn effective_page(&self) -> EmbedPage {
        match self.page {
            EmbedPage::Playground if !self.fits_playground => EmbedPage::CustomPanels,
            page => page,
        }
    }

    /// Which parts are left out.
    fn hidden_panels(&self) -> [bool; DEFAULT_PANELS.len()] {
        std::array::from_fn(|index| DEFAULT_PANELS[index] == self.toggled_panels[index])
    }

    /// The lesson, if that is what the code embeds.
    fn embedded_lesson(&self) -> Option<&ShareableLesson> {
        self.lesson.as_ref().filter(|_| !self.embeds_run)
    }

    /// What the code embeds, or why that is impossible.
    fn embedding(&self) -> Result<Embedding, String> {
        let (subject, title) = match (self.embedded_lesson(), &self.link) {
            (Some(lesson), _) => {
                let step = self.start_step.trim().parse().unwrap_or(1).max(1);
                (lesson.content_at_step(step)?, lesson.title.clone())
            }
            (None, Some(link)) => (
                EmbedContent::Run(link.clone()?),
                tr!("embed.run").to_owned(),
            ),
            (None, None) => return Err(String::new()),
        };
        let mut parameters = Vec::new();
        let list = |names: &[&str], left_out: &[bool], none: &str| {
            let names = names.iter().zip(left_out).filter(|(_, out)| !**out);
            let names: Vec<&str> = names.map(|(name, _)| *name).collect();
            if names.is_empty() {
                none.to_owned()
            } else {
                names.join(",")
            }
        };
        if self.embedded_lesson().is_none() {
            let names = ViewId::EMBEDDABLE.map(|(name, _)| name);
            match self.effective_page() {
                EmbedPage::Playground => parameters.push(("playground", String::new())),
                EmbedPage::CustomPanels => {
                    parameters.push(("show", list(&names, &self.hidden_panels(), "stage")))
                }
                EmbedPage::Workbench => {}
            }
            // The playground plays by itself, and so does a run once its poster is pressed.
            if self.skips_poster && self.effective_page() != EmbedPage::Playground {
                parameters.push(("play", "yes".to_owned()));
            }
        }
        if self.forbidden.contains(&true) {
            let names = Permission::ALL.map(|(name, _)| name);
            parameters.push(("allow", list(&names, &self.forbidden, "play")));
        }
        let overrides = [("lang", &self.language), ("theme", &self.theme)];
        let overrides = overrides.into_iter().filter(|(_, value)| !value.is_empty());
        parameters.extend(overrides.map(|(name, value)| (name, value.clone())));
        if !self.skips_poster {
            parameters.push(("poster", self.poster_code.clone()));
        }
        let [min, default] = MIN_AND_DEFAULT_HEIGHT_PX;
        let height = self.height.trim().parse();
        Ok(Embedding {
            subject,
            title,
            parameters,
            width: self.width.trim().parse().unwrap_or(0),
            height: height.unwrap_or(default).max(min),
        })
    }
}
