//! Parses the journal export format (`journalctl -o export`): one field per line, and an empty line after each entry.

use super::stamp::{self, Stamp};

/// A journald entry whose fields are still being read.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct JournalEntry {
    has_fields: bool,
    /// The line number and the value of the `MESSAGE` field.
    pub message: Option<(u32, String)>,
    pub stamp: Option<Stamp>,
    pub host: Option<String>,
    pub program: String,
}

impl JournalEntry {
    /// Adds `line`, which has the given line number, to the entry. Returns `false` if it isn't a journald field.
    pub(crate) fn parse_field(&mut self, line: &str, number: u32) -> bool {
        let is_name_byte = |byte: u8| byte.is_ascii_uppercase() || byte == b'_';
        let is_field = |name: &str| !name.is_empty() && name.bytes().all(is_name_byte);
        let Some((name, value)) = line.split_once('=').filter(|(name, _)| is_field(name)) else {
            return false;
        };
        match name {
            "__CURSOR" => {}
            "__REALTIME_TIMESTAMP" => self.stamp = stamp::parse_epoch(value),
            // Every entry starts with one of the two fields above.
            _ if !self.has_fields => return false,
            "MESSAGE" => self.message = Some((number, value.to_owned())),
            "_HOSTNAME" => self.host = Some(value.to_owned()),
            "SYSLOG_IDENTIFIER" | "_COMM" => value.clone_into(&mut self.program),
            _ => {}
        }
        self.has_fields = true;
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_message_host_program_and_time() {
        let mut entry = JournalEntry::default();
        assert!(!entry.parse_field("A=1", 1), "no entry has begun");
        let lines = [
            "__CURSOR=s=1;i=2",
            "__REALTIME_TIMESTAMP=1709287200500000",
            "_HOSTNAME=infra1",
            "PRIORITY=6",
            "MESSAGE=a = b",
            "SYSLOG_IDENTIFIER=etcd",
        ];
        for (line, number) in lines.into_iter().zip(1..) {
            assert!(entry.parse_field(line, number), "{line}");
        }
        assert!(!entry.parse_field("", 7));
        assert_eq!(entry.message, Some((5, "a = b".to_owned())));
        assert_eq!(entry.host.as_deref(), Some("infra1"));
        assert_eq!(entry.program, "etcd");
        let time = entry.stamp.map(|stamp| stamp::format_time(stamp.at, 1));
        assert_eq!(time.as_deref(), Some("10:00:00.5"));
    }
}
