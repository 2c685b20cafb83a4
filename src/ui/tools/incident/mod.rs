//! Reads the logs of somebody's own cluster, and tells, plays and draws what happened. Nothing leaves the page.
//!
//! The text is from here. The ring, the timeline and the messages over time are those of all scenes.

mod excerpt;
mod file_input;
mod message;
#[cfg(test)]
mod tests;
mod view;

pub use file_input::{is_log_file, read_files};
pub use message::Message;
pub use view::view;

use crate::incident::{Incident, IncidentMember, MAX_LINK_CHARS, ReadError, Reader, mask, ticket};
use crate::ui::browser::{AbortHandle, FileEvent, base_url, unix_time_us};
use crate::ui::player::{Chunk, Effect, Player, Tool};
use crate::ui::scheduler::Shared;
use crate::view::incident::{DrawnIncident, IncidentScene, replay};
use crate::words::tr;
use excerpt::LogExcerpt;
use std::mem;

/// How often the client of a simulated cluster writes in a second, if no line tells how often the real ones did, and the
/// most that shows anything.
const DEFAULT_WRITES_PER_SEC: u64 = 4;
const MAX_WRITES_PER_SEC: u64 = 50;
/// The file name of text that was pasted.
const PASTED_FILE_NAME: &str = "pasted.log";

#[derive(Default)]
pub struct State {
    /// What is being read, how many bytes were read, and how many there are.
    active_read: Option<(AbortHandle, u64, u64)>,
    /// The logs, as long as the page is open.
    log_reader: Box<Reader>,
    /// How many files there were before those that are being read. More can be added.
    prior_file_count: usize,
    /// What was read so far of an incident that this page has saved.
    incident_file_bytes: Vec<u8>,
    /// What went wrong last.
    error: Option<String>,
    /// The link that the incident came with, if it did.
    source_link: Option<String>,
    /// The incident with its real names.
    incident: Incident,
    /// The names that the user has given to the members.
    member_names: Vec<String>,
    /// Whether what is shared has the real names, addresses and keys.
    is_unmasked: bool,
    /// The index of the finding that is open.
    open_finding: Option<usize>,
    /// The part of a log that is shown.
    excerpt: Option<LogExcerpt>,
    /// A link to the incident, or why there is none.
    link: Option<Result<String, String>>,
    /// Whether the link was copied to the clipboard, once that is known.
    link_copied: Option<bool>,
    /// A report for a ticket, and whether it was copied, once that is known.
    report: Option<(String, Option<bool>)>,
    /// The incident with the names that the user has given, prepared for drawing.
    drawn: Shared<DrawnIncident>,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Incident;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::ReadStarted(handle, bytes) => self.start_read(handle, bytes),
            Message::FileRead(handle, event) => self.handle_file_event(&handle, event, player),
            Message::Paste(text) if text.trim().is_empty() => {}
            Message::Paste(text) => {
                let handle = AbortHandle::default();
                self.start_read(handle.clone(), text.len() as u64);
                let (name, bytes) = (PASTED_FILE_NAME.to_owned(), text.into_bytes());
                let events = [
                    FileEvent::FileStart(name),
                    FileEvent::Bytes(bytes),
                    FileEvent::FileEnd,
                    FileEvent::Finished,
                ];
                for event in events {
                    self.handle_file_event(&handle, event, player);
                }
            }
            Message::OpenLink(code) => match Incident::from_link(&code) {
                Some(incident) => {
                    self.clear(player);
                    self.set_incident(incident, player);
                    self.source_link = Some(code);
                }
                None => self.error = Some(tr!("incident.bad-link").to_owned()),
            },
            Message::CancelRead => self.cancel_read(),
            Message::CloseIncident => {
                self.clear(player);
                player.emit(Effect::Focus("#incident-files"));
            }
            Message::SeekToFinding(index) => {
                self.seek_to_finding(index, player);
            }
            Message::ToggleFinding(index) => {
                self.open_finding = (self.open_finding != Some(index)).then_some(index);
                if let Some(index) = self.open_finding {
                    self.seek_to_finding(index, player);
                }
            }
            Message::OpenLogAt(line) => {
                self.excerpt = LogExcerpt::around(&self.log_reader, &self.incident, line);
                player.emit(Effect::Focus(".incident-log .meant"));
            }
            Message::ScrollLog(down) => {
                let excerpt = self.excerpt.as_ref();
                let scrolled = excerpt.and_then(|excerpt| excerpt.scrolled(&self.log_reader, down));
                self.excerpt = scrolled.or(self.excerpt.take());
            }
            Message::CloseLog => {
                self.excerpt = None;
                player.emit(Effect::Focus(
                    ".finding[aria-expanded=true], .unknown .to-line",
                ));
            }
            Message::RenameMember(index, name) => {
                if let Some(alias) = self.member_names.get_mut(index) {
                    *alias = name.trim().to_owned();
                    self.refresh_drawn(player);
                }
            }
            Message::SetMasked(masked) => {
                (self.is_unmasked, self.link, self.report) = (!masked, None, None);
            }
            Message::SaveIncident => {
                let name = self.file_name("quorum-incident");
                player.emit(Effect::Download(name, self.incident_to_share().to_file()));
            }
            Message::CopyReport => {
                self.report = Some((ticket::markdown(&self.incident_to_share()), None))
            }
            Message::ReportCopied(copied) => {
                if let Some((_, known)) = &mut self.report {
                    *known = Some(copied);
                }
            }
            Message::SaveReport => {
                let name = self.file_name("html");
                player.emit(Effect::Download(
                    name,
                    ticket::html(&self.incident_to_share()),
                ));
            }
            Message::CreateLink => {
                let code = self.incident_to_share().to_link();
                let too_long = || tr!("incident.link-too-long", most = MAX_LINK_CHARS);
                let link = code
                    .map(|code| format!("{}?incident#n={code}", base_url()))
                    .ok_or_else(too_long);
                (self.link, self.link_copied) = (Some(link), None);
            }
            Message::LinkCopied(copied) => self.link_copied = Some(copied),
            Message::Simulate => self.simulate(player),
        }
    }

    fn language_changed(&mut self) {
        self.report = None;
    }
}

