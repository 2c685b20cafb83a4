//! A plan for a cluster that is spread over regions: where each member is, how far apart the regions are, and the
//! actions with which such a run begins.

use super::{Place, Region, Zone};
use crate::settings::{Distances, read_ms};
use crate::table::table;
use crate::wording::names::decimal;
use quorum_base::SharedSort;
use quorum_cluster::{
    Action, ActionError, Address, Launch, Links, MAX_DELAY_US, MAX_MEMBERS, TICK_US, World,
    WorldOptions, default_peer_url,
};
use quorum_raft::NodeId;
use quorum_raft::quorum::majority;
use quorum_sim::SimTime;
use quorum_timeline::Session;
use quorum_words::{Key, key, tr};

table! {
    /// Common ways to spread a cluster, in the order of the form.
    enum Arrangement, pub name: Key {
        /// All in one zone of a region.
        OneZone: key!("places.one-zone");
        /// Two zones of a region, the first with more members: two data centres of a town.
        DataCentres: key!("places.data-centres");
        /// Evenly over three zones of a region.
        ThreeZones: key!("places.three-zones");
        /// Evenly over three regions of a continent.
        Continent: key!("places.continent");
        /// Evenly over three regions on three continents.
        World: key!("places.world");
    }
}

impl Arrangement {
    /// The places that members are spread over.
    fn places(self) -> Vec<Place> {
        use Region::{Frankfurt, London, Madrid, Tokyo, Washington};
        use Zone::{A, B, C};
        let places: &[(Region, Zone)] = match self {
            Arrangement::OneZone => &[(Frankfurt, A)],
            Arrangement::DataCentres => &[(Frankfurt, A), (Frankfurt, B)],
            Arrangement::ThreeZones => &[(Frankfurt, A), (Frankfurt, B), (Frankfurt, C)],
            Arrangement::Continent => &[(Frankfurt, A), (London, A), (Madrid, A)],
            Arrangement::World => &[(Frankfurt, A), (Washington, A), (Tokyo, A)],
        };
        let places = places.iter();
        places
            .map(|&(region, zone)| Place { region, zone })
            .collect()
    }
}

/// Two regions, the first before the second.
pub type Pair = (Region, Region);

/// Where each member will be, as a person fills it in.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Plan {
    /// The place of each member, in the order of their ids.
    pub members: Vec<Place>,
    /// Round trips between regions as typed, in milliseconds. The others are those of the table.
    pub typed: Vec<(Pair, String)>,
}

/// What can be changed about a [`Plan`].
#[derive(Clone, PartialEq, Debug)]
pub enum PlanChange {
    /// The member at this position moves to a region.
    Region(usize, Region),
    /// The member at this position moves to a zone.
    Zone(usize, Zone),
    /// The round trip between two regions, as typed.
    RoundTrip(Pair, String),
}

/// Why a cluster cannot be spread like this.
#[derive(Clone, PartialEq, Debug)]
pub enum PlanError {
    /// The round trip between these regions cannot be used. The sentence says what to write.
    RoundTrip(Pair, String),
    /// An action is impossible.
    Action(ActionError),
}

impl From<ActionError> for PlanError {
    fn from(error: ActionError) -> PlanError {
        PlanError::Action(error)
    }
}

impl Plan {
    /// A plan for this arrangement, with this number of members.
    pub fn arranged(arrangement: Arrangement, members: usize) -> Plan {
        Plan::even(&arrangement.places(), members)
    }

    /// Spreads members evenly over these places. If that is not possible, the first places have one more. Members of
    /// the same place have consecutive ids, so they are side by side on the stage.
    pub fn even(places: &[Place], members: usize) -> Plan {
        let members = members.min(MAX_MEMBERS);
        let each = places.iter().enumerate().flat_map(|(i, place)| {
            let size = (members + places.len() - 1 - i) / places.len();
            std::iter::repeat_n(*place, size)
        });
        Plan {
            members: each.collect(),
            typed: Vec::new(),
        }
    }

    /// The arrangement that this plan follows, if any.
    pub fn arrangement(&self) -> Option<Arrangement> {
        let mut all = Arrangement::ALL.into_iter();
        all.find(|arrangement| {
            Plan::arranged(*arrangement, self.members.len()).members == self.members
        })
    }

