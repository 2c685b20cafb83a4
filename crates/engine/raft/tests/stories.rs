//! Runs the golden-file scenarios in `crates/engine/raft/tests/stories`: scripts with their expected output, like etcd's
//! interaction tests. A command in parentheses prints nothing.
//!
//! | commands | purpose |
//! |---|---|
//! | `add-nodes 3 voters="1,2" learners="3" pre-vote=true …` | members with empty logs; options as in `parse_options` |
//! | `add-node 1 log="1,1,2" term=3 vote=2 commit=1 voters="1,2,3"` | a member with existing persistent state |
//! | `campaign`, `propose`, `propose-conf-change 1 v4 l5 r3`, `leave-joint`, `transfer-leadership`, `read`, `compact`, `report-unreachable`, `report-snapshot` | requests to a member |
//! | `stabilize [ids]`, `process-ready`, `sync`, `deliver-msgs from= to=`, `drop-msgs`, `stash`, `unstash`, `duplicate` | processing and message delivery |
//! | `tick 5 [ids]`, `tick-heartbeat`, `tick-election`, `isolate`, `cut`, `heal`, `crash`, `restart`, `disk manual` | time and faults |
//! | `raft-state`, `raft-log`, `raft-conf`, `status`, `ballots`, `network`, `disk-state` | printing state |
//!
//! `5@2` is index 5 of term 2, `1→2 t3 …` a message of term 3, `✗` a message that is lost.
//!
//! To regenerate the expected output, run `UPDATE_GOLDENFILES=1 cargo test -p quorum-raft stories`.
//! Do so only if you can explain why the output changed.

use crate::cluster::*;
use crate::print;
use bytes::Bytes;
use goldenscript::{ArgumentConsumer, Command, Context};
use quorum_raft::rules::Rule;
use quorum_raft::*;
use std::collections::BTreeSet;
use std::error::Error;
use std::panic::{AssertUnwindSafe, catch_unwind};

type CommandResult = Result<(), Box<dyn Error>>;

/// A goldenscript runner that executes commands on a test cluster and prints the resulting events.
struct ScenarioRunner {
    cluster: Cluster,
    /// Messages held back by `stash` or `duplicate`, to be delivered late.
    stash: Vec<Envelope>,
    output: String,
}

#[test]
fn scenarios_match_golden_files() {
    let folder = std::path::Path::new("tests/stories");
    let files = std::fs::read_dir(folder).expect("the scenario folder exists");
    let mut paths: Vec<_> = files.map(|file| file.expect("readable").path()).collect();
    paths.sort();
    assert!(paths.len() >= 60, "only {} scenarios", paths.len());
    let fails = |path: &std::path::PathBuf| {
        let run =
            || goldenscript::run(&mut ScenarioRunner::new(), path).expect("a readable scenario");
        catch_unwind(AssertUnwindSafe(run)).is_err()
    };
    let failed: Vec<_> = paths.iter().filter(|path| fails(path)).collect();
    assert!(
        failed.is_empty(),
        "these scenarios differ from their golden files: {failed:#?}"
    );
}

impl goldenscript::Runner for ScenarioRunner {
    type Command = Command;

    fn run(&mut self, command: &Command, _: &Context) -> Result<String, Box<dyn Error>> {
        self.output.clear();
        let mut args = command.consume_args();
        self.run_setup_command(&command.name, &mut args)
            .or_else(|| self.run_request_command(&command.name, &mut args))
            .or_else(|| self.run_simulation_command(&command.name, &mut args))
            .or_else(|| self.run_show_command(&command.name, &mut args))
            .ok_or_else(|| format!("unknown command {}", command.name))??;
        args.reject_next()?;
        Ok(std::mem::take(&mut self.output))
    }
}

// Setup commands.

impl ScenarioRunner {
    fn new() -> ScenarioRunner {
        ScenarioRunner {
            cluster: Cluster::empty(),
            stash: Vec::new(),
            output: String::new(),
        }
    }

    fn run_setup_command(
        &mut self,
        name: &str,
        args: &mut ArgumentConsumer,
    ) -> Option<CommandResult> {
        Some(match name {
            "add-nodes" => self.add_nodes(args),
            "add-node" => self.add_node(args),
            "disk" => self.set_sync_mode(args),
            _ => return None,
        })
    }

