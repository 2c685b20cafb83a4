//! A plan for a cluster that is spread over regions: where each member is, how far apart the regions are, and the
//! actions with which such a run begins.

use super::{Location, Region, Zone};
use crate::enum_table::enum_table;
use crate::settings::{Latencies, parse_ms};
use crate::wording::names::format_decimal;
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

enum_table! {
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
    fn locations(self) -> Vec<Location> {
        use Region::{Frankfurt, London, Madrid, Tokyo, Washington};
        use Zone::{A, B, C};
        let locations: &[(Region, Zone)] = match self {
            Arrangement::OneZone => &[(Frankfurt, A)],
            Arrangement::DataCentres => &[(Frankfurt, A), (Frankfurt, B)],
            Arrangement::ThreeZones => &[(Frankfurt, A), (Frankfurt, B), (Frankfurt, C)],
            Arrangement::Continent => &[(Frankfurt, A), (London, A), (Madrid, A)],
            Arrangement::World => &[(Frankfurt, A), (Washington, A), (Tokyo, A)],
        };
        let locations = locations.iter();
        locations
            .map(|&(region, zone)| Location { region, zone })
            .collect()
    }
}

/// Two regions, the first before the second.
pub type RegionPair = (Region, Region);

/// Where each member will be, as a person fills it in.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Placement {
    /// The place of each member, in the order of their ids.
    pub members: Vec<Location>,
    /// Round trips between regions as typed, in milliseconds. The others are those of the table.
    pub typed: Vec<(RegionPair, String)>,
}

/// What can be changed about a [`Placement`].
#[derive(Clone, PartialEq, Debug)]
pub enum PlacementChange {
    /// The member at this position moves to a region.
    Region(usize, Region),
    /// The member at this position moves to a zone.
    Zone(usize, Zone),
    /// The round trip between two regions, as typed.
    RoundTrip(RegionPair, String),
}

/// Why a cluster cannot be spread like this.
#[derive(Clone, PartialEq, Debug)]
pub enum PlacementError {
    /// The round trip between these regions cannot be used. The sentence says what to write.
    RoundTrip(RegionPair, String),
    /// An action is impossible.
    Action(ActionError),
}

impl From<ActionError> for PlacementError {
    fn from(error: ActionError) -> PlacementError {
        PlacementError::Action(error)
    }
}

impl Placement {
    /// A plan for this arrangement, with this number of members.
    pub fn from_arrangement(arrangement: Arrangement, members: usize) -> Placement {
        Placement::spread_evenly(&arrangement.locations(), members)
    }

    /// Spreads members evenly over these places. If that is not possible, the first places have one more. Members of
    /// the same place have consecutive ids, so they are side by side on the stage.
    pub fn spread_evenly(locations: &[Location], members: usize) -> Placement {
        let members = members.min(MAX_MEMBERS);
        let spread = locations.iter().enumerate().flat_map(|(i, location)| {
            let size = (members + locations.len() - 1 - i) / locations.len();
            std::iter::repeat_n(*location, size)
        });
        Placement {
            members: spread.collect(),
            typed: Vec::new(),
        }
    }

    /// The arrangement that this plan follows, if any.
    pub fn arrangement(&self) -> Option<Arrangement> {
        let mut all = Arrangement::ALL.into_iter();
        all.find(|arrangement| {
            Placement::from_arrangement(*arrangement, self.members.len()).members == self.members
        })
    }

