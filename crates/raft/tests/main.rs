//! The tests of `quorum_raft`: the paper sentence by sentence (`paper`), Ongaro's dissertation by section, each rule switched off
//! and on (`rules`), stories that a person can read, and random runs.
#![cfg(not(target_arch = "wasm32"))]

mod arithmetic;
mod basics;
mod chaos;
mod cluster;
mod dissertation;
mod driver;
mod hostile;
mod names;
mod paper;
mod print;
mod rules;
mod single_node;
mod smoke;
mod stories;
