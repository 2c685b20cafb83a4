//! Tests of the narrator. `oracle`, `labels`, `truth` and `fork` use only the engine and the types that they check.

mod fork;
mod labels;
mod oracle;
mod random;
mod reported;
mod truth;
