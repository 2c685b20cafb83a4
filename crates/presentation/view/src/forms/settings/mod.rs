//! The cluster settings form as data: fields, presets, and warnings about risky options.

mod kubeadm;
mod members_and_seed;
mod presets;
#[cfg(test)]
mod tests;
mod warnings;

use crate::forms::commands::{NumberError, NumberSpec, Unit, parse_number};
pub use kubeadm::{run_kubeadm_startup, set_up_by_kubeadm};
pub use members_and_seed::{parse_members, parse_seed};
pub use presets::Preset;
use quorum_cluster::{MAX_DURATION_US, WorldOptions};
use quorum_raft::ReadMode;
use quorum_raft::rules::Rule;
use quorum_sim::PPM;
use quorum_words::{Key, key, tr};
pub use warnings::{OneWayLatencies, option_warnings};

/// Defines `Section` and `Field` from rows of the form `Variant: catalogue key, input kind, path in WorldOptions;`.
macro_rules! fields {
    ($($section:ident: $title:literal {
        $($(#[$meta:meta])* $field:ident: $name:literal, $input:ident $(($($limit:expr),+))?, $($option:ident).+;)+
    })+) => {
        /// A section of the cluster settings form.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum Section {
            $($section,)+
        }

        impl Section {
            /// All sections, in display order.
            pub const ALL: &[Section] = &[$(Section::$section),+];

            /// Returns the catalogue key of the section's title.
            pub const fn title(self) -> Key {
                match self {
                    $(Section::$section => key!($title),)+
                }
            }

            pub const fn fields(self) -> &'static [Field] {
                match self {
                    $(Section::$section => &[$(Field::$field),+],)+
                }
            }
        }

        /// A field of the cluster settings form. Each field edits one value in `WorldOptions`.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
        pub enum Field {
            $($($(#[$meta])* $field,)+)+
        }

        impl Field {
            /// All fields, in display order.
            pub const ALL: &[Field] = &[$($(Field::$field),+),+];

            /// Returns the field's input type, label and limits.
            pub const fn input(self) -> FieldInput {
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

const HOUR_US: i64 = MAX_DURATION_US as i64;
const HOUR_MS: i64 = HOUR_US / 1_000;
const MAX_PPM: i64 = PPM as i64;
const MAX_BYTES_OR_ENTRIES: i64 = 1 << 40;

// Every cluster option except the member count and the Raft rules.
fields! {
    Network: "set.network" {
        Latency: "set.latency", number_input(Unit::Millis, 0, HOUR_US), network.latency_us;
        Jitter: "set.jitter", number_input(Unit::Millis, 0, HOUR_US), network.jitter_us;
        Loss: "set.loss", number_input(Unit::Percent, 0, MAX_PPM), network.loss_ppm;
        Duplicates: "set.duplicates", number_input(Unit::Percent, 0, MAX_PPM), network.duplicate_ppm;
    }
    Clients: "set.clients" {
        ClientLatency: "set.latency", number_input(Unit::Millis, 0, HOUR_US), client_network.latency_us;
        ClientJitter: "set.jitter", number_input(Unit::Millis, 0, HOUR_US), client_network.jitter_us;
        ClientLoss: "set.loss", number_input(Unit::Percent, 0, MAX_PPM), client_network.loss_ppm;
        ClientDuplicates: "set.duplicates", number_input(Unit::Percent, 0, MAX_PPM), client_network.duplicate_ppm;
        ClientTimeout: "set.client-timeout", number_input(Unit::Millis, 1, HOUR_US), client_timeout_us;
        RequestTimeout: "set.request-timeout", number_input(Unit::Millis, 1, HOUR_US), request_timeout_us;
        ClientRetries: "set.client-retries", Switch, client_retries;
    }
    Disk: "set.disk" {
        DiskWrite: "set.disk-write", number_input(Unit::Millis, 0, HOUR_US), disk.write_us;
        DiskSync: "set.disk-sync", number_input(Unit::Millis, 0, HOUR_US), disk.sync_us;
        DiskJitter: "set.disk-jitter", number_input(Unit::Millis, 0, HOUR_US), disk.jitter_us;
    }
    Elections: "set.elections" {
        Heartbeat: "set.heartbeat", number_input(Unit::Count, 1, HOUR_MS), raft.heartbeat_interval;
        /// The minimum election timeout.
        MinElectionTimeout: "set.election-least", number_input(Unit::Count, 1, HOUR_MS), raft.election_timeout;
        /// The maximum election timeout.
        MaxElectionTimeout: "set.election-most", number_input(Unit::Count, 1, HOUR_MS), raft.election_timeout_max;
        PreVote: "set.pre-vote", Switch, raft.pre_vote;
        CheckQuorum: "set.check-quorum", Switch, raft.check_quorum;
    }
    Reads: "set.reads" {
        LeaseReads: "set.lease-reads", Switch, raft.read_mode;
        ClockDrift: "set.drift", number_input(Unit::Count, 0, 999), raft.clock_drift_permille;
    }
    Replication: "set.replication" {
        MessageBytes: "set.message-bytes", number_input(Unit::Count, 1, MAX_BYTES_OR_ENTRIES), raft.max_bytes_per_message;
        InflightMessages: "set.inflight-messages", number_input(Unit::Count, 1, 1 << 31), raft.max_inflight_messages;
        InflightBytes: "set.inflight-bytes", Limit, raft.max_inflight_bytes;
        UncommittedBytes: "set.uncommitted-bytes", number_input(Unit::Count, 1, MAX_BYTES_OR_ENTRIES), raft.max_uncommitted_bytes;
        Forwarding: "set.forwarding", Switch, raft.forward_proposals;
    }
    Snapshots: "set.snapshots" {
        SnapshotDistance: "set.snapshot-distance", number_input(Unit::Count, 1, MAX_BYTES_OR_ENTRIES), raft.compaction_distance;
        SnapshotTail: "set.snapshot-tail", number_input(Unit::Count, 0, MAX_BYTES_OR_ENTRIES), raft.compaction_tail;
    }
}

impl Field {
    /// Returns the translation key of the field's label.
    pub const fn label_key(self) -> Key {
        self.input().label_key()
    }

    /// Formats the field's value in `options` for display in the form.
    pub fn format_value(self, options: &WorldOptions) -> String {
        self.input().format(self.value(options))
    }

    /// Copies this field's value from one set of options to another.
    pub fn copy_value(self, from: &WorldOptions, to: &mut WorldOptions) {
        self.set_value(to, self.value(from));
    }

    /// Parses `text` and stores it as this field's value in `options`.
    ///
    /// # Errors
    /// Returns a localized message if `text` is not a number or is out of range.
    pub fn set(self, options: &mut WorldOptions, text: &str) -> Result<(), String> {
        let value = self.input().parse(text)?;
        self.set_value(options, value);
        Ok(())
    }
}

use FieldInput::{Limit, Switch};

/// The input type of a settings field.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FieldInput {
    Number(NumberSpec),
    /// A size limit in bytes, with the translation key of its label. An empty field means unlimited.
    Limit(Key),
    /// An on/off toggle, with the translation key of its label.
    Switch(Key),
}

const fn number_input(name: Key, unit: Unit, min: i64, max: i64) -> FieldInput {
    FieldInput::Number(NumberSpec::new(name, unit, min, min, max))
}

/// Parses a duration in milliseconds, and returns it in microseconds.
///
/// # Errors
/// Returns a localized message if `text` is not a number or is out of range.
pub fn parse_ms(text: &str, max_us: u64) -> Result<u64, String> {
    let max = i64::try_from(max_us).unwrap_or(i64::MAX);
    number_input(key!("set.latency"), Unit::Millis, 0, max).parse(text)
}

impl FieldInput {
    /// Returns the translation key of the input's label.
    pub(crate) const fn label_key(&self) -> Key {
        match self {
            FieldInput::Number(spec) => spec.name,
            FieldInput::Limit(name) | FieldInput::Switch(name) => *name,
        }
    }

    fn format(&self, value: u64) -> String {
        match self {
            FieldInput::Number(spec) => spec.unit.format(i64::try_from(value).unwrap_or(i64::MAX)),
            FieldInput::Limit(_) if value == u64::MAX => String::new(),
            FieldInput::Limit(_) => value.to_string(),
            FieldInput::Switch(_) => if value == 0 { "off" } else { "on" }.to_owned(),
        }
    }

    fn parse(&self, text: &str) -> Result<u64, String> {
        let spec = match self {
            FieldInput::Switch(_) => return Ok(u64::from(text == "on")),
            FieldInput::Limit(_) if text.trim().is_empty() => return Ok(u64::MAX),
            FieldInput::Limit(name) => NumberSpec::new(*name, Unit::Count, 1, 1, i64::MAX),
            FieldInput::Number(spec) => *spec,
        };
        let value = parse_number(text, &spec).map_err(|error| match error {
            NumberError::NotANumber => tr!("set.no-number", text = text.trim()),
            NumberError::OutOfRange => tr!(
                "set.range",
                least = spec.unit.format(spec.min),
                most = spec.unit.format(spec.max),
                text = text.trim()
            ),
        })?;
        Ok(value.unsigned_abs())
    }
}

/// A type of cluster option that can be set from a form field's validated integer value.
trait SetFromU64 {
    fn set(&mut self, value: u64);
}

impl SetFromU64 for u64 {
    fn set(&mut self, value: u64) {
        *self = value;
    }
}

impl SetFromU64 for u32 {
    fn set(&mut self, value: u64) {
        *self = u32::try_from(value).unwrap_or(u32::MAX);
    }
}

impl SetFromU64 for usize {
    fn set(&mut self, value: u64) {
        *self = usize::try_from(value).unwrap_or(usize::MAX);
    }
}

impl SetFromU64 for bool {
    fn set(&mut self, value: u64) {
        *self = value != 0;
    }
}

impl SetFromU64 for ReadMode {
    fn set(&mut self, value: u64) {
        *self = match value {
            0 => ReadMode::Safe,
            _ => ReadMode::LeaseBased,
        };
    }
}

/// Returns the names of the Raft rules that are disabled in `options`.
pub(crate) fn disabled_rule_names(options: &WorldOptions) -> Vec<&'static str> {
    let off = options.raft.rules.switched_off();
    off.map(|rule: Rule| rule.info().name).collect()
}

/// Returns the names of the Raft rules that are disabled in a run, other than by its preset.
pub(crate) fn modified_rule_names(world: &quorum_cluster::World) -> Vec<&'static str> {
    let mut names = disabled_rule_names(world.options());
    names.retain(|name| !(world.uses_paper_preset() && *name == Rule::NoopAtStart.info().name));
    names
}
