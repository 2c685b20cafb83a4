//! End-to-end tests of simulated clusters and their clients. Most use a `Session`, which runs the checkers after every
//! step.

mod check;
mod etcd;
mod operators;
mod random_worlds;
mod timeline;
mod world;

#[path = "../../../../tests/support"]
#[allow(dead_code, reason = "each test binary uses only some helpers")]
mod support {
    pub(crate) mod files;
    pub(crate) mod sessions;
}
