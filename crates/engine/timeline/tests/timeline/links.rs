//! Links to recordings are short, reproduce the run exactly, and stay readable in later versions.

use super::invalid_input::encode_body;
use super::variants::{first_word, variant_names};
use super::{crash, playhead_snapshot, put, restart, session_with_faults};
use crate::support::files;
use crate::support::sessions::{SECOND, session};
use base64ct::{Base64UrlUnpadded, Encoding};
use quorum_cluster::{
    Action, Address, ClientId, ClientSubcommand, DataChange, Fault, Input, KeyChoice, Launch,
    Links, Login, NewMember, ProcessId, Program, Restore, Signal, WatchRequest, Workload,
    WorldOptions,
};
use quorum_kv::Request;
use quorum_raft::rules::{Rule, Rules};
use quorum_raft::{NodeId, ReadMode};
use quorum_sim::{ClockRate, DiskOptions, FlightId, SimTime};
use quorum_timeline::{
    FORMAT_VERSION, MAX_LINK, OpenError, Position, RecordedAction, Saved, Session,
};
use std::fmt::Write;
use std::path::PathBuf;

/// Returns a session typical of a lesson: five members, default options and thirty actions.
pub(crate) fn lesson_session() -> Session {
    let mut session = session(5, 20);
    session.advance(SECOND);
    for number in 0..22 {
        let value = format!("value {number}");
        let key = ["name", "colour", "city"][number % 3];
        session
            .act(put(number as u64 % 5 + 1, key, &value))
            .unwrap();
        session.advance(57_123);
    }
    let groups = vec![vec![NodeId(1), NodeId(2)]];
    session.act(crash(4)).unwrap();
    session.advance(SECOND);
    session.act(Action::Partition { groups }).unwrap();
    session.act(put(1, "name", "nobody")).unwrap();
    session.act(put(3, "name", "somebody")).unwrap();
    session.advance(SECOND);
    session.act(restart(4)).unwrap();
    session.advance(SECOND / 3);
    session.act(Action::Heal).unwrap();
    session
        .act(Action::TimeOutNow { member: NodeId(3) })
        .unwrap();
    session.act(put(2, "name", "joe")).unwrap();
    session.advance(SECOND);
    session
}

#[test]
fn lesson_fits_in_short_link() {
    let session = lesson_session();
    let saved = session.save_branch();
    assert_eq!(saved.branches[0].actions.len(), 30);
    let link = saved.to_link().unwrap();
    assert!(link.len() < 700, "{} characters: {link}", link.len());
    let short = session_with_faults(1).save_branch().to_link().unwrap();
    assert!(short.len() < 200, "{} characters: {short}", short.len());
}

#[test]
fn link_round_trips_session() {
    let mut session = lesson_session();
    session.seek(SimTime(2 * SECOND));
    let link = session.save_branch().to_link().unwrap();
    assert!(link.starts_with("#r="));
    let opened = Saved::from_text(&link).unwrap();
    assert_eq!(opened, session.save_branch());
    let replayed = opened.replay().unwrap();
    assert_eq!(playhead_snapshot(&replayed), playhead_snapshot(&session));
    assert_eq!(replayed.branch_trace().len(), session.branch_trace().len());
}

#[test]
fn link_is_parsed_from_url_with_other_fields() {
    let saved = session_with_faults(1).save_branch();
    let code = saved.to_base64url();
    for text in [
        format!("#r={code}"),
        format!("r={code}"),
        format!("  {code}\n"),
        format!("https://example.org/quorum/index.html?x=1#r={code}"),
        format!("https://example.org/#theme=dark&r={code}"),
    ] {
        assert_eq!(Saved::from_text(&text), Ok(saved.clone()), "{text}");
    }
}

#[test]
fn encoding_keeps_all_branches_and_link_keeps_current() {
    let mut session = session_with_faults(1);
    session.seek(SimTime(900_000));
    session.act(crash(1)).unwrap();
    session
        .rename_branch(session.current_branch(), "Zürich → crash")
        .unwrap();
    session.advance(SECOND);
    session.seek(SimTime(SECOND));
    let saved = session.save();
    assert_eq!(Saved::from_text(&saved.to_base64url()), Ok(saved.clone()));
    let branch = Saved::from_text(&session.save_branch().to_link().unwrap()).unwrap();
    assert_eq!(branch.branches.len(), 1, "a link has only this branch");
    assert_eq!(branch.replay().unwrap().trace_hash(), session.trace_hash());
}

