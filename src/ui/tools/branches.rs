//! The panel of the branches: switch, rename, compare, delete.

use crate::timeline::{BranchError, BranchId};
use crate::ui::elements::{button, click, close_button, define, typed};
use crate::ui::pace::{Memo, memo};
use crate::ui::run::{Navigation, Permission, Run, Tool, ViewId, ask};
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
    AskDelete(Option<BranchId>),
    Delete(BranchId),
    /// Compare the current branch with this one, or stop comparing.
    Compare(BranchId),
}

#[derive(Default)]
pub struct State {
    /// The branch that was current at the last refresh. The other fields refer to it.
    current: Option<BranchId>,
    /// The branch whose deletion has to be confirmed.
    deleting: Option<BranchId>,
    /// The branch that the current one was compared with, and the result.
    compared: Option<(BranchId, Vec<String>)>,
}

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, run: &mut Run) {
        if !run.permits(Permission::Time) {
            return;
        }
        match message {
            Message::Switch(id) => run.switch_branch(id),
            Message::Rename(id, name) => report(run.session.rename_branch(id, &name), run),
            Message::AskDelete(id) => self.deleting = id,
            Message::Delete(id) => {
                self.deleting = None;
                report(run.session.delete_branch(id), run);
            }
            Message::Compare(id) => self.compare(id, run),
        }
    }

    fn refresh(&mut self, run: &Run) {
        let current = Some(run.session.current_branch());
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

    fn forget_words(&mut self) {
        self.compared = None;
    }
}

impl State {
    fn compare(&mut self, other: BranchId, run: &Run) {
        let before = self.compared.take();
        if before.is_some_and(|(id, _)| id == other) {
            return;
        }
        let (session, at) = (&run.session, run.session.now());
        let current = session.current_branch();
        let Ok(comparison) = session.compare_branches(current, other, at) else {
            return;
        };
        let (here, there) = (run.branch_name(current), run.branch_name(other));
        let names = &run.frame.names;
        self.compared = Some((
            other,
            names.describe_comparison(&comparison, &here, &there, at),
        ));
    }
}

/// Shows in the panel why a change was refused, or clears the previous reason.
fn report(result: Result<(), BranchError>, run: &mut Run) {
    run.notice = result
        .err()
        .map(|error| (ViewId::Branches, error.wording()));
}

pub fn view(state: &State, run: &Run) -> Html {
    // Empty if there is only one. The list doesn't use the positions on the timeline.
    let branches = timeline::branches(&run.session, run.scene().whole(), 1);
    let (name, close) = (tr!("time.branches"), Navigation::Toggle(ViewId::Branches));
    html! {
        <section class="panel branches" aria-label={name}>
            <div class="row between">
                <h2>{name}</h2>
                {close_button("close-branches", close)}
            </div>
            <p class="run-facts">
                <span data-testid="steps">{define(key!("word.step"), tr!("play.steps", n = run.side_frame.step))}</span>
                {" · "}
                <span data-testid="seed">{define(key!("word.seed"), tr!("play.seed", n = run.session.seed()))}</span>
            </p>
            if branches.is_empty() { <p class="dim">{tr!("time.one-branch")}</p> }
            <ul>{for branches.iter().map(|branch| row(branch, state))}</ul>
            <p class="error" role="alert">{run.notice_at(ViewId::Branches)}</p>
        </section>
    }
}

/// The field with the name of a branch. It is drawn again only when the branch has another name: the browser would
/// forget what is being typed.
#[derive(PartialEq)]
struct Name {
    id: BranchId,
    name: String,
}

impl Memo for Name {
    fn view(&self) -> Html {
        let (id, label) = (self.id, tr!("time.name-of", branch = self.name));
        let rename = ask().reform(move |event: Event| Message::Rename(id, typed(&event)));
        html! { <input type="text" value={self.name.clone()} maxlength="60" aria-label={label} onchange={rename} /> }
    }
}

fn row(branch: &BranchView, state: &State) -> Html {
    let id = branch.id;
    let about = tr!(
        "time.about",
        from = branch.fork,
        to = branch.end,
        actions = branch.actions
    );
    let compared = state.compared.as_ref().filter(|(other, _)| *other == id);
    html! {
        <li key={u64::from(id.0)} data-branch={id.0.to_string()} data-current={branch.current.to_string()}>
            {memo(Name { id, name: branch.name.clone() })}
            <span class="faint">{about}</span>
            if branch.current {
                <b>{tr!("time.here")}</b>
            } else {
                <span class="row">
                    {button("btn", tr!("time.go"), Message::Switch(id))}
                    <button type="button" class="btn" aria-expanded={compared.is_some().to_string()}
                        onclick={click(Message::Compare(id))}>{tr!("time.compare")}</button>
                    {button("btn", tr!("time.delete"), Message::AskDelete(Some(id)))}
                </span>
            }
            if state.deleting == Some(id) {
                <p class="row" role="alert">
                    {tr!("time.really", branch = branch.name)}
                    {button("btn", tr!("time.delete-it"), Message::Delete(id))}
                    {button("btn", tr!("time.keep-it"), Message::AskDelete(None))}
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
        let mut run = Run::new(Session::new(WorldOptions::with_members(5), 7).unwrap());
        run.session.advance(4_000_000);
        let (main, end) = (run.session.current_branch(), run.session.end());
        run.go(Position::START);
        assert!(run.try_action(Action::Crash { member: NodeId(1) }, ViewId::Stage));
        let (other, mut state) = (run.session.current_branch(), State::default());
        let mut send = |message, run: &mut Run| {
            state.refresh(run);
            state.update(message, run);
            state.refresh(run);
            state.compared.clone()
        };
        let refused = |run: &Run| run.notice_at(ViewId::Branches).unwrap_or_default();

        send(
            Message::Rename(other, "without infra1".to_owned()),
            &mut run,
        );
        assert_eq!(run.branch_name(other), "without infra1");
        send(Message::Rename(other, "main".to_owned()), &mut run);
        assert!(refused(&run).contains("main"), "the name is taken");

        let (_, lines) = send(Message::Compare(main), &mut run).unwrap();
        assert!(
            lines.iter().any(|line| line.contains("infra1")),
            "{lines:?}"
        );
        assert_eq!(send(Message::Compare(main), &mut run), None);

        assert!(send(Message::Compare(main), &mut run).is_some());
        assert_eq!(send(Message::Switch(main), &mut run), None);
        assert_eq!(run.session.end(), end);
        assert_eq!(refused(&run), "", "that was about something else");
        send(Message::AskDelete(Some(other)), &mut run);
        assert_eq!(run.session.branches().count(), 2, "asked first");
        send(Message::Delete(other), &mut run);
        assert_eq!(run.session.branches().count(), 1);
        send(Message::Delete(main), &mut run);
        let why = refused(&run);
        assert!(why.contains("switch"), "not the current branch: {why}");
    }
}
