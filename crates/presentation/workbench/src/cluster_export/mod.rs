//! Export of a simulated cluster to real etcd of the same version: a Procfile, systemd units or a Docker Compose file,
//! plus a shell script that replays the actions recorded in the simulation.
//!
//! Users execute the exported files, and the recorded simulation may come from an untrusted source. Every value taken
//! from it must therefore be quoted or sanitized.

mod faults;
mod files;
mod shell_script;
#[cfg(test)]
mod tests;

pub(super) use files::command_line;

use quorum_cluster::{Action, ClientSubcommand, EtcdVersion, Member, World, member_flags};
use quorum_raft::{NodeId, ReadMode};
use quorum_sim::SimTime;
use quorum_timeline::{RecordedAction, Session};
use quorum_words::{key, tr};

/// The minimum ratio of election timeout to heartbeat interval. etcd refuses to start with less.
const MIN_HEARTBEATS_PER_TIMEOUT: u64 = 5;

/// The longest election timeout that etcd accepts.
const MAX_ELECTION_MS: u64 = 50_000;

const DEFAULT_CATCHUP_ENTRIES: u64 = 5_000;

/// The exported `etcd` flags that differ between versions.
struct VersionFlags {
    /// The default of `--snapshot-count`, the number of entries between Raft snapshots.
    default_snapshot_count: u64,
    /// The name of the flag for the number of log entries that are kept after a snapshot.
    catchup_entries: &'static str,
    has_enable_v2: bool,
}

impl VersionFlags {
    fn of(version: EtcdVersion) -> VersionFlags {
        if version >= EtcdVersion::V3_6 {
            VersionFlags {
                default_snapshot_count: 10_000,
                catchup_entries: "--snapshot-catchup-entries",
                has_enable_v2: false,
            }
        } else {
            VersionFlags {
                default_snapshot_count: 100_000,
                catchup_entries: "--experimental-snapshot-catchup-entries",
                has_enable_v2: true,
            }
        }
    }
}

/// The process manager that runs the exported etcd cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum ExportTarget {
    /// goreman, as used for etcd's own Procfile. All members run on localhost.
    #[default]
    Procfile,
    /// systemd units. All members run on localhost.
    Systemd,
    /// Docker Compose, with one container per member. This is the only target that supports network faults.
    Compose,
}

/// An exported file, with its name and contents.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct File {
    pub name: String,
    pub text: String,
}

/// The files for running a simulated cluster on real etcd, with notes on what differs.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ClusterExport {
    /// The exported files. The last one is the replay script, `commands.sh`.
    pub files: Vec<File>,
    /// Notes for the user, one per way in which the real cluster differs from the simulation.
    pub remarks: Vec<String>,
}

