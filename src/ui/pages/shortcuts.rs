//! Keyboard shortcuts.

use crate::raft::NodeId;
use crate::timeline::StepFilter;
use crate::ui::layout;
use crate::ui::player::{Navigation, PlayerMessage, ViewId};
use crate::ui::tools::help::Shortcut;
use crate::ui::tools::timeline::Message as Time;
use crate::ui::tools::{Message, stage};
use crate::view::commands::{Command, CommandTarget};
use crate::words::{Key, key};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement, KeyboardEvent};

/// The kind of element that has the focus, which may need some keys itself.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FocusKind {
    /// Nothing that needs keys.
    Page,
    /// A button or a check box: it is operated with the space bar.
    Button,
    /// A slider: it is operated with the arrows.
    Slider,
    /// A field or a list: it takes every key.
    TextField,
    /// A dialog that covers the page.
    Dialog,
}

impl FocusKind {
    /// The kind of element that gets a key.
    pub fn from_event(event: &KeyboardEvent) -> FocusKind {
        let element = event
            .target()
            .and_then(|target| target.dyn_into::<HtmlElement>().ok());
        let Some(element) = element else {
            return FocusKind::Page;
        };
        if element.closest("dialog").ok().flatten().is_some() {
            return FocusKind::Dialog;
        }
        match &element.tag_name()[..] {
            "BUTTON" => FocusKind::Button,
            "SELECT" | "TEXTAREA" => FocusKind::TextField,
            "INPUT" => match &element.unchecked_into::<HtmlInputElement>().type_()[..] {
                "range" => FocusKind::Slider,
                "checkbox" => FocusKind::Button,
                _ => FocusKind::TextField,
            },
            _ => FocusKind::Page,
        }
    }
}

/// The name of a key with its modifiers: `shift+ArrowLeft`, `ctrl+z`.
pub fn key_combo(key: &str, shift: bool, ctrl: bool) -> String {
    // Letters show by their case whether Shift is held.
    let shift = if shift && key.len() > 1 { "shift+" } else { "" };
    let ctrl = if ctrl { "ctrl+" } else { "" };
    format!("{ctrl}{shift}{key}")
}

/// The message of a shortcut, which is given by the [`key_combo`] of its key. `None` if the focused element needs the key.
pub fn shortcut_message(key: &str, focus: FocusKind, selected: NodeId) -> Option<Message> {
    // The browser itself tells a dialog when it has to close.
    if key == "Escape" && focus != FocusKind::Dialog {
        return Some(layout::Message::Escape.into());
    }
    let is_reserved = match focus {
        FocusKind::Page => false,
        FocusKind::Button => key == " ",
        FocusKind::Slider => {
            key.contains("Arrow") || ["Home", "End", "PageUp", "PageDown"].contains(&key)
        }
        FocusKind::TextField | FocusKind::Dialog => true,
    };
    if is_reserved {
        return None;
    }
    Some(match key {
        " " => Time::TogglePlay.into(),
        "ArrowRight" => Time::Step(StepFilter::Step, true).into(),
        "ArrowLeft" => Time::Step(StepFilter::Step, false).into(),
        "shift+ArrowRight" => Time::Step(StepFilter::Commit, true).into(),
        "shift+ArrowLeft" => Time::Step(StepFilter::Commit, false).into(),
        "d" => Time::Step(StepFilter::Message, true).into(),
        "D" => Time::Step(StepFilter::Message, false).into(),
        "e" => Time::Step(StepFilter::Election, true).into(),
        "E" => Time::Step(StepFilter::Election, false).into(),
        "m" => Time::SelectAdjacentRequest(true).into(),
        "M" => Time::SelectAdjacentRequest(false).into(),
        "." => Time::StepWithCurrentFilter(true).into(),
        "," => Time::StepWithCurrentFilter(false).into(),
        "PageDown" => Time::SeekByPage(true).into(),
        "PageUp" => Time::SeekByPage(false).into(),
        "Home" => Time::SeekToStart.into(),
        "End" => Time::SeekToEnd.into(),
        "+" => Time::Zoom(2).into(),
        "-" => Time::Zoom(-2).into(),
        "ctrl+z" => Time::Undo.into(),
        "ctrl+Z" | "ctrl+y" => Time::Redo.into(),
        "b" => Navigation::ToggleMemberView.into(),
        "y" => Navigation::Explain(None).into(),
        "s" => toggle_view(ViewId::Sequence),
        "[" => Time::Slower.into(),
        "]" => Time::Faster.into(),
        "c" => PlayerMessage::ToggleFault(Command::Crash, selected).into(),
        "p" => PlayerMessage::ToggleFault(Command::Pause, selected).into(),
        "i" => PlayerMessage::ToggleFault(Command::Isolate, selected).into(),
        "t" => PlayerMessage::ToggleFault(Command::TimeOut, selected).into(),
        "n" => stage::Message::SelectNextMessage.into(),
        "N" => stage::Message::SelectNextLink.into(),
        "x" => toggle_view(ViewId::Cut),
        "w" => open_view(ViewId::Write),
        "/" => open_view(ViewId::Console),
        "?" => toggle_view(ViewId::Help),
        _ => match key.parse::<u64>() {
            Ok(id @ 1..=9) => Navigation::Select(CommandTarget::Member(NodeId(id)), false).into(),
            _ => toggle_view(tool_shortcuts().find(|(combo, ..)| *combo == key)?.2),
        },
    })
}

