//! Random actions of a person, in any order: the page keeps working, and nothing makes Raft unsafe.

use super::visits::reloaded;
use super::*;
use crate::cluster::{Action, Address, ClientId};
use crate::raft::rules::Rule;
use crate::raft::{Index, ReadMode, Term};
use crate::script::SCENARIOS;
use crate::sim::FlightId;
use crate::timeline::{BranchId, Position};
use crate::ui::run::Chunk;
use crate::ui::tools::inspector::{keys, operations, places, why};
use crate::ui::tools::{branches, log, scenarios, search, share, what_if};
use crate::view::commands::{Direction, Parameter};
use crate::view::inspector::keys::Filter;
use crate::view::inspector::why::Topic;
use crate::view::settings::{Field, FieldInput, Preset, Section};
use crate::view::stage::geometry::Point;
use crate::view::topology::{Arrangement, PlacementChange, Region, Zone};
use crate::words::set_language;
use proptest::prelude::*;

/// What may be typed anywhere.
const TEXTS: [&str; 26] = [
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
/// All commands but those that wipe or damage a disk: these break the promise that synced data stays, and may lose
/// committed entries.
const COMMANDS: [Command; 34] = [
    Command::Crash,
    Command::Restart,
    Command::Stop,
    Command::Pause,
    Command::Resume,
    Command::Isolate,
    Command::Rejoin,
    Command::TimeOut,
    Command::Transfer,
    Command::Slow,
    Command::Stall,
    Command::ResumeDisk,
    Command::SlowDisk,
    Command::Tear,
    Command::ClockRate,
    Command::ClockJump,
    Command::Cut,
    Command::Mend,
    Command::SlowLink,
    Command::UsualSpeed,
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

/// Random decisions of a person. The same seed leads to the same decisions.
struct Dice(u64);

impl Dice {
    /// A number below this one.
    fn below(&mut self, end: u64) -> u64 {
        self.0 = self
            .0
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % end
    }

    fn size(&mut self, end: usize) -> usize {
        self.below(end as u64) as usize
    }

    /// A number between two others.
    fn between(&mut self, least: i32, most: i32) -> i32 {
        least + self.below(most.abs_diff(least).into()) as i32
    }

    fn coin(&mut self) -> bool {
        self.below(2) == 0
    }

    fn pick<T: Clone>(&mut self, from: &[T]) -> T {
        from[self.size(from.len())].clone()
    }

    fn text(&mut self) -> String {
        self.pick(&TEXTS).to_owned()
    }

    /// A member, which may not exist.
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
        // Those of a shop come after a gap.
        ClientId(self.below(40) as u8)
    }

    fn address(&mut self) -> Address {
        match self.below(4) {
            0 => Address::Client(self.client()),
            _ => Address::Member(self.member()),
        }
    }

    /// A message that is on its way, or any id if there is none.
    fn flight(&mut self, page: &Page) -> FlightId {
        match &page.run.frame.flights[..] {
            [] => FlightId(self.below(500)),
            flights => self.pick(flights).id,
        }
    }

    /// A moment that the page offers.
    fn position(&mut self, page: &Page) -> Position {
        let session = &page.run.session;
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

    fn control(&mut self) -> Control {
        match self.below(12) {
            0 => {
                Control::Direction(self.pick(&[Direction::Both, Direction::There, Direction::Back]))
            }
            1 => Control::Switch(self.pick(&COMMANDS), self.member()),
            2 => Control::TalkTo(self.member()),
            3 => Control::Play,
            _ => {
                let view = self.pick(&[ViewId::Stage, ViewId::Selected]);
                Control::Do(self.pick(&COMMANDS), view)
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
                pre: self.coin(),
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
            0 => Gesture::Size(at.x.max(0.0), at.y.max(0.0)),
            1 => Gesture::Size(800.0, 300.0),
            2 | 3 => Gesture::Down(id, at),
            4 => Gesture::Move(id, at),
            5 | 6 => Gesture::Up(id, at),
            7 => Gesture::Cancel(id),
            8 => Gesture::Out,
            9 => Gesture::Wheel(at, self.pick(&[0.0, 50.0]), self.between(-900, 900).into()),
            10 => Gesture::Zoom(self.pick(&[0, 1, 800, 1_250, 1 << 40])),
            11 => Gesture::Pan(self.between(-30_000, 30_000)),
            12 => Gesture::Follow,
            13 => Gesture::Fit,
            14 => Gesture::Choose(self.coin()),
            15 => Gesture::Save,
            _ => Gesture::Enter,
        }
    }

    fn layout(&mut self) -> layout::Message {
        match self.below(4) {
            0 => layout::Message::ToggleSidebar,
            1 => {
                let sheets = [
                    layout::Area::Log,
                    layout::Area::Dock,
                    layout::Area::Inspector,
                ];
                layout::Message::ToggleSheet(self.pick(&sheets))
            }
            _ if self.coin() => layout::Message::ToggleTheme,
            _ => layout::Message::Speak(self.pick(&Language::ALL)),
        }
    }

    fn navigation(&mut self, page: &Page) -> Navigation {
        let view = self.pick(ViewId::ALL);
        match self.below(17) {
            16 => Navigation::Be,
            0..3 => Navigation::Open(view),
            3 => Navigation::Close(view),
            4..8 => Navigation::Toggle(view),
            8..11 => Navigation::Select(self.target(page), self.coin()),
            11 => Navigation::Why(None),
            12 => Navigation::Why(Some(self.topic(page))),
            13 => Navigation::Why(Some(Topic::Entry(Index(self.below(12)), Term(0)))),
            14 => Navigation::Go(self.position(page)),
            _ => Navigation::Operation(self.operation()),
        }
    }

    fn stage(&mut self) -> stage::Message {
        match self.between(8, 18) {
            8 => stage::Message::NextMessage,
            9 => stage::Message::NextLink,
            10 => stage::Message::CutOff(self.members()),
            11 => stage::Message::MoveCut {
                around: self.members(),
                to: self.members(),
            },
            12 => stage::Message::NextGroup(self.member()),
            13 => stage::Message::Groups(self.size(9)),
            14 if self.coin() => stage::Message::Cut,
            14 if self.coin() => stage::Message::Way(self.pick(&[
                Direction::Both,
                Direction::There,
                Direction::Back,
            ])),
            14 => stage::Message::Disturb(self.pick(&[
                stage::Fault::Cut,
                stage::Fault::Slow,
                stage::Fault::Lossy,
            ])),
            15 => stage::Message::Heal(self.pick(&[ViewId::Stage, ViewId::Cut])),
            16 => stage::Message::Join(self.member()),
            _ => stage::Message::CloseBar,
        }
    }

    fn log(&mut self) -> log::Message {
        let hovered = log::Hovered {
            index: Index(self.below(12)),
            term: Term(self.below(5)),
            at: (9, 9),
        };
        log::Message::Hover(self.coin().then_some(hovered))
    }

    fn write(&mut self) -> write::Message {
        match self.below(9) {
            0 => write::Message::Key(self.text()),
            1 => write::Message::Value(self.text()),
            2 => write::Message::ToggleLocal,
            _ => write::Message::Send(self.pick(&[Verb::Put, Verb::Get, Verb::Delete])),
        }
    }

    fn console(&mut self) -> console::Message {
        match self.below(13) {
            0..3 => console::Message::Type(self.text()),
            3..7 => console::Message::Enter,
            7 => console::Message::Complete,
            8 => console::Message::Recall(self.coin()),
            9 => console::Message::Interrupt,
            10 => console::Message::Close,
            _ => console::Message::Clear,
        }
    }

    fn timeline(&mut self) -> Time {
        match self.below(23) {
            0 => Time::Play,
            1 => Time::Speed(self.size(15)),
            2 => Time::Slower,
            3 => Time::Faster,
            4 => Time::Step(self.pick(&StepFilter::ALL), self.coin()),
            5 => Time::StepChosen(self.coin()),
            6 => Time::StepBy(self.pick(&StepFilter::ALL)),
            7 => Time::Start,
            8 => Time::Live,
            9 => Time::Page(self.coin()),
            10 => Time::Undo,
            11 => Time::Redo,
            12..20 => Time::Gesture(self.gesture()),
            20 => Time::Zoom(self.between(-4, 5)),
            21 => Time::Switch(BranchId(self.below(5) as u32)),
            _ => Time::Request(self.coin()),
        }
    }

    fn branches(&mut self) -> branches::Message {
        let branch = BranchId(self.below(5) as u32);
        match self.below(5) {
            0 => branches::Message::Switch(branch),
            1 => branches::Message::Rename(branch, self.text()),
            2 => branches::Message::AskDelete(self.coin().then_some(branch)),
            3 => branches::Message::Delete(branch),
            _ => branches::Message::Compare(branch),
        }
    }

    fn inspector(&mut self, page: &Page) -> inspector::Message {
        match self.between(9, 26) {
            9 => inspector::Message::Seen(self.below(4) > 0),
            10 => inspector::Message::NewClient,
            11 => inspector::Message::Usual(self.pick(&COMMANDS)),
            12 => inspector::Message::Number(self.pick(Parameter::ALL), self.text()),
            13 => inspector::Message::Lasts(self.text()),
            14 => inspector::Message::At(self.text()),
            15 | 16 => inspector::Message::Link(self.member(), self.member()),
            24 | 25 => inspector::Message::Places(self.places()),
            17 => inspector::Message::Flags,
            18 => inspector::Message::Answer(why::Message::Go(self.position(page))),
            19 => inspector::Message::Answer(why::Message::Back),
            20 | 21 => inspector::Message::Keys(self.keys()),
            _ => inspector::Message::Operations(self.operations()),
        }
    }

    fn keys(&mut self) -> keys::Message {
        match self.below(5) {
            0 => keys::Message::Prefix(self.text()),
            1 => keys::Message::Filter(self.pick(&[Filter::Present, Filter::Deleted])),
            2 => keys::Message::Scroll(self.size(200), self.size(30)),
            3 => keys::Message::Open(self.coin().then(|| self.text().into())),
            _ => keys::Message::Move(self.pick(&[isize::MIN, -1, 1, 10, isize::MAX])),
        }
    }

    fn places(&mut self) -> places::Message {
        let region = self.pick(&Region::ALL);
        let zone = self.coin().then(|| self.pick(&Zone::ALL));
        let asks = [
            places::Message::Switch(region, zone),
            places::Message::From(region),
            places::Message::Write(region),
            places::Message::PutBack,
        ];
        self.pick(&asks)
    }

    fn operations(&mut self) -> operations::Message {
        match self.below(6) {
            0 => operations::Message::Prefix(self.text()),
            1 => operations::Message::Close,
            2 => operations::Message::Go(crate::sim::SimTime(self.below(5_000_000))),
            _ => operations::Message::Chart(self.gesture()),
        }
    }

    fn scenarios(&mut self, page: &Page) -> scenarios::Message {
        match self.below(8) {
            0 => scenarios::Message::Watch(&SCENARIOS[self.size(SCENARIOS.len())]),
            1 => scenarios::Message::List,
            2 => scenarios::Message::Go(self.position(page)),
            3 | 4 => scenarios::Message::Next,
            5 => scenarios::Message::Previous,
            _ => scenarios::Message::Return,
        }
    }

    fn planner(&mut self) -> planner::Message {
        match self.below(5) {
            0 => planner::Message::Members(self.size(12)),
            1 => planner::Message::Chance(self.size(12)),
            2 => planner::Message::Zones(self.size(5)),
            3 => planner::Message::Lose(self.pick(&Zone::ALL)),
            _ => planner::Message::Try((0..self.below(4)).map(|_| self.size(4)).collect()),
        }
    }

    fn search(&mut self) -> search::Message {
        match self.below(7) {
            0 => search::Message::Members(self.size(9)),
            1 => search::Message::Profile(self.size(12)),
            2 => search::Message::Without(self.size(99)),
            3 => search::Message::Begin,
            4 => search::Message::GoOn,
            5 => search::Message::Stop,
            _ => search::Message::Watch,
        }
    }

    fn what_if(&mut self) -> what_if::Message {
        self.pick(&[
            what_if::Message::GoOn,
            what_if::Message::Many,
            what_if::Message::Stop,
            what_if::Message::Watch,
            what_if::Message::Both,
            what_if::Message::Link,
            what_if::Message::Open("1,nonsense".to_owned()),
        ])
    }

    fn real(&mut self) -> real::Message {
        match self.below(4) {
            0 => real::Message::Form(self.pick(&[
                ExportTarget::Procfile,
                ExportTarget::Systemd,
                ExportTarget::Compose,
            ])),
            1 => real::Message::File(self.pick(&["commands.sh", "compose.yaml", ""]).to_owned()),
            2 => real::Message::Copied(self.coin()),
            _ => real::Message::Save,
        }
    }

    fn settings(&mut self) -> settings::Message {
        let setting = self.pick(Field::ALL);
        match self.below(17) {
            0 => settings::Message::Members(self.text()),
            1 => settings::Message::Seed(self.text()),
            2 => settings::Message::FreshSeed(self.coin().then(|| self.below(99))),
            3 => settings::Message::Preset(self.pick(&Preset::ALL)),
            4 => settings::Message::Reset(self.pick(Section::ALL)),
            5 => settings::Message::Rule(self.pick(&Rule::ALL)),
            6 => settings::Message::AllRules,
            7..10 => settings::Message::Start,
            12 | 13 => {
                let arrangement = self.pick(&Arrangement::ALL);
                settings::Message::Arrange((self.below(4) > 0).then_some(arrangement))
            }
            14 => {
                let (one, other) = (self.pick(&Region::ALL), self.pick(&Region::ALL));
                let pair = (one.min(other), one.max(other));
                let member = self.size(12);
                let changes = [
                    PlacementChange::Region(member, one),
                    PlacementChange::Zone(member, self.pick(&Zone::ALL)),
                    PlacementChange::RoundTrip(pair, self.text()),
                ];
                settings::Message::Place(self.pick(&changes))
            }
            15 => settings::Message::FitTimers,
            16 => settings::Message::Shop,
            _ => match setting.input() {
                FieldInput::Switch(_) => settings::Message::Switch(setting),
                _ => settings::Message::Type(setting, self.text()),
            },
        }
    }

    fn share(&mut self, page: &Page) -> share::Message {
        match self.below(14) {
            0 => share::Message::Link,
            1 => share::Message::Copied(self.coin()),
            2 => share::Message::Moment(self.coin()),
            3 => share::Message::Save,
            4 => {
                // A whole link, or only its beginning.
                let link = page.run.session.save_branch().to_link().unwrap_or_default();
                let whole = self.coin();
                let end = if whole {
                    link.len()
                } else {
                    self.size(link.len() + 1)
                };
                share::Message::Open(link[..end].to_owned())
            }
            5 => share::Message::File(Ok(match self.coin() {
                true => page.run.session.save().to_file(),
                false => self.text(),
            })),
            6 => share::Message::File(Err("it cannot be read".to_owned())),
            7..10 => share::Message::GoOn(2_000),
            10 => share::Message::Cancel,
            11 => share::Message::Dismiss,
            12 => share::Message::SaveUnopened,
            _ => share::Message::Back,
        }
    }

    /// Something that a person can ask of the page.
    fn message(&mut self, page: &Page) -> Message {
        match self.below(48) {
            0..4 => self.stage().into(),
            4..9 => self.control().into(),
            9..15 => self.timeline().into(),
            15 => self.branches().into(),
            16..21 => self.inspector(page).into(),
            21..27 => self.console().into(),
            27..31 => self.write().into(),
            31 | 32 => self.layout().into(),
            33..39 => self.navigation(page).into(),
            39 => self.log().into(),
            40 => self.gesture().into(),
            41 => self.scenarios(page).into(),
            42 => self.planner().into(),
            43 if self.coin() => self.what_if().into(),
            43 if self.coin() => self.search().into(),
            43 => self.real().into(),
            44 => self.settings().into(),
            45 => self.share(page).into(),
            46 => crate::ui::tools::timeline::Message::Automatic.into(),
            _ => layout::Message::Escape.into(),
        }
    }
}

/// Whether the run has to be safe: no rule of Raft is switched off, no read relies on clocks, and no old data were
/// restored (as in a scenario).
fn is_sound(page: &Page) -> bool {
    let options = &page.run.session.options().raft;
    let saved = page.run.session.save();
    let mut actions = saved.branches.iter().flat_map(|branch| &branch.actions);
    let keeps_data = !actions.any(|done| matches!(done.action, Action::Data { .. }));
    options.rules.all_on() && options.read_mode == ReadMode::Safe && keeps_data
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn whatever_a_person_does_the_page_goes_on_and_raft_is_safe(
        members in 1_usize..=5,
        has_shop in prop::bool::weighted(0.2),
        choices in prop::collection::vec(any::<u64>(), 1..150),
    ) {
        let mut page = page(members);
        if has_shop {
            crate::view::kubernetes::start_demo(&mut page.run.session).unwrap();
        }
        page.schedule = Schedule::watched(false);
        for choice in choices {
            let mut dice = Dice(choice);
            match dice.below(300) {
                0 => page = reloaded(&page),
                1..60 => page.frame_after(dice.below(6_000_000)),
                _ => page.update(dice.message(&page)),
            }
            let rate = page.run.playback.rate();
            page.schedule.rest_ms(rate, page.run.coming());
        }
        page.refresh();
        set_language(Language::English);
        let found = page.run.session.branch_violations();
        prop_assert!(found.is_empty() || !is_sound(&page), "{:?}", found);
    }
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, cases: 24, ..ProptestConfig::default() })]

    #[test]
    fn whatever_a_learner_does_a_decision_is_made_without_the_ring_and_with_all_rules(
        choices in prop::collection::vec(any::<u64>(), 1..60),
    ) {
        use crate::ui::tools::lesson::Message as Learner;
        let mut page = super::lesson::learning("you-are-infra3");
        for choice in choices {
            let mut dice = Dice(choice);
            match dice.below(12) {
                0 | 1 => page.frame_after(dice.below(6_000_000)),
                2 => page.send(layout::Message::ShowLesson(dice.coin())),
                3 => page.send(Learner::Step(dice.size(9))),
                4 => page.send(dice.pick(&[Learner::Next, Learner::Skip, Learner::Back, Learner::Return])),
                5 | 6 => page.send(Learner::Answer(dice.size(2))),
                _ => page.update(dice.message(&page)),
            }
            if page.kind.leads() && page.tools.lesson.decides(&page.run).is_some() {
                let drawn = page.drawn();
                prop_assert!(drawn.has(".knows .me") && !drawn.has(".stage, .logs, .lesson-why, .cut-panel"));
                // Two of the stories need a leader that writes no empty entry.
                let mut off = page.run.session.options().raft.rules.switched_off();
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
        let mut dice = Dice(choices[0]);
        Chunk::forget_all();
        let mut page = match dice.below(4) {
            0 => {
                load(Chunk::Playground);
                Page::new_playground(dice.coin(), false)
            }
            1 => {
                load(Chunk::Lesson);
                let mut page = super::lesson::learning(dice.pick(&["you-are-infra3", "when-certain", "talk-to-etcd"]));
                page.send(crate::ui::tools::lesson::Message::Step(dice.size(4)));
                page
            }
            2 => page(3),
            _ => {
                let mut page = page(3);
                (page.kind, page.is_embedded) = (&Embedded, true);
                page.layout.show = ViewId::EMBEDDED.map(|(_, view)| view).into();
                page
            }
        };
        for choice in &choices[1..] {
            let mut dice = Dice(*choice);
            match dice.below(20) {
                0 => if let Some(chunk) = page.wanted_chunks().pop() {
                    load(chunk);
                    page.arrive(chunk);
                },
                1 => page.frame_after(dice.below(6_000_000)),
                // With the workbench, a printout needs a browser.
                2 => page.print(!Chunk::Workbench.is_loaded()),
                12..15 => {
                    let names = ["next", "answer:0", "answer:1", "show-lesson:true", "write-a", "crash", "more", "share", "workbench"];
                    page.press_static(dice.pick(&names), None);
                }
                3..10 => page.send(dice.navigation(&page)),
                10 | 11 => page.send(dice.layout()),
                _ => page.update(dice.message(&page)),
            }
            _ = (page.draw(), page.background(), page.title());
        }
        set_language(Language::English);
    }
}
