//! Keeps the console in sync with the simulation run: delivers trace events to running commands, and applies the output and
//! actions that the commands produce.

use super::console_command::ConsoleCommand;
use super::{OutputStyle, State};
use crate::ui::player::Player;
use quorum_cluster::{
    Action, ActionError, Member, ProcessId, ProgramEvent, TraceEvent, TraceEventKind,
};
use quorum_etcdctl::ProcessEffects;
use quorum_timeline::Session;
use quorum_words::tr;
use std::mem::take;

impl State {
    /// Delivers new trace events to the running commands, and applies the output and actions that the commands produce.
    /// Then shows the console's output up to the playhead.
    pub(crate) fn sync(&mut self, player: &mut Player) {
        self.sync_branch(player);
        if let Some(stored) = self.to_restore.take() {
            self.restore(&stored, &player.session);
        }
        for (step, program, event) in self.take_new_events(&player.session) {
            let commands = self.foreground.take().into_iter();
            let mut commands: Vec<_> = commands.chain(self.background.drain(..)).collect();
            let mut pending_effects = commands.iter_mut().filter_map(|running| {
                let effects = running.handle_event(program, &event)?;
                Some((running, effects))
            });
            if let Some((running, effects)) = pending_effects.next() {
                running.last_event_step = step;
                self.apply_process_effects(running, effects, player);
            }
            commands
                .into_iter()
                .for_each(|running| self.set_foreground_or_background(running));
        }
        self.reap_finished(player);
        let is_retry_due = self.continue_membership_change(player);
        let foreground = self.foreground.as_ref();
        let is_waiting = is_retry_due || foreground.is_some_and(ConsoleCommand::is_waiting);
        player.set_console_waiting(is_waiting && player.session.is_live());
        self.screen.show_up_to_step(player.session.steps());
    }

    /// Returns the events emitted by client processes since the last call, as `(simulation step, process, event)`.
    fn take_new_events(&mut self, session: &Session) -> Vec<(u64, ProcessId, Box<ProgramEvent>)> {
        let trace = session.trace();
        let unread = trace.iter_from(self.trace_cursor.min(trace.len()));
        self.trace_cursor = self.trace_cursor.max(trace.len());
        let program_event = |traced: &TraceEvent| match &traced.fact {
            TraceEventKind::Ran { run, event, .. } => Some((traced.step, *run, event.clone())),
            _ => None,
        };
        unread.filter_map(program_event).collect()
    }

    /// Applies the effects that a command has produced: prints its output and performs its actions in the simulation.
    /// If the simulation rejects an action, prints the error and sets a nonzero exit code.
    pub(super) fn apply_process_effects(
        &mut self,
        running: &mut ConsoleCommand,
        mut effects: ProcessEffects,
        player: &mut Player,
    ) {
        let step = running.last_event_step.max(running.start_step);
        match running.job_number {
            Some(_) => self.shell.save_snapshot_files(&effects),
            None => self.shell.record_effects(&effects),
        }
        self.screen.print_output(step, &effects.output);
        let now = player.session.now();
        let wake_time = effects.sleep_us.map(|us| now.after(us));
        running.sleep_until = wake_time.or(running.sleep_until);
        let next = player.session.world().next_process_id();
        let mut programs = take(&mut running.client_process_ids);
        let start = |program| running.start_program_action(program);
        let act = |action| player.session.act(action);
        let changes_files = !effects.data_changes.is_empty() || effects.launch.is_some();
        let rejections = effects.apply_to_cluster(&mut programs, next, start, act);
        running.client_process_ids = programs;
        for error in rejections {
            self.report_rejected_action(running, &error, player);
        }
        if let Some((machine, launch)) = effects.launch {
            let started = player.session.act(Action::Launch { machine, launch });
            let member = player.session.world().member_on_machine(machine);
            let failure = member.and_then(|member| Some((member.exit_code()?, member.failure()?)));
            let name = member.map_or_else(|| player.scene().names().member(machine), Member::name);
            let (text, code) = match (started, failure) {
                (Err(error), _) => (player.scene().names().localize(&error), 1),
                (_, Some((code, error))) => (error.to_owned(), code),
                _ => (tr!("console.started", member = name), 0),
            };
            let style = if code == 0 {
                OutputStyle::Info
            } else {
                OutputStyle::Stderr
            };
            self.screen.print_line(step, style, &text);
            running.exit_code = Some(code);
        }
        if changes_files {
            // Later commands on the same line must see the changed files.
            self.shell.env.sync_with(player.session.world());
        }
        running.exit_code = running.exit_code.or(effects.exit_code);
    }

    /// Prints why the simulation rejected one of a command's actions, and fails the command.
    pub(super) fn report_rejected_action(
        &mut self,
        running: &mut ConsoleCommand,
        error: &ActionError,
        player: &Player,
    ) {
        let step = running.last_event_step.max(running.start_step);
        let text = player.scene().names().localize(error);
        self.screen.print_line(step, OutputStyle::Stderr, &text);
        running.exit_code = Some(1);
    }

    /// Stores `running` as a background job if it has a job number, and as the foreground command otherwise.
    pub(super) fn set_foreground_or_background(&mut self, running: ConsoleCommand) {
        match running.job_number {
            Some(_) => self.background.push(running),
            None => self.foreground = Some(running),
        }
    }

    /// Removes finished commands. Once the foreground is free, runs the rest of the command line and any typed-ahead
    /// lines.
    pub(super) fn reap_finished(&mut self, player: &mut Player) {
        self.reap_foreground(player);
        self.report_ended_jobs(player.session.now());
        while self.foreground.is_none() && player.session.is_live() {
            if self.shell.edited_file().is_some() {
                return;
            }
            if let Some(next) = self.shell.advance() {
                self.handle_line_result(next, None, player);
                self.reap_foreground(player);
                continue;
            }
            if let Some((step, code)) = self.unprinted_exit_status.take() {
                self.screen.print_exit_code(step, code);
            }
            match self.typeahead.pop_front() {
                Some(line) => self.run_line(line, player),
                None => return,
            }
            self.reap_foreground(player);
            self.report_ended_jobs(player.session.now());
        }
    }

    /// Removes the foreground command if it has finished.
    fn reap_foreground(&mut self, player: &Player) {
        if let Some(running) = &mut self.foreground {
            running.end_sleep_if_due(player.session.now());
        }
        if let Some(running) = self.foreground.take_if(|job| job.exit_code.is_some()) {
            let code = running.exit_code.unwrap_or_default();
            self.shell.set_status(code);
            // Later commands on the same line must see the current time and members.
            self.shell.env.sync_with(player.session.world());
            self.unprinted_exit_status = Some((running.last_event_step, code));
        }
    }
}
