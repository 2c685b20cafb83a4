//! The playhead and playback state, saved in browser storage next to the run so that a reload resumes there.

use crate::ui::pages::chunks;
use crate::ui::player::{Chunk, Playback, Speed};
use crate::ui::storage::{StoredRun, run_checksum};
use crate::ui::tools::scenarios::SavedScenario;
use quorum_sim::SimTime;
use quorum_timeline::{OpenError, Position, Saved};

/// The token stored instead of a speed index when the speed is automatic.
const AUTO_SPEED_TOKEN: &str = "auto";

/// The playhead, branch and playback state of a saved simulation run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct SavedPosition {
    /// The [`run_checksum`] of the encoded run. The run and its position are saved at different times, so they may not
    /// match.
    pub run_checksum: String,
    pub branch_index: usize,
    pub playhead: Position,
    pub branch_end: Position,
    pub is_playing: bool,
    /// The zero-based index of the speed preset, or `None` for automatic speed.
    pub speed_index: Option<usize>,
    /// The open example scenario (a scripted demo), if any: `(scenario state, whether the sidebar is open)`.
    pub scenario: Option<(SavedScenario, bool)>,
}

impl SavedPosition {
    /// Gives `playback` the saved speed, and starts or pauses it.
    pub(crate) fn restore_playback(&self, playback: &mut Playback) {
        playback.is_playing = self.is_playing;
        match self.speed_index {
            Some(index) => playback.set_speed(Speed::from_index(index)),
            None => playback.enable_auto_speed(),
        }
    }

    pub(crate) fn to_text(&self) -> String {
        let (playhead, end) = (self.playhead, self.branch_end);
        let positions = [playhead.step, playhead.time.0, end.step, end.time.0];
        let positions = positions.map(|number| number.to_string()).join(" ");
        let (code, branch) = (&self.run_checksum, self.branch_index);
        let speed = self.speed_index.map(|step| step.to_string());
        let speed = speed.as_deref().unwrap_or(AUTO_SPEED_TOKEN);
        let playing = u8::from(self.is_playing);
        let mut text = format!("{code} {branch} {positions} {playing} {speed}");
        if let Some((watched, open)) = &self.scenario {
            let (name, branch) = (watched.scenario.name, watched.branch_number);
            let (open, listing) = (u8::from(*open), u8::from(watched.shows_list));
            text += &format!(" {name} {branch} {open} {listing}");
        }
        text
    }

    /// Parses the output of [`SavedPosition::to_text`]. Returns `None` if the text is malformed.
    pub(crate) fn from_text(text: &str) -> Option<SavedPosition> {
        let fields: Vec<&str> = text.split(' ').collect();
        let number = |field_index: usize| fields.get(field_index)?.parse::<u64>().ok();
        let index = |field_index: usize| usize::try_from(number(field_index)?).ok();
        let position_at = |field_index: usize| {
            let (step, time) = (number(field_index)?, SimTime(number(field_index + 1)?));
            Some(Position { step, time })
        };
        let mut position = SavedPosition {
            run_checksum: fields[0].to_owned(),
            branch_index: index(1)?,
            playhead: position_at(2)?,
            branch_end: position_at(4)?,
            is_playing: number(6)? == 1,
            speed_index: match *fields.get(7)? {
                AUTO_SPEED_TOKEN => None,
                _ => Some(index(7)?),
            },
            scenario: None,
        };
        // Scenarios are in the workbench chunk. A lesson may not have loaded it, but doesn't resume scenarios either.
        if let Some(name) = fields.get(8).filter(|_| Chunk::Workbench.is_loaded()) {
            let watched = SavedScenario {
                scenario: chunks::workbench::find_scenario(name)?,
                branch_number: index(9)?,
                shows_list: number(11)? == 1,
            };
            position.scenario = Some((watched, number(10)? == 1));
        }
        Some(position)
    }

    /// Returns whether this position was saved for the encoded run `code`.
    pub(crate) fn belongs_to(&self, code: &str) -> bool {
        self.run_checksum == run_checksum(code)
    }

