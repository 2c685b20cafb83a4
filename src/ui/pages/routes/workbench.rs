//! The workbench route: the full simulator, with the stage (cluster diagram), timeline and all tools.

use super::{Route, RouteInfo, TargetRoute};
use crate::ui::components::{PlaybackBar, button, close_button, icon_button, on_click, tab_button};
use crate::ui::layout::{self, Section, Splitter, TopBar, view_splitter};
use crate::ui::pages::views::cards::has_docked_card;
use crate::ui::pages::views::logs::view_latest_checks;
use crate::ui::pages::views::panels::{view_client, view_console, view_stage_grid};
use crate::ui::pages::views::root::view_overlays;
use crate::ui::pages::views::stage_area::view_panel_button;
use crate::ui::pages::views::stage_area::view_stage_area;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::{
    CardPlacement, Chunk, Navigation, PageArea, Permission, Policy, StageCorners, StepMode, ViewId,
    WhyPlacement,
};
use crate::ui::router::{Parameter, RouteId};
use crate::ui::scheduler::Slot;
use crate::ui::storage::RunSlot;
use crate::ui::tools::client::Commands;
use crate::ui::tools::{console, inspector, log, settings, share, timeline, vitals};
use quorum_raft::NodeId;
use quorum_words::tr;
use yew::prelude::*;

pub(crate) struct WorkbenchRoute;

impl WorkbenchRoute {
    pub(in crate::ui::pages) fn view(page: &Page) -> Html {
        let (player, layout, tools) = (&page.player, &page.layout, &page.tools);
        let has_console = layout.dock_view == ViewId::Console;
        let classes = classes!(
            layout.is_open(ViewId::Log).then_some("has-log"),
            page.shows_logs_view().then_some("has-logs-view"),
            if has_console {
                "has-console"
            } else {
                "has-form"
            },
        );
        let panels = html! {
            <>
                if layout.is_open(ViewId::Log) { {log::view(player, log::MatrixPlacement::Panel)} }
                {page.render_slots.render_or_cached(Slot::WriteForm, || view_dock(page))}
                {view_latest_checks(page)}
            </>
        };
        html! {
            <>
                {page.render_slots.render_or_cached(Slot::TopBar, || view_top_bar(page))}
                <main data-inspector={layout.inspector_open.to_string()}>
                    if layout.sidebar_open { {view_sidebar(page)} }
                    {view_stage_grid(page, view_stage_area(page), classes, panels)}
                    {page.render_slots.render_or_cached(Slot::Inspector, || view_inspector(page))}
                    {log::view_tooltip(&tools.log)}
                </main>
                <footer class="transport" aria-label={tr!("play.title")}>
                    <div class="controls">
                        {PlaybackBar { has_lesson: tools.lesson.is_active(), ..PlaybackBar::default() }.view(player)}
                        {timeline::view_history_controls(&tools.timeline)}
                        {view_sheet_buttons(page)}
                    </div>
                    {page.render_slots.render_or_cached(Slot::Timeline, || timeline::view(&page.tools.timeline, &page.player))}
                    {page.render_slots.render_or_cached(Slot::Clock, || timeline::view_clock(player, layout.is_open(ViewId::Branches)))}
                </footer>
                {view_overlays(page)}
            </>
        }
    }

    /// Renders *Remove member*, for the card or the inspector page of `member`.
    pub(in crate::ui::pages) fn view_remove_button(page: &Page, member: NodeId) -> Html {
        let is_member = page.player.session.world().conf_state().is_member(member);
        html! {
            if is_member && page.player.permits(Permission::Write) {
                {button("btn remove-member", tr!("membership.remove"), console::Message::RemoveMember(member))}
            }
        }
    }
}

impl Route for WorkbenchRoute {
    fn info(&self) -> &RouteInfo {
        const {
            &RouteInfo::new(
                RouteId::Workbench,
                Chunk::Workbench,
                chunks::workbench::view,
                "workbench",
            )
        }
    }

    fn policy(&self, page: &Page) -> Policy {
        Policy {
            step_mode: StepMode::Selectable,
            why: WhyPlacement::Inspector,
            cards: CardPlacement::StageOrInspector,
            corners: StageCorners::Buttons,
            storage: Some(if page.tools.lesson.guide().is_some() {
                RunSlot::Lesson
            } else {
                RunSlot::Workbench
            }),
            ..Policy::default()
        }
    }

    fn on_arrival(&self, page: &mut Page) {
        if page.location().has(Parameter::Lesson) {
            page.show_lesson_in_sidebar();
        }
    }

    /// Returns CSS classes that name the open panels. The style sheet could use `:has` instead, but the browser would
    /// then re-evaluate those selectors for the whole page after every DOM change.
    fn state_classes(&self, page: &Page) -> Classes {
        let (layout, timeline) = (&page.layout, &page.tools.timeline.timeline);
        classes!(
            match layout.active_phone_area() {
                PageArea::Dock => "single-dock",
                PageArea::Inspector => "single-inspector",
                PageArea::Sidebar if !has_docked_card(page) => "single-sidebar",
                _ => "single-log",
            },
            layout.sidebar_open.then_some("with-left"),
            (layout.sheet_area == Some(PageArea::Inspector)).then_some("with-member"),
            timeline.has_request_marks.then_some("under-load"),
            (has_docked_card(page) && page.tools.cards.has_checks()).then_some("shows-checks"),
            page.shows_logs_view().then_some("with-logs-view"),
            page.shows_figure().then_some("with-figure"),
        )
    }

    fn route_for_view(&self, _: &Page, _: ViewId) -> TargetRoute {
        TargetRoute::ThisRoute
    }
}

