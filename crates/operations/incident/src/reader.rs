//! Reads files piece by piece, in any order, and keeps the lines that have a meaning.

use super::archive::LineArchive;
use super::envelope::{self, UnwrappedLine};
use super::journald::JournalEntry;
use super::json_fields::Fields;
use super::line_splitter::LineSplitter;
use super::log_event::{LogEvent, LogMetadata, Record};
use super::log_format::{self, Level, LogMessage};
use super::stamp::{self, SECOND, Stamp, Timestamp};
use super::{etcd_messages, raft_messages};
use quorum_base::calendar::DAY;
use std::hash::{DefaultHasher, Hash, Hasher};

/// The most text that is read, in bytes. Three healthy members write less in a month.
pub const MAX_TOTAL_BYTES: u64 = 256 << 20;
pub const MAX_FILES: usize = 500;
/// Lines without a meaning only show that the process runs. One in this time, in microseconds, is enough for that.
const ALIVE_SAMPLE_INTERVAL_US: i64 = 250_000;

/// Why reading has stopped.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ReadError {
    /// There is more than [`MAX_TOTAL_BYTES`] or [`MAX_FILES`].
    TooMuch,
    /// The file with this name is compressed and damaged.
    Damaged(String),
}

#[derive(Clone, Debug, Default)]
pub struct File {
    pub name: String,
    pub archive: LineArchive,
}

/// The lines in one place, where one process after the other may have written: a file, or those lines of a file that
/// have the same label.
#[derive(Clone, Debug, Default)]
pub struct LogStream {
    /// The index of the file in `Reader::files`.
    pub file: u16,
    /// The name of the pod, host or container in front of the lines, or the file name in a header of `tail`.
    pub label: Option<String>,
    /// The lines with a meaning, in the order of the file.
    pub records: Vec<Record>,
    /// How far the times of syslog are behind those of etcd in the same lines, in microseconds: they have no time zone.
    pub zone_offset_us: i64,
    /// Whether a line shows that etcd has written this, and not another program that writes similar lines.
    pub is_etcd: bool,
    /// The time of the last line.
    last_time: Timestamp,
    /// How often the time went back, and how often forward.
    time_step_counts: (u32, u32),
    /// The beginning of a line that goes on in the next one.
    partial_line: String,
}

impl LogStream {
    /// Whether the newest lines come first, as in some exports.
    pub fn is_reversed(&self) -> bool {
        self.time_step_counts.0 > self.time_step_counts.1
    }
}

/// A line as etcd wrote it, without what was around it.
#[derive(Clone, Debug, Default)]
struct AssembledLine {
    text: String,
    /// The time that another program has added.
    stamp: Option<Stamp>,
    /// The number of the line in its file; of the first one, if it was in pieces.
    line_number: u32,
    /// Whether the name of the program that stood before it is etcd's.
    has_etcd_tag: bool,
}

/// Reads log files, and finally draws the conclusions.
#[derive(Debug, Default)]
pub struct Reader {
    pub files: Vec<File>,
    /// The lines with a meaning, by file and label.
    pub(crate) streams: Vec<LogStream>,
    /// Texts and settings that the lines refer to.
    pub(crate) metadata: LogMetadata,
    /// The present moment. Syslog writes no year, so its times are the latest ones before it.
    pub now: Option<Timestamp>,
    bytes_read: u64,
    splitter: LineSplitter,
    /// The file name in the last header of `tail`, which writes one in front of each file.
    tail_header: Option<String>,
    /// A line that was cut, as a terminal or `jq` does it, and its stream. The next ones may be the rest of it.
    truncated: Option<(usize, AssembledLine)>,
    /// The entry of a journal that is being read.
    journal_entry: JournalEntry,
}

impl Reader {
    /// Begins the next file.
    ///
    /// # Errors
    /// There are more than [`MAX_FILES`].
    pub fn begin_file(&mut self, name: &str) -> Result<(), ReadError> {
        if self.files.len() >= MAX_FILES {
            return Err(ReadError::TooMuch);
        }
        self.files.push(File {
            name: name.to_owned(),
            ..File::default()
        });
        (self.splitter, self.tail_header) = (LineSplitter::default(), None);
        Ok(())
    }

