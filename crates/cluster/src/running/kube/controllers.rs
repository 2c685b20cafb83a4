//! The controllers compare what runs with what is written, and make one change after the other.

use crate::client::ClientId;
use crate::shop::{Controllers, NodeObject, Objects, PodObject, Times, keys, pod_name};
use quorum_kv::{Request, Revision};
use quorum_sim::SimTime;
use std::collections::BTreeMap;

/// The controller manager and the scheduler, in one.
#[derive(Clone, Debug)]
pub(crate) struct ControllerManager {
    /// How many workers and pods the shop is opened with, until the deployment is written.
    opens: Option<(u8, u8)>,
    /// The highest number that a pod has had. It stands for the random end of a real name, so it is never forgotten.
    last_pod: u64,
    /// What a process has in memory. `None` without the lease.
    process: Option<Process>,
    /// Whether etcd has refused the last write of the lease.
    is_refused: bool,
    /// Whether they have found something to change when they last looked.
    is_changing: bool,
    /// Nothing is changed before the objects show this revision.
    written: Revision,
}

/// What is lost when the controllers give up.
#[derive(Clone, Debug, Default)]
struct Process {
    began: SimTime,
    renewed: SimTime,
    /// For each worker, the last revision of its lease, and when that was first seen.
    heard: BTreeMap<u8, (Revision, SimTime)>,
    /// Since when workers are known not to be ready.
    unready: BTreeMap<u8, SimTime>,
}

impl ControllerManager {
    pub fn new(workers: u8, pods: u8) -> ControllerManager {
        ControllerManager {
            opens: Some((workers, pods)),
            last_pod: 0,
            process: None,
            is_refused: false,
            is_changing: false,
            written: Revision::default(),
        }
    }

    /// Gives up if the lease could not be written for too long. The real process exits then, and a new one counts from its own
    /// start. Without this, a dead worker would be replaced the moment etcd is back.
    pub(super) fn check_lease(&mut self, now: SimTime, times: Times) {
        self.process
            .take_if(|process| now.since(process.renewed) >= times.gives_up_us);
    }

    /// Notes that etcd has answered a write of the lease.
    pub(super) fn renewed(&mut self, now: SimTime, times: Times, is_refused: bool) {
        self.check_lease(now, times);
        self.is_refused = is_refused;
        if !is_refused {
            let begun = || Process {
                began: now,
                ..Process::default()
            };
            self.process.get_or_insert_with(begun).renewed = now;
        }
    }

    pub(super) fn has_written(&mut self, revision: Revision) {
        self.written = revision;
    }

    /// The most urgent change, if any is needed.
    pub(super) fn next_change(
        &mut self,
        objects: &Objects,
        now: SimTime,
        times: Times,
    ) -> Option<Request> {
        let is_current = objects.revision >= self.written;
        let process = self.process.as_mut().filter(|_| is_current)?;
        process.observe(objects, now);
        // Somebody may have written a number by hand that has no successor.
        let numbers = objects.pods.range(..1_000_000).map(|(number, _)| *number);
        self.last_pod = numbers.fold(self.last_pod, u64::max);
        self.opens = self.opens.filter(|_| objects.wanted.is_none());
        let verdict = process.judge_worker(objects, now, times);
        let change = verdict.or_else(|| match self.opens {
            Some((workers, pods)) => {
                // Otherwise the first worker would get all pods.
                let are_there = objects.nodes.len() >= workers.into()
                    || now.since(process.began) >= times.silent_us;
                are_there.then(|| Request::put(keys::DEPLOYMENT, pods.to_string()))
            }
            None => scale(objects, self.last_pod)
                .or_else(|| process.evict(objects, now, times))
                .or_else(|| list_addresses(objects)),
        });
        self.is_changing = change.is_some();
        change
    }

