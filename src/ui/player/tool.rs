//! The [`Tool`] trait, which each UI panel's state implements, and [`CachedTool`], which refreshes a tool only when stale.

use super::{Chunk, Player};
use std::ops::{Deref, DerefMut};
use yew::Html;

/// The refresh rate of a [`Tool`] (a UI panel's state) during playback. User input refreshes all tools immediately.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum RefreshFrequency {
    /// In every frame, together with the stage (cluster diagram).
    EveryFrame,
    /// Whenever the side panels refresh, which is less often than every frame while the cluster stays busy.
    WithSidePanels,
    /// A few times per second, for data that is expensive to compute.
    Throttled,
}

/// The state of a UI panel. Like a Yew component, it has a `Message`, `update` and `view`, but the page owns the state,
/// so it outlives the panel's DOM. `tools/mod.rs` registers each tool.
pub(crate) trait Tool: Default {
    type Message;
    const REFRESH_FREQUENCY: RefreshFrequency = RefreshFrequency::WithSidePanels;
    /// The Wasm chunk that holds the tool's code. No method is called before it has loaded.
    const CHUNK: Chunk = Chunk::Workbench;

    /// Handles a message. Changes that involve other tools or the browser go through [`Player::emit`].
    fn update(&mut self, message: Self::Message, player: &mut Player);

    /// Recomputes the tool's view model from `Player`. [`CachedTool`] calls this method whenever the tool is stale, even if
    /// its panel is closed. Implementations can check [`Player::open_views`] to skip the work.
    fn refresh(&mut self, _player: &Player) {}

    /// Clears the per-run state when the simulation run is replaced, but keeps the user's settings.
    fn reset(&mut self) {}

    /// Prepares the tool for the player's new run, after [`Tool::reset`].
    fn start_run(&mut self, _player: &Player) {}

    /// Drops cached translated text after the UI language has changed.
    fn language_changed(&mut self) {}

    /// Renders the tool's sidebar tab. Tools outside the sidebar don't implement this method.
    fn view(&self, _player: &Player) -> Html {
        Html::default()
    }

    /// Returns whether the tool has anything to show. If not, its sidebar tab is hidden.
    fn has_content(&self) -> bool {
        true
    }

    /// Returns `(message, delay in ms)` to schedule the tool's next piece of background work, or `None` if it has none.
    fn next_background_message(&self) -> Option<(Self::Message, u32)> {
        None
    }
}

/// A wrapper that tracks whether a [`Tool`] (a UI panel's state) needs a refresh. The tool becomes stale when it is
/// borrowed mutably, or when [`Player::refresh_counter`] changes.
#[derive(Default)]
pub(crate) struct CachedTool<T> {
    tool: T,
    /// The [`Player::refresh_counter`] at the last refresh; `None` after a mutable borrow.
    refreshed_version: Option<u64>,
}

/// A lifecycle event that the page broadcasts to all tools.
#[derive(Clone, Copy)]
pub(crate) enum Lifecycle<'a> {
    /// Calls [`Tool::refresh`] on stale tools.
    Refresh(&'a Player),
    /// Calls [`Tool::reset`] and [`Tool::start_run`], because the simulation run was replaced.
    NewRun(&'a Player),
    /// Calls [`Tool::language_changed`].
    LanguageChanged,
}

impl<T: Tool> CachedTool<T> {
    pub(crate) fn apply(&mut self, event: Lifecycle) {
        match event {
            Lifecycle::Refresh(player) => self.refresh(player),
            Lifecycle::NewRun(player) => {
                self.reset();
                self.start_run(player);
            }
            Lifecycle::LanguageChanged => self.language_changed(),
        }
    }

    /// Calls [`Tool::refresh`] if the tool is stale.
    pub(crate) fn refresh(&mut self, player: &Player) {
        let version = Some(player.refresh_counter(T::REFRESH_FREQUENCY));
        if self.refreshed_version != version {
            self.tool.refresh(player);
            self.refreshed_version = version;
        }
    }
}

impl<T> Deref for CachedTool<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.tool
    }
}

impl<T> DerefMut for CachedTool<T> {
    fn deref_mut(&mut self) -> &mut T {
        self.refreshed_version = None;
        &mut self.tool
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A tool that counts its refreshes.
    #[derive(Default)]
    struct Counter(u32);

    impl Tool for Counter {
        type Message = ();

        fn update(&mut self, (): (), _: &mut Player) {}

        fn refresh(&mut self, _: &Player) {
            self.0 += 1;
        }
    }

    #[test]
    fn a_tool_is_refreshed_when_it_or_what_it_shows_has_changed() {
        let mut player = Player::for_test();
        let mut tool = CachedTool::<Counter>::default();
        let refreshed = |tool: &mut CachedTool<Counter>, player: &Player| {
            tool.refresh(player);
            tool.0
        };
        assert_eq!(refreshed(&mut tool, &player), 1);
        player.session.advance(20_000);
        player.refresh(0);
        assert_eq!(refreshed(&mut tool, &player), 1, "only the stage is newer");
        player.sync_side_panels();
        assert_eq!(refreshed(&mut tool, &player), 2);
        tool.update((), &mut player);
        assert_eq!(refreshed(&mut tool, &player), 3);
        assert_eq!(refreshed(&mut tool, &player), 3);
    }
}
