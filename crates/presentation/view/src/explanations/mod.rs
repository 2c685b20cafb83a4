//! Explanations of a run: the sentence in the status line, the answers to *Why?*, and the inspector's pages.

pub mod certainty;
pub mod inspector;
pub mod narrator;
