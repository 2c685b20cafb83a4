//! Deprecated items of [`crate::inspector::keys`].

use crate::explanations::inspector::keys::{
    DifferingReplica, FormattedValue, KeyDetails, KeyQuery, escape_bytes, format_value, keys_view,
    matching_keys,
};

quorum_base::deprecated_aliases! {
    "DifferenceCause" => pub use crate::explanations::inspector::keys::DifferenceCause as Lag;
    "DifferingReplica" => pub type Elsewhere = DifferingReplica;
    "FormattedValue" => pub type Formatted = FormattedValue;
    "KeyDetails" => pub type KeyPage = KeyDetails;
    "KeyQuery" => pub type Wanted = KeyQuery;
    "KeyState" => pub use crate::explanations::inspector::keys::KeyState as Standing;
    "ValueFormat" => pub use crate::explanations::inspector::keys::ValueFormat as Kind;
    "escape_bytes" => pub fn legible(bytes: &[u8]) -> String { escape_bytes(bytes) }
    "format_value" => pub fn formatted(value: &[u8]) -> crate::explanations::inspector::keys::FormattedValue { format_value(value) }
    "keys_view" => pub fn page(world: &quorum_cluster::World, query: &crate::explanations::inspector::keys::KeyQuery, listed: &[bytes::Bytes], rows: (usize, usize), open: Option<&bytes::Bytes>) -> crate::explanations::inspector::keys::KeysView { keys_view(world, query, listed, rows, open) }
    "matching_keys" => pub fn listing(world: &quorum_cluster::World, query: &crate::explanations::inspector::keys::KeyQuery) -> Vec<bytes::Bytes> { matching_keys(world, query) }
}
