//! The console's view: the output, the input field, and its keyboard and paste handling.

use super::membership::WaitNotice;
use super::screen::join_partial_lines;
use super::{Message, OutputBlock, OutputStyle, State, editor, table};
use crate::ui::browser::{focus, scroll_to_end};
use crate::ui::components::{
    autoscroll_list, endpoint_select, error_alert, on_click, on_input, resume_button,
};
use crate::ui::player::{Player, ViewId, dispatcher};
use crate::ui::scheduler::{Memo, Shared, keyed_memo, memo};
use quorum_cluster::{EtcdVersion, Member};
use quorum_raft::NodeId;
use quorum_view::Names;
use quorum_words::tr;
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, HtmlInputElement};
use yew::prelude::*;

/// Renders the console: its output, the match of an active history search, the input field and the endpoint selector.
pub(crate) fn view(state: &State, player: &Player, task: Html) -> Html {
    let search = state.search.as_ref();
    let search_text = search.map(|search| match &search.matched_line {
        Some(line) => line.clone(),
        None if state.input.is_empty() => tr!("console.search-keys").to_owned(),
        None => tr!("console.not-found").to_owned(),
    });
    let prompt = match search {
        Some(_) => tr!("console.search").to_owned(),
        None => state.prompt(player),
    };
    let endpoint = player.session.world().member(player.endpoint());
    let wait_notice = state.wait_notice(player);
    let console = memo(ConsoleProps {
        output: state.screen.visible.clone(),
        prompt,
        search_result_text: search_text,
        input: state.input.clone(),
        is_busy: state.is_busy(),
        is_waiting_for_play: (state.is_busy() || wait_notice.is_some())
            && !player.playback.is_playing,
        wait_notice,
        member_ids: player.side_panel_frame().member_ids.clone(),
        member_names: player.side_panel_frame().names.clone(),
        endpoint: player.endpoint(),
        has_kubernetes: player.kubernetes().is_some(),
        uses_tls: endpoint.is_some_and(Member::uses_tls),
        etcd_version: player.session.world().etcd_version(),
    });
    // The request form and the console share the dock (the bottom panel), so both show the same error.
    let error = error_alert("write-error", player.error_for_view(ViewId::Write));
    let file = state.shell.edited_file();
    let editor = file.map(|file| editor::view(file, state.editor_text.as_ref(), task));
    html! { <>{console}{error}{editor}</> }
}

#[derive(PartialEq)]
struct ConsoleProps {
    output: Shared<Vec<OutputBlock>>,
    has_kubernetes: bool,
    /// Whether the selected member requires a client certificate, as on a kubeadm cluster.
    uses_tls: bool,
    etcd_version: EtcdVersion,
    prompt: String,
    /// The text shown during a Ctrl-R history search: the matching history line, a usage hint or a "not found" message.
    /// `None` if no search is active.
    search_result_text: Option<String>,
    input: String,
    is_busy: bool,
    /// Whether a foreground command is blocked because playback is paused.
    is_waiting_for_play: bool,
    wait_notice: Option<WaitNotice>,
    member_ids: Shared<Vec<NodeId>>,
    member_names: Shared<Names>,
    endpoint: NodeId,
}

/// Maps a key press in the input field to a console message, or returns `None` to leave the key to the browser.
/// `control` is whether Ctrl is held, and `searching` whether a history search is active.
pub(super) fn message_for_key(
    key: &str,
    control: bool,
    line: &str,
    searching: bool,
) -> Option<Message> {
    Some(match key {
        "Enter" => Message::Submit,
        "Escape" | "ArrowLeft" | "ArrowRight" | "Home" | "End" if searching => {
            Message::AcceptSearch
        }
        "a" | "e" if control && searching => Message::AcceptSearch,
        "g" if control && searching => Message::CancelSearch,
        // On an empty line, Tab moves the focus to the next control as usual.
        "Tab" if !line.is_empty() => Message::TabComplete,
        "ArrowUp" => Message::RecallHistory(true),
        "ArrowDown" => Message::RecallHistory(false),
        "c" if control => Message::Interrupt,
        "z" if control && line.is_empty() => Message::Suspend,
        "d" if control && line.is_empty() => Message::CloseStdin,
        "l" if control => Message::Clear,
        "r" if control => Message::SearchHistory,
        _ => return None,
    })
}

/// Applies a Readline editing shortcut (Ctrl plus A, E, U, K or W) to `line`. Returns the new line and cursor position,
/// or `None` for any other key. Cursor positions count characters.
pub(super) fn apply_edit_key(key: &str, line: &str, cursor: usize) -> Option<(String, usize)> {
    let chars: Vec<char> = line.chars().collect();
    let cursor = cursor.min(chars.len());
    let (before, after) = chars.split_at(cursor);
    let without = |from: usize| (before[..from].iter().chain(after).collect(), from);
    Some(match key {
        "a" => (line.to_owned(), 0),
        "e" => (line.to_owned(), chars.len()),
        "u" => without(0),
        "k" => (before.iter().collect(), cursor),
        "w" => {
            let last = before.iter().rposition(|c| *c != ' ');
            let end = last.map_or(0, |last| last + 1);
            let word = before[..end].iter().rposition(|c| *c == ' ');
            without(word.map_or(0, |blank| blank + 1))
        }
        _ => return None,
    })
}

