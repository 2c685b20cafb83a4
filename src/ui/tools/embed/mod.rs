//! The dialog with the HTML that embeds the run or the lesson in another page, and with a preview.

mod package;
mod panel;
#[cfg(test)]
mod tests;

use crate::ui::run::{Effect, Permission, Run, Tool, ViewId};
use crate::view::embed::{
    EmbedContent, EmbedFormat, Embedding, POSTER_FILE_NAME, ShareableLesson, poster_svg,
    role_letters,
};
use crate::view::frame;
use crate::view::playground::supports_session;
use crate::words::tr;
pub use panel::dialog;

#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// Show the lesson, or the run as it is.
    Lesson(bool),
    /// Show the run on this page.
    Page(Shown),
    /// Show the part at this place of [`ViewId::EMBEDDED`], or leave it out.
    Part(usize),
    /// Allow what is at this place of [`Permission::ALL`], or forbid it.
    Allow(usize),
    /// The step of the lesson to begin with, as typed; empty for the first.
    Step(String),
    /// The width as typed; empty for all the room there is.
    Width(String),
    /// The height as typed.
    Height(String),
    /// The language; empty for that of the reader.
    Language(String),
    /// The theme; empty for that of the reader.
    Theme(String),
    /// Show a picture until somebody presses it.
    Poster(bool),
    /// Write the code for a page of this kind.
    Form(EmbedFormat),
    /// Whether the browser has copied the code.
    Copied(bool),
    /// Save the picture.
    Picture,
    /// The package for a learning platform is saved, or could not be made.
    Packed(Result<(), String>),
}

/// The page that shows an embedded run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub enum Shown {
    #[default]
    Playground,
    /// The stage with the chosen parts.
    Parts,
    Workbench,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub struct State {
    /// The run when the dialog was opened, as the fragment of a link, or why there is none.
    link: Option<Result<String, String>>,
    /// A letter for each member's state, as in the parameter `poster`; and the picture as a file.
    letters: String,
    picture: String,
    /// The lesson that is open, if one is.
    lesson: Option<ShareableLesson>,
    shows_run: bool,
    page: Shown,
    /// Whether the playground can continue the run.
    fits_playground: bool,
    /// Which parts differ from [`USUAL`].
    toggled: [bool; ViewId::EMBEDDED.len()],
    forbidden: [bool; Permission::ALL.len()],
    step: String,
    width: String,
    height: String,
    language: String,
    theme: String,
    at_once: bool,
    form: EmbedFormat,
    copied: Option<bool>,
    packed: Option<Result<(), String>>,
}

/// The parts that are chosen at first. A frame of the usual height has no room for more.
const USUAL: [bool; ViewId::EMBEDDED.len()] = [true, true, false, false];
/// The least and the usual height, in pixels.
const HEIGHTS: [u32; 2] = [320, 500];

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, run: &mut Run) {
        self.copied = None;
        match message {
            Message::Lesson(lesson) => self.shows_run = !lesson,
            Message::Page(page) => self.page = page,
            Message::Part(place) => self.toggled[place] = !self.toggled[place],
            Message::Allow(place) => self.forbidden[place] = !self.forbidden[place],
            Message::Step(text) => self.step = text,
            Message::Width(text) => self.width = text,
            Message::Height(text) => self.height = text,
            Message::Language(language) => self.language = language,
            Message::Theme(theme) => self.theme = theme,
            Message::Poster(poster) => self.at_once = !poster,
            Message::Form(form) => self.form = form,
            Message::Copied(copied) => self.copied = Some(copied),
            Message::Packed(packed) => self.packed = Some(packed),
            Message::Picture => run.ask(Effect::Save(
                POSTER_FILE_NAME.to_owned(),
                self.picture.clone(),
            )),
        }
    }
}

impl State {
    /// Takes the present run and the open lesson. `shows_run`: whether to embed the run, and not the lesson.
    pub fn take(&mut self, run: &Run, lesson: Option<ShareableLesson>, shows_run: bool) {
        self.link = Some(run.link());
        self.shows_run = shows_run;
        self.fits_playground = supports_session(&run.session);
        let now = frame(&run.session);
        (self.letters, self.picture) = (role_letters(&now.members), poster_svg(&now));
        self.lesson = lesson;
        (self.copied, self.packed) = (None, None);
    }

    /// Returns the chosen page, or the nearest one that can show the run.
    fn page(&self) -> Shown {
        match self.page {
            Shown::Playground if !self.fits_playground => Shown::Parts,
            page => page,
        }
    }

    /// Which parts are left out.
    fn hidden(&self) -> [bool; USUAL.len()] {
        std::array::from_fn(|place| USUAL[place] == self.toggled[place])
    }

    /// The lesson, if that is what the code embeds.
    fn chosen(&self) -> Option<&ShareableLesson> {
        self.lesson.as_ref().filter(|_| !self.shows_run)
    }

    /// What the code embeds, or why that is impossible.
    fn embedding(&self) -> Result<Embedding, String> {
        let (subject, title) = match (self.chosen(), &self.link) {
            (Some(lesson), _) => {
                let step = self.step.trim().parse().unwrap_or(1).max(1);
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
        if self.chosen().is_none() {
            let names = ViewId::EMBEDDED.map(|(name, _)| name);
            match self.page() {
                Shown::Playground => parameters.push(("playground", String::new())),
                Shown::Parts => parameters.push(("show", list(&names, &self.hidden(), "stage"))),
                Shown::Workbench => {}
            }
            // The playground plays by itself, and so does a run once its poster is pressed.
            if self.at_once && self.page() != Shown::Playground {
                parameters.push(("play", "yes".to_owned()));
            }
        }
        if self.forbidden.contains(&true) {
            let names = Permission::ALL.map(|(name, _)| name);
            parameters.push(("allow", list(&names, &self.forbidden, "play")));
        }
        let for_visit = [("lang", &self.language), ("theme", &self.theme)];
        let for_visit = for_visit.into_iter().filter(|(_, value)| !value.is_empty());
        parameters.extend(for_visit.map(|(name, value)| (name, value.clone())));
        if !self.at_once {
            parameters.push(("poster", self.letters.clone()));
        }
        let [least, usual] = HEIGHTS;
        let height = self.height.trim().parse();
        Ok(Embedding {
            subject,
            title,
            parameters,
            width: self.width.trim().parse().unwrap_or(0),
            height: height.unwrap_or(usual).max(least),
        })
    }
}
