//! The streaming log reader: takes files in chunks and in any order, and turns their etcd lines into records.

use super::envelope::{self, UnwrappedLine};
use super::journald::JournalEntry;
use super::json_fields::Fields;
use super::line_archive::LineArchive;
use super::line_splitter::LineSplitter;
use super::log_event::{LogEvent, Record, TextsAndConfig};
use super::log_format::{self, Level, LogMessage, Origin};
use super::stamp::{self, SECOND, Stamp, Timestamp};
use super::{etcd_messages, host_messages, raft_messages, warning_tag};
use quorum_base::calendar::DAY;
use std::collections::HashMap;
use std::hash::{DefaultHasher, Hash, Hasher};

/// The limit on the total uncompressed input size. Three healthy members log less than this in a month.
pub const MAX_TOTAL_BYTES: u64 = 256 << 20;
pub const MAX_FILES: usize = 500;
/// The number of distinct warnings whose reassembled text is kept. Any further ones are quoted by their first line.
const MAX_WARNING_TEXTS: usize = 2_000;
/// The approximate interval at which routine log lines are sampled. Such lines only show that the process is running.
const UNINTERESTING_LINE_INTERVAL_US: i64 = 250_000;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ReadError {
    /// The input exceeds [`MAX_TOTAL_BYTES`] or [`MAX_FILES`].
    LimitExceeded,
    /// The named gzip file is corrupt.
    Corrupt(String),
}

#[derive(Clone, Debug, Default)]
pub struct File {
    pub name: String,
    pub archive: LineArchive,
}

/// The log records from one source: a whole file, or the lines of a file that share a pod, host or container label.
#[derive(Clone, Debug, Default)]
pub(crate) struct LogStream {
    /// The index of the file in `Reader::files`.
    pub file: u16,
    /// The pod, host or container name that prefixes the lines, or the file name in a `tail` header.
    pub source_name: Option<String>,
    /// The parsed records, in file order.
    pub records: Vec<Record>,
    /// The offset to add to syslog timestamps, which have no time zone, so that they match etcd's own timestamps.
    pub zone_offset_us: i64,
    /// Whether any line is recognizably etcd's, rather than from another program with a similar log format.
    pub is_etcd: bool,
    /// The number of the first line with an unknown format or level, and the count of such lines.
    pub unparsed_lines: Option<(u32, u32)>,
    /// Whether any line's time is in an unknown zone.
    pub has_local_times: bool,
    /// Whether `zone_offset_us` comes from a timestamp with a time zone.
    has_zone_offset: bool,
    last_time: Timestamp,
    /// A tally that detects newest-first logs: +1 for each line that is later than the previous one, -1 if earlier.
    time_direction: i64,
    /// The start of a line that the container runtime split, until its remainder arrives.
    partial_line: String,
}

impl LogStream {
    /// Returns whether the newest lines come first, as in some exports.
    pub(crate) fn is_reversed(&self) -> bool {
        self.time_direction < 0
    }

    /// Returns the time of the next line, which has the timestamp `own` and the log collector's timestamp `outer`.
    fn advance_time(&mut self, own: Option<Stamp>, outer: Option<Stamp>) -> Timestamp {
        // Prefer a timestamp with a time zone, and then one with a year.
        let is_better =
            |own: &Stamp| own.has_zone || outer.is_none_or(|outer| !outer.has_zone && own.has_year);
        let inner = own.filter(is_better);
        let at = inner.or(outer).map_or(self.last_time, |stamp| stamp.at);
        if let Some(outer) = outer.filter(|outer| inner.is_some() && !outer.has_year) {
            self.zone_offset_us =
                stamp::round_to_zone_offset(at - stamp::infer_year(outer.at, at + DAY));
            self.has_zone_offset |= inner.is_some_and(|inner| inner.has_zone);
        }
        let is_local = |it: Stamp| !it.has_zone && (it.has_year || !self.has_zone_offset);
        self.has_local_times |= inner.or(outer).is_some_and(is_local);
        // Ignore the jump between timestamps with and without a year, or with and without fractions of a second.
        let is_precise = at % SECOND != 0 && self.last_time % SECOND != 0;
        let step = at - std::mem::replace(&mut self.last_time, at);
        if step.abs() < 300 * DAY && (is_precise || step.abs() >= SECOND) {
            self.time_direction += step.signum();
        }
        at
    }
}

