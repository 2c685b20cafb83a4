//! The page on which a teacher checks proofs: it turns many links into a table. Each run is replayed in the browser;
//! nothing is sent anywhere.

mod page;
mod playback_dialog;
mod table;

pub use page::view;

use crate::timeline::MAX_TEXT;
use crate::ui::browser::read_file;
use crate::ui::player::{Effect, Player, Tool, dispatcher};
use crate::view::lesson::source_urls;
use crate::view::proofs::{GradeTable, Gradebook, has_submissions, tables};
use crate::words::tr;
use web_sys::File;

#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// This text was pasted or typed.
    Paste(String),
    /// Replays the runs of the next links, and judges them.
    GradeBatch,
    /// The text at this address has been loaded, or could not be.
    LessonLoaded(String, Result<String, String>),
    /// The text of a file with proofs, or with a lesson of the teacher's own; or why there is none.
    FileRead(Result<String, String>),
    /// Whether the browser has copied the table with this number.
    TableCopied(usize, bool),
    /// Plays the run in a cell, or closes it.
    PlayRun(Option<CellPosition>),
}

/// Where a cell is.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct CellPosition {
    table: usize,
    row: usize,
    column: usize,
}

#[derive(Default)]
pub struct State {
    input: String,
    gradebook: Gradebook,
    tables: Vec<GradeTable>,
    /// What is wrong with the last file.
    file_error: Option<String>,
    table_copied: Option<(usize, bool)>,
    /// The cell whose run was played last, and whether that is still open.
    last_played: Option<CellPosition>,
    is_playback_open: bool,
}

pub fn read_files(files: &[File]) {
    for file in files {
        read_file(
            file,
            MAX_TEXT,
            tr!("proofs.too-long"),
            dispatcher().reform(Message::FileRead),
        );
    }
}

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::Paste(text) => self.set_input(text, player),
            Message::GradeBatch => self.gradebook.grade_batch(),
            Message::LessonLoaded(url, text) => self.on_lesson_loaded(&url, text.ok(), player),
            Message::FileRead(Ok(text)) => self.open_file(&text, player),
            Message::FileRead(Err(error)) => {
                self.file_error = Some(tr!("proofs.unreadable", why = error))
            }
            Message::TableCopied(table, copied) => self.table_copied = Some((table, copied)),
            Message::PlayRun(None) => {
                self.is_playback_open = false;
                player.emit(Effect::Focus("#played"));
            }
            Message::PlayRun(cell) => (self.last_played, self.is_playback_open) = (cell, true),
        }
        self.tables = tables(&self.gradebook);
    }

    fn language_changed(&mut self) {
        self.tables = tables(&self.gradebook);
    }

    fn background_work(&self) -> Option<(Message, u32)> {
        self.gradebook
            .has_work()
            .then_some((Message::GradeBatch, 0))
    }
}

impl State {
    fn set_input(&mut self, text: String, player: &mut Player) {
        for name in self.gradebook.set_input(&text) {
            let [url, _] = source_urls(&name);
            player.emit(Effect::fetch(url, Message::LessonLoaded));
        }
        (
            self.input,
            self.table_copied,
            self.file_error,
            self.last_played,
        ) = (text, None, None, None);
    }

    /// Takes the text of a lesson that was loaded. If there is none in the page's language, the English one is tried.
    fn on_lesson_loaded(&mut self, url: &str, text: Option<String>, player: &mut Player) {
        let is_requested = |name: &&str| source_urls(name).iter().any(|known| known == url);
        let Some(name) = self
            .gradebook
            .pending_lessons()
            .find(is_requested)
            .map(str::to_owned)
        else {
            return;
        };
        let [_, english] = source_urls(&name);
        match text.is_some_and(|text| self.gradebook.add_loaded_lesson(&name, &text)) {
            true => {}
            false if url == english => self.gradebook.mark_lesson_missing(&name),
            false => player.emit(Effect::fetch(english, Message::LessonLoaded)),
        }
    }

    /// Takes a file: the export of a form replaces the text, and anything else has to be a lesson.
    fn open_file(&mut self, text: &str, player: &mut Player) {
        self.file_error = match self.gradebook.add_local_lesson(text) {
            Ok(()) => None,
            Err(_) if has_submissions(text) => return self.set_input(text.to_owned(), player),
            Err(errors) if self.gradebook.needs_lesson() => Some(errors),
            Err(_) => Some(tr!("proofs.none-in-file").to_owned()),
        };
    }
}
