//! Fault injection for the exported script: translates simulated crashes, pauses and network faults to shell commands.

use super::files::{command_line, container_ip};
use super::{ExportTarget, MemberSpec, is_shell_safe, sanitize_comment};
use quorum_base::SharedSort;
use quorum_cluster::{
    Action, DataChange, Fault, Launch, LinkFault, MemberFault, default_data_dir, launch_flags,
};
use quorum_raft::NodeId;
use quorum_sim::{FaultId, Layered, LinkChange, LinkOptions, LinkSettings, SimTime};
use quorum_timeline::RecordedAction;
use quorum_view::wording::names::format_decimal;
use quorum_words::tr;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

/// A translator from simulated faults to shell commands. It tracks earlier faults, because later commands depend on
/// them.
pub(super) struct FaultTranslator<'a> {
    members: &'a [MemberSpec],
    export_target: ExportTarget,
    /// The desired settings of each link, by sender and receiver. Each timed fault is a separate, removable layer.
    links: BTreeMap<(NodeId, NodeId), Layered<LinkSettings, LinkChange>>,
    /// The link settings that the commands so far have applied: `tc` options on the sender, `iptables` on the receiver.
    applied_links: BTreeMap<(NodeId, NodeId), LinkSettings>,
    /// The members that are temporarily down or paused, each with the timed fault that stopped it.
    stopped_by_fault: BTreeMap<NodeId, FaultId>,
    /// The members that were added during the run and have been started.
    joined_members: BTreeSet<NodeId>,
    /// The command lines of members that were relaunched with different flags.
    relaunch_commands: BTreeMap<NodeId, String>,
    /// Whether the script calls the `signal` shell function.
    needs_signal_helper: bool,
    /// Whether the script calls the `in_network_of`, `block` or `unblock` shell functions.
    needs_network_helpers: bool,
}

/// Formats microseconds as a number of seconds for `sleep`.
pub(super) fn format_seconds(us: u64) -> String {
    format_decimal(us / 1_000, 1_000)
}

