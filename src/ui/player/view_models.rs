//! The view models that tools share. They are computed together, so they always describe the same moment.

use super::{Highlights, Permission, Player, RefreshFrequency, SharedFrame};
use crate::ui::scheduler::Shared;
use quorum_view::commands::CommandTarget;
use quorum_view::kubernetes::{KubernetesView, kubernetes_view};
use quorum_view::narrator::{Narration, narrate_with_naming};
use quorum_view::playground;
use quorum_view::replication::{self, ShownKey, ValueLabeller};
use quorum_view::request_form::RequestRow;
use quorum_view::stage::LookAhead;
use quorum_view::{Frame, WriteAvailability};

#[derive(Default)]
pub(super) struct ViewModels {
    frame: SharedFrame,
    side_panel_frame: SharedFrame,
    kubernetes: Option<Shared<KubernetesView>>,
    latest_requests: Shared<Vec<RequestRow>>,
    narration: Narration,
    highlights: Shared<Highlights>,
    /// The etcd key whose value each member shows.
    pub shown_key: ShownKey,
    pub replication_cache: replication::Cache,
    /// The events predicted for the next `look_ahead_us`. Predicted network messages are in `frame` instead.
    pub predicted_events: LookAhead,
    look_ahead_us: u64,
    /// A refresh counter for each [`RefreshFrequency`].
    refresh_counters: [u64; 3],
}

impl Player {
    /// Returns the view model for the stage.
    pub(crate) fn frame(&self) -> &SharedFrame {
        &self.models.frame
    }

    /// Returns a copy of [`Player::frame`] that is updated less often while the cluster stays busy.
    pub(crate) fn side_panel_frame(&self) -> &SharedFrame {
        &self.models.side_panel_frame
    }

    /// Returns the view model of the Kubernetes demo, if the run has one.
    pub(crate) fn kubernetes(&self) -> &Option<Shared<KubernetesView>> {
        &self.models.kubernetes
    }

    /// Returns each client's latest request, unless that belongs to the setup.
    pub(crate) fn latest_requests(&self) -> &Shared<Vec<RequestRow>> {
        &self.models.latest_requests
    }

    /// Returns whether a request is listed. Those of a script's setup are not. Nor is a response from before a lesson's
    /// step once another action has followed it, since it may no longer match the cluster.
    pub(crate) fn shows_request(&self, request: &RequestRow) -> bool {
        let setup_operations = self.script.as_ref().map_or(0, |it| it.setup_operations);
        let is_outdated = || {
            let (end, step_start) = request.ended_at.zip(self.lesson_step_start)?;
            let last_action = self.session.last_action()?;
            Some(end <= step_start.min(last_action.time))
        };
        request.operation.0 > setup_operations && is_outdated() != Some(true)
    }

    /// Returns the status line.
    pub(crate) fn narration(&self) -> &Narration {
        &self.models.narration
    }

    /// Returns the items that the current lesson text highlights.
    pub(crate) fn highlights(&self) -> &Shared<Highlights> {
        &self.models.highlights
    }

    /// Returns the simulated time past the playhead for which the frame includes upcoming messages.
    pub(crate) fn look_ahead_us(&self) -> u64 {
        self.models.look_ahead_us
    }

    /// Shows the value of `key` in each member, until the user's next request.
    pub(crate) fn show_key(&mut self, key: &str) {
        self.models.shown_key.select(key);
    }

    /// Removes the messages in flight and *Why?* until the next refresh, because prerendered HTML can't operate them.
    pub(crate) fn prepare_for_prerendering(&mut self) {
        self.models.narration.has_answer = false;
        self.models.frame.messages_in_flight = Default::default();
    }

    pub(super) fn init_view_models(&mut self) {
        let frame = self.build_frame(0);
        self.models.frame.update_from(frame);
        self.models.side_panel_frame = self.models.frame.clone();
        self.models.kubernetes = kubernetes_view(&self.session).map(Shared::new);
    }

    /// Returns the status line, which describes the latest event, as plain text.
    pub(crate) fn status_line_text(&self) -> String {
        let frame = &self.models.frame;
        frame.names.plain_text(&frame.status_line)
    }

    /// Returns a counter that increases whenever the UI panels with the given refresh frequency need a refresh.
    pub(crate) fn refresh_counter(&self, priority: RefreshFrequency) -> u64 {
        self.models.refresh_counters[priority as usize]
    }

    /// Recomputes the cluster diagram's view model at the playhead, including messages to be sent within `ahead_us`.
    pub(crate) fn refresh(&mut self, ahead_us: u64) {
        self.models.look_ahead_us = ahead_us;
        self.pacing.fast_forward = self
            .pacing
            .fast_forward
            .filter(|_| self.playback.is_playing);
        self.models.refresh_counters[RefreshFrequency::EveryFrame as usize] += 1;
        if let Some(incident) = &self.incident {
            self.models.frame.update_from(incident.frame());
            self.models.kubernetes = None;
            return self.refresh_selection();
        }
        self.speed_up_if_idle();
        let frame = self.build_frame(ahead_us);
        self.models.frame.update_from(frame);
        Shared::set_option_if_changed(&mut self.models.kubernetes, kubernetes_view(&self.session));
        self.auto_select_endpoint();
        self.refresh_selection();
    }

