//! The page on which a teacher checks proofs: it turns many links into a table. Each run is replayed in the browser;
//! nothing is sent anywhere.

mod page;
mod player;
mod table;

pub use page::view;

use crate::timeline::MAX_TEXT;
use crate::ui::browser::read_file;
use crate::ui::run::{Effect, Run, Tool, ask};
use crate::view::lesson::source_urls;
use crate::view::proofs::{GradeTable, Gradebook, has_submissions, tables};
use crate::words::tr;
use web_sys::File;

#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// This text was pasted or typed.
    Paste(String),
    /// Replays the runs of the next links, and judges them.
    GoOn,
    /// The text at this address has been loaded, or could not be.
    Loaded(String, Result<String, String>),
    /// The text of a file with proofs, or with a lesson of the teacher's own; or why there is none.
    File(Result<String, String>),
    /// Whether the browser has copied the table with this number.
    Copied(usize, bool),
    /// Plays the run in a cell, or closes it.
    Play(Option<Place>),
}

/// Where a cell is.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Place {
    table: usize,
    row: usize,
    column: usize,
}

#[derive(Default)]
pub struct State {
    text: String,
    class: Gradebook,
    tables: Vec<GradeTable>,
    /// What is wrong with the last file.
    trouble: Option<String>,
    copied: Option<(usize, bool)>,
    /// The cell whose run was played last, and whether that is still open.
    played: Option<Place>,
    plays: bool,
}

pub fn read(files: &[File]) {
    for file in files {
        read_file(
            file,
            MAX_TEXT,
            tr!("proofs.too-long"),
            ask().reform(Message::File),
        );
    }
}

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, run: &mut Run) {
        match message {
            Message::Paste(text) => self.paste(text, run),
            Message::GoOn => self.class.grade_batch(),
            Message::Loaded(from, text) => self.come(&from, text.ok(), run),
            Message::File(Ok(text)) => self.open(&text, run),
            Message::File(Err(why)) => self.trouble = Some(tr!("proofs.unreadable", why = why)),
            Message::Copied(table, copied) => self.copied = Some((table, copied)),
            Message::Play(None) => {
                self.plays = false;
                run.ask(Effect::Focus("#played"));
            }
            Message::Play(place) => (self.played, self.plays) = (place, true),
        }
        self.tables = tables(&self.class);
    }

    fn forget_words(&mut self) {
        self.tables = tables(&self.class);
    }

    fn background(&self) -> Option<(Message, u32)> {
        self.class.has_work().then_some((Message::GoOn, 0))
    }
}

impl State {
    fn paste(&mut self, text: String, run: &mut Run) {
        for name in self.class.set_input(&text) {
            let [address, _] = source_urls(&name);
            run.ask(Effect::load(address, Message::Loaded));
        }
        (self.text, self.copied, self.trouble, self.played) = (text, None, None, None);
    }

    /// Takes the text of a lesson that was loaded. If there is none in the page's language, the English one is tried.
    fn come(&mut self, from: &str, text: Option<String>, run: &mut Run) {
        let is_asked = |name: &&str| source_urls(name).iter().any(|address| address == from);
        let Some(name) = self
            .class
            .pending_lessons()
            .find(is_asked)
            .map(str::to_owned)
        else {
            return;
        };
        let [_, english] = source_urls(&name);
        match text.is_some_and(|text| self.class.add_loaded_lesson(&name, &text)) {
            true => {}
            false if from == english => self.class.mark_lesson_missing(&name),
            false => run.ask(Effect::load(english, Message::Loaded)),
        }
    }

    /// Takes a file: the export of a form replaces the text, and anything else has to be a lesson.
    fn open(&mut self, text: &str, run: &mut Run) {
        self.trouble = match self.class.add_local_lesson(text) {
            Ok(()) => None,
            Err(_) if has_submissions(text) => return self.paste(text.to_owned(), run),
            Err(mistakes) if self.class.needs_lesson() => Some(mistakes),
            Err(_) => Some(tr!("proofs.none-in-file").to_owned()),
        };
    }
}
