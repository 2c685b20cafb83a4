//! Seeded random runs, with the oracle's checks after every step. Even seeds use the playground's actions, and odd seeds
//! the workbench's. `QUORUM_NARRATOR_RUNS` sets the number of runs, and `QUORUM_NARRATOR_SEED` the first seed.

use super::coverage::Coverage;
use super::oracle::Oracle;
use super::truth::{Truth, members_where};
use crate::diagrams::replication::Cache;
use crate::explanations::narrator::EntryNaming;
use crate::explanations::narrator::choose::choose_claim;
use crate::explanations::narrator::claim::Claim;
use crate::explanations::narrator::{answer, narrate};
use crate::forms::commands::move_member_action;
use crate::guided::playground::faults::is_partitioned;
use crate::guided::playground::{
    ClientSettings, KEY, RequestView, WriteTracker, new_cluster, new_paper_cluster,
    partition_action,
};
use crate::model::member_names::Names;
use crate::model::replication::ReplicationView;
use crate::test_support::Xorshift;
use crate::test_support::listed_requests;
use quorum_cluster::{
    Action, Call, Certificates, ClientId, ClientSubcommand, DataChange, Links, NewMember, Program,
    Signal, Workload, World, WorldOptions, default_client_url, member_id,
};
use quorum_kv::Request;
use quorum_raft::rules::{Rule, Rules};
use quorum_raft::{NodeId, ReadMode};
use quorum_script::{Runner, Script, Verdict};
use quorum_sim::{ClockRate, DiskOptions};
use quorum_timeline::{Position, Session};
use quorum_words::{Language, set_language};
use std::cell::RefCell;
use std::collections::BTreeMap;

/// Seeds whose runs reach a rare state in which a claim or label was false.
const REGRESSION_SEEDS: [u64; 4] = [215, 395, 609, 1365];

fn setting(name: &str, default: u64) -> u64 {
    std::env::var(name).map_or(default, |it| it.parse().unwrap())
}

/// Returns `count` seeds from `QUORUM_NARRATOR_SEED` on, or `QUORUM_NARRATOR_RUNS` divided by `divisor` if that is more.
pub(crate) fn seeds(count: u64, divisor: u64) -> std::ops::Range<u64> {
    let first = setting("QUORUM_NARRATOR_SEED", 0);
    first..first + count.max(setting("QUORUM_NARRATOR_RUNS", 0) / divisor)
}

/// A session that is checked after every step.
pub(crate) struct CheckedRun {
    pub session: Session,
    /// Each claim, with the position at which it appeared.
    pub claims: Vec<(Position, Claim)>,
    pub truth: Truth,
    tried: RefCell<BTreeMap<String, bool>>,
    coverage: RefCell<Coverage>,
    caches: (Cache, WriteTracker),
}

impl CheckedRun {
    pub(crate) fn new(session: Session) -> CheckedRun {
        let mut run = CheckedRun {
            session,
            claims: Vec::new(),
            truth: Truth::default(),
            tried: RefCell::default(),
            coverage: RefCell::default(),
            caches: Default::default(),
        };
        run.check();
        run
    }

    /// Plays a script, and checks each of its steps.
    pub(crate) fn from_script(text: &str) -> CheckedRun {
        let script = Script::parse(text).unwrap();
        let mut session = script.session(None).unwrap();
        assert_eq!(Runner::new(script).run(&mut session), Verdict::Passed);
        CheckedRun::replay(session)
    }

    /// Checks each step of a finished run.
    pub(crate) fn replay(mut session: Session) -> CheckedRun {
        session.seek_step(0);
        let mut run = CheckedRun::new(session);
        for step in 1..=run.session.end().step {
            run.session.seek_step(step);
            run.check();
        }
        run.session.go_live();
        run.check();
        run
    }

