//! Routing: applies the URL's query parameters, and opens the content that the URL links to: a lesson, a simulation
//! run, an incident (parsed etcd logs) or a homework submission.

use super::App;
use crate::ui::browser::{self, clear_linked_incident, linked_incident};
use crate::ui::pages::{EmbedRoute, IncidentRoute, Route, UrlParameters};
use crate::ui::player::ViewId;
use crate::ui::tools::{incident, lesson, share, submissions};

impl App {
    /// Parses the query parameters. Those that set the layout or restrict the user's actions apply immediately. The
    /// rest are stored until the simulation run or lesson has loaded.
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

    /// Opens the content that the URL links to: an incident (parsed etcd logs), a homework submission, a simulation run
    /// or a lesson. Returns whether to re-render.
    pub(super) fn open_url(&mut self) -> bool {
        if self.follow_incident_url() || self.open_submission() {
            return true;
        }
        if let Some(link) = browser::linked_run() {
            self.open_run_link(link);
            return true;
        }
        let current = self.page.tools.lesson.url_id();
        let lesson = browser::linked_lesson().filter(|name| current != Some(name));
        let opens = lesson.is_some();
        if let Some(lesson) = lesson {
            self.page.update(lesson::Message::Open(lesson).into());
        }
        opens
    }

    /// Enters or leaves the incident (log analysis) route to match the URL, after back/forward navigation or a URL
    /// edit. If the URL links to a different incident, opens that one. Returns whether the URL change has been handled.
    fn follow_incident_url(&mut self) -> bool {
        let page = &mut *self.page;
        let wants_incident = browser::query_param("incident").is_some();
        let shows_incident = page.route.name() == IncidentRoute.name();
        let current = page.tools.incident.url_fragment();
        let wanted = linked_incident();
        match (shows_incident, wants_incident) {
            (_, true) if wanted.as_deref() != current => self.open_incident(),
            (false, true) => page.set_route(&IncidentRoute),
            // The URL may now link to a different run, which the caller then opens.
            (true, false) => return page.return_to_run() || !browser::has_run_or_lesson(),
            _ => return false,
        }
        true
    }

    /// Switches to the incident (log analysis) route, and opens the incident that the URL links to, if any.
    pub(super) fn open_incident(&mut self) {
        self.page.set_route(&IncidentRoute);
        if let Some(code) = linked_incident() {
            self.page
                .update(incident::Message::OpenFromLink(code).into());
        } else if self.page.tools.incident.url_fragment().is_some() {
            self.page.update(incident::Message::CloseIncident.into());
        }
    }

    /// Opens the homework submission that the URL links to. Returns `false` if there is none.
    pub(super) fn open_submission(&mut self) -> bool {
        let link = browser::linked_submission().map(submissions::Message::SetInput);
        link.map(|link| self.page.update(link.into())).is_some()
    }

    /// Opens a shared run from its URL fragment.
    pub(super) fn open_run_link(&mut self, link: String) {
        // An embedded page does not store the run, so a reload has to find the link again.
        self.has_run_link = !self.page.is_embedded && !browser::is_in_iframe();
        self.page.update(share::Message::OpenRun(link).into());
    }

    /// Removes outdated share links from the URL, so that a reload doesn't reopen them.
    ///
    /// A link to a simulation run is removed once that run has opened or failed to load, or the user has edited the
    /// current run. Cancelling the load doesn't remove the link. A link to an incident (log analysis) is removed once
    /// the incident is closed.
    pub(super) fn clear_stale_link(&mut self) {
        let shown = self.page.tools.incident.url_fragment();
        if linked_incident().is_some_and(|code| shown != Some(&code)) {
            clear_linked_incident();
        }
        let share = &self.page.tools.share;
        let is_over = share.error().is_some() || !self.page.player.is_unedited_first_run();
        if self.has_run_link && is_over && share.replay_progress().is_none() {
            self.has_run_link = false;
            if self.page.is_playground() {
                browser::clear_query_and_fragment();
            } else {
                browser::clear_linked_run();
            }
        }
    }
}
