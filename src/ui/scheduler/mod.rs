//! Keeps the page smooth: decides when a frame is made, which tools are drawn in it, what the browser animates, and how
//! far the stage looks ahead. Parts say what they show; they do not know when they are drawn.
//!
//! - **The browser animates steady movements.** A message, the playhead and the sequence view get an animation with two
//!   positions and two times ([`MotionKind`]); the program draws nothing in between. When the clock deviates from an
//!   animation (another speed, a late frame), the animation is restarted.
//! - **The program draws three times a second.** It draws less often on a machine where that takes long, and up to ten
//!   times a second when a member changes its role, when a log or a command advances after a quiet time, or when the
//!   run is too fast to follow a message ([`FrameSchedule`]). Whoever steps, seeks, pauses or acts does so at the moment
//!   that they see, and sees the whole result at once.
//! - **No turn of the run takes longer than a frame on the screen** ([`FrameClock::carry_over`]). Then the page draws and handles
//!   input, and what is left comes in the next turn. If the machine is too slow for the speed, the run falls behind.
//! - **The stage looks ahead.** While the run plays, a copy of it is run until after the next frame
//!   ([`crate::view::stage::look_ahead`]). Messages that will be sent are drawn in advance, hidden until their time,
//!   and the next change of a member's role decides when the next frame is drawn. Nothing else knows the future.
//! - **Under a steady load** the inspector and the edges of the page take turns ([`RenderSlots`]); the stage, the sentence
//!   and the logs do not. On a slow machine nothing takes turns, since frames are rare there.
//! - **What is large, and mostly stays as it is, is drawn again only if its data has changed** ([`memo()`], [`Shared`]).
//! - **The browser can draw a frame between advancing the run and drawing it** ([`FrameClock`]), so that neither blocks the
//!   browser longer than necessary. Splitting up the drawing itself does not pay: each change of the page costs the
//!   browser some milliseconds, however small it is.

mod clock;
mod memo;
mod motion;
mod render_slots;
mod schedule;
mod shared;

pub use clock::{FrameClock, PlaybackState, Tick};
pub use memo::{Memo, keyed_memo, memo};
pub use motion::{Animator, FrozenAt, MessagePath, MotionKind, view_animated};
pub use render_slots::{RenderSlots, Slot};
pub use schedule::{FrameSchedule, MAX_FRAME_US, NextChanges};
pub use shared::{Shared, SharedList};
