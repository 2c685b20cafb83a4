//! Prints watch events, and builds the command that `etcdctl watch KEY -- CMD` runs for each event.

use crate::go;
use crate::output::StopReason;
use crate::printer::{ChildCommand, Printer};
use quorum_cluster::{Header, WatchResponse};
use quorum_kv::{Event, EventType};
use serde_json::{Value, json};

impl Printer {
    pub(crate) fn print_watch(
        &mut self,
        header: &Header,
        watch: &WatchResponse,
    ) -> Result<(), StopReason> {
        // If a watch is rejected or lost, etcd's client passes on only the reason, without a header.
        let refused = watch.canceled.is_some() && watch.compact_revision == 0;
        let header = if refused { &Header::default() } else { header };
        let mut text = String::new();
        for event in &watch.events {
            text += &format!("{}\n", event_type_name(event.kind));
            let kvs = event.prev_kv.iter().chain([&event.kv]);
            kvs.for_each(|kv| text += &self.format_kv(kv));
        }
        self.print(&text, |writer| {
            writer.object("Header", |writer| writer.flat_header(header));
            writer.force_field("Events", "", (!refused).then(|| json!([])));
            writer.list("Events", &watch.events, |writer, event| {
                writer.push_raw_line(&format!("\"Type\" : {}", event_type_name(event.kind)));
                writer.field("type", "", event.kind as i64);
                // Reserve the position of `kv`: it comes before `prev_kv` in `json`, but after it in `fields`.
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

/// Returns one invocation of `command` per watch event, with the event in `ETCD_WATCH_*` environment variables.
pub(crate) fn commands_for_events(
    command: &[String],
    header: &Header,
    watch: &WatchResponse,
) -> Vec<ChildCommand> {
    let quoted_type = |event: &Event| go::quote(event_type_name(event.kind).as_bytes());
    let spawn = |event: &Event| ChildCommand {
        argv: command.to_vec(),
        env: vec![
            ("ETCD_WATCH_REVISION", header.revision.to_string()),
            ("ETCD_WATCH_EVENT_TYPE", quoted_type(event)),
            ("ETCD_WATCH_KEY", go::quote(&event.kv.key)),
            ("ETCD_WATCH_VALUE", go::quote(&event.kv.value)),
        ],
    };
    watch.events.iter().map(spawn).collect()
}
