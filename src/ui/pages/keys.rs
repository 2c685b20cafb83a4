//! Keyboard shortcuts.

use crate::raft::NodeId;
use crate::timeline::StepFilter;
use crate::ui::layout;
use crate::ui::run::{Control, Navigation, ViewId};
use crate::ui::tools::help::Keys;
use crate::ui::tools::timeline::Message as Time;
use crate::ui::tools::{Message, stage};
use crate::view::commands::{Command, CommandTarget};
use crate::words::{Key, key};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement, KeyboardEvent};

/// The kind of element that has the focus, which may need some keys itself.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Focus {
    /// Nothing that needs keys.
    Page,
    /// A button or a check box: it is operated with the space bar.
    Button,
    /// A slider: it is operated with the arrows.
    Slider,
    /// A field or a list: it takes every key.
    Field,
    /// A dialog that covers the page.
    Dialog,
}

impl Focus {
    /// The kind of element that gets a key.
    pub fn of(event: &KeyboardEvent) -> Focus {
        let element = event
            .target()
            .and_then(|target| target.dyn_into::<HtmlElement>().ok());
        let Some(element) = element else {
            return Focus::Page;
        };
        if element.closest("dialog").ok().flatten().is_some() {
            return Focus::Dialog;
        }
        match &element.tag_name()[..] {
            "BUTTON" => Focus::Button,
            "SELECT" | "TEXTAREA" => Focus::Field,
            "INPUT" => match &element.unchecked_into::<HtmlInputElement>().type_()[..] {
                "range" => Focus::Slider,
                "checkbox" => Focus::Button,
                _ => Focus::Field,
            },
            _ => Focus::Page,
        }
    }
}

/// The name of a key with its modifiers: `shift+ArrowLeft`, `ctrl+z`.
pub fn name(key: &str, shift: bool, command: bool) -> String {
    // Letters show by their case whether Shift is held.
    let shift = if shift && key.len() > 1 { "shift+" } else { "" };
    let command = if command { "ctrl+" } else { "" };
    format!("{command}{shift}{key}")
}

/// The message of a shortcut, which is given by the [`name`] of its key. `None` if the focused element needs the key.
pub fn message(key: &str, focus: Focus, selected: NodeId) -> Option<Message> {
    // The browser itself tells a dialog when it has to close.
    if key == "Escape" && focus != Focus::Dialog {
        return Some(layout::Message::Escape.into());
    }
    let taken = match focus {
        Focus::Page => false,
        Focus::Button => key == " ",
        Focus::Slider => {
            key.contains("Arrow") || ["Home", "End", "PageUp", "PageDown"].contains(&key)
        }
        Focus::Field | Focus::Dialog => true,
    };
    if taken {
        return None;
    }
    Some(match key {
        " " => Time::Play.into(),
        "ArrowRight" => Time::Step(StepFilter::Step, true).into(),
        "ArrowLeft" => Time::Step(StepFilter::Step, false).into(),
        "shift+ArrowRight" => Time::Step(StepFilter::Commit, true).into(),
        "shift+ArrowLeft" => Time::Step(StepFilter::Commit, false).into(),
        "d" => Time::Step(StepFilter::Message, true).into(),
        "D" => Time::Step(StepFilter::Message, false).into(),
        "e" => Time::Step(StepFilter::Election, true).into(),
        "E" => Time::Step(StepFilter::Election, false).into(),
        "m" => Time::Request(true).into(),
        "M" => Time::Request(false).into(),
        "." => Time::StepChosen(true).into(),
        "," => Time::StepChosen(false).into(),
        "PageDown" => Time::Page(true).into(),
        "PageUp" => Time::Page(false).into(),
        "Home" => Time::Start.into(),
        "End" => Time::Live.into(),
        "+" => Time::Zoom(2).into(),
        "-" => Time::Zoom(-2).into(),
        "ctrl+z" => Time::Undo.into(),
        "ctrl+Z" | "ctrl+y" => Time::Redo.into(),
        "b" => Navigation::Be.into(),
        "y" => Navigation::Why(None).into(),
        "s" => toggle(ViewId::Sequence),
        "[" => Time::Slower.into(),
        "]" => Time::Faster.into(),
        "c" => Control::Switch(Command::Crash, selected).into(),
        "p" => Control::Switch(Command::Pause, selected).into(),
        "i" => Control::Switch(Command::Isolate, selected).into(),
        "t" => Control::Switch(Command::TimeOut, selected).into(),
        "n" => stage::Message::NextMessage.into(),
        "N" => stage::Message::NextLink.into(),
        "x" => toggle(ViewId::Cut),
        "w" => show(ViewId::Write),
        "/" => show(ViewId::Console),
        "?" => toggle(ViewId::Help),
        _ => match key.parse::<u64>() {
            Ok(id @ 1..=9) => Navigation::Select(CommandTarget::Member(NodeId(id)), false).into(),
            _ => toggle(tool_keys().find(|(own, ..)| *own == key)?.2),
        },
    })
}

