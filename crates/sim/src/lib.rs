//! The part of the simulation that knows nothing of Raft: virtual time, an event queue, a network,
//! disks and clocks, generic over what they carry.
//!
//! Internal: what is new here may change at any time. The head of the package `quorum` says more.
//!
//! Nothing here runs by itself. The owner of the parts asks them what happens when, puts that into
//! the [`EventQueue`], and takes it out again: see `cluster::World`. Randomness comes from seeded
//! generators only, with a separate stream for each link and each disk. Probabilities are whole
//! numbers of parts per million.

mod clock;
mod deprecated;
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

pub use deprecated::*;
