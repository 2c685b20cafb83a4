//! The connections of a program to its endpoints.

use super::{ClientProgram, RunTimer};
use crate::client::{ClientError, OperationId};
use crate::environment::Outside;
use crate::retry::Failures;
use crate::trace::Packet;
use quorum_raft::NodeId;

/// A connection to an endpoint.
#[derive(Clone, Debug)]
pub(super) struct Connection {
    pub endpoint: String,
    pub member: Option<NodeId>,
    pub state: Link,
    /// How many times in a row the endpoint could not be reached.
    failures: Failures,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Link {
    /// No question has needed it so far.
    Idle,
    Dialing,
    Ready,
    /// No process listens there; the program tries again later.
    Down,
}

impl ClientProgram {
    pub(super) fn add_connections(&mut self, endpoints: impl IntoIterator<Item = String>) {
        let connections = endpoints.into_iter().map(|endpoint| Connection {
            endpoint,
            member: None,
            state: Link::Idle,
            failures: Failures::default(),
        });
        self.connections.extend(connections);
    }

    /// Returns whether the program has a connection to the member.
    pub fn is_connected_to(&self, member: NodeId) -> bool {
        self.connections
            .iter()
            .any(|c| c.member == Some(member) && matches!(c.state, Link::Ready | Link::Dialing))
    }

    pub(super) fn connect(&mut self, out: &mut Outside, place: usize) {
        let connection = &mut self.connections[place];
        connection.member = (out.listener)(&connection.endpoint);
        match connection.member {
            // The API server is connected to its member already.
            Some(_) if self.client.is_of_shop() => {
                connection.state = Link::Ready;
                self.send_waiting(out);
            }
            Some(member) => {
                connection.state = Link::Dialing;
                out.send(member, Packet::Dial { run: out.run });
                // An attempt that gets lost is repeated.
                self.redial_later(out, place);
            }
            None => self.is_down(out, place),
        }
    }

    pub(super) fn redial(&mut self, out: &mut Outside, place: usize) {
        if let Some(connection) = self.connections.get_mut(place)
            && matches!(connection.state, Link::Dialing | Link::Down)
        {
            connection.failures.add();
            self.connect(out, place);
        }
    }

    fn redial_later(&self, out: &mut Outside, place: usize) {
        let wait = self.connections[place].failures.redial_us();
        out.timer(out.now.after(wait), RunTimer::Redial(place));
    }

    fn is_down(&mut self, out: &mut Outside, place: usize) {
        self.connections[place].state = Link::Down;
        self.redial_later(out, place);
        self.refused(out, place);
    }

    /// Called when a member accepts a connection.
    pub fn accepted(&mut self, out: &mut Outside, member: NodeId) {
        for connection in &mut self.connections {
            if connection.member == Some(member) && connection.state == Link::Dialing {
                connection.state = Link::Ready;
                connection.failures = Failures::default();
            }
        }
        self.send_waiting(out);
    }

    /// Called when no process listens at a member, or the one that did is gone.
    pub fn closed(&mut self, out: &mut Outside, member: NodeId) {
        for place in 0..self.connections.len() {
            let connection = &self.connections[place];
            match connection.state {
                _ if connection.member != Some(member) => {}
                Link::Dialing => self.is_down(out, place),
                Link::Ready => self.broken(out, place),
                Link::Idle | Link::Down => {}
            }
        }
        self.send_waiting(out);
    }

    /// Handles the loss of a ready connection, and of everything that was under way on it.
    pub(super) fn broken(&mut self, out: &mut Outside, place: usize) {
        self.connections[place].state = Link::Idle;
        let on_it = self.asks.iter().filter(|ask| ask.over == place);
        let lost: Vec<OperationId> = on_it.filter_map(|ask| ask.operation).collect();
        for operation in lost {
            self.response(out, operation, Err(ClientError::ConnectionLost));
        }
    }
}
