//! Reads the logs of somebody's own cluster, and tells, plays and draws what happened. Nothing leaves the page.
//!
//! The text is from here. The ring, the timeline and the messages over time are those of all scenes.

mod log;
mod message;
mod open;
#[cfg(test)]
mod tests;
mod view;

pub use message::Message;
pub use open::{is_log, read};
pub use view::view;

use crate::incident::{Incident, IncidentMember, MAX_LINK_CHARS, ReadError, Reader, mask, ticket};
use crate::ui::browser::{Piece, Reading, home, today_us};
use crate::ui::pace::Shared;
use crate::ui::run::{Chunk, Effect, Run, Tool};
use crate::view::incident::{DrawnIncident, IncidentScene, replay};
use crate::words::tr;
use log::Excerpt;
use std::mem;

/// How often the client of a simulated cluster writes in a second, if no line tells how often the real ones did, and the
/// most that shows anything.
const WRITES: u64 = 4;
const MOST_WRITES: u64 = 50;
/// The file name of text that was pasted.
const PASTED: &str = "pasted.log";

#[derive(Default)]
pub struct State {
    /// What is being read, how many bytes were read, and how many there are.
    reading: Option<(Reading, u64, u64)>,
    /// The logs, as long as the page is open.
    reader: Box<Reader>,
    /// How many files there were before those that are being read. More can be added.
    had_files: usize,
    /// What was read so far of an incident that this page has saved.
    kept: Vec<u8>,
    /// What went wrong last.
    error: Option<String>,
    /// The link that the incident came with, if it did.
    came_with: Option<String>,
    /// The incident with its real names.
    found: Incident,
    /// The names that the user has given to the members.
    called: Vec<String>,
    /// Whether what is shared has the real names, addresses and keys.
    is_bare: bool,
    /// The index of the finding that is open.
    open: Option<usize>,
    /// The part of a log that is shown.
    excerpt: Option<Excerpt>,
    /// A link to the incident, or why there is none.
    link: Option<Result<String, String>>,
    /// Whether the link was copied to the clipboard, once that is known.
    copied: Option<bool>,
    /// A report for a ticket, and whether it was copied, once that is known.
    report: Option<(String, Option<bool>)>,
    /// The incident with the names that the user has given, prepared for drawing.
    drawn: Shared<DrawnIncident>,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Incident;