/// The keys that open and close tools, with what the help says of them.
fn tool_keys() -> impl Iterator<Item = (&'static str, Key, ViewId)> {
    let all = ViewId::ALL.iter();
    all.filter_map(|view| view.row().key.map(|(key, help)| (key, help, *view)))
}

/// The shortcuts that do something, for the help. `can_act`: whether a person can do anything to the members.
pub(super) fn help(can_act: bool) -> Vec<Keys> {
    let fixed = |keys: &[Fixed]| -> Vec<Keys> {
        let keys = keys.iter();
        keys.map(|(keys, help)| (keys.to_vec(), *help)).collect()
    };
    let mut all = fixed(&KEYS);
    if can_act {
        all.extend(fixed(&KEYS_OF_RUNS));
        all.extend(tool_keys().map(|(key, help, _)| (vec![key], help)));
    }
    all.push((vec!["?", "esc"], key!("key.help")));
    all
}

fn toggle(view: ViewId) -> Message {
    Navigation::Toggle(view).into()
}

fn show(view: ViewId) -> Message {
    Navigation::Open(view).into()
}

/// Keys that are always the same, with what they do.
type Fixed = (&'static [&'static str], Key);

/// The keys for everything that has a time axis.
const KEYS: [Fixed; 7] = [
    (&["space"], key!("key.play")),
    (&["←", "→"], key!("key.step")),
    (
        &["home", "end", "page up", "page down"],
        key!("time.key.far"),
    ),
    (&["+", "-"], key!("time.key.zoom")),
    (&["[", "]"], key!("key.speed")),
    (&["s"], key!("sequence.key")),
    (&["1", "…", "9"], key!("key.select")),
];

/// The keys for runs.
const KEYS_OF_RUNS: [Fixed; 16] = [
    (&["shift ←", "shift →"], key!("time.key.commit")),
    (&["D", "d"], key!("time.key.message")),
    (&["E", "e"], key!("time.key.election")),
    (&[",", "."], key!("time.key.chosen")),
    (&["M", "m"], key!("time.key.request")),
    (&["ctrl Z", "ctrl Y"], key!("time.key.undo")),
    (&["y"], key!("why.key")),
    (&["b"], key!("know.key")),
    (&["n", "N"], key!("key.next")),
    (&["c"], key!("key.crash")),
    (&["p"], key!("key.pause")),
    (&["i"], key!("key.isolate")),
    (&["t"], key!("key.time-out")),
    (&["x"], key!("key.cut")),
    (&["w"], key!("key.write")),
    (&["/"], key!("console.key")),
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::words::tr;

    #[test]
    fn the_key_of_a_tool_does_nothing_else() {
        for (key, _, view) in tool_keys() {
            let does = message(key, Focus::Page, NodeId(1));
            let title = tr(view.row().title);
            assert_eq!(
                does,
                Some(toggle(view)),
                "src/ui/tools/mod.rs gives {title} the key {key}, which is taken"
            );
        }
    }

    #[test]
    fn fields_keep_their_keys() {
        for key in [" ", "c", "1", "ArrowRight", "?"] {
            assert_eq!(message(key, Focus::Field, NodeId(1)), None);
        }
        let escape = message("Escape", Focus::Field, NodeId(1));
        assert_eq!(escape, Some(layout::Message::Escape.into()));
    }

    #[test]
    fn a_focused_button_keeps_the_space_bar_only() {
        assert_eq!(message(" ", Focus::Button, NodeId(1)), None);
        let step = message("ArrowRight", Focus::Button, NodeId(1));
        assert_eq!(step, Some(Time::Step(StepFilter::Step, true).into()));
        assert_eq!(message("ArrowRight", Focus::Slider, NodeId(1)), None);
    }

    #[test]
    fn digits_select_and_letters_act_on_the_selected_member() {
        let select = message("3", Focus::Page, NodeId(1));
        assert_eq!(
            select,
            Some(Navigation::Select(CommandTarget::Member(NodeId(3)), false).into())
        );
        assert_eq!(message("0", Focus::Page, NodeId(1)), None);
        let crash = message("c", Focus::Page, NodeId(5));
        assert_eq!(
            crash,
            Some(Control::Switch(Command::Crash, NodeId(5)).into())
        );
    }
}
