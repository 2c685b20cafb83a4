//! Data directories, and processes that an operator starts on them.

use super::World;
use crate::data::{DataChange, Restore};
use crate::identity::Owner;
use crate::identity::{CLUSTER_ID, MemberInfo, hashed, machine_at, member_id, usual_peer_url};
use crate::launch::{CLUSTER_TOKEN, InitialCluster, Launch, same};
use crate::member::{Directory, Member, Roster, StateCopy};
use quorum_base::SharedSort;
use quorum_kv::Store;
use quorum_raft::{
    ConfState, HardState, Index, NodeId, PersistentState, Snapshot, SnapshotData, Term,
};
use std::sync::Arc;

/// Founders of a cluster get numbers from here on if their machine has none of the usual addresses, or if a member on
/// another machine has their number.
const ELSEWHERE: u64 = 100;

/// The highest revision with which a snapshot can be restored, so that the store has room to grow.
const HIGHEST_REVISION: u64 = 1 << 60;

/// The founders of a cluster, as the flags of each of them say.
struct Founders {
    cluster: u64,
    members: Vec<(NodeId, MemberInfo)>,
}

impl World {
    /// All data directories: the name, whether a process uses it, and the contents.
    pub fn directories(&self) -> Vec<(String, bool, Directory)> {
        let mut all: Vec<_> = self
            .shelf
            .iter()
            .map(|(name, data)| (name.clone(), false, data.clone()))
            .collect();
        for member in self.members.iter().filter(|member| member.has_data()) {
            let name = member.data_dir();
            if self.holder(&name) == Some(member.id()) {
                all.push((name, member.server().is_some(), member.directory()));
            }
        }
        all.shared_sort_by(|one, other| one.0.cmp(&other.0));
        all
    }

    /// The member that has a data directory.
    pub fn holder(&self, directory: &str) -> Option<NodeId> {
        let holds = |member: &&Member| member.has_data() && member.data_dir() == directory;
        let newest = |member: &&Member| (member.server().is_some(), member.started_at, member.id());
        Some(self.members.iter().filter(holds).max_by_key(newest)?.id())
    }

    /// The member whose process runs on a machine, or last ran there.
    pub fn on_machine(&self, machine: NodeId) -> Option<&Member> {
        let there = |member: &&Member| member.machine() == machine;
        let newest = |member: &&Member| {
            (
                member.server().is_some(),
                member.has_data(),
                member.started_at,
                member.id(),
            )
        };
        self.members.iter().filter(there).max_by_key(newest)
    }