    /// The plan with which a run began: the places of its members, and the round trips that were typed. `None` if the
    /// members have no places.
    pub fn of(session: &Session) -> Option<Plan> {
        let world = session.world();
        let members = session.options().member_ids();
        let members = members.map(|id| Place::of(world.member(id)?));
        let mut plan = Plan {
            members: members.collect::<Option<_>>()?,
            typed: Vec::new(),
        };
        let delays: Vec<Action> = first_delays(session).collect();
        for pair in plan.pairs() {
            let (from, to) = plan.ends(pair)?;
            let between = delays.iter().find_map(|action| match action {
                Action::SetDelay {
                    links: Links::List(links),
                    latency_us,
                    ..
                } => links.contains(&(from, to)).then_some(*latency_us),
                _ => None,
            });
            let rtt_us = 2 * between.unwrap_or(session.options().network.latency_us);
            if rtt_us != pair.0.rtt_ms(pair.1) * 1_000 {
                plan.typed.push((pair, decimal(rtt_us, 1_000)));
            }
        }
        Some(plan)
    }

    /// Changes the number of members. An arrangement is kept; otherwise new members take the places of the first ones.
    pub fn fit(&mut self, members: usize) {
        let arrangement = self.arrangement();
        let before = std::mem::take(&mut self.members);
        self.members = match arrangement {
            Some(arrangement) => Plan::arranged(arrangement, members).members,
            None => before.iter().copied().cycle().take(members).collect(),
        };
    }

    /// The regions that have members, in pairs.
    pub fn pairs(&self) -> Vec<Pair> {
        let mut regions: Vec<Region> = self.members.iter().map(|place| place.region).collect();
        regions.shared_sort();
        regions.dedup();
        let pairs = regions.iter().enumerate();
        let pairs = pairs.flat_map(|(i, a)| regions[i + 1..].iter().map(move |b| (*a, *b)));
        pairs.collect()
    }

    /// The round trip between two regions, as text.
    pub fn text(&self, pair: Pair) -> String {
        let typed = self.typed.iter().find(|(known, _)| *known == pair);
        typed.map_or_else(
            || pair.0.rtt_ms(pair.1).to_string(),
            |(_, text)| text.clone(),
        )
    }

    pub fn change(&mut self, change: PlanChange) {
        match change {
            PlanChange::Region(member, region) => {
                if let Some(place) = self.members.get_mut(member) {
                    place.region = region;
                }
            }
            PlanChange::Zone(member, zone) => {
                if let Some(place) = self.members.get_mut(member) {
                    place.zone = zone;
                }
            }
            PlanChange::RoundTrip(pair, text) => {
                self.typed.retain(|(known, _)| *known != pair);
                // A value that equals that of the table does not count as typed.
                if text != pair.0.rtt_ms(pair.1).to_string() {
                    self.typed.push((pair, text));
                }
            }
        }
    }

    /// The latency between two regions, in microseconds.
    ///
    /// # Errors
    /// A sentence that says what to write.
    pub fn way_us(&self, pair: Pair) -> Result<u64, String> {
        Ok(read_ms(&self.text(pair), 2 * MAX_DELAY_US)? / 2)
    }

    fn way(&self, pair: Pair) -> Result<u64, PlanError> {
        let way = self.way_us(pair);
        way.map_err(|error| PlanError::RoundTrip(pair, error))
    }

    /// How far apart the members are.
    ///
    /// # Errors
    /// A round trip that cannot be used.
    pub fn distances(&self, options: &WorldOptions) -> Result<Distances, PlanError> {
        let mut ways = Vec::new();
        for pair in self.pairs() {
            ways.push((pair, self.way(pair)?));
        }
        let way = |from: &Place, to: &Place| {
            let pair = (from.region.min(to.region), from.region.max(to.region));
            let known = ways.iter().find(|(known, _)| *known == pair);
            known.map_or(options.network.latency_us, |(_, way)| *way)
        };
        // A candidate votes for itself, and needs the nearest of the others.
        let others = majority(self.members.len()).saturating_sub(1);
        let nearest = self.members.iter().enumerate().map(|(i, from)| {
            let all = self.members.iter().enumerate();
            let mut ways: Vec<u64> = all
                .filter(|(j, _)| *j != i)
                .map(|(_, to)| way(from, to))
                .collect();
            ways.shared_sort();
            others
                .checked_sub(1)
                .and_then(|last| ways.get(last).copied())
                .unwrap_or_default()
        });
        let within = options.network.latency_us;
        let farthest = ways.iter().map(|(_, way)| *way).chain([within]);
        Ok(Distances {
            nearest_majority_us: nearest.min().unwrap_or_default(),
            farthest_us: farthest.max().unwrap_or_default(),
        })
    }

