//! Spreads the re-rendering of panels over alternate frames.
//!
//! Under steady load, the simulation changes faster than users can follow, and a full render takes longer than one
//! display refresh. So the stage (cluster diagram), the status line and the logs render in every frame, and the other
//! panels, in two halves, in every second frame.

use std::cell::RefCell;
use yew::prelude::*;

/// A part of the page that re-renders only in every second frame under steady load.
#[derive(Clone, Copy)]
pub enum Slot {
    /// The inspector, which is the first half. All other slots are the second half.
    Inspector,
    TopBar,
    /// The write form or the console.
    WriteForm,
    Timeline,
    Clock,
}

const SLOT_COUNT: usize = 5;

/// A cache of each [`Slot`]'s last `Html`, and the choice of which half of the slots re-renders in this frame.
#[derive(Default)]
pub struct RenderSlots {
    is_alternating: bool,
    is_second_half: bool,
    /// Whether the result of user input has yet to be rendered.
    has_pending_input: bool,
    /// Whether one half of the slots has yet to render the latest changes.
    has_stale_half: bool,
    cache: RefCell<[Html; SLOT_COUNT]>,
}

impl RenderSlots {
    /// Makes the next render include all slots, even if a clock tick comes first.
    pub fn invalidate_all(&mut self) {
        self.is_alternating = false;
        self.has_pending_input = true;
    }

    /// Records that the page has rendered. Call it from the root component's `rendered`.
    pub fn mark_rendered(&mut self) {
        self.has_pending_input = false;
    }

    /// Starts a frame, which re-renders only half of the slots if `busy`. Returns whether to re-render at all: if the
    /// state has `changed`, or a half is still stale.
    pub fn begin_frame(&mut self, busy: bool, changed: bool) -> bool {
        let busy = busy && !self.has_pending_input;
        let should_render = changed || self.has_stale_half;
        if should_render {
            self.is_alternating = busy;
            self.is_second_half ^= busy;
            self.has_stale_half = busy && changed;
        }
        should_render
    }

    /// Calls `view` if the slot re-renders in this frame, and otherwise returns its cached `Html`.
    pub fn render(&self, slot: Slot, view: impl FnOnce() -> Html) -> Html {
        let cached = &mut self.cache.borrow_mut()[slot as usize];
        let second = !matches!(slot, Slot::Inspector);
        if !self.is_alternating || second == self.is_second_half {
            *cached = view();
        }
        cached.clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns whether each half of the slots re-renders.
    fn rendered_halves(slots: &RenderSlots) -> [bool; 2] {
        [Slot::Inspector, Slot::Clock].map(|slot| {
            let mut rendered = false;
            let _ = slots.render(slot, || {
                rendered = true;
                Html::default()
            });
            rendered
        })
    }

    #[test]
    fn halves_alternate_under_load() {
        let mut slots = RenderSlots::default();
        assert_eq!(rendered_halves(&slots), [true, true]);
        assert!(slots.begin_frame(true, true));
        let first = rendered_halves(&slots);
        assert_ne!(first[0], first[1]);
        assert!(slots.begin_frame(true, true));
        assert_eq!(rendered_halves(&slots), [first[1], first[0]]);
        assert!(slots.begin_frame(false, true));
        assert_eq!(rendered_halves(&slots), [true, true]);
    }

    #[test]
    fn stale_half_renders_once_after_changes_stop() {
        let mut slots = RenderSlots::default();
        assert!(!slots.begin_frame(true, false));
        slots.begin_frame(true, true);
        let first = rendered_halves(&slots);
        assert!(slots.begin_frame(true, false));
        assert_eq!(rendered_halves(&slots), [first[1], first[0]]);
        assert!(!slots.begin_frame(true, false));
    }

    #[test]
    fn user_input_renders_all_slots() {
        let mut slots = RenderSlots::default();
        slots.begin_frame(true, true);
        slots.invalidate_all();
        assert_eq!(rendered_halves(&slots), [true, true]);
        slots.begin_frame(true, true);
        assert_eq!(rendered_halves(&slots), [true, true], "input is pending");
        slots.mark_rendered();
        slots.begin_frame(true, true);
        assert_ne!(rendered_halves(&slots), [true, true]);
    }
}
