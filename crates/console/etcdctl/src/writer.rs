//! Builds a response in the `json` and `fields` output formats at once, so that one piece of code serves both.

use super::go;
use super::json::{is_empty, to_go_json};
use super::output::Format;
use super::version::Release;
use base64ct::{Base64, Encoding};
use quorum_cluster::Header;
use quorum_kv::{KeyValue, LeaseId};
use serde_json::{Map, Value};

/// A builder that writes a response in the `json` and `fields` output formats at once. Methods such as `field` take two
/// names for a value, one per format. An empty name omits the value from that format.
#[derive(Default)]
pub(super) struct ResponseWriter {
    /// The JSON object that is currently being written.
    pub json_object: Map<String, Value>,
    pub fields_text: String,
    /// The prefix for names in the `fields` format. For example, `Prev` turns `Key` into `PrevKey`.
    field_name_prefix: &'static str,
    /// Whether the `fields` format has IDs in hexadecimal.
    has_hex_ids: bool,
    /// Whether the `fields` format omits a header's revision if it is 0.
    omits_zero_revision: bool,
}

impl ResponseWriter {
    /// Creates a writer. `hex` is the value of `--hex`.
    pub(crate) fn new(release: &Release, hex: bool) -> ResponseWriter {
        ResponseWriter {
            has_hex_ids: hex && release.fields_have_hex_ids,
            omits_zero_revision: release.fields_omit_zero_revision,
            ..ResponseWriter::default()
        }
    }

    /// Returns the finished response in the given format, ending with a newline.
    pub(crate) fn finish(self, format: Format) -> String {
        match format {
            Format::Json => to_go_json(&self.json_object.into()) + "\n",
            _ => self.fields_text,
        }
    }

    /// Writes a value. Like Go's `omitempty`, the JSON omits it if it is zero, false or empty.
    pub(crate) fn field(&mut self, json: &str, field: &str, value: impl Into<Value>) {
        let value = value.into();
        let json = if is_empty(&value) { "" } else { json };
        self.force_field(json, field, value);
    }

    /// Writes a value, and includes it in the JSON even if it is zero, false or empty.
    pub(crate) fn force_field(&mut self, json: &str, field: &str, value: impl Into<Value>) {
        let value = value.into();
        match &value {
            Value::String(text) => self.quoted_field(field, text.as_bytes()),
            value => self.raw_field(field, &value.to_string()),
        }
        if !json.is_empty() {
            self.json_object.insert(json.to_owned(), value);
        }
    }

    /// Writes a member or cluster ID. The JSON omits it if it is 0.
    pub(crate) fn id_field(&mut self, json: &str, field: &str, id: u64) {
        self.field(json, "", id);
        let text = if self.has_hex_ids {
            format!("{id:x}")
        } else {
            id.to_string()
        };
        self.raw_field(field, &text);
    }

    /// Writes a lease ID, and includes it in the JSON even if it is 0.
    pub(crate) fn lease_field(&mut self, json: &str, field: &str, id: LeaseId) {
        self.force_field(json, "", id.0);
        let text = if self.has_hex_ids {
            id.to_string()
        } else {
            id.0.to_string()
        };
        self.raw_field(field, &text);
    }

    /// Writes a byte string: Base64-encoded in `json`, and quoted in `fields`.
    pub(crate) fn bytes_field(&mut self, json: &str, field: &str, bytes: &[u8]) {
        self.quoted_field(field, bytes);
        self.field(json, "", Base64::encode_string(bytes));
    }

    fn quoted_field(&mut self, field: &str, bytes: &[u8]) {
        self.raw_field(field, &go::quote(bytes));
    }

    fn raw_field(&mut self, field: &str, value: &str) {
        if !field.is_empty() {
            self.push_raw_line(&format!("\"{}{field}\" : {value}", self.field_name_prefix));
        }
    }

    /// Writes a raw line to the `fields` format only.
    pub(crate) fn push_raw_line(&mut self, text: &str) {
        self.fields_text.push_str(text);
        self.fields_text.push('\n');
    }

    /// Writes a nested JSON object with the values that `fill` writes. The `fields` format has no nesting.
    pub(crate) fn object(&mut self, name: &str, fill: impl FnOnce(&mut ResponseWriter)) {
        let outer = std::mem::take(&mut self.json_object);
        fill(self);
        let object = std::mem::replace(&mut self.json_object, outer);
        self.json_object.insert(name.to_owned(), object.into());
    }

    /// Writes an array with one object per item. The JSON omits an empty array.
    pub(crate) fn list<T>(
        &mut self,
        name: &str,
        items: &[T],
        fill: impl Fn(&mut ResponseWriter, &T),
    ) {
        let outer = std::mem::take(&mut self.json_object);
        let mut objects = Vec::new();
        for item in items {
            fill(self, item);
            objects.push(std::mem::take(&mut self.json_object));
        }
        self.json_object = outer;
        self.field(name, "", objects);
    }

    pub(crate) fn flat_header(&mut self, header: &Header) {
        self.id_field("cluster_id", "ClusterID", header.cluster_id);
        self.id_field("member_id", "MemberID", header.member_id);
        if header.revision > 0 || !self.omits_zero_revision {
            self.field("revision", "Revision", header.revision);
        }
        self.field("raft_term", "RaftTerm", header.raft_term);
    }

    /// Writes the response header, nested under `"header"` in the JSON.
    pub(crate) fn header(&mut self, header: &Header) {
        self.object("header", |writer| writer.flat_header(header));
    }

    /// Writes a key-value pair and its metadata. `prefix` is prepended to the names in the `fields` format.
    pub(crate) fn key_value(&mut self, prefix: &'static str, kv: &KeyValue) {
        self.field_name_prefix = prefix;
        self.bytes_field("key", "Key", &kv.key);
        self.field("create_revision", "CreateRevision", kv.create_revision.0);
        self.field("mod_revision", "ModRevision", kv.mod_revision.0);
        self.field("version", "Version", kv.version);
        self.bytes_field("value", "Value", &kv.value);
        self.field("lease", "", kv.lease.0);
        self.lease_field("", "Lease", kv.lease);
        self.field_name_prefix = "";
    }
}
