//! Buttons in prerendered HTML. Each has a name in its `data-press` attribute, which the app turns into a message.

use crate::ui::layout;
use crate::ui::player::{Control, Navigation, ViewId};
use crate::ui::tools::{Message, client, experiments, lesson, playground, work_file};
use quorum_script::BlockView;
use quorum_view::playground::{CLIENT_IDS, ClientCommand};
use quorum_words::Language;

/// Returns the message for a prerendered button, given its `data-press` attribute (`name` or `name:argument`). Used for
/// the home page's top bar, and for clicks made before the Wasm module had loaded.
pub(crate) fn button_message(name: &str) -> Option<Message> {
    use playground::Message::*;
    let (name, argument) = name.split_once(':').unwrap_or((name, ""));
    let client = CLIENT_IDS[usize::from(name.ends_with("-b"))];
    let press = |control| Navigation::Press(control).into();
    Some(match name {
        "write-a" | "write-b" => press(Control::Send(client, ClientCommand::Write)),
        "read-a" | "read-b" => press(Control::Send(client, ClientCommand::Read)),
        "menu-a" | "menu-b" => client::Message::ToggleMenu(client).into(),
        "step-back" => press(Control::Step(false)),
        "step-forward" => press(Control::Step(true)),
        "experiments" => experiments::Message::ToggleList.into(),
        "crash" => CrashOrRestart.into(),
        "network" => press(Control::PartitionOrHeal),
        "play" => press(Control::PlayOrPause),
        "fewer" => GrowOrShrinkCluster(false).into(),
        "more" => GrowOrShrinkCluster(true).into(),
        "share" => Navigation::ToggleView(ViewId::Share).into(),
        "view" => Navigation::SwitchView(BlockView::from_name(argument)?).into(),
        "quorum-table" => ToggleQuorumTable.into(),
        "workbench" => Navigation::OpenView(ViewId::Stage).into(),
        "next" => lesson::Message::Next.into(),
        "back" => lesson::Message::Back.into(),
        "answer" => lesson::Message::Answer(argument.parse().ok()?).into(),
        "step" => lesson::Message::GoToStep(argument.parse().ok()?).into(),
        "show-lesson" => layout::Message::SetLessonOnly(argument.parse().ok()?).into(),
        "speak" => layout::Message::SetLanguage(Language::from_tag(argument)?).into(),
        "export-work" => work_file::Message::Export.into(),
        "theme" => layout::Message::ToggleTheme.into(),
        _ => return None,
    })
}