    /// Runs `add-nodes 3 voters="1,2,3" learners="4"`, which adds that many members with empty logs. By default they
    /// are all voters.
    fn add_nodes(&mut self, args: &mut ArgumentConsumer) -> CommandResult {
        let count: u64 = parse_number(args)?;
        let known = self.cluster.members.len() as u64;
        let new = known + 1..=known + count;
        let all = new.clone().map(NodeId).collect();
        let conf = ConfState {
            voters: parse_id_list(args.take_key("voters"))?.unwrap_or(all),
            learners: parse_id_list(args.take_key("learners"))?.unwrap_or_default(),
            ..ConfState::default()
        };
        let options = parse_options(args)?;
        for number in new {
            self.cluster.add(
                NodeId(number),
                options.clone(),
                PersistentState::new(conf.clone()),
            );
        }
        Ok(())
    }

    /// Runs `add-node 1 log="1,1,2" term=3 vote=2 commit=1 voters="1,2,3"`, which adds a member with existing
    /// persistent state. `log` lists the term of each entry.
    fn add_node(&mut self, args: &mut ArgumentConsumer) -> CommandResult {
        let id = NodeId(parse_number(args)?);
        let conf = ConfState {
            voters: parse_id_list(args.take_key("voters"))?.unwrap_or_default(),
            ..ConfState::default()
        };
        let mut disk = PersistentState::new(conf);
        let terms = parse_id_list(args.take_key("log"))?.unwrap_or_default();
        disk.entries = (terms.iter().enumerate())
            .map(|(position, term)| Entry {
                term: Term(term.0),
                index: Index(position as u64 + 1),
                payload: Payload::Command(Bytes::from(format!("x{}", term.0))),
            })
            .collect();
        let last = disk.entries.last().map_or(0, |entry| entry.term.0);
        disk.hard_state = HardState {
            term: Term(parse_key_value(args, "term")?.unwrap_or(last)),
            vote: parse_key_value(args, "vote")?.map(NodeId),
            commit: Index(parse_key_value(args, "commit")?.unwrap_or(0)),
        };
        self.cluster.add(id, parse_options(args)?, disk);
        Ok(())
    }

    /// Runs `disk manual` (writes become durable only on `sync`) or `disk auto` (`stabilize` also syncs them).
    fn set_sync_mode(&mut self, args: &mut ArgumentConsumer) -> CommandResult {
        self.cluster.auto_sync = args.next_pos().ok_or("manual or auto?")? == "auto";
        Ok(())
    }
}

// Commands for clients and operators.

impl ScenarioRunner {
    fn run_request_command(
        &mut self,
        name: &str,
        args: &mut ArgumentConsumer,
    ) -> Option<CommandResult> {
        let known = [
            "campaign",
            "propose",
            "propose-conf-change",
            "leave-joint",
            "transfer-leadership",
            "read",
            "compact",
            "report-unreachable",
            "report-snapshot",
        ];
        if !known.contains(&name) {
            return None;
        }
        Some(self.execute_node_request(name, args))
    }

    fn execute_node_request(&mut self, name: &str, args: &mut ArgumentConsumer) -> CommandResult {
        let id: u64 = parse_number(args)?;
        let node = self.cluster.node(id);
        match name {
            "campaign" => node.campaign(),
            "propose" => {
                while let Some(data) = args.next_pos() {
                    if let Err(reason) = node.propose(Bytes::from(data.to_string())) {
                        self.output += &format!("dropped: {reason:?}\n");
                    }
                }
            }
            "propose-conf-change" => {
                if let Err(reason) = node.propose_conf_change(parse_conf_change(args)?) {
                    self.output += &format!("refused: {reason}\n");
                }
            }
            "leave-joint" => {
                if let Err(reason) = node.propose_conf_change(ConfChange::leave()) {
                    self.output += &format!("refused: {reason}\n");
                }
            }
            "transfer-leadership" => node.transfer_leader(NodeId(parse_number(args)?)),
            "read" => {
                if let Err(reason) = node.read_index(parse_number(args)?) {
                    self.output += &format!("dropped: {reason:?}\n");
                }
            }
            "compact" => {
                if let Err(reason) =
                    node.compact(Index(parse_number(args)?), SnapshotData::default())
                {
                    self.output += &format!("refused: {reason}\n");
                }
            }
            "report-unreachable" => node.report_unreachable(NodeId(parse_number(args)?)),
            _ => {
                let to = NodeId(parse_number(args)?);
                let ok = args.next_pos().ok_or("arrived or lost?")? == "arrived";
                node.report_snapshot(to, ok);
            }
        }
        Ok(())
    }
}

