//! The inspector: what is selected, and pages about the run that stay whatever is selected.
//!
//! There is one module per page. What is selected has a page of its kind: `member`, `link`, `message`, `client` or
//! `network`. The others are questions and answers (`why`), the `keys` of the selected member, the `operations` of the
//! clients, and the `checks`. A page knows nothing of the others.
//!
//! Only the open page gets data, and none does while the inspector is hidden.

mod checks;
mod client;
mod faults;
mod form;
pub mod keys;
mod link;
pub mod member;
mod message;
mod network;
pub mod operations;
pub mod places;
mod recent;
mod tabs;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod trial;
pub mod why;

use crate::cluster::ClientId;
use crate::raft::NodeId;
use crate::ui::elements::{sheet_head, target_name};
use crate::ui::run::{Effect, Navigation, Priority, Run, Tool, ViewId, requests};
use crate::view::cluster_export;
use crate::view::commands::{self, Command, CommandTarget, Parameter};
use crate::view::inspector::checks::{ChecksView, checks};
use crate::words::tr;
use tabs::Tabs;
use yew::prelude::*;

/// What a person can ask of the inspector.
#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// The inspector has become visible or hidden.
    Seen(bool),
    /// Selects a client that has not sent anything yet.
    NewClient,
    /// Resets what this command changes to its value at the start of the run.
    Usual(Command),
    /// Changes a number that a command needs.
    Number(Parameter, String),
    /// Changes how long the next fault lasts.
    Lasts(String),
    /// Changes when the next fault happens.
    At(String),
    /// Chooses the ends of a link.
    Link(NodeId, NodeId),
    /// Shows the command that would start the member with real etcd, or hides it.
    Flags,
    /// Types the command that starts the member into the console.
    Start,
    /// For the answer to a question.
    Answer(why::Message),
    /// For the page of the keys.
    Keys(keys::Message),
    /// For the page of the operations.
    Operations(operations::Message),
    /// For the regions and zones on the page of the network.
    Places(places::Message),
}

requests! {
    Message {
        Answer(why::Message),
        Keys(keys::Message),
        Operations(operations::Message),
        Places(places::Message),
    }
}

#[derive(Default)]
pub struct State {
    is_hidden: bool,
    member: member::State,
    pub why: why::State,
    keys: keys::State,
    pub operations: operations::State,
    checks: Option<ChecksView>,
    places: places::State,
}

impl Tool for State {
    type Message = Message;
    const PRIORITY: Priority = Priority::Details;

    fn update(&mut self, message: Message, run: &mut Run) {
        match message {
            Message::NewClient => {
                let client = CommandTarget::Client(unused_client(run));
                run.ask(Navigation::Select(client, true));
            }
            Message::Start => {
                let line = cluster_export::console_start_command(run.session.world(), run.member);
                run.ask(Effect::Type(line));
            }
            Message::Flags => self.member.flags = !self.member.flags,
            Message::Seen(seen) => self.is_hidden = !seen,
            Message::Usual(command) => set_back(command, run),
            Message::Number(parameter, text) => run.change_selection(|selection| {
                selection.typed.insert(parameter, text);
            }),
            Message::Lasts(text) => run.change_selection(|selection| selection.lasts = text),
            Message::At(text) => run.change_selection(|selection| selection.at = text),
            Message::Link(from, to) => {
                run.change_selection(|selection| selection.link = (from, to));
            }
            Message::Answer(message) => self.why.update(message, run),
            Message::Keys(message) => self.keys.update_and_show(message, run),
            Message::Operations(message) => self.operations.update(message, run),
            Message::Places(message) => self.places.update(message, run),
        }
    }

    /// Refreshes the open page, and drops what the others showed.
    fn refresh(&mut self, run: &Run) {
        let is_hidden = self.is_hidden;
        let shows = |page| !is_hidden && run.views.contains(&page);
        if shows(ViewId::Selected) {
            self.member.refresh(run);
        }
        if shows(ViewId::Why) {
            self.why.refresh(run);
        }
        match shows(ViewId::Keys) {
            true => self.keys.refresh(run),
            false => self.keys.hide(),
        }
        match shows(ViewId::Operations) {
            true => self.operations.refresh(run),
            false => self.operations.hide(),
        }
        self.checks = shows(ViewId::Checks).then(|| checks(&run.session));
    }

