//! Code splitting: the only entry points from the core Wasm chunk into the lazily loaded chunks.
//!
//! With the `split` feature, `scripts/bindgen` moves all code that is reachable only through one chunk's entry points
//! into a separate file. Calling lesson or workbench code directly from the core chunk still works, but makes every
//! route download that code, so add an entry point here instead. Without the feature, all chunks are always loaded.
//!
//! An entry point panics if its chunk is not loaded. Messages are deferred until their chunks load (see
//! `chunk_loading.rs`). Other callers check [`Chunk::is_loaded`] if they can do without the chunk.

use super::{
    EmbedRoute, IncidentRoute, LessonRoute, LogEditorRoute, MemberRoute, Page, PlaygroundRoute,
    SubmissionsRoute, WorkbenchRoute,
};
use crate::cluster::{OperationId, WorldOptions};
use crate::raft::NodeId;
use crate::script::{SCENARIOS, Scenario};
use crate::timeline::Session;
use crate::ui::components::PlaybackBar;
use crate::ui::player::{Chunk, Lifecycle, Player, ViewId};
use crate::ui::storage::StoredRun;
use crate::ui::tools::{self, Message, Tools};
use crate::view::inspector::why::Topic;
use crate::words::Language;
use std::cell::Cell;
use yew::Html;

#[cold]
fn panic_not_loaded(function: &str) -> ! {
    panic!("{function} was called before its chunk was loaded")
}

/// Defines a chunk's module, whose functions call the given bodies through a lazily loaded table of pointers.
macro_rules! chunk {
    // A chunk that contains tools gets three more entry points.
    ($module:ident with the tools of $chunk:path { $($functions:tt)* }) => {
        chunk! { $module {
            fn update(tools: &mut Tools, message: Message, player: &mut Player) { tools.update::<{ $chunk as u8 }>(message, player); }
            fn apply_lifecycle(tools: &mut Tools, event: Lifecycle) { tools.apply_lifecycle::<{ $chunk as u8 }>(event) }
            fn background_work(tools: &Tools) -> Option<(Message, u32)> { tools.background_work::<{ $chunk as u8 }>() }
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
                    None => panic_not_loaded(concat!(stringify!($module), "::", stringify!($name))),
                }
            })*
        }
    };
}

/// References all entry points of the lesson Wasm chunk, so that wasm-split keeps the lesson code in one file.
///
/// wasm-split writes one file for each set of chunks that share code. A chunk that used only part of the lesson code
/// would split it into several files, which compress worse. Chunks that call this need the whole lesson chunk anyway.
pub(crate) fn keep_lesson_chunk_unsplit() {
    std::hint::black_box(lesson::CODE);
}

/// Keeps the playground's code in few files, as [`keep_lesson_chunk_unsplit`] does for lessons.
pub(crate) fn keep_playground_chunk_unsplit() {
    std::hint::black_box(playground::CODE);
}

/// References the views that every route uses, so that they stay in the core Wasm chunk. They would compress worse in
/// a file of their own.
pub(crate) fn keep_shared_views_in_core() {
    std::hint::black_box::<fn(&Page) -> [Html; 6]>(|page| {
        [
            page.view_stage(),
            PlaybackBar::default().view(&page.player),
            page.view_client(true, false),
            tools::log::view(&page.player, tools::log::MatrixStyle::Standard),
            tools::log::view_tooltip(&page.tools.log),
            page.view_overlays(),
        ]
    });
}

const CORE_CHUNK_ID: u8 = Chunk::Core as u8;

chunk! { playground with the tools of Chunk::Playground {
    fn create(standalone: bool, has_finished_tour: bool) -> Page { Page::new_playground(standalone, has_finished_tour) }
    fn view(page: &Page) -> Html { PlaygroundRoute::view(page) }
    /// Advances the playground's timers by `wall_us` of real time. Returns whether the status line needs updating.
    fn advance(page: &mut Page, wall_us: u64) -> bool { page.tools.playground.advance_timers(wall_us, &mut page.player) }
    fn redirect(page: &Page, message: Message) -> Option<Message> { PlaygroundRoute::redirect(page, message) }
    fn react(page: &mut Page) { PlaygroundRoute::react(page) }
    fn start_paper_cluster(page: &mut Page) { page.start_paper_cluster() }
    fn restart_cluster(page: &mut Page, session: Box<Session>, with_tour: bool, experiment: Option<String>) { page.restart_cluster(*session, with_tour, experiment) }
    fn adopt_run(page: &mut Page, stored: Option<&StoredRun>) -> bool { page.adopt_run(stored) }
    fn encode_run(page: &Page) -> (String, String) { page.encode_playground() }
    fn restore(page: &mut Page) { page.restore_playground() }
    fn refresh(tools: &mut Tools, player: &Player) {
        tools.playground.refresh_with_clients(player, &tools.client.requests, &tools.client.settings, tools.client.revision)
    }
}}

