//! Integration tests for `quorum_raft`: the Raft paper rule by rule (`paper`), Ongaro's dissertation by section, each
//! rule enabled and disabled (`rules`), golden-file scenarios (`stories`), and randomized runs.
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
