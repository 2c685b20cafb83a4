//! The plain data of a [`Frame`](frame::Frame), and simple queries on members, packets and operations that all other
//! layers share.

pub(crate) mod fault_tolerance;
pub(crate) mod frame;
pub(crate) mod member_moves;
pub(crate) mod member_names;
pub mod members;
pub mod operation_lookup;
pub mod packets;
pub(crate) mod replication;
