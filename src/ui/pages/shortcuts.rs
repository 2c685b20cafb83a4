//! Keyboard shortcuts.

use crate::ui::layout;
use crate::ui::player::{Control, Navigation, PlayerMessage, ViewId};
use crate::ui::tools::help::Shortcut;
use crate::ui::tools::{Message, stage, timeline};
use quorum_raft::NodeId;
use quorum_timeline::StepFilter;
use quorum_view::commands::{Command, CommandTarget};
use quorum_words::{Key, key};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement, KeyboardEvent};
use yew::TargetCast;

/// The kind of element that has the keyboard focus, which determines the keys that shortcuts must leave alone.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum FocusKind {
    /// No element that handles keys itself.
    Page,
    /// A button or checkbox, which uses the space bar.
    Button,
    /// A slider, which uses the arrow, Home, End and Page keys.
    Slider,
    /// A text field or `<select>`, which uses every key but Escape.
    TextField,
    /// Any element inside a modal dialog, which disables all shortcuts.
    Dialog,
}

impl FocusKind {
    /// Classifies the target of a key event.
    pub(crate) fn from_event(event: &KeyboardEvent) -> FocusKind {
        let Some(element) = event.target_dyn_into::<HtmlElement>() else {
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

/// Returns a key's name with its modifiers, such as `shift+ArrowLeft` or `ctrl+z`.
pub(crate) fn key_combo(key: &str, shift: bool, ctrl: bool) -> String {
    // For a letter, the case already shows whether Shift is held.
    let shift = if shift && key.len() > 1 { "shift+" } else { "" };
    let ctrl = if ctrl { "ctrl+" } else { "" };
    format!("{ctrl}{shift}{key}")
}

/// Returns the message for the shortcut `key`, in [`key_combo`] format. Returns `None` if the key is unbound or the
/// focused element uses it.
pub(crate) fn shortcut_message(key: &str, focus: FocusKind, selected: NodeId) -> Option<Message> {
    // The browser handles Escape in dialogs itself.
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
        " " => Navigation::Press(Control::PlayOrPause).into(),
        "ArrowRight" => timeline::Message::Step(StepFilter::Step, true).into(),
        "ArrowLeft" => timeline::Message::Step(StepFilter::Step, false).into(),
        "shift+ArrowRight" => timeline::Message::Step(StepFilter::Commit, true).into(),
        "shift+ArrowLeft" => timeline::Message::Step(StepFilter::Commit, false).into(),
        "d" => timeline::Message::Step(StepFilter::Message, true).into(),
        "D" => timeline::Message::Step(StepFilter::Message, false).into(),
        "e" => timeline::Message::Step(StepFilter::Election, true).into(),
        "E" => timeline::Message::Step(StepFilter::Election, false).into(),
        "m" => timeline::Message::SelectAdjacentRequest(true).into(),
        "M" => timeline::Message::SelectAdjacentRequest(false).into(),
        "." => timeline::Message::StepWithCurrentFilter(true).into(),
        "," => timeline::Message::StepWithCurrentFilter(false).into(),
        "PageDown" => timeline::Message::SeekByTenthOfWindow(true).into(),
        "PageUp" => timeline::Message::SeekByTenthOfWindow(false).into(),
        "Home" => timeline::Message::SeekToStart.into(),
        "End" => timeline::Message::SeekToEnd.into(),
        "+" => timeline::Message::ZoomBySteps(2).into(),
        "-" => timeline::Message::ZoomBySteps(-2).into(),
        "ctrl+z" => timeline::Message::Undo.into(),
        "ctrl+Z" | "ctrl+y" => timeline::Message::Redo.into(),
        "b" => Navigation::ToggleMemberView.into(),
        "y" => Navigation::ExplainStatusLine.into(),
        "s" => toggle_view_message(ViewId::Sequence),
        "[" => timeline::Message::Slower.into(),
        "]" => timeline::Message::Faster.into(),
        "c" => PlayerMessage::ToggleFault(Command::Crash, selected).into(),
        "p" => PlayerMessage::ToggleFault(Command::Pause, selected).into(),
        "i" => PlayerMessage::ToggleFault(Command::Isolate, selected).into(),
        "t" => PlayerMessage::ToggleFault(Command::TimeOut, selected).into(),
        "n" => stage::Message::SelectNextInFlight.into(),
        "N" => stage::Message::SelectNextLink.into(),
        "x" => Navigation::ChooseSides.into(),
        "w" => open_view_message(ViewId::Write),
        "/" => open_view_message(ViewId::Console),
        "?" => toggle_view_message(ViewId::Help),
        _ => match key.parse::<u64>() {
            Ok(id @ 1..=9) => Navigation::Select(CommandTarget::Member(NodeId(id)), false).into(),
            _ => toggle_view_message(tool_shortcuts().find(|(combo, ..)| *combo == key)?.2),
        },
    })
}

/// Returns `(keyboard key, translation key of the help text, panel)` for each shortcut that toggles a UI panel.
fn tool_shortcuts() -> impl Iterator<Item = (&'static str, Key, ViewId)> {
    let all = ViewId::ALL.iter();
    all.filter_map(|view| view.info().shortcut.map(|(key, help)| (key, help, *view)))
}

/// Returns the shortcuts to list in the help panel. If `can_act` is `false`, omits the shortcuts that work only in a
/// simulation, and not in a replay of real etcd logs.
pub(super) fn help_entries(can_act: bool) -> Vec<Shortcut> {
    let to_entries = |keys: &[HelpRow]| -> Vec<Shortcut> {
        let keys = keys.iter();
        keys.map(|(keys, help)| (keys.to_vec(), *help)).collect()
    };
    let mut all = to_entries(&COMMON_HELP_ROWS);
    if can_act {
        all.extend(to_entries(&SIMULATION_HELP_ROWS));
        all.extend(tool_shortcuts().map(|(key, help, _)| (vec![key], help)));
    }
    all.push((vec!["?", "esc"], key!("key.help")));
    all
}

fn toggle_view_message(view: ViewId) -> Message {
    Navigation::ToggleView(view).into()
}

fn open_view_message(view: ViewId) -> Message {
    Navigation::OpenView(view).into()
}

/// A row in the list of keyboard shortcuts: the names of the keys, and the translation key of their description.
type HelpRow = (&'static [&'static str], Key);

