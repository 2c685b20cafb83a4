//! The API for the host page, which embeds the app in an iframe. `docs/embedding.md` describes it.

pub(crate) mod api;
pub(crate) mod events;
