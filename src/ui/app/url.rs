//! What the address of the page asks for: parameters, a lesson, or a link to a run.

use super::App;
use crate::ui::browser::{self, clear_linked_incident, linked_incident};
use crate::ui::pages::{EmbedRoute, IncidentRoute, Route, UrlParameters};
use crate::ui::player::ViewId;
use crate::ui::tools::{incident, lesson, share, submissions};

impl App {
    /// Reads the parameters of the address. Some apply at once, the others when the run or the lesson is there.
    pub(super) fn read_url_parameters(&mut self) {
        let mut parameters = UrlParameters::parse(browser::query_params());
        let page = &mut *self.page;
        page.url_errors = std::mem::take(&mut parameters.errors);
        page.player.permissions = parameters.permissions.clone();
        if let Some(show) = parameters.embedded_views.take() {
            (page.layout.embed_views, page.route, page.is_embedded) = (show, &EmbedRoute, true);
        }
        if parameters.opens_scenarios {
            page.layout.open(ViewId::Scenarios);
        }
        page.url_parameters = Some(parameters);
    }

    /// Opens the link in the address, if there is one, or the lesson that it names.
    pub(super) fn open_url(&mut self) -> bool {
        if self.sync_incident_route() || self.open_submission() {
            return true;
        }
        if let Some(link) = browser::linked_run() {
            self.open_run_link(link);
            return true;
        }
        let current = self.page.tools.lesson.locator();
        let lesson = browser::linked_lesson().filter(|name| current != Some(name));
        let opens = lesson.is_some();
        if let Some(lesson) = lesson {
            self.page.update(lesson::Message::Open(lesson).into());
        }
        opens
    }

    /// Goes between an incident and the run that was made of it, or opens another incident, if the address says so: somebody has
    /// gone back or forward in the browser, or has typed another link. Returns whether it did.
    fn sync_incident_route(&mut self) -> bool {
        let page = &mut *self.page;
        let wants_incident = browser::query_param("incident").is_some();
        let shows_incident = page.route.name() == IncidentRoute.name();
        let current = page.tools.incident.source_link();
        let wanted = linked_incident();
        match (shows_incident, wants_incident) {
            (_, true) if wanted.as_deref() != current => self.open_incident(),
            (false, true) => page.set_route(&IncidentRoute),
            // Another run may have taken the place of that in the address.
            (true, false) => return page.return_to_run() || !browser::has_run_or_lesson(),
            _ => return false,
        }
        true
    }

    /// Opens the page for logs, with the incident in the address if there is one.
    pub(super) fn open_incident(&mut self) {
        self.page.set_route(&IncidentRoute);
        if let Some(code) = linked_incident() {
            self.page.update(incident::Message::OpenLink(code).into());
        } else if self.page.tools.incident.source_link().is_some() {
            self.page.update(incident::Message::CloseIncident.into());
        }
    }

    /// Shows the proof that the address holds. Returns whether it has one.
    pub(super) fn open_submission(&mut self) -> bool {
        let link = browser::linked_submission().map(submissions::Message::Paste);
        link.map(|link| self.page.update(link.into())).is_some()
    }

    /// Opens the run that the address holds.
    pub(super) fn open_run_link(&mut self, link: String) {
        // An embedded page does not store the run, so a reload has to find the link again.
        self.has_run_link = !self.page.is_embedded && !browser::is_in_iframe();
        self.page.update(share::Message::OpenRun(link).into());
    }

    /// Takes the link out of the address when there is a run that a reload has to continue. Until then, as after a cancel, a
    /// reload opens the link. That to an incident stays as long as the incident is shown.
    pub(super) fn clear_stale_link(&mut self) {
        let shown = self.page.tools.incident.source_link();
        if linked_incident().is_some_and(|code| shown != Some(&code)) {
            clear_linked_incident();
        }
        let share = &self.page.tools.share;
        let is_over = share.error().is_some() || !self.page.player.is_untouched();
        if self.has_run_link && is_over && share.open_progress().is_none() {
            self.has_run_link = false;
            browser::clear_linked_run();
        }
    }
}
