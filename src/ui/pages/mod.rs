//! The app's routes (workbench, lesson, playground, embed, …) and [`Page`], the root state that handles every message.
//! `Page` queues browser side effects instead of performing them, so it can be tested without a browser.

mod chunk_loading;
pub mod chunks;
mod common_views;
mod controls;
mod embedded;
mod hidden_scene;
mod host_api;
mod incident;
mod lesson;
mod log_editor;
mod logs_view;
mod member;
mod page;
mod playground;
mod playground_runs;
mod printout;
mod refresh;
mod routing;
mod saved_position;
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
pub use host_api::ReportedState;
pub use incident::IncidentRoute;
pub use lesson::LessonRoute;
pub(crate) use log_editor::LogEditorRoute;
pub use member::MemberRoute;
pub use page::Page;
pub use playground::PlaygroundRoute;
pub use saved_position::{SavedPosition, decode_saved_run, run_checksum};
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

/// The route on which a requested view (panel) opens.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TargetRoute {
    ThisRoute,
    /// The app switches to the workbench (the full simulator), which has every view.
    Workbench,
    /// The view can't be opened from the current route.
    Unavailable,
}

/// A top-level screen of the app, such as the workbench or a lesson. Routes have no state: they all share one [`Page`].
pub trait Route: Sync {
    fn name(&self) -> &'static str;

    /// Returns the CSS classes to add to the `.page` root element.
    fn css_classes(&self, page: &Page) -> Classes;

    fn view(&self, page: &Page) -> Html;

    /// Returns the Wasm chunks that must be loaded before the route can render.
    fn required_chunks(&self) -> &'static [Chunk] {
        &[]
    }

    /// Returns the route on which the UI panel `view` opens, if the user requests the panel while `self` is shown.
    fn route_for_view(&self, page: &Page, view: ViewId) -> TargetRoute;

    /// Returns the browser tab's title, or `None` if it depends on the open lesson or scenario.
    fn title(&self) -> Option<Key> {
        None
    }

    /// Returns whether the route displays the simulation run. If not, the run is suspended.
    fn shows_run(&self) -> bool {
        true
    }

    /// Returns the member whose local knowledge is shown instead of the whole cluster, if any.
    fn viewed_member(&self, _page: &Page) -> Option<NodeId> {
        None
    }

    /// Replaces a message before it is handled, or drops it by returning `None`.
    fn intercept_message(&self, _page: &Page, message: Message) -> Option<Message> {
        Some(message)
    }

    /// Runs after each message has been handled.
    fn after_update(&self, _page: &mut Page) {}

    /// Cleans up before the app switches to another route.
    fn on_leave(&self, _page: &mut Page) {}

    /// Returns whether keyboard shortcuts other than Escape are enabled.
    fn has_shortcuts(&self) -> bool {
        true
    }

    /// Returns whether this is the standalone lesson route.
    fn is_lesson(&self) -> bool {
        false
    }
}
