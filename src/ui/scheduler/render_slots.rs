//! Spreads the re-rendering of panels over alternate frames.
//!
//! Under steady load, the simulation changes faster than users can follow, and a full render takes longer than one
//! display refresh. So only the stage (cluster diagram), the status line and the logs render in every frame. The
//! remaining panels are split into two halves, which take turns.

use std::cell::RefCell;
use yew::prelude::*;

/// A part of the page that re-renders only in every second frame under steady load.
#[derive(Clone, Copy)]
pub(crate) enum Slot {
    /// The inspector panel. Under load, frames alternate between re-rendering this panel and all the other slots.
    Inspector,
    TopBar,
    /// The write form or the console.
    WriteForm,
    Timeline,
    Clock,
}

const SLOT_COUNT: usize = 5;

/// A cache of each [`Slot`]'s last `Html`. Under load, the slots are split into two halves that re-render in alternate
/// frames, and the skipped half is served from this cache.
#[derive(Default)]
pub(crate) struct RenderSlots {
    renders_slots_alternately: bool,
    is_second_group_turn: bool,
    /// Whether the result of user input has yet to be rendered.
    has_pending_input: bool,
    /// Whether the last frame skipped some slots although the state had changed, so that another frame is needed.
    has_stale_slots: bool,
    cache: RefCell<[Html; SLOT_COUNT]>,
}

impl RenderSlots {
    /// Makes the next render include all slots, even if a clock tick comes first.
    pub(crate) fn invalidate_all(&mut self) {
        self.renders_slots_alternately = false;
        self.has_pending_input = true;
    }

    /// Records that the page has rendered. Call it from the root component's `rendered`.
    pub(crate) fn after_page_render(&mut self) {
        self.has_pending_input = false;
    }

    /// Starts a frame. Returns `true` if a re-render is needed, because `changed` is set or a [`Slot`] is out of date.
    /// If `busy`, frames alternate between re-rendering the inspector and re-rendering the other slots.
    pub(crate) fn begin_frame(&mut self, busy: bool, changed: bool) -> bool {
        let busy = busy && !self.has_pending_input;
        let should_render = changed || self.has_stale_slots;
        if should_render {
            self.renders_slots_alternately = busy;
            self.is_second_group_turn ^= busy;
            self.has_stale_slots = busy && changed;
        }
        should_render
    }

    /// Calls `view` if the slot re-renders in this frame, and otherwise returns its cached `Html`.
    pub(crate) fn render_or_cached(&self, slot: Slot, view: impl FnOnce() -> Html) -> Html {
        let cached = &mut self.cache.borrow_mut()[slot as usize];
        let second = !matches!(slot, Slot::Inspector);
        if !self.renders_slots_alternately || second == self.is_second_group_turn {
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
            let _ = slots.render_or_cached(slot, || {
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
        slots.after_page_render();
        slots.begin_frame(true, true);
        assert_ne!(rendered_halves(&slots), [true, true]);
    }
}
