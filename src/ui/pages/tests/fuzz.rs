//! Fuzz tests that send random UI messages in any order. The app must not panic, violate a safety property, or call
//! into a Wasm chunk that is not loaded.

use super::lesson::lesson_page;
use super::reload::reloaded;
use super::*;
use crate::ui::layout::PageArea;
use crate::ui::player::Chunk;
use crate::ui::tools::inspector::{keys, operations, topology, why};
use crate::ui::tools::{branches, cards, lesson, log, scenarios, search, share, what_if};
use proptest::prelude::*;
use quorum_cluster::{Action, Address, ClientId};
use quorum_raft::rules::Rule;
use quorum_raft::{Index, ReadMode, Term};
use quorum_script::SCENARIOS;
use quorum_sim::FlightId;
use quorum_timeline::BranchId;
use quorum_view::commands::{Direction, Parameter};
use quorum_view::inspector::keys::Filter;
use quorum_view::settings::{Field, FieldInput, Preset, Section};
use quorum_view::stage::geometry::Point;
use quorum_words::set_language;
use quorum_workbench::topology::{Arrangement, PlacementChange, Region, Zone};

/// Texts to type into any input field, both valid and invalid.
const SAMPLE_INPUTS: [&str; 26] = [
    "",
    "3",
    "25",
    "0",
    "-1",
    "0.05",
    "1e9",
    "99999999999999999999",
    "name",
    "käse\u{1F9C0}",
    "infra2",
    "etcdctl put name joe",
    "etcdctl get name --prefix -w json",
    "etcdctl del --prefix ''",
    "etcdctl watch name --prefix",
    "etcdctl lease grant 1",
    "etcdctl member add infra6 --peer-urls=http://127.0.0.1:6",
    "etcdctl member remove 1",
    "etcdctl endpoint status --cluster -w table",
    "etcdctl move-leader 2",
    "etcdctl snapshot save f",
    "etcdctl txn <<EOF",
    "etcdctl compaction 3",
    "kubectl get pods -o wide",
    "kubectl scale deployment shop --replicas=12",
    "kill infra1 'open",
];
/// All fault commands except those that wipe or corrupt a disk. Those violate Raft's assumption that synced data is
/// durable, so they may lose committed entries.
const SAFE_COMMANDS: [Command; 34] = [
    Command::Crash,
    Command::Restart,
    Command::Stop,
    Command::Pause,
    Command::Resume,
    Command::Isolate,
    Command::Rejoin,
    Command::TimeOut,
    Command::TransferLeadership,
    Command::SlowProcess,
    Command::StallDisk,
    Command::ResumeDisk,
    Command::SlowDisk,
    Command::TornWrite,
    Command::ClockRate,
    Command::ClockJump,
    Command::Cut,
    Command::RestoreLink,
    Command::SlowLink,
    Command::ResetLatency,
    Command::Hold,
    Command::Release,
    Command::Delay,
    Command::Loss,
    Command::Duplication,
    Command::Heal,
    Command::Reset,
    Command::Drop,
    Command::HoldMessage,
    Command::ReleaseMessage,
    Command::Duplicate,
    Command::Deliver,
    Command::StartLoad,
    Command::StopLoad,
];
const DIRECTIONS: [Direction; 3] = [Direction::Both, Direction::Forward, Direction::Reverse];

/// A deterministic generator of random UI messages. The field is the state of a linear congruential generator.
struct Fuzzer(u64);

impl Fuzzer {
    /// Returns a random number in `0..end`.
    fn below(&mut self, end: u64) -> u64 {
        let product = self.0.wrapping_mul(6_364_136_223_846_793_005);
        self.0 = product.wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % end
    }

    fn index(&mut self, end: usize) -> usize {
        self.below(end as u64) as usize
    }

    /// Returns a random number in `min..max`.
    fn between(&mut self, min: i32, max: i32) -> i32 {
        min + self.below(max.abs_diff(min).into()) as i32
    }

    fn flip(&mut self) -> bool {
        self.below(2) == 0
    }

    fn pick<T: Clone>(&mut self, items: &[T]) -> T {
        items[self.index(items.len())].clone()
    }

    fn text(&mut self) -> String {
        self.pick(&SAMPLE_INPUTS).to_owned()
    }

    /// Returns a random member ID, which may not exist in the cluster.
    fn member(&mut self) -> NodeId {
        NodeId(self.below(7))
    }

    fn members(&mut self) -> Vec<NodeId> {
        (0..self.below(4)).map(|_| self.member()).collect()
    }

