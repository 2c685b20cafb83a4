//! The workbench route: the full simulator, with the stage (cluster diagram), timeline and all tools.

use super::{Page, Route, TargetRoute, chunks};
use crate::ui::components::{PlaybackBar, close_button, icon_button, on_click, tab_button};
use crate::ui::layout::{self, Section, Splitter, TopBar, view_splitter};
use crate::ui::player::{
    CardPlacement, Chunk, Navigation, PageArea, Policy, StageCorners, StepMode, ViewId,
    WhyPlacement,
};
use crate::ui::router::{Parameter, RouteId};
use crate::ui::scheduler::Slot;
use crate::ui::storage::RunSlot;
use crate::ui::tools::{
    inspector, log, scenarios, sequence, settings, share, stage, timeline, vitals, what_if,
};
use crate::words::tr;
use yew::prelude::*;

pub struct WorkbenchRoute;

impl WorkbenchRoute {
    pub(super) fn view(page: &Page) -> Html {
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
                if layout.is_open(ViewId::Log) { {log::view(player, log::MatrixFrame::Panel)} }
                {page.render_slots.render_or_cached(Slot::WriteForm, || page.view_dock())}
                {page.view_latest_checks()}
            </>
        };
        html! {
            <>
                {page.render_slots.render_or_cached(Slot::TopBar, || page.view_top_bar())}
                <main data-inspector={layout.inspector_open.to_string()}>
                    if layout.sidebar_open { {page.view_sidebar()} }
                    {page.view_stage_grid(page.view_stage_area(), classes, panels)}
                    {page.render_slots.render_or_cached(Slot::Inspector, || page.view_inspector())}
                    {log::view_tooltip(&tools.log)}
                </main>
                <footer class="transport" aria-label={tr!("play.title")}>
                    <div class="controls">
                        {PlaybackBar { has_lesson: tools.lesson.is_active(), ..PlaybackBar::default() }.view(player)}
                        {timeline::view_history_controls(&tools.timeline)}
                        {page.view_sheet_buttons()}
                    </div>
                    {page.render_slots.render_or_cached(Slot::Timeline, || timeline::view(&page.tools.timeline, &page.player))}
                    {page.render_slots.render_or_cached(Slot::Clock, || timeline::view_clock(player, layout.is_open(ViewId::Branches)))}
                </footer>
                {page.view_overlays()}
            </>
        }
    }
}

impl Route for WorkbenchRoute {
    fn id(&self) -> RouteId {
        RouteId::Workbench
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
        if page.location.has(Parameter::Lesson) {
            page.show_lesson_in_sidebar();
        }
    }

    /// Returns CSS classes that name the open panels. The style sheet could use `:has` instead, but the browser would
    /// then re-evaluate those selectors for the whole page after every DOM change.
    fn css_classes(&self, page: &Page) -> Classes {
        let (layout, timeline) = (&page.layout, &page.tools.timeline.timeline);
        classes!(
            "workbench",
            match layout.active_phone_area() {
                PageArea::Dock => "single-dock",
                PageArea::Inspector => "single-inspector",
                PageArea::Sidebar if !page.has_docked_card() => "single-sidebar",
                _ => "single-log",
            },
            layout.sidebar_open.then_some("with-left"),
            (layout.sheet_area == Some(PageArea::Inspector)).then_some("with-member"),
            timeline.has_marks.then_some("under-load"),
            (page.has_docked_card() && page.tools.cards.has_checks()).then_some("shows-checks"),
            page.shows_logs_view().then_some("with-logs-view"),
        )
    }

    fn view(&self, page: &Page) -> Html {
        chunks::workbench::view(page)
    }

    fn required_chunk(&self) -> Chunk {
        Chunk::Workbench
    }

    fn route_for_view(&self, _: &Page, _: ViewId) -> TargetRoute {
        TargetRoute::ThisRoute
    }
}

impl Page {
    /// Renders the workbench's central area. It shows the ring, the logs, the sequence diagram or two runs side by side.
    pub(super) fn view_stage_area(&self) -> Html {
        let shown = self.layout.stage_view;
        html! {
            <div class="stagewrap">
                // Server logs don't reveal the Raft logs.
                {view_stage_switch(shown, self.route.shows_run())}
                {match shown {
                    ViewId::Sequence => sequence::view(&self.tools.sequence, &self.player),
                    ViewId::SideBySide => self.view_compared_stages(),
                    _ => self.view_logs_or(|| self.view_stage()),
                }}
                if self.shows_logs_view() {
                    <p class="logs-caption">{self.logs_caption()}</p>
                    {self.view_edit_logs_button()}
                    {scenarios::view_panel_buttons(&self.tools.scenarios)}
                }
                if shown == ViewId::Stage {
                    <button type="button" class="btn ghost ask-marks"
                        onclick={on_click(Navigation::ToggleView(ViewId::Help))}>{tr!("marks.title")}</button>
                }
            </div>
        }
    }

