//! What the address of the page asks for: parameters, a lesson, or a link to a run.

use super::App;
use crate::ui::browser::{self, leave_incident, linked_incident};
use crate::ui::pages::{Embedded, Incident, Kind, UrlParameters};
use crate::ui::run::ViewId;
use crate::ui::tools::{incident, lesson, proofs, share};

impl App {
    /// Reads the parameters of the address. Some apply at once, the others when the run or the lesson is there.
    pub(super) fn read_url_parameters(&mut self) {
        let mut parameters = UrlParameters::read(browser::parameters());
        let page = &mut *self.page;
        page.mistakes = std::mem::take(&mut parameters.mistakes);
        page.run.allowed = parameters.allowed.clone();
        if let Some(show) = parameters.show.take() {
            (page.layout.show, page.kind, page.is_embedded) = (show, &Embedded, true);
        }
        if parameters.scenarios {
            page.layout.open(ViewId::Scenarios);
        }
        page.url_parameters = Some(parameters);
    }

    /// Opens the link in the address, if there is one, or the lesson that it names.
    pub(super) fn open_address(&mut self) -> bool {
        if self.turn_with_address() || self.open_proof() {
            return true;
        }
        if let Some(link) = browser::linked_run() {
            self.open_link(link);
            return true;
        }
        let here = self.page.tools.lesson.address();
        let lesson = browser::lesson().filter(|name| here != Some(name));
        let opens = lesson.is_some();
        if let Some(lesson) = lesson {
            self.page.update(lesson::Message::Open(lesson).into());
        }
        opens
    }

    /// Goes between an incident and the run that was made of it, or opens another incident, if the address says so: somebody has
    /// gone back or forward in the browser, or has typed another link. Returns whether it did.
    fn turn_with_address(&mut self) -> bool {
        let page = &mut *self.page;
        let wants_incident = browser::parameter("incident").is_some();
        let shows_incident = page.kind.name() == Incident.name();
        let here = page.tools.incident.came_with();
        let wanted = linked_incident();
        match (shows_incident, wants_incident) {
            (_, true) if wanted.as_deref() != here => self.begin_incident(),
            (false, true) => page.turn_to(&Incident),
            // Another run may have taken the place of that in the address.
            (true, false) => return page.return_to_run() || !browser::names_run(),
            _ => return false,
        }
        true
    }

    /// Opens the page for logs, with the incident in the address if there is one.
    pub(super) fn begin_incident(&mut self) {
        self.page.turn_to(&Incident);
        if let Some(code) = linked_incident() {
            self.page.update(incident::Message::Linked(code).into());
        } else if self.page.tools.incident.came_with().is_some() {
            self.page.update(incident::Message::Another.into());
        }
    }

    /// Shows the proof that the address holds. Returns whether it has one.
    pub(super) fn open_proof(&mut self) -> bool {
        let link = browser::linked_proof().map(proofs::Message::Paste);
        link.map(|link| self.page.update(link.into())).is_some()
    }

    /// Opens the run that the address holds.
    pub(super) fn open_link(&mut self, link: String) {
        // An embedded page does not store the run, so a reload has to find the link again.
        self.is_linked = !self.page.is_embedded && !browser::is_framed();
        self.page.update(share::Message::Open(link).into());
    }

    /// Takes the link out of the address when there is a run that a reload has to continue. Until then, as after a cancel, a
    /// reload opens the link. That to an incident stays as long as the incident is shown.
    pub(super) fn leave_link(&mut self) {
        let shown = self.page.tools.incident.came_with();
        if linked_incident().is_some_and(|code| shown != Some(&code)) {
            leave_incident();
        }
        let share = &self.page.tools.share;
        let is_over = share.trouble().is_some() || !self.page.run.is_untouched();
        if self.is_linked && is_over && share.progress().is_none() {
            self.is_linked = false;
            browser::leave_linked_run();
        }
    }
}