    /// The message in the log of a running process that does not serve clients; `None` if it does.
    pub fn complaint(&self, id: NodeId) -> Option<&'static str> {
        let member = self.members.get(id)?;
        if member.server()?.is_serving() {
            return None;
        }
        let stranger = |other: &Member| {
            other.server().is_some() && other.owner().cluster != member.owner().cluster
        };
        Some(match self.members.iter().any(stranger) {
            true => "request cluster ID mismatch",
            false => {
                "failed to publish local member to cluster through raft: etcdserver: request timed out"
            }
        })
    }

    pub(super) fn change_data(&mut self, change: DataChange) {
        match change {
            DataChange::Copy(copy) => {
                if let Some(data) = self.directory(&copy.from) {
                    self.remove_directory(&copy.to);
                    self.shelf.insert(copy.to, data);
                }
            }
            DataChange::Remove(name) => self.remove_directory(&name),
            DataChange::CutLog(cut) => {
                let bytes = usize::try_from(cut.bytes).unwrap_or(usize::MAX);
                match self.holder(&cut.directory) {
                    Some(id) => self.with_member(id, |member, _| member.cut_log(bytes)),
                    None => {
                        if let Some(data) = self.shelf.get_mut(&cut.directory) {
                            data.log.truncate_tail_bytes(bytes);
                        }
                    }
                }
            }
            DataChange::Certificates(certificates) => {
                let machine = NodeId(certificates.machine);
                match certificates.expired {
                    true => self.expired.insert(machine, self.environment.now),
                    false => {
                        self.expired.remove(&machine);
                        // Connections that were impossible are tried again.
                        self.mended_at = self.environment.now;
                    }
                }
            }
            DataChange::Restore(restore) => {
                if let Ok(data) = self.restored(&restore) {
                    self.shelf.insert(restore.directory, data);
                }
            }
        }
    }

    /// A copy of the data directory with this name.
    pub(super) fn directory(&self, name: &str) -> Option<Directory> {
        let held = self.holder(name).and_then(|id| self.members.get(id));
        held.map(Member::directory)
            .or_else(|| self.shelf.get(&name.to_owned()).cloned())
    }

    fn remove_directory(&mut self, name: &str) {
        self.shelf.remove(&name.to_owned());
        while let Some(id) = self.holder(name) {
            self.with_member(id, |member, out| member.wipe_disk(out.now));
        }
    }

    /// Starts a process on a machine, with these flags.
    pub(super) fn launch(&mut self, machine: NodeId, mut launch: Launch) {
        match self.place(machine, &launch) {
            Ok(id) => {
                self.with_member(id, |member, _| {
                    if launch.force_new_cluster {
                        member.stand_alone();
                    }
                    // What is done once is not done at the next start.
                    launch.force_new_cluster = false;
                    member.set_launch(machine, launch);
                });
                self.start(id);
            }
            Err(why) => {
                let id = match self.on_machine(machine) {
                    Some(member) => member.id(),
                    None => self.seat(machine, machine),
                };
                self.with_member(id, |member, out| member.refuse(why, out));
            }
        }
    }

    /// Finds the member that a process becomes with its data directory: the owner of the one that is there, or a new
    /// member.
    fn place(&mut self, machine: NodeId, launch: &Launch) -> Result<NodeId, String> {
        let data = match self.shelf.remove(&launch.data_dir) {
            Some(data) => data,
            None => match self.holder(&launch.data_dir) {
                Some(id) => return Ok(id),
                None => self
                    .bootstrap(machine, launch)
                    .map_err(|why| format!("discovery failed: {why}"))?,
            },
        };
        let id = data.owner.node;
        if let Some(twin) = self.members.get(id)
            && twin.server().is_some()
        {
            let other = twin.machine();
            self.shelf.insert(launch.data_dir.clone(), data);
            return Err(format!(
                "the member of this data directory runs on the machine of infra{other} already; here nobody can be twice"
            ));
        }
        let id = self.seat(id, machine);
        let before = &self.members[id];
        if before.has_data() && before.data_dir() != launch.data_dir {
            self.shelf.insert(before.data_dir(), before.directory());
        }
        if self.members[id].owner().cluster != data.owner.cluster {
            self.lose_all_from(id);
        }
        self.with_member(id, |member, out| member.put_back(out.now, data));
        Ok(id)
    }

    /// Adds a member that has never been started, unless there is one with this id.
    pub(super) fn seat(&mut self, id: NodeId, machine: NodeId) -> NodeId {
        if self.members.get(id).is_none() {
            let mut ids: Vec<NodeId> = self.members.ids().collect();
            ids.push(id);
            ids.shared_sort();
            self.wire_members(&ids);
            self.members
                .add(Member::idle(id, machine, &self.options, self.seed()));
        }
        id
    }

    /// Creates the data directory of a process that starts without one, after etcd's checks in etcd's order.
    fn bootstrap(&self, machine: NodeId, launch: &Launch) -> Result<Directory, String> {
        let cluster = InitialCluster::read(&launch.initial_cluster)
            .map_err(|why| format!("error setting up initial cluster: {why}"))?;
        cluster.has(&launch.name)?;
        if launch.existing {
            cluster.has_no_duplicates()?;
            return self.join_existing(machine, launch, &cluster);
        }
        cluster.advertises(&launch.name, &launch.peer_urls)?;
        cluster.has_no_duplicates()?;
        let founders = self.founders(&cluster, &launch.token);
        let owner = founders.owner(&launch.name);
        if let Some((_, roster)) = self.ask_peers(machine, launch, &cluster) {
            let known = roster.members().find(|(_, info)| info.id == owner.member);
            if known.is_some_and(|(_, info)| !info.client_urls.is_empty()) {
                let member = owner.member;
                return Err(format!("member {member:x} has already been bootstrapped"));
            }
        }
        let mut start = PersistentState::new(ConfState::from_voters(founders.ids()));
        if founders.cluster != CLUSTER_ID {
            start.snapshot = founders.snapshot(Index(0), Term(0), Store::default());
        }
        Ok(Directory::new(owner, start))
    }

    /// Creates the data directory of a member that joins a running cluster, to which it was added before.
    fn join_existing(
        &self,
        machine: NodeId,
        launch: &Launch,
        cluster: &InitialCluster,
    ) -> Result<Directory, String> {
        let (asked, roster) = self.ask_peers(machine, launch, cluster).ok_or(
            "cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs",
        )?;
        let invalid =
            |why: &str| format!("error validating peerURLs {}: {why}", listed(asked, roster));
        if roster.members().count() != cluster.len() {
            return Err(invalid("member count is unequal"));
        }
        let mut own = None;
        for (id, info) in roster.members() {
            let mut known = info.peer_urls.clone();
            known.shared_sort();
            let mut different = String::new();
            let mut names = cluster.members().map(|(name, _)| name);
            let found = names.find(|name| {
                let compared = same(&known, &cluster.urls_of(name));
                compared.map_err(|why| different = why).is_ok()
            });
            match found {
                Some(name) if name == launch.name => own = Some((id, info.id)),
                Some(_) => {}
                None => {
                    let urls = info.peer_urls.join(" ");
                    return Err(invalid(&format!(
                        "PeerURLs: no match found for existing member ({:x}, [{urls}]), last resolver error ({different})",
                        info.id
                    )));
                }
            }
        }
        let (node, member) = own.ok_or_else(|| invalid("member count is unequal"))?;
        let owner = Owner {
            node,
            member,
            cluster: asked.owner().cluster,
        };
        // The member begins as the first ones did, and gets the rest from the log. If they began with a snapshot, it
        // gets one, too.
        let begun = asked.directory().start;
        let start = match begun.snapshot.index {
            Index(0) => begun,
            _ => PersistentState::new(ConfState::default()),
        };
        Ok(Directory::new(owner, start))
    }

    /// The first of the other members that answers, with the members that it knows (`GetClusterFromRemotePeers`).
    fn ask_peers(
        &self,
        machine: NodeId,
        launch: &Launch,
        cluster: &InitialCluster,
    ) -> Option<(&Member, &Roster)> {
        let others = cluster.members().filter(|(name, _)| *name != launch.name);
        let mut urls: Vec<&str> = others.map(|(_, url)| url).collect();
        urls.shared_sort();
        let own = self.on_machine(machine).map(Member::id);
        let reaches = |other: &&Member| {
            let both_ways = |id| self.connected(id, other.id()) && self.connected(other.id(), id);
            !other.settings().paused && own.is_none_or(both_ways)
        };
        urls.into_iter().find_map(|url| {
            let there = machine_at(url).filter(|there| *there != machine);
            let other = self.on_machine(there?).filter(reaches)?;
            let roster = other.server()?.roster();
            (roster.members().count() > 0).then_some((other, roster))
        })
    }

    /// The founders of a cluster. Each of them computes this from its own flags, and gets the same result.
    fn founders(&self, cluster: &InitialCluster, token: &str) -> Founders {
        let mut members: Vec<(NodeId, MemberInfo)> = Vec::new();
        for (name, url) in cluster.members() {
            if members.iter().any(|(_, info)| info.name == name) {
                continue;
            }
            let peer_urls = cluster.urls_of(name);
            let machine = machine_at(url);
            let first = machine.filter(|id| {
                let usual = token == CLUSTER_TOKEN && peer_urls == [usual_peer_url(*id)];
                usual && self.options.member_ids().any(|first| first == *id)
            });
            let elsewhere = |id: &NodeId| {
                self.members
                    .get(*id)
                    .is_some_and(|member| member.machine() != *id)
            };
            let node = match machine {
                Some(id) if !elsewhere(&id) => id,
                Some(id) => NodeId(ELSEWHERE + id.0),
                None => NodeId(2 * ELSEWHERE + members.len() as u64),
            };
            let id = first.map_or_else(
                || hashed(peer_urls.iter().map(String::as_str).chain([token])),
                member_id,
            );
            let info = MemberInfo {
                id,
                name: name.to_owned(),
                peer_urls,
                ..MemberInfo::default()
            };
            members.push((node, info));
        }
        members.shared_sort_by_key(|(id, _)| *id);
        let ids: Vec<u64> = members.iter().map(|(_, info)| info.id).collect();
        let first = self.options.member_ids().map(member_id);
        let cluster = match first.eq(ids.iter().copied()) {
            true => CLUSTER_ID,
            false => hashed(ids.iter().map(|id| format!("{id:x}"))),
        };
        Founders { cluster, members }
    }

    /// The data directory that `snapshot restore` creates.
    ///
    /// # Errors
    /// Why it cannot be created.
    pub(super) fn restored(&self, restore: &Restore) -> Result<Directory, String> {
        let cluster = InitialCluster::read(&restore.initial_cluster)?;
        cluster.has(&restore.name)?;
        let store = Store::restore(&restore.snapshot).map_err(|error| error.to_string())?;
        if store.revision().0.saturating_add(restore.bump_revision) > HIGHEST_REVISION {
            return Err("--bump-revision is too high".to_owned());
        }
        let founders = self.founders(&cluster, &restore.token);
        let owner = founders.owner(&restore.name);
        let store = store.into_restored(restore.bump_revision);
        // As in etcd, it looks as if the first entries of the log had added the members.
        let (index, term) = (Index(1), self.first_term(founders.cluster));
        let mut start = PersistentState::new(ConfState::from_voters(founders.ids()));
        start.snapshot = founders.snapshot(index, term, store);
        start.hard_state = HardState {
            term,
            vote: None,
            commit: index,
        };
        (start.prev_term, start.applied) = (term, index);
        Ok(Directory::new(owner, start))
    }

    /// The term of a cluster's first entry, on which all members agree; 1 if no data directory has it any more.
    fn first_term(&self, cluster: u64) -> Term {
        let held = self.members.iter().filter(|member| member.starts() > 0);
        let all = self
            .shelf
            .values()
            .cloned()
            .chain(held.map(Member::directory));
        let all = all.filter(|data| data.owner.cluster == cluster);
        let mut terms = all.filter_map(|data| {
            let stored = data.stored();
            let first = stored.entry(Index(1)).map(|entry| entry.term);
            first.or_else(|| (stored.snapshot.index == Index(1)).then_some(stored.snapshot.term))
        });
        terms.next().unwrap_or(Term(1))
    }

    /// The machine and the flags with which a member starts if its own data are missing, or were replaced by those of
    /// another one.
    pub(super) fn without_own_data(&self, id: NodeId) -> Option<(NodeId, Launch)> {
        let member = self.members.get(id)?;
        let is_empty = !member.has_data() && self.options.behaviour().empty_disk_fails_startup();
        if !is_empty && self.shelf.get(&member.data_dir()).is_none() {
            return None;
        }
        let known = member.launch().cloned();
        let launch = known.unwrap_or_else(|| self.usual_launch(member));
        Some((member.machine(), launch))
    }

    /// The flags of a member that was started without any. One that was added later joins the existing cluster.
    fn usual_launch(&self, member: &Member) -> Launch {
        let mut launch = Launch::usual(member.machine(), &self.options);
        launch.existing = !self.options.member_ids().any(|first| first == member.id());
        if launch.existing {
            (launch.name, launch.data_dir) = (member.name(), member.data_dir());
            let mut all = vec![format!("{}={}", launch.name, launch.peer_urls.join(","))];
            let mut others = self.roster();
            others.retain(|(id, _)| *id != member.id());
            for (_, info) in others {
                let urls = info.peer_urls.iter();
                all.extend(urls.map(|url| format!("{}={url}", info.name)));
            }
            launch.initial_cluster = all.join(",");
        }
        launch
    }

    /// The member whose running process uses a data directory, so that it cannot be changed.
    pub(super) fn user_of(&self, directory: &str) -> Option<NodeId> {
        let holder = self.holder(directory)?;
        self.members.get(holder)?.server().map(|_| holder)
    }

    /// Asks a process to end.
    pub(super) fn stop(&mut self, id: NodeId) {
        self.tell_peers(id);
        self.with_member(id, |member, out| member.stop(out));
    }
}

