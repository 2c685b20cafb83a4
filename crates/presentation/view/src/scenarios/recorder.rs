//! Runs a script once, a little at a time, into a session and the position of each statement.

use super::{ScriptTimeline, Step};
use crate::playground::has_settled;
use quorum_cluster::{OperationId, World};
use quorum_script::{Failure, Progress, Runner, Script, Verdict};
use quorum_sim::SimTime;
use quorum_timeline::Session;

/// The state of a script that is being recorded.
pub(super) struct Recorder {
    runner: Runner,
    pub session: Session,
    steps: Vec<Step>,
}

impl Recorder {
    pub fn new(script: Script) -> Result<Recorder, String> {
        Ok(Recorder {
            session: script.session(None).map_err(|error| error.to_string())?,
            runner: Runner::new(script),
            steps: Vec::new(),
        })
    }

    /// Runs one statement or simulation event. Returns whether the script has passed.
    pub fn step(&mut self) -> Result<bool, Box<Failure>> {
        match self.runner.next(&mut self.session, SimTime(u64::MAX)) {
            // Options such as `with paper` are statements on the line of `start`.
            Progress::Began { line } if line == self.runner.script().start.line => {}
            Progress::Began { line } if self.steps.last().is_none_or(|it| it.line != line) => {
                let from = self.session.position();
                self.steps.push(Step { line, from });
            }
            Progress::Finished(Verdict::Passed) => return Ok(true),
            Progress::Finished(Verdict::Failed(failure)) => return Err(failure),
            _ => {}
        }
        Ok(false)
    }

    /// Returns the line of the latest statement.
    pub fn line(&self) -> usize {
        let start = self.runner.script().start.line;
        self.steps.last().map_or(start, |it| it.line)
    }

    /// Returns the statements so far, up to the playhead.
    pub fn timeline(&self) -> ScriptTimeline {
        ScriptTimeline {
            steps: self.steps.clone(),
            end: self.session.position(),
        }
    }
}

/// The longest waits of an [`Epilogue`], in simulated microseconds. Clients give up sooner than the first.
const RESPONSE_WAIT_US: u64 = 20_000_000;
const APPLY_WAIT_US: u64 = 1_000_000;
const ELECTION_WAIT_US: u64 = 5_000_000;

/// The part of a scenario's run after its last statement. A request with `via` doesn't wait for its response.
pub(super) enum Epilogue {
    Responses(Vec<OperationId>, SimTime),
    Applied(SimTime),
    /// The first election, for a script that only starts a cluster.
    Election(SimTime),
    Done,
}

impl Epilogue {
    pub fn after(recorder: &mut Recorder) -> Epilogue {
        let (world, now) = (recorder.session.world(), recorder.session.now());
        let pending: Vec<OperationId> = pending_requests(world).collect();
        if recorder.steps.is_empty() {
            let (line, from) = (recorder.line(), recorder.session.position());
            recorder.steps.push(Step { line, from });
            Epilogue::Election(now.after(ELECTION_WAIT_US))
        } else if pending.is_empty() {
            Epilogue::Done
        } else {
            Epilogue::Responses(pending, now.after(RESPONSE_WAIT_US))
        }
    }

    /// Runs one simulation event. Returns whether the epilogue has ended.
    pub fn step(&mut self, session: &mut Session) -> bool {
        let world = session.world();
        let (is_met, deadline) = match self {
            Epilogue::Responses(ids, until) => {
                (!pending_requests(world).any(|it| ids.contains(&it)), *until)
            }
            Epilogue::Applied(until) => (world.is_converged(), *until),
            Epilogue::Election(until) => (has_settled(world), *until),
            Epilogue::Done => return true,
        };
        if is_met || session.now() >= deadline || !session.step() {
            *self = match self {
                Epilogue::Responses(..) => Epilogue::Applied(session.now().after(APPLY_WAIT_US)),
                _ => Epilogue::Done,
            };
        }
        false
    }
}

fn pending_requests(world: &World) -> impl Iterator<Item = OperationId> {
    let requests = world.pending_operations();
    requests.filter_map(|it| (!it.client.is_kubernetes_client()).then_some(it.id))
}
