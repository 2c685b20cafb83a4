//! Runs the cluster for real: a Procfile, systemd units or a compose file with the flags of etcd 3.5, and a shell
//! script that repeats what was done here.
//!
//! People run the scripts that they save, and a recording may come from somebody else. So nothing of it gets into these
//! texts unquoted.

mod faults;
mod files;
mod shell_script;
#[cfg(test)]
mod tests;

use quorum_cluster::{Action, ClientSubcommand, Member, World, member_flags};
use quorum_raft::{NodeId, ReadMode};
use quorum_sim::SimTime;
use quorum_timeline::{RecordedAction, Session};
use quorum_words::{key, tr};

const ETCD_IMAGE: &str = "gcr.io/etcd-development/etcd:v3.5.16";

/// Etcd refuses to start unless this many heartbeat intervals fit into the election timeout.
const MIN_HEARTBEATS_PER_TIMEOUT: u64 = 5;

/// etcd's longest election timeout, in milliseconds.
const MAX_ELECTION_MS: u64 = 50_000;

/// The defaults of etcd 3.5: it takes a snapshot after this many entries, and keeps this many entries before it.
const DEFAULT_SNAPSHOT_COUNT: u64 = 100_000;
const DEFAULT_CATCHUP_ENTRIES: u64 = 5_000;

/// What runs the processes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum ExportTarget {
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
pub struct ClusterExport {
    /// The files; the last one is the script.
    pub files: Vec<File>,
    /// What is different in the real cluster, a sentence each.
    pub remarks: Vec<String>,
}

