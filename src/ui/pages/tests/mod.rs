//! Tests of the whole app without a browser, and their shared helpers. Each test sends UI messages to a `Page` and
//! checks its state or its rendered HTML.

mod chunks;
mod code_block;
mod compare;
mod controls;
mod decision;
mod dom;
mod every_screen;
mod faults;
mod fuzz;
mod glossary;
mod homework;
mod host_calls;
mod incident;
mod keys_tab;
mod kubernetes;
mod lesson;
mod lesson_controls;
mod lesson_files;
mod lesson_rewind;
mod lesson_sharing;
mod lesson_status;
mod lesson_steps;
mod log_editor;
mod logs_view;
mod majority;
mod member_view;
mod membership;
mod navigation;
mod new_cluster;
mod notes;
mod one_picture;
mod playground;
mod puzzle;
mod quiz_result;
mod recent_runs;
mod reload;
mod rendering;
mod restore_drill;
mod saved_console;
mod saved_work;
mod saved_work_property;
mod scheduler;
mod sharing;
mod tab;
mod titles_and_links;
mod url_parameters;
mod why;

use super::chunks::needs::chunks_to_load;
use super::navigation::url_parameters::UrlParameters;
use super::runs::keeper::ShownRun as _;
use super::runs::saved_position::{SavedPosition, decode_saved_run};
use super::views::{logs::figure_caption, panels::view_client};
use super::{EmbedRoute, IncidentRoute, Page, SubmissionsRoute, document_title, view_page};
use crate::ui::components::chart::Gesture;
use crate::ui::layout;
use crate::ui::player::{Control, Effect, Navigation, PlayerMessage, Speed, ViewId, dispatcher};
use crate::ui::router::{Location, RouteId};
use crate::ui::scheduler::FrameSchedule;
use crate::ui::tools::client::Message as Client;
use crate::ui::tools::inspector::keys;
use crate::ui::tools::timeline::Message as Time;
use crate::ui::tools::{
    self, Message, cluster_export, console, inspector, planner, settings, stage,
};
use quorum_cluster::{ClientId, OperationId, WorldOptions};
use quorum_raft::NodeId;
use quorum_timeline::{Position, Session, StepFilter};
use quorum_view::commands::{Command, CommandTarget};
use quorum_view::inspector::why::Topic;
use quorum_view::playground::ClientCommand;
use quorum_words::Language;
use quorum_workbench::cluster_export::ExportTarget;
use std::cell::RefCell;
use std::rc::Rc;
use tab::Tab;
use yew::Callback;

const A: ClientId = ClientId(0);

/// Returns a page that is playing a new simulation run with a fixed seed.
fn new_page(members: usize) -> Page {
    Page::new(Session::new(WorldOptions::with_members(members), 7).unwrap())
}

impl Page {
    fn send(&mut self, message: impl Into<Message>) {
        self.update(message.into());
        self.sync_navigation();
    }

    /// Plays the simulation for `wall_us` microseconds of wall-clock time, with no limit on CPU time.
    fn elapse(&mut self, wall_us: u64) {
        self.advance_time_slice(wall_us, &|| false);
    }

    /// Plays the simulation for `wall_us` microseconds of wall-clock time, then computes the next frame.
    fn frame_after(&mut self, wall_us: u64) {
        self.elapse(wall_us);
        self.refresh_if_due();
    }

    /// Advances the simulation by `us` microseconds of simulated time and refreshes the whole page.
    fn advance(&mut self, us: u64) {
        self.player.session.advance(us);
        self.refresh();
    }

    fn position(&self) -> Position {
        self.player.session.position()
    }

    fn leader_id(&self) -> NodeId {
        self.player.session.world().leader().unwrap().id()
    }

