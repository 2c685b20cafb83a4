//! The etcdctl console: a shell whose commands run in the cluster, in its time.
//!
//! [`Shell`] and [`Process`](crate::etcdctl::Process) know what a line does and prints; this module connects them with
//! the run. All output carries the step of the run at which it was printed, so that the console of a moment in the past
//! shows what it showed then. A command that belongs to another branch is forgotten together with what it printed after
//! the fork.

mod console_command;
mod history_search;
mod jobs;
mod panel;
mod screen;
mod sync;
#[cfg(test)]
mod tests;

pub use panel::view;
pub use screen::{OutputBlock, OutputStyle, Screen};

use crate::cluster::{Action, World};
use crate::etcdctl::{LineResult, Reaction, Shell};
use crate::timeline::BranchId;
use crate::ui::player::{Chunk, Permission, Player, Tool};
use crate::view::{client_views, lossy_text, request_form::choose_client};
use crate::words::tr;
use console_command::{ConsoleCommand, required_client};
use history_search::HistorySearch;
use std::collections::VecDeque;

/// What a person does at the console.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Message {
    /// The input line has changed.
    SetInput(String),
    Submit,
    /// Several lines are pasted. All but the last one are entered.
    Paste(String),
    /// Tab: complete the last word.
    TabComplete,
    /// The line before (`true`) or after in the history.
    RecallHistory(bool),
    /// Ctrl-R: look for a line of the history that holds what is typed; again: for an older one.
    SearchHistory,
    /// Escape or an arrow: the line that was found becomes the input line.
    AcceptSearch,
    /// Ctrl-G: look no further; the input line is what it was before.
    CancelSearch,
    /// Ctrl-C.
    Interrupt,
    /// Ctrl-Z: the command stops, and the shell accepts lines again.
    Suspend,
    /// Ctrl-D.
    CloseStdin,
    /// Ctrl-L.
    Clear,
}

#[derive(Default)]
pub struct State {
    pub input: String,
    pub screen: Screen,
    shell: Shell,
    /// Which line of the history is recalled, counted from the end.
    history_offset: usize,
    /// While a line of the history is looked for, the input line is what it has to contain.
    search: Option<HistorySearch>,
    foreground: Option<ConsoleCommand>,
    background: Vec<ConsoleCommand>,
    /// Lines that were typed while a command ran that reads no input. The shell runs them next.
    typeahead: VecDeque<String>,
    /// The step and the exit code of the last command, until the whole line is done.
    pending_exit: Option<(u64, u8)>,
    /// The branch, and how many of its facts have been looked at.
    branch: Option<BranchId>,
    trace_cursor: usize,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Console;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::SetInput(line) => self.set_input(line),
            Message::Submit => self.submit_line(player),
            Message::Paste(text) => {
                self.cancel_search();
                for part in text.split_inclusive('\n') {
                    self.input.push_str(part.trim_end_matches(['\n', '\r']));
                    if part.ends_with('\n') {
                        self.submit_line(player);
                    }
                }
            }
            Message::TabComplete => self.tab_complete(player),
            Message::RecallHistory(is_older) => self.recall_history(is_older),
            Message::SearchHistory => self.search_history(),
            Message::AcceptSearch => _ = self.accept_search(),
            Message::CancelSearch => _ = self.cancel_search(),
            Message::Interrupt if self.cancel_search() => {}
            Message::Interrupt => self.interrupt(player),
            Message::Suspend => self.suspend(player),
            Message::CloseStdin => self.close_input(player),
            Message::Clear => self.screen.clear(),
        }
        // The output is visible at once, also while the run is paused.
        self.sync(player);
    }

    /// Opens another terminal.
    fn reset(&mut self) {
        *self = State {
            shell: std::mem::take(&mut self.shell).reopened(),
            ..State::default()
        };
    }
}

impl State {
    /// The prompt before the input line; empty while a command runs that reads no input.
    pub fn prompt(&self, player: &Player) -> String {
        match &self.foreground {
            Some(running) if running.process.awaits_input() => "> ".to_owned(),
            Some(_) => String::new(),
            None => format!(
                "{} {}",
                player.scene().names().member(player.endpoint),
                self.shell.prompt()
            ),
        }
    }

    /// Whether a command runs in the foreground.
    pub fn is_busy(&self) -> bool {
        self.foreground.is_some()
    }

    fn submit_line(&mut self, player: &mut Player) {
        if self.search.is_some() && !self.accept_search() {
            return;
        }
        let line = std::mem::take(&mut self.input);
        self.history_offset = 0;
        if !player.permits(Permission::Write) {
            return self.print_info(tr!("embed.not-allowed"), player);
        }
        let Some(mut running) = self.foreground.take() else {
            return self.run_line(line, player);
        };
        let prompt = if running.process.awaits_input() {
            "> "
        } else {
            ""
        };
        self.echo_input(&format!("{prompt}{line}"), player);
        if running.process.awaits_input() {
            let reaction = running.send_input(&line);
            self.apply_reaction(&mut running, reaction, player);
        } else {
            if !line.is_empty() {
                self.print_info(tr!("console.waits"), player);
            }
            self.typeahead.push_back(line);
        }
        self.foreground = Some(running);
        self.reap_finished(player);
    }

