//! Turns the events of a running v2 API command into output and an exit code.

use super::connect::fail_v2;
use super::curl;
use super::print::{failure_text, node_json, node_value, print_nodes};
use crate::events::error_text;
use crate::formatting::format_join_env;
use crate::json::to_go_json;
use crate::output::{Output, StopReason, Stream, exit};
use crate::printer::ChildCommand;
use crate::printer::v2::{HealthProgress, V2Printer, V2Subcommand};
use quorum_base::SharedSort;
use quorum_cluster::{
    CallResponseBody, ClientError, MemberInfo, ProgramError, ProgramEvent, ProgramExit, V2Failure,
};
use quorum_kv::{ResponseBody, V2Action, V2Event, V2Response};
use serde_json::json;

const REMOVE_MEMBER_DOCS_URL: &str = "https://github.com/etcd-io/etcd/blob/main/Documentation/runtime-configuration.md#remove-a-member";

/// The exit code when the server rejects a request.
const EXIT_SERVER_ERROR: u8 = 4;
/// The exit code of `cluster-health` when any member is unhealthy.
const EXIT_UNHEALTHY: u8 = 5;

impl V2Printer {
    /// Prints the output for an event of the client program. Returns `Err` when the command ends, even on success.
    pub(crate) fn handle_event(
        &mut self,
        event: &ProgramEvent,
        out: &mut Output,
    ) -> Result<(), StopReason> {
        match event {
            ProgramEvent::Answered { answer, .. } => match &answer.body {
                CallResponseBody::Store(response) => {
                    if let ResponseBody::V2(response) = &response.body {
                        return self.on_key_response(response, out);
                    }
                }
                CallResponseBody::V2(response) => return self.on_key_response(response, out),
                CallResponseBody::Members { member, members } => {
                    if let Some(request) = self.debug_request.take() {
                        curl::print_after_sync(out, members, &request);
                    }
                    return self.on_members(member.as_deref(), members, out);
                }
                CallResponseBody::Leader(leader) => self.print_members(leader.as_deref(), out),
                CallResponseBody::Health(healthy) => self.on_health_result(Ok(*healthy), out),
                _ => {}
            },
            ProgramEvent::Failed { endpoint, error } => {
                let message = match error {
                    ProgramError::V2(failure) => self.failure_text(endpoint, *failure),
                    ProgramError::Call(error) => error.to_string(),
                    _ => String::new(),
                };
                self.on_health_result(Err(format!("Get \"{endpoint}/health\": {message}")), out);
            }
            ProgramEvent::Ended(end) => {
                self.on_client_exit(end, out)?;
                return Err(StopReason::Exit(0));
            }
            _ => {}
        }
        Ok(())
    }

    fn failure_text(&self, endpoint: &str, failure: V2Failure) -> String {
        match failure {
            // A TLS-only server closes a plaintext connection without responding.
            V2Failure::Refused if self.tls_only_endpoints.iter().any(|url| url == endpoint) => {
                "EOF".into()
            }
            failure => failure_text(endpoint, failure),
        }
    }

    fn on_key_response(
        &mut self,
        response: &V2Response,
        out: &mut Output,
    ) -> Result<(), StopReason> {
        let event = match response {
            V2Response::Event(event) => event,
            // Errors are always plain text, regardless of `--output`.
            V2Response::Error(error) => return fail_v2(EXIT_SERVER_ERROR, &error.to_string()),
            V2Response::Synced => return Ok(()),
        };
        let node = &event.node;
        let simple = self.output_format == "simple";
        match &self.subcommand {
            V2Subcommand::Get if node.dir => {
                out.eprintln(&format!("{}: is a directory", node.key));
                return Err(StopReason::Exit(exit::ERROR));
            }
            V2Subcommand::List { dir_slash } if simple => {
                if !node.dir {
                    out.println(&node.key);
                }
                print_nodes(&node.nodes, *dir_slash, out);
            }
            V2Subcommand::Remove if node.dir && simple => {}
            V2Subcommand::SetDir if simple => {}
            V2Subcommand::Watch { .. } if node.dir => {}
            V2Subcommand::Watch { recursive, forever } => {
                if *recursive {
                    out.println(&format!("[{}] {}", event.action.name(), node.key));
                }
                self.print_key(event, out);
                if !forever {
                    return Err(StopReason::Exit(0));
                }
            }
            V2Subcommand::ExecWatch(_) if node.dir => {
                out.eprintln(&format!("Ignored dir {} change", node.key));
            }
            V2Subcommand::ExecWatch(command) => self.pending_spawns.push(ChildCommand {
                argv: command.clone(),
                env: vec![
                    ("ETCD_WATCH_ACTION", event.action.name().into()),
                    ("ETCD_WATCH_MODIFIED_INDEX", node.modified_index.to_string()),
                    ("ETCD_WATCH_KEY", node.key.clone()),
                    ("ETCD_WATCH_VALUE", node_value(node).to_owned()),
                ],
            }),
            _ => self.print_key(event, out),
        }
        Ok(())
    }