#[test]
fn every_option_round_trips() {
    let mut options = WorldOptions::with_members(7);
    options.raft.election_timeout = 111;
    options.raft.election_timeout_max = 222;
    options.raft.heartbeat_interval = 33;
    options.raft.pre_vote = false;
    options.raft.read_mode = ReadMode::LeaseBased;
    options.raft.clock_drift_permille = 44;
    options.raft.max_bytes_per_message = 55;
    options.raft.max_inflight_messages = 66;
    options.raft.max_inflight_bytes = 77;
    options.raft.max_uncommitted_bytes = 88;
    options.raft.forward_proposals = false;
    options.raft.compaction_distance = 98;
    options.raft.compaction_tail = 99;
    options.raft.async_storage_writes = true;
    options.raft.rules = Rules::all()
        .without(Rule::MajorityQuorum)
        .without(Rule::DurableVote);
    options.network.latency_us = 1;
    options.network.jitter_us = 2;
    options.client_network.latency_us = 3;
    options.client_network.jitter_us = 4;
    options.network.loss_ppm = 9;
    options.network.duplicate_ppm = 10;
    options.client_network.loss_ppm = 11;
    options.client_network.duplicate_ppm = 12;
    options.disk.write_us = 13;
    options.disk.sync_us = 5;
    options.disk.jitter_us = 6;
    options.client_timeout_us = 7;
    options.request_timeout_us = 8;
    options.client_retries = false;
    options.as_etcd = true;
    options.quota_bytes = 14;
    options.edition = 0;
    let mut other = WorldOptions::default();
    other.raft.check_quorum = false;
    for options in [options, other, WorldOptions::default()] {
        let saved = Session::new(options, u64::MAX).unwrap().save();
        assert_eq!(Saved::from_text(&saved.to_base64url()), Ok(saved.clone()));
        assert_eq!(Saved::from_text(&saved.to_file()), Ok(saved));
    }
}

/// Returns at least one action of every kind. Faults without parameters are generated from the fault table.
fn every_action() -> Vec<Action> {
    let member = NodeId(3);
    let client = ClientId(25);
    let key: bytes::Bytes = vec![0xff, 0].into();
    let request = |request| Action::Request {
        client,
        member,
        request,
    };
    let links = || Links::Of(member);
    let run = |program| Action::Run {
        client,
        program: Box::new(program),
        typed: "etcdctl …".to_owned(),
    };
    let watch = WatchRequest {
        key: "a".into(),
        range_end: vec![0].into(),
        start_revision: -1,
        prev_kv: true,
        ..WatchRequest::default()
    };
    let disk = DiskOptions {
        write_us: 1,
        sync_us: 0,
        jitter_us: 300,
    };
    let table_faults = (0..100)
        .filter_map(Fault::numbered)
        .map(|fault| match fault {
            Fault::Member(_, fault) => fault.action(member),
            Fault::Links(_, fault) => fault.action(links()),
            Fault::Message(_, fault) => fault.action(FlightId(70_000)),
        });
    let others = [
        put(1, "a", ""),
        request(Request::get(key.clone(), true)),
        request(Request::get(key.clone(), false)),
        request(Request::delete(key)),
        Action::Partition {
            groups: vec![vec![], vec![NodeId(1), NodeId(200)]],
        },
        Action::Heal,
        Action::SetDelay {
            links: Links::BetweenMembers,
            latency_us: 5,
            jitter_us: 0,
        },
        Action::SetLoss {
            links: links(),
            loss_ppm: 1_000_000,
        },
        Action::SetDuplication {
            links: links(),
            duplicate_ppm: 7,
        },
        Action::CutLinks {
            links: Links::From(member),
        },
        Action::MendLinks {
            links: Links::To(member),
        },
        Action::HoldLinks {
            links: Links::between(Address::Member(member), Address::Client(client)),
        },
        Action::ReleaseLinks { links: links() },
        Action::ResetNetwork,
        Action::DamageDisk { member, back: 4 },
        Action::SetDisk { member, disk },
        Action::SlowDown {
            member,
            delay_us: 9,
        },
        Action::SetClockRate {
            member,
            rate: ClockRate(-5),
        },
        Action::JumpClock { member, by_us: -77 },
        Action::Crash { member }.during(5),
        Action::Pause { member }.during(6).at(SimTime(7)),
        run(Program::request(
            vec!["127.0.0.1:2379".to_owned(), "[::1]:1".to_owned()],
            Request::put(vec![0xff, 0], "ü"),
        )),
        run(Program {
            endpoints: Vec::new(),
            user: Some(Login {
                name: "root".to_owned(),
                password: "pw".to_owned(),
            }),
            command_timeout_us: u64::MAX,
            job: ClientSubcommand::Watch(vec![watch.clone(), WatchRequest::default()]),
        }),
        Action::Feed {
            run: ProcessId(7),
            input: Input::Watch(watch),
        },
        Action::Interrupt { run: ProcessId(8) },
        Action::SetLoad {
            client,
            load: Some(Workload {
                members: vec![member],
                choice: KeyChoice::Zipf,
                ..Workload::default()
            }),
        },
        Action::SetLoad { client, load: None },
        Action::Launch {
            machine: member,
            launch: Box::new(Launch::kubeadm()),
        },
        Action::Data {
            change: Box::new(DataChange::Restore(Restore {
                directory: "infra3.etcd".to_owned(),
                snapshot: vec![1, 2, 3].into(),
                bump_revision: 1_000,
                ..Restore::default()
            })),
        },
        Action::Signal {
            client,
            signal: Signal::Stop,
        },
        Action::Signal {
            client,
            signal: Signal::Kill,
        },
        Action::OpenShop {
            workers: 3,
            pods: 6,
        },
        Action::RestartWorker {
            client: ClientId::worker(2),
        },
        Action::SetEtcdVersion {
            version: quorum_cluster::EtcdVersion::V3_6,
        },
        Action::SetElectionTimeouts {
            timeouts: vec![(member, 150), (NodeId(3), 0)],
        },
        Action::PostponeMessage {
            flight: FlightId(7),
            until: SimTime(40_000),
        },
        Action::UsePaperPreset,
        Action::NameMembers {
            names: vec!["Node.A".to_owned(), String::new()],
        },
        Action::SetKubelet {
            machine: member,
            kubelet: {
                let mut kubelet = Box::<quorum_cluster::Kubelet>::default();
                let manifest = quorum_cluster::ManifestFile::new("/a".into(), "kind: Pod".into());
                (kubelet.manifests, kubelet.is_stopped) = (vec![manifest], true);
                (kubelet.pod_hash, kubelet.launch) = (u64::MAX, Some(Launch::kubeadm()));
                kubelet.problem = "none".to_owned();
                kubelet
            },
        },
        Action::MoveDataDir {
            member,
            to: "/var/lib/old".to_owned(),
        },
        Action::SaveSnapshot {
            member,
            path: "/opt/backup.db".to_owned(),
        },
    ];
    table_faults.chain(others).collect()
}