impl Founders {
    fn ids(&self) -> impl Iterator<Item = NodeId> {
        self.members.iter().map(|(id, _)| *id)
    }

    /// The founder with this name, which was checked to exist.
    fn owner(&self, name: &str) -> Owner {
        let named = self.members.iter().find(|(_, info)| info.name == name);
        let (node, info) = named.expect("the flags name the member itself");
        Owner {
            node: *node,
            member: info.id,
            cluster: self.cluster,
        }
    }

    /// The snapshot with which the cluster begins.
    fn snapshot(&self, index: Index, term: Term, mut store: Store) -> Arc<Snapshot> {
        store.advance_v2_index(self.members.len() as u64);
        let roster = Roster::founded(self.members.clone());
        Arc::new(Snapshot {
            index,
            term,
            conf: ConfState::from_voters(self.ids()),
            data: SnapshotData::new(StateCopy::new(store, Arc::new(roster))),
        })
    }
}

/// The text by which etcd's log describes a cluster.
fn listed(asked: &Member, roster: &Roster) -> String {
    let members = roster.members().map(|(_, info)| {
        format!(
            "&{{ID:{:x} RaftAttributes:{{PeerURLs:[{}] IsLearner:{}}} Attributes:{{Name:{} ClientURLs:[{}]}}}}",
            info.id,
            info.peer_urls.join(" "),
            info.is_learner,
            info.name,
            info.client_urls.join(" ")
        )
    });
    let members: Vec<String> = members.collect();
    format!(
        "{{ClusterID:{:x} Members:[{}]}}",
        asked.owner().cluster,
        members.join(" ")
    )
}
