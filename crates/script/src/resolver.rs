//! Resolves targets and groups of members at a given moment.

use super::error::list;
use super::members::{Group, Members, MembersItem, Quantifier, Target, Who};
use quorum_cluster::{Action, Member, MemberFault, World};
use quorum_raft::quorum::majority;
use quorum_raft::{NodeId, Role};
use std::collections::BTreeMap;

/// The members that the names of a script stand for.
pub type Names = BTreeMap<String, NodeId>;

/// The members at a moment, and the names that the script has given them.
pub(super) struct MemberResolver<'a> {
    pub(super) world: &'a World,
    pub(super) names: &'a Names,
}

impl Target {
    /// The member that is meant at this moment; `None` if there is none.
    pub fn who(&self, world: &World, names: &Names) -> Option<NodeId> {
        MemberResolver { world, names }.one(self).ok()
    }
}

impl Members {
    /// The members that are meant at this moment, in the order in which they are named. Can be empty.
    pub fn who(&self, world: &World, names: &Names) -> Vec<NodeId> {
        let resolver = MemberResolver { world, names };
        resolver.members(self).unwrap_or_default()
    }
}

/// Why no member is meant, as the end of a sentence.
pub(super) type Nobody = String;

impl MemberResolver<'_> {
    /// How many members are a majority of all that ever existed.
    pub(super) fn quorum(&self) -> usize {
        majority(self.world.members().count())
    }

    /// The members that a partition can separate, and the voters.
    fn parted(&self) -> (Vec<NodeId>, Vec<NodeId>) {
        let mut ids: Vec<NodeId> = self.world.members().map(Member::id).collect();
        if !self
            .world
            .options()
            .behaviour()
            .majority_excludes_removed_members()
        {
            return (ids.clone(), ids);
        }
        let removed = self.world.removed_members();
        ids.retain(|id| !removed.contains(id));
        (ids, self.world.conf_state().voters)
    }

    /// Resolves a target to a member.
    pub(super) fn one(&self, target: &Target) -> Result<NodeId, Nobody> {
        match target {
            Target::Member(id) => Ok(*id),
            Target::Leader => match self.world.leader() {
                Some(leader) => Ok(leader.id()),
                None => Err("there is no leader".to_owned()),
            },
            Target::LeaderOf(term) => {
                let leads = |member: &&Member| {
                    role(member) == Some(Role::Leader)
                        && member.server().is_some_and(|s| s.node().term() == *term)
                };
                match self.world.members().find(leads) {
                    Some(leader) => Ok(leader.id()),
                    None => Err(format!("no running member is the leader of term {term}")),
                }
            }
            Target::Nth(group, place) => {
                let all = self.group(*group)?;
                all.get(place - 1).copied().ok_or_else(|| match all.len() {
                    0 => format!("no member is {}", one_of(*group)),
                    1 => format!("only {} is {}", name(all[0]), one_of(*group)),
                    n => format!("only {n} members are {}", many_of(*group)),
                })
            }
            Target::Name(name) => self
                .names
                .get(name)
                .copied()
                .ok_or_else(|| format!("the name {name} is not defined yet")),
        }
    }

    /// The members of a group, by id.
    pub(super) fn group(&self, group: Group) -> Result<Vec<NodeId>, Nobody> {
        let of = |test: &dyn Fn(&Member) -> bool| {
            let members = self.world.members();
            members.filter(|m| test(m)).map(Member::id).collect()
        };
        Ok(match group {
            Group::All => of(&|_| true),
            Group::Running => of(&|member| member.server().is_some()),
            Group::Crashed => of(&|member| member.server().is_none()),
            Group::Followers => of(&|member| role(member) == Some(Role::Follower)),
            Group::Candidates => {
                of(&|member| matches!(role(member), Some(Role::Candidate | Role::PreCandidate)))
            }
            Group::Majority => self.majority()?,
            Group::Minority => {
                let majority = self.majority()?;
                let (mut others, _) = self.parted();
                others.retain(|id| !majority.contains(id));
                others
            }
        })
    }

    /// The side of the current partition that has a majority of the voters, running or not.
    fn majority(&self) -> Result<Vec<NodeId>, Nobody> {
        let (ids, voters) = self.parted();
        let size = |side: &Vec<NodeId>| side.iter().filter(|id| voters.contains(id)).count();
        let sides = ids.iter().map(|one| {
            let together = |other: &NodeId| {
                self.world.connected(*one, *other) && self.world.connected(*other, *one)
            };
            ids.iter().copied().filter(together).collect::<Vec<_>>()
        });
        let largest = sides.max_by_key(size).unwrap_or_default();
        if largest.len() == ids.len() {
            Err("the network is not partitioned".to_owned())
        } else if size(&largest) < majority(voters.len()) {
            Err("no side of the partition has a majority".to_owned())
        } else {
            Ok(largest)
        }
    }

    /// Several members, in the order in which the script names them, each once.
    pub(super) fn members(&self, members: &Members) -> Result<Vec<NodeId>, Nobody> {
        let except = self.items(&members.except)?;
        let mut all = self.items(&members.items)?;
        all.retain(|id| !except.contains(id));
        if all.is_empty() {
            return Err("no member matches".to_owned());
        }
        Ok(all)
    }

    /// The actions that do something to each of these members.
    pub(super) fn each(&self, who: &Members, fault: MemberFault) -> Result<Vec<Action>, Nobody> {
        let members = self.members(who)?.into_iter();
        Ok(members.map(|id| fault.action(id)).collect())
    }

    /// The members that a test is about. There may be none if the test says something about `none`.
    pub(super) fn resolve(&self, who: &Who) -> Result<Vec<NodeId>, Nobody> {
        match who.quantifier {
            Quantifier::All | Quantifier::Any | Quantifier::AtLeast(_) => {
                self.members(&who.members)
            }
            Quantifier::None => Ok(self.members(&who.members).unwrap_or_default()),
        }
    }

    fn items(&self, items: &[MembersItem]) -> Result<Vec<NodeId>, Nobody> {
        let mut all = Vec::new();
        for item in items {
            let ids = match item {
                MembersItem::One(target) => vec![self.one(target)?],
                MembersItem::Group(group) => self.group(*group)?,
            };
            for id in ids {
                if !all.contains(&id) {
                    all.push(id);
                }
            }
        }
        Ok(all)
    }
}

/// What a member is doing; `None` while it is crashed.
pub(super) fn role(member: &Member) -> Option<Role> {
    Some(member.server()?.node().role())
}

/// `infra2`
pub(super) fn name(id: NodeId) -> String {
    format!("infra{id}")
}

/// `infra1, infra2 and infra3`
pub(super) fn names(ids: &[NodeId]) -> String {
    let all: Vec<String> = ids.iter().copied().map(name).collect();
    list(&all, "and", "nobody")
}

fn one_of(group: Group) -> &'static str {
    match group {
        Group::All => "a member",
        Group::Running => "running",
        Group::Crashed => "crashed",
        Group::Followers => "a follower",
        Group::Candidates => "a candidate",
        Group::Majority => "on the majority side",
        Group::Minority => "on the minority side",
    }
}

fn many_of(group: Group) -> &'static str {
    match group {
        Group::All => "there",
        Group::Followers => "followers",
        Group::Candidates => "candidates",
        other => one_of(other),
    }
}
