//! Connects the app to the home page: starts the playground, handles the static buttons, and removes the static parts when
//! another page opens.

use super::{App, preferences};
use crate::timeline::Session;
use crate::ui::browser::{self, PlaygroundUrl};
use crate::ui::layout;
use crate::ui::pages::{self, Page, chunks};
use crate::view::settings::Preset;

/// The workbench's cluster for a new visitor: the number of members, and the seed.
const FIRST: (usize, u64) = (5, 7);

/// Creates the playground if the URL asks for it, and otherwise the workbench.
pub(super) fn first_page() -> Page {
    let create = |url| {
        chunks::playground::create(
            url == PlaygroundUrl::Alone,
            preferences::has_finished_tour(),
        )
    };
    if let Some(page) = browser::playground_url().and_then(create) {
        return page;
    }
    let (members, seed) = FIRST;
    let first = Session::new(Preset::default().with_members(members), seed);
    Page::new(first.expect("the first cluster is a valid one"))
}

impl App {
    /// Handles the latest press of a static button. Returns whether there was one.
    pub(super) fn handle_press(&mut self) -> bool {
        let message = browser::take_press().and_then(|name| match &name[..] {
            "language" => Some(layout::Message::Speak(preferences::marked_language()?).into()),
            name => pages::pressed(name),
        });
        message.map(|message| self.page.update(message)).is_some()
    }

    pub(super) fn leave_home(&mut self) {
        if !self.page.is_playground() && !std::mem::replace(&mut self.has_left_home, true) {
            browser::leave_home();
        }
    }
}
