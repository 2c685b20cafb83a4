//! Plans the animation of a run: the positions to draw, and the time for which each one is shown.
//!
//! An animation plays at [automatic speed](quorum_view::auto_speed), with two differences. Idle time is cut, and every sentence
//! gets its reading time, because a reader can't pause a GIF. `pacer` applies these rules, and `clip` chooses the range.

mod clip;
mod markers;
mod pacer;
#[cfg(test)]
mod tests;

pub use clip::{CaptionedScript, Clip, RangeHandle};
pub use markers::ActionMarker;
pub use pacer::{AnimationFrame, Caption, MAX_DURATION_MS, MessageMotion};
