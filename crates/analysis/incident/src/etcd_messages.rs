//! Maps etcd's log messages to events, with one rule table for all versions. Since 3.5 a message's details are in JSON
//! fields; before that they are in its text. [`super::raft_messages`] handles the Raft library's messages.

use super::log_event::{
    InitialCluster, LogEvent, PeerError, SlowOp, StartupPhase, Symptom, TextId, TextsAndConfig,
};
use super::log_format::{Level, LogMessage, Origin, parse_member_id};
use super::raft_messages::{self, id_after, matches_prefix, number_after, text_between};
use super::stamp::parse_duration;
use super::{host_messages, warning_tag};

/// A parsing rule: message prefixes (`*` matches any text) and the function that parses a matching message. If the
/// function returns `None`, later rules are tried.
type MessageRule = (
    &'static [&'static str],
    fn(&mut MessageParser<'_>) -> Option<LogEvent>,
);

#[rustfmt::skip]
const MESSAGE_RULES: &[MessageRule] = &[
    // Process startup.
    (&["Running: ", "etcd Version: "], |_| Some(LogEvent::Startup(StartupPhase::ProcessLaunched))),
    (&["starting an etcd server"], |parser| parser.parse_config()),
    (&["name = "], |parser| Some(LogEvent::Configured { name: parser.intern(&parser.field_or_text_between("", "name = ", "\n")?), is_text_format: true })),
    (&["election = ", "initial cluster = ", "initial cluster token = "], |parser| parser.parse_legacy_setting()),
    (&["started as single-node; fast-forwarding election", "initialized peer connections; fast-forwarding election"], |parser| {
        let timeout = parser.duration_us("election-timeout", "\n")?;
        parser.metadata.election_timeout_us = parser.metadata.election_timeout_us.max(timeout);
        None
    }),
    (&["starting local member", "restarting local member", "starting member * in cluster", "restarting member * in cluster"],
        |parser| Some(LogEvent::RaftStarted { index: parser.number_field("commit-index", "commit index ") })),
    (&["forcing restart ", "force new cluster"], |_| Some(LogEvent::ForcesNewCluster)),
    (&["published local member to cluster through raft"], |parser| {
        let name = text_between(&parser.field("local-member-attributes")?, "{Name:", " ClientURLs:")?.to_owned();
        Some(LogEvent::NamePublished { id: parse_member_id(&parser.field("local-member-id")?)?, name: parser.intern(&name) })
    }),
    (&["starting server...", "starting etcd server"], |_| Some(LogEvent::Startup(StartupPhase::ApplyingEntries))),
    (&["ready to serve client requests"], |_| Some(LogEvent::Ready)),
    (&["failed to publish ", "publish error: "], |_| Some(LogEvent::PublishFailed)),

    // Process exit.
    (&["received signal; shutting down", "received * signal, shutting down"],
        |parser| Some(LogEvent::ShutdownSignal(parser.intern(&parser.field_or_text_between("signal", "received ", " signal")?)))),
    (&["closed etcd server"], |_| Some(LogEvent::Stopped)),
    (&["failed to verify flags", "error verifying flags", "flag provided but not defined", "failed to bootstrap; discovery token",
        "tocommit(*is out of range"], |parser| parser.fatal_event()),
    (&["server error", "the member has been permanently removed"], |parser| parser.error_text().contains("permanently removed").then(|| parser.fatal_event())?),

    // Membership changes and snapshots.
    (&["added member"], |parser| parser.parse_peer_urls("added-peer-peer-urls", !parser.message.text.ends_with(" from store"))),
    (&["recovered/added member from store"], |parser| parser.parse_peer_urls("recovered-remote-peer-urls", false)),
    (&["added remote peer"], |parser| parser.parse_peer_urls("remote-peer-urls", false)),
    (&["removed member"], |parser| Some(LogEvent::from_symptom(Symptom::MemberRemoved, parser.peer_id()?, 0))),
    (&["data-dir used by this member must be removed", "the data-dir used by this member must be removed"], |parser| parser.fatal_event()),
    (&["compact tree index", "store.index: compact ", "triggering snapshot", "start to snapshot ("], |_| Some(LogEvent::EntryApplied)),
    (&["receiving database snapshot"], |parser| Some(LogEvent::SnapshotReceiveStarted { peer: parser.peer_id()? })),
    (&["received and saved database snapshot", "successfully received and saved database snapshot"],
        |parser| Some(LogEvent::SnapshotReceived { peer: parser.peer_id()?, index: parser.number_field("incoming-snapshot-index", "index: ") })),

    // Slow operations.
    (&["leader failed to send out heartbeat on time", "failed to send out heartbeat on time"], |parser| {
        // A heartbeat is late after two intervals. The text format logs only one.
        let due = 2 * parser.duration_us("heartbeat-interval", "exceeded the ").unwrap_or(0);
        Some(LogEvent::Slow(SlowOp::Heartbeat, due + parser.duration_us("exceeded-duration", " for ")?))
    }),
    (&["slow fdatasync", "sync duration of "], |parser| Some(LogEvent::Slow(SlowOp::Sync, parser.duration_us("took", "duration of ")?))),
    (&["apply request took too long", "read-only * took too long (", "request * took too long ("], |parser| {
        let reads = parser.field("prefix").unwrap_or_default().starts_with("read-only") || parser.message.text.starts_with("read-only");
        Some(LogEvent::Slow(if reads { SlowOp::Read } else { SlowOp::Write }, parser.duration_us("took", " took too long (")?))
    }),
    (&["apply entries took too long"], |parser| Some(LogEvent::Slow(SlowOp::Write, parser.duration_us("", "[")?))),
    (&["request stats"], |parser| {
        let reads = parser.field("response type")?.ends_with("/Range");
        Some(LogEvent::Slow(if reads { SlowOp::Read } else { SlowOp::Write }, parser.duration_us("time spent", "\n")?))
    }),
    (&["finished defragmenting directory", "defragmented"], |parser| Some(LogEvent::from_symptom(Symptom::Defragmented, 0, parser.duration_us("took", "\n")?))),
    (&["waiting for ReadIndex response took too long", "timed out waiting for read index response", "timed out sending read state"],
        |_| Some(LogEvent::from_symptom(Symptom::RequestTimeouts, 0, 0))),
    (&["serving /health false; no leader", "/health error; no leader"], |_| Some(LogEvent::from_symptom(Symptom::Leaderless, 0, 0))),

    // Peer connectivity.
    (&["peer became active", "peer * became active", "the connection with * became active", "established TCP streaming", "established a TCP streaming"],
        |parser| Some(LogEvent::PeerConnected { peer: parser.peer_id()? })),
    (&["lost TCP streaming", "lost the TCP streaming", "peer became inactive", "peer * became inactive", "failed to reach the peer",
        "the connection with * became inactive", "failed to get version", "cannot get the version of member", "failed to dial ", "failed to read ", "failed to write "],
        |parser| Some(LogEvent::PeerConnectionFailed { peer: parser.peer_id()?, error: PeerError::classify(&parser.error_text()) })),
    // The buffer also fills up if the peer is reachable but slow.
    (&["dropped internal Raft message"], |parser| (parser.field("remote-peer-active")? == "false").then_some(LogEvent::PeerConnectionFailed { peer: parser.peer_id()?, error: PeerError::Timeout })),
    (&["prober detected unhealthy status", "health check for peer "],
        |parser| Some(LogEvent::PeerProbeFailed { peer: parser.peer_id()?, error: PeerError::classify(&parser.error_text()) })),
    (&["rejected connection"], |parser| parser.parse_tls_rejection()),
    (&["request *cluster ID mismatch"], |parser| Some(LogEvent::from_symptom(Symptom::ClusterIdMismatch, parser.peer_id().unwrap_or(0), 0))),
    (&["prober found high clock drift", "the clock difference against peer "],
        |parser| Some(LogEvent::from_symptom(Symptom::ClockAhead, parser.peer_id()?, parser.duration_us("clock-drift", "[")?))),

    // Alarms. `NOSPACE` is the database quota; a full disk is logged as "no space left on device".
    (&["alarm disarmed"], |parser| Some(LogEvent::AlarmDisarmed(parser.parse_alarm()?))),
    (&["alarm raised", "alarm * raised", "serving /health false due to an alarm", "/health error due to"],
        |parser| Some(LogEvent::from_symptom(parser.parse_alarm()?, parser.peer_id().unwrap_or(0), 0))),
    (&["message exceeded backend quota", "applying raft message exceeded backend quota"], |_| Some(LogEvent::from_symptom(Symptom::NoSpace, 0, 0))),
    (&["failed to apply request"], |parser| parser.error_text().ends_with("no space").then_some(LogEvent::from_symptom(Symptom::NoSpace, 0, 0))),
    (&["Detected compaction hash mismatch", "found hash mismatch", "same compact revision then hashes must match"],
        |_| Some(LogEvent::from_symptom(Symptom::Corrupt, 0, 0))),

    // Warnings that a healthy member logs too, or that only repeat the previous line.
    (&["simple token is not cryptographically signed", "Running http and grpc server on single port", "check file permission",
        "forgot to set Type=notify", "failed to detect default host", "no data-dir provided", "it isn't recommended to use default name",
        "closed TCP streaming", "closed an existing TCP streaming", "failed to find remote peer in cluster", "server is likely overloaded",
        "stopping *grpc server due to error", "stopped *grpc server due to error", "WARNING: *grpc: *transport is closing"], |_| Some(LogEvent::Harmless)),
];

