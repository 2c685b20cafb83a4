//! The etcdctl console: a shell whose commands run in the cluster, in its time.
//!
//! [`Shell`] and [`Process`](crate::etcdctl::Process) know what a line does and prints; this module connects them with
//! the run. All output carries the step of the run at which it was printed, so that the console of a moment in the past
//! shows what it showed then. A command that belongs to another branch is forgotten together with what it printed after
//! the fork.

mod console_command;
mod follow;
mod jobs;
mod panel;
mod screen;
mod search;
#[cfg(test)]
mod tests;

pub use panel::view;
pub use screen::{Printed, Screen, Style};

use crate::cluster::{Action, World};
use crate::etcdctl::{LineResult, Reaction, Shell};
use crate::timeline::BranchId;
use crate::ui::run::{Chunk, Permission, Run, Tool};
use crate::view::{client_views, lossy_text, request_form::choose_client};
use crate::words::tr;
use console_command::{ConsoleCommand, client_for};
use search::Search;
use std::collections::VecDeque;

/// What a person does at the console.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Message {
    /// The input line has changed.
    Type(String),
    Enter,
    /// Several lines are pasted. All but the last one are entered.
    Paste(String),
    /// Tab: complete the last word.
    Complete,
    /// The line before (`true`) or after in the history.
    Recall(bool),
    /// Ctrl-R: look for a line of the history that holds what is typed; again: for an older one.
    Seek,
    /// Escape or an arrow: the line that was found becomes the input line.
    Take,
    /// Ctrl-G: look no further; the input line is what it was before.
    GiveUp,
    /// Ctrl-C.
    Interrupt,
    /// Ctrl-Z: the command stops, and the shell accepts lines again.
    Suspend,
    /// Ctrl-D.
    Close,
    /// Ctrl-L.
    Clear,
}

#[derive(Default)]
pub struct State {
    pub line: String,
    pub screen: Screen,
    shell: Shell,
    /// Which line of the history is recalled, counted from the end.
    recalled: usize,
    /// While a line of the history is looked for, the input line is what it has to contain.
    search: Option<Search>,
    foreground: Option<ConsoleCommand>,
    background: Vec<ConsoleCommand>,
    /// Lines that were typed while a command ran that reads no input. The shell runs them next.
    ahead: VecDeque<String>,
    /// The step and the exit code of the last command, until the whole line is done.
    unsaid: Option<(u64, u8)>,
    /// The branch, and how many of its facts have been looked at.
    branch: Option<BranchId>,
    seen: usize,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Console;

