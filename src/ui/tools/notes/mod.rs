//! *Put a cluster in your notes*: an editor for a code block's script, with its result and the code to paste.
//!
//! Each example keeps the user's changes, so choosing another one loses nothing.

mod page;
mod preview;

pub use page::view;

use crate::ui::browser::load_local;
use crate::ui::player::{Effect, Player, Tool};
use crate::view::scenarios::{EXAMPLES, ScriptProblem, parse_block};

/// The storage key of the chosen example. Its changed script is at this key, a dot and the example's id.
const STORAGE_KEY: &str = "quorum.notes";
/// The pause in typing after which the result is updated, in milliseconds.
const UPDATE_DELAY_MS: u32 = 400;

/// The form in which a script is copied.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Format {
    Block,
    Link,
    Iframe,
}

#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Message {
    /// Loads the stored scripts.
    Open,
    /// Shows the example with this index.
    Choose(usize),
    SetScript(String),
    /// Discards the changes to the chosen example.
    RestoreExample,
    /// Checks the script, and shows its result if it parses.
    UpdatePreview,
    /// Reports the height that the result needs, in pixels.
    PreviewResized(u32),
    Copy(Format),
    Copied(bool),
}

#[derive(Default)]
#[non_exhaustive]
pub struct State {
    example: usize,
    /// The user's version of each example.
    changed: [Option<String>; EXAMPLES.len()],
    /// The last script that parsed.
    previewed: Option<String>,
    preview_height: Option<u32>,
    problems: Vec<ScriptProblem>,
    needs_update: bool,
    /// The format that was asked for last, and whether copying it has succeeded.
    copied: Option<(Format, Option<bool>)>,
}

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::Open => {
                let load = |index| load_local(&script_key(index)).filter(|it| !it.is_empty());
                self.changed = std::array::from_fn(load);
                let chosen = load_local(STORAGE_KEY).unwrap_or_default();
                self.example = EXAMPLES.iter().position(|it| it.id == chosen).unwrap_or(0);
                self.update_preview();
            }
            Message::Choose(index) => {
                (self.example, self.previewed, self.copied) = (index, None, None);
                let id = EXAMPLES[index].id.to_owned();
                player.emit(Effect::SaveLocal(STORAGE_KEY.to_owned(), id));
                self.update_preview();
            }
            Message::SetScript(text) => self.set_script(Some(text), player),
            Message::RestoreExample => {
                self.set_script(None, player);
                player.emit(Effect::Focus("textarea"));
            }
            Message::UpdatePreview => self.update_preview(),
            Message::PreviewResized(height) => self.preview_height = Some(height),
            Message::Copy(format) => self.copied = Some((format, None)),
            Message::Copied(succeeded) => {
                self.copied = self.copied.map(|(format, _)| (format, Some(succeeded)))
            }
        }
    }

    fn language_changed(&mut self) {
        (self.needs_update, self.copied) = (self.previewed.is_some(), None);
    }

    fn next_background_message(&self) -> Option<(Message, u32)> {
        self.needs_update
            .then_some((Message::UpdatePreview, UPDATE_DELAY_MS))
    }
}

impl State {
    fn script(&self) -> String {
        let changed = self.changed[self.example].clone();
        changed.unwrap_or_else(|| EXAMPLES[self.example].script())
    }

    fn set_script(&mut self, text: Option<String>, player: &mut Player) {
        let stored = text.clone().unwrap_or_default();
        player.emit(Effect::SaveLocal(script_key(self.example), stored));
        (self.changed[self.example], self.needs_update, self.copied) = (text, true, None);
    }

    fn update_preview(&mut self) {
        let script = self.script();
        self.problems = parse_block(&script).err().unwrap_or_default();
        if self.problems.is_empty() {
            self.previewed = Some(script);
        }
        self.needs_update = false;
    }
}

fn script_key(example: usize) -> String {
    format!("{STORAGE_KEY}.{}", EXAMPLES[example].id)
}
