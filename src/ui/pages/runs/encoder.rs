//! Encodes the run on screen in the format of its route.

use super::keeper::ShownRun;
use super::playground_state;
use super::saved_position::SavedPosition;
use crate::ui::layout::Layout;
use crate::ui::pages::hidden_scene::HiddenScene;
use crate::ui::pages::{Persistence, Route, chunks};
use crate::ui::player::{Chunk, Playback, Player};
use crate::ui::router::Location;
use crate::ui::storage::{LessonOrigin, StoredConsole, run_checksum};
use crate::ui::tools::Tools;

/// The parts of the page that are saved with a run.
pub(crate) struct RunEncoder<'a> {
    persistence: Persistence,
    player: &'a Player,
    /// The run's playback state, even while an incident is shown instead.
    playback: &'a Playback,
    tools: &'a Tools,
    layout: &'a Layout,
    location: &'a Location,
}

impl<'a> RunEncoder<'a> {
    pub(crate) fn new(
        route: &dyn Route,
        player: &'a Player,
        hidden_scene: &'a HiddenScene,
        tools: &'a Tools,
        layout: &'a Layout,
        location: &'a Location,
    ) -> RunEncoder<'a> {
        RunEncoder {
            persistence: route.info().persistence,
            player,
            playback: match player.incident {
                Some(_) => &hidden_scene.parked.playback,
                None => &player.playback,
            },
            tools,
            layout,
            location,
        }
    }

    /// Returns the run's position. `code` is the encoded run, or just its checksum.
    pub(crate) fn position(&self, code: &str) -> SavedPosition {
        let (session, playback) = (&self.player.session, self.playback);
        let current = session.current_branch();
        let branch_index = session.branches().position(|branch| branch.id == current);
        let scenario = self.tools.scenarios.to_saved(self.player);
        SavedPosition {
            run_checksum: run_checksum(code).to_owned(),
            branch_index: branch_index.unwrap_or_default(),
            playhead: session.position(),
            branch_end: session.end(),
            is_playing: playback.is_playing,
            speed_index: (!playback.is_auto_speed()).then(|| playback.speed.index()),
            scenario: scenario.map(|watched| (watched, self.layout.sidebar_open)),
        }
    }
}

impl ShownRun for RunEncoder<'_> {
    fn player(&self) -> &Player {
        self.player
    }

    fn encode(&self, last_code: Option<&str>) -> (String, String) {
        let session = &self.player.session;
        match self.persistence {
            Persistence::WholeRun(_) => {
                let code = last_code.map_or_else(|| session.save().to_base64url(), str::to_owned);
                let state = self.position(&code).to_text();
                (code, state)
            }
            Persistence::Playground => {
                let state =
                    playground_state::encode(self.tools, self.layout, self.player, self.location);
                let saved = session.save_branch();
                // Playback alone can outgrow the limits of a recording, and the run would no longer open.
                let last_code = last_code.filter(|_| saved.check().is_err());
                (
                    last_code.map_or_else(|| saved.to_base64url(), str::to_owned),
                    state,
                )
            }
        }
    }

    fn origin(&self) -> Option<LessonOrigin> {
        self.tools.lesson.run_origin()
    }

    fn console(&self) -> StoredConsole {
        match &self.tools.console.to_restore {
            _ if self.persistence == Persistence::Playground => StoredConsole::default(),
            Some(stored) => stored.clone(),
            None if Chunk::Console.is_loaded() => chunks::console::encode(self.tools, self.player),
            None => StoredConsole::default(),
        }
    }
}