impl<'a> FaultTranslator<'a> {
    pub(crate) fn new(servers: &'a [MemberSpec], target: ExportTarget) -> FaultTranslator<'a> {
        FaultTranslator {
            members: servers,
            export_target: target,
            links: BTreeMap::new(),
            applied_links: BTreeMap::new(),
            stopped_by_fault: BTreeMap::new(),
            joined_members: BTreeSet::new(),
            relaunch_commands: BTreeMap::new(),
            needs_signal_helper: false,
            needs_network_helpers: false,
        }
    }

    /// Returns the definitions of the shell functions that the translated commands call.
    pub(crate) fn helper_functions(&self) -> String {
        let mut text = String::new();
        if self.export_target == ExportTarget::Compose
            && self.members.iter().any(|server| server.is_added_later)
        {
            text.push_str("export COMPOSE_PROFILES=late\n");
        }
        if self.needs_signal_helper {
            text.push_str("signal() { pkill \"-$1\" -f \"^[^ ]*etcd --name $2 \"; }\n");
        }
        if self.needs_network_helpers {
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

    /// Returns the shell lines for each action, or `None` for an action that has no shell equivalent.
    ///
    /// A fault that starts or ends after a delay becomes a background job. All starts and ends are translated in the
    /// order in which they take effect, because each command depends on the earlier ones.
    pub(crate) fn translate(&mut self, actions: &[&RecordedAction]) -> Vec<Option<String>> {
        let mut events = Vec::new();
        for (number, recorded) in actions.iter().enumerate() {
            let (_, start, end) = unwrap_timed_action(recorded);
            events.push((start, number, false));
            events.extend(end.map(|end| (end, number, true)));
        }
        events.shared_sort();
        let mut lines: Vec<Option<String>> = vec![None; actions.len()];
        for (time, number, ends) in events {
            let (action, _, end) = unwrap_timed_action(actions[number]);
            let fault = FaultId(number as u64);
            let new = if !ends {
                self.start_fault(action, end.map(|_| fault))
            } else if lines[number].is_some() {
                self.end_fault(action, fault)
            } else {
                None
            };
            if let Some(new) = new {
                let new = in_background_after(time.since(actions[number].time), &new);
                lines[number].get_or_insert_default().push_str(&new);
            }
        }
        lines
    }

    /// Returns the commands that start a fault. `fault` identifies a timed fault, and is `None` for a permanent one.
    fn start_fault(&mut self, action: &Action, fault: Option<FaultId>) -> Option<String> {
        match (action, action.fault()) {
            (Action::Launch { machine, launch }, _) => self.translate_launch(*machine, launch),
            (Action::Data { change }, _) => self.translate_data_change(change),
            (_, Some(Fault::Member(member, kind))) => self.apply_member_fault(member, kind, fault),
            _ => self.apply_network_fault(action, fault),
        }
    }

    /// Returns the command that deletes a member's data directory, or `None` for any other data change.
    fn translate_data_change(&mut self, change: &DataChange) -> Option<String> {
        let DataChange::Remove(directory) = change else {
            return None;
        };
        let mut servers = self.members.iter();
        let owner =
            servers.find(|server| default_data_dir(server.safe_name_flag()) == *directory)?;
        self.apply_member_fault(owner.id, MemberFault::Wipe, None)
    }

    /// Returns the commands that start a newly added member for the first time, or an existing member with new flags.
    fn translate_launch(&mut self, machine: NodeId, launch: &Launch) -> Option<String> {
        let mut on_machine = (self.members.iter()).filter(|server| server.machine == machine);
        let is_new = |server: &&MemberSpec| {
            server.is_added_later && !self.joined_members.contains(&server.id)
        };
        if let Some(new) = on_machine.clone().find(is_new) {
            return self.apply_member_fault(new.id, MemberFault::Join, None);
        }
        let server = on_machine.next_back()?;
        let mut flags = launch_flags(launch);
        if launch.data_dir != default_data_dir(&launch.name) {
            flags.push(("--data-dir", launch.data_dir.clone()));
        }
        let line = command_line(&flags);
        if self.export_target != ExportTarget::Procfile || !is_shell_safe(&launch.data_dir) {
            let advice = sanitize_comment(&tr!("real.other-flags", name = server.name));
            return Some(format!("# {advice}\n# {}\n", sanitize_comment(&line)));
        }
        let line = format!("{line} &\n");
        self.relaunch_commands.insert(server.id, line.clone());
        Some(line)
    }

    /// Returns the commands that end a timed fault. Returns `None` for a crash or pause that a later action on the same
    /// member has already overridden.
    fn end_fault(&mut self, action: &Action, fault: FaultId) -> Option<String> {
        match action.fault() {
            Some(Fault::Member(member, _))
                if self.stopped_by_fault.get(&member) != Some(&fault) =>
            {
                None
            }
            Some(Fault::Member(member, MemberFault::Pause)) => {
                self.apply_member_fault(member, MemberFault::Resume, None)
            }
            Some(Fault::Member(member, _)) => {
                self.apply_member_fault(member, MemberFault::Restart, None)
            }
            _ => {
                for link in self.links.values_mut() {
                    link.remove_fault(fault);
                }
                Some(self.flush_link_changes())
            }
        }
    }

    fn find_member(&self, member: NodeId) -> Option<&'a MemberSpec> {
        self.members.iter().find(|server| server.id == member)
    }

    /// Returns the commands for a process or disk fault, if any exist. `until` is the fault's ID if it is temporary.
    fn apply_member_fault(
        &mut self,
        member: NodeId,
        fault: MemberFault,
        until: Option<FaultId>,
    ) -> Option<String> {
        use MemberFault::{Crash, Join, Pause, Restart, Resume, Tear, Wipe};
        // The Unix signal and the `docker compose` subcommand for the fault.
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
            Some(until) => drop(self.stopped_by_fault.insert(member, until)),
            None if fault != Wipe => drop(self.stopped_by_fault.remove(&member)),
            None => {}
        }
        let server = self.find_member(member)?;
        let (name, process) = (&server.name, server.safe_name_flag());
        if fault == Join {
            self.joined_members.insert(member);
        }
        Some(match (self.export_target, fault) {
            (ExportTarget::Procfile, Restart) if self.relaunch_commands.contains_key(&member) => {
                self.relaunch_commands[&member].clone()
            }
            // goreman does not know members that were added later.
            (ExportTarget::Procfile, Restart) if !server.is_added_later => {
                format!("goreman run start {name}\n")
            }
            (ExportTarget::Procfile, Restart | Join) => {
                format!("{} &\n", command_line(&server.flags))
            }
            (ExportTarget::Procfile, Wipe) => format!("rm -rf {process}.etcd\n"),
            (ExportTarget::Procfile, _) => {
                self.needs_signal_helper = true;
                format!("signal {signal} {process}\n")
            }
            (ExportTarget::Systemd, Restart | Join) => {
                format!("sudo systemctl start --no-block quorum-{name}\n")
            }
            (ExportTarget::Systemd, Wipe) => format!("sudo rm -rf /var/lib/quorum-{name}/member\n"),
            (ExportTarget::Systemd, _) => {
                format!("sudo systemctl kill --signal={signal} quorum-{name}\n")
            }
            (ExportTarget::Compose, Join | Restart) => {
                // A container gets a new network namespace when it starts, so its link settings must be reapplied.
                for ((from, to), applied) in &mut self.applied_links {
                    if *from == member {
                        applied.options = LinkOptions::default();
                    }
                    applied.cut &= *to != member;
                }
                let link_changes = self.flush_link_changes();
                format!("docker compose {command} {name}\n{link_changes}")
            }
            (ExportTarget::Compose, Wipe) => {
                format!("docker compose {command} {name} && docker compose create {name}\n")
            }
            (ExportTarget::Compose, _) => format!("docker compose {command} {name}\n"),
        })
    }

    /// Returns the commands for a network fault; `fault` is its ID if it is temporary. Returns `None` if there is no
    /// equivalent. Only Docker Compose supports network faults, because elsewhere all members share one IP address.
    fn apply_network_fault(&mut self, action: &Action, fault: Option<FaultId>) -> Option<String> {
        if self.export_target != ExportTarget::Compose {
            return None;
        }
        let servers = self.members;
        let ids = || servers.iter().map(|server| server.id);
        let all = ids().flat_map(|from| ids().map(move |to| (from, to)));
        let all: Vec<(NodeId, NodeId)> = all.filter(|(from, to)| from != to).collect();
        match action {
            Action::Partition { groups } => {
                let group = |id: NodeId| groups.iter().position(|group| group.contains(&id));
                self.change_links(&all, LinkChange::Cut(false), None);
                let mut partitioned = all;
                partitioned.retain(|(from, to)| group(*from) != group(*to));
                self.change_links(&partitioned, LinkChange::Cut(true), fault);
            }
            Action::Heal => self.change_links(&all, LinkChange::Cut(false), None),
            Action::ResetNetwork => self.links.clear(),
            _ => {
                let Some(Fault::Links(links, kind)) = action.fault() else {
                    return None;
                };
                let mut affected = all;
                affected.retain(|(from, to)| links.contains(*from, *to));
                // `tc` affects all of a container's outgoing traffic; affecting only some links would need traffic
                // classes.
                let sends_to = |id| affected.iter().filter(|(from, _)| *from == id).count();
                let possible = match kind {
                    LinkFault::Cut | LinkFault::Mend => true,
                    LinkFault::Hold | LinkFault::Release => false,
                    LinkFault::Delay(..) | LinkFault::Lose(_) | LinkFault::Duplicate(_) => {
                        ids().all(|id| [0, servers.len() - 1].contains(&sends_to(id)))
                    }
                };
                if affected.is_empty() || !possible {
                    return None;
                }
                self.change_links(&affected, kind.into(), fault);
            }
        }
        Some(self.flush_link_changes())
    }

    fn change_links(
        &mut self,
        links: &[(NodeId, NodeId)],
        change: LinkChange,
        fault: Option<FaultId>,
    ) {
        for ends in links {
            let new = || Layered::new(LinkSettings::default());
            let link = self.links.entry(*ends).or_insert_with(new);
            match fault {
                Some(fault) => link.add(fault, change),
                None => link.set(change),
            }
        }
    }

    /// Returns the `iptables` and `tc` commands for the link changes that have not been applied yet.
    fn flush_link_changes(&mut self) -> String {
        let mut lines = String::new();
        for from in self.members {
            let mut options = None;
            for to in self.members.iter().filter(|to| to.id != from.id) {
                let ends = (from.id, to.id);
                let now = self.links.get(&ends).map(|link| *link.current());
                let now = now.unwrap_or_default();
                let before = self.applied_links.insert(ends, now).unwrap_or_default();
                if now.cut != before.cut {
                    let helper = if now.cut { "block" } else { "unblock" };
                    let _ = writeln!(lines, "{helper} {} {}", container_ip(from), to.name);
                }
                if now.options != before.options {
                    options = Some(now.options);
                }
            }
            lines.extend(options.map(|options| netem_command(from, options)));
        }
        self.needs_network_helpers |= !lines.is_empty();
        lines
    }
}

/// Returns the `tc netem` command that sets the delay, loss and duplication of a container's outgoing packets.
fn netem_command(server: &MemberSpec, options: LinkOptions) -> String {
    // `tc` takes the mean delay and the maximum deviation from it.
    let deviation = options.jitter_us / 2;
    let (name, mean) = (&server.name, options.latency_us + deviation);
    let mut line = format!(
        "in_network_of {name} tc qdisc replace dev eth0 root netem delay {mean}us {deviation}us"
    );
    let percent = |ppm: u32| format_decimal(ppm.into(), 10_000);
    if options.loss_ppm > 0 {
        let _ = write!(line, " loss {}%", percent(options.loss_ppm));
    }
    if options.duplicate_ppm > 0 {
        let _ = write!(line, " duplicate {}%", percent(options.duplicate_ppm));
    }
    line + "\n"
}

/// Unwraps `Action::At` and `Action::During`. Returns the inner action, its start time and, for `During`, its end time.
fn unwrap_timed_action(recorded: &RecordedAction) -> (&Action, SimTime, Option<SimTime>) {
    let (action, start) = match &recorded.action {
        Action::At { action, time } => (&**action, *time),
        action => (action, recorded.time),
    };
    match action {
        Action::During { action, for_us } => (action, start, Some(start.after(*for_us))),
        _ => (action, start, None),
    }
}

/// Wraps `lines` in a background job that first sleeps for `us` microseconds. If `us` is 0, returns `lines` unchanged.
fn in_background_after(us: u64, lines: &str) -> String {
    match (us, lines) {
        (0, _) | (_, "") => lines.to_owned(),
        _ => format!("(\nsleep {}\n{lines}) &\n", format_seconds(us)),
    }
}
