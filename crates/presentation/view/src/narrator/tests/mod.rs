//! Tests of the narrator. `oracle`, `labels`, `truth` and `fork` use only the engine and the types that they check.

mod experiments;
mod fork;
mod labels;
mod oracle;
mod random;
mod reads;
mod reported;
mod stepping;
mod truth;
