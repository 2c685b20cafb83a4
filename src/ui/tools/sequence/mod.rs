//! The sequence diagram tool: messages between members over time. [`quorum_view::sequence`] lays out the diagram; this
//! module chooses what it shows and handles gestures on it.

use crate::ui::components::chart::{
    Chart, ChartConfig, ChartProps, ChartViewport, Gesture, GestureResult, HIT_RADIUS_PX,
    view_still,
};
use crate::ui::player::{Effect, Navigation, Player, RefreshFrequency, Tool, ViewId, dispatcher};
use crate::ui::scheduler::Shared;
use quorum_cluster::Address;
use quorum_sim::{FlightId, SimTime};
use quorum_timeline::{BranchId, Position};
use quorum_view::commands::CommandTarget;
use quorum_view::inspector::why::Topic;
use quorum_view::sequence::{
    Diagram, DiagramOptions, Figure, FigureKind, Selectable, TimeWindow, fitted_window, svg,
};
use quorum_view::stage::geometry::Point;
use quorum_view::{Names, names};
use quorum_words::{key, tr};
use yew::prelude::*;

/// The width and height of the exported SVG image.
const EXPORT_SIZE_PX: (f64, f64) = (1120.0, 520.0);
/// The maximum length of the transcript. The arrow keys reach the messages after it.
const MAX_TRANSCRIPT_LINES: usize = 100;

const CHART_CONFIG: &ChartConfig = &ChartConfig {
    class: "stage sequence",
    test_id: "sequence",
    id_prefix: "sq",
    aria_label: key!("sequence.plot"),
    omitted_notice_key: key!("sequence.left-out"),
    can_export: true,
};

/// The chart configuration used when showing a real etcd cluster's logs. Export is off, as it needs a simulation run.
const INCIDENT_CHART_CONFIG: &ChartConfig = &ChartConfig {
    can_export: false,
    ..*CHART_CONFIG
};

pub(crate) type Message = Gesture;

/// The inputs of a diagram. The state's own inputs clear the key when they change.
#[derive(PartialEq)]
struct CacheKey {
    branch: BranchId,
    /// The number of simulation steps at the playhead.
    steps: u64,
    names: Names,
    options: DiagramOptions,
}

pub(crate) struct State {
    /// The laid-out sequence diagram, or `None` until the chart has been measured.
    pub diagram: Option<Shared<Diagram>>,
    pub viewport: ChartViewport,
    /// The start and end of a code block's current step, to which the diagram is fitted. The page sets it.
    pub step: Option<(Position, Position)>,
    /// The step that the diagram shows. It stays the same when a conclusion follows it.
    shown_step: Option<(Position, Position)>,
    /// Whether the time range is chosen automatically. This ends when the user zooms or pans.
    is_fitted: bool,
    shows_heartbeats: bool,
    /// The diagram's facts as text, for screen readers.
    transcript: Vec<String>,
    cache_key: Option<Box<CacheKey>>,
    /// The playhead time when `diagram` was computed.
    drawn_at_playhead: SimTime,
}

impl Default for State {
    fn default() -> State {
        State {
            diagram: None,
            viewport: ChartViewport::new(TimeWindow::default(), 0),
            step: None,
            shown_step: None,
            is_fitted: true,
            shows_heartbeats: false,
            transcript: Vec::new(),
            cache_key: None,
            drawn_at_playhead: SimTime::ZERO,
        }
    }
}

impl Tool for State {
    type Message = Message;
    const REFRESH_FREQUENCY: RefreshFrequency = RefreshFrequency::EveryFrame;

    fn update(&mut self, message: Message, player: &mut Player) {
        // The chart may have scrolled since it was computed, so update its coordinates first.
        self.refresh(player);
        let selected = match message {
            Gesture::SaveSvg => return player.emit(save_svg_effect(self, player)),
            Gesture::ZoomToFit => {
                let view = player.scene().initial_window();
                self.viewport.time_window = view.unwrap_or(self.viewport.time_window);
                self.viewport.follows_playhead = view.is_none();
                (self.is_fitted, self.cache_key) = (true, None);
                None
            }
            Gesture::ToggleHeartbeats => {
                (self.shows_heartbeats, self.cache_key) = (!self.shows_heartbeats, None);
                None
            }
            Gesture::MoveSelection(forward) => {
                let current = selected_message(player).map(Selectable::Message);
                let diagram = self.diagram.as_ref();
                let next = diagram.and_then(|diagram| diagram.next_target(current, forward));
                next.and_then(|hit| to_command_target(hit.target))
            }
            gesture => {
                let scene = player.scene();
                let (now, end) = (scene.position().time, scene.end().time);
                let diagram = self.diagram.as_deref();
                match self.viewport.handle_gesture(gesture, diagram, now, end) {
                    GestureResult::Clicked(at) => self.handle_click(at, player),
                    GestureResult::WindowChanged => {
                        self.is_fitted = false;
                        None
                    }
                    GestureResult::Unchanged => None,
                }
            }
        };
        if let Some(target) = selected {
            player.emit(Navigation::Select(target, false));
        }
    }

