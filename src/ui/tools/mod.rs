//! The tools of the page, each as a person would name it. A tool knows no other tool: it asks for what concerns others
//! with [`Player::emit`], and `pages` carries that out.
//!
//! A tool has a `State`, which is a [`Tool`](super::player::Tool), a `Message` (what a person can ask of it; an empty `enum` if
//! that is nothing), and a function `view`, which renders it. In the sidebar, that is the `view` of the trait. What
//! the tool shows comes from the module of the same name in [`crate::view`], if that takes more than a few lines.
//!
//! **A new tool in the sidebar** touches:
//!
//! - `crates/presentation/view/src`: the module with what it shows
//! - this folder: the module with the tool. `cluster_export.rs` is an example
//! - this file: its `mod` line and its row
//! - `crates/presentation/words/src`: its words, in each language
//! - `styles`: a style sheet, if it needs one, and its line in `index.css`

pub mod branches;
pub mod cluster_export;
pub mod console;
pub mod embed;
pub mod help;
pub mod image_export;
pub mod incident;
pub mod inspector;
pub mod knowledge;
pub mod lesson;
pub mod log;
pub mod planner;
pub mod playground;
mod register;
pub mod request_form;
pub mod scenarios;
pub mod search;
pub mod sequence;
pub mod settings;
pub mod share;
pub mod stage;
pub mod status_line;
pub mod submissions;
pub mod timeline;
pub mod vitals;
pub mod what_if;

use super::layout;
use super::player::{
    Cached, Chunk, Dispatch, Lifecycle, Navigation, PageArea, Player, PlayerMessage, Tool as _,
    ViewId, ViewInfo, impl_dispatch,
};
use crate::words::key;
use register::{is_in_chunk, register_tools};
use std::cell::RefCell;
use yew::{Callback, Html};

const INSPECTOR_OPENERS: &str = "#open-inspector, .say-why";

register_tools! {
    sidebar {
        // tool   module     its title            its tab           its key, and what the help says of it
        Lesson    lesson     "lesson.face"        "left-lesson";
        Scenarios scenarios  "sidebar.scenarios"  "left-scenarios"  ["l" "sidebar.key"];
        Planner   planner    "sidebar.planner"    "left-planner"    ["q" "planner.key"];
        ClusterExport      cluster_export       "sidebar.real"       "left-real"       ["r" "real.key"];
        WhatIf    what_if    "sidebar.what-if"    "left-what-if";
        Search    search     "sidebar.search"     "left-search";
    }
    tools {
        Submissions(submissions)
        Incident(incident)
        Stage(stage)
        Playground(playground)
        Sequence(sequence)
        Knowledge(knowledge)
        Log(log)
        Write(request_form)
        Console(console)
        Timeline(timeline)
        Branches(branches)
        Inspector(inspector)
        Settings(settings)
        Embed(embed)
        ImageExport(image_export)
        Share(share)
    }
    views {
        // view     area      title                 tab               gets the focus      its button
        /// The members on a ring.
        Stage       Stage     "sequence.ring"       ""                ""                  ""
        /// Messages over time.
        Sequence    Stage     "sequence.title"      ""                ""                  ""
        /// Two rings side by side: of this run, and of the run with other settings.
        SideBySide  Stage     "what-if.both"        ""                ""                  ""
        /// Four pictures of a stretch of the run.
        Storyboard  Stage     "picture.title"       ""                "#stretch-from"     "#share"
        Log         Log       "play.sheet-log"      ""                ""                  "#open-log"
        /// The form that writes and reads.
        Write       Dock      "console.form"        ""                "#key"              ""
        /// The etcdctl console.
        Console     Dock      "console.title"       ""                "#console-line"     ""
        /// What is selected.
        Selected    Inspector "why.tab.selected"    "tab-selected"    ""                  INSPECTOR_OPENERS
        /// Answers to questions.
        Why         Inspector "why.page.title"      "tab-why"         ""                  INSPECTOR_OPENERS
        /// The keys that a member has stored.
        Keys        Inspector "tab.keys"            "tab-keys"        ""                  INSPECTOR_OPENERS
        /// The operations of clients.
        Operations  Inspector "tab.clients"         "tab-clients"     ""                  INSPECTOR_OPENERS
        /// The properties that are checked.
        Checks      Inspector "tab.checks"          "tab-checks"      ""                  INSPECTOR_OPENERS
        /// The cut that is being prepared.
        Cut         Overlay     "stage.cut"           ""                ".cut-panel .chip"  "#cut"
        /// The settings of another cluster.
        Settings    Overlay     "top.new-cluster"     ""                "#members"          "#new-cluster"
        Branches    Overlay     "time.branches"       ""                ""                  "#branches"
        /// Links and files.
        Share       Overlay     "recording.share"     ""                ""                  "#share"
        /// The HTML that embeds the cluster in another page.
        Embed       Overlay     "embed.title"         ""                ""                  "#share"
        /// The keyboard shortcuts.
        Help        Overlay     "top.keys"            ""                ""                  "#help"
    }
}

impl ViewId {
    /// The views that an embedding page can show beside the stage, by their names in an address.
    pub const EMBEDDABLE: [(&'static str, ViewId); 4] = [
        ("log", ViewId::Log),
        ("write", ViewId::Write),
        ("console", ViewId::Console),
        ("timeline", ViewId::Branches),
    ];

    pub fn info(self) -> &'static ViewInfo {
        &VIEW_INFOS[usize::from(self.0)]
    }

    /// The views of an area, in the order of its tabs.
    pub fn in_area(area: PageArea) -> impl Iterator<Item = ViewId> {
        let all = ViewId::ALL.iter().copied();
        all.filter(move |view| view.info().area == area)
    }
}

thread_local! {
    /// Leads to the page. There is one in a window, as there is one language.
    static DISPATCHER: RefCell<Callback<Message>> = RefCell::new(Callback::noop());
}

/// Has a page do from now on what people ask for.
pub fn set_dispatcher(callback: Callback<Message>) {
    DISPATCHER.set(callback);
}

impl Dispatch for Message {
    fn callback() -> Callback<Message> {
        DISPATCHER.with_borrow(Clone::clone)
    }
}
