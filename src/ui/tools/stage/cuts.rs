//! Cuts the network: with a stroke, in the panel, or by moving a cut.

use crate::cluster::{Action, ActionError, Address, LinkFault, Links};
use crate::raft::NodeId;
use crate::ui::run::{Run, ViewId};
use crate::view::commands::{Direction, Parameter};
use crate::view::stage::{CutDraft, cut};

/// Cuts the network into these groups, as they were prepared in the panel. `false` if that is impossible.
pub fn cut_into(groups: Vec<Vec<NodeId>>, run: &mut Run) -> bool {
    if groups.len() < 2 {
        run.refuse(&ActionError::OneSided, ViewId::Cut);
        return false;
    }
    run.try_action(Action::Partition { groups }, ViewId::Cut)
}

/// What can be done to all links between groups at once.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fault {
    /// Nothing gets through.
    Cut,
    /// Messages take longer.
    Slow,
    /// Some messages are lost.
    Lossy,
}

/// Applies a fault to the links between the prepared groups, as one action. `false` if that is impossible.
pub fn disturb(draft: &CutDraft, way: Direction, fault: Fault, run: &mut Run) -> bool {
    let links = draft.links(way);
    if links.is_empty() {
        run.refuse(&ActionError::OneSided, ViewId::Cut);
        return false;
    }
    let usual = |parameter: Parameter| parameter.knob().usual.unsigned_abs();
    let start = run.session.options().network;
    let fault = match fault {
        Fault::Cut => LinkFault::Cut,
        Fault::Slow => LinkFault::Delay(
            start.latency_us + usual(Parameter::Latency),
            start.jitter_us,
        ),
        Fault::Lossy => LinkFault::Lose(usual(Parameter::Loss) as u32),
    };
    run.try_action(fault.action(Links::List(links)), ViewId::Cut)
}

/// Cuts the links between these members and the others, in addition to what is cut already.
pub fn cut_off(members: &[NodeId], run: &mut Run) {
    let frame = &run.frame;
    let anybody_else = frame.ids.iter().any(|id| !members.contains(id));
    if members.is_empty() || !anybody_else {
        return run.refuse(&ActionError::OneSided, ViewId::Stage);
    }
    let groups = cut::split_groups(&frame.sides, members);
    let is_new = groups.len() > frame.sides.len();
    if !is_new && !cut::has_partial_cuts(&frame.groups, &frame.links) {
        return run.refuse(&ActionError::AlreadyCut, ViewId::Stage);
    }
    regroup(groups, run);
}

/// Moves the cut that is around some members, so that it is around others. If there are none, it is healed.
pub fn move_cut(around: &[NodeId], to: &[NodeId], run: &mut Run) {
    regroup(cut::regrouped(&run.frame.sides, around, to), run);
}

/// Cuts and mends links so that these are the groups. Links that were cut one by one stay cut.
fn regroup(groups: Vec<Vec<NodeId>>, run: &mut Run) {
    if !cut::has_partial_cuts(&run.frame.groups, &run.frame.links) {
        let action = match groups.len() {
            0 | 1 => Action::Heal,
            _ => Action::Partition { groups },
        };
        run.try_action(action, ViewId::Stage);
        return;
    }
    let (mend, cut) = changes(&groups, run);
    for (fault, links) in [(LinkFault::Mend, mend), (LinkFault::Cut, cut)] {
        if !links.is_empty() {
            run.try_action(fault.action(Links::List(links)), ViewId::Stage);
        }
    }
}

/// The sender and the receiver.
type Link = (Address, Address);

/// The links to mend and those to cut, so that these are the groups.
fn changes(groups: &[Vec<NodeId>], run: &Run) -> (Vec<Link>, Vec<Link>) {
    let apart = |groups: &[Vec<NodeId>], a: NodeId, b: NodeId| {
        let of = |id| groups.iter().position(|group| group.contains(id));
        of(&a) != of(&b)
    };
    let (mut mend, mut cut) = (Vec::new(), Vec::new());
    for &from in run.frame.ids.iter() {
        for &to in run.frame.ids.iter().filter(|to| **to != from) {
            let link = (Address::Member(from), Address::Member(to));
            let connected = run.session.world().connected(from, to);
            match apart(groups, from, to) {
                true if connected => cut.push(link),
                false if !connected && apart(&run.frame.groups, from, to) => mend.push(link),
                _ => {}
            }
        }
    }
    (mend, cut)
}