    /// What they do. `crashed`: the workers that are down.
    pub fn state(
        &self,
        objects: &Objects,
        crashed: impl Iterator<Item = u8>,
        times: Times,
    ) -> Controllers {
        let process = match &self.process {
            None if self.is_refused => return Controllers::AreRefused,
            _ if self.opens.is_some() => return Controllers::Open,
            None => return Controllers::HearNothing,
            Some(_) if self.is_changing => return Controllers::Act,
            Some(process) => process,
        };
        let wait = |worker: u8| {
            objects.pods_of(worker).next()?;
            match objects.nodes.get(&worker)?.is_ready() {
                true => Some(times.silent_us),
                false => process.unready.get(&worker).map(|_| times.replaced_us),
            }
        };
        let shortest = crashed.filter_map(wait).min();
        shortest.map_or(Controllers::Act, Controllers::Wait)
    }
}

impl Process {
    fn observe(&mut self, objects: &Objects, now: SimTime) {
        // If all workers look dead, the fault is more likely elsewhere, and no pod is deleted.
        let has_ready = objects.nodes.values().any(NodeObject::is_ready);
        for (worker, node) in &objects.nodes {
            let heard = self.heard.entry(*worker).or_insert((node.renewed, now));
            if heard.0 != node.renewed {
                *heard = (node.renewed, now);
            }
            match node.ready == Some(false) && has_ready {
                true => _ = self.unready.entry(*worker).or_insert(now),
                false => _ = self.unready.remove(worker),
            }
        }
    }

    /// Writes that a worker is silent, or that it is there.
    fn judge_worker(&self, objects: &Objects, now: SimTime, times: Times) -> Option<Request> {
        objects.nodes.iter().find_map(|(worker, node)| {
            let is_ready = match node.ready {
                Some(false) => node.renewed > node.judged,
                _ => now.since(self.heard.get(worker)?.1) < times.silent_us,
            };
            let key = || format!("{}{}", keys::NODES, ClientId::worker(*worker));
            let value = if is_ready { "Ready" } else { "NotReady" };
            (node.ready != Some(is_ready)).then(|| Request::put(key(), value))
        })
    }

    /// Deletes a pod of a worker that has not come back.
    fn evict(&self, objects: &Objects, now: SimTime, times: Times) -> Option<Request> {
        let unready = self.unready.iter();
        let lost = unready.filter(|(_, since)| now.since(**since) >= times.replaced_us);
        let number = { lost }.find_map(|(worker, _)| objects.pods_of(*worker).next())?;
        Some(Request::delete(pod_key(number)))
    }
}

/// Deletes a pod too many, or gives a pod to the worker with the fewest. A new one gets a number after `last`.
fn scale(objects: &Objects, last: u64) -> Option<Request> {
    let (pods, wanted) = (objects.pods.len() as u64, objects.wanted.unwrap_or(0));
    let count = |worker: u8| objects.pods_of(worker).count();
    if pods > wanted {
        // Those that serve nobody go first, then the newest of the fullest worker.
        let available = objects.available();
        let rank = |(number, pod): &(&u64, &PodObject)| {
            (!available.contains(number), pod.worker.map(count), **number)
        };
        let (number, _) = objects.pods.iter().max_by_key(rank)?;
        return Some(Request::delete(pod_key(*number)));
    }
    let ready = objects.nodes.iter().filter(|(_, node)| node.is_ready());
    let emptiest = ready.map(|(worker, _)| *worker).min_by_key(|it| count(*it));
    let has_no_worker = |(_, pod): &(&u64, &PodObject)| objects.node_of(pod).is_none();
    let pending = objects.pods.iter().find(has_no_worker);
    let pending = pending
        .map(|(number, _)| *number)
        .filter(|_| emptiest.is_some());
    let next = (last + 1..).find(|number| !objects.pods.contains_key(number));
    let number = pending.or(next.filter(|_| pods < wanted))?;
    let worker = emptiest.map_or_else(String::new, |it| ClientId::worker(it).to_string());
    Some(Request::put(pod_key(number), worker))
}

/// Writes to which pods customers are sent, if that has changed.
fn list_addresses(objects: &Objects) -> Option<Request> {
    let available = objects.available();
    (available != objects.addresses).then(|| {
        let names: Vec<String> = available.into_iter().map(pod_name).collect();
        Request::put(keys::ADDRESSES, names.join(", "))
    })
}

fn pod_key(number: u64) -> String {
    format!("{}{}", keys::PODS, pod_name(number))
}
