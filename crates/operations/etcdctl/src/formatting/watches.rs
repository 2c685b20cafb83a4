//! Events of watches.

use crate::go;
use crate::output::Stop;
use crate::printer::{ChildCommand, Printer};
use quorum_cluster::{Header, WatchResponse};
use quorum_kv::{Event, EventType};
use serde_json::{Value, json};

impl Printer {
    pub fn print_watch(&mut self, header: &Header, watch: &WatchResponse) -> Result<(), Stop> {
        // If a watch was refused or lost, etcd's client only passes on the reason, without a header.
        let refused = watch.canceled.is_some() && watch.compact_revision == 0;
        let header = if refused { &Header::default() } else { header };
        let mut text = String::new();
        for event in &watch.events {
            text += &format!("{}\n", event_type_name(event.kind));
            let kvs = event.prev_kv.iter().chain([&event.kv]);
            kvs.for_each(|kv| text += &self.format_kv(kv));
        }
        self.print(&text, |writer| {
            writer.object("Header", |writer| writer.header_fields(header));
            writer.force_field("Events", "", (!refused).then(|| json!([])));
            writer.list("Events", &watch.events, |writer, event| {
                writer.line(&format!("\"Type\" : {}", event_type_name(event.kind)));
                writer.field("type", "", event.kind as i64);
                // In JSON it comes before the previous value, and in fields after it.
                writer.force_field("kv", "", Value::Null);
                if let Some(prev) = &event.prev_kv {
                    writer.object("prev_kv", |writer| writer.key_value("Prev", prev));
                }
                writer.object("kv", |writer| writer.key_value("", &event.kv));
            });
            writer.force_field("CompactRevision", "", watch.compact_revision);
            writer.force_field("Canceled", "", watch.canceled.is_some());
            writer.force_field("Created", "", false);
        })
    }
}

fn event_type_name(kind: EventType) -> &'static str {
    match kind {
        EventType::Put => "PUT",
        EventType::Delete => "DELETE",
    }
}

/// The command of a watch, once for each event.
pub(crate) fn commands_for_events(
    command: &[String],
    header: &Header,
    watch: &WatchResponse,
) -> Vec<ChildCommand> {
    let spawn = |event: &Event| ChildCommand {
        argv: command.to_vec(),
        env: vec![
            ("ETCD_WATCH_REVISION", header.revision.to_string()),
            (
                "ETCD_WATCH_EVENT_TYPE",
                go::quote(event_type_name(event.kind).as_bytes()),
            ),
            ("ETCD_WATCH_KEY", go::quote(&event.kv.key)),
            ("ETCD_WATCH_VALUE", go::quote(&event.kv.value)),
        ],
    };
    watch.events.iter().map(spawn).collect()
}
