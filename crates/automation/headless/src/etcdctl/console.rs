//! A console on a simulated cluster: commands in the foreground and in the background, in virtual
//! time.

use super::comparable::{Ids, Normaliser, number_of};
use super::console_command::{ConsoleCommand, show};
use super::recorded::address;
use super::session::{Item, Ran, Record, Typed};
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
    ids: Ids,
    foreground: Option<ConsoleCommand>,
    background: Vec<(String, ConsoleCommand)>,
    /// Seconds after which the next command is interrupted.
    pub(super) expect_timeout: Option<u64>,
    /// The highest number of a member that ever ran.
    pub(super) ever: u64,
    /// The program that the console runs for itself, and whether it has ended.
    chore: Option<(ProcessId, bool)>,
    /// Machines whose process a directive has started, and that was running when it was last reported.
    pub(super) told: Vec<NodeId>,
    /// Whether this is a control plane that kubeadm has set up.
    pub(super) kubernetes: bool,
}

/// The client that moves the leadership for `@leader`.
const JANITOR: ClientId = ClientId(1);

/// One second, in microseconds.
pub(super) const SECOND: u64 = 1_000_000;
/// How long it takes to start a program, in microseconds.
const START_US: u64 = 10_000;
/// Events that are in flight arrive within this time, in microseconds.
const ARRIVE_US: u64 = 300_000;
/// Seconds after which a command is interrupted if the session does not expect a timeout.
const PATIENCE_S: u64 = 120;
/// Seconds that an interrupted command has to clean up.
const TIDY_S: u64 = 10;
/// Commands that take at least this long, in microseconds, have their duration in the transcript.
const LONG_US: u64 = 4_500_000;

impl Console {
    pub fn new(seed: u64) -> Console {
        Console {
            world: None,
            options: WorldOptions::etcd(),
            seed,
            shell: Shell::new(),
            normaliser: Normaliser::new(),
            ids: Ids::default(),
            foreground: None,
            background: Vec::new(),
            expect_timeout: None,
            ever: 0,
            chore: None,
            told: Vec::new(),
            kubernetes: false,
        }
    }

    /// Makes a part of the transcript comparable.
    pub fn normalise(&mut self, record: &mut Record) -> Result<(), String> {
        self.normaliser.apply(record, &self.ids)
    }

    /// Plays an item. Returns its part of the transcript, and what went wrong, if anything.
    pub fn play(&mut self, item: &Item) -> (Record, Option<String>) {
        match item {
            Item::Comment(line) => (Record::Plain(line.clone()), None),
            Item::Command(typed) => {
                let (ran, complaint) = self.command(typed);
                (Record::Command(ran), at_line(typed, complaint))
            }
            Item::Directive(typed) => {
                let (record, complaint) = match self.directive(typed) {
                    Ok(record) => (record, None),
                    Err(why) => (Record::Plain(format!("@{}", typed.line)), Some(why)),
                };
                (record, at_line(typed, complaint))
            }
        }
    }

    /// Whether the cluster runs already.
    pub(super) fn has_begun(&self) -> bool {
        self.world.is_some()
    }

    /// The cluster. The first call starts it, and waits until infra1 leads.
    pub(super) fn world(&mut self) -> &mut World {
        if self.world.is_none() {
            self.found();
            let first = NodeId(1);
            // Its election timer runs out before those of the others.
            let _ = self.act(Action::TimeOutNow { member: first });
            self.wait(10, |console| console.leads(first));
            self.pass(5 * SECOND);
        }
        self.world.as_mut().expect("it was made above")
    }

    /// Starts a new cluster.
    fn found(&mut self) {
        let world = World::new(self.options.clone(), self.seed);
        self.world = Some(world.expect("the options are good ones"));
        self.ever = self.options.members as u64;
        self.ids.clusters = vec![CLUSTER_ID];
        self.ids.members = self.options.member_ids().map(member_id).collect();
    }

    /// Begins with machines that have no data, and on which no member has run yet.
    pub(super) fn begin_without_members(&mut self) -> Result<(), String> {
        self.found();
        for member in self.options.member_ids() {
            self.act(Action::Crash { member })?;
            let change = DataChange::Remove(default_data_dir(&default_name(member))).into();
            self.act(Action::Data { change })?;
        }
        if self.kubernetes {
            self.ids = Ids::default();
        }
        Ok(())
    }

    pub(super) fn leads(&mut self, member: NodeId) -> bool {
        self.leader() == Some(member)
    }

    pub(super) fn leader(&mut self) -> Option<NodeId> {
        self.world().leader().map(|leader| leader.id())
    }

    pub(super) fn act(&mut self, action: Action) -> Result<(), String> {
        let result = self.world().act(action).map_err(|why| why.to_string());
        self.hear();
        result
    }

    /// Lets time pass, in microseconds.
    pub(super) fn pass(&mut self, us: u64) {
        let until = self.now().after(us);
        self.advance(until, |_| false);
    }

