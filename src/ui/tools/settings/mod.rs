//! The panel that starts another cluster: members, seed, a preset, and every option, with warnings while they are
//! typed.

mod options;
mod panel;
mod places;
#[cfg(test)]
mod tests;

use crate::base::CollectByInsert;
use crate::cluster::WorldOptions;
use crate::raft::rules::{Rule, Rules};
use crate::sim::LinkOptions;
use crate::timeline::Session;
use crate::ui::run::{Effect, Navigation, Run, Tool, ViewId};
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
    Members(String),
    Seed(String),
    /// Use this seed; `None` if the browser had no random number.
    FreshSeed(Option<u64>),
    /// Use the options of a preset.
    Preset(Preset),
    Type(Field, String),
    /// Switch an option on or off.
    Switch(Field),
    /// Reset a section of options to the preset.
    Reset(Section),
    /// Switch a rule of Raft on or off.
    Rule(Rule),
    /// Switch all rules of Raft on.
    AllRules,
    /// Have the cluster set up by kubeadm, or not.
    Kubeadm,
    /// Open a shop above the cluster, or not.
    Shop,
    /// Spread the members over regions and zones; `None` for no regions.
    Arrange(Option<Arrangement>),
    /// Move a member to another region or zone, or change the distance between two regions.
    Place(PlacementChange),
    /// Set the timers as etcd advises for these distances.
    FitTimers,
    Start,
    /// Show what these settings would have changed in the present run.
    Compare,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub struct State {
    members: Typed,
    seed: Typed,
    /// The preset that sections are reset to.
    preset: Preset,
    /// The options as typed. The others are those of the preset.
    typed: BTreeMap<Field, String>,
    /// The rules of Raft that are in force.
    rules: Rules,
    /// Whether kubeadm sets up the cluster.
    kubeadm: bool,
    /// Whether the cluster has a shop. One that kubeadm sets up has other objects instead.
    shop: bool,
    /// The regions and zones of the members, if they have any.
    plan: Option<Placement>,
}

/// A number as typed, and what is wrong with it; `None` until somebody tries to start.
#[derive(Clone, PartialEq, Debug, Default)]
struct Typed {
    text: String,
    error: Option<String>,
}

