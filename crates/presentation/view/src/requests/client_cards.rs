//! The user's two clients: their endpoints, the values in their input fields, and failover.

use super::request_views::{ClientCommand, RequestView};
use super::writes::{Response, WriteState, WriteTone};
use crate::facts::shown_key::DEFAULT_KEY;
use crate::model::members::connected_groups;
use quorum_cluster::{ClientId, OperationId, World};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_timeline::Session;
use quorum_words::tr;
use std::iter::once;

/// The ids of the playground's two clients: A (shown on the left) and B (shown on the right).
pub const CLIENT_IDS: [ClientId; 2] = [ClientId(0), ClientId(1)];
/// The maximum length of a value, in characters. It keeps a simulation run small enough to share as a link.
pub(crate) const MAX_VALUE_CHARS: usize = 1_000;
const MAX_KEY_CHARS: usize = 200;

/// The values that prefill each client's input field, in order.
const SUGGESTED_VALUES: [[&str; 6]; 2] = [
    ["ann", "eve", "max", "liz", "sam", "ida"],
    ["bob", "kim", "tom", "zoe", "lee", "ben"],
];

/// The endpoints and input values of the playground's two clients.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientSettings {
    endpoints: [NodeId; 2],
    /// Each client's failovers since its endpoint was chosen, as `(simulation step, previous endpoint)`.
    failovers: [Vec<(u64, NodeId)>; 2],
    keys: [String; 2],
    /// The text that the user has typed into each client's field since that client's last write.
    typed_values: [Option<String>; 2],
    /// The last operation that had completed when the playground was opened. The UI shows a client's result only for
    /// later writes.
    last_setup_op: OperationId,
}

/// The view model of a playground client's card.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientCard {
    pub id: ClientId,
    /// The member that the client is connected to.
    pub via: NodeId,
    /// The text in the client's key field.
    pub key: String,
    /// The text in the client's value field.
    pub input: String,
    /// The response to the client's latest request, and its colour. `None` before the first one.
    pub response: Option<(Response, WriteTone)>,
    /// The request that `response` belongs to. By then, `input` may hold the next value.
    pub latest: Option<RequestView>,
    /// The member at which a request is pending, if that is not `via`, as after a failover.
    pub pending_endpoint: Option<NodeId>,
}

impl ClientCard {
    /// Returns the client's letter, `A` or `B`.
    pub fn letter(&self) -> char {
        letter(self.id)
    }

    /// Checks that the client's member is running.
    ///
    /// # Errors
    /// Returns a message for the user that says what to restart.
    pub fn check_endpoint(&self, world: &World) -> Result<(), String> {
        if is_running(world, self.via) {
            Ok(())
        } else if world.members().all(|member| member.server().is_none()) {
            Err(tr!("playground.all-down").to_owned())
        } else {
            Err(tr!("playground.side-down", client = self.letter()))
        }
    }

    pub fn is_waiting(&self) -> bool {
        matches!(self.response, Some((Response::Waiting, _)))
    }
}

pub(crate) fn letter(client: ClientId) -> char {
    char::from(b'A'.saturating_add(client.0))
}

fn client_index(client: ClientId) -> usize {
    usize::from(client == CLIENT_IDS[1])
}

impl ClientSettings {
    /// Creates the default settings for a cluster of `members` members. Client A connects to the last member and client
    /// B to member 2 (if it exists), because the cluster diagram draws those members nearest to the clients.
    pub fn new(members: usize) -> ClientSettings {
        let via = match members {
            ..=1 => [1, 1],
            2 => [1, 2],
            _ => [members as u64, 2],
        };
        ClientSettings {
            endpoints: via.map(NodeId),
            keys: [DEFAULT_KEY, DEFAULT_KEY].map(str::to_owned),
            failovers: Default::default(),
            typed_values: [None, None],
            last_setup_op: OperationId(1),
        }
    }

    /// Like [`ClientSettings::new`], but for an existing simulation run, which the user continues from the playhead.
    pub fn from_session(session: &Session) -> ClientSettings {
        let finished = session
            .operations()
            .iter()
            .take_while(|op| op.returned.is_some());
        ClientSettings {
            last_setup_op: finished.last().map(|op| op.id).unwrap_or_default(),
            ..ClientSettings::new(session.options().members)
        }
    }

    pub fn endpoint(&self, client: ClientId) -> NodeId {
        self.endpoints[client_index(client)]
    }

    pub fn set_endpoint(&mut self, client: ClientId, member: NodeId) {
        let index = client_index(client);
        if std::mem::replace(&mut self.endpoints[index], member) != member {
            self.failovers[index].clear();
        }
    }

    pub fn set_value(&mut self, client: ClientId, text: String) {
        self.typed_values[client_index(client)] = Some(text);
    }

    /// Replaces the text in a client's value field with the next suggestion.
    pub fn clear_value(&mut self, client: ClientId) {
        self.typed_values[client_index(client)] = None;
    }

    /// Returns the text in a client's key field.
    pub fn key(&self, client: ClientId) -> &str {
        &self.keys[client_index(client)]
    }

    pub fn set_key(&mut self, client: ClientId, text: String) {
        self.keys[client_index(client)] = text;
    }

    /// Reconnects each client that has a pending request to the member that it was sent to. This is needed when the
    /// user replays an earlier part of the simulation, in which the client used a different member.
    pub fn follow_pending_requests(&mut self, requests: &[RequestView]) {
        for request in requests.iter().rev().map(RequestView::header) {
            if request.response == Response::Waiting && CLIENT_IDS.contains(&request.client) {
                self.set_endpoint(request.client, request.via);
            }
        }
    }

