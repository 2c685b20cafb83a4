//! Runs the cluster for real: a Procfile, systemd units or a compose file with the flags of etcd 3.5, and a shell
//! script that repeats what was done here.
//!
//! People run the scripts that they save, and a recording may come from somebody else. So nothing of it gets into these
//! texts unquoted.

mod commands;
mod faults;
mod files;
#[cfg(test)]
mod tests;

use quorum_cluster::{Action, ClientSubcommand, Member, World, member_flags};
use quorum_raft::{NodeId, ReadMode};
use quorum_sim::SimTime;
use quorum_timeline::{RecordedAction, Session};
use quorum_words::{key, tr};

const IMAGE: &str = "gcr.io/etcd-development/etcd:v3.5.16";

/// Etcd refuses to start unless this many heartbeat intervals fit into the election timeout.
const HEARTBEATS: u64 = 5;

/// etcd's longest election timeout, in milliseconds.
const LONGEST_ELECTION: u64 = 50_000;

/// The defaults of etcd 3.5: it takes a snapshot after this many entries, and keeps this many entries before it.
const SNAPSHOT_COUNT: u64 = 100_000;
const SNAPSHOT_TAIL: u64 = 5_000;

/// What runs the processes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Form {
    /// goreman, which also runs etcd's own Procfile: everything on this machine.
    #[default]
    Procfile,
    /// systemd: everything on this machine.
    Systemd,
    /// docker compose: a container for each, with a network between them that can be cut.
    Compose,
}

/// A file to be saved.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct File {
    pub name: String,
    pub text: String,
}

/// Everything that is needed to run a cluster for real.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Real {
    /// The files; the last one is the script.
    pub files: Vec<File>,
    /// What is different in the real cluster, a sentence each.
    pub remarks: Vec<String>,
}

/// A member to be started.
struct Server {
    /// Its name as a process of goreman, a unit or a container.
    name: String,
    id: NodeId,
    machine: NodeId,
    flags: Vec<(&'static str, String)>,
    /// Whether it was added to a running cluster.
    is_late: bool,
    /// Whether clients connect to it with TLS.
    is_secured: bool,
}

/// The files that run the cluster at the playhead, and repeat what was done to it up to there.
pub fn real(session: &Session, form: Form) -> Real {
    let world = session.world();
    let until = session.steps();
    let recording = session.recording();
    let actions: Vec<_> = recording
        .actions
        .into_iter()
        .filter(|action| action.step <= until)
        .collect();
    let old_api = actions.iter().any(|done| match &done.action {
        Action::Run { program, .. } => matches!(program.job, ClientSubcommand::V2(_)),
        _ => false,
    });
    let mut remarks = Vec::new();
    let at = |step: u64| {
        let mut then = session.clone();
        then.seek_step(step);
        then
    };
    // The flags are those of the first start. `commands.sh` repeats later ones.
    let beginning = at(set_up_until(&actions));
    let servers: Vec<Server> = world
        .members()
        .map(|member| {
            let id = member.id();
            let mut server = match is_late(world, id) {
                true => {
                    let mut starts = starts(&actions, member).map(at);
                    let first = starts.find(|then| then.world().member(id).is_some());
                    server(first.as_ref().map_or(world, Session::world), id)
                }
                false => server(beginning.world(), id),
            };
            if old_api {
                server.flags.push(("--enable-v2", "true".to_owned()));
            }
            server
        })
        .collect();
    remark(world, form, &mut remarks);
    let mut files = match form {
        Form::Procfile => vec![files::procfile(&servers)],
        Form::Systemd => servers
            .iter()
            .map(|server| files::unit(server, &servers))
            .collect(),
        Form::Compose => vec![files::compose(&servers)],
    };
    files.push(File {
        name: "commands.sh".to_owned(),
        text: commands::script(&servers, form, &actions, world),
    });
    Real { files, remarks }
}

/// Whether a member was added to a running cluster.
fn is_late(world: &World, id: NodeId) -> bool {
    world.options().member_ids().all(|first| first != id)
}

/// Whether an action is part of how the cluster was set up with other flags at the start of the run.
fn sets_up(done: &RecordedAction) -> bool {
    let starts = matches!(
        done.action,
        Action::Crash { .. } | Action::Data { .. } | Action::Launch { .. }
    );
    starts && done.time == SimTime::ZERO
}

/// The last step of that.
fn set_up_until(actions: &[RecordedAction]) -> u64 {
    let last = actions.iter().rfind(|done| sets_up(done));
    last.map_or(0, |done| done.step)
}

/// The steps at which somebody started this member, or another one on its machine.
fn starts<'a>(actions: &'a [RecordedAction], member: &Member) -> impl Iterator<Item = u64> + 'a {
    let (id, place) = (member.id(), member.machine());
    let starts = actions.iter().filter(move |done| match &done.action {
        Action::Join { member } => *member == id,
        Action::Launch { machine, .. } => *machine == place,
        _ => false,
    });
    starts.map(|done| done.step)
}

impl Server {
    /// The value of its flag `--name`, by which its process is found. Its data directory is called after that, too.
    fn process(&self) -> &str {
        let name = value_of(&self.flags, "--name").unwrap_or_default();
        match is_plain(name) {
            true => name,
            false => &self.name,
        }
    }
}