    fn run_line(&mut self, line: String, player: &mut Player) {
        let line = match self.shell.expand_history(&line) {
            Ok(line) => line,
            Err(error) => {
                self.echo_input(&format!("{}{line}", self.prompt(player)), player);
                let step = player.session.steps();
                return self.screen.print_line(step, OutputStyle::Stderr, &error);
            }
        };
        self.echo_input(&format!("{}{line}", self.prompt(player)), player);
        // The default endpoint is the member that the person talks to.
        let member = player.frame.member(player.endpoint);
        let endpoint = member.map(|member| member.address.clone());
        self.shell.env.set_endpoint(endpoint);
        self.shell.env.sync_with(player.session.world());
        let entered = self.shell.enter(&line);
        self.result(entered, Some(player.session.steps()), player);
    }

    /// Carries out the next part of a line. `typed_at`: the step at which the line was typed, if this is its first part.
    fn result(&mut self, entered: LineResult, typed_at: Option<u64>, player: &mut Player) {
        let step = player.session.steps();
        match entered {
            LineResult::Done(output, code) => {
                self.screen.print_output(step, &output);
                self.pending_exit = Some((step, code));
            }
            LineResult::Clear => self.screen.clear(),
            LineResult::More => {}
            LineResult::Job(job) => self.run_job_builtin(job, player),
            LineResult::Begun(process, reaction) => {
                // The present clients: the frame may be older than the last command.
                let any = || choose_client(&client_views(&player.session), player.endpoint);
                let client = reaction
                    .start
                    .first()
                    .and_then(required_client)
                    .unwrap_or_else(any);
                let acts = will_act(&reaction, player.session.world());
                if acts && !player.session.is_live() {
                    player.session.fork();
                    self.sync_branch(player);
                }
                // The action is the next step. Before that step, the line must not be visible.
                let start_step = step + u64::from(acts);
                if typed_at.is_some() {
                    self.screen.postpone_last(step, start_step);
                }
                let line = self.shell.command_text().to_owned();
                let mut running = ConsoleCommand::new(process, line, client, start_step);
                if self.shell.is_background() {
                    self.assign_job_number(&mut running);
                }
                self.apply_reaction(&mut running, reaction, player);
                self.store_command(running);
            }
        }
        if typed_at.is_some() {
            self.reap_finished(player);
        }
    }

    fn tab_complete(&mut self, player: &Player) {
        if self.search.is_some() {
            self.accept_search();
            return;
        }
        let member = player.session.world().member(player.endpoint);
        let server = member.and_then(|member| member.server());
        let keys = server.into_iter().flat_map(|server| server.store().iter());
        let keys: Vec<String> = keys.map(|kv| lossy_text(&kv.key)).collect();
        let found = self.shell.complete(&self.input, &keys);
        let common = found.common().to_owned();
        if common.len() > self.input.len() - found.from {
            self.input.replace_range(found.from.., &common);
        }
        match &found.words[..] {
            [_] => self.input.push(' '),
            [] => {}
            words => self.print_info(&words.join("  "), player),
        }
    }

    fn recall_history(&mut self, is_older: bool) {
        if self.search.is_some() {
            self.accept_search();
            return;
        }
        let history = self.shell.history();
        self.history_offset = if is_older {
            (self.history_offset + 1).min(history.len())
        } else {
            self.history_offset.saturating_sub(1)
        };
        let line = history.len().checked_sub(self.history_offset);
        let line = line.and_then(|at| history.get(at));
        self.input = line.cloned().unwrap_or_default();
    }

    fn interrupt(&mut self, player: &mut Player) {
        let line = std::mem::take(&mut self.input);
        self.echo_input(&format!("{}{line}^C", self.prompt(player)), player);
        self.shell.abandon();
        self.typeahead.clear();
        let running = self.foreground.take().or_else(|| self.background.pop());
        if let Some(mut running) = running {
            let reaction = running.process.interrupt();
            self.apply_reaction(&mut running, reaction, player);
            self.store_command(running);
            self.reap_finished(player);
        }
    }

    fn close_input(&mut self, player: &mut Player) {
        if let Some(mut running) = self.foreground.take() {
            let reaction = running.process.close_input();
            self.apply_reaction(&mut running, reaction, player);
            self.foreground = Some(running);
            self.reap_finished(player);
        }
    }

    fn print_info(&mut self, text: &str, player: &Player) {
        self.screen
            .print_line(player.session.steps(), OutputStyle::Info, text);
    }

    fn echo_input(&mut self, text: &str, player: &Player) {
        self.screen
            .print(player.session.steps(), OutputStyle::Input, text);
    }
}

/// Whether a command begins with an action in the cluster. An action that would be refused does not count.
fn will_act(reaction: &Reaction, world: &World) -> bool {
    let change = reaction.changes.first().map(|change| Action::Data {
        change: Box::new(change.clone()),
    });
    let launch = reaction.launch.clone();
    let launch = launch.map(|(machine, launch)| Action::Launch { machine, launch });
    let mut actions = change.into_iter().chain(launch);
    !reaction.start.is_empty() || actions.any(|action| world.check(&action).is_ok())
}