    /// Forgets all files but the first ones, such as those that somebody did not want to add after all.
    pub fn truncate_files(&mut self, files: usize) {
        self.files.truncate(files);
        self.streams
            .retain(|stream| usize::from(stream.file) < files);
        (self.splitter, self.tail_header, self.truncated) = (LineSplitter::default(), None, None);
        self.journal_entry = JournalEntry::default();
    }

    /// Reads the next bytes of the file.
    ///
    /// # Errors
    /// A damaged file, or more text than [`MAX_TOTAL_BYTES`].
    pub fn feed(&mut self, bytes: &[u8]) -> Result<(), ReadError> {
        let mut lines = std::mem::take(&mut self.splitter);
        let read = lines.feed(bytes, &mut |line| self.handle_line(line));
        self.splitter = lines;
        self.bytes_read += read.map_err(|_| self.damaged_error())? as u64;
        if self.bytes_read > MAX_TOTAL_BYTES {
            Err(ReadError::TooMuch)
        } else {
            Ok(())
        }
    }

    /// Ends the file, and with it the last line.
    ///
    /// # Errors
    /// A damaged file.
    pub fn end_file(&mut self) -> Result<(), ReadError> {
        let lines = std::mem::take(&mut self.splitter);
        let ended = lines.finish(&mut |line| self.handle_line(line));
        self.flush_journal_entry();
        self.flush_truncated();
        let file = self.files.len().saturating_sub(1) as u16;
        for index in 0..self.streams.len() {
            if self.streams[index].file == file && !self.streams[index].partial_line.is_empty() {
                let text = std::mem::take(&mut self.streams[index].partial_line);
                let number = self.files[usize::from(file)].archive.lines();
                let line = AssembledLine {
                    text,
                    line_number: number,
                    ..AssembledLine::default()
                };
                self.parse_messages(index, &line);
            }
        }
        ended.map_err(|_| self.damaged_error())
    }

    /// How many entries a second the cluster wrote, on average, if the lines tell.
    pub fn writes_per_second(&self) -> Option<u64> {
        let [(from, before), (to, after)] = self.metadata.log_length_range?;
        let seconds = (to - from) / SECOND;
        (seconds >= 5).then(|| (after - before) / seconds.unsigned_abs())
    }

    fn damaged_error(&self) -> ReadError {
        let file = self.files.last();
        ReadError::Damaged(file.map_or_else(String::new, |file| file.name.clone()))
    }

    fn handle_line(&mut self, line: &str) {
        let Some(file) = self.files.last_mut() else {
            return;
        };
        file.archive.add(line);
        let number = file.archive.lines();
        if let Some(name) = line
            .strip_prefix("==> ")
            .and_then(|rest| rest.strip_suffix(" <=="))
        {
            self.tail_header = Some(name.to_owned());
            return;
        }
        if self.journal_entry.parse_field(line, number) {
            return;
        }
        self.flush_journal_entry();
        if envelope::is_reboot(line) {
            return self.record_reboot(line, number);
        }
        if self.try_join_truncated(line) {
            return;
        }
        self.handle_unwrapped(envelope::unwrap_line(line), number);
    }

    fn handle_unwrapped(&mut self, found: UnwrappedLine<'_>, number: u32) {
        let index = self.stream_index(found.label.as_deref());
        let mut text = std::mem::take(&mut self.streams[index].partial_line);
        text.push_str(&found.payload);
        if found.is_partial {
            self.streams[index].partial_line = text;
            return;
        }
        let line = AssembledLine {
            text,
            stamp: found.stamp,
            line_number: number,
            has_etcd_tag: found.has_etcd_tag,
        };
        if is_truncated_json(&line.text) {
            self.truncated = Some((index, line));
        } else {
            self.parse_messages(index, &line)
        }
    }

