//! The *Code block* tab of the *Share* dialog, which offers the run as a script for Markdown notes.

use crate::ui::browser::copy_field;
use crate::ui::components::{button, copy_status_text};
use crate::ui::player::{Chunk, Effect, Player, Tool, ViewId, dispatcher, script_slice};
use crate::ui::router::{Location, ScenarioSource};
use quorum_sharing::notes::{BlockWriter, built_in_script};
use quorum_view::scenarios::code_block;
use quorum_words::{Key, key, tr};
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Message {
    /// Does the next slice of writing and checking the script.
    ContinueWriting,
    /// Reports whether the block was copied to the clipboard.
    Copied(bool),
    /// Opens the script in the editor.
    Edit,
}

enum BlockState {
    Writing(Box<BlockWriter>),
    /// The script, and a sentence about its form.
    Script(String, Key),
    /// The reason why the run has no script.
    Unavailable(String),
}

#[derive(Default)]
pub(crate) struct State {
    /// The content of the tab, while it is open.
    block: Option<BlockState>,
    copied: Option<bool>,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Export;

    fn update(&mut self, message: Message, player: &mut Player) {
        match (message, &mut self.block) {
            (Message::ContinueWriting, Some(BlockState::Writing(writer))) => {
                match writer.advance(&mut script_slice()) {
                    Some(Ok(block)) if block.is_exact => {
                        self.block =
                            Some(BlockState::Script(block.script, key!("code-block.exact")))
                    }
                    Some(Ok(block)) => {
                        self.block = Some(BlockState::Script(
                            block.script,
                            key!("code-block.readable"),
                        ))
                    }
                    Some(Err(reason)) => self.block = Some(BlockState::Unavailable(reason)),
                    None => {}
                }
            }
            (Message::Edit, Some(BlockState::Script(script, _))) => {
                player.emit(Effect::OpenInNewTab(Location::of_editor(script).to_url()))
            }
            (Message::Copied(succeeded), _) => self.copied = Some(succeeded),
            _ => {}
        }
    }

    fn refresh(&mut self, player: &Player) {
        if !player.open_views.contains(&ViewId::CodeBlock) {
            self.reset();
        }
    }

    fn reset(&mut self) {
        *self = State::default();
    }

    fn next_background_message(&self) -> Option<(Message, u32)> {
        matches!(self.block, Some(BlockState::Writing(_))).then_some((Message::ContinueWriting, 0))
    }
}

impl State {
    pub(crate) fn is_prepared(&self) -> bool {
        self.block.is_some()
    }

    /// Offers the script of `scenario`, in which the user hasn't acted, or else starts to write one for the run.
    /// If it `ends_at_playhead`, the script leaves out the rest of the branch.
    pub(crate) fn prepare(
        &mut self,
        player: &Player,
        scenario: Option<ScenarioSource>,
        ends_at_playhead: bool,
    ) {
        let mut session = player.session.clone();
        if ends_at_playhead {
            session.fork();
        }
        let own = scenario.and_then(|it| match it {
            ScenarioSource::Script(text) => Some(text),
            ScenarioSource::BuiltIn(name) => built_in_script(&name),
        });
        self.block = Some(match own {
            Some(script) => BlockState::Script(script, key!("code-block.own")),
            None => BlockState::Writing(Box::new(BlockWriter::new(&session))),
        });
    }
}

/// Renders the tab. `show_link` switches to the run's link.
pub(crate) fn view(state: &State, show_link: Callback<MouseEvent>) -> Html {
    match &state.block {
        Some(BlockState::Script(script, form)) => {
            let onclick = dispatcher().reform(|_| Message::Copied(copy_field("#code-block")));
            let text = code_block(script);
            let rows = text.lines().count().min(16).to_string();
            html! {
                <>
                    <textarea id="code-block" readonly=true {rows} spellcheck="false"
                        aria-label={tr!("share.tab.code-block")} value={text} />
                    <p class="dim">{tr(*form)}</p>
                    <div class="share-actions">
                        <div class="row">
                            <button type="button" class="btn primary" {onclick}>{tr!("code-block.copy")}</button>
                            {button("btn", tr!("code-block.edit"), Message::Edit)}
                            <b role="status">{copy_status_text(state.copied)}</b>
                        </div>
                    </div>
                </>
            }
        }
        Some(BlockState::Unavailable(reason)) => html! {
            <>
                <p role="alert">{reason}</p>
                <div><button type="button" class="btn primary" onclick={show_link}>{tr!("code-block.use-link")}</button></div>
            </>
        },
        _ => html! { <p role="status" aria-busy="true">{tr!("code-block.writing")}</p> },
    }
}
