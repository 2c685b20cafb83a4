//! Lazy loading of Wasm chunks: defers the messages that need a chunk, and shows loading and retry notices.

use super::{Page, TargetRoute};
use crate::lessons::{UiPart, is_script};
use crate::ui::browser::click_static_button;
use crate::ui::components::button;
use crate::ui::layout;
use crate::ui::player::{Chunk, Effect, Navigation, ViewId};
use crate::ui::tools::{Message, log_editor, share};
use crate::words::{Language, tr};
use yew::prelude::*;

/// The UI panels that can open without the workbench's Wasm chunk. The console and the *Logs* view show a placeholder
/// while their chunks load.
pub(super) const CORE_VIEWS: [ViewId; 5] = [
    ViewId::Stage,
    ViewId::Logs,
    ViewId::Log,
    ViewId::Write,
    ViewId::Console,
];

/// The messages that are waiting for a Wasm chunk, and the chunks that failed to load.
#[derive(Default)]
pub struct ChunkQueue {
    /// The waiting messages, oldest first.
    deferred_messages: Vec<Message>,
    /// The chunks that failed to load. They are retried only after a user action.
    failed_chunks: Vec<Chunk>,
}

/// Returns whether `message` only changes what the page shows.
fn is_navigation(message: &Message) -> bool {
    matches!(
        message,
        Message::Navigate(_)
            | Message::Layout(_)
            | Message::Cards(_)
            | Message::Experiments(_)
            | Message::LogEditor(log_editor::Message::Open | log_editor::Message::Run(_))
    )
}

impl Page {
    /// Returns the Wasm chunk that must be loaded before `message` can be handled.
    fn chunk_for_message(&self, message: &Message) -> Chunk {
        let for_view = |view: ViewId| match self.route.route_for_view(self, view) {
            TargetRoute::Unavailable => Chunk::Core,
            TargetRoute::ThisRoute if view == ViewId::Logs => Chunk::Controls,
            TargetRoute::ThisRoute if CORE_VIEWS.contains(&view) => Chunk::Core,
            TargetRoute::ThisRoute | TargetRoute::Workbench => Chunk::Workbench,
        };
        match message {
            Message::Navigate(Navigation::OpenView(view) | Navigation::ToggleView(view)) => {
                for_view(*view)
            }
            Message::Navigate(Navigation::Explain(_) | Navigation::ExplainStatusLine) => {
                for_view(ViewId::Why)
            }
            Message::Navigate(Navigation::StepSentence(_)) => Chunk::Controls,
            Message::Navigate(Navigation::ShowOperation(_)) => for_view(ViewId::Operations),
            Message::Navigate(Navigation::ToggleMemberView)
                if self.member_view_toggle().is_some() =>
            {
                Chunk::Workbench
            }
            Message::Layout(layout::Message::Print) => Chunk::Workbench,
            Message::Layout(layout::Message::ToggleSidebar) => for_view(self.layout.sidebar_tab),
            Message::Layout(layout::Message::SetLessonOnly(false)) => Chunk::Workbench,
            Message::Layout(layout::Message::SetLessonOnly(true)) => Chunk::Lesson,
            // The run must not play before it can be seen.
            Message::LogEditor(log_editor::Message::Run(_)) if !self.is_embedded => {
                Chunk::Workbench
            }
            // `Page::redirect_file_message` opens a script as a lesson.
            Message::Share(share::Message::FileRead(Ok(text))) if is_script(text) => Chunk::Lesson,
            Message::Layout(layout::Message::SetLanguage(language))
                if *language != Language::English =>
            {
                Chunk::Translations
            }
            _ => message.chunk(),
        }
    }

    /// Returns the message if its Wasm chunk is loaded. Otherwise queues it and returns `None`.
    pub(super) fn defer_unless_loaded(&mut self, message: Message) -> Option<Message> {
        if self.chunk_for_message(&message).is_loaded() {
            return Some(message);
        }
        if is_navigation(&message) {
            // Keep only the latest navigation, so that a second click on *Share* doesn't close the panel again.
            let deferred = &mut self.chunk_queue.deferred_messages;
            deferred.retain(|other| !is_navigation(other));
            self.retry_failed_chunks();
        }
        self.chunk_queue.deferred_messages.push(message);
        None
    }

    /// Returns the unloaded Wasm chunks that the current route, the next one or a deferred message needs.
    fn blocking_chunks(&self) -> Vec<Chunk> {
        let deferred = self.chunk_queue.deferred_messages.iter();
        [self.route.required_chunk(), self.chunk_for_location()]
            .into_iter()
            .chain(deferred.map(|message| self.chunk_for_message(message)))
            .filter(|chunk| !chunk.is_loaded())
            .collect()
    }

