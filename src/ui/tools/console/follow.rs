//! Connects the commands of the console with the run: passes them events, and carries out what they want done.

use super::console_command::ConsoleCommand;
use super::{State, Style};
use crate::cluster::{Action, Member, ProcessId, ProgramEvent, TraceEvent, TraceEventKind};
use crate::etcdctl::Reaction;
use crate::timeline::{BranchId, BranchInfo, Session};
use crate::ui::run::Run;
use crate::words::tr;
use std::mem::take;

impl State {
    /// Passes the events of programs to the commands that have started them, carries out what these want done, and
    /// shows the output up to this moment.
    pub fn follow(&mut self, run: &mut Run) {
        self.follow_branch(run);
        for (step, program, event) in self.news(&run.session) {
            let all = self.foreground.take().into_iter();
            let mut all: Vec<ConsoleCommand> = all.chain(self.background.drain(..)).collect();
            let mut reactions = all.iter_mut().filter_map(|running| {
                let reaction = running.event(program, &event)?;
                Some((running, reaction))
            });
            if let Some((running, reaction)) = reactions.next() {
                running.now = step;
                self.react(running, reaction, run);
            }
            all.into_iter().for_each(|running| self.put_back(running));
        }
        self.reap(run);
        self.screen.show(run.session.steps());
    }

    /// The events of programs since the last call, with their steps.
    fn news(&mut self, session: &Session) -> Vec<(u64, ProcessId, Box<ProgramEvent>)> {
        let trace = session.trace();
        let news = trace.iter_from(self.seen.min(trace.len()));
        self.seen = self.seen.max(trace.len());
        let said = |fact: &TraceEvent| match &fact.fact {
            TraceEventKind::Ran { run, event, .. } => Some((fact.step, *run, event.clone())),
            _ => None,
        };
        news.filter_map(said).collect()
    }

    /// After a change of the branch, forgets everything that happened after the fork.
    pub(super) fn follow_branch(&mut self, run: &Run) {
        let session = &run.session;
        let branch = session.current_branch();
        let before = self.branch.replace(branch);
        let Some(before) = before.filter(|before| *before != branch) else {
            return;
        };
        let shared = same_until(session, before, branch).min(session.steps());
        self.ahead.clear();
        self.screen.forget_after(shared);
        let dropped = self.foreground.take_if(|running| running.began > shared);
        if dropped.is_some() {
            self.shell.abandon();
        }
        self.background.retain(|running| running.began <= shared);
        let trace = session.trace();
        let (mut low, mut high) = (0, trace.len());
        while low < high {
            let middle = low + (high - low) / 2;
            match trace.get(middle) {
                Some(event) if event.step <= shared => low = middle + 1,
                _ => high = middle,
            }
        }
        self.seen = low;
    }

    /// Carries out what a command wants done. If something is refused, prints the reason, as a shell does.
    pub(super) fn react(
        &mut self,
        running: &mut ConsoleCommand,
        mut reaction: Reaction,
        run: &mut Run,
    ) {
        let step = running.now.max(running.began);
        match running.job {
            Some(_) => self.shell.save_files(&reaction),
            None => self.shell.record_reaction(&reaction),
        }
        self.screen.print_output(step, &reaction.output);
        let now = run.session.now();
        running.wakes = reaction.sleeps.map(|us| now.after(us)).or(running.wakes);
        let next = run.session.world().next_process_id();
        let mut programs = take(&mut running.programs);
        let start = |program| running.action(program);
        let act = |action| run.session.act(action);
        let changes_files = !reaction.changes.is_empty() || reaction.launch.is_some();
        let refused = reaction.apply(&mut programs, next, start, act);
        running.programs = programs;
        for why in refused {
            self.screen
                .print_line(step, Style::Err, &run.scene().names().localize(&why));
            running.exit = Some(1);
        }
        if let Some((machine, launch)) = reaction.launch {
            let started = run.session.act(Action::Launch { machine, launch });
            let member = run.session.world().member_on_machine(machine);
            let failure = member.and_then(|member| Some((member.exit_code()?, member.failure()?)));
            let name = member.map_or_else(|| run.scene().names().member(machine), Member::name);
            let (text, code) = match (started, failure) {
                (Err(why), _) => (run.scene().names().localize(&why), 1),
                (_, Some((code, why))) => (why.to_owned(), code),
                _ => (tr!("console.started", member = name), 0),
            };
            let style = if code == 0 { Style::Remark } else { Style::Err };
            self.screen.print_line(step, style, &text);
            running.exit = Some(code);
        }
        if changes_files {
            // The next command of the line finds them.
            self.shell.env.sync_with(run.session.world());
        }
        running.exit = running.exit.or(reaction.exit);
    }

    pub(super) fn put_back(&mut self, running: ConsoleCommand) {
        match running.job {
            Some(_) => self.background.push(running),
            None => self.foreground = Some(running),
        }
    }

    /// Removes the commands that have ended, and runs the lines that were typed meanwhile.
    pub(super) fn reap(&mut self, run: &mut Run) {
        let now = run.session.now();
        if let Some(running) = &mut self.foreground
            && running.wakes.is_some_and(|wakes| wakes <= now)
        {
            running.exit = Some(0);
        }
        if let Some(running) = self.foreground.take_if(|running| running.exit.is_some()) {
            let code = running.exit.unwrap_or_default();
            self.shell.set_status(code);
            // The next command of the line finds the time and the members as they are now.
            self.shell.env.sync_with(run.session.world());
            self.unsaid = Some((running.now, code));
        }
        self.tell_ended_jobs();
        while self.foreground.is_none() && run.session.is_live() {
            if let Some(next) = self.shell.advance() {
                self.entered(next, None, run);
                continue;
            }
            if let Some((step, code)) = self.unsaid.take() {
                self.screen.print_exit(step, code);
            }
            match self.ahead.pop_front() {
                Some(line) => self.run_line(line, run),
                None => return,
            }
        }
    }
}

/// The step up to which two branches are the same.
fn same_until(session: &Session, one: BranchId, other: BranchId) -> u64 {
    let all: Vec<BranchInfo> = session.branches().collect();
    // A branch and all that it comes from, each with the step up to which the branch is the same.
    let origins = |id: BranchId| {
        std::iter::successors(Some((id, u64::MAX)), |(id, same)| {
            let branch = all.iter().find(|branch| branch.id == *id)?;
            Some((branch.parent?, branch.fork.step.min(*same)))
        })
    };
    let common = origins(one).find_map(|(origin, same)| {
        let (_, also) = origins(other).find(|(id, _)| *id == origin)?;
        Some(same.min(also))
    });
    common.unwrap_or(0)
}