    /// Adds a line to the one before, if that was cut and this is the rest of it.
    fn try_join_truncated(&mut self, line: &str) -> bool {
        /// No line of etcd is longer, in bytes.
        const MAX_LINE_BYTES: usize = 1 << 16;
        let Some((_, partial)) = &mut self.truncated else {
            return false;
        };
        let piece = envelope::strip_decoration(line);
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
        if let Some((index, line)) = self.truncated.take() {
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
            label: entry.host.or(found.label),
            stamp: entry.stamp.or(found.stamp),
            has_etcd_tag: found.has_etcd_tag || entry.program == "etcd",
            payload: found.payload.into_owned().into(),
            ..found
        };
        self.handle_unwrapped(found, number);
    }

    /// Notes that the machine was rebooted, for all that its journal has in this file.
    fn record_reboot(&mut self, line: &str, number: u32) {
        let file = (self.files.len() - 1) as u16;
        let event = LogEvent::Rebooted(self.metadata.texts.intern(line));
        for stream in &mut self.streams {
            if let Some(last) = stream.records.last().filter(|_| stream.file == file) {
                let record = Record {
                    line_number: number,
                    author_id: 0,
                    event,
                    ..*last
                };
                stream.records.push(record);
            }
        }
    }

    /// The index of the stream for lines with this label in the current file.
    fn stream_index(&mut self, label: Option<&str>) -> usize {
        let file = (self.files.len() - 1) as u16;
        let label = label.or(self.tail_header.as_deref());
        let mut known = self.streams.iter().enumerate().rev();
        let known =
            known.find(|(_, stream)| stream.file == file && stream.label.as_deref() == label);
        if let Some((index, _)) = known {
            return index;
        }
        // With more labels than this, the words in front of the lines are no names.
        const MAX_LABELS: usize = 64;
        let of_file = self.streams.iter().filter(|stream| stream.file == file);
        if of_file.count() >= MAX_LABELS {
            return self.streams.len() - 1;
        }
        self.streams.push(LogStream {
            file,
            label: label.map(str::to_owned),
            ..LogStream::default()
        });
        self.streams.len() - 1
    }

    /// Reads the messages in a line: mostly one, but two if a line break was lost.
    fn parse_messages(&mut self, index: usize, line: &AssembledLine) {
        let mut rest = &line.text[..];
        while let Some(message) = log_format::parse_line(rest, line.has_etcd_tag) {
            self.record_message(index, rest, &message, line);
            rest = message
                .fields
                .map_or("", Fields::trailing_text)
                .trim_start();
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
    ) {
        let (stream, outer) = (&mut self.streams[index], line.stamp);
        let (author, event) = etcd_messages::parse_message(message, &mut self.metadata);
        if (event, author, message.level) == (LogEvent::Runs, 0, Level::Unknown)
            && !message.has_etcd_tag
        {
            return;
        }
        stream.is_etcd |= !stream.is_etcd && message.is_from_etcd();
        // A time with a time zone is preferred, whether etcd wrote it or another program.
        let inner = message
            .stamp
            .filter(|author| author.has_zone || !outer.is_some_and(|outer| outer.has_zone));
        let at = inner.or(outer).map_or(stream.last_time, |stamp| stamp.at);
        if let Some(outer) = outer.filter(|outer| inner.is_some() && !outer.has_year) {
            stream.zone_offset_us =
                stamp::round_to_zone_offset(at - stamp::infer_year(outer.at, at + DAY));
        }
        // A time without a year is no step from one that has it.
        if (at - stream.last_time).abs() < 300 * DAY {
            stream.time_step_counts.0 += u32::from(at < stream.last_time);
            stream.time_step_counts.1 += u32::from(at > stream.last_time);
        }
        stream.last_time = at;
        if matches!(event, LogEvent::Asks(_) | LogEvent::Answers(..))
            && let Some(entries) = raft_messages::number_after(&message.text, "index: ")
        {
            self.metadata.record_log_length(at, entries);
        }
        // The last line of a process is kept in any case.
        if let [.., before, last] = &stream.records[..]
            && (event, last.event) == (LogEvent::Runs, LogEvent::Runs)
            && (at - before.at).abs() < ALIVE_SAMPLE_INTERVAL_US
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
        });
    }
}

/// Whether this is the beginning of a JSON object that goes on in the next line.
fn is_truncated_json(text: &str) -> bool {
    text.starts_with('{') && !text.ends_with('}') && Fields::new(text).is_truncated()
}
