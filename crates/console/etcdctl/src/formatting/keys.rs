//! Prints the responses to `get`, `put`, `del` and `txn`.

use crate::output::StopReason;
use crate::printer::{Printer, Subcommand};
use crate::writer::ResponseWriter;
use quorum_cluster::Header;
use quorum_kv::{KeyValue, ResponseBody, TxnResponse};
use std::slice::from_ref;

impl Printer {
    /// Formats a key-value pair for the `simple` output format, honoring `--hex` and `--print-value-only`.
    pub(super) fn format_kv(&self, kv: &KeyValue) -> String {
        let text = |bytes: &[u8]| {
            if self.hex {
                bytes.iter().map(|byte| format!("\\x{byte:02x}")).collect()
            } else {
                String::from_utf8_lossy(bytes).into_owned()
            }
        };
        let (key, value) = (text(&kv.key), text(&kv.value));
        match self.subcommand {
            Subcommand::Get {
                value_only: true, ..
            } => format!("{value}\n"),
            _ => format!("{key}\n{value}\n"),
        }
    }

    /// Prints the response to `get`, `put` or `del`.
    pub(crate) fn print_get_put_del(
        &mut self,
        header: &Header,
        body: &ResponseBody,
    ) -> Result<(), StopReason> {
        let text = self.format_simple(body);
        self.print(&text, |writer| {
            writer.header(header);
            write_kv_response_fields(writer, body);
        })
    }

    fn format_simple(&self, body: &ResponseBody) -> String {
        let (first, kvs) = match body {
            ResponseBody::Range(range) => (String::new(), &range.kvs[..]),
            ResponseBody::Put(prev) => {
                ("OK\n".to_owned(), prev.as_deref().map_or(&[][..], from_ref))
            }
            ResponseBody::DeleteRange(delete) => {
                (format!("{}\n", delete.deleted), &delete.prev_kvs[..])
            }
            _ => Default::default(),
        };
        kvs.iter()
            .fold(first, |text, kv| text + &self.format_kv(kv))
    }

    pub(crate) fn print_txn(
        &mut self,
        header: &Header,
        txn: &TxnResponse,
    ) -> Result<(), StopReason> {
        let outcome = if txn.succeeded { "SUCCESS" } else { "FAILURE" };
        let mut text = format!("{outcome}\n");
        for response in &txn.responses {
            text += &format!("\n{}", self.format_simple(&response.body));
        }
        self.print(&text, |writer| {
            writer.header(header);
            writer.field("succeeded", "Succeeded", txn.succeeded);
            writer.list("responses", &txn.responses, |writer, response| {
                let name = match &response.body {
                    ResponseBody::Range(_) => "response_range",
                    ResponseBody::Put(_) => "response_put",
                    ResponseBody::DeleteRange(_) => "response_delete_range",
                    _ => "response_txn",
                };
                // etcd sets only the revision in the headers of a transaction's operations.
                let header = Header {
                    revision: response.revision.0,
                    ..Header::default()
                };
                writer.object("Response", |writer| {
                    writer.object(name, |writer| {
                        writer.header(&header);
                        write_kv_response_fields(writer, &response.body);
                    });
                });
            });
        })
    }
}

fn write_kv_response_fields(writer: &mut ResponseWriter, body: &ResponseBody) {
    match body {
        ResponseBody::Range(range) => {
            writer.list("kvs", &range.kvs, |writer, kv| writer.key_value("", kv));
            writer.field("more", "More", range.more);
            writer.field("count", "Count", range.count);
        }
        ResponseBody::Put(Some(prev)) => {
            writer.object("prev_kv", |writer| writer.key_value("Prev", prev));
        }
        ResponseBody::DeleteRange(delete) => {
            writer.field("deleted", "Deleted", delete.deleted);
            let kvs = &delete.prev_kvs;
            writer.list("prev_kvs", kvs, |writer, kv| writer.key_value("Prev", kv));
        }
        _ => {}
    }
}