    /// Returns the CSS selector of the latest pending request to move the keyboard focus.
    fn focus_selector(&self) -> Option<&'static str> {
        let mut latest = self.effects.iter().rev();
        latest.find_map(|effect| match effect {
            Effect::Focus(selectors) => Some(*selectors),
            _ => None,
        })
    }

    /// Removes the pending fetch effects and returns their URLs.
    fn take_fetch_urls(&mut self) -> Vec<String> {
        self.take_effects(|effect| match effect {
            Effect::Fetch(url, _) => Some(url.clone()),
            _ => None,
        })
    }

    /// Removes the pending download effects and returns the name and content of each file.
    fn take_downloads(&mut self) -> Vec<(String, String)> {
        self.take_effects(|effect| match effect {
            Effect::Download(name, text) => Some((name.clone(), text.clone())),
            _ => None,
        })
    }

    /// Draws a line around `members`.
    fn cut_off(&mut self, members: Vec<NodeId>) {
        let mut rest = self.player.frame().member_ids.to_vec();
        rest.retain(|id| !members.contains(id));
        self.send(stage::Message::Split(rest, members));
    }

    /// Clicks each of the members `ids` on the stage.
    fn click_members(&mut self, ids: &[u64]) {
        for id in ids {
            self.send(Navigation::Select(
                CommandTarget::Member(NodeId(*id)),
                false,
            ));
        }
    }

    /// Types `line` into the console and presses Enter.
    fn run_command(&mut self, line: &str) {
        self.send(console::Message::SetInput(line.to_owned()));
        self.send(console::Message::Submit);
    }
}

fn fixed_speed(index: usize) -> PlayerMessage {
    PlayerMessage::SetSpeed(Some(Speed::from_index(index)))
}

fn toggle(view: ViewId) -> Navigation {
    Navigation::ToggleView(view)
}

#[track_caller]
fn assert_contains(text: &str, part: &str) {
    assert!(text.contains(part), "no {part:?} in {text}");
}

#[test]
fn dispatcher_routes_messages_to_their_tool() {
    let received = Rc::new(RefCell::new(Vec::new()));
    let sink = received.clone();
    tools::set_dispatcher(Callback::from(move |message| {
        sink.borrow_mut().push(message);
    }));
    let open = Navigation::OpenView(ViewId::Log);
    dispatcher().emit(open);
    let close = keys::Message::Select(None);
    dispatcher().emit(close.clone());
    let for_inspector = inspector::Message::Keys(close);
    assert_eq!(*received.borrow(), [open.into(), for_inspector.into()]);
}

#[test]
fn a_step_back_undoes_a_step_and_an_action() {
    let mut page = new_page(3);
    for _ in 0..30 {
        page.send(Time::Step(StepFilter::Step, true));
    }
    let (before, shown) = (page.player.session.steps(), page.player.frame().event_count);
    page.send(Client::Send(A, ClientCommand::Write));
    let answers = |page: &Page| page.tools.client.rows.len();
    assert_eq!(answers(&page), 1);
    page.send(Time::Step(StepFilter::Step, true));
    for _ in 0..2 {
        page.send(Time::Step(StepFilter::Step, false));
    }
    assert_eq!(page.player.session.steps(), before);
    assert_eq!(
        (page.player.frame().event_count, answers(&page)),
        (shown, 0)
    );
    page.send(Time::Step(StepFilter::Step, true));
    assert_eq!(answers(&page), 1, "stepping forward replays the put");
}

