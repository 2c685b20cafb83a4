//! Tests of the new-cluster settings panel.

use super::*;

/// The settings panel's state, together with a player.
struct Fixture {
    state: State,
    player: Player,
}

impl Fixture {
    fn open(members: usize) -> Fixture {
        let session = Session::new(WorldOptions::with_members(members), 7).unwrap();
        let mut page = Fixture {
            state: State::default(),
            player: Player::new(session),
        };
        page.state.load_from_run(&page.player);
        page
    }

    /// Sends a message, and returns the selector of the element that it focuses, if any.
    fn send(&mut self, message: Message) -> Option<&'static str> {
        let mut focus = None;
        self.state.update(message, &mut self.player);
        for effect in self.player.take_effects() {
            match effect {
                Effect::ReplaceSession(session, plays) => {
                    self.player.replace_session(*session, plays);
                    self.state.load_from_run(&self.player);
                }
                Effect::Focus(selector) => focus = Some(selector),
                _ => {}
            }
        }
        focus
    }

    fn options(&self) -> &WorldOptions {
        self.player.session.options()
    }
}

#[test]
fn a_preset_starts_with_its_options() {
    let mut page = Fixture::open(5);
    page.send(Message::SetPreset(Preset::Continents));
    assert_eq!(page.send(Message::Start), Some("[data-press=play]"));
    assert_eq!(page.options(), &Preset::Continents.options());
    assert_eq!(page.state.preset, Preset::Continents, "loaded from the run");
}

#[test]
fn options_are_edited_and_sections_reset() {
    let mut page = Fixture::open(3);
    page.send(Message::SetPreset(Preset::Lab));
    page.send(Message::SetField(Field::Latency, "55.5".to_owned()));
    page.send(Message::ToggleField(Field::PreVote));
    assert!(
        page.state.is_section_changed(Section::Network)
            && page.state.is_section_changed(Section::Elections)
    );
    page.send(Message::ResetSection(Section::Elections));
    assert!(
        page.state.is_section_changed(Section::Network)
            && !page.state.is_section_changed(Section::Elections)
    );
    page.send(Message::Start);
    let options = page.options();
    assert_eq!((options.members, options.network.latency_us), (3, 55_500));
    assert!(options.raft.pre_vote);
    assert!(
        page.state.is_section_changed(Section::Network),
        "read from the run"
    );
    assert!(!page.state.is_section_changed(Section::Elections));
}

#[test]
fn invalid_option_is_reported_and_blocks_start() {
    let mut page = Fixture::open(3);
    page.send(Message::SetSeed("99".to_owned()));
    let type_heartbeat = |text: &str| Message::SetField(Field::Heartbeat, text.to_owned());
    page.send(type_heartbeat("often"));
    assert!(page.state.parse_options().1.contains_key(&Field::Heartbeat));
    let focus = page.send(Message::Start);
    assert_eq!(focus, Some(".new-cluster [aria-invalid=true]"));
    assert_eq!(page.player.session.seed(), 7);
    page.send(type_heartbeat("400"));
    page.send(Message::Start);
    let notice = page.player.error_for_view(ViewId::Settings).unwrap();
    assert!(notice.contains("heartbeat interval"), "{notice}");
    page.send(type_heartbeat("40"));
    assert_eq!(page.player.error_for_view(ViewId::Settings), None);
    page.send(Message::Start);
    assert_eq!(page.player.session.seed(), 99);
}

#[test]
fn members_and_seed_errors_show_from_start_until_fixed() {
    let mut page = Fixture::open(3);
    page.send(Message::SetMembers("many".to_owned()));
    page.send(Message::SetSeed(String::new()));
    assert_eq!(page.state.member_count_input.error, None);
    assert_eq!(page.send(Message::Start), Some("#members"));
    assert!(page.state.member_count_input.error.is_some() && page.state.seed_input.error.is_some());
    page.send(Message::SetMembers("4".to_owned()));
    assert_eq!(page.state.member_count_input.error, None);
    assert_eq!(page.send(Message::Start), Some("#seed"));
    page.send(Message::SetRandomSeed(None));
    assert!(page.state.seed_input.error.is_some());
    page.send(Message::SetRandomSeed(Some(12)));
    page.send(Message::Start);
    assert_eq!(page.options().members, 4);
    assert_eq!(page.player.session.seed(), 12);
}

#[test]
fn disabled_rule_is_shown_in_the_frame() {
    let mut page = Fixture::open(3);
    page.send(Message::ToggleRule(Rule::CommitOwnTerm));
    page.send(Message::ToggleRule(Rule::PreVote));
    page.send(Message::ToggleRule(Rule::PreVote));
    page.send(Message::Start);
    assert_eq!(
        page.player.frame().health.disabled_rules,
        ["commit-own-term"]
    );
    assert!(!page.state.rules.all_on());
    page.send(Message::EnableAllRules);
    page.send(Message::Start);
    assert!(page.player.frame().health.disabled_rules.is_empty());
}

