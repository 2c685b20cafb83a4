//! What happens while a chunk of the program is on its way: what needs it waits, and a note says so. Everything else goes on.

use super::{Embedded, Kind, Page, Place};
use crate::lessons::{UiPart, is_script};
use crate::ui::browser::press;
use crate::ui::elements::button;
use crate::ui::layout;
use crate::ui::run::{Chunk, Navigation, ViewId};
use crate::ui::tools::{Message, share};
use crate::words::{Language, tr};
use yew::prelude::*;

/// The views that open without another chunk. The place of the console says by itself that it is being loaded.
pub(super) const AT_HAND: [ViewId; 5] = [
    ViewId::Stage,
    ViewId::Cut,
    ViewId::Log,
    ViewId::Write,
    ViewId::Console,
];

#[derive(Default)]
pub struct Waiting {
    /// In order of arrival.
    messages: Vec<Message>,
    /// The chunks that could not be loaded. They are tried again when somebody asks.
    failed: Vec<Chunk>,
}

fn missing(chunks: &[Chunk]) -> impl Iterator<Item = Chunk> {
    chunks.iter().copied().filter(|chunk| !chunk.is_loaded())
}

/// Whether a message only asks to see something.
fn is_wish(message: &Message) -> bool {
    matches!(message, Message::Navigate(_) | Message::Layout(_))
}

impl Page {
    /// The chunks that have to be there before a message can be carried out.
    fn needs(&self, message: &Message) -> &'static [Chunk] {
        let opening = |view: ViewId| match self.kind.place(self, view) {
            Place::Workbench => Chunk::TOOLS,
            Place::Here if !AT_HAND.contains(&view) => &[Chunk::Workbench],
            _ => &[],
        };
        match message {
            Message::Navigate(Navigation::Open(view) | Navigation::Toggle(view)) => opening(*view),
            Message::Navigate(Navigation::Why(_)) => opening(ViewId::Why),
            Message::Navigate(Navigation::Operation(_)) => opening(ViewId::Operations),
            Message::Navigate(Navigation::Be) if self.can_be() => Chunk::TOOLS,
            Message::Layout(layout::Message::ToggleSidebar) => opening(self.layout.sidebar),
            Message::Layout(layout::Message::ShowLesson(false)) => Chunk::TOOLS,
            Message::Layout(layout::Message::ShowLesson(true)) => &[Chunk::Lesson],
            // `Page::divert` opens a script as a lesson.
            Message::Share(share::Message::File(Ok(text))) if is_script(text) => &[Chunk::Lesson],
            Message::Layout(layout::Message::Speak(language)) if *language != Language::English => {
                &[Chunk::Translations]
            }
            _ => match message.chunk() {
                Chunk::Playground => &[Chunk::Playground],
                Chunk::Lesson => &[Chunk::Lesson],
                Chunk::Workbench => &[Chunk::Workbench],
                Chunk::Console => &[Chunk::Console],
                Chunk::Incident => Chunk::LOGS,
                Chunk::Core | Chunk::Translations => &[],
            },
        }
    }

    /// Returns the message if it can be carried out now. Otherwise it waits.
    pub(super) fn unless_early(&mut self, message: Message) -> Option<Message> {
        if missing(self.needs(&message)).next().is_none() {
            return Some(message);
        }
        if is_wish(&message) {
            // Only the latest wish counts. So a second press of *Share* does not close it again.
            self.waiting.messages.retain(|other| !is_wish(other));
            self.try_again();
        }
        self.waiting.messages.push(message);
        None
    }

    /// The chunks that somebody is waiting for: to see the page, or to have a message carried out.
    fn lacks(&self) -> Vec<Chunk> {
        let of_messages = self.waiting.messages.iter().map(|it| self.needs(it));
        let needed = std::iter::once(self.kind.needs()).chain(of_messages);
        needed.flat_map(missing).collect()
    }

    /// The chunks that the step of a lesson, or an embedded cluster, would show something of. A lesson gets the workbench anyway.
    fn would_show(&self) -> impl Iterator<Item = Chunk> {
        let (lesson, shown) = (&self.tools.lesson, &self.layout.show);
        let console = lesson.shows(UiPart::Console) || shown.contains(&ViewId::Console);
        let workbench = shown.contains(&ViewId::Branches);
        let all = [(console, Chunk::Console), (workbench, Chunk::Workbench)];
        all.into_iter()
            .filter_map(|(shows, chunk)| shows.then_some(chunk))
    }

    /// The chunks to load now. If nothing lacks, that is the next one of the workbench: it comes while people read.
    pub fn wanted_chunks(&self) -> Vec<Chunk> {
        let is_due = |chunk: &Chunk| !chunk.is_loaded() && !self.waiting.failed.contains(chunk);
        let needed = self
            .lacks()
            .into_iter()
            .chain(self.would_show())
            .chain(self.calls.missing_chunk());
        let mut wanted: Vec<Chunk> = needed.filter(is_due).collect();
        // An embedded cluster has no way to the workbench, and compiling it would make the playground stutter.
        if wanted.is_empty() && self.kind.name() != Embedded.name() && !self.is_playground() {
            wanted.extend(Chunk::TOOLS.iter().copied().find(is_due));
        }
        wanted
    }

    /// Must be called when loading a chunk has ended, well or not. Carries out what has waited for it.
    pub fn arrive(&mut self, chunk: Chunk) {
        if !chunk.is_loaded() {
            return self.waiting.failed.push(chunk);
        }
        self.refresh();
        for message in std::mem::take(&mut self.waiting.messages) {
            match missing(self.needs(&message)).next() {
                Some(_) => self.waiting.messages.push(message),
                None => self.update(message),
            }
        }
    }

    /// Whether the last attempt to load this chunk has failed.
    pub(super) fn has_failed(&self, chunk: Chunk) -> bool {
        self.waiting.failed.contains(&chunk)
    }

    pub(super) fn try_again(&mut self) {
        self.waiting.failed.clear();
    }

    /// Forgets what waits. Returns whether there was anything.
    pub(super) fn stop_waiting(&mut self) -> bool {
        !std::mem::take(&mut self.waiting.messages).is_empty()
    }

    /// Whether the page can be drawn.
    pub(super) fn is_drawable(&self) -> bool {
        missing(self.kind.needs()).next().is_none()
    }

    /// Says that these chunks are being loaded, or could not be.
    fn progress(&self, chunks: &[Chunk]) -> Html {
        match chunks.iter().any(|it| self.waiting.failed.contains(it)) {
            false => html! { <p>{tr!("chunk.loading")}</p> },
            true => html! {
                <>
                    <p>{tr!("chunk.failed")}</p>
                    {button("btn", tr!("chunk.again"), layout::Message::TryAgain)}
                    <button type="button" class="btn" onclick={|_| press("reload")}>{tr!("chunk.reload")}</button>
                </>
            },
        }
    }

    /// A tool of another chunk, or what stands in its place until that is there.
    pub(super) fn once_loaded(&self, chunk: Chunk, draw: fn(&Page) -> Html) -> Html {
        match chunk.is_loaded() {
            true => draw(self),
            false => {
                html! { <div class="chunk-place" role="status">{self.progress(&[chunk])}</div> }
            }
        }
    }

    /// The note over the page while somebody waits.
    pub(super) fn waiting_note(&self) -> Html {
        let lacks = self.lacks();
        html! {
            if !lacks.is_empty() {
                <div class="address-note chunk-note" role="status">
                    {self.progress(&lacks)}
                    if self.is_drawable() { {button("btn", tr!("new.cancel"), layout::Message::Escape)} }
                </div>
            }
        }
    }
}
