//! Runs that guide the user: the playground with its tour and experiments, and scripts with captions.

pub mod playground;
pub mod scenarios;
