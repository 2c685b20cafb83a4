//! Plays a script in a session.

use super::judge::{Judge, violation};
use super::members::{Group, Members, Target};
use super::resolver::{MemberResolver, Names, Nobody};
use super::shop;
use super::state::MemberState;
use super::syntax::{Maintenance, Membership, Script, Statement, StatementKind};
use quorum_cluster::{
    Action, ActionError, Call, ClientId, ClientSubcommand, DataChange, MemberFault, NewMember,
    Program, Restore, Security, WorldOptionsError, backup_data_dir, default_data_dir, default_name,
    default_peer_url, member_id, with_tls_prefix,
};
use quorum_kv::{CompactionRequest, Request};
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::Session;
use std::fmt;

/// A script being played.
///
/// The runner owns no world and no clock: [`Runner::next`] is handed the session and a limit in
/// virtual time, and does the next small thing within it. Between two calls others may look at the
/// session, draw it, even act on it.
#[derive(Clone, Debug)]
pub struct Runner {
    script: Script,
    /// The place of the statement to be played next, or being played.
    at: usize,
    /// How far that statement has come; `None` before it has begun.
    stage: Option<Stage>,
    names: Names,
    verdict: Option<Verdict>,
}

/// How far a statement has come.
#[derive(Clone, Copy, Debug)]
enum Stage {
    /// The statement takes no time, and has not been carried out yet.
    Due,
    /// The statement takes until this moment at most.
    Until(SimTime),
    /// The statement takes this many more events.
    Events(u64),
}

/// The result of a step of a statement.
enum Step {
    /// An event happened, and there is more to do.
    Moved,
    /// The limit is reached.
    Paused,
    /// The statement has been played.
    Done,
}

/// How a statement failed, and what was found.
type Failed = (FailureKind, String);

/// What a call of [`Runner::next`] did.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Progress {
    /// The statement of this line is about to be played: nothing has happened yet.
    Began {
        /// The line.
        line: usize,
    },
    /// The session has moved on: an event happened, an action was carried out, or the clock was
    /// moved.
    Moved,
    /// The limit is reached: nothing more can happen until it is raised.
    Paused,
    /// The script is at its end. Further calls change nothing.
    Finished(Verdict),
}

/// How a script ended.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// Everything was done, and every expectation held.
    Passed,
    /// A statement could not be played, or demanded what was not the case.
    Failed(Box<Failure>),
}

/// The statement at which a script failed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Failure {
    pub line: usize,
    /// The statement as it was written.
    pub statement: String,
    pub kind: FailureKind,
    /// What was the case instead, or why it was impossible.
    pub found: String,
    pub time: SimTime,
    /// The state of the members at that moment, one line each.
    pub state: Vec<String>,
}

/// How a statement can fail.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FailureKind {
    /// An `expect` did not hold.
    Expectation,
    /// A `wait until` did not come true in time.
    Timeout {
        /// How long it could take, in microseconds.
        within_us: u64,
    },
    /// What the statement asks for is impossible now.
    Impossible,
    /// A safety property of Raft was violated, and the script does not say that this would happen.
    Violation,
}

/// A failure in several lines, without the script's name.
impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (wrong, found) = match self.kind {
            FailureKind::Expectation => ("expectation failed".to_owned(), "found:"),
            FailureKind::Timeout { within_us } => {
                let within = SimTime(within_us);
                (format!("timed out after {within}"), "found:")
            }
            FailureKind::Impossible => ("cannot run this statement".to_owned(), "because"),
            FailureKind::Violation => ("safety violation".to_owned(), "found:"),
        };
        writeln!(f, "line {}: {wrong}: {}", self.line, self.statement)?;
        writeln!(f, "  {found} {}", self.found)?;
        write!(f, "  at {}:", self.time)?;
        for member in &self.state {
            write!(f, "\n    {member}")?;
        }
        Ok(())
    }
}

impl Script {
    /// The session in which this script plays, at time 0. `seed` replaces the script's own.
    ///
    /// # Errors
    /// None for a script that was parsed: its options have been validated.
    pub fn session(&self, seed: Option<u64>) -> Result<Session, WorldOptionsError> {
        Session::new(self.start.options.clone(), seed.unwrap_or(self.start.seed))
    }
}

impl Runner {
    /// A runner at the beginning of a script.
    pub fn new(script: Script) -> Runner {
        Runner {
            script,
            at: 0,
            stage: None,
            names: Names::new(),
            verdict: None,
        }
    }

