//! Plays a [`LogHistory`] on the engine, with only timeouts, writes, partitions, crashes and restarts.
//!
//! Each election takes place on a healed network. A partition then separates each follower from the leader as soon as
//! it must receive nothing more, and the leader's crash ends the term. No clock is stopped, so the user can take over
//! at any moment. Instead, a member that is about to start an unwanted election is restarted.
//!
//! Lessons and homework that use `start logs` depend on the exact run, which a test pins with trace hashes.

use crate::analysis::{DemonstrationGoal, GivenLogs, LeaderTerm, LogHistory};
use crate::notation::Notation;
use quorum_cluster::{Action, ClientId, EtcdVersion, Packet, World, WorldOptions};
use quorum_kv::Request;
use quorum_raft::{Index, Message, Node, NodeId, Role, Term};
use quorum_timeline::{Position, Session, Setup};

/// The time between actions that a viewer should see one after the other.
const PAUSE_US: u64 = 5_000;
/// The least time that remains on every election timer at the end of a history.
const MIN_TIMER_REMAINING_US: u64 = 60_000;
/// The number of simulation steps after which a wait fails.
const WAIT_LIMIT_STEPS: u32 = 20_000;

/// The engine didn't follow the history, because of options that differ from [`LogHistory::options`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ReplayFailure;

type ReplayResult<T = ()> = Result<T, ReplayFailure>;

/// A finished run that produces given logs, and may continue to a [`DemonstrationGoal`].
#[derive(Clone, Debug)]
pub struct Demonstration {
    pub session: Session,
    /// All terms of the run, including those after the given logs.
    pub history: LogHistory,
    /// The position at which each of these terms starts.
    pub term_starts: Vec<Position>,
    /// The position at which the members have the given logs, and no leader.
    pub given_logs_position: Position,
}

impl LogHistory {
    /// Returns the preset *Basic Raft (Figure 2)*. If a follower must receive only some of a new leader's older entries,
    /// each message carries one entry.
    pub fn options(&self) -> WorldOptions {
        let mut options =
            WorldOptions::with_members(self.final_logs().rows.len()).with_paper_rules();
        for (position, term) in self.terms.iter().enumerate() {
            let before = &self.logs_before(position).rows;
            if before
                .iter()
                .zip(&term.logs.rows)
                .any(|(old, new)| old != new && new.len() < before[term.leader].len())
            {
                options.raft.max_bytes_per_message = 1;
            }
        }
        options
    }

    /// Plays the history in a new session. At its end, all members are followers, the network is healed, and no message
    /// is in flight. Returns the position at which each term starts.
    ///
    /// # Errors
    /// Fails if the session's options prevent these logs.
    pub fn replay(&self, session: &mut Session) -> ReplayResult<Vec<Position>> {
        let mut driver = Driver { session };
        let starts = driver.play_terms(&self.terms)?;
        driver.restart_timers_below(MIN_TIMER_REMAINING_US)?;
        Ok(starts)
    }

    /// Plays the history, followed by the terms that achieve `goal`. Returns `None` if no run achieves it.
    pub fn demonstrate(&self, goal: Option<DemonstrationGoal>) -> Option<Demonstration> {
        self.demonstrate_with(goal, EtcdVersion::default(), &Notation::default())
    }

    /// Does the same as [`Self::demonstrate`], with the given version of etcd and the names of `notation`.
    pub fn demonstrate_with(
        &self,
        goal: Option<DemonstrationGoal>,
        version: EtcdVersion,
        notation: &Notation,
    ) -> Option<Demonstration> {
        let history = goal.map_or_else(|| Some(self.clone()), |goal| self.continued(goal))?;
        let setup = Setup::new(version).with_paper_preset(true);
        let mut session = Session::with_setup(history.options(), 1, setup).ok()?;
        if let Some(names) = notation.custom_names().map(<[String]>::to_vec) {
            session.act(Action::NameMembers { names }).ok()?;
        }
        let mut term_starts = self.replay(&mut session).ok()?;
        let given_logs_position = session.position();
        if let [earlier @ .., last] = &history.terms[self.terms.len()..] {
            let mut driver = Driver {
                session: &mut session,
            };
            term_starts.extend(driver.play_terms(earlier).ok()?);
            term_starts.push(driver.elect(last).ok()?);
            if !matches!(goal, Some(DemonstrationGoal::Win(_))) {
                driver.replicate(last).ok()?;
            }
        }
        Some(Demonstration {
            session,
            history,
            term_starts,
            given_logs_position,
        })
    }
}

