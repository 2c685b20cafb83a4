//! The options of a cluster as data for a form: fields, presets, and warnings about what will go wrong.

mod deprecated;
mod fields;
mod kubeadm;
mod presets;
#[cfg(test)]
mod tests;
mod warnings;

use super::commands::{Knob, KnobError, Unit, parse_knob};
#[expect(deprecated, reason = "released names, for programs that use them")]
pub use deprecated::*;
pub use fields::{parse_members, parse_seed};
pub use kubeadm::set_up as set_up_by_kubeadm;
pub use presets::Preset;
use quorum_cluster::{MAX_DURATION_US, WorldOptions};
use quorum_raft::ReadMode;
use quorum_raft::rules::Rule;
use quorum_sim::PPM;
use quorum_words::{Key, key, tr};
pub use warnings::{Distances, warnings, warnings_at};

/// The table of the fields, by section. Each has a name in the code, one in the catalogue, a kind of input, and the
/// option that it sets.
macro_rules! fields {
    ($($section:ident: $title:literal {
        $($field:ident: $name:literal, $input:ident $(($($limit:expr),+))?, $($option:ident).+;)+
    })+) => {
        /// A part of the form.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum Section {
            $($section,)+
        }

        impl Section {
            /// All of them, in the order of the form.
            pub const ALL: &[Section] = &[$(Section::$section),+];

            /// The key of its title in the catalogue.
            pub const fn title(self) -> Key {
                match self {
                    $(Section::$section => key!($title),)+
                }
            }

            /// The fields of the section.
            pub const fn fields(self) -> &'static [Field] {
                match self {
                    $(Section::$section => &[$(Field::$field),+],)+
                }
            }
        }

        /// An option of a cluster, as a field of the form.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
        pub enum Field {
            $($($field,)+)+
        }

        impl Field {
            /// All of them, in the order of the form.
            pub const ALL: &[Field] = &[$($(Field::$field),+),+];

            /// The kind of input.
            pub const fn input(self) -> Input {
                match self {
                    $($(Field::$field => $input(key!($name) $(, $($limit),+)?),)+)+
                }
            }

            fn value(self, options: &WorldOptions) -> u64 {
                match self {
                    $($(Field::$field => options.$($option).+ as u64,)+)+
                }
            }

            fn set_value(self, options: &mut WorldOptions, value: u64) {
                match self {
                    $($(Field::$field => options.$($option).+.set(value),)+)+
                }
            }
        }
    };
}

const HOUR: i64 = MAX_DURATION_US as i64;
const HOUR_MS: i64 = HOUR / 1_000;
const ALWAYS: i64 = PPM as i64;
const LARGE: i64 = 1 << 40;

// All options but the number of members and the rules.
fields! {
    Network: "set.network" {
        Latency: "set.latency", number(Unit::Millis, 0, HOUR), network.latency_us;
        Jitter: "set.jitter", number(Unit::Millis, 0, HOUR), network.jitter_us;
        Loss: "set.loss", number(Unit::Percent, 0, ALWAYS), network.loss_ppm;
        Duplicates: "set.duplicates", number(Unit::Percent, 0, ALWAYS), network.duplicate_ppm;
    }
    Clients: "set.clients" {
        ClientLatency: "set.latency", number(Unit::Millis, 0, HOUR), client_network.latency_us;
        ClientJitter: "set.jitter", number(Unit::Millis, 0, HOUR), client_network.jitter_us;
        ClientLoss: "set.loss", number(Unit::Percent, 0, ALWAYS), client_network.loss_ppm;
        ClientDuplicates: "set.duplicates", number(Unit::Percent, 0, ALWAYS), client_network.duplicate_ppm;
        ClientTimeout: "set.client-timeout", number(Unit::Millis, 1, HOUR), client_timeout_us;
        RequestTimeout: "set.request-timeout", number(Unit::Millis, 1, HOUR), request_timeout_us;
        ClientRetries: "set.client-retries", Switch, client_retries;
    }
    Disk: "set.disk" {
        DiskWrite: "set.disk-write", number(Unit::Millis, 0, HOUR), disk.write_us;
        DiskSync: "set.disk-sync", number(Unit::Millis, 0, HOUR), disk.sync_us;
        DiskJitter: "set.disk-jitter", number(Unit::Millis, 0, HOUR), disk.jitter_us;
    }
    Elections: "set.elections" {
        Heartbeat: "set.heartbeat", number(Unit::Count, 1, HOUR_MS), raft.heartbeat_interval;
        ElectionLeast: "set.election-least", number(Unit::Count, 1, HOUR_MS), raft.election_timeout;
        ElectionMost: "set.election-most", number(Unit::Count, 1, HOUR_MS), raft.election_timeout_max;
        PreVote: "set.pre-vote", Switch, raft.pre_vote;
        CheckQuorum: "set.check-quorum", Switch, raft.check_quorum;
    }
    Reads: "set.reads" {
        LeaseReads: "set.lease-reads", Switch, raft.read_mode;
        ClockDrift: "set.drift", number(Unit::Count, 0, 999), raft.clock_drift_permille;
    }
    Replication: "set.replication" {
        MessageBytes: "set.message-bytes", number(Unit::Count, 1, LARGE), raft.max_bytes_per_message;
        InflightMessages: "set.inflight-messages", number(Unit::Count, 1, 1 << 31), raft.max_inflight_messages;
        InflightBytes: "set.inflight-bytes", Limit, raft.max_inflight_bytes;
        UncommittedBytes: "set.uncommitted-bytes", number(Unit::Count, 1, LARGE), raft.max_uncommitted_bytes;
        Forwarding: "set.forwarding", Switch, raft.forward_proposals;
    }
    Snapshots: "set.snapshots" {
        SnapshotDistance: "set.snapshot-distance", number(Unit::Count, 1, LARGE), raft.compaction_distance;
        SnapshotTail: "set.snapshot-tail", number(Unit::Count, 0, LARGE), raft.compaction_tail;
    }
}