    fn operation(&mut self) -> OperationId {
        OperationId(self.below(20))
    }

    fn client(&mut self) -> ClientId {
        // The range is wide because the Kubernetes demo's client IDs start after a gap.
        ClientId(self.below(40) as u8)
    }

    fn address(&mut self) -> Address {
        match self.below(4) {
            0 => Address::Client(self.client()),
            _ => Address::Member(self.member()),
        }
    }

    /// Returns the ID of a random message in flight, or an arbitrary ID if there is none.
    fn flight(&mut self, page: &Page) -> FlightId {
        match &page.player.frame().messages_in_flight[..] {
            [] => FlightId(self.below(500)),
            flights => self.pick(flights).id,
        }
    }

    /// Returns a random position that the UI can seek to: a timeline marker, or the start or end of the run.
    fn position(&mut self, page: &Page) -> Position {
        let session = &page.player.session;
        let marks = session.summary().markers().iter().map(|mark| mark.at);
        let offered: Vec<Position> = marks.chain([Position::START, session.end()]).collect();
        self.pick(&offered)
    }

    fn target(&mut self, page: &Page) -> CommandTarget {
        match self.below(5) {
            0 => CommandTarget::Network,
            1 => CommandTarget::Member(self.member()),
            2 => CommandTarget::Link(self.address(), self.address()),
            3 => CommandTarget::Message(self.flight(page)),
            _ => CommandTarget::Client(self.client()),
        }
    }

    fn control_message(&mut self) -> PlayerMessage {
        match self.below(12) {
            0 => PlayerMessage::SetLinkDirection(self.pick(&DIRECTIONS)),
            1 => PlayerMessage::ToggleFault(self.pick(&SAFE_COMMANDS), self.member()),
            2 => PlayerMessage::SetEndpoint(self.member()),
            3 => PlayerMessage::Play,
            _ => {
                let view = self.pick(&[ViewId::Stage, ViewId::Selected]);
                PlayerMessage::RunCommand(self.pick(&SAFE_COMMANDS), view)
            }
        }
    }

    fn topic(&mut self, page: &Page) -> Topic {
        let (index, term) = (Index(self.below(12)), Term(self.below(5)));
        match self.below(7) {
            0 => Topic::Entry(index, term),
            1 => Topic::Message(self.flight(page)),
            2 => Topic::Vote {
                candidate: self.member(),
                voter: self.member(),
                term,
                pre: self.flip(),
            },
            3 => Topic::Leader,
            4 => Topic::Operation(self.operation()),
            5 => Topic::Start(self.member()),
            _ => Topic::Violation(self.below(500)),
        }
    }

    fn gesture(&mut self) -> Gesture {
        let (x, y) = (self.between(-100, 1_400), self.between(-50, 900));
        let at = Point::new(x.into(), y.into());
        let id = self.between(0, 2);
        match self.below(17) {
            0 => Gesture::Resize(at.x.max(0.0), at.y.max(0.0)),
            1 => Gesture::Resize(800.0, 300.0),
            2 | 3 => Gesture::PointerDown(id, at),
            4 => Gesture::PointerMove(id, at),
            5 | 6 => Gesture::PointerUp(id, at),
            7 => Gesture::PointerCancel(id),
            8 => Gesture::PointerLeave,
            9 => Gesture::Wheel(at, self.pick(&[0.0, 50.0]), self.between(-900, 900).into()),
            10 => Gesture::Zoom(self.pick(&[0, 1, 800, 1_250, 1 << 40])),
            11 => Gesture::Pan(self.between(-30_000, 30_000)),
            12 => Gesture::FollowPlayhead,
            13 => Gesture::ZoomToFit,
            14 => Gesture::MoveSelection(self.flip()),
            15 => Gesture::SaveSvg,
            _ => Gesture::SeekToSelected,
        }
    }

    fn layout_message(&mut self) -> layout::Message {
        match self.below(4) {
            0 => layout::Message::ToggleSidebar,
            1 => {
                let sheets = [PageArea::Log, PageArea::Dock, PageArea::Inspector];
                layout::Message::ToggleSheet(self.pick(&sheets))
            }
            _ if self.flip() => layout::Message::ToggleTheme,
            _ => layout::Message::SetLanguage(self.pick(&Language::ALL)),
        }
    }