/// A log line as etcd wrote it: reassembled from its parts, and without the log collector's envelope.
#[derive(Clone, Debug, Default)]
struct AssembledLine {
    text: String,
    /// The timestamp that the log collector added.
    envelope_stamp: Option<Stamp>,
    /// The line number in the file, or that of the first part if the line was wrapped.
    line_number: u32,
    /// Whether the metadata added by the log collector, such as a syslog tag, names etcd as the line's source.
    has_etcd_tag: bool,
}

/// A streaming reader for etcd log files. Feed it each file, then call [`Reader::finish`] to analyse them.
#[derive(Debug, Default)]
pub struct Reader {
    pub files: Vec<File>,
    /// The parsed log lines, grouped by file and by the pod, host or container that wrote them.
    pub(crate) streams: Vec<LogStream>,
    pub(crate) metadata: TextsAndConfig,
    /// The current time, used to infer the year of syslog timestamps.
    pub now: Option<Timestamp>,
    /// The uncompressed size of the input up to the end of each file.
    bytes_read: Vec<u64>,
    splitter: LineSplitter,
    /// The file name in the most recent `==> name <==` header, which `tail` prints before each file.
    tail_header_file_name: Option<String>,
    /// An incomplete JSON line that the next lines may continue, because a terminal or `jq` wrapped it. The `usize` is
    /// the index in `streams` that the line belongs to.
    pending_truncated_line: Option<(usize, AssembledLine)>,
    journal_entry: JournalEntry,
    /// The file, line number and reassembled text of the first warning with each message hash.
    pub(crate) first_warnings: HashMap<u32, (u16, u32, String)>,
}

impl Reader {
    /// Starts reading a new file.
    ///
    /// # Errors
    /// Returns [`ReadError::LimitExceeded`] if [`MAX_FILES`] files have already been read.
    pub fn begin_file(&mut self, name: &str) -> Result<(), ReadError> {
        if self.files.len() >= MAX_FILES {
            return Err(ReadError::LimitExceeded);
        }
        self.bytes_read
            .push(self.bytes_read.last().copied().unwrap_or(0));
        self.files.push(File {
            name: name.to_owned(),
            ..File::default()
        });
        (self.splitter, self.tail_header_file_name) = (LineSplitter::default(), None);
        Ok(())
    }

    /// Discards all but the first `files` files, for example when the user cancels adding more.
    pub fn keep_first_files(&mut self, files: usize) {
        self.files.truncate(files);
        self.bytes_read.truncate(files);
        let is_kept = |file: u16| usize::from(file) < files;
        self.first_warnings.retain(|_, (file, ..)| is_kept(*file));
        self.streams.retain(|stream| is_kept(stream.file));
        (
            self.splitter,
            self.tail_header_file_name,
            self.pending_truncated_line,
        ) = (LineSplitter::default(), None, None);
        self.journal_entry = JournalEntry::default();
    }

    /// Reads the next chunk of the current file.
    ///
    /// # Errors
    /// Fails if the file is corrupt gzip, or if the total input exceeds [`MAX_TOTAL_BYTES`].
    pub fn feed(&mut self, bytes: &[u8]) -> Result<(), ReadError> {
        let mut lines = std::mem::take(&mut self.splitter);
        let read = lines.feed(bytes, &mut |line| self.handle_line(line));
        self.splitter = lines;
        let read = read.map_err(|_| self.corrupt_file_error())? as u64;
        if let Some(total) = self.bytes_read.last_mut() {
            *total += read;
            if *total > MAX_TOTAL_BYTES {
                return Err(ReadError::LimitExceeded);
            }
        }
        Ok(())
    }

    /// Ends the current file and parses any incomplete last line.
    ///
    /// # Errors
    /// Fails if the file is corrupt gzip.
    pub fn end_file(&mut self) -> Result<(), ReadError> {
        let lines = std::mem::take(&mut self.splitter);
        let ended = lines.finish(&mut |line| self.handle_line(line));
        self.flush_journal_entry();
        self.flush_truncated();
        let file = self.files.len().saturating_sub(1) as u16;
        for index in 0..self.streams.len() {
            let stream = &mut self.streams[index];
            if stream.file == file && !stream.partial_line.is_empty() {
                let line = AssembledLine {
                    text: std::mem::take(&mut stream.partial_line),
                    line_number: self.files[usize::from(file)].archive.line_count(),
                    ..AssembledLine::default()
                };
                self.parse_messages(index, &line);
            }
        }
        ended.map_err(|_| self.corrupt_file_error())
    }