impl State {
    /// Whether there is an incident to show.
    pub fn has_incident(&self) -> bool {
        !self.incident.is_empty()
    }

    /// The link that the incident came with, if it did.
    pub fn source_link(&self) -> Option<&str> {
        self.source_link.as_deref()
    }

    /// Forgets the incident and its logs.
    pub fn clear(&mut self, player: &mut Player) {
        self.cancel_read();
        *self = State::default();
        player.emit(Effect::ShowIncident(None));
    }

    /// Whether more logs can be added. Of a link or a saved incident the logs are not there.
    fn has_logs(&self) -> bool {
        !self.log_reader.files.is_empty()
    }

    /// Moves the playhead to the time of a finding.
    fn seek_to_finding(&self, index: usize, player: &mut Player) {
        if let Some(finding) = self.incident.findings.get(index) {
            player.scene_mut().seek(self.drawn.sim_time(finding.from));
            player.status = None;
        }
    }

    /// Stops reading, and forgets what was read of these files.
    fn cancel_read(&mut self) {
        if let Some((handle, ..)) = self.active_read.take() {
            handle.abort();
            self.log_reader.truncate_files(self.prior_file_count);
        }
    }

    /// Begins to read this many bytes. They are added to the logs that are there.
    fn start_read(&mut self, handle: AbortHandle, bytes: u64) {
        self.cancel_read();
        if !self.has_incident() {
            *self.log_reader = Reader::default();
        }
        self.prior_file_count = self.log_reader.files.len();
        (self.incident_file_bytes, self.error) = (Vec::new(), None);
        self.active_read = Some((handle, 0, bytes));
    }

    fn file_name(&self, extension: &str) -> String {
        let day = crate::incident::stamp::format_date(self.incident.span.0);
        format!("incident-{day}.{extension}")
    }