/// Renders the top bar with the panel toggles, *New cluster*, *Add member*, cluster health, help and sharing.
fn view_top_bar(page: &Page) -> Html {
    let layout = &page.layout;
    let toggle = |id: &'static str, view: ViewId, is_open: bool, name: &'static str| {
        html! {
            <button type="button" class={classes!("btn", "part", id)} {id} aria-expanded={is_open.to_string()}
                onclick={on_click(Navigation::ToggleView(view))}>{name}</button>
        }
    };
    let settings_open = layout.is_open(ViewId::Settings);
    let has_lesson = page.tools.lesson.is_active();
    let bar = TopBar::new(Some(Section::Workbench), page.is_dark, has_lesson);
    bar.with_share_button(share::view_button(layout.is_sharing())).view(html! {
        <>
            <div class="parts" role="group" aria-label={tr!("top.parts")}>
                {view_scenarios_toggle("open-left", "btn part open-left", layout.sidebar_open)}
                {toggle("open-log", ViewId::Log, layout.is_open(ViewId::Log), tr!("play.sheet-log"))}
                {toggle("open-inspector", layout.inspector_tab, layout.inspector_open, tr!("top.inspector"))}
            </div>
            <div class="anchor">
                <button type="button" class="btn" id="new-cluster" aria-expanded={settings_open.to_string()}
                    onclick={on_click(Navigation::ToggleView(ViewId::Settings))}>{tr!("top.new-cluster")}</button>
                if settings_open { {settings::view(&page.tools.settings, &page.player)} }
                if page.player.permits(Permission::Write) { {button("btn add-member", tr!("membership.add"), console::Message::AddMember)} }
            </div>
            {vitals::view(&page.player)}
            {icon_button("help", tr!("top.keys"), html! { "?" }, Navigation::ToggleView(ViewId::Help))}
        </>
    })
}

/// Renders the sidebar, which is beside the cluster diagram, or below it on a phone in portrait orientation.
fn view_sidebar(page: &Page) -> Html {
    let open = page.layout.sidebar_tab;
    let tabs = ViewId::in_area(PageArea::Sidebar);
    let tabs = tabs.filter(|view| *view == open || page.tools.has_content(*view));
    let tabs = tabs.map(|view| tab_button(view, view == open, tr(view.info().title)));
    let (id, title) = (open.info().tab_id, tr!("sidebar.title"));
    let close = layout::Message::ToggleSidebar;
    html! {
        <aside class="left" id="left" data-tab={id} aria-label={title}>
            <div class="left-head">
                <div class="tabs" role="tablist" aria-label={title}>{for tabs}</div>
                {close_button("close-left", close)}
            </div>
            <div class="left-body" role="tabpanel" aria-labelledby={id}>
                {page.tools.view_sidebar(open, &page.player)}
            </div>
        </aside>
    }
}

/// Renders the dock: the panel that holds either the form for etcd requests or the `etcdctl` console.
fn view_dock(page: &Page) -> Html {
    let layout = &page.layout;
    let views = ViewId::in_area(PageArea::Dock);
    let views = views.map(|view| view_panel_button(view, view == layout.dock_view, "view"));
    html! {
        <section class={classes!("write", (layout.dock_view == ViewId::Console).then_some("console-dock"))} id="sheet-write" aria-label={tr!("write.title")}>
            if layout.dock_view == ViewId::Console { {view_splitter(Splitter::Dock)} }
            <div class="views" role="group" aria-label={tr!("console.views")}>{for views}</div>
            {match layout.dock_view {
                ViewId::Console => view_console(page),
                _ => view_client(page, Commands::IN_MENU, false),
            }}
        </section>
    }
}

fn view_inspector(page: &Page) -> Html {
    let (player, layout) = (&page.player, &page.layout);
    let remove = WorkbenchRoute::view_remove_button(page, player.selected_member());
    let body = inspector::view_page(&page.tools.inspector, layout.inspector_tab, player, remove);
    let is_sheet = layout.sheet_area == Some(PageArea::Inspector);
    let splitter = view_splitter(Splitter::Inspector);
    inspector::view(layout.inspector_tab, body, player, is_sheet, splitter)
}

/// Renders the buttons that switch between panels on small screens.
fn view_sheet_buttons(page: &Page) -> Html {
    let layout = &page.layout;
    let button = |class: &'static str, area: PageArea, text: &'static str| {
        html! {
            <button type="button" {class} onclick={on_click(layout::Message::ToggleSheet(area))}
                aria-expanded={(layout.active_phone_area() == area).to_string()}>{text}</button>
        }
    };
    let is_displaced = match layout.sheet_area {
        Some(sheet) => layout.is_phone || sheet == PageArea::Inspector,
        None => false,
    };
    html! {
        <nav class="sheets" aria-label={tr!("play.sheets")}>
            {view_scenarios_toggle("open-left-sheet", "btn sheet-button", layout.sidebar_open && !is_displaced)}
            {button("btn single-button", PageArea::Log, tr!("play.sheet-log"))}
            {button("btn single-button", PageArea::Dock, tr!("play.sheet-write"))}
            {button("btn drawer-button", PageArea::Inspector, tr!("play.sheet-member"))}
        </nav>
    }
}

/// Renders a button that opens or closes the sidebar's scenario list.
fn view_scenarios_toggle(id: &'static str, class: &'static str, open: bool) -> Html {
    let navigation = if open {
        Navigation::CloseView(ViewId::Scenarios)
    } else {
        Navigation::OpenView(ViewId::Scenarios)
    };
    html! {
        <button type="button" {class} {id} aria-expanded={open.to_string()} title={tr!("sidebar.title")}
            onclick={on_click(navigation)}>{tr!("sidebar.scenarios")}</button>
    }
}