impl Memo for OutputBlock {
    fn view(&self) -> Html {
        let text = self.text.strip_suffix('\n').unwrap_or(&self.text);
        let class = match self.style {
            OutputStyle::Input => "typed",
            OutputStyle::PinnedInput => "typed pinned",
            OutputStyle::Stdout if self.text.starts_with("+-") => return table::view(text),
            OutputStyle::Stdout => "out",
            OutputStyle::Stderr => "err",
            OutputStyle::Info => "remark",
            OutputStyle::Hint => "hint-line",
        };
        html! { <pre {class}>{text.to_owned()}</pre> }
    }
}

impl Memo for ConsoleProps {
    fn view(&self) -> Html {
        let (line, searching) = (self.input.clone(), self.search_result_text.is_some());
        let onkeydown = move |event: KeyboardEvent| on_keydown(&event, &line, searching);
        let oninput = on_input(|line| Message::SetInput(line.replace('\n', "")));
        let texts = join_partial_lines(&self.output).into_iter().enumerate();
        let texts = texts.map(|(at, printed)| keyed_memo(at as u64, printed));
        let examples = if self.has_kubernetes {
            tr!("console.empty-shop")
        } else if self.uses_tls {
            tr!("console.empty-kubeadm")
        } else {
            tr!("console.empty")
        };
        let output = html! {
            <>
                // On a phone the input field may be off screen, so tapping the placeholder focuses it.
                if self.output.is_empty() { <p class="faint" onclick={|_| { focus("#console-line"); }}>{format!("etcd {} · {examples}", self.etcd_version)}</p> }
                {for texts}
                {self.wait_notice.as_ref().map(WaitNotice::view)}
                if self.is_waiting_for_play {
                    <p class="waits" data-testid="stands">
                        {tr!("write.stands")}{" "}{resume_button()}
                    </p>
                }
            </>
        };
        let name = match self.search_result_text {
            Some(_) => tr!("console.search"),
            None => tr!("console.line"),
        };
        html! {
            <div class="console">
                {autoscroll_list("screen", tr!("console.output"), output)}
                // Always rendered, so that screen readers announce changes to it.
                <output for="console-line" class={if self.search_result_text.is_some() { "sought" } else { "visually-hidden" }}>
                    {self.search_result_text.clone()}
                </output>
                <div class="console-line">
                    <label for="console-line">{self.prompt.clone()}</label>
                    <textarea id="console-line" rows={(1 + self.input.len() / 40).to_string()} enterkeyhint="send" autocomplete="off" autocapitalize="off"
                        autocorrect="off" spellcheck="false" value={self.input.clone()} {oninput}
                        {onkeydown} onpaste={on_paste} aria-label={name} />
                    if self.is_busy {
                        <button type="button" class="btn" onclick={on_click(Message::Interrupt)}>
                            {tr!("console.interrupt")}
                        </button>
                    }
                    {endpoint_select((&self.member_ids, &self.member_names), self.endpoint)}
                </div>
            </div>
        }
    }
}

/// Intercepts a multi-line paste, whose lines would otherwise be joined into one command.
fn on_paste(event: Event) {
    let pasted = event.dyn_ref::<ClipboardEvent>();
    let data = pasted.and_then(ClipboardEvent::clipboard_data);
    let text = data.and_then(|data| data.get_data("text").ok());
    if let Some(text) = text.filter(|text| text.contains('\n')) {
        event.prevent_default();
        dispatcher().emit(Message::Paste(text));
    }
}

fn on_keydown(event: &KeyboardEvent, line: &str, searching: bool) {
    if event.key() == "Enter" {
        event.prevent_default();
    }
    if event.shift_key() || event.alt_key() || event.meta_key() {
        return;
    }
    // A `<textarea>` has the same value and selection properties.
    let field: HtmlInputElement = event.target_unchecked_into();
    if let Some(message) = message_for_key(&event.key(), event.ctrl_key(), line, searching) {
        event.prevent_default();
        // Clear the field now: a busy page re-renders late, and keys typed until then belong to the next line.
        if message == Message::Submit {
            field.set_value("");
            scroll_to_end(".screen");
        }
        return dispatcher().emit(message);
    }
    let at = field.selection_start().ok().flatten().unwrap_or(0) as usize;
    // The DOM counts the cursor position in UTF-16 code units; convert it to characters.
    let value = field.value();
    let before: Vec<u16> = value.encode_utf16().take(at).collect();
    let at = String::from_utf16_lossy(&before).chars().count();
    let edited = apply_edit_key(&event.key(), &value, at).filter(|_| event.ctrl_key());
    if let Some((line, at)) = edited {
        event.prevent_default();
        let at: usize = line.chars().take(at).map(char::len_utf16).sum();
        field.set_value(&line);
        // This fails only for input types that don't support text selection.
        let _ = field.set_selection_range(at as u32, at as u32);
        dispatcher().emit(Message::SetInput(line));
    }
}
