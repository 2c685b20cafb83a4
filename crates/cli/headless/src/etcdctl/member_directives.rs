//! Session file directives, such as `@launch` and `@wipe`, that start or stop members or change their data directories.

use super::console::{Console, SECOND_US};
use super::recorded_defaults::{RECORDED_CLUSTER_TOKEN, swap_cluster_token};
use super::session::{CommandRecord, TranscriptItem};
use quorum_cluster::{
    Action, DataChange, DataCopy, Launch, LogCut, default_data_dir, default_name,
};
use quorum_etcdctl::apply_etcd_flags;
use quorum_raft::NodeId;

/// Maximum wait for a member to serve clients after the `@launch` directive has started it.
const STARTUP_TIMEOUT_S: u64 = 12;
/// Extra wait before the `@launch` directive reports a member's status, to catch an exit soon after startup.
const SETTLE_TIME_S: u64 = 3;

impl Console {
    /// Runs `@members N`, which sets the cluster size. `@members 0` sets up three members but does not start them, so
    /// they have no data directories.
    pub(super) fn set_initial_size(&mut self, spec: &str) -> Result<(), String> {
        if self.has_started() {
            return Err("@members must come before the first command".to_owned());
        }
        let not_a_number = |_| format!("{spec} is not a number");
        let number: usize = spec.parse().map_err(not_a_number)?;
        self.world_options.members = number.max(1);
        if number == 0 {
            self.world_options.members = 3;
            self.start_without_members()?;
        }
        self.world_options
            .validate()
            .map_err(|error| error.to_string())
    }

    /// Runs `@kubernetes`: starts a single etcd member with kubeadm's flags.
    pub(super) fn start_kubeadm(&mut self) -> Result<(), String> {
        if self.has_started() {
            return Err("@kubernetes must come before the first command".to_owned());
        }
        self.world_options.members = 1;
        self.is_kubeadm = true;
        self.start_without_members()?;
        let machine = NodeId(1);
        let launch = Box::new(self.default_flags(machine));
        self.act(Action::Launch { machine, launch })?;
        self.wait_until(10, |console| console.is_leader(machine));
        self.advance_by(5 * SECOND_US);
        Ok(())
    }

    /// Returns the etcd flags that `machine` is launched with unless `@launch` overrides them.
    fn default_flags(&self, machine: NodeId) -> Launch {
        if self.is_kubeadm {
            Launch::kubeadm()
        } else {
            Launch {
                token: RECORDED_CLUSTER_TOKEN.to_owned(),
                ..Launch::for_machine(machine, &self.world_options)
            }
        }
    }

    /// Runs `@launch`: starts etcd with the given flags on one or more machines, and reports each one's status.
    pub(super) fn launch_members(
        &mut self,
        line: &str,
        rest: &str,
    ) -> Result<TranscriptItem, String> {
        let words = shlex::split(rest).ok_or("unterminated quote")?;
        let (spec, flags) = words.split_first().ok_or("@launch takes a member number")?;
        let machines = spec.split(',').map(|number| number.parse().map(NodeId));
        let machines: Vec<NodeId> = machines
            .collect::<Result<_, _>>()
            .map_err(|_| format!("{spec} is not a member number"))?;
        let version = self.world().etcd_version();
        // A real process takes a while to contact its peers.
        self.advance_by(SECOND_US / 2);
        let mut ended = Vec::new();
        for &machine in &machines {
            match apply_etcd_flags(version, self.default_flags(machine), flags) {
                Ok(mut launch) => {
                    swap_cluster_token(&mut launch.token);
                    let launch = launch.into();
                    self.act(Action::Launch { machine, launch })?;
                    self.max_member_number = self.max_member_number.max(machine.0);
                }
                Err(exit) => ended.push((machine, exit)),
            }
        }
        let settled = |console: &mut Console| {
            let world = console.world();
            let serves = |machine: &NodeId| {
                let member = world.member_on_machine(*machine);
                let server = member.and_then(|member| member.server());
                server.is_none_or(|server| server.is_serving())
            };
            machines.iter().all(serves)
        };
        if self.wait_until(STARTUP_TIMEOUT_S, settled) {
            self.advance_by(SETTLE_TIME_S * SECOND_US);
        }
        let mut lines = Vec::new();
        for machine in machines {
            let refused = ended.iter().find(|(known, _)| *known == machine);
            let text = match refused {
                Some((_, (code, reason))) => format_exit(machine, *code, reason),
                None => self.process_status(machine),
            };
            self.machines_reported_running
                .retain(|known| *known != machine);
            if !text.contains(" exited ") {
                self.machines_reported_running.push(machine);
            }
            lines.push(text);
        }
        Ok(process_status_item(format!("@{line}"), lines))
    }

