//! Tests of the store. Most check one type of request against the messages and numbers in transcripts of a real etcd;
//! module headers name those transcripts (`tests/etcdctl/transcripts` in the repository root). `model` compares the
//! store with a naive reference implementation on random requests.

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
