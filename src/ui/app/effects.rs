//! The root component's side effects: runs the `Effect`s that need browser APIs, schedules background work, loads Wasm
//! chunks, and sends events to the page that embeds the app in an iframe.

use super::{App, AppMessage, send_after};
use crate::ui::browser::{self, HostPage, download_text, fetch_text, focus};
use crate::ui::pages::ReportedState;
use crate::ui::pages::chunks::needs::chunks_to_load;
use crate::ui::player::Effect;
use crate::ui::tools::lesson;
use gloo_timers::callback::Timeout;
use quorum_words::tr;
use yew::Context;

/// The minimum time between two height reports to the host page.
const HEIGHT_REPORT_THROTTLE_MS: u32 = 300;

impl App {
    /// Runs the queued effects that need browser APIs, except those that must wait until Yew has updated the DOM.
    pub(super) fn run_effects(&mut self) {
        for effect in std::mem::take(&mut self.page.effects) {
            match (effect, &self.host) {
                (Effect::Fetch(url, on_load), _) => fetch_text(&url, on_load),
                (Effect::PushUrl(url), _) => browser::set_url(&url, true),
                (Effect::ReplaceUrl(url), _) => browser::set_url(&url, false),
                (Effect::Reload(url), _) => browser::reload(&url),
                (Effect::OpenFiles(files), _) => self.page.open_files(files),
                (Effect::OpenInNewTab(link), _) => {
                    if !browser::open_app_in_new_tab(&link) {
                        self.page
                            .tools
                            .share
                            .report_failure(tr!("share.tab-blocked").to_owned());
                    }
                }
                (Effect::Download(name, text), _) => download_text(&name, &text),
                (Effect::SaveLocal(key, text), _) => browser::save_local(&key, &text),
                (Effect::ShowImportResult(text), _) => browser::show_import_result(text),
                (Effect::RespondToHost(id, answer), Some(host)) if host.is_connected() => {
                    host.respond(id, answer);
                }
                (deferred, _) => self.page.effects.push(deferred),
            }
        }
    }

    pub(super) fn has_pending_focus(&self) -> bool {
        let mut effects = self.page.effects.iter();
        effects.any(|it| matches!(it, Effect::Focus(_)))
    }

    /// Runs the effects that need the updated DOM: focusing, scrolling and printing.
    pub(super) fn run_post_render_effects(&mut self) {
        let mut selectors = None;
        self.page.effects.retain(|effect| match effect {
            Effect::Focus(selector) => {
                selectors = Some(*selector);
                false
            }
            Effect::Print => {
                // The print dialog blocks the main thread, so let Yew finish first.
                Timeout::new(0, browser::print).forget();
                false
            }
            _ => true,
        });
        if let Some(selectors) = selectors {
            focus(selectors);
            lesson::scroll_lesson_text(selectors);
        }
    }

    /// Schedules a report of the app's height to the page that embeds it in an iframe. Does nothing if no such page is
    /// connected or a report is already pending.
    pub(super) fn schedule_height_report(&mut self, ctx: &Context<Self>) {
        if self.host.as_ref().is_some_and(HostPage::is_connected) && self.height_timer.is_none() {
            let timer = send_after(ctx, HEIGHT_REPORT_THROTTLE_MS, AppMessage::ReportHeight);
            self.height_timer = Some(timer);
        }
    }

    /// Schedules the next slice of background work (searches, comparisons, grading). Input is handled between slices.
    pub(super) fn schedule_background(&mut self, ctx: &Context<Self>) {
        let work = self.page.next_tool_work_message();
        if let Some((_, delay_ms)) = work.filter(|_| self.background_timer.is_none()) {
            self.background_timer = Some(send_after(ctx, delay_ms, AppMessage::RunBackgroundWork));
        }
    }

    /// Starts loading the Wasm chunks that the page needs. Each sends [`AppMessage::ChunkLoaded`] when it settles.
    pub(super) fn load_chunks(&mut self, ctx: &Context<Self>) {
        for chunk in chunks_to_load(self.page) {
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

    /// Sends the host page (around the iframe) an event for each state change since the last call, such as a new
    /// leader.
    pub(super) fn notify_host(&mut self) {
        let Some(host) = self.host.as_ref().filter(|host| host.is_connected()) else {
            return;
        };
        let now = ReportedState::capture(self.page);
        for (event, details) in self.reported_to_host.diff_events(&now) {
            host.send_event(event, details);
        }
        self.reported_to_host = now;
    }
}
