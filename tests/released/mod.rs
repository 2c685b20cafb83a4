//! What was promised with the first release: a program that was written for it compiles and works, and what people
//! stored with it opens whole and plays as it did. Nothing in this folder changes, it only grows.
#![allow(deprecated, reason = "released names are the subject")]

mod blocks;
#[allow(unused_imports, reason = "that they can be imported is the test")]
mod facade;
mod forms;
#[allow(unused_imports, reason = "that they can be imported is the test")]
mod globs;
mod homework;
mod message_keys;
#[rustfmt::skip]
#[allow(unused_imports, reason = "that they can be imported is the test")]
mod names;
mod program;
mod proofs;
mod stored;
mod story;
mod timeline;
