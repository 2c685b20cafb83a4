//! Prints the answers to commands of the version 3 API.

use super::output::{Stop, exit, fail};
use super::printer::{Printer, Subcommand};
use quorum_cluster::{CallResponse, CallResponseBody, Header};
use quorum_kv::{AuthResponse, ResponseBody};

/// What `endpoint hashkv` prints of a store without keys: etcd's hash begins with the name of the bucket that they are in.
/// In the simulation it begins with 0, and is moved here so that recorded runs stay the same.
const HASH_OF_NOTHING: u32 = 1_084_519_789;

impl Printer {
    /// Prints the answer to a call.
    pub fn answered(&mut self, endpoint: &str, answer: &CallResponse) -> Result<(), Stop> {
        let header = &answer.header;
        match (&answer.body, &mut self.subcommand) {
            (CallResponseBody::Store(response), _) => return self.stored(header, &response.body),
            (CallResponseBody::KeptAlive { id, ttl }, _) => {
                return match ttl {
                    1.. => self.kept_alive(header, *id, *ttl),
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
            ) => return self.time_to_live(header, *id, *ttl, *granted_ttl, keys),
            (CallResponseBody::Leases(ids), _) => return self.leases(header, ids),
            (CallResponseBody::Members { member, members }, _) => {
                return self.members(header, member.as_deref(), members);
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
                let hash = hash ^ HASH_OF_NOTHING;
                rows.push((endpoint.to_owned(), *header, hash, *compact_revision));
            }
            (CallResponseBody::Snapshot(bytes), Subcommand::Save { path, obstacle }) => {
                if let Some(why) = obstacle {
                    let message = format!(
                        "could not rename {path}.part to {path} (rename {path}.part {path}: {why})"
                    );
                    return fail(exit::INTERRUPTED, message);
                }
                self.out.line(&format!("Snapshot saved at {path}"));
                self.snapshot = Some((path.clone(), bytes.clone(), header.member_id));
            }
            (CallResponseBody::Done, Subcommand::Defrag { .. }) => {
                let said = format!("Finished defragmenting etcd member[{endpoint}]");
                self.out.line(&said);
            }
            _ => {}
        }
        Ok(())
    }

    /// Prints what the store answers.
    pub fn stored(&mut self, header: &Header, body: &ResponseBody) -> Result<(), Stop> {
        match (&mut self.subcommand, body) {
            (
                Subcommand::Get {
                    complaint: Some(complaint),
                    ..
                },
                ResponseBody::Range(_),
            ) => fail(exit::BAD_ARGS, *complaint),
            (
                Subcommand::Lock { held, .. } | Subcommand::Elect { held, .. },
                ResponseBody::Range(_),
            ) => {
                *held = true;
                self.keys(header, body)
            }
            (_, ResponseBody::Range(_) | ResponseBody::Put(_) | ResponseBody::DeleteRange(_)) => {
                self.keys(header, body)
            }
            (_, ResponseBody::Txn(txn)) => self.txn(header, txn),
            (Subcommand::Compaction(revision), ResponseBody::Compaction) => {
                self.out.line(&format!("compacted revision {revision}"));
                Ok(())
            }
            (_, ResponseBody::LeaseGrant(lease)) => self.granted(header, lease),
            (Subcommand::Revoke(id), ResponseBody::LeaseRevoke) => {
                let said = format!("lease {id} revoked");
                self.done(header, &said)
            }
            (Subcommand::Alarms, ResponseBody::Alarm(alarms)) => self.alarms(Some(header), alarms),
            (Subcommand::Disarm(disarmed), ResponseBody::Alarm(alarms)) => {
                disarmed.extend(alarms);
                Ok(())
            }
            (Subcommand::Said(_), _) => Ok(()),
            (_, ResponseBody::Auth(response)) => self.auth(header, response),
            _ => Ok(()),
        }
    }

    fn auth(&mut self, header: &Header, response: &AuthResponse) -> Result<(), Stop> {
        match (&mut self.subcommand, response) {
            (Subcommand::Auth(said), _) => {
                let said = said.clone();
                self.done(header, &said)
            }
            (_, AuthResponse::Status(status)) => self.auth_status(header, status),
            (Subcommand::UserDetail { name, roles }, AuthResponse::Names(names)) => {
                self.out.line(&format!("User: {name}"));
                *roles = names.iter().rev().cloned().collect();
                Ok(())
            }
            (Subcommand::UserDetail { roles, .. }, AuthResponse::Permissions(permissions)) => {
                let role = roles.pop().unwrap_or_default();
                self.out.line("");
                self.role(header, &role, permissions)
            }
            (Subcommand::RoleGet(role), AuthResponse::Permissions(permissions)) => {
                let role = role.clone();
                self.role(header, &role, permissions)
            }
            (_, AuthResponse::Names(names)) => self.names(header, names),
            _ => Ok(()),
        }
    }
}
