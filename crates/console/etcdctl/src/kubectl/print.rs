//! Prints the output of `kubectl` as in Kubernetes 1.33, the last version whose timeouts name etcd. Columns whose data
//! isn't simulated, such as `AGE`, are omitted.

use super::KubectlArgs;
use crate::output::{HINT_PREFIX, Output, StopReason, exit};
use quorum_cluster::kubernetes::{Kubectl, Objects, Resource, pod_name};
use quorum_cluster::{
    CallResponse, ClientError, ClientId, ProgramError, ProgramEvent, ProgramExit,
};
use quorum_kv::ResponseBody;

type Row = Vec<String>;

/// The start of the error if `kubectl scale` can't read the Deployment.
const SCALE_READ_ERROR: &str = "error: no objects passed to scale";

const TIMEOUT_HINT: &str = "this is the error of Kubernetes 1.33. Since 1.34, kubectl waits up to a minute, and then reports a timeout or INTERNAL_ERROR without naming etcd.";

const NODE_DOWN_HINT: &str = "the Pod's node is down. Real kubectl would keep waiting for that node, and list the Pod as Terminating. The demo removes it at once.";

impl KubectlArgs {
    /// Prints the output for one event of the running `kubectl` command, such as a response. Returns `Ok` while the
    /// command is still running, and `Err` once it has ended, even if it succeeded.
    pub(crate) fn handle_event(
        &self,
        event: &ProgramEvent,
        out: &mut Output,
    ) -> Result<(), StopReason> {
        let error = match event {
            ProgramEvent::Answered {
                answer: response, ..
            } => match self.print_response(response, out) {
                Ok(()) => return Ok(()),
                Err(error) => error,
            },
            ProgramEvent::Ended(ProgramExit::Done) => return Err(StopReason::Exit(0)),
            ProgramEvent::Ended(ProgramExit::Interrupted) => {
                return Err(StopReason::Exit(exit::KILLED));
            }
            ProgramEvent::Ended(ProgramExit::Failed(ProgramError::Call(error))) => {
                self.format_error(*error)
            }
            ProgramEvent::Ended(ProgramExit::Failed(_)) => {
                self.format_error(ClientError::ConnectionLost)
            }
            _ => return Ok(()),
        };
        out.eprintln(&error);
        Err(StopReason::Exit(exit::ERROR))
    }

    fn print_response(&self, reply: &CallResponse, out: &mut Output) -> Result<(), String> {
        let body = match (
            &self.command,
            reply.response().map(|response| &response.body),
        ) {
            // While the database is full, the delete is sent in a transaction.
            (Kubectl::DeletePod(_), Some(ResponseBody::Txn(txn))) => {
                txn.responses.first().map(|response| &response.body)
            }
            (_, body) => body,
        };
        match (&self.command, body) {
            (Kubectl::Get(resource), Some(ResponseBody::Range(range))) => {
                let objects = Objects::from_kvs(&range.kvs, reply.revision());
                return self.print_list(*resource, &objects, out);
            }
            (Kubectl::DeletePod(name), Some(ResponseBody::DeleteRange(result))) => {
                if result.deleted == 0 {
                    return Err(not_found_error("pods", name));
                }
                out.println(&format!("pod \"{name}\" deleted"));
                if self.is_node_down {
                    out.hint(NODE_DOWN_HINT);
                }
            }
            (_, Some(ResponseBody::Txn(txn))) if txn.succeeded => {
                out.println("deployment.apps/shop scaled");
            }
            _ => {
                return Err(format!(
                    "{SCALE_READ_ERROR} deployments.apps \"shop\" not found"
                ));
            }
        }
        Ok(())
    }

