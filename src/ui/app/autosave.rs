//! Decides when to save the run: after each action, and regularly during playback.

use super::{App, AppMessage, send_after};
use crate::ui::browser::{
    Listener, changed_storage_key, now_ms, set_root_attribute, student_key_prefix, window,
};
use crate::ui::router::Parameter;
use crate::ui::storage::{RunSlot, SavedWork};
use gloo_timers::callback::Timeout;
use yew::Context;
use yew::html::Scope;

/// The minimum time between two writes of the playback state.
const STATE_SAVE_INTERVAL_MS: f64 = 500.0;
/// The minimum time between any two writes, as a multiple of the last one's duration.
const WRITE_BACKOFF_FACTOR: f64 = 20.0;
/// The duration of a write up to which the next action is saved at once.
const FAST_WRITE_MS: f64 = 10.0;

#[derive(Default)]
pub(crate) struct Autosave {
    next_action_save_ms: f64,
    next_state_save_ms: f64,
    /// The timer of a postponed write.
    pub timer: Option<Timeout>,
    published_slot: Option<RunSlot>,
}

pub(super) fn listen_for_page_hide(link: Scope<App>) -> Listener {
    Listener::new(&window(), "pagehide", move |_: web_sys::Event| {
        // After a slow frame, Yew delivers messages from a timer, which no longer fires.
        if let Some(app) = link.get_component() {
            app.page.flush_actions();
        }
        link.send_message(AppMessage::PageHide);
    })
}

pub(super) fn listen_for_other_tabs(link: Scope<App>) -> Listener {
    Listener::new(&window(), "storage", move |event: web_sys::StorageEvent| {
        match changed_storage_key(&event) {
            Some(key) if SavedWork::has_key(&key) => {
                link.send_message(AppMessage::SavedWorkChanged)
            }
            Some(_) => {}
            None => link.send_message(AppMessage::StorageCleared),
        }
    })
}

impl App {
    /// Saves the run, or schedules that if the last write was too recent. Returns whether to re-render.
    pub(super) fn autosave(&mut self, ctx: &Context<Self>) -> bool {
        self.publish_slot();
        let (state, start_ms) = (&mut self.autosave, now_ms());
        let due_ms = if self.page.runs.has_unsaved_actions(&self.page.player) {
            state.next_action_save_ms
        } else {
            state.next_state_save_ms
        };
        if start_ms < due_ms {
            state.timer.get_or_insert_with(|| {
                send_after(ctx, (due_ms - start_ms) as u32 + 1, AppMessage::Autosave)
            });
            return false;
        }
        let has_notice = self.page.save_run();
        let end_ms = now_ms();
        state.next_action_save_ms =
            end_ms + (end_ms - start_ms - FAST_WRITE_MS) * WRITE_BACKOFF_FACTOR;
        state.next_state_save_ms = state
            .next_action_save_ms
            .max(end_ms + STATE_SAVE_INTERVAL_MS);
        state.timer = None;
        has_notice
    }

    /// Tells the crash dialog (`start/crash.js`) where the run is in browser storage, if it is there.
    pub(super) fn publish_slot(&mut self) {
        let of_lesson = self
            .page
            .location()
            .get(Parameter::Lesson)
            .map(|_| RunSlot::Lesson);
        let slot = of_lesson.or(self.page.player.policy.storage);
        if std::mem::replace(&mut self.autosave.published_slot, slot) != slot {
            let slot = slot.filter(|it| self.page.runs.is_persistent(*it));
            let prefix = slot.map(|it| student_key_prefix() + it.prefix());
            set_root_attribute("data-slot", &prefix.unwrap_or_default());
        }
    }
}
