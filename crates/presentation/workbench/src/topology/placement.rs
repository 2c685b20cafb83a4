//! Member placement across regions and zones, the actions that set it up, and etcd's timer tuning advice.

use super::{Location, Region, Zone};
use quorum_base::SharedSort;
use quorum_base::enum_table;
use quorum_cluster::{
    Action, ActionError, Address, Launch, Links, MAX_DELAY_US, MAX_MEMBERS, TICK_US, World,
    WorldOptions, default_peer_url,
};
use quorum_raft::NodeId;
use quorum_raft::quorum::majority;
use quorum_sim::SimTime;
use quorum_timeline::Session;
use quorum_view::settings::{OneWayLatencies, parse_ms};
use quorum_view::wording::names::format_decimal;
use quorum_words::{Key, key, tr};

enum_table! {
    /// A preset for spreading members over zones and regions. The variants are in the order of the settings form.
    enum Arrangement, pub name: Key {
        /// All members in a single zone.
        OneZone: key!("places.one-zone");
        /// Two zones of one region, like two data centres in a city. The first gets the extra member of an odd size.
        DataCentres: key!("places.data-centres");
        /// Members spread evenly over three zones of one region.
        ThreeZones: key!("places.three-zones");
        /// Members spread evenly over three regions of one continent.
        Continent: key!("places.continent");
        /// Members spread evenly over three regions on three continents.
        World: key!("places.world");
    }
}

impl Arrangement {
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
        let location = |&(region, zone): &(Region, Zone)| Location { region, zone };
        locations.iter().map(location).collect()
    }
}

/// Two distinct regions, in ascending order.
pub type RegionPair = (Region, Region);

/// The member locations and inter-region round-trip times that the user has entered for a new cluster.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Placement {
    /// The location of each member, in ID order.
    pub members: Vec<Location>,
    /// The round-trip times that the user has typed, in milliseconds. Other region pairs use `Region::rtt_ms`.
    #[doc(alias = "rtt_overrides")]
    pub typed: Vec<(RegionPair, String)>,
}

/// An edit to a [`Placement`].
#[derive(Clone, PartialEq, Debug)]
pub enum PlacementChange {
    /// Moves the member at this index to a region.
    Region(usize, Region),
    /// Moves the member at this index to a zone.
    Zone(usize, Zone),
    /// Sets the round-trip time between two regions to the typed text, in milliseconds.
    RoundTrip(RegionPair, String),
}

/// An error from validating or applying a [`Placement`].
#[derive(Clone, PartialEq, Debug)]
pub enum PlacementError {
    /// The round-trip time typed for a pair of regions is invalid. The message tells the user what to enter.
    RoundTrip(RegionPair, String),
    /// The simulation rejected a setup action.
    Action(ActionError),
}

impl From<ActionError> for PlacementError {
    fn from(error: ActionError) -> PlacementError {
        PlacementError::Action(error)
    }
}

impl Placement {
    pub fn from_arrangement(arrangement: Arrangement, members: usize) -> Placement {
        Placement::spread_evenly(&arrangement.locations(), members)
    }

