//! A scenario as one picture per step, for paper and for the *Storyboard*.

use super::{BlockReview, CaptionedRun, Reviewer, ScriptProblem, ScriptUsage};
use quorum_script::{BlockView, SCENARIOS};
use quorum_timeline::{Position, Session};
use quorum_words::tr;

/// The content of a scenario's panels. The app draws them.
pub struct Handout {
    pub title: String,
    pub panels: Vec<HandoutPanel>,
    /// The conclusion, unless it has a view of its own and is therefore the last panel.
    pub conclusion: String,
    pub usage: ScriptUsage,
    session: Session,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct HandoutPanel {
    /// The step's number, if the scenario has several steps.
    pub number: Option<usize>,
    pub caption: String,
    /// A few sentences on what has happened in the step, with code in backticks. It may be empty.
    pub outcome: String,
    pub view: BlockView,
    /// The moment that the picture shows.
    pub position: Position,
    /// The start and end of the latest step that takes time, to which a sequence diagram is fitted.
    pub range: Option<(Position, Position)>,
}

impl Handout {
    /// Returns the run at the moment that `panel` shows.
    pub fn session_of(&self, panel: &HandoutPanel) -> Session {
        let mut session = self.session.clone();
        session.seek_position(panel.position);
        session
    }

    fn new(run: CaptionedRun, review: &BlockReview) -> Handout {
        let (captioned_timeline, step_count) =
            (&run.captioned_timeline, run.captioned_timeline.step_count());
        let default_view = if run.shows_logs {
            BlockView::Logs
        } else {
            BlockView::Ring
        };
        let (mut panels, mut conclusion) = (Vec::<HandoutPanel>::new(), String::new());
        for (index, step) in captioned_timeline.timeline.steps.iter().enumerate() {
            let (caption, end) = (
                captioned_timeline.captions[index].clone(),
                captioned_timeline.end_of(index),
            );
            let view = captioned_timeline.view_of(index).unwrap_or(default_view);
            let (is_step, before) = (index < step_count, panels.last());
            if !is_step && before.is_some_and(|it| it.view == view) {
                conclusion = caption;
                continue;
            }
            // A figure's caption describes the state before its step, and so has no outcome.
            let position = if captioned_timeline.describes_states {
                step.start
            } else {
                end
            };
            let mut reviews = review.steps.iter().filter(|it| it.number > 0);
            let outcome = reviews
                .find(|it| it.line == step.line || review.steps.len() == 1)
                .filter(|it| {
                    is_step && step.start < position && it.outcome != tr!("review.nothing")
                });
            let range = (step.start.time < end.time).then_some((step.start, end));
            panels.push(HandoutPanel {
                number: (is_step && step_count > 1).then_some(index + 1),
                caption,
                outcome: outcome.map(|it| it.outcome.clone()).unwrap_or_default(),
                view,
                position,
                range: range.or(before.and_then(|it| it.range)),
            });
        }
        Handout {
            title: run.captioned_timeline.title,
            panels,
            conclusion,
            usage: run.usage,
            session: run.session,
        }
    }
}

/// A scenario that is being played for its [`Handout`], a slice at a time.
pub struct HandoutLoader {
    reviewer: Result<Reviewer, BlockReview>,
    /// The recording of a built-in scenario, which has translated captions.
    built_in: Option<CaptionedRun>,
}

impl HandoutLoader {
    pub fn of_script(text: &str) -> HandoutLoader {
        HandoutLoader {
            reviewer: Reviewer::new(text),
            built_in: None,
        }
    }

    /// Starts to play the built-in scenario with this name.
    ///
    /// # Errors
    /// Returns a problem if there is no such scenario.
    pub fn of_built_in(name: &str) -> Result<HandoutLoader, ScriptProblem> {
        let scenario = SCENARIOS.iter().find(|it| it.name == name);
        Ok(HandoutLoader {
            built_in: Some(CaptionedRun::built_in(name)?),
            ..HandoutLoader::of_script(scenario.map_or("", |it| it.script))
        })
    }

