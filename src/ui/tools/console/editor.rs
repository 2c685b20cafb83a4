//! The text box that `vi` and `nano` open.

use super::{Message, State};
use crate::ui::components::{Dialog, button, on_input};
use crate::ui::player::{Effect, Player, dispatcher};
use quorum_etcdctl::EditedFile;
use quorum_words::tr;
use yew::prelude::*;

/// User input to the editor.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum EditorMessage {
    SetText(String),
    Save,
    /// Closes the editor without saving.
    Discard,
    /// Closes the editor unless the text has changed. Users of vi press Escape by habit, and must not lose their work.
    Escape,
}

impl State {
    pub(super) fn update_editor(&mut self, message: EditorMessage, player: &mut Player) {
        let Some(file) = self.shell.edited_file() else {
            return;
        };
        let text = self
            .editor_text
            .clone()
            .unwrap_or_else(|| file.text.clone());
        let saved = match message {
            EditorMessage::SetText(text) => return self.editor_text = Some(text),
            EditorMessage::Escape if text != file.text => return,
            EditorMessage::Save => Some(&text[..]),
            EditorMessage::Discard | EditorMessage::Escape => None,
        };
        self.editor_text = None;
        // The cluster has kept running while the editor was open.
        self.shell.env.sync_with(player.session.world());
        let result = self.shell.close_editor(saved);
        self.handle_line_result(result, None, player);
        player.emit(Effect::Focus("#console-line"));
    }
}

/// Renders the editor as a dialog. `changed_text` is the text typed so far, if any. `task` is a lesson's
/// instruction, which the dialog repeats because it may cover the lesson.
pub(super) fn view(file: &EditedFile, changed_text: Option<&String>, task: Html) -> Html {
    let on_close = dispatcher().reform(|()| Message::Editor(EditorMessage::Escape));
    let oninput = on_input(|text| Message::Editor(EditorMessage::SetText(text)));
    // Not `value`: a render that is late would undo the keys typed since.
    let text = changed_text.unwrap_or(&file.text).clone();
    html! {
        <Dialog label={tr!("console.editor")} class="editor" {on_close}>
            <div onkeydown={on_keydown}>
                {task}
                <h2><label for="editor-text">{file.path.clone()}</label></h2>
                <textarea id="editor-text" key={file.path.clone()} wrap="off" lang="en" spellcheck="false" autocomplete="off"
                    autocapitalize="off" autocorrect="off" aria-describedby="editor-about" defaultvalue={text} {oninput} />
                <div class="row">
                    {button("btn primary", tr!("console.editor-save"), Message::Editor(EditorMessage::Save))}
                    {button("btn", tr!("console.editor-discard"), Message::Editor(EditorMessage::Discard))}
                    <p id="editor-about" class="dim">{tr!("console.editor-about")}</p>
                </div>
            </div>
        </Dialog>
    }
}

fn on_keydown(event: KeyboardEvent) {
    let message = match event.key().as_str() {
        "Escape" => EditorMessage::Escape,
        "s" if event.ctrl_key() || event.meta_key() => EditorMessage::Save,
        // Keep the app's shortcuts from acting on the cluster behind the dialog.
        _ => return event.stop_propagation(),
    };
    event.prevent_default();
    dispatcher().emit(Message::Editor(message));
}
