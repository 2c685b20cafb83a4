//! What all tools of the page have in common.

use super::{Chunk, Player};
use std::ops::{Deref, DerefMut};
use yew::Html;

/// How soon a tool shows what has happened while the run plays. What somebody does is shown at once.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RefreshPriority {
    /// With the stage.
    Stage,
    /// With what is beside the stage: a little later under a steady load.
    Panels,
    /// A few times a second, since it takes long to look up.
    Details,
}

/// A tool of the page. The table in `tools/mod.rs` has a line for each.
pub trait Tool: Default {
    type Message;
    const PRIORITY: RefreshPriority = RefreshPriority::Panels;
    /// Where the code of these functions is. None of them is called before that chunk is loaded.
    const CHUNK: Chunk = Chunk::Workbench;

    /// Does what somebody asks for. What concerns other tools goes through [`Player::emit`].
    fn update(&mut self, message: Self::Message, player: &mut Player);

    /// Looks up again what the tool shows of the run. [`Cached`] knows when, but not whether the tool is open: see
    /// [`Player::open_views`].
    fn refresh(&mut self, _player: &Player) {}

    /// Prepares for another run, with what a person has chosen.
    fn reset(&mut self) {}

    /// Forgets all texts, since the page has another language.
    fn language_changed(&mut self) {}

    /// Draws it in the sidebar, if that is its place.
    fn view(&self, _player: &Player) -> Html {
        Html::default()
    }

    /// Whether it has anything to show. Otherwise it needs no tab in the sidebar.
    fn has_content(&self) -> bool {
        true
    }

    /// The message that continues the tool's work in the background, and the pause before it in milliseconds.
    fn background_work(&self) -> Option<(Self::Message, u32)> {
        None
    }
}

/// A tool that knows whether what it shows is stale: when the run has another version, or when the tool was changed.
#[derive(Default)]
pub struct Cached<T> {
    tool: T,
    /// The version of the run that the tool shows; `None` after a change of the tool.
    version: Option<u64>,
}

/// What the page asks of all its tools at once.
#[derive(Clone, Copy)]
pub enum Lifecycle<'a> {
    /// Refresh, if stale.
    Refresh(&'a Player),
    /// Prepare for another run.
    Reset,
    /// Write all texts again.
    LanguageChanged,
}

impl<T: Tool> Cached<T> {
    pub fn apply(&mut self, event: Lifecycle) {
        match event {
            Lifecycle::Refresh(player) => self.refresh(player),
            Lifecycle::Reset => self.reset(),
            Lifecycle::LanguageChanged => self.language_changed(),
        }
    }

    /// Refreshes the tool if it is stale.
    pub fn refresh(&mut self, player: &Player) {
        let version = Some(player.version(T::PRIORITY));
        if self.version != version {
            self.tool.refresh(player);
            self.version = version;
        }
    }
}

impl<T> Deref for Cached<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.tool
    }
}

impl<T> DerefMut for Cached<T> {
    fn deref_mut(&mut self) -> &mut T {
        self.version = None;
        &mut self.tool
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Counts how often it is refreshed.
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
        let mut tool = Cached::<Counter>::default();
        let refreshed = |tool: &mut Cached<Counter>, player: &Player| {
            tool.refresh(player);
            tool.0
        };
        assert_eq!(refreshed(&mut tool, &player), 1);
        player.session.advance(20_000);
        player.refresh(0);
        assert_eq!(refreshed(&mut tool, &player), 1, "only the stage is newer");
        player.refresh_panels();
        assert_eq!(refreshed(&mut tool, &player), 2);
        tool.update((), &mut player);
        assert_eq!(refreshed(&mut tool, &player), 3);
        assert_eq!(refreshed(&mut tool, &player), 3);
    }
}