    fn check(&mut self) {
        let (session, world) = (&self.session, self.session.world());
        self.truth.observe(world);
        if session
            .last_action()
            .is_some_and(|it| it.step == session.steps())
        {
            self.tried.take();
        }
        let (claim, _) = choose_claim(session);
        if self.claims.last().is_none_or(|it| it.1 != claim) {
            self.claims.push((session.position(), claim.clone()));
            check_wording(session);
        }
        let oracle = Oracle {
            session,
            world,
            truth: &self.truth,
            tried: &self.tried,
            coverage: &self.coverage,
            kind: RefCell::default(),
        };
        oracle.check_claim(&claim);
        if session.checker().is_violated() {
            return;
        }
        oracle.check_receiver_checks();
        oracle.check_log_notes();
        let view = ReplicationView::new(session, "", &mut self.caches.0);
        view.partition_sides
            .iter()
            .for_each(|it| oracle.check_side(it));
        view.quorum_meters
            .iter()
            .for_each(|it| oracle.check_meter(it));
        let requests = listed_requests(session, &mut self.caches.1);
        for request in requests
            .iter()
            .filter(|it| it.header().client.0 < 2)
            .take(5)
        {
            match request {
                RequestView::Write(write) => oracle.check_write(write),
                RequestView::Read(read) => {
                    if let Some(result) = &read.result {
                        oracle.check_read_result(oracle.operation_by_id(read.operation), result);
                    }
                }
            }
        }
    }

    /// Advances by `us`, or by a few hundred steps if that comes first.
    fn advance(&mut self, us: u64) {
        let until = self.session.now().after(us);
        for _ in 0..300 {
            if self
                .session
                .world()
                .next_time()
                .is_none_or(|next| next > until)
            {
                self.session.advance(until.since(self.session.now()));
                return self.check();
            }
            self.session.step();
            self.check();
        }
    }
}

impl Drop for CheckedRun {
    fn drop(&mut self) {
        if std::thread::panicking() {
            for action in self.session.recording().actions {
                println!("{} {:?}", action.time, action.action);
            }
            println!("failed at {}: {:?}", self.session.now(), self.claims.last());
        }
    }
}

/// Checks the form of the sentence and its answer in each language.
fn check_wording(session: &Session) {
    for language in Language::ALL.into_iter().rev() {
        set_language(language);
        let (narration, answer) = (narrate(session), answer(session, EntryNaming::Value));
        let text = Names::default().plain_text(&narration.text);
        // "in term 2. 3 members" would read as a decimal number.
        let is_ambiguous = |bytes: &[u8]| matches!(bytes, [b'0'..=b'9', b'.', b' ', b'0'..=b'9']);
        assert!(
            !text.is_empty() && !text.as_bytes().windows(4).any(is_ambiguous),
            "{text}"
        );
        let is_campaign = text.to_lowercase().contains("candidat") || text.contains("votes");
        assert!(
            !(is_campaign && text.contains("has 0") || text.contains("durable")),
            "{text}"
        );
        assert_eq!(narration.has_answer, answer.is_some(), "{text}");
        if let Some(answer) = answer {
            let [question, text] =
                [answer.question, answer.text].map(|it| Names::default().plain_text(&it));
            assert!(
                question.ends_with('?') && text.split(". ").count() <= 3,
                "{question} {text}"
            );
        }
    }
}

pub(crate) fn playground_action(world: &World, random: &mut Xorshift) -> Option<Action> {
    let all = Vec::from_iter(world.visible_members().map(|it| it.id()));
    let (member, client) = (random.pick(&all)?, ClientId(random.below(2) as u8));
    let key = random.pick(&[KEY, KEY, KEY, "age"])?;
    let request = match random.below(30) {
        0..=3 => Request::get(key, false),
        4..=6 => Request::get(key, true),
        7 => Request::delete(key),
        8 => Request::put("age", format!("{}", random.below(3))),
        9 => return Some(Action::TimeOutNow { member }),
        10 => return move_member_action(world, member, None),
        11 => return move_member_action(world, member, random.pick(&all)),
        12 => {
            let flight = random.pick(&Vec::from_iter(world.messages_in_flight().map(|it| it.0)))?;
            return Some(Action::DropMessage { flight });
        }
        _ => return write_or_fault(world, random),
    };
    Some(Action::Request {
        client,
        member,
        request,
    })
}

