//! Builds the view models of injected faults: machine faults, link faults, and faults that are temporary or scheduled.

use crate::model::frame::{LinkView, MachineView, TimedFaultView};
use crate::model::member_names::Names;
use crate::model::members::term_of;
use crate::text::wording::describe::SpanBuilder;
use crate::text::wording::describe::{format_jitter_range, format_percent, format_us};
use quorum_cluster::{Action, Address, Member, World};
use quorum_sim::{DiskOptions, SimTime};
use quorum_words::{key, tr, tr_with};

pub(crate) fn machine_fault_view(world: &World, member: &Member) -> MachineView {
    let settings = member.settings();
    let (disk, default) = (settings.disk, world.options().disk);
    let min_us = |disk: DiskOptions| disk.write_us.saturating_add(disk.sync_us);
    let max_us = |disk: DiskOptions| min_us(disk).saturating_add(disk.jitter_us);
    let reason = world.not_serving_reason(member.id());
    let other_cluster_members = world.members().filter(|other| {
        let both_run = other.server().is_some() && member.server().is_some();
        both_run && other.data_dir_owner().cluster != member.data_dir_owner().cluster
    });
    let other_cluster_members: Vec<String> = other_cluster_members
        .map(|it| world.display_name(it.id()))
        .collect();
    let has_expired_certificates = world.has_expired_certificates(member.machine());
    let remarks = [
        settings.paused.then(|| tr!("state.paused").to_owned()),
        (settings.delay_us > 0).then(|| tr!("state.slow", time = format_us(settings.delay_us))),
        (settings.clock.0 != 0).then(|| {
            let key = match settings.clock.0 {
                ..0 => key!("state.clock-slow"),
                _ => key!("state.clock-fast"),
            };
            let rate = format_percent(settings.clock.0.unsigned_abs());
            tr_with(key, &[("rate", &rate)])
        }),
        settings
            .stalled
            .then(|| tr!("state.disk-stalled").to_owned()),
        (disk != default).then(|| {
            let time = format_jitter_range(min_us(disk), disk.jitter_us);
            tr!("state.disk-needs", time = time)
        }),
        has_expired_certificates.then(|| tr!("state.expired").to_owned()),
        reason.map(|why| tr!("state.does-not-serve", why = why)),
        (!other_cluster_members.is_empty()).then(|| {
            let members = other_cluster_members.join(", ");
            tr!("state.other-cluster", members = members)
        }),
        member
            .failure()
            .map(|_| tr!("state.refuses-to-start").to_owned()),
    ];
    MachineView {
        fault_labels: remarks.into_iter().flatten().collect(),
        paused: settings.paused,
        delay_us: settings.delay_us,
        queued_inputs: member.server().map_or(0, |server| server.inbox_len()),
        clock_rate_ppm: settings.clock.0,
        clock_offset_us: member.clock().offset(world.now()),
        disk_stalled: settings.stalled,
        disk_slow: max_us(disk) > max_us(default),
        unsynced_entries: unsynced_entry_count(member),
        has_expired_certificates,
        startup_error: member.failure().map(str::to_owned),
    }
}

/// Returns the number of log entries that are not yet durable, whether they are being written or queued behind another
/// disk write. A disk write without entries counts as one.
fn unsynced_entry_count(member: &Member) -> usize {
    let entries = member.server().map_or(0, |server| {
        let node = server.node();
        let durable = node.persisted_index().max(node.snapshot_index());
        node.last_index().0.saturating_sub(durable.0) as usize
    });
    entries.max(member.disk().unsynced())
}

/// Returns the links with non-default settings, and those between members that reject each other's TLS certificates.
pub fn faulty_links(world: &World) -> Vec<LinkView> {
    let refuses = |from: Address, to: Address| match (from, to) {
        (Address::Member(from), Address::Member(to)) => {
            let both_exist = world.member(from).is_some() && world.member(to).is_some();
            both_exist && !world.tls_allows_traffic(from, to)
        }
        _ => false,
    };
    let all = world.links().map(|((from, to), link)| {
        let refused = refuses(from, to);
        (from, to, link, refused)
    });
    let faulty = all.filter(|(.., link, refused)| *refused || !link.has_default_settings());
    faulty
        .map(|(from, to, link, is_tls_rejected)| {
            let settings = link.settings();
            let options = &settings.options;
            let delay = (options.latency_us, options.jitter_us);
            let defaults = link.default_options();
            let default = (defaults.latency_us, defaults.jitter_us);
            let (loss, twice) = (options.loss_ppm, options.duplicate_ppm);
            let labels = [
                settings.cut.then(|| tr!("state.cut").to_owned()),
                is_tls_rejected.then(|| tr!("state.expired").to_owned()),
                settings.held.then(|| tr!("state.held").to_owned()),
                (loss > 0).then(|| tr!("state.loses", share = format_percent(loss))),
                (twice > 0).then(|| tr!("state.doubles", share = format_percent(twice))),
                (delay != default).then(|| format_jitter_range(delay.0, delay.1)),
            ];
            let labels: Vec<String> = labels.into_iter().flatten().collect();
            LinkView {
                from,
                to,
                cut: settings.cut,
                is_tls_rejected,
                held: settings.held,
                loss_ppm: options.loss_ppm,
                duplicate_ppm: options.duplicate_ppm,
                delay_us: (delay != default).then_some(delay),
                label: labels.join(", "),
            }
        })
        .collect()
}

impl LinkView {
    /// Returns whether the link is cut and has no other fault.
    pub fn is_only_cut(&self) -> bool {
        self.cut && !self.is_tls_rejected && !self.has_delivery_fault()
    }

    /// Returns whether an expired certificate is the link's only fault.
    pub fn is_only_refused(&self) -> bool {
        self.is_tls_rejected && !self.cut && !self.has_delivery_fault()
    }

    fn has_delivery_fault(&self) -> bool {
        self.held || self.loss_ppm > 0 || self.duplicate_ppm > 0 || self.delay_us.is_some()
    }
}

/// Returns the active faults that have an end time, followed by the scheduled actions.
pub(crate) fn timed_fault_views(world: &World, names: &Names) -> Vec<TimedFaultView> {
    let view = |action: &Action, at: SimTime, scheduled: bool| {
        let term_of = |id| term_of(world, id);
        let mut text = SpanBuilder::new(names, &term_of);
        text.push_action(action);
        TimedFaultView {
            description: text.spans,
            at,
            scheduled,
        }
    };
    let (active, planned) = (world.active_faults(), world.scheduled_actions());
    let active = active.map(|fault| view(fault.action, fault.until, false));
    let planned = planned.map(|(action, at)| view(action, at, true));
    active.chain(planned).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_raft::NodeId;

    #[test]
    fn only_fault_of_a_link_does_not_depend_on_its_label() {
        for faults in 0..64 {
            let link = LinkView {
                from: Address::Member(NodeId(1)),
                to: Address::Member(NodeId(2)),
                cut: faults & 1 != 0,
                is_tls_rejected: faults & 2 != 0,
                held: faults & 4 != 0,
                loss_ppm: faults & 8,
                duplicate_ppm: faults & 16,
                delay_us: (faults & 32 != 0).then_some((1, 1)),
                label: String::new(),
            };
            assert_eq!(link.is_only_cut(), faults == 1, "{link:?}");
            assert_eq!(link.is_only_refused(), faults == 2, "{link:?}");
        }
    }
}
