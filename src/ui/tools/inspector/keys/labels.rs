//! Labels and symbols for the state of a key on a member.

use quorum_view::Names;
use quorum_view::inspector::keys::{DifferenceCause, DifferingReplica, KeyState, ValueFormat};
use quorum_words::{key, tr, tr_with};

/// Returns the symbol that marks another member's copy of a key as older, newer or conflicting.
pub(crate) fn difference_symbol(lag: DifferenceCause) -> &'static str {
    match lag {
        DifferenceCause::Behind => "↓",
        DifferenceCause::Ahead => "↑",
        DifferenceCause::Conflict => "✕",
    }
}

/// Describes a key on one member: its value and revision, or that it is deleted or absent.
pub(crate) fn describe_key_state(state: &KeyState) -> String {
    match state {
        KeyState::Present {
            value,
            mod_revision,
            ..
        } => tr!("keys.there", value = value, revision = mod_revision),
        KeyState::Deleted(revision) => tr!("keys.was-deleted", revision = revision),
        KeyState::Absent => tr!("keys.absent").to_owned(),
    }
}

/// Describes how another member's copy of a key differs from the selected member's.
pub(crate) fn describe_difference(other: &DifferingReplica, names: &Names) -> String {
    let key = match other.cause {
        DifferenceCause::Behind => key!("keys.lag.behind"),
        DifferenceCause::Ahead => key!("keys.lag.ahead"),
        DifferenceCause::Conflict => key!("keys.lag.conflict"),
    };
    let (member, state) = (names.member(other.member), describe_key_state(&other.state));
    tr_with(key, &[("member", &member), ("there", &state)])
}

pub(crate) fn value_format_label(kind: ValueFormat) -> &'static str {
    tr(match kind {
        ValueFormat::Text => key!("keys.kind.text"),
        ValueFormat::Json => key!("keys.kind.json"),
        ValueFormat::Yaml => key!("keys.kind.yaml"),
        ValueFormat::Binary => key!("keys.kind.binary"),
    })
}
