//! The branches panel: switches, renames, compares and deletes the branches of a simulation run.

use crate::ui::components::{button, close_button, glossary_term_button, input_value, on_click};
use crate::ui::player::{Navigation, Permission, Player, Tool, ViewId, dispatcher};
use crate::ui::scheduler::{Memo, memo};
use quorum_timeline::{BranchError, BranchId};
use quorum_view::ToLocalizedString;
use quorum_view::timeline::{self, BranchView};
use quorum_words::{key, tr};
use yew::prelude::*;

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Message {
    Switch(BranchId),
    Rename(BranchId, String),
    /// Shows the confirmation prompt for deleting a branch. `None` dismisses the prompt.
    SetPendingDelete(Option<BranchId>),
    Delete(BranchId),
    /// Compares the current branch with the given branch, or closes that comparison if it is open.
    ToggleCompare(BranchId),
}

#[derive(Default)]
pub(crate) struct State {
    /// The branch that was current at the last refresh. The other fields are cleared when it changes.
    current: Option<BranchId>,
    /// The branch that the user is being asked to confirm deleting.
    pending_delete: Option<BranchId>,
    /// The branch that the current branch was compared with, and the lines of text that describe the differences.
    comparison: Option<(BranchId, Vec<String>)>,
}

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, player: &mut Player) {
        if !player.permits(Permission::ControlPlayback) {
            return;
        }
        match message {
            Message::Switch(id) => player.switch_branch(id),
            Message::Rename(id, name) => {
                set_or_clear_error(player.session.rename_branch(id, &name), player)
            }
            Message::SetPendingDelete(id) => self.pending_delete = id,
            Message::Delete(id) => {
                self.pending_delete = None;
                set_or_clear_error(player.session.delete_branch(id), player);
            }
            Message::ToggleCompare(id) => self.toggle_comparison(id, player),
        }
    }

    fn refresh(&mut self, player: &Player) {
        let current = Some(player.session.current_branch());
        if self.current != current {
            *self = State {
                current,
                ..State::default()
            };
        }
    }

    fn reset(&mut self) {
        *self = State::default();
    }

    fn language_changed(&mut self) {
        self.comparison = None;
    }
}

impl State {
    fn toggle_comparison(&mut self, other: BranchId, player: &Player) {
        let before = self.comparison.take();
        if before.is_some_and(|(id, _)| id == other) {
            return;
        }
        let (session, at) = (&player.session, player.session.now());
        let current = session.current_branch();
        let Ok(comparison) = session.compare_branches(current, other, at) else {
            return;
        };
        let (current_name, other_name) = (player.branch_name(current), player.branch_name(other));
        let names = &player.frame().names;
        let lines = names.describe_branch_comparison(&comparison, &current_name, &other_name, at);
        self.comparison = Some((other, lines));
    }
}

/// Shows the error of a failed branch operation in the panel, or clears the previous error on success.
fn set_or_clear_error(result: Result<(), BranchError>, player: &mut Player) {
    player.error = result.err().map(|e| (ViewId::Branches, e.localize()));
}

pub(crate) fn view(state: &State, player: &Player) -> Html {
    // Empty if the run has only one branch. The width is a dummy, since the list doesn't use pixel positions.
    let branches = timeline::branches(&player.session, player.scene().full_window(), 1);
    let (name, close) = (
        tr!("time.branches"),
        Navigation::ToggleView(ViewId::Branches),
    );
    html! {
        <section class="panel branches" aria-label={name}>
            <div class="row between">
                <h2>{name}</h2>
                {close_button("close-branches", close)}
            </div>
            <p class="run-facts">
                <span data-testid="steps">{glossary_term_button(key!("word.step"), tr!("play.steps", n = player.side_panel_frame().event_count))}</span>
                {" · "}
                <span data-testid="seed">{glossary_term_button(key!("word.seed"), tr!("play.seed", n = player.session.seed()))}</span>
            </p>
            if branches.is_empty() { <p class="dim">{tr!("time.one-branch")}</p> }
            <ul>{for branches.iter().map(|branch| view_row(branch, state))}</ul>
            <p class="error" role="alert">{player.error_for_view(ViewId::Branches)}</p>
        </section>
    }
}

