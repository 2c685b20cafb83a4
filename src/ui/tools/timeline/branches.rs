//! The panel of the branches: switch, rename, compare, delete.

use super::message::Message;
use super::state::State;
use crate::timeline::BranchId;
use crate::ui::elements::{button, click, close_button, define, typed};
use crate::ui::pace::{Memo, memo};
use crate::ui::run::{Navigation, Run, ViewId, ask};
use crate::view::timeline::{self, BranchView};
use crate::words::{key, say, tell};
use yew::prelude::*;

pub fn branches(state: &State, run: &Run) -> Html {
    let (window, width) = (state.picture.window, state.picture.width);
    // Empty if there is only one.
    let branches = timeline::branches(&run.session, window, width);
    let (name, close) = (say!("time.branches"), Navigation::Toggle(ViewId::Branches));
    html! {
        <section class="panel branches" aria-label={name}>
            <div class="row between">
                <h2>{name}</h2>
                {close_button("close-branches", close)}
            </div>
            <p class="run-facts">
                <span data-testid="steps">{define(key!("word.step"), tell!("play.steps", n = run.side_frame.step))}</span>
                {" · "}
                <span data-testid="seed">{define(key!("word.seed"), tell!("play.seed", n = run.session.seed()))}</span>
            </p>
            if branches.is_empty() { <p class="dim">{say!("time.one-branch")}</p> }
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
        let (id, label) = (self.id, tell!("time.name-of", branch = self.name));
        let rename = ask().reform(move |event: Event| Message::Rename(id, typed(&event)));
        html! { <input type="text" value={self.name.clone()} maxlength="60" aria-label={label} onchange={rename} /> }
    }
}

fn row(branch: &BranchView, state: &State) -> Html {
    let id = branch.id;
    let about = tell!(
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
                <b>{say!("time.here")}</b>
            } else {
                <span class="row">
                    {button("btn", say!("time.go"), Message::Switch(id))}
                    <button type="button" class="btn" aria-expanded={compared.is_some().to_string()}
                        onclick={click(Message::Compare(id))}>{say!("time.compare")}</button>
                    {button("btn", say!("time.delete"), Message::AskDelete(Some(id)))}
                </span>
            }
            if state.deleting == Some(id) {
                <p class="row" role="alert">
                    {tell!("time.really", branch = branch.name)}
                    {button("btn", say!("time.delete-it"), Message::Delete(id))}
                    {button("btn", say!("time.keep-it"), Message::AskDelete(None))}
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
