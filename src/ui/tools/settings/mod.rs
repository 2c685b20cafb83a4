//! The panel that starts another cluster: members, seed, a preset, and every option, with warnings while they are
//! typed.

mod options;
mod panel;
#[cfg(test)]
mod tests;
mod topology;

use crate::base::CollectByInsert;
use crate::cluster::WorldOptions;
use crate::raft::rules::{Rule, Rules};
use crate::sim::LinkOptions;
use crate::timeline::Session;
use crate::ui::player::{Effect, Navigation, Player, Tool, ViewId};
use crate::view::Wording;
use crate::view::commands::CommandTarget;
use crate::view::kubernetes;
use crate::view::settings::{
    Field, Latencies, Preset, Section, parse_members, parse_seed, set_up_by_kubeadm,
    warnings_with_latencies,
};
use crate::view::topology::{
    Arrangement, INTRA_REGION_RTT_MS, Placement, PlacementChange, PlacementError, advised_timers,
    timer_advice,
};
use crate::words::tr;
pub use panel::view;
use std::collections::BTreeMap;

/// What a person can ask of the panel.
#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// The number of members is typed.
    SetMembers(String),
    SetSeed(String),
    /// Use this seed; `None` if the browser had no random number.
    SetRandomSeed(Option<u64>),
    /// Use the options of a preset.
    SetPreset(Preset),
    SetField(Field, String),
    /// Switch an option on or off.
    ToggleField(Field),
    /// Reset a section of options to the preset.
    ResetSection(Section),
    /// Switch a rule of Raft on or off.
    ToggleRule(Rule),
    /// Switch all rules of Raft on.
    EnableAllRules,
    /// Have the cluster set up by kubeadm, or not.
    ToggleKubeadm,
    /// Open a shop above the cluster, or not.
    ToggleKubernetesDemo,
    /// Spread the members over regions and zones; `None` for no regions.
    SetArrangement(Option<Arrangement>),
    /// Move a member to another region or zone, or change the distance between two regions.
    ChangePlacement(PlacementChange),
    /// Set the timers as etcd advises for these distances.
    UseAdvisedTimers,
    Start,
    /// Show what these settings would have changed in the present run.
    Compare,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub struct State {
    members: NumberInput,
    seed: NumberInput,
    /// The preset that sections are reset to.
    preset: Preset,
    /// The options as typed. The others are those of the preset.
    overrides: BTreeMap<Field, String>,
    /// The rules of Raft that are in force.
    rules: Rules,
    /// Whether kubeadm sets up the cluster.
    uses_kubeadm: bool,
    /// Whether the cluster has a shop. One that kubeadm sets up has other objects instead.
    has_kubernetes_demo: bool,
    /// The regions and zones of the members, if they have any.
    placement: Option<Placement>,
}

/// A number as typed, and what is wrong with it; `None` until somebody tries to start.
#[derive(Clone, PartialEq, Debug, Default)]
struct NumberInput {
    text: String,
    error: Option<String>,
}

impl NumberInput {
    fn valid(number: impl ToString) -> NumberInput {
        NumberInput {
            text: number.to_string(),
            error: None,
        }
    }

    /// Takes another text. An error disappears as soon as its text is valid, and changes with the text.
    fn edit<T>(&mut self, text: String, parse: fn(&str) -> Result<T, String>) {
        self.error = self.error.take().and(parse(&text).err());
        self.text = text;
    }
}

/// The options that depend on the regions: latencies within a region, and the timers that the distances need.
const TOPOLOGY_FIELDS: [Field; 9] = [
    Field::Latency,
    Field::Jitter,
    Field::ClientLatency,
    Field::ClientJitter,
    Field::Heartbeat,
    Field::ElectionLeast,
    Field::ElectionMost,
    Field::ClientTimeout,
    Field::RequestTimeout,
];

