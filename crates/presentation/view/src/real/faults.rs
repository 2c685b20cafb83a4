//! The shell commands that cause the same faults in a real cluster.

use super::files::{command_line, container_address};
use super::{Form, Server, comment, is_plain};
use crate::wording::names::decimal;
use quorum_base::SharedSort;
use quorum_cluster::{
    Action, DataChange, Fault, Launch, LinkFault, MemberFault, default_data_dir, launch_flags,
};
use quorum_raft::NodeId;
use quorum_sim::{FaultId, Layered, LinkChange, LinkOptions, LinkSettings, SimTime};
use quorum_timeline::RecordedAction;
use quorum_words::tr;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

/// Translates faults into commands. It remembers what was done, because later commands depend on it.
pub(super) struct Faults<'a> {
    servers: &'a [Server],
    form: Form,
    /// The links between containers, by sender and receiver. What ends by itself is a layer, as in the simulation.
    links: BTreeMap<(NodeId, NodeId), Layered<LinkSettings, LinkChange>>,
    /// What the containers were told about these links: a sender how it sends, a receiver whom it does not hear.
    told: BTreeMap<(NodeId, NodeId), LinkSettings>,
    /// The members that are down or paused for a while, and the fault that did this.
    stopped: BTreeMap<NodeId, FaultId>,
    /// The members that were added and have been started.
    joined: BTreeSet<NodeId>,
    /// The command lines of members that were started again with other flags.
    restarted: BTreeMap<NodeId, String>,
    /// Whether the script needs the function `signal`, and those for the network.
    uses: (bool, bool),
}

/// A duration in seconds, for `sleep`.
pub(super) fn seconds(us: u64) -> String {
    decimal(us / 1_000, 1_000)
}