chunk! { explore with the tools of Chunk::Explore {
    fn view_experiments(page: &Page) -> Html {
        tools::experiments::view(&page.tools.experiments, &page.player, page.is_embedded.then_some("_blank"))
    }
    fn refresh_prompt(tools: &mut Tools, player: &mut Player) {
        tools.experiments.refresh_prompt(player, &tools.client.requests, &tools.client.settings)
    }
    fn step(page: &mut Page, forward: bool) { page.tools.playground.step(forward, &mut page.player) }
    fn url_error(name: &str, player: &Player) -> Option<String> { tools::experiments::url_error(name, player) }
    /// See [`lesson::link_controls`].
    fn link_controls() { controls::LOADED.set(Some(controls::CODE)) }
    /// Makes the playground chunk reachable from this one. It is never called.
    fn link_playground() { keep_playground_chunk_unsplit() }
}}

chunk! { controls with the tools of Chunk::Controls {
    fn view_card(page: &Page) -> Option<Html> { page.view_card() }
    fn view_latest_checks(page: &Page) -> Html { page.view_latest_checks() }
    fn view_embed(page: &Page) -> Html { EmbedRoute::view(page) }
}}

chunk! { logs {
    fn view(page: &Page, has_question: bool) -> Html { page.view_logs(has_question) }
    fn figure_caption(player: &Player) -> Option<&'static str> { crate::view::scenarios::figure_caption(&player.session) }
    fn view_still(state: &tools::log::State, player: &Player, size: (f64, f64), has_question: bool) -> Html {
        tools::log::enlarged::view_still(state, player, size, has_question)
    }
    /// Keeps the code that this chunk shares with the cards in their file. It is never called.
    fn link_controls() { std::hint::black_box(controls::CODE); }
}}

chunk! { editor with the tools of Chunk::LogEditor {
    fn view(page: &Page) -> Html { LogEditorRoute::view(page) }
    /// Gives scripts their `start logs`.
    fn link_start_logs() { crate::script::link_start_logs() }
    /// See [`workbench::link_lesson`].
    fn link_lesson() { keep_lesson_chunk_unsplit() }
}}

chunk! { lesson with the tools of Chunk::Lesson {
    fn view(page: &Page) -> Html { LessonRoute::view(page) }
    /// Advances the open lesson by `wall_us` of real time. Returns whether its state changed.
    fn advance(page: &mut Page, wall_us: u64) -> bool { page.tools.lesson.tick(wall_us, &mut page.player) }
    fn on_step_changed(page: &mut Page) { page.tools.lesson.enter_phase(&mut page.player) }
    fn check_user_action(page: &mut Page) { page.tools.lesson.after_user_input(&mut page.player) }
    fn on_language_changed(page: &mut Page) { page.tools.lesson.reload_for_language(&mut page.player) }
    fn reset_other_tools(page: &mut Page) { page.reset_tools_except_lesson() }
    fn refresh_knowledge(page: &mut Page, member: NodeId) { page.refresh_member_view(member) }
    /// Runs one script statement. Returns the error message if it fails.
    fn run_statement(statement: &str, player: &mut Player) -> Option<String> { tools::lesson::run_statement(statement, player).err() }
    /// Marks the controls chunk as loaded. Referring to its code makes it part of this chunk.
    fn link_controls() { controls::LOADED.set(Some(controls::CODE)) }
}}

