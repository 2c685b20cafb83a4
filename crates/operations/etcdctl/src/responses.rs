//! Prints the answers to commands of the version 3 API.

use super::output::{Stop, exit, fail};
use super::printer::{Printer, Subcommand};
use quorum_cluster::{CallResponse, CallResponseBody, Header};
use quorum_kv::{AuthResponse, ResponseBody};

/// What `endpoint hashkv` prints of a store without keys: etcd's hash begins with the name of the bucket that they are in.
/// In the simulation it begins with 0, and is moved here so that recorded runs stay the same.
const EMPTY_STORE_HASH: u32 = 1_084_519_789;

impl Printer {
    /// Prints the answer to a call.
    pub fn print_response(&mut self, endpoint: &str, reply: &CallResponse) -> Result<(), Stop> {
        let header = &reply.header;
        match (&reply.body, &mut self.subcommand) {
            (CallResponseBody::Store(response), _) => {
                return self.print_kv_response(header, &response.body);
            }
            (CallResponseBody::KeptAlive { id, ttl }, _) => {
                return match ttl {
                    1.. => self.print_keep_alive(header, *id, *ttl),
                    _ => fail(
                        exit::BAD_CONNECTION,
                        "etcdserver: requested lease not found",
                    ),
                };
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
                return self.print_members(header, member.as_deref(), members);
            }
            (CallResponseBody::Status(status), Subcommand::Status { rows, .. }) => {
                rows.push((endpoint.to_owned(), *header, status.clone()));
            }
            (
                CallResponseBody::HashKv {
                    hash,
                    compact_revision,
                },
                Subcommand::HashKv { rows, .. },
            ) => {
                let hash = hash ^ EMPTY_STORE_HASH;
                rows.push((endpoint.to_owned(), *header, hash, *compact_revision));
            }
            (
                CallResponseBody::Snapshot(bytes),
                Subcommand::SnapshotSave { path, rename_error },
            ) => {
                if let Some(why) = rename_error {
                    let message = format!(
                        "could not rename {path}.part to {path} (rename {path}.part {path}: {why})"
                    );
                    return fail(exit::INTERRUPTED, message);
                }
                self.out.line(&format!("Snapshot saved at {path}"));
                self.received_snapshot = Some((path.clone(), bytes.clone(), header.member_id));
            }
            (CallResponseBody::Done, Subcommand::Defrag { .. }) => {
                let text = format!("Finished defragmenting etcd member[{endpoint}]");
                self.out.line(&text);
            }
            _ => {}
        }
        Ok(())
    }

    /// Prints what the store answers.
    pub fn print_kv_response(&mut self, header: &Header, body: &ResponseBody) -> Result<(), Stop> {
        match (&mut self.subcommand, body) {
            (
                Subcommand::Get {
                    usage_error: Some(error),
                    ..
                },
                ResponseBody::Range(_),
            ) => fail(exit::BAD_ARGS, *error),
            (
                Subcommand::Lock { held, .. } | Subcommand::Elect { held, .. },
                ResponseBody::Range(_),
            ) => {
                *held = true;
                self.print_keys(header, body)
            }
            (_, ResponseBody::Range(_) | ResponseBody::Put(_) | ResponseBody::DeleteRange(_)) => {
                self.print_keys(header, body)
            }
            (_, ResponseBody::Txn(txn)) => self.print_txn(header, txn),
            (Subcommand::Compaction(revision), ResponseBody::Compaction) => {
                self.out.line(&format!("compacted revision {revision}"));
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

    fn print_auth(&mut self, header: &Header, response: &AuthResponse) -> Result<(), Stop> {
        match (&mut self.subcommand, response) {
            (Subcommand::AuthChange(text), _) => {
                let text = text.clone();
                self.print_success(header, &text)
            }
            (_, AuthResponse::Status(status)) => self.print_auth_status(header, status),
            (Subcommand::UserDetail { name, roles }, AuthResponse::Names(names)) => {
                self.out.line(&format!("User: {name}"));
                *roles = names.iter().rev().cloned().collect();
                Ok(())
            }
            (Subcommand::UserDetail { roles, .. }, AuthResponse::Permissions(permissions)) => {
                let role = roles.pop().unwrap_or_default();
                self.out.line("");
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
