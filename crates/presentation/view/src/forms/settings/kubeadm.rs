//! Sets up a cluster like a kubeadm control plane, with TLS certificates and Kubernetes objects under `/registry`.

use quorum_cluster::{
    Action, ActionError, Call, ClientId, ClientSubcommand, DataChange, Launch, Member, Program,
    Security, World, default_data_dir, default_name, with_tls_prefix,
};
use quorum_kv::{PutRequest, Request, RequestOp, TxnRequest};
use quorum_raft::NodeId;
use quorum_timeline::Session;

/// The etcd key and kind of each sample Kubernetes object. They are stored as JSON; a real API server uses protobuf.
const SAMPLE_KUBERNETES_OBJECTS: [(&str, &str); 14] = [
    ("/registry/namespaces/default", "Namespace"),
    ("/registry/namespaces/kube-system", "Namespace"),
    ("/registry/minions/controlplane", "Node"),
    ("/registry/minions/worker-1", "Node"),
    ("/registry/pods/kube-system/etcd-controlplane", "Pod"),
    (
        "/registry/pods/kube-system/kube-apiserver-controlplane",
        "Pod",
    ),
    ("/registry/pods/default/web-1", "Pod"),
    ("/registry/pods/default/web-2", "Pod"),
    ("/registry/deployments/default/web", "Deployment"),
    ("/registry/services/specs/default/kubernetes", "Service"),
    ("/registry/services/specs/default/web", "Service"),
    ("/registry/configmaps/kube-system/coredns", "ConfigMap"),
    ("/registry/secrets/default/database", "Secret"),
    ("/registry/leases/kube-node-lease/worker-1", "Lease"),
];

/// The limit on the steps of the set-up. With some options, the cluster never elects a leader.
const MAX_SETUP_STEPS: u64 = 20_000;

/// Relaunches the members of a new session as a kubeadm control plane, and writes sample Kubernetes objects.
///
/// # Errors
/// Returns the error of the first action that fails, which can happen if the session is not new.
pub fn set_up_by_kubeadm(session: &mut Session) -> Result<(), ActionError> {
    let machines: Vec<NodeId> = session.options().member_ids().collect();
    let launches = machines.iter();
    let launches = launches.map(|machine| Launch::control_plane(*machine, machines.len()));
    let launches: Vec<Launch> = launches.collect();
    let endpoints = launches.iter().flat_map(|launch| &launch.client_urls);
    let endpoints = endpoints.map(|url| with_tls_prefix(url, Security::Trusted));
    let puts = SAMPLE_KUBERNETES_OBJECTS.map(|(key, kind)| {
        let name = key.rsplit('/').next().unwrap_or_default();
        let value = format!(r#"{{"kind":"{kind}","metadata":{{"name":"{name}"}}}}"#);
        RequestOp::Put(PutRequest {
            key: key.into(),
            value: value.into(),
            ..PutRequest::default()
        })
    });
    let request = Request::Txn(TxnRequest {
        success: puts.into(),
        ..TxnRequest::default()
    });
    let program = Program::new(
        endpoints.collect(),
        ClientSubcommand::Patient(Call::Store(request)),
    );
    let crashes = machines.iter().map(|&member| Action::Crash { member });
    let removals = machines.iter().map(|machine| {
        let data_dir = default_data_dir(&default_name(*machine));
        let change = Box::new(DataChange::Remove(data_dir));
        Action::Data { change }
    });
    let starts = machines.iter().zip(launches);
    let starts = starts.map(|(machine, launch)| Action::Launch {
        machine: *machine,
        launch: Box::new(launch),
    });
    let writes = Action::Run {
        client: ClientId(0),
        program: Box::new(program),
        typed: "kubectl apply -f course.yaml".to_owned(),
    };
    let mut actions = crashes.chain(removals).chain(starts).chain([writes]);
    actions.try_for_each(|action| session.act(action))
}

/// Sets up a kubeadm control plane, and runs the session until every member has the sample Kubernetes objects, so that
/// the first command or backup sees them.
///
/// # Errors
/// Returns the error of the first action that fails, which can happen if the session is not new.
pub fn run_kubeadm_startup(session: &mut Session) -> Result<(), ActionError> {
    set_up_by_kubeadm(session)?;
    let has_objects = |member: &Member| {
        member
            .server()
            .is_some_and(|it| it.store().iter().next().is_some())
    };
    let is_ready =
        |world: &World| world.members().all(has_objects) && world.programs().next().is_none();
    while !is_ready(session.world()) && session.steps() < MAX_SETUP_STEPS && session.step() {}
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::LinkView;
    use quorum_cluster::{Address, Certificates, WorldOptions};

    #[test]
    fn every_member_stores_the_objects_after_setup() {
        for members in [1, 3, 7] {
            let mut session = Session::new(WorldOptions::with_members(members), 1).unwrap();
            run_kubeadm_startup(&mut session).unwrap();
            let world = session.world();
            let servers = world.members().map(|member| member.server().unwrap());
            let stores: Vec<_> = servers
                .map(|server| server.store().iter().count())
                .collect();
            assert_eq!(stores, vec![SAMPLE_KUBERNETES_OBJECTS.len(); members]);
            let first = world.member_on_machine(NodeId(1)).unwrap();
            let name = if members == 1 { "controlplane" } else { "cp1" };
            assert_eq!(first.name(), name);
            assert!(!session.checker().is_violated());
        }
    }

    /// Returns a three-member control plane in which the certificates of machine 2 have just expired.
    fn session_with_expired_certificates() -> Session {
        let mut session = Session::new(WorldOptions::with_members(3), 1).unwrap();
        set_up_by_kubeadm(&mut session).unwrap();
        session.advance(2_000_000);
        let certificates = Certificates {
            machine: 2,
            expired: true,
        };
        let change = Box::new(DataChange::Certificates(certificates));
        session.act(Action::Data { change }).unwrap();
        session
    }

    #[test]
    fn expired_certificates_show_only_on_their_member() {
        let session = session_with_expired_certificates();
        let expired = crate::frame(&session).members.into_iter();
        let expired: Vec<bool> = expired
            .map(|member| member.machine.has_expired_certificates)
            .collect();
        assert_eq!(expired, [false, true, false]);
    }

    #[test]
    fn member_with_expired_certificate_does_not_count_for_quorum() {
        let mut session = session_with_expired_certificates();
        let member = session.world().member_on_machine(NodeId(2)).unwrap().id();
        let frame = crate::frame(&session);
        assert_eq!(frame.health.reachable, 3, "existing connections stay open");
        assert!(frame.faulty_links.is_empty());
        session.act(Action::Crash { member }).unwrap();
        session.act(Action::Restart { member }).unwrap();
        session.advance(2_000_000);
        let frame = crate::frame(&session);
        assert_eq!(frame.health.reachable, 2);
        let member = Address::Member(member);
        let is_shut_out = |link: &LinkView| {
            let is_its_link = link.from == member || link.to == member;
            link.is_tls_rejected && !link.cut && is_its_link && link.label == "certificates expired"
        };
        assert_eq!(frame.faulty_links.len(), 4, "two peers, both directions");
        assert!(
            frame.faulty_links.iter().all(is_shut_out),
            "{:?}",
            frame.faulty_links
        );
    }
}