    /// The plan with which a run began: the places of its members, and the round trips that were typed. `None` if the
    /// members have no places.
    pub fn from_session(session: &Session) -> Option<Placement> {
        let world = session.world();
        let members = session.options().member_ids();
        let members = members.map(|id| Location::from_member(world.member(id)?));
        let mut plan = Placement {
            members: members.collect::<Option<_>>()?,
            typed: Vec::new(),
        };
        let delays: Vec<Action> = initial_delay_actions(session).collect();
        for pair in plan.region_pairs() {
            let (from, to) = plan.sample_link(pair)?;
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
                plan.typed.push((pair, format_decimal(rtt_us, 1_000)));
            }
        }
        Some(plan)
    }

    /// Changes the number of members. An arrangement is kept; otherwise new members take the places of the first ones.
    pub fn resize(&mut self, members: usize) {
        let arrangement = self.arrangement();
        let before = std::mem::take(&mut self.members);
        self.members = match arrangement {
            Some(arrangement) => Placement::from_arrangement(arrangement, members).members,
            None => before.iter().copied().cycle().take(members).collect(),
        };
    }

    /// The regions that have members, in pairs.
    pub fn region_pairs(&self) -> Vec<RegionPair> {
        let mut regions: Vec<Region> = self
            .members
            .iter()
            .map(|location| location.region)
            .collect();
        regions.shared_sort();
        regions.dedup();
        let pairs = regions.iter().enumerate();
        let pairs = pairs.flat_map(|(i, a)| regions[i + 1..].iter().map(move |b| (*a, *b)));
        pairs.collect()
    }

    /// The round trip between two regions, as text.
    pub fn rtt_text(&self, pair: RegionPair) -> String {
        let typed = self.typed.iter().find(|(known, _)| *known == pair);
        typed.map_or_else(
            || pair.0.rtt_ms(pair.1).to_string(),
            |(_, text)| text.clone(),
        )
    }

    pub fn change(&mut self, change: PlacementChange) {
        match change {
            PlacementChange::Region(member, region) => {
                if let Some(location) = self.members.get_mut(member) {
                    location.region = region;
                }
            }
            PlacementChange::Zone(member, zone) => {
                if let Some(location) = self.members.get_mut(member) {
                    location.zone = zone;
                }
            }
            PlacementChange::RoundTrip(pair, text) => {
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
    pub fn one_way_us(&self, pair: RegionPair) -> Result<u64, String> {
        Ok(parse_ms(&self.rtt_text(pair), 2 * MAX_DELAY_US)? / 2)
    }

    fn checked_one_way_us(&self, pair: RegionPair) -> Result<u64, PlacementError> {
        let delay = self.one_way_us(pair);
        delay.map_err(|error| PlacementError::RoundTrip(pair, error))
    }

    /// How far apart the members are.
    ///
    /// # Errors
    /// A round trip that cannot be used.
    pub fn distances(&self, options: &WorldOptions) -> Result<Latencies, PlacementError> {
        let mut delays = Vec::new();
        for pair in self.region_pairs() {
            delays.push((pair, self.checked_one_way_us(pair)?));
        }
        let delay = |from: &Location, to: &Location| {
            let pair = (from.region.min(to.region), from.region.max(to.region));
            let known = delays.iter().find(|(known, _)| *known == pair);
            known.map_or(options.network.latency_us, |(_, delay)| *delay)
        };
        // A candidate votes for itself, and needs the nearest of the others.
        let others = majority(self.members.len()).saturating_sub(1);
        let nearest = self.members.iter().enumerate().map(|(i, from)| {
            let all = self.members.iter().enumerate();
            let mut delays: Vec<u64> = all
                .filter(|(j, _)| *j != i)
                .map(|(_, to)| delay(from, to))
                .collect();
            delays.shared_sort();
            others
                .checked_sub(1)
                .and_then(|last| delays.get(last).copied())
                .unwrap_or_default()
        });
        let within = options.network.latency_us;
        let farthest = delays.iter().map(|(_, delay)| *delay).chain([within]);
        Ok(Latencies {
            nearest_majority_us: nearest.min().unwrap_or_default(),
            farthest_us: farthest.max().unwrap_or_default(),
        })
    }

    /// Spreads the members of a session that has just begun.
    ///
    /// # Errors
    /// A round trip that cannot be used, or an action that is impossible because the session has not just begun.
    pub fn set_up(&self, session: &mut Session) -> Result<(), PlacementError> {
        for action in self.setup_actions(session.options())? {
            session.act(action)?;
        }
        Ok(())
    }

    fn setup_actions(&self, options: &WorldOptions) -> Result<Vec<Action>, PlacementError> {
        let members: Vec<(NodeId, Location)> = options
            .member_ids()
            .zip(self.members.iter().copied())
            .collect();
        let name = |id: NodeId, location: Location| {
            let mut others = self.members.iter();
            let has_zones =
                others.any(|other| other.region == location.region && other.zone != location.zone);
            // A name without a zone means the first zone, so all other zones have to be named.
            location.member_name(id, has_zones || location.zone != Zone::A)
        };
        let cluster = members.iter();
        let cluster = cluster
            .map(|(id, location)| format!("{}={}", name(*id, *location), default_peer_url(*id)));
        let cluster = cluster.collect::<Vec<_>>().join(",");
        let crashes = members
            .iter()
            .map(|(member, _)| Action::Crash { member: *member });
        let launches = members.iter().map(|(machine, location)| {
            let launch = Launch {
                name: name(*machine, *location),
                initial_cluster: cluster.clone(),
                ..Launch::for_machine(*machine, options)
            };
            let (machine, launch) = (*machine, Box::new(launch));
            Action::Launch { machine, launch }
        });
        // The latencies come first, so that they apply to the first messages of the members, too.
        let mut actions = Vec::new();
        for pair in self.region_pairs() {
            let latency_us = self.checked_one_way_us(pair)?;
            let inside = |region: Region| {
                let local = members
                    .iter()
                    .filter(move |(_, location)| location.region == region);
                local.map(|(id, _)| Address::Member(*id))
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

    fn sample_link(&self, pair: RegionPair) -> Option<(Address, Address)> {
        let first = |region| {
            let member = self
                .members
                .iter()
                .position(|member| member.region == region)?;
            Some(Address::Member(NodeId(member as u64 + 1)))
        };
        Some((first(pair.0)?, first(pair.1)?))
    }
}

/// The heartbeat interval and the election timeout that etcd's tuning guide advises, in ticks: one and ten times the
/// longest round trip between members.
pub fn advised_timers(distances: &Latencies) -> (u64, u64) {
    let rtt = (2 * distances.farthest_us).div_ceil(TICK_US).max(1);
    (rtt, 10 * rtt)
}

/// The advice of etcd's tuning guide, if the timers are too short for the distances.
pub fn timer_advice(options: &WorldOptions, distances: &Latencies) -> Option<String> {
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
fn initial_delay_actions(session: &Session) -> impl Iterator<Item = Action> + use<> {
    let actions = session.recording().actions.into_iter();
    let first = actions.take_while(|action| action.time == SimTime(0));
    let delays = first.filter(|action| matches!(action.action, Action::SetDelay { .. }));
    delays.map(|action| action.action)
}

/// Whether the links between regions have lost their delays, since the network was reset.
pub fn are_region_delays_reset(world: &World) -> bool {
    let located = super::member_locations(world);
    let region = |address: Address| {
        let member = located
            .iter()
            .find(|(id, _)| Address::Member(*id) == address);
        member.map(|(_, location)| location.region)
    };
    let far = |(from, to)| region(from).zip(region(to)).is_some_and(|(a, b)| a != b);
    let mut links = world.links().filter(|(ends, _)| far(*ends)).peekable();
    links.peek().is_some()
        && links.all(|(_, link)| link.settings().options == *link.default_options())
}

/// The actions that restore the distances between regions after the network was reset.
pub fn restore_delay_actions(session: &Session) -> Vec<Action> {
    initial_delay_actions(session).collect()
}
