//! The collection of all members, with their Raft timers.
//!
//! This is on the hot path: every message looks up its receiver several times, and almost every event resets a timer.
//! Members are therefore looked up by index, and their Raft timers are stored here rather than in the event queue.

use crate::member::Member;
use quorum_raft::NodeId;
use quorum_sim::{EventKey, SimTime};
use std::ops::Index;

/// All members of the simulation with their Raft timers, sorted by id.
#[derive(Clone, Debug, Default)]
pub(super) struct Members {
    slots: Vec<MemberSlot>,
    /// The Raft timer that fires first, cached because every simulation step needs it.
    earliest_timer: Option<(NodeId, EventKey)>,
}

/// A member, and the time at which its next Raft timer (election or heartbeat) fires.
#[derive(Clone, Debug)]
struct MemberSlot {
    member: Member,
    timer: Option<EventKey>,
}

impl Members {
    pub(crate) fn get(&self, id: NodeId) -> Option<&Member> {
        let index = self.index_of(id)?;
        Some(&self.slots[index].member)
    }

    pub(crate) fn get_mut(&mut self, id: NodeId) -> Option<&mut Member> {
        let index = self.index_of(id)?;
        Some(&mut self.slots[index].member)
    }

    /// Returns all members, sorted by id.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &Member> {
        self.slots.iter().map(|slot| &slot.member)
    }

    pub(crate) fn iter_mut(&mut self) -> impl Iterator<Item = &mut Member> {
        self.slots.iter_mut().map(|slot| &mut slot.member)
    }

    pub(crate) fn ids(&self) -> impl Iterator<Item = NodeId> {
        self.iter().map(Member::id)
    }

    pub(crate) fn len(&self) -> usize {
        self.slots.len()
    }

    /// Adds a member. Its id must not be in use.
    pub(crate) fn add(&mut self, member: Member) {
        let (id, timer) = (member.id(), None);
        let index = self.ids().take_while(|other| *other < id).count();
        self.slots.insert(index, MemberSlot { member, timer });
    }

    /// Returns the member whose Raft timer fires first, with a sort key for comparing that timer with queued events.
    pub(crate) fn earliest_timer(&self) -> Option<(NodeId, EventKey)> {
        self.earliest_timer
    }

    /// Clears a member's Raft timer after it has fired.
    pub(crate) fn clear_timer(&mut self, id: NodeId) {
        if let Some(index) = self.index_of(id) {
            self.slots[index].timer = None;
            self.update_earliest_timer();
        }
    }

    /// Sets a member's timer to its Raft node's next deadline, or to `now` if that has passed.
    ///
    /// The timer is stored outside the event queue, but must still be ordered against queued events that are due at the
    /// same time. `reserve` returns a sort key from the queue for that purpose.
    pub(crate) fn set_timer(
        &mut self,
        id: NodeId,
        now: SimTime,
        reserve: impl FnOnce(SimTime) -> EventKey,
    ) {
        let Some(index) = self.index_of(id) else {
            return;
        };
        let MemberSlot { member, timer } = &mut self.slots[index];
        let at = member.next_timer_deadline().map(|at| at.max(now));
        if at == timer.map(EventKey::time) {
            return;
        }
        *timer = at.map(reserve);
        match (*timer, self.earliest_timer) {
            (Some(key), Some((_, first))) if key < first => self.earliest_timer = Some((id, key)),
            // The common case: this timer neither was nor is the earliest, so the cached value is still correct.
            (_, Some((first, _))) if first != id => {}
            _ => self.update_earliest_timer(),
        }
    }

    fn update_earliest_timer(&mut self) {
        let timers = self.slots.iter();
        let timers = timers.filter_map(|slot| Some((slot.member.id(), slot.timer?)));
        self.earliest_timer = timers.min_by_key(|(_, key)| *key);
    }

    fn index_of(&self, id: NodeId) -> Option<usize> {
        // Ids start at 1 and are usually contiguous. An added member that was never started leaves a gap.
        let index = id.0.wrapping_sub(1) as usize;
        match self.slots.get(index) {
            Some(slot) if slot.member.id() == id => Some(index),
            _ => self.ids().position(|other| other == id),
        }
    }
}

impl Index<NodeId> for Members {
    type Output = Member;

    /// Returns the member with this id.
    ///
    /// # Panics
    /// Panics if the member doesn't exist.
    fn index(&self, id: NodeId) -> &Member {
        self.get(id).expect("no member with this id")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::WorldOptions;
    use crate::environment::{Effects, Environment};
    use quorum_sim::EventQueue;

    #[test]
    fn out_of_order_adds_keep_lookup_and_timer_order() {
        let options = WorldOptions::with_members(3);
        let (mut members, mut queue) = (Members::default(), EventQueue::<()>::default());
        for id in [1, 2, 5, 4].map(NodeId) {
            let mut environment = Environment::default();
            let mut out = Effects::new(&mut environment, id, 1);
            let mut member = Member::new_unstarted(id, id, &options, 1);
            member.start(&options, 1, &[], &mut out);
            members.add(member);
            members.set_timer(id, SimTime::ZERO, |at| queue.reserve(at));
        }
        assert!(members.ids().eq([1, 2, 4, 5].map(NodeId)));
        assert_eq!(members.len(), 4);
        for id in [1, 2, 4, 5].map(NodeId) {
            assert_eq!(members[id].id(), id);
            assert_eq!(members.get_mut(id).map(|member| member.id()), Some(id));
        }
        assert!(
            [0, 3, 6]
                .map(NodeId)
                .iter()
                .all(|id| members.get(*id).is_none())
        );
        let timers = |members: &Members| -> Vec<_> {
            let timers = members.slots.iter();
            timers
                .filter_map(|slot| Some((slot.timer?, slot.member.id())))
                .collect()
        };
        let mut left = timers(&members);
        quorum_base::insertion_sort(&mut left);
        for (key, id) in left {
            assert_eq!(members.earliest_timer(), Some((id, key)));
            members.clear_timer(id);
        }
        assert_eq!(
            (members.earliest_timer(), timers(&members)),
            (None, Vec::new())
        );
    }

    #[test]
    fn earliest_timer_tracks_adds_and_postponements() {
        let options = WorldOptions::with_members(5);
        for seed in 0..20 {
            let (mut members, mut queue) = (Members::default(), EventQueue::<()>::default());
            let first = |members: &Members| {
                let timers = members.slots.iter();
                let timers = timers.filter_map(|slot| Some((slot.member.id(), slot.timer?)));
                timers.min_by_key(|(_, key)| *key)
            };
            for id in options.member_ids() {
                let mut environment = Environment::default();
                let mut out = Effects::new(&mut environment, id, 1);
                let mut member = Member::new_unstarted(id, id, &options, seed);
                member.start(&options, seed, &[], &mut out);
                members.add(member);
                members.set_timer(id, SimTime::ZERO, |at| queue.reserve(at));
                assert_eq!(members.earliest_timer(), first(&members));
            }
            for late in 1..10 {
                let (id, key) = members.earliest_timer().unwrap();
                let later = key.time().after(late * 1_000_000);
                members.set_timer(id, later, |at| queue.reserve(at));
                assert_eq!(members.earliest_timer(), first(&members));
            }
        }
    }
}
