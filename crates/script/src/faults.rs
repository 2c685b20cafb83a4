//! Statements about faults, and the actions that they stand for.

use super::members::Members;
use super::resolver::{MemberResolver, ResolveError, member_name};
use quorum_cluster::{Action, Address, ClientId, LinkFault, Links, MemberFault, MessageFault};
use quorum_sim::{HeldBy, SimTime};

/// A fault in a script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Fault {
    Members(MemberFault, Members),
    Links(LinkFault, LinkEndpoints),
    /// Something is done to each message that is on its way over these links.
    Messages(MessageFault, LinkEndpoints),
    /// `network reset`
    ResetNetwork,
}

/// Directed links: from everybody on one side to everybody on the other one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LinkEndpoints {
    pub from: Side,
    pub to: Side,
    /// Whether the links back are meant as well: `<->`.
    pub both: bool,
}

/// One end of a link.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Side {
    Members(Members),
    /// `client A`
    Client(ClientId),
}

/// When an action is done, and for how long.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Timing {
    /// `for 2s`: undone after this many microseconds.
    pub for_us: Option<u64>,
    /// When it is done; `None` for at once.
    pub when: Option<StartTime>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StartTime {
    /// `at 3s`: this many microseconds after the start of the run.
    At(u64),
    /// `after 500ms`: this many microseconds from now.
    After(u64),
}

impl Timing {
    /// Adds the timing to an action.
    pub(super) fn apply_to(self, action: Action, now: SimTime) -> Action {
        let action = match self.for_us {
            Some(us) => action.during(us),
            None => action,
        };
        match self.when {
            Some(StartTime::At(us)) => action.at(SimTime(us)),
            Some(StartTime::After(us)) => action.at(now.after(us)),
            None => action,
        }
    }
}

impl Fault {
    /// The actions that it stands for now: `leader`, for example, is the member that is leader now.
    pub(super) fn to_actions(
        &self,
        resolver: &MemberResolver<'_>,
    ) -> Result<Vec<Action>, ResolveError> {
        match self {
            Fault::Members(fault, members) => resolver.fault_actions(members, *fault),
            Fault::Links(fault, endpoints) => Ok(vec![
                fault.action(Links::List(endpoints.resolve_links(resolver)?)),
            ]),
            Fault::Messages(fault, endpoints) => {
                let links = endpoints.resolve_links(resolver)?;
                let flights = resolver.world.messages_in_flight().filter(|(_, flight)| {
                    let held = flight.is_held_by(HeldBy::Hand);
                    links.contains(&(flight.from, flight.to))
                        && is_applicable_to_message(*fault, held)
                });
                let actions: Vec<Action> = flights.map(|(id, _)| fault.action(id)).collect();
                match actions.is_empty() {
                    true => Err("no such message is in flight".to_owned()),
                    false => Ok(actions),
                }
            }
            Fault::ResetNetwork => Ok(vec![Action::ResetNetwork]),
        }
    }
}

/// Whether a fault makes sense for a message. `held`: whether the message is held by hand.
fn is_applicable_to_message(fault: MessageFault, held: bool) -> bool {
    match fault {
        MessageFault::Hold => !held,
        MessageFault::Release => held,
        MessageFault::Drop | MessageFault::Duplicate | MessageFault::Deliver => true,
    }
}

impl LinkEndpoints {
    /// All links that are meant, each once, in the order in which they are named.
    fn resolve_links(
        &self,
        resolver: &MemberResolver<'_>,
    ) -> Result<Vec<(Address, Address)>, ResolveError> {
        let (from, to) = (
            self.from.resolve_addresses(resolver)?,
            self.to.resolve_addresses(resolver)?,
        );
        let mut links = Vec::new();
        for from in &from {
            for to in to.iter().filter(|to| *to != from) {
                let back = self.both.then_some((*to, *from));
                for link in [(*from, *to)].into_iter().chain(back) {
                    if !links.contains(&link) {
                        links.push(link);
                    }
                }
            }
        }
        match (links.is_empty(), from.first()) {
            (true, Some(Address::Member(id))) => Err(format!(
                "there is no link from {} to itself",
                member_name(*id)
            )),
            (true, _) => Err("there are no links between clients".to_owned()),
            (false, _) => Ok(links),
        }
    }
}

impl Side {
    fn resolve_addresses(
        &self,
        resolver: &MemberResolver<'_>,
    ) -> Result<Vec<Address>, ResolveError> {
        match self {
            Side::Client(client) => Ok(vec![Address::Client(*client)]),
            Side::Members(members) => {
                let members = resolver.resolve_members(members)?;
                Ok(members.into_iter().map(Address::Member).collect())
            }
        }
    }
}
