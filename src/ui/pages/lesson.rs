//! The lesson route: the lesson's text, the controls for its tasks, the cluster diagram and the playback controls.

use super::{Page, Route, TargetRoute, chunks};
use crate::kv::Request;
use crate::lessons::{StepPhase, UiPart};
use crate::raft::NodeId;
use crate::ui::browser::{close_menu, focus, query_selector};
use crate::ui::components::legend_button;
use crate::ui::layout::{
    view_brand, view_language_button, view_lesson_workbench_toggle, view_theme_button,
};
use crate::ui::player::{Chunk, Navigation, Player, ViewId};
use crate::ui::tools::{
    Message, help, knowledge, lesson, log, share, stage, status_line, timeline,
};
use crate::words::{key, tr};
use yew::prelude::*;

/// The views that are available in every lesson step.
const ALWAYS_AVAILABLE_VIEWS: [ViewId; 6] = [
    ViewId::Stage,
    ViewId::Cut,
    ViewId::Help,
    ViewId::Share,
    ViewId::Embed,
    ViewId::Why,
];

/// The CSS selector of the button that opens the top bar's menu on phones.
const MORE_BUTTON_SELECTOR: &str = ".topbar .more";

pub struct LessonRoute;

impl LessonRoute {
    pub(super) fn view(page: &Page) -> Html {
        let (player, state) = (&page.player, &page.tools.lesson);
        let is_why_open = page.layout.is_open(ViewId::Why);
        // The DOM order is the reading order and the tab order.
        html! {
            <>
                <header class="topbar">
                    {view_brand()}
                    {lesson::view_picker(state)}
                    {page.view_overflow_menu()}
                </header>
                <main>
                    <section class={classes!("words", is_why_open.then_some("with-answer"))} aria-label={tr!("lesson.face")}>
                        {lesson::view_text_pane(state, page.view_input_panel(UiPart::Write, Page::view_write_form))}
                        if is_why_open { {page.view_inline_explanation()} }
                        {stage::view_partition_panel(&page.tools.stage, player)}
                        {stage::view_error(player)}
                        {lesson::view_exploring_notice(state)}
                    </section>
                    {lesson::view_footer(state)}
                    {match LessonRoute.viewed_member(page) {
                        Some(_) => page.view_member_decision(),
                        None => page.view_lesson_simulation(),
                    }}
                </main>
                {log::view_tooltip(&page.tools.log)}
                {page.view_overlays()}
            </>
        }
    }
}

