//! What the messages of etcd mean, in one table for all versions. Since 3.5 the details of a message are in fields, and
//! before that in its text. [`super::raft_words`] reads the messages of the Raft library.

use super::form::{Level, Message, id};
use super::raft_words::{self, between, member, number};
use super::said::{Founders, Notes, Phase, Said, Slow, TextId, Topic, Trouble};
use super::stamp::duration;
use std::hash::{DefaultHasher, Hash, Hasher};

/// How a message begins in any version, with `*` for any text, and what it means. `None`: this row does not fit after all.
type Row = (&'static [&'static str], fn(&mut Told<'_>) -> Option<Said>);

#[rustfmt::skip]
const ROWS: &[Row] = &[
    // A process starts.
    (&["Running: ", "etcd Version: "], |_| Some(Said::Begins(Phase::Program))),
    (&["starting an etcd server"], |told| told.settings()),
    (&["name = "], |told| Some(Said::Configured(told.keep(&told.detail("", "name = ", "\n")?)))),
    (&["election = ", "initial cluster = ", "initial cluster token = "], |told| told.setting()),
    (&["starting local member", "restarting local member", "starting member * in cluster", "restarting member * in cluster"],
        |told| Some(Said::Restarts { index: told.number("commit-index", "commit index ") })),
    (&["published local member to cluster through raft"], |told| {
        let name = between(&told.field("local-member-attributes")?, "{Name:", " ClientURLs:")?.to_owned();
        Some(Said::Named { id: id(&told.field("local-member-id")?)?, name: told.keep(&name) })
    }),
    (&["starting server...", "starting etcd server"], |_| Some(Said::Begins(Phase::Entries))),
    (&["ready to serve client requests"], |_| Some(Said::Ready)),
    (&["failed to publish ", "publish error: "], |_| Some(Said::Unannounced)),

    // A process ends. The service manager and the kernel are witnesses of that, too.
    (&["received signal; shutting down", "received * signal, shutting down"],
        |told| Some(Said::ToldToStop(told.keep(&told.detail("signal", "received ", " signal")?)))),
    (&["stopping *grpc server due to error", "stopped *grpc server due to error"], |_| Some(Said::Closes)),
    (&["closed etcd server"], |_| Some(Said::Stopped)),
    (&["failed to verify flags", "error verifying flags", "flag provided but not defined", "failed to bootstrap; discovery token",
        "tocommit(*is out of range", "*Killed process * (etcd)", "etcd*.service*start operation timed out", "etcd*.service*atchdog timeout"], |told| told.fails()),
    (&["server error", "the member has been permanently removed"], |told| told.error().contains("permanently removed").then(|| told.fails())?),
    (&["etcd*.service*ain process exited", "etcd*.service*'oom-kill'", "k3s.service*ain process exited", "k3s.service*'oom-kill'"],
        |told| Some(Said::Exits(told.keep(&told.line.words)))),

    // Members come and go.
    (&["added member"], |told| told.lives("added-peer-peer-urls", !told.line.words.ends_with(" from store"))),
    (&["recovered/added member from store"], |told| told.lives("recovered-remote-peer-urls", false)),
    (&["added remote peer"], |told| told.lives("remote-peer-urls", false)),
    (&["removed member"], |told| Some(Said::tells(Topic::Removed, told.peer()?, 0))),
    (&["data-dir used by this member must be removed", "the data-dir used by this member must be removed"], |_| Some(Said::IsRemoved)),
    (&["received and saved database snapshot", "successfully received and saved database snapshot"],
        |told| Some(Said::GotStore { peer: told.peer()?, index: told.number("incoming-snapshot-index", "index: ") })),

    // Something takes long.
    (&["leader failed to send out heartbeat on time", "failed to send out heartbeat on time"], |told| {
        let due = told.us("expected-duration", "exceeded the ").unwrap_or(0);
        Some(Said::Slow(Slow::Heartbeat, due + told.us("exceeded-duration", " for ")?))
    }),
    (&["slow fdatasync", "sync duration of "], |told| Some(Said::Slow(Slow::Sync, told.us("took", "duration of ")?))),
    (&["apply request took too long", "read-only * took too long (", "request * took too long ("], |told| {
        let reads = told.field("prefix").unwrap_or_default().starts_with("read-only") || told.line.words.starts_with("read-only");
        Some(Said::Slow(if reads { Slow::Read } else { Slow::Write }, told.us("took", " took too long (")?))
    }),
    (&["apply entries took too long"], |told| Some(Said::Slow(Slow::Write, told.us("", "[")?))),
    (&["request stats"], |told| {
        let reads = told.field("response type")?.ends_with("/Range");
        Some(Said::Slow(if reads { Slow::Read } else { Slow::Write }, told.us("time spent", "\n")?))
    }),
    (&["finished defragmenting directory", "defragmented"], |told| Some(Said::tells(Topic::Defragmented, 0, told.us("took", "\n")?))),
    (&["waiting for ReadIndex response took too long", "timed out waiting for read index response", "timed out sending read state"],
        |_| Some(Said::tells(Topic::Stalled, 0, 0))),
    (&["serving /health false; no leader", "/health error; no leader"], |_| Some(Said::tells(Topic::Leaderless, 0, 0))),

    // Members reach each other, or not.
    (&["peer became active", "peer * became active", "the connection with * became active", "established TCP streaming", "established a TCP streaming"],
        |told| Some(Said::Reaches { peer: told.peer()? })),
    (&["lost TCP streaming", "lost the TCP streaming", "peer became inactive", "peer * became inactive", "failed to reach the peer",
        "the connection with * became inactive", "failed to get version", "cannot get the version of member", "failed to dial ", "failed to read ", "failed to write "],
        |told| Some(Said::Misses { peer: told.peer()?, why: Trouble::of(&told.error()) })),
    (&["dropped internal Raft message", "dropped internal raft message"], |told| Some(Said::Misses { peer: told.peer()?, why: Trouble::Silent })),
    (&["prober detected unhealthy status", "health check for peer "],
        |told| Some(Said::HasMissed { peer: told.peer()?, why: Trouble::of(&told.error()) })),
    (&["rejected connection"], |told| told.refuses()),
    (&["request *cluster ID mismatch"], |told| Some(Said::tells(Topic::Foreign, told.peer().unwrap_or(0), 0))),
    (&["prober found high clock drift", "the clock difference against peer "],
        |told| Some(Said::tells(Topic::Ahead, told.peer()?, told.us("clock-drift", "[")?))),

    // Alarms. A full disk is something else: "no space left on device".
    (&["alarm disarmed"], |told| Some(Said::Disarmed(told.alarm()?))),
    (&["alarm raised", "alarm * raised", "serving /health false due to an alarm", "/health error due to"],
        |told| Some(Said::tells(told.alarm()?, told.peer().unwrap_or(0), 0))),
    (&["message exceeded backend quota", "applying raft message exceeded backend quota"], |_| Some(Said::tells(Topic::Full, 0, 0))),
    (&["failed to apply request"], |told| told.error().ends_with("no space").then_some(Said::tells(Topic::Full, 0, 0))),
    (&["Detected compaction hash mismatch", "found hash mismatch", "same compact revision then hashes must match"],
        |_| Some(Said::tells(Topic::Corrupt, 0, 0))),

    // Warnings that a healthy member writes, or that only repeat the line before.
    (&["simple token is not cryptographically signed", "Running http and grpc server on single port", "check file permission",
        "forgot to set Type=notify", "no data-dir provided", "it isn't recommended to use default name",
        "closed TCP streaming", "closed an existing TCP streaming", "failed to find remote peer in cluster", "server is likely overloaded",
        "WARNING: *grpc: *transport is closing"], |_| Some(Said::Runs)),
    // These may stand alone, and then nothing else shows that they are warnings about etcd.
    (&["*etcd invoked oom-killer", "x509: ", "WARNING: *grpc: "], |told| Some(warns(&told.line.words))),
];

/// A text that has one of these is a warning, whatever its level. The journal shows none up to version 3.4.
const ALARMING: &str = "error,Error,failed,Failed,failure,cannot,could not,couldn't,unable,refused,denied,timed out,too many,too long,\
    limit is used,invalid,mismatch,corrupt,exceeded,no such,already in use,already been,rejected,rejecting,not healthy,unhealthy";

/// Reads a message. Returns the id of the member that wrote it, 0 if the message does not say it, and what it means.
pub fn read(line: &Message<'_>, notes: &mut Notes) -> (u64, Said) {
    let raft = raft_words::read(&line.words, &mut notes.texts);
    let mut told = Told { line, notes };
    let fits = |(starts, _): &&Row| starts.iter().any(|start| fits(start, &line.words));
    let said = match raft {
        Some((_, said)) => said,
        None => ROWS
            .iter()
            .filter(fits)
            .find_map(|(_, read)| read(&mut told)),
    };
    let said = said.or_else(|| told.unknown()).unwrap_or(Said::Runs);
    let own = raft.map(|(own, _)| own).or_else(|| match said {
        // Few of them have it.
        Said::Runs => None,
        Said::Restarts { .. } if line.fields.is_none() => told.peer(),
        _ => id(&told.field("local-member-id")?),
    });
    (own.unwrap_or(0), said)
}

/// Whether the words begin like this. `*` stands for any text.
pub fn fits(start: &str, words: &str) -> bool {
    if !start.starts_with('*') && start.bytes().next() != words.bytes().next() {
        return false;
    }
    let mut parts = start.split('*');
    let rest = parts.next().and_then(|first| words.strip_prefix(first));
    let skip = |rest| parts.try_fold(rest, |rest: &str, part| Some(rest.split_once(part)?.1));
    rest.and_then(skip).is_some()
}

/// A message, and the notes in which its texts are kept.
struct Told<'a> {
    line: &'a Message<'a>,
    notes: &'a mut Notes,
}