    /// Spreads the members of a session that has just begun.
    ///
    /// # Errors
    /// A round trip that cannot be used, or an action that is impossible because the session has not just begun.
    pub fn set_up(&self, session: &mut Session) -> Result<(), PlanError> {
        for action in self.actions(session.options())? {
            session.act(action)?;
        }
        Ok(())
    }

    fn actions(&self, options: &WorldOptions) -> Result<Vec<Action>, PlanError> {
        let members: Vec<(NodeId, Place)> = options
            .member_ids()
            .zip(self.members.iter().copied())
            .collect();
        let name = |id: NodeId, place: Place| {
            let mut others = self.members.iter();
            let has_zones =
                others.any(|other| other.region == place.region && other.zone != place.zone);
            // A name without a zone means the first zone, so all other zones have to be named.
            place.name_of(id, has_zones || place.zone != Zone::A)
        };
        let cluster = members.iter();
        let cluster =
            cluster.map(|(id, place)| format!("{}={}", name(*id, *place), default_peer_url(*id)));
        let cluster = cluster.collect::<Vec<_>>().join(",");
        let crashes = members
            .iter()
            .map(|(member, _)| Action::Crash { member: *member });
        let launches = members.iter().map(|(machine, place)| {
            let launch = Launch {
                name: name(*machine, *place),
                initial_cluster: cluster.clone(),
                ..Launch::for_machine(*machine, options)
            };
            let (machine, launch) = (*machine, Box::new(launch));
            Action::Launch { machine, launch }
        });
        // The latencies come first, so that they apply to the first messages of the members, too.
        let mut actions = Vec::new();
        for pair in self.pairs() {
            let latency_us = self.way(pair)?;
            let inside = |region: Region| {
                let there = members
                    .iter()
                    .filter(move |(_, place)| place.region == region);
                there.map(|(id, _)| Address::Member(*id))
            };
            let links =
                inside(pair.0).flat_map(|a| inside(pair.1).flat_map(move |b| [(a, b), (b, a)]));
            actions.push(Action::SetDelay {
                links: Links::List(links.collect()),
                latency_us,
                jitter_us: 0,
            });
        }
        Ok(actions.into_iter().chain(crashes).chain(launches).collect())
    }

    fn ends(&self, pair: Pair) -> Option<(Address, Address)> {
        let first = |region| {
            let place = self
                .members
                .iter()
                .position(|place| place.region == region)?;
            Some(Address::Member(NodeId(place as u64 + 1)))
        };
        Some((first(pair.0)?, first(pair.1)?))
    }
}

/// The heartbeat interval and the election timeout that etcd's tuning guide advises, in ticks: one and ten times the
/// longest round trip between members.
pub fn advised_timers(distances: &Distances) -> (u64, u64) {
    let rtt = (2 * distances.farthest_us).div_ceil(TICK_US).max(1);
    (rtt, 10 * rtt)
}

/// The advice of etcd's tuning guide, if the timers are too short for the distances.
pub fn advice(options: &WorldOptions, distances: &Distances) -> Option<String> {
    let (heartbeat, timeout) = advised_timers(distances);
    let raft = &options.raft;
    // The guide says that half a round trip is enough for a heartbeat.
    let is_short = 2 * raft.heartbeat_interval < heartbeat || raft.election_timeout < timeout;
    (options.members > 1 && is_short).then(|| {
        tr!(
            "places.advice",
            rtt = heartbeat,
            least = timeout,
            heartbeat = raft.heartbeat_interval,
            timeout = raft.election_timeout
        )
    })
}

/// The link delays that were set when a run began.
fn first_delays(session: &Session) -> impl Iterator<Item = Action> + use<> {
    let actions = session.recording().actions.into_iter();
    let first = actions.take_while(|action| action.time == SimTime(0));
    let delays = first.filter(|action| matches!(action.action, Action::SetDelay { .. }));
    delays.map(|action| action.action)
}

/// Whether the links between regions have lost their delays, since the network was reset.
pub fn are_reset(world: &World) -> bool {
    let placed = super::members(world);
    let region = |address: Address| {
        let member = placed
            .iter()
            .find(|(id, _)| Address::Member(*id) == address);
        member.map(|(_, place)| place.region)
    };
    let far = |(from, to)| region(from).zip(region(to)).is_some_and(|(a, b)| a != b);
    let mut links = world.links().filter(|(ends, _)| far(*ends)).peekable();
    links.peek().is_some()
        && links.all(|(_, link)| link.settings().options == *link.default_options())
}

/// The actions that restore the distances between regions after the network was reset.
pub fn put_back(session: &Session) -> Vec<Action> {
    first_delays(session).collect()
}
