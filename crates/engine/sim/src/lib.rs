//! Building blocks for discrete-event simulation: virtual time, an event queue, a network, disks and clocks. They are
//! generic over their payloads and independent of Raft.
//!
//! The components are passive. Their owner (`cluster::World`) calls [`Network`] or [`Disk`] to learn when an operation
//! will complete, schedules that time in the [`EventQueue`], and handles the event when it is due.
//!
//! All randomness comes from seeded generators, with a separate stream for each link and each disk ([`rng_stream`]).
//! Probabilities are integers in parts per million.

mod clock;
mod disk;
mod layers;
mod link;
mod network;
mod queue;
mod random;
mod small_map;
mod time;
mod wal;

pub use clock::{Clock, ClockRate};
pub use disk::{Disk, DiskOptions, WriteTimes};
pub use layers::{Change, FaultId, Layered};
pub use link::{Link, LinkChange, LinkOptions, LinkSettings, LinkVerdict, PPM};
pub use network::{Flight, FlightId, HeldBy, Hold, Network, SendResult};
pub use queue::{EventKey, EventQueue};
pub use random::rng_stream;
pub use small_map::SmallMap;
pub use time::SimTime;
pub use wal::{Corruption, Wal, WalEnd};
