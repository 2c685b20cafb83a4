//! The numeric parameters of commands, with their units, defaults and limits.

use super::{NumberSpec, Unit};
use quorum_cluster::{MAX_DELAY_US, MAX_JUMP_US, Workload};
use quorum_sim::{ClockRate, PPM};
use quorum_words::key;

/// Defines `Parameter` from rows of the form `Variant: catalogue key, unit, default, min, max;`.
macro_rules! parameters {
    ($($(#[$meta:meta])* $parameter:ident: $name:literal, $unit:ident, $default:expr, $min:expr, $max:expr;)*) => {
        /// A numeric parameter of a command, such as a latency or a loss rate.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
        pub enum Parameter {
            $($(#[$meta])* $parameter,)*
        }

        impl Parameter {
            pub const ALL: &[Parameter] = &[$(Parameter::$parameter),*];

            /// Returns the parameter's label, unit, default and range.
            pub const fn spec(self) -> NumberSpec {
                match self {
                    $(Parameter::$parameter => NumberSpec::new(key!($name), Unit::$unit, $default, $min, $max),)*
                }
            }
        }
    };
}

const DELAY_LIMIT_US: i64 = MAX_DELAY_US as i64;
const CLOCK_JUMP_LIMIT_US: i64 = MAX_JUMP_US as i64;
const MAX_PPM: i64 = PPM as i64;
const MIN_CLOCK_RATE_PPM: i64 = ClockRate::SLOWEST.0 as i64;
const MAX_CLOCK_RATE_PPM: i64 = ClockRate::FASTEST.0 as i64;

parameters! {
    MessageDelay: "knob.each", Millis, 20_000, 0, DELAY_LIMIT_US;
    DiskWrite: "knob.write", Millis, 10_000, 0, DELAY_LIMIT_US;
    DiskSync: "knob.sync", Millis, 50_000, 0, DELAY_LIMIT_US;
    DiskJitter: "knob.jitter", Millis, 10_000, 0, DELAY_LIMIT_US;
    /// The write-ahead log record to corrupt, counted from the end: 0 is the newest.
    RecordOffset: "knob.back", Count, 0, 0, 1_000_000;
    ClockRate: "knob.faster", Percent, 100_000, MIN_CLOCK_RATE_PPM, MAX_CLOCK_RATE_PPM;
    ClockJump: "knob.by", Millis, 500_000, -CLOCK_JUMP_LIMIT_US, CLOCK_JUMP_LIMIT_US;
    Latency: "knob.latency", Millis, 100_000, 0, DELAY_LIMIT_US;
    Jitter: "knob.jitter", Millis, 20_000, 0, DELAY_LIMIT_US;
    Loss: "knob.loss", Percent, 200_000, 0, MAX_PPM;
    Duplication: "knob.twice", Percent, 200_000, 0, MAX_PPM;
    RequestRate: "knob.rate", Count, 20, 1, Workload::MAX_PER_SECOND as i64;
    Keys: "knob.keys", Count, 10, 1, Workload::MAX_KEYS as i64;
    Reads: "knob.reads", Count, 50, 0, 100;
    /// The percentage of a workload's requests that are compare-and-swaps.
    CompareAndSwap: "knob.swaps", Count, 10, 0, 100;
    StaleReads: "knob.stale", Count, 0, 0, 100;
    LeasedPuts: "knob.leased", Count, 0, 0, 100;
}