/// The keys that open and close tools, with what the help says of them.
fn tool_shortcuts() -> impl Iterator<Item = (&'static str, Key, ViewId)> {
    let all = ViewId::ALL.iter();
    all.filter_map(|view| view.info().shortcut.map(|(key, help)| (key, help, *view)))
}

/// The shortcuts that do something, for the help. `can_act`: whether a person can do anything to the members.
pub(super) fn help_entries(can_act: bool) -> Vec<Shortcut> {
    let to_entries = |keys: &[HelpRow]| -> Vec<Shortcut> {
        let keys = keys.iter();
        keys.map(|(keys, help)| (keys.to_vec(), *help)).collect()
    };
    let mut all = to_entries(&COMMON_SHORTCUTS);
    if can_act {
        all.extend(to_entries(&RUN_SHORTCUTS));
        all.extend(tool_shortcuts().map(|(key, help, _)| (vec![key], help)));
    }
    all.push((vec!["?", "esc"], key!("key.help")));
    all
}

fn toggle_view(view: ViewId) -> Message {
    Navigation::Toggle(view).into()
}

fn open_view(view: ViewId) -> Message {
    Navigation::Open(view).into()
}

/// Keys that are always the same, with what they do.
type HelpRow = (&'static [&'static str], Key);

/// The keys for everything that has a time axis.
const COMMON_SHORTCUTS: [HelpRow; 7] = [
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
const RUN_SHORTCUTS: [HelpRow; 16] = [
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
    fn tool_shortcuts_do_not_clash_with_other_shortcuts() {
        for (key, _, view) in tool_shortcuts() {
            let actual = shortcut_message(key, FocusKind::Page, NodeId(1));
            let title = tr(view.info().title);
            assert_eq!(
                actual,
                Some(toggle_view(view)),
                "src/ui/tools/mod.rs gives {title} the key {key}, which is taken"
            );
        }
    }

    #[test]
    fn focused_field_disables_all_shortcuts_except_escape() {
        for key in [" ", "c", "1", "ArrowRight", "?"] {
            assert_eq!(shortcut_message(key, FocusKind::TextField, NodeId(1)), None);
        }
        let escape = shortcut_message("Escape", FocusKind::TextField, NodeId(1));
        assert_eq!(escape, Some(layout::Message::Escape.into()));
    }

    #[test]
    fn focused_button_consumes_only_the_space_key() {
        assert_eq!(shortcut_message(" ", FocusKind::Button, NodeId(1)), None);
        let step = shortcut_message("ArrowRight", FocusKind::Button, NodeId(1));
        assert_eq!(step, Some(Time::Step(StepFilter::Step, true).into()));
        assert_eq!(
            shortcut_message("ArrowRight", FocusKind::Slider, NodeId(1)),
            None
        );
    }

    #[test]
    fn digits_select_and_letters_act_on_the_selected_member() {
        let select = shortcut_message("3", FocusKind::Page, NodeId(1));
        assert_eq!(
            select,
            Some(Navigation::Select(CommandTarget::Member(NodeId(3)), false).into())
        );
        assert_eq!(shortcut_message("0", FocusKind::Page, NodeId(1)), None);
        let crash = shortcut_message("c", FocusKind::Page, NodeId(5));
        assert_eq!(
            crash,
            Some(PlayerMessage::ToggleFault(Command::Crash, NodeId(5)).into())
        );
    }
}
