//! The API for the host page, which embeds the app in an iframe. `docs/embedding.md` describes it.

pub mod api;
pub mod events;
