//! Judges whether a condition holds, and says what is the case instead.

use super::members::{Members, Quantifier};
use super::number::Quantity;
use super::resolver::{MemberResolver, Names, name, names, role};
use super::shop;
use super::state::{MemberState, entry_words, request_words, word};
use super::syntax::{Answer, Condition, EntryState, Equality, RoleWord, Test, Trait};
use quorum_cluster::{self as cluster, ClientId, Command, Member, Operation, Outcome};
use quorum_kv::{KeyRange, Request, ResponseBody, Revision};
use quorum_raft::quorum::majority;
use quorum_raft::{Entry, Index, Node, NodeId, Payload, Role, Term};
use quorum_timeline::Moment;

/// A moment to be judged.
pub(super) struct Judge<'a> {
    pub(super) resolver: MemberResolver<'a>,
    /// The world with the requests of clients, and with what the checker has found.
    pub(super) moment: Moment<'a>,
}

impl Condition {
    /// Whether it holds at a moment.
    pub fn holds(&self, moment: Moment<'_>, names: &Names) -> bool {
        let world = moment.world();
        let resolver = MemberResolver { world, names };
        Judge { resolver, moment }.holds(self)
    }
}

/// Whether a test holds, or why it cannot be judged: it refers to a member that does not exist.
type Judged = Result<bool, String>;

