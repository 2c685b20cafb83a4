//! The etcdctl console: a shell whose commands run against the simulated cluster, in simulated time.
//!
//! [`Shell`] and [`Process`](quorum_etcdctl::Process) interpret command lines and produce their output; this module
//! connects them to the simulation run. All output is tagged with the simulation step at which it was printed, so
//! seeking back shows the console as it was then. Each timeline branch has its own output and commands.

mod branches;
mod console_command;
mod editor;
mod history_search;
mod jobs;
mod membership;
mod panel;
#[cfg(test)]
mod paste_tests;
#[cfg(test)]
mod restore_tests;
mod screen;
mod storage;
mod sync;
mod table;
#[cfg(test)]
mod tests;

pub(crate) use editor::EditorMessage;
pub(crate) use panel::view;
pub(crate) use screen::{OutputBlock, OutputStyle, Screen};

use crate::ui::player::{Chunk, Permission, Player, Tool};
use crate::ui::storage::StoredConsole;
use branches::ParkedOutput;
use console_command::{ConsoleCommand, required_client_for};
use history_search::HistorySearch;
use quorum_cluster::{Action, World};
use quorum_etcdctl::{LineResult, ProcessEffects, Shell};
use quorum_raft::NodeId;
use quorum_timeline::BranchId;
use quorum_view::inspector::keys::clipped;
use quorum_view::request_form::choose_client;
use quorum_view::{client_views, lossy_text};
use quorum_words::tr;
use std::collections::VecDeque;

/// The length to which the prompt shortens the working directory, to leave room for typing on a phone.
const MAX_PROMPT_DIRECTORY_CHARS: usize = 14;

/// User input to the console.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Message {
    SetInput(String),
    Submit,
    /// Pastes multi-line text. Each complete line is submitted, and the rest stays in the input field.
    Paste(String),
    /// Tab: completes the last word of the input line.
    TabComplete,
    /// Up or Down arrow: recalls the previous (`true`) or next (`false`) line from the command history.
    RecallHistory(bool),
    /// Ctrl-R: starts a reverse search of the command history, or moves to the next older match.
    SearchHistory,
    /// Escape or a cursor key: ends the history search and puts the match in the input field.
    AcceptSearch,
    /// Ctrl-G: ends the history search and restores the previous input.
    CancelSearch,
    /// Ctrl-C: cancels the history search, or else interrupts the foreground command or the last background job.
    Interrupt,
    /// Ctrl-Z: stops the foreground command and returns to the prompt.
    Suspend,
    /// Ctrl-D: closes the foreground command's standard input.
    CloseStdin,
    /// Ctrl-L: clears the screen.
    Clear,
    /// Input to the text box of `vi` or `nano`.
    Editor(EditorMessage),
    /// Runs the commands that add a new member and start it.
    AddMember,
    /// Runs the commands that remove a member and stop it.
    RemoveMember(NodeId),
    /// Stops waiting to add or remove a member.
    CancelMembershipChange,
}

