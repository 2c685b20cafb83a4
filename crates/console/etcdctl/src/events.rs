//! Turns the events of a running etcdctl command (`ProgramEvent`), such as responses and errors, into its output and
//! exit code.

use super::formatting;
use super::go;
use super::output::{Format, StopReason, exit, fail};
use super::printer::{ChildCommand, HealthRow, Printer, Subcommand};
use quorum_cluster::{
    CallResponse, CallResponseBody, ClientError, Header, ProgramError, ProgramEvent, ProgramExit,
    WatchResponse, strip_tls_prefix,
};
use quorum_kv::KvError;
use std::mem::take;

const ERR_WATCH_CANCELED: &str = "watch is canceled by the server";

impl Printer {
    /// Prints the output for one event of the running command, such as a response. Returns `Ok` while the command is
    /// still running, and `Err` once it has ended, even if it succeeded.
    pub(crate) fn handle_event(&mut self, event: &ProgramEvent) -> Result<(), StopReason> {
        if let Subcommand::V2(printer) = &mut self.subcommand {
            let result = printer.handle_event(event, &mut self.out);
            self.pending_spawns.append(&mut printer.pending_spawns);
            return result;
        }
        if let Subcommand::Kubectl(args) = &self.subcommand {
            return args.handle_event(event, &mut self.out);
        }
        match event {
            ProgramEvent::Ready => {}
            ProgramEvent::Answered {
                endpoint,
                answer: response,
            } => {
                return self.print_response(strip_tls_prefix(endpoint), response);
            }
            ProgramEvent::Watched {
                watch,
                answer: response,
            } => {
                if let CallResponseBody::Watch(events) = &response.body {
                    let index = usize::try_from(*watch).unwrap_or_default();
                    return self.on_watch_response(index, &response.header, events);
                }
            }
            ProgramEvent::Failed { endpoint, error } => {
                self.on_endpoint_error(strip_tls_prefix(endpoint), error);
            }
            ProgramEvent::Health {
                endpoint,
                took_us,
                error,
            } => {
                if let Subcommand::Health { rows, .. } = &mut self.subcommand {
                    rows.push(HealthRow {
                        endpoint: strip_tls_prefix(endpoint).to_owned(),
                        took: go::format_duration(*took_us),
                        error: error.clone().unwrap_or_default(),
                    });
                }
            }
            ProgramEvent::Locked {
                answer: response,
                key,
            } => return self.on_lock_acquired(response, key),
            ProgramEvent::KeptAlive { header, id, ttl } => {
                return self.print_keep_alive(header, *id, *ttl);
            }
            ProgramEvent::LeaseGone { id } => match &self.subcommand {
                Subcommand::Lock { .. } => return fail(exit::ERROR, "session expired"),
                Subcommand::Elect { listen: false, .. } => {
                    return fail(exit::ERROR, "elect: session expired");
                }
                Subcommand::KeepAlive if self.format == Format::Simple => {
                    self.out.println(&format!("lease {id} expired or revoked."));
                }
                _ => {}
            },
            ProgramEvent::Moved { from, to } => return self.print_move_leader(*from, *to),
            ProgramEvent::NoLeaderEndpoint => {
                if let Subcommand::MoveLeader { endpoints, .. } = &self.subcommand {
                    let all = endpoints.join(" ");
                    let message = format!("no leader endpoint given at [{all}]");
                    return fail(exit::BAD_ARGS, message);
                }
            }
            ProgramEvent::Ended(end) => {
                self.on_client_exit(end)?;
                return Err(StopReason::Exit(0));
            }
        }
        Ok(())
    }

    fn on_watch_response(
        &mut self,
        index: usize,
        header: &Header,
        watch: &WatchResponse,
    ) -> Result<(), StopReason> {
        let Subcommand::Watch {
            exec_commands: commands,
            ..
        } = &self.subcommand
        else {
            return Ok(());
        };
        if watch.created && watch.canceled.is_none() {
            return Ok(());
        }
        if let Some(message) = &watch.canceled {
            self.out
                .eprintln(&format!("watch was canceled ({message})"));
        } else if watch.events.is_empty() {
            let revision = header.revision;
            self.out.println(&format!("progress notify: {revision}"));
        }
        if let Some(command) = commands.get(index).filter(|command| !command.is_empty()) {
            self.pending_spawns
                .extend(formatting::commands_for_events(command, header, watch));
        }
        self.print_watch(header, watch)
    }

