//! The pages: what each shows, and which tools it has. [`Page`] is the state of whatever is shown, and the one place where
//! requests are carried out. Nothing here uses a browser, so that tests run it natively.

mod chunk_loading;
pub mod chunks;
mod common_views;
mod embedded;
mod host_api;
mod incident;
mod lesson;
mod member;
mod page;
mod playground;
mod printout;
mod refresh;
mod routing;
mod saved_position;
mod scene_state;
mod shortcuts;
mod startup;
mod static_buttons;
mod submissions;
#[cfg(test)]
mod tests;
mod title;
mod url_parameters;
mod workbench;

pub use embedded::EmbedRoute;
pub use host_api::HostSnapshot;
pub use incident::IncidentRoute;
pub use lesson::LessonRoute;
pub use member::MemberRoute;
pub use page::Page;
pub use playground::PlaygroundRoute;
pub use saved_position::{SavedPosition, checksum, decode_saved_run};
pub use shortcuts::{FocusKind, key_combo, shortcut_message};
pub use static_buttons::button_message;
pub use submissions::SubmissionsRoute;
pub use url_parameters::UrlParameters;
pub use workbench::WorkbenchRoute;

use crate::raft::NodeId;
use crate::ui::player::{Chunk, ViewId};
use crate::ui::tools::Message;
use crate::words::Key;
use yew::{Classes, Html};

/// Where a view is shown when somebody asks for it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ViewPlacement {
    /// On this page.
    ThisRoute,
    /// In the workbench, which has everything.
    Workbench,
    /// Nowhere: this page has no such tool, and leads to no other page.
    Unavailable,
}

/// A kind of page. All of them share the run and the tools.
pub trait Route: Sync {
    fn name(&self) -> &'static str;

    /// The classes of the whole page.
    fn css_classes(&self, page: &Page) -> Classes;

    fn view(&self, page: &Page) -> Html;

    /// The chunks of the program without which it cannot be drawn.
    fn required_chunks(&self) -> &'static [Chunk] {
        &[]
    }

    /// Where a view is shown when somebody asks for it here.
    fn placement(&self, page: &Page, view: ViewId) -> ViewPlacement;

    /// The title of the tab, if it is always the same.
    fn title(&self) -> Option<Key> {
        None
    }

    /// Whether it shows the run. Otherwise the run waits.
    fn shows_run(&self) -> bool {
        true
    }

    /// The member whose knowledge is shown in place of the whole run.
    fn viewed_member(&self, _page: &Page) -> Option<NodeId> {
        None
    }

    /// What a message means here. `None` if it does nothing.
    fn intercept_message(&self, _page: &Page, message: Message) -> Option<Message> {
        Some(message)
    }

    /// What follows everything that somebody does.
    fn after_update(&self, _page: &mut Page) {}

    /// Cleans up before another kind of page is shown.
    fn on_leave(&self, _page: &mut Page) {}

    /// Whether keyboard shortcuts other than Escape work.
    fn has_shortcuts(&self) -> bool {
        true
    }

    /// Whether the text of a lesson leads through the run.
    fn is_lesson(&self) -> bool {
        false
    }
}