    fn refresh(&mut self, player: &Player) {
        if !player.open_views.contains(&ViewId::Sequence) {
            return;
        }
        let (scene, Position { step, time: now }) = (player.scene(), player.scene().position());
        self.viewport.max_span_us = scene.max_span_us();
        self.update_shown_step();
        self.viewport.follow_playhead(now);
        let mut key = CacheKey {
            branch: player.session.current_branch(),
            steps: step,
            names: scene.names(),
            options: DiagramOptions {
                window: self.viewport.time_window,
                size: self.viewport.size,
                member: Some(player.selected_member()),
                message: selected_message(player),
                entry: player.explained_entry(),
            },
        };
        if !self.viewport.is_measured() || self.cache_key.as_deref() == Some(&key) {
            return;
        }
        let diagram = if let Some(incident) = &player.incident {
            incident.sequence_diagram(&key.options)
        } else {
            if self.is_fitted {
                key.options.window =
                    fitted_window(&player.session, self.viewport.size.0, self.shown_step);
                (self.viewport.time_window, self.viewport.follows_playhead) =
                    (key.options.window, false);
            }
            let figure = Figure::new(
                &player.session,
                &key.options,
                self.figure_kind(FigureKind::Chart),
            );
            self.transcript = figure.transcript;
            figure.diagram
        };
        self.diagram = Some(Shared::new(diagram));
        (self.cache_key, self.drawn_at_playhead) = (Some(Box::new(key)), now);
    }

    fn reset(&mut self) {
        *self = State {
            viewport: self.viewport.for_new_run(),
            shows_heartbeats: self.shows_heartbeats,
            ..State::default()
        };
    }

    fn language_changed(&mut self) {
        self.cache_key = None;
    }
}

impl State {
    /// Returns the time range on screen, if the user has chosen it.
    pub(crate) fn chosen_window(&self, player: &Player) -> Option<TimeWindow> {
        (!self.is_fitted && player.open_views.contains(&ViewId::Sequence))
            .then_some(self.viewport.time_window)
    }

    /// Fits the diagram again if the page has set a new step, unless that is a conclusion to the shown one.
    fn update_shown_step(&mut self) {
        let is_conclusion = self
            .shown_step
            .is_some_and(|(_, end)| self.step == Some((end, end)));
        if self.step != self.shown_step && !is_conclusion {
            // A reader who leaves the script keeps the view that they have chosen.
            self.is_fitted |= self.step.is_some();
            (self.shown_step, self.cache_key) = (self.step, None);
        }
    }

    /// Returns `kind`, unless the user has asked for heartbeats.
    fn figure_kind(&self, kind: FigureKind) -> FigureKind {
        if self.shows_heartbeats {
            FigureKind::WithHeartbeats
        } else {
            kind
        }
    }

    /// Handles a click on the diagram, and returns the clicked message for the caller to select. A click on the time
    /// axis, or on a message from a real cluster's logs, moves the playhead instead.
    fn handle_click(&mut self, at: Point, player: &mut Player) -> Option<CommandTarget> {
        let plot = self.viewport.plot_scale();
        if at.y < plot.vertical_extent().0 {
            (self.is_fitted, self.viewport.follows_playhead) = (false, false);
            player.seek_time(plot.time_at(at.x));
            return None;
        }
        let hit = self.diagram.as_ref()?.hit_test(at, HIT_RADIUS_PX)?;
        if player.incident.is_some() {
            // An incident's messages have no details to inspect, only times.
            (self.is_fitted, self.viewport.follows_playhead) = (false, false);
            player.seek_time(plot.time_at(hit.from.x));
            return None;
        }
        to_command_target(hit.target)
    }
}

