//! Deprecated aliases that keep released names working. Quorum itself does not use them.

use crate::auth::Caller;
use crate::error::KvError;
use crate::lease::LeaseId;
use crate::range::KeyRange;
use crate::request::Request;
use crate::response::KeyValue;
use crate::store::Store;

quorum_base::deprecated_aliases! {
    "DecodeError" => pub use quorum_base::codec::DecodeError as CodeError;
}

impl Request {
    quorum_base::deprecated_aliases! {
        "Request::validate_with_open_range_check" => pub fn validate_and(&self, include_open_ranges: bool) -> Result<(), KvError> { self.validate_with_open_range_check(include_open_ranges) }
        "Request::quota_cost" => pub fn cost(&self) -> u64 { self.quota_cost() }
    }
}

impl Store {
    quorum_base::deprecated_aliases! {
        "Store::into_restored_from_backup" => pub fn restored(self, revision_bump: u64) -> Store { self.into_restored_from_backup(revision_bump) }
        "Store::changes_since_older_clone" => pub fn since_copy(&self, earlier: &Store) -> Option<impl Iterator<Item = &KeyValue>> { self.changes_since_older_clone(earlier) }
        "Store::latest_versions" => pub fn newest(&self) -> impl Iterator<Item = &KeyValue> { self.latest_versions() }
        "Store::version_count" => pub fn versions(&self) -> usize { self.version_count() }
        "Store::db_record_count" => pub fn records(&self) -> u64 { self.db_record_count() }
        "Store::advance_v2_index" => pub fn count_v2_records(&mut self, count: u64) { self.advance_v2_index(count) }
        "Store::check_permission" => pub fn check(&self, caller: &Caller, request: &Request) -> Result<(), KvError> { self.check_permission(caller, request) }
        "Store::check_read_permission" => pub fn check_range(&self, caller: &Caller, range: &KeyRange) -> Result<(), KvError> { self.check_read_permission(caller, range) }
        "Store::check_lease_keys_read_permission" => pub fn check_lease_keys(&self, caller: &Caller, lease: LeaseId) -> Result<(), KvError> { self.check_lease_keys_read_permission(caller, lease) }
    }
}
