//! Tests of the panel that starts another cluster.

use super::*;

/// The panel beside a run.
struct Page {
    state: State,
    run: Run,
}

impl Page {
    fn open(members: usize) -> Page {
        let session = Session::new(WorldOptions::with_members(members), 7).unwrap();
        let mut page = Page {
            state: State::default(),
            run: Run::new(session),
        };
        page.state.present(&page.run);
        page
    }

    /// Sends a message, and returns what gets the focus.
    fn send(&mut self, message: Message) -> Option<&'static str> {
        let mut focus = None;
        self.state.update(message, &mut self.run);
        for effect in std::mem::take(&mut self.run.effects) {
            match effect {
                Effect::Adopt(session, plays) => {
                    self.run.adopt(*session, plays);
                    self.state.present(&self.run);
                }
                Effect::Focus(selector) => focus = Some(selector),
                _ => {}
            }
        }
        focus
    }

    fn options(&self) -> &WorldOptions {
        self.run.session.options()
    }
}

#[test]
fn a_preset_starts_with_its_options() {
    let mut page = Page::open(5);
    page.send(Message::Preset(Preset::Continents));
    assert_eq!(page.send(Message::Start), Some(".play"));
    assert_eq!(page.options(), &Preset::Continents.options());
    assert_eq!(page.state.preset, Preset::Continents, "it knows what runs");
}

#[test]
fn single_options_change_and_sections_go_back() {
    let mut page = Page::open(3);
    page.send(Message::Preset(Preset::Lab));
    page.send(Message::Type(Field::Latency, "55.5".to_owned()));
    page.send(Message::Switch(Field::PreVote));
    assert!(page.state.is_changed(Section::Network) && page.state.is_changed(Section::Elections));
    page.send(Message::Reset(Section::Elections));
    assert!(page.state.is_changed(Section::Network) && !page.state.is_changed(Section::Elections));
    page.send(Message::Start);
    let options = page.options();
    assert_eq!((options.members, options.network.latency_us), (3, 55_500));
    assert!(options.raft.pre_vote);
    assert!(
        page.state.is_changed(Section::Network),
        "it knows what runs"
    );
    assert!(!page.state.is_changed(Section::Elections));
}

#[test]
fn a_wrong_option_is_named_and_nothing_starts() {
    let mut page = Page::open(3);
    page.send(Message::Seed("99".to_owned()));
    let type_heartbeat = |text: &str| Message::Type(Field::Heartbeat, text.to_owned());
    page.send(type_heartbeat("often"));
    assert!(page.state.options().1.contains_key(&Field::Heartbeat));
    let focus = page.send(Message::Start);
    assert_eq!(focus, Some(".new-cluster [aria-invalid=true]"));
    assert_eq!(page.run.session.seed(), 7);
    page.send(type_heartbeat("400"));
    page.send(Message::Start);
    let notice = page.run.notice_at(ViewId::Settings).unwrap();
    assert!(notice.contains("heartbeat interval"), "{notice}");
    page.send(type_heartbeat("40"));
    assert_eq!(page.run.notice_at(ViewId::Settings), None);
    page.send(Message::Start);
    assert_eq!(page.run.session.seed(), 99);
}

#[test]
fn what_is_wrong_with_members_and_seed_is_said_once_somebody_starts_and_until_it_is_mended() {
    let mut page = Page::open(3);
    page.send(Message::Members("many".to_owned()));
    page.send(Message::Seed(String::new()));
    assert_eq!(page.state.members.error, None);
    assert_eq!(page.send(Message::Start), Some("#members"));
    assert!(page.state.members.error.is_some() && page.state.seed.error.is_some());
    page.send(Message::Members("4".to_owned()));
    assert_eq!(page.state.members.error, None);
    assert_eq!(page.send(Message::Start), Some("#seed"));
    page.send(Message::FreshSeed(None));
    assert!(page.state.seed.error.is_some());
    page.send(Message::FreshSeed(Some(12)));
    page.send(Message::Start);
    assert_eq!((page.options().members, page.run.session.seed()), (4, 12));
}

#[test]
fn a_run_with_a_modified_rule_says_so() {
    let mut page = Page::open(3);
    page.send(Message::Rule(Rule::CommitOwnTerm));
    page.send(Message::Rule(Rule::PreVote));
    page.send(Message::Rule(Rule::PreVote));
    page.send(Message::Start);
    assert_eq!(page.run.frame.vitals.modified, ["commit-own-term"]);
    assert!(!page.state.rules.all_on());
    page.send(Message::AllRules);
    page.send(Message::Start);
    assert!(page.run.frame.vitals.modified.is_empty());
}

