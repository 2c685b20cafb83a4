//! Prints the responses to `lease` commands.

use crate::output::StopReason;
use crate::printer::{Printer, Subcommand};
use base64ct::{Base64, Encoding};
use bytes::Bytes;
use quorum_cluster::Header;
use quorum_kv::{Lease, LeaseId};
use serde_json::json;

impl Printer {
    pub(crate) fn print_lease_grant(
        &mut self,
        header: &Header,
        lease: &Lease,
    ) -> Result<(), StopReason> {
        let text = format!("lease {} granted with TTL({}s)\n", lease.id, lease.ttl);
        self.print(&text, |writer| {
            writer.flat_header(header);
            writer.lease_field("ID", "ID", lease.id);
            writer.force_field("TTL", "TTL", lease.ttl);
            writer.force_field("Error", "", "");
        })
    }

    pub(crate) fn print_keep_alive(
        &mut self,
        header: &Header,
        id: LeaseId,
        ttl: i64,
    ) -> Result<(), StopReason> {
        let text = format!("lease {id} keepalived with TTL({ttl})\n");
        self.print(&text, |writer| {
            writer.flat_header(header);
            writer.lease_field("ID", "ID", id);
            writer.force_field("TTL", "TTL", ttl);
        })
    }

    pub(crate) fn print_ttl(
        &mut self,
        header: &Header,
        id: LeaseId,
        ttl: i64,
        granted: i64,
        keys: &[Bytes],
    ) -> Result<(), StopReason> {
        let attached = match self.subcommand {
            Subcommand::LeaseReadOrRenew { show_keys: true } => {
                let keys = keys.iter().map(|key| String::from_utf8_lossy(key));
                let keys = keys.collect::<Vec<_>>().join(" ");
                format!(", attached keys([{keys}])")
            }
            _ => String::new(),
        };
        let text = match (granted, ttl) {
            (0, -1) => format!("lease {id} already expired\n"),
            _ => format!("lease {id} granted with TTL({granted}s), remaining({ttl}s){attached}\n"),
        };
        self.print(&text, |writer| {
            writer.flat_header(header);
            writer.lease_field("id", "ID", id);
            writer.force_field("ttl", "TTL", ttl);
            writer.force_field("granted-ttl", "GrantedTTL", granted);
            keys.iter()
                .for_each(|key| writer.bytes_field("", "Key", key));
            let keys = keys.iter().map(|key| Base64::encode_string(key));
            let keys: Vec<String> = keys.collect();
            writer.force_field("keys", "", Some(keys).filter(|keys| !keys.is_empty()));
        })
    }

    pub(crate) fn print_leases(
        &mut self,
        header: &Header,
        ids: &[LeaseId],
    ) -> Result<(), StopReason> {
        let lines: String = ids.iter().map(|id| format!("{id}\n")).collect();
        let text = format!("found {} leases\n{lines}", ids.len());
        self.print(&text, |writer| {
            writer.flat_header(header);
            writer.force_field("leases", "", json!([]));
            writer.list("leases", ids, |writer, id| {
                writer.lease_field("id", "ID", *id)
            });
        })
    }
}
