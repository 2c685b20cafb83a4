//! The syntax tree of fault injection statements, and their translation into the [`Action`]s that the simulation
//! executes.

use super::member_names::member_name;
use super::members::Members;
use super::resolver::{MemberResolver, ResolveError};
use quorum_cluster::{Action, Address, ClientId, LinkFault, Links, MemberFault, MessageFault};
use quorum_sim::{HeldBy, SimTime};

/// A script statement that injects or ends a fault.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Fault {
    /// A fault in the process, disk, clock or connectivity of each given member, as in `pause leader`.
    Members(MemberFault, Members),
    /// A fault on network links, as in `lose 10% infra1 -> infra2`.
    Links(LinkFault, LinkEndpoints),
    /// A fault applied to each message currently in flight on the given links, as in `drop messages leader -> all`.
    Messages(MessageFault, LinkEndpoints),
    /// `network reset`: restores every link to its initial settings.
    ResetNetwork,
}

/// A set of directed network links, written `FROM -> TO` or `FROM <-> TO`. It contains a link from every sender in
/// `from` to every receiver in `to`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LinkEndpoints {
    /// The senders, such as `leader` in `leader -> all`.
    pub from: Side,
    /// The receivers, such as `all` in `leader -> all`.
    pub to: Side,
    /// Whether the reverse links are included too (`<->` instead of `->`).
    #[doc(alias = "bidirectional")]
    pub both: bool,
}

/// The senders or the receivers in a link expression such as `client A -> infra1`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Side {
    /// One or more cluster members.
    Members(Members),
    /// A single client, written as `client A`.
    Client(ClientId),
}

/// The optional start time and duration of a statement, as in `after 300ms crash leader for 2s`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Timing {
    /// The duration from the `for` clause, in microseconds, after which the statement's effect is undone. `None` if the
    /// effect doesn't end automatically.
    #[doc(alias = "duration_us")]
    pub for_us: Option<u64>,
    /// The time at which the statement takes effect; `None` means immediately.
    #[doc(alias = "start_time")]
    pub when: Option<StartTime>,
}

/// The virtual time at which a scheduled statement takes effect.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StartTime {
    /// `at 3s`: an absolute time, in microseconds since the start of the run.
    At(u64),
    /// `after 500ms`: a delay, in microseconds from the time when the script reaches the statement.
    After(u64),
}

impl Timing {
    /// Returns `action` with this timing applied: delayed until the start time, if any, and undone after the duration,
    /// if any. An `after` delay counts from `now`.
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
    /// Translates the fault into simulation actions. Expressions such as `leader` are resolved against the current
    /// state.
    pub(super) fn to_actions(
        &self,
        resolver: &MemberResolver<'_>,
    ) -> Result<Vec<Action>, ResolveError> {
        match self {
            Fault::Members(fault, members) => resolver.fault_action_per_member(members, *fault),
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
                if actions.is_empty() {
                    Err("no such message is in flight".to_owned())
                } else {
                    Ok(actions)
                }
            }
            Fault::ResetNetwork => Ok(vec![Action::ResetNetwork]),
        }
    }
}

/// Returns whether `fault` can be applied to an in-flight message. `Hold` suspends delivery, so it needs a message that
/// isn't held yet. `Release` resumes delivery, so it needs a held message.
///
/// `held` says whether this message is held individually, for example by the statement `hold messages`. A hold on the
/// message's whole link doesn't count.
fn is_applicable_to_message(fault: MessageFault, held: bool) -> bool {
    match fault {
        MessageFault::Hold => !held,
        MessageFault::Release => held,
        MessageFault::Drop | MessageFault::Duplicate | MessageFault::Deliver => true,
    }
}

impl LinkEndpoints {
    /// Expands the endpoints into distinct `(sender, receiver)` links, in the order in which the script names them.
    /// Fails if the result is empty, as for `infra1 -> infra1`.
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
        if !links.is_empty() {
            return Ok(links);
        }
        match from.first() {
            Some(Address::Member(id)) => Err(format!(
                "there is no link from {} to itself",
                member_name(resolver.world, *id)
            )),
            _ => Err("there are no links between clients".to_owned()),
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
