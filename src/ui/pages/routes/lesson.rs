//! The lesson route: the lesson's text, the controls for its tasks, the cluster diagram and the playback controls.

use super::{Announcements, Route, RouteInfo, TargetRoute};
use crate::ui::components::{LegendButton, PlaybackBar};
use crate::ui::layout::{Section, TopBar};
use crate::ui::pages::views::cards::{card_for_stage, has_docked_card, view_docked_card};
use crate::ui::pages::views::figures::view_figure;
use crate::ui::pages::views::loading::view_when_loaded;
use crate::ui::pages::views::panels::{
    view_client, view_console, view_inline_explanation, view_run_notice,
};
use crate::ui::pages::views::root::view_overlays;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::{CardPlacement, Chunk, Exports, Navigation, Policy, ViewId, WhyPlacement};
use crate::ui::router::{Location, RouteId};
use crate::ui::storage::RunSlot;
use crate::ui::tools::{Message, client, help, knowledge, lesson, log, share, stage, status_line};
use quorum_kv::Request;
use quorum_lessons::{Guide, StepPhase, UiPart};
use quorum_raft::NodeId;
use quorum_words::tr;
use yew::prelude::*;

/// The views that are available in every lesson step, besides the tabs of *Share*.
const ALWAYS_AVAILABLE_VIEWS: [ViewId; 3] = [ViewId::Stage, ViewId::Help, ViewId::Why];

pub(crate) struct LessonRoute;

impl LessonRoute {
    pub(in crate::ui::pages) fn view(page: &Page) -> Html {
        let state = &page.tools.lesson;
        let is_why_open = page.layout.is_open(ViewId::Why);
        // The DOM order is the reading order and the tab order.
        html! {
            <>
                {TopBar::new(Some(Section::Course), page.is_dark, true)
                    .with_share_button(share::view_button(page.layout.is_sharing()))
                    .view(lesson::view_picker(state))}
                <main>
                    <section class={classes!("words", is_why_open.then_some("with-answer"))} aria-label={tr!("lesson.face")}>
                        {lesson::view_text_pane(state, view_input_panel(page, UiPart::Write, view_lesson_client))}
                        if is_why_open { {view_inline_explanation(page)} }
                        {view_docked_card(page).unwrap_or_default()}
                        {lesson::view_exploring_notice(state)}
                        {view_run_notice(page)}
                    </section>
                    {lesson::view_footer(state)}
                    {match LessonRoute.viewed_member(page) {
                        Some(_) => view_member_decision(page),
                        None => view_lesson_simulation(page),
                    }}
                </main>
                {log::view_tooltip(&page.tools.log)}
                {view_overlays(page)}
            </>
        }
    }

    /// Returns the CSS classes for the lesson step's layout, based on its type, cluster size and visible panels.
    pub(in crate::ui::pages) fn layout_classes(page: &Page) -> Classes {
        let state = &page.tools.lesson;
        let shows = |part| state.shows_ui_part(part);
        let tables = [
            UiPart::Keys,
            UiPart::Log,
            UiPart::FailureScenarios,
            UiPart::WriteMilestones,
        ];
        let tables = tables.into_iter().filter(|part| shows(*part)).count();
        // While the student explores a failure scenario, the stage needs the space.
        let has_scenarios = state.step_mentions_ui_part(UiPart::FailureScenarios)
            && !state.is_exploring(&page.player);
        let has_console = shows_input_panel(page, UiPart::Console);
        let needs = state.task_needs();
        let has_optional_console = has_console && needs.is_some_and(|it| !it.console);
        // The text after a task may suggest a command.
        let is_done = matches!(state.phase(), Some(StepPhase::Done { .. }));
        // Next to the Kubernetes demo or the write form, the console is secondary and gets less space.
        let is_about_console =
            has_console && page.player.kubernetes().is_none() && !shows(UiPart::Write);
        classes!(
            state.step_css_kind(),
            needs
                .is_some_and(|it| it.network)
                .then_some("needs-network"),
            has_optional_console.then_some("optional-console"),
            (has_optional_console && !is_done).then_some("unused-console"),
            state
                .guide()
                .is_some_and(Guide::is_puzzle)
                .then_some("is-puzzle"),
            state.has_abandoned_run().then_some("rewound"),
            (!state.next_parts().is_empty()).then_some("with-next-parts"),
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
            page.player.kubernetes().is_some().then_some("with-shop"),
            has_docked_card(page).then_some("with-card"),
            page.shows_logs_view().then_some("with-logs-view"),
            (page.shown_view() == ViewId::States).then_some("with-states-view"),
            state.shows_rules_table().then_some("with-morals"),
        )
    }
}

