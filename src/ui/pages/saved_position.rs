//! Where somebody was in a run. The browser stores it beside the run, so that the page continues there after a reload.

use super::{Page, chunks};
use crate::sim::SimTime;
use crate::timeline::{OpenError, Position, Saved};
use crate::ui::run::Chunk;
use crate::ui::tools::scenarios::Watched;

/// The word for automatic speed, in place of the step of a fixed one.
const AUTOMATIC: &str = "auto";

/// The position in a run, and how the run was shown.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SavedPosition {
    /// The checksum of the code that this belongs to: the last characters of the code. The two texts are written at
    /// different times, so they may not belong together.
    pub code: String,
    /// The index of the current branch.
    pub branch: usize,
    pub playhead: Position,
    /// Where the branch ends.
    pub end: Position,
    pub playing: bool,
    /// The step of the speed, from 0; `None` for automatic speed.
    pub speed: Option<usize>,
    /// The scenario that is being watched, and whether the sidebar is open.
    pub scenario: Option<(Watched, bool)>,
}

/// The letters of a code that hold its checksum.
pub fn checksum(code: &str) -> &str {
    code.get(code.len().saturating_sub(6)..).unwrap_or(code)
}

impl SavedPosition {
    /// The present position of the page's run. `code`: the code of the run, or its checksum.
    pub fn of(page: &Page, code: &str) -> SavedPosition {
        let session = &page.run.session;
        let (current, playback) = (session.current_branch(), page.playback_of_run());
        let mut branches = session.branches();
        SavedPosition {
            code: checksum(code).to_owned(),
            branch: branches
                .position(|branch| branch.id == current)
                .unwrap_or_default(),
            playhead: session.position(),
            end: session.end(),
            playing: playback.playing,
            speed: (!playback.is_automatic()).then(|| playback.speed.step()),
            scenario: (page.tools.scenarios.watched(&page.run))
                .map(|watched| (watched, page.layout.sidebar_open)),
        }
    }

    pub fn to_text(&self) -> String {
        let (playhead, end) = (self.playhead, self.end);
        let places = [playhead.step, playhead.time.0, end.step, end.time.0];
        let places = places.map(|number| number.to_string()).join(" ");
        let (code, branch) = (&self.code, self.branch);
        let speed = self
            .speed
            .map_or(AUTOMATIC.to_owned(), |step| step.to_string());
        let mut text = format!(
            "{code} {branch} {places} {} {speed}",
            u8::from(self.playing)
        );
        if let Some((watched, open)) = &self.scenario {
            let (name, branch) = (watched.scenario.name, watched.branch);
            let (open, listing) = (u8::from(*open), u8::from(watched.listing));
            text += &format!(" {name} {branch} {open} {listing}");
        }
        text
    }

    /// Reads what [`SavedPosition::to_text`] has written. `None` if the text is damaged.
    pub fn from_text(text: &str) -> Option<SavedPosition> {
        let words: Vec<&str> = text.split(' ').collect();
        let number = |at: usize| words.get(at)?.parse::<u64>().ok();
        let index = |at: usize| usize::try_from(number(at)?).ok();
        let place = |at: usize| {
            let (step, time) = (number(at)?, SimTime(number(at + 1)?));
            Some(Position { step, time })
        };
        let mut position = SavedPosition {
            code: words[0].to_owned(),
            branch: index(1)?,
            playhead: place(2)?,
            end: place(4)?,
            playing: number(6)? == 1,
            speed: match *words.get(7)? {
                AUTOMATIC => None,
                _ => Some(index(7)?),
            },
            scenario: None,
        };
        // A lesson has no scenario to continue, and may lack the workbench.
        if let Some(name) = words.get(8).filter(|_| Chunk::Workbench.is_loaded()) {
            let watched = Watched {
                scenario: chunks::workbench::scenario(name)?,
                branch: index(9)?,
                listing: number(11)? == 1,
            };
            position.scenario = Some((watched, number(10)? == 1));
        }
        Some(position)
    }

    /// Whether this position belongs to this code.
    pub fn is_of(&self, code: &str) -> bool {
        self.code == checksum(code)
    }

