//! The incident tool, which analyses the logs of the user's own etcd cluster in the browser. Nothing is uploaded.
//!
//! This module renders the findings. The cluster diagram, the timeline and the sequence diagram of an incident are
//! rendered by the same code as for a simulation.

mod excerpt;
mod file_input;
mod message;
#[cfg(test)]
mod tests;
mod view;

pub(crate) use file_input::{is_log_or_incident_file, read_files};
pub(crate) use message::Message;
pub(crate) use view::view;

use crate::ui::browser::{AbortHandle, FileEvent, base_url, unix_time_us};
use crate::ui::player::{Chunk, Effect, Player, Tool};
use crate::ui::router::{Location, RouteId};
use crate::ui::scheduler::Shared;
use excerpt::LogExcerpt;
use quorum_incident::{Incident, IncidentMember, ReadError, Reader, anonymize, stamp, ticket};
use quorum_incident::{MAX_FILES, MAX_LINK_CHARS, MAX_TOTAL_BYTES};
use quorum_incident_view::{IncidentScene, IncidentViewModel, replay};
use quorum_words::tr;
use std::mem;

/// The client's write rate when an incident is replayed in the simulator, if the logs don't show the real rate.
const DEFAULT_WRITES_PER_SEC: u64 = 4;
/// The cap on the simulated client's write rate. A higher rate would show nothing more.
const MAX_WRITES_PER_SEC: u64 = 50;
const PASTED_FILE_NAME: &str = "pasted.log";

/// A read of log files that is in progress.
struct ActiveRead {
    abort_handle: AbortHandle,
    bytes_read: u64,
    total_bytes: u64,
}

