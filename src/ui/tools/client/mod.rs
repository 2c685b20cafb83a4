//! The clients of every screen: their forms, validation, failover and requests.
//!
//! The route's policy lists the clients that have a form. Each has a letter, an endpoint and suggested values.

mod cards;
mod form;
mod panel;
mod request_list;
mod send;
#[cfg(test)]
mod tests;

pub(crate) use cards::{view_cards, view_cards_without_form, view_short_list};
pub(crate) use form::Commands;
pub(crate) use panel::{view_form, view_list};

use crate::ui::player::{Chunk, Effect, FastForwardTarget, Player, RefreshFrequency, Tool};
use quorum_cluster::{ClientId, OperationId};
use quorum_raft::NodeId;
use quorum_timeline::BranchId;
use quorum_view::playground::{
    CLIENT_IDS, ClientCard, ClientCommand, ClientSettings, RequestView, WriteTracker,
};
use quorum_view::replication::ShownKey;
use quorum_view::request_form::{RequestRow, WriteStates};

/// The longest time that a client waits for a response, in simulated microseconds.
const MAX_WAIT_US: u64 = 20_000_000;
const FIRST_CLIENT: ClientId = CLIENT_IDS[0];

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Message {
    SetKey(ClientId, String),
    SetValue(ClientId, String),
    SetEndpoint(ClientId, NodeId),
    /// Opens or closes a client's menu. On a small stage, the menu has the client's fields too.
    ToggleMenu(ClientId),
    /// Sends a request with the key and value in a client's form.
    Send(ClientId, ClientCommand),
    /// Repeats a client's failed read as a serializable read of this key.
    RetrySerializable(ClientId, String),
    /// Heals the network, or partitions it with a client on each side.
    PartitionOrHeal,
    /// Fast-forwards the simulation until the operation completes or fails.
    SkipToResponse(OperationId),
}

pub(crate) struct State {
    /// The clients' endpoints, and the text in their fields.
    pub settings: ClientSettings,
    pub open_menu: Option<ClientId>,
    /// The view model of each client in the policy.
    pub clients: Vec<ClientCard>,
    /// The reads and writes among `rows`.
    pub requests: Vec<RequestView>,
    /// The rows of the list of requests, newest first.
    pub rows: Vec<RequestRow>,
    /// The number of refreshes, for tools whose view models depend on the clients.
    pub revision: u64,
    /// The console's endpoint when the first client last followed it.
    followed_endpoint: Option<NodeId>,
    /// The member that the user chose for each client although it was down. There is no failover until it has run again.
    stopped_endpoints: [Option<NodeId>; 2],
    /// The key and the value that a lesson's task needs.
    task_input: Option<(String, String)>,
    /// The latest request from a form, whose response screen readers announce.
    last_sent: Option<OperationId>,
    /// The request of a scenario whose key and endpoint each client has last taken.
    followed_requests: [Option<OperationId>; 2],
    cache: RequestCache,
}

/// The inputs from which [`State::rows`] was built.
#[derive(Default)]
struct RequestCache {
    /// `Player::run_generation` and the branch.
    run: Option<(u64, BranchId)>,
    tracker: WriteTracker,
    /// The side panels' refresh counter. A workload's requests are too many to list in every frame.
    panels_version: Option<u64>,
}

impl Default for State {
    fn default() -> State {
        State {
            settings: ClientSettings::new(1),
            open_menu: None,
            clients: Vec::new(),
            requests: Vec::new(),
            rows: Vec::new(),
            revision: 0,
            followed_endpoint: None,
            stopped_endpoints: [None, None],
            task_input: None,
            last_sent: None,
            followed_requests: [None, None],
            cache: RequestCache::default(),
        }
    }
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Core;
    const REFRESH_FREQUENCY: RefreshFrequency = RefreshFrequency::EveryFrame;

    /// Sets the clients up for a new run or a new policy. They start with the key that the run last used.
    fn start_run(&mut self, player: &Player) {
        let before = self.settings.key(FIRST_CLIENT).to_owned();
        let mut last_used = ShownKey::default();
        last_used.update_from_start(&player.session);
        let key = Some(last_used.get())
            .filter(|it| !it.is_empty())
            .unwrap_or(&before);
        *self = State {
            settings: ClientSettings::from_session(&player.session),
            revision: self.revision,
            ..State::default()
        };
        for client in CLIENT_IDS {
            self.settings.set_key(client, key.to_owned());
        }
    }

    fn update(&mut self, message: Message, player: &mut Player) {
        player.error = None;
        match message {
            Message::SetKey(client, text) => self.settings.set_key(client, text),
            Message::SetValue(client, text) => self.settings.set_value(client, text),
            Message::SetEndpoint(client, member) => {
                self.settings.set_endpoint(client, member);
                self.stopped_endpoints[usize::from(client != FIRST_CLIENT)] = Some(member);
                if client == FIRST_CLIENT {
                    player.pin_endpoint(member);
                }
            }
            Message::ToggleMenu(client) if self.open_menu == Some(client) => {
                self.close_menu(client, player)
            }
            Message::ToggleMenu(client) => self.open_menu = Some(client),
            Message::Send(client, command) => self.send(client, command, player),
            Message::RetrySerializable(client, key) => {
                self.settings.set_key(client, key);
                self.send(client, ClientCommand::SerializableRead, player);
                self.close_menu(client, player);
            }
            Message::PartitionOrHeal => player.partition_or_heal(&mut self.settings),
            Message::SkipToResponse(operation) => {
                let latest = player.session.now().after(MAX_WAIT_US);
                player.fast_forward_to(FastForwardTarget::OperationEnd(operation, latest));
            }
        }
    }