    fn update(&mut self, message: Message, run: &mut Run) {
        match message {
            Message::Open(reading, bytes) => self.begin(reading, bytes),
            Message::Piece(reading, piece) => self.take(&reading, piece, run),
            Message::Paste(text) if text.trim().is_empty() => {}
            Message::Paste(text) => {
                let reading = Reading::default();
                self.begin(reading.clone(), text.len() as u64);
                let (begins, bytes) = (PASTED.to_owned(), text.into_bytes());
                let pieces = [
                    Piece::Begins(begins),
                    Piece::Bytes(bytes),
                    Piece::Ends,
                    Piece::All,
                ];
                for piece in pieces {
                    self.take(&reading, piece, run);
                }
            }
            Message::Linked(code) => match Incident::from_link(&code) {
                Some(found) => {
                    self.begin_anew(run);
                    self.show(found, run);
                    self.came_with = Some(code);
                }
                None => self.error = Some(tr!("incident.bad-link").to_owned()),
            },
            Message::Stop => self.stop(),
            Message::Another => {
                self.begin_anew(run);
                run.ask(Effect::Focus("#incident-files"));
            }
            Message::Go(place) => {
                self.go_to_finding(place, run);
            }
            Message::ToggleFinding(place) => {
                self.open = (self.open != Some(place)).then_some(place);
                if let Some(place) = self.open {
                    self.go_to_finding(place, run);
                }
            }
            Message::Read(line) => {
                self.excerpt = Excerpt::around(&self.reader, &self.found, line);
                run.ask(Effect::Focus(".incident-log .meant"));
            }
            Message::ReadOn(down) => {
                let excerpt = self.excerpt.as_ref();
                let moved = excerpt.and_then(|it| it.moved(&self.reader, down));
                self.excerpt = moved.or(self.excerpt.take());
            }
            Message::CloseLog => {
                self.excerpt = None;
                run.ask(Effect::Focus(
                    ".finding[aria-expanded=true], .unknown .to-line",
                ));
            }
            Message::Call(place, name) => {
                if let Some(called) = self.called.get_mut(place) {
                    *called = name.trim().to_owned();
                    self.tell(run);
                }
            }
            Message::Mask(masked) => {
                (self.is_bare, self.link, self.report) = (!masked, None, None);
            }
            Message::Save => {
                let name = self.file_name("quorum-incident");
                run.ask(Effect::Save(name, self.shared().to_file()));
            }
            Message::Report => self.report = Some((ticket::markdown(&self.shared()), None)),
            Message::ReportCopied(copied) => {
                if let Some((_, known)) = &mut self.report {
                    *known = Some(copied);
                }
            }
            Message::SaveReport => {
                let name = self.file_name("html");
                run.ask(Effect::Save(name, ticket::html(&self.shared())));
            }
            Message::Link => {
                let code = self.shared().to_link();
                let too_long = || tr!("incident.link-too-long", most = MAX_LINK_CHARS);
                let link = code
                    .map(|code| format!("{}?incident#n={code}", home()))
                    .ok_or_else(too_long);
                (self.link, self.copied) = (Some(link), None);
            }
            Message::Copied(copied) => self.copied = Some(copied),
            Message::PlayHere => self.play_here(run),
        }
    }

    fn forget_words(&mut self) {
        self.report = None;
    }
}

impl State {
    /// Whether there is an incident to show.
    pub fn has_incident(&self) -> bool {
        !self.found.is_empty()
    }

    /// The link that the incident came with, if it did.
    pub fn came_with(&self) -> Option<&str> {
        self.came_with.as_deref()
    }

    /// Forgets the incident and its logs.
    pub fn begin_anew(&mut self, run: &mut Run) {
        self.stop();
        *self = State::default();
        run.ask(Effect::Watch(None));
    }

    /// Whether more logs can be added. Of a link or a saved incident the logs are not there.
    fn has_logs(&self) -> bool {
        !self.reader.files.is_empty()
    }

    /// Moves the playhead to the time of a finding.
    fn go_to_finding(&self, place: usize, run: &mut Run) {
        if let Some(finding) = self.found.findings.get(place) {
            run.scene_mut().seek(self.drawn.sim_time(finding.from));
            run.status = None;
        }
    }

    /// Stops reading, and forgets what was read of these files.
    fn stop(&mut self) {
        if let Some((reading, ..)) = self.reading.take() {
            reading.stop();
            self.reader.truncate_files(self.had_files);
        }
    }

    /// Begins to read this many bytes. They are added to the logs that are there.
    fn begin(&mut self, reading: Reading, bytes: u64) {
        self.stop();
        if !self.has_incident() {
            *self.reader = Reader::default();
        }
        self.had_files = self.reader.files.len();
        (self.kept, self.error) = (Vec::new(), None);
        self.reading = Some((reading, 0, bytes));
    }

    fn file_name(&self, ending: &str) -> String {
        let day = crate::incident::stamp::format_date(self.found.span.0);
        format!("incident-{day}.{ending}")
    }

