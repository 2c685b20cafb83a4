//! Deprecated aliases of released names. The project itself uses none of them.

quorum_base::deprecated_aliases! {
    "JobCommand" => pub use crate::JobCommand as Job;
    "SIGKILL_EXIT_CODE" => pub const KILLED_AT_ONCE: u8 = crate::SIGKILL_EXIT_CODE;
    "is_ready_or_ended" => pub fn is_set_up(event: &quorum_cluster::ProgramEvent) -> bool { crate::is_ready_or_ended(event) }
    "was_interrupted" => pub fn was_killed(code: u8) -> bool { crate::was_interrupted(code) }
}

impl crate::Env {
    quorum_base::deprecated_aliases! {
        "Env::export_default" => pub fn suggest(&mut self, name: &str, value: &str) { self.export_default(name, value) }
        "Env::save_snapshot" => pub fn save(&mut self, path: &str, file: crate::SavedFile) { self.save_snapshot(path, file) }
        "Env::set_endpoint" => pub fn talk_to(&mut self, endpoint: Option<String>) { self.set_endpoint(endpoint) }
        "Env::sync_with" => pub fn look_at(&mut self, world: &quorum_cluster::World) { self.sync_with(world) }
    }
}

impl crate::Output {
    quorum_base::deprecated_aliases! {
        "Output::stream_text" => pub fn all(&self, stream: crate::Stream) -> String { self.stream_text(stream) }
    }
}

impl crate::Process {
    quorum_base::deprecated_aliases! {
        "Process::awaits_input" => pub fn reads(&self) -> bool { self.awaits_input() }
    }
}

impl crate::Reaction {
    quorum_base::deprecated_aliases! {
        "Reaction::apply" => pub fn carry_out(&mut self, programs: &mut Vec<quorum_cluster::ProcessId>, next: quorum_cluster::ProcessId, run: impl Fn(quorum_cluster::Program) -> quorum_cluster::Action, act: impl FnMut(quorum_cluster::Action) -> Result<(), quorum_cluster::ActionError>) -> Vec<quorum_cluster::ActionError> { self.apply(programs, next, run, act) }
    }
}

impl crate::Shell {
    quorum_base::deprecated_aliases! {
        "Shell::advance" => pub fn go_on(&mut self) -> Option<crate::LineResult> { self.advance() }
        "Shell::command_text" => pub fn typed(&self) -> &str { self.command_text() }
        "Shell::expand_history" => pub fn with_history(&self, line: &str) -> Result<String, String> { self.expand_history(line) }
        "Shell::is_background" => pub fn is_behind(&self) -> bool { self.is_background() }
        "Shell::record_reaction" => pub fn ended(&mut self, reaction: &crate::Reaction) { self.record_reaction(reaction) }
        "Shell::save_files" => pub fn keep(&mut self, reaction: &crate::Reaction) { self.save_files(reaction) }
        "Shell::set_status" => pub fn exited(&mut self, code: u8) { self.set_status(code) }
    }
}
