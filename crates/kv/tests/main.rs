//! Tests of the store: what each request does, with the words and numbers in transcripts of a real
//! etcd; and random requests, compared with a naive store.

mod alarms;
mod auth;
mod compaction;
mod encoding;
mod keys;
mod leases;
mod model;
mod naive;
mod naive_validate;
mod support;
mod txn;
mod v2;
mod watch;
