//! The settings panel for starting a new cluster: member count, seed, preset, etcd version and all options, with live
//! warnings.

mod options;
mod panel;
#[cfg(test)]
mod tests;
mod topology;

use crate::ui::player::{Effect, Navigation, Player, Tool, ViewId};
pub(crate) use panel::view;
use quorum_base::CollectByInsert;
use quorum_cluster::{EtcdVersion, WorldOptions};
use quorum_raft::rules::{Rule, Rules};
use quorum_sim::LinkOptions;
use quorum_timeline::{Session, Setup};
use quorum_view::ToLocalizedString;
use quorum_view::commands::CommandTarget;
use quorum_view::kubernetes;
use quorum_view::settings::{
    Field, OneWayLatencies, Preset, Section, option_warnings, parse_members, parse_seed,
    run_kubeadm_startup,
};
use quorum_words::tr;
use quorum_workbench::topology::{
    Arrangement, INTRA_REGION_RTT_MS, Placement, PlacementChange, PlacementError, advised_timers,
    timer_warning,
};
use std::collections::BTreeMap;

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Message {
    SetMembers(String),
    SetSeed(String),
    /// Sets the seed to a random value; `None` if the browser could not generate one.
    SetRandomSeed(Option<u64>),
    /// Selects a preset and discards the edited options.
    SetPreset(Preset),
    /// Selects the preset *Basic Raft (Figure 2)*, which also changes the rules and the members' names.
    SetPaperPreset,
    SetEtcdVersion(EtcdVersion),
    SetField(Field, String),
    /// Toggles a boolean option.
    ToggleField(Field),
    /// Resets a section's options to the preset's values.
    ResetSection(Section),
    /// Enables or disables a Raft rule.
    ToggleRule(Rule),
    EnableAllRules,
    /// Toggles whether the new cluster gets kubeadm's etcd configuration. Turns off the Kubernetes demo.
    ToggleKubeadm,
    /// Toggles running the Kubernetes demo on the cluster, and turns off kubeadm.
    ToggleKubernetesDemo,
    /// Spreads the members over regions and zones using a preset; `None` removes their locations.
    SetTopologyPreset(Option<Arrangement>),
    /// Moves a member to another region or zone, or changes the round-trip time between two regions.
    ChangePlacement(PlacementChange),
    /// Raises the Raft timers to what etcd's tuning guide recommends for the latencies between members.
    UseAdvisedTimers,
    Start,
    /// Reruns the current simulation with the form's settings, and opens a comparison of the two runs.
    CompareWithCurrentRun,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct State {
    member_count_input: NumberInputState,
    seed_input: NumberInputState,
    /// The preset that supplies the value of every option without an override.
    preset: Preset,
    /// Whether *Basic Raft (Figure 2)* is selected. It builds on [`Preset::Paper`].
    uses_paper_preset: bool,
    /// The etcd version that the user has chosen, if any. See [`State::etcd_version`].
    chosen_version: Option<EtcdVersion>,
    /// The text of each option that the user has edited or that was loaded from the current run.
    overrides: BTreeMap<Field, String>,
    /// The Raft rules that are enabled.
    rules: Rules,
    uses_kubeadm: bool,
    /// Whether the cluster runs the Kubernetes demo. Mutually exclusive with `uses_kubeadm`.
    has_kubernetes_demo: bool,
    /// The regions and zones of the members, if they have any.
    placement: Option<Placement>,
}

/// The text of a numeric input and its validation error, which only appears once the user submits the form.
#[derive(Clone, PartialEq, Debug, Default)]
struct NumberInputState {
    text: String,
    error: Option<String>,
}

impl NumberInputState {
    fn from_number(number: impl ToString) -> NumberInputState {
        NumberInputState {
            text: number.to_string(),
            error: None,
        }
    }

    /// Replaces the text. An existing error is updated or cleared to match, but no new error is raised.
    fn edit<T>(&mut self, text: String, parse: fn(&str) -> Result<T, String>) {
        self.error = self.error.take().and(parse(&text).err());
        self.text = text;
    }
}

/// The options to reset when the user picks a topology preset. The first four must be the link latencies and jitters.
const TOPOLOGY_FIELDS: [Field; 9] = [
    Field::Latency,
    Field::Jitter,
    Field::ClientLatency,
    Field::ClientJitter,
    Field::Heartbeat,
    Field::MinElectionTimeout,
    Field::MaxElectionTimeout,
    Field::ClientTimeout,
    Field::RequestTimeout,
];

type FieldErrors = BTreeMap<Field, String>;

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, player: &mut Player) {
        if matches!(player.error, Some((ViewId::Settings, _))) {
            player.error = None;
        }
        match message {
            Message::SetMembers(text) => {
                if let (Ok(members), Some(plan)) = (parse_members(&text), &mut self.placement) {
                    plan.resize(members);
                }
                self.member_count_input.edit(text, parse_members);
            }
            Message::SetSeed(text) => self.seed_input.edit(text, parse_seed),
            Message::SetRandomSeed(Some(seed)) => {
                self.seed_input = NumberInputState::from_number(seed)
            }
            Message::SetRandomSeed(None) => {
                self.seed_input.error = Some(tr!("new.no-randomness").to_owned());
            }
            Message::SetPreset(preset) => self.set_preset(preset, false),
            Message::SetPaperPreset => self.set_preset(Preset::Paper, true),
            Message::SetEtcdVersion(version) => self.chosen_version = Some(version),
            Message::SetField(field, text) => {
                if field == Field::MinElectionTimeout {
                    self.overrides.remove(&Field::MaxElectionTimeout);
                }
                self.overrides.insert(field, text);
            }
            Message::ToggleField(field) => {
                let is_on = self.field_text(field) == "on";
                let other = if is_on { "off" } else { "on" };
                self.overrides.insert(field, other.to_owned());
            }
            Message::ResetSection(section) => self
                .overrides
                .retain(|field, _| !section.fields().contains(field)),
            Message::ToggleRule(rule) => self.rules = toggle_rule(self.rules, rule),
            Message::EnableAllRules => self.rules = Rules::all(),
            Message::ToggleKubeadm => {
                self.uses_kubeadm = !self.uses_kubeadm;
                self.has_kubernetes_demo = false;
            }
            Message::ToggleKubernetesDemo => {
                self.has_kubernetes_demo = !self.has_kubernetes_demo;
                self.uses_kubeadm = false;
            }
            Message::SetTopologyPreset(arrangement) => self.apply_topology_preset(arrangement),
            Message::ChangePlacement(change) => {
                if let Some(plan) = &mut self.placement {
                    plan.change(change);
                }
            }
            Message::UseAdvisedTimers => self.use_advised_timers(),
            Message::Start => {
                if let Some((options, seed)) = self.validate(player) {
                    self.start_cluster(options, seed, player);
                }
            }
            Message::CompareWithCurrentRun => {
                if let Some((options, seed)) = self.validate(player) {
                    player.emit(Navigation::CloseView(ViewId::Settings));
                    player.emit(Effect::StartWhatIf(Box::new(options), seed));
                }
            }
        }
    }
}