impl Judge<'_> {
    /// Whether all tests of a condition hold. If a test refers to nobody (the leader while there is none), neither it
    /// nor its negation holds.
    pub(super) fn holds(&self, condition: &Condition) -> bool {
        let mut tests = condition.tests.iter();
        tests.all(|(negated, test)| self.test(test) == Ok(!negated))
    }

    /// What is the case instead, for each test that does not hold.
    pub(super) fn found(&self, condition: &Condition) -> String {
        let failed = condition
            .tests
            .iter()
            .filter_map(|(negated, test)| match self.test(test) {
                Ok(holds) if holds != *negated => None,
                Ok(_) => Some(self.seen(test)),
                Err(nobody) => Some(nobody),
            });
        failed.collect::<Vec<_>>().join("; ")
    }

    fn member_state(&self, id: NodeId) -> Result<MemberState<'_>, String> {
        match self.resolver.world.member(id) {
            Some(member) => Ok(MemberState { member }),
            None => Err(format!("there is no {}", name(id))),
        }
    }

    fn member_states(&self) -> impl Iterator<Item = MemberState<'_>> {
        self.resolver
            .world
            .members()
            .map(|member| MemberState { member })
    }

    fn test(&self, test: &Test) -> Judged {
        match test {
            Test::LeaderKnown => Ok(self.leader_known()),
            Test::Same(one, other) => Ok(self.resolver.one(one)? == self.resolver.one(other)?),
            Test::Members(who, what) => {
                let has = |id| self.has(self.member_state(id)?, what);
                let members = self.resolver.resolve(who)?.into_iter();
                let holds = members.map(has).collect::<Result<Vec<bool>, _>>()?;
                let count = holds.iter().filter(|holds| **holds).count();
                Ok(match who.quantifier {
                    Quantifier::All => count == holds.len(),
                    Quantifier::Any => count > 0,
                    Quantifier::None => count == 0,
                    Quantifier::AtLeast(n) => count >= n,
                })
            }
            Test::Highest(number) => Ok(self
                .highest(number.quantity)
                .is_some_and(|(highest, _)| number.comparison.holds(highest, number.number))),
            Test::Equal(what, members) => Ok(self.difference(*what, members)?.is_none()),
            Test::Safe => Ok(!self.moment.checker().is_violated()),
            Test::Answer(client, answer) => Ok(self.answer(*client, answer)),
            Test::AnyAnswer(answer) => {
                let mut clients = (0..ClientId::COUNT).map(ClientId);
                Ok(clients.any(|client| self.answer(client, answer)))
            }
            Test::Stale(client) => Ok(self.is_stale(*client, false)),
            Test::LacksOwnWrite(client) => Ok(self.is_stale(*client, true)),
            Test::Awaited(request) => Ok(self.is_awaited(request)),
            Test::CanWrite => Ok(self.moment.world().is_write_available()),
            Test::Shop(test) => shop::holds(self.moment.world(), *test),
        }
    }

    /// Describes what is the case, about the same members as the test.
    fn seen(&self, test: &Test) -> String {
        match test {
            Test::LeaderKnown => self.roles(),
            Test::Same(one, other) => match (self.resolver.one(one), self.resolver.one(other)) {
                (Ok(one), Ok(other)) if one == other => format!("both are {}", name(one)),
                (Ok(one), Ok(other)) => {
                    format!("the first is {}, the second is {}", name(one), name(other))
                }
                (Err(nobody), _) | (_, Err(nobody)) => nobody,
            },
            Test::Members(who, what) => {
                let ids = self.resolver.resolve(who).unwrap_or_default();
                let seen = ids.iter().filter_map(|id| {
                    let member_state = self.member_state(*id).ok()?;
                    // Of many members, only those are named for which the test fails.
                    let spoils = match (who.quantifier, self.has(member_state, what)) {
                        (Quantifier::All, has) => has != Ok(true),
                        (Quantifier::None, has) => has != Ok(false),
                        (Quantifier::Any | Quantifier::AtLeast(_), _) => true,
                    };
                    spoils.then(|| self.seen_at(member_state, what))
                });
                let seen: Vec<String> = seen.collect();
                if seen.is_empty() {
                    // A negated test: it holds for everybody.
                    format!("it is true at {}", names(&ids))
                } else {
                    seen.join(", ")
                }
            }
            Test::Highest(number) => match self.highest(number.quantity) {
                Some((highest, id)) => {
                    format!("the highest is {highest}, at {}", name(id))
                }
                None => "no member is running".to_owned(),
            },
            Test::Equal(what, members) => match self.difference(*what, members) {
                Ok(Some(difference)) | Err(difference) => difference,
                Ok(None) => "they are equal".to_owned(),
            },
            Test::Safe => match violation(self.moment) {
                Some(violation) => violation,
                None => "no safety property was violated".to_owned(),
            },
            Test::Answer(client, _)
            | Test::Stale(Some(client))
            | Test::LacksOwnWrite(Some(client)) => self.answer_seen(*client),
            Test::AnyAnswer(_) if self.test(test) == Ok(true) => "at least one is".to_owned(),
            Test::AnyAnswer(_) => "none is".to_owned(),
            Test::Stale(None) if self.test(test) == Ok(true) => "at least one was".to_owned(),
            Test::Stale(None) => "none was".to_owned(),
            Test::LacksOwnWrite(None) if self.test(test) == Ok(true) => {
                "at least one does".to_owned()
            }
            Test::LacksOwnWrite(None) => "none does".to_owned(),
            Test::Awaited(_) if self.test(test) == Ok(true) => {
                "a client is waiting for it".to_owned()
            }
            Test::Awaited(_) => "no client is waiting for it".to_owned(),
            Test::CanWrite if self.test(test) == Ok(true) => {
                "the cluster accepts writes".to_owned()
            }
            Test::CanWrite => "the cluster cannot accept writes".to_owned(),
            Test::Shop(_) => shop::seen(self.moment.world()),
        }
    }

    fn roles(&self) -> String {
        let roles: Vec<String> = self.member_states().map(MemberState::role).collect();
        roles.join(", ")
    }

    /// Whether a running member leads and a majority of the voters, itself included, run, know
    /// it as the leader of its term, and are not cut off from it.
    fn leader_known(&self) -> bool {
        let Some(leader) = self.resolver.world.leader() else {
            return false;
        };
        let (id, term) = (leader.id(), MemberState { member: leader }.term());
        let conf = leader.server().map(|server| server.node().conf());
        let conf = conf.filter(|_| {
            let behaviour = self.resolver.world.options().behaviour();
            behaviour.majority_excludes_removed_members()
        });
        let belongs = |id| conf.is_none_or(|conf| conf.voters.contains(&id));
        let quorum = conf.map_or(self.resolver.quorum(), |conf| majority(conf.voters.len()));
        let knows = |member_state: &MemberState<'_>| {
            let (world, other) = (self.resolver.world, member_state.member.id());
            let known = |node: &Node| node.leader() == Some(id) && node.term() == term;
            member_state.node().is_some_and(known)
                && world.connected(id, other)
                && world.connected(other, id)
        };
        let voters = self
            .member_states()
            .filter(|member_state| belongs(member_state.member.id()));
        belongs(id) && voters.filter(knows).count() >= quorum
    }

    fn highest(&self, quantity: Quantity) -> Option<(u64, NodeId)> {
        self.member_states()
            .filter_map(|member_state| {
                Some((number_of(member_state, quantity)?, member_state.member.id()))
            })
            .max_by_key(|(number, id)| (*number, std::cmp::Reverse(*id)))
    }

    /// Whether a trait applies to a member.
    fn has(&self, member_state: MemberState<'_>, what: &Trait) -> Judged {
        Ok(match what {
            Trait::Role(word) => has_role(member_state.member, *word),
            Trait::Follows(leader) => {
                let leader = leader.as_ref().map(|leader| self.resolver.one(leader));
                let leader = leader.transpose()?;
                member_state.node().is_some_and(|node| {
                    node.role() == Role::Follower
                        && node.leader().is_some()
                        && (leader.is_none() || node.leader() == leader)
                })
            }
            Trait::Reaches(others) => {
                let from = member_state.member.id();
                let others = self.resolver.members(others)?;
                others
                    .iter()
                    .all(|to| self.resolver.world.connected(from, *to))
            }
            Trait::Number(number) => number_of(member_state, number.quantity)
                .is_some_and(|value| number.comparison.holds(value, number.number)),
            Trait::Value(key, wanted) => member_state
                .store()
                .is_some_and(|store| store.get(key).map(|kv| &kv.value) == wanted.as_ref()),
            Trait::Entry(index, term, state) => has_entry(member_state, *index, *term, *state),
            Trait::LogHas(request) => member_state
                .entries()
                .any(|entry| is_entry_of(entry, request)),
            Trait::LostWrite => self.lost_write(member_state).is_some(),
        })
    }

    /// Describes what is the case at a member.
    fn seen_at(&self, member_state: MemberState<'_>, what: &Trait) -> String {
        let name = member_state.name();
        match what {
            Trait::Role(_) | Trait::Follows(_) => member_state.role(),
            Trait::Reaches(_) => {
                let from = member_state.member.id();
                let reached = |id: &NodeId| *id != from && self.resolver.world.connected(from, *id);
                let ids = self.resolver.world.members().map(Member::id);
                let reached: Vec<NodeId> = ids.filter(reached).collect();
                format!("{name} reaches {}", names(&reached))
            }
            Trait::Number(number) => match number_of(member_state, number.quantity) {
                Some(value) => format!("{} is {value} at {name}", number.quantity),
                None => format!("{name} is crashed"),
            },
            Trait::Value(key, _) => match member_state.store().map(|store| store.get(key)) {
                Some(Some(kv)) => format!("{} = {} at {name}", word(key), word(&kv.value)),
                Some(None) => format!("{} has no value at {name}", word(key)),
                None => format!("{name} is crashed"),
            },
            Trait::Entry(index, ..) => entry_seen(member_state, *index),
            Trait::LostWrite => match self.lost_write(member_state) {
                Some(entry) => format!(
                    "entry {} at {name} is lost ({})",
                    entry.index,
                    entry_words(entry)
                ),
                None => format!("all writes in {name}'s log are or may be committed"),
            },
            Trait::LogHas(request) => {
                let wanted = |entry: &&Entry| is_entry_of(entry, request);
                match member_state.entries().find(wanted) {
                    Some(entry) => format!(
                        "{name}'s log has {} as entry {}",
                        request_words(request),
                        entry.index
                    ),
                    None => format!(
                        "{name}'s log has {} entries, none of them {}",
                        member_state.entries().count(),
                        request_words(request)
                    ),
                }
            }
        }
    }

    /// The first difference between members; `None` if they are equal.
    fn difference(&self, what: Equality, members: &Members) -> Result<Option<String>, String> {
        let members = self.resolver.members(members)?.into_iter();
        let member_states = members.map(|id| self.member_state(id));
        let member_states = member_states.collect::<Result<Vec<_>, _>>()?;
        let Some((first, others)) = member_states.split_first() else {
            return Ok(None);
        };
        let mut differences = others.iter().map(|other| match what {
            Equality::Logs => log_difference(*first, *other),
            Equality::Stores => store_difference(*first, *other),
        });
        if others.is_empty() && what == Equality::Stores && first.store().is_none() {
            return Ok(Some(format!("{} is crashed", first.name())));
        }
        Ok(differences.find_map(|difference| difference))
    }

    fn latest(&self, client: ClientId) -> Option<&Operation> {
        let mut operations = self.moment.operations().iter().rev();
        operations.find(|operation| operation.client == client)
    }

    /// Whether a command of the client is running. It may not have sent its request yet.
    fn runs(&self, client: ClientId) -> bool {
        let world = self.resolver.world;
        world.options().behaviour().running_commands_are_pending()
            && world.programs().any(|running| running.client == client)
    }

    fn answer(&self, client: ClientId, answer: &Answer) -> bool {
        if self.runs(client) {
            return *answer == Answer::Pending;
        }
        let Some(operation) = self.latest(client) else {
            return false;
        };
        match (answer, &operation.returned) {
            (Answer::Pending, returned) => returned.is_none(),
            (_, None) => false,
            (Answer::Given, Some(_)) => true,
            (Answer::Is(wanted), Some((_, Outcome::Answered(response)))) => {
                answer_text(response).is_some_and(|text| text == wanted.as_bytes())
            }
            (Answer::Nothing, Some((_, Outcome::Answered(response)))) => {
                answer_text(response).is_none()
            }
            (Answer::Fails(wanted), Some((_, Outcome::Failed(error)))) => wanted
                .as_ref()
                .is_none_or(|wanted| *wanted == error.to_string()),
            (_, Some(_)) => false,
        }
    }

    /// Whether a client waits for the answer to this request.
    fn is_awaited(&self, request: &Request) -> bool {
        let mut operations = self.moment.operations().iter();
        operations.any(|one| one.returned.is_none() && one.request() == Some(request))
    }

    /// Whether the latest read of a client, or without one that of any client, was stale: a newer write had been acknowledged before the
    /// client asked. `own`: only the client's own writes count.
    fn is_stale(&self, client: Option<ClientId>, own: bool) -> bool {
        let Some(client) = client else {
            let mut clients = (0..ClientId::COUNT).map(ClientId);
            return clients.any(|client| self.is_stale(Some(client), own));
        };
        let Some(read) = self.latest(client) else {
            return false;
        };
        let (Some(Request::Range(range)), Some(answered)) = (read.request(), revision(read)) else {
            return false;
        };
        let keys = KeyRange::new(&range.key, &range.range_end);
        let mut operations = self.moment.operations().iter();
        range.revision <= 0
            && operations.any(|write| {
                let is_write = matches!(
                    write.request(),
                    Some(Request::Put(_) | Request::DeleteRange(_))
                );
                let key = write.request().and_then(Request::key);
                is_write
                    && (!own || write.client == client)
                    && key.is_some_and(|key| keys.contains(key))
                    && matches!(write.returned, Some((told, _)) if told <= read.called)
                    && revision(write).is_some_and(|written| written > answered)
            })
    }

    /// A write in a member's log that is lost, since another member has committed a different entry at its index.
    fn lost_write<'b>(&self, member_state: MemberState<'b>) -> Option<&'b Entry> {
        let is_lost = |entry: &&Entry| {
            let is_write = matches!(entry.payload, Payload::Command(_));
            is_write && self.member_states().any(|other| other.has_replaced(entry))
        };
        let open = member_state
            .entries()
            .filter(|entry| entry.index > member_state.commit());
        { open }.find(is_lost)
    }

    fn answer_seen(&self, client: ClientId) -> String {
        let Some(operation) = self.latest(client) else {
            return format!("{client} has not sent a request");
        };
        let asked = operation.request().map_or_else(String::new, request_words);
        match &operation.returned {
            None => format!("{client} is waiting for a response to {asked}"),
            Some((_, Outcome::Failed(error))) => format!("{asked} failed: {error}"),
            Some((_, Outcome::Answered(response))) => match answer_text(response) {
                Some(text) => format!("{asked} returned {}", word(&text.into())),
                None => format!("{asked} returned nothing"),
            },
        }
    }
}