    /// Moves `saved`, the run decoded from `code`, to this position. Does nothing if the position is for another run.
    pub(crate) fn apply_to_run(&self, code: &str, saved: &mut Saved) {
        if !self.belongs_to(code) {
            return;
        }
        if let Some(branch) = saved.branches.get_mut(self.branch_index) {
            branch.end = branch.end.max(self.branch_end);
            saved.current = self.branch_index;
            saved.playhead = self.playhead;
        }
    }
}

/// Decodes a saved simulation run and moves its playhead to `last_position`. If the run would then be too long to
/// replay, the playhead stays at the position encoded in `code`: the user's last action.
pub(crate) fn decode_saved_run(
    code: &str,
    last_position: Option<&SavedPosition>,
) -> Result<Saved, OpenError> {
    let saved = Saved::from_text(code)?;
    let mut moved = saved.clone();
    if let Some(position) = last_position {
        position.apply_to_run(code, &mut moved);
    }
    Ok(if moved.check().is_ok() { moved } else { saved })
}

/// Decodes a stored run at its last playhead.
pub(crate) fn decode_stored_run(run: &StoredRun) -> Result<Saved, OpenError> {
    decode_saved_run(&run.code, SavedPosition::from_text(&run.state).as_ref())
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::{Action, WorldOptions};
    use quorum_raft::NodeId;
    use quorum_script::SCENARIOS;
    use quorum_timeline::{MAX_STEPS, Session};

    fn position_at(step: u64, time: u64) -> Position {
        let time = SimTime(time);
        Position { step, time }
    }

    /// Returns a paused position on the first branch of the run `code`.
    fn paused_at(code: &str, playhead: Position, branch_end: Position) -> SavedPosition {
        SavedPosition {
            run_checksum: run_checksum(code).to_string(),
            branch_index: 0,
            playhead,
            branch_end,
            is_playing: false,
            speed_index: Some(3),
            scenario: None,
        }
    }

    #[test]
    fn position_round_trips_through_text() {
        let mut position = SavedPosition {
            run_checksum: "aB-_09".to_string(),
            branch_index: 2,
            playhead: position_at(17, 4_000),
            branch_end: position_at(20, 5_001),
            is_playing: true,
            speed_index: Some(5),
            scenario: None,
        };
        let watched = SavedScenario {
            scenario: &SCENARIOS[3],
            branch_number: 2,
            shows_list: false,
        };
        for scenario in [None, Some((watched, true))] {
            position.scenario = scenario;
            let parsed = SavedPosition::from_text(&position.to_text());
            assert_eq!(parsed.as_ref(), Some(&position));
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
    fn run_resumes_at_saved_position_newer_than_its_recording() {
        let mut session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        session.advance(300_000);
        session.act(Action::Crash { member: NodeId(1) }).unwrap();
        let code = session.save().to_base64url();
        session.advance(500_000);
        let end = session.end();
        session.seek(SimTime(600_000));
        let position = paused_at(&code, session.position(), end);
        let mut saved = Saved::from_text(&code).unwrap();
        position.apply_to_run(&code, &mut saved);
        let again = saved.replay().unwrap();
        assert_eq!(again.position(), session.position());
        assert_eq!(again.end(), end);
        assert_eq!(again.trace_hash(), session.trace_hash());
    }

    #[test]
    fn position_beyond_the_step_limit_is_ignored() {
        let mut session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        session.advance(300_000);
        let code = session.save().to_base64url();
        let too_far = position_at(MAX_STEPS + 1, 900_000_000);
        let mut position = paused_at(&code, session.position(), too_far);
        position.is_playing = true;
        let restored = decode_saved_run(&code, Some(&position)).unwrap();
        assert_eq!(restored, session.save());
        position.branch_end = position_at(MAX_STEPS, 900_000_000);
        let restored = decode_saved_run(&code, Some(&position)).unwrap();
        assert_eq!(restored.branches[0].end, position.branch_end);
    }

    #[test]
    fn position_of_another_run_is_ignored() {
        let session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        let code = session.save().to_base64url();
        let position = paused_at("other", position_at(5, 5), position_at(9, 9));
        let mut saved = Saved::from_text(&code).unwrap();
        position.apply_to_run(&code, &mut saved);
        assert_eq!(saved, session.save());
    }
}