impl Told<'_> {
    fn keep(&mut self, text: &str) -> TextId {
        self.notes.texts.keep(text)
    }

    fn field(&self, name: &str) -> Option<String> {
        Some(self.line.fields?.text(name)?.into_owned())
    }

    /// A field, or else what stands between two words of the text.
    fn detail(&self, name: &str, before: &str, after: &str) -> Option<String> {
        let text = || between(&self.line.words, before, after).map(str::to_owned);
        self.field(name).or_else(text)
    }

    fn number(&self, name: &str, before: &str) -> u64 {
        let field = self.field(name).and_then(|number| number.parse().ok());
        field.or(number(&self.line.words, before)).unwrap_or(0)
    }

    /// A duration. In a text the last one is meant: a request may contain the same words.
    fn us(&self, name: &str, before: &str) -> Option<i64> {
        match self.field(name) {
            Some(field) => duration(&field),
            None => {
                let (_, rest) = self.line.words.rsplit_once(before)?;
                duration(rest.split([' ', ',', ')', ']']).next()?)
            }
        }
    }

    /// The member that the message is about.
    fn peer(&self) -> Option<u64> {
        const FIELDS: &str = "remote-peer-id peer-id remote-member-id added-peer-id recovered-remote-peer-id removed-remote-peer-id \
            remote-peer-server-name remote-snapshot-sender-id from";
        const BEFORE: &str =
            "peer ,member ,dial ,read ,write ,message to ,from: ,peer[,remote[,with ";
        let mut before = BEFORE.split(',');
        let field = FIELDS.split(' ').find_map(|name| id(&self.field(name)?));
        field.or_else(|| before.find_map(|before| member(&self.line.words, before)))
    }

    fn error(&self) -> String {
        let words = || self.line.words.to_string();
        self.field("error").unwrap_or_else(words)
    }

    fn fails(&mut self) -> Option<Said> {
        Some(Said::Fails(self.keep(&self.line.gist())))
    }

    /// What a message means that no row knows.
    fn unknown(&mut self) -> Option<Said> {
        let words = &self.line.words;
        let is_alarming = || ALARMING.split(',').any(|mark| words.contains(mark));
        match self.line.level {
            Level::Fatal => self.fails(),
            Level::Warning => Some(warns(words)),
            // Any text has the form of a line without a time and a level.
            Level::Unknown if !self.line.is_named => None,
            _ => (self.line.fields.is_none() && is_alarming()).then(|| warns(words)),
        }
    }

    fn alarm(&self) -> Option<Topic> {
        let alarm = self.detail("alarm", "", "\n")?;
        let kinds = [("NOSPACE", Topic::Full), ("CORRUPT", Topic::Corrupt)];
        Some(kinds.iter().find(|(name, _)| alarm.contains(name))?.1)
    }

    fn lives(&mut self, urls: &str, joins: bool) -> Option<Said> {
        let (id, urls) = (
            self.peer()?,
            self.detail(urls, "[", "]").unwrap_or_default(),
        );
        let urls = self.keep(&urls);
        Some(Said::Lives { id, urls, joins })
    }

    /// A connection that was refused because of TLS. Programs that only check whether the port is open are refused as well.
    fn refuses(&mut self) -> Option<Said> {
        let address = self.detail("remote-addr", "from \"", "\"")?;
        let why = self.detail("error", "\" (", "\", ServerName")?;
        let why = why.trim_start_matches("error \"");
        // The port differs for each connection, and so does the current time.
        let host = address.rsplit_once(':').map_or(&*address, |(host, _)| host);
        let why = why.split(": current time ").next()?.replace("\\\"", "\"");
        (why.contains("tls: ") || Trouble::of(&why) == Trouble::Certificate).then(|| {
            let (host, why) = (self.keep(host), self.keep(&why));
            Said::tells(Topic::Refused { host, why }, 0, 0)
        })
    }

    fn settings(&mut self) -> Option<Said> {
        let us = |name: &str| self.us(name, "\n").unwrap_or(0);
        let (heartbeat, election) = (us("heartbeat-interval"), us("election-timeout"));
        self.notes.heartbeat = self.notes.heartbeat.max(heartbeat);
        self.notes.election = self.notes.election.max(election);
        let text = |name: &str| self.field(name).unwrap_or_default();
        let (members, token) = (text("initial-cluster"), text("initial-cluster-token"));
        let name = self.keep(&text("name"));
        self.notes.founders.push(Founders { members, token });
        Some(Said::Configured(name))
    }

    /// Up to version 3.4 each setting has a line of its own.
    fn setting(&mut self) -> Option<Said> {
        let notes = &mut self.notes;
        match self.line.words.split_once(" = ")? {
            ("election", us) => notes.election = notes.election.max(duration(us)?),
            ("initial cluster", members) => members.clone_into(&mut notes.old_founders.members),
            (_, token) => token.clone_into(&mut notes.old_founders.token),
        }
        Some(Said::Runs)
    }
}

