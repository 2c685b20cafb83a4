//! The inspector: a tabbed side panel with details of the current selection and of the simulation run.
//!
//! Each page has its own module and is independent of the others. The first tab shows the selection: a `member`,
//! `link`, `message`, `client` or the `network`. The other tabs show *Why?* explanations (`why`), the selected member's
//! `keys`, the clients' `operations`, and the safety `checks`.
//!
//! Only the open page is refreshed, and none is while the inspector is hidden.

mod checks;
mod client;
mod fault_form;
mod faults;
pub(crate) mod keys;
mod link;
pub(crate) mod member;
mod message;
mod network;
pub(crate) mod operations;
mod recent_events;
mod tabs;
#[cfg(test)]
mod test_support;
#[cfg(test)]
mod tests;
pub(crate) mod topology;
pub(crate) mod why;

use crate::ui::components::{sheet_header, target_name};
use crate::ui::player::{
    Effect, Navigation, Player, RefreshFrequency, Tool, ViewId, impl_dispatch,
};
use quorum_cluster::ClientId;
use quorum_raft::NodeId;
use quorum_view::commands::{self, Command, CommandTarget, Parameter};
use quorum_view::inspector::checks::{ChecksView, checks_view};
use quorum_words::tr;
use quorum_workbench::cluster_export;
use tabs::Tabs;
use yew::prelude::*;

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Message {
    /// Reports that the inspector became visible (`true`) or hidden.
    SetVisible(bool),
    /// Selects a client that has not sent a request yet.
    SelectUnusedClient,
    /// Resets the setting that the `Command` controls, such as a link's delay, to its value at the start of the run.
    ResetSetting(Command),
    /// Sets the text of a command parameter's input in the fault form.
    SetParameter(Parameter, String),
    /// Sets the text of the input for the duration of the next fault.
    SetFaultDuration(String),
    /// Sets the text of the input for the start time of the next fault.
    SetFaultStartTime(String),
    /// Sets the source and destination members in the network page's link picker.
    SetLinkEnds(NodeId, NodeId),
    /// Shows or hides the command line that would start the selected member in real etcd.
    ToggleStartCommand,
    /// Prefills the console with the command that starts the selected member.
    PrefillStartCommand,
    Why(why::Message),
    Keys(keys::Message),
    Operations(operations::Message),
    Topology(topology::Message),
}

impl_dispatch! {
    Message {
        Why(why::Message),
        Keys(keys::Message),
        Operations(operations::Message),
        Topology(topology::Message),
    }
}

#[derive(Default)]
pub(crate) struct State {
    is_hidden: bool,
    member_state: member::State,
    pub why: why::State,
    keys: keys::State,
    pub operations: operations::State,
    checks: Option<ChecksView>,
    topology: topology::State,
}

impl Tool for State {
    type Message = Message;
    const REFRESH_FREQUENCY: RefreshFrequency = RefreshFrequency::Throttled;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::SelectUnusedClient => {
                let client = CommandTarget::Client(unused_client(player));
                player.emit(Navigation::Select(client, true));
            }
            Message::PrefillStartCommand => {
                let (world, member) = (player.session.world(), player.selected_member());
                let line = cluster_export::console_start_command(world, member);
                player.emit(Effect::PrefillConsole(line));
            }
            Message::ToggleStartCommand => {
                self.member_state.shows_start_command = !self.member_state.shows_start_command
            }
            Message::SetVisible(is_visible) => self.is_hidden = !is_visible,
            Message::ResetSetting(command) => reset_setting(command, player),
            Message::SetParameter(parameter, text) => player.modify_selection(|selection| {
                selection.inputs.insert(parameter, text);
            }),
            Message::SetFaultDuration(text) => {
                player.modify_selection(|selection| selection.duration_input = text)
            }
            Message::SetFaultStartTime(text) => {
                player.modify_selection(|selection| selection.start_time_input = text)
            }
            Message::SetLinkEnds(from, to) => {
                player.modify_selection(|selection| selection.link_form_members = (from, to));
            }
            Message::Why(message) => self.why.update(message, player),
            Message::Keys(message) => self.keys.update_and_highlight_key(message, player),
            Message::Operations(message) => self.operations.update(message, player),
            Message::Topology(message) => self.topology.update(message, player),
        }
    }

    /// Refreshes the open inspector page and drops the data of the hidden keys, operations and checks tabs.
    fn refresh(&mut self, player: &Player) {
        let shows = |page| !self.is_hidden && player.open_views.contains(&page);
        if shows(ViewId::Selected) {
            self.member_state.refresh(player);
        }
        if shows(ViewId::Why) {
            self.why.refresh(player);
        }
        if shows(ViewId::Keys) {
            self.keys.refresh(player)
        } else {
            self.keys.drop_view_model()
        }
        if shows(ViewId::Operations) {
            self.operations.refresh(player)
        } else {
            self.operations.drop_diagram()
        }
        self.checks = shows(ViewId::Checks).then(|| checks_view(&player.session));
    }

    fn reset(&mut self) {
        *self = State {
            is_hidden: self.is_hidden,
            member_state: std::mem::take(&mut self.member_state),
            operations: self.operations.for_new_run(),
            ..State::default()
        };
    }

    fn language_changed(&mut self) {
        // A language change remounts the whole app, which scrolls the key list back to the top.
        self.keys.drop_view_model();
        self.operations.language_changed();
        self.why.language_changed();
    }
}

