//! Items that exist only because they were released. The project itself uses none of them.
#![allow(deprecated, reason = "aliases refer to each other")]

use crate::behaviour::Behaviour;
use crate::codec::Coder;
use crate::phrase::Phrase;
use crate::sort::CollectByInsert;
use crate::text::{NotText, decode_text, escape_markup};

crate::deprecated_aliases! {
    "codec" => pub mod code { pub use crate::{choices, codec::*, fields}; }
    "Localize" => pub use crate::phrase::Localize as Say;
    "decode_text" => pub fn text_of(bytes: Vec<u8>) -> Result<String, NotText> { decode_text(bytes) }
    "escape_markup" => pub fn markup(text: &str) -> String { escape_markup(text) }
}

impl Behaviour {
    crate::deprecated_aliases! {
        "Behaviour::revoking_lease_is_not_renewed" => pub fn leases_end_once(self) -> bool { self.revoking_lease_is_not_renewed() }
        "Behaviour::clients_retry_like_etcd" => pub fn clients_repeat_as_etcds(self) -> bool { self.clients_retry_like_etcd() }
        "Behaviour::txn_allows_put_with_open_ended_delete" => pub fn txn_may_put_and_delete_the_rest(self) -> bool { self.txn_allows_put_with_open_ended_delete() }
        "Behaviour::empty_disk_fails_startup" => pub fn empty_disk_refuses(self) -> bool { self.empty_disk_fails_startup() }
        "Behaviour::corrupt_wal_uses_etcd_error" => pub fn damage_fails_discovery(self) -> bool { self.corrupt_wal_uses_etcd_error() }
        "Behaviour::snapshot_send_defers_compaction" => pub fn snapshot_keeps_log(self) -> bool { self.snapshot_send_defers_compaction() }
        "Behaviour::port_closed_until_serving" => pub fn refuses_until_serving(self) -> bool { self.port_closed_until_serving() }
        "Behaviour::startup_fast_forwards_election" => pub fn start_looks_for_others(self) -> bool { self.startup_fast_forwards_election() }
        "Behaviour::own_restart_resets_connection_age" => pub fn connections_have_two_ends(self) -> bool { self.own_restart_resets_connection_age() }
        "Behaviour::responses_report_applied_term" => pub fn applied_term_is_told(self) -> bool { self.responses_report_applied_term() }
        "Behaviour::first_keep_alive_has_timeout" => pub fn keep_alive_gives_up(self) -> bool { self.first_keep_alive_has_timeout() }
        "Behaviour::member_add_skips_member_list" => pub fn member_add_asks_once(self) -> bool { self.member_add_skips_member_list() }
        "Behaviour::parses_endpoints_like_etcdctl" => pub fn endpoints_as_etcdctl(self) -> bool { self.parses_endpoints_like_etcdctl() }
        "Behaviour::checks_durability_on_start" => pub fn starts_are_checked(self) -> bool { self.checks_durability_on_start() }
        "Behaviour::removed_leader_keeps_leading" => pub fn removed_leader_stays(self) -> bool { self.removed_leader_keeps_leading() }
        "Behaviour::snapshot_counts_as_commit_update" => pub fn snapshot_tells_commit(self) -> bool { self.snapshot_counts_as_commit_update() }
        "Behaviour::endpoint_prefers_default_port" => pub fn usual_port_is_meant(self) -> bool { self.endpoint_prefers_default_port() }
        "Behaviour::prefers_largest_cluster_leader" => pub fn largest_cluster_counts(self) -> bool { self.prefers_largest_cluster_leader() }
        "Behaviour::health_times_first_rpc_only" => pub fn health_is_one_question(self) -> bool { self.health_times_first_rpc_only() }
        "Behaviour::cluster_flag_reuses_certificates" => pub fn certificates_go_to_all(self) -> bool { self.cluster_flag_reuses_certificates() }
        "Behaviour::script_majority_excludes_removed_members" => pub fn removed_members_do_not_count(self) -> bool { self.script_majority_excludes_removed_members() }
        "Behaviour::attributes_data_loss_to_restore" => pub fn losses_have_a_cause(self) -> bool { self.attributes_data_loss_to_restore() }
        "Behaviour::checks_clusters_separately" => pub fn other_clusters_are_apart(self) -> bool { self.checks_clusters_separately() }
        "Behaviour::removed_member_exits_like_etcd" => pub fn removal_ends_as_etcds(self) -> bool { self.removed_member_exits_like_etcd() }
        "Behaviour::script_pending_covers_whole_command" => pub fn running_commands_are_pending(self) -> bool { self.script_pending_covers_whole_command() }
        "Behaviour::renamed_member_publishes_name" => pub fn new_names_are_announced(self) -> bool { self.renamed_member_publishes_name() }
    }
}

