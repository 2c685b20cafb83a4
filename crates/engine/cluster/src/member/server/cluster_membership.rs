//! The cluster membership as defined by the Raft log: the names and URLs of the members, and the IDs of removed members
//! (etcd's `membership.RaftCluster`). Each member keeps its own copy and applies the same entries to it.

use crate::client::ClientError;
use crate::command::Publish;
use crate::identity::{MemberInfo, default_client_url, default_name, default_peer_url, member_id};
use crate::require::require;
use quorum_base::SharedSort;
use quorum_base::codec::{Codec, Coder};
use quorum_raft::{ConfChange, ConfChangeStep, NodeId};

/// The current members of the cluster, with their names and URLs, and the IDs of removed members.
#[derive(Clone, Debug, Default)]
pub struct ClusterMembership {
    members: Vec<(NodeId, MemberInfo)>,
    removed: Vec<NodeId>,
    pub(super) has_cluster_version: bool,
}

/// The number of voters in the cluster, and how many of them have started.
pub(super) struct VoterCount {
    pub(super) total: usize,
    /// The number of voters that have started at least once. A member counts as started once its name is known, because
    /// it announces its name when it first runs.
    pub(super) started: usize,
}

impl Codec for ClusterMembership {
    fn code(&mut self, coder: &mut Coder<'_>) {
        let (mut ids, mut infos): (Vec<NodeId>, Vec<MemberInfo>) =
            self.members.iter().cloned().unzip();
        ids.code(coder);
        infos.code(coder);
        if coder.is_decoding() {
            self.members = ids.into_iter().zip(infos).collect();
        }
        self.removed.code(coder);
        self.has_cluster_version.code(coder);
    }
}

impl ClusterMembership {
    /// Creates the membership of the initial cluster.
    ///
    /// If `named` is set, the members already have their default names. If `published` is set, they already have their
    /// client URLs, and the cluster's etcd version is already set. Otherwise the members announce these values later,
    /// through the Raft log.
    pub(super) fn with_default_members(
        ids: impl Iterator<Item = NodeId>,
        named: bool,
        published: bool,
    ) -> ClusterMembership {
        let member = |id| {
            let info = MemberInfo {
                id: member_id(id),
                name: if named {
                    default_name(id)
                } else {
                    String::new()
                },
                peer_urls: vec![default_peer_url(id)],
                client_urls: if published {
                    vec![default_client_url(id)]
                } else {
                    Vec::new()
                },
                is_learner: false,
            };
            (id, info)
        };
        ClusterMembership {
            members: ids.map(member).collect(),
            removed: Vec::new(),
            has_cluster_version: published,
        }
    }

    /// Creates the membership of a new cluster from its founding members, whose client URLs aren't known yet.
    pub(crate) fn from_initial_members(members: Vec<(NodeId, MemberInfo)>) -> ClusterMembership {
        ClusterMembership {
            members,
            ..ClusterMembership::default()
        }
    }

    /// Returns the current members, sorted by node ID.
    pub fn members(&self) -> impl Iterator<Item = (NodeId, &MemberInfo)> {
        self.members.iter().map(|(id, info)| (*id, info))
    }

    /// Returns the number of records that the membership takes in etcd's database: one for each current or removed
    /// member, and one for the cluster version.
    pub fn record_count(&self) -> u64 {
        (self.members.len() + self.removed.len()) as u64 + 1
    }

    pub(super) fn member_infos(&self) -> Vec<MemberInfo> {
        self.members.iter().map(|(_, info)| info.clone()).collect()
    }

    /// Returns a member's name, URLs and learner status, or `None` if the member isn't in the cluster.
    pub fn get(&self, id: NodeId) -> Option<&MemberInfo> {
        let (_, info) = self.members.iter().find(|(member, _)| *member == id)?;
        Some(info)
    }

    /// Returns whether the member was removed from the cluster.
    pub fn was_removed(&self, id: NodeId) -> bool {
        self.removed.contains(&id)
    }

    /// Converts an etcd member ID, as shown by `etcdctl member list`, to the member's Raft node ID. Returns `None` if
    /// no current member has that ID.
    pub(super) fn find_node_id(&self, id: u64) -> Option<NodeId> {
        let (member, _) = self.members.iter().find(|(_, info)| info.id == id)?;
        Some(*member)
    }

    /// Returns a node ID that no current or removed member has used.
    pub(super) fn next_id(&self) -> NodeId {
        let ids = self.members.iter().map(|(id, _)| id).chain(&self.removed);
        NodeId(ids.map(|id| id.0).max().unwrap_or(0) + 1)
    }

