//! The app's tools (UI panels such as the stage, the timeline and the inspector), and the table that registers them.
//!
//! A tool is shaped like a Yew struct component, but the page owns its state and calls its functions:
//!
//! - `State` is the tool's data. It implements [`Tool`](super::player::Tool), the counterpart of Yew's `Component`.
//! - `Message` is the enum that the tool's callbacks dispatch. It is empty if the tool takes no input.
//! - `update` applies a `Message` to the `State` and to the shared [`Player`].
//! - `view` renders the `State` as `Html`. It is the trait method for a sidebar tool, and a free function otherwise.
//!
//! Tools never import each other. To affect another tool, `update` emits an effect with [`Player::emit`], and `pages`
//! applies it. A view model of more than a few lines belongs in the module of the same name in [`quorum_view`].
//!
//! **To add a sidebar tool**, add:
//!
//! - its view model, in `crates/presentation/view/src`
//! - its module, in this directory (`cluster_export.rs` is an example)
//! - its `mod` line and its row in `register_tools!`, in this file
//! - its UI strings for each language, in `crates/foundation/words/src`
//! - a style sheet in `styles`, if it needs one, and the sheet's line in `index.css`

pub(crate) mod branches;
pub(crate) mod cards;
pub(crate) mod client;
pub(crate) mod cluster_export;
pub(crate) mod code_block;
pub(crate) mod console;
pub(crate) mod embed;
pub(crate) mod experiments;
pub(crate) mod figures;
pub(crate) mod help;
pub(crate) mod image_export;
pub(crate) mod incident;
pub(crate) mod inspector;
pub(crate) mod knowledge;
pub(crate) mod lesson;
pub(crate) mod log;
pub(crate) mod log_editor;
pub(crate) mod notes;
pub(crate) mod planner;
pub(crate) mod playground;
pub(crate) mod recent_runs;
mod register_macro;
pub(crate) mod scenario_bar;
pub(crate) mod scenarios;
pub(crate) mod search;
pub(crate) mod sequence;
pub(crate) mod settings;
pub(crate) mod share;
pub(crate) mod stage;
pub(crate) mod status_line;
pub(crate) mod submissions;
pub(crate) mod timeline;
pub(crate) mod vitals;
pub(crate) mod what_if;
pub(crate) mod work_file;

use super::layout;
use super::player::{
    CachedTool, Chunk, Dispatch, Lifecycle, Navigation, PageArea, Player, PlayerMessage, Tool as _,
    ViewId, ViewInfo, impl_dispatch,
};
use quorum_script::BlockView;
use quorum_words::key;
use register_macro::{is_in_chunk, register_tools};
use std::cell::RefCell;
use yew::{Callback, Html};

const INSPECTOR_OPENER_SELECTOR: &str = "#open-inspector, .say-why";