// Commands for processing, message delivery, time and faults.

impl ScenarioRunner {
    fn run_simulation_command(
        &mut self,
        name: &str,
        args: &mut ArgumentConsumer,
    ) -> Option<CommandResult> {
        Some(match name {
            "stabilize" => self.stabilize(args),
            "process-ready" => self.for_each_id(args, |runner, id| runner.process_ready(id)),
            "sync" => self.for_each_id(args, |runner, id| runner.sync(id)),
            "deliver-msgs" => self.deliver(args),
            "drop-msgs" => self
                .take_messages_by_args(args)
                .map(|taken| self.print_dropped(&taken)),
            "stash" => self
                .take_messages_by_args(args)
                .map(|taken| self.stash.extend(taken)),
            "duplicate" => self.duplicate(args),
            "unstash" => {
                self.cluster.network.extend(self.stash.drain(..));
                Ok(())
            }
            "tick" => self.tick(args),
            "tick-heartbeat" => self.tick_timer(args, |options| options.heartbeat_interval),
            "tick-election" => self.tick_timer(args, |options| options.election_timeout_max),
            "isolate" => parse_ids(args).map(|ids| self.cluster.isolate(&ids)),
            "cut" => self.cut_link(args),
            "heal" => {
                self.cluster.heal();
                Ok(())
            }
            "crash" => self.for_each_id(args, |runner, id| runner.cluster.crash(id.0)),
            "restart" => self.for_each_id(args, |runner, id| runner.cluster.restart(id.0)),
            _ => return None,
        })
    }

    fn for_each_id(
        &mut self,
        args: &mut ArgumentConsumer,
        act: impl Fn(&mut ScenarioRunner, NodeId),
    ) -> CommandResult {
        for id in parse_ids(args)? {
            act(self, NodeId(id));
        }
        Ok(())
    }

    /// Runs `stabilize`, which processes output and delivers messages until the cluster is idle. `stabilize 1 2` runs
    /// only those members.
    fn stabilize(&mut self, args: &mut ArgumentConsumer) -> CommandResult {
        let chosen = parse_ids(args)?;
        let is_chosen = |id: &NodeId| chosen.is_empty() || chosen.contains(&id.0);
        let members: Vec<NodeId> = self
            .cluster
            .members
            .keys()
            .copied()
            .filter(is_chosen)
            .collect();
        for _ in 0..1000 {
            let before = self.output.len();
            let mut busy = false;
            for id in &members {
                busy |= self.has_ready(*id);
                self.process_ready(*id);
                if self.cluster.auto_sync {
                    self.sync(*id);
                    busy |= self.has_ready(*id);
                    self.process_ready(*id);
                }
            }
            for envelope in self.take_messages_where(|envelope| members.contains(&envelope.to)) {
                self.deliver_one(envelope);
            }
            if !busy && self.output.len() == before {
                return Ok(());
            }
        }
        Err("no rest".into())
    }

    fn has_ready(&self, id: NodeId) -> bool {
        (self.cluster.members[&id].node.as_ref()).is_some_and(Node::has_ready)
    }

    fn process_ready(&mut self, id: NodeId) {
        let Some(ready) = self.cluster.process_ready(id) else {
            return;
        };
        for event in &ready.events {
            self.output += &format!("{id} {}\n", print::event(event));
        }
        if let Some(write) = &ready.write {
            self.output += &format!("{id} {}\n", print::write(write));
        }
        if !ready.committed.is_empty() {
            self.output += &format!("{id} applies {}\n", print::entries(&ready.committed));
        }
        for read in &ready.reads {
            self.output += &format!(
                "{id} may answer read {} from {} on\n",
                read.read.id, read.index
            );
        }
    }

    fn sync(&mut self, id: NodeId) {
        while self.cluster.sync_one(id) {}
    }