/// The shortcuts that work both in a simulation and in a replay of real etcd logs.
const COMMON_HELP_ROWS: [HelpRow; 7] = [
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

/// The shortcuts that work in a simulation, but not in a replay of real etcd logs.
const SIMULATION_HELP_ROWS: [HelpRow; 16] = [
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
    use quorum_words::tr;

    /// Returns the message for `key` while member 1 is selected.
    fn press(key: &str, focus: FocusKind) -> Option<Message> {
        shortcut_message(key, focus, NodeId(1))
    }

    #[test]
    fn tool_shortcuts_do_not_clash_with_other_shortcuts() {
        for (key, _, view) in tool_shortcuts() {
            let title = tr(view.info().title);
            assert_eq!(
                press(key, FocusKind::Page),
                Some(toggle_view_message(view)),
                "src/ui/tools/mod.rs gives {title} the key {key}, which is taken"
            );
        }
    }

    #[test]
    fn focused_field_disables_all_shortcuts_except_escape() {
        for key in [" ", "c", "1", "ArrowRight", "?"] {
            assert_eq!(press(key, FocusKind::TextField), None);
        }
        let escape = press("Escape", FocusKind::TextField);
        assert_eq!(escape, Some(layout::Message::Escape.into()));
    }

    #[test]
    fn focused_button_consumes_only_the_space_key() {
        assert_eq!(press(" ", FocusKind::Button), None);
        let step = timeline::Message::Step(StepFilter::Step, true);
        assert_eq!(press("ArrowRight", FocusKind::Button), Some(step.into()));
        assert_eq!(press("ArrowRight", FocusKind::Slider), None);
    }

    #[test]
    fn digits_select_and_letters_act_on_the_selected_member() {
        let select = Navigation::Select(CommandTarget::Member(NodeId(3)), false);
        assert_eq!(press("3", FocusKind::Page), Some(select.into()));
        assert_eq!(press("0", FocusKind::Page), None);
        let crash = shortcut_message("c", FocusKind::Page, NodeId(5));
        let expected = PlayerMessage::ToggleFault(Command::Crash, NodeId(5));
        assert_eq!(crash, Some(expected.into()));
    }
}
