//! What only a browser can do: the rest of the effects, background work, and what the embedding page is told.

use super::{App, AppMessage, later};
use crate::ui::browser::{self, Host, focus, load_text, save_file};
use crate::ui::pages::Reported;
use crate::ui::run::Effect;
use crate::ui::tools::lesson;
use gloo_timers::callback::Timeout;
use yew::Context;

/// An embedded page measures its height at most this often, in milliseconds.
const MEASURE_PAUSE_MS: u32 = 300;

impl App {
    /// Carries out what the page has asked of the browser. What is about elements waits until they are drawn.
    pub(super) fn carry_out(&mut self) {
        for effect in std::mem::take(&mut self.page.effects) {
            match (effect, &self.host) {
                (Effect::Load(address, tell), _) => load_text(&address, tell),
                (Effect::Address(query), _) => browser::go_to(&query),
                (Effect::Visit(link), _) => browser::open_page(&link),
                (Effect::Save(name, text), _) => save_file(&name, &text),
                (Effect::Remember(key, text), _) => browser::remember(&key, &text),
                (Effect::Answer(id, answer), Some(host)) if host.is_known() => {
                    host.answer(id, answer);
                }
                (later, _) => self.page.effects.push(later),
            }
        }
    }

    /// Moves the focus, and scrolls, once the page is drawn.
    pub(super) fn carry_out_drawn(&mut self) {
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
            lesson::settle(selectors);
        }
    }

    /// Schedules [`AppMessage::Measure`], which tells the embedding page how high this one has to be.
    pub(super) fn measure_later(&mut self, ctx: &Context<Self>) {
        if self.host.as_ref().is_some_and(Host::is_known) && self.measuring.is_none() {
            self.measuring = Some(later(ctx, MEASURE_PAUSE_MS, AppMessage::Measure));
        }
    }

    /// Schedules the next slice of background work: searches, comparisons, proofs. The page can react to a person in
    /// between.
    pub(super) fn schedule_background(&mut self, ctx: &Context<Self>) {
        let work = self.page.background();
        if let Some((_, pause_ms)) = work.filter(|_| self.background.is_none()) {
            self.background = Some(later(ctx, pause_ms, AppMessage::Background));
        }
    }

    /// Begins to load the chunks of the program that the page wants.
    pub(super) fn load_chunks(&mut self, ctx: &Context<Self>) {
        for chunk in self.page.wanted_chunks() {
            if !self.loading.contains(&chunk) {
                self.loading.push(chunk);
                ctx.link().send_future(async move {
                    chunk.load().await;
                    AppMessage::Arrived(chunk)
                });
            }
        }
        if self.loading.is_empty() && !std::mem::replace(&mut self.has_settled, true) {
            browser::mark_root("data-settled", "");
        }
    }

    /// Tells the embedding page what has happened.
    pub(super) fn tell_host(&mut self) {
        let Some(host) = self.host.as_ref().filter(|host| host.is_known()) else {
            return;
        };
        let now = Reported::of(self.page);
        for (event, details) in self.reported.until(&now) {
            host.tell(event, details);
        }
        self.reported = now;
    }
}