    /// Undoes the failovers after the playhead. If that is before the end of the setup, the cards show all later requests.
    pub fn rewind_to(&mut self, session: &Session) {
        let sent = OperationId(session.operations().len() as u64);
        self.last_setup_op = self.last_setup_op.min(sent);
        for (endpoint, failovers) in self.endpoints.iter_mut().zip(&mut self.failovers) {
            while let Some((_, from)) = failovers.pop_if(|it| it.0 > session.world().steps()) {
                *endpoint = from;
            }
        }
    }

    /// Reconnects each of `clients` that is connected to a stopped member, preferably to one that no other is using.
    pub fn fail_over_clients(&mut self, clients: &[ClientId], world: &World) {
        for &client in clients {
            let (index, from) = (client_index(client), self.endpoint(client));
            let other = clients.iter().find(|it| **it != client);
            if let Some(to) = failover_target(world, from, other.map(|it| self.endpoint(*it))) {
                self.endpoints[index] = to;
                self.failovers[index].push((world.steps(), from));
            }
        }
    }

    /// Builds a client's card. `requests` must be ordered newest first.
    pub fn card(&self, client: ClientId, requests: &[RequestView]) -> ClientCard {
        let sent = || requests.iter().filter(|it| it.header().client == client);
        let latest = sent()
            .next()
            .filter(|it| it.header().operation > self.last_setup_op);
        let waiting = latest.filter(|it| it.header().response == Response::Waiting);
        let suggestion = || {
            let rounds = once(String::new()).chain((2..).map(|round: u32| round.to_string()));
            let mut values = rounds.flat_map(|suffix| {
                SUGGESTED_VALUES[client_index(client)].map(|name| format!("{name}{suffix}"))
            });
            values.find(|value| {
                let mut writes = requests.iter().filter_map(RequestView::as_write);
                writes.all(|it| it.value != *value)
            })
        };
        // A key that holds a number gets the next one. Each client suggests its own.
        let next_number = || {
            let mut writes = requests.iter().filter_map(RequestView::as_write);
            let last = writes.find(|it| it.key == self.key(client).trim() && !it.is_delete)?;
            let number = u64::from(last.value.parse::<u32>().ok()?);
            Some((number + 1 + client_index(client) as u64).to_string())
        };
        let typed = self.typed_values[client_index(client)].clone();
        let pending_put = waiting
            .and_then(RequestView::as_write)
            .filter(|it| !it.is_delete);
        // The status line says "Write again" after a lost put, so its value stays in the field.
        let lost_put = sent().find_map(RequestView::as_write).filter(|it| {
            !it.is_delete
                && it.operation > self.last_setup_op
                && matches!(it.state, WriteState::RequestLost(_))
        });
        let (via, pending_at) = (self.endpoint(client), waiting.map(|it| it.header().via));
        ClientCard {
            id: client,
            via,
            key: self.key(client).to_owned(),
            input: typed
                .or_else(|| Some(pending_put.or(lost_put)?.value.clone()))
                .or_else(next_number)
                .or_else(suggestion)
                .unwrap_or_default(),
            pending_endpoint: pending_at.filter(|it| *it != via),
            response: latest.map(|it| (it.header().response, response_tone(it))),
            latest: latest.cloned(),
        }
    }
}

impl ClientCommand {
    /// Validates the text in a client's fields, and returns the request. `letter` names the client in an error.
    ///
    /// # Errors
    /// Returns a message for the user if the key or the value is empty or too long.
    pub fn to_request(self, key: &str, value: &str, letter: char) -> Result<Request, String> {
        // A phone's keyboard adds a space after a word, which would make a second key that looks like the first.
        let key = key.trim().to_owned();
        if key.is_empty() {
            return Err(tr!("playground.empty-key", client = letter));
        }
        if key.chars().count() > MAX_KEY_CHARS {
            return Err(tr!("playground.long-key", limit = MAX_KEY_CHARS));
        }
        match self {
            ClientCommand::Write if value.trim().is_empty() => {
                Err(tr!("playground.empty-value", client = letter))
            }
            ClientCommand::Write if value.chars().count() > MAX_VALUE_CHARS => {
                Err(tr!("playground.long-value", limit = MAX_VALUE_CHARS))
            }
            ClientCommand::Write => Ok(Request::put(key, value.to_owned())),
            ClientCommand::Read => Ok(Request::get(key, false)),
            ClientCommand::SerializableRead => Ok(Request::get(key, true)),
            ClientCommand::Delete => Ok(Request::delete(key)),
        }
    }
}

fn response_tone(request: &RequestView) -> WriteTone {
    match request {
        RequestView::Read(read) => read.tone(),
        RequestView::Write(write) => match (write.response, write.state) {
            (Response::Ok(_), _) => WriteTone::Good,
            (Response::Waiting, WriteState::Committed) => WriteTone::Neutral,
            (Response::Waiting, state) => state.tone(),
            _ => WriteTone::Warning,
        },
    }
}

/// Returns the member that a client of `from` reconnects to, if `from` is down: the closest running member in the cluster
/// diagram that is on the same side of any partition. `avoided` is the last choice.
pub(crate) fn failover_target(
    world: &World,
    from: NodeId,
    avoided: Option<NodeId>,
) -> Option<NodeId> {
    if is_running(world, from) {
        return None;
    }
    let size = world.members().count() as u64;
    let distance = |id: &NodeId| {
        id.0.abs_diff(from.0)
            .min(size.abs_diff(id.0.abs_diff(from.0)))
    };
    let side = connected_groups(world)
        .into_iter()
        .find(|group| group.contains(&from))?;
    side.into_iter()
        .filter(|id| is_running(world, *id))
        .min_by_key(|id| (Some(*id) == avoided, distance(id)))
}

pub(crate) fn is_running(world: &World, id: NodeId) -> bool {
    world.member(id).is_some_and(|it| it.server().is_some())
}
