//! The panel of the branches: switch, rename, compare, delete.

use crate::timeline::{BranchError, BranchId};
use crate::ui::components::{button, close_button, input_value, on_click, term_button};
use crate::ui::player::{Navigation, Permission, Player, Tool, ViewId, dispatcher};
use crate::ui::scheduler::{Memo, memo};
use crate::view::Wording;
use crate::view::timeline::{self, BranchView};
use crate::words::{key, tr};
use yew::prelude::*;

#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub enum Message {
    Switch(BranchId),
    Rename(BranchId, String),
    /// Ask whether to delete a branch, or stop asking.
    ConfirmDelete(Option<BranchId>),
    Delete(BranchId),
    /// Compare the current branch with this one, or stop comparing.
    ToggleCompare(BranchId),
}

#[derive(Default)]
pub struct State {
    /// The branch that was current at the last refresh. The other fields refer to it.
    current: Option<BranchId>,
    /// The branch whose deletion has to be confirmed.
    pending_delete: Option<BranchId>,
    /// The branch that the current one was compared with, and the result.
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
                show_result(player.session.rename_branch(id, &name), player)
            }
            Message::ConfirmDelete(id) => self.pending_delete = id,
            Message::Delete(id) => {
                self.pending_delete = None;
                show_result(player.session.delete_branch(id), player);
            }
            Message::ToggleCompare(id) => self.compare(id, player),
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
    fn compare(&mut self, other: BranchId, player: &Player) {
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
        let names = &player.frame.names;
        self.comparison = Some((
            other,
            names.describe_comparison(&comparison, &current_name, &other_name, at),
        ));
    }
}

/// Shows in the panel why a change was refused, or clears the previous reason.
fn show_result(result: Result<(), BranchError>, player: &mut Player) {
    player.error = result
        .err()
        .map(|error| (ViewId::Branches, error.wording()));
}

pub fn view(state: &State, player: &Player) -> Html {
    // Empty if there is only one. The list doesn't use the positions on the timeline.
    let branches = timeline::branches(&player.session, player.scene().whole(), 1);
    let (name, close) = (tr!("time.branches"), Navigation::Toggle(ViewId::Branches));
    html! {
        <section class="panel branches" aria-label={name}>
            <div class="row between">
                <h2>{name}</h2>
                {close_button("close-branches", close)}
            </div>
            <p class="run-facts">
                <span data-testid="steps">{term_button(key!("word.step"), tr!("play.steps", n = player.panel_frame.step))}</span>
                {" · "}
                <span data-testid="seed">{term_button(key!("word.seed"), tr!("play.seed", n = player.session.seed()))}</span>
            </p>
            if branches.is_empty() { <p class="dim">{tr!("time.one-branch")}</p> }
            <ul>{for branches.iter().map(|branch| render_row(branch, state))}</ul>
            <p class="error" role="alert">{player.error_for(ViewId::Branches)}</p>
        </section>
    }
}

/// The field with the name of a branch. It is drawn again only when the branch has another name: the browser would
/// forget what is being typed.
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

fn render_row(branch: &BranchView, state: &State) -> Html {
    let id = branch.id;
    let summary = tr!(
        "time.about",
        from = branch.fork,
        to = branch.end,
        actions = branch.actions
    );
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
                    {button("btn", tr!("time.delete"), Message::ConfirmDelete(Some(id)))}
                </span>
            }
            if state.pending_delete == Some(id) {
                <p class="row" role="alert">
                    {tr!("time.really", branch = branch.name)}
                    {button("btn", tr!("time.delete-it"), Message::Delete(id))}
                    {button("btn", tr!("time.keep-it"), Message::ConfirmDelete(None))}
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
    use crate::cluster::{Action, WorldOptions};
    use crate::raft::NodeId;
    use crate::timeline::{Position, Session};

    #[test]
    fn branches_are_renamed_compared_and_deleted() {
        let mut player = Player::new(Session::new(WorldOptions::with_members(5), 7).unwrap());
        player.session.advance(4_000_000);
        let (main, end) = (player.session.current_branch(), player.session.end());
        player.seek(Position::START);
        assert!(player.try_action(Action::Crash { member: NodeId(1) }, ViewId::Stage));
        let (other, mut state) = (player.session.current_branch(), State::default());
        let mut send = |message, player: &mut Player| {
            state.refresh(player);
            state.update(message, player);
            state.refresh(player);
            state.comparison.clone()
        };
        let error = |player: &Player| player.error_for(ViewId::Branches).unwrap_or_default();

        send(
            Message::Rename(other, "without infra1".to_owned()),
            &mut player,
        );
        assert_eq!(player.branch_name(other), "without infra1");
        send(Message::Rename(other, "main".to_owned()), &mut player);
        assert!(error(&player).contains("main"), "the name is taken");

        let (_, lines) = send(Message::ToggleCompare(main), &mut player).unwrap();
        assert!(
            lines.iter().any(|line| line.contains("infra1")),
            "{lines:?}"
        );
        assert_eq!(send(Message::ToggleCompare(main), &mut player), None);

        assert!(send(Message::ToggleCompare(main), &mut player).is_some());
        assert_eq!(send(Message::Switch(main), &mut player), None);
        assert_eq!(player.session.end(), end);
        assert_eq!(error(&player), "", "that was about something else");
        send(Message::ConfirmDelete(Some(other)), &mut player);
        assert_eq!(player.session.branches().count(), 2, "asked first");
        send(Message::Delete(other), &mut player);
        assert_eq!(player.session.branches().count(), 1);
        send(Message::Delete(main), &mut player);
        let why = error(&player);
        assert!(why.contains("switch"), "not the current branch: {why}");
    }
}
