//! Runs the [`ServiceStep`]s that stop and start etcd, between two commands.

use super::effects::ProcessEffects;
use super::interpreter::Capture;
use super::process::Process;
use super::refusal::find_refusal;
use super::{LineResult, Shell};
use crate::kubelet;
use crate::output::Output;
use crate::service::ServiceStep;
use quorum_cluster::Action;
use std::collections::VecDeque;

/// The time that etcd gets to shut down before it is killed, as in a Pod's default `terminationGracePeriodSeconds`.
const GRACE_PERIOD_US: u64 = 30_000_000;
/// The shortest and the longest interval between two checks of whether etcd has exited.
const POLL_INTERVAL_US: (u64, u64) = (2_000, 500_000);

/// The service steps that are still to run.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(super) struct ServiceQueue {
    steps: VecDeque<ServiceStep>,
    /// The exit status of the command that caused the steps, from the first step until after the last.
    saved_status: Option<u8>,
    /// Whether a command has run since the kubelet last checked its manifests.
    pub is_kubelet_due: bool,
}

impl ServiceQueue {
    pub(crate) fn extend(&mut self, steps: impl IntoIterator<Item = ServiceStep>) {
        self.steps.extend(steps);
    }

    /// Ends the wait for etcd's graceful shutdown, if there is one, so that etcd is killed instead.
    pub(crate) fn end_grace_period(&mut self) {
        if let Some(ServiceStep::AwaitExit(waited)) = self.steps.front_mut() {
            *waited = GRACE_PERIOD_US;
        }
    }
}

impl Shell {
    /// Discards the rest of the line and any unfinished restart of etcd. Call it when the run has switched to a branch
    /// on which the line was never typed.
    pub fn discard_line(&mut self) {
        self.abort_line();
        self.services = ServiceQueue::default();
    }

    /// Lets the kubelet react to the last command, and returns whether any service steps remain.
    pub(super) fn has_service_work(&mut self) -> bool {
        // A manifest that is the target of `>` is complete only when the command has ended.
        let is_writing = self
            .scopes
            .iter()
            .any(|scope| matches!(scope.capture, Capture::File(..)));
        let services = &mut self.services;
        if !is_writing && services.steps.is_empty() && std::mem::take(&mut services.is_kubelet_due)
        {
            services.steps.extend(kubelet::sync(&mut self.env));
        }
        !services.steps.is_empty() || services.saved_status.is_some()
    }

    /// Runs service steps until one needs the shell's caller, and returns its result with all of `out`. Returns `None`
    /// when no step is left. Hints go to `out`, because no redirection applies to them.
    pub(super) fn run_service_steps(&mut self, out: &mut Output) -> Option<LineResult> {
        while self.has_service_work() {
            self.status = *self.services.saved_status.get_or_insert(self.status);
            let Some(step) = self.services.steps.pop_front() else {
                self.services.saved_status = None;
                break;
            };
            if let Some((process, mut effects)) = self.run_service_step(step, out) {
                self.last_is_background = false;
                effects.output = std::mem::take(out);
                return Some(LineResult::Started(Box::new(process), effects));
            }
        }
        None
    }

    fn run_service_step(
        &mut self,
        step: ServiceStep,
        out: &mut Output,
    ) -> Option<(Process, ProcessEffects)> {
        let etcd = self.env.host_member()?;
        let (member, is_running) = (etcd.id(), etcd.server().is_some());
        let mut effects = ProcessEffects::default();
        let action = match step {
            ServiceStep::Act(action) => action,
            ServiceStep::Stop | ServiceStep::AwaitExit(_) if !is_running => return None,
            ServiceStep::Stop if !etcd.settings().paused => {
                self.services.steps.push_front(ServiceStep::AwaitExit(0));
                Action::Stop { member }
            }
            ServiceStep::AwaitExit(waited) if waited < GRACE_PERIOD_US => {
                let interval = waited.clamp(POLL_INTERVAL_US.0, POLL_INTERVAL_US.1);
                let next = ServiceStep::AwaitExit(waited + interval);
                self.services.steps.push_front(next);
                effects.sleep_us = Some(interval);
                return Some((Process::default(), effects));
            }
            ServiceStep::Stop | ServiceStep::AwaitExit(_) => Action::Crash { member },
            ServiceStep::Restart if is_running => return None,
            ServiceStep::Restart => Action::Restart { member },
            ServiceStep::Hint(text) => {
                out.hint(&text);
                return None;
            }
            ServiceStep::ReportPod(text) => {
                let text = kubelet::outage_reason(&self.env).unwrap_or(text);
                if let Some(message) = find_refusal(&text) {
                    self.record_refusal(message);
                }
                out.hint(&text);
                return None;
            }
            ServiceStep::ReportUnit => {
                let failure = etcd.failure().filter(|_| !is_running)?;
                out.eprintln("Job for etcd.service failed because the control process exited with error code.");
                out.hint(&format!("etcd exits with: {failure}. On a real machine, the error is in `journalctl -u etcd`."));
                self.services.saved_status = Some(1);
                return None;
            }
        };
        effects.exit_code = Some(self.status);
        Some((Process::with_action(action, self.status), effects))
    }
}
