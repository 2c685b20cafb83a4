//! Tests of the narrator. `oracle`, `labels`, `truth` and `fork` use only the engine and the types that they check.

mod coverage;
mod experiments;
mod fork;
mod labels;
mod log_notes;
mod oracle;
mod random;
mod receiver_checks;
mod reported;
mod states_view;
mod step_stops;
mod stepping;
mod tour;
mod truth;
