//! The grading page, which turns the submission links that a teacher pastes into a grade table. Each simulation run is
//! replayed in the browser; nothing is uploaded.

mod page;
mod playback_dialog;
mod table;

pub(crate) use page::view;

use crate::ui::browser::read_text_file;
use crate::ui::player::{Effect, Player, Tool, dispatcher};
use quorum_homework_view::{GradeTable, Gradebook, build_grade_tables, has_submissions};
use quorum_lesson_view::source_urls;
use quorum_timeline::MAX_TEXT;
use quorum_words::tr;
use web_sys::File;

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Message {
    /// Sets the pasted or typed text that contains the submission links.
    SetInput(String),
    /// Grades the next few submissions by replaying their simulation runs.
    GradeBatch,
    /// Delivers the URL of a requested lesson, and its source text or the fetch error.
    LessonLoaded(String, Result<String, String>),
    /// Delivers the text of an opened file (submissions or the teacher's own lesson), or the read error.
    FileRead(Result<String, String>),
    /// Reports whether the grade table at this index was copied to the clipboard.
    TableCopied(usize, bool),
    /// Opens the playback dialog for the simulation run in a table cell, or closes it (`None`).
    PlayRun(Option<CellPosition>),
}

/// The indices that identify a cell in the grade tables.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct CellPosition {
    table_index: usize,
    row: usize,
    column: usize,
}

#[derive(Default)]
pub(crate) struct State {
    input: String,
    gradebook: Gradebook,
    tables: Vec<GradeTable>,
    /// The error message for the most recently opened file.
    file_error: Option<String>,
    table_copy_result: Option<(usize, bool)>,
    /// The cell whose simulation run was played last. Its button regains focus when the playback dialog closes.
    last_played_cell: Option<CellPosition>,
    is_playback_open: bool,
}

pub(crate) fn read_files(files: &[File]) {
    for file in files {
        let on_load = dispatcher().reform(Message::FileRead);
        read_text_file(file, MAX_TEXT, tr!("proofs.too-long"), on_load);
    }
}

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::SetInput(text) => self.set_input(text, player),
            Message::GradeBatch => self.gradebook.grade_batch(),
            Message::LessonLoaded(url, text) => self.on_lesson_loaded(&url, text.ok(), player),
            Message::FileRead(Ok(text)) => self.open_file(&text, player),
            Message::FileRead(Err(error)) => {
                self.file_error = Some(tr!("proofs.unreadable", why = error))
            }
            Message::TableCopied(table, copied) => self.table_copy_result = Some((table, copied)),
            Message::PlayRun(None) => {
                self.is_playback_open = false;
                player.emit(Effect::Focus("#played"));
            }
            Message::PlayRun(cell) => (self.last_played_cell, self.is_playback_open) = (cell, true),
        }
        self.tables = build_grade_tables(&self.gradebook);
    }

    fn language_changed(&mut self) {
        self.tables = build_grade_tables(&self.gradebook);
    }

    fn next_background_message(&self) -> Option<(Message, u32)> {
        let has_work = self.gradebook.has_gradable_submissions();
        has_work.then_some((Message::GradeBatch, 0))
    }
}

impl State {
    fn set_input(&mut self, text: String, player: &mut Player) {
        for name in self.gradebook.set_input(&text) {
            let [url, _] = source_urls(&name);
            player.emit(Effect::fetch(url, Message::LessonLoaded));
        }
        self.input = text;
        (
            self.table_copy_result,
            self.file_error,
            self.last_played_cell,
        ) = (None, None, None);
    }

    /// Adds a fetched lesson to the grade book. If the fetch failed (`text` is `None`) or the lesson is invalid,
    /// fetches the English version instead. If that fails too, marks the lesson as missing.
    fn on_lesson_loaded(&mut self, url: &str, text: Option<String>, player: &mut Player) {
        let is_requested = |name: &&str| source_urls(name).iter().any(|known| known == url);
        let name = self.gradebook.pending_lessons().find(is_requested);
        let Some(name) = name.map(str::to_owned) else {
            return;
        };
        if text.is_some_and(|text| self.gradebook.add_loaded_lesson(&name, &text)) {
            return;
        }
        let [_, english] = source_urls(&name);
        if url == english {
            self.gradebook.mark_lesson_missing(&name);
        } else {
            player.emit(Effect::fetch(english, Message::LessonLoaded));
        }
    }

    /// Handles an opened file: a lesson is added to the grade book, and a file with submissions replaces the input
    /// text.
    fn open_file(&mut self, text: &str, player: &mut Player) {
        self.file_error = match self.gradebook.add_local_lesson(text) {
            Ok(()) => None,
            Err(_) if has_submissions(text) => return self.set_input(text.to_owned(), player),
            Err(errors) if self.gradebook.needs_lesson() => Some(errors),
            Err(_) => Some(tr!("proofs.none-in-file").to_owned()),
        };
    }
}
