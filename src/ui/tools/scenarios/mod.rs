//! Ready-made scenarios: the list, or the one that is being watched, with its script.

mod page;
#[cfg(test)]
mod tests;

use crate::script::Scenario;
use crate::timeline::{BranchId, Position};
use crate::ui::run::{Effect, Run, Tool};
use crate::view::scenarios::{
    ScriptProgress, ScriptTimeline, open, script_progress, script_timeline,
};
use crate::words::tr;
use yew::Html;

/// What a person can ask of the scenarios.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Message {
    Watch(&'static Scenario),
    /// Show the list of scenarios.
    List,
    /// Go to where this statement begins.
    Go(Position),
    /// Play to where the next statement begins, or the script ends. If the run already plays to there, jump there.
    Next,
    /// Go to where the previous statement begins.
    Previous,
    /// Leave one's own branch, and return to that of the scenario.
    Return,
    /// Show the script, or its sentences.
    ToggleScript,
}

/// A scenario that is being watched.
struct Watching {
    scenario: &'static Scenario,
    shows_script: bool,
    /// The branch on which it was played. It may be deleted.
    branch: BranchId,
    /// How far the playhead is.
    reached: ScriptProgress,
}

impl Watching {
    fn new(scenario: &'static Scenario, branch: BranchId) -> Watching {
        Watching {
            scenario,
            shows_script: false,
            branch,
            reached: ScriptProgress::default(),
        }
    }

    /// How it went: statement by statement if the script is shown, otherwise in sentences.
    fn played(&self) -> ScriptTimeline {
        let statements = script_timeline(self.scenario);
        match self.shows_script {
            true => statements,
            false => statements.grouped_by_comment(self.scenario),
        }
    }
}

/// A scenario that is being watched, as the browser stores it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Watched {
    pub scenario: &'static Scenario,
    /// The branch on which it was played, counted from 1; 0 if that was deleted.
    pub branch: usize,
    /// Whether the list of scenarios is open instead.
    pub listing: bool,
}

#[derive(Default)]
pub struct State {
    /// The scenario of the present run.
    watching: Option<Watching>,
    /// The scenario that will be watched once its run has replaced the present one.
    next: Option<Watching>,
    /// Whether the list is open although a scenario is being watched.
    listing: bool,
}

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, run: &mut Run) {
        match message {
            Message::Watch(scenario) => self.watch(scenario, run),
            Message::List => {
                self.listing = true;
                run.ask(Effect::Focus(".scenario[aria-current], .scenario"));
            }
            Message::Go(place) => {
                self.return_to_script(run);
                go(run, place);
            }
            Message::Next => self.step(run, ScriptTimeline::next_boundary, |run, place| {
                run.play_to(place);
                run.status = None;
            }),
            Message::Previous => self.step(run, ScriptTimeline::previous_boundary, go),
            Message::ToggleScript => {
                if let Some(watching) = &mut self.watching {
                    watching.shows_script = !watching.shows_script;
                }
            }
            Message::Return => {
                self.return_to_script(run);
                run.playback.playing = false;
                run.status = None;
            }
        }
    }

    fn refresh(&mut self, run: &Run) {
        if let Some(watching) = &mut self.watching {
            watching.reached = script_progress(&watching.played(), &run.session, watching.branch);
        }
    }

    /// The next run has a scenario only if it was opened for one.
    fn reset(&mut self) {
        (self.watching, self.listing) = (self.next.take(), false);
    }

    fn view(&self, _: &Run) -> Html {
        page::view(self)
    }
}

impl State {
    /// Whether the page of a scenario is open.
    pub fn is_watching(&self) -> bool {
        self.watching.is_some() && !self.listing
    }

    fn watch(&mut self, scenario: &'static Scenario, run: &mut Run) {
        let session = match open(scenario) {
            Ok((session, _)) => session,
            Err(error) => return run.ask(Effect::Trouble(error)),
        };
        self.next = Some(Watching::new(scenario, session.current_branch()));
        let title = tr(scenario.title);
        run.status = Some(tr!("scenario.opened", title = title));
        run.ask(Effect::Adopt(Box::new(session), true));
        run.ask(Effect::Focus("#scenario-next"));
    }

    fn step(
        &self,
        run: &mut Run,
        find: fn(&ScriptTimeline, Position) -> Option<Position>,
        go: fn(&mut Run, Position),
    ) {
        self.return_to_script(run);
        let here = run.session.position();
        let watching = self.watching.as_ref();
        if let Some(place) = watching.and_then(|watching| find(&watching.played(), here)) {
            go(run, place);
        }
    }

    /// Returns to the branch of the script.
    fn return_to_script(&self, run: &mut Run) {
        let branch = self.watching.as_ref().map(|watching| watching.branch);
        if let Some(branch) = branch.filter(|branch| *branch != run.session.current_branch()) {
            // If the branch was deleted, the playhead stays where it is.
            let _ = run.session.switch_branch(branch);
        }
    }

    /// The scenario that is being watched, for the browser to store.
    pub fn watched(&self, run: &Run) -> Option<Watched> {
        let watching = self.watching.as_ref()?;
        let mut branches = run.session.branches();
        let branch = branches.position(|branch| branch.id == watching.branch);
        Some(Watched {
            scenario: watching.scenario,
            branch: branch.map_or(0, |at| at + 1),
            listing: self.listing,
        })
    }

    /// Continues a stored scenario in the restored run.
    pub fn watch_again(&mut self, watched: Watched, run: &Run) {
        let branch = watched.branch.checked_sub(1);
        let branch = branch.and_then(|at| run.session.branches().nth(at));
        // No branch has this id, so a deleted branch is never the current one.
        let branch = branch.map_or(BranchId(u32::MAX), |branch| branch.id);
        self.watching = Some(Watching::new(watched.scenario, branch));
        self.listing = watched.listing;
    }
}

/// Jumps to a position in the script, and pauses.
fn go(run: &mut Run, place: Position) {
    run.go(place);
    run.status = None;
}