    /// A runner at a later statement, by its place. `names` are those that the statements before it have given.
    pub fn resume(script: Script, place: usize, names: Names) -> Runner {
        Runner {
            at: place,
            names,
            ..Runner::new(script)
        }
    }

    pub fn script(&self) -> &Script {
        &self.script
    }

    /// The place of the statement that is played next or being played, from 0; at the end, the number of statements.
    pub fn place(&self) -> usize {
        self.at
    }

    /// The members that the names of the script stand for so far.
    pub fn names(&self) -> &Names {
        &self.names
    }

    /// The statement that is played next or being played; `None` at the end.
    pub fn statement(&self) -> Option<&Statement> {
        self.script.statements.get(self.at)
    }

    /// Plays the whole script.
    pub fn run(&mut self, session: &mut Session) -> Verdict {
        loop {
            if let Progress::Finished(verdict) = self.next(session, SimTime(u64::MAX)) {
                return verdict;
            }
        }
    }

    /// Does the next small thing: begins a statement, carries it out, or lets one event happen
    /// that it waits for. The session's clock never passes `limit`.
    pub fn next(&mut self, session: &mut Session, limit: SimTime) -> Progress {
        if let Some(verdict) = &self.verdict {
            return Progress::Finished(verdict.clone());
        }
        if session.checker().is_violated()
            && !self.script.speaks_of_safety()
            && let Some(found) = violation(session.moment())
        {
            return self.fail(session, (FailureKind::Violation, found));
        }
        let Some(statement) = self.script.statements.get(self.at) else {
            return self.finish(Verdict::Passed);
        };
        let Some(stage) = self.stage else {
            let line = statement.line;
            self.stage = Some(first_stage(&statement.kind, session.now()));
            return Progress::Began { line };
        };
        match self.go_on(session, limit, stage) {
            Ok(Step::Moved) => Progress::Moved,
            Ok(Step::Paused) => Progress::Paused,
            Ok(Step::Done) => {
                self.at += 1;
                self.stage = None;
                Progress::Moved
            }
            Err(failed) => self.fail(session, failed),
        }
    }

    fn finish(&mut self, verdict: Verdict) -> Progress {
        self.verdict = Some(verdict.clone());
        Progress::Finished(verdict)
    }

    fn fail(&mut self, session: &Session, (kind, found): Failed) -> Progress {
        let last = self.script.statements.last();
        let (line, statement) = match self.statement().or(last) {
            Some(statement) => (statement.line, statement.text.clone()),
            None => (0, String::new()),
        };
        let members = session.world().members();
        let failure = Failure {
            line,
            statement,
            kind,
            found,
            time: session.now(),
            state: members
                .map(|member| MemberState { member }.summary())
                .collect(),
        };
        self.finish(Verdict::Failed(Box::new(failure)))
    }

    /// Plays a step of the current statement.
    fn go_on(
        &mut self,
        session: &mut Session,
        limit: SimTime,
        stage: Stage,
    ) -> Result<Step, Failed> {
        let statement = &self.script.statements[self.at];
        match (&statement.kind, stage) {
            (StatementKind::Let { name, target }, _) => {
                let member = self.resolver(session).one(target).map_err(impossible)?;
                self.names.insert(name.clone(), member);
                Ok(Step::Done)
            }
            (StatementKind::Start(start), _) => {
                let started = Session::new(start.options.clone(), start.seed);
                *session = started.map_err(|error| impossible(error.to_string()))?;
                self.names.clear();
                Ok(Step::Done)
            }
            (StatementKind::Expect(condition), _) => {
                let judge = self.judge(session);
                match judge.holds(condition) {
                    true => Ok(Step::Done),
                    false => Err((FailureKind::Expectation, judge.found(condition))),
                }
            }
            (StatementKind::WaitUntil { condition, .. }, _)
                if self.judge(session).holds(condition) =>
            {
                Ok(Step::Done)
            }
            (kind, Stage::Until(end)) => match (kind, pass(session, end, limit)) {
                (
                    StatementKind::WaitUntil {
                        condition,
                        within_us,
                    },
                    Step::Done,
                ) => {
                    let within_us = *within_us;
                    let found = self.judge(session).found(condition);
                    Err((FailureKind::Timeout { within_us }, found))
                }
                (_, step) => Ok(step),
            },
            (_, Stage::Events(0)) => Ok(Step::Done),
            (_, Stage::Events(_)) if session.world().next_time().is_none() => {
                let found = "no more events are scheduled";
                Err(impossible(found.to_owned()))
            }
            (_, Stage::Events(left)) => {
                let step = pass(session, SimTime(u64::MAX), limit);
                if let Step::Moved = step {
                    self.stage = Some(Stage::Events(left - 1));
                }
                Ok(step)
            }
            (kind, Stage::Due) => {
                for action in self.actions(session, kind).map_err(impossible)? {
                    let refused = |error: ActionError| impossible(error.to_string());
                    session.act(action).map_err(refused)?;
                }
                Ok(Step::Done)
            }
        }
    }