impl Route for LessonRoute {
    fn info(&self) -> &RouteInfo {
        const {
            &RouteInfo {
                lesson_chooses_view: true,
                // The screen reader is left to the lesson's text during playback.
                announcements: Announcements::WhilePaused,
                ..RouteInfo::new(
                    RouteId::Lesson,
                    Chunk::Lesson,
                    chunks::lesson::view,
                    "lesson",
                )
            }
        }
    }

    fn policy(&self, page: &Page) -> Policy {
        let (lesson, is_deciding) = (&page.tools.lesson, self.viewed_member(page).is_some());
        Policy {
            cards: if is_deciding {
                CardPlacement::None
            } else {
                CardPlacement::OverClient {
                    always: lesson.shows_ui_part(UiPart::Console),
                }
            },
            shows_write_button: shows_input_panel(page, UiPart::Write) && !has_docked_card(page),
            why: WhyPlacement::Inline,
            shows_roles: lesson.has_taught_roles(),
            storage: lesson.guide().map(|_| RunSlot::Lesson),
            exports: Exports::Lesson {
                has_image: lesson.guide().is_some() && !is_deciding && !lesson.shows_rules_table(),
            },
            ..Policy::default()
        }
    }

    /// Leaves out the view, which each step chooses.
    fn describe(&self, _: &Page, location: Location) -> Location {
        location
    }

    fn state_classes(&self, page: &Page) -> Classes {
        if Chunk::Lesson.is_loaded() {
            chunks::lesson::state_classes(page)
        } else {
            Classes::new()
        }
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
            _ => ALWAYS_AVAILABLE_VIEWS.contains(&view) || view.is_share_tab(),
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
            ) => *view == ViewId::Help || view.is_share_tab(),
            Message::Navigate(_)
            | Message::Player(_)
            | Message::Timeline(_)
            | Message::Cards(_)
            | Message::Stage(_) => false,
            _ => true,
        };
        (is_harmless || self.viewed_member(page).is_none()).then_some(message)
    }

    /// Shows the lesson's key before its first request, which the run doesn't have yet.
    fn after_refresh(&self, page: &mut Page) {
        if page.player.frame().replication.key.is_empty()
            && page.tools.lesson.is_active()
            && let Some(key) = page.tools.lesson.upcoming_key()
        {
            page.player.show_key(&key);
            page.player.refresh(page.player.look_ahead_us());
        }
    }

    fn after_update(&self, page: &mut Page) {
        page.pause_for_explanation(
            page.layout.is_open(ViewId::Why) || page.chunk_queue.is_explanation_loading(),
        );
        if page.tools.lesson.is_active() {
            chunks::lesson::check_user_action(page);
            page.apply_effects();
        }
    }
}

