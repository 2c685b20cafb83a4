//! TLS on a kubeadm cluster: the `--cert`, `--key` and `--cacert` flags, trust checks, and `kubeadm certs`.

use super::command::Invocation;
use super::env::Env;
use super::output::{Output, StopReason, exit, fail};
use super::pki::{Pem, is_etcd_ca, load_key_pair};
use quorum_cluster::{Certificates, DataChange, Security};

/// The warning that etcd's client logs when a request times out because the server's certificate has expired. The real
/// line also includes the expiry date, which isn't simulated.
pub(super) const CERT_EXPIRED_LOG: &str = r#"{"level":"warn","logger":"etcd-client","caller":"v3/retry_interceptor.go","msg":"retrying of unary invoker failed","attempt":0,"error":"rpc error: code = DeadlineExceeded desc = latest balancer error: last connection error: connection error: desc = \"transport: authentication handshake failed: tls: failed to verify certificate: x509: certificate has expired or is not yet valid\""}"#;

/// A client's TLS settings, derived from its command-line flags.
#[derive(Clone, Copy, Debug)]
pub(super) struct TlsConfig {
    /// Whether to use TLS for endpoints that have no `http://` or `https://` scheme.
    uses_tls: bool,
    trusts_server: bool,
    is_client_trusted: bool,
}

impl TlsConfig {
    /// Reads the TLS flags, checking the `--cert`, `--key` and `--cacert` files in the same order as etcdctl.
    pub(crate) fn from_flags(call: &Invocation) -> Result<TlsConfig, StopReason> {
        let [cert, key, ca] = ["cert", "key", "cacert"].map(|flag| call.flag_text(flag));
        let read = |path: &str| call.env.read_pem(path, path);
        let identity = load_key_pair(cert, key, &read).or_else(|why| fail(exit::BAD_ARGS, why))?;
        let has_etcd_ca = is_etcd_ca(ca, &read).or_else(|why| fail(exit::BAD_ARGS, why))?;
        let skips_verify = call.flag_bool("insecure-skip-tls-verify");
        let is_plain = cert.is_empty() && ca.is_empty() && call.flag_bool("insecure-transport");
        Ok(TlsConfig {
            uses_tls: !is_plain || skips_verify && call.release().skip_verify_implies_tls,
            trusts_server: skips_verify || has_etcd_ca,
            is_client_trusted: identity.is_some_and(Pem::is_signed_by_etcd_ca),
        })
    }

    /// Returns whether a connection to `endpoint` uses TLS and, if so, whether both sides trust each other.
    pub(crate) fn connection_security(self, endpoint: &str) -> Security {
        let with_tls = match endpoint.split_once("://") {
            Some((scheme, _)) => scheme.eq_ignore_ascii_case("https"),
            None => self.uses_tls,
        };
        match (with_tls, self.trusts_server && self.is_client_trusted) {
            (false, _) => Security::Plain,
            (true, true) => Security::Trusted,
            (true, false) => Security::Untrusted,
        }
    }
}

/// The etcd certificates that `kubeadm certs renew` can renew, as
/// `(name on the command line, description in the output)`.
const RENEWABLE_CERTS: [(&str, &str); 4] = [
    (
        "apiserver-etcd-client",
        "certificate the apiserver uses to access etcd",
    ),
    (
        "etcd-healthcheck-client",
        "certificate for liveness probes to healthcheck etcd",
    ),
    (
        "etcd-peer",
        "certificate for etcd nodes to communicate with each other",
    ),
    ("etcd-server", "certificate for serving etcd"),
];