impl State {
    /// Fills the form with the settings of the current simulation run. The run's etcd version is kept only if the user
    /// chose it here: scenarios, lessons and old links use 3.5 merely because they name no version.
    pub(crate) fn load_from_run(&mut self, player: &Player) {
        let options = player.session.options();
        let uses_paper_preset = player.session.world().uses_paper_preset();
        let preset = Preset::from_options(options).filter(|_| !uses_paper_preset);
        let mut typed = match preset {
            Some(_) => BTreeMap::new(),
            None => field_texts(options),
        };
        if options.raft.election_timeout_max == 2 * options.raft.election_timeout {
            typed.remove(&Field::MaxElectionTimeout);
        }
        *self = State {
            member_count_input: NumberInputState::from_number(options.members),
            seed_input: NumberInputState::from_number(player.session.seed()),
            preset: if uses_paper_preset {
                Preset::Paper
            } else {
                preset.unwrap_or_default()
            },
            uses_paper_preset,
            chosen_version: self
                .chosen_version
                .filter(|chosen| *chosen == player.session.etcd_version()),
            overrides: typed,
            rules: options.raft.rules,
            placement: Placement::from_session(&player.session),
            has_kubernetes_demo: player.kubernetes().is_some(),
            ..State::default()
        };
    }

    fn set_preset(&mut self, preset: Preset, uses_paper_preset: bool) {
        if uses_paper_preset {
            self.rules = self.rules.without(Rule::NoopAtStart);
        } else if self.uses_paper_preset {
            self.rules = self.rules.with(Rule::NoopAtStart);
        }
        (self.preset, self.uses_paper_preset) = (preset, uses_paper_preset);
        self.overrides.clear();
        if self.placement.is_some() {
            self.use_intra_region_latency();
        }
    }

