//! The numbers that commands need.

use super::{Knob, Unit};
use quorum_cluster::{MAX_DELAY_US, MAX_JUMP_US, Workload};
use quorum_sim::{ClockRate, PPM};
use quorum_words::key;

/// Defines the parameters by a table: the name in the code and that in the catalogue, the unit, the default, the
/// smallest and the largest value.
macro_rules! parameters {
    ($($parameter:ident: $name:literal, $unit:ident, $usual:expr, $least:expr, $most:expr;)*) => {
        /// A number that a command needs.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
        pub enum Parameter {
            $($parameter,)*
        }

        impl Parameter {
            pub const ALL: &[Parameter] = &[$(Parameter::$parameter),*];

            pub const fn knob(self) -> Knob {
                match self {
                    $(Parameter::$parameter => Knob::new(key!($name), Unit::$unit, $usual, $least, $most),)*
                }
            }
        }
    };
}

const MINUTE: i64 = MAX_DELAY_US as i64;
const DAY: i64 = MAX_JUMP_US as i64;
const ALWAYS: i64 = PPM as i64;
const SLOWEST: i64 = ClockRate::SLOWEST.0 as i64;
const FASTEST: i64 = ClockRate::FASTEST.0 as i64;

parameters! {
    MessageDelay: "knob.each", Millis, 20_000, 0, MINUTE;
    DiskWrite: "knob.write", Millis, 10_000, 0, MINUTE;
    DiskSync: "knob.sync", Millis, 50_000, 0, MINUTE;
    DiskJitter: "knob.jitter", Millis, 10_000, 0, MINUTE;
    RecordsBack: "knob.back", Count, 0, 0, 1_000_000;
    ClockRate: "knob.faster", Percent, 100_000, SLOWEST, FASTEST;
    ClockJump: "knob.by", Millis, 500_000, -DAY, DAY;
    Latency: "knob.latency", Millis, 100_000, 0, MINUTE;
    Jitter: "knob.jitter", Millis, 20_000, 0, MINUTE;
    Loss: "knob.loss", Percent, 200_000, 0, ALWAYS;
    Duplication: "knob.twice", Percent, 200_000, 0, ALWAYS;
    RequestRate: "knob.rate", Count, 20, 1, Workload::MAX_PER_SECOND as i64;
    Keys: "knob.keys", Count, 10, 1, Workload::MAX_KEYS as i64;
    Reads: "knob.reads", Count, 50, 0, 100;
    Swaps: "knob.swaps", Count, 10, 0, 100;
    StaleReads: "knob.stale", Count, 0, 0, 100;
    LeasedPuts: "knob.leased", Count, 0, 0, 100;
}
