//! Items that exist only because they were released. The project itself uses none of them.

use crate::action::{Action, Links};
use crate::action_error::ActionError;
use crate::address::Address;
use crate::call::{CallResponse, WatchResponse};
use crate::client::{ClientError, ClientId, Operation, OperationId};
use crate::endpoint::{Security, strip_tls_prefix, with_tls_prefix};
use crate::fault::{MemberFault, backup_data_dir};
use crate::flags::member_flags;
use crate::identity::{
    DataDirOwner, MemberInfo, default_client_url, default_name, default_peer_url,
};
use crate::kubernetes::{Kubectl, KubernetesStatus, Objects, Pod, Timings};
use crate::launch::{InitialCluster, Launch, default_data_dir};
use crate::member::{
    ClusterMembership, Directory, Member, Server, StateSnapshot, SyncCompletion, WalRecord,
};
use crate::options::WorldOptions;
use crate::program::{ProcessId, Program, RpcId};
use crate::trace::{Packet, SharedPacket};
use crate::violation::Property;
use crate::workload::Workload;
use crate::world::World;
use quorum_base::{Phrase, Value};
use quorum_kv::{KeyValue, LeaseId, Revision};
use quorum_raft::{ConfState, NodeId, Payload, PersistentState, SnapshotData};
use quorum_sim::{DiskOptions, Flight, FlightId, SimTime};