impl Typed {
    fn valid(number: impl ToString) -> Typed {
        Typed {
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
const OF_PLACES: [Field; 9] = [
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
type Wrong = BTreeMap<Field, String>;

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, run: &mut Run) {
        if matches!(run.notice, Some((ViewId::Settings, _))) {
            run.notice = None;
        }
        match message {
            Message::Members(text) => {
                if let (Ok(members), Some(plan)) = (parse_members(&text), &mut self.plan) {
                    plan.resize(members);
                }
                self.members.edit(text, parse_members);
            }
            Message::Seed(text) => self.seed.edit(text, parse_seed),
            Message::FreshSeed(Some(seed)) => self.seed = Typed::valid(seed),
            Message::FreshSeed(None) => {
                self.seed.error = Some(tr!("new.no-randomness").to_owned());
            }
            Message::Preset(preset) => {
                self.preset = preset;
                self.typed.clear();
                if self.plan.is_some() {
                    self.stand_near();
                }
            }
            Message::Type(field, text) => {
                if field == Field::ElectionLeast {
                    self.typed.remove(&Field::ElectionMost);
                }
                self.typed.insert(field, text);
            }
            Message::Switch(field) => {
                let is_on = self.text(field) == "on";
                let other = if is_on { "off" } else { "on" };
                self.typed.insert(field, other.to_owned());
            }
            Message::Reset(section) => self
                .typed
                .retain(|field, _| !section.fields().contains(field)),
            Message::Rule(rule) => self.rules = switched(self.rules, rule),
            Message::AllRules => self.rules = Rules::all(),
            Message::Kubeadm => (self.kubeadm, self.shop) = (!self.kubeadm, false),
            Message::Shop => (self.kubeadm, self.shop) = (false, !self.shop),
            Message::Arrange(arrangement) => self.arrange(arrangement),
            Message::Place(change) => {
                if let Some(plan) = &mut self.plan {
                    plan.change(change);
                }
            }
            Message::FitTimers => self.fit_timers(),
            Message::Start => {
                if let Some((options, seed)) = self.settings(run) {
                    self.begin(options, seed, run);
                }
            }
            Message::Compare => {
                if let Some((options, seed)) = self.settings(run) {
                    run.ask(Navigation::Close(ViewId::Settings));
                    run.ask(Effect::Compare(Box::new(options), seed));
                }
            }
        }
    }
}

impl State {
    /// Fills in the options of the present run.
    pub fn present(&mut self, run: &Run) {
        let options = run.session.options();
        let preset = Preset::from_options(options);
        let mut typed = match preset {
            Some(_) => BTreeMap::new(),
            None => written(options),
        };
        if options.raft.election_timeout_max == 2 * options.raft.election_timeout {
            typed.remove(&Field::ElectionMost);
        }
        *self = State {
            members: Typed::valid(options.members),
            seed: Typed::valid(run.session.seed()),
            preset: preset.unwrap_or_default(),
            typed,
            rules: options.raft.rules,
            plan: Placement::from_session(&run.session),
            shop: run.shop.is_some(),
            ..State::default()
        };
    }

    /// The options and the seed. If they are invalid, shows the errors instead.
    fn settings(&mut self, run: &mut Run) -> Option<(WorldOptions, u64)> {
        let members = parse_members(&self.members.text);
        let seed = parse_seed(&self.seed.text);
        let (options, wrong) = self.options();
        let is_wrong = !wrong.is_empty() || self.distances(&options).is_err();
        if let (Ok(_), Ok(seed), false) = (&members, &seed, is_wrong) {
            return Some((options, *seed));
        }
        let focus = match (&members, &seed) {
            (Err(_), _) => "#members",
            (_, Err(_)) => "#seed",
            _ => ".new-cluster [aria-invalid=true]",
        };
        self.members.error = members.err();
        self.seed.error = seed.err();
        run.ask(Effect::Focus(focus));
        None
    }

    fn begin(&self, options: WorldOptions, seed: u64, run: &mut Run) {
        let session = match self.set_up(options, seed) {
            Ok(session) => Box::new(session),
            Err(error) => {
                run.notice = Some((ViewId::Settings, error));
                return;
            }
        };
        run.status = None;
        run.ask(Effect::Adopt(session, true));
        if self.plan.is_some() && !self.kubeadm {
            // The page of the network says how long requests take, and can cut off regions.
            run.ask(Navigation::Select(CommandTarget::Network, false));
        }
        // The space bar pauses then, and does not open the settings again.
        run.ask(Effect::Focus(".play"));
    }

    fn set_up(&self, options: WorldOptions, seed: u64) -> Result<Session, String> {
        let mut session = Session::new(options, seed).map_err(|error| error.wording())?;
        if self.kubeadm {
            set_up_by_kubeadm(&mut session).map_err(|error| error.wording())?;
        } else if let Some(plan) = &self.plan {
            plan.set_up(&mut session).map_err(|error| match error {
                PlacementError::RoundTrip(_, sentence) => sentence,
                PlacementError::Action(error) => error.wording(),
            })?;
        }
        if self.shop {
            kubernetes::start_demo(&mut session).map_err(|error| error.wording())?;
        }
        Ok(session)
    }

    /// Spreads the members over regions and zones, and sets the timers that this needs.
    fn arrange(&mut self, arrangement: Option<Arrangement>) {
        self.typed.retain(|field, _| !OF_PLACES.contains(field));
        let members = self.options().0.members;
        self.plan =
            arrangement.map(|arrangement| Placement::from_arrangement(arrangement, members));
        if self.plan.is_some() {
            self.stand_near();
            self.fit_timers();
        }
    }

    /// Sets the latencies, also those of clients, to that between two zones of a region.
    fn stand_near(&mut self) {
        let near = LinkOptions {
            latency_us: INTRA_REGION_RTT_MS * 500,
            ..LinkOptions::default()
        };
        let options = WorldOptions {
            network: near,
            client_network: near,
            ..WorldOptions::default()
        };
        let near = &OF_PLACES[..4];
        let times = near
            .iter()
            .map(|field| (*field, field.format_value(&options)));
        self.typed.extend(times);
    }

    /// The distances between the members.
    fn distances(&self, options: &WorldOptions) -> Result<Latencies, PlacementError> {
        match &self.plan {
            Some(plan) if !self.kubeadm => plan.distances(options),
            _ => Ok(Latencies::uniform(options)),
        }
    }

    /// Sets the timers to what etcd advises for the distances, and the timeouts of clients to match. Longer ones stay.
    fn fit_timers(&mut self) {
        let (options, _) = self.options();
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
        let waits = 5_000 + 2 * timeout;
        let times = [
            (Field::Heartbeat, heartbeat),
            (Field::ElectionLeast, timeout),
            (Field::ClientTimeout, waits),
            (Field::RequestTimeout, waits + 2_000),
        ];
        let times = times.map(|(field, time)| (field, time.to_string()));
        self.typed.remove(&Field::ElectionMost);
        self.typed.extend(times);
    }

    /// Warnings about these options at these distances.
    fn warnings(&self, options: &WorldOptions) -> Vec<String> {
        let distances = self.distances(options);
        let distances = distances.unwrap_or_else(|_| Latencies::uniform(options));
        let stands = self.plan.is_some() && !self.kubeadm;
        let too_short = timer_advice(options, &distances).filter(|_| stands);
        let others = warnings_with_latencies(options, &distances);
        too_short.into_iter().chain(others).collect()
    }

    /// The options as typed, and what is wrong with them. Invalid options have the value of the preset.
    fn options(&self) -> (WorldOptions, Wrong) {
        let mut options = self.preset.options();
        options.members = parse_members(&self.members.text).unwrap_or(options.members);
        options.raft.rules = self.rules;
        let typed = self.typed.iter();
        let wrong = typed.filter_map(|(field, text)| {
            let refused = field.set(&mut options, text);
            refused.err().map(|sentence| (*field, sentence))
        });
        let wrong = wrong.collect();
        if !self.has_own_range() {
            options.raft.election_timeout_max = options.raft.election_timeout.saturating_mul(2);
        }
        (options, wrong)
    }

    /// Whether the present run has other election timeouts than etcd, where each is drawn between one and two times
    /// `--election-timeout`, and nobody has typed another one.
    fn has_own_range(&self) -> bool {
        self.typed.contains_key(&Field::ElectionMost)
    }

    fn text(&self, field: Field) -> String {
        let typed = self.typed.get(&field).cloned();
        typed.unwrap_or_else(|| field.format_value(&self.preset.options()))
    }

    /// Whether a section differs from the preset.
    fn is_changed(&self, section: Section) -> bool {
        let usual = self.preset.options();
        let mut fields = section.fields().iter();
        fields.any(|field| {
            let typed = self.typed.get(field);
            typed.is_some_and(|text| *text != field.format_value(&usual))
        })
    }
}

fn written(options: &WorldOptions) -> BTreeMap<Field, String> {
    let fields = Field::ALL.iter();
    let written = fields.map(|field| (*field, field.format_value(options)));
    written.collect_by_insert()
}

fn switched(rules: Rules, rule: Rule) -> Rules {
    let others = rules.switched_off().filter(|other| *other != rule);
    let with = others.fold(Rules::all(), Rules::without);
    match rules.is_on(rule) {
        true => with.without(rule),
        false => with,
    }
}
