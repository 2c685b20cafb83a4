//! *Export* and *Import* under *Your progress*. Their buttons are in the home page's static HTML.

use crate::ui::browser::read_text_file;
use crate::ui::player::{Chunk, Effect, Player, Tool, dispatcher};
use quorum_lesson_view::{ImportError, WorkFile};
use quorum_timeline::MAX_TEXT;
use quorum_words::tr;
use web_sys::File;

const FILE_NAME: &str = "quorum-progress.txt";

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Message {
    Export,
    /// Delivers the text of the chosen file, or `None` if it is too large or isn't text.
    Import(Option<String>),
}

#[derive(Default)]
pub(crate) struct State;

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Workbench;

    fn update(&mut self, message: Message, player: &mut Player) {
        let work = &player.saved_work;
        let effect = match message {
            Message::Export => Effect::Download(FILE_NAME.to_owned(), work.export().into_text()),
            Message::Import(text) => {
                let file = text
                    .ok_or(ImportError::UnknownFormat)
                    .and_then(|it| WorkFile::from_text(&it));
                Effect::ShowImportResult(match file.map(|it| work.import(it)) {
                    Ok(true) => tr!("welcome.opened"),
                    Ok(false) => tr!("work.not-stored"),
                    Err(error) => error.message(),
                })
            }
        };
        player.emit(effect);
    }
}

pub(crate) fn read(file: &File) {
    let on_load = dispatcher().reform(|text: Result<String, String>| Message::Import(text.ok()));
    read_text_file(file, MAX_TEXT, "", on_load);
}