    /// Returns the average number of Raft log entries appended per second, if the logs show it.
    pub fn writes_per_second(&self) -> Option<u64> {
        let [(from, before), (to, after)] = self.metadata.raft_log_length_range?;
        let seconds = (to - from) / SECOND;
        (seconds >= 5).then(|| (after - before) / seconds.unsigned_abs())
    }

    fn corrupt_file_error(&self) -> ReadError {
        let file = self.files.last();
        ReadError::Corrupt(file.map_or_else(String::new, |file| file.name.clone()))
    }

    fn handle_line(&mut self, line: &str) {
        let Some(file) = self.files.last_mut() else {
            return;
        };
        file.archive.add(line);
        let number = file.archive.line_count();
        let header = line.strip_prefix("==> ");
        if let Some(name) = header.and_then(|rest| rest.strip_suffix(" <==")) {
            self.tail_header_file_name = Some(name.to_owned());
            return;
        }
        if self.journal_entry.parse_field(line, number) {
            return;
        }
        self.flush_journal_entry();
        if envelope::is_reboot_marker(line) {
            return self.record_reboot(line, number);
        }
        if !self.try_join_truncated(line) {
            self.handle_unwrapped(envelope::unwrap_line(line), number);
        }
    }

    fn handle_unwrapped(&mut self, found: UnwrappedLine<'_>, number: u32) {
        let index = self.stream_index(found.source_name.as_deref());
        let mut text = std::mem::take(&mut self.streams[index].partial_line);
        text.push_str(&found.payload);
        if found.is_partial {
            self.streams[index].partial_line = text;
            return;
        }
        let line = AssembledLine {
            text,
            envelope_stamp: found.stamp,
            line_number: number,
            has_etcd_tag: found.has_etcd_tag,
        };
        // A pager marks a line that it has truncated with `>`.
        if is_truncated_json(&line.text) && !line.text.ends_with('>') {
            self.pending_truncated_line = Some((index, line));
        } else {
            self.parse_messages(index, &line)
        }
    }

    /// Appends `line` to the preceding incomplete JSON line if it continues that line. Returns whether it did.
    fn try_join_truncated(&mut self, line: &str) -> bool {
        /// An upper bound on the length of an etcd log line.
        const MAX_LINE_BYTES: usize = 1 << 16;
        let Some((_, partial)) = &mut self.pending_truncated_line else {
            return false;
        };
        let piece = envelope::strip_ansi_and_html(line);
        let is_rest =
            !envelope::starts_new_line(&piece) && partial.text.len() + piece.len() < MAX_LINE_BYTES;
        if is_rest {
            partial.text.push_str(&piece);
        }
        if !is_rest || !is_truncated_json(&partial.text) {
            self.flush_truncated();
        }
        is_rest
    }

    fn flush_truncated(&mut self) {
        if let Some((index, line)) = self.pending_truncated_line.take() {
            self.parse_messages(index, &line);
        }
    }

    fn flush_journal_entry(&mut self) {
        let entry = std::mem::take(&mut self.journal_entry);
        let Some((number, message)) = entry.message else {
            return;
        };
        let found = envelope::unwrap_line(&message);
        let found = UnwrappedLine {
            source_name: entry.host.or(found.source_name),
            stamp: entry.stamp.or(found.stamp),
            has_etcd_tag: found.has_etcd_tag || envelope::is_etcd_tag(&entry.program),
            payload: found.payload.into_owned().into(),
            ..found
        };
        self.handle_unwrapped(found, number);
    }

    /// Appends a reboot event to the log of every pod or host in the current file. `line` is journald's reboot marker.
    fn record_reboot(&mut self, line: &str, number: u32) {
        let file = (self.files.len() - 1) as u16;
        let event = LogEvent::Rebooted(self.metadata.texts.intern(line));
        let is_member = |record: &&Record| record.event != LogEvent::OtherProgram;
        for stream in &mut self.streams {
            let last = stream.records.iter().rfind(is_member);
            if let Some(last) = last.filter(|_| stream.file == file) {
                stream.records.push(Record {
                    line_number: number,
                    author_id: 0,
                    event,
                    warning: None,
                    ..*last
                });
            }
        }
    }

