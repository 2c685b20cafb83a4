//! A console on a simulated cluster: commands in the foreground and in the background, in virtual
//! time.

use super::normalise::{KnownIds, Normaliser, intern_id};
use super::recorded::client_endpoint;
use super::running_command::{RunningCommand, record_output};
use super::session::{CommandRecord, Item, SourceLine, TranscriptItem};
use quorum_cluster::{
    Action, CLUSTER_ID, CallResponseBody, ClientId, ClientSubcommand, DataChange, ProcessId,
    Program, ProgramEvent, TraceEventKind, World, WorldOptions, default_data_dir, default_name,
    member_id,
};
use quorum_etcdctl::{LineResult, Output, Process, Reaction, Shell, is_ready_or_ended};
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use regex_lite::{Captures, Regex};
use std::collections::VecDeque;

/// A console with its cluster.
pub(super) struct Console {
    /// The cluster; `None` until the first line needs it.
    world: Option<World>,
    pub(super) options: WorldOptions,
    seed: u64,
    pub(super) shell: Shell,
    normaliser: Normaliser,
    ids: KnownIds,
    foreground: Option<RunningCommand>,
    background: Vec<(String, RunningCommand)>,
    /// Seconds after which the next command is interrupted.
    pub(super) next_timeout_s: Option<u64>,
    /// The highest number of a member that ever ran.
    pub(super) max_member_number: u64,
    /// The program that the console runs for itself, and whether it has ended.
    admin_process: Option<(ProcessId, bool)>,
    /// Machines whose process a directive has started, and that was running when it was last reported.
    pub(super) reported_running: Vec<NodeId>,
    /// Whether this is a control plane that kubeadm has set up.
    pub(super) is_kubeadm: bool,
}

/// The client that moves the leadership for `@leader`.
const ADMIN_CLIENT: ClientId = ClientId(1);

/// One second, in microseconds.
pub(super) const SECOND_US: u64 = 1_000_000;
/// How long it takes to start a program, in microseconds.
const SPAWN_DELAY_US: u64 = 10_000;
/// Events that are in flight arrive within this time, in microseconds.
const WATCH_DRAIN_US: u64 = 300_000;
/// Seconds after which a command is interrupted if the session does not expect a timeout.
const COMMAND_TIMEOUT_S: u64 = 120;
/// Seconds that an interrupted command has to clean up.
const GRACE_PERIOD_S: u64 = 10;
/// Commands that take at least this long, in microseconds, have their duration in the transcript.
const SLOW_COMMAND_US: u64 = 4_500_000;

impl Console {
    pub fn new(seed: u64) -> Console {
        Console {
            world: None,
            options: WorldOptions::etcd(),
            seed,
            shell: Shell::new(),
            normaliser: Normaliser::new(),
            ids: KnownIds::default(),
            foreground: None,
            background: Vec::new(),
            next_timeout_s: None,
            max_member_number: 0,
            admin_process: None,
            reported_running: Vec::new(),
            is_kubeadm: false,
        }
    }

    /// Makes a part of the transcript comparable.
    pub fn normalise(&mut self, record: &mut TranscriptItem) -> Result<(), String> {
        self.normaliser.apply(record, &self.ids)
    }

    /// Plays an item. Returns its part of the transcript, and what went wrong, if anything.
    pub fn run_item(&mut self, item: &Item) -> (TranscriptItem, Option<String>) {
        match item {
            Item::Comment(line) => (TranscriptItem::Plain(line.clone()), None),
            Item::Command(source) => {
                let (record, error) = self.run_command(source);
                (
                    TranscriptItem::Command(record),
                    with_line_number(source, error),
                )
            }
            Item::Directive(source) => {
                let (record, error) = match self.run_directive(source) {
                    Ok(record) => (record, None),
                    Err(why) => (
                        TranscriptItem::Plain(format!("@{}", source.text)),
                        Some(why),
                    ),
                };
                (record, with_line_number(source, error))
            }
        }
    }

    /// Whether the cluster runs already.
    pub(super) fn has_started(&self) -> bool {
        self.world.is_some()
    }