    /// Returns the transcript line that says whether a machine's etcd process is serving clients or has exited.
    fn process_status(&mut self, machine: NodeId) -> String {
        let world = self.world();
        let Some(member) = world.member_on_machine(machine) else {
            return format_exit(machine, 1, "");
        };
        if let Some(code) = member.exit_code() {
            return format_exit(machine, code, member.failure().unwrap_or_default());
        }
        match world.not_serving_reason(member.id()) {
            None => format!("infra{machine} serves clients"),
            Some(reason) => format!("! infra{machine} does not serve clients: {reason}"),
        }
    }

    /// Returns a transcript item for each etcd process that `@launch` started and that has newly exited.
    pub(super) fn take_exit_items(&mut self) -> Vec<TranscriptItem> {
        let mut records = Vec::new();
        for machine in std::mem::take(&mut self.machines_reported_running) {
            let world = self.world();
            let member = world.member_on_machine(machine);
            if member.and_then(|member| member.exit_code()).is_some() {
                let status = self.process_status(machine);
                records.push(process_status_item(String::new(), vec![status]));
            } else {
                self.machines_reported_running.push(machine);
            }
        }
        records
    }

    /// Runs `@stop`: shuts a member down gracefully and waits for it to exit.
    pub(super) fn stop_member(&mut self, spec: &str) -> Result<(), String> {
        let machine = parse_member(spec)?;
        let found = self.world().member_on_machine(machine);
        let found = found.map(|member| member.id());
        let member = found.ok_or_else(|| format!("{spec} is not a member number"))?;
        self.act(Action::Stop { member })?;
        self.wait_until(15, |console| {
            let member = console.world().member(member);
            member.is_none_or(|member| member.server().is_none())
        });
        self.machines_reported_running
            .retain(|known| *known != machine);
        Ok(())
    }

    /// Runs a directive that changes a member's data directory: `@wipe` (delete), `@copy-data` (back up), `@put-back`
    /// (restore), `@cut-wal` (truncate the write-ahead log) or `@flip-wal` (corrupt the log).
    pub(super) fn run_data_dir_directive(
        &mut self,
        directive: &str,
        rest: &str,
    ) -> Result<(), String> {
        let (spec, arg) = rest.split_once(' ').unwrap_or((rest, ""));
        let directory = self.data_dir_of(parse_member(spec)?);
        let change = match directive {
            "wipe" => {
                // Wiping a directory that does not exist is not an error.
                let existing = self.world().data_dirs();
                if !existing.iter().any(|(name, ..)| *name == directory) {
                    return Ok(());
                }
                DataChange::Remove(directory)
            }
            "copy-data" => DataChange::Copy(DataCopy {
                from: directory,
                to: arg.to_owned(),
            }),
            "put-back" => DataChange::Copy(DataCopy {
                from: arg.to_owned(),
                to: directory,
            }),
            "cut-wal" => DataChange::CutLog(LogCut {
                directory,
                bytes: arg
                    .parse()
                    .map_err(|_| format!("{arg} is not a number of bytes"))?,
            }),
            _ => return self.flip_wal_bit(&directory, arg),
        };
        let change = Box::new(change);
        self.act(Action::Data { change })
    }

    /// Corrupts the write-ahead log record in `directory` that contains `text`.
    fn flip_wal_bit(&mut self, directory: &str, text: &str) -> Result<(), String> {
        let world = self.world();
        let holder = world.data_dir_holder(directory);
        let Some(member) = holder.and_then(|id| world.member(id)) else {
            return Err(format!("no member uses the data directory {directory}"));
        };
        let durable = member.disk().durable();
        let back = durable.find_record_by_content(text.as_bytes());
        let back = back.ok_or_else(|| format!("{text} is not in the log"))?;
        let member = member.id();
        self.act(Action::DamageDisk { member, back })
    }

    fn data_dir_of(&mut self, machine: NodeId) -> String {
        let member = self.world().member_on_machine(machine);
        let known = member.map(|member| member.data_dir());
        known.unwrap_or_else(|| default_data_dir(&default_name(machine)))
    }
}

/// Returns a transcript item that lists process statuses under `heading`.
fn process_status_item(heading: String, stdout: Vec<String>) -> TranscriptItem {
    TranscriptItem::Command(CommandRecord {
        first_line: heading,
        stdout,
        ..CommandRecord::default()
    })
}

fn format_exit(machine: NodeId, code: u8, reason: &str) -> String {
    let prefix = if code == 0 { "server error: " } else { "" };
    format!("! infra{machine} exited {code}: {prefix}{reason}")
}

pub(super) fn parse_member(spec: &str) -> Result<NodeId, String> {
    spec.parse()
        .map(NodeId)
        .map_err(|_| format!("{spec} is not a member number"))
}