    /// Prints the key of a v2 response in the format selected by `--output`.
    fn print_key(&self, event: &V2Event, out: &mut Output) {
        let deleted = event.action == V2Action::Delete;
        let node = &event.node;
        let before = event.prev_node.as_ref();
        let value_before = format!("PrevNode.Value: {}", before.map_or("", node_value));
        match self.output_format.as_str() {
            "simple" if deleted => out.println(&value_before),
            "simple" => out.println(node_value(node)),
            "extended" => {
                out.println(&format!("Key: {}", node.key));
                out.println(&format!("Created-Index: {}", node.created_index));
                out.println(&format!("Modified-Index: {}", node.modified_index));
                if before.is_some() {
                    out.println(&value_before);
                }
                out.println(&format!("TTL: {}", node.ttl));
                out.println(&format!("Index: {}", event.etcd_index));
                if !deleted {
                    out.println("");
                    out.println(node_value(node));
                }
            }
            "json" => out.println(&to_go_json(&json!({
                "action": event.action.name(),
                "node": node_json(node),
                "prevNode": before.map(node_json),
            }))),
            other => out.eprintln(&format!("Unsupported output format: {other}")),
        }
    }

    fn on_members(
        &mut self,
        member: Option<&MemberInfo>,
        members: &[MemberInfo],
        out: &mut Output,
    ) -> Result<(), StopReason> {
        match &mut self.subcommand {
            V2Subcommand::MemberList(list) => *list = Some(members.to_vec()),
            V2Subcommand::MemberAdd {
                members: before @ None,
                ..
            } => *before = Some(members.to_vec()),
            V2Subcommand::MemberAdd {
                name,
                members: Some(all),
            } => {
                let Some(new) = member.or(members.last()) else {
                    return Ok(());
                };
                let id = new.id;
                if members.len() > 1 {
                    *all = members.to_vec();
                } else if all.iter().all(|member| member.id != id) {
                    all.push(new.clone());
                    all.shared_sort_by_key(|member| member.id);
                }
                out.println(&format!(
                    "Added member named {name} with ID {id:x} to cluster\n"
                ));
                out.print(Stream::Stdout, &format_join_env(name, id, all));
                out.println("ETCD_INITIAL_CLUSTER_STATE=\"existing\"");
            }
            V2Subcommand::MemberRemove { id_arg, exists } if exists.is_none() => {
                for member in members.iter().filter(|member| member.name == *id_arg) {
                    out.eprintln(&format!(
                        "Found a member named {id_arg}; if this is correct, please use its ID, eg:\n\tetcdctl member remove {:x}\n\
                         For more details, read the documentation at {REMOVE_MEMBER_DOCS_URL}\n",
                        member.id
                    ));
                }
                let mut ids = members.iter().map(|member| format!("{:x}", member.id));
                let found = ids.any(|id| id == *id_arg);
                *exists = Some(found);
                if !found {
                    let message = "Couldn't find a member in the cluster with an ID of";
                    out.eprintln(&format!("{message} {id_arg}."));
                    return Err(StopReason::Exit(exit::ERROR));
                }
            }
            V2Subcommand::ClusterHealth(progress) => {
                *progress = Some(HealthProgress {
                    all_members: members.to_vec(),
                    next_member_index: 0,
                    healthy_count: 0,
                });
            }
            _ => {}
        }
        Ok(())
    }

    /// Prints the output of `member list`, with `isLeader=true` on the line of `leader`.
    fn print_members(&self, leader: Option<&MemberInfo>, out: &mut Output) {
        let V2Subcommand::MemberList(Some(members)) = &self.subcommand else {
            return;
        };
        for member in members {
            let (id, peers) = (member.id, member.peer_urls.join(","));
            if member.name.is_empty() {
                out.println(&format!("{id:x}[unstarted]: peerURLs={peers}"));
                continue;
            }
            let (name, clients) = (&member.name, member.client_urls.join(","));
            let is_leader = leader.is_some_and(|leader| leader.id == id);
            out.println(&format!(
                "{id:x}: name={name} peerURLs={peers} clientURLs={clients} isLeader={is_leader}"
            ));
        }
    }