#[test]
fn kubeadm_sets_up_any_number_of_members_with_certificates() {
    for members in [1, 3] {
        let mut page = Page::open(5);
        page.send(Message::Members(members.to_string()));
        page.send(Message::Kubeadm);
        page.send(Message::Start);
        assert_eq!(page.options().members, members);
        let all = page.run.session.world().members();
        let urls: Vec<&str> = all.map(|member| member.client_url()).collect();
        assert!(urls.iter().all(|url| url.starts_with("https")), "{urls:?}");
        assert_eq!(urls.len(), members);
    }
}

#[test]
fn there_is_one_election_timeout_as_in_etcd() {
    let mut page = Page::open(3);
    let timeouts = |page: &Page| {
        let raft = &page.options().raft;
        (raft.election_timeout, raft.election_timeout_max)
    };
    page.send(Message::Type(Field::ElectionLeast, "700".to_owned()));
    page.send(Message::Start);
    assert_eq!(timeouts(&page), (700, 1_400));
    assert!(!page.state.has_own_range());
}

#[test]
fn a_run_with_another_range_of_election_timeouts_keeps_it_until_another_one_is_typed() {
    let mut options = WorldOptions::with_members(3);
    options.raft.election_timeout_max = 200;
    let run = Run::new(Session::new(options, 7).unwrap());
    let state = State::default();
    let mut page = Page { state, run };
    page.state.present(&page.run);
    page.send(Message::Seed("8".to_owned()));
    page.send(Message::Start);
    assert_eq!(page.options().raft.election_timeout_max, 200);
    page.send(Message::Type(Field::ElectionLeast, "160".to_owned()));
    page.send(Message::Start);
    assert_eq!(page.options().raft.election_timeout_max, 320);
}

#[test]
fn members_stand_where_they_were_arranged_and_elect_a_leader_over_any_distance() {
    for arrangement in Arrangement::ALL {
        let mut page = Page::open(3);
        page.send(Message::Arrange(Some(arrangement)));
        page.send(Message::Members("5".to_owned()));
        let (options, _) = page.state.options();
        let warnings = page.state.warnings(&options);
        assert!(warnings.is_empty(), "{arrangement:?}: {warnings:?}");
        assert_ne!(page.state.plan, Placement::from_session(&page.run.session));
        page.send(Message::Start);
        assert_eq!(
            page.state.plan,
            Some(Placement::from_arrangement(arrangement, 5))
        );
        assert_eq!(page.state.plan, Placement::from_session(&page.run.session));
        page.run.session.advance(30_000_000);
        assert!(
            page.run.session.world().leader().is_some(),
            "{arrangement:?}"
        );
    }
}

#[test]
fn timers_of_a_preset_are_too_short_for_three_continents_until_they_are_set() {
    let mut page = Page::open(3);
    page.send(Message::Arrange(Some(Arrangement::World)));
    page.send(Message::Preset(Preset::DataCentre));
    let warnings = |page: &Page| page.state.warnings(&page.state.options().0);
    let said = warnings(&page);
    assert!(said[0].contains("2370"), "{said:?}");
    page.send(Message::FitTimers);
    assert_eq!(warnings(&page), Vec::<String>::new());
    page.send(Message::Arrange(None));
    let (options, _) = page.state.options();
    let preset = Preset::DataCentre.options();
    assert_eq!(options.raft, preset.raft, "all is as in the preset again");
    assert_eq!(options.network, preset.network);
}

#[test]
fn a_distance_that_makes_no_sense_is_named_and_nothing_starts() {
    let mut page = Page::open(3);
    page.send(Message::Arrange(Some(Arrangement::World)));
    let pair = page.state.plan.as_ref().unwrap().region_pairs()[0];
    let change = |text: &str| Message::Place(PlacementChange::RoundTrip(pair, text.to_owned()));
    page.send(change("far"));
    page.send(Message::Seed("99".to_owned()));
    let focus = page.send(Message::Start);
    assert_eq!(focus, Some(".new-cluster [aria-invalid=true]"));
    assert_eq!(page.run.session.seed(), 7);
    page.send(change("40"));
    page.send(Message::Start);
    assert_eq!(page.run.session.seed(), 99);
}