/// Returns the effect that downloads the sequence diagram as an SVG file.
fn save_svg_effect(state: &State, player: &Player) -> Effect {
    let file = format!("quorum-{}.svg", names::format_seconds(player.session.now()));
    Effect::Download(file, export_svg(state, player))
}

/// Returns the visible time range of the sequence diagram as an SVG document.
pub(crate) fn export_svg(state: &State, player: &Player) -> String {
    let (window, session) = (state.viewport.time_window, &player.session);
    let options = DiagramOptions {
        window,
        size: EXPORT_SIZE_PX,
        member: None,
        message: selected_message(player),
        entry: player.explained_entry(),
    };
    let diagram = Figure::new(
        session,
        &options,
        state.figure_kind(FigureKind::StaticImage),
    )
    .diagram;
    let members = diagram.lanes.iter();
    let members = members.filter(|lane| matches!(lane.address, Some(Address::Member(_))));
    let name = tr!(
        "sequence.paper.run",
        members = members.count(),
        seed = session.seed(),
        from = window.start(),
        to = window.to().min(session.now())
    );
    svg(&diagram, EXPORT_SIZE_PX, &name)
}

/// Returns the selected network message, falling back to the message that the *Why?* panel is explaining.
fn selected_message(player: &Player) -> Option<FlightId> {
    match (player.selection().target, player.why.topic()) {
        (CommandTarget::Message(flight), _) | (_, Some(Topic::Message(flight))) => Some(flight),
        _ => None,
    }
}

/// Converts a clicked diagram item to a selection. Returns `None` unless the item is a network message.
fn to_command_target(item: Selectable) -> Option<CommandTarget> {
    match item {
        Selectable::Message(flight) => Some(CommandTarget::Message(flight)),
        Selectable::Operation(_) | Selectable::Action(_) => None,
    }
}

pub(crate) fn view(state: &State, player: &Player) -> Html {
    let props = ChartProps {
        config: if player.incident.is_some() {
            INCIDENT_CHART_CONFIG
        } else {
            CHART_CONFIG
        },
        diagram: state.diagram.clone(),
        viewport: state.viewport.clone(),
        playhead_at_render: state.drawn_at_playhead,
        selected: selected_message(player).map(Selectable::Message),
        shows_zoom_to_fit: false,
        on_gesture: dispatcher(),
        lane_focuses_commands: false,
        tools: view_tools(state, player),
    };
    html! { <Chart ..props /> }
}

/// Renders the transcript, the button that fits the diagram again, and the switch for heartbeats.
fn view_tools(state: &State, player: &Player) -> Html {
    let click = |gesture: Gesture| dispatcher().reform(move |_: MouseEvent| gesture);
    let lines = state.transcript.iter().take(MAX_TRANSCRIPT_LINES);
    html! {
        <>
            if !state.transcript.is_empty() {
                <ol class="visually-hidden" data-testid="sequence-transcript" aria-label={tr!("sequence.paper.title")}>
                    {for lines.map(|line| html! { <li>{line.clone()}</li> })}
                </ol>
            }
            if !state.is_fitted {
                <button type="button" id="sq-fit" class="btn" onclick={click(Gesture::ZoomToFit)}>{tr!("sequence.fit")}</button>
            }
            // Server logs have no heartbeats.
            if player.incident.is_none() {
                <label class="sq-heartbeats">
                    <input type="checkbox" id="sq-heartbeats" checked={state.shows_heartbeats} onclick={click(Gesture::ToggleHeartbeats)} />
                    {tr!("sequence.heartbeats")}
                </label>
            }
        </>
    }
}

/// Renders the diagram at the playhead without controls, for an exported image or a frame of an animation. Without a
/// `window`, it is fitted.
pub(crate) fn view_for_image(
    player: &Player,
    size: (f64, f64),
    step: Option<(Position, Position)>,
    window: Option<TimeWindow>,
) -> Html {
    let options = DiagramOptions {
        window: window.unwrap_or_else(|| fitted_window(&player.session, size.0, step)),
        size,
        member: None,
        message: None,
        entry: None,
    };
    view_still(
        &Figure::new(&player.session, &options, FigureKind::StaticImage).diagram,
        size,
    )
}

#[cfg(test)]
mod tests;