impl Phrase {
    crate::deprecated_aliases! {
        "Phrase::from_english" => pub fn words(english: &'static str) -> Phrase { Self::from_english(english) }
        "Phrase::render" => pub fn say(&self, template: &dyn Fn(&Phrase) -> &'static str) -> String { self.render(template) }
    }
}

impl<'a> Coder<'a> {
    crate::deprecated_aliases! {
        "Coder::is_decoding" => pub fn reads(&self) -> bool { self.is_decoding() }
        "Coder::reserve" => pub fn expect(&mut self, bytes: u64) { self.reserve(bytes) }
        "Coder::byte_string" => pub fn text(&mut self, bytes: &[u8]) -> &'a [u8] { self.byte_string(bytes) }
    }
}

#[doc(hidden)]
#[deprecated = "renamed to `impl_struct_codec`"]
#[macro_export]
macro_rules! fields {
    ($($input:tt)*) => { $crate::impl_struct_codec! { $($input)* } };
}

#[doc(hidden)]
#[deprecated = "renamed to `impl_enum_codec`"]
#[macro_export]
macro_rules! choices {
    ($($input:tt)*) => { $crate::impl_enum_codec! { $($input)* } };
}

#[doc(hidden)]
#[deprecated = "renamed to `impl_localized_display`"]
#[macro_export]
macro_rules! says {
    ($($input:tt)*) => { $crate::impl_localized_display! { $($input)* } };
}

#[doc(hidden)]
#[deprecated = "renamed to `CollectByInsert`"]
pub trait Gather: Iterator + Sized {
    fn gather<C: Default + Extend<Self::Item> + IntoIterator<Item = Self::Item>>(self) -> C {
        self.collect_by_insert()
    }
}

impl<I: Iterator> Gather for I {}

/// Deprecated items of [`crate::calendar`].
pub(crate) mod calendar {
    use crate::calendar::{
        SIMULATION_START, Timestamp, days_since_epoch, format_date, format_time,
    };

    crate::deprecated_aliases! {
        "Timestamp" => pub type Moment = Timestamp;
        "SIMULATION_START" => pub const BEGINNING: Timestamp = SIMULATION_START;
        "days_since_epoch" => pub fn days(year: i64, month: i64, day: i64) -> i64 { days_since_epoch(year, month, day) }
        "format_date" => pub fn day(at: Timestamp) -> String { format_date(at) }
        "format_time" => pub fn time(at: Timestamp, digits: usize) -> String { format_time(at, digits) }
    }
}

/// Deprecated items of [`crate::codec`].
pub(crate) mod codec {
    crate::deprecated_aliases! {
        "DecodeError" => pub use crate::codec::DecodeError as CodeError;
        "Codec" => pub use crate::codec::Codec as Code;
    }
}

/// Deprecated items of [`crate::pasted`].
pub(crate) mod pasted {
    use crate::pasted::parse_with_cleanup;
    use std::borrow::Cow;

    crate::deprecated_aliases! {
        "parse_with_cleanup" => pub fn read<T, E>(text: &str, parse: impl Fn(&str) -> Result<T, E>) -> (Cow<'_, str>, Result<T, E>) { parse_with_cleanup(text, parse) }
    }
}

/// Deprecated items of [`crate::varint`].
pub(crate) mod varint {
    use crate::varint::{zigzag_decode, zigzag_encode};

    crate::deprecated_aliases! {
        "zigzag_encode" => pub fn folded(value: i64) -> u64 { zigzag_encode(value) }
        "zigzag_decode" => pub fn unfolded(encoded: u64) -> i64 { zigzag_decode(encoded) }
    }
}
