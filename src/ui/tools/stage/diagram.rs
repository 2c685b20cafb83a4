//! The Yew component of the stage (cluster diagram). It tracks its size and pointer gestures, and assembles the SVG
//! layers.

use super::base_layout::LayoutInputs;
use super::controls::{view_corner_buttons, view_open_card};
use super::gesture::{Gesture, hit_radius, prevent_scroll_during_drag};
use super::member::MemberProps;
use super::member_value::KeyValueProps;
use super::message_layer::{MessageLayer, view_lost_messages};
use super::network::{LinksProps, view_line, view_partition_lines};
use super::positions::{CAPTION_SIZE, Positions};
use super::quorum_meter::{MetersByPartitionSide, QuorumMeterProps};
use super::{StageProps, client::ClientProps, fault_badges, kubernetes, partition_sides};
use crate::ui::browser::{Listener, SizeObserver, initial_element_size, media_matches};
use crate::ui::components::error_alert;
use crate::ui::player::dispatcher;
use crate::ui::scheduler::{Shared, keyed_memo, memo};
use quorum_cluster::Address;
use quorum_view::commands::CommandTarget;
use quorum_view::names;
use quorum_view::replication::{Abbreviations, PartitionSide, display_width, truncate_key};
use quorum_view::stage::geometry::{Point, Rect, format_coord, stage_zoom};
use quorum_words::tr;
use web_sys::Element;
use yew::prelude::*;

/// The minimum height of a cluster diagram that includes Kubernetes components. A shorter diagram is scaled down.
const MIN_KUBERNETES_HEIGHT_PX: f64 = 240.0;

/// Returns the factor by which a stage of this size is scaled: more than 1 on a large screen or a projector.
pub(crate) fn zoom_for_size((width, height): (f64, f64), has_kubernetes: bool) -> f64 {
    if has_kubernetes && (1.0..MIN_KUBERNETES_HEIGHT_PX).contains(&height) {
        return height / MIN_KUBERNETES_HEIGHT_PX;
    }
    stage_zoom((width, height))
}

pub(crate) enum DiagramMessage {
    /// The stage's container has a new width and height, in pixels.
    Resized(f64, f64),
    /// `pointerdown` on the background or on a member. The user may be starting to draw a partition line.
    PointerDown(PointerEvent),
    /// `pointerdown` on the partition line with the given index, which may start a drag.
    GrabPartitionLine(usize, PointerEvent),
    PointerMove(PointerEvent),
    /// `pointerup` on the background, which completes the gesture.
    PointerUp(PointerEvent),
    /// `pointerup` on a member, or `pointercancel`. The gesture is discarded.
    CancelGesture,
}

#[derive(Default)]
pub(crate) struct StageDiagram {
    container_ref: NodeRef,
    background_ref: NodeRef,
    size: (f64, f64),
    has_kubernetes: bool,
    positions: Option<Shared<Positions>>,
    messages: MessageLayer,
    quorum_meters: MetersByPartitionSide,
    gesture: Option<Gesture>,
    hovered_link: Option<CommandTarget>,
    resize_observer: Option<SizeObserver>,
    touch_listener: Option<Listener>,
}

impl Component for StageDiagram {
    type Message = DiagramMessage;
    type Properties = StageProps;

