//! *Put a cluster in your notes*: an editor for a code block's script, with what each step does, its result and the code
//! to paste. It also checks the blocks of a Markdown file, and exports them as images.
//!
//! Each example keeps the user's changes, and the URL keeps those to its own script, so choosing another one loses nothing.

mod download;
mod editor;
mod open_file;
mod outcomes;
mod page;
mod preview;

pub(crate) use page::view;

use crate::ui::browser::{load_local, read_bytes};
use crate::ui::components::focus_after_draft_message;
use crate::ui::player::{Chunk, Effect, Player, Tool, dispatcher, script_slice};
use crate::ui::storage::{Draft, DraftMessage, DraftStore, NOTES_EDITOR_PREFIX};
use open_file::OpenFile;
use preview::StepRequest;
use quorum_sharing::notes::NotesFile;
use quorum_view::scenarios::{BlockReview, EXAMPLES, Reviewer};
use quorum_words::tr;
use std::rc::Rc;
use web_sys::File;
use yew::platform::spawn_local;

/// The storage key of the chosen example.
const STORAGE_KEY: &str = "quorum.notes";
/// The pause in typing after which the result is updated, in milliseconds.
const UPDATE_DELAY_MS: u32 = 400;
/// The index after the examples, which stands for the script of the URL.
const LINKED_SCRIPT_INDEX: usize = EXAMPLES.len();

/// The form in which a script is copied.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Format {
    Block,
    Link,
    Iframe,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Message {
    /// Loads the stored scripts, and shows the script of the URL if it has one.
    Open(Option<String>),
    /// Shows the example with this index, or the script of the URL after the last.
    SelectExample(usize),
    SetScript(String),
    Draft(DraftMessage),
    /// Plays the script, and shows its result if it has no errors.
    UpdatePreview,
    /// Plays the next slice of a long script, or of a file's blocks.
    ContinueReview,
    /// Shows the end of this step in the result. The setup is step 0.
    ShowStep(usize),
    /// Reports the height that the result needs, in pixels.
    PreviewResized(u32),
    Copy(Format),
    Copied(bool),
    /// Opens the first Markdown file among those that the user has dropped. Other files open as on any screen.
    FilesDropped(Vec<File>),
    /// Delivers the name and the content of a Markdown file, or the reason why it wasn't read, and the file on disk.
    FileRead(Result<(String, Vec<u8>), String>, Option<File>),
    /// Shows the file's block with this index.
    SelectBlock(usize),
    CloseFile,
}

#[derive(Default)]
pub(crate) struct State {
    example: usize,
    /// The user's version of each example. The list is empty until the editor has opened.
    drafts: Vec<Draft>,
    /// The script of the URL.
    linked: Option<String>,
    /// The Markdown file, whose blocks take the place of the examples.
    file: Option<OpenFile>,
    /// The reason why the last file was refused.
    file_error: Option<String>,
    /// The last script that played to its end.
    previewed_script: Option<String>,
    /// The number of times that the editor has changed to another script.
    preview_key: u32,
    preview_height: Option<u32>,
    /// The script that is being played, until `review` has its result.
    reviewer: Option<Box<Reviewer>>,
    review: BlockReview,
    step_request: StepRequest,
    needs_update: bool,
    /// The format that was asked for last, and whether copying it has succeeded.
    copied: Option<(Format, Option<bool>)>,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Export;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::Open(linked) => self.open(linked, player),
            Message::SelectExample(index) => {
                if let Some(example) = EXAMPLES.get(index) {
                    let id = example.id.to_owned();
                    player.emit(Effect::SaveLocal(STORAGE_KEY.to_owned(), id));
                }
                self.example = index;
                self.show_other_script();
            }
            Message::SetScript(text) => {
                match self.drafts.get_mut(self.example) {
                    Some(draft) => draft.edit(&text, &draft_store(self.example, player)),
                    None => self.linked = Some(text),
                }
                (self.needs_update, self.copied, self.reviewer) = (true, None, None);
            }
            Message::Draft(message) => {
                if let Some(draft) = self.drafts.get_mut(self.example) {
                    draft.update(message, &draft_store(self.example, player));
                }
                self.show_other_script();
                player.emit(Effect::Focus(focus_after_draft_message(message)));
            }
            Message::UpdatePreview => self.update_preview(),
            Message::ContinueReview => self.continue_review(),
            Message::ShowStep(step) => self.step_request = self.step_request.next(step),
            Message::PreviewResized(height) => self.preview_height = Some(height),
            Message::Copy(format) => self.copied = Some((format, None)),
            Message::Copied(succeeded) => {
                self.copied = self.copied.map(|(format, _)| (format, Some(succeeded)))
            }
            Message::FilesDropped(files) => {
                let mut all = files.iter();
                match all.find(|it| NotesFile::has_markdown_name(&it.name())) {
                    Some(file) => read_file(file),
                    None => player.emit(Effect::OpenFiles(files)),
                }
            }
            Message::FileRead(result, source) => self.open_file(result, source, player),
            Message::SelectBlock(index) => {
                if let Some(open) = &mut self.file {
                    open.selected_block = index;
                }
                self.show_other_script();
            }
            Message::CloseFile => {
                self.file = None;
                self.show_other_script();
                player.emit(Effect::Focus(".notes-page [aria-pressed=true]"));
            }
        }
    }

    fn language_changed(&mut self) {
        let is_open = self.review != BlockReview::default() || self.reviewer.is_some();
        (self.needs_update, self.copied, self.file_error) = (is_open, None, None);
        self.file = self
            .file
            .take()
            .map(|it| OpenFile::new(it.file, it.source, it.selected_block));
    }

    fn next_background_message(&self) -> Option<(Message, u32)> {
        if self.needs_update {
            return Some((Message::UpdatePreview, UPDATE_DELAY_MS));
        }
        let is_checking_file = self.file.as_ref().is_some_and(|it| !it.is_reviewed());
        (self.reviewer.is_some() || is_checking_file).then_some((Message::ContinueReview, 0))
    }
}

