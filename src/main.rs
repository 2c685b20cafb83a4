//! The web app, which runs only in a browser. Native builds compile it for its tests and docs.

#![recursion_limit = "512"]

#[cfg(any(target_arch = "wasm32", test, doc))]
mod ui;

fn main() {}