chunk! { workbench with the tools of Chunk::Workbench {
    fn view(page: &Page) -> Html { WorkbenchRoute::view(page) }
    fn view_member_page(page: &Page) -> Html { MemberRoute::view(page) }
    fn view_open_panel(page: &Page) -> Html { page.view_overlay_panel() }
    fn view_timeline(page: &Page) -> Html { tools::timeline::view(&page.tools.timeline, &page.player) }
    fn view_explanation(page: &Page) -> Html { tools::inspector::view_page(&page.tools.inspector, ViewId::Why, &page.player) }
    fn view_failure_scenarios(page: &Page) -> Html { tools::inspector::why::view_latest_write_chart(&page.tools.inspector.why) }
    fn view_milestones(page: &Page) -> Html { tools::inspector::why::view_milestones(&page.tools.inspector.why, &page.player.frame().names) }
    fn render_printout(page: &Page) -> Option<Html> { page.view_printout() }

    fn prepare_view(page: &mut Page, view: ViewId) { page.prepare_view(view) }
    fn ask_why(page: &mut Page, topic: Option<Topic>) { page.ask_why(topic) }
    fn explain_status_line(page: &mut Page) { page.explain_status_line() }
    fn show_operation(page: &mut Page, id: OperationId) { page.tools.inspector.operations.select_and_reveal(id, &page.player) }
    fn start_what_if(page: &mut Page, options: &WorldOptions, seed: u64) { page.tools.what_if.start_comparison(options, seed, &page.player) }
    fn refresh_failure_scenarios(page: &mut Page) { page.tools.inspector.why.refresh_latest_write_certainty(&page.player) }
    fn restore_scenario(page: &mut Page, saved: tools::scenarios::SavedScenario) { page.tools.scenarios.restore(saved, &mut page.player) }
    fn find_scenario(name: &str) -> Option<&'static Scenario> { SCENARIOS.iter().find(|scenario| scenario.name == name) }
    /// See [`lesson::link_controls`].
    fn link_controls() { controls::LOADED.set(Some(controls::CODE)) }
    /// Makes the lesson chunk reachable from this one. It is never called.
    fn link_lesson() { keep_lesson_chunk_unsplit() }
    /// Runs the task encoded in `text` in a Web Worker, passing each reply to `emit`.
    fn run_worker_task(text: &str, emit: &mut dyn FnMut(String)) { crate::view::worker_tasks::run_task(text, emit) }
}}

chunk! { teacher with the tools of Chunk::Teacher {
    fn view_submissions(page: &Page) -> Html { SubmissionsRoute::view(page) }
    /// See [`editor::link_start_logs`]. Grading parses any lesson.
    fn link_start_logs() { crate::script::link_start_logs() }
    fn view_embed_dialog(page: &Page) -> Html { tools::embed::view_dialog(&page.tools.embed) }
    /// See [`workbench::link_lesson`].
    fn link_lesson() { keep_lesson_chunk_unsplit() }
}}

chunk! { console with the tools of Chunk::Console {
    fn view(page: &Page) -> Html { tools::console::view(&page.tools.console, &page.player) }
    fn sync_to_playhead(page: &mut Page) { page.tools.console.sync(&mut page.player) }
}}

chunk! { jq {
    /// Gives the shell its `jq`. Until then, a `jq` command fails with a message instead of calling into this chunk.
    fn link() { quorum_shell::filter::link_jq() }
    /// Keeps the console's code in few files, as `keep_lesson_chunk_unsplit` does for lessons. It is never called.
    fn link_console() { std::hint::black_box(console::CODE); }
}}

chunk! { incident with the tools of Chunk::Incident {
    fn view(page: &Page) -> Html { IncidentRoute::view(page) }
    fn reset(page: &mut Page) { page.tools.incident.clear(&mut page.player) }
    fn show(page: &mut Page, scene: Option<Box<dyn crate::view::incident::IncidentPlayback>>) { page.show_incident(scene) }
    /// See [`workbench::link_lesson`].
    fn link_lesson() { keep_lesson_chunk_unsplit() }
}}

chunk! { translations {
    fn set_language(language: Language) { crate::words::set_language(language) }
}}

impl Chunk {
    pub fn is_loaded(self) -> bool {
        match self {
            Chunk::Core => true,
            Chunk::Playground => playground::LOADED.get().is_some(),
            Chunk::Explore => explore::LOADED.get().is_some(),
            Chunk::Controls => controls::LOADED.get().is_some(),
            Chunk::Logs => logs::LOADED.get().is_some(),
            Chunk::Teacher => teacher::LOADED.get().is_some(),
            Chunk::LogEditor => editor::LOADED.get().is_some(),
            Chunk::Lesson => lesson::LOADED.get().is_some(),
            Chunk::Workbench => workbench::LOADED.get().is_some(),
            Chunk::Console => console::LOADED.get().is_some(),
            Chunk::Jq => jq::LOADED.get().is_some(),
            Chunk::Incident => incident::LOADED.get().is_some(),
            Chunk::Translations => translations::LOADED.get().is_some(),
        }
    }