/// Options that are invalid, each with a sentence that says why.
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
                self.members.edit(text, parse_members);
            }
            Message::SetSeed(text) => self.seed.edit(text, parse_seed),
            Message::SetRandomSeed(Some(seed)) => self.seed = NumberInput::valid(seed),
            Message::SetRandomSeed(None) => {
                self.seed.error = Some(tr!("new.no-randomness").to_owned());
            }
            Message::SetPreset(preset) => {
                self.preset = preset;
                self.overrides.clear();
                if self.placement.is_some() {
                    self.use_intra_region_latency();
                }
            }
            Message::SetField(field, text) => {
                if field == Field::ElectionLeast {
                    self.overrides.remove(&Field::ElectionMost);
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
                (self.uses_kubeadm, self.has_kubernetes_demo) = (!self.uses_kubeadm, false)
            }
            Message::ToggleKubernetesDemo => {
                (self.uses_kubeadm, self.has_kubernetes_demo) = (false, !self.has_kubernetes_demo)
            }
            Message::SetArrangement(arrangement) => self.set_arrangement(arrangement),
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
            Message::Compare => {
                if let Some((options, seed)) = self.validate(player) {
                    player.emit(Navigation::Close(ViewId::Settings));
                    player.emit(Effect::CompareWith(Box::new(options), seed));
                }
            }
        }
    }
}

impl State {
    /// Fills in the options of the present run.
    pub fn load_from_run(&mut self, player: &Player) {
        let options = player.session.options();
        let preset = Preset::from_options(options);
        let mut typed = match preset {
            Some(_) => BTreeMap::new(),
            None => field_texts(options),
        };
        if options.raft.election_timeout_max == 2 * options.raft.election_timeout {
            typed.remove(&Field::ElectionMost);
        }
        *self = State {
            members: NumberInput::valid(options.members),
            seed: NumberInput::valid(player.session.seed()),
            preset: preset.unwrap_or_default(),
            overrides: typed,
            rules: options.raft.rules,
            placement: Placement::from_session(&player.session),
            has_kubernetes_demo: player.kubernetes.is_some(),
            ..State::default()
        };
    }