/// A member to be started.
struct MemberSpec {
    /// Its name as a process of goreman, a unit or a container.
    name: String,
    id: NodeId,
    machine: NodeId,
    flags: Vec<(&'static str, String)>,
    /// Whether it was added to a running cluster.
    is_added_later: bool,
    /// Whether clients connect to it with TLS.
    uses_tls: bool,
}

/// The files that run the cluster at the playhead, and repeat what was done to it up to there.
pub fn export_cluster(session: &Session, target: ExportTarget) -> ClusterExport {
    let world = session.world();
    let until = session.steps();
    let recording = session.recording();
    let actions: Vec<_> = recording
        .actions
        .into_iter()
        .filter(|action| action.step <= until)
        .collect();
    let old_api = actions.iter().any(|recorded| match &recorded.action {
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
    let beginning = at(last_setup_step(&actions));
    let servers: Vec<MemberSpec> = world
        .members()
        .map(|member| {
            let id = member.id();
            let mut server = if is_added_later(world, id) {
                let mut starts = start_steps(&actions, member).map(at);
                let first = starts.find(|then| then.world().member(id).is_some());
                member_spec(first.as_ref().map_or(world, Session::world), id)
            } else {
                member_spec(beginning.world(), id)
            };
            if old_api {
                server.flags.push(("--enable-v2", "true".to_owned()));
            }
            server
        })
        .collect();
    collect_differences(world, target, &mut remarks);
    let mut files = match target {
        ExportTarget::Procfile => vec![files::procfile(&servers)],
        ExportTarget::Systemd => servers
            .iter()
            .map(|server| files::systemd_unit(server, &servers))
            .collect(),
        ExportTarget::Compose => vec![files::compose_file(&servers)],
    };
    files.push(File {
        name: "commands.sh".to_owned(),
        text: shell_script::render_script(&servers, target, &actions, world),
    });
    ClusterExport { files, remarks }
}

/// Whether a member was added to a running cluster.
fn is_added_later(world: &World, id: NodeId) -> bool {
    world.options().member_ids().all(|first| first != id)
}

/// Whether an action is part of how the cluster was set up with other flags at the start of the run.
fn is_setup_action(recorded: &RecordedAction) -> bool {
    let starts = matches!(
        recorded.action,
        Action::Crash { .. } | Action::Data { .. } | Action::Launch { .. }
    );
    starts && recorded.time == SimTime::ZERO
}

/// The last step of that.
fn last_setup_step(actions: &[RecordedAction]) -> u64 {
    let last = actions.iter().rfind(|recorded| is_setup_action(recorded));
    last.map_or(0, |recorded| recorded.step)
}

/// The steps at which somebody started this member, or another one on its machine.
fn start_steps<'a>(
    actions: &'a [RecordedAction],
    member: &Member,
) -> impl Iterator<Item = u64> + 'a {
    let (id, host) = (member.id(), member.machine());
    let starts = actions
        .iter()
        .filter(move |recorded| match &recorded.action {
            Action::Join { member } => *member == id,
            Action::Launch { machine, .. } => *machine == host,
            _ => false,
        });
    starts.map(|recorded| recorded.step)
}

impl MemberSpec {
    /// The value of its flag `--name`, by which its process is found. Its data directory is called after that, too.
    fn process_name(&self) -> &str {
        let name = flag_value(&self.flags, "--name").unwrap_or_default();
        if is_shell_safe(name) {
            name
        } else {
            &self.name
        }
    }
}

/// The value of a flag, if it is given.
fn flag_value<'a>(flags: &'a [(&'static str, String)], wanted: &str) -> Option<&'a str> {
    let flag = flags.iter().find(|(flag, _)| *flag == wanted);
    flag.map(|(_, value)| &value[..])
}

/// Whether a name means nothing to a shell, and no other directory. A recording may come from somebody else.
fn is_shell_safe(name: &str) -> bool {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    name.starts_with(|c: char| c.is_ascii_alphanumeric()) && name.chars().all(is_plain)
}

/// The command line that starts a member for real, a flag on each line.
pub fn multiline_start_command(world: &World, member: NodeId) -> String {
    let server = member_spec(world, member);
    let mut text = "etcd".to_owned();
    for (flag, value) in &server.flags {
        text.push_str(" \\\n  ");
        text.push_str(&format_flag(flag, &shell_quote(value)));
    }
    text
}

/// A flag with its value. A boolean needs a `=` before its value, or Go takes the value for another argument.
fn format_flag(flag: &str, value: &str) -> String {
    match value {
        "true" | "false" => format!("{flag}={value}"),
        _ => format!("{flag} {value}"),
    }
}

/// The same on one line, for the console of the page. It has no timeouts, so that the member gets those of the others,
/// and founds no new cluster again.
pub fn console_start_command(world: &World, member: NodeId) -> String {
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

fn member_spec(world: &World, id: NodeId) -> MemberSpec {
    let mut args = member_flags(world, id);
    let raft = &world.options().raft;
    let number = |wanted: &str, default: u64| {
        let value = flag_value(&args, wanted);
        value
            .and_then(|value| value.parse().ok())
            .unwrap_or(default)
    };
    let election = number("--election-timeout", raft.election_timeout);
    let heartbeat = number("--heartbeat-interval", raft.heartbeat_interval);
    let heartbeat = clamp_heartbeat(heartbeat, election);
    for (flag, value) in &mut args {
        match *flag {
            "--election-timeout" => *value = election.min(MAX_ELECTION_MS).to_string(),
            "--heartbeat-interval" => *value = heartbeat.to_string(),
            // A line break would end the command.
            _ => value.retain(|c| !c.is_control()),
        }
    }
    let has_count = flag_value(&args, "--snapshot-count").is_some();
    if raft.compaction_distance != DEFAULT_SNAPSHOT_COUNT && !has_count {
        args.push(("--snapshot-count", raft.compaction_distance.to_string()));
    }
    if raft.compaction_tail != DEFAULT_CATCHUP_ENTRIES {
        let tail = raft.compaction_tail.to_string();
        args.push(("--experimental-snapshot-catchup-entries", tail));
    }
    // Certificates are simulated here. In the real cluster each member creates its own.
    let secured = |flags: &[(&'static str, String)], urls: &str| {
        flag_value(flags, urls).is_some_and(|url| url.starts_with("https:"))
    };
    for (urls, auto_tls) in [
        ("--listen-client-urls", "--auto-tls"),
        ("--listen-peer-urls", "--peer-auto-tls"),
    ] {
        if secured(&args, urls) {
            args.push((auto_tls, "true".to_owned()));
        }
    }
    MemberSpec {
        name: quorum_cluster::default_name(id),
        id,
        machine: world.member(id).map_or(id, Member::machine),
        is_added_later: is_added_later(world, id),
        uses_tls: secured(&args, "--listen-client-urls"),
        flags: args,
    }
}

/// The heartbeat interval, reduced to what etcd accepts with this election timeout, both in milliseconds.
fn clamp_heartbeat(heartbeat: u64, election: u64) -> u64 {
    let max = election.min(MAX_ELECTION_MS) / MIN_HEARTBEATS_PER_TIMEOUT;
    heartbeat.min(max).max(1)
}

/// Collects what is different in the real cluster.
fn collect_differences(world: &World, target: ExportTarget, remarks: &mut Vec<String>) {
    let raft = &world.options().raft;
    let heartbeat = clamp_heartbeat(raft.heartbeat_interval, raft.election_timeout);
    if heartbeat != raft.heartbeat_interval {
        let values = (heartbeat, raft.heartbeat_interval);
        remarks.push(tr!("real.heartbeat", ms = values.0, own = values.1));
    }
    if raft.election_timeout > MAX_ELECTION_MS {
        remarks.push(tr!("real.longest", ms = MAX_ELECTION_MS));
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
        (target != ExportTarget::Compose, key!("real.one-address")),
    ];
    let others = others.into_iter().filter(|(applies, _)| *applies);
    remarks.extend(others.map(|(_, key)| tr(key).to_owned()));
}

/// Quotes a word for a shell.
fn shell_quote(text: &str) -> String {
    let text: String = text.chars().filter(|c| *c != '\0').collect();
    // Quoting fails only for a zero byte.
    shlex::try_quote(&text).map_or_else(|_| String::new(), |quoted| quoted.into_owned())
}

/// Makes a text safe for a comment: without control characters it stays on its line.
fn sanitize_comment(text: &str) -> String {
    text.replace(char::is_control, " ")
}

quorum_base::deprecated_aliases! {
    "ClusterExport" => pub type Real = ClusterExport;
    "ExportTarget" => pub use self::ExportTarget as Form;
    "console_start_command" => pub fn start_line(world: &quorum_cluster::World, member: quorum_raft::NodeId) -> String { console_start_command(world, member) }
    "export_cluster" => pub fn real(session: &quorum_timeline::Session, target: crate::cluster_export::ExportTarget) -> crate::cluster_export::ClusterExport { export_cluster(session, target) }
    "multiline_start_command" => pub fn command(world: &quorum_cluster::World, member: quorum_raft::NodeId) -> String { multiline_start_command(world, member) }
}