    /// Takes the next piece of the files, unless others are read now or reading was stopped.
    fn take(&mut self, from: &Reading, piece: Piece, run: &mut Run) {
        if self.reading.as_ref().is_none_or(|(now, ..)| now != from) {
            return;
        }
        let taken = match piece {
            Piece::Begins(name) => self.reader.begin_file(&name),
            Piece::Bytes(bytes) => {
                if let Some((_, read, _)) = &mut self.reading {
                    *read += bytes.len() as u64;
                }
                if !self.kept.is_empty() || Incident::has_file_header(&bytes) {
                    self.kept.extend(bytes);
                    return;
                }
                self.reader.feed(&bytes)
            }
            Piece::Ends if !self.kept.is_empty() => return self.open_kept(run),
            Piece::Ends => self.reader.end_file(),
            Piece::All => return self.conclude(run),
            Piece::Unreadable(name) => {
                self.stop();
                self.error = Some(tr!("incident.unreadable", file = name));
                return;
            }
        };
        if let Err(refusal) = taken {
            self.stop();
            self.error = Some(refused(&refusal));
        }
    }

    /// Opens an incident that this page has saved.
    fn open_kept(&mut self, run: &mut Run) {
        let text = String::from_utf8(mem::take(&mut self.kept)).unwrap_or_default();
        self.stop();
        match Incident::from_file(&text) {
            Some(found) => {
                self.begin_anew(run);
                self.show(found, run);
            }
            None => self.error = Some(tr!("incident.bad-file").to_owned()),
        }
    }

    /// Draws the conclusions, after everything was read.
    fn conclude(&mut self, run: &mut Run) {
        self.reading = None;
        self.reader.now = today_us();
        let found = self.reader.finish();
        match found.is_empty() {
            true => self.error = Some(tr!("incident.nothing").to_owned()),
            false => self.show(found, run),
        }
    }

    fn show(&mut self, found: Incident, run: &mut Run) {
        let before = self.found.members.iter().zip(&self.called);
        let called = |member: &IncidentMember| {
            let is_same = |known: &IncidentMember| !known.id.is_empty() && known.id == member.id;
            let mut same = before.clone().filter(|(known, _)| is_same(known));
            // What nobody has changed may be known better now.
            let given = same.find(|(known, called)| known.name != **called);
            given.map_or(&member.name, |(_, called)| called).clone()
        };
        self.called = found.members.iter().map(called).collect();
        (self.found, self.open, self.excerpt, self.error) = (found, None, None, None);
        self.came_with = None;
        self.tell(run);
        let scene = IncidentScene::new(self.drawn.rc());
        run.ask(Effect::Watch(Some(Box::new(scene))));
    }

    /// The incident as others may see it.
    fn shared(&self) -> Incident {
        match self.is_bare {
            true => self.shown(),
            false => mask(&self.found),
        }
    }

    /// The incident as it is shown: with the names that the user has given.
    fn shown(&self) -> Incident {
        let mut shown = self.found.clone();
        for (member, called) in shown.members.iter_mut().zip(&self.called) {
            if !called.is_empty() {
                member.name.clone_from(called);
            }
        }
        shown
    }

    /// Draws the incident again, with other names.
    fn tell(&mut self, run: &mut Run) {
        self.drawn = Shared::new(DrawnIncident::new(self.shown()));
        (self.link, self.report) = (None, None);
        if let Some(incident) = &mut run.incident {
            incident.set_drawn(self.drawn.rc());
        }
    }

    /// Opens a simulated cluster to which the same happens.
    fn play_here(&mut self, run: &mut Run) {
        let writes = self.reader.writes_per_second().unwrap_or(WRITES);
        match replay(&self.drawn, writes.clamp(1, MOST_WRITES)) {
            Some((session, differs)) => {
                run.ask(Effect::Adopt(Box::new(session), false));
                run.ask(Effect::Say(differs));
                run.ask(Effect::Address("?workbench".to_owned()));
            }
            None => self.error = Some(tr!("incident.not-simulated").to_owned()),
        }
    }
}

fn refused(refusal: &ReadError) -> String {
    match refusal {
        ReadError::TooMuch => {
            let most = crate::incident::MAX_TOTAL_BYTES >> 20;
            tr!(
                "incident.too-much",
                most = most,
                files = crate::incident::MAX_FILES
            )
        }
        ReadError::Damaged(name) => tr!("incident.damaged", file = name),
    }
}