    /// Waits until `come` returns true, for at most `seconds`. Returns whether it did.
    pub(super) fn wait(
        &mut self,
        seconds: u64,
        mut come: impl FnMut(&mut Console) -> bool,
    ) -> bool {
        let until = self.now().after(seconds * SECOND);
        self.advance(until, &mut come)
    }

    pub(super) fn now(&mut self) -> SimTime {
        self.world().now()
    }

    /// Lets time pass until `until`, or until `come` returns true. Returns whether it did.
    fn advance(&mut self, until: SimTime, mut come: impl FnMut(&mut Console) -> bool) -> bool {
        loop {
            if come(self) {
                return true;
            }
            let world = self.world();
            match world.next_time() {
                Some(next) if next <= until => {
                    world.step();
                }
                _ => {
                    world.advance_to(until);
                    self.hear();
                    return come(self);
                }
            }
            self.hear();
        }
    }

    /// Hands the events of programs to the commands that have started them.
    fn hear(&mut self) {
        let mut facts: VecDeque<_> = self.world().take_trace().into();
        while let Some(event) = facts.pop_front() {
            let TraceEventKind::Ran { run, event, .. } = event.fact else {
                continue;
            };
            self.note_members(&event);
            if let Some((chore, ended)) = &mut self.chore
                && *chore == run
            {
                *ended |= matches!(*event, ProgramEvent::Ended(_));
                continue;
            }
            let in_front = self.foreground.iter_mut();
            let behind = self.background.iter_mut().map(|(_, running)| running);
            for running in in_front.chain(behind) {
                let Some(number) = running.runs.iter().position(|known| *known == run) else {
                    continue;
                };
                running.set_up |= is_ready_or_ended(&event);
                let reaction = running.process.event(number, &event);
                let world = self.world.as_mut().expect("it has spoken");
                running.react(world, reaction, &mut self.shell);
                facts.extend(world.take_trace());
                break;
            }
        }
    }

    /// Numbers members and clusters in the order in which answers mention them.
    fn note_members(&mut self, event: &ProgramEvent) {
        let ProgramEvent::Answered { answer, .. } = event else {
            return;
        };
        let mut members = vec![answer.header.member_id];
        if let CallResponseBody::Members {
            member,
            members: all,
        } = &answer.body
        {
            members.extend(member.iter().map(|member| member.id));
            members.extend(all.iter().map(|member| member.id));
        }
        for id in members.into_iter().filter(|id| *id != 0) {
            number_of(id, &mut self.ids.members);
        }
        if answer.header.cluster_id != 0 {
            number_of(answer.header.cluster_id, &mut self.ids.clusters);
        }
    }

    fn command(&mut self, typed: &Typed) -> (Ran, Option<String>) {
        self.world();
        let limit = self.expect_timeout.take();
        let input = self.input(typed);
        let mut ran = Ran {
            title: format!("$ {}", typed.line),
            line: typed.line.clone(),
            input: typed.input.clone().unwrap_or_default(),
            ..Ran::default()
        };
        let world = self.world.as_ref().expect("it was asked for above");
        self.shell.env.sync_with(world);
        let line = match self.with_ids(&typed.line) {
            Ok(line) => line,
            Err(why) => return (ran, Some(why)),
        };
        self.pass(START_US);
        let began = self.now();
        let seconds = limit.unwrap_or(PATIENCE_S);
        let mut entered = Some(self.shell.enter_with_input(&line, &input, false));
        let mut output = Output::default();
        let mut complaint = None;
        let mut by_itself = true;
        while let Some(next) = entered {
            match next {
                LineResult::Done(said, code) => {
                    complaint = (code == 127).then(|| "command not found".to_owned());
                    output.append(said);
                }
                LineResult::Clear | LineResult::More => {}
                LineResult::Job(_) => {
                    complaint = Some(
                        "sessions have no job control; use @watch-begin and @watch-end".to_owned(),
                    );
                }
                LineResult::Begun(process, reaction) => {
                    let running = self.begin(Ran::default(), process, reaction);
                    self.foreground = Some(running);
                    self.hear();
                    by_itself = self.wait(seconds, |console| console.has_ended());
                    if !by_itself {
                        self.interrupt_foreground();
                        self.shell.abandon();
                        self.wait(TIDY_S, |console| console.has_ended());
                    }
                    if let Some(running) = self.foreground.take() {
                        if running.exit.is_none() {
                            complaint = Some("the command did not exit".to_owned());
                        }
                        self.shell.set_status(running.exit.unwrap_or(0));
                        output.append(running.output);
                    }
                }
            }
            if let Some(world) = &self.world {
                self.shell.env.sync_with(world);
            }
            entered = self.shell.advance();
        }
        show(&mut ran, &output, self.shell.status());
        let took = self.now().since(began);
        if !by_itself {
            ran.interrupted = Some(seconds);
        } else if took >= LONG_US {
            ran.took = Some((took + SECOND / 2) / SECOND);
        }
        (ran, complaint)
    }

    /// Whether the command in the foreground has ended.
    fn has_ended(&mut self) -> bool {
        let now = self.now();
        let Some(running) = &mut self.foreground else {
            return true;
        };
        if running.wakes.is_some_and(|wakes| wakes <= now) {
            running.exit = Some(0);
        }
        running.exit.is_some()
    }