    fn navigation(&mut self, page: &Page) -> Navigation {
        let view = self.pick(ViewId::ALL);
        match self.below(17) {
            16 => Navigation::ToggleMemberView,
            0..3 => Navigation::OpenView(view),
            3 => Navigation::CloseView(view),
            4..8 => Navigation::ToggleView(view),
            8..11 => Navigation::Select(self.target(page), self.flip()),
            11 => Navigation::Explain(None),
            12 => Navigation::Explain(Some(self.topic(page))),
            13 => Navigation::Explain(Some(Topic::Entry(Index(self.below(12)), Term(0)))),
            14 => Navigation::Seek(self.position(page)),
            _ => Navigation::ShowOperation(self.operation()),
        }
    }

    fn stage_message(&mut self) -> Message {
        let message = match self.between(8, 18) {
            8 => stage::Message::SelectNextInFlight,
            9 => stage::Message::SelectNextLink,
            10 => stage::Message::Split(self.members(), self.members()),
            11 => stage::Message::MovePartitionLine {
                from_members: self.members(),
                to_members: self.members(),
            },
            12 => stage::Message::MoveMember {
                member: self.member(),
                peer: self.member(),
            },
            13 => return Navigation::ChooseSides.into(),
            14 => return cards::Message::SetFault(self.index(7)).into(),
            15 => return Navigation::Press(Control::PartitionOrHeal).into(),
            16 => stage::Message::StartMember(self.member()),
            _ => stage::Message::ClickBackground,
        };
        message.into()
    }

    fn log_message(&mut self) -> log::Message {
        let hovered = log::HoveredEntry {
            index: Index(self.below(12)),
            term: Term(self.below(5)),
            anchor_position: (9, 9),
        };
        match self.index(6) {
            0 => log::Message::Resized(self.index(2_000) as u32, self.index(1_200) as u32),
            1 => log::Message::Scrolled(self.index(1_000) as u32),
            2 => log::Message::MoveTo(self.flip().then_some(hovered.index.0)),
            _ => log::Message::Hover(self.flip().then_some(hovered)),
        }
    }

    fn write_message(&mut self) -> Client {
        match self.below(9) {
            0 => Client::SetKey(A, self.text()),
            1 => Client::SetValue(A, self.text()),
            2 => Client::ToggleMenu(A),
            _ => Client::Send(
                A,
                self.pick(&[
                    ClientCommand::Write,
                    ClientCommand::Read,
                    ClientCommand::SerializableRead,
                    ClientCommand::Delete,
                ]),
            ),
        }
    }

    fn console_message(&mut self) -> console::Message {
        match self.below(13) {
            0..3 => console::Message::SetInput(self.text()),
            3..7 => console::Message::Submit,
            7 => console::Message::TabComplete,
            8 => console::Message::RecallHistory(self.flip()),
            9 => console::Message::Interrupt,
            10 => console::Message::CloseStdin,
            11 => match self.below(3) {
                0 => console::Message::AddMember,
                1 => console::Message::RemoveMember(self.member()),
                _ => console::Message::CancelMembershipChange,
            },
            _ => console::Message::Clear,
        }
    }

    fn timeline_message(&mut self) -> Time {
        match self.below(23) {
            0 => Time::TogglePlay,
            1 => Time::StepStatusLine(self.flip()),
            2 => Time::Slower,
            3 => Time::Faster,
            4 => Time::Step(self.pick(&StepFilter::ALL), self.flip()),
            5 => Time::StepWithCurrentFilter(self.flip()),
            6 => Time::SetStepFilter(self.flip().then_some(self.pick(&StepFilter::ALL))),
            7 => Time::SeekToStart,
            8 => Time::SeekToEnd,
            9 => Time::SeekByTenthOfWindow(self.flip()),
            10 => Time::Undo,
            11 => Time::Redo,
            12..20 => Time::Gesture(self.gesture()),
            20 => Time::ZoomBySteps(self.between(-4, 5)),
            21 => Time::SwitchBranch(BranchId(self.below(5) as u32)),
            _ => Time::SelectAdjacentRequest(self.flip()),
        }
    }

    fn branches_message(&mut self) -> branches::Message {
        let branch = BranchId(self.below(5) as u32);
        match self.below(5) {
            0 => branches::Message::Switch(branch),
            1 => branches::Message::Rename(branch, self.text()),
            2 => branches::Message::SetPendingDelete(self.flip().then_some(branch)),
            3 => branches::Message::Delete(branch),
            _ => branches::Message::ToggleCompare(branch),
        }
    }

