//! What happens while a chunk of the program is on its way: what needs it waits, and a note says so. Everything else goes on.

use super::{EmbedRoute, Page, Route, ViewPlacement};
use crate::lessons::{UiPart, is_script};
use crate::ui::browser::emit_static_click;
use crate::ui::components::button;
use crate::ui::layout;
use crate::ui::player::{Chunk, Navigation, ViewId};
use crate::ui::tools::{Message, share};
use crate::words::{Language, tr};
use yew::prelude::*;

/// The views that open without another chunk. The place of the console says by itself that it is being loaded.
pub(super) const CORE_VIEWS: [ViewId; 5] = [
    ViewId::Stage,
    ViewId::Cut,
    ViewId::Log,
    ViewId::Write,
    ViewId::Console,
];

#[derive(Default)]
pub struct ChunkQueue {
    /// In order of arrival.
    deferred_messages: Vec<Message>,
    /// The chunks that could not be loaded. They are tried again when somebody asks.
    failed_chunks: Vec<Chunk>,
}

fn unloaded(chunks: &[Chunk]) -> impl Iterator<Item = Chunk> {
    chunks.iter().copied().filter(|chunk| !chunk.is_loaded())
}

/// Whether a message only asks to see something.
fn is_navigation(message: &Message) -> bool {
    matches!(message, Message::Navigate(_) | Message::Layout(_))
}

