//! The assembly of a whole [`Frame`](crate::Frame) from the layers before this one, for the cluster or for what one
//! member knows of it.

pub(crate) mod frame_builder;
pub mod knowledge;
pub(crate) mod message_labels;
pub(crate) mod scene;