/// Runs `kubeadm certs check-expiration` or `kubeadm certs renew`. Returns the changes to apply to the cluster, or an
/// error message.
pub(super) fn run_kubeadm(
    args: &[String],
    env: &Env,
    out: &mut Output,
) -> Result<Vec<DataChange>, String> {
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    let expired = env.has_expired_certs(env.current_machine());
    match args[..] {
        _ if !env.is_control_plane() => {
            Err("kubeadm: command not found. This is not a control plane node".to_owned())
        }
        ["certs", "check-expiration", ..] => {
            let left = if expired {
                "<invalid>".to_owned()
            } else {
                format!("{}d", env.cert_days_left())
            };
            out.println("CERTIFICATE               EXPIRES        RESIDUAL TIME   CERTIFICATE AUTHORITY   EXTERNALLY MANAGED");
            for (name, _) in RENEWABLE_CERTS {
                out.println(&format!(
                    "{name:<26}no date here   {left:<16}etcd-ca                 no      "
                ));
            }
            out.println(
                "\nCERTIFICATE AUTHORITY   EXPIRES        RESIDUAL TIME   EXTERNALLY MANAGED",
            );
            out.println("etcd-ca                 no date here   years           no      ");
            Ok(Vec::new())
        }
        ["certs", "renew", target, ..] => {
            let all = RENEWABLE_CERTS.iter();
            let renewed = all.filter(|(name, _)| target == "all" || *name == target);
            let renewed: Vec<_> = renewed.collect();
            if renewed.is_empty() {
                let names = RENEWABLE_CERTS.map(|(name, _)| name).join(", ");
                return Err(format!("kubeadm certs renew: choose from all, {names}"));
            }
            for (_, description) in &renewed {
                out.println(&format!("{description} renewed"));
            }
            if target == "all" {
                out.println("\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.");
            }
            // Only renewing the server certificate makes connections work again.
            let renews_server = renewed.len() == RENEWABLE_CERTS.len() || *target == *"etcd-server";
            let change = DataChange::Certificates(Certificates {
                machine: env.current_machine().0,
                expired: false,
            });
            let changes = (expired && renews_server).then_some(change);
            Ok(changes.into_iter().collect())
        }
        _ => Err("usage: kubeadm certs check-expiration, or kubeadm certs renew all".to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use crate::{LineResult, Shell, Stream};
    use quorum_cluster::{
        Action, Certificates, ClientError, DataChange, Launch, ProgramError, ProgramEvent,
        ProgramExit, World, WorldOptions,
    };
    use quorum_raft::NodeId;

    /// Returns a shell on a kubeadm control plane node, optionally with expired certificates.
    fn control_plane_shell(expired: bool) -> Shell {
        let mut world = World::new(WorldOptions::with_members(1), 1).unwrap();
        let (machine, launch) = (NodeId(1), Box::new(Launch::kubeadm()));
        world.act(Action::Crash { member: machine }).unwrap();
        world.act(Action::Launch { machine, launch }).unwrap();
        if expired {
            let machine = machine.0;
            let change = DataChange::Certificates(Certificates { machine, expired });
            let change = Box::new(change);
            world.act(Action::Data { change }).unwrap();
        }
        let mut shell = Shell::new();
        shell.env.set_endpoint(Some("127.0.0.1:2379".to_owned()));
        shell.env.sync_with(&world);
        shell
    }

    fn stdout_of(shell: &mut Shell, line: &str) -> String {
        match shell.enter(line) {
            LineResult::Done(output, _)
            | LineResult::Started(_, crate::ProcessEffects { output, .. }) => {
                output.stream_text(Stream::Stdout)
            }
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn kubeadm_prints_its_tables() {
        let table = "\
CERTIFICATE               EXPIRES        RESIDUAL TIME   CERTIFICATE AUTHORITY   EXTERNALLY MANAGED
apiserver-etcd-client     no date here   364d            etcd-ca                 no      
etcd-healthcheck-client   no date here   364d            etcd-ca                 no      
etcd-peer                 no date here   364d            etcd-ca                 no      
etcd-server               no date here   364d            etcd-ca                 no      

CERTIFICATE AUTHORITY   EXPIRES        RESIDUAL TIME   EXTERNALLY MANAGED
etcd-ca                 no date here   years           no      
";
        let line = "kubeadm certs check-expiration";
        assert_eq!(stdout_of(&mut control_plane_shell(false), line), table);
        let expired = table.replace("364d     ", "<invalid>");
        let mut shell = control_plane_shell(true);
        assert_eq!(stdout_of(&mut shell, line), expired);
        let renewed = stdout_of(&mut shell, "kubeadm certs renew all");
        let advice = "certificate for serving etcd renewed\n\nDone renewing certificates. You must restart the kube-apiserver";
        assert!(renewed.contains(advice), "{renewed}");
        let renewed = stdout_of(&mut shell, "kubeadm certs renew etcd-server");
        assert_eq!(renewed, "certificate for serving etcd renewed\n");
    }

    #[test]
    fn ls_lists_certificates_only_on_control_plane() {
        let etcd = "ca.crt\nca.key\nhealthcheck-client.crt\nhealthcheck-client.key\npeer.crt\npeer.key\nserver.crt\nserver.key\n";
        let mut shell = control_plane_shell(false);
        assert_eq!(stdout_of(&mut shell, "ls /etc/kubernetes/pki/etcd"), etcd);
        let listing = stdout_of(&mut shell, "ls /etc/kubernetes");
        assert_eq!(listing, "manifests\npki\n");
        assert_eq!(stdout_of(&mut Shell::new(), "ls /etc"), "");
    }

    #[test]
    fn client_logs_expired_certificate_on_tls_timeout() {
        let timeout = ProgramError::Call(ClientError::DeadlineExceeded);
        let timeout = ProgramEvent::Ended(ProgramExit::Failed(timeout));
        let secured = "etcdctl --endpoints=https://127.0.0.1:2379 get a";
        let plain = "etcdctl --endpoints=http://127.0.0.1:2379 get a";
        let other_port = "etcdctl --endpoints=https://127.0.0.1:22379 get a";
        for (expired, line, expected) in [
            (true, secured, true),
            (false, secured, false),
            (true, plain, false),
            (true, other_port, false),
        ] {
            let LineResult::Started(mut process, _) = control_plane_shell(expired).enter(line)
            else {
                panic!("the command should start a process");
            };
            let errors = process
                .handle_event(0, &timeout)
                .output
                .stream_text(Stream::Stderr);
            let found = errors.contains("x509: certificate has expired or is not yet valid");
            assert_eq!(found, expected, "{line}: {errors}");
            assert!(errors.ends_with("Error: context deadline exceeded\n"));
        }
    }
}