    fn on_endpoint_error(&mut self, endpoint: &str, error: &ProgramError) {
        let message = self.format_error(error);
        let action = match &mut self.subcommand {
            Subcommand::Status { failed, .. } => {
                *failed = true;
                format!("get the status of endpoint {endpoint}")
            }
            Subcommand::HashKv { error, .. } => {
                *error = Some(message.clone());
                format!("get the hash of endpoint {endpoint}")
            }
            Subcommand::Defrag {
                failed,
                round_trip_us,
                timeout_us,
            } => {
                *failed = true;
                let mut action = format!("defragment etcd member[{endpoint}]");
                if self.release.defrag_prints_duration {
                    let is_timeout = *error == ProgramError::Call(ClientError::DeadlineExceeded);
                    let took_us = if is_timeout {
                        timeout_us
                    } else {
                        round_trip_us
                    };
                    action += &format!(". took {}.", go::format_duration(*took_us));
                }
                action
            }
            _ => return,
        };
        self.out
            .eprintln(&format!("Failed to {action} ({message})"));
    }

    fn on_lock_acquired(&mut self, reply: &CallResponse, key: &[u8]) -> Result<(), StopReason> {
        let Subcommand::Lock { command, held } = &mut self.subcommand else {
            return Ok(());
        };
        *held = true;
        if !command.is_empty() {
            let key = String::from_utf8_lossy(key).into_owned();
            let revision = reply.header.revision.to_string();
            self.pending_spawns.push(ChildCommand {
                argv: command.clone(),
                env: vec![("ETCD_LOCK_KEY", key), ("ETCD_LOCK_REV", revision)],
            });
            return Ok(());
        }
        match &reply.body {
            CallResponseBody::Store(response) => {
                self.print_kv_response(&reply.header, &response.body)
            }
            _ => Ok(()),
        }
    }

    /// Handles the end of the simulated client: prints output that was held back until the end, such as the rows of
    /// `endpoint status`, and determines the exit code.
    fn on_client_exit(&mut self, end: &ProgramExit) -> Result<(), StopReason> {
        match (end, &mut self.subcommand) {
            (ProgramExit::Done, _) => self.print_final_results(),
            (
                ProgramExit::Interrupted,
                Subcommand::Lock { held: true, .. }
                | Subcommand::Elect {
                    has_printed_leader: true,
                    ..
                }
                | Subcommand::Elect { listen: true, .. },
            ) => Ok(()),
            (ProgramExit::Interrupted, Subcommand::Lock { .. } | Subcommand::Elect { .. }) => {
                fail(exit::ERROR, "context canceled")
            }
            (ProgramExit::Interrupted, _) => Err(StopReason::Exit(exit::KILLED)),
            // etcdctl logs in to each endpoint separately, so each one gets its own error row.
            (
                ProgramExit::Failed(error @ ProgramError::Login(_)),
                Subcommand::Health { endpoints, rows },
            ) => {
                let failed = |endpoint: &String| HealthRow {
                    endpoint: endpoint.clone(),
                    took: String::new(),
                    error: error_text(error),
                };
                *rows = endpoints.iter().map(failed).collect();
                self.print_final_results()
            }
            (ProgramExit::Failed(error), _) => self.fail_command(error),
        }
    }

