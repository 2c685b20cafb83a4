//! *Add member* and *Remove member*: the commands that an operator would run, and the decision after each attempt. The
//! console runs the commands, so the run records nothing but ordinary actions.

use quorum_cluster::{
    Action, Call, ClientError, ClusterMembership, Launch, MAX_MEMBERS, Member, Operation,
    OperationId, Outcome, World, launch_flags,
};
use quorum_raft::NodeId;
use quorum_timeline::Session;
use quorum_view::Names;
use quorum_view::TextSpan;
use quorum_view::operation_lookup::find_operation;
use quorum_view::unhealthy_cluster::Rejection;
use quorum_words::tr;

/// The flags with which `etcdctl` authenticates to a kubeadm cluster.
const TLS_FLAGS: &str = " --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key";

/// The least time between two attempts, in microseconds. A member that queues its requests checks the connections that
/// it had earlier, so it can reject a change although the prediction is that it won't.
const MIN_RETRY_INTERVAL_US: u64 = 1_000_000;

/// The addition or removal of one member.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MembershipChange {
    cluster_id: u64,
    name: String,
    kind: Kind,
}

#[derive(Clone, PartialEq, Eq, Debug)]
enum Kind {
    Add { machine: NodeId, peer_url: String },
    Remove { member: NodeId, etcd_id: u64 },
}

/// The next step after the `etcdctl` command has ended.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NextStep {
    /// Waits for a healthy cluster and tries again, because etcd rejected this operation for this reason.
    Retry(OperationId, String),
    /// Starts or stops the member's process with this action, and prints the text.
    Act(Action, String),
    /// Starts the member's process with this command line.
    Run(String),
    /// Ends with this text.
    End(String),
}

/// The reason why the next attempt has to wait.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Wait {
    pub text: String,
    /// Whether the wait ends without any action of the user.
    pub is_temporary: bool,
}

impl MembershipChange {
    /// Plans a new member on a machine that no member has used.
    ///
    /// # Errors
    /// Returns a sentence for the user if the simulation can't have another member.
    pub fn add(world: &World) -> Result<MembershipChange, String> {
        let cluster_id = world.main_cluster().unwrap_or_default();
        let members = world.membership();
        if members.len() >= MAX_MEMBERS {
            return Err(tr!("membership.full", most = MAX_MEMBERS));
        }
        let last = world.members().map(Member::machine).max();
        let mut machine = NodeId(last.map_or(0, |it| it.0) + 1);
        // A member that was added but never started has a peer URL, but no machine yet.
        let urls = || members.iter().flat_map(|(_, info)| &info.peer_urls);
        while urls().any(|url| quorum_cluster::machine_listening_at(url) == Some(machine)) {
            machine.0 += 1;
        }
        let launch = Box::new(if world.members_of(cluster_id).any(Member::uses_tls) {
            Launch::control_plane(machine, MAX_MEMBERS)
        } else {
            Launch::for_machine(machine, world.options())
        });
        let peer_url = launch.peer_urls.concat();
        let name = launch.name.clone();
        let possible = world.check(&Action::Launch { machine, launch });
        possible.map_err(|error| Names::from_world(world).localize(&error))?;
        let kind = Kind::Add { machine, peer_url };
        Ok(MembershipChange {
            cluster_id,
            name,
            kind,
        })
    }

    /// Plans the removal of `member`.
    ///
    /// # Errors
    /// Returns a sentence for the user if the member doesn't exist at this point of the run.
    pub fn remove(world: &World, member: NodeId) -> Result<MembershipChange, String> {
        let name = world.display_name(member);
        let owner = world.member(member).map(Member::data_dir_owner);
        let owner = owner.ok_or_else(|| tr!("look.absent", member = name))?;
        let (cluster_id, etcd_id) = (owner.cluster, owner.member);
        let kind = Kind::Remove { member, etcd_id };
        Ok(MembershipChange {
            cluster_id,
            name,
            kind,
        })
    }

    /// Returns the member to remove, or `None` for an addition.
    pub fn removed_member(&self) -> Option<NodeId> {
        match self.kind {
            Kind::Add { .. } => None,
            Kind::Remove { member, .. } => Some(member),
        }
    }