    fn inspector_message(&mut self, page: &Page) -> inspector::Message {
        match self.between(9, 26) {
            9 => inspector::Message::SetVisible(self.below(4) > 0),
            10 => inspector::Message::SelectUnusedClient,
            11 => inspector::Message::ResetSetting(self.pick(&SAFE_COMMANDS)),
            12 => inspector::Message::SetParameter(self.pick(Parameter::ALL), self.text()),
            13 => inspector::Message::SetFaultDuration(self.text()),
            14 => inspector::Message::SetFaultStartTime(self.text()),
            15 | 16 => inspector::Message::SetLinkEnds(self.member(), self.member()),
            24 | 25 => inspector::Message::Topology(self.topology_message()),
            17 => inspector::Message::ToggleStartCommand,
            18 => inspector::Message::Why(why::Message::SeekPosition(self.position(page))),
            19 => inspector::Message::Why(why::Message::ReturnToQueryTime),
            20 | 21 => inspector::Message::Keys(self.keys_message()),
            _ => inspector::Message::Operations(self.operations_message()),
        }
    }

    fn keys_message(&mut self) -> keys::Message {
        match self.below(5) {
            0 => keys::Message::SetPrefix(self.text()),
            1 => keys::Message::SetStatusFilter(self.pick(&[Filter::Present, Filter::Deleted])),
            2 => keys::Message::Scrolled(self.index(200), self.index(30)),
            3 => keys::Message::Select(self.flip().then(|| self.text().into())),
            _ => keys::Message::MoveSelection(self.pick(&[isize::MIN, -1, 1, 10, isize::MAX])),
        }
    }

    fn topology_message(&mut self) -> topology::Message {
        let region = self.pick(&Region::ALL);
        let zone = self.flip().then(|| self.pick(&Zone::ALL));
        let messages = [
            topology::Message::ToggleIsolation(region, zone),
            topology::Message::SelectClientRegion(region),
            topology::Message::WriteFromRegion(region),
            topology::Message::RestoreLatencies,
        ];
        self.pick(&messages)
    }

    fn operations_message(&mut self) -> operations::Message {
        match self.below(6) {
            0 => operations::Message::SetPrefix(self.text()),
            1 => operations::Message::CloseDetails,
            2 => operations::Message::Seek(quorum_sim::SimTime(self.below(5_000_000))),
            _ => operations::Message::ChartGesture(self.gesture()),
        }
    }

    fn scenarios_message(&mut self, page: &Page) -> scenarios::Message {
        match self.below(8) {
            0 => scenarios::Message::Open(&SCENARIOS[self.index(SCENARIOS.len())]),
            1 => scenarios::Message::ShowList,
            2 => scenarios::Message::Seek(self.position(page)),
            3 | 4 => scenarios::Message::NextStep,
            5 => scenarios::Message::PreviousStep,
            _ => scenarios::Message::ReturnToScript,
        }
    }

    fn planner_message(&mut self) -> planner::Message {
        match self.below(5) {
            0 => planner::Message::SetMembers(self.index(12)),
            1 => planner::Message::SetFailureRate(self.index(12)),
            2 => planner::Message::SetZones(self.index(5)),
            3 => planner::Message::SimulateZoneLoss(self.pick(&Zone::ALL)),
            _ => {
                planner::Message::SimulateSplit((0..self.below(4)).map(|_| self.index(4)).collect())
            }
        }
    }

    fn search_message(&mut self) -> search::Message {
        match self.below(7) {
            0 => search::Message::SetMembers(self.index(9)),
            1 => search::Message::SetProfile(self.index(12)),
            2 => search::Message::SetDisabledRule(self.index(99)),
            3 => search::Message::Start,
            4 => search::Message::Advance,
            5 => search::Message::Stop,
            _ => search::Message::OpenCounterexample,
        }
    }

    fn what_if_message(&mut self) -> what_if::Message {
        self.pick(&[
            what_if::Message::Advance,
            what_if::Message::RunManySeeds,
            what_if::Message::Stop,
            what_if::Message::OpenVariant,
            what_if::Message::ShowSideBySide,
            what_if::Message::CreateLink,
            what_if::Message::OpenEncoded("1,nonsense".to_owned()),
        ])
    }

    fn export_message(&mut self) -> cluster_export::Message {
        match self.below(4) {
            0 => cluster_export::Message::SetTarget(self.pick(&[
                ExportTarget::Procfile,
                ExportTarget::Systemd,
                ExportTarget::Compose,
            ])),
            1 => cluster_export::Message::SelectFile(
                self.pick(&["commands.sh", "compose.yaml", ""]).to_owned(),
            ),
            2 => cluster_export::Message::Copied(self.flip()),
            _ => cluster_export::Message::Download,
        }
    }