register_tools! {
    sidebar {
        // tool       module         title               tab id           [shortcut, help text]
        Lesson        lesson         "lesson.face"       "left-lesson";
        Scenarios     scenarios      "sidebar.scenarios" "left-scenarios" ["l" "sidebar.key"];
        Planner       planner        "sidebar.planner"   "left-planner"   ["q" "planner.key"];
        ClusterExport cluster_export "sidebar.real"      "left-real"      ["r" "real.key"];
        WhatIf        what_if        "sidebar.what-if"   "left-what-if";
        Search        search         "sidebar.search"    "left-search";
    }
    tools {
        Submissions(submissions)
        Incident(incident)
        Stage(stage)
        Playground(playground)
        ScenarioBar(scenario_bar)
        Notes(notes)
        Cards(cards)
        Experiments(experiments)
        Sequence(sequence)
        Figures(figures)
        Knowledge(knowledge)
        Log(log)
        LogEditor(log_editor)
        Client(client)
        Console(console)
        Timeline(timeline)
        Branches(branches)
        Inspector(inspector)
        Settings(settings)
        Embed(embed)
        CodeBlock(code_block)
        ImageExport(image_export)
        Share(share)
        RecentRuns(recent_runs)
        WorkFile(work_file)
    }
    views {
        // view    area      title              tab id         focus selector     opener selector
        /// The cluster diagram, with the members arranged in a ring.
        Stage      Stage     "sequence.ring"    ""             ""                 ""
        /// The members' logs, enlarged.
        Logs       Stage     "logs.title"       ""             ""                 ""
        /// The state diagram and the timeline of terms.
        States     Stage     "states.title"     ""             ""                 ""
        QuorumTable Stage    "quorum.title"     ""             ""                 ""
        /// The sequence diagram of messages over time.
        Sequence   Stage     "sequence.title"   ""             ""                 ""
        /// Two cluster diagrams side by side: the current run, and a what-if run with other settings.
        SideBySide Stage     "what-if.both"     ""             ""                 ""
        Log        Log       "play.sheet-log"   ""             ""                 "#open-log"
        /// The form that sends put, get and delete requests.
        Write      Dock      "console.form"     ""             "[name=key]"       ""
        /// The etcdctl console.
        Console    Dock      "console.title"    ""             "#console-line"    ""
        /// The inspector tab with details of the selected member, client, link or message.
        Selected   Inspector "why.tab.selected" "tab-selected" ""                 INSPECTOR_OPENER_SELECTOR
        /// The inspector tab with *Why?* explanations.
        Why        Inspector "why.page.title"   "tab-why"      ""                 INSPECTOR_OPENER_SELECTOR
        /// The inspector tab that lists the keys in a member's key-value store.
        Keys       Inspector "tab.keys"         "tab-keys"     ""                 INSPECTOR_OPENER_SELECTOR
        /// The inspector tab that lists client operations.
        Operations Inspector "tab.clients"      "tab-clients"  ""                 INSPECTOR_OPENER_SELECTOR
        /// The inspector tab that lists the checked safety properties.
        Checks     Inspector "tab.checks"       "tab-checks"   ""                 INSPECTOR_OPENER_SELECTOR
        /// The settings for starting a new cluster.
        Settings   Overlay   "top.new-cluster"  ""             "#members"         "#new-cluster"
        Branches   Overlay   "time.branches"    ""             ""                 "#branches"
        /// The first tab of the *Share* dialog, with the link.
        Share      Overlay   "share.tab.link"   "share-tab-link"  ""              "#share"
        /// The tab of the *Share* dialog that saves an animation, a still or a storyboard.
        Image      Overlay   "share.tab.image"  "share-tab-image" ""              "#share"
        /// The tab of the *Share* dialog with the run as a script.
        CodeBlock  Overlay   "share.tab.code-block" "share-tab-code-block" ""    "#share"
        /// The tab of the *Share* dialog with the HTML that embeds the cluster in a host page.
        Embed      Overlay   "share.tab.embed"  "share-tab-embed" ""              "#share"
        /// The tab of the *Share* dialog that saves and opens files, and lists the recent runs.
        File       Overlay   "share.tab.file"   "share-tab-file"  ""              "#share"
        /// The dialog with the keyboard shortcuts and the legend.
        Help       Overlay   "top.keys"         ""             ""                 "#help"
    }
}

impl ViewId {
    /// The views that an embedded cluster can show next to the stage (cluster diagram), with their names in the URL.
    pub(crate) const EMBEDDABLE: [(&'static str, ViewId); 4] = [
        ("log", ViewId::Log),
        ("write", ViewId::Write),
        ("console", ViewId::Console),
        ("timeline", ViewId::Branches),
    ];

    pub(crate) const SHARE_TABS: [ViewId; 5] = [
        ViewId::Share,
        ViewId::Image,
        ViewId::CodeBlock,
        ViewId::Embed,
        ViewId::File,
    ];

    /// Returns the view that scripts and URLs call `view`.
    pub(crate) fn of(view: BlockView) -> ViewId {
        match view {
            BlockView::Logs => ViewId::Logs,
            BlockView::States => ViewId::States,
            BlockView::Sequence => ViewId::Sequence,
            BlockView::Quorum => ViewId::QuorumTable,
            _ => ViewId::Stage,
        }
    }

    pub(crate) fn block_view(self) -> Option<BlockView> {
        BlockView::ALL
            .into_iter()
            .find(|it| ViewId::of(*it) == self)
    }

    pub(crate) fn is_share_tab(self) -> bool {
        ViewId::SHARE_TABS.contains(&self)
    }

    pub(crate) fn info(self) -> &'static ViewInfo {
        &VIEW_INFOS[usize::from(self.0)]
    }

    /// Returns the views of a page area, in tab order.
    pub(crate) fn in_area(area: PageArea) -> impl Iterator<Item = ViewId> {
        let all = ViewId::ALL.iter().copied();
        all.filter(move |view| view.info().area == area)
    }
}

thread_local! {
    /// The callback that delivers UI messages to the current page. Global, since a window runs one app.
    static DISPATCHER: RefCell<Callback<Message>> = RefCell::new(Callback::noop());
}

/// Sets the global callback that receives all UI messages.
pub(crate) fn set_dispatcher(callback: Callback<Message>) {
    DISPATCHER.set(callback);
}

impl Dispatch for Message {
    fn root_callback() -> Callback<Message> {
        DISPATCHER.with_borrow(Clone::clone)
    }
}
