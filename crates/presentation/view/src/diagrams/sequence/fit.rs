//! Chooses the time range of the sequence diagram, so that the user doesn't have to zoom.
//!
//! Messages come in bursts with long pauses between them. The range covers as many consecutive bursts as stay readable
//! at the diagram's width. If that leaves some out, it moves on to them when the playhead reaches them. Durations are
//! measured in hops, the typical latency of one message, so that the result is the same on a fast or a slow network.

use super::activity::{Activity, ActivityKind, Scan};
use super::episode::{Episode, EpisodeKind};
use super::plot::{GUTTER_WIDTH, TimeWindow};
use quorum_base::SharedSort;
use quorum_cluster::{Address, TICK_US, World};
use quorum_sim::{LinkOptions, SimTime};
use quorum_timeline::{Position, Session};

/// The smallest width of a hop at which arrows can be told apart and labelled, in pixels.
const READABLE_HOP_PX: f64 = 18.0;
/// The shortest hop, in microseconds. On a faster network, the disks set the pace.
const MIN_HOP_US: u64 = 1_000;
/// The longest pause within a burst, in hops.
const MAX_PAUSE_HOPS: u64 = 3;
/// The length of a write through the leader, which is the shortest range, in hops.
const WRITE_HOPS: u64 = 4;
/// The length of an election from the vote requests to the commit of the no-op entry, in hops.
const ELECTION_HOPS: u64 = 6;
/// The length of the range if it has only heartbeats, in heartbeat intervals.
const IDLE_HEARTBEATS: u64 = 3;
/// The longest part of an episode that is scanned.
const MAX_EPISODE_US: u64 = 10_000_000;

/// Returns the time range for a diagram that is `width` pixels wide.
///
/// `step` is the start and end of a script's step. The range then covers the part of the step in which something
/// happens, including what is still ahead of the playhead. Without a step, or if the step takes no time, the range
/// covers the latest request, election or fault, and depends only on the run up to the playhead.
pub fn fitted_window(
    session: &Session,
    width: f64,
    step: Option<(Position, Position)>,
) -> TimeWindow {
    let hop_us = typical_latency_us(session.world());
    let readable_hops = ((width - GUTTER_WIDTH) / READABLE_HOP_PX) as u64;
    let fit = WindowFitter {
        session,
        hop_us,
        max_readable_span_us: hop_us.saturating_mul(readable_hops.max(2 * ELECTION_HOPS)),
    };
    step.filter(|(from, to)| from.time < to.time)
        .and_then(|(from, to)| fit.step_window(from, to))
        .or_else(|| fit.latest_episode_window())
        .unwrap_or_else(|| TimeWindow::default().following_playhead(session.now()))
}

/// Returns the median latency of the links between members, or that of a client's link if there is only one member.
fn typical_latency_us(world: &World) -> u64 {
    let latency_us = |link: &LinkOptions| link.latency_us.saturating_add(link.jitter_us);
    let mut latencies = Vec::new();
    for (ends, link) in world.links() {
        if let (Address::Member(_), Address::Member(_)) = ends {
            latencies.push(latency_us(&link.settings().options));
        }
    }
    latencies.shared_sort_by_key(|us| *us);
    let median = latencies.get(latencies.len() / 2).copied();
    median
        .unwrap_or(latency_us(&world.options().client_network))
        .max(MIN_HOP_US)
}

/// A time range without a long pause, or several consecutive ones.
#[derive(Clone, Copy)]
struct Burst {
    from: SimTime,
    to: SimTime,
    /// The position of the first activity.
    at: Position,
    has_start: bool,
    has_messages: bool,
    has_deliveries: bool,
}

impl Burst {
    fn new(activity: &Activity) -> Burst {
        Burst {
            from: activity.from,
            to: activity.to,
            at: activity.at,
            has_start: activity.kind == ActivityKind::Start,
            has_messages: activity.kind != ActivityKind::Change,
            has_deliveries: activity.is_delivery,
        }
    }

    fn extend(&mut self, next: Burst) {
        (self.from, self.to) = (self.from.min(next.from), self.to.max(next.to));
        self.has_start |= next.has_start;
        self.has_messages |= next.has_messages;
        self.has_deliveries |= next.has_deliveries;
    }
}

struct WindowFitter<'a> {
    session: &'a Session,
    hop_us: u64,
    /// The longest range in which a hop is `READABLE_HOP_PX` wide.
    max_readable_span_us: u64,
}