    /// Returns the Wasm chunks needed by the UI panels that the lesson step, embed or playground shows. During a
    /// lesson, `Chunk::Workbench` is left out, because it is prefetched anyway.
    fn visible_tool_chunks(&self) -> impl Iterator<Item = Chunk> {
        let (lesson, shown) = (&self.tools.lesson, &self.layout.embed_views);
        let console = lesson.shows_ui_part(UiPart::Console) || shown.contains(&ViewId::Console);
        let workbench = shown.contains(&ViewId::Branches);
        let all = [
            (console, Chunk::Console),
            (workbench, Chunk::Workbench),
            (self.shows_logs_view(), Chunk::Controls),
            (self.layout.is_sharing(), Chunk::Export),
        ];
        all.into_iter()
            .filter_map(|(shows, chunk)| shows.then_some(chunk))
    }

    /// Returns the Wasm chunks to download now. If none is required, returns the next one that the route prefetches.
    pub fn chunks_to_load(&self) -> Vec<Chunk> {
        let is_due = |chunk: &Chunk| !chunk.is_loaded() && !self.has_chunk_failed(*chunk);
        let blocking = self.blocking_chunks().into_iter();
        let needed = blocking
            .chain(self.visible_tool_chunks())
            .chain(self.host_calls.missing_chunk());
        let mut wanted: Vec<Chunk> = needed.filter(is_due).collect();
        if wanted.is_empty() {
            wanted.extend(
                self.route
                    .prefetched_chunks(self)
                    .iter()
                    .copied()
                    .find(is_due),
            );
        }
        wanted
    }

    /// Handles the messages that were waiting for `chunk`, or records its failure. Call it whenever a download ends.
    pub fn on_chunk_settled(&mut self, chunk: Chunk) {
        if !chunk.is_loaded() {
            return self.chunk_queue.failed_chunks.push(chunk);
        }
        self.refresh();
        if chunk == Chunk::Console && self.layout.is_open(ViewId::Console) {
            // The user opened the console while it showed a placeholder. Another field keeps the focus.
            self.effects.push(Effect::Focus(
                "input:focus, textarea:focus, select:focus, .workbench #console-line",
            ));
        }
        for message in std::mem::take(&mut self.chunk_queue.deferred_messages) {
            if self.chunk_for_message(&message).is_loaded() {
                self.update(message);
            } else {
                self.chunk_queue.deferred_messages.push(message);
            }
        }
    }

    /// Returns whether the last attempt to load `chunk` failed.
    pub(super) fn has_chunk_failed(&self, chunk: Chunk) -> bool {
        self.chunk_queue.failed_chunks.contains(&chunk)
    }

    pub(super) fn retry_failed_chunks(&mut self) {
        self.chunk_queue.failed_chunks.clear();
    }

    /// Returns whether a click on *Why?* is waiting for a Wasm chunk.
    pub(super) fn is_answer_loading(&self) -> bool {
        let mut deferred = self.chunk_queue.deferred_messages.iter();
        deferred.any(|it| {
            matches!(
                it,
                Message::Navigate(Navigation::Explain(_) | Navigation::ExplainStatusLine)
            )
        })
    }

    /// Returns whether the console is open, but its Wasm chunk is still on its way.
    pub fn is_console_loading(&self) -> bool {
        self.layout.is_open(ViewId::Console)
            && !Chunk::Console.is_loaded()
            && !self.has_chunk_failed(Chunk::Console)
    }

    /// Discards the deferred messages. Returns whether there were any.
    pub(super) fn drop_deferred_messages(&mut self) -> bool {
        !std::mem::take(&mut self.chunk_queue.deferred_messages).is_empty()
    }

    /// Returns whether the Wasm chunk of the current route is loaded.
    pub(super) fn is_route_loaded(&self) -> bool {
        self.route.required_chunk().is_loaded()
    }

    /// Renders a loading notice, or an error with retry and reload buttons if any of `chunks` failed to load.
    fn view_chunk_status(&self, chunks: &[Chunk]) -> Html {
        if chunks.iter().any(|chunk| self.has_chunk_failed(*chunk)) {
            html! {
                <>
                    <p>{tr!("chunk.failed")}</p>
                    {button("btn", tr!("chunk.again"), layout::Message::RetryChunks)}
                    <button type="button" class="btn" onclick={|_| click_static_button("reload")}>{tr!("chunk.reload")}</button>
                </>
            }
        } else {
            html! { <p>{tr!("chunk.loading")}</p> }
        }
    }

    /// Calls `render` if `chunk` is loaded, and otherwise renders a loading placeholder.
    pub(super) fn view_when_loaded(&self, chunk: Chunk, render: fn(&Page) -> Html) -> Html {
        if chunk.is_loaded() {
            render(self)
        } else {
            html! { <div class="chunk-place" role="status">{self.view_chunk_status(&[chunk])}</div> }
        }
    }

    /// Renders the loading banner while the route or a deferred message waits for a Wasm chunk.
    pub(super) fn view_loading_banner(&self) -> Html {
        let chunks = self.blocking_chunks();
        html! {
            if !chunks.is_empty() {
                <div class="address-note chunk-note" role="status">
                    {self.view_chunk_status(&chunks)}
                    if self.is_route_loaded() && self.chunk_for_location().is_loaded() { {button("btn", tr!("new.cancel"), layout::Message::Escape)} }
                </div>
            }
        }
    }
}