/// Describes the first violation of a safety property.
pub(super) fn violation(moment: Moment<'_>) -> Option<String> {
    let found = moment.violations().first().map(ToString::to_string);
    let is_violated = moment.checker().is_violated();
    is_violated.then(|| found.unwrap_or_else(|| "a safety property was violated".to_owned()))
}

/// The revision of the store in an answer.
fn revision(operation: &Operation) -> Option<Revision> {
    match &operation.returned {
        Some((_, Outcome::Answered(answer))) => Some(answer.response()?.revision),
        _ => None,
    }
}

/// The text that stands for an answer; `None` for a key without value.
fn answer_text(answer: &cluster::CallResponse) -> Option<Vec<u8>> {
    let Some(response) = answer.response() else {
        // Answers about maintenance and the membership have no response of the store.
        return Some(b"OK".to_vec());
    };
    match &response.body {
        ResponseBody::Range(range) => range.kvs.first().map(|kv| kv.value.to_vec()),
        ResponseBody::DeleteRange(delete) => Some(delete.deleted.to_string().into_bytes()),
        _ => Some(b"OK".to_vec()),
    }
}

fn has_role(member: &Member, word: RoleWord) -> bool {
    let is = role(member);
    match word {
        RoleWord::Leader => is == Some(Role::Leader),
        RoleWord::Follower => is == Some(Role::Follower),
        RoleWord::Candidate => is == Some(Role::Candidate),
        RoleWord::PreCandidate => is == Some(Role::PreCandidate),
        RoleWord::Running => is.is_some(),
        RoleWord::Crashed => is.is_none(),
    }
}

