//! Dispatches each v3 API response to the code that prints it.

use super::go;
use super::output::{StopReason, exit, fail};
use super::printer::{HashKvRow, Printer, StatusRow, Subcommand};
use quorum_cluster::{CallResponse, CallResponseBody, Header};
use quorum_kv::{AuthResponse, ResponseBody};

/// The hash that real etcd's `endpoint hashkv` reports for an empty store (etcd also hashes the bucket name).
///
/// The simulated store's hash starts at 0. It is XORed with this value only when printed, because changing the hash
/// itself would change the replay of saved simulation runs.
pub(crate) const EMPTY_STORE_HASH: u32 = 1_084_519_789;

impl Printer {
    /// Prints a response from `endpoint`, or collects it if the command prints all results at the end.
    pub(crate) fn print_response(
        &mut self,
        endpoint: &str,
        reply: &CallResponse,
    ) -> Result<(), StopReason> {
        let header = &reply.header;
        match (&reply.body, &mut self.subcommand) {
            (CallResponseBody::Store(response), _) => {
                return self.print_kv_response(header, &response.body);
            }
            (CallResponseBody::KeptAlive { id, ttl }, _) => {
                if *ttl < 1 {
                    let message = "etcdserver: requested lease not found";
                    return fail(exit::BAD_CONNECTION, message);
                }
                return self.print_keep_alive(header, *id, *ttl);
            }
            (
                CallResponseBody::TimeToLive {
                    id,
                    ttl,
                    granted_ttl,
                    keys,
                },
                _,
            ) => return self.print_ttl(header, *id, *ttl, *granted_ttl, keys),
            (CallResponseBody::Leases(ids), _) => return self.print_leases(header, ids),
            (CallResponseBody::Members { member, members }, _) => {
                return self.print_member_response(header, member.as_deref(), members);
            }
            (CallResponseBody::Status(status), Subcommand::Status { rows, .. }) => {
                rows.push(StatusRow {
                    endpoint: endpoint.to_owned(),
                    header: *header,
                    status: status.clone(),
                });
            }
            (
                CallResponseBody::HashKv {
                    hash,
                    compact_revision,
                },
                Subcommand::HashKv { revision, rows, .. },
            ) => rows.push(HashKvRow {
                endpoint: endpoint.to_owned(),
                header: *header,
                hash: hash ^ EMPTY_STORE_HASH,
                hash_revision: match *revision {
                    0 => header.revision.cast_signed(),
                    revision => revision,
                },
                compact_revision: *compact_revision,
            }),
            (
                CallResponseBody::Snapshot(bytes),
                Subcommand::SnapshotSave { path, rename_error },
            ) => {
                if let Some(reason) = rename_error {
                    let message = format!(
                        "could not rename {path}.part to {path} (rename {path}.part {path}: {reason})"
                    );
                    return fail(exit::INTERRUPTED, message);
                }
                self.out.println(&format!("Snapshot saved at {path}"));
                if let Some(version) = self.release.storage_version {
                    self.out.println(&format!("Server version {version}"));
                }
                self.received_snapshot = Some((path.clone(), bytes.clone(), header.member_id));
            }
            (CallResponseBody::Done, Subcommand::Defrag { round_trip_us, .. }) => {
                let mut text = format!("Finished defragmenting etcd member[{endpoint}]");
                if self.release.defrag_prints_duration {
                    text += &format!(". took {}", go::format_duration(*round_trip_us));
                }
                self.out.println(&text);
            }
            _ => {}
        }
        Ok(())
    }

    /// Prints a response from the key-value store.
    pub(crate) fn print_kv_response(
        &mut self,
        header: &Header,
        body: &ResponseBody,
    ) -> Result<(), StopReason> {
        match (&mut self.subcommand, body) {
            (
                Subcommand::Get {
                    usage_error: Some(error),
                    ..
                },
                ResponseBody::Range(_),
            ) => fail(exit::BAD_ARGS, *error),
            (
                Subcommand::Lock { held, .. }
                | Subcommand::Elect {
                    has_printed_leader: held,
                    ..
                },
                ResponseBody::Range(_),
            ) => {
                *held = true;
                self.print_get_put_del(header, body)
            }
            (_, ResponseBody::Range(_) | ResponseBody::Put(_) | ResponseBody::DeleteRange(_)) => {
                self.print_get_put_del(header, body)
            }
            (_, ResponseBody::Txn(txn)) => self.print_txn(header, txn),
            (Subcommand::Compaction(revision), ResponseBody::Compaction) => {
                self.out.println(&format!("compacted revision {revision}"));
                Ok(())
            }
            (_, ResponseBody::LeaseGrant(lease)) => self.print_lease_grant(header, lease),
            (Subcommand::LeaseRevoke(id), ResponseBody::LeaseRevoke) => {
                let text = format!("lease {id} revoked");
                self.print_success(header, &text)
            }
            (Subcommand::AlarmList, ResponseBody::Alarm(alarms)) => {
                self.print_alarms(Some(header), alarms)
            }
            (Subcommand::AlarmDisarm(disarmed), ResponseBody::Alarm(alarms)) => {
                disarmed.extend(alarms);
                Ok(())
            }
            (Subcommand::FixedMessage(_), _) => Ok(()),
            (_, ResponseBody::Auth(response)) => self.print_auth(header, response),
            _ => Ok(()),
        }
    }

    fn print_auth(&mut self, header: &Header, response: &AuthResponse) -> Result<(), StopReason> {
        match (&mut self.subcommand, response) {
            (Subcommand::AuthChange(text), _) => {
                let text = text.clone();
                self.print_success(header, &text)
            }
            (_, AuthResponse::Status(status)) => self.print_auth_status(header, status),
            (
                Subcommand::UserDetail {
                    name,
                    pending_roles: roles,
                },
                AuthResponse::Names(names),
            ) => {
                self.out.println(&format!("User: {name}"));
                *roles = names.iter().rev().cloned().collect();
                Ok(())
            }
            (
                Subcommand::UserDetail {
                    pending_roles: roles,
                    ..
                },
                AuthResponse::Permissions(permissions),
            ) => {
                let role = roles.pop().unwrap_or_default();
                self.out.println("");
                self.print_role(header, &role, permissions)
            }
            (Subcommand::RoleGet(role), AuthResponse::Permissions(permissions)) => {
                let role = role.clone();
                self.print_role(header, &role, permissions)
            }
            (_, AuthResponse::Names(names)) => self.print_names(header, names),
            _ => Ok(()),
        }
    }
}
