//! Prepares a scenario for the playground, from an author's script or from a built-in recording.

use super::{CaptionedTimeline, PaperOpening, ScriptProblem, load_recording, translated};
use crate::facts::heartbeat_steps::HeartbeatSteps;
use crate::guided::playground::{CLIENT_IDS, CLUSTER_SIZES};
use quorum_cluster::ClientId;
use quorum_kv::Request;
use quorum_script::{BlockView, Outline, SCENARIOS, Scenario, closest_match};
use quorum_timeline::{Position, Session};
use quorum_words::tr;

/// A recorded scenario, with the playhead at the moment at which it opens.
pub struct CaptionedRun {
    pub session: Session,
    pub captioned_timeline: CaptionedTimeline,
    pub usage: ScriptUsage,
    /// Whether the playground has room for the run: it has at most nine members, and no Kubernetes demo.
    pub fits_playground: bool,
    /// Whether the scenario opens in the *Logs* view.
    pub shows_logs: bool,
}

/// The facts about a scenario that the clients, the log and the rewind slider adapt to.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ScriptUsage {
    /// The end of the setup.
    pub start: Position,
    /// The number of operations that the setup sends.
    pub setup_operations: u64,
    /// The playground's clients that send a request.
    pub clients: &'static [ClientId],
    /// The other clients that send a request after the setup, which have no form.
    pub other_clients: Vec<ClientId>,
    /// The largest number of members after the setup.
    pub max_members: usize,
    /// The key of all writes, if there is only one.
    pub only_key: Option<String>,
    pub heartbeat_steps: HeartbeatSteps,
    /// The views of the steps, or none if the script has no `view` line.
    pub views: Vec<BlockView>,
    pub hides_controls: bool,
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
        let outline = Outline::of_valid_script(scenario.script);
        let mut outline =
            CaptionedTimeline::new(&outline, &statements, &|it| translated(scenario, it));
        outline.title = tr(scenario.title).to_owned();
        outline.skip_to(opening_position(scenario));
        outline.describes_states = PaperOpening::of(scenario).is_some_and(|it| it.shows_logs);
        Ok(CaptionedRun::new(session, outline))
    }

    pub(super) fn new(mut session: Session, captioned_timeline: CaptionedTimeline) -> CaptionedRun {
        let start = captioned_timeline.start();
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
        let later = || operations.iter().skip(session.operations().len());
        let others = (CLIENT_IDS.len() as u8..ClientId::COUNT).map(ClientId);
        let mut end = session.clone();
        end.go_live();
        let steps = captioned_timeline.timeline.steps.iter().enumerate();
        let steps = steps.map(|(index, step)| step.start..=captioned_timeline.end_of(index));
        let mut views: Vec<BlockView> = captioned_timeline.views().collect();
        if captioned_timeline.view_of(0).is_none()
            && views.first().is_some_and(|it| *it != BlockView::Ring)
        {
            views.insert(0, BlockView::Ring);
        }
        let usage = ScriptUsage {
            views,
            hides_controls: captioned_timeline.hides_controls(),
            heartbeat_steps: HeartbeatSteps::new(&session, steps),
            other_clients: others
                .filter(|id| later().any(|it| it.client == *id))
                .collect(),
            max_members: max_members(&session, &end),
            start,
            setup_operations: session.operations().len() as u64,
            clients: &CLIENT_IDS[first..last + 1],
            only_key: only_key.and_then(|it| String::from_utf8(it.to_vec()).ok()),
        };
        CaptionedRun {
            fits_playground: usage.max_members <= *CLUSTER_SIZES.end()
                && !end.world().has_kubernetes(),
            shows_logs: captioned_timeline.describes_states,
            session,
            captioned_timeline,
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

/// Returns the largest number of members on the stage from the playhead to `end`, a session at the end of the same run.
fn max_members(session: &Session, end: &Session) -> usize {
    let mut max_count = session.world().visible_members().count();
    // A removed member still counts here, so the run is replayed only if a member joins.
    if end.world().members().count() > session.world().members().count() {
        end.visit_range(session.position(), end.position(), &mut |world| {
            max_count = max_count.max(world.visible_members().count());
        });
    }
    max_count
}