fn number_of(member_state: MemberState<'_>, quantity: Quantity) -> Option<u64> {
    Some(match quantity {
        Quantity::Term => member_state.term().0,
        Quantity::Commit => member_state.commit().0,
        Quantity::Applied => member_state.applied()?.0,
        Quantity::Last => member_state.last().0,
        Quantity::Synced => member_state.synced().0,
        Quantity::Revision => member_state.store()?.revision().0,
    })
}

fn has_entry(
    member_state: MemberState<'_>,
    index: Index,
    term: Option<Term>,
    state: EntryState,
) -> bool {
    let entry = member_state.entry(index);
    let same = entry.is_some_and(|entry| term.is_none_or(|term| entry.term == term));
    match state {
        EntryState::Missing => !same,
        EntryState::Stored => same,
        EntryState::Synced => same && index <= member_state.synced(),
        EntryState::Committed => same && index <= member_state.commit(),
        EntryState::Applied => {
            same && member_state
                .applied()
                .is_some_and(|applied| index <= applied)
        }
    }
}

fn entry_seen(member_state: MemberState<'_>, index: Index) -> String {
    let name = member_state.name();
    let Some(entry) = member_state.entry(index) else {
        return format!("{name} has no entry {index} (last {})", member_state.last());
    };
    let state = if member_state
        .applied()
        .is_some_and(|applied| index <= applied)
    {
        "applied"
    } else if index <= member_state.commit() {
        "committed"
    } else if index <= member_state.synced() {
        "synced"
    } else {
        "stored"
    };
    format!(
        "entry {index} at {name} is {state} ({})",
        entry_words(entry)
    )
}