    fn preset_options(&self) -> WorldOptions {
        let options = self.preset.options();
        if self.uses_paper_preset {
            options.with_paper_rules()
        } else {
            options
        }
    }

    /// Returns the etcd version of the new cluster: the latest, unless the user has chosen another.
    fn etcd_version(&self) -> EtcdVersion {
        self.chosen_version.unwrap_or(EtcdVersion::LATEST)
    }

    /// Returns the options and the seed. If any input is invalid, shows the errors, focuses one, and returns `None`.
    fn validate(&mut self, player: &mut Player) -> Option<(WorldOptions, u64)> {
        let members = parse_members(&self.member_count_input.text);
        let seed = parse_seed(&self.seed_input.text);
        let (options, errors) = self.parse_options();
        let is_invalid = !errors.is_empty() || self.member_latencies(&options).is_err();
        if let (Ok(_), Ok(seed), false) = (&members, &seed, is_invalid) {
            return Some((options, *seed));
        }
        let focus = match (&members, &seed) {
            (Err(_), _) => "#members",
            (_, Err(_)) => "#seed",
            _ => ".new-cluster [aria-invalid=true]",
        };
        self.member_count_input.error = members.err();
        self.seed_input.error = seed.err();
        player.emit(Effect::Focus(focus));
        None
    }

    fn start_cluster(&self, options: WorldOptions, seed: u64, player: &mut Player) {
        let session = match self.build_session(options, seed) {
            Ok(session) => Box::new(session),
            Err(error) => {
                player.error = Some((ViewId::Settings, error));
                return;
            }
        };
        player.status = None;
        player.emit(Effect::ReplaceSession(session, true));
        if self.placement.is_some() && !self.uses_kubeadm {
            // The network inspector shows request latencies and can isolate regions.
            player.emit(Navigation::Select(CommandTarget::Network, false));
        }
        // Focus the play button, so that the space bar pauses instead of reopening the settings.
        player.emit(Effect::Focus("[data-press=play]"));
    }

    fn build_session(&self, options: WorldOptions, seed: u64) -> Result<Session, String> {
        let setup = Setup::new(self.etcd_version()).with_paper_preset(self.uses_paper_preset);
        let session = Session::with_setup(options, seed, setup);
        let mut session = session.map_err(|error| error.localize())?;
        if self.uses_kubeadm {
            run_kubeadm_startup(&mut session).map_err(|error| error.localize())?;
        } else if let Some(plan) = &self.placement {
            plan.apply_to_session(&mut session)
                .map_err(|error| match error {
                    PlacementError::RoundTrip(_, message) => message,
                    PlacementError::Action(error) => error.localize(),
                })?;
        }
        if self.has_kubernetes_demo {
            kubernetes::run_demo_startup(&mut session).map_err(|error| error.localize())?;
        }
        Ok(session)
    }

    /// Spreads the members over a preset's regions and zones, and sets link delays and timers to match. `None` removes
    /// the members' locations and resets the delays and timers.
    fn apply_topology_preset(&mut self, arrangement: Option<Arrangement>) {
        self.overrides
            .retain(|field, _| !TOPOLOGY_FIELDS.contains(field));
        let members = self.parse_options().0.members;
        self.placement = arrangement.map(|preset| Placement::from_arrangement(preset, members));
        if self.placement.is_some() {
            self.use_intra_region_latency();
            self.use_advised_timers();
        }
    }

    /// Sets the peer and client link delays to the latency between two zones of one region.
    fn use_intra_region_latency(&mut self) {
        let near = LinkOptions {
            latency_us: INTRA_REGION_RTT_MS * 500,
            ..LinkOptions::default()
        };
        let options = WorldOptions {
            network: near,
            client_network: near,
            ..WorldOptions::default()
        };
        let fields = TOPOLOGY_FIELDS[..4].iter();
        let times = fields.map(|field| (*field, field.format_value(&options)));
        self.overrides.extend(times);
    }