    fn reset(&mut self) {
        *self = State {
            is_hidden: self.is_hidden,
            member: std::mem::take(&mut self.member),
            operations: self.operations.for_another_run(),
            ..State::default()
        };
    }

    fn forget_words(&mut self) {
        // The whole page is drawn anew, so the list of keys is at its top.
        self.keys.hide();
        self.operations.forget_words();
        self.why.forget_words();
    }
}

impl State {
    /// The moment that this page was made for, if that takes long.
    #[cfg(test)]
    pub fn looked_up_for(&self, page: ViewId) -> Option<crate::timeline::Position> {
        match page {
            ViewId::Why => Some(self.why.now),
            ViewId::Checks => self.checks.as_ref().map(|view| view.now),
            _ => None,
        }
    }

    /// How many keys the list has.
    #[cfg(test)]
    pub fn keys(&self) -> usize {
        self.keys.view.as_ref().map_or(0, |view| view.total)
    }
}

/// The first client that has nothing to do and has not sent anything yet, or the first one if there is none.
fn unused_client(run: &Run) -> ClientId {
    let works = |id: &ClientId| run.session.world().workload_of(*id).is_some();
    let used = |id: &ClientId| works(id) || run.frame.clients.iter().any(|client| client.id == *id);
    let mut ids = (0..ClientId::COUNT).map(ClientId);
    ids.find(|id| !used(id)).unwrap_or(ClientId(0))
}

/// Resets what the command changes to its value at the start of the run.
fn set_back(command: Command, run: &mut Run) {
    let (world, target, way) = (run.session.world(), run.selection.target, run.selection.way);
    // A temporary fault may have ended since the button was drawn.
    let Some(usual) = commands::reset_values(world, target, way, command) else {
        return;
    };
    let action = commands::action(world, target, way, command, &usual);
    run.try_action(action, ViewId::Selected);
}

/// Renders the inspector around the `body` of a page. `open`: whether it is open, where it is a drawer. `edge`: the
/// handle that makes it wider.
pub fn view(page: ViewId, body: Html, run: &Run, open: bool, edge: Html) -> Html {
    let selected = match run.selection.target {
        // The names of both ends would be too long.
        CommandTarget::Link(..) => tr!("why.tab.selected").to_owned(),
        target => target_name(target, &run.side_frame.names),
    };
    html! {
        <aside class="inspector drawer" id="sheet-member" data-open={open.to_string()}
            aria-label={tr!("look.member")}>
            {sheet_head(tr!("look.member"), Html::default(), Navigation::Close(ViewId::Selected))}
            {edge}
            <Tabs {page} {selected} />
            <div class="inspector-body" role="tabpanel" aria-labelledby={page.row().tab}>{body}</div>
        </aside>
    }
}

pub fn page(state: &State, page: ViewId, run: &Run) -> Html {
    let names = &run.side_frame.names;
    let selected = match (page, run.selection.target) {
        (ViewId::Why, _) => return why::panel(&state.why, names),
        (ViewId::Keys, _) => return keys::panel(&state.keys, names),
        (ViewId::Operations, _) => {
            return operations::panel(&state.operations);
        }
        (ViewId::Checks, _) => return state.checks.as_ref().map(checks::view).unwrap_or_default(),
        (_, CommandTarget::Member(_)) => state.member.view(run),
        (_, CommandTarget::Link(from, to)) => link::view(from, to, run),
        (_, CommandTarget::Message(_)) => message::view(run),
        (_, CommandTarget::Client(id)) => client::view(id, run),
        (_, CommandTarget::Network) => network::view(&state.places, run),
    };
    html! { <>{selected}{recent::view(run)}</> }
}