    fn has_peer_url(&self, urls: &[String], except: Option<NodeId>) -> bool {
        let others = self.members.iter().filter(|(id, _)| Some(*id) != except);
        let mut known = others.flat_map(|(_, info)| &info.peer_urls);
        known.any(|url| urls.contains(url))
    }

    // Validation, in the same order as etcd's `ValidateConfigurationChange`.

    pub(super) fn validate_add(&self, urls: &[String], learner: bool) -> Result<(), ClientError> {
        let mut members = self.members.iter();
        require(!self.has_peer_url(urls, None), ClientError::PeerUrlExists)?;
        let is_second = learner && members.any(|(_, info)| info.is_learner);
        require(!is_second, ClientError::TooManyLearners)
    }

    pub(super) fn validate_update(&self, id: u64, urls: &[String]) -> Result<NodeId, ClientError> {
        let member = self.find_node_id(id).ok_or(ClientError::MemberNotFound)?;
        let is_taken = self.has_peer_url(urls, Some(member));
        require(!is_taken, ClientError::PeerUrlExists).map(|()| member)
    }

    pub(super) fn validate_promote(&self, id: u64) -> Result<NodeId, ClientError> {
        let member = self.find_node_id(id).ok_or(ClientError::MemberNotFound)?;
        let is_learner = self.get(member).is_some_and(|info| info.is_learner);
        require(is_learner, ClientError::NotLearner).map(|()| member)
    }

    /// Counts the voters other than `id`, and how many of them have started at least once.
    pub(super) fn count_voters_except(&self, id: Option<NodeId>) -> VoterCount {
        let others = self
            .members
            .iter()
            .filter(|(member, _)| Some(*member) != id);
        let voters: Vec<&MemberInfo> = others
            .map(|(_, info)| info)
            .filter(|info| !info.is_learner)
            .collect();
        let started = voters.iter().filter(|info| !info.name.is_empty()).count();
        VoterCount {
            total: voters.len(),
            started,
        }
    }

    // Applying committed entries.

    /// Applies a committed membership change. An invalid change leaves the list of current members unchanged.
    ///
    /// # Errors
    /// Returns an error if the member to add already exists, or the member to remove doesn't.
    pub(super) fn apply_conf_change(
        &mut self,
        change: &ConfChange,
        peer_urls: Vec<String>,
    ) -> Result<(), ClientError> {
        let [step] = change.changes[..] else {
            return Ok(());
        };
        match step {
            ConfChangeStep::AddVoter(id) | ConfChangeStep::AddLearner(id) => {
                let is_learner = matches!(step, ConfChangeStep::AddLearner(_));
                let mut members = self.members.iter_mut();
                match members.find(|(member, _)| *member == id) {
                    Some((_, known)) if !is_learner && known.is_learner => known.is_learner = false,
                    Some(_) => return Err(ClientError::MemberExists),
                    None => {
                        let info = MemberInfo {
                            id: member_id(id),
                            peer_urls,
                            is_learner,
                            ..MemberInfo::default()
                        };
                        self.members.push((id, info));
                        self.members.shared_sort_by_key(|(id, _)| *id);
                    }
                }
            }
            ConfChangeStep::Remove(id) => {
                let was_member = self.get(id).is_some();
                self.members.retain(|(member, _)| *member != id);
                self.removed.push(id);
                if !was_member {
                    return Err(ClientError::MemberNotFound);
                }
            }
        }
        Ok(())
    }

    /// Gives the initial members that still have their default name the one in `names`, which is ordered by ID.
    pub(in crate::member) fn replace_default_names(&mut self, names: &[String]) {
        for (id, info) in &mut self.members {
            let name = (1..).zip(names).find(|(number, _)| *number == id.0);
            if let Some((_, name)) = name
                && info.id == member_id(*id)
                && info.name == default_name(*id)
            {
                info.name.clone_from(name);
            }
        }
    }

    pub(super) fn update_attributes(&mut self, publish: Publish) {
        let is_publisher = |(_, info): &&mut (NodeId, MemberInfo)| info.id == publish.member;
        if let Some((_, info)) = self.members.iter_mut().find(is_publisher) {
            info.name = publish.name;
            info.client_urls = publish.client_urls;
        }
    }

    pub(super) fn update_peer_urls(&mut self, id: u64, peer_urls: Vec<String>) {
        if let Some((_, info)) = self.members.iter_mut().find(|(_, info)| info.id == id) {
            info.peer_urls = peer_urls;
        }
    }
}
