//! Prints the results of commands of the version 2 API.

use super::connect::fail2;
use super::curl;
use super::print::{failure_text, list, node_json, value};
use crate::events::error_text;
use crate::json::written;
use crate::output::{Output, Stop, Stream, exit};
use crate::printer::Spawn;
use crate::printer::v2::{Checked, V2Printer, V2Subcommand};
use crate::show::join_settings;
use quorum_base::SharedSort;
use quorum_cluster::{
    CallResponseBody, ClientError, MemberInfo, ProgramError, ProgramEvent, ProgramExit, V2Failure,
};
use quorum_kv::{ResponseBody, V2Action, V2Event, V2Response};
use serde_json::json;

/// Where etcd explains how to remove a member.
const REMOVING: &str = "https://github.com/etcd-io/etcd/blob/main/Documentation/runtime-configuration.md#remove-a-member";

/// The exit code if the server refuses a request.
const SERVER_ERROR: u8 = 4;
/// The exit code of `cluster-health` if a member is not healthy.
const NOT_HEALTHY: u8 = 5;

impl V2Printer {
    /// Prints what an event means for the command.
    ///
    /// # Errors
    /// The end of the command with its exit code, also if it was successful.
    pub fn see(&mut self, event: &ProgramEvent, out: &mut Output) -> Result<(), Stop> {
        match event {
            ProgramEvent::Answered { answer, .. } => match &answer.body {
                CallResponseBody::Store(response) => {
                    if let ResponseBody::V2(response) = &response.body {
                        return self.key_answer(response, out);
                    }
                }
                CallResponseBody::V2(response) => return self.key_answer(response, out),
                CallResponseBody::Members { member, members } => {
                    if let Some(request) = self.request.take() {
                        curl::after_sync(out, members, &request);
                    }
                    return self.members(member.as_deref(), members, out);
                }
                CallResponseBody::Leader(leader) => self.list_members(leader.as_deref(), out),
                CallResponseBody::Health(healthy) => self.checked(Ok(*healthy), out),
                _ => {}
            },
            ProgramEvent::Failed { endpoint, error } => {
                let why = match error {
                    ProgramError::V2(failure) => self.failure_text(endpoint, *failure),
                    ProgramError::Call(error) => error.to_string(),
                    _ => String::new(),
                };
                self.checked(Err(format!("Get \"{endpoint}/health\": {why}")), out);
            }
            ProgramEvent::Ended(end) => {
                self.ended(end, out)?;
                return Err(Stop::Exit(0));
            }
            _ => {}
        }
        Ok(())
    }

    fn failure_text(&self, endpoint: &str, failure: V2Failure) -> String {
        match failure {
            // The process ends such a connection without a word.
            V2Failure::Refused if self.want_tls.iter().any(|url| url == endpoint) => "EOF".into(),
            failure => failure_text(endpoint, failure),
        }
    }

    fn key_answer(&mut self, response: &V2Response, out: &mut Output) -> Result<(), Stop> {
        let event = match response {
            V2Response::Event(event) => event,
            // Errors are always printed as text, whatever `--output` says.
            V2Response::Error(error) => return fail2(SERVER_ERROR, &error.to_string()),
            V2Response::Synced => return Ok(()),
        };
        let node = &event.node;
        let simple = self.output == "simple";
        match &self.subcommand {
            V2Subcommand::Get if node.dir => {
                out.error(&format!("{}: is a directory", node.key));
                return Err(Stop::Exit(exit::ERROR));
            }
            V2Subcommand::List { slash } if simple => {
                if !node.dir {
                    out.line(&node.key);
                }
                list(&node.nodes, *slash, out);
            }
            V2Subcommand::Removed if node.dir && simple => {}
            V2Subcommand::Directory if simple => {}
            V2Subcommand::Watch { .. } if node.dir => {}
            V2Subcommand::Watch { recursive, forever } => {
                if *recursive {
                    out.line(&format!("[{}] {}", event.action.name(), node.key));
                }
                self.print(event, out);
                if !forever {
                    return Err(Stop::Exit(0));
                }
            }
            V2Subcommand::ExecWatch(_) if node.dir => {
                out.error(&format!("Ignored dir {} change", node.key));
            }
            V2Subcommand::ExecWatch(command) => self.commands.push(Spawn {
                words: command.clone(),
                env: vec![
                    ("ETCD_WATCH_ACTION", event.action.name().into()),
                    ("ETCD_WATCH_MODIFIED_INDEX", node.modified_index.to_string()),
                    ("ETCD_WATCH_KEY", node.key.clone()),
                    ("ETCD_WATCH_VALUE", value(node).to_owned()),
                ],
            }),
            _ => self.print(event, out),
        }
        Ok(())
    }