    /// Builds the view model at the playhead, and updates `predicted_events`. If a
    /// network message carries a value for the etcd key shown in the cluster diagram, it is labelled with that value.
    fn build_frame(&mut self, ahead_us: u64) -> Frame {
        let session = &self.session;
        self.models.shown_key.update_from_start(session);
        let key = self.models.shown_key.get();
        let is_about_messages = self.models.highlights.has_messages()
            || self.policy.has_inspector_commands
                && matches!(self.selection().target, CommandTarget::Message(_));
        let script = self.script.as_ref();
        let shows_heartbeats =
            script.is_some_and(|it| it.heartbeat_steps.shown_until(session).is_some());
        let labelling =
            ValueLabeller::new(key, is_about_messages).with_heartbeats(shows_heartbeats);
        self.models.narration = narrate_with_naming(session, self.policy.entry_naming);
        if !(self.policy.shows_write_button && self.permits(Permission::Write)) {
            self.models.narration.remove_advice();
        }
        if let Some(filter) = &self.status_filter {
            filter(&mut self.models.narration);
        }
        let mut frame = labelling.build_narrated_frame(
            session,
            &self.models.narration,
            &mut self.models.replication_cache,
        );
        let default_key = script
            .and_then(|it| it.only_key.as_deref())
            .unwrap_or(playground::KEY);
        replication::show_values(&mut frame, default_key);
        let latest = frame.clients.iter().filter_map(|it| {
            RequestRow::latest_of(
                session,
                it,
                script.is_none() && self.policy.clients.len() > 1,
            )
        });
        let latest = latest.filter(|it| self.shows_request(it)).collect();
        self.models.latest_requests.set_if_changed(latest);
        self.models.predicted_events = match ahead_us {
            0 => LookAhead::default(),
            us => labelling.labelled_look_ahead(session, us),
        };
        self.trim_messages_at_speed_change();
        frame
            .messages_in_flight
            .append(&mut self.models.predicted_events.messages);
        frame
    }

    /// Sets the items that the lesson highlights. Refreshes the cluster diagram if needed, because heartbeats are
    /// labelled only while network messages are highlighted or selected.
    pub(crate) fn set_highlights(&mut self, highlights: Shared<Highlights>) {
        let before = std::mem::replace(&mut self.models.highlights, highlights);
        if before.has_messages() != self.models.highlights.has_messages() {
            self.refresh(self.models.look_ahead_us);
        }
    }

    /// Copies the cluster diagram's view model to the side panels, and marks those panels as needing a refresh.
    pub(crate) fn sync_side_panels(&mut self) {
        // A tool that refreshes in every frame may keep part of its data in step with the side panels.
        for frequency in [
            RefreshFrequency::EveryFrame,
            RefreshFrequency::WithSidePanels,
        ] {
            self.models.refresh_counters[frequency as usize] += 1;
        }
        self.models.side_panel_frame = self.models.frame.clone();
    }

    /// Marks the tools with [`RefreshFrequency::Throttled`] as stale, so that they recompute their expensive data.
    pub(crate) fn invalidate_detail_panels(&mut self) {
        self.models.refresh_counters[RefreshFrequency::Throttled as usize] += 1;
    }

    /// Returns whether a simulation event has happened since [`Player::refresh`], or will within `ahead_us`.
    pub(crate) fn needs_refresh(&self, ahead_us: u64) -> bool {
        let until = self.session.now().after(ahead_us);
        let next = self.session.world().next_time();
        let is_near = next.is_some_and(|at| at <= until) && self.incident.is_none();
        self.scene().position().step != self.models.frame.event_count
            || is_near
            || self.is_outage_duration_stale()
            || self.incident.is_none() && self.models.narration.is_expired_at(self.session.now())
    }

    /// Returns whether the displayed duration of the current write outage is noticeably out of date. The duration grows
    /// even when no simulation event happens.
    fn is_outage_duration_stale(&self) -> bool {
        let WriteAvailability::Unavailable(us) = self.models.frame.health.write_availability else {
            return false;
        };
        let grown = self.scene().position().time.since(self.models.frame.time);
        grown >= (us / 10).clamp(10_000, 100_000)
    }

    /// Returns whether the side panels' view model is older than the cluster diagram's.
    pub(crate) fn are_panels_stale(&self) -> bool {
        self.models.side_panel_frame.event_count != self.models.frame.event_count
            || self.models.side_panel_frame.health.write_availability
                != self.models.frame.health.write_availability
    }
}