pub(crate) fn write_or_fault(world: &World, random: &mut Xorshift) -> Option<Action> {
    let all = Vec::from_iter(world.visible_members().map(|it| it.id()));
    let down = Vec::from_iter(members_where(world, |it| it.server().is_none()));
    let member = random.pick(&all)?;
    Some(match random.below(16) {
        0..=5 => Action::Request {
            client: ClientId(random.below(2) as u8),
            member,
            request: Request::put(KEY, format!("v{}", world.steps())),
        },
        6 | 7 => Action::Crash {
            member: world.leader()?.id(),
        },
        8 => Action::Crash { member },
        9..=11 => Action::Restart {
            member: random.pick(&down)?,
        },
        12..=14 if is_partitioned(world) => Action::Heal,
        12..=14 => partition_action(world, &mut ClientSettings::new(all.len()))?,
        _ => {
            let count = 2 + random.below(2);
            let mut groups = vec![Vec::new(); count as usize];
            all.iter()
                .for_each(|id| groups[random.below(count) as usize].push(*id));
            groups.retain(|group| !group.is_empty());
            Action::Partition { groups }
        }
    })
}

pub(crate) fn workbench_action(world: &World, random: &mut Xorshift) -> Option<Action> {
    let all = Vec::from_iter(world.visible_members().map(|it| it.id()));
    let (member, other) = (random.pick(&all)?, random.pick(&all)?);
    let leader = world.leader().map_or(member, |it| it.id());
    let target = random.pick(&[member, leader])?;
    let links = random.pick(&[
        Links::From(target),
        Links::To(target),
        Links::Of(member),
        Links::between(target.into(), other.into()),
    ])?;
    let flight = random.pick(&Vec::from_iter(world.messages_in_flight().map(|it| it.0)));
    let (client, machine) = (ClientId(0), world.member(member)?.machine());
    if let Some((member, _)) = world
        .unstarted_members()
        .first()
        .filter(|_| random.below(2) == 0)
    {
        return Some(Action::Join { member: *member });
    }
    Some(match random.below(64) {
        0..=3 => Action::TimeOutNow { member },
        4 | 5 => Action::CutLinks { links },
        6 => Action::HoldLinks { links },
        7 => Action::SetLoss {
            links,
            loss_ppm: random.pick(&[300_000, 1_000_000])?,
        },
        8 => Action::SetDelay {
            links,
            latency_us: random.below(200_000),
            jitter_us: random.below(30_000),
        },
        9 => Action::SetDuplication {
            links,
            duplicate_ppm: 300_000,
        },
        10..=12 => Action::ResetNetwork,
        13 => Action::Pause { member: target },
        14..=16 => Action::Resume {
            member: *members_where(world, |it| it.settings().paused).first()?,
        },
        17 | 18 => Action::StallDisk { member: target },
        19..=21 => Action::ResumeDisk {
            member: *members_where(world, |it| it.settings().stalled).first()?,
        },
        22 => Action::SetDisk {
            member: target,
            disk: DiskOptions {
                write_us: 1_000,
                sync_us: random.below(200_000),
                jitter_us: 0,
            },
        },
        23 => random.pick(&[
            Action::SlowDown {
                member,
                delay_us: 5_000,
            },
            Action::SetClockRate {
                member,
                rate: ClockRate(300_000),
            },
            Action::JumpClock {
                member,
                by_us: 200_000,
            },
        ])?,
        24 | 42 | 43 => Action::Data {
            change: DataChange::Certificates(Certificates {
                machine: machine.0,
                expired: !world.has_expired_certificates(machine),
            })
            .into(),
        },
        25 => random.pick(&[
            Action::DropMessage { flight: flight? },
            Action::HoldMessage { flight: flight? },
            Action::DuplicateMessage { flight: flight? },
        ])?,
        26 => random.pick(&[
            Action::TearWrite { member },
            Action::Stop { member: target },
        ])?,
        27 | 41 => Action::DamageDisk {
            member: *members_where(world, |it| it.server().is_none()).first()?,
            back: 1,
        },
        28 => random
            .pick(&[Action::Crash { member: target }, Action::CutLinks { links }])?
            .during(random.below(500_000)),
        29 | 30 => Action::Request {
            client,
            member,
            request: Request::get(KEY, random.below(2) == 0),
        },
        31 => Action::Request {
            client,
            member,
            request: Request::delete(KEY),
        },
        32 => etcdctl(leader, add_member(world, random.below(2) == 0)),
        33 => etcdctl(leader, Call::MemberRemove(member_id(member))),
        34 => etcdctl(
            leader,
            Call::MemberPromote(member_id(*world.conf_state().learners.first()?)),
        ),
        35 => etcdctl(leader, Call::MoveLeader(member_id(member))),
        36 | 37 if world.workload_of(ClientId(2)).is_some() => Action::SetLoad {
            client: ClientId(2),
            load: None,
        },
        36 if random.below(3) == 0 => Action::SetLoad {
            client: ClientId(2),
            load: Some(Workload::default()),
        },
        38 | 39 => Action::Signal {
            client: ClientId::worker(1),
            signal: Signal::Kill,
        },
        40 => Action::RestartWorker {
            client: ClientId::worker(1),
        },
        _ => write_or_fault(world, random)?,
    })
}

