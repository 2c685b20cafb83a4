//! The two clients: the member that each is connected to, and the value in its field.

use super::KEY;
use super::writes::{Response, WriteState, WriteTone, WriteView};
use crate::members::connected_groups;
use quorum_cluster::{Action, ClientId, OperationId, World};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_timeline::Session;
use quorum_words::tr;

/// Client A, in the left corner, and client B, in the right one.
pub const CLIENTS: [ClientId; 2] = [ClientId(0), ClientId(1)];
/// The length limit of a value. It keeps a run small enough for a link.
pub const MAX_VALUE_CHARS: usize = 1_000;

/// The prefilled values of each client.
const SUGGESTED_VALUES: [[&str; 6]; 2] = [
    ["ann", "eve", "max", "liz", "sam", "ida"],
    ["bob", "kim", "tom", "zoe", "lee", "ben"],
];

/// The settings of both clients.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct ClientSettings {
    endpoints: [NodeId; 2],
    /// The text that was typed since the client's last write.
    typed_values: [Option<String>; 2],
    /// The last operation before the visitor took over.
    last_setup_op: OperationId,
}

/// A client, ready to be drawn.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct ClientCard {
    pub id: ClientId,
    pub via: NodeId,
    /// The content of the field.
    pub value: String,
    /// The result of the latest write, and its colour.
    pub response: Option<(Response, WriteTone)>,
}

impl ClientCard {
    /// Returns `A` or `B`.
    pub fn letter(&self) -> char {
        letter(self.id)
    }

    pub fn is_waiting(&self) -> bool {
        matches!(self.response, Some((Response::Waiting, _)))
    }
}

impl WriteView {
    /// Returns the letter of the client.
    pub fn letter(&self) -> char {
        letter(self.client)
    }
}

pub(super) fn letter(client: ClientId) -> char {
    char::from(b'A'.saturating_add(client.0))
}

fn client_index(client: ClientId) -> usize {
    usize::from(client == CLIENTS[1])
}

impl ClientSettings {
    /// Connects the clients to the two neighbours of the top member, which are nearest to their corners.
    pub fn new(members: usize) -> ClientSettings {
        let via = match members {
            ..=1 => [1, 1],
            2 => [1, 2],
            _ => [members as u64, 2],
        };
        ClientSettings {
            endpoints: via.map(NodeId),
            typed_values: [None, None],
            last_setup_op: OperationId(1),
        }
    }

    /// Like [`ClientSettings::new`], for a run that the visitor takes over at its playhead.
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

    pub fn connect(&mut self, client: ClientId, member: NodeId) {
        self.endpoints[client_index(client)] = member;
    }

    pub fn set_value(&mut self, client: ClientId, text: String) {
        self.typed_values[client_index(client)] = Some(text);
    }

    /// Connects each client to the member that its pending write went to. A replay can differ from the present settings.
    pub fn sync_endpoints(&mut self, writes: &[WriteView]) {
        let pending = writes
            .iter()
            .rev()
            .filter(|write| write.response == Response::Waiting);
        for write in pending.filter(|write| CLIENTS.contains(&write.client)) {
            self.connect(write.client, write.via);
        }
    }

    /// Moves a client whose member is down to the nearest running member on the same side, if there is one. It prefers a
    /// member that the other client does not use.
    pub fn fail_over(&mut self, world: &World) {
        for (index, other) in [(0, 1), (1, 0)] {
            let from = self.endpoints[index];
            if is_running(world, from) {
                continue;
            }
            let size = world.members().count() as u64;
            let distance = |id: &NodeId| id.0.abs_diff(from.0).min(size - id.0.abs_diff(from.0));
            let side = connected_groups(world)
                .into_iter()
                .find(|group| group.contains(&from));
            let running = side.into_iter().flatten();
            let nearest = running
                .filter(|id| is_running(world, *id))
                .min_by_key(|id| (*id == self.endpoints[other], distance(id)));
            self.endpoints[index] = nearest.unwrap_or(from);
        }
    }

    /// Returns the card of a client. `writes` has the newest first.
    pub fn card(&self, client: ClientId, writes: &[WriteView]) -> ClientCard {
        let sent = || writes.iter().filter(|write| write.client == client);
        let latest = sent()
            .next()
            .filter(|write| write.operation > self.last_setup_op);
        let waiting = latest.filter(|write| write.response == Response::Waiting);
        let suggestion = || {
            let rounds = (1..).map(|round: u32| {
                if round == 1 {
                    String::new()
                } else {
                    round.to_string()
                }
            });
            let mut values = rounds.flat_map(|suffix| {
                SUGGESTED_VALUES[client_index(client)].map(|name| format!("{name}{suffix}"))
            });
            values.find(|value| sent().all(|write| write.value != *value))
        };
        let typed = self.typed_values[client_index(client)].clone();
        ClientCard {
            id: client,
            via: self.endpoint(client),
            value: typed
                .or_else(|| Some(waiting?.value.clone()))
                .or_else(suggestion)
                .unwrap_or_default(),
            response: latest.map(|write| {
                let tone = match (write.response, write.state) {
                    (Response::Ok(_), _) => WriteTone::Good,
                    (Response::Waiting, WriteState::Committed) => WriteTone::Neutral,
                    (Response::Waiting, state) => state.tone(),
                    _ => WriteTone::Warning,
                };
                (write.response, tone)
            }),
        }
    }

    /// Returns the action that writes the value in a client's field.
    ///
    /// # Errors
    /// A sentence that says what to change: the value is empty or too long, or the client reaches no running member.
    pub fn write_action(&mut self, card: &ClientCard, world: &World) -> Result<Action, String> {
        if card.value.trim().is_empty() {
            return Err(tr!("playground.empty-value", client = card.letter()));
        }
        if card.value.chars().count() > MAX_VALUE_CHARS {
            return Err(tr!("playground.long-value", limit = MAX_VALUE_CHARS));
        }
        if world.members().all(|member| member.server().is_none()) {
            return Err(tr!("playground.all-down").to_owned());
        }
        if !is_running(world, card.via) {
            return Err(tr!("playground.side-down", client = card.letter()));
        }
        self.typed_values[client_index(card.id)] = None;
        Ok(Action::Request {
            client: card.id,
            member: card.via,
            request: Request::put(KEY, card.value.clone()),
        })
    }
}

pub(super) fn is_running(world: &World, id: NodeId) -> bool {
    world.member(id).is_some_and(|it| it.server().is_some())
}
