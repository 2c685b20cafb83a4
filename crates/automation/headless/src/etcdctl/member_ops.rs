//! What an operator does to members: start them with flags, stop them, and work on their data directories.

use super::console::{Console, SECOND_US};
use super::recorded::{RECORDED_TOKEN, swap_cluster_token};
use super::session::{CommandRecord, TranscriptItem};
use quorum_cluster::{
    Action, DataChange, DataCopy, Launch, LogCut, default_data_dir, default_name,
};
use quorum_etcdctl::read_flags;
use quorum_raft::NodeId;

/// Seconds that a process has to begin to serve clients.
const STARTUP_TIMEOUT_S: u64 = 12;
/// Seconds to wait after that, in case the process ends after all.
const SETTLE_TIME_S: u64 = 3;

impl Console {
    /// Sets the number of members. With 0, the flags describe three members, and none of them has ever run.
    pub(super) fn set_member_count(&mut self, spec: &str) -> Result<(), String> {
        if self.has_started() {
            return Err("@members must come before the first command".to_owned());
        }
        let number: usize = spec
            .parse()
            .map_err(|_| format!("{spec} is not a number"))?;
        self.options.members = number.max(1);
        if number == 0 {
            self.options.members = 3;
            self.start_without_members()?;
        }
        self.options.validate().map_err(|why| why.to_string())
    }

    /// Starts the etcd of a Kubernetes control plane, as kubeadm sets it up.
    pub(super) fn start_kubeadm(&mut self) -> Result<(), String> {
        if self.has_started() {
            return Err("@kubernetes must come before the first command".to_owned());
        }
        self.options.members = 1;
        self.is_kubeadm = true;
        self.start_without_members()?;
        let first = NodeId(1);
        let launch = Box::new(self.default_flags(first));
        self.act(Action::Launch {
            machine: first,
            launch,
        })?;
        self.wait_until(10, |console| console.is_leader(first));
        self.advance_by(5 * SECOND_US);
        Ok(())
    }

    /// The flags that a machine's process gets before those of the directive.
    fn default_flags(&self, machine: NodeId) -> Launch {
        if self.is_kubeadm {
            Launch::kubeadm()
        } else {
            Launch {
                token: RECORDED_TOKEN.to_owned(),
                ..Launch::for_machine(machine, &self.options)
            }
        }
    }

    /// Starts processes with flags, and reports what has become of each.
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
        self.world();
        // A process takes a while until it asks the others.
        self.advance_by(SECOND_US / 2);
        let mut ended = Vec::new();
        for machine in &machines {
            match read_flags(self.default_flags(*machine), flags) {
                Ok(mut launch) => {
                    swap_cluster_token(&mut launch.token);
                    self.act(Action::Launch {
                        machine: *machine,
                        launch: launch.into(),
                    })?;
                    self.max_member_number = self.max_member_number.max(machine.0);
                }
                Err(exit) => ended.push((*machine, exit)),
            }
        }
        let settled = |console: &mut Console| {
            let world = console.world();
            let serves = |machine: &NodeId| {
                let server = world
                    .member_on_machine(*machine)
                    .and_then(|member| member.server());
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
                Some((_, (code, why))) => format_exit(machine, *code, why),
                None => self.process_status(machine),
            };
            self.reported_running.retain(|known| *known != machine);
            if !text.contains(" exited ") {
                self.reported_running.push(machine);
            }
            lines.push(text);
        }
        Ok(status_record(format!("@{line}"), lines))
    }

    /// Says what has become of a process that was started.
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
            Some(why) => format!("! infra{machine} does not serve clients: {why}"),
        }
    }

    /// Reports the processes that have ended by themselves since they were reported as running.
    pub(super) fn report_exits(&mut self) -> Vec<TranscriptItem> {
        let mut records = Vec::new();
        for machine in std::mem::take(&mut self.reported_running) {
            let world = self.world();
            let member = world.member_on_machine(machine);
            match member.and_then(|member| member.exit_code()) {
                Some(_) => records.push(status_record(
                    String::new(),
                    vec![self.process_status(machine)],
                )),
                None => self.reported_running.push(machine),
            }
        }
        records
    }

    /// Shuts down the process of a machine in an orderly way.
    pub(super) fn stop_member(&mut self, spec: &str) -> Result<(), String> {
        let machine = parse_member(spec)?;
        let found = self
            .world()
            .member_on_machine(machine)
            .map(|member| member.id());
        let member = found.ok_or_else(|| format!("{spec} is not a member number"))?;
        self.act(Action::Stop { member })?;
        self.wait_until(15, |console| {
            let world = console.world();
            world
                .member(member)
                .is_none_or(|member| member.server().is_none())
        });
        self.reported_running.retain(|known| *known != machine);
        Ok(())
    }

    /// Changes the data directory of a machine's member.
    pub(super) fn change_data_dir(&mut self, directive: &str, rest: &str) -> Result<(), String> {
        let (spec, arg) = rest.split_once(' ').unwrap_or((rest, ""));
        let directory = self.data_dir_of(parse_member(spec)?);
        let change = match directive {
            "wipe" => {
                // A directory that does not exist needs no wiping.
                if !self
                    .world()
                    .data_dirs()
                    .iter()
                    .any(|(name, ..)| *name == directory)
                {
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

    /// Flips a bit of this text in a write-ahead log.
    fn flip_wal_bit(&mut self, directory: &str, text: &str) -> Result<(), String> {
        let world = self.world();
        let member = world
            .data_dir_holder(directory)
            .and_then(|id| world.member(id));
        let member =
            member.ok_or_else(|| format!("no member uses the data directory {directory}"))?;
        let back = member
            .disk()
            .durable()
            .find_record_by_content(text.as_bytes());
        let back = back.ok_or_else(|| format!("{text} is not in the log"))?;
        let member = member.id();
        self.act(Action::DamageDisk { member, back })
    }

    fn data_dir_of(&mut self, machine: NodeId) -> String {
        let known = self
            .world()
            .member_on_machine(machine)
            .map(|member| member.data_dir());
        known.unwrap_or_else(|| default_data_dir(&default_name(machine)))
    }
}

/// The part of a transcript that lists the state of processes below a directive.
fn status_record(title: String, out: Vec<String>) -> TranscriptItem {
    TranscriptItem::Command(CommandRecord {
        heading: title,
        stdout: out,
        ..CommandRecord::default()
    })
}

fn format_exit(machine: NodeId, code: u8, why: &str) -> String {
    let why = match code {
        0 => format!("server error: {why}"),
        _ => why.to_owned(),
    };
    format!("! infra{machine} exited {code}: {why}")
}

/// The number of a member.
pub(super) fn parse_member(spec: &str) -> Result<NodeId, String> {
    spec.parse()
        .map(NodeId)
        .map_err(|_| format!("{spec} is not a member number"))
}