    fn deliver_one(&mut self, envelope: Envelope) {
        let lost = self
            .cluster
            .cut_links
            .contains(&(envelope.from, envelope.to));
        let down = (self.cluster.members.get(&envelope.to)).is_none_or(|m| m.node.is_none());
        let suffix = if lost || down { " ✗" } else { "" };
        self.output += &format!("  {}{suffix}\n", print::envelope(&envelope));
        self.cluster.deliver(envelope);
    }

    fn take_messages_where(&mut self, chosen: impl Fn(&Envelope) -> bool) -> Vec<Envelope> {
        let network = std::mem::take(&mut self.cluster.network);
        let (taken, left) = network.into_iter().partition::<Vec<_>, _>(|e| chosen(e));
        self.cluster.network = left.into();
        taken
    }

    /// Runs `deliver-msgs from=1 to=2`, which delivers the matching messages. Both filters are optional.
    fn deliver(&mut self, args: &mut ArgumentConsumer) -> CommandResult {
        for envelope in self.take_messages_by_args(args)? {
            self.deliver_one(envelope);
        }
        Ok(())
    }

    fn take_messages_by_args(
        &mut self,
        args: &mut ArgumentConsumer,
    ) -> Result<Vec<Envelope>, Box<dyn Error>> {
        let from = parse_key_value(args, "from")?.map(NodeId);
        let to = parse_key_value(args, "to")?.map(NodeId);
        Ok(self.take_messages_where(|envelope| {
            from.is_none_or(|id| id == envelope.from) && to.is_none_or(|id| id == envelope.to)
        }))
    }

    fn print_dropped(&mut self, envelopes: &[Envelope]) {
        for envelope in envelopes {
            self.output += &format!("  {} ✗\n", print::envelope(envelope));
        }
    }

    /// Runs `duplicate from=1 to=2`, which stashes a copy of the matching messages for later delivery.
    fn duplicate(&mut self, args: &mut ArgumentConsumer) -> CommandResult {
        let taken = self.take_messages_by_args(args)?;
        self.stash.extend(taken.iter().cloned());
        self.cluster.network.extend(taken);
        Ok(())
    }

    /// Runs `tick 5`, which advances every member's clock by 5 ticks. `tick 5 1 2` advances only members 1 and 2.
    fn tick(&mut self, args: &mut ArgumentConsumer) -> CommandResult {
        let ticks: u64 = parse_number(args)?;
        let chosen: BTreeSet<u64> = parse_ids(args)?.into_iter().collect();
        for (id, member) in &mut self.cluster.members {
            if let Some(node) = &mut member.node
                && (chosen.is_empty() || chosen.contains(&id.0))
            {
                node.tick(ticks);
            }
        }
        Ok(())
    }

    fn tick_timer(
        &mut self,
        args: &mut ArgumentConsumer,
        ticks: fn(&Options) -> u64,
    ) -> CommandResult {
        self.for_each_id(args, |runner, id| {
            let node = runner.cluster.node(id.0);
            node.tick(ticks(node.options()));
        })
    }

    /// Runs `cut 1 2`, which drops all messages from member 1 to member 2.
    fn cut_link(&mut self, args: &mut ArgumentConsumer) -> CommandResult {
        let link = (NodeId(parse_number(args)?), NodeId(parse_number(args)?));
        self.cluster.cut_links.insert(link);
        Ok(())
    }
}

// Commands that print state.

impl ScenarioRunner {
    fn run_show_command(
        &mut self,
        name: &str,
        args: &mut ArgumentConsumer,
    ) -> Option<CommandResult> {
        Some(match name {
            "raft-state" => self.show_nodes(args, |node| print::state(node) + "\n"),
            "raft-log" => self.show_nodes(args, |node| {
                let entries: Vec<Entry> = node.entries(..).cloned().collect();
                format!("{} {}\n", node.id(), print::entries(&entries))
            }),
            "raft-conf" => self.show_nodes(args, |node| {
                format!("{} {}\n", node.id(), print::conf(node.conf()))
            }),
            "ballots" => self.show_nodes(args, |node| {
                let format_line = |(id, ballot)| format!("{id}: {ballot:?}\n");
                node.ballots().into_iter().map(format_line).collect()
            }),
            "status" => self.show_nodes(args, |node| {
                let ids = node.conf().members();
                let format_line = |id| Some(print::progress(id, node.progress(id)?) + "\n");
                ids.into_iter().filter_map(format_line).collect()
            }),
            "network" => {
                for envelope in &self.cluster.network {
                    self.output += &format!("  {}\n", print::envelope(envelope));
                }
                Ok(())
            }
            "disk-state" => self.for_each_id(args, |runner, id| {
                let disk = &runner.cluster.members[&id].disk;
                let state = disk.hard_state;
                let vote = state.vote.map_or("-".into(), |id| id.to_string());
                let entries: Vec<_> = disk.entries.iter().cloned().collect();
                let log = print::entries(&entries);
                runner.output += &format!("{id} term={} vote={vote} {log}\n", state.term);
            }),
            _ => return None,
        })
    }

