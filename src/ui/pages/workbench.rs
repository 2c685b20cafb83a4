//! The workbench: everything at once.

use super::{Kind, Page, Place, chunks};
use crate::ui::elements::{click, close_button, icon_button, tab};
use crate::ui::layout::{self, Edge, brand, edge, language_button, lesson_switch, theme_button};
use crate::ui::pace::Slot;
use crate::ui::run::{Area, Chunk, Navigation, ViewId};
use crate::ui::tools::{
    inspector, log, picture, sequence, settings, share, stage, timeline, vitals, what_if,
};
use crate::words::tr;
use yew::prelude::*;

pub struct Workbench;

impl Workbench {
    pub(super) fn view(page: &Page) -> Html {
        let (run, layout, tools) = (&page.run, &page.layout, &page.tools);
        let has = classes!(
            layout.log_stands.then_some("has-log"),
            if layout.dock == ViewId::Console {
                "has-console"
            } else {
                "has-form"
            },
        );
        let panels = html! {
            <>
                if layout.log_stands { {log::view(run, log::Look::Usual)} }
                {page.turns.show(Slot::Write, || page.dock())}
            </>
        };
        html! {
            <>
                {page.turns.show(Slot::TopBar, || page.top_bar())}
                <main data-inspector={layout.inspector_stands.to_string()}>
                    if layout.sidebar_open { {page.sidebar()} }
                    {page.bench(page.stages(), has, panels)}
                    {page.turns.show(Slot::Inspector, || page.inspector())}
                    {log::card(&tools.log)}
                </main>
                <footer class="transport" aria-label={tr!("play.title")}>
                    {timeline::transport(&tools.timeline, run, page.sheet_buttons(), tools.lesson.is_here())}
                    {page.turns.show(Slot::Timeline, || page.timeline())}
                    {page.turns.show(Slot::Clock, || timeline::clock(run, layout.is_open(ViewId::Branches)))}
                </footer>
                {page.panels()}
            </>
        }
    }
}

impl Kind for Workbench {
    fn name(&self) -> &'static str {
        "workbench"
    }

    /// Classes for what is open. Style sheets could look for that themselves, with `:has`. But then the browser looks
    /// through the page again whenever anything in it changes.
    fn classes(&self, page: &Page) -> Classes {
        let layout = &page.layout;
        classes!(
            "workbench",
            match layout.single_panel() {
                Area::Dock => "single-dock",
                Area::Inspector => "single-inspector",
                Area::Sidebar => "single-sidebar",
                Area::Panel => "single-cut",
                Area::Log | Area::Stage => "single-log",
            },
            layout.sidebar_open.then_some("with-left"),
            (layout.sheet == Some(Area::Inspector)).then_some("with-member"),
            page.tools
                .timeline
                .picture
                .has_marks
                .then_some("under-load"),
            (layout.stage == ViewId::Strip).then_some("with-strip"),
        )
    }

    fn draw(&self, page: &Page) -> Html {
        chunks::workbench::draw(page)
    }

    fn needs(&self) -> &'static [Chunk] {
        Chunk::TOOLS
    }

    fn place(&self, _: &Page, _: ViewId) -> Place {
        Place::Here
    }
}

impl Page {
    /// The ring, or messages over time, with the buttons that switch between them.
    pub(super) fn stages(&self) -> Html {
        let shown = self.layout.stage;
        if shown == ViewId::Strip {
            return picture::view(&self.tools.picture, |run| stage::still(run, picture::STILL));
        }
        let switch = [ViewId::Stage, ViewId::Sequence];
        let switch = switch.map(|view| view_button(view, view == shown, "btn"));
        html! {
            <div class="stagewrap">
                <div class="switch" role="group" aria-label={tr!("sequence.views")}>{for switch}</div>
                {match shown {
                    ViewId::Sequence => sequence::view(&self.tools.sequence, &self.run),
                    ViewId::Both => self.both_stages(),
                    _ => self.stage(),
                }}
                if shown == ViewId::Stage {
                    <button type="button" class="btn ghost ask-marks"
                        onclick={click(Navigation::Toggle(ViewId::Help))}>{tr!("marks.title")}</button>
                }
            </div>
        }
    }

    /// The timeline, with the stretch of the strip while that is open.
    fn timeline(&self) -> Html {
        let (state, marks) = (&self.tools.timeline, self.layout.stage == ViewId::Strip);
        let handles = marks.then(|| picture::handles(&self.tools.picture, state.picture.window));
        timeline::view_with(state, &self.run, handles.unwrap_or_default())
    }