#[test]
fn new_cluster_keeps_preferences_and_resets_other_state() {
    let mut page = new_page(5);
    page.send(fixed_speed(12));
    page.send(Time::SetStepFilter(Some(StepFilter::Election)));
    page.send(Client::SetKey(A, "colour".to_owned()));
    page.send(PlayerMessage::SetEndpoint(NodeId(4)));
    page.send(Navigation::Select(CommandTarget::Member(NodeId(5)), false));
    page.send(Navigation::OpenView(ViewId::Checks));
    page.send(toggle(ViewId::Settings));
    page.send(settings::Message::SetMembers("3".to_owned()));
    page.send(settings::Message::SetSeed("42".to_owned()));
    page.send(settings::Message::Start);
    assert_eq!((page.layout.overlay, page.layout.sheet_area), (None, None));
    assert_eq!(page.focus_selector(), Some("[data-press=play]"));
    assert_eq!(page.player.session.seed(), 42);
    assert_eq!(page.player.frame().members.len(), 3);
    assert_eq!(page.tools.timeline.timeline.lanes.len(), 3);
    assert!(page.player.playback.is_playing);
    assert_eq!(page.player.selected_member(), NodeId(1));
    assert_eq!(page.player.endpoint(), NodeId(1));
    assert!(page.tools.cards.target().is_none());

    assert_eq!(page.player.playback.speed, Speed::from_index(12));
    assert_eq!(page.tools.timeline.step_filter, Some(StepFilter::Election));
    assert_eq!(page.tools.client.settings.key(A), "colour");
    assert_eq!(page.layout.inspector_tab, ViewId::Checks);
}

#[test]
fn escape_closes_one_thing_at_a_time() {
    let mut page = new_page(5);
    page.send(Navigation::Select(CommandTarget::Member(NodeId(2)), false));
    page.send(toggle(ViewId::Help));
    page.send(layout::Message::Escape);
    assert_eq!(page.layout.overlay, None);
    assert_eq!(page.focus_selector(), Some("#help"));
    assert!(page.tools.cards.target().is_some());
    page.send(layout::Message::Escape);
    assert!(page.tools.cards.target().is_none());
}

#[test]
fn sidebar_opens_at_the_requested_tab_and_closes() {
    let mut page = new_page(3);
    page.send(toggle(ViewId::Scenarios));
    page.send(toggle(ViewId::Planner));
    assert!(page.layout.is_open(ViewId::Planner));
    page.send(toggle(ViewId::Planner));
    assert!(!page.layout.sidebar_open);
    assert_eq!(page.focus_selector(), Some("#open-left, #open-left-sheet"));
    page.send(layout::Message::ToggleSidebar);
    assert!(page.layout.is_open(ViewId::Planner), "the tab is kept");
}

#[test]
fn escape_does_not_close_a_docked_sidebar() {
    let mut page = new_page(3);
    page.send(toggle(ViewId::Scenarios));
    page.layout.sidebar_ignores_escape = true;
    page.send(layout::Message::Escape);
    assert!(page.layout.sidebar_open);
    page.layout.sidebar_ignores_escape = false;
    page.send(layout::Message::Escape);
    assert!(!page.layout.sidebar_open);
}

#[test]
fn trying_a_partition_keeps_the_planner_open() {
    let mut page = new_page(3);
    page.send(toggle(ViewId::Planner));
    page.send(planner::Message::SimulateSplit(vec![3, 3]));
    assert_eq!(page.player.frame().partition_groups.len(), 2);
    assert!(page.player.playback.is_playing && page.layout.is_open(ViewId::Planner));
}

#[test]
fn exported_commands_reflect_the_runs_actions() {
    let mut page = new_page(3);
    page.send(toggle(ViewId::ClusterExport));
    page.send(cluster_export::Message::SetTarget(ExportTarget::Compose));
    let file = "commands.sh".to_owned();
    page.send(cluster_export::Message::SelectFile(file));
    let crashes = |page: &mut Page| {
        page.send(cluster_export::Message::Download);
        let (_, text) = page.take_downloads().pop().unwrap();
        text.contains("docker compose kill infra2")
    };
    assert!(!crashes(&mut page));
    page.send(PlayerMessage::ToggleFault(Command::Crash, NodeId(2)));
    page.frame_after(1_000_000);
    assert!(crashes(&mut page));
    page.send(Time::Undo);
    assert!(!crashes(&mut page));
}

#[test]
fn console_responds_immediately_while_paused() {
    let mut page = new_page(3);
    page.send(Time::TogglePlay);
    let steps = page.player.session.steps();
    page.run_command("echo joe");
    let shown = &page.tools.console.screen.visible;
    assert_eq!(shown.last().unwrap().text, "joe\n");
    page.send(console::Message::Clear);
    assert!(page.tools.console.screen.visible.is_empty());
    assert_eq!(page.player.session.steps(), steps);
}