fn is_entry_of(entry: &Entry, request: &Request) -> bool {
    match &entry.payload {
        Payload::Command(data) => {
            Command::decode(data).is_some_and(|command| command.request() == Some(request))
        }
        Payload::Noop | Payload::ConfChange(_) => false,
    }
}

fn log_difference(one: MemberState<'_>, other: MemberState<'_>) -> Option<String> {
    let last = one.last().max(other.last());
    let differs = |index: &Index| one.entry(*index) != other.entry(*index);
    let index = (1..=last.0).map(Index).find(differs)?;
    let words = |member_state: MemberState<'_>| match member_state.entry(index) {
        Some(entry) => entry_words(entry),
        None => "nothing".to_owned(),
    };
    Some(format!(
        "entry {index} is `{}` at {} and `{}` at {}",
        words(one),
        one.name(),
        words(other),
        other.name()
    ))
}

fn store_difference(one: MemberState<'_>, other: MemberState<'_>) -> Option<String> {
    let (Some(left), Some(right)) = (one.store(), other.store()) else {
        let crashed = if one.store().is_none() { one } else { other };
        return Some(format!("{} is crashed", crashed.name()));
    };
    if left == right {
        return None;
    }
    let (revision, other_revision) = (left.revision().0, right.revision().0);
    let mut keys = left.iter().chain(right.iter()).map(|kv| &kv.key);
    let key = keys.find(|key| left.get(key) != right.get(key));
    Some(format!(
        "the stores of {} (revision {revision}) and {} (revision {other_revision}) differ{}",
        one.name(),
        other.name(),
        key.map_or(String::new(), |key| format!(" in {}", word(key)))
    ))
}

#[cfg(test)]
mod tests;
