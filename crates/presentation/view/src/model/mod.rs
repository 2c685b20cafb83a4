//! The plain data of a [`Frame`](frame::Frame), and simple queries on members, packets and operations that all other
//! layers share.

pub(crate) mod enum_table;
pub(crate) mod fault_tolerance;
pub(crate) mod frame;
pub(crate) mod member_moves;
pub(crate) mod member_names;
pub(crate) mod members;
pub(crate) mod operation_lookup;
pub(crate) mod packets;
