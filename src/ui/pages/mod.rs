//! The app's routes, and [`Page`], the root state that passes each message to its owner. `Page` queues browser side
//! effects instead of performing them, so it can be tested without a browser.
//!
//! | folder | contents |
//! |---|---|
//! | `page` | `Page` and all its methods |
//! | `routes` | the screens: workbench, lesson, playground, embed, … |
//! | `views` | the markup that several routes share |
//! | `navigation` | `Navigator`: the URL, and the values of its parameters |
//! | `runs` | `RunKeeper`: the saving of the current run |
//! | `chunks` | `ChunkQueue`, and the entry points into the Wasm chunks |
//! | `host` | `HostApi`: calls from the page that embeds the app, and events for it |

pub(crate) mod chunks;
mod hidden_scene;
mod host;
mod navigation;
mod page;
mod routes;
mod runs;
mod shortcuts;
mod static_buttons;
#[cfg(test)]
mod tests;
mod views;

pub(crate) use host::events::ReportedState;
pub(crate) use page::Page;
pub(crate) use routes::*;
pub(crate) use shortcuts::{FocusKind, key_combo, shortcut_message};
pub(crate) use static_buttons::button_message;
pub(crate) use views::root::view_page;
pub(crate) use views::title::document_title;
