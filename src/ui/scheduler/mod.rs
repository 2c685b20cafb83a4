//! The render scheduler, which replaces Yew's usual re-rendering during playback.
//!
//! A Yew animation usually re-renders on every frame. Here that saturates the main thread: with a re-render every 16 ms,
//! it was 94 % busy and managed only 36 layouts a second. With this scheduler, it was 15 % busy. (Chromium's
//! `TaskDuration`, median of five alternating 3 s runs on two cores without a GPU. The workbench played five members at
//! 1/20 of real time, with 50 writes per simulated second.)
//!
//! - **The browser animates steady motion** with the Web Animations API. A message or the playhead gets two positions
//!   and two times ([`MotionKind`]), and moves without re-renders. A speed change or late frame restarts the motion.
//! - **Yew re-renders about three times a second** ([`FrameSchedule`]), and less often on a slow machine. That rises to
//!   ten times when a role changes, when a log advances after an idle period, or when messages are too fast to follow.
//!   User input is applied at the simulated time on screen, and is rendered immediately.
//! - **The stage (cluster diagram) looks ahead.** A copy of the simulation runs until after the next render
//!   ([`quorum_view::stage::LookAhead`]), so that future messages can be rendered hidden and start on time, and the
//!   next role change can schedule a render. Nothing else uses these predictions.
//! - **The simulation advances in slices of at most one screen frame** ([`FrameClock`]), so input stays responsive. A
//!   machine that is too slow falls behind. The browser may paint between a slice and its render. A render is never
//!   split, because each DOM change costs some milliseconds, however small it is.
//! - **Under steady load, the side panels alternate** ([`RenderSlots`]), except on slow machines, where renders are rare.
//!   The stage, the status line and the logs are always rendered.
//! - **Large subtrees are skipped if their props are unchanged** ([`memo()`], [`Shared`]).

mod clock;
mod memo;
mod motion;
mod render_slots;
mod schedule;
mod shared;

pub(crate) use clock::{FrameClock, PlaybackState, Tick};
pub(crate) use memo::{Memo, keyed_memo, memo};
pub(crate) use motion::{Animator, FrozenAt, MessagePath, MotionKind, view_animated};
pub(crate) use render_slots::{RenderSlots, Slot};
pub(crate) use schedule::{FrameSchedule, MAX_WALL_US_PER_FRAME, NextChanges};
pub(crate) use shared::{Shared, SharedList};