    /// The cluster. The first call starts it, and waits until infra1 leads.
    pub(super) fn world(&mut self) -> &mut World {
        if self.world.is_none() {
            self.create_cluster();
            let first = NodeId(1);
            // Its election timer runs out before those of the others.
            let _ = self.act(Action::TimeOutNow { member: first });
            self.wait_until(10, |console| console.is_leader(first));
            self.advance_by(5 * SECOND_US);
        }
        self.world.as_mut().expect("it was made above")
    }

    /// Starts a new cluster.
    fn create_cluster(&mut self) {
        let world = World::new(self.options.clone(), self.seed);
        self.world = Some(world.expect("the options are good ones"));
        self.max_member_number = self.options.members as u64;
        self.ids.clusters = vec![CLUSTER_ID];
        self.ids.members = self.options.member_ids().map(member_id).collect();
    }

    /// Begins with machines that have no data, and on which no member has run yet.
    pub(super) fn start_without_members(&mut self) -> Result<(), String> {
        self.create_cluster();
        for member in self.options.member_ids() {
            self.act(Action::Crash { member })?;
            let change = DataChange::Remove(default_data_dir(&default_name(member))).into();
            self.act(Action::Data { change })?;
        }
        if self.is_kubeadm {
            self.ids = KnownIds::default();
        }
        Ok(())
    }

    pub(super) fn is_leader(&mut self, member: NodeId) -> bool {
        self.leader() == Some(member)
    }

    pub(super) fn leader(&mut self) -> Option<NodeId> {
        self.world().leader().map(|leader| leader.id())
    }

    pub(super) fn act(&mut self, action: Action) -> Result<(), String> {
        let result = self.world().act(action).map_err(|why| why.to_string());
        self.dispatch_events();
        result
    }

    /// Lets time pass, in microseconds.
    pub(super) fn advance_by(&mut self, us: u64) {
        let until = self.now().after(us);
        self.advance_until(until, |_| false);
    }

    /// Waits until `is_done` returns true, for at most `seconds`. Returns whether it did.
    pub(super) fn wait_until(
        &mut self,
        seconds: u64,
        mut is_done: impl FnMut(&mut Console) -> bool,
    ) -> bool {
        let until = self.now().after(seconds * SECOND_US);
        self.advance_until(until, &mut is_done)
    }

    pub(super) fn now(&mut self) -> SimTime {
        self.world().now()
    }

    /// Lets time pass until `until`, or until `is_done` returns true. Returns whether it did.
    fn advance_until(
        &mut self,
        until: SimTime,
        mut is_done: impl FnMut(&mut Console) -> bool,
    ) -> bool {
        loop {
            if is_done(self) {
                return true;
            }
            let world = self.world();
            match world.next_time() {
                Some(next) if next <= until => {
                    world.step();
                }
                _ => {
                    world.advance_to(until);
                    self.dispatch_events();
                    return is_done(self);
                }
            }
            self.dispatch_events();
        }
    }

    /// Hands the events of programs to the commands that have started them.
    fn dispatch_events(&mut self) {
        let mut events: VecDeque<_> = self.world().take_trace().into();
        while let Some(event) = events.pop_front() {
            let TraceEventKind::Ran {
                run: pid, event, ..
            } = event.fact
            else {
                continue;
            };
            self.register_ids(&event);
            if let Some((admin, ended)) = &mut self.admin_process
                && *admin == pid
            {
                *ended |= matches!(*event, ProgramEvent::Ended(_));
                continue;
            }
            let foreground = self.foreground.iter_mut();
            let background = self.background.iter_mut().map(|(_, running)| running);
            for running in foreground.chain(background) {
                let Some(index) = running.process_ids.iter().position(|known| *known == pid) else {
                    continue;
                };
                running.is_ready |= is_ready_or_ended(&event);
                let reaction = running.process.event(index, &event);
                let world = self.world.as_mut().expect("it has spoken");
                running.apply_reaction(world, reaction, &mut self.shell);
                events.extend(world.take_trace());
                break;
            }
        }
    }

    /// Numbers members and clusters in the order in which answers mention them.
    fn register_ids(&mut self, event: &ProgramEvent) {
        let ProgramEvent::Answered { answer, .. } = event else {
            return;
        };
        let mut members = vec![answer.header.member_id];
        if let CallResponseBody::Members {
            member,
            members: listed,
        } = &answer.body
        {
            members.extend(member.iter().map(|member| member.id));
            members.extend(listed.iter().map(|member| member.id));
        }
        for id in members.into_iter().filter(|id| *id != 0) {
            intern_id(id, &mut self.ids.members);
        }
        if answer.header.cluster_id != 0 {
            intern_id(answer.header.cluster_id, &mut self.ids.clusters);
        }
    }