/// Props of the text field for renaming a branch. The field is memoized, because re-rendering would discard typed text.
#[derive(PartialEq)]
struct NameInputProps {
    id: BranchId,
    name: String,
}

impl Memo for NameInputProps {
    fn view(&self) -> Html {
        let (id, label) = (self.id, tr!("time.name-of", branch = self.name));
        let rename =
            dispatcher().reform(move |event: Event| Message::Rename(id, input_value(&event)));
        html! { <input type="text" value={self.name.clone()} maxlength="60" aria-label={label} onchange={rename} /> }
    }
}

fn view_row(branch: &BranchView, state: &State) -> Html {
    let id = branch.id;
    let (fork, end, actions) = (&branch.fork, &branch.end, branch.actions);
    let summary = tr!("time.about", from = fork, to = end, actions = actions);
    let compared = state.comparison.as_ref().filter(|(other, _)| *other == id);
    html! {
        <li key={u64::from(id.0)} data-branch={id.0.to_string()} data-current={branch.current.to_string()}>
            {memo(NameInputProps { id, name: branch.name.clone() })}
            <span class="faint">{summary}</span>
            if branch.current {
                <b>{tr!("time.here")}</b>
            } else {
                <span class="row">
                    {button("btn", tr!("time.go"), Message::Switch(id))}
                    <button type="button" class="btn" aria-expanded={compared.is_some().to_string()}
                        onclick={on_click(Message::ToggleCompare(id))}>{tr!("time.compare")}</button>
                    {button("btn", tr!("time.delete"), Message::SetPendingDelete(Some(id)))}
                </span>
            }
            if state.pending_delete == Some(id) {
                <p class="row" role="alert">
                    {tr!("time.really", branch = branch.name)}
                    {button("btn", tr!("time.delete-it"), Message::Delete(id))}
                    {button("btn", tr!("time.keep-it"), Message::SetPendingDelete(None))}
                </p>
            }
            if let Some((_, lines)) = compared {
                <div class="compared" role="status" data-testid="compared">
                    {for lines.iter().map(|line| html! { <p>{line.clone()}</p> })}
                </div>
            }
        </li>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::{Action, WorldOptions};
    use quorum_raft::NodeId;
    use quorum_timeline::{Position, Session};

    #[test]
    fn branches_are_renamed_compared_and_deleted() {
        let mut player = Player::new(Session::new(WorldOptions::with_members(5), 7).unwrap());
        player.session.advance(4_000_000);
        let (main, end) = (player.session.current_branch(), player.session.end());
        player.seek_position(Position::START);
        assert!(player.try_action(Action::Crash { member: NodeId(1) }, ViewId::Stage));
        let (other, mut state) = (player.session.current_branch(), State::default());
        let mut send = |message, player: &mut Player| {
            state.refresh(player);
            state.update(message, player);
            state.refresh(player);
            state.comparison.clone()
        };
        let error = |player: &Player| player.error_for_view(ViewId::Branches).unwrap_or_default();

        let rename = |name: &str| Message::Rename(other, name.to_owned());
        send(rename("without infra1"), &mut player);
        assert_eq!(player.branch_name(other), "without infra1");
        send(rename("main"), &mut player);
        assert!(error(&player).contains("main"), "the name is taken");

        let (_, lines) = send(Message::ToggleCompare(main), &mut player).unwrap();
        let mentions_member = lines.iter().any(|line| line.contains("infra1"));
        assert!(mentions_member, "{lines:?}");
        assert_eq!(send(Message::ToggleCompare(main), &mut player), None);

        assert!(send(Message::ToggleCompare(main), &mut player).is_some());
        assert_eq!(send(Message::Switch(main), &mut player), None);
        assert_eq!(player.session.end(), end);
        assert_eq!(error(&player), "", "switching clears the error");
        send(Message::SetPendingDelete(Some(other)), &mut player);
        assert_eq!(player.session.branches().count(), 2, "not confirmed yet");
        send(Message::Delete(other), &mut player);
        assert_eq!(player.session.branches().count(), 1);
        send(Message::Delete(main), &mut player);
        let why = error(&player);
        assert!(why.contains("switch"), "deleted the current branch: {why}");
    }
}
