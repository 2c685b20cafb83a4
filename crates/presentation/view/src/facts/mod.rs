//! Facts about a run at the playhead: votes, messages in flight, the state of a write, and the speed that suits them.
//! The narrator, the meters, the side labels and the lists of writes all take them from here, so that they agree.

pub(crate) mod attempts;
pub mod auto_speed;
pub(crate) mod ballots;
pub(crate) mod client;
pub(crate) mod entries;
pub mod flights;
pub mod heartbeat_steps;
pub mod kubernetes;
pub mod playground_setup;
pub(crate) mod quorum_meter;
pub(crate) mod reachability;
pub(crate) mod readiness;
pub(crate) mod reads;
pub(crate) mod receipts;
pub(crate) mod recent_events;
pub(crate) mod shown_key;
pub(crate) mod sides;
pub mod unhealthy_cluster;
pub(crate) mod write_state;
