//! Plays a lesson, and records the changes and the messages of each scripted step as a scene.

use super::changes::update_state;
use super::scene::{Change, ClusterState, Event, FaqMessage, FaqScene};
use super::time_map::TimeMap;
use quorum_cluster::{Address, Packet, TraceEventKind};
use quorum_lessons::{Lesson, play};
use quorum_script::Failure;
use quorum_sim::{FlightId, SimTime};
use quorum_timeline::{Position, Saved, Session};
use quorum_view::flights::flight_view;
use quorum_view::{InFlightMessageView, Names, frame};
use std::collections::BTreeSet;

/// Runs a lesson's script and returns the scenes of its FAQ page animation, one per scripted step.
///
/// # Errors
/// Returns the failure if a statement of the script fails.
pub fn faq_scenes(lesson: &Lesson) -> Result<Vec<FaqScene>, Failure> {
    let (mut session, played) = play(lesson)?;
    let (mut scenes, mut state) = (Vec::new(), ClusterState::default());
    for span in played.steps.iter().filter(|step| step.start < step.end) {
        session.seek_position(span.start);
        let mut step = RecordedStep::record(&mut session, span.end, &mut state);
        if scenes.is_empty() {
            // Omit client requests from the setup script, which the viewer has not seen.
            step.initial_changes
                .retain(|change| !matches!(change, Change::Request { .. } | Change::Outcome(..)));
        }
        let link = Saved::from(session.recording().truncated_to(span.end)).to_link();
        scenes.push(FaqScene::new(scenes.last(), step.into_events(), link.ok()));
    }
    Ok(scenes)
}

/// The events of one scripted step, in simulated time.
#[derive(Default)]
struct RecordedStep {
    /// The changes since the end of the previous scene. For the first scene, they are the complete state.
    initial_changes: Vec<Change>,
    timed_changes: Vec<(SimTime, Change)>,
    flights: Vec<InFlightMessageView>,
    lost_flights: BTreeSet<FlightId>,
}

impl RecordedStep {
    /// Advances `session` to `end`. `state` is the last recorded state, and is updated.
    fn record(session: &mut Session, end: Position, state: &mut ClusterState) -> RecordedStep {
        let mut step = RecordedStep {
            initial_changes: update_state(state, &frame(session)),
            ..RecordedStep::default()
        };
        let mut cursor = session.trace().len();
        while session.steps() < end.step && session.step() {
            let (now, changes) = (session.now(), update_state(state, &frame(session)));
            step.timed_changes
                .extend(changes.into_iter().map(|change| (now, change)));
            for event in session.trace().iter_from(cursor) {
                step.record_send_or_loss(&event.fact, event.time);
            }
            cursor = session.trace().len();
        }
        step.record_later_losses(session, cursor);
        step.drop_redundant_flights();
        step
    }

    /// Records a sent message, or the loss of one. Other trace events are ignored.
    fn record_send_or_loss(&mut self, event: &TraceEventKind, now: SimTime) {
        match event {
            TraceEventKind::Sent {
                flight,
                from,
                to,
                arrives,
                packet,
            } => {
                if let Packet::Raft(_) | Packet::Request { .. } | Packet::Response { .. } = **packet
                {
                    let label = Names::default().packet_label(packet);
                    let (ends, times) = ((*from, *to), (now, *arrives));
                    self.flights.push(flight_view(*flight, ends, times, label));
                }
            }
            TraceEventKind::Lost { flight, .. } => drop(self.lost_flights.insert(*flight)),
            _ => {}
        }
    }

    /// Marks the messages still in flight at the end of the scene as lost if the trace after `cursor` shows their loss.
    fn record_later_losses(&mut self, session: &Session, cursor: usize) {
        let latest = self.flights.iter().map(|flight| flight.arrives).max();
        let later = session.branch_trace().iter_from(cursor);
        for event in later.take_while(|event| Some(event.time) <= latest) {
            if matches!(event.fact, TraceEventKind::Lost { .. }) {
                self.record_send_or_loss(&event.fact, event.time);
            }
        }
    }

    /// Removes messages that would clutter the animation. Keeps only the first message with a given sender, receiver
    /// and label. Drops all heartbeats if the scene sends log entries, and drops any heartbeat response whose heartbeat
    /// isn't shown.
    fn drop_redundant_flights(&mut self) {
        let is_append = |flight: &InFlightMessageView| flight.label.starts_with("append");
        let sends_entries = self.flights.iter().any(is_append);
        let heartbeats: BTreeSet<(Address, Address, SimTime)> = { self.flights.iter() }
            .filter(|flight| flight.label == "heartbeat")
            .map(|flight| (flight.to, flight.from, flight.arrives))
            .collect();
        let is_heartbeat_reply = |flight: &InFlightMessageView| {
            let mut asked = heartbeats.iter();
            asked.any(|(from, to, arrives)| {
                (*from, *to) == (flight.from, flight.to) && *arrives <= flight.sent
            })
        };
        let mut known = BTreeSet::new();
        self.flights.retain(|flight| match &*flight.label {
            "heartbeat" | "✓" if sends_entries => false,
            "✓" if !is_heartbeat_reply(flight) => false,
            label => known.insert((flight.from, flight.to, label.to_owned())),
        });
    }

    /// Returns the events with their animation times, in time order.
    fn into_events(self) -> Vec<(u64, Event)> {
        let clock = TimeMap::new(
            self.timed_changes.iter().map(|(time, _)| *time),
            &self.flights,
        );
        let initial = self.initial_changes.into_iter().map(|change| (0, change));
        let timed = self
            .timed_changes
            .into_iter()
            .map(|(time, change)| (clock.animation_ms(time), change));
        let mut events: Vec<(u64, Event)> = initial
            .chain(timed)
            .map(|(ms, change)| (ms, Event::Change(change)))
            .collect();
        for flight in self.flights {
            let [sent_ms, arrival_ms] =
                [flight.sent, flight.arrives].map(|time| clock.animation_ms(time));
            let message = FaqMessage {
                from: flight.from,
                to: flight.to,
                shape: (!self.lost_flights.contains(&flight.id)).then_some(flight.shape),
                term: flight.term.unwrap_or_default().0,
                duration_ms: (arrival_ms - sent_ms).max(1),
                label: flight.label,
            };
            events.push((sent_ms, Event::Message(message)));
        }
        events.sort_by_key(|(ms, _)| *ms);
        events
    }
}
