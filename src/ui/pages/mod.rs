//! The app's routes (workbench, lesson, playground, embed, …) and [`Page`], the root state that handles every message.
//! `Page` queues browser side effects instead of performing them, so it can be tested without a browser.

mod card_placement;
mod chunk_loading;
pub mod chunks;
mod common_views;
mod controls;
mod embedded;
mod files;
mod hidden_scene;
mod host_api;
mod image_frame;
mod incident;
mod lesson;
mod log_editor;
mod logs_view;
mod member;
mod navigation;
mod notes;
mod page;
mod playground;
mod playground_runs;
mod printout;
mod refresh;
mod resuming;
mod route;
mod routing;
mod saved_position;
mod saving;
mod scenario;
mod sharing;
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
pub(crate) use navigation::route_for;
pub(crate) use notes::NotesRoute;
pub use page::Page;
pub use playground::PlaygroundRoute;
pub use route::{Route, TargetRoute};
pub use saved_position::{SavedPosition, decode_saved_run};
pub use shortcuts::{FocusKind, key_combo, shortcut_message};
pub use static_buttons::button_message;
pub use submissions::SubmissionsRoute;
pub use url_parameters::UrlParameters;
pub use workbench::WorkbenchRoute;
