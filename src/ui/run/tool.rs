//! What all tools of the page have in common.

use super::{Chunk, Run};
use std::ops::{Deref, DerefMut};
use yew::Html;

/// How soon a tool shows what has happened while the run plays. What somebody does is shown at once.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Priority {
    /// With the stage.
    Stage,
    /// With what is beside the stage: a little later under a steady load.
    Side,
    /// A few times a second, since it takes long to look up.
    Details,
}

/// A tool of the page. The table in `tools/mod.rs` has a line for each.
pub trait Tool: Default {
    type Message;
    const PRIORITY: Priority = Priority::Side;
    /// Where the code of these functions is. None of them is called before that chunk is loaded.
    const CHUNK: Chunk = Chunk::Workbench;

    /// Does what somebody asks for. What concerns other tools goes through [`Run::ask`].
    fn update(&mut self, message: Self::Message, run: &mut Run);

    /// Looks up again what the tool shows of the run. [`Tracked`] knows when, but not whether the tool is open: see
    /// [`Run::views`].
    fn refresh(&mut self, _run: &Run) {}

    /// Prepares for another run, with what a person has chosen.
    fn reset(&mut self) {}

    /// Forgets all texts, since the page has another language.
    fn forget_words(&mut self) {}

    /// Draws it in the sidebar, if that is its place.
    fn view(&self, _run: &Run) -> Html {
        Html::default()
    }

    /// Whether it has anything to show. Otherwise it needs no tab in the sidebar.
    fn is_begun(&self) -> bool {
        true
    }

    /// The message that continues the tool's work in the background, and the pause before it in milliseconds.
    fn background(&self) -> Option<(Self::Message, u32)> {
        None
    }
}

/// A tool that knows whether what it shows is stale: when the run has another version, or when the tool was changed.
#[derive(Default)]
pub struct Tracked<T> {
    tool: T,
    /// The version of the run that the tool shows; `None` after a change of the tool.
    version: Option<u64>,
}

/// What the page asks of all its tools at once.
#[derive(Clone, Copy)]
pub enum Upkeep<'a> {
    /// Refresh, if stale.
    Refresh(&'a Run),
    /// Prepare for another run.
    Reset,
    /// Write all texts again.
    ForgetWords,
}

impl<T: Tool> Tracked<T> {
    pub fn keep_up(&mut self, upkeep: Upkeep) {
        match upkeep {
            Upkeep::Refresh(run) => self.refresh(run),
            Upkeep::Reset => self.reset(),
            Upkeep::ForgetWords => self.forget_words(),
        }
    }

    /// Refreshes the tool if it is stale.
    pub fn refresh(&mut self, run: &Run) {
        let version = Some(run.version(T::PRIORITY));
        if self.version != version {
            self.tool.refresh(run);
            self.version = version;
        }
    }
}

impl<T> Deref for Tracked<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.tool
    }
}

impl<T> DerefMut for Tracked<T> {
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

        fn update(&mut self, (): (), _: &mut Run) {}

        fn refresh(&mut self, _: &Run) {
            self.0 += 1;
        }
    }

    #[test]
    fn a_tool_is_refreshed_when_it_or_what_it_shows_has_changed() {
        let mut run = Run::any();
        let mut tool = Tracked::<Counter>::default();
        let refreshed = |tool: &mut Tracked<Counter>, run: &Run| {
            tool.refresh(run);
            tool.0
        };
        assert_eq!(refreshed(&mut tool, &run), 1);
        run.session.advance(20_000);
        run.refresh(0);
        assert_eq!(refreshed(&mut tool, &run), 1, "only the stage is newer");
        run.refresh_side();
        assert_eq!(refreshed(&mut tool, &run), 2);
        tool.update((), &mut run);
        assert_eq!(refreshed(&mut tool, &run), 3);
        assert_eq!(refreshed(&mut tool, &run), 3);
    }
}
