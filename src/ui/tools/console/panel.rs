use super::screen::joined;
use super::{Message, Printed, State, Style};
use crate::raft::NodeId;
use crate::ui::browser::{focus, show_end};
use crate::ui::elements::{click, error, feed, play_again, through, typing};
use crate::ui::pace::{Memo, Shared, keyed_memo, memo};
use crate::ui::run::{Run, ViewId, ask};
use crate::view::Names;
use crate::words::tr;
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, HtmlInputElement};
use yew::prelude::*;

/// Renders the console. After the input line is the choice of the member to talk to, and above it what a search in the
/// history has found.
pub fn view(state: &State, run: &Run) -> Html {
    let search = state.search.as_ref();
    let sought = search.map(|search| match &search.found {
        Some(line) => line.clone(),
        None if state.line.is_empty() => tr!("console.search-keys").to_owned(),
        None => tr!("console.not-found").to_owned(),
    });
    let prompt = match search {
        Some(_) => tr!("console.search").to_owned(),
        None => state.prompt(run),
    };
    let console = memo(Console {
        shown: state.screen.shown.clone(),
        prompt,
        sought,
        line: state.line.clone(),
        busy: state.is_busy(),
        stands: state.is_busy() && !run.playback.playing,
        ids: run.side_frame.ids.clone(),
        names: run.side_frame.names.clone(),
        through: run.through,
        has_shop: run.shop.is_some(),
    });
    // The dock shows its errors here, whether the form or the console is open.
    html! { <>{console}{error("write-error", run.notice_at(ViewId::Write))}</> }
}

#[derive(PartialEq)]
struct Console {
    shown: Shared<Vec<Printed>>,
    has_shop: bool,
    prompt: String,
    /// What a search in the history has found, or how it works.
    sought: Option<String>,
    line: String,
    busy: bool,
    /// Whether a command waits although the run is paused.
    stands: bool,
    ids: Shared<Vec<NodeId>>,
    names: Shared<Names>,
    through: NodeId,
}

/// What a key does in the line; `None` leaves it to the browser. `seeks`: a line of the history is looked for.
pub(super) fn by_key(name: &str, control: bool, line: &str, seeks: bool) -> Option<Message> {
    Some(match name {
        "Enter" => Message::Enter,
        "Escape" | "ArrowLeft" | "ArrowRight" | "Home" | "End" if seeks => Message::Take,
        "a" | "e" if control && seeks => Message::Take,
        "g" if control && seeks => Message::GiveUp,
        // On an empty line Tab goes to the next control, as everywhere.
        "Tab" if !line.is_empty() => Message::Complete,
        "ArrowUp" => Message::Recall(true),
        "ArrowDown" => Message::Recall(false),
        "c" if control => Message::Interrupt,
        "z" if control && line.is_empty() => Message::Suspend,
        "d" if control && line.is_empty() => Message::Close,
        "l" if control => Message::Clear,
        "r" if control => Message::Seek,
        _ => return None,
    })
}

/// What the line becomes and where the cursor stands in it, both by the keys of a terminal. `at`: where it stands, in characters.
pub(super) fn edited(name: &str, line: &str, at: usize) -> Option<(String, usize)> {
    let letters: Vec<char> = line.chars().collect();
    let at = at.min(letters.len());
    let (before, after) = letters.split_at(at);
    let without = |from: usize| (before[..from].iter().chain(after).collect(), from);
    Some(match name {
        "a" => (line.to_owned(), 0),
        "e" => (line.to_owned(), letters.len()),
        "u" => without(0),
        "k" => (before.iter().collect(), at),
        "w" => {
            let end = before
                .iter()
                .rposition(|c| *c != ' ')
                .map_or(0, |last| last + 1);
            let word = before[..end].iter().rposition(|c| *c == ' ');
            without(word.map_or(0, |blank| blank + 1))
        }
        _ => return None,
    })
}