    /// Prints a key in the format of `--output`.
    fn print(&self, event: &V2Event, out: &mut Output) {
        let deleted = event.action == V2Action::Delete;
        let node = &event.node;
        let before = event.prev_node.as_ref();
        let value_before = format!("PrevNode.Value: {}", before.map_or("", value));
        match self.output.as_str() {
            "simple" if deleted => out.line(&value_before),
            "simple" => out.line(value(node)),
            "extended" => {
                out.line(&format!("Key: {}", node.key));
                out.line(&format!("Created-Index: {}", node.created_index));
                out.line(&format!("Modified-Index: {}", node.modified_index));
                if before.is_some() {
                    out.line(&value_before);
                }
                out.line(&format!("TTL: {}", node.ttl));
                out.line(&format!("Index: {}", event.etcd_index));
                if !deleted {
                    out.line("");
                    out.line(value(node));
                }
            }
            "json" => out.line(&written(&json!({
                "action": event.action.name(),
                "node": node_json(node),
                "prevNode": before.map(node_json),
            }))),
            other => out.error(&format!("Unsupported output format: {other}")),
        }
    }

    fn members(
        &mut self,
        member: Option<&MemberInfo>,
        members: &[MemberInfo],
        out: &mut Output,
    ) -> Result<(), Stop> {
        match &mut self.subcommand {
            V2Subcommand::Members(list) => *list = Some(members.to_vec()),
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
                out.line(&format!(
                    "Added member named {name} with ID {id:x} to cluster\n"
                ));
                out.print(Stream::Out, &join_settings(name, id, all));
                out.line("ETCD_INITIAL_CLUSTER_STATE=\"existing\"");
            }
            V2Subcommand::MemberRemove { typed, known } if known.is_none() => {
                for member in members.iter().filter(|member| member.name == *typed) {
                    out.error(&format!(
                        "Found a member named {typed}; if this is correct, please use its ID, eg:\n\tetcdctl member remove {:x}\n\
                         For more details, read the documentation at {REMOVING}\n",
                        member.id
                    ));
                }
                let mut ids = members.iter().map(|member| format!("{:x}", member.id));
                let found = ids.any(|id| id == *typed);
                *known = Some(found);
                if !found {
                    let why = "Couldn't find a member in the cluster with an ID of";
                    out.error(&format!("{why} {typed}."));
                    return Err(Stop::Exit(exit::ERROR));
                }
            }
            V2Subcommand::ClusterHealth(checked) => {
                *checked = Some(Checked {
                    members: members.to_vec(),
                    next: 0,
                    healthy: 0,
                });
            }
            _ => {}
        }
        Ok(())
    }

    /// Prints what `member list` has found out.
    fn list_members(&self, leader: Option<&MemberInfo>, out: &mut Output) {
        let V2Subcommand::Members(Some(members)) = &self.subcommand else {
            return;
        };
        for member in members {
            let (id, peers) = (member.id, member.peer_urls.join(","));
            if member.name.is_empty() {
                out.line(&format!("{id:x}[unstarted]: peerURLs={peers}"));
                continue;
            }
            let (name, clients) = (&member.name, member.client_urls.join(","));
            let leads = leader.is_some_and(|leader| leader.id == id);
            out.line(&format!(
                "{id:x}: name={name} peerURLs={peers} clientURLs={clients} isLeader={leads}"
            ));
        }
    }

    /// Prints what `cluster-health` has found out about the next member.
    fn checked(&mut self, result: Result<bool, String>, out: &mut Output) {
        let V2Subcommand::ClusterHealth(Some(checked)) = &mut self.subcommand else {
            return;
        };
        skip_unstarted(checked, out);
        let Some(member) = checked.members.get(checked.next) else {
            return;
        };
        let (id, urls) = (member.id, &member.client_urls);
        let url = urls.first().map_or("", |url| url);
        checked.next += 1;
        out.line(&match result {
            Ok(true) => {
                checked.healthy += 1;
                format!("member {id:x} is healthy: got healthy result from {url}")
            }
            Ok(false) => format!("member {id:x} is unhealthy: got unhealthy result from {url}"),
            Err(why) => format!(
                "failed to check the health of member {id:x} on {url}: {why}\n\
                 member {id:x} is unreachable: [{}] are all unreachable",
                urls.join(" ")
            ),
        });
    }

    fn ended(&mut self, end: &ProgramExit, out: &mut Output) -> Result<(), Stop> {
        match (end, &mut self.subcommand) {
            (ProgramExit::Failed(error), _) => return self.gave_up(error, out),
            (ProgramExit::Interrupted, V2Subcommand::Watch { .. } | V2Subcommand::ExecWatch(_)) => {
            }
            (ProgramExit::Interrupted, _) => return Err(Stop::Exit(exit::KILLED)),
            (ProgramExit::Done, V2Subcommand::ClusterHealth(Some(checked))) => {
                skip_unstarted(checked, out);
                let all = checked.members.len();
                out.line(match checked.healthy {
                    healthy if healthy == all => "cluster is healthy",
                    0 => "cluster is unavailable",
                    _ => "cluster is degraded",
                });
                if checked.healthy != all {
                    return Err(Stop::Exit(NOT_HEALTHY));
                }
            }
            (ProgramExit::Done, V2Subcommand::MemberRemove { typed, .. }) => {
                out.line(&format!("Removed member {typed} from cluster"));
            }
            (ProgramExit::Done, V2Subcommand::MemberUpdate { typed }) => {
                out.line(&format!("Updated member with ID {typed} in cluster"));
            }
            (ProgramExit::Done, _) => {}
        }
        Ok(())
    }

    fn gave_up(&self, error: &ProgramError, out: &mut Output) -> Result<(), Stop> {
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
                // An end without a word does not count as a refused connection.
                refused_at_sync = *at_sync && !detail.contains(": EOF\n");
                text
            }
            ProgramError::Call(ClientError::PeerUrlExists) => "membership: peerURL exists".into(),
            ProgramError::Call(ClientError::MemberNotFound) => "membership: ID not found".into(),
            other => error_text(other),
        };
        let mut code = SERVER_ERROR;
        let said = match &self.subcommand {
            V2Subcommand::ClusterHealth(None) => {
                out.line("cluster may be unhealthy: failed to list members");
                None
            }
            _ if refused_at_sync => {
                code = exit::BAD_CONNECTION;
                None
            }
            V2Subcommand::Members(Some(_)) => Some(format!("Failed to get leader:  {text}")),
            V2Subcommand::MemberRemove { known: None, .. } => Some(format!(
                "Error while verifying ID against known members: {text}"
            )),
            V2Subcommand::MemberRemove { typed, .. } => Some(format!(
                "Received an error trying to remove member {typed}: {text}"
            )),
            V2Subcommand::Members(None)
            | V2Subcommand::MemberAdd { .. }
            | V2Subcommand::MemberUpdate { .. } => Some(text.clone()),
            _ => None,
        };
        if let Some(said) = said {
            out.error(&said);
            return Err(Stop::Exit(exit::ERROR));
        }
        out.error(&format!("Error:  {text}"));
        if !detail.is_empty() {
            out.error(&detail);
        }
        Err(Stop::Exit(code))
    }
}

fn skip_unstarted(checked: &mut Checked, out: &mut Output) {
    while let Some(member) = checked.members.get(checked.next)
        && member.client_urls.is_empty()
    {
        let id = member.id;
        out.line(&format!(
            "member {id:x} is unreachable: no available published client urls"
        ));
        checked.next += 1;
    }
}