/// The value of a flag, if it is given.
fn value_of<'a>(flags: &'a [(&'static str, String)], wanted: &str) -> Option<&'a str> {
    let flag = flags.iter().find(|(flag, _)| *flag == wanted);
    flag.map(|(_, value)| &value[..])
}

/// Whether a name means nothing to a shell, and no other directory. A recording may come from somebody else.
fn is_plain(name: &str) -> bool {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    name.starts_with(|c: char| c.is_ascii_alphanumeric()) && name.chars().all(is_plain)
}

/// The command line that starts a member for real, a flag on each line.
pub fn command(world: &World, member: NodeId) -> String {
    let server = server(world, member);
    let mut text = "etcd".to_owned();
    for (flag, value) in &server.flags {
        text.push_str(" \\\n  ");
        text.push_str(&written(flag, &quoted(value)));
    }
    text
}

/// A flag with its value. A boolean needs a `=` before its value, or Go takes the value for another argument.
fn written(flag: &str, value: &str) -> String {
    match value {
        "true" | "false" => format!("{flag}={value}"),
        _ => format!("{flag} {value}"),
    }
}

/// The same on one line, for the console of the page. It has no timeouts, so that the member gets those of the others,
/// and founds no new cluster again.
pub fn start_line(world: &World, member: NodeId) -> String {
    let left_out = [
        "--heartbeat-interval",
        "--election-timeout",
        "--force-new-cluster",
    ];
    let mut flags = member_flags(world, member);
    flags.retain(|(flag, _)| !left_out.contains(flag));
    let data_dir = world.member(member).map(|member| member.data_dir());
    flags.push(("--data-dir", data_dir.unwrap_or_default()));
    files::command_line(&flags)
}

fn server(world: &World, id: NodeId) -> Server {
    let mut found = member_flags(world, id);
    let raft = &world.options().raft;
    let number = |wanted: &str, usual: u64| {
        let value = value_of(&found, wanted);
        value.and_then(|value| value.parse().ok()).unwrap_or(usual)
    };
    let election = number("--election-timeout", raft.election_timeout);
    let heartbeat = number("--heartbeat-interval", raft.heartbeat_interval);
    let heartbeat = accepted_heartbeat(heartbeat, election);
    for (flag, value) in &mut found {
        match *flag {
            "--election-timeout" => *value = election.min(LONGEST_ELECTION).to_string(),
            "--heartbeat-interval" => *value = heartbeat.to_string(),
            // A line break would end the command.
            _ => value.retain(|c| !c.is_control()),
        }
    }
    let has_count = value_of(&found, "--snapshot-count").is_some();
    if raft.compaction_distance != SNAPSHOT_COUNT && !has_count {
        found.push(("--snapshot-count", raft.compaction_distance.to_string()));
    }
    if raft.compaction_tail != SNAPSHOT_TAIL {
        let tail = raft.compaction_tail.to_string();
        found.push(("--experimental-snapshot-catchup-entries", tail));
    }
    // Certificates are simulated here. In the real cluster each member creates its own.
    let secured = |flags: &[(&'static str, String)], urls: &str| {
        value_of(flags, urls).is_some_and(|url| url.starts_with("https:"))
    };
    for (urls, own) in [
        ("--listen-client-urls", "--auto-tls"),
        ("--listen-peer-urls", "--peer-auto-tls"),
    ] {
        if secured(&found, urls) {
            found.push((own, "true".to_owned()));
        }
    }
    Server {
        name: quorum_cluster::default_name(id),
        id,
        machine: world.member(id).map_or(id, Member::machine),
        is_late: is_late(world, id),
        is_secured: secured(&found, "--listen-client-urls"),
        flags: found,
    }
}

/// The heartbeat interval, reduced to what etcd accepts with this election timeout, both in milliseconds.
fn accepted_heartbeat(heartbeat: u64, election: u64) -> u64 {
    let most = election.min(LONGEST_ELECTION) / HEARTBEATS;
    heartbeat.min(most).max(1)
}

/// Collects what is different in the real cluster.
fn remark(world: &World, form: Form, remarks: &mut Vec<String>) {
    let raft = &world.options().raft;
    let heartbeat = accepted_heartbeat(raft.heartbeat_interval, raft.election_timeout);
    if heartbeat != raft.heartbeat_interval {
        let values = (heartbeat, raft.heartbeat_interval);
        remarks.push(tr!("real.heartbeat", ms = values.0, own = values.1));
    }
    if raft.election_timeout > LONGEST_ELECTION {
        remarks.push(tr!("real.longest", ms = LONGEST_ELECTION));
    }
    if raft.election_timeout_max != 2 * raft.election_timeout {
        remarks.push(tr!("real.timeouts", least = raft.election_timeout));
    }
    let others = [
        (!raft.check_quorum, key!("real.check-quorum")),
        (
            raft.read_mode == ReadMode::LeaseBased,
            key!("real.lease-reads"),
        ),
        (!raft.forward_proposals, key!("real.forwarding")),
        (!raft.rules.all_on(), key!("real.rules")),
        (form != Form::Compose, key!("real.one-address")),
    ];
    let others = others.into_iter().filter(|(applies, _)| *applies);
    remarks.extend(others.map(|(_, key)| tr(key).to_owned()));
}

/// Quotes a word for a shell.
fn quoted(text: &str) -> String {
    let text: String = text.chars().filter(|c| *c != '\0').collect();
    // Quoting fails only for a zero byte.
    shlex::try_quote(&text).map_or_else(|_| String::new(), |quoted| quoted.into_owned())
}

/// Makes a text safe for a comment: without control characters it stays on its line.
fn comment(text: &str) -> String {
    text.replace(char::is_control, " ")
}
