//! What only a browser can do: the rest of the effects, background work, and what the embedding page is told.

use super::{App, AppMessage, send_after};
use crate::ui::browser::{self, HostPage, download_text, fetch_text, focus};
use crate::ui::pages::HostSnapshot;
use crate::ui::player::Effect;
use crate::ui::tools::lesson;
use gloo_timers::callback::Timeout;
use yew::Context;

/// An embedded page measures its height at most this often, in milliseconds.
const HEIGHT_THROTTLE_MS: u32 = 300;

impl App {
    /// Carries out what the page has asked of the browser. What is about elements waits until they are drawn.
    pub(super) fn run_effects(&mut self) {
        for effect in std::mem::take(&mut self.page.effects) {
            match (effect, &self.host) {
                (Effect::Fetch(url, on_load), _) => fetch_text(&url, on_load),
                (Effect::PushQuery(query), _) => browser::push_query(&query),
                (Effect::OpenInNewTab(link), _) => browser::open_in_new_tab(&link),
                (Effect::Download(name, text), _) => download_text(&name, &text),
                (Effect::SaveLocal(key, text), _) => browser::save_local(&key, &text),
                (Effect::RespondToHost(id, answer), Some(host)) if host.is_connected() => {
                    host.respond(id, answer);
                }
                (deferred, _) => self.page.effects.push(deferred),
            }
        }
    }

    /// Moves the focus, and scrolls, once the page is drawn.
    pub(super) fn run_post_render_effects(&mut self) {
        let mut selectors = None;
        self.page.effects.retain(|effect| match effect {
            Effect::Focus(wanted) => {
                selectors = Some(*wanted);
                false
            }
            Effect::Print => {
                // The browser stands still while its dialog is open, so Yew finishes first.
                Timeout::new(0, browser::print).forget();
                false
            }
            _ => true,
        });
        if let Some(selectors) = selectors {
            focus(selectors);
            lesson::scroll_after_focus(selectors);
        }
    }

    /// Schedules [`AppMessage::ReportHeight`], which tells the embedding page how high this one has to be.
    pub(super) fn schedule_height_report(&mut self, ctx: &Context<Self>) {
        if self.host.as_ref().is_some_and(HostPage::is_connected) && self.height_timer.is_none() {
            self.height_timer = Some(send_after(
                ctx,
                HEIGHT_THROTTLE_MS,
                AppMessage::ReportHeight,
            ));
        }
    }

    /// Schedules the next slice of background work: searches, comparisons, proofs. The page can react to a person in
    /// between.
    pub(super) fn schedule_background(&mut self, ctx: &Context<Self>) {
        let work = self.page.background_work();
        if let Some((_, delay_ms)) = work.filter(|_| self.background_timer.is_none()) {
            self.background_timer = Some(send_after(ctx, delay_ms, AppMessage::RunBackgroundWork));
        }
    }

    /// Begins to load the chunks of the program that the page wants.
    pub(super) fn load_chunks(&mut self, ctx: &Context<Self>) {
        for chunk in self.page.chunks_to_load() {
            if !self.loading_chunks.contains(&chunk) {
                self.loading_chunks.push(chunk);
                ctx.link().send_future(async move {
                    chunk.load().await;
                    AppMessage::ChunkLoaded(chunk)
                });
            }
        }
        if self.loading_chunks.is_empty() && !std::mem::replace(&mut self.has_loaded_chunks, true) {
            browser::set_root_attribute("data-settled", "");
        }
    }

    /// Tells the embedding page what has happened.
    pub(super) fn notify_host(&mut self) {
        let Some(host) = self.host.as_ref().filter(|host| host.is_connected()) else {
            return;
        };
        let now = HostSnapshot::capture(self.page);
        for (event, details) in self.reported_to_host.diff_events(&now) {
            host.send_event(event, details);
        }
        self.reported_to_host = now;
    }
}