    /// Prints the `cluster-health` line for the member that was just checked, and moves on to the next member. `result`
    /// is whether the member is healthy, or the error if it is unreachable.
    fn on_health_result(&mut self, result: Result<bool, String>, out: &mut Output) {
        let V2Subcommand::ClusterHealth(Some(progress)) = &mut self.subcommand else {
            return;
        };
        report_unstarted_members(progress, out);
        let Some(member) = progress.all_members.get(progress.next_member_index) else {
            return;
        };
        let (id, urls) = (member.id, &member.client_urls);
        let url = urls.first().map_or("", |url| url);
        progress.next_member_index += 1;
        out.println(&match result {
            Ok(true) => {
                progress.healthy_count += 1;
                format!("member {id:x} is healthy: got healthy result from {url}")
            }
            Ok(false) => format!("member {id:x} is unhealthy: got unhealthy result from {url}"),
            Err(message) => format!(
                "failed to check the health of member {id:x} on {url}: {message}\n\
                 member {id:x} is unreachable: [{}] are all unreachable",
                urls.join(" ")
            ),
        });
    }

    fn on_client_exit(&mut self, end: &ProgramExit, out: &mut Output) -> Result<(), StopReason> {
        match (end, &mut self.subcommand) {
            (ProgramExit::Failed(error), _) => return self.fail_command(error, out),
            (ProgramExit::Interrupted, V2Subcommand::Watch { .. } | V2Subcommand::ExecWatch(_)) => {
            }
            (ProgramExit::Interrupted, _) => return Err(StopReason::Exit(exit::KILLED)),
            (ProgramExit::Done, V2Subcommand::ClusterHealth(Some(progress))) => {
                report_unstarted_members(progress, out);
                let all = progress.all_members.len();
                out.println(match progress.healthy_count {
                    healthy if healthy == all => "cluster is healthy",
                    0 => "cluster is unavailable",
                    _ => "cluster is degraded",
                });
                if progress.healthy_count != all {
                    return Err(StopReason::Exit(EXIT_UNHEALTHY));
                }
            }
            (ProgramExit::Done, V2Subcommand::MemberRemove { id_arg, .. }) => {
                out.println(&format!("Removed member {id_arg} from cluster"));
            }
            (ProgramExit::Done, V2Subcommand::MemberUpdate { id_arg }) => {
                out.println(&format!("Updated member with ID {id_arg} in cluster"));
            }
            (ProgramExit::Done, _) => {}
        }
        Ok(())
    }

    fn fail_command(&self, error: &ProgramError, out: &mut Output) -> Result<(), StopReason> {
        let mut detail = String::new();
        let mut refused_at_sync = false;
        let text = match error {
            ProgramError::Unavailable { at_sync, endpoints } => {
                let mut text = error_text(error);
                for (at, (endpoint, failure)) in endpoints.iter().enumerate() {
                    let line = format!("error #{at}: {}\n", self.failure_text(endpoint, *failure));
                    text += &format!("; {line}");
                    detail += &line;
                }
                // A connection that the server closed (EOF) doesn't count as refused.
                refused_at_sync = *at_sync && !detail.contains(": EOF\n");
                text
            }
            ProgramError::Call(ClientError::PeerUrlExists) => "membership: peerURL exists".into(),
            ProgramError::Call(ClientError::MemberNotFound) => "membership: ID not found".into(),
            other => error_text(other),
        };
        let mut code = EXIT_SERVER_ERROR;
        let message = match &self.subcommand {
            V2Subcommand::ClusterHealth(None) => {
                out.println("cluster may be unhealthy: failed to list members");
                None
            }
            _ if refused_at_sync => {
                code = exit::BAD_CONNECTION;
                None
            }
            V2Subcommand::MemberList(Some(_)) => Some(format!("Failed to get leader:  {text}")),
            V2Subcommand::MemberRemove { exists: None, .. } => Some(format!(
                "Error while verifying ID against known members: {text}"
            )),
            V2Subcommand::MemberRemove { id_arg, .. } => Some(format!(
                "Received an error trying to remove member {id_arg}: {text}"
            )),
            V2Subcommand::MemberList(None)
            | V2Subcommand::MemberAdd { .. }
            | V2Subcommand::MemberUpdate { .. } => Some(text.clone()),
            _ => None,
        };
        if let Some(message) = message {
            out.eprintln(&message);
            return Err(StopReason::Exit(exit::ERROR));
        }
        out.eprintln(&format!("Error:  {text}"));
        if !detail.is_empty() {
            out.eprintln(&detail);
        }
        Err(StopReason::Exit(code))
    }
}

fn report_unstarted_members(progress: &mut HealthProgress, out: &mut Output) {
    while let Some(member) = progress.all_members.get(progress.next_member_index)
        && member.client_urls.is_empty()
    {
        let id = member.id;
        out.println(&format!(
            "member {id:x} is unreachable: no available published client urls"
        ));
        progress.next_member_index += 1;
    }
}
