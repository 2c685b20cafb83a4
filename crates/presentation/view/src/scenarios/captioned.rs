//! Prepares a scenario for the playground, from an author's script or from a built-in recording.

use super::{Outline, PaperOpening, ScriptProblem, load_recording, translate_comment};
use crate::playground::{CLIENT_IDS, supports_session};
use quorum_cluster::{Action, ClientId};
use quorum_kv::Request;
use quorum_script::{SCENARIOS, Scenario, closest_match};
use quorum_timeline::{Position, Session};
use quorum_words::tr;

/// A recorded scenario, with the playhead at the moment at which it opens.
#[non_exhaustive]
pub struct CaptionedRun {
    pub session: Session,
    pub outline: Outline,
    pub usage: ScriptUsage,
    /// Whether the playground can draw every step.
    pub fits_playground: bool,
    /// Whether the scenario opens in the *Logs* view.
    pub shows_logs: bool,
}

/// The facts about a scenario that the clients, the log and the rewind slider adapt to.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct ScriptUsage {
    /// The end of the setup.
    pub start: Position,
    /// The number of operations that the setup sends.
    pub setup_operations: u64,
    /// The playground's clients that send a request.
    pub clients: &'static [ClientId],
    /// The key of all writes, if there is only one.
    pub only_key: Option<String>,
}

impl CaptionedRun {
    /// Loads the built-in scenario with this name.
    ///
    /// # Errors
    /// Returns a problem that suggests a name if there is no such scenario.
    pub fn built_in(name: &str) -> Result<CaptionedRun, ScriptProblem> {
        let names = || SCENARIOS.iter().map(|it| it.name);
        let Some(scenario) = SCENARIOS.iter().find(|it| it.name == name) else {
            let suggestion = closest_match(name, names()).unwrap_or("figure-7");
            let fix = tr!("block.fix-name", name = suggestion);
            let cause = tr!("block.unknown", name = name);
            return Err(ScriptProblem::new("", 0, &cause, &fix));
        };
        let (session, statements) =
            load_recording(scenario).map_err(|error| ScriptProblem::new("", 0, &error, ""))?;
        let translate = |line, english| translate_comment(scenario, line, english);
        let mut outline = Outline::new(scenario.script, &statements, &translate);
        outline.title = tr(scenario.title).to_owned();
        outline.skip_to(opening_position(scenario));
        outline.describes_states = PaperOpening::of(scenario).is_some_and(|it| it.shows_logs);
        Ok(CaptionedRun::new(session, outline))
    }

    pub(super) fn new(mut session: Session, outline: Outline) -> CaptionedRun {
        let start = outline.start();
        session.seek_position(start);
        let operations = session.branch_operations();
        let uses = |client| operations.iter().any(|it| it.client == client);
        let first = usize::from(!uses(CLIENT_IDS[0]));
        let last = usize::from(uses(CLIENT_IDS[1]));
        let mut keys = operations.iter().filter_map(|it| match it.request()? {
            Request::Put(put) => Some(&put.key),
            _ => None,
        });
        let only_key = keys.next().filter(|first| keys.all(|it| it == *first));
        let usage = ScriptUsage {
            start,
            setup_operations: session.operations().len() as u64,
            clients: &CLIENT_IDS[first..last + 1],
            only_key: only_key.and_then(|it| String::from_utf8(it.to_vec()).ok()),
        };
        CaptionedRun {
            fits_playground: fits_playground(&session),
            shows_logs: outline.describes_states,
            session,
            outline,
            usage,
        }
    }
}

/// Returns the position at which a built-in scenario opens, on every screen.
pub fn opening_position(scenario: &Scenario) -> Position {
    match PaperOpening::of(scenario) {
        Some(opening) => opening.position,
        // Its script is only setup. A command in the console needs the certificates and keys.
        None if scenario.name == "kubeadm" => super::script_timeline(scenario).end,
        None => Position::START,
    }
}

/// Returns whether the playground can draw the run from the playhead to its end.
fn fits_playground(session: &Session) -> bool {
    let (recording, mut probe) = (session.recording(), session.clone());
    let mut actions = recording.actions_after_setup().iter();
    supports_session(session)
        && actions.all(|it| match &it.action {
            action if is_drawn(action) => true,
            // It may take effect and end between two other actions.
            Action::At { .. } => false,
            _ if it.step <= session.steps() => true,
            Action::Request { .. } => false,
            _ => {
                probe.seek_step(it.step);
                supports_session(&probe)
            }
        })
}

/// Returns whether the playground can draw `action` in any state.
fn is_drawn(action: &Action) -> bool {
    match action {
        Action::At { action, .. } | Action::During { action, .. } => is_drawn(action),
        Action::Request { client, .. } => CLIENT_IDS.contains(client),
        _ => matches!(
            action,
            Action::Crash { .. }
                | Action::Restart { .. }
                | Action::Partition { .. }
                | Action::Heal
                | Action::TimeOutNow { .. }
        ),
    }
}