impl State {
    /// Returns the playhead position that the *Why?* or checks tab was last computed for, or `None` for other tabs.
    #[cfg(test)]
    pub(crate) fn computed_at(&self, page: ViewId) -> Option<quorum_timeline::Position> {
        match page {
            ViewId::Why => Some(self.why.current_position),
            ViewId::Checks => self.checks.as_ref().map(|view| view.now),
            _ => None,
        }
    }

    /// Returns the number of keys listed in the keys tab, or 0 while it is hidden.
    #[cfg(test)]
    pub(crate) fn key_count(&self) -> usize {
        self.keys.view_model.as_ref().map_or(0, |view| view.total)
    }
}

/// Returns the first client that has no workload and has not sent a request, or client 0 if all are in use.
fn unused_client(player: &Player) -> ClientId {
    let has_workload = |id: &ClientId| player.session.world().workload_of(*id).is_some();
    let used = |id: &ClientId| {
        has_workload(id) || player.frame().clients.iter().any(|client| client.id == *id)
    };
    let mut ids = (0..ClientId::COUNT).map(ClientId);
    ids.find(|id| !used(id)).unwrap_or(ClientId(0))
}

/// Resets the setting that `command` controls, such as the selected link's delay, to its value at the start of the run.
fn reset_setting(command: Command, player: &mut Player) {
    let world = player.session.world();
    let (target, direction) = (player.selection().target, player.selection().direction);
    // A temporary fault may have ended since the button was rendered.
    let Some(defaults) = commands::values_to_reset_target(world, target, direction, command) else {
        return;
    };
    let action = commands::build_action(world, target, direction, command, &defaults);
    player.try_action(action, ViewId::Selected);
}

/// Renders the inspector's header and tabs around `body`, the content of `page`. In layouts where the inspector is a
/// drawer, `open` is whether the drawer is open. `resizer` is the drag handle that changes the inspector's width.
pub(crate) fn view(page: ViewId, body: Html, player: &Player, open: bool, resizer: Html) -> Html {
    let selected = match player.selection().target {
        // The names of both ends would be too long for a tab label.
        CommandTarget::Link(..) => tr!("why.tab.selected").to_owned(),
        target => target_name(target, &player.side_panel_frame().names),
    };
    html! {
        <aside class="inspector drawer" id="sheet-member" data-open={open.to_string()}
            aria-label={tr!("look.member")}>
            {sheet_header(tr!("look.member"), Html::default(), Navigation::CloseView(ViewId::Selected))}
            {resizer}
            <Tabs active_page={page} selection_label={selected} />
            <div class="inspector-body" role="tabpanel" aria-labelledby={page.info().tab_id}>{body}</div>
        </aside>
    }
}

/// Renders the content of a tab. `member_buttons` has the screen's own buttons for a selected member.
pub(crate) fn view_page(
    state: &State,
    page: ViewId,
    player: &Player,
    member_buttons: Html,
) -> Html {
    let names = &player.side_panel_frame().names;
    let selected = match (page, player.selection().target) {
        (ViewId::Why, _) => return why::view_panel(&state.why, names),
        (ViewId::Keys, _) => return keys::view_panel(&state.keys, names),
        (ViewId::Operations, _) => return operations::view_panel(&state.operations),
        (ViewId::Checks, _) => {
            let page = state.checks.as_ref().map(|it| checks::view(it, player));
            return page.unwrap_or_default();
        }
        (_, CommandTarget::Member(_)) => state.member_state.view(player, member_buttons),
        (_, CommandTarget::Link(from, to)) => link::view(from, to, player),
        (_, CommandTarget::Message(_)) => message::view(player),
        (_, CommandTarget::Client(id)) => client::view(id, player),
        (_, CommandTarget::Network) => network::view(&state.topology, player),
    };
    html! { <>{selected}{recent_events::view(player)}</> }
}