impl GivenLogs {
    /// Returns the members' persisted logs, or `None` if one is compacted or has a term above 255.
    pub fn from_world(world: &World) -> Option<GivenLogs> {
        let rows = world.members().map(|member| {
            let state =
                Some(member.persistent_state()).filter(|it| it.snapshot.index == Index(0))?;
            state
                .entries
                .iter()
                .map(|entry| u8::try_from(entry.term.0).ok())
                .collect()
        });
        Some(GivenLogs {
            rows: rows.collect::<Option<_>>()?,
        })
    }
}

struct Driver<'a> {
    session: &'a mut Session,
}

impl Driver<'_> {
    fn play_terms(&mut self, terms: &[LeaderTerm]) -> ReplayResult<Vec<Position>> {
        let mut starts = Vec::new();
        for term in terms {
            starts.push(self.elect(term)?);
            self.replicate(term)?;
            self.depose(term)?;
        }
        Ok(starts)
    }

    /// Elects the term's leader, and returns the position just before its first timeout.
    fn elect(&mut self, term: &LeaderTerm) -> ReplayResult<Position> {
        self.pause(PAUSE_US)?;
        let start = self.session.position();
        self.skip_terms_before(term)?;
        // The vote request restarts the timers once it arrives.
        let WorldOptions { network, disk, .. } = *self.session.options();
        self.restart_timers_below(
            network.latency_us + network.jitter_us + disk.write_us + disk.sync_us + disk.jitter_us,
        )?;
        self.act(Action::TimeOutNow {
            member: node_id(term.leader),
        })?;
        self.wait_until(&|world| {
            node(world, term.leader).is_some_and(|it| it.role() == Role::Leader)
        })?;
        Ok(start)
    }

    /// Uses up the terms that have no leader, by letting the next leader time out in isolation.
    fn skip_terms_before(&mut self, term: &LeaderTerm) -> ReplayResult {
        let (member, current) = (
            node_id(term.leader),
            node(self.session.world(), term.leader)
                .ok_or(ReplayFailure)?
                .term(),
        );
        let skipped = current.0 + 1..term.term.into();
        // The only member of a cluster times out again before its vote is durable.
        let isolates = !skipped.is_empty() && term.logs.rows.len() > 1;
        if isolates {
            self.act(Action::Partition {
                groups: vec![vec![member]],
            })?;
        }
        for _ in skipped {
            self.act(Action::TimeOutNow { member })?;
        }
        if isolates {
            self.wait_until(&is_idle)?;
            self.act(Action::Heal)?;
        }
        Ok(())
    }

    /// Makes the leader append its entries, and gives each follower exactly its part of the leader's log.
    fn replicate(&mut self, term: &LeaderTerm) -> ReplayResult {
        // Let the other votes arrive. No entry can reach a follower this soon.
        self.pause(self.session.options().network.latency_us)?;
        let (rows, log) = (&term.logs.rows, &term.logs.rows[term.leader]);
        let mut length = log.partition_point(|it| *it < term.term);
        loop {
            self.replicate_prefix(term, &log[..length])?;
            let ends = rows
                .iter()
                .filter(|row| row.len() > length && log.starts_with(row));
            let Some(end) = ends.map(Vec::len).min() else {
                return Ok(());
            };
            self.disconnect_finished(term, &log[..end])?;
            for _ in length..end {
                let request = Request::put("x", nth_value(self.session.operations().len()));
                self.act(Action::Request {
                    client: ClientId(0),
                    member: node_id(term.leader),
                    request,
                })?;
                // The next write must not overtake this one.
                self.pause(self.session.options().client_network.jitter_us + 1)?;
            }
            length = end;
        }
    }

    /// Runs until every follower has its part of `sent`, and the leader has heard so.
    fn replicate_prefix(&mut self, term: &LeaderTerm, sent: &[u8]) -> ReplayResult {
        for _ in 0..WAIT_LIMIT_STEPS {
            let connected = self.disconnect_finished(term, sent)?;
            let world = self.session.world();
            if connected.iter().all(|it| has_prefix(world, *it, sent)) && is_idle(world) {
                return Ok(());
            }
            self.step()?;
        }
        Err(ReplayFailure)
    }

    /// Partitions the leader from the followers that have their final log of this term, if `sent` would change it.
    /// Returns the leader's side.
    fn disconnect_finished(&mut self, term: &LeaderTerm, sent: &[u8]) -> ReplayResult<Vec<usize>> {
        let (world, rows) = (self.session.world(), &term.logs.rows);
        let (finished, connected): (Vec<usize>, Vec<usize>) = term
            .logs
            .members()
            .partition(|it| !rows[*it].starts_with(sent) && has_prefix(world, *it, &rows[*it]));
        if finished
            .iter()
            .any(|it| world.connected(node_id(term.leader), node_id(*it)))
        {
            let groups =
                [&connected, &finished].map(|side| side.iter().copied().map(node_id).collect());
            self.act(Action::Partition {
                groups: groups.into(),
            })?;
        }
        Ok(connected)
    }

    /// Ends the term by restarting its leader, and checks the result.
    fn depose(&mut self, term: &LeaderTerm) -> ReplayResult {
        let member = node_id(term.leader);
        self.pause(PAUSE_US)?;
        self.act(Action::Crash { member })?;
        self.pause(PAUSE_US)?;
        self.wait_until(&|world| world.messages_in_flight().next().is_none() && is_idle(world))?;
        if self.session.world().check(&Action::Heal).is_ok() {
            self.act(Action::Heal)?;
        }
        self.act(Action::Restart { member })?;
        let logs = GivenLogs::from_world(self.session.world());
        (logs.as_ref() == Some(&term.logs))
            .then_some(())
            .ok_or(ReplayFailure)
    }

    /// Restarts each member whose election timer would expire within `us`.
    fn restart_timers_below(&mut self, us: u64) -> ReplayResult {
        let deadline = self.session.now().after(us);
        let expiring = self.session.world().members().filter_map(|member| {
            let server = member.server()?;
            let timer = server.node().election_timer()?;
            let expiry = member
                .time_of_tick(server.tick_count() + timer.timeout.saturating_sub(timer.elapsed))?;
            (expiry <= deadline).then(|| member.id())
        });
        for member in expiring.collect::<Vec<NodeId>>() {
            self.act(Action::Crash { member })?;
            self.act(Action::Restart { member })?;
        }
        Ok(())
    }

    fn wait_until(&mut self, condition: &dyn Fn(&World) -> bool) -> ReplayResult {
        for _ in 0..WAIT_LIMIT_STEPS {
            if condition(self.session.world()) {
                return Ok(());
            }
            self.step()?;
        }
        Err(ReplayFailure)
    }

    fn step(&mut self) -> ReplayResult {
        let next = self.session.world().next_time().ok_or(ReplayFailure)?;
        self.restart_timers_below(next.since(self.session.now()))?;
        // A restart may have cancelled the event, and another timer may be next.
        if self.session.world().next_time() == Some(next) {
            self.session.step();
        }
        Ok(())
    }

    fn pause(&mut self, us: u64) -> ReplayResult {
        self.restart_timers_below(us)?;
        self.session.advance(us);
        Ok(())
    }

    fn act(&mut self, action: Action) -> ReplayResult {
        self.session.act(action).map_err(|_| ReplayFailure)
    }
}