#[test]
fn kubeadm_sets_up_any_number_of_members_with_certificates() {
    for members in [1, 3] {
        let mut page = Fixture::open(5);
        page.send(Message::SetMembers(members.to_string()));
        page.send(Message::ToggleKubeadm);
        page.send(Message::Start);
        assert_eq!(page.options().members, members);
        let all = page.player.session.world().members();
        let urls: Vec<&str> = all.map(|member| member.client_url()).collect();
        assert!(urls.iter().all(|url| url.starts_with("https")), "{urls:?}");
        assert_eq!(urls.len(), members);
    }
}

#[test]
fn max_election_timeout_is_twice_the_typed_one() {
    let mut page = Fixture::open(3);
    let timeouts = |page: &Fixture| {
        let raft = &page.options().raft;
        (raft.election_timeout, raft.election_timeout_max)
    };
    page.send(Message::SetField(
        Field::MinElectionTimeout,
        "700".to_owned(),
    ));
    page.send(Message::Start);
    assert_eq!(timeouts(&page), (700, 1_400));
    assert!(!page.state.has_custom_election_range());
}

#[test]
fn custom_election_range_is_kept_until_edited() {
    let mut options = WorldOptions::with_members(3);
    options.raft.election_timeout_max = 200;
    let player = Player::new(Session::new(options, 7).unwrap());
    let state = State::default();
    let mut page = Fixture { state, player };
    page.state.load_from_run(&page.player);
    page.send(Message::SetSeed("8".to_owned()));
    page.send(Message::Start);
    assert_eq!(page.options().raft.election_timeout_max, 200);
    page.send(Message::SetField(
        Field::MinElectionTimeout,
        "160".to_owned(),
    ));
    page.send(Message::Start);
    assert_eq!(page.options().raft.election_timeout_max, 320);
}

#[test]
fn every_arrangement_is_applied_and_elects_a_leader() {
    for arrangement in Arrangement::ALL {
        let mut page = Fixture::open(3);
        page.send(Message::SetTopologyPreset(Some(arrangement)));
        page.send(Message::SetMembers("5".to_owned()));
        let (options, _) = page.state.parse_options();
        let warnings = page.state.warnings(&options);
        assert!(warnings.is_empty(), "{arrangement:?}: {warnings:?}");
        let running = |page: &Fixture| Placement::from_session(&page.player.session);
        assert_ne!(page.state.placement, running(&page));
        page.send(Message::Start);
        let expected = Placement::from_arrangement(arrangement, 5);
        assert_eq!(page.state.placement, Some(expected));
        assert_eq!(page.state.placement, running(&page));
        page.player.session.advance(30_000_000);
        let leader = page.player.session.world().leader();
        assert!(leader.is_some(), "{arrangement:?}");
    }
}

#[test]
fn advised_timers_clear_the_warning_for_three_continents() {
    let mut page = Fixture::open(3);
    page.send(Message::SetTopologyPreset(Some(Arrangement::World)));
    page.send(Message::SetPreset(Preset::DataCentre));
    let warnings = |page: &Fixture| page.state.warnings(&page.state.parse_options().0);
    let shown = warnings(&page);
    assert!(shown[0].contains("2370"), "{shown:?}");
    page.send(Message::UseAdvisedTimers);
    assert_eq!(warnings(&page), Vec::<String>::new());
    page.send(Message::SetTopologyPreset(None));
    let (options, _) = page.state.parse_options();
    let preset = Preset::DataCentre.options();
    assert_eq!(options.raft, preset.raft, "the preset is restored");
    assert_eq!(options.network, preset.network);
}

#[test]
fn invalid_rtt_is_reported_and_blocks_start() {
    let mut page = Fixture::open(3);
    page.send(Message::SetTopologyPreset(Some(Arrangement::World)));
    let pair = page.state.placement.as_ref().unwrap().region_pairs()[0];
    let change =
        |text: &str| Message::ChangePlacement(PlacementChange::RoundTrip(pair, text.to_owned()));
    page.send(change("far"));
    page.send(Message::SetSeed("99".to_owned()));
    let focus = page.send(Message::Start);
    assert_eq!(focus, Some(".new-cluster [aria-invalid=true]"));
    assert_eq!(page.player.session.seed(), 7);
    page.send(change("40"));
    page.send(Message::Start);
    assert_eq!(page.player.session.seed(), 99);
}