    fn run_command(&mut self, source: &SourceLine) -> (CommandRecord, Option<String>) {
        self.world();
        let limit = self.next_timeout_s.take();
        let input = self.stdin_text(source);
        let mut record = CommandRecord {
            heading: format!("$ {}", source.text),
            command: source.text.clone(),
            stdin: source.stdin.clone().unwrap_or_default(),
            ..CommandRecord::default()
        };
        let world = self.world.as_ref().expect("it was asked for above");
        self.shell.env.sync_with(world);
        let line = match self.expand_ids(&source.text) {
            Ok(line) => line,
            Err(why) => return (record, Some(why)),
        };
        self.advance_by(SPAWN_DELAY_US);
        let started = self.now();
        let seconds = limit.unwrap_or(COMMAND_TIMEOUT_S);
        let mut pending = Some(self.shell.enter_with_input(&line, &input, false));
        let mut output = Output::default();
        let mut error = None;
        let mut in_time = true;
        while let Some(next) = pending {
            match next {
                LineResult::Done(printed, code) => {
                    error = (code == 127).then(|| "command not found".to_owned());
                    output.append(printed);
                }
                LineResult::Clear | LineResult::More => {}
                LineResult::Job(_) => {
                    error = Some(
                        "sessions have no job control; use @watch-begin and @watch-end".to_owned(),
                    );
                }
                LineResult::Begun(process, reaction) => {
                    let running = self.spawn(CommandRecord::default(), process, reaction);
                    self.foreground = Some(running);
                    self.dispatch_events();
                    in_time = self.wait_until(seconds, |console| console.foreground_exited());
                    if !in_time {
                        self.interrupt_foreground();
                        self.shell.abandon();
                        self.wait_until(GRACE_PERIOD_S, |console| console.foreground_exited());
                    }
                    if let Some(running) = self.foreground.take() {
                        if running.exit_code.is_none() {
                            error = Some("the command did not exit".to_owned());
                        }
                        self.shell.set_status(running.exit_code.unwrap_or(0));
                        output.append(running.output);
                    }
                }
            }
            if let Some(world) = &self.world {
                self.shell.env.sync_with(world);
            }
            pending = self.shell.advance();
        }
        record_output(&mut record, &output, self.shell.status());
        let took = self.now().since(started);
        if !in_time {
            record.interrupted_after_s = Some(seconds);
        } else if took >= SLOW_COMMAND_US {
            record.duration_s = Some((took + SECOND_US / 2) / SECOND_US);
        }
        (record, error)
    }

    /// Whether the command in the foreground has ended.
    fn foreground_exited(&mut self) -> bool {
        let now = self.now();
        let Some(running) = &mut self.foreground else {
            return true;
        };
        if running.wakes_at.is_some_and(|wakes| wakes <= now) {
            running.exit_code = Some(0);
        }
        running.exit_code.is_some()
    }

    fn spawn(
        &mut self,
        record: CommandRecord,
        process: Box<Process>,
        reaction: Reaction,
    ) -> RunningCommand {
        let mut running = RunningCommand {
            record,
            process,
            ..RunningCommand::default()
        };
        let world = self.world.as_mut().expect("a command was typed");
        running.apply_reaction(world, reaction, &mut self.shell);
        running
    }

    fn interrupt_foreground(&mut self) {
        if let (Some(running), Some(world)) = (&mut self.foreground, &mut self.world) {
            let reaction = running.process.interrupt();
            running.apply_reaction(world, reaction, &mut self.shell);
        }
        self.dispatch_events();
    }

