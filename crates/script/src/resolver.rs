//! Resolves targets and groups of members at a given moment.

use super::error::format_list;
use super::members::{Group, MemberSelection, Members, MembersItem, Quantifier, Target};
use quorum_cluster::{Action, Member, MemberFault, World};
use quorum_raft::quorum::majority;
use quorum_raft::{NodeId, Role};
use std::collections::BTreeMap;

/// The members that the names of a script stand for.
pub type NameBindings = BTreeMap<String, NodeId>;

/// The members at a moment, and the names that the script has given them.
pub(super) struct MemberResolver<'a> {
    pub(super) world: &'a World,
    pub(super) names: &'a NameBindings,
}

impl Target {
    /// The member that is meant at this moment; `None` if there is none.
    pub fn resolve(&self, world: &World, names: &NameBindings) -> Option<NodeId> {
        MemberResolver { world, names }.resolve_target(self).ok()
    }
}

impl Members {
    /// The members that are meant at this moment, in the order in which they are named. Can be empty.
    pub fn resolve(&self, world: &World, names: &NameBindings) -> Vec<NodeId> {
        let resolver = MemberResolver { world, names };
        resolver.resolve_members(self).unwrap_or_default()
    }
}

/// Why no member is meant, as the end of a sentence.
pub(super) type ResolveError = String;

impl MemberResolver<'_> {
    /// How many members are a majority of all that ever existed.
    pub(super) fn quorum_size(&self) -> usize {
        majority(self.world.members().count())
    }

    /// The members that a partition can separate, and the voters.
    fn members_and_voters(&self) -> (Vec<NodeId>, Vec<NodeId>) {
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
    pub(super) fn resolve_target(&self, target: &Target) -> Result<NodeId, ResolveError> {
        match target {
            Target::Member(id) => Ok(*id),
            Target::Leader => match self.world.leader() {
                Some(leader) => Ok(leader.id()),
                None => Err("there is no leader".to_owned()),
            },
            Target::LeaderOf(term) => {
                let leads = |member: &&Member| {
                    member_role(member) == Some(Role::Leader)
                        && member.server().is_some_and(|s| s.node().term() == *term)
                };
                match self.world.members().find(leads) {
                    Some(leader) => Ok(leader.id()),
                    None => Err(format!("no running member is the leader of term {term}")),
                }
            }
            Target::Nth(group, position) => {
                let all = self.resolve_group(*group)?;
                all.get(position - 1)
                    .copied()
                    .ok_or_else(|| match all.len() {
                        0 => format!("no member is {}", describe_group_singular(*group)),
                        1 => format!(
                            "only {} is {}",
                            member_name(all[0]),
                            describe_group_singular(*group)
                        ),
                        n => format!("only {n} members are {}", describe_group_plural(*group)),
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
    pub(super) fn resolve_group(&self, group: Group) -> Result<Vec<NodeId>, ResolveError> {
        let members_where = |predicate: &dyn Fn(&Member) -> bool| {
            let members = self.world.members();
            members.filter(|m| predicate(m)).map(Member::id).collect()
        };
        Ok(match group {
            Group::All => members_where(&|_| true),
            Group::Running => members_where(&|member| member.server().is_some()),
            Group::Crashed => members_where(&|member| member.server().is_none()),
            Group::Followers => {
                members_where(&|member| member_role(member) == Some(Role::Follower))
            }
            Group::Candidates => members_where(&|member| {
                matches!(
                    member_role(member),
                    Some(Role::Candidate | Role::PreCandidate)
                )
            }),
            Group::Majority => self.majority_side()?,
            Group::Minority => {
                let majority = self.majority_side()?;
                let (mut others, _) = self.members_and_voters();
                others.retain(|id| !majority.contains(id));
                others
            }
        })
    }

    /// The side of the current partition that has a majority of the voters, running or not.
    fn majority_side(&self) -> Result<Vec<NodeId>, ResolveError> {
        let (ids, voters) = self.members_and_voters();
        let voter_count = |side: &Vec<NodeId>| side.iter().filter(|id| voters.contains(id)).count();
        let sides = ids.iter().map(|one| {
            let is_connected = |other: &NodeId| {
                self.world.connected(*one, *other) && self.world.connected(*other, *one)
            };
            ids.iter().copied().filter(is_connected).collect::<Vec<_>>()
        });
        let largest = sides.max_by_key(voter_count).unwrap_or_default();
        if largest.len() == ids.len() {
            Err("the network is not partitioned".to_owned())
        } else if voter_count(&largest) < majority(voters.len()) {
            Err("no side of the partition has a majority".to_owned())
        } else {
            Ok(largest)
        }
    }

    /// Several members, in the order in which the script names them, each once.
    pub(super) fn resolve_members(&self, members: &Members) -> Result<Vec<NodeId>, ResolveError> {
        let except = self.resolve_items(&members.except)?;
        let mut all = self.resolve_items(&members.items)?;
        all.retain(|id| !except.contains(id));
        if all.is_empty() {
            return Err("no member matches".to_owned());
        }
        Ok(all)
    }

    /// The actions that do something to each of these members.
    pub(super) fn fault_actions(
        &self,
        targets: &Members,
        fault: MemberFault,
    ) -> Result<Vec<Action>, ResolveError> {
        let members = self.resolve_members(targets)?.into_iter();
        Ok(members.map(|id| fault.action(id)).collect())
    }

    /// The members that a test is about. There may be none if the test says something about `none`.
    pub(super) fn resolve_selection(
        &self,
        selection: &MemberSelection,
    ) -> Result<Vec<NodeId>, ResolveError> {
        match selection.quantifier {
            Quantifier::All | Quantifier::Any | Quantifier::AtLeast(_) => {
                self.resolve_members(&selection.members)
            }
            Quantifier::None => Ok(self.resolve_members(&selection.members).unwrap_or_default()),
        }
    }

    fn resolve_items(&self, items: &[MembersItem]) -> Result<Vec<NodeId>, ResolveError> {
        let mut all = Vec::new();
        for item in items {
            let ids = match item {
                MembersItem::One(target) => vec![self.resolve_target(target)?],
                MembersItem::Group(group) => self.resolve_group(*group)?,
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
pub(super) fn member_role(member: &Member) -> Option<Role> {
    Some(member.server()?.node().role())
}

/// `infra2`
pub(super) fn member_name(id: NodeId) -> String {
    format!("infra{id}")
}

/// `infra1, infra2 and infra3`
pub(super) fn format_member_names(ids: &[NodeId]) -> String {
    let all: Vec<String> = ids.iter().copied().map(member_name).collect();
    format_list(&all, "and", "nobody")
}

fn describe_group_singular(group: Group) -> &'static str {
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

fn describe_group_plural(group: Group) -> &'static str {
    match group {
        Group::All => "there",
        Group::Followers => "followers",
        Group::Candidates => "candidates",
        other => describe_group_singular(other),
    }
}