fn add_member(world: &World, learner: bool) -> Call {
    let peer_urls = vec![format!("http://127.0.0.1:{}", 10_000 + world.steps())];
    Call::MemberAdd(NewMember { peer_urls, learner })
}

fn etcdctl(endpoint: NodeId, call: Call) -> Action {
    let program = Program {
        endpoints: vec![default_client_url(endpoint)],
        command_timeout_us: 1_000_000,
        job: ClientSubcommand::Call(call),
        ..Program::default()
    };
    Action::Run {
        client: ClientId(3),
        program: Box::new(program),
        typed: "etcdctl".to_owned(),
    }
}

fn workbench_run(seed: u64, random: &mut Xorshift) -> CheckedRun {
    let mut options =
        WorldOptions::with_members(random.pick(&[1, 2, 3, 3, 3, 4, 5, 5, 7]).unwrap());
    let mut one_in = |n| random.below(n) == 0;
    options.raft.pre_vote = one_in(2);
    options.raft.check_quorum = !one_in(3);
    options.raft.async_storage_writes = one_in(4);
    options.raft.forward_proposals = !one_in(10);
    options.client_retries = !one_in(4);
    options.as_etcd = one_in(4);
    if one_in(3) {
        options.raft.rules = Rules::all().without(Rule::NoopAtStart);
    }
    if one_in(5) && options.raft.check_quorum {
        options.raft.read_mode = ReadMode::LeaseBased;
    }
    if one_in(4) {
        (
            options.raft.compaction_distance,
            options.raft.compaction_tail,
        ) = (4, 3);
    }
    if one_in(12) {
        options.quota_bytes = 1;
    }
    let mut session = Session::new(options, seed).unwrap();
    // Only a kubeadm cluster has certificates that can expire.
    if one_in(4) {
        crate::forms::settings::set_up_by_kubeadm(&mut session).unwrap();
    }
    let mut run = CheckedRun::new(session);
    run.advance(2_000_000);
    let world = run.session.world();
    let setup = match (random.below(8), world.leader()) {
        (0, _) => Action::OpenShop {
            workers: 2,
            pods: 3,
        },
        (1..=3, Some(leader)) => etcdctl(leader.id(), add_member(world, true)),
        _ => return run,
    };
    run.session.act(setup).unwrap();
    run.advance(200_000);
    run
}

fn run_seed(seed: u64) -> Coverage {
    let mut random = Xorshift::new(seed);
    let is_playground = seed.is_multiple_of(2);
    let mut run = if seed % 10 == 6 {
        CheckedRun::new(new_paper_cluster(1 + (seed / 2 % 9) as usize))
    } else if is_playground {
        CheckedRun::replay(new_cluster(1 + (seed / 2 % 9) as usize, Default::default()))
    } else {
        workbench_run(seed, &mut random)
    };
    // Some states need a long sequence of writes and faults, which other actions would interrupt.
    let choose_action = match seed % 4 {
        0 => write_or_fault,
        2 => playground_action,
        _ => workbench_action,
    };
    let timeout_us = 1_200 * run.session.options().raft.election_timeout_max;
    for _ in 0..if is_playground { 45 } else { 30 } {
        if choose_action(run.session.world(), &mut random)
            .is_some_and(|it| run.session.act(it).is_ok())
        {
            run.check();
            let longest = random
                .pick(&[
                    1,
                    10_000,
                    40_000,
                    40_000,
                    200_000,
                    timeout_us,
                    2 * timeout_us,
                ])
                .unwrap();
            run.advance(random.below(longest));
        }
    }
    // A claim must not depend on what happens after the playhead.
    for (position, claim) in run.claims.iter().rev().step_by(5) {
        run.session.seek_position(*position);
        assert_eq!(
            choose_claim(&run.session).0,
            *claim,
            "after rewinding to {position:?}"
        );
    }
    run.coverage.take()
}