/// The configuration of one member of the exported cluster.
struct MemberSpec {
    /// The member's name as a goreman process, systemd unit or container.
    name: String,
    id: NodeId,
    machine: NodeId,
    flags: Vec<(&'static str, String)>,
    /// Whether the member was added to the running cluster, rather than being an initial member.
    is_added_later: bool,
    /// Whether clients connect to the member over TLS.
    uses_tls: bool,
}

/// Generates the files that start an equivalent real etcd cluster and replay the simulation's actions so far.
pub fn export_cluster(session: &Session, target: ExportTarget) -> ClusterExport {
    let world = session.world();
    let version = world.etcd_version();
    let mut actions = session.recording().actions_after_setup().to_vec();
    actions.retain(|it| it.step <= session.steps() && !it.action.is_scheduling_decision());
    let old_api = actions.iter().any(|recorded| match &recorded.action {
        Action::Run { program, .. } => matches!(program.job, ClientSubcommand::V2(_)),
        _ => false,
    });
    let at = |step: u64| {
        let mut past_session = session.clone();
        past_session.seek_step(step);
        past_session
    };
    // Export the flags of each member's first start. `commands.sh` replays later launches.
    let beginning = at(setup_end_sim_step(&actions));
    let servers: Vec<MemberSpec> = world
        .members()
        .map(|member| {
            let id = member.id();
            let mut server = if is_added_later(world, id) {
                let mut starts = start_sim_steps(&actions, member).map(at);
                let first = starts.find(|past_session| past_session.world().member(id).is_some());
                member_spec(first.as_ref().map_or(world, Session::world), id)
            } else {
                member_spec(beginning.world(), id)
            };
            if old_api && VersionFlags::of(version).has_enable_v2 {
                server.flags.push(("--enable-v2", "true".to_owned()));
            }
            server
        })
        .collect();
    let mut files = match target {
        ExportTarget::Procfile => vec![files::procfile(&servers)],
        ExportTarget::Systemd => servers
            .iter()
            .map(|server| files::systemd_unit(server, &servers, version))
            .collect(),
        ExportTarget::Compose => vec![files::compose_file(&servers, version)],
    };
    files.push(File {
        name: "commands.sh".to_owned(),
        text: shell_script::render_script(&servers, target, &actions, world),
    });
    let remarks = describe_differences(world, target);
    ClusterExport { files, remarks }
}

/// Returns whether a member was added to the running cluster, rather than being an initial member.
fn is_added_later(world: &World, id: NodeId) -> bool {
    world.options().member_ids().all(|first| first != id)
}

/// Returns whether an action happens at time zero and is a member's crash, data change, launch or manifest change. Such
/// actions only set up the cluster, by restarting members with custom flags.
fn is_setup_action(recorded: &RecordedAction) -> bool {
    let starts = matches!(
        recorded.action,
        Action::Crash { .. }
            | Action::Data { .. }
            | Action::Launch { .. }
            | Action::SetKubelet { .. }
    );
    starts && recorded.time == SimTime::ZERO
}

/// Returns the simulation step of the last action for which [`is_setup_action`] is true, or 0 if there is none.
fn setup_end_sim_step(actions: &[RecordedAction]) -> u64 {
    let last = actions.iter().rfind(|recorded| is_setup_action(recorded));
    last.map_or(0, |recorded| recorded.step)
}

/// Returns the simulation step of each action that started `member` or launched etcd on its machine.
fn start_sim_steps<'a>(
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
    /// Returns the value of the `--name` flag, which identifies the process and its data directory. Falls back to
    /// `self.name` if that value isn't safe to use in a shell command.
    fn safe_name_flag(&self) -> &str {
        let name = flag_value(&self.flags, "--name").unwrap_or_default();
        if is_shell_safe(name) {
            name
        } else {
            &self.name
        }
    }
}