    /// Chooses the member that gets the request: `preferred`, unless another is more likely to respond. Returns `None`
    /// if no member is running.
    pub fn endpoint<'a>(&self, world: &'a World, preferred: NodeId) -> Option<&'a Member> {
        let (conf, leader) = (world.conf_state(), world.leader_of(self.cluster_id));
        let suitability = |member: &&Member| {
            let id = member.id();
            [
                conf.is_voter(id) && !member.settings().paused,
                leader.is_none_or(|it| it.id() == id || world.peers_can_communicate(id, it.id())),
                // A member may exit before it has responded to its own removal.
                Some(id) != self.removed_member(),
                member.settings().delay_us == 0,
                id == preferred,
            ]
        };
        let running = world
            .members_of(self.cluster_id)
            .filter(|it| it.server().is_some());
        running.max_by_key(|it| (suitability(it), std::cmp::Reverse(it.id())))
    }

    /// Returns the `etcdctl` command line to run on the machine of `endpoint`.
    pub fn command(&self, endpoint: &Member) -> String {
        let tls = if endpoint.uses_tls() { TLS_FLAGS } else { "" };
        match &self.kind {
            Kind::Add { peer_url, .. } => format!(
                "etcdctl member add {} --peer-urls={peer_url}{tls}",
                self.name
            ),
            Kind::Remove { etcd_id, .. } => format!("etcdctl member remove {etcd_id:x}{tls}"),
        }
    }

    /// Returns why the attempt after the operation `rejected` has to wait, or `None` if it can go to `endpoint` now.
    pub fn wait(&self, session: &Session, endpoint: NodeId, rejected: OperationId) -> Option<Wait> {
        let world = session.world();
        let sent = find_operation(session.operations(), rejected)?.called;
        let pause_us = MIN_RETRY_INTERVAL_US.saturating_sub(world.now().since(sent));
        let rejection = Rejection::predict(world, endpoint, self.removed_member());
        let remaining_us = rejection.as_ref().map_or(Some(0), Rejection::remaining_us);
        let remaining_us = remaining_us.map(|us| us.max(pause_us));
        let text = match remaining_us {
            Some(0) => return None,
            Some(us) => tr!("membership.retry", seconds = us.div_ceil(1_000_000)),
            None => tr!(
                "membership.blocked",
                reasons = join(world, &rejection?.disconnected, "; ")
            ),
        };
        let is_temporary = remaining_us.is_some();
        Some(Wait { text, is_temporary })
    }

    /// Decides how to continue once the command has ended. `earlier_operations` is the number of client operations that
    /// preceded it.
    pub fn next_step(&self, session: &Session, earlier_operations: usize) -> NextStep {
        let world = session.world();
        let mut servers = world.members_of(self.cluster_id).filter_map(Member::server);
        if let Some(step) = servers.find_map(|it| self.completion(world, it.membership())) {
            return step;
        }
        let operations = session.operations();
        let later = (earlier_operations..operations.len()).rev();
        let mut later = later.filter_map(|index| operations.get(index));
        let attempt = later.find(|it| self.is_requested_by(it));
        let error = attempt.and_then(|it| match it.returned.as_ref()? {
            (_, Outcome::Failed(error)) => Some(*error),
            _ => None,
        });
        let is_last_voter = |member| world.conf_state().members() == [member];
        NextStep::End(match (attempt, error) {
            (Some(attempt), Some(ClientError::UnhealthyCluster)) => {
                let rejection = Rejection::of(session, attempt);
                let reasons = rejection.map(|(_, it)| join(world, &it.sentences(), ". ") + ".");
                return NextStep::Retry(attempt.id, reasons.unwrap_or_default());
            }
            (_, Some(ClientError::Canceled)) => tr!("membership.cancelled").to_owned(),
            _ if self.removed_member().is_some_and(is_last_voter) => {
                tr!("membership.last-voter", member = self.name)
            }
            (Some(_), _) if !error.is_some_and(ClientError::is_definite_failure) => {
                tr!("membership.unknown").to_owned()
            }
            _ => tr!("membership.failed").to_owned(),
        })
    }

    fn is_requested_by(&self, operation: &Operation) -> bool {
        match (&self.kind, &*operation.call) {
            (Kind::Add { peer_url, .. }, Call::MemberAdd(new)) => new.peer_urls.contains(peer_url),
            (Kind::Remove { etcd_id, .. }, Call::MemberRemove(id)) => id == etcd_id,
            _ => false,
        }
    }

    /// Returns the step that starts or stops the member's process, or `None` if `membership` lacks the change.
    fn completion(&self, world: &World, membership: &ClusterMembership) -> Option<NextStep> {
        match self.kind {
            Kind::Add {
                machine,
                ref peer_url,
            } => {
                let (member, _) = membership
                    .members()
                    .find(|(_, it)| it.peer_urls.contains(peer_url))?;
                // `Join` starts a member without TLS. It is preferred because a script can express it.
                if peer_url.starts_with("https:") {
                    return Some(NextStep::Run(tls_start_command(
                        machine, member, membership,
                    )));
                }
                let text = tr!("membership.started", member = self.name);
                Some(match world.member(member) {
                    // The user has pressed the stage's *Start* button first.
                    Some(_) => NextStep::End(text),
                    None => NextStep::Act(Action::Join { member }, text),
                })
            }
            Kind::Remove { member, .. } if membership.was_removed(member) => {
                let found = world.member(member)?;
                let text = tr!("membership.stopped", member = self.name);
                Some(if found.server().is_none() {
                    NextStep::End(tr!("membership.not-running", member = self.name))
                } else if found.settings().paused {
                    // A paused process doesn't handle SIGTERM.
                    NextStep::Act(Action::Crash { member }, text)
                } else {
                    NextStep::Act(Action::Stop { member }, text)
                })
            }
            Kind::Remove { .. } => None,
        }
    }
}

/// Returns the `etcd` command line that starts the new `member` of a kubeadm cluster on `machine`.
fn tls_start_command(machine: NodeId, member: NodeId, membership: &ClusterMembership) -> String {
    let mut launch = Launch::control_plane(machine, MAX_MEMBERS);
    let mut peers = Vec::new();
    for (id, info) in membership.members() {
        let name = if id == member {
            &launch.name
        } else {
            &info.name
        };
        peers.extend(info.peer_urls.iter().map(|url| format!("{name}={url}")));
    }
    (launch.initial_cluster, launch.existing) = (peers.join(","), true);
    let mut flags = launch_flags(&launch);
    flags.push(("--data-dir", launch.data_dir));
    super::cluster_export::command_line(&flags)
}

fn join(world: &World, sentences: &[Vec<TextSpan>], separator: &str) -> String {
    let names = Names::from_world(world);
    let texts: Vec<String> = sentences.iter().map(|it| names.plain_text(it)).collect();
    texts.join(separator)
}