    /// Returns the one-way latencies between members. Fails if a typed round-trip time is invalid.
    fn member_latencies(&self, options: &WorldOptions) -> Result<OneWayLatencies, PlacementError> {
        match &self.placement {
            Some(plan) if !self.uses_kubeadm => plan.quorum_and_max_latency(options),
            _ => Ok(OneWayLatencies::uniform(options)),
        }
    }

    /// Raises the heartbeat interval and election timeout to what etcd recommends for the latencies between members,
    /// and sets the request timeouts to match. Does nothing if both timers are already long enough.
    fn use_advised_timers(&mut self) {
        let (options, _) = self.parse_options();
        let Ok(distances) = self.member_latencies(&options) else {
            return;
        };
        let (heartbeat, timeout) = advised_timers(&distances);
        let raft = &options.raft;
        let heartbeat = heartbeat.max(raft.heartbeat_interval);
        let timeout = timeout.max(raft.election_timeout);
        if (heartbeat, timeout) == (raft.heartbeat_interval, raft.election_timeout) {
            return;
        }
        // Like etcd's clients, wait five seconds plus two election timeouts. The server waits a little longer.
        let wait_ms = 5_000 + 2 * timeout;
        let times = [
            (Field::Heartbeat, heartbeat),
            (Field::MinElectionTimeout, timeout),
            (Field::ClientTimeout, wait_ms),
            (Field::RequestTimeout, wait_ms + 2_000),
        ];
        let times = times.map(|(field, time)| (field, time.to_string()));
        self.overrides.remove(&Field::MaxElectionTimeout);
        self.overrides.extend(times);
    }

    /// Returns the warnings for `options`, taking the latencies between regions into account.
    fn warnings(&self, options: &WorldOptions) -> Vec<String> {
        let distances = self.member_latencies(options);
        let distances = distances.unwrap_or_else(|_| OneWayLatencies::uniform(options));
        let has_regions = self.placement.is_some() && !self.uses_kubeadm;
        let too_short = timer_warning(options, &distances).filter(|_| has_regions);
        let mut options = options.clone();
        if self.uses_paper_preset {
            // The preset leaves these out on purpose.
            let raft = &mut options.raft;
            (raft.pre_vote, raft.check_quorum, raft.rules) =
                (true, true, raft.rules.with(Rule::NoopAtStart));
        }
        let others = option_warnings(&options, &distances);
        too_short.into_iter().chain(others).collect()
    }

    /// Parses the form into options and per-field errors. An invalid field keeps the preset's value.
    fn parse_options(&self) -> (WorldOptions, FieldErrors) {
        let mut options = self.preset_options();
        options.members = parse_members(&self.member_count_input.text).unwrap_or(options.members);
        options.raft.rules = self.rules;
        let typed = self.overrides.iter();
        let errors = typed.filter_map(|(field, text)| {
            let parse_result = field.set(&mut options, text);
            parse_result.err().map(|message| (*field, message))
        });
        let errors = errors.collect();
        if !self.has_custom_election_range() {
            options.raft.election_timeout_max = options.raft.election_timeout.saturating_mul(2);
        }
        (options, errors)
    }

    /// Returns whether the form overrides the maximum election timeout, which defaults to twice the minimum as in etcd.
    /// Such an override comes from loading the current run's settings into the form. Editing the minimum removes it.
    fn has_custom_election_range(&self) -> bool {
        self.overrides.contains_key(&Field::MaxElectionTimeout)
    }

    fn field_text(&self, field: Field) -> String {
        let typed = self.overrides.get(&field).cloned();
        typed.unwrap_or_else(|| field.format_value(&self.preset_options()))
    }

    /// Returns whether any option in a section differs from the preset.
    fn is_section_changed(&self, section: Section) -> bool {
        let defaults = self.preset_options();
        let mut fields = section.fields().iter();
        fields.any(|field| {
            let typed = self.overrides.get(field);
            typed.is_some_and(|text| *text != field.format_value(&defaults))
        })
    }
}

fn field_texts(options: &WorldOptions) -> BTreeMap<Field, String> {
    let fields = Field::ALL.iter();
    let written = fields.map(|field| (*field, field.format_value(options)));
    written.collect_by_insert()
}

fn toggle_rule(rules: Rules, rule: Rule) -> Rules {
    if rules.is_on(rule) {
        rules.without(rule)
    } else {
        rules.with(rule)
    }
}