#[derive(Default)]
pub(crate) struct State {
    active_read: Option<ActiveRead>,
    /// The etcd logs read so far. They are kept only in memory.
    log_reader: Box<Reader>,
    /// The number of log files that were loaded before the current file read began. Cancelling keeps only these files.
    file_count_before_read: usize,
    /// The bytes read so far, if the file being read is a saved incident rather than a log.
    incident_file_buffer: Vec<u8>,
    error: Option<String>,
    /// The encoded incident from the URL fragment, if the incident was opened from a link.
    url_fragment: Option<String>,
    /// The result of analysing the logs. It keeps the original member names, even if the user renames members.
    incident: Incident,
    /// The display name of each member, which the user can edit.
    member_names: Vec<String>,
    /// Whether shared reports, files and links contain the real names, addresses and keys.
    shares_real_names: bool,
    expanded_finding: Option<usize>,
    /// The log excerpt that is shown instead of the findings, if any.
    excerpt: Option<LogExcerpt>,
    /// The shareable URL or an error message, once the user has requested a link.
    share_link: Option<Result<String, String>>,
    /// Whether copying the link to the clipboard succeeded, or `None` before the attempt.
    link_copied: Option<bool>,
    /// The Markdown report for a ticket, and whether copying it succeeded (`None` before the attempt).
    report: Option<(String, Option<bool>)>,
    /// The incident with the user's member names, prepared for drawing.
    view_model: Shared<IncidentViewModel>,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Incident;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::ReadStarted(handle, bytes) => self.start_read(handle, bytes),
            Message::ReadProgress(handle, event) => self.handle_file_event(&handle, event, player),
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
            Message::OpenFromLink(code) => match Incident::from_link(&code) {
                Some(incident) => {
                    self.clear(player);
                    self.set_incident(incident, player);
                    self.url_fragment = Some(code);
                }
                None => self.error = Some(tr!("incident.bad-link").to_owned()),
            },
            Message::CancelRead => self.cancel_read(),
            Message::CloseIncident => {
                self.clear(player);
                player.emit(Effect::Focus("#incident-files"));
            }
            Message::SeekToFinding(index) => self.seek_to_finding(index, player),
            Message::ToggleFinding(index) => {
                self.expanded_finding = (self.expanded_finding != Some(index)).then_some(index);
                if let Some(index) = self.expanded_finding {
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
                let selector = ".finding[aria-expanded=true], .log-warnings .to-line";
                player.emit(Effect::Focus(selector));
            }
            Message::RenameMember(index, name) => {
                if let Some(alias) = self.member_names.get_mut(index) {
                    *alias = name.trim().to_owned();
                    self.rebuild_view_model(player);
                }
            }
            Message::SetAnonymized(masked) => {
                (self.shares_real_names, self.share_link, self.report) = (!masked, None, None);
            }
            Message::SaveIncident => {
                let name = self.download_file_name("quorum-incident");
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
                let html = ticket::html(&self.incident_to_share());
                player.emit(Effect::Download(self.download_file_name("html"), html));
            }
            Message::CreateLink => {
                let code = self.incident_to_share().to_link();
                let too_long = || tr!("incident.link-too-long", most = MAX_LINK_CHARS);
                let link = code
                    .map(|code| {
                        base_url()
                            + &Location::new(RouteId::Incident)
                                .with_incident(Some(&code))
                                .to_url()
                    })
                    .ok_or_else(too_long);
                (self.share_link, self.link_copied) = (Some(link), None);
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
    pub(crate) fn has_incident(&self) -> bool {
        !self.incident.has_no_etcd_logs()
    }

    /// Returns the encoded incident from the URL fragment, if the incident was opened from a link.
    pub(crate) fn url_fragment(&self) -> Option<&str> {
        self.url_fragment.as_deref()
    }

    /// Cancels any file read, and discards the incident and its logs.
    pub(crate) fn clear(&mut self, player: &mut Player) {
        self.cancel_read();
        *self = State::default();
        player.emit(Effect::ShowIncident(None));
    }

    /// Returns whether the raw logs are loaded, so that more can be added. Links and saved incidents don't include
    /// them.
    fn has_logs(&self) -> bool {
        !self.log_reader.files.is_empty()
    }

    fn seek_to_finding(&self, index: usize, player: &mut Player) {
        if let Some(finding) = self.incident.findings.get(index) {
            player
                .scene_mut()
                .seek(self.view_model.sim_time(finding.from));
            player.status = None;
        }
    }

    /// Aborts the active file read, if any, and discards the files that it has added.
    fn cancel_read(&mut self) {
        if let Some(read) = self.active_read.take() {
            read.abort_handle.abort();
            self.log_reader
                .keep_first_files(self.file_count_before_read);
        }
    }

    /// Starts a new file read, replacing any active one. The files are added to the logs of the open incident, if any.
    fn start_read(&mut self, handle: AbortHandle, total_bytes: u64) {
        self.cancel_read();
        if !self.has_incident() {
            *self.log_reader = Reader::default();
        }
        self.file_count_before_read = self.log_reader.files.len();
        (self.incident_file_buffer, self.error) = (Vec::new(), None);
        self.active_read = Some(ActiveRead {
            abort_handle: handle,
            bytes_read: 0,
            total_bytes,
        });
    }

    fn download_file_name(&self, extension: &str) -> String {
        let day = stamp::format_date(self.incident.span.0);
        format!("incident-{day}.{extension}")
    }

    /// Handles the next event of a file read. Events from a read that was cancelled or replaced are ignored.
    fn handle_file_event(&mut self, from: &AbortHandle, event: FileEvent, player: &mut Player) {
        let Some(read) = self
            .active_read
            .as_mut()
            .filter(|read| read.abort_handle == *from)
        else {
            return;
        };
        let result = match event {
            FileEvent::FileStart(name) => self.log_reader.begin_file(&name),
            FileEvent::Bytes(bytes) => {
                read.bytes_read += bytes.len() as u64;
                if !self.incident_file_buffer.is_empty() || Incident::has_file_header(&bytes) {
                    self.incident_file_buffer.extend(bytes);
                    return;
                }
                self.log_reader.feed(&bytes)
            }
            FileEvent::FileEnd if !self.incident_file_buffer.is_empty() => {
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

    /// Opens the saved `.quorum-incident` file that has been read into `incident_file_buffer`.
    fn open_incident_file(&mut self, player: &mut Player) {
        let text = String::from_utf8(mem::take(&mut self.incident_file_buffer)).unwrap_or_default();
        self.cancel_read();
        match Incident::from_file(&text) {
            Some(incident) => {
                self.clear(player);
                self.set_incident(incident, player);
            }
            None => self.error = Some(tr!("incident.bad-file").to_owned()),
        }
    }

    /// Analyses the logs once all files have been read, and shows the incident or an error.
    fn finish_read(&mut self, player: &mut Player) {
        self.active_read = None;
        self.log_reader.now = unix_time_us();
        let incident = self.log_reader.finish();
        if incident.has_no_etcd_logs() {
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
            // Keep only names that the user has edited. The added logs may supply better defaults.
            let given = same.find(|(known, alias)| known.name != **alias);
            given.map_or(&member.name, |(_, alias)| alias).clone()
        };
        self.member_names = incident.members.iter().map(name_of).collect();
        (
            self.incident,
            self.expanded_finding,
            self.excerpt,
            self.error,
        ) = (incident, None, None, None);
        self.url_fragment = None;
        self.rebuild_view_model(player);
        let scene = IncidentScene::new(self.view_model.to_rc());
        player.emit(Effect::ShowIncident(Some(Box::new(scene))));
    }

    /// Returns the incident for export. It is anonymized, unless the user has opted out.
    fn incident_to_share(&self) -> Incident {
        if self.shares_real_names {
            self.incident_with_edited_names()
        } else {
            anonymize(&self.incident)
        }
    }

    fn incident_with_edited_names(&self) -> Incident {
        let mut incident = self.incident.clone();
        for (member, alias) in incident.members.iter_mut().zip(&self.member_names) {
            if !alias.is_empty() {
                member.name.clone_from(alias);
            }
        }
        incident
    }

    /// Rebuilds the incident's display data with the current member names, and discards the outdated share link and
    /// report.
    fn rebuild_view_model(&mut self, player: &mut Player) {
        self.view_model = Shared::new(IncidentViewModel::new(self.incident_with_edited_names()));
        (self.share_link, self.report) = (None, None);
        if let Some(incident) = &mut player.incident {
            incident.set_model(self.view_model.to_rc());
        }
    }

    /// Replays the incident's faults in a simulated cluster and switches to the workbench.
    fn simulate(&mut self, player: &mut Player) {
        let logged = self.log_reader.writes_per_second();
        let writes = logged.unwrap_or(DEFAULT_WRITES_PER_SEC);
        match replay(&self.view_model, writes.clamp(1, MAX_WRITES_PER_SEC)) {
            Some((session, differences)) => {
                player.emit(Effect::ReplaceSession(Box::new(session), false));
                player.emit(Effect::SetStatus(differences));
            }
            None => self.error = Some(tr!("incident.not-simulated").to_owned()),
        }
    }
}

fn read_error_text(error: &ReadError) -> String {
    match error {
        ReadError::LimitExceeded => {
            let max_mib = MAX_TOTAL_BYTES >> 20;
            tr!("incident.too-much", most = max_mib, files = MAX_FILES)
        }
        ReadError::Corrupt(name) => tr!("incident.damaged", file = name),
    }
}