impl Page {
    /// The chunks that have to be there before a message can be carried out.
    fn required_chunks(&self, message: &Message) -> &'static [Chunk] {
        let for_view = |view: ViewId| match self.route.placement(self, view) {
            ViewPlacement::Workbench => Chunk::FOR_WORKBENCH,
            ViewPlacement::ThisRoute if !CORE_VIEWS.contains(&view) => &[Chunk::Workbench],
            _ => &[],
        };
        match message {
            Message::Navigate(Navigation::Open(view) | Navigation::Toggle(view)) => for_view(*view),
            Message::Navigate(Navigation::Explain(_)) => for_view(ViewId::Why),
            Message::Navigate(Navigation::ShowOperation(_)) => for_view(ViewId::Operations),
            Message::Navigate(Navigation::ToggleMemberView) if self.can_open_member_view() => {
                Chunk::FOR_WORKBENCH
            }
            Message::Layout(layout::Message::ToggleSidebar) => for_view(self.layout.sidebar),
            Message::Layout(layout::Message::SetLessonOnly(false)) => Chunk::FOR_WORKBENCH,
            Message::Layout(layout::Message::SetLessonOnly(true)) => &[Chunk::Lesson],
            // `Page::reroute_message` opens a script as a lesson.
            Message::Share(share::Message::FileRead(Ok(text))) if is_script(text) => {
                &[Chunk::Lesson]
            }
            Message::Layout(layout::Message::SetLanguage(language))
                if *language != Language::English =>
            {
                &[Chunk::Translations]
            }
            _ => match message.chunk() {
                Chunk::Playground => &[Chunk::Playground],
                Chunk::Lesson => &[Chunk::Lesson],
                Chunk::Workbench => &[Chunk::Workbench],
                Chunk::Console => &[Chunk::Console],
                Chunk::Incident => Chunk::FOR_INCIDENT,
                Chunk::Core | Chunk::Translations => &[],
            },
        }
    }

    /// Returns the message if it can be carried out now. Otherwise it waits.
    pub(super) fn defer_unless_loaded(&mut self, message: Message) -> Option<Message> {
        if unloaded(self.required_chunks(&message)).next().is_none() {
            return Some(message);
        }
        if is_navigation(&message) {
            // Only the latest wish counts. So a second press of *Share* does not close it again.
            self.chunk_queue
                .deferred_messages
                .retain(|other| !is_navigation(other));
            self.retry_failed_chunks();
        }
        self.chunk_queue.deferred_messages.push(message);
        None
    }

    /// The chunks that somebody is waiting for: to see the page, or to have a message carried out.
    fn blocking_chunks(&self) -> Vec<Chunk> {
        let per_message = self
            .chunk_queue
            .deferred_messages
            .iter()
            .map(|message| self.required_chunks(message));
        let needed = std::iter::once(self.route.required_chunks()).chain(per_message);
        needed.flat_map(unloaded).collect()
    }

    /// The chunks that the step of a lesson, or an embedded cluster, would show something of. A lesson gets the workbench anyway.
    fn visible_tool_chunks(&self) -> impl Iterator<Item = Chunk> {
        let (lesson, shown) = (&self.tools.lesson, &self.layout.embed_views);
        let console = lesson.shows_part(UiPart::Console) || shown.contains(&ViewId::Console);
        let workbench = shown.contains(&ViewId::Branches);
        let all = [(console, Chunk::Console), (workbench, Chunk::Workbench)];
        all.into_iter()
            .filter_map(|(shows, chunk)| shows.then_some(chunk))
    }

    /// The chunks to load now. If nothing lacks, that is the next one of the workbench: it comes while people read.
    pub fn chunks_to_load(&self) -> Vec<Chunk> {
        let is_due =
            |chunk: &Chunk| !chunk.is_loaded() && !self.chunk_queue.failed_chunks.contains(chunk);
        let needed = self
            .blocking_chunks()
            .into_iter()
            .chain(self.visible_tool_chunks())
            .chain(self.host_calls.missing_chunk());
        let mut wanted: Vec<Chunk> = needed.filter(is_due).collect();
        // An embedded cluster has no way to the workbench, and compiling it would make the playground stutter.
        if wanted.is_empty() && self.route.name() != EmbedRoute.name() && !self.is_playground() {
            wanted.extend(Chunk::FOR_WORKBENCH.iter().copied().find(is_due));
        }
        wanted
    }

    /// Must be called when loading a chunk has ended, well or not. Carries out what has waited for it.
    pub fn on_chunk_settled(&mut self, chunk: Chunk) {
        if !chunk.is_loaded() {
            return self.chunk_queue.failed_chunks.push(chunk);
        }
        self.refresh();
        for message in std::mem::take(&mut self.chunk_queue.deferred_messages) {
            match unloaded(self.required_chunks(&message)).next() {
                Some(_) => self.chunk_queue.deferred_messages.push(message),
                None => self.update(message),
            }
        }
    }

    /// Whether the last attempt to load this chunk has failed.
    pub(super) fn has_chunk_failed(&self, chunk: Chunk) -> bool {
        self.chunk_queue.failed_chunks.contains(&chunk)
    }

    pub(super) fn retry_failed_chunks(&mut self) {
        self.chunk_queue.failed_chunks.clear();
    }

    /// Forgets what waits. Returns whether there was anything.
    pub(super) fn drop_deferred_messages(&mut self) -> bool {
        !std::mem::take(&mut self.chunk_queue.deferred_messages).is_empty()
    }

    /// Whether the page can be drawn.
    pub(super) fn is_route_loaded(&self) -> bool {
        unloaded(self.route.required_chunks()).next().is_none()
    }

    /// Says that these chunks are being loaded, or could not be.
    fn view_chunk_status(&self, chunks: &[Chunk]) -> Html {
        if chunks
            .iter()
            .any(|chunk| self.chunk_queue.failed_chunks.contains(chunk))
        {
            html! {
                <>
                    <p>{tr!("chunk.failed")}</p>
                    {button("btn", tr!("chunk.again"), layout::Message::RetryChunks)}
                    <button type="button" class="btn" onclick={|_| emit_static_click("reload")}>{tr!("chunk.reload")}</button>
                </>
            }
        } else {
            html! { <p>{tr!("chunk.loading")}</p> }
        }
    }

    /// A tool of another chunk, or what stands in its place until that is there.
    pub(super) fn view_when_loaded(&self, chunk: Chunk, render: fn(&Page) -> Html) -> Html {
        if chunk.is_loaded() {
            render(self)
        } else {
            html! { <div class="chunk-place" role="status">{self.view_chunk_status(&[chunk])}</div> }
        }
    }

    /// The note over the page while somebody waits.
    pub(super) fn view_loading_banner(&self) -> Html {
        let chunks = self.blocking_chunks();
        html! {
            if !chunks.is_empty() {
                <div class="address-note chunk-note" role="status">
                    {self.view_chunk_status(&chunks)}
                    if self.is_route_loaded() { {button("btn", tr!("new.cancel"), layout::Message::Escape)} }
                </div>
            }
        }
    }
}
