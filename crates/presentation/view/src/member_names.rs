//! What the members of a scene are called.

use quorum_base::CollectByInsert;
use quorum_cluster::{World, default_name};
use quorum_raft::NodeId;
use std::collections::BTreeSet;

/// What `member list` says of a member that was added and has not started: it has no name yet.
const UNSTARTED_NAME: &str = "unstarted";

/// What the members of a scene are called. Its methods say everything in which members are named.
///
/// The list has only those that are called otherwise than usual. Mostly it is empty.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Names(pub(crate) Vec<(NodeId, String)>);

impl Names {
    /// Members with these names. All others have their usual ones.
    pub fn new(names: impl IntoIterator<Item = (NodeId, String)>) -> Names {
        let names = names.into_iter();
        Names(
            names
                .filter(|(id, name)| *name != default_name(*id))
                .collect(),
        )
    }

    /// What etcd's tools call the members of a simulated cluster: by the names with which they were started.
    pub fn from_world(world: &World) -> Names {
        let started = world.members().map(|member| (member.id(), member.name()));
        let added = world.unstarted_members().into_iter();
        Names::new(started.chain(added.map(|(id, _)| (id, UNSTARTED_NAME.to_owned()))))
    }

    /// `infra4`, or the name with which the member was started.
    pub fn member(&self, id: NodeId) -> String {
        let known = self.0.iter().find(|(known, _)| *known == id);
        known.map_or_else(|| default_name(id), |(_, name)| name.clone())
    }

    /// `infra1, infra2`.
    pub fn members(&self, ids: &[NodeId]) -> String {
        let names: Vec<String> = ids.iter().map(|id| self.member(*id)).collect();
        names.join(", ")
    }

    /// The same for a place with room for so many letters: names that are too long for it are [`abbreviate`].
    #[doc(hidden)]
    pub fn abbreviated(&self, ids: &[NodeId], width: usize) -> Vec<String> {
        let names: Vec<String> = ids.iter().map(|id| self.member(*id)).collect();
        let long: Vec<&str> = { names.iter() }
            .filter(|name| !fits_width(name, width))
            .map(String::as_str)
            .collect();
        let mut shorter = abbreviate(&long, width).into_iter();
        let names = names.iter().map(|name| {
            if fits_width(name, width) {
                name.clone()
            } else {
                shorter.next().unwrap_or_default()
            }
        });
        names.collect()
    }
}

fn fits_width(name: &str, width: usize) -> bool {
    name.chars().count() <= width
}

/// Names without the words that all share at their end, and at their beginning if need be: `plane2` of `prod-control-plane2`. If
/// that is not enough, the first word may do: `infra1` of `infra1-frankfurt-a`.
fn abbreviate(names: &[&str], width: usize) -> Vec<String> {
    let words = names.iter().map(|name| name.split(['-', '.', '_']));
    let words: Vec<Vec<&str>> = words.map(Iterator::collect).collect();
    let are_distinct =
        |names: &[&str]| names.iter().collect_by_insert::<BTreeSet<_>>().len() == names.len();
    let shared = |word: &dyn Fn(&[&str], usize) -> usize, most: usize| {
        let is_shared = |i: &usize| {
            let mut all = words.iter().map(|words| words[word(words, *i)]);
            let first = all.next();
            names.len() > 1 && all.all(|word| Some(word) == first)
        };
        (0..most).take_while(is_shared).count()
    };
    let limit = words.iter().map(Vec::len).min().unwrap_or(1) - 1;
    let suffix = shared(&|words, i| words.len() - 1 - i, limit);
    let without_end = words.iter().map(|w| w[..w.len() - suffix].join("-"));
    let prefix = if { without_end }.all(|name| fits_width(&name, width)) {
        0
    } else {
        shared(&|_, i| i, limit - suffix)
    };
    let distinct = words.iter().map(|w| &w[prefix..w.len() - suffix]);
    let first: Vec<&str> = distinct.clone().map(|words| words[0]).collect();
    let mut short: Vec<String> = distinct.map(|words| words.join("-")).collect();
    if !short.iter().all(|name| fits_width(name, width)) && are_distinct(&first) {
        short = first.into_iter().map(str::to_owned).collect();
    }
    // Numbers stand at the end.
    for name in short.iter_mut().filter(|name| !fits_width(name, width)) {
        let left_out = name.chars().count() + 1 - width;
        *name = format!("…{}", name.chars().skip(left_out).collect::<String>());
    }
    short
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_name_among_long_ones_is_unchanged() {
        let names = ["node-a.example.com", "node-b.example.com", "backup"];
        let ids = [1, 2, 3].map(NodeId);
        let members = Names::new(ids.into_iter().zip(names.map(str::to_owned)));
        assert_eq!(
            members.abbreviated(&ids, 10),
            ["node-a", "node-b", "backup"]
        );
    }

    #[test]
    fn long_names_are_shortened_to_what_differs() {
        for (names, short) in [
            (["infra1", "blue"], ["infra1", "blue"]),
            (["infra1-tokyo-a", "infra2-tokyo-a"], ["infra1", "infra2"]),
            (
                ["prod-plane1.local", "prod-plane2.local"],
                ["plane1", "plane2"],
            ),
            (
                ["productionetcd1", "productionetcd2"],
                ["…tionetcd1", "…tionetcd2"],
            ),
            (
                ["controlplane", "controlplane-2"],
                ["…trolplane", "…olplane-2"],
            ),
            (
                ["replacedmember", "replacedmember"],
                ["…cedmember", "…cedmember"],
            ),
        ] {
            let ids = [1, 2].map(NodeId);
            let members = Names::new(ids.into_iter().zip(names.map(str::to_owned)));
            assert_eq!(members.abbreviated(&ids, 10), short);
        }
    }
}