/// Returns the ID of the member that wrote `message` (0 if it doesn't say) and the event that it reports.
pub(crate) fn parse_message(
    message: &LogMessage<'_>,
    metadata: &mut TextsAndConfig,
) -> (u64, LogEvent) {
    if (message.origin == Origin::Host || message.level == Level::Unknown)
        && let Some(event) = host_messages::parse_message(&message.text, &mut metadata.texts)
    {
        return (0, event);
    } else if message.origin == Origin::Host {
        return (0, LogEvent::Routine);
    }
    let raft = raft_messages::parse_message(&message.text, &mut metadata.texts);
    let mut parser = MessageParser { message, metadata };
    let matches = |prefix: &&str| matches_prefix(prefix, &message.text);
    let applies = |(prefixes, _): &&MessageRule| prefixes.iter().any(matches);
    let mut rules = MESSAGE_RULES.iter().filter(applies);
    let event = match raft {
        Some((_, event)) => event,
        None => rules.find_map(|(_, parse)| parse(&mut parser)),
    };
    let event = event.or_else(|| parser.fallback_event());
    let event = event.unwrap_or(LogEvent::Routine);
    let author = raft.map(|(author, _)| author).or_else(|| match event {
        // Few uninteresting lines have a member ID, so don't search them.
        LogEvent::Routine | LogEvent::Harmless => None,
        LogEvent::RaftStarted { .. } | LogEvent::ForcesNewCluster if message.fields.is_none() => {
            parser.peer_id()
        }
        _ => parse_member_id(&parser.field("local-member-id")?),
    });
    (author.unwrap_or(0), event)
}