/// Returns `a` to `z`, then `aa` and so on. A number could be mistaken for a term or an index.
fn nth_value(n: usize) -> String {
    let letters = (n / 26).checked_sub(1).into_iter().chain([n]);
    letters
        .map(|it| char::from(b'a' + (it % 26) as u8))
        .collect()
}

fn node_id(member: usize) -> NodeId {
    NodeId(member as u64 + 1)
}

fn node(world: &World, member: usize) -> Option<&Node> {
    Some(world.member(node_id(member))?.server()?.node())
}

fn has_prefix(world: &World, member: usize, prefix: &[u8]) -> bool {
    let term = node(world, member).and_then(|it| it.term_at(Index(prefix.len() as u64)));
    prefix
        .last()
        .is_none_or(|last| term == Some(Term((*last).into())))
}

/// Returns whether all disks are synced, and only heartbeats are in flight.
fn is_idle(world: &World) -> bool {
    let is_heartbeat = |packet: &Packet| matches!(packet, Packet::Raft(sent) if matches!(sent.message, Message::Heartbeat { .. } | Message::HeartbeatResponse { .. }));
    world.members().all(|member| member.disk().unsynced() == 0)
        && world
            .messages_in_flight()
            .all(|(_, flight)| is_heartbeat(&flight.payload))
}