    /// Moves a run that was read from its code to this position, if the two belong together.
    pub fn apply(&self, code: &str, saved: &mut Saved) {
        if !self.is_of(code) {
            return;
        }
        if let Some(branch) = saved.branches.get_mut(self.branch) {
            branch.end = branch.end.max(self.end);
            saved.current = self.branch;
            saved.playhead = self.playhead;
        }
    }
}

/// Reads a run from its code, and moves it to where it was left. If that is too far away to be played again, the run
/// stays where somebody did something last.
pub fn saved_run(code: &str, as_left: Option<&SavedPosition>) -> Result<Saved, OpenError> {
    let saved = Saved::from_text(code)?;
    let mut left = saved.clone();
    if let Some(position) = as_left {
        position.apply(code, &mut left);
    }
    Ok(if left.check().is_ok() { left } else { saved })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::{Action, WorldOptions};
    use crate::raft::NodeId;
    use crate::script::SCENARIOS;
    use crate::timeline::{MAX_STEPS, Session};

    fn place(step: u64, time: u64) -> Position {
        Position {
            step,
            time: SimTime(time),
        }
    }

    #[test]
    fn a_place_is_read_as_it_was_written() {
        let position = SavedPosition {
            code: "aB-_09".to_string(),
            branch: 2,
            playhead: place(17, 4_000),
            end: place(20, 5_001),
            playing: true,
            speed: Some(5),
            scenario: None,
        };
        let watched = Watched {
            scenario: &SCENARIOS[3],
            branch: 2,
            listing: false,
        };
        for scenario in [None, Some((watched, true))] {
            let position = SavedPosition {
                scenario,
                ..position.clone()
            };
            assert_eq!(
                SavedPosition::from_text(&position.to_text()),
                Some(position)
            );
        }
        for text in [
            "",
            "x",
            "x 1 2",
            "x 1 2 3 4 5 6 seven",
            "x -1 2 3 4 5 1 1",
            "x 1 2 3 4 5 1 1 no-such-scenario 1 1 0",
            "x 1 2 3 4 5 1 1 leader-crash 1",
        ] {
            assert_eq!(SavedPosition::from_text(text), None, "{text}");
        }
    }

    #[test]
    fn a_run_is_taken_up_where_it_was_although_its_code_is_older() {
        let mut session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        session.advance(300_000);
        session.act(Action::Crash { member: NodeId(1) }).unwrap();
        let code = session.save().to_base64url();
        session.advance(500_000);
        let end = session.end();
        session.seek(SimTime(600_000));
        let position = SavedPosition {
            code: checksum(&code).to_string(),
            branch: 0,
            playhead: session.position(),
            end,
            playing: false,
            speed: Some(3),
            scenario: None,
        };
        let mut saved = Saved::from_text(&code).unwrap();
        position.apply(&code, &mut saved);
        let again = saved.replay().unwrap();
        assert_eq!(again.position(), session.position());
        assert_eq!(again.end(), end);
        assert_eq!(again.trace_hash(), session.trace_hash());
    }

    #[test]
    fn a_run_that_was_left_too_far_away_is_taken_up_where_somebody_did_something_last() {
        let mut session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        session.advance(300_000);
        let code = session.save().to_base64url();
        let mut position = SavedPosition {
            code: checksum(&code).to_string(),
            branch: 0,
            playhead: session.position(),
            end: place(MAX_STEPS + 1, 900_000_000),
            playing: true,
            speed: Some(3),
            scenario: None,
        };
        assert_eq!(saved_run(&code, Some(&position)).unwrap(), session.save());
        position.end = place(MAX_STEPS, 900_000_000);
        let left = saved_run(&code, Some(&position)).unwrap();
        assert_eq!(left.branches[0].end, position.end);
    }

    #[test]
    fn a_place_of_another_code_is_left_alone() {
        let session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        let code = session.save().to_base64url();
        let position = SavedPosition {
            code: "other".to_string(),
            branch: 0,
            playhead: place(5, 5),
            end: place(9, 9),
            playing: false,
            speed: Some(3),
            scenario: None,
        };
        let mut saved = Saved::from_text(&code).unwrap();
        position.apply(&code, &mut saved);
        assert_eq!(saved, session.save());
    }
}
