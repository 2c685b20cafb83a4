//! Reads files piece by piece, in any order, and keeps the lines that have a meaning.

use super::archive::Archive;
use super::export::Entry;
use super::fields::Fields;
use super::form::{self, Level, Message};
use super::lines::Lines;
use super::said::{Notes, Record, Said};
use super::stamp::{self, SECOND, Stamp, Timestamp};
use super::wrapper::{self, Unwrapped};
use super::{raft_words, words};
use quorum_base::calendar::DAY;
use std::hash::{DefaultHasher, Hash, Hasher};

/// The most text that is read, in bytes. Three healthy members write less in a month.
pub const MOST_BYTES: u64 = 256 << 20;
pub const MOST_FILES: usize = 500;
/// Lines without a meaning only show that the process runs. One in this time, in microseconds, is enough for that.
const SIGN_OF_LIFE: i64 = 250_000;

/// Why reading has stopped.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Refusal {
    /// There is more than [`MOST_BYTES`] or [`MOST_FILES`].
    TooMuch,
    /// The file with this name is compressed and damaged.
    Damaged(String),
}

#[derive(Clone, Debug, Default)]
pub struct File {
    pub name: String,
    pub archive: Archive,
}

/// The lines in one place, where one process after the other may have written: a file, or those lines of a file that
/// have the same label.
#[derive(Clone, Debug, Default)]
pub struct Stream {
    /// The index of the file in `Reader::files`.
    pub file: u16,
    /// The name of the pod, host or container in front of the lines, or the file name in a header of `tail`.
    pub label: Option<String>,
    /// The lines with a meaning, in the order of the file.
    pub records: Vec<Record>,
    /// How far the times of syslog are behind those of etcd in the same lines, in microseconds: they have no time zone.
    pub zone: i64,
    /// Whether a line shows that etcd has written this, and not another program that writes similar lines.
    pub is_etcd: bool,
    /// The time of the last line.
    last: Timestamp,
    /// How often the time went back, and how often forward.
    steps: (u32, u32),
    /// The beginning of a line that goes on in the next one.
    parts: String,
}

impl Stream {
    /// Whether the newest lines come first, as in some exports.
    pub fn is_reversed(&self) -> bool {
        self.steps.0 > self.steps.1
    }
}

/// A line as etcd wrote it, without what was around it.
#[derive(Clone, Debug, Default)]
struct Whole {
    text: String,
    /// The time that another program has added.
    stamp: Option<Stamp>,
    /// The number of the line in its file; of the first one, if it was in pieces.
    number: u32,
    /// Whether the name of the program that stood before it is etcd's.
    is_tagged: bool,
}

/// Reads log files, and finally draws the conclusions.
#[derive(Debug, Default)]
pub struct Reader {
    pub files: Vec<File>,
    /// The lines with a meaning, by file and label.
    pub(crate) streams: Vec<Stream>,
    /// Texts and settings that the lines refer to.
    pub(crate) notes: Notes,
    /// The present moment. Syslog writes no year, so its times are the latest ones before it.
    pub now: Option<Timestamp>,
    bytes: u64,
    lines: Lines,
    /// The file name in the last header of `tail`, which writes one in front of each file.
    section: Option<String>,
    /// A line that was cut, as a terminal or `jq` does it, and its stream. The next ones may be the rest of it.
    cut: Option<(usize, Whole)>,
    /// The entry of a journal that is being read.
    entry: Entry,
}

impl Reader {
    /// Begins the next file.
    ///
    /// # Errors
    /// There are more than [`MOST_FILES`].
    pub fn begin(&mut self, name: &str) -> Result<(), Refusal> {
        if self.files.len() >= MOST_FILES {
            return Err(Refusal::TooMuch);
        }
        self.files.push(File {
            name: name.to_owned(),
            ..File::default()
        });
        (self.lines, self.section) = (Lines::default(), None);
        Ok(())
    }

    /// Forgets all files but the first ones, such as those that somebody did not want to add after all.
    pub fn keep_first(&mut self, files: usize) {
        self.files.truncate(files);
        self.streams
            .retain(|stream| usize::from(stream.file) < files);
        (self.lines, self.section, self.cut) = (Lines::default(), None, None);
        self.entry = Entry::default();
    }