impl Route for LessonRoute {
    fn name(&self) -> &'static str {
        "lesson"
    }

    /// Returns the CSS classes for the lesson step's layout, based on its type, cluster size and visible panels.
    fn css_classes(&self, page: &Page) -> Classes {
        let state = &page.tools.lesson;
        let shows = |part| state.shows_ui_part(part);
        let tables = [
            UiPart::Keys,
            UiPart::Log,
            UiPart::Futures,
            UiPart::WriteMilestones,
        ];
        let tables = tables.into_iter().filter(|part| shows(*part)).count();
        // While the student explores a failure scenario, the stage needs the space.
        let has_scenarios =
            state.step_mentions_ui_part(UiPart::Futures) && !state.is_exploring(&page.player);
        let has_console = page.shows_input_panel(UiPart::Console);
        // Next to the Kubernetes demo or the write form, the console is secondary and gets less space.
        let is_about_console =
            has_console && page.player.kubernetes.is_none() && !shows(UiPart::Write);
        let reads = state.has_request_matching(|request| matches!(request, Request::Range(_)));
        let deletes =
            state.has_request_matching(|request| matches!(request, Request::DeleteRange(_)));
        classes!(
            "lesson",
            state.step_css_kind(),
            match page.player.session.options().members {
                0..=2 => Some("few one-or-two"),
                3 => Some("few"),
                _ => None,
            },
            (tables > 0).then_some("with-table"),
            (tables > 1).then_some("with-tables"),
            has_scenarios.then_some("with-futures"),
            shows(UiPart::WriteMilestones).then_some("with-milestones"),
            has_console.then_some("has-console"),
            is_about_console.then_some("about-console"),
            reads.then_some("reads"),
            deletes.then_some("deletes"),
            page.player.kubernetes.is_some().then_some("with-shop"),
            page.layout.is_open(ViewId::Cut).then_some("with-cut"),
            state.shows_rules_table().then_some("with-morals"),
        )
    }

    fn view(&self, page: &Page) -> Html {
        chunks::lesson::view(page)
    }

    fn required_chunks(&self) -> &'static [Chunk] {
        &[Chunk::Lesson]
    }

    /// Returns the route on which `view` (a panel) opens: the lesson route if the current step offers the view, and
    /// otherwise the workbench (the full simulator).
    fn route_for_view(&self, page: &Page, view: ViewId) -> TargetRoute {
        let shows = |part| page.tools.lesson.shows_ui_part(part);
        let is_available = match view {
            ViewId::Log => shows(UiPart::Log),
            ViewId::Write => shows(UiPart::Write),
            ViewId::Console => shows(UiPart::Console),
            // The lesson text is always visible, so there is nothing to open.
            ViewId::Lesson => return TargetRoute::Unavailable,
            _ => ALWAYS_AVAILABLE_VIEWS.contains(&view),
        };
        if is_available {
            TargetRoute::ThisRoute
        } else {
            TargetRoute::Workbench
        }
    }

    fn viewed_member(&self, page: &Page) -> Option<NodeId> {
        let pending = page.tools.lesson.pending_decision(&page.player);
        pending.map(|decision| decision.member)
    }

    /// Filters messages during a lesson step in which the student plays one member and chooses its next action. Drops
    /// the messages that would advance time, act on the cluster, or reveal what the member can't know.
    fn intercept_message(&self, page: &Page, message: Message) -> Option<Message> {
        let is_harmless = match &message {
            Message::Navigate(
                Navigation::OpenView(view)
                | Navigation::CloseView(view)
                | Navigation::ToggleView(view),
            ) => [ViewId::Help, ViewId::Share, ViewId::Embed].contains(view),
            Message::Navigate(_)
            | Message::Player(_)
            | Message::Timeline(_)
            | Message::Stage(_) => false,
            _ => true,
        };
        (is_harmless || self.viewed_member(page).is_none()).then_some(message)
    }

    fn after_update(&self, page: &mut Page) {
        page.pause_for_explanation(page.layout.is_open(ViewId::Why) || page.is_answer_loading());
        if page.tools.lesson.is_active() {
            chunks::lesson::check_user_action(page);
        }
    }

    fn is_lesson(&self) -> bool {
        true
    }
}

impl Page {
    /// Renders the top bar's buttons, which collapse into a menu on phones. The menu doesn't use the HTML `popover`
    /// attribute, because older phones don't support it.
    fn view_overflow_menu(&self) -> Html {
        let toggle = |_| {
            if !close_menu(MORE_BUTTON_SELECTOR)
                && let Some(button) = query_selector(MORE_BUTTON_SELECTOR)
            {
                let _ = button.set_attribute("aria-expanded", "true");
                // Safari doesn't focus a clicked button, but the Escape handler needs the focus.
                focus(MORE_BUTTON_SELECTOR);
            }
        };
        let escape = |event: KeyboardEvent| {
            if event.key() == "Escape" && close_menu(MORE_BUTTON_SELECTOR) {
                event.prevent_default();
            }
        };
        html! {
            <>
                <button type="button" class="btn ghost icon more" aria-expanded="false" aria-controls="lesson-more"
                    aria-label={tr!("command.more")} title={tr!("command.more")}
                    onclick={toggle} onkeydown={escape}>{"•••"}</button>
                <div id="lesson-more" class="lesson-more" onclick={|_| _ = close_menu(MORE_BUTTON_SELECTOR)} onkeydown={escape}>
                    {view_lesson_workbench_toggle(true)}
                    {share::view_panel_toggle(self.layout.is_open(ViewId::Share))}
                    {view_language_button()}
                    {view_theme_button(self.is_dark)}
                </div>
            </>
        }
    }