    /// The name, what starts and shares runs, the vitals, language, theme and keys.
    fn top_bar(&self) -> Html {
        let (page, layout) = (self, &self.layout);
        let part = |id: &'static str, view: ViewId, is_open: bool, name: &'static str| {
            html! {
                <button type="button" class={classes!("btn", "part", id)} {id} aria-expanded={is_open.to_string()}
                    onclick={click(Navigation::Toggle(view))}>{name}</button>
            }
        };
        let sets = layout.is_open(ViewId::Settings);
        html! {
            <header class="topbar">
                <h1>{brand()}</h1>
                if page.tools.lesson.is_here() { {lesson_switch(false)} }
                <div class="parts" role="group" aria-label={tr!("top.parts")}>
                    {sidebar_button("open-left", "btn part open-left", layout.sidebar_open)}
                    {part("open-log", ViewId::Log, layout.log_stands, tr!("play.sheet-log"))}
                    {part("open-inspector", layout.inspector, layout.inspector_stands, tr!("top.inspector"))}
                </div>
                <div class="anchor">
                    <button type="button" class="btn" id="new-cluster" aria-expanded={sets.to_string()}
                        onclick={click(Navigation::Toggle(ViewId::Settings))}>{tr!("top.new-cluster")}</button>
                    if sets { {settings::view(&page.tools.settings, &page.run)} }
                </div>
                {vitals::view(&page.run)}
                {share::button(layout.is_open(ViewId::Share))}
                {language_button()}
                {theme_button(page.dark)}
                {icon_button("help", tr!("top.keys"), html! { "?" }, Navigation::Toggle(ViewId::Help))}
            </header>
        }
    }

    /// Renders the sidebar. It stands beside the stage, or below it on an upright phone.
    fn sidebar(&self) -> Html {
        let open = self.layout.sidebar;
        let tabs = ViewId::of(Area::Sidebar);
        let tabs = tabs.filter(|view| *view == open || self.tools.is_begun(*view));
        let tabs = tabs.map(|view| tab(view, view == open, tr(view.row().title)));
        let (id, title) = (open.row().tab, tr!("sidebar.title"));
        let close = layout::Message::ToggleSidebar;
        html! {
            <aside class="left" id="left" data-tab={id} aria-label={title}>
                <div class="left-head">
                    <div class="tabs" role="tablist" aria-label={title}>{for tabs}</div>
                    {close_button("close-left", close)}
                </div>
                <div class="left-body" role="tabpanel" aria-labelledby={id}>
                    {self.tools.sidebar(open, &self.run)}
                </div>
            </aside>
        }
    }

    /// The stage of this run beside that of the run it is compared with.
    fn both_stages(&self) -> Html {
        let here = self.stage();
        let Some(other) = self.tools.what_if.other() else {
            return here;
        };
        what_if::both(
            here,
            stage::view(&stage::State::default(), other, false),
            other,
        )
    }

    /// Renders the form that writes and reads, or the console.
    fn dock(&self) -> Html {
        let layout = &self.layout;
        let views = ViewId::of(Area::Dock);
        let views = views.map(|view| view_button(view, view == layout.dock, "view"));
        html! {
            <section class={classes!("write", (layout.dock == ViewId::Console).then_some("console-dock"))} id="sheet-write" aria-label={tr!("write.title")}>
                if layout.dock == ViewId::Console { {edge(Edge::Dock)} }
                <div class="views" role="group" aria-label={tr!("console.views")}>{for views}</div>
                {match layout.dock {
                    ViewId::Console => self.console(),
                    _ => self.write(),
                }}
            </section>
        }
    }

    fn inspector(&self) -> Html {
        let (run, layout) = (&self.run, &self.layout);
        let body = inspector::page(&self.tools.inspector, layout.inspector, run);
        let is_sheet = layout.sheet == Some(Area::Inspector);
        inspector::view(layout.inspector, body, run, is_sheet, edge(Edge::Side))
    }

    /// Renders the buttons that choose a panel, where there is little room.
    fn sheet_buttons(&self) -> Html {
        let layout = &self.layout;
        let button = |class: &'static str, area: Area, text: &'static str| {
            html! {
                <button type="button" {class} onclick={click(layout::Message::ToggleSheet(area))}
                    aria-expanded={(layout.single_panel() == area).to_string()}>{text}</button>
            }
        };
        let is_displaced = match layout.sheet {
            Some(sheet) => layout.sheets_cover || sheet == Area::Inspector,
            None => false,
        };
        html! {
            <nav class="sheets" aria-label={tr!("play.sheets")}>
                {sidebar_button("open-left-sheet", "btn sheet-button", layout.sidebar_open && !is_displaced)}
                {button("btn single-button", Area::Log, tr!("play.sheet-log"))}
                {button("btn single-button", Area::Dock, tr!("play.sheet-write"))}
                {button("btn drawer-button", Area::Inspector, tr!("play.sheet-member"))}
            </nav>
        }
    }
}

/// A button that shows a view in its area. `shown`: whether the area shows it already.
fn view_button(view: ViewId, shown: bool, class: &'static str) -> Html {
    html! {
        <button type="button" {class} aria-pressed={shown.to_string()}
            onclick={click(Navigation::Open(view))}>{tr(view.row().title)}</button>
    }
}

/// A button that opens the sidebar. There is one in the top bar, and one among those of the sheets.
fn sidebar_button(id: &'static str, class: &'static str, open: bool) -> Html {
    let navigation = match open {
        true => Navigation::Close(ViewId::Scenarios),
        false => Navigation::Open(ViewId::Scenarios),
    };
    html! {
        <button type="button" {class} {id} aria-expanded={open.to_string()} title={tr!("sidebar.title")}
            onclick={click(navigation)}>{tr!("sidebar.scenarios")}</button>
    }
}