/// Renders the lesson's stage (cluster diagram), tables, status line and playback controls.
fn view_lesson_simulation(page: &Page) -> Html {
    let (player, state) = (&page.player, &page.tools.lesson);
    let is_playing = state.phase().is_some_and(StepPhase::is_playing);
    let bar = PlaybackBar {
        track: lesson::view_timeline(state),
        hides_network_button: player.frame().member_ids.len() < 2,
        end: help::view_button(),
        has_lesson: true,
        ..PlaybackBar::default()
    };
    html! {
        <>
            <div class="lesson-picture">
                if state.shows_rules_table() {
                    {lesson::view_rules_table(state)}
                } else {
                    <div class="stagewrap">
                        if page.shows_figure() {
                            {view_figure(page, page.tools.lesson.is_asking(&page.player))}
                        } else if state.guide().is_some() {
                            {stage::view(player, card_for_stage(page), state.is_asking(player))}
                        }
                        {lesson::view_reveal_animation(state)}
                    </div>
                }
                {view_table_if_shown(page, UiPart::Keys, || lesson::view_key_table(state, player))}
                {view_table_if_shown(page, UiPart::Log, || log::view(player, log::MatrixPlacement::Figure { underlines_certain: state.has_shown_write_certainty() }))}
                {view_table_if_shown(page, UiPart::FailureScenarios, || view_when_loaded(page, Chunk::Workbench, chunks::workbench::view_failure_scenarios))}
                {view_table_if_shown(page, UiPart::WriteMilestones, || view_when_loaded(page, Chunk::Workbench, chunks::workbench::view_milestones))}
                {view_input_panel(page, UiPart::Console, view_console)}
                {lesson::view_rewind_label(state)}
            </div>
            <div class={classes!("lesson-say", player.is_stepping().then_some("stepping"))} data-plays={is_playing.to_string()}>
                if let Some(notice) = lesson::view_rewind_notice(state) {
                    {notice}
                } else if state.is_asking(player) {
                    // The status line would give away the answer.
                    {lesson::view_question_prompt()}
                } else if let Some(missing) = lesson::view_disabled_rule_notice(state, player) {
                    {missing}
                } else if page.shown_view() == ViewId::QuorumTable {
                    // The table has none of the members that the status line would name.
                    <div class="say" />
                } else {
                    {status_line::view(player, &page.announcement)}{lesson::view_stopped_notice(state)}
                }
                <LegendButton has_kubernetes={player.kubernetes().is_some()} />
            </div>
            <footer class="transport" aria-label={tr!("play.title")}>{bar.view(player)}</footer>
        </>
    }
}

/// Renders a lesson step in which the student plays one member and chooses its next action. Shows only what that
/// member knows, instead of the whole cluster.
fn view_member_decision(page: &Page) -> Html {
    let (state, known) = (&page.tools.lesson, &page.tools.knowledge);
    html! {
        <>
            <div class="lesson-picture of-member">
                {knowledge::view_diagram(known)}
                <div class="lesson-table" data-named="true">{knowledge::view_own_state(known, false)}</div>
            </div>
            <div class="lesson-say" data-plays="false">{lesson::view_decision_status()}<LegendButton /></div>
            <footer class="transport" aria-label={tr!("play.title")}>{lesson::view_timeline(state)}{help::view_button()}</footer>
        </>
    }
}

/// Renders the table `part` (such as the Raft logs) beside the cluster diagram, if the lesson step shows that
/// table. The table's space is reserved from the start of the step, so that the diagram doesn't resize.
fn view_table_if_shown(page: &Page, part: UiPart, render: impl FnOnce() -> Html) -> Html {
    let state = &page.tools.lesson;
    if !state.shows_ui_part(part) {
        return Html::default();
    }
    let highlighted = page.player.highlights().has_ui_part(part).to_string();
    let named = state.step_mentions_ui_part(part).to_string();
    // The log table has its own scroll container.
    let tabindex = matches!(part, UiPart::Keys | UiPart::WriteMilestones).then_some("0");
    html! { <div class="lesson-table" data-spoken={highlighted} data-named={named} {tabindex}>{render()}</div> }
}

fn view_lesson_client(page: &Page) -> Html {
    let state = &page.tools.lesson;
    let commands = client::Commands {
        // Deleting a key would look like a solution in some puzzles.
        offers_delete: state.has_request_matching(|it| matches!(it, Request::DeleteRange(_))),
        shows_serializable_read: state.task_needs().is_some_and(|it| it.serializable_read),
    };
    view_client(page, commands, state.is_asking(&page.player))
}

fn shows_input_panel(page: &Page, part: UiPart) -> bool {
    let state = &page.tools.lesson;
    state.shows_ui_part(part) && state.phase() != Some(StepPhase::Finished)
}

/// Renders the input panel `part` (the form for etcd writes, or the console), if the lesson step includes it.
fn view_input_panel(page: &Page, part: UiPart, render: fn(&Page) -> Html) -> Html {
    let highlighted = page.player.highlights().has_ui_part(part).to_string();
    html! { if shows_input_panel(page, part) { <div class="write" data-spoken={highlighted}>{render(page)}</div> } }
}
