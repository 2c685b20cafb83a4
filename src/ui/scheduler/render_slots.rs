//! Decides which tools of the page are drawn in a frame.
//!
//! Under a steady load there is more news than anybody can follow, and drawing everything takes longer than a frame of
//! the screen. So the stage, the sentence and the logs are drawn each time, and of the rest one half at a time.

use std::cell::RefCell;
use yew::prelude::*;

/// A place of the page that takes turns.
#[derive(Clone, Copy)]
pub enum Slot {
    /// The inspector: the first half. The others are the second.
    Inspector,
    TopBar,
    /// The form, or the console.
    WriteForm,
    Timeline,
    Clock,
}

const SLOT_COUNT: usize = 5;

/// Says which half of the page is drawn, and remembers what each slot showed last.
#[derive(Default)]
pub struct RenderSlots {
    is_alternating: bool,
    is_second_half: bool,
    /// Whether a person has acted and does not see the result yet.
    has_pending_input: bool,
    /// Whether one half has not drawn the latest changes yet.
    has_stale_half: bool,
    cache: RefCell<[Html; SLOT_COUNT]>,
}

impl RenderSlots {
    /// Draws everything the next time, also if a frame comes in between.
    pub fn invalidate_all(&mut self) {
        self.is_alternating = false;
        self.has_pending_input = true;
    }

    /// Must be called when the page has been drawn.
    pub fn mark_rendered(&mut self) {
        self.has_pending_input = false;
    }

    /// Begins a frame, which draws only one half of the page if the run is `busy`. `changed`: whether anything has changed.
    /// Returns whether there is anything to draw.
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

    /// The content of a slot: drawn again if it is its turn, and otherwise as it was.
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

    /// Whether each half is drawn.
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
        assert_eq!(
            rendered_halves(&slots),
            [true, true],
            "it was not on the screen yet"
        );
        slots.mark_rendered();
        slots.begin_frame(true, true);
        assert_ne!(rendered_halves(&slots), [true, true]);
    }
}