    fn refresh(&mut self, player: &Player) {
        self.settings.rewind_to(&player.session);
        self.refresh_requests(player);
        self.rows.retain(|it| player.shows_request(it));
        if player.script.is_some() {
            self.follow_script(player);
        }
        self.fail_over(player);
        let clients = player.policy.clients.iter();
        self.clients = clients
            .map(|id| self.settings.card(*id, &self.requests))
            .collect();
        self.revision += 1;
    }

    fn language_changed(&mut self) {
        (self.requests, self.rows, self.last_sent, self.cache) = Default::default();
    }
}

impl State {
    /// Fills in the key and value that a lesson's task needs.
    pub(crate) fn prefill(&mut self, key: String, value: Option<String>) {
        self.settings.set_key(FIRST_CLIENT, key.clone());
        match &value {
            Some(value) => self.settings.set_value(FIRST_CLIENT, value.clone()),
            None => self.settings.clear_value(FIRST_CLIENT),
        }
        self.task_input = value.map(|value| (key, value));
        (
            self.open_menu,
            self.last_sent,
            self.followed_endpoint,
            self.stopped_endpoints,
        ) = Default::default();
    }

    fn refresh_requests(&mut self, player: &Player) {
        let (session, cache) = (&player.session, &mut self.cache);
        let run = Some((player.run_generation(), session.current_branch()));
        if cache.run != run {
            *cache = RequestCache {
                run,
                ..RequestCache::default()
            };
        }
        let version = player.refresh_counter(RefreshFrequency::WithSidePanels);
        let has_workload = player
            .frame()
            .clients
            .iter()
            .any(|it| it.requests_per_second.is_some());
        if cache.panels_version.replace(version) == Some(version) && has_workload {
            return;
        }
        self.rows = RequestRow::recent(session, &WriteStates::new(session, &mut cache.tracker));
        let requests: Vec<_> = self
            .rows
            .iter()
            .filter_map(|it| it.progress.clone())
            .collect();
        // Only after a change: while the past stands still, the user may choose another endpoint.
        if self.requests != requests && !session.is_live() {
            self.settings.follow_pending_requests(&requests);
        }
        self.requests = requests;
    }

    /// Gives each client the key and the endpoint of its latest request, or else of its first one.
    fn follow_script(&mut self, player: &Player) {
        let session = &player.session;
        for (client, followed) in CLIENT_IDS.into_iter().zip(&mut self.followed_requests) {
            let past = session.operations().iter().rev();
            let mut requests = past.chain(session.branch_operations().iter());
            if let Some(operation) = requests.find(|it| it.client == client)
                && followed.replace(operation.id) != Some(operation.id)
                && let Some(key) = operation.request().and_then(|it| it.key())
            {
                self.settings
                    .set_key(client, String::from_utf8_lossy(key).into_owned());
                self.settings.set_endpoint(client, operation.member);
            }
        }
    }

    /// Reconnects each client whose member is down or gone, unless the user has chosen that. A single form also
    /// follows the console's endpoint.
    fn fail_over(&mut self, player: &Player) {
        let (world, console) = (player.session.world(), player.endpoint());
        if self.followed_endpoint.replace(console) != Some(console) && has_single_form(player) {
            self.settings.set_endpoint(FIRST_CLIENT, console);
        }
        let mut free = Vec::new();
        for (client, stopped) in CLIENT_IDS.into_iter().zip(&mut self.stopped_endpoints) {
            if !player
                .frame()
                .member_ids
                .contains(&self.settings.endpoint(client))
            {
                self.settings.set_endpoint(client, console);
            }
            let is_running = |id| world.member(id).is_some_and(|it| it.server().is_some());
            stopped.take_if(|it| *it != self.settings.endpoint(client) || is_running(*it));
            if stopped.is_none() && player.policy.clients.contains(&client) {
                free.push(client);
            }
        }
        self.settings.fail_over_clients(&free, world);
    }

    /// Closes the menu. If that removes the focused control, the menu's button gets the focus.
    fn close_menu(&mut self, client: ClientId, player: &mut Player) {
        self.open_menu = None;
        player.emit(Effect::Focus(if client == FIRST_CLIENT {
            ".pg:focus, .write :focus, [data-press=menu-a]"
        } else {
            ".pg:focus, [data-press=menu-b]"
        }));
    }
}

/// Returns whether one form stands for all of the user's clients. A scenario's forms belong to the script's clients.
fn has_single_form(player: &Player) -> bool {
    player.policy.clients.len() == 1 && player.script.is_none()
}
