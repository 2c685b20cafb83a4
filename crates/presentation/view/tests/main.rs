//! Tests what the page shows and says about whole runs: each fault, a moment, and the answers to "why?".

mod faults;
mod kubernetes;
mod view;
mod why;

#[path = "../../../../tests/support"]
#[allow(dead_code, reason = "each program needs some of it")]
mod support {
    pub mod sessions;
}