    /// Downloads the chunk. Check [`Chunk::is_loaded`] for the result, and call again to retry.
    pub async fn load(self) {
        match self {
            Chunk::Core => {}
            Chunk::Playground => playground::load().await,
            Chunk::Explore => explore::load().await,
            Chunk::Controls => controls::load().await,
            Chunk::Logs => logs::load().await,
            Chunk::Teacher => teacher::load().await,
            Chunk::LogEditor => editor::load().await,
            Chunk::Lesson => lesson::load().await,
            Chunk::Workbench => workbench::load().await,
            Chunk::Console => console::load().await,
            Chunk::Jq => jq::load().await,
            Chunk::Incident => incident::load().await,
            Chunk::Translations => translations::load().await,
        }
        match self {
            _ if !self.is_loaded() => {}
            Chunk::Explore => explore::link_controls(),
            Chunk::Lesson => lesson::link_controls(),
            Chunk::Workbench => workbench::link_controls(),
            Chunk::LogEditor => editor::link_start_logs(),
            Chunk::Teacher => teacher::link_start_logs(),
            Chunk::Jq => jq::link(),
            _ => {}
        }
    }

    /// Marks every chunk except the core as unloaded on this thread, as when the app starts in a browser.
    #[cfg(test)]
    pub fn unload_all() {
        playground::LOADED.take();
        explore::LOADED.take();
        controls::LOADED.take();
        logs::LOADED.take();
        teacher::LOADED.take();
        editor::LOADED.take();
        lesson::LOADED.take();
        workbench::LOADED.take();
        console::LOADED.take();
        jq::LOADED.take();
        incident::LOADED.take();
        translations::LOADED.take();
    }
}

impl Page {
    /// Passes a message to the tool (UI panel) that handles it. Returns `Some(message)` if no tool handles it.
    pub(super) fn update_tool(&mut self, message: Message) -> Option<Message> {
        let (tools, player) = (&mut self.tools, &mut self.player);
        match message.chunk() {
            Chunk::Playground => playground::update(tools, message, player),
            Chunk::Explore => explore::update(tools, message, player),
            Chunk::Controls => controls::update(tools, message, player),
            Chunk::Teacher => teacher::update(tools, message, player),
            Chunk::LogEditor => editor::update(tools, message, player),
            Chunk::Lesson => lesson::update(tools, message, player),
            Chunk::Workbench => workbench::update(tools, message, player),
            Chunk::Console => console::update(tools, message, player),
            Chunk::Incident => incident::update(tools, message, player),
            Chunk::Core | Chunk::Logs | Chunk::Jq | Chunk::Translations => {
                return tools.update::<CORE_CHUNK_ID>(message, player);
            }
        }
        None
    }

    /// Returns the message that continues a UI panel's background work (such as a search), and the milliseconds to wait
    /// before sending it. Returns `None` if there is no such work.
    pub fn next_tool_work_message(&self) -> Option<(Message, u32)> {
        let mut loaded = TOOL_HOOKS.iter().filter(|hooks| hooks.chunk.is_loaded());
        loaded.find_map(|hooks| (hooks.next_background_message)(&self.tools))
    }
}

/// Function pointers into one Wasm chunk, which pass lifecycle events to its UI panels and poll their background work.
struct ToolHooks {
    chunk: Chunk,
    apply_lifecycle: fn(&mut Tools, Lifecycle),
    next_background_message: fn(&Tools) -> Option<(Message, u32)>,
}

macro_rules! tool_hooks {
    ($chunk:path, $module:ident) => {
        ToolHooks {
            chunk: $chunk,
            apply_lifecycle: $module::apply_lifecycle,
            next_background_message: $module::background_work,
        }
    };
}

/// The entry points of each Wasm chunk that contains tools (UI panels). Callers skip unloaded chunks: their tools are
/// still in the initial state, so they need no lifecycle events.
const TOOL_HOOKS: [ToolHooks; 10] = [
    ToolHooks {
        chunk: Chunk::Core,
        apply_lifecycle: Tools::apply_lifecycle::<CORE_CHUNK_ID>,
        next_background_message: Tools::background_work::<CORE_CHUNK_ID>,
    },
    tool_hooks!(Chunk::Controls, controls),
    tool_hooks!(Chunk::Playground, playground),
    tool_hooks!(Chunk::Explore, explore),
    tool_hooks!(Chunk::Lesson, lesson),
    tool_hooks!(Chunk::Workbench, workbench),
    tool_hooks!(Chunk::Teacher, teacher),
    tool_hooks!(Chunk::LogEditor, editor),
    tool_hooks!(Chunk::Console, console),
    tool_hooks!(Chunk::Incident, incident),
];

/// Sends a lifecycle event to every tool (UI panel) whose Wasm chunk is loaded.
pub(super) fn apply_lifecycle(tools: &mut Tools, event: Lifecycle) {
    for hooks in TOOL_HOOKS.iter().filter(|hooks| hooks.chunk.is_loaded()) {
        (hooks.apply_lifecycle)(tools, event);
    }
}
