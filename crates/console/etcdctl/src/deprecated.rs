//! Items that exist only because they were released. The project itself uses none of them.
#![allow(deprecated, reason = "the deprecated items use each other")]

use crate::command_line::{CommandLineInfo, inspect_command_line_for};
use crate::etcd_flags::{ExitError, apply_etcd_flags_for};
use quorum_cluster::{EtcdVersion, Launch};

quorum_base::deprecated_aliases! {
    "CommandLineInfo" => pub type Inspection = crate::CommandLineInfo;
    "ExitError" => pub type Exit = crate::ExitError;
    "JobCommand" => pub use crate::JobCommand as Job;
    "ProcessEffects" => pub type Reaction = crate::ProcessEffects;
    "SIGKILL_EXIT_CODE" => pub const KILLED_AT_ONCE: u8 = crate::SIGKILL_EXIT_CODE;
    "SnapshotFile" => pub type SavedFile = crate::SnapshotFile;
    "apply_etcd_flags" => pub fn read_flags(launch: quorum_cluster::Launch, words: &[String]) -> Result<quorum_cluster::Launch, crate::ExitError> { crate::apply_etcd_flags(launch, words) }
    "is_ready_or_ended" => pub fn is_set_up(event: &quorum_cluster::ProgramEvent) -> bool { crate::is_ready_or_ended(event) }
    "parse_kubectl_command" => pub fn read_kubectl(args: &[String]) -> Result<quorum_cluster::kubernetes::Kubectl, String> { crate::parse_kubectl_command(args) }
    "render_unwrapped_table" => pub fn draw_table(heading: &[String], rows: &[Vec<String>], widths: Vec<usize>) -> String { crate::render_unwrapped_table(heading, rows, widths) }
    "inspect_command_line" => pub fn inspect(line: &str, api: &str) -> crate::CommandLineInfo { crate::inspect_command_line(line, api) }
    "was_interrupted" => pub fn was_killed(code: u8) -> bool { crate::was_interrupted(code) }
}

impl crate::Env {
    quorum_base::deprecated_aliases! {
        "Env::export_overridable" => pub fn suggest(&mut self, name: &str, value: &str) { self.export_overridable(name, value) }
        "Env::save_snapshot" => pub fn save(&mut self, path: &str, file: crate::SnapshotFile) { self.save_snapshot(path, file) }
        "Env::set_endpoint" => pub fn talk_to(&mut self, endpoint: Option<String>) { self.set_endpoint(endpoint) }
        "Env::sync_with" => pub fn look_at(&mut self, world: &quorum_cluster::World) { self.sync_with(world) }
    }
}

impl crate::Output {
    quorum_base::deprecated_aliases! {
        "Output::eprintln" => pub fn error(&mut self, text: &str) { self.eprintln(text) }
        "Output::println" => pub fn line(&mut self, text: &str) { self.println(text) }
        "Output::stream_text" => pub fn all(&self, stream: crate::Stream) -> String { self.stream_text(stream) }
    }
}

impl crate::Process {
    quorum_base::deprecated_aliases! {
        "Process::already_exited" => pub fn ended(code: u8) -> crate::Process { Self::already_exited(code) }
        "Process::awaits_input" => pub fn reads(&self) -> bool { self.awaits_input() }
        "Process::handle_event" => pub fn event(&mut self, program: usize, event: &quorum_cluster::ProgramEvent) -> crate::ProcessEffects { self.handle_event(program, event) }
        "Process::write_stdin" => pub fn input(&mut self, text: &str) -> crate::ProcessEffects { self.write_stdin(text) }
    }
}

impl crate::ProcessEffects {
    quorum_base::deprecated_aliases! {
        "Reaction::apply_to_cluster" => pub fn carry_out(&mut self, programs: &mut Vec<quorum_cluster::ProcessId>, next: quorum_cluster::ProcessId, run: impl Fn(quorum_cluster::Program) -> quorum_cluster::Action, act: impl FnMut(quorum_cluster::Action) -> Result<(), quorum_cluster::ActionError>) -> Vec<quorum_cluster::ActionError> { self.apply_to_cluster(programs, next, run, act) }
    }
}

impl crate::Shell {
    quorum_base::deprecated_aliases! {
        "Shell::abort_line" => pub fn abandon(&mut self) { self.abort_line() }
        "Shell::advance" => pub fn go_on(&mut self) -> Option<crate::LineResult> { self.advance() }
        "Shell::command_text" => pub fn typed(&self) -> &str { self.command_text() }
        "Shell::expand_history" => pub fn with_history(&self, line: &str) -> Result<String, String> { self.expand_history(line) }
        "Shell::into_new_terminal" => pub fn reopened(self) -> crate::Shell { self.into_new_terminal() }
        "Shell::last_is_background" => pub fn is_behind(&self) -> bool { self.last_is_background() }
        "Shell::record_effects" => pub fn ended(&mut self, reaction: &crate::ProcessEffects) { self.record_effects(reaction) }
        "Shell::save_snapshot_files" => pub fn keep(&mut self, reaction: &crate::ProcessEffects) { self.save_snapshot_files(reaction) }
        "Shell::set_status" => pub fn exited(&mut self, code: u8) { self.set_status(code) }
    }
}

impl crate::Completion {
    quorum_base::deprecated_aliases! {
        "Completion::common_prefix" => pub fn common(&self) -> &str { self.common_prefix() }
    }
}

/// Analyzes a command line for etcd 3.5 without running it. `api` is the API version to assume unless the line sets
/// `ETCDCTL_API`.
#[deprecated = "use `inspect_command_line_for`"]
pub fn inspect_command_line(line: &str, api: &str) -> CommandLineInfo {
    inspect_command_line_for(EtcdVersion::default(), line, api)
}

/// Applies flags of etcd 3.5, such as `--name=infra1 --force-new-cluster`, to a member's launch settings.
///
/// # Errors
/// Returns etcd's exit code and error message if a flag or value is invalid.
#[deprecated = "use `apply_etcd_flags_for`"]
pub fn apply_etcd_flags(launch: Launch, words: &[String]) -> Result<Launch, ExitError> {
    apply_etcd_flags_for(EtcdVersion::default(), launch, words)
}

/// The former name of `LineResult`. It isn't marked deprecated because Rust can't deprecate a re-export, and variants
/// can't be imported through a type alias.
pub use crate::shell::LineResult as Entered;