    fn resolver<'a>(&'a self, session: &'a Session) -> MemberResolver<'a> {
        MemberResolver {
            world: session.world(),
            names: &self.names,
        }
    }

    fn judge<'a>(&'a self, session: &'a Session) -> Judge<'a> {
        Judge {
            resolver: self.resolver(session),
            moment: session.moment(),
        }
    }

    /// The actions of a statement. Its members are resolved now.
    fn actions(&self, session: &Session, kind: &StatementKind) -> Result<Vec<Action>, Nobody> {
        let resolver = self.resolver(session);
        match kind {
            StatementKind::Request {
                request,
                via,
                client,
            } => Ok(vec![Action::Request {
                client: *client,
                member: resolver.one(via)?,
                request: request.clone(),
            }]),
            StatementKind::Membership {
                change,
                via,
                client,
            } => {
                let (job, typed) = membership(&resolver, change)?;
                Ok(vec![ask(&resolver, *client, via, job, typed)?])
            }
            StatementKind::Maintenance { work, via, client } => {
                let (job, typed) = maintenance(&resolver, work)?;
                Ok(vec![ask(&resolver, *client, via, job, typed)?])
            }
            StatementKind::Client(signal, client) => {
                let (client, signal) = (*client, *signal);
                Ok(vec![Action::Signal { client, signal }])
            }
            StatementKind::Restore(members, from) => restore(&resolver, members, from),
            StatementKind::Join(members) => resolver.each(members, MemberFault::Join),
            StatementKind::Crash(members) => resolver.each(members, MemberFault::Crash),
            StatementKind::Restart(members) => resolver.each(members, MemberFault::Restart),
            StatementKind::Cut(groups) => Ok(vec![cut(&resolver, groups)?]),
            &StatementKind::Shop { workers, pods } => Ok(vec![Action::OpenShop { workers, pods }]),
            StatementKind::CrashWorkers(workers) => Ok(shop::crash(workers)),
            StatementKind::RestartWorkers(workers) => Ok(shop::restart(workers)),
            StatementKind::Kubectl(command, typed) => {
                Ok(vec![shop::kubectl(session.world(), command, typed)])
            }
            StatementKind::Heal => Ok(vec![Action::Heal]),
            StatementKind::TimeOut(target) => {
                Ok(vec![MemberFault::TimeOut.action(resolver.one(target)?)])
            }
            StatementKind::Fault(fault) => fault.actions(&resolver),
            StatementKind::Timed(kind, timing) => {
                let actions = self.actions(session, kind)?;
                let now = session.now();
                Ok(actions
                    .into_iter()
                    .map(|action| timing.of(action, now))
                    .collect())
            }
            StatementKind::Let { .. }
            | StatementKind::Wait(_)
            | StatementKind::WaitUntil { .. }
            | StatementKind::Step(_)
            | StatementKind::Start(_)
            | StatementKind::Expect(_) => Ok(Vec::new()),
        }
    }
}

fn impossible(because: String) -> Failed {
    (FailureKind::Impossible, because)
}

fn first_stage(kind: &StatementKind, now: SimTime) -> Stage {
    match kind {
        StatementKind::Wait(us) => Stage::Until(now.after(*us)),
        StatementKind::WaitUntil { within_us, .. } => Stage::Until(now.after(*within_us)),
        StatementKind::Step(events) => Stage::Events(*events),
        _ => Stage::Due,
    }
}

/// The command with which a client asks for a change of the membership, and how it is typed.
fn membership(
    resolver: &MemberResolver<'_>,
    change: &Membership,
) -> Result<(ClientSubcommand, String), Nobody> {
    let (call, typed) = match change {
        Membership::Add {
            member,
            learner,
            at,
        } => {
            let url = at.clone().unwrap_or_else(|| default_peer_url(*member));
            let peer_urls = vec![url];
            let learner = *learner;
            let call = Call::MemberAdd(NewMember { peer_urls, learner });
            (call, format!("member add infra{member}"))
        }
        Membership::Remove(target) => {
            let id = member_id(resolver.one(target)?);
            (Call::MemberRemove(id), format!("member remove {id:x}"))
        }
        Membership::Promote(target) => {
            let id = member_id(resolver.one(target)?);
            (Call::MemberPromote(id), format!("member promote {id:x}"))
        }
    };
    Ok((ClientSubcommand::Call(call), typed))
}