/// A parser for one log message. It stores the strings and etcd settings that it finds in `metadata`.
struct MessageParser<'a> {
    message: &'a LogMessage<'a>,
    metadata: &'a mut TextsAndConfig,
}

impl MessageParser<'_> {
    fn intern(&mut self, text: &str) -> TextId {
        self.metadata.texts.intern(text)
    }

    fn field(&self, name: &str) -> Option<String> {
        Some(self.message.fields?.get_text(name)?.into_owned())
    }

    /// Returns the JSON field `name`, or else the part of the message text between `before` and `after`.
    fn field_or_text_between(&self, name: &str, before: &str, after: &str) -> Option<String> {
        let text = || text_between(&self.message.text, before, after).map(str::to_owned);
        self.field(name).or_else(text)
    }

    fn number_field(&self, name: &str, before: &str) -> u64 {
        let field = self.field(name).and_then(|number| number.parse().ok());
        let in_text = number_after(&self.message.text, before);
        field.or(in_text).unwrap_or(0)
    }

    /// Parses the duration in the JSON field `name`, or else the one that follows `before` in the message text. The
    /// last occurrence of `before` is used, because a request quoted in the message may also contain that string.
    fn duration_us(&self, name: &str, before: &str) -> Option<i64> {
        if let Some(field) = self.field(name) {
            return parse_duration(&field);
        }
        let (_, rest) = self.message.text.rsplit_once(before)?;
        parse_duration(rest.split([' ', ',', ')', ']']).next()?)
    }

    /// Returns the ID of the member that the message is about.
    fn peer_id(&self) -> Option<u64> {
        const PEER_ID_FIELDS: &str = "remote-peer-id peer-id remote-member-id added-peer-id recovered-remote-peer-id removed-remote-peer-id \
            remote-peer-server-name remote-snapshot-sender-id from";
        const PEER_ID_PREFIXES: &str =
            "peer ,member ,dial ,read ,write ,message to ,from: ,from ,peer[,remote[,with ";
        let (mut names, mut prefixes) = (PEER_ID_FIELDS.split(' '), PEER_ID_PREFIXES.split(','));
        let field = names.find_map(|name| parse_member_id(&self.field(name)?));
        field.or_else(|| prefixes.find_map(|prefix| id_after(&self.message.text, prefix)))
    }

    fn error_text(&self) -> String {
        let message = || self.message.text.to_string();
        self.field("error").unwrap_or_else(message)
    }

    fn fatal_event(&mut self) -> Option<LogEvent> {
        let text = self.message.text_with_error();
        Some(LogEvent::FatalError(self.intern(&text)))
    }

    /// Classifies a message that no rule matches, by its log level and keywords.
    fn fallback_event(&mut self) -> Option<LogEvent> {
        let message = self.message;
        let is_alarming = || message.fields.is_none() && warning_tag::has_keyword(&message.text);
        match message.level {
            // Other programs log the same JSON.
            Level::Fatal if self.field("caller").is_some() && !message.is_from_etcd() => None,
            Level::Fatal => self.fatal_event(),
            Level::Warning | Level::Error => Some(LogEvent::Unrecognized),
            // Arbitrary text parses as a line without a timestamp or level.
            Level::Unknown if message.origin != Origin::Etcd => None,
            _ => is_alarming().then_some(LogEvent::Unrecognized),
        }
    }

    fn parse_alarm(&self) -> Option<Symptom> {
        let alarm = self.field_or_text_between("alarm", "", "\n")?;
        let kinds = [("NOSPACE", Symptom::NoSpace), ("CORRUPT", Symptom::Corrupt)];
        Some(kinds.iter().find(|(name, _)| alarm.contains(name))?.1)
    }

    fn parse_peer_urls(&mut self, field: &str, is_added: bool) -> Option<LogEvent> {
        let id = self.peer_id()?;
        let urls = self.intern(
            &self
                .field_or_text_between(field, "[", "]")
                .unwrap_or_default(),
        );
        Some(LogEvent::PeerUrls { id, urls, is_added })
    }

    /// Parses a "rejected connection" message that reports a TLS error. Returns `None` for any other reason, because
    /// etcd also logs this message for harmless port probes.
    fn parse_tls_rejection(&mut self) -> Option<LogEvent> {
        let address = self.field_or_text_between("remote-addr", "from \"", "\"")?;
        let message = self.field_or_text_between("error", "\" (", "\", ServerName")?;
        let message = message.trim_start_matches("error \"");
        // Drop the port and the current time, which differ for every connection.
        let host = address.rsplit_once(':').map_or(&*address, |(host, _)| host);
        let (error, times) = message
            .split_once(": current time ")
            .unwrap_or((message, ""));
        let mut message = error.replace("\\\"", "\"");
        if let Some((_, validity)) = times.split_once(" is ") {
            message += &format!(": current time … is {validity}");
        }
        (message.contains("tls: ") || PeerError::classify(&message) == PeerError::Certificate).then(
            || {
                let (host, message) = (self.intern(host), self.intern(&message));
                LogEvent::from_symptom(
                    Symptom::TlsRejected {
                        host,
                        error: message,
                    },
                    0,
                    0,
                )
            },
        )
    }

    fn parse_config(&mut self) -> Option<LogEvent> {
        let us = |name: &str| self.duration_us(name, "\n").unwrap_or(0);
        let (heartbeat, election) = (us("heartbeat-interval"), us("election-timeout"));
        self.metadata.heartbeat_us = self.metadata.heartbeat_us.max(heartbeat);
        self.metadata.election_timeout_us = self.metadata.election_timeout_us.max(election);
        let text = |name: &str| self.field(name).unwrap_or_default();
        let (members, token) = (text("initial-cluster"), text("initial-cluster-token"));
        let name = self.intern(&text("name"));
        let cluster = InitialCluster { members, token };
        self.metadata.initial_clusters.push(cluster);
        Some(LogEvent::Configured {
            name,
            is_text_format: false,
        })
    }

    /// Parses a `name = value` line. Up to version 3.4, etcd logs each setting separately.
    fn parse_legacy_setting(&mut self) -> Option<LogEvent> {
        let election = &mut self.metadata.election_timeout_us;
        let cluster = &mut self.metadata.legacy_initial_cluster;
        match self.message.text.split_once(" = ")? {
            ("election", timeout) => *election = parse_duration(timeout)?.max(*election),
            ("initial cluster", members) => members.clone_into(&mut cluster.members),
            (_, token) => token.clone_into(&mut cluster.token),
        }
        Some(LogEvent::Routine)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::log_format;

    /// `tests/messages.txt` has pairs of lines: a log message, then the expected author ID, event and metadata.
    #[test]
    fn messages_parse_to_expected_events() {
        let ids = [
            ("<X>", 0x3946_eed0_5236_dc5f_u64),
            ("<Y>", 0x56e0_7ef9_ac34_367f),
        ];
        let lines = include_str!("../tests/messages.txt").lines();
        let lines: Vec<&str> = lines.filter(|line| !line.is_empty()).collect();
        let (mut failures, mut texts) = (String::new(), Vec::new());
        for [line, expected] in lines.as_chunks::<2>().0 {
            let with_id =
                |line: String, (name, id): &(&str, u64)| line.replace(name, &format!("{id:x}"));
            let input = ids.iter().fold((*line).to_owned(), with_id);
            let message = log_format::parse_line(&input, true);
            let mut metadata = TextsAndConfig::default();
            let (author, event) = parse_message(&message, &mut metadata);
            let event = format!(
                "{author}: {event:?} {:?} {} {:?}",
                metadata.texts.strings,
                metadata.election_timeout_us,
                metadata.legacy_initial_cluster
            );
            let named =
                |event: String, (name, id): &(&str, u64)| event.replace(&id.to_string(), name);
            let event = ids.iter().fold(event, named);
            if !matches_prefix(expected.trim(), &event) {
                failures += &format!("{line}\n  {event}\n");
            }
            texts.push(message.text.into_owned());
        }
        assert!(failures.is_empty(), "\n{failures}");
        let mut starts = MESSAGE_RULES.iter().flat_map(|(starts, _)| *starts);
        let untested = starts.find(|start| !texts.iter().any(|text| matches_prefix(start, text)));
        assert_eq!(untested, None);
    }
}