impl WindowFitter<'_> {
    /// Returns the range for a step, or `None` if the step is too busy to scan up to the playhead.
    fn step_window(&self, from: Position, to: Position) -> Option<TimeWindow> {
        let trace = self.session.branch_trace();
        let scan = Scan::new(trace, from.time, to.time);
        if scan
            .truncated_at
            .is_some_and(|time| time < self.session.now())
        {
            return None;
        }
        let mut activities = scan.activities;
        activities.retain(|it| it.at.step <= to.step);
        let (before, within) =
            activities.split_at(activities.partition_point(|it| it.at.step <= from.step));
        let mut bursts = self.bursts(within);
        self.trim_or_extend_start(&mut bursts, before, within);
        // A fault long before the first message, such as a crash before an election, would leave the arrows no room.
        if let Some(first) = bursts.iter().position(|it| it.has_messages)
            && bursts[first].to.since(bursts[0].from) > self.max_readable_span_us / 2
        {
            bursts.drain(..first);
        }
        Some(match self.current_page(&bursts) {
            Some(page) if page.has_messages => self.covering(page.from, page.to.since(page.from)),
            Some(page) => self.around_fault(page),
            None => self.covering(from.time, to.time.since(from.time).min(self.idle_span_us())),
        })
    }

    /// Handles a step that begins in the middle of a burst. Drops the rest of that burst if a request or election of
    /// the step's own follows. Otherwise extends it back to the start of the request or election that it continues.
    fn trim_or_extend_start(
        &self,
        bursts: &mut Vec<Burst>,
        before: &[Activity],
        within: &[Activity],
    ) {
        let (Some(earlier), Some(&first)) = (self.bursts(before).pop(), bursts.first()) else {
            return;
        };
        let is_start = |it: &&Activity| it.kind == ActivityKind::Start;
        let begins_anew = within
            .iter()
            .find(is_start)
            .is_some_and(|it| it.from == first.at.time);
        if begins_anew || first.from > earlier.to.after(self.hop_us) {
            return;
        }
        if !first.has_start && bursts.iter().any(|burst| burst.has_start) {
            bursts.remove(0);
        } else if first.to.since(earlier.from) <= self.max_readable_span_us {
            // The votes that follow pre-votes, and a rival's candidacy, belong to the same election.
            let starts = before.iter().filter(is_start).map(|it| it.from);
            let start = starts.reduce(|start, next| {
                let is_same = next.since(start) <= MAX_PAUSE_HOPS * self.hop_us;
                if is_same { start } else { next }
            });
            bursts[0].from = first.from.min(start.unwrap_or_default().max(earlier.from));
        }
    }

    fn latest_episode_window(&self) -> Option<TimeWindow> {
        let hops = |count: u64| count.saturating_mul(self.hop_us);
        let episode = Episode::latest(self.session, &|kind| match kind {
            EpisodeKind::Election => self.max_readable_span_us - hops(ELECTION_HOPS),
            _ => hops(WRITE_HOPS),
        })?;
        let end = episode.to.after(match episode.kind {
            // The consequences of a fault, such as a member catching up, begin with the next heartbeat.
            EpisodeKind::Fault => self.idle_span_us().saturating_add(hops(ELECTION_HOPS)),
            EpisodeKind::Election => hops(ELECTION_HOPS),
            EpisodeKind::Request => hops(1),
        });
        // Only the end of a long episode can be shown anyway.
        let start = SimTime(end.0.saturating_sub(MAX_EPISODE_US)).max(episode.from);
        let mut activities = Scan::new(self.session.trace(), start, end).activities;
        activities.retain(|it| it.from >= start);
        let Some(page) = self.current_page(&self.bursts(&activities)) else {
            return Some(self.covering(episode.from, self.idle_span_us()));
        };
        if !page.has_messages {
            return Some(self.around_fault(page));
        }
        // The range grows in a few steps while the episode lasts, instead of with every message.
        let mut span_us = hops(WRITE_HOPS);
        while span_us < page.to.since(page.from) {
            span_us = span_us.saturating_add((span_us / 4).min(hops(2)));
        }
        Some(self.covering(page.from, span_us))
    }

    /// Groups activities into bursts. Continuous traffic is cut into bursts of twice the readable length.
    fn bursts(&self, activities: &[Activity]) -> Vec<Burst> {
        let mut bursts: Vec<Burst> = Vec::new();
        for activity in activities {
            let next = Burst::new(activity);
            match bursts.last_mut() {
                Some(last)
                    if next.from.since(last.to) <= MAX_PAUSE_HOPS * self.hop_us
                        && next.at.time.since(last.at.time) / 2 <= self.max_readable_span_us =>
                {
                    last.extend(next);
                }
                // The request's label has its outcome, so its earlier messages are the more useful part.
                Some(_) if activity.kind == ActivityKind::Error => {}
                _ => bursts.push(next),
            }
        }
        bursts
    }

    /// Joins consecutive bursts into pages of readable length. Returns the last page that has begun at the playhead,
    /// or else the first.
    fn current_page(&self, bursts: &[Burst]) -> Option<Burst> {
        let mut page = *bursts.first()?;
        for next in &bursts[1..] {
            // The retries of an isolated member would replace what the others have done.
            if page.has_deliveries && next.has_messages && !next.has_deliveries {
                continue;
            }
            if next.to.since(page.from) <= self.max_readable_span_us {
                page.extend(*next);
            } else if next.at <= self.session.position() {
                page = *next;
            } else {
                break;
            }
        }
        Some(page)
    }

    /// Returns the range for faults that cause no messages: from the heartbeats before them to those after them.
    fn around_fault(&self, page: Burst) -> TimeWindow {
        let before_us = self.idle_span_us() / IDLE_HEARTBEATS;
        let from = SimTime(page.from.0.saturating_sub(before_us));
        self.covering(
            from,
            page.to.since(page.from).saturating_add(self.idle_span_us()),
        )
    }

    fn idle_span_us(&self) -> u64 {
        let ticks = self.session.world().options().raft.heartbeat_interval;
        ticks.saturating_mul(TICK_US * IDLE_HEARTBEATS)
    }

    /// Returns the range of at least `span_us` that begins at `from`, with margins for the labels.
    fn covering(&self, from: SimTime, span_us: u64) -> TimeWindow {
        let span_us = span_us.max(WRITE_HOPS * self.hop_us);
        let margin_us = span_us / 20;
        TimeWindow {
            from: from.0 as i64 - margin_us as i64,
            span_us: span_us.saturating_add(2 * margin_us),
        }
    }
}