/// The same for maintenance.
fn maintenance(
    resolver: &MemberResolver<'_>,
    work: &Maintenance,
) -> Result<(ClientSubcommand, String), Nobody> {
    Ok(match work {
        Maintenance::Compact(revision) => {
            let request = Request::Compaction(CompactionRequest {
                revision: i64::try_from(*revision).unwrap_or(i64::MAX),
                physical: false,
            });
            let job = ClientSubcommand::Call(Call::Store(request));
            (job, format!("etcdctl compact {revision}"))
        }
        Maintenance::Defrag => (
            ClientSubcommand::Each(Call::Defragment),
            "etcdctl defrag".to_owned(),
        ),
        Maintenance::Disarm => (ClientSubcommand::Disarm, "etcdctl alarm disarm".to_owned()),
        Maintenance::MoveLeader(target) => {
            let id = member_id(resolver.one(target)?);
            (
                ClientSubcommand::MoveLeader(id),
                format!("etcdctl move-leader {id:x}"),
            )
        }
    })
}

/// A client runs a command that talks to a member.
fn ask(
    resolver: &MemberResolver<'_>,
    client: ClientId,
    via: &Target,
    job: ClientSubcommand,
    typed: String,
) -> Result<Action, Nobody> {
    let asked = resolver.world.member(resolver.one(via)?);
    // A client that asks has the right certificates, if it needs any.
    let endpoints = asked.map(|member| match member.client_url() {
        url if url.starts_with("https") => with_tls_prefix(url, Security::Trusted),
        url => url.to_owned(),
    });
    let program = Program::new(endpoints.into_iter().collect(), job);
    Ok(Action::Run {
        client,
        program: Box::new(program),
        typed,
    })
}

/// Creates the data directories of a new cluster from the copy that was kept of a member's data.
fn restore(
    resolver: &MemberResolver<'_>,
    members: &Members,
    from: &Target,
) -> Result<Vec<Action>, Nobody> {
    let from = resolver.one(from)?;
    let kept = backup_data_dir(from);
    let directories = resolver.world.data_dirs();
    let kept = directories.iter().find(|(name, ..)| *name == kept);
    let (_, _, data) = kept
        .ok_or_else(|| format!("there is no disk image of infra{from}; create one with `keep`"))?;
    let snapshot = data.store(resolver.world.options()).save();
    let all = resolver.world.members().map(|member| {
        let id = member.id();
        format!("{}={}", default_name(id), default_peer_url(id))
    });
    let initial_cluster = all.collect::<Vec<_>>().join(",");
    let made = resolver.members(members)?.into_iter().map(|member| {
        let name = default_name(member);
        let change = DataChange::Restore(Restore {
            directory: default_data_dir(&name),
            snapshot: snapshot.clone(),
            name,
            initial_cluster: initial_cluster.clone(),
            token: "restored".to_owned(),
            bump_revision: 0,
        });
        Action::Data {
            change: Box::new(change),
        }
    });
    Ok(made.collect())
}

/// The groups of a cut, with `others` spelled out.
fn cut(resolver: &MemberResolver<'_>, groups: &[Option<Members>]) -> Result<Action, Nobody> {
    let mut sides = Vec::new();
    for group in groups {
        sides.push(match group {
            Some(members) => resolver.members(members)?,
            None => Vec::new(),
        });
    }
    let named: Vec<NodeId> = sides.iter().flatten().copied().collect();
    if let Some(others) = groups.iter().position(Option::is_none) {
        sides[others] = resolver.group(Group::All)?;
        sides[others].retain(|id| !named.contains(id));
        if sides[others].is_empty() {
            return Err("`others` is empty: every member is already listed".to_owned());
        }
    }
    Ok(Action::Partition { groups: sides })
}

/// Lets the next event happen if it is due until `end`, and moves the clock there otherwise; but
/// never past `limit`.
fn pass(session: &mut Session, end: SimTime, limit: SimTime) -> Step {
    let bound = end.min(limit);
    let next = session.world().next_time();
    if next.is_some_and(|next| next <= bound) {
        session.step();
        return Step::Moved;
    }
    // Without an event there is no reason to go to the end of time.
    if bound < SimTime(u64::MAX) {
        session.advance(bound.since(session.now()));
    }
    if end <= limit {
        Step::Done
    } else {
        Step::Paused
    }
}