    /// Starts a command in the background, and waits until it is set up.
    pub(super) fn watch_begin(
        &mut self,
        source: &SourceLine,
        name: &str,
        command: &str,
    ) -> Result<TranscriptItem, String> {
        self.world();
        let input = self.stdin_text(source);
        let line = self.expand_ids(command)?;
        self.advance_by(SPAWN_DELAY_US);
        if let Some(world) = &self.world {
            self.shell.env.sync_with(world);
        }

        let header = CommandRecord {
            heading: format!("@{}", source.text),
            stdin: source.stdin.clone().unwrap_or_default(),
            ..CommandRecord::default()
        };
        let record = CommandRecord {
            heading: format!("@watch-end {name}"),
            command: command.to_owned(),
            ..CommandRecord::default()
        };
        // All of its input is there from the beginning. After that its standard input stays open.
        let open = source.stdin.is_some();
        match self.shell.enter_with_input(&line, &input, open) {
            LineResult::Begun(process, reaction) => {
                let running = self.spawn(record, process, reaction);
                self.background.push((name.to_owned(), running));
                self.dispatch_events();
                let at = self.background.len() - 1;
                self.wait_until(GRACE_PERIOD_S, |console| {
                    let (_, running) = &console.background[at];
                    running.is_ready || running.exit_code.is_some()
                });
            }
            LineResult::Done(output, code) => {
                let running = RunningCommand {
                    record,
                    output,
                    exit_code: Some(code),
                    ..RunningCommand::default()
                };
                self.background.push((name.to_owned(), running));
            }
            LineResult::Clear | LineResult::More | LineResult::Job(_) => {}
        }
        Ok(TranscriptItem::Command(header))
    }

    /// Interrupts a command in the background and shows what it has printed.
    pub(super) fn watch_end(&mut self, name: &str) -> Result<TranscriptItem, String> {
        self.world();
        self.advance_by(WATCH_DRAIN_US);
        let found = self.background.iter().position(|(known, _)| known == name);
        let Some(at) = found else {
            return Err(format!("there is no @watch-begin named {name}"));
        };
        let (_, running) = self.background.remove(at);
        let previous = self.foreground.replace(running);
        debug_assert!(previous.is_none());
        if !self.foreground_exited() {
            self.interrupt_foreground();
            self.wait_until(GRACE_PERIOD_S, |console| console.foreground_exited());
        }
        let ended = self.foreground.take().expect("it was put there above");
        Ok(TranscriptItem::Command(ended.into_record()))
    }

    /// Gives a job to a member, and waits until it is done.
    pub(super) fn run_admin_command(&mut self, member: NodeId, job: ClientSubcommand) -> bool {
        let known = self.world().member(member);
        let machine = known.map_or(member, |member| member.machine());
        let endpoints = vec![client_endpoint(machine.0)];
        let program = Program::new(endpoints, job);
        let pid = self.world().next_process_id();
        self.admin_process = Some((pid, false));
        let action = Action::Run {
            client: ADMIN_CLIENT,
            program: Box::new(program),
            typed: String::new(),
        };
        if self.act(action).is_err() {
            return false;
        }
        let ended = self.wait_until(60, |console| {
            console.admin_process.is_none_or(|(_, ended)| ended)
        });
        self.admin_process = None;
        ended
    }

    fn stdin_text(&self, source: &SourceLine) -> String {
        let lines = source.stdin.iter().flatten();
        lines
            .map(|line| self.expand_ids(line).unwrap_or_else(|_| line.clone()) + "\n")
            .collect()
    }

    /// Replaces names such as `$ID1` and `$LEASE1` with the ids.
    fn expand_ids(&self, line: &str) -> Result<String, String> {
        let name = Regex::new(r"\$(ID|LEASE)(\d+)").expect("the pattern is right");
        let mut missing = None;
        let text = name.replace_all(line, |found: &Captures| {
            let (known, width) = match &found[1] {
                "ID" => (&self.ids.members[..], 0),
                _ => (&self.normaliser.leases[..], 16),
            };
            let number: usize = found[2].parse().unwrap_or(0);
            let id = number.checked_sub(1).and_then(|index| known.get(index));
            if id.is_none() {
                missing.get_or_insert(format!("there is no {} yet", &found[0][1..]));
            }
            id.map_or(String::new(), |id| format!("{id:0width$x}"))
        });
        missing.map_or(Ok(text.into_owned()), Err)
    }
}

fn with_line_number(source: &SourceLine, error: Option<String>) -> Option<String> {
    error.map(|why| format!("line {}: {why}: {}", source.line_number, source.text))
}