#[derive(Default)]
pub(crate) struct State {
    pub input: String,
    pub screen: Screen,
    shell: Shell,
    /// The position of the recalled line in the command history: 1 for the latest line, 0 if no line is recalled.
    history_offset: usize,
    /// The active Ctrl-R history search, if any. During a search, `input` holds the search text.
    search: Option<HistorySearch>,
    foreground: Option<ConsoleCommand>,
    background: Vec<ConsoleCommand>,
    /// Lines submitted while the foreground command was not reading input. They run after it ends.
    typeahead: VecDeque<String>,
    /// The text in the editor, or `None` if it is closed or hasn't been typed in.
    editor_text: Option<String>,
    /// The simulation step and exit code of the last finished command. The code is printed only after all commands on
    /// the line (as in `a; b`) have run.
    unprinted_exit_status: Option<(u64, u8)>,
    /// The progress of *Add member* or *Remove member*.
    membership_change: Option<Box<membership::Procedure>>,
    last_synced_branch: Option<BranchId>,
    /// The output of the other branches on which the console has been.
    parked_outputs: Vec<ParkedOutput>,
    /// The running commands that the current branch doesn't have, each with a branch that does.
    parked_commands: Vec<(BranchId, ConsoleCommand)>,
    /// The console of a run that has been opened from storage, until this tool's chunk has loaded.
    pub to_restore: Option<StoredConsole>,
    /// The number of events in the simulation's trace (event log) that the console has already processed.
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
            Message::CloseStdin => self.close_stdin(player),
            Message::Clear => self.screen.clear(),
            Message::Editor(message) => self.update_editor(message, player),
            Message::AddMember => self.begin_membership_change(None, player),
            Message::RemoveMember(member) => self.begin_membership_change(Some(member), player),
            Message::CancelMembershipChange => self.cancel_membership_change(player),
        }
        // Show the output immediately, even while playback is paused.
        self.sync(player);
    }

    /// Starts a new terminal, keeping only the shell's history and files.
    fn reset(&mut self) {
        *self = State {
            shell: std::mem::take(&mut self.shell).into_new_terminal(),
            to_restore: self.to_restore.take(),
            ..State::default()
        };
    }
}

impl State {
    /// Returns the prompt shown before the input field. It is empty while a foreground command runs without reading
    /// input.
    pub(crate) fn prompt(&self, player: &Player) -> String {
        match &self.foreground {
            Some(running) if running.process.awaits_input() => "> ".to_owned(),
            Some(_) => String::new(),
            None => {
                let endpoint = player.scene().names().member(player.endpoint());
                let prompt = self.shell.prompt();
                match self.shell.prompt_directory() {
                    Some(name) => format!(
                        "{endpoint} {} {prompt}",
                        clipped(name, MAX_PROMPT_DIRECTORY_CHARS)
                    ),
                    None => format!("{endpoint} {prompt}"),
                }
            }
        }
    }