    /// Renders the lesson's stage (cluster diagram), tables, status line and playback controls.
    fn view_lesson_simulation(&self) -> Html {
        let (player, state) = (&self.player, &self.tools.lesson);
        let is_playing = state.phase().is_some_and(StepPhase::is_playing);
        let tools =
            stage::view_lesson_toolbar(&self.tools.stage, player, state.may_need_partition());
        html! {
            <>
                <div class="lesson-picture">
                    if state.shows_rules_table() {
                        {lesson::view_rules_table(state)}
                    } else {
                        <div class="stagewrap">
                            if state.guide().is_some() { {stage::view_for_lesson(&self.tools.stage, player, state.is_asking(player))} }
                            {lesson::view_reveal_animation(state)}
                        </div>
                    }
                    {self.view_table_if_shown(UiPart::Keys, || lesson::view_key_table(state, player))}
                    {self.view_table_if_shown(UiPart::Log, || view_logs_with_legend(state, player))}
                    {self.view_table_if_shown(UiPart::Futures, || self.view_when_loaded(Chunk::Workbench, chunks::workbench::view_failure_scenarios))}
                    {self.view_table_if_shown(UiPart::WriteMilestones, || self.view_when_loaded(Chunk::Workbench, chunks::workbench::view_milestones))}
                    {self.view_input_panel(UiPart::Console, Page::view_console)}
                </div>
                <div class="lesson-tools" data-used={tools.is_some().to_string()}>{legend_button(player.kubernetes.is_some())}{tools.unwrap_or_default()}</div>
                <div class="lesson-say" data-plays={is_playing.to_string()}>
                    // The status line would give away the answer to an open quiz question.
                    if state.is_asking(player) {
                        {lesson::view_question_prompt()}
                    } else if let Some(missing) = lesson::view_disabled_rule_notice(state, player) {
                        {missing}
                    } else {
                        {status_line::view(player, &self.announcement)}{lesson::view_stopped_notice(state)}
                    }
                </div>
                <footer class="transport" aria-label={tr!("play.title")}>
                    {timeline::view_lesson_controls(player)}
                    {lesson::view_timeline(state)}
                    {help::view_button()}
                </footer>
            </>
        }
    }

    /// Renders a lesson step in which the student plays one member and chooses its next action. Shows only what that
    /// member knows, instead of the whole cluster.
    fn view_member_decision(&self) -> Html {
        let (state, known) = (&self.tools.lesson, &self.tools.knowledge);
        html! {
            <>
                <div class="lesson-picture of-member">
                    {knowledge::view_diagram(known)}
                    <div class="lesson-table" data-named="true">{knowledge::view_own_state(known, false)}</div>
                </div>
                <div class="lesson-tools" data-used="false">{legend_button(false)}</div>
                <div class="lesson-say" data-plays="false">{lesson::view_decision_status()}</div>
                <footer class="transport" aria-label={tr!("play.title")}>{lesson::view_timeline(state)}{help::view_button()}</footer>
            </>
        }
    }

    /// Renders the table `part` (such as the Raft logs) beside the cluster diagram, if the lesson step shows that
    /// table. The table's space is reserved from the start of the step, so that the diagram doesn't resize.
    fn view_table_if_shown(&self, part: UiPart, render: impl FnOnce() -> Html) -> Html {
        let state = &self.tools.lesson;
        if !state.shows_ui_part(part) {
            return Html::default();
        }
        let highlighted = self.player.highlights.has_ui_part(part).to_string();
        let named = state.step_mentions_ui_part(part).to_string();
        // The log table has its own scroll container.
        let tabindex = matches!(part, UiPart::Keys | UiPart::WriteMilestones).then_some("0");
        html! { <div class="lesson-table" data-spoken={highlighted} data-named={named} {tabindex}>{render()}</div> }
    }

    fn shows_input_panel(&self, part: UiPart) -> bool {
        let state = &self.tools.lesson;
        state.shows_ui_part(part) && state.phase() != Some(StepPhase::Finished)
    }

    /// Renders the input panel `part` (the form for etcd writes, or the console), if the lesson step includes it.
    fn view_input_panel(&self, part: UiPart, render: fn(&Page) -> Html) -> Html {
        let highlighted = self.player.highlights.has_ui_part(part).to_string();
        html! { if self.shows_input_panel(part) { <div class="write" data-spoken={highlighted}>{render(self)}</div> } }
    }
}

/// Renders the members' Raft logs with a legend of the cell states.
fn view_logs_with_legend(state: &lesson::State, player: &Player) -> Html {
    // Don't underline certain entries until the lesson has explained the symbol.
    let shows_certain = state.has_shown_write_certainty();
    let states = [
        ("committed", key!("log.committed")),
        ("stored", key!("log.stored")),
        ("unsynced", key!("log.saving")),
        ("missing", key!("log.missing")),
    ];
    let legend = states.map(|(state, name)| {
        html! { <span><i class="cell" data-state={state}></i>{tr(name)}</span> }
    });
    html! {
        <>
            {log::view(player, log::MatrixStyle::Lesson { marks_unlosable_entries: shows_certain })}
            <p class="log-legend" aria-hidden="true">
                {for legend}
                if shows_certain { <span><b class="certain">{tr!("log.underlined")}</b>{tr!("log.certain")}</span> }
            </p>
        </>
    }
}