    /// Plays until the scenario has ended or failed, or until `should_yield` returns `true`. Returns `None` in that case.
    pub fn advance(
        &mut self,
        should_yield: &mut dyn FnMut() -> bool,
    ) -> Option<Result<Handout, ScriptProblem>> {
        let mut review = match &mut self.reviewer {
            Ok(reviewer) => reviewer.advance(should_yield)?,
            Err(review) => review.clone(),
        };
        Some(match (self.built_in.take(), &self.reviewer) {
            (Some(mut run), _) => {
                // The outcomes must be those of the run in the pictures.
                run.session.go_live();
                if review.trace_hash != Some(run.session.trace_hash()) {
                    review.steps.clear();
                }
                Ok(Handout::new(run, &review))
            }
            (None, Ok(reviewer)) if review.errors.is_empty() => {
                Ok(Handout::new(reviewer.captioned_run(), &review))
            }
            _ => Err(review.errors.swap_remove(0)),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_raft::NodeId;

    fn play(mut loader: HandoutLoader) -> Result<Handout, ScriptProblem> {
        std::iter::repeat_with(|| loader.advance(&mut || true))
            .find_map(|it| it)
            .unwrap()
    }

    fn handout(text: &str) -> Handout {
        play(HandoutLoader::of_script(text)).unwrap()
    }

    fn summary(handout: &Handout) -> Vec<(Option<usize>, &str, BlockView)> {
        let panels = handout.panels.iter();
        panels
            .map(|it| (it.number, &*it.caption, it.view))
            .collect()
    }

    #[test]
    fn each_step_has_its_end_its_view_and_its_outcome() {
        let handout = handout(
            "# Title\nstart 3 members named A B C\nelect A\n# C fails.\ncrash C\nput x 1\n\
             # It returns.\nview logs\nrestart C\nwait 300ms\n# The end.",
        );
        assert_eq!(
            (&*handout.title, &*handout.conclusion),
            ("Title", "The end.")
        );
        assert_eq!(
            summary(&handout),
            [
                (Some(1), "C fails.", BlockView::Ring),
                (Some(2), "It returns.", BlockView::Logs)
            ]
        );
        let [first, second] = &handout.panels[..] else {
            unreachable!()
        };
        assert_eq!(
            first.outcome,
            "C crashed. x = 1 is committed at index 2, and stored on 2 of 3 members."
        );
        assert_eq!(
            second.outcome,
            "C restarted. C rejected an append. C caught up."
        );
        let frame = |panel| crate::frame(&handout.session_of(panel));
        let commit = |panel, id| {
            let members = frame(panel).members;
            members
                .iter()
                .find(|it| it.id == NodeId(id))
                .unwrap()
                .commit
                .0
        };
        assert_eq!((commit(first, 1), commit(second, 3)), (2, 2));
        assert!(commit(first, 3) < 2);
    }

    #[test]
    fn conclusion_with_its_own_view_is_a_panel() {
        let handout = handout("start 3 members\n# Write.\nput x 1\n# The messages.\nview sequence");
        assert_eq!(
            summary(&handout),
            [
                (None, "Write.", BlockView::Ring),
                (None, "The messages.", BlockView::Sequence)
            ]
        );
        let [step, last] = &handout.panels[..] else {
            unreachable!()
        };
        assert!(last.range.is_some() && last.range == step.range);
        assert_eq!((&*last.outcome, &*handout.conclusion), ("", ""));
    }

    #[test]
    fn script_without_captions_is_one_panel_with_an_outcome() {
        let handout = handout("start 3 members\nview logs\nput x 1");
        assert_eq!(summary(&handout), [(None, "", BlockView::Logs)]);
        assert!(handout.panels[0].outcome.contains("x = 1 is committed"));
    }

    #[test]
    fn step_that_only_shows_a_figure_has_no_outcome() {
        let handout = handout("start 3 members\n# The table.\nview quorum");
        assert_eq!(summary(&handout), [(None, "The table.", BlockView::Quorum)]);
        assert_eq!(handout.panels[0].outcome, "");
    }

    #[test]
    fn step_without_events_has_no_outcome() {
        let handout = handout("start 3 members\n# The timers run.\nwait 5ms");
        assert_eq!(handout.panels[0].outcome, "");
    }

    #[test]
    fn script_that_cannot_play_gives_its_problem() {
        for text in ["start 3 members\ncrush 1", "start 3 members\nexpect leader"] {
            let problem = play(HandoutLoader::of_script(text)).err().unwrap();
            assert!(problem.text().starts_with("Line 2"), "{}", problem.text());
        }
    }

    #[test]
    fn built_in_figure_shows_the_states_that_its_captions_describe() {
        let built_in = |name| play(HandoutLoader::of_built_in(name).unwrap()).unwrap();
        let (figure, run) = (
            built_in("figure-8"),
            CaptionedRun::built_in("figure-8").unwrap(),
        );
        for (panel, step) in figure
            .panels
            .iter()
            .zip(&run.captioned_timeline.timeline.steps)
        {
            assert_eq!(
                (panel.position, panel.view, &*panel.outcome),
                (step.start, BlockView::Logs, "")
            );
        }
        let panels = built_in("first-election").panels;
        assert!(panels.iter().any(|it| it.outcome.contains("term 1")));
    }
}