    fn create(ctx: &Context<Self>) -> Self {
        // An image is the same for every user.
        let is_image = ctx.props().fixed_size.is_some();
        let mut stage = StageDiagram {
            size: ctx.props().fixed_size.unwrap_or_else(initial_element_size),
            messages: MessageLayer::new(
                !is_image && media_matches("(prefers-reduced-motion: reduce)"),
            ),
            ..StageDiagram::default()
        };
        stage.update_layout(ctx.props());
        stage
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        let should_observe = first && ctx.props().fixed_size.is_none();
        if should_observe && let Some(element) = self.container_ref.cast::<Element>() {
            self.touch_listener = Some(Listener::new(
                &element,
                "touchmove",
                prevent_scroll_during_drag,
            ));
            let link = ctx.link().clone();
            let report =
                move |width, height| link.send_message(DiagramMessage::Resized(width, height));
            self.resize_observer = Some(SizeObserver::new(element, report));
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &StageProps) -> bool {
        self.size = ctx.props().fixed_size.unwrap_or(self.size);
        self.update_layout(ctx.props());
        true
    }

    fn update(&mut self, ctx: &Context<Self>, event: DiagramMessage) -> bool {
        match event {
            DiagramMessage::Resized(width, height) => {
                self.size = (width, height);
                if ctx.props().open_card.is_some() {
                    dispatcher().emit(super::Message::Resized);
                }
                self.update_layout(ctx.props());
            }
            DiagramMessage::PointerDown(event) => {
                if let Some(positions) = self.positions.clone() {
                    self.start_gesture(&event, |at| Gesture::new(&positions, at));
                }
                // On a member this may be a click, so capture the pointer only once it moves.
                if self.is_on_background(&event) {
                    self.capture_pointer(&event);
                }
            }
            DiagramMessage::GrabPartitionLine(cut, event) => {
                self.start_gesture(&event, |at| Gesture::DragPartitionLine(cut, at, at));
                self.capture_pointer(&event);
            }
            DiagramMessage::PointerMove(event) => return self.on_pointer_move(&event),
            DiagramMessage::PointerUp(event) => {
                if let Some((gesture, positions)) = self.gesture.take().zip(self.positions.as_ref())
                    && let Some(message) = gesture.finish(positions, hit_radius(&event))
                {
                    dispatcher().emit(message);
                }
            }
            DiagramMessage::CancelGesture => {
                self.gesture = None;
                self.hovered_link = None;
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        // Use pixels: with percentages, every animated element would make the browser lay out the whole SVG again.
        let (width, height) = (format_coord(self.size.0), format_coord(self.size.1));
        let zoom = self.zoom_level();
        let top = self
            .positions
            .as_ref()
            .map_or(0.0, |p| p.kubernetes_height());
        let is_transformed = zoom > 1.0 || top > 0.0;
        let view_box = is_transformed.then(|| {
            let width = format_coord(self.size.0 / zoom);
            let height = format_coord(self.size.1 / zoom);
            format!("0 {} {width} {height}", format_coord(-top))
        });
        let scaled = is_transformed.then(|| {
            format!("transform:scale({zoom:.4}) translateY({top:.1}px);transform-origin:0 0")
        });
        let (sides, letters) = props.sides_and_letters();
        html! {
            // Cancel `selectstart`, or drawing a line in Safari would select the members' names.
            <div class={classes!("stage", props.draft_sides().map(|_| "choosing-sides"), props.kubernetes.is_some().then_some("with-shop"))} ref={&self.container_ref}
                role="group" data-testid="stage" aria-label={props.frame.names.stage_label(&props.frame.health, &props.frame.partition_sides)}
                onselectstart={|event: Event| event.prevent_default()}>
                <svg width={width.clone()} height={height.clone()} viewBox={view_box.clone()} class="backdrop" role="none">
                    if let Some(positions) = &self.positions { {self.view_backdrop(ctx, positions)} }
                </svg>
                <svg {width} {height} viewBox={view_box} class="foreground" role="none">
                    if let Some(positions) = &self.positions { {self.view_foreground(ctx, positions)} }
                </svg>
                // The messages are drawn between the two, but Tab reaches them after the members.
                <div class="flights" style={scaled}>
                    if let Some(positions) = &self.positions { {self.messages.view(props, positions, &self.meter_areas(props, positions))} }
                </div>
                if let Some(positions) = &self.positions { {view_open_card(props, positions, zoom)} }
                <p class="visually-hidden" role="status" data-testid="sides">
                    {props.frame.names.announce_sides(sides, &letters)}
                </p>
                if props.can_select_links && props.fixed_size.is_none() {
                    {view_corner_buttons(props)}
                    <div class="stage-notice">{error_alert("stage-error", props.error.clone())}</div>
                }
            </div>
        }
    }
}

impl StageDiagram {
    fn zoom_level(&self) -> f64 {
        zoom_for_size(self.size, self.has_kubernetes)
    }

    /// Recomputes the diagram's layout if its inputs have changed. Also updates the message labels and the quorum
    /// meters (vote and acknowledgement counters).
    fn update_layout(&mut self, props: &StageProps) {
        self.has_kubernetes = props.kubernetes.is_some();
        let measured = self.size.0 > 0.0 && self.size.1 > 0.0;
        let previous = self.positions.as_ref();
        let zoom = self.zoom_level();
        let size = (self.size.0 / zoom, self.size.1 / zoom);
        let inputs = LayoutInputs::new(size, zoom, props);
        if measured && !previous.is_some_and(|positions| positions.is_up_to_date(&inputs, props)) {
            let positions = Positions::new(inputs, props, previous.map(|p| &**p));
            self.positions = Some(Shared::new(positions));
        }
        let Some(positions) = &self.positions else {
            return;
        };
        // Even a finished meter shows the quorum, which may be a quiz answer. A single member has nothing to
        // count. A split vote stays, because it is what the quiz starts from.
        let is_split_vote =
            matches!(&props.frame.replication.quorum_meters[..], [meter] if meter.is_split_vote());
        if props.hides_spoilers && !is_split_vote
            || props.draft_sides().is_some()
            || props.frame.member_ids.len() == 1
        {
            self.quorum_meters = MetersByPartitionSide::default();
        } else {
            self.quorum_meters.refresh(
                &props.frame.replication.quorum_meters,
                &positions.partition_layout,
            );
        }
        self.messages.refresh(props, positions);
    }

    /// Returns the pointer's position in stage coordinates.
    fn pointer_position(&self, event: &PointerEvent) -> Option<Point> {
        let background = self.background_ref.cast::<Element>()?;
        let (area, zoom) = (background.get_bounding_client_rect(), self.zoom_level());
        let x = (f64::from(event.client_x()) - area.left()) / zoom;
        let y = (f64::from(event.client_y()) - area.top()) / zoom;
        Some(Point::new(x, y))
    }

    /// Starts a gesture at the pointer's position if the primary button was pressed, and otherwise clears the gesture.
    fn start_gesture(&mut self, event: &PointerEvent, gesture: impl FnOnce(Point) -> Gesture) {
        let is_primary = event.is_primary() && event.button() == 0;
        let start = self.pointer_position(event).filter(|_| is_primary);
        self.gesture = start.map(gesture);
    }

    fn is_on_background(&self, event: &PointerEvent) -> bool {
        event.target() == self.background_ref.get().map(Into::into)
    }

    /// Captures the pointer on the background element, if a gesture is in progress.
    fn capture_pointer(&self, event: &PointerEvent) {
        if let (Some(_), Some(element)) = (&self.gesture, self.background_ref.cast::<Element>()) {
            // Capturing fails if the pointer is already gone, which only cuts the gesture short.
            let _ = element.set_pointer_capture(event.pointer_id());
        }
    }

    /// Updates the gesture or the hovered link. Returns whether the stage needs to re-render.
    fn on_pointer_move(&mut self, event: &PointerEvent) -> bool {
        let Some(at) = self.pointer_position(event) else {
            return false;
        };
        if let Some(gesture) = &mut self.gesture {
            let needs_render = gesture.move_to(at);
            if gesture.is_drag() {
                self.capture_pointer(event);
            }
            return needs_render;
        }
        let positions = self.positions.as_ref();
        let positions = positions.filter(|p| self.is_on_background(event) && p.can_select_links);
        let hover = positions.and_then(|positions| positions.link_at(at, hit_radius(event)));
        let changed = hover != self.hovered_link;
        self.hovered_link = hover;
        changed
    }

    /// Renders everything below the messages, from back to front.
    fn view_backdrop(&self, ctx: &Context<Self>, positions: &Shared<Positions>) -> Html {
        let (props, link) = (ctx.props(), ctx.link());
        let heartbeat_links = props.frame.replication.heartbeat_links.clone();
        let links = LinksProps {
            positions: positions.clone(),
            selected: Some(props.selection.target).filter(|it| props.is_shown_as_selected(*it)),
            highlights: props.highlights.clone(),
            names: props.frame.names.clone(),
            hovered: self.hovered_link.filter(|_| self.gesture.is_none()),
            heartbeat_links_and_is_glowing: (heartbeat_links, props.has_fast_heartbeats),
        };
        let sides = tinted_sides(props);
        let grab = link.callback(|(cut, event)| DiagramMessage::GrabPartitionLine(cut, event));
        html! {
            <>
                {fault_badges::view_paused_pattern()}
                {partition_sides::view_tints(positions, sides)}
                {self.view_background(ctx)}
                {kubernetes::view(props, positions)}
                {memo(links)}
                // A client's card may have to overlap a partition line, and must not hide it.
                <g>{view_clients(props, positions)}</g>
                {view_partition_lines(positions, &props.frame.names, (props.can_partition && props.draft_sides().is_none()).then_some(&grab))}
                <g>{view_lost_messages(props, positions, self.meter_areas(props, positions))}</g>
            </>
        }
    }

    /// Renders everything that a message must not cover, from back to front.
    fn view_foreground(&self, ctx: &Context<Self>, positions: &Shared<Positions>) -> Html {
        let (props, link) = (ctx.props(), ctx.link());
        html! {
            <>
                {partition_sides::view_labels(positions, tinted_sides(props), &props.sides_and_letters())}
                {view_etcd_key_caption(&props.frame.replication.key, positions)}
                <g>{for self.meter_props(props, positions).map(|(region, card)| keyed_memo(region as u64, card))}</g>
                <g onpointerdown={link.callback(DiagramMessage::PointerDown)} onpointermove={link.callback(DiagramMessage::PointerMove)}
                    onpointercancel={link.callback(|_| DiagramMessage::CancelGesture)}
                    onpointerup={link.callback(|_| DiagramMessage::CancelGesture)}>{view_members(props, positions)}</g>
                if let Some(gesture) = &self.gesture { {gesture.view(positions)} }
            </>
        }
    }

    /// Renders the background rectangle, which receives the pointer events for drawing lines and clicking links.
    fn view_background(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let class = match self.hovered_link {
            Some(_) => "ground link-here",
            None => "ground",
        };
        html! {
            <rect ref={&self.background_ref} {class} width="100%" height="100%"
                onpointerdown={link.callback(DiagramMessage::PointerDown)} onpointermove={link.callback(DiagramMessage::PointerMove)}
                onpointerup={link.callback(DiagramMessage::PointerUp)}
                onpointercancel={link.callback(|_| DiagramMessage::CancelGesture)} />
        }
    }

    /// Returns the props of each quorum meter (vote or acknowledgement counter), with the index of the partition side
    /// on which it is drawn.
    fn meter_props(
        &self,
        props: &StageProps,
        positions: &Positions,
    ) -> impl Iterator<Item = (usize, QuorumMeterProps)> {
        self.quorum_meters
            .iter()
            .filter_map(|(region, meter, is_shown)| {
                let area = positions.partition_layout.side_areas.get(region)?;
                let (position, size) = area.meter_placement(meter, &positions.member_layout)?;
                let card = QuorumMeterProps {
                    meter: meter.clone(),
                    is_shown,
                    position,
                    size,
                    names: props.frame.names.clone(),
                };
                Some((region, card))
            })
    }

    /// Returns the bounding boxes of the visible quorum meters (cards that count votes or acknowledgements).
    fn meter_areas(&self, props: &StageProps, positions: &Positions) -> Vec<Rect> {
        self.meter_props(props, positions)
            .filter(|(_, card)| card.is_shown)
            .map(|(_, card)| Rect::around(card.position, card.size.width, card.size.height))
            .collect()
    }
}

/// Returns the partition sides to tint by whether they have a quorum. Empty if the tint would reveal a quiz answer.
fn tinted_sides(props: &StageProps) -> &[PartitionSide] {
    if props.hides_spoilers || props.draft_sides().is_some() {
        &[]
    } else {
        &props.frame.replication.partition_sides
    }
}

/// Renders `key` as a caption for the etcd values in the members' circles, if the circles are too small to name it.
fn view_etcd_key_caption(key: &str, positions: &Positions) -> Html {
    let shows_values = !key.is_empty() && positions.member_layout.fits_values();
    let Some(at) = positions.key_caption_position.filter(|_| shows_values) else {
        return Html::default();
    };
    // A long key is wider than `CAPTION_SIZE`, so the text is aligned to the nearer edge of the stage.
    let half = CAPTION_SIZE.0 / 2.0 - 5.0;
    let (x, anchor) = if at.x > positions.member_layout.width / 2.0 {
        (at.x + half, "end")
    } else {
        (at.x - half, "start")
    };
    html! {
        <text class="key-caption" text-anchor={anchor} x={format_coord(x)} y={format_coord(at.y + 3.0)}>
            {tr!("value.caption", key = truncate_key(key, 8))}
        </text>
    }
}

fn view_members(props: &StageProps, positions: &Shared<Positions>) -> Html {
    let (members, replication) = (&props.frame.members, &props.frame.replication);
    let values = || {
        members
            .iter()
            .filter_map(|it| replication.member_value(it.id)?.applied.as_deref())
    };
    let columns = positions
        .member_layout
        .member_metrics()
        .value_columns(values().map(display_width).max().unwrap_or(0));
    let short_values = Abbreviations::of_values(&mut values(), columns);
    let sides = props.sides_and_letters();
    let names: Vec<&str> = members.iter().map(|member| &member.name[..]).collect();
    let members = members.iter().zip(names::ascii_monograms(&names));
    let members = members.map(|(member, short_name)| {
        let is_student = props.highlights.student_member == Some(member.id);
        let mut heartbeats = replication.heartbeat_links.iter();
        let is_last_selected = props.last_selected_member == member.id;
        let member_props = MemberProps {
            member: member.clone(),
            short_name,
            positions: positions.clone(),
            // Shortcuts act on the member that was selected last.
            is_selected: if props.shows_selection() {
                is_last_selected && !props.selection.target.is_worker_node()
            } else {
                props.is_shown_as_selected(CommandTarget::Member(member.id))
            },
            is_last_selected,
            has_power_button: props.has_power_buttons && props.draft_sides().is_none(),
            is_highlighted: is_student || props.highlights.has_member(member.id),
            is_played_by_student: is_student,
            side_letter: partition_sides::letter_of(&sides, member.id),
            side_has_quorum: { tinted_sides(props).iter() }
                .find(|side| side.members.contains(&member.id))
                .filter(|side| !side.awaits_leader())
                .map(|side| side.has_quorum),
            key_value: replication
                .member_value(member.id)
                .map(|value| KeyValueProps {
                    key: replication.key.clone(),
                    value: value.clone(),
                    short_value: value
                        .applied
                        .as_deref()
                        .map(|it| short_values.get(it).to_owned()),
                }),
            hides_spoilers: props.hides_spoilers,
            shows_role: props.shows_roles,
            is_in_image: props.fixed_size.is_some(),
            has_fast_heartbeats: props.has_fast_heartbeats
                && heartbeats.any(|(_, to)| *to == member.id),
        };
        keyed_memo(member.id.0, member_props)
    });
    members.collect()
}

fn view_clients(props: &StageProps, positions: &Shared<Positions>) -> Html {
    let wire = |client, member, is_waiting: bool| {
        let (from, _) = positions.centre_and_radius(Address::Client(client))?;
        let (to, _) = positions.centre_and_radius(Address::Member(member))?;
        let class = if is_waiting {
            "client-wire active"
        } else {
            "client-wire"
        };
        Some(view_line(class, from, to))
    };
    let links = props
        .client_links
        .iter()
        .map(|it| wire(it.client, it.member, it.is_waiting));
    let wires = props
        .drawn_clients()
        .map(|(it, _)| wire(it.id, it.member, it.pending > 0));
    let cards = props.drawn_clients().zip(&positions.client_cards);
    let cards = cards.map(|((client, request), (size, area))| {
        let card = ClientProps {
            client: client.clone(),
            request: request.cloned(),
            size: *size,
            area: *area,
            // An idle client has nothing to operate.
            is_selectable: props.shows_selection()
                || props.can_select_links
                    && (client.busy || client.requests_per_second.is_some() || client.pending > 0),
            hides_spoilers: props.hides_spoilers,
            names: props.frame.names.clone(),
        };
        keyed_memo(client.id.0.into(), card)
    });
    html! { <>{for links.chain(wires).flatten()}<g>{for cards}</g></> }
}