    /// Returns the text above the *Logs* view: the run's caption unless the sidebar shows it, or else the preset.
    fn logs_caption(&self) -> Option<&str> {
        let caption = self
            .tools
            .scenarios
            .current_caption()
            .or_else(|| self.figure_caption())
            .filter(|_| !self.layout.is_open(ViewId::Scenarios));
        caption.or(self.tools.log_editor.caption.as_deref()).or(self
            .player
            .session
            .world()
            .uses_paper_preset()
            .then(|| tr!("preset.basic-raft")))
    }

    /// Renders the top bar with the panel toggles, *New cluster*, cluster health, help and sharing.
    fn view_top_bar(&self) -> Html {
        let layout = &self.layout;
        let toggle = |id: &'static str, view: ViewId, is_open: bool, name: &'static str| {
            html! {
                <button type="button" class={classes!("btn", "part", id)} {id} aria-expanded={is_open.to_string()}
                    onclick={on_click(Navigation::ToggleView(view))}>{name}</button>
            }
        };
        let settings_open = layout.is_open(ViewId::Settings);
        let has_lesson = self.tools.lesson.is_active();
        let bar = TopBar::new(Some(Section::Workbench), self.is_dark, has_lesson);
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
                    if settings_open { {settings::view(&self.tools.settings, &self.player)} }
                </div>
                {vitals::view(&self.player)}
                {icon_button("help", tr!("top.keys"), html! { "?" }, Navigation::ToggleView(ViewId::Help))}
            </>
        })
    }

    /// Renders the sidebar, which is beside the cluster diagram, or below it on a phone in portrait orientation.
    fn view_sidebar(&self) -> Html {
        let open = self.layout.sidebar_tab;
        let tabs = ViewId::in_area(PageArea::Sidebar);
        let tabs = tabs.filter(|view| *view == open || self.tools.has_content(*view));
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
                    {self.tools.view_sidebar(open, &self.player)}
                </div>
            </aside>
        }
    }

    /// Renders two cluster diagrams side by side: the current simulation run, and a rerun with different settings.
    fn view_compared_stages(&self) -> Html {
        let current = self.view_stage();
        let Some(other) = self.tools.what_if.variant_player() else {
            return current;
        };
        let variant = stage::view_variant(other, &self.player.policy);
        what_if::view_side_by_side(current, variant, other)
    }

    /// Renders the dock: the panel that holds either the form for etcd requests or the `etcdctl` console.
    fn view_dock(&self) -> Html {
        let layout = &self.layout;
        let views = ViewId::in_area(PageArea::Dock);
        let views = views.map(|view| view_panel_button(view, view == layout.dock_view, "view"));
        html! {
            <section class={classes!("write", (layout.dock_view == ViewId::Console).then_some("console-dock"))} id="sheet-write" aria-label={tr!("write.title")}>
                if layout.dock_view == ViewId::Console { {view_splitter(Splitter::Dock)} }
                <div class="views" role="group" aria-label={tr!("console.views")}>{for views}</div>
                {match layout.dock_view {
                    ViewId::Console => self.view_console(),
                    _ => self.view_client(true, false),
                }}
            </section>
        }
    }

    fn view_inspector(&self) -> Html {
        let (player, layout) = (&self.player, &self.layout);
        let body = inspector::view_page(&self.tools.inspector, layout.inspector_tab, player);
        let is_sheet = layout.sheet_area == Some(PageArea::Inspector);
        let splitter = view_splitter(Splitter::Inspector);
        inspector::view(layout.inspector_tab, body, player, is_sheet, splitter)
    }

    /// Renders the buttons that switch between panels on small screens.
    fn view_sheet_buttons(&self) -> Html {
        let layout = &self.layout;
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
}

/// Renders the buttons that choose between the ring, the logs and the sequence diagram.
pub(super) fn view_stage_switch(shown: ViewId, has_logs: bool) -> Html {
    let views = [ViewId::Stage, ViewId::Logs, ViewId::Sequence]
        .into_iter()
        .filter(|view| *view != ViewId::Logs || has_logs);
    let buttons = views.map(|view| view_panel_button(view, view == shown, "btn"));
    html! { <div class="switch" role="group" aria-label={tr!("sequence.views")}>{for buttons}</div> }
}

/// Renders a toggle button that opens `view` (a panel or tab). The button appears pressed if `shown` is set.
fn view_panel_button(view: ViewId, shown: bool, class: &'static str) -> Html {
    html! {
        <button type="button" {class} aria-pressed={shown.to_string()}
            onclick={on_click(Navigation::OpenView(view))}>{tr(view.info().title)}</button>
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