    fn settings_message(&mut self) -> settings::Message {
        let setting = self.pick(Field::ALL);
        match self.below(17) {
            0 => settings::Message::SetMembers(self.text()),
            1 => settings::Message::SetSeed(self.text()),
            2 => settings::Message::SetRandomSeed(self.flip().then(|| self.below(99))),
            3 => settings::Message::SetPreset(self.pick(&Preset::ALL)),
            4 => settings::Message::ResetSection(self.pick(Section::ALL)),
            5 => settings::Message::ToggleRule(self.pick(&Rule::ALL)),
            6 => settings::Message::EnableAllRules,
            7..10 => settings::Message::Start,
            12 | 13 => {
                let arrangement = self.pick(&Arrangement::ALL);
                settings::Message::SetTopologyPreset((self.below(4) > 0).then_some(arrangement))
            }
            14 => {
                let (region, other) = (self.pick(&Region::ALL), self.pick(&Region::ALL));
                let pair = (region.min(other), region.max(other));
                let member = self.index(12);
                let changes = [
                    PlacementChange::Region(member, region),
                    PlacementChange::Zone(member, self.pick(&Zone::ALL)),
                    PlacementChange::RoundTrip(pair, self.text()),
                ];
                settings::Message::ChangePlacement(self.pick(&changes))
            }
            15 => settings::Message::UseAdvisedTimers,
            16 => settings::Message::ToggleKubernetesDemo,
            _ => match setting.input() {
                FieldInput::Switch(_) => settings::Message::ToggleField(setting),
                _ => settings::Message::SetField(setting, self.text()),
            },
        }
    }

    fn share_message(&mut self, page: &Page) -> share::Message {
        match self.below(14) {
            0 => share::Message::CopyLink,
            1 => share::Message::LinkCopied(self.text(), self.flip()),
            2 => share::Message::SetPreferRun(self.flip()),
            3 => share::Message::SaveFile,
            4 => {
                // A complete or a truncated link.
                let recording = page.player.session.save_branch();
                let link = recording.to_link().unwrap_or_default();
                let end = if self.flip() {
                    link.len()
                } else {
                    self.index(link.len() + 1)
                };
                share::Message::OpenRun(link[..end].to_owned())
            }
            5 => share::Message::FileRead(Ok(if self.flip() {
                page.player.session.save().to_file()
            } else {
                self.text()
            })),
            6 => share::Message::FileRead(Err("it cannot be read".to_owned())),
            7..10 => share::Message::ContinueOpening(2_000),
            10 => share::Message::CancelOpening,
            11 => share::Message::DismissError,
            _ => share::Message::SaveFailedRun,
        }
    }

    fn any_message(&mut self, page: &Page) -> Message {
        match self.below(49) {
            48 => tools::recent_runs::Message::ReopenReplaced.into(),
            0..4 => self.stage_message(),
            4..9 => self.control_message().into(),
            9..15 => self.timeline_message().into(),
            15 => self.branches_message().into(),
            16..21 => self.inspector_message(page).into(),
            21..27 => self.console_message().into(),
            27..31 => self.write_message().into(),
            31 | 32 => self.layout_message().into(),
            33..39 => self.navigation(page).into(),
            39 => self.log_message().into(),
            40 => self.gesture().into(),
            41 => self.scenarios_message(page).into(),
            42 => self.planner_message().into(),
            43 if self.flip() => self.what_if_message().into(),
            43 if self.flip() => self.search_message().into(),
            43 => self.export_message().into(),
            44 => self.settings_message().into(),
            45 => self.share_message(page).into(),
            46 if self.flip() => fixed_speed(self.index(15)).into(),
            46 => PlayerMessage::SetSpeed(None).into(),
            _ => layout::Message::Escape.into(),
        }
    }
}