    /// Returns the index in `self.streams` for the current file's lines from the pod or host named `label`. Adds an
    /// entry if there is none yet.
    fn stream_index(&mut self, label: Option<&str>) -> usize {
        let file = (self.files.len() - 1) as u16;
        let label = label.or(self.tail_header_file_name.as_deref());
        let is_same =
            |stream: &LogStream| stream.file == file && stream.source_name.as_deref() == label;
        if let Some(index) = self.streams.iter().rposition(is_same) {
            return index;
        }
        // If a file has more distinct labels than this, its line prefixes aren't names.
        const MAX_LABELS: usize = 64;
        let of_file = self.streams.iter().filter(|stream| stream.file == file);
        if of_file.count() < MAX_LABELS {
            self.streams.push(LogStream {
                file,
                source_name: label.map(str::to_owned),
                ..LogStream::default()
            });
        }
        self.streams.len() - 1
    }

    /// Parses the messages in `line` into `self.streams[index]`. A line has several messages if a line break was lost.
    fn parse_messages(&mut self, index: usize, line: &AssembledLine) {
        let (mut rest, mut position) = (&line.text[..], 0_u8);
        // Skip empty lines and the journal's own headers.
        while rest.contains(char::is_alphabetic) && !rest.starts_with("-- ") {
            let message = log_format::parse_line(rest, line.has_etcd_tag);
            self.record_message(index, rest, &message, line, position);
            position = position.saturating_add(1);
            let trailing = message.fields.map_or("", Fields::trailing_text);
            rest = trailing.trim_start();
            if !rest.starts_with('{') {
                break;
            }
        }
    }

    fn record_message(
        &mut self,
        index: usize,
        text: &str,
        message: &LogMessage<'_>,
        line: &AssembledLine,
        position: u8,
    ) {
        let (stream, outer) = (&mut self.streams[index], line.envelope_stamp);
        let (author, mut event) = etcd_messages::parse_message(message, &mut self.metadata);
        let has_time = message.stamp.or(outer).is_some();
        let warning = warning_tag::tag(text, message, event, has_time, position);
        let (has_level, is_truncated) = (message.level != Level::Unknown, is_truncated_json(text));
        if is_truncated || !has_level && event == LogEvent::Routine && warning.is_none() {
            stream.unparsed_lines.get_or_insert((line.line_number, 0)).1 += 1;
        }
        let may_be_etcd = match message.origin {
            Origin::Unknown => message.level == Level::Info,
            origin => origin == Origin::Etcd,
        };
        match (event, author, may_be_etcd) {
            (LogEvent::Routine, 0, false) if warning.is_none() => return,
            (LogEvent::Routine, 0, false) => event = LogEvent::OtherProgram,
            (LogEvent::FatalError(_), ..) if !has_level => stream.is_etcd = true,
            _ => stream.is_etcd |= !stream.is_etcd && message.is_from_etcd(),
        }
        let at = stream.advance_time(message.stamp, outer);
        if let Some(tag) = warning.filter(|_| self.first_warnings.len() < MAX_WARNING_TEXTS) {
            let first = || (stream.file, line.line_number, line.text.clone());
            self.first_warnings
                .entry(tag.message_hash)
                .or_insert_with(first);
        }
        if matches!(
            event,
            LogEvent::VoteRequestSent(_) | LogEvent::VoteRequestHandled(..)
        ) && let Some(entries) = raft_messages::number_after(&message.text, "index: ")
        {
            self.metadata.record_raft_log_length(at, entries);
        }
        // Thin out uninteresting lines, but always keep the latest one, which may be the last line of a process.
        if let [.., before, last] = &stream.records[..]
            && (event, last.event) == (LogEvent::Routine, LogEvent::Routine)
            && (last.warning, last.data_dir) == (None, None)
            && (at - before.at).abs() < UNINTERESTING_LINE_INTERVAL_US
        {
            stream.records.pop();
        }
        let mut hasher = DefaultHasher::new();
        text.hash(&mut hasher);
        stream.records.push(Record {
            at,
            line_number: line.line_number,
            file: stream.file,
            text_hash: hasher.finish() as u32,
            author_id: author,
            level: message.level,
            event,
            warning,
            // A warning about the directory may precede the start of the process.
            data_dir: warning.map_or_else(|| host_messages::data_dir(text, is_truncated), |_| None),
        });
    }
}

/// Returns whether `text` starts a JSON object but doesn't close it.
fn is_truncated_json(text: &str) -> bool {
    text.starts_with('{') && !text.ends_with('}') && Fields::new(text).is_truncated()
}