    fn begin(&mut self, ran: Ran, process: Box<Process>, reaction: Reaction) -> ConsoleCommand {
        let mut running = ConsoleCommand {
            ran,
            process,
            ..ConsoleCommand::default()
        };
        let world = self.world.as_mut().expect("a command was typed");
        running.react(world, reaction, &mut self.shell);
        running
    }

    fn interrupt_foreground(&mut self) {
        if let (Some(running), Some(world)) = (&mut self.foreground, &mut self.world) {
            let reaction = running.process.interrupt();
            running.react(world, reaction, &mut self.shell);
        }
        self.hear();
    }

    /// Starts a command in the background, and waits until it is set up.
    pub(super) fn watch_begin(
        &mut self,
        typed: &Typed,
        name: &str,
        command: &str,
    ) -> Result<Record, String> {
        self.world();
        let input = self.input(typed);
        let line = self.with_ids(command)?;
        self.pass(START_US);
        if let Some(world) = &self.world {
            self.shell.env.sync_with(world);
        }

        let shown = Ran {
            title: format!("@{}", typed.line),
            input: typed.input.clone().unwrap_or_default(),
            ..Ran::default()
        };
        let ran = Ran {
            title: format!("@watch-end {name}"),
            line: command.to_owned(),
            ..Ran::default()
        };
        // All of its input is there from the beginning. After that its standard input stays open.
        let open = typed.input.is_some();
        match self.shell.enter_with_input(&line, &input, open) {
            LineResult::Begun(process, reaction) => {
                let running = self.begin(ran, process, reaction);
                self.background.push((name.to_owned(), running));
                self.hear();
                let at = self.background.len() - 1;
                self.wait(TIDY_S, |console| {
                    let (_, running) = &console.background[at];
                    running.set_up || running.exit.is_some()
                });
            }
            LineResult::Done(output, code) => {
                let running = ConsoleCommand {
                    ran,
                    output,
                    exit: Some(code),
                    ..ConsoleCommand::default()
                };
                self.background.push((name.to_owned(), running));
            }
            LineResult::Clear | LineResult::More | LineResult::Job(_) => {}
        }
        Ok(Record::Command(shown))
    }

    /// Interrupts a command in the background and shows what it has printed.
    pub(super) fn watch_end(&mut self, name: &str) -> Result<Record, String> {
        self.world();
        self.pass(ARRIVE_US);
        let found = self.background.iter().position(|(begun, _)| begun == name);
        let Some(at) = found else {
            return Err(format!("there is no @watch-begin named {name}"));
        };
        let (_, running) = self.background.remove(at);
        let in_front = self.foreground.replace(running);
        debug_assert!(in_front.is_none());
        if !self.has_ended() {
            self.interrupt_foreground();
            self.wait(TIDY_S, |console| console.has_ended());
        }
        let ended = self.foreground.take().expect("it was put there above");
        Ok(Record::Command(ended.finish()))
    }

    /// Gives a job to a member, and waits until it is done.
    pub(super) fn chore(&mut self, member: NodeId, job: ClientSubcommand) -> bool {
        let known = self.world().member(member);
        let machine = known.map_or(member, |member| member.machine());
        let endpoints = vec![address(machine.0)];
        let program = Program::new(endpoints, job);
        let run = self.world().next_process_id();
        self.chore = Some((run, false));
        let action = Action::Run {
            client: JANITOR,
            program: Box::new(program),
            typed: String::new(),
        };
        if self.act(action).is_err() {
            return false;
        }
        let ended = self.wait(60, |console| console.chore.is_none_or(|(_, ended)| ended));
        self.chore = None;
        ended
    }

    fn input(&self, typed: &Typed) -> String {
        let lines = typed.input.iter().flatten();
        lines
            .map(|line| self.with_ids(line).unwrap_or_else(|_| line.clone()) + "\n")
            .collect()
    }

    /// Replaces names such as `$ID1` and `$LEASE1` with the ids.
    fn with_ids(&self, line: &str) -> Result<String, String> {
        let name = Regex::new(r"\$(ID|LEASE)(\d+)").expect("the pattern is right");
        let mut missing = None;
        let text = name.replace_all(line, |found: &Captures| {
            let (known, width) = match &found[1] {
                "ID" => (&self.ids.members[..], 0),
                _ => (&self.normaliser.leases[..], 16),
            };
            let number: usize = found[2].parse().unwrap_or(0);
            let id = number.checked_sub(1).and_then(|place| known.get(place));
            if id.is_none() {
                missing.get_or_insert(format!("there is no {} yet", &found[0][1..]));
            }
            id.map_or(String::new(), |id| format!("{id:0width$x}"))
        });
        missing.map_or(Ok(text.into_owned()), Err)
    }
}

fn at_line(typed: &Typed, complaint: Option<String>) -> Option<String> {
    complaint.map(|why| format!("line {}: {why}: {}", typed.number, typed.line))
}