/// Returns whether the simulation run must be free of safety violations: all Raft rules are enabled, reads don't rely
/// on clocks, and no action has changed a member's data directly (as a scenario's snapshot restore does).
fn must_be_safe(page: &Page) -> bool {
    let options = &page.player.session.options().raft;
    let saved = page.player.session.save();
    let mut actions = saved.branches.iter().flat_map(|branch| &branch.actions);
    let keeps_data = !actions.any(|done| matches!(done.action, Action::Data { .. }));
    options.rules.all_on() && options.read_mode == ReadMode::Safe && keeps_data
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn random_actions_never_panic_or_violate_safety(
        members in 1_usize..=5,
        has_kubernetes in prop::bool::weighted(0.2),
        choices in prop::collection::vec(any::<u64>(), 1..150),
    ) {
        let mut page = new_page(members);
        if has_kubernetes {
            quorum_view::kubernetes::run_demo_startup(&mut page.player.session).unwrap();
        }
        page.frame_schedule = FrameSchedule::new_throttled(false);
        for choice in choices {
            let mut fuzzer = Fuzzer(choice);
            match fuzzer.below(300) {
                0 => page = reloaded(&page),
                1..60 => page.frame_after(fuzzer.below(6_000_000)),
                _ => page.send(fuzzer.any_message(&page)),
            }
            let rate = page.player.playback.rate();
            page.frame_schedule.next_delay_ms(rate, page.player.time_until_changes());
        }
        page.refresh();
        set_language(Language::English);
        let violations = page.player.session.branch_violations();
        prop_assert!(violations.is_empty() || !must_be_safe(&page), "{:?}", violations);
    }
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, cases: 24, ..ProptestConfig::default() })]

    #[test]
    fn decisions_always_hide_the_stage_and_keep_the_rules_enabled(
        choices in prop::collection::vec(any::<u64>(), 1..60),
    ) {
        use lesson::Message::{Answer, Back, GoToStep, Next, ReturnToLesson, SkipPlayback};
        let mut page = lesson_page("you-are-infra3");
        for choice in choices {
            let mut fuzzer = Fuzzer(choice);
            match fuzzer.below(12) {
                0 | 1 => page.frame_after(fuzzer.below(6_000_000)),
                2 => page.send(layout::Message::SetLessonOnly(fuzzer.flip())),
                3 => page.send(GoToStep(fuzzer.index(9))),
                4 => page.send(fuzzer.pick(&[Next, SkipPlayback, Back, ReturnToLesson])),
                5 | 6 => page.send(Answer(fuzzer.index(2))),
                _ => page.send(fuzzer.any_message(&page)),
            }
            if page.is_on_route(RouteId::Lesson) && page.tools.lesson.pending_decision(&page.player).is_some() {
                let dom = page.dom();
                prop_assert!(dom.has(".knows .me") && !dom.has(".stage, .logs, .lesson-why, .sides-card"));
                // Two of the lesson's scripts need a leader that appends no no-op entry.
                let mut off = page.player.session.options().raft.rules.switched_off();
                prop_assert!(off.all(|rule| rule.info().name == "noop-at-start"));
            }
        }
        set_language(Language::English);
    }
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn no_action_calls_a_chunk_that_is_not_loaded(choices in prop::collection::vec(any::<u64>(), 2..30)) {
        let load = |chunk: Chunk| futures::executor::block_on(chunk.load());
        let mut fuzzer = Fuzzer(choices[0]);
        Chunk::unload_all();
        let mut page = match fuzzer.below(4) {
            0 => {
                Page::new_playground(fuzzer.flip(), false)
            }
            1 => {
                load(Chunk::Lesson);
                let mut page = lesson_page(fuzzer.pick(&["you-are-infra3", "when-certain", "talk-to-etcd"]));
                page.send(lesson::Message::GoToStep(fuzzer.index(4)));
                page
            }
            2 => new_page(3),
            _ => {
                let mut page = new_page(3);
                (page.route, page.is_embedded) = (&EmbedRoute, true);
                page.layout.embed_views = ViewId::EMBEDDABLE.map(|(_, view)| view).into();
                page
            }
        };
        for choice in &choices[1..] {
            let mut fuzzer = Fuzzer(*choice);
            match fuzzer.below(20) {
                0 => if let Some(chunk) = chunks_to_load(&page).pop() {
                    load(chunk);
                    page.on_chunk_settled(chunk);
                },
                1 => page.frame_after(fuzzer.below(6_000_000)),
                // Once the workbench chunk is loaded, rendering a printout needs a browser.
                2 => page.set_printing(!Chunk::Workbench.is_loaded()),
                12..15 => {
                    let names = ["next", "answer:0", "answer:1", "show-lesson:true", "write-a", "crash", "more", "share", "workbench"];
                    page.press_static_button(fuzzer.pick(&names), None);
                }
                3..10 => page.send(fuzzer.navigation(&page)),
                10 | 11 => page.send(fuzzer.layout_message()),
                _ => page.send(fuzzer.any_message(&page)),
            }
            _ = (view_page(&page), page.next_tool_work_message(), document_title(&page));
        }
        set_language(Language::English);
    }
}