/// Returns the names of all claims and their causes, so that a new one has to occur too.
fn kinds_of_claim() -> Vec<&'static str> {
    use crate::explanations::narrator::subjects::*;
    use strum::VariantNames;
    [
        commits::CommitClaim::VARIANTS,
        elections::ElectionClaim::VARIANTS,
        events::EventClaim::VARIANTS,
        health::HealthClaim::VARIANTS,
        health::Blocker::VARIANTS,
        health::Health::VARIANTS,
        health::QuorumLoss::VARIANTS,
        reads::ReadClaim::VARIANTS,
        repair::RepairClaim::VARIANTS,
        writes::WriteClaim::VARIANTS,
    ]
    .concat()
}

#[test]
fn oracle_accepts_every_claim_and_label_in_random_runs() {
    let first = setting("QUORUM_NARRATOR_SEED", 0);
    let seeds = first..first + setting("QUORUM_NARRATOR_RUNS", 72);
    let (mut coverage, mut failed) = (Coverage::default(), Vec::new());
    let seeds: Vec<u64> = seeds.chain(REGRESSION_SEEDS).collect();
    let run_all = |seeds: &[u64]| -> Vec<_> {
        seeds
            .iter()
            .map(|seed| std::panic::catch_unwind(|| run_seed(*seed)))
            .collect()
    };
    // This is the crate's longest test, so it uses a second core.
    let (left, right) = seeds.split_at(seeds.len() / 2);
    let results = std::thread::scope(|scope| {
        let other = scope.spawn(|| run_all(right));
        [run_all(left), other.join().unwrap()]
    });
    for (seed, result) in seeds.iter().zip(results.into_iter().flatten()) {
        match result {
            Ok(kinds) => coverage.merge(kinds),
            Err(_) => {
                println!("seed {seed} failed");
                failed.push(seed);
            }
        }
    }
    assert!(failed.is_empty(), "failed seeds: {failed:?}");
    // Random runs keep the safety rules on, so they never have two leaders in one term.
    let unsafe_run = CheckedRun::from_script(
        "start 3 members with election 20s..30s pre-vote off rule one-vote-per-term off
        cut infra1 <-> infra2\ntime-out infra1\ntime-out infra2\nwait until not safe\nwait 200ms",
    );
    coverage.merge(unsafe_run.coverage.take());
    let mut required = kinds_of_claim();
    required.extend([
        "Replicating: commits at the quorum",
        "durable EntryId",
        "split CompetingCandidates",
        "denied LogBehind",
        "lost CutLinkToLeader",
        "lost SentToDeadLeader",
        "side CanCommit",
        "side HasLeader",
        "side NoLeader",
        "side CannotCommit",
        "meter EarlierTerm",
        "meter Confirmed",
        "note Crashed",
        "note Paused",
        "note Partitioned",
        "note Campaigns",
        "note Votes",
        "note HasVoted",
        "note AwaitsCommit",
        "note Committed",
        "note Rejects",
        "note Accepts",
        "note InFlight",
        "note Snapshot",
        "note Matches",
        "append 1 Failed",
        "append 2 Failed",
        "append 2 NotNeeded",
        "append 3 Passed",
        "append 4 Passed",
        "append 5 Passed",
        "vote 1 Failed",
        "vote 2 Failed",
        "vote 3 Failed",
        "vote 3 Passed",
        "stale true",
        "stale false",
        "write Discarded",
        "write Uncommitted",
    ]);
    coverage.assert_conclusive(&required);
}

#[test]
fn oracle_accepts_every_claim_in_chosen_elections() {
    for (options, seed) in ["", "with paper"]
        .into_iter()
        .flat_map(|it| (1..=4).map(move |seed| (it, seed)))
    {
        for statements in [
            "elect infra1\nput x 1\ncrash infra1\nsplit-vote infra2 infra3\nrestart infra1\nelect infra1",
            "split-vote infra1 infra2 infra3\nelect infra2\npartition leader infra1 | others\nput x 1 via leader\nelect infra4\nheal\nwait 200ms",
        ] {
            CheckedRun::from_script(&format!(
                "start 5 members seed {seed} {options}\n{statements}"
            ));
        }
    }
}
