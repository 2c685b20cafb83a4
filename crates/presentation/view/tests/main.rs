//! Integration tests of the view models on complete simulation runs: faults, frames, the Kubernetes demo and *Why?*
//! explanations.

mod faults;
mod kubernetes;
mod view;
mod why;

#[path = "../../../../tests/support"]
#[allow(dead_code, reason = "each test binary uses only some of the helpers")]
mod support {
    pub(crate) mod sessions;
}
