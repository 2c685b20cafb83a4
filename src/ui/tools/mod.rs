//! The tools of the page, each as a person would name it. A tool knows no other tool: it asks for what concerns others
//! with [`Run::ask`], and `pages` carries that out.
//!
//! A tool has a `State`, which is a [`Tool`](super::run::Tool), a `Message` (what a person can ask of it; an empty `enum` if
//! that is nothing), and a function `view`, which renders it. In the sidebar, that is the `view` of the trait. What
//! the tool shows comes from the module of the same name in [`crate::view`], if that takes more than a few lines.
//!
//! **A new tool in the sidebar** touches:
//!
//! - `crates/presentation/view/src`: the module with what it shows
//! - this folder: the module with the tool. `real.rs` is an example
//! - this file: its `mod` line and its row
//! - `crates/presentation/words/src`: its words, in each language
//! - `styles`: a style sheet, if it needs one, and its line in `index.css`

pub mod branches;
pub mod console;
pub mod embed;
pub mod help;
pub mod incident;
pub mod inspector;
pub mod knowledge;
pub mod lesson;
pub mod log;
pub mod picture;
pub mod planner;
pub mod playground;
pub mod proofs;
pub mod real;
mod register;
pub mod scenarios;
pub mod search;
pub mod sentence;
pub mod sequence;
pub mod settings;
pub mod share;
pub mod stage;
pub mod timeline;
pub mod vitals;
pub mod what_if;
pub mod write;

use super::layout;
use super::run::{
    Area, Chunk, Control, Navigation, Request, Run, Tool as _, Tracked, Upkeep, ViewId, ViewRow,
    requests,
};
use crate::words::key;
use register::{is_in, register};
use std::cell::RefCell;
use yew::{Callback, Html};

const INSPECTOR: &str = "#open-inspector, .say-why";

register! {
    sidebar {
        // tool   module     its title            its tab           its key, and what the help says of it
        Lesson    lesson     "lesson.face"        "left-lesson";
        Scenarios scenarios  "sidebar.scenarios"  "left-scenarios"  ["l" "sidebar.key"];
        Planner   planner    "sidebar.planner"    "left-planner"    ["q" "planner.key"];
        Real      real       "sidebar.real"       "left-real"       ["r" "real.key"];
        WhatIf    what_if    "sidebar.what-if"    "left-what-if";
        Search    search     "sidebar.search"     "left-search";
    }
    tools {
        Proofs(proofs)
        Incident(incident)
        Stage(stage)
        Playground(playground)
        Sequence(sequence)
        Knowledge(knowledge)
        Log(log)
        Write(write)
        Console(console)
        Timeline(timeline)
        Branches(branches)
        Inspector(inspector)
        Settings(settings)
        Embed(embed)
        Picture(picture)
        Share(share)
    }
    views {
        // view     area      title                 tab               gets the focus      its button
        /// The members on a ring.
        Stage       Stage     "sequence.ring"       ""                ""                  ""
        /// Messages over time.
        Sequence    Stage     "sequence.title"      ""                ""                  ""
        /// Two rings side by side: of this run, and of the run with other settings.
        Both        Stage     "what-if.both"        ""                ""                  ""
        /// Four pictures of a stretch of the run.
        Strip       Stage     "picture.title"       ""                "#stretch-from"     "#share"
        Log         Log       "play.sheet-log"      ""                ""                  "#open-log"
        /// The form that writes and reads.
        Write       Dock      "console.form"        ""                "#key"              ""
        /// The etcdctl console.
        Console     Dock      "console.title"       ""                "#console-line"     ""
        /// What is selected.
        Selected    Inspector "why.tab.selected"    "tab-selected"    ""                  INSPECTOR
        /// Answers to questions.
        Why         Inspector "why.page.title"      "tab-why"         ""                  INSPECTOR
        /// The keys that a member has stored.
        Keys        Inspector "tab.keys"            "tab-keys"        ""                  INSPECTOR
        /// The operations of clients.
        Operations  Inspector "tab.clients"         "tab-clients"     ""                  INSPECTOR
        /// The properties that are checked.
        Checks      Inspector "tab.checks"          "tab-checks"      ""                  INSPECTOR
        /// The cut that is being prepared.
        Cut         Panel     "stage.cut"           ""                ".cut-panel .chip"  "#cut"
        /// The settings of another cluster.
        Settings    Panel     "top.new-cluster"     ""                "#members"          "#new-cluster"
        Branches    Panel     "time.branches"       ""                ""                  "#branches"
        /// Links and files.
        Share       Panel     "recording.share"     ""                ""                  "#share"
        /// The HTML that embeds the cluster in another page.
        Embed       Panel     "embed.title"         ""                ""                  "#share"
        /// The keyboard shortcuts.
        Help        Panel     "top.keys"            ""                ""                  "#help"
    }
}

impl ViewId {
    /// The views that an embedding page can show beside the stage, by their names in an address.
    pub const EMBEDDED: [(&'static str, ViewId); 4] = [
        ("log", ViewId::Log),
        ("write", ViewId::Write),
        ("console", ViewId::Console),
        ("timeline", ViewId::Branches),
    ];

    pub fn row(self) -> &'static ViewRow {
        &ROWS[usize::from(self.0)]
    }

    /// The views of an area, in the order of its tabs.
    pub fn of(area: Area) -> impl Iterator<Item = ViewId> {
        let all = ViewId::ALL.iter().copied();
        all.filter(move |view| view.row().area == area)
    }
}

thread_local! {
    /// Leads to the page. There is one in a window, as there is one language.
    static PAGE: RefCell<Callback<Message>> = RefCell::new(Callback::noop());
}

/// Has a page do from now on what people ask for.
pub fn serve(page: Callback<Message>) {
    PAGE.set(page);
}

impl Request for Message {
    fn callback() -> Callback<Message> {
        PAGE.with_borrow(Clone::clone)
    }
}