    fn show_nodes(
        &mut self,
        args: &mut ArgumentConsumer,
        show: fn(&Node) -> String,
    ) -> CommandResult {
        let chosen = parse_ids(args)?;
        for (id, member) in &self.cluster.members {
            if chosen.is_empty() || chosen.contains(&id.0) {
                match &member.node {
                    Some(node) => self.output += &show(node),
                    None => self.output += &format!("{id} is down\n"),
                }
            }
        }
        Ok(())
    }
}

// Argument parsing.

fn parse_number(args: &mut ArgumentConsumer) -> Result<u64, Box<dyn Error>> {
    Ok(args.next_pos().ok_or("a number is missing")?.parse()?)
}

fn parse_ids(args: &mut ArgumentConsumer) -> Result<Vec<u64>, Box<dyn Error>> {
    let mut ids = Vec::new();
    while let Some(id) = args.next_pos() {
        ids.push(id.parse()?);
    }
    Ok(ids)
}

fn parse_key_value(args: &mut ArgumentConsumer, name: &str) -> Result<Option<u64>, Box<dyn Error>> {
    Ok(args.take_key(name).map(str::parse).transpose()?)
}

fn parse_id_list(text: Option<&str>) -> Result<Option<Vec<NodeId>>, Box<dyn Error>> {
    let Some(text) = text else { return Ok(None) };
    let parts = text.split(',').filter(|part| !part.is_empty());
    let ids: Result<Vec<NodeId>, _> = parts.map(|id| id.parse().map(NodeId)).collect();
    Ok(Some(ids?))
}

/// Parses a membership change such as `v4 l5 r1 transition=explicit`: add voter 4, add learner 5, remove member 1.
fn parse_conf_change(args: &mut ArgumentConsumer) -> Result<ConfChange, Box<dyn Error>> {
    let mut change = ConfChange::default();
    while let Some(text) = args.next_pos() {
        let (kind, id) = text.split_at(1);
        let id = NodeId(id.parse()?);
        change.changes.push(match kind {
            "v" => ConfChangeStep::AddVoter(id),
            "l" => ConfChangeStep::AddLearner(id),
            "r" => ConfChangeStep::Remove(id),
            _ => return Err(format!("unknown step {text}").into()),
        });
    }
    change.transition = match args.take_key("transition") {
        None => Transition::Auto,
        Some("implicit") => Transition::JointImplicit,
        Some("explicit") => Transition::JointExplicit,
        Some(other) => return Err(format!("unknown transition {other}").into()),
    };
    Ok(change)
}

fn parse_options(args: &mut ArgumentConsumer) -> Result<Options, Box<dyn Error>> {
    let mut options = paper_options();
    while let Some((name, value)) = args.next_key() {
        match name {
            "pre-vote" => options.pre_vote = value.parse()?,
            "check-quorum" => options.check_quorum = value.parse()?,
            "forward" => options.forward_proposals = value.parse()?,
            "max-inflight" => options.max_inflight_messages = value.parse()?,
            "max-inflight-bytes" => options.max_inflight_bytes = value.parse()?,
            "max-bytes" => options.max_bytes_per_message = value.parse()?,
            "max-uncommitted" => options.max_uncommitted_bytes = value.parse()?,
            "tail" => options.compaction_tail = value.parse()?,
            "async-storage-writes" => options.async_storage_writes = value.parse()?,
            "drift" => options.clock_drift_permille = value.parse()?,
            "reads" if value == "lease" => options.read_mode = ReadMode::LeaseBased,
            "without" => {
                let rule = Rule::by_name(value).ok_or("no such rule")?;
                options.rules = options.rules.without(rule);
            }
            _ => return Err(format!("unknown option {name}={value}").into()),
        }
    }
    Ok(options)
}