    /// The options and the seed. If they are invalid, shows the errors instead.
    fn validate(&mut self, player: &mut Player) -> Option<(WorldOptions, u64)> {
        let members = parse_members(&self.members.text);
        let seed = parse_seed(&self.seed.text);
        let (options, errors) = self.parse_options();
        let is_invalid = !errors.is_empty() || self.distances(&options).is_err();
        if let (Ok(_), Ok(seed), false) = (&members, &seed, is_invalid) {
            return Some((options, *seed));
        }
        let focus = match (&members, &seed) {
            (Err(_), _) => "#members",
            (_, Err(_)) => "#seed",
            _ => ".new-cluster [aria-invalid=true]",
        };
        self.members.error = members.err();
        self.seed.error = seed.err();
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
            // The page of the network says how long requests take, and can cut off regions.
            player.emit(Navigation::Select(CommandTarget::Network, false));
        }
        // The space bar pauses then, and does not open the settings again.
        player.emit(Effect::Focus(".play"));
    }

    fn build_session(&self, options: WorldOptions, seed: u64) -> Result<Session, String> {
        let mut session = Session::new(options, seed).map_err(|error| error.wording())?;
        if self.uses_kubeadm {
            set_up_by_kubeadm(&mut session).map_err(|error| error.wording())?;
        } else if let Some(plan) = &self.placement {
            plan.set_up(&mut session).map_err(|error| match error {
                PlacementError::RoundTrip(_, message) => message,
                PlacementError::Action(error) => error.wording(),
            })?;
        }
        if self.has_kubernetes_demo {
            kubernetes::start_demo(&mut session).map_err(|error| error.wording())?;
        }
        Ok(session)
    }

    /// Spreads the members over regions and zones, and sets the timers that this needs.
    fn set_arrangement(&mut self, arrangement: Option<Arrangement>) {
        self.overrides
            .retain(|field, _| !TOPOLOGY_FIELDS.contains(field));
        let members = self.parse_options().0.members;
        self.placement =
            arrangement.map(|arrangement| Placement::from_arrangement(arrangement, members));
        if self.placement.is_some() {
            self.use_intra_region_latency();
            self.use_advised_timers();
        }
    }

    /// Sets the latencies, also those of clients, to that between two zones of a region.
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
        let near = &TOPOLOGY_FIELDS[..4];
        let times = near
            .iter()
            .map(|field| (*field, field.format_value(&options)));
        self.overrides.extend(times);
    }

    /// The distances between the members.
    fn distances(&self, options: &WorldOptions) -> Result<Latencies, PlacementError> {
        match &self.placement {
            Some(plan) if !self.uses_kubeadm => plan.distances(options),
            _ => Ok(Latencies::uniform(options)),
        }
    }

    /// Sets the timers to what etcd advises for the distances, and the timeouts of clients to match. Longer ones stay.
    fn use_advised_timers(&mut self) {
        let (options, _) = self.parse_options();
        let Ok(distances) = self.distances(&options) else {
            return;
        };
        let (heartbeat, timeout) = advised_timers(&distances);
        let raft = &options.raft;
        let heartbeat = heartbeat.max(raft.heartbeat_interval);
        let timeout = timeout.max(raft.election_timeout);
        if (heartbeat, timeout) == (raft.heartbeat_interval, raft.election_timeout) {
            return;
        }
        // As with etcd's clients: five seconds plus two election timeouts. A member waits a little longer.
        let wait_ms = 5_000 + 2 * timeout;
        let times = [
            (Field::Heartbeat, heartbeat),
            (Field::ElectionLeast, timeout),
            (Field::ClientTimeout, wait_ms),
            (Field::RequestTimeout, wait_ms + 2_000),
        ];
        let times = times.map(|(field, time)| (field, time.to_string()));
        self.overrides.remove(&Field::ElectionMost);
        self.overrides.extend(times);
    }

    /// Warnings about these options at these distances.
    fn warnings(&self, options: &WorldOptions) -> Vec<String> {
        let distances = self.distances(options);
        let distances = distances.unwrap_or_else(|_| Latencies::uniform(options));
        let has_regions = self.placement.is_some() && !self.uses_kubeadm;
        let too_short = timer_advice(options, &distances).filter(|_| has_regions);
        let others = warnings_with_latencies(options, &distances);
        too_short.into_iter().chain(others).collect()
    }

    /// The options as typed, and what is wrong with them. Invalid options have the value of the preset.
    fn parse_options(&self) -> (WorldOptions, FieldErrors) {
        let mut options = self.preset.options();
        options.members = parse_members(&self.members.text).unwrap_or(options.members);
        options.raft.rules = self.rules;
        let typed = self.overrides.iter();
        let errors = typed.filter_map(|(field, text)| {
            let refused = field.set(&mut options, text);
            refused.err().map(|message| (*field, message))
        });
        let errors = errors.collect();
        if !self.has_custom_election_range() {
            options.raft.election_timeout_max = options.raft.election_timeout.saturating_mul(2);
        }
        (options, errors)
    }

    /// Whether the present run has other election timeouts than etcd, where each is drawn between one and two times
    /// `--election-timeout`, and nobody has typed another one.
    fn has_custom_election_range(&self) -> bool {
        self.overrides.contains_key(&Field::ElectionMost)
    }

    fn field_text(&self, field: Field) -> String {
        let typed = self.overrides.get(&field).cloned();
        typed.unwrap_or_else(|| field.format_value(&self.preset.options()))
    }

    /// Whether a section differs from the preset.
    fn is_changed(&self, section: Section) -> bool {
        let defaults = self.preset.options();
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
    let others = rules.switched_off().filter(|other| *other != rule);
    let with = others.fold(Rules::all(), Rules::without);
    if rules.is_on(rule) {
        with.without(rule)
    } else {
        with
    }
}