quorum_base::deprecated_aliases! {
    "Workload" => pub type Load = Workload;
    "WorkloadError" => pub use crate::workload::WorkloadError as LoadError;
    "CallResponse" => pub type Answer = CallResponse;
    "CallResponseBody" => pub use crate::call::CallResponseBody as AnswerBody;
    "WatchResponse" => pub type WatchAnswer = WatchResponse;
    "Observation" => pub use crate::observation::Observation as Claim;
    "RecoveryMethod" => pub use crate::observation::RecoveryMethod as Loss;
    "CommandKind" => pub use crate::command::CommandKind as Order;
    "with_tls_prefix" => pub fn secured(endpoint: &str, security: Security) -> String { with_tls_prefix(endpoint, security) }
    "strip_tls_prefix" => pub fn as_typed(endpoint: &str) -> &str { strip_tls_prefix(endpoint) }
    "backup_data_dir" => pub fn kept_data_dir(member: NodeId) -> String { backup_data_dir(member) }
    "member_flags" => pub fn flags(world: &World, member: NodeId) -> Vec<(&'static str, String)> { member_flags(world, member) }
    "DataDirOwner" => pub type Owner = DataDirOwner;
    "default_name" => pub fn usual_name(member: NodeId) -> String { default_name(member) }
    "default_peer_url" => pub fn usual_peer_url(member: NodeId) -> String { default_peer_url(member) }
    "default_client_url" => pub fn usual_client_url(member: NodeId) -> String { default_client_url(member) }
    "default_data_dir" => pub fn usual_data_dir(name: &str) -> String { default_data_dir(name) }
    "WalRecord" => pub type Record = WalRecord;
    "SyncCompletion" => pub type Receipt = SyncCompletion;
    "ClusterMembership" => pub type Roster = ClusterMembership;
    "StateSnapshot" => pub type StateCopy = StateSnapshot;
    "ProcessId" => pub use crate::program::ProcessId as RunId;
    "RpcId" => pub type Question = RpcId;
    "ClientSubcommand" => pub use crate::program::ClientSubcommand as Job;
    "V2ClientSubcommand" => pub use crate::program::V2ClientSubcommand as V2Job;
    "ProgramExit" => pub use crate::program::ProgramExit as End;
    "kubernetes" => pub mod shop { pub use crate::kubernetes::*; }
    "TraceEventKind" => pub use crate::trace::TraceEventKind as Fact;
    "StreamRequest" => pub use crate::trace::StreamRequest as Upstream;
}

impl Action {
    quorum_base::deprecated_aliases! {
        "Action::target_worker" => pub fn worker(&self) -> Option<ClientId> { self.target_worker() }
    }
}

impl ActionError {
    quorum_base::deprecated_aliases! {
        "ActionError::is_permanent" => pub fn is_for_good(&self) -> bool { self.is_permanent() }
    }
}

impl ClientError {
    quorum_base::deprecated_aliases! {
        "ClientError::is_definite_failure" => pub fn is_certain(self) -> bool { self.is_definite_failure() }
    }
}

impl ClientId {
    quorum_base::deprecated_aliases! {
        "ClientId::is_kube_component" => pub fn is_resident(self) -> bool { self.is_kube_component() }
        "ClientId::is_kubernetes_client" => pub fn is_of_shop(self) -> bool { self.is_kubernetes_client() }
    }
}

impl ClusterMembership {
    quorum_base::deprecated_aliases! {
        "ClusterMembership::record_count" => pub fn records(&self) -> u64 { self.record_count() }
    }
}

impl Directory {
    quorum_base::deprecated_aliases! {
        "Directory::persistent_state" => pub fn stored(&self) -> PersistentState { self.persistent_state() }
    }
}

impl InitialCluster {
    quorum_base::deprecated_aliases! {
        "InitialCluster::parse" => pub fn read(flag: &str) -> Result<InitialCluster, String> { Self::parse(flag) }
        "InitialCluster::check_has_member" => pub fn has(&self, name: &str) -> Result<(), String> { self.check_has_member(name) }
        "InitialCluster::check_advertised_urls" => pub fn advertises(&self, name: &str, urls: &[String]) -> Result<(), String> { self.check_advertised_urls(name, urls) }
    }
}

impl Kubectl {
    quorum_base::deprecated_aliases! {
        "Kubectl::is_kubectl_program" => pub fn has_made(program: &Program) -> bool { Self::is_kubectl_program(program) }
    }
}

impl KubernetesStatus {
    quorum_base::deprecated_aliases! {
        "KubernetesStatus::running_pods" => pub fn running(&self) -> usize { self.running_pods() }
        "KubernetesStatus::serving_pods" => pub fn served(&self) -> usize { self.serving_pods() }
        "KubernetesStatus::dead_endpoints" => pub fn waiting(&self) -> usize { self.dead_endpoints() }
    }
}

impl Launch {
    quorum_base::deprecated_aliases! {
        "Launch::for_machine" => pub fn usual(machine: NodeId, options: &WorldOptions) -> Launch { Self::for_machine(machine, options) }
    }
}

impl Links {
    quorum_base::deprecated_aliases! {
        "Links::contains" => pub fn has(&self, from: NodeId, to: NodeId) -> bool { self.contains(from, to) }
    }
}

impl Member {
    quorum_base::deprecated_aliases! {
        "Member::data_dir_owner" => pub fn owner(&self) -> DataDirOwner { self.data_dir_owner() }
        "Member::launch_config" => pub fn launch(&self) -> Option<&Launch> { self.launch_config() }
        "Member::clone_data_directory" => pub fn directory(&self) -> Directory { self.clone_data_directory() }
        "Member::persistent_state" => pub fn stored(&self) -> &PersistentState { self.persistent_state() }
    }
}

impl MemberFault {
    quorum_base::deprecated_aliases! {
        "MemberFault::recovery_steps" => pub fn remedies(disk: DiskOptions) -> impl Iterator<Item = MemberFault> + Clone { Self::recovery_steps(disk) }
        "MemberFault::SCRIPT_KEYWORDS" => pub const WORDS: [(&str, MemberFault); 16] = Self::SCRIPT_KEYWORDS;
    }
}

impl Objects {
    quorum_base::deprecated_aliases! {
        "Objects::from_kvs" => pub fn of(kvs: &[KeyValue], revision: Revision) -> Objects { Self::from_kvs(kvs, revision) }
        "Objects::available_pods" => pub fn available(&self) -> Vec<u64> { self.available_pods() }
        "Objects::pods_on_worker" => pub fn pods_of(&self, worker: u8) -> impl Iterator<Item = u64> { self.pods_on_worker(worker) }
    }
}

impl OperationId {
    quorum_base::deprecated_aliases! {
        "OperationId::from_payload" => pub fn of(entry: &Payload) -> Option<OperationId> { Self::from_payload(entry) }
    }
}

impl Packet {
    quorum_base::deprecated_aliases! {
        "Packet::carries_request" => pub fn asks_for(&self, wanted: OperationId) -> bool { self.carries_request(wanted) }
    }
}

impl Pod {
    quorum_base::deprecated_aliases! {
        "Pod::is_serving" => pub fn serves(&self) -> bool { self.is_serving() }
        "Pod::is_dead_endpoint" => pub fn keeps_waiting(&self) -> bool { self.is_dead_endpoint() }
    }
}

impl Program {
    quorum_base::deprecated_aliases! {
        "Program::MAX_ENDPOINTS_OR_WATCHES" => pub const MAX_PARTS: usize = Self::MAX_ENDPOINTS_OR_WATCHES;
    }
}

impl Property {
    quorum_base::deprecated_aliases! {
        "Property::violation_message" => pub fn violated(self, earlier: Value, later: Value) -> Phrase { self.violation_message(earlier, later) }
    }
}

impl Server {
    quorum_base::deprecated_aliases! {
        "Server::lease_expiry_tick" => pub fn lease_ends(&self, id: LeaseId) -> Option<u64> { self.lease_expiry_tick(id) }
        "Server::membership" => pub fn roster(&self) -> &ClusterMembership { self.membership() }
        "Server::inbox_len" => pub fn waiting(&self) -> usize { self.inbox_len() }
        "Server::tick_count" => pub fn ticked(&self) -> u64 { self.tick_count() }
    }
}

impl StateSnapshot {
    quorum_base::deprecated_aliases! {
        "StateSnapshot::from_snapshot_data" => pub fn of(data: &SnapshotData) -> Option<StateSnapshot> { Self::from_snapshot_data(data) }
    }
}

impl Timings {
    quorum_base::deprecated_aliases! {
        "Timings::from_options" => pub fn of(options: &WorldOptions) -> Timings { Self::from_options(options) }
    }
}

impl World {
    quorum_base::deprecated_aliases! {
        "World::workload_of" => pub fn load_of(&self, client: ClientId) -> Option<&Workload> { self.workload_of(client) }
        "World::unstarted_members" => pub fn unstarted(&self) -> Vec<(NodeId, String)> { self.unstarted_members() }
        "World::membership" => pub fn roster(&self) -> Vec<(NodeId, MemberInfo)> { self.membership() }
        "World::has_expired_certificates" => pub fn has_expired(&self, machine: NodeId) -> bool { self.has_expired_certificates(machine) }
        "World::tls_allows_traffic" => pub fn trust(&self, a: NodeId, b: NodeId) -> bool { self.tls_allows_traffic(a, b) }
        "World::data_dirs" => pub fn directories(&self) -> Vec<(String, bool, Directory)> { self.data_dirs() }
        "World::data_dir_holder" => pub fn holder(&self, directory: &str) -> Option<NodeId> { self.data_dir_holder(directory) }
        "World::member_on_machine" => pub fn on_machine(&self, machine: NodeId) -> Option<&Member> { self.member_on_machine(machine) }
        "World::not_serving_reason" => pub fn complaint(&self, id: NodeId) -> Option<&'static str> { self.not_serving_reason(id) }
        "World::conf_state" => pub fn conf(&self) -> ConfState { self.conf_state() }
        "World::is_membership_stable" => pub fn is_settled(&self) -> bool { self.is_membership_stable() }
        "World::removed_members" => pub fn removed(&self) -> Vec<NodeId> { self.removed_members() }
        "World::visible_members" => pub fn present(&self) -> impl Iterator<Item = &Member> { self.visible_members() }
        "World::messages_in_flight" => pub fn flights(&self) -> impl Iterator<Item = (FlightId, &Flight<Address, SharedPacket>)> { self.messages_in_flight() }
        "World::pending_operations" => pub fn waiting(&self) -> impl Iterator<Item = &Operation> { self.pending_operations() }
        "World::share_memory" => pub fn share(&mut self) { self.share_memory() }
        "World::is_converged" => pub fn is_level(&self) -> bool { self.is_converged() }
        "World::next_retry_time" => pub fn next_try(&self, operation: OperationId) -> Option<SimTime> { self.next_retry_time(operation) }
        "World::next_process_id" => pub fn next_run(&self) -> ProcessId { self.next_process_id() }
        "World::resolve_endpoint" => pub fn listener(&self, endpoint: &str) -> Option<NodeId> { self.resolve_endpoint(endpoint) }
        "World::has_kubernetes" => pub fn has_shop(&self) -> bool { self.has_kubernetes() }
        "World::kubernetes_status" => pub fn shop(&self) -> Option<KubernetesStatus> { self.kubernetes_status() }
        "World::scheduled_actions" => pub fn plans(&self) -> impl Iterator<Item = (&Action, SimTime)> { self.scheduled_actions() }
        "World::is_write_available" => pub fn takes_writes(&self) -> bool { self.is_write_available() }
        "World::is_write_in_flight" => pub fn is_under_way(&self, write: OperationId) -> bool { self.is_write_in_flight(write) }
        "World::advance_to_if_idle" => pub fn wait_until(&mut self, time: SimTime) -> bool { self.advance_to_if_idle(time) }
    }
}

#[doc(hidden)]
#[deprecated = "renamed to `localized_enums`"]
#[macro_export]
macro_rules! sentences {
    ($($input:tt)*) => { $crate::localized_enums! { $($input)* } };
}

/// Deprecated items of [`crate::kubernetes`].
pub(crate) mod kubernetes {
    use crate::kubernetes::{KubernetesStatus, Timings, is_lease_key};

    quorum_base::deprecated_aliases! {
        "KubernetesStatus" => pub type Shop = KubernetesStatus;
        "is_lease_key" => pub fn is_lease(key: &[u8]) -> bool { is_lease_key(key) }
        "Timings" => pub type Times = Timings;
    }
}