    /// Reads the next bytes of the file.
    ///
    /// # Errors
    /// A damaged file, or more text than [`MOST_BYTES`].
    pub fn feed(&mut self, bytes: &[u8]) -> Result<(), Refusal> {
        let mut lines = std::mem::take(&mut self.lines);
        let read = lines.feed(bytes, &mut |line| self.line(line));
        self.lines = lines;
        self.bytes += read.map_err(|_| self.damaged())? as u64;
        match self.bytes > MOST_BYTES {
            true => Err(Refusal::TooMuch),
            false => Ok(()),
        }
    }

    /// Ends the file, and with it the last line.
    ///
    /// # Errors
    /// A damaged file.
    pub fn end(&mut self) -> Result<(), Refusal> {
        let lines = std::mem::take(&mut self.lines);
        let ended = lines.end(&mut |line| self.line(line));
        self.end_entry();
        self.end_cut();
        let file = self.files.len().saturating_sub(1) as u16;
        for place in 0..self.streams.len() {
            if self.streams[place].file == file && !self.streams[place].parts.is_empty() {
                let text = std::mem::take(&mut self.streams[place].parts);
                let number = self.files[usize::from(file)].archive.lines();
                let whole = Whole {
                    text,
                    number,
                    ..Whole::default()
                };
                self.messages(place, &whole);
            }
        }
        ended.map_err(|_| self.damaged())
    }

    /// How many entries a second the cluster wrote, on average, if the lines tell.
    pub fn writes_per_second(&self) -> Option<u64> {
        let [(from, before), (to, after)] = self.notes.lengths?;
        let seconds = (to - from) / SECOND;
        (seconds >= 5).then(|| (after - before) / seconds.unsigned_abs())
    }

    fn damaged(&self) -> Refusal {
        let file = self.files.last();
        Refusal::Damaged(file.map_or_else(String::new, |file| file.name.clone()))
    }

    fn line(&mut self, line: &str) {
        let Some(file) = self.files.last_mut() else {
            return;
        };
        file.archive.add(line);
        let number = file.archive.lines();
        if let Some(name) = line
            .strip_prefix("==> ")
            .and_then(|rest| rest.strip_suffix(" <=="))
        {
            self.section = Some(name.to_owned());
            return;
        }
        if self.entry.take(line, number) {
            return;
        }
        self.end_entry();
        if wrapper::is_reboot(line) {
            return self.rebooted(line, number);
        }
        if self.goes_on(line) {
            return;
        }
        self.unwrapped(wrapper::unwrap(line), number);
    }

    fn unwrapped(&mut self, found: Unwrapped<'_>, number: u32) {
        let place = self.stream(found.label.as_deref());
        let mut text = std::mem::take(&mut self.streams[place].parts);
        text.push_str(&found.core);
        if found.goes_on {
            self.streams[place].parts = text;
            return;
        }
        let whole = Whole {
            text,
            stamp: found.stamp,
            number,
            is_tagged: found.is_tagged,
        };
        match is_cut(&whole.text) {
            true => self.cut = Some((place, whole)),
            false => self.messages(place, &whole),
        }
    }

    /// Adds a line to the one before, if that was cut and this is the rest of it.
    fn goes_on(&mut self, line: &str) -> bool {
        /// No line of etcd is longer, in bytes.
        const LONGEST: usize = 1 << 16;
        let Some((_, whole)) = &mut self.cut else {
            return false;
        };
        let piece = wrapper::piece(line);
        let is_rest = !wrapper::begins(&piece) && whole.text.len() + piece.len() < LONGEST;
        if is_rest {
            whole.text.push_str(&piece);
        }
        if !is_rest || !is_cut(&whole.text) {
            self.end_cut();
        }
        is_rest
    }

    fn end_cut(&mut self) {
        if let Some((place, whole)) = self.cut.take() {
            self.messages(place, &whole);
        }
    }