impl<'a> Faults<'a> {
    pub fn new(servers: &'a [Server], form: Form) -> Faults<'a> {
        Faults {
            servers,
            form,
            links: BTreeMap::new(),
            told: BTreeMap::new(),
            stopped: BTreeMap::new(),
            joined: BTreeSet::new(),
            restarted: BTreeMap::new(),
            uses: (false, false),
        }
    }

    /// The shell functions that the commands use.
    pub fn helpers(&self) -> String {
        let mut text = String::new();
        if self.form == Form::Compose && self.servers.iter().any(|server| server.is_late) {
            text.push_str("export COMPOSE_PROFILES=late\n");
        }
        if self.uses.0 {
            text.push_str("signal() { pkill \"-$1\" -f \"^[^ ]*etcd --name $2 \"; }\n");
        }
        if self.uses.1 {
            text.push_str(
                "in_network_of() {
  pid=$(docker inspect --format '{{.State.Pid}}' \"quorum-$1-1\") && shift && sudo nsenter --net --target \"$pid\" \"$@\"
}
block() { in_network_of \"$2\" iptables --append INPUT --source \"$1\" --jump DROP; }
unblock() { in_network_of \"$2\" iptables --delete INPUT --source \"$1\" --jump DROP; }
",
            );
        }
        text
    }

    /// The lines that do the same as each action; `None` if no command can. What an action does or undoes later runs in
    /// the background, and depends on everything that was done until then.
    pub fn lines(&mut self, actions: &[&RecordedAction]) -> Vec<Option<String>> {
        let mut events = Vec::new();
        for (number, done) in actions.iter().enumerate() {
            let (_, start, end) = parts(done);
            events.push((start, number, false));
            events.extend(end.map(|end| (end, number, true)));
        }
        events.shared_sort();
        let mut lines: Vec<Option<String>> = vec![None; actions.len()];
        for (time, number, ends) in events {
            let (action, _, end) = parts(actions[number]);
            let fault = FaultId(number as u64);
            let new = match ends {
                false => self.begin(action, end.map(|_| fault)),
                true if lines[number].is_some() => self.end(action, fault),
                true => None,
            };
            if let Some(new) = new {
                let new = later(time.since(actions[number].time), &new);
                lines[number].get_or_insert_default().push_str(&new);
            }
        }
        lines
    }

    /// Does something for good, or until the fault ends.
    fn begin(&mut self, action: &Action, fault: Option<FaultId>) -> Option<String> {
        match (action, action.fault()) {
            (Action::Launch { machine, launch }, _) => self.launch(*machine, launch),
            (Action::Data { change }, _) => self.change_data(change),
            (_, Some(Fault::Member(member, what))) => self.on_member(member, what, fault),
            _ => self.on_network(action, fault),
        }
    }

    /// Deletes the data of a member, as `rm -rf` has done it.
    fn change_data(&mut self, change: &DataChange) -> Option<String> {
        let DataChange::Remove(directory) = change else {
            return None;
        };
        let mut servers = self.servers.iter();
        let owner = servers.find(|server| default_data_dir(server.process()) == *directory)?;
        self.on_member(owner.id, MemberFault::Wipe, None)
    }

    /// What `etcd` with flags does: it starts an added member for the first time, or starts another one with new flags.
    fn launch(&mut self, machine: NodeId, launch: &Launch) -> Option<String> {
        let mut on_machine = (self.servers.iter()).filter(|server| server.machine == machine);
        let is_new = |server: &&Server| server.is_late && !self.joined.contains(&server.id);
        if let Some(new) = on_machine.clone().find(is_new) {
            return self.on_member(new.id, MemberFault::Join, None);
        }
        let server = on_machine.next_back()?;
        let mut flags = launch_flags(launch);
        if launch.data_dir != default_data_dir(&launch.name) {
            flags.push(("--data-dir", launch.data_dir.clone()));
        }
        let line = command_line(&flags);
        if self.form != Form::Procfile || !is_plain(&launch.data_dir) {
            let advice = tr!("real.other-flags", name = server.name);
            return Some(format!("# {}\n# {}\n", comment(&advice), comment(&line)));
        }
        let line = format!("{line} &\n");
        self.restarted.insert(server.id, line.clone());
        Some(line)
    }

    /// Undoes what a fault did, unless somebody has done that before.
    fn end(&mut self, action: &Action, fault: FaultId) -> Option<String> {
        match action.fault() {
            Some(Fault::Member(member, _)) if self.stopped.get(&member) != Some(&fault) => None,
            Some(Fault::Member(member, MemberFault::Pause)) => {
                self.on_member(member, MemberFault::Resume, None)
            }
            Some(Fault::Member(member, _)) => self.on_member(member, MemberFault::Restart, None),
            _ => {
                for link in self.links.values_mut() {
                    link.remove_fault(fault);
                }
                Some(self.tell())
            }
        }
    }

    fn server(&self, member: NodeId) -> Option<&'a Server> {
        self.servers.iter().find(|server| server.id == member)
    }

    /// What is done to a process or its disk.
    fn on_member(
        &mut self,
        member: NodeId,
        fault: MemberFault,
        until: Option<FaultId>,
    ) -> Option<String> {
        use MemberFault::{Crash, Join, Pause, Restart, Resume, Tear, Wipe};
        // The signal that does this to a process, and the command of docker.
        let (signal, command) = match fault {
            Crash | Tear => ("KILL", "kill"),
            Pause => ("STOP", "pause"),
            Resume => ("CONT", "unpause"),
            Restart => ("", "start"),
            Join => ("", "up --detach"),
            Wipe => ("", "rm --force"),
            _ => return None,
        };
        match until {
            Some(until) => drop(self.stopped.insert(member, until)),
            None if fault != Wipe => drop(self.stopped.remove(&member)),
            None => {}
        }
        let server = self.server(member)?;
        let (name, process) = (&server.name, server.process());
        if fault == Join {
            self.joined.insert(member);
        }
        Some(match (self.form, fault) {
            (Form::Procfile, Restart) if self.restarted.contains_key(&member) => {
                self.restarted[&member].clone()
            }
            // goreman does not know members that were added later.
            (Form::Procfile, Restart) if !server.is_late => {
                format!("goreman run start {name}\n")
            }
            (Form::Procfile, Restart | Join) => format!("{} &\n", command_line(&server.flags)),
            (Form::Procfile, Wipe) => format!("rm -rf {process}.etcd\n"),
            (Form::Procfile, _) => {
                self.uses.0 = true;
                format!("signal {signal} {process}\n")
            }
            (Form::Systemd, Restart | Join) => {
                format!("sudo systemctl start --no-block quorum-{name}\n")
            }
            (Form::Systemd, Wipe) => format!("sudo rm -rf /var/lib/quorum-{name}/member\n"),
            (Form::Systemd, _) => format!("sudo systemctl kill --signal={signal} quorum-{name}\n"),
            (Form::Compose, Join | Restart) => {
                // A container gets a new network when it starts, so it is told everything again.
                for ((from, to), told) in &mut self.told {
                    if *from == member {
                        told.options = LinkOptions::default();
                    }
                    told.cut &= *to != member;
                }
                format!("docker compose {command} {name}\n{}", self.tell())
            }
            (Form::Compose, Wipe) => {
                format!("docker compose {command} {name} && docker compose create {name}\n")
            }
            (Form::Compose, _) => format!("docker compose {command} {name}\n"),
        })
    }

    /// What is done to the network between containers. Without containers all members share one address.
    fn on_network(&mut self, action: &Action, fault: Option<FaultId>) -> Option<String> {
        if self.form != Form::Compose {
            return None;
        }
        let servers = self.servers;
        let ids = || servers.iter().map(|server| server.id);
        let all = ids().flat_map(|from| ids().map(move |to| (from, to)));
        let all: Vec<(NodeId, NodeId)> = all.filter(|(from, to)| from != to).collect();
        match action {
            Action::Partition { groups } => {
                let group = |id: NodeId| groups.iter().position(|group| group.contains(&id));
                self.change(&all, LinkChange::Cut(false), None);
                let mut apart = all;
                apart.retain(|(from, to)| group(*from) != group(*to));
                self.change(&apart, LinkChange::Cut(true), fault);
            }
            Action::Heal => self.change(&all, LinkChange::Cut(false), None),
            Action::ResetNetwork => self.links.clear(),
            _ => {
                let Some(Fault::Links(links, what)) = action.fault() else {
                    return None;
                };
                let mut meant = all;
                meant.retain(|(from, to)| links.contains(*from, *to));
                // `tc` changes everything that a container sends, and needs classes for less.
                let sends_to = |id| meant.iter().filter(|(from, _)| *from == id).count();
                let possible = match what {
                    LinkFault::Cut | LinkFault::Mend => true,
                    LinkFault::Hold | LinkFault::Release => false,
                    LinkFault::Delay(..) | LinkFault::Lose(_) | LinkFault::Duplicate(_) => {
                        ids().all(|id| [0, servers.len() - 1].contains(&sends_to(id)))
                    }
                };
                if meant.is_empty() || !possible {
                    return None;
                }
                self.change(&meant, what.into(), fault);
            }
        }
        Some(self.tell())
    }

    fn change(&mut self, links: &[(NodeId, NodeId)], change: LinkChange, fault: Option<FaultId>) {
        for ends in links {
            let new = || Layered::new(LinkSettings::default());
            let link = self.links.entry(*ends).or_insert_with(new);
            match fault {
                Some(fault) => link.add(fault, change),
                None => link.set(change),
            }
        }
    }

    /// The lines that tell the containers what has changed on their links.
    fn tell(&mut self) -> String {
        let mut lines = String::new();
        for from in self.servers {
            let mut options = None;
            for to in self.servers.iter().filter(|to| to.id != from.id) {
                let ends = (from.id, to.id);
                let now = self.links.get(&ends).map(|link| *link.current());
                let now = now.unwrap_or_default();
                let before = self.told.insert(ends, now).unwrap_or_default();
                if now.cut != before.cut {
                    let helper = if now.cut { "block" } else { "unblock" };
                    let _ = writeln!(lines, "{helper} {} {}", container_address(from), to.name);
                }
                if now.options != before.options {
                    options = Some(now.options);
                }
            }
            lines.extend(options.map(|options| shaped(from, options)));
        }
        self.uses.1 |= !lines.is_empty();
        lines
    }
}

/// The command that sets how a container sends.
fn shaped(server: &Server, options: LinkOptions) -> String {
    // `tc` takes the mean, and how far the delay can differ from it in both directions.
    let differs = options.jitter_us / 2;
    let mut line = format!(
        "in_network_of {} tc qdisc replace dev eth0 root netem delay {}us {differs}us",
        server.name,
        options.latency_us + differs,
    );
    if options.loss_ppm > 0 {
        let _ = write!(line, " loss {}%", decimal(options.loss_ppm.into(), 10_000));
    }
    if options.duplicate_ppm > 0 {
        let _ = write!(
            line,
            " duplicate {}%",
            decimal(options.duplicate_ppm.into(), 10_000)
        );
    }
    line + "\n"
}

/// What an action does in the end, when it begins, and when it ends if it does so by itself.
fn parts(done: &RecordedAction) -> (&Action, SimTime, Option<SimTime>) {
    let (action, start) = match &done.action {
        Action::At { action, time } => (&**action, *time),
        action => (action, done.time),
    };
    match action {
        Action::During { action, for_us } => (action, start, Some(start.after(*for_us))),
        _ => (action, start, None),
    }
}

/// Runs lines after a while, in the background.
fn later(us: u64, lines: &str) -> String {
    match (us, lines) {
        (0, _) | (_, "") => lines.to_owned(),
        _ => format!("(\nsleep {}\n{lines}) &\n", seconds(us)),
    }
}