    fn print_final_results(&mut self) -> Result<(), StopReason> {
        match &mut self.subcommand {
            Subcommand::Health { rows, .. } => {
                let rows = take(rows);
                self.print_health(&rows)?;
                if rows.iter().any(|row| !row.error.is_empty()) {
                    return fail(exit::ERROR, "unhealthy cluster");
                }
            }
            Subcommand::Status {
                rows,
                failed,
                quotas,
            } => {
                let (rows, failed, quotas) = (take(rows), *failed, take(quotas));
                self.print_status(&rows, &quotas)?;
                if failed {
                    return Err(StopReason::Exit(exit::ERROR));
                }
            }
            Subcommand::HashKv { rows, error, .. } => {
                let (rows, error) = (take(rows), error.take());
                self.print_hash_kv(&rows)?;
                if let Some(error) = error {
                    return fail(exit::ERROR, error);
                }
            }
            Subcommand::Defrag { failed: true, .. } => return Err(StopReason::Exit(exit::ERROR)),
            Subcommand::AlarmDisarm(alarms) => {
                let alarms = take(alarms);
                return self.print_alarms(None, &alarms);
            }
            Subcommand::FixedMessage(text) => self.out.println(text),
            Subcommand::Watch { .. } => return fail(exit::INTERRUPTED, ERR_WATCH_CANCELED),
            _ => {}
        }
        Ok(())
    }

    /// Maps a client error to the subcommand's error message and exit code.
    fn fail_command(&self, error: &ProgramError) -> Result<(), StopReason> {
        let text = self.format_error(error);
        let (code, text) = match (&self.subcommand, error) {
            (Subcommand::SnapshotSave { .. }, ProgramError::Login(_)) => (exit::INTERRUPTED, text),
            (_, ProgramError::Login(_)) => (exit::BAD_CONNECTION, text),
            (_, ProgramError::Members(_)) => {
                let prefix = "failed to fetch endpoints from etcd cluster member list: ";
                (exit::ERROR, format!("{prefix}{text}"))
            }
            (Subcommand::Watch { .. }, _) => (exit::INTERRUPTED, ERR_WATCH_CANCELED.to_owned()),
            (Subcommand::LeaseGrant, _) => (exit::ERROR, format!("failed to grant lease ({text})")),
            (Subcommand::LeaseRevoke(_), _) => {
                (exit::ERROR, format!("failed to revoke lease ({text})"))
            }
            (Subcommand::LeaseReadOrRenew { .. } | Subcommand::KeepAlive, _) => {
                (exit::BAD_CONNECTION, text)
            }
            (Subcommand::SnapshotSave { .. }, _) => (exit::INTERRUPTED, text),
            _ => (exit::ERROR, text),
        };
        fail(code, text)
    }

    /// Returns the message to print for `error`. As in real etcd, maintenance commands may report authentication errors
    /// in raw gRPC form (`rpc error: code = …`) instead of as `etcdserver: …`.
    fn format_error(&self, error: &ProgramError) -> String {
        let text = error_text(error);
        let code = match error {
            ProgramError::Call(ClientError::Refused(KvError::UserEmpty)) => "InvalidArgument",
            ProgramError::Call(ClientError::Refused(KvError::PermissionDenied)) => {
                "PermissionDenied"
            }
            _ => return text,
        };
        match self.subcommand {
            Subcommand::SnapshotSave { .. }
            | Subcommand::HashKv { .. }
            | Subcommand::Defrag { .. }
                if !self.release.maintenance_errors_have_codes =>
            {
                text.replacen("etcdserver: ", "rpc error: code = Unknown desc = auth: ", 1)
            }
            // The client doesn't convert the errors of a stream.
            Subcommand::SnapshotSave { .. } => format!("rpc error: code = {code} desc = {text}"),
            _ => text,
        }
    }
}

pub(crate) fn error_text(error: &ProgramError) -> String {
    match error {
        ProgramError::Call(error @ ClientError::ConnectionLost) => {
            format!("rpc error: code = Unavailable desc = {error}")
        }
        ProgramError::Call(error) | ProgramError::Login(error) | ProgramError::Members(error) => {
            error.to_string()
        }
        ProgramError::SessionExpired => "mutex: session is expired".to_owned(),
        ProgramError::NoEndpoints => "etcdclient: no available endpoints".to_owned(),
        ProgramError::ManyEndpoints(all) => format!(
            "snapshot must be requested to one selected node, not multiple [{}]",
            all.join(" ")
        ),
        ProgramError::WatchCanceled => ERR_WATCH_CANCELED.to_owned(),
        ProgramError::Unavailable { .. } | ProgramError::V2(_) => {
            "client: etcd cluster is unavailable or misconfigured".to_owned()
        }
    }
}