#[test]
fn every_action_round_trips() {
    let actions = every_action();
    let tried: Vec<String> = actions.iter().map(|action| format!("{action:?}")).collect();
    for kind in variant_names("Action") {
        let mut tried = tried.iter().filter_map(|action| first_word(action));
        assert!(tried.any(|it| it == kind), "add {kind} to `every_action`");
    }
    let mut saved = session(3, 1).save();
    let placed = actions
        .into_iter()
        .zip(1..)
        .map(|(action, step)| RecordedAction {
            step: step * step,
            time: SimTime(step * 1_000),
            action,
        });
    saved.branches[0].actions = placed.collect();
    saved.branches[0].end = Position {
        step: 5_000,
        time: SimTime(1_000_000),
    };
    saved.playhead = saved.branches[0].end;
    assert_eq!(Saved::from_text(&saved.to_base64url()), Ok(saved.clone()));
    assert_eq!(Saved::from_text(&saved.to_file()), Ok(saved));
}

#[test]
fn oversized_session_gives_link_too_long_error() {
    let mut session = session(3, 1);
    for number in 0..3000_u64 {
        let value = format!("{:x}", number.wrapping_mul(0x9E37_79B9_7F4A_7C15));
        session.act(put(number % 3 + 1, &value, &value)).unwrap();
    }
    let saved = session.save();
    let length = saved.to_base64url().len();
    assert!(length > MAX_LINK);
    assert_eq!(saved.to_link(), Err(OpenError::TooLongForALink(length)));
    assert_eq!(Saved::from_text(&saved.to_base64url()), Ok(saved));
}

/// Returns the path and contents of each golden file in `tests/links`.
pub(crate) fn golden_links() -> Vec<(PathBuf, String)> {
    let with_text = |path: PathBuf| (path.clone(), files::read(path));
    files::list("links", &["txt"])
        .into_iter()
        .map(with_text)
        .collect()
}