impl Field {
    /// The key of its name in the catalogue.
    pub const fn name(self) -> Key {
        self.input().name()
    }

    /// The value of the option, as text.
    pub fn written(self, options: &WorldOptions) -> String {
        self.input().write(self.value(options))
    }

    /// Copies the value from other options.
    pub fn copy(self, from: &WorldOptions, to: &mut WorldOptions) {
        self.set_value(to, self.value(from));
    }

    /// Reads the value from a text, and sets it.
    ///
    /// # Errors
    /// A sentence that says what to write.
    pub fn set(self, options: &mut WorldOptions, text: &str) -> Result<(), String> {
        let value = self.input().read(text)?;
        self.set_value(options, value);
        Ok(())
    }
}

use Input::{Limit, Switch};

/// How a field is filled in.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Input {
    Number(Knob),
    /// A number of bytes. An empty field means that there is no limit.
    Limit(Key),
    /// On or off. The key of its name in the catalogue.
    Switch(Key),
}

const fn number(name: Key, unit: Unit, least: i64, most: i64) -> Input {
    Input::Number(Knob::new(name, unit, least, least, most))
}

/// Reads a time in milliseconds, and returns it in microseconds.
///
/// # Errors
/// A sentence that says what to write.
pub(super) fn read_ms(text: &str, most_us: u64) -> Result<u64, String> {
    let most = i64::try_from(most_us).unwrap_or(i64::MAX);
    number(key!("set.latency"), Unit::Millis, 0, most).read(text)
}

impl Input {
    /// The key of its name in the catalogue.
    pub const fn name(&self) -> Key {
        match self {
            Input::Number(knob) => knob.name,
            Input::Limit(name) | Input::Switch(name) => *name,
        }
    }

    fn write(&self, value: u64) -> String {
        match self {
            Input::Number(knob) => knob.unit.write(i64::try_from(value).unwrap_or(i64::MAX)),
            Input::Limit(_) if value == u64::MAX => String::new(),
            Input::Limit(_) => value.to_string(),
            Input::Switch(_) => if value == 0 { "off" } else { "on" }.to_owned(),
        }
    }

    fn read(&self, text: &str) -> Result<u64, String> {
        let knob = match self {
            Input::Switch(_) => return Ok(u64::from(text == "on")),
            Input::Limit(_) if text.trim().is_empty() => return Ok(u64::MAX),
            Input::Limit(name) => Knob::new(*name, Unit::Count, 1, 1, i64::MAX),
            Input::Number(knob) => *knob,
        };
        let value = parse_knob(text, &knob).map_err(|error| match error {
            KnobError::NoNumber => tr!("set.no-number", text = text.trim()),
            KnobError::OutOfRange => tr!(
                "set.range",
                least = knob.unit.write(knob.least),
                most = knob.unit.write(knob.most),
                text = text.trim()
            ),
        })?;
        Ok(value.unsigned_abs())
    }
}

/// An option that is set by a whole number within the limits of its field.
trait Value {
    fn set(&mut self, value: u64);
}

impl Value for u64 {
    fn set(&mut self, value: u64) {
        *self = value;
    }
}

impl Value for u32 {
    fn set(&mut self, value: u64) {
        *self = u32::try_from(value).unwrap_or(u32::MAX);
    }
}

impl Value for usize {
    fn set(&mut self, value: u64) {
        *self = usize::try_from(value).unwrap_or(usize::MAX);
    }
}

impl Value for bool {
    fn set(&mut self, value: u64) {
        *self = value != 0;
    }
}

impl Value for ReadMode {
    fn set(&mut self, value: u64) {
        *self = match value {
            0 => ReadMode::Safe,
            _ => ReadMode::LeaseBased,
        };
    }
}

/// The names of the rules that are switched off.
pub fn modified(options: &WorldOptions) -> Vec<&'static str> {
    let off = options.raft.rules.switched_off();
    off.map(|rule: Rule| rule.info().name).collect()
}