impl State {
    /// Returns the script that the URL must have, except while the user is typing: browsers limit the rate of changes.
    pub(crate) fn linked_script(&self) -> Option<&str> {
        self.linked.as_deref().filter(|_| !self.needs_update)
    }

    /// Shows the drafts that other tabs have saved, and keeps this tab's.
    pub(crate) fn sync_drafts(&mut self, player: &Player) {
        for (example, draft) in self.drafts.iter_mut().enumerate() {
            draft.sync(&draft_store(example, player));
        }
    }

    fn open(&mut self, linked: Option<String>, player: &Player) {
        self.drafts.resize_with(EXAMPLES.len(), Draft::default);
        for (example, draft) in self.drafts.iter_mut().enumerate() {
            draft.open(&draft_store(example, player));
        }
        let chosen = load_local(STORAGE_KEY).unwrap_or_default();
        self.example = EXAMPLES.iter().position(|it| it.id == chosen).unwrap_or(0);
        if linked.is_some() {
            (self.example, self.file) = (LINKED_SCRIPT_INDEX, None);
        }
        self.linked = linked;
        self.show_other_script();
    }

    fn open_file(
        &mut self,
        read: Result<(String, Vec<u8>), String>,
        source: Option<File>,
        player: &mut Player,
    ) {
        match read.and_then(|(name, bytes)| NotesFile::new(&name, bytes)) {
            Ok(file) => {
                // An author who has corrected a block wants to see it again.
                let before = self.file.take().filter(|it| it.file.name == file.name);
                let chosen = before.map_or(0, |it| it.selected_block);
                self.file = Some(OpenFile::new(Rc::new(file), source, chosen));
                self.show_other_script();
                player.emit(Effect::Focus(".notes-file h2"));
            }
            Err(reason) => {
                self.file_error = Some(reason);
                player.emit(Effect::Focus("#notes-file-error"));
            }
        }
    }

    fn script(&self) -> String {
        if let Some(open) = &self.file {
            return open.file.blocks[open.selected_block]
                .script
                .trim_end()
                .to_owned();
        }
        let example = || EXAMPLES.get(self.example).map(|it| it.script());
        let changed = self
            .drafts
            .get(self.example)
            .map_or(self.linked.as_deref(), Draft::text);
        changed
            .map(str::to_owned)
            .or_else(example)
            .unwrap_or_default()
    }

    /// Returns the number of lines above the script in its file.
    fn line_offset(&self) -> usize {
        let open = self.file.as_ref();
        open.map_or(0, |it| it.file.blocks[it.selected_block].line)
    }

    fn show_other_script(&mut self) {
        (self.previewed_script, self.copied, self.file_error) = (None, None, None);
        self.review = BlockReview::default();
        self.preview_key = self.preview_key.wrapping_add(1);
        self.update_preview();
    }

    fn update_preview(&mut self) {
        (self.needs_update, self.reviewer) = (false, None);
        match Reviewer::new(&self.script()) {
            Ok(reviewer) => self.reviewer = Some(Box::new(reviewer)),
            Err(review) => self.review = review.with_line_offset(self.line_offset()),
        }
        self.continue_review();
    }

    fn continue_review(&mut self) {
        let Some(reviewer) = &mut self.reviewer else {
            return self.file.iter_mut().for_each(OpenFile::continue_review);
        };
        if let Some(review) = reviewer.advance(&mut script_slice()) {
            if review.errors.is_empty() {
                self.previewed_script = Some(self.script());
            }
            (self.review, self.reviewer) = (review.with_line_offset(self.line_offset()), None);
        }
    }
}

fn draft_store(example: usize, player: &Player) -> DraftStore<'_> {
    player
        .saved_work
        .editor(&format!("{NOTES_EDITOR_PREFIX}{}", EXAMPLES[example].id))
}

/// Reads a file, unless it is too large, and dispatches [`Message::FileRead`].
fn read_file(file: &File) {
    let (name, file) = (file.name(), file.clone());
    spawn_local(async move {
        let read = match NotesFile::check_size(&name, file.size() as usize) {
            Ok(()) => read_bytes(&file)
                .await
                .ok_or(tr!("recording.unreadable").to_owned()),
            Err(reason) => Err(reason),
        };
        dispatcher().emit(Message::FileRead(
            read.map(|bytes| (name, bytes)),
            Some(file),
        ));
    });
}
