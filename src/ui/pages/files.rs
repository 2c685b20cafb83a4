//! Passes the files that the user has dropped or chosen to the tool that reads them.

use super::{IncidentRoute, Page, chunks};
use crate::lessons::is_script;
use crate::ui::router::RouteId;
use crate::ui::tools::{Message, incident, lesson, share, submissions};
use web_sys::File;

impl Page {
    /// Starts to read `files`. Unless the route expects one kind, their names decide between logs, a lesson and a run.
    pub(crate) fn open_files(&self, files: Vec<File>) {
        match self.route.id() {
            RouteId::Submissions => submissions::read_files(&files),
            RouteId::Incident => incident::read_files(files),
            _ if files
                .iter()
                .any(|file| incident::is_log_or_incident_file(&file.name())) =>
            {
                incident::read_files(files)
            }
            _ if files.iter().any(|file| file.name().ends_with(".md")) => {
                lesson::read_lesson_files(&files)
            }
            _ => share::read_first_file(&files),
        }
    }

    /// Opens a script as a lesson, and switches to the log analysis for etcd's logs.
    pub(super) fn redirect_file_message(&mut self, message: Message) -> Message {
        match message {
            // Scripts and saved runs can both be `.txt` files, so the content decides.
            Message::Share(share::Message::FileRead(Ok(text))) if is_script(&text) => {
                lesson::Message::FileLoaded(Ok(text)).into()
            }
            Message::Incident(incident::Message::ReadStarted(..))
                if !self.is_on(RouteId::Incident) =>
            {
                self.set_route(&IncidentRoute);
                // Discard any earlier incident, which wasn't on screen, instead of adding to it.
                chunks::incident::reset(self);
                message
            }
            _ => message,
        }
    }
}