impl Memo for Printed {
    fn view(&self) -> Html {
        let class = match self.style {
            Style::Typed => "typed",
            Style::Out if self.text.starts_with("+-") => "out table",
            Style::Out => "out",
            Style::Err => "err",
            Style::Remark => "remark",
        };
        let text = self.text.strip_suffix('\n').unwrap_or(&self.text);
        html! { <pre {class}>{text.to_owned()}</pre> }
    }
}

impl Memo for Console {
    fn view(&self) -> Html {
        let (line, seeks) = (self.line.clone(), self.sought.is_some());
        let onkeydown = move |event: KeyboardEvent| on_key(&event, &line, seeks);
        let oninput = typing(Message::Type);
        let texts = joined(&self.shown).into_iter().enumerate();
        let texts = texts.map(|(at, printed)| keyed_memo(at as u64, printed));
        let examples = match self.has_shop {
            true => tr!("console.empty-shop"),
            false => tr!("console.empty"),
        };
        let output = html! {
            <>
                // On a phone the line may be below the edge, and people tap what they see of the console.
                if self.shown.is_empty() { <p class="faint" onclick={|_| { focus("#console-line"); }}>{examples}</p> }
                {for texts}
                if self.stands {
                    <p class="waits" data-testid="stands">
                        {tr!("write.stands")}{" "}{play_again()}
                    </p>
                }
            </>
        };
        let name = match self.sought {
            Some(_) => tr!("console.search"),
            None => tr!("console.line"),
        };
        html! {
            <div class="console">
                {feed("screen", tr!("console.output"), output)}
                // It is always there, so that screen readers say what changes in it.
                <output for="console-line" class={if self.sought.is_some() { "sought" } else { "visually-hidden" }}>
                    {self.sought.clone()}
                </output>
                <div class="console-line">
                    <label for="console-line">{self.prompt.clone()}</label>
                    <input id="console-line" type="text" autocomplete="off" autocapitalize="off"
                        autocorrect="off" spellcheck="false" value={self.line.clone()} {oninput}
                        {onkeydown} onpaste={on_paste} aria-label={name} />
                    if self.busy {
                        <button type="button" class="btn" onclick={click(Message::Interrupt)}>
                            {tr!("console.interrupt")}
                        </button>
                    }
                    {through((&self.ids, &self.names), self.through)}
                </div>
            </div>
        }
    }
}

/// An input field has only one line, so the browser would join the lines that are pasted.
fn on_paste(event: Event) {
    let pasted = event.dyn_ref::<ClipboardEvent>();
    let data = pasted.and_then(ClipboardEvent::clipboard_data);
    let text = data.and_then(|data| data.get_data("text").ok());
    if let Some(text) = text.filter(|text| text.contains('\n')) {
        event.prevent_default();
        ask().emit(Message::Paste(text));
    }
}

fn on_key(event: &KeyboardEvent, line: &str, seeks: bool) {
    if event.shift_key() || event.alt_key() || event.meta_key() {
        return;
    }
    let field: HtmlInputElement = event.target_unchecked_into();
    if let Some(message) = by_key(&event.key(), event.ctrl_key(), line, seeks) {
        event.prevent_default();
        // A busy page clears the field later, but what is typed until then belongs to the next line.
        if message == Message::Enter {
            field.set_value("");
            show_end(".screen");
        }
        return ask().emit(message);
    }
    let at = field.selection_start().ok().flatten().unwrap_or(0) as usize;
    // A browser counts characters beyond the first 65,536 twice.
    let value = field.value();
    let before: Vec<u16> = value.encode_utf16().take(at).collect();
    let at = String::from_utf16_lossy(&before).chars().count();
    let edited = edited(&event.key(), &value, at).filter(|_| event.ctrl_key());
    if let Some((line, at)) = edited {
        event.prevent_default();
        let at: usize = line.chars().take(at).map(char::len_utf16).sum();
        field.set_value(&line);
        // It fails only for fields that hold no text.
        let _ = field.set_selection_range(at as u32, at as u32);
        ask().emit(Message::Type(line));
    }
}