/// Returns the expected contents of a link's golden file: the link, its trace hash and a description of the session.
fn golden_text(link: &str) -> String {
    let saved = Saved::from_text(link).unwrap();
    let session = saved.clone().replay().unwrap();
    let mut output = String::new();
    writeln!(output, "{link}\ntrace {:016x}", session.trace_hash()).unwrap();
    output + &describe_session(&saved)
}

/// Formats a saved session as text, listing only the options that differ from the format's defaults.
fn describe_session(saved: &Saved) -> String {
    let defaults =
        flatten_options(&Saved::from_text(&encode_body(2, &[2, 2 << 3 | 2, 0, 0])).unwrap());
    let options = flatten_options(saved)
        .into_iter()
        .filter(|line| !defaults.contains(line));
    let mut output = format!("seed {}\n", saved.seed);
    output.extend(options.map(|line| line + "\n"));
    for branch in &saved.branches {
        let (parent, fork, end) = (branch.parent, branch.fork, branch.end);
        writeln!(
            output,
            "branch {:?} from {parent:?} at {fork:?} to {end:?}",
            branch.name
        )
        .unwrap();
        for RecordedAction { step, time, action } in &branch.actions {
            writeln!(output, "  {step} {time:?} {action:?}").unwrap();
        }
    }
    writeln!(output, "playhead {:?} on {}", saved.playhead, saved.current).unwrap();
    output
}

/// Formats the options of a saved session as one line per field, each with its full path.
fn flatten_options(saved: &Saved) -> Vec<String> {
    let (mut path_prefix, mut lines) = (Vec::new(), Vec::new());
    for line in format!("{:#?}", saved.options).lines().map(str::trim) {
        if let Some(name) = line.strip_suffix(" {") {
            path_prefix.push(name.split(':').next().unwrap().to_owned());
        } else if line.starts_with('}') {
            path_prefix.pop();
        } else {
            lines.push(format!(
                "{}.{}",
                path_prefix.join("."),
                line.trim_end_matches(',')
            ));
        }
    }
    lines
}

#[test]
fn golden_links_still_open() {
    let links = golden_links();
    assert!(links.len() >= 4, "only {} golden links", links.len());
    for (path, text) in links {
        let (link, rest) = text.split_once('\n').unwrap_or((&text, ""));
        let output = golden_text(link);
        let description = |text: &str| {
            text.split_once("\nseed")
                .map(|(_, description)| description.to_owned())
        };
        assert!(
            rest.is_empty() || description(&text) == description(&output),
            "{path:?}"
        );
        files::compare(&path, &output);
    }
}

#[test]
fn first_byte_holds_format_version() {
    let code = session_with_faults(1).save().to_base64url();
    let bytes = Base64UrlUnpadded::decode_vec(&code).unwrap();
    assert_eq!(u32::from(bytes[0] / 2), FORMAT_VERSION);
}

/// Covers client programs, workloads and a membership change. `tests/links/etcd.txt` contains this session's link.
#[test]
fn session_with_programs_and_workloads_round_trips() {
    let mut session = Session::new(WorldOptions::etcd(), 5).unwrap();
    let client = ClientId(2);
    let run = |subcommand| Action::Run {
        client,
        program: Box::new(Program::new(vec!["127.0.0.1:22379".to_owned()], subcommand)),
        typed: "etcdctl …".to_owned(),
    };
    let watch = WatchRequest {
        key: "k".into(),
        ..WatchRequest::default()
    };
    session.advance(6 * SECOND);
    session
        .act(run(ClientSubcommand::Watch(vec![watch.clone()])))
        .unwrap();
    session.advance(SECOND);
    let input = Input::Watch(watch);
    session
        .act(Action::Feed {
            run: ProcessId(1),
            input,
        })
        .unwrap();
    let load = Some(Workload::default());
    session.act(Action::SetLoad { client, load }).unwrap();
    let learner = NewMember {
        peer_urls: vec!["http://127.0.0.1:42380".to_owned()],
        learner: true,
    };
    session
        .act(run(ClientSubcommand::MemberAdd(learner)))
        .unwrap();
    session.advance(SECOND);
    session.act(Action::Join { member: NodeId(4) }).unwrap();
    session.advance(SECOND);
    session.act(Action::SetLoad { client, load: None }).unwrap();
    session
        .act(Action::Interrupt { run: ProcessId(1) })
        .unwrap();
    session.advance(SECOND);
    let link = session.save_branch().to_link().unwrap();
    let replayed = Saved::from_text(&link).unwrap().replay().unwrap();
    assert_eq!(replayed.trace_hash(), session.trace_hash());
    println!("{link}");
}