#[test]
fn evidence_and_why_links_open_their_inspector_tabs() {
    let mut page = new_page(3);
    page.advance(1_000_000);
    page.send(Client::Send(A, ClientCommand::Write));
    page.advance(500_000);
    page.send(Navigation::OpenView(ViewId::Checks));
    page.send(Navigation::ShowOperation(OperationId(1)));
    assert!(page.layout.is_open(ViewId::Operations));
    page.send(Navigation::Explain(Some(Topic::Operation(OperationId(1)))));
    assert!(page.layout.is_open(ViewId::Why));
    page.send(Navigation::Select(CommandTarget::Member(NodeId(3)), false));
    assert!(page.layout.is_open(ViewId::Selected));
}

#[test]
fn keys_tab_stays_open_when_another_member_is_selected() {
    let mut page = new_page(3);
    page.advance(1_000_000);
    page.send(Client::Send(A, ClientCommand::Write));
    page.advance(500_000);
    page.send(Navigation::OpenView(ViewId::Keys));
    assert_eq!(page.tools.inspector.key_count(), 1);
    page.send(Navigation::Select(CommandTarget::Member(NodeId(3)), false));
    assert!(page.layout.is_open(ViewId::Keys));
    page.send(Navigation::Select(CommandTarget::Network, false));
    assert!(page.layout.is_open(ViewId::Selected));
    let keys = page.tools.inspector.key_count();
    assert_eq!(keys, 0, "a hidden tab releases its keys");
}

#[test]
fn hidden_sequence_diagram_is_not_recomputed() {
    let mut page = new_page(3);
    page.send(toggle(ViewId::Sequence));
    page.send(Gesture::Resize(900.0, 400.0));
    page.advance(1_000_000);
    let before = page.tools.sequence.diagram.clone();
    page.advance(1_000_000);
    assert!(before.is_some() && page.tools.sequence.diagram != before);

    page.send(toggle(ViewId::Sequence));
    let before = page.tools.sequence.diagram.clone();
    page.advance(1_000_000);
    assert!(page.tools.sequence.diagram == before);
    page.send(toggle(ViewId::Sequence));
    assert!(page.tools.sequence.diagram != before);
}

#[test]
fn frame_rate_follows_the_main_view_regardless_of_other_panels() {
    let mut page = new_page(3);
    page.frame_schedule = FrameSchedule::new_throttled(false);
    for view in [
        ViewId::Sequence,
        ViewId::Planner,
        ViewId::Planner,
        ViewId::Help,
    ] {
        page.send(toggle(view));
        assert!(page.frame_schedule.is_sequence_view, "{view:?}");
    }
    page.send(toggle(ViewId::Sequence));
    assert!(!page.frame_schedule.is_sequence_view);
}

#[test]
fn language_change_updates_the_side_panels() {
    let mut page = new_page(3);
    page.send(Time::TogglePlay);
    let english = page.player.side_panel_frame().status_line.clone();
    page.send(layout::Message::SetLanguage(Language::Portuguese));
    assert_ne!(*page.player.side_panel_frame().status_line, *english);
    page.send(layout::Message::SetLanguage(Language::English));
    assert_eq!(*page.player.side_panel_frame().status_line, *english);
}

#[test]
fn page_renders_without_a_browser() {
    let mut page = new_page(5);
    page.advance(2_000_000);
    let dom = page.dom();
    let leader = page.player.frame().health.leader;
    assert!(leader.is_some());
    let roles = dom.member_roles();
    assert_eq!(roles.iter().filter(|role| **role == "leader").count(), 1);
    assert_eq!(dom.count(".logrow[data-member]"), 5);
    assert_eq!(dom.buttons_named("Write ann with client A").len(), 1);
}