    /// Takes the next piece of the files, unless others are read now or reading was stopped.
    fn handle_file_event(&mut self, from: &AbortHandle, event: FileEvent, player: &mut Player) {
        if self
            .active_read
            .as_ref()
            .is_none_or(|(active, ..)| active != from)
        {
            return;
        }
        let result = match event {
            FileEvent::FileStart(name) => self.log_reader.begin_file(&name),
            FileEvent::Bytes(bytes) => {
                if let Some((_, read, _)) = &mut self.active_read {
                    *read += bytes.len() as u64;
                }
                if !self.incident_file_bytes.is_empty() || Incident::has_file_header(&bytes) {
                    self.incident_file_bytes.extend(bytes);
                    return;
                }
                self.log_reader.feed(&bytes)
            }
            FileEvent::FileEnd if !self.incident_file_bytes.is_empty() => {
                return self.open_incident_file(player);
            }
            FileEvent::FileEnd => self.log_reader.end_file(),
            FileEvent::Finished => return self.finish_read(player),
            FileEvent::Unreadable(name) => {
                self.cancel_read();
                self.error = Some(tr!("incident.unreadable", file = name));
                return;
            }
        };
        if let Err(error) = result {
            self.cancel_read();
            self.error = Some(read_error_text(&error));
        }
    }

    /// Opens an incident that this page has saved.
    fn open_incident_file(&mut self, player: &mut Player) {
        let text = String::from_utf8(mem::take(&mut self.incident_file_bytes)).unwrap_or_default();
        self.cancel_read();
        match Incident::from_file(&text) {
            Some(incident) => {
                self.clear(player);
                self.set_incident(incident, player);
            }
            None => self.error = Some(tr!("incident.bad-file").to_owned()),
        }
    }

    /// Draws the conclusions, after everything was read.
    fn finish_read(&mut self, player: &mut Player) {
        self.active_read = None;
        self.log_reader.now = unix_time_us();
        let incident = self.log_reader.finish();
        if incident.is_empty() {
            self.error = Some(tr!("incident.nothing").to_owned());
        } else {
            self.set_incident(incident, player)
        }
    }

    fn set_incident(&mut self, incident: Incident, player: &mut Player) {
        let before = self.incident.members.iter().zip(&self.member_names);
        let name_of = |member: &IncidentMember| {
            let is_same = |known: &IncidentMember| !known.id.is_empty() && known.id == member.id;
            let mut same = before.clone().filter(|(known, _)| is_same(known));
            // What nobody has changed may be known better now.
            let given = same.find(|(known, name_of)| known.name != **name_of);
            given.map_or(&member.name, |(_, name_of)| name_of).clone()
        };
        self.member_names = incident.members.iter().map(name_of).collect();
        (self.incident, self.open_finding, self.excerpt, self.error) = (incident, None, None, None);
        self.source_link = None;
        self.refresh_drawn(player);
        let scene = IncidentScene::new(self.drawn.to_rc());
        player.emit(Effect::ShowIncident(Some(Box::new(scene))));
    }

    /// The incident as others may see it.
    fn incident_to_share(&self) -> Incident {
        if self.is_unmasked {
            self.renamed_incident()
        } else {
            mask(&self.incident)
        }
    }

    /// The incident as it is shown: with the names that the user has given.
    fn renamed_incident(&self) -> Incident {
        let mut incident = self.incident.clone();
        for (member, alias) in incident.members.iter_mut().zip(&self.member_names) {
            if !alias.is_empty() {
                member.name.clone_from(alias);
            }
        }
        incident
    }

    /// Draws the incident again, with other names.
    fn refresh_drawn(&mut self, player: &mut Player) {
        self.drawn = Shared::new(DrawnIncident::new(self.renamed_incident()));
        (self.link, self.report) = (None, None);
        if let Some(incident) = &mut player.incident {
            incident.set_drawn(self.drawn.to_rc());
        }
    }

    /// Opens a simulated cluster to which the same happens.
    fn simulate(&mut self, player: &mut Player) {
        let writes = self
            .log_reader
            .writes_per_second()
            .unwrap_or(DEFAULT_WRITES_PER_SEC);
        match replay(&self.drawn, writes.clamp(1, MAX_WRITES_PER_SEC)) {
            Some((session, differences)) => {
                player.emit(Effect::ReplaceSession(Box::new(session), false));
                player.emit(Effect::SetStatus(differences));
                player.emit(Effect::PushQuery("?workbench".to_owned()));
            }
            None => self.error = Some(tr!("incident.not-simulated").to_owned()),
        }
    }
}

fn read_error_text(error: &ReadError) -> String {
    match error {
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
