//! Finds the latest request, election or fault of a run. It reads only the run's summary and operations, so its cost
//! doesn't depend on how long ago that was.

use quorum_cluster::{Address, World};
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, MemberStatus, Session};

/// The subject of an [`Episode`]. Of two episodes that start together, the later variant counts as the latest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum EpisodeKind {
    /// A crash, a pause or a partition, or the recovery from it.
    Fault,
    Election,
    Request,
}

/// A request until its response, a candidacy until its end, or the moment of a fault.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct Episode {
    pub from: SimTime,
    pub kind: EpisodeKind,
    /// The end of the episode, or the playhead if it is still in progress.
    pub to: SimTime,
}

/// The number of latest requests, and of each member's latest status changes, that are considered.
const MAX_RECENT: usize = 16;

impl Episode {
    /// Returns the episode that started last before the playhead, joined with the earlier ones that belong to it:
    /// concurrent requests, or the candidacies since the last leader was elected, such as those of a split vote.
    /// `reach_us` limits how much earlier those start.
    pub(crate) fn latest(
        session: &Session,
        lookback_us: &dyn Fn(EpisodeKind) -> u64,
    ) -> Option<Episode> {
        let mut recent = recent_episodes(session, &isolated_members(session.world()));
        // The futile elections of a minority are shown only if nothing else has happened since the fault.
        if recent
            .iter()
            .max()
            .is_none_or(|it| it.kind == EpisodeKind::Fault)
        {
            recent = recent_episodes(session, &[]);
        }
        let mut latest = *recent.iter().max()?;
        let mut earliest = SimTime(latest.from.0.saturating_sub(lookback_us(latest.kind)));
        let is_election = latest.kind == EpisodeKind::Election;
        if is_election {
            let mut markers = session.summary().non_commit_markers().iter().rev();
            let elected = markers
                .find(|it| it.at.time < latest.from && matches!(it.what, MarkerKind::Elected(..)));
            earliest = earliest.max(elected.map_or(SimTime::ZERO, |it| it.at.time));
        }
        while let Some(earlier) = recent.iter().find(|it| {
            let belongs = it.kind == latest.kind && (is_election || it.to > latest.from);
            belongs && (earliest..latest.from).contains(&it.from)
        }) {
            latest.from = earlier.from;
        }
        let same_kind = recent.iter().filter(|it| it.kind == latest.kind);
        let joined = same_kind.filter(|it| it.from >= latest.from);
        latest.to = joined.map(|it| it.to).max()?;
        Some(latest)
    }
}

/// Returns the members that can't reach a leader which still reaches a majority.
fn isolated_members(world: &World) -> Vec<NodeId> {
    let leader = world.leader().map(|leader| Address::Member(leader.id()));
    let (mut cut_off, mut reached) = (Vec::new(), 1);
    for (ends, link) in world.links() {
        match ends {
            (Address::Member(member), to) if Some(to) == leader && link.settings().cut => {
                cut_off.push(member)
            }
            (Address::Member(_), to) if Some(to) == leader => reached += 1,
            _ => {}
        }
    }
    if reached > cut_off.len() {
        cut_off
    } else {
        Vec::new()
    }
}

/// Returns the latest episodes up to the playhead, without the candidacies of the `ignored` members.
fn recent_episodes(session: &Session, ignored: &[NodeId]) -> Vec<Episode> {
    let (summary, now) = (session.summary(), session.position());
    let mut episodes = Vec::new();
    let mut add = |kind, from, to| episodes.push(Episode { from, kind, to });
    for operation in session.operations().iter().rev().take(MAX_RECENT) {
        let returned = operation.returned.as_ref().map_or(now.time, |it| it.0);
        add(EpisodeKind::Request, operation.called, returned);
    }
    let is_down = |status| matches!(status, MemberStatus::Crashed | MemberStatus::Paused);
    for timeline in summary.member_timelines() {
        let known = &timeline.stretches[..timeline.stretches.partition_point(|it| it.from <= now)];
        for index in known.len().saturating_sub(MAX_RECENT)..known.len() {
            let (status, from) = (known[index].standing, known[index].from.time);
            if status == MemberStatus::Candidate && !ignored.contains(&timeline.member) {
                let end = known.get(index + 1).map_or(now, |next| next.from);
                add(EpisodeKind::Election, from, end.time);
            } else if index > 0 && (is_down(status) || is_down(known[index - 1].standing)) {
                add(EpisodeKind::Fault, from, from);
            }
        }
    }
    let partitions = summary.partitions();
    if let Some(last) = partitions[..partitions.partition_point(|it| it.from <= now)].last() {
        let changed = last.to.filter(|to| *to <= now).unwrap_or(last.from);
        add(EpisodeKind::Fault, changed.time, changed.time);
    }
    episodes
}