fn flag_value<'a>(flags: &'a [(&'static str, String)], flag_name: &str) -> Option<&'a str> {
    let flag = flags.iter().find(|(flag, _)| *flag == flag_name);
    flag.map(|(_, value)| &value[..])
}

/// Returns whether an untrusted name is free of shell metacharacters and cannot refer to another directory.
fn is_shell_safe(name: &str) -> bool {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    name.starts_with(|c: char| c.is_ascii_alphanumeric()) && name.chars().all(is_plain)
}

/// Returns the `etcd` command that starts a member on a real machine, with one flag per line.
pub fn multiline_start_command(world: &World, member: NodeId) -> String {
    let server = member_spec(world, member);
    let mut text = "etcd".to_owned();
    for (flag, value) in &server.flags {
        text.push_str(" \\\n  ");
        text.push_str(&format_flag(flag, &shell_quote(value)));
    }
    text
}

/// Formats a command-line flag. A boolean value needs `=`, or Go's flag parser treats it as a separate argument.
fn format_flag(flag: &str, value: &str) -> String {
    match value {
        "true" | "false" => format!("{flag}={value}"),
        _ => format!("{flag} {value}"),
    }
}

/// Returns the one-line `etcd` command that starts a member in the simulated console.
///
/// `--heartbeat-interval` and `--election-timeout` are omitted, so the member uses the cluster-wide settings.
/// `--force-new-cluster` is omitted too, so a restart doesn't create yet another cluster.
pub fn console_start_command(world: &World, member: NodeId) -> String {
    let omitted = [
        "--heartbeat-interval",
        "--election-timeout",
        "--force-new-cluster",
    ];
    let mut flags = member_flags(world, member);
    flags.retain(|(flag, _)| !omitted.contains(flag));
    let data_dir = world.member(member).map(|member| member.data_dir());
    flags.push(("--data-dir", data_dir.unwrap_or_default()));
    files::command_line(&flags)
}

fn member_spec(world: &World, id: NodeId) -> MemberSpec {
    let mut args = member_flags(world, id);
    let raft = &world.options().raft;
    let number = |flag_name: &str, default: u64| {
        let parsed = flag_value(&args, flag_name).and_then(|value| value.parse().ok());
        parsed.unwrap_or(default)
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
    let version_flags = VersionFlags::of(world.etcd_version());
    let has_count = flag_value(&args, "--snapshot-count").is_some();
    if raft.compaction_distance != version_flags.default_snapshot_count && !has_count {
        args.push(("--snapshot-count", raft.compaction_distance.to_string()));
    }
    if raft.compaction_tail != DEFAULT_CATCHUP_ENTRIES {
        let tail = raft.compaction_tail.to_string();
        args.push((version_flags.catchup_entries, tail));
    }
    // The simulation's certificate files do not exist, so each real member generates a self-signed certificate.
    let uses_https = |flags: &[(&'static str, String)], urls: &str| {
        flag_value(flags, urls).is_some_and(|url| url.starts_with("https:"))
    };
    for (urls, auto_tls) in [
        ("--listen-client-urls", "--auto-tls"),
        ("--listen-peer-urls", "--peer-auto-tls"),
    ] {
        if uses_https(&args, urls) {
            args.push((auto_tls, "true".to_owned()));
        }
    }
    MemberSpec {
        name: quorum_cluster::default_name(id),
        id,
        machine: world.member(id).map_or(id, Member::machine),
        is_added_later: is_added_later(world, id),
        uses_tls: uses_https(&args, "--listen-client-urls"),
        flags: args,
    }
}

/// Limits the heartbeat interval to what etcd accepts for the election timeout. All values are in milliseconds.
fn clamp_heartbeat(heartbeat: u64, election: u64) -> u64 {
    let max = election.min(MAX_ELECTION_MS) / MIN_HEARTBEATS_PER_TIMEOUT;
    heartbeat.min(max).max(1)
}

/// Returns a note for each way in which the real cluster will differ from the simulation.
fn describe_differences(world: &World, target: ExportTarget) -> Vec<String> {
    let mut remarks = Vec::new();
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
    let has_lease_reads = raft.read_mode == ReadMode::LeaseBased;
    let others = [
        (!raft.check_quorum, key!("real.check-quorum")),
        (has_lease_reads, key!("real.lease-reads")),
        (!raft.forward_proposals, key!("real.forwarding")),
        (!raft.rules.all_on(), key!("real.rules")),
        (target != ExportTarget::Compose, key!("real.one-address")),
    ];
    let others = others.into_iter().filter(|(applies, _)| *applies);
    remarks.extend(others.map(|(_, key)| tr(key).to_owned()));
    remarks
}

/// Quotes one argument for a POSIX shell, dropping NUL bytes.
fn shell_quote(text: &str) -> String {
    let text: String = text.chars().filter(|c| *c != '\0').collect();
    // Quoting only fails on a NUL byte.
    shlex::try_quote(&text).map_or_else(|_| String::new(), |quoted| quoted.into_owned())
}

/// Replaces control characters with spaces, so that the text cannot break out of a one-line comment.
fn sanitize_comment(text: &str) -> String {
    text.replace(char::is_control, " ")
}