/// A warning that is not understood. Those that begin alike, numbers and ids aside, are of one kind.
fn warns(words: &str) -> Said {
    let is_plain = |word: &&str| !word.contains(|c: char| c.is_ascii_digit());
    let mut kind = DefaultHasher::new();
    let plain = words.split(' ').filter(is_plain).take(6);
    plain.for_each(|word| word.hash(&mut kind));
    Said::tells(Topic::Unknown(kind.finish() as u32), 0, 0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::form;

    /// `tests/messages.txt` has a line for each message, and below it the id of its writer, what it means, and the notes.
    #[test]
    fn each_message_has_its_meaning() {
        let ids = [
            ("<X>", 0x3946_eed0_5236_dc5f_u64),
            ("<Y>", 0x56e0_7ef9_ac34_367f),
        ];
        let all = include_str!("../tests/messages.txt").lines();
        let all: Vec<&str> = all.filter(|line| !line.is_empty()).collect();
        let (mut wrong, mut read_all) = (String::new(), Vec::new());
        for [line, expected] in all.as_chunks::<2>().0 {
            let with_id =
                |line: String, (name, id): &(&str, u64)| line.replace(name, &format!("{id:x}"));
            let whole = ids.iter().fold((*line).to_owned(), with_id);
            let (line_read, mut notes) = (form::read(&whole, true).unwrap(), Notes::default());
            let (own, said) = read(&line_read, &mut notes);
            let said = format!(
                "{own}: {said:?} {:?} {} {:?}",
                notes.texts.all, notes.election, notes.old_founders
            );
            let named =
                |said: String, (name, id): &(&str, u64)| said.replace(&id.to_string(), name);
            let said = ids.iter().fold(said, named);
            if !fits(expected.trim(), &said) {
                wrong += &format!("{line}\n  {said}\n");
            }
            read_all.push(line_read.words.into_owned());
        }
        assert!(wrong.is_empty(), "\n{wrong}");
        let mut starts = ROWS.iter().flat_map(|(starts, _)| *starts);
        let untested = starts.find(|start| !read_all.iter().any(|words| fits(start, words)));
        assert_eq!(untested, None);
    }
}