    /// Returns the message that `kubectl` prints when its request to etcd fails with `error`.
    fn format_error(&self, error: ClientError) -> String {
        match error {
            // The load balancer has no API server to forward to, or has lost its connection to one.
            ClientError::ConnectionLost => "Unable to connect to the server: EOF".to_owned(),
            ClientError::DeadlineExceeded | ClientError::RequestTimedOut => {
                // `scale` reads before it writes, so without a quorum its read fails.
                let prefix = match self.command {
                    Kubectl::Scale(_) => SCALE_READ_ERROR,
                    _ => "Error from server:",
                };
                let error = ClientError::RequestTimedOut;
                format!("{prefix} {error}\n{HINT_PREFIX}{TIMEOUT_HINT}")
            }
            error => format!("Error from server: {error}"),
        }
    }

    fn print_list(
        &self,
        resource: Resource,
        objects: &Objects,
        out: &mut Output,
    ) -> Result<(), String> {
        let (kind, heading, mut rows): (&str, &[&str], Vec<Row>) = match resource {
            Resource::Nodes => ("nodes", &["NAME", "STATUS"], node_rows(objects)),
            Resource::Deployments => {
                let heading = &["NAME", "READY", "UP-TO-DATE", "AVAILABLE"];
                ("deployments.apps", heading, deployment_rows(objects))
            }
            _ if self.wide => {
                let heading = &["NAME", "READY", "STATUS", "NODE"];
                ("pods", heading, pod_rows(objects))
            }
            _ => ("pods", &["NAME", "READY", "STATUS"], pod_rows(objects)),
        };
        rows.retain(|row| self.object_name.as_ref().is_none_or(|name| row[0] == *name));
        match &self.object_name {
            _ if !rows.is_empty() => print_table(heading, &rows, out),
            Some(name) => return Err(not_found_error(kind, name)),
            None if resource == Resource::Nodes => out.eprintln("No resources found"),
            None => out.eprintln("No resources found in default namespace."),
        }
        Ok(())
    }
}

pub(super) fn not_found_error(kind: &str, name: &str) -> String {
    format!("Error from server (NotFound): {kind} \"{name}\" not found")
}

/// Returns the rows of `kubectl get pods`. A Pod on a crashed node stays `Running`, because only its kubelet updates
/// the status.
fn pod_rows(objects: &Objects) -> Vec<Row> {
    let rows = objects.pods.iter().map(|(number, pod)| {
        let (ready, status) = if objects.has_started(pod) {
            ("1/1", "Running")
        } else {
            ("0/1", "Pending")
        };
        let worker = pod.worker.map(|index| ClientId::worker(index).to_string());
        let worker = worker.unwrap_or_else(|| "<none>".to_owned());
        vec![pod_name(*number), ready.into(), status.into(), worker]
    });
    rows.collect()
}

fn node_rows(objects: &Objects) -> Vec<Row> {
    let rows = objects.nodes.iter().filter_map(|(number, node)| {
        let status = if node.ready? { "Ready" } else { "NotReady" };
        Some(vec![ClientId::worker(*number).to_string(), status.into()])
    });
    rows.collect()
}

fn deployment_rows(objects: &Objects) -> Vec<Row> {
    let (pods, available) = (objects.pods.len(), objects.available_pods().len());
    let row = |desired: u64| {
        let ready = format!("{available}/{desired}");
        let (pods, available) = (pods.to_string(), available.to_string());
        vec!["shop".into(), ready, pods, available]
    };
    objects.wanted.map(row).into_iter().collect()
}

/// Prints a left-aligned table with three spaces between columns. Cells without a heading are omitted.
pub(super) fn print_table(heading: &[&str], rows: &[Row], out: &mut Output) {
    let heading: Row = heading.iter().map(|name| (*name).to_owned()).collect();
    let all = || [&heading].into_iter().chain(rows);
    let width = |column: usize| all().map(|row| row[column].len()).max().unwrap_or(0);
    for row in all() {
        let cell = |column: usize| format!("{:1$}   ", row[column], width(column));
        out.println((0..heading.len()).map(cell).collect::<String>().trim_end());
    }
}
