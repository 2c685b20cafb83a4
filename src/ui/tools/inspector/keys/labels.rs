//! The state of a key at a member, in words and signs.

use crate::view::Names;
use crate::view::inspector::keys::{DifferingReplica, KeyState, Lag, ValueFormat};
use crate::words::{key, tr, tr_with};

/// A sign for a member that is behind, ahead, or contradicts.
pub fn lag_symbol(lag: Lag) -> &'static str {
    match lag {
        Lag::Behind => "↓",
        Lag::Ahead => "↑",
        Lag::Conflict => "✕",
    }
}

/// What a member has of a key.
pub fn describe_key_state(state: &KeyState) -> String {
    match state {
        KeyState::There {
            value, modified, ..
        } => tr!("keys.there", value = value, revision = modified),
        KeyState::Deleted(revision) => tr!("keys.was-deleted", revision = revision),
        KeyState::Absent => tr!("keys.absent").to_owned(),
    }
}

/// What another member has instead.
pub fn describe_lag(other: &DifferingReplica, names: &Names) -> String {
    let key = match other.lag {
        Lag::Behind => key!("keys.lag.behind"),
        Lag::Ahead => key!("keys.lag.ahead"),
        Lag::Conflict => key!("keys.lag.conflict"),
    };
    let (member, state) = (names.member(other.member), describe_key_state(&other.there));
    tr_with(key, &[("member", &member), ("there", &state)])
}

/// The name of a value's format.
pub fn value_format_label(kind: ValueFormat) -> &'static str {
    tr(match kind {
        ValueFormat::Text => key!("keys.kind.text"),
        ValueFormat::Json => key!("keys.kind.json"),
        ValueFormat::Yaml => key!("keys.kind.yaml"),
        ValueFormat::Binary => key!("keys.kind.binary"),
    })
}
