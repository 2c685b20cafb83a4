//! The only ways from the first chunk of the program into the others.
//!
//! With the feature `split`, `scripts/bindgen` moves everything that only the functions of a chunk reach into a file of
//! its own. So a direct call from the first chunk to a lesson or a tool of the workbench works, but every page then waits for
//! that code. Call it through a function here instead. Without the feature, all chunks are there from the start.
//!
//! A function of a chunk that is not loaded panics. Messages wait for their chunks (`waiting.rs`). Other callers check
//! [`Chunk::is_loaded`] if they can do without it.

use super::{Incident, Lesson, Member, Page, Playground, Proofs, Workbench};
use crate::cluster::{OperationId, WorldOptions};
use crate::raft::NodeId;
use crate::script::{SCENARIOS, Scenario};
use crate::ui::run::{Chunk, Run, Upkeep, ViewId};
use crate::ui::tools::{self, Message, Tools};
use crate::view::inspector::why::Topic;
use crate::words::Language;
use std::cell::Cell;
use yew::Html;

#[cold]
fn not_loaded(function: &str) -> ! {
    panic!("{function} was called before its chunk was loaded")
}

/// Makes a module with these functions.
macro_rules! chunk {
    // A chunk with tools has three more.
    ($module:ident with the tools of $chunk:path { $($functions:tt)* }) => {
        chunk! { $module {
            fn update(tools: &mut Tools, message: Message, run: &mut Run) { tools.update::<{ $chunk as u8 }>(message, run); }
            fn keep_up(tools: &mut Tools, upkeep: Upkeep) { tools.keep_up::<{ $chunk as u8 }>(upkeep) }
            fn background(tools: &Tools) -> Option<(Message, u32)> { tools.background::<{ $chunk as u8 }>() }
            $($functions)*
        }}
    };
    ($module:ident { $($(#[$doc:meta])* fn $name:ident($($value:ident: $kind:ty),*) $(-> $result:ty)? $body:block)* }) => {
        pub mod $module {
            use super::*;

            pub(super) struct Code {
                $($name: fn($($kind),*) $(-> $result)?,)*
            }

            pub(super) const CODE: &Code = &Code { $($name: |$($value),*| $body,)* };

            thread_local! {
                pub(super) static LOADED: Cell<Option<&'static Code>> =
                    const { Cell::new(if cfg!(feature = "split") { None } else { Some(CODE) }) };
            }

            #[cfg(feature = "split")]
            #[wasm_split_helpers::wasm_split($module, fallible)]
            fn code() -> Result<&'static Code, wasm_split_helpers::SplitLoaderError> {
                Ok(CODE)
            }

            pub(super) async fn load() {
                #[cfg(feature = "split")]
                LOADED.set(code().await.ok().or(LOADED.get()));
                #[cfg(not(feature = "split"))]
                LOADED.set(Some(CODE));
            }

            $($(#[$doc])* pub fn $name($($value: $kind),*) $(-> $result)? {
                match LOADED.get() {
                    Some(code) => (code.$name)($($value),*),
                    None => not_loaded(concat!(stringify!($module), "::", stringify!($name))),
                }
            })*
        }
    };
}

/// Makes the whole lesson chunk reachable from the caller's chunk.
///
/// wasm-split writes one file for each set of chunks that share code. The workbench, the incident page and the prerenderer load
/// the lesson chunk anyway, and its code compresses better as one file than as several.
pub(crate) fn link_lesson_chunk() {
    std::hint::black_box(lesson::CODE);
}

const CORE: u8 = Chunk::Core as u8;

chunk! { playground with the tools of Chunk::Playground {
    fn create(alone: bool, has_finished_tour: bool) -> Option<Page> { Some(Page::new_playground(alone, has_finished_tour)) }
    fn draw(page: &Page) -> Html { Playground::view(page) }
    /// Counts wall-clock time. Returns whether the status line has to change.
    fn pass(page: &mut Page, wall_us: u64) -> bool { page.tools.playground.pass(wall_us, &mut page.run) }
    fn take_over(page: &mut Page) -> bool { page.tools.playground.take_over(&mut page.run) }
    fn resume_after_action(page: &mut Page) -> bool { page.tools.playground.resume_after_action(&mut page.run) }
}}

chunk! { lesson with the tools of Chunk::Lesson {
    fn draw(page: &Page) -> Html { Lesson::view(page) }
    /// Advances the open lesson by this much wall-clock time. Returns whether it has changed.
    fn pass(page: &mut Page, wall_us: u64) -> bool { page.tools.lesson.pass(wall_us, &mut page.run) }
    fn arrive(page: &mut Page) { page.tools.lesson.arrive(&mut page.run) }
    fn look(page: &mut Page) { page.tools.lesson.look(&page.run) }
    fn translate(page: &mut Page) { page.tools.lesson.translate(&mut page.run) }
    fn reset_other_tools(page: &mut Page) { page.reset_tools_except_lesson() }
    fn refresh_knowledge(page: &mut Page, member: NodeId) { page.refresh_knowledge(member) }
    /// Runs a statement of the script language. Returns the error, if there is one.
    fn run_statement(statement: &str, run: &mut Run) -> Option<String> { tools::lesson::run_statement(statement, run).err() }
}}

chunk! { workbench with the tools of Chunk::Workbench {
    fn draw(page: &Page) -> Html { Workbench::view(page) }
    fn draw_member(page: &Page) -> Html { Member::view(page) }
    fn draw_proofs(page: &Page) -> Html { Proofs::view(page) }
    fn draw_panel(page: &Page) -> Html { page.panel() }
    fn draw_timeline(page: &Page) -> Html { tools::timeline::view(&page.tools.timeline, &page.run) }
    fn draw_answer(page: &Page) -> Html { tools::inspector::page(&page.tools.inspector, ViewId::Why, &page.run) }
    fn draw_futures(page: &Page) -> Html { tools::inspector::why::futures(&page.tools.inspector.why) }
    fn draw_milestones(page: &Page) -> Html { tools::inspector::why::milestones(&page.tools.inspector.why, &page.run.frame.names) }
    fn printout(page: &Page) -> Option<Html> { page.make_printout() }

    fn prepare(page: &mut Page, view: ViewId) { page.prepare(view) }
    fn ask(page: &mut Page, topic: Option<Topic>) { page.ask(topic) }
    fn show_operation(page: &mut Page, id: OperationId) { page.tools.inspector.operations.show(id, &page.run) }
    fn compare(page: &mut Page, options: &WorldOptions, seed: u64) { page.tools.what_if.begin(options, seed, &page.run) }
    fn refresh_futures(page: &mut Page) { page.tools.inspector.why.refresh_futures(&page.run) }
    fn scenario(name: &str) -> Option<&'static Scenario> { SCENARIOS.iter().find(|scenario| scenario.name == name) }
    /// Makes the lesson chunk reachable from this one. It is never called.
    fn link_lesson() { link_lesson_chunk() }
    /// Does the work of a web worker.
    fn work(text: &str, tell: &mut dyn FnMut(String)) { crate::view::worker_tasks::run_task(text, tell) }
}}

chunk! { console with the tools of Chunk::Console {
    fn draw(page: &Page) -> Html { tools::console::view(&page.tools.console, &page.run) }
    fn follow(page: &mut Page) { page.tools.console.follow(&mut page.run) }
}}

chunk! { incident with the tools of Chunk::Incident {
    fn draw(page: &Page) -> Html { Incident::view(page) }
    fn begin_anew(page: &mut Page) { page.tools.incident.begin_anew(&mut page.run) }
    fn show(page: &mut Page, scene: Option<Box<dyn crate::view::incident::IncidentPlayback>>) { page.show_incident(scene) }
    /// See [`workbench::link_lesson`].
    fn link_lesson() { link_lesson_chunk() }
}}

chunk! { translations {
    fn speak(language: Language) { crate::words::set_language(language) }
}}

impl Chunk {
    pub fn is_loaded(self) -> bool {
        match self {
            Chunk::Core => true,
            Chunk::Playground => playground::LOADED.get().is_some(),
            Chunk::Lesson => lesson::LOADED.get().is_some(),
            Chunk::Workbench => workbench::LOADED.get().is_some(),
            Chunk::Console => console::LOADED.get().is_some(),
            Chunk::Incident => incident::LOADED.get().is_some(),
            Chunk::Translations => translations::LOADED.get().is_some(),
        }
    }

    /// Loads it, or fails to: [`Chunk::is_loaded`] tells. Another call tries again.
    pub async fn load(self) {
        match self {
            Chunk::Core => {}
            Chunk::Playground => playground::load().await,
            Chunk::Lesson => lesson::load().await,
            Chunk::Workbench => workbench::load().await,
            Chunk::Console => console::load().await,
            Chunk::Incident => incident::load().await,
            Chunk::Translations => translations::load().await,
        }
    }

    /// Leaves this thread with the first chunk alone, as a page begins in a browser.
    #[cfg(test)]
    pub fn forget_all() {
        playground::LOADED.take();
        lesson::LOADED.take();
        workbench::LOADED.take();
        console::LOADED.take();
        incident::LOADED.take();
        translations::LOADED.take();
    }
}

/// The tools of all chunks that are loaded. The others are still as they began.
impl Page {
    /// Has a tool do what a message asks for. Returns the message if it is for no tool.
    pub(super) fn update_tool(&mut self, message: Message) -> Option<Message> {
        let (tools, run) = (&mut self.tools, &mut self.run);
        match message.chunk() {
            Chunk::Playground => playground::update(tools, message, run),
            Chunk::Lesson => lesson::update(tools, message, run),
            Chunk::Workbench => workbench::update(tools, message, run),
            Chunk::Console => console::update(tools, message, run),
            Chunk::Incident => incident::update(tools, message, run),
            Chunk::Core | Chunk::Translations => return tools.update::<CORE>(message, run),
        }
        None
    }

    /// The message that continues the background work, and the pause before it in milliseconds.
    pub fn background(&self) -> Option<(Message, u32)> {
        let mut loaded = TOOLS.iter().filter(|(chunk, ..)| chunk.is_loaded());
        loaded.find_map(|(_, _, background)| background(&self.tools))
    }
}

type KeepUp = fn(&mut Tools, Upkeep);
type Background = fn(&Tools) -> Option<(Message, u32)>;

/// The chunks that have tools. Tools are in their initial state, and need no upkeep, until their chunk is loaded.
const TOOLS: [(Chunk, KeepUp, Background); 6] = [
    (
        Chunk::Core,
        Tools::keep_up::<CORE>,
        Tools::background::<CORE>,
    ),
    (
        Chunk::Playground,
        playground::keep_up,
        playground::background,
    ),
    (Chunk::Lesson, lesson::keep_up, lesson::background),
    (Chunk::Workbench, workbench::keep_up, workbench::background),
    (Chunk::Console, console::keep_up, console::background),
    (Chunk::Incident, incident::keep_up, incident::background),
];

/// Applies `upkeep` to the tools of all loaded chunks.
pub(super) fn keep_up(tools: &mut Tools, upkeep: Upkeep) {
    for (_, keep_up, _) in TOOLS.iter().filter(|(chunk, ..)| chunk.is_loaded()) {
        keep_up(tools, upkeep);
    }
}
