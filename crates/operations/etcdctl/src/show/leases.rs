//! Answers about leases.

use crate::output::Stop;
use crate::printer::{Printer, Subcommand};
use base64ct::{Base64, Encoding};
use bytes::Bytes;
use quorum_cluster::Header;
use quorum_kv::{Lease, LeaseId};
use serde_json::json;

impl Printer {
    pub fn granted(&mut self, header: &Header, lease: &Lease) -> Result<(), Stop> {
        let said = format!("lease {} granted with TTL({}s)\n", lease.id, lease.ttl);
        self.print(&said, |writer| {
            writer.header_fields(header);
            writer.always("ID", "ID", lease.id.0);
            writer.always("TTL", "TTL", lease.ttl);
            writer.always("Error", "", "");
        })
    }

    pub fn kept_alive(&mut self, header: &Header, id: LeaseId, ttl: i64) -> Result<(), Stop> {
        let said = format!("lease {id} keepalived with TTL({ttl})\n");
        self.print(&said, |writer| {
            writer.header_fields(header);
            writer.always("ID", "ID", id.0);
            writer.always("TTL", "TTL", ttl);
        })
    }

    pub fn time_to_live(
        &mut self,
        header: &Header,
        id: LeaseId,
        ttl: i64,
        granted: i64,
        keys: &[Bytes],
    ) -> Result<(), Stop> {
        let attached = match self.subcommand {
            Subcommand::Lease { keys: true } => {
                let keys = keys.iter().map(|key| String::from_utf8_lossy(key));
                let keys = keys.collect::<Vec<_>>().join(" ");
                format!(", attached keys([{keys}])")
            }
            _ => String::new(),
        };
        let said = match (granted, ttl) {
            (0, -1) => format!("lease {id} already expired\n"),
            _ => format!("lease {id} granted with TTL({granted}s), remaining({ttl}s){attached}\n"),
        };
        self.print(&said, |writer| {
            writer.header_fields(header);
            writer.always("id", "ID", id.0);
            writer.always("ttl", "TTL", ttl);
            writer.always("granted-ttl", "GrantedTTL", granted);
            keys.iter().for_each(|key| writer.bytes("", "Key", key));
            let keys = keys.iter().map(|key| Base64::encode_string(key));
            let keys: Vec<String> = keys.collect();
            writer.always("keys", "", Some(keys).filter(|keys| !keys.is_empty()));
        })
    }

    pub fn leases(&mut self, header: &Header, ids: &[LeaseId]) -> Result<(), Stop> {
        let lines: String = ids.iter().map(|id| format!("{id}\n")).collect();
        let said = format!("found {} leases\n{lines}", ids.len());
        self.print(&said, |writer| {
            writer.header_fields(header);
            writer.always("leases", "", json!([]));
            writer.list("leases", ids, |writer, id| writer.always("id", "ID", id.0));
        })
    }
}
