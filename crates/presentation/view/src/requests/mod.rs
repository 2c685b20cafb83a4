//! The user's key-value clients on every screen: their cards, the request form, and the lists of requests.

pub(crate) mod client_cards;
pub(crate) mod outcomes;
pub mod request_form;
pub(crate) mod request_views;
pub(crate) mod writes;