    fn update(&mut self, message: Message, run: &mut Run) {
        match message {
            Message::Type(line) => self.edit(line),
            Message::Enter => self.enter(run),
            Message::Paste(text) => {
                self.give_up();
                for part in text.split_inclusive('\n') {
                    self.line.push_str(part.trim_end_matches(['\n', '\r']));
                    if part.ends_with('\n') {
                        self.enter(run);
                    }
                }
            }
            Message::Complete => self.complete(run),
            Message::Recall(before) => self.recall(before),
            Message::Seek => self.seek(),
            Message::Take => _ = self.take(),
            Message::GiveUp => _ = self.give_up(),
            Message::Interrupt if self.give_up() => {}
            Message::Interrupt => self.interrupt(run),
            Message::Suspend => self.suspend(run),
            Message::Close => self.close_input(run),
            Message::Clear => self.screen.clear(),
        }
        // The output is visible at once, also while the run is paused.
        self.follow(run);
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
    pub fn prompt(&self, run: &Run) -> String {
        match &self.foreground {
            Some(running) if running.process.awaits_input() => "> ".to_owned(),
            Some(_) => String::new(),
            None => format!(
                "{} {}",
                run.scene().names().member(run.through),
                self.shell.prompt()
            ),
        }
    }

    /// Whether a command runs in the foreground.
    pub fn is_busy(&self) -> bool {
        self.foreground.is_some()
    }

    fn enter(&mut self, run: &mut Run) {
        if self.search.is_some() && !self.take() {
            return;
        }
        let line = std::mem::take(&mut self.line);
        self.recalled = 0;
        if !run.permits(Permission::Write) {
            return self.remark(tr!("embed.not-allowed"), run);
        }
        let Some(mut running) = self.foreground.take() else {
            return self.run_line(line, run);
        };
        let prompt = if running.process.awaits_input() {
            "> "
        } else {
            ""
        };
        self.print_typed(&format!("{prompt}{line}"), run);
        if running.process.awaits_input() {
            let reaction = running.input(&line);
            self.react(&mut running, reaction, run);
        } else {
            if !line.is_empty() {
                self.remark(tr!("console.waits"), run);
            }
            self.ahead.push_back(line);
        }
        self.foreground = Some(running);
        self.reap(run);
    }

    fn run_line(&mut self, line: String, run: &mut Run) {
        let line = match self.shell.expand_history(&line) {
            Ok(line) => line,
            Err(why) => {
                self.print_typed(&format!("{}{line}", self.prompt(run)), run);
                let step = run.session.steps();
                return self.screen.print_line(step, Style::Err, &why);
            }
        };
        self.print_typed(&format!("{}{line}", self.prompt(run)), run);
        // The default endpoint is the member that the person talks to.
        let member = run.frame.member(run.through);
        let endpoint = member.map(|member| member.address.clone());
        self.shell.env.set_endpoint(endpoint);
        self.shell.env.sync_with(run.session.world());
        let entered = self.shell.enter(&line);
        self.entered(entered, Some(run.session.steps()), run);
    }

    /// Carries out the next part of a line. `typed`: the step at which the line was typed, if this is its first part.
    fn entered(&mut self, entered: LineResult, typed: Option<u64>, run: &mut Run) {
        let step = run.session.steps();
        match entered {
            LineResult::Done(output, code) => {
                self.screen.print_output(step, &output);
                self.unsaid = Some((step, code));
            }
            LineResult::Clear => self.screen.clear(),
            LineResult::More => {}
            LineResult::Job(job) => self.job(job, run),
            LineResult::Begun(process, reaction) => {
                // The present clients: the frame may be older than the last command.
                let any = || choose_client(&client_views(&run.session), run.through);
                let client = reaction
                    .start
                    .first()
                    .and_then(client_for)
                    .unwrap_or_else(any);
                let acts = will_act(&reaction, run.session.world());
                if acts && !run.session.is_live() {
                    run.session.fork();
                    self.follow_branch(run);
                }
                // The action is the next step. Before that step, the line must not be visible.
                let began = step + u64::from(acts);
                if typed.is_some() {
                    self.screen.put_off_last(step, began);
                }
                let line = self.shell.command_text().to_owned();
                let mut running = ConsoleCommand::new(process, line, client, began);
                if self.shell.is_background() {
                    self.number(&mut running);
                }
                self.react(&mut running, reaction, run);
                self.put_back(running);
            }
        }
        if typed.is_some() {
            self.reap(run);
        }
    }

    fn complete(&mut self, run: &Run) {
        if self.search.is_some() {
            self.take();
            return;
        }
        let member = run.session.world().member(run.through);
        let server = member.and_then(|member| member.server());
        let keys = server.into_iter().flat_map(|server| server.store().iter());
        let keys: Vec<String> = keys.map(|kv| lossy_text(&kv.key)).collect();
        let found = self.shell.complete(&self.line, &keys);
        let common = found.common().to_owned();
        if common.len() > self.line.len() - found.from {
            self.line.replace_range(found.from.., &common);
        }
        match &found.words[..] {
            [_] => self.line.push(' '),
            [] => {}
            words => self.remark(&words.join("  "), run),
        }
    }

    fn recall(&mut self, before: bool) {
        if self.search.is_some() {
            self.take();
            return;
        }
        let history = self.shell.history();
        self.recalled = match before {
            true => (self.recalled + 1).min(history.len()),
            false => self.recalled.saturating_sub(1),
        };
        let line = history.len().checked_sub(self.recalled);
        let line = line.and_then(|at| history.get(at));
        self.line = line.cloned().unwrap_or_default();
    }

    fn interrupt(&mut self, run: &mut Run) {
        let line = std::mem::take(&mut self.line);
        self.print_typed(&format!("{}{line}^C", self.prompt(run)), run);
        self.shell.abandon();
        self.ahead.clear();
        let running = self.foreground.take().or_else(|| self.background.pop());
        if let Some(mut running) = running {
            let reaction = running.process.interrupt();
            self.react(&mut running, reaction, run);
            self.put_back(running);
            self.reap(run);
        }
    }

    fn close_input(&mut self, run: &mut Run) {
        if let Some(mut running) = self.foreground.take() {
            let reaction = running.process.close_input();
            self.react(&mut running, reaction, run);
            self.foreground = Some(running);
            self.reap(run);
        }
    }

    fn remark(&mut self, text: &str, run: &Run) {
        self.screen
            .print_line(run.session.steps(), Style::Remark, text);
    }

    fn print_typed(&mut self, text: &str, run: &Run) {
        self.screen.print(run.session.steps(), Style::Typed, text);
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