    fn end_entry(&mut self) {
        let entry = std::mem::take(&mut self.entry);
        let Some((number, message)) = entry.message else {
            return;
        };
        let found = wrapper::unwrap(&message);
        let found = Unwrapped {
            label: entry.host.or(found.label),
            stamp: entry.stamp.or(found.stamp),
            is_tagged: found.is_tagged || entry.program == "etcd",
            core: found.core.into_owned().into(),
            ..found
        };
        self.unwrapped(found, number);
    }

    /// Notes that the machine was rebooted, for all that its journal has in this file.
    fn rebooted(&mut self, line: &str, number: u32) {
        let file = (self.files.len() - 1) as u16;
        let said = Said::Rebooted(self.notes.texts.keep(line));
        for stream in &mut self.streams {
            if let Some(last) = stream.records.last().filter(|_| stream.file == file) {
                let record = Record {
                    line: number,
                    own: 0,
                    said,
                    ..*last
                };
                stream.records.push(record);
            }
        }
    }

    /// The index of the stream for lines with this label in the current file.
    fn stream(&mut self, label: Option<&str>) -> usize {
        let file = (self.files.len() - 1) as u16;
        let label = label.or(self.section.as_deref());
        let mut known = self.streams.iter().enumerate().rev();
        let known =
            known.find(|(_, stream)| stream.file == file && stream.label.as_deref() == label);
        if let Some((place, _)) = known {
            return place;
        }
        // With more labels than this, the words in front of the lines are no names.
        const MOST_LABELS: usize = 64;
        let of_file = self.streams.iter().filter(|stream| stream.file == file);
        if of_file.count() >= MOST_LABELS {
            return self.streams.len() - 1;
        }
        self.streams.push(Stream {
            file,
            label: label.map(str::to_owned),
            ..Stream::default()
        });
        self.streams.len() - 1
    }

    /// Reads the messages in a line: mostly one, but two if a line break was lost.
    fn messages(&mut self, place: usize, whole: &Whole) {
        let mut rest = &whole.text[..];
        while let Some(message) = form::read(rest, whole.is_tagged) {
            self.take(place, rest, &message, whole);
            rest = message.fields.map_or("", Fields::after).trim_start();
            if !rest.starts_with('{') {
                break;
            }
        }
    }

    fn take(&mut self, place: usize, text: &str, message: &Message<'_>, whole: &Whole) {
        let (stream, outer) = (&mut self.streams[place], whole.stamp);
        let (own, said) = words::read(message, &mut self.notes);
        if (said, own, message.level) == (Said::Runs, 0, Level::Unknown) && !message.is_named {
            return;
        }
        stream.is_etcd |= !stream.is_etcd && message.is_etcds();
        // A time with a time zone is preferred, whether etcd wrote it or another program.
        let inner = message
            .stamp
            .filter(|own| own.has_zone || !outer.is_some_and(|outer| outer.has_zone));
        let at = inner.or(outer).map_or(stream.last, |stamp| stamp.at);
        if let Some(outer) = outer.filter(|outer| inner.is_some() && !outer.has_year) {
            stream.zone = stamp::zone(at - stamp::before(outer.at, at + DAY));
        }
        // A time without a year is no step from one that has it.
        if (at - stream.last).abs() < 300 * DAY {
            stream.steps.0 += u32::from(at < stream.last);
            stream.steps.1 += u32::from(at > stream.last);
        }
        stream.last = at;
        if matches!(said, Said::Asks(_) | Said::Answers(..))
            && let Some(entries) = raft_words::number(&message.words, "index: ")
        {
            self.notes.see_length(at, entries);
        }
        // The last line of a process is kept in any case.
        if let [.., before, last] = &stream.records[..]
            && (said, last.said) == (Said::Runs, Said::Runs)
            && (at - before.at).abs() < SIGN_OF_LIFE
        {
            stream.records.pop();
        }
        let mut print = DefaultHasher::new();
        text.hash(&mut print);
        stream.records.push(Record {
            at,
            line: whole.number,
            file: stream.file,
            print: print.finish() as u32,
            own,
            level: message.level,
            said,
        });
    }
}

/// Whether this is the beginning of a JSON object that goes on in the next line.
fn is_cut(text: &str) -> bool {
    text.starts_with('{') && !text.ends_with('}') && Fields::of(text).is_cut()
}