    /// Returns whether a command is running in the foreground.
    pub(crate) fn is_busy(&self) -> bool {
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
        if self.shell.edited_file().is_some() {
            // The remaining lines of a pasted procedure wait until the file has been edited.
            return self.typeahead.push_back(line);
        }
        let Some(mut running) = self.foreground.take() else {
            self.run_line(line, player);
            return self.reap_finished(player);
        };
        let awaits_input = running.process.awaits_input();
        let prompt = if awaits_input { "> " } else { "" };
        self.echo_input(&format!("{prompt}{line}"), player);
        if awaits_input {
            let effects = running.send_input(&line);
            self.apply_process_effects(&mut running, effects, player);
        } else {
            if !line.is_empty() && self.typeahead.iter().rev().all(String::is_empty) {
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
        // The default endpoint is the member that the user has selected for requests.
        let member = player.frame().member(player.endpoint());
        let endpoint = member.map(|member| member.address.clone());
        self.shell.env.set_endpoint(endpoint);
        self.shell.env.sync_with(player.session.world());
        self.shell.enable_editor();
        let entered = self.shell.enter(&line);
        self.handle_line_result(entered, Some(player.session.steps()), player);
    }

    /// Handles the shell's result for one command on a line such as `a; b`. For the first command, `typed_at` is the
    /// simulation step at which the line was submitted. For later commands it is `None`.
    fn handle_line_result(
        &mut self,
        result: LineResult,
        typed_at: Option<u64>,
        player: &mut Player,
    ) {
        let step = player.session.steps();
        match result {
            LineResult::Done(output, code) => {
                self.screen.print_output(step, &output);
                self.unprinted_exit_status = Some((step, code));
            }
            LineResult::Clear => self.screen.clear(),
            LineResult::Incomplete => {}
            LineResult::Job(job) => self.run_job_builtin(job, player),
            LineResult::Started(mut process, effects) => {
                // Read the clients from the session, because the displayed frame may predate the last command.
                let any = || choose_client(&client_views(&player.session), player.endpoint());
                let required = effects
                    .programs_to_start
                    .first()
                    .and_then(required_client_for);
                let client = required.unwrap_or_else(any);
                let action = process.take_action();
                let acts =
                    action.is_some() || will_change_simulation(&effects, player.session.world());
                // The echoed line belongs to the branch on which the command runs.
                let echo = typed_at.and_then(|_| self.screen.take_last_at_step(step));
                if acts && !player.session.is_live() {
                    player.session.fork();
                    self.sync_branch(player);
                }
                // The command's action becomes the next simulation step. The echoed line must not be visible before
                // that step.
                let start_step = step + u64::from(acts);
                if let Some(echo) = echo {
                    self.screen.print(start_step, echo.style, &echo.text);
                }
                let line = self.shell.command_text().to_owned();
                let mut running = ConsoleCommand::new(process, line, client, start_step);
                if self.shell.last_is_background() {
                    self.assign_job_number(&mut running);
                }
                self.apply_process_effects(&mut running, effects, player);
                if let Some(Err(error)) = action.map(|action| player.session.act(action)) {
                    self.report_rejected_action(&mut running, &error, player);
                }
                self.set_foreground_or_background(running);
            }
        }
    }

    fn tab_complete(&mut self, player: &Player) {
        if self.search.is_some() {
            self.accept_search();
            return;
        }
        let member = player.session.world().member(player.endpoint());
        let server = member.and_then(|member| member.server());
        let keys = server.into_iter().flat_map(|server| server.store().iter());
        let keys: Vec<String> = keys.map(|kv| lossy_text(&kv.key)).collect();
        self.shell.env.sync_with(player.session.world());
        let found = self.shell.complete(&self.input, &keys);
        let common = found.common_prefix().to_owned();
        if common.len() > self.input.len() - found.start {
            self.input.replace_range(found.start.., &common);
        }
        match &found.candidates[..] {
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
        let line = line.and_then(|index| history.get(index));
        self.input = line.cloned().unwrap_or_default();
    }

    fn interrupt(&mut self, player: &mut Player) {
        let line = std::mem::take(&mut self.input);
        self.echo_input(&format!("{}{line}^C", self.prompt(player)), player);
        self.shell.abort_line();
        self.typeahead.clear();
        if self.foreground.is_none() && self.membership_change.is_some() {
            return self.cancel_membership_change(player);
        }
        let running = self.foreground.take().or_else(|| self.background.pop());
        if let Some(mut running) = running {
            let effects = running.process.interrupt();
            self.apply_process_effects(&mut running, effects, player);
            self.set_foreground_or_background(running);
            self.reap_finished(player);
        }
    }

    fn close_stdin(&mut self, player: &mut Player) {
        if let Some(mut running) = self.foreground.take() {
            let effects = running.process.close_input();
            self.apply_process_effects(&mut running, effects, player);
            self.foreground = Some(running);
            self.reap_finished(player);
        }
    }

    fn print_info(&mut self, text: &str, player: &Player) {
        let step = player.session.steps();
        self.screen.print_line(step, OutputStyle::Info, text);
    }

    fn echo_input(&mut self, text: &str, player: &Player) {
        let step = player.session.steps();
        self.screen.print(step, OutputStyle::Input, text);
    }
}

/// Returns whether a new command's initial effects (`reaction`) will change the simulation. They do if they start a
/// client program, start a member or change a member's data. Actions that the simulation would reject don't count.
fn will_change_simulation(effects: &ProcessEffects, world: &World) -> bool {
    let change = effects.data_changes.first().map(|change| Action::Data {
        change: Box::new(change.clone()),
    });
    let launch = effects.launch.clone();
    let launch = launch.map(|(machine, launch)| Action::Launch { machine, launch });
    let mut actions = change.into_iter().chain(launch);
    !effects.programs_to_start.is_empty() || actions.any(|action| world.check(&action).is_ok())
}
