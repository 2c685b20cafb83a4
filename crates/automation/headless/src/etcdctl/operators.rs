//! What an operator does to members: start them with flags, stop them, and work on their data directories.

use super::console::{Console, SECOND};
use super::recorded::{TOKEN, swap_token};
use super::session::{Ran, Record};
use quorum_cluster::{
    Action, DataChange, DataCopy, Launch, LogCut, default_data_dir, default_name,
};
use quorum_etcdctl::read_flags;
use quorum_raft::NodeId;

/// Seconds that a process has to begin to serve clients.
const PATIENCE_S: u64 = 12;
/// Seconds to wait after that, in case the process ends after all.
const STEADY_S: u64 = 3;

impl Console {
    /// Sets the number of members. With 0, the flags describe three members, and none of them has ever run.
    pub(super) fn members(&mut self, which: &str) -> Result<(), String> {
        if self.has_begun() {
            return Err("@members must come before the first command".to_owned());
        }
        let number: usize = which
            .parse()
            .map_err(|_| format!("{which} is not a number"))?;
        self.options.members = number.max(1);
        if number == 0 {
            self.options.members = 3;
            self.begin_without_members()?;
        }
        self.options.validate().map_err(|why| why.to_string())
    }

    /// Starts the etcd of a Kubernetes control plane, as kubeadm sets it up.
    pub(super) fn kubernetes(&mut self) -> Result<(), String> {
        if self.has_begun() {
            return Err("@kubernetes must come before the first command".to_owned());
        }
        self.options.members = 1;
        self.kubernetes = true;
        self.begin_without_members()?;
        let first = NodeId(1);
        let launch = Box::new(self.usual_flags(first));
        self.act(Action::Launch {
            machine: first,
            launch,
        })?;
        self.wait(10, |console| console.leads(first));
        self.pass(5 * SECOND);
        Ok(())
    }

    /// The flags that a machine's process gets before those of the directive.
    fn usual_flags(&self, machine: NodeId) -> Launch {
        match self.kubernetes {
            true => Launch::kubeadm(),
            false => Launch {
                token: TOKEN.to_owned(),
                ..Launch::for_machine(machine, &self.options)
            },
        }
    }

    /// Starts processes with flags, and reports what has become of each.
    pub(super) fn launch(&mut self, line: &str, rest: &str) -> Result<Record, String> {
        let words = shlex::split(rest).ok_or("unterminated quote")?;
        let (which, flags) = words.split_first().ok_or("@launch takes a member number")?;
        let machines = which.split(',').map(|number| number.parse().map(NodeId));
        let machines: Vec<NodeId> = machines
            .collect::<Result<_, _>>()
            .map_err(|_| format!("{which} is not a member number"))?;
        self.world();
        // A process takes a while until it asks the others.
        self.pass(SECOND / 2);
        let mut ended = Vec::new();
        for machine in &machines {
            match read_flags(self.usual_flags(*machine), flags) {
                Ok(mut launch) => {
                    swap_token(&mut launch.token);
                    self.act(Action::Launch {
                        machine: *machine,
                        launch: launch.into(),
                    })?;
                    self.ever = self.ever.max(machine.0);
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
        if self.wait(PATIENCE_S, settled) {
            self.pass(STEADY_S * SECOND);
        }
        let mut told = Vec::new();
        for machine in machines {
            let refused = ended.iter().find(|(known, _)| *known == machine);
            let text = match refused {
                Some((_, (code, why))) => exited(machine, *code, why),
                None => self.state_of(machine),
            };
            self.told.retain(|known| *known != machine);
            if !text.contains(" exited ") {
                self.told.push(machine);
            }
            told.push(text);
        }
        Ok(state(format!("@{line}"), told))
    }

    /// Says what has become of a process that was started.
    fn state_of(&mut self, machine: NodeId) -> String {
        let world = self.world();
        let Some(member) = world.member_on_machine(machine) else {
            return exited(machine, 1, "");
        };
        if let Some(code) = member.exit_code() {
            return exited(machine, code, member.failure().unwrap_or_default());
        }
        match world.not_serving_reason(member.id()) {
            None => format!("infra{machine} serves clients"),
            Some(why) => format!("! infra{machine} does not serve clients: {why}"),
        }
    }

    /// Reports the processes that have ended by themselves since they were reported as running.
    pub(super) fn news(&mut self) -> Vec<Record> {
        let mut news = Vec::new();
        for machine in std::mem::take(&mut self.told) {
            let world = self.world();
            let member = world.member_on_machine(machine);
            match member.and_then(|member| member.exit_code()) {
                Some(_) => news.push(state(String::new(), vec![self.state_of(machine)])),
                None => self.told.push(machine),
            }
        }
        news
    }

    /// Shuts down the process of a machine in an orderly way.
    pub(super) fn stop(&mut self, which: &str) -> Result<(), String> {
        let machine = number(which)?;
        let found = self
            .world()
            .member_on_machine(machine)
            .map(|member| member.id());
        let member = found.ok_or_else(|| format!("{which} is not a member number"))?;
        self.act(Action::Stop { member })?;
        self.wait(15, |console| {
            let world = console.world();
            world
                .member(member)
                .is_none_or(|member| member.server().is_none())
        });
        self.told.retain(|known| *known != machine);
        Ok(())
    }

    /// Changes the data directory of a machine's member.
    pub(super) fn data(&mut self, directive: &str, rest: &str) -> Result<(), String> {
        let (which, what) = rest.split_once(' ').unwrap_or((rest, ""));
        let directory = self.directory_of(number(which)?);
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
                to: what.to_owned(),
            }),
            "put-back" => DataChange::Copy(DataCopy {
                from: what.to_owned(),
                to: directory,
            }),
            "cut-wal" => DataChange::CutLog(LogCut {
                directory,
                bytes: what
                    .parse()
                    .map_err(|_| format!("{what} is not a number of bytes"))?,
            }),
            _ => return self.flip(&directory, what),
        };
        let change = Box::new(change);
        self.act(Action::Data { change })
    }

    /// Flips a bit of this text in a write-ahead log.
    fn flip(&mut self, directory: &str, text: &str) -> Result<(), String> {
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

    fn directory_of(&mut self, machine: NodeId) -> String {
        let known = self
            .world()
            .member_on_machine(machine)
            .map(|member| member.data_dir());
        known.unwrap_or_else(|| default_data_dir(&default_name(machine)))
    }
}

/// The part of a transcript that lists the state of processes below a directive.
fn state(title: String, out: Vec<String>) -> Record {
    Record::Command(Ran {
        title,
        out,
        ..Ran::default()
    })
}

fn exited(machine: NodeId, code: u8, why: &str) -> String {
    let why = match code {
        0 => format!("server error: {why}"),
        _ => why.to_owned(),
    };
    format!("! infra{machine} exited {code}: {why}")
}

/// The number of a member.
pub(super) fn number(which: &str) -> Result<NodeId, String> {
    which
        .parse()
        .map(NodeId)
        .map_err(|_| format!("{which} is not a member number"))
}