    /// Spreads members evenly over `locations`, giving any remainder to the first ones. Members in the same location
    /// get consecutive IDs, so they appear side by side in the cluster diagram.
    pub(crate) fn spread_evenly(locations: &[Location], members: usize) -> Placement {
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

    /// Returns the preset that the member locations match, if any.
    pub fn matching_arrangement(&self) -> Option<Arrangement> {
        let mut all = Arrangement::ALL.into_iter();
        let size = self.members.len();
        all.find(|preset| Placement::from_arrangement(*preset, size).members == self.members)
    }

    /// Reconstructs the placement that a simulation run started with. Returns `None` if its members have no locations.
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
            let (from, to) = plan.representative_link(pair)?;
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

    /// Changes the number of members. If the locations match a preset [`Arrangement`], applies that preset to the new
    /// size. Otherwise, new members cycle through the existing locations.
    pub fn resize(&mut self, members: usize) {
        let arrangement = self.matching_arrangement();
        let before = std::mem::take(&mut self.members);
        self.members = match arrangement {
            Some(arrangement) => Placement::from_arrangement(arrangement, members).members,
            None => before.iter().copied().cycle().take(members).collect(),
        };
    }

    /// Returns every pair of regions that have members.
    pub fn region_pairs(&self) -> Vec<RegionPair> {
        let mut regions: Vec<Region> = self.members.iter().map(|at| at.region).collect();
        regions.shared_sort();
        regions.dedup();
        let pairs = regions.iter().enumerate();
        let pairs = pairs.flat_map(|(i, a)| regions[i + 1..].iter().map(move |b| (*a, *b)));
        pairs.collect()
    }

    /// Returns the round-trip time between two regions in milliseconds: the typed text, or else the default.
    pub fn rtt_input_text(&self, pair: RegionPair) -> String {
        match self.typed.iter().find(|(known, _)| *known == pair) {
            Some((_, text)) => text.clone(),
            None => pair.0.rtt_ms(pair.1).to_string(),
        }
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
                // A value equal to the default is not stored as an override.
                if text != pair.0.rtt_ms(pair.1).to_string() {
                    self.typed.push((pair, text));
                }
            }
        }
    }

    /// Returns the one-way latency between two regions.
    ///
    /// # Errors
    /// Returns a message for the user if the typed round-trip time is invalid.
    pub(crate) fn one_way_us(&self, pair: RegionPair) -> Result<u64, String> {
        Ok(parse_ms(&self.rtt_input_text(pair), 2 * MAX_DELAY_US)? / 2)
    }

    fn checked_one_way_us(&self, pair: RegionPair) -> Result<u64, PlacementError> {
        let delay = self.one_way_us(pair);
        delay.map_err(|error| PlacementError::RoundTrip(pair, error))
    }

    /// Computes two one-way latencies for checking the Raft timeouts: the shortest time in which any member can reach a
    /// majority, and the longest latency between two members.
    ///
    /// # Errors
    /// Fails if a typed round-trip time is invalid.
    pub fn quorum_and_max_latency(
        &self,
        options: &WorldOptions,
    ) -> Result<OneWayLatencies, PlacementError> {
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
        Ok(OneWayLatencies {
            nearest_majority_us: nearest.min().unwrap_or_default(),
            farthest_us: farthest.max().unwrap_or_default(),
        })
    }

    /// Applies the placement to a new session: sets the inter-region delays and relaunches the members under new names.
    ///
    /// # Errors
    /// Fails if a typed round-trip time is invalid, or if an action is rejected because the session is not new.
    pub fn apply_to_session(&self, session: &mut Session) -> Result<(), PlacementError> {
        for action in self.setup_actions(session.options())? {
            session.act(action)?;
        }
        Ok(())
    }

    fn setup_actions(&self, options: &WorldOptions) -> Result<Vec<Action>, PlacementError> {
        let locations = self.members.iter().copied();
        let members: Vec<(NodeId, Location)> = options.member_ids().zip(locations).collect();
        let name = |id: NodeId, location: Location| {
            let mut others = self.members.iter();
            let has_zones =
                others.any(|other| other.region == location.region && other.zone != location.zone);
            // A name without a zone means the first zone, so all other zones have to be named.
            location.member_name(id, has_zones || location.zone != Zone::A)
        };
        let peers = members.iter();
        let peers = peers.map(|&(id, at)| format!("{}={}", name(id, at), default_peer_url(id)));
        let cluster = peers.collect::<Vec<_>>().join(",");
        let crashes = members.iter().map(|&(member, _)| Action::Crash { member });
        let launches = members.iter().map(|&(machine, location)| {
            let launch = Box::new(Launch {
                name: name(machine, location),
                initial_cluster: cluster.clone(),
                ..Launch::for_machine(machine, options)
            });
            Action::Launch { machine, launch }
        });
        // Set the delays first, so that they also apply to the members' first messages.
        let mut actions = Vec::new();
        for pair in self.region_pairs() {
            let latency_us = self.checked_one_way_us(pair)?;
            let inside = |region: Region| {
                let local = members.iter().filter(move |(_, at)| at.region == region);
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

    fn representative_link(&self, pair: RegionPair) -> Option<(Address, Address)> {
        let first = |region| {
            let index = self.members.iter().position(|at| at.region == region)?;
            Some(Address::Member(NodeId(index as u64 + 1)))
        };
        Some((first(pair.0)?, first(pair.1)?))
    }
}

/// Returns the `(heartbeat interval, election timeout)`, in ticks, that etcd's tuning guide recommends. The interval is
/// the longest round trip between members, and the timeout is ten times as long.
pub fn advised_timers(distances: &OneWayLatencies) -> (u64, u64) {
    let rtt = (2 * distances.farthest_us).div_ceil(TICK_US).max(1);
    (rtt, 10 * rtt)
}

/// Returns a warning based on etcd's tuning guide if the Raft timers are too short for the latencies between members.
pub fn timer_warning(options: &WorldOptions, distances: &OneWayLatencies) -> Option<String> {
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

/// Returns the `SetDelay` actions that were recorded at time zero.
fn initial_delay_actions(session: &Session) -> impl Iterator<Item = Action> + use<> {
    let actions = session.recording().actions.into_iter();
    let first = actions.take_while(|action| action.time == SimTime(0));
    let delays = first.filter(|action| matches!(action.action, Action::SetDelay { .. }));
    delays.map(|action| action.action)
}

/// Returns whether all links between regions have default settings, as they do after `Action::ResetNetwork`. Returns
/// `false` if there are no such links.
pub fn are_region_delays_reset(world: &World) -> bool {
    let located = super::member_locations(world);
    let region = |address: Address| {
        let mut members = located.iter();
        let member = members.find(|(id, _)| Address::Member(*id) == address);
        member.map(|(_, location)| location.region)
    };
    let far = |(from, to)| region(from).zip(region(to)).is_some_and(|(a, b)| a != b);
    let mut links = world.links().filter(|(ends, _)| far(*ends)).peekable();
    links.peek().is_some()
        && links.all(|(_, link)| link.settings().options == *link.default_options())
}

/// Returns the actions that restore the run's initial delays between regions, which `Action::ResetNetwork` clears.
pub fn restore_delay_actions(session: &Session) -> Vec<Action> {
    initial_delay_actions(session).collect()
}
