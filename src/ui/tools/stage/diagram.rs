//! The picture of the ring: a component that knows its size, and what a pointer is doing on it.

use super::base_layout::LayoutInputs;
use super::controls::{render_action_bar, render_corner_buttons};
use super::gesture::{Gesture, hit_radius};
use super::member::MemberProps;
use super::member_value::KeyValueProps;
use super::message_labels::MessageLabels;
use super::messages::{LostMessageProps, MessageProps};
use super::network::{LinksProps, member_side_letter, render_line, render_partition_lines};
use super::positions::{CAPTION_SIZE, Positions};
use super::quorum_meter::{QuorumMeterProps, RegionMeters};
use super::{StageProps, client::ClientProps, fault_badges, kubernetes, partition_sides};
use crate::cluster::Address;
use crate::ui::browser::{SizeObserver, initial_size, media_matches};
use crate::ui::components::error_alert;
use crate::ui::player::dispatcher;
use crate::ui::scheduler::{Shared, keyed_memo, memo};
use crate::view::commands::CommandTarget;
use crate::view::replication::{PartitionSide, truncate_key};
use crate::view::stage::geometry::{Point, Rect, format_coord};
use crate::view::{FlightView, MessageShape, names};
use crate::words::tr;
use web_sys::Element;
use yew::prelude::*;

/// The size up to which the ring has more room on a larger stage. Beyond that everything is drawn larger.
const MAX_UNSCALED_SIZE: (f64, f64) = (1_000.0, 620.0);

/// The least height that a shop and a ring need together. On a lower stage everything is drawn smaller.
const MIN_KUBERNETES_HEIGHT_PX: f64 = 240.0;

/// Returns the factor by which a stage of this size is scaled: more than 1 on a large screen or a projector.
pub(crate) fn zoom_factor((width, height): (f64, f64), has_kubernetes: bool) -> f64 {
    if has_kubernetes && (1.0..MIN_KUBERNETES_HEIGHT_PX).contains(&height) {
        return height / MIN_KUBERNETES_HEIGHT_PX;
    }
    (width / MAX_UNSCALED_SIZE.0)
        .min(height / MAX_UNSCALED_SIZE.1)
        .clamp(1.0, 2.0)
}

pub enum StageEvent {
    /// The picture has this width and height now, in pixels.
    Resized(f64, f64),
    /// The pointer went down on the background, or on a member or its name: a stroke may begin.
    PointerDown(PointerEvent),
    /// The pointer went down on a cut: it may be dragged.
    GrabCut(usize, PointerEvent),
    PointerMove(PointerEvent),
    /// The pointer went up: the stroke cuts.
    PointerUp(PointerEvent),
    /// The gesture has ended without a stroke: the pointer went up on a member, or the browser has cancelled it.
    CancelGesture,
}

#[derive(Default)]
pub struct StageDiagram {
    container: NodeRef,
    background: NodeRef,
    size: (f64, f64),
    has_kubernetes: bool,
    positions: Option<Shared<Positions>>,
    labels: MessageLabels,
    meters: RegionMeters,
    gesture: Option<Gesture>,
    hovered_link: Option<CommandTarget>,
    resize_observer: Option<SizeObserver>,
}

impl Component for StageDiagram {
    type Message = StageEvent;
    type Properties = StageProps;

    fn create(ctx: &Context<Self>) -> Self {
        let mut stage = StageDiagram {
            size: ctx.props().fixed_size.unwrap_or_else(initial_size),
            labels: MessageLabels::new(media_matches("(prefers-reduced-motion: reduce)")),
            ..StageDiagram::default()
        };
        stage.update_layout(ctx.props());
        stage
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        let is_measured = first && ctx.props().fixed_size.is_none();
        if let (true, Some(element)) = (is_measured, self.container.cast::<Element>()) {
            let link = ctx.link().clone();
            let report = move |width, height| link.send_message(StageEvent::Resized(width, height));
            self.resize_observer = Some(SizeObserver::new(element, report));
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &StageProps) -> bool {
        self.update_layout(ctx.props());
        true
    }

    fn update(&mut self, ctx: &Context<Self>, event: StageEvent) -> bool {
        match event {
            StageEvent::Resized(width, height) => {
                self.size = (width, height);
                self.update_layout(ctx.props());
            }
            StageEvent::PointerDown(event) => {
                self.start_gesture(&event, |at| Gesture::DrawLine(vec![at]));
                // On a member this may be a click. The pointer is captured when it moves.
                if self.is_on_background(&event) {
                    self.capture_pointer(&event);
                }
            }
            StageEvent::GrabCut(cut, event) => {
                self.start_gesture(&event, |at| Gesture::DragCut(cut, at, at));
                self.capture_pointer(&event);
            }
            StageEvent::PointerMove(event) => return self.on_pointer_move(&event),
            StageEvent::PointerUp(event) => {
                let ended = self.gesture.take().zip(self.positions.as_ref());
                let result = ended
                    .and_then(|(gesture, positions)| gesture.finish(positions, hit_radius(&event)));
                if let Some(message) = result {
                    dispatcher().emit(message);
                }
            }
            StageEvent::CancelGesture => {
                self.gesture = None;
                self.hovered_link = None;
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        // In pixels: with percentages every moving part would have the browser lay out the whole picture again.
        let (width, height) = (format_coord(self.size.0), format_coord(self.size.1));
        let zoom = self.zoom();
        let top = self
            .positions
            .as_ref()
            .map_or(0.0, |positions| positions.top_offset());
        let (view_box, scaled) = if zoom > 1.0 || top > 0.0 {
            let size = (
                format_coord(self.size.0 / zoom),
                format_coord(self.size.1 / zoom),
            );
            let scaled =
                format!("transform:scale({zoom:.4}) translateY({top:.1}px);transform-origin:0 0");
            (
                Some(format!("0 {} {} {}", format_coord(-top), size.0, size.1)),
                Some(scaled),
            )
        } else {
            (None, None)
        };
        html! {
            // In Safari a stroke would select the names.
            <div class={classes!("stage", props.is_bar_open.then_some("with-bar"), props.kubernetes.is_some().then_some("with-shop"))} ref={&self.container} data-alone={props.highlights.dims_others.to_string()}
                onselectstart={|event: Event| event.prevent_default()}>
                <svg {width} {height} viewBox={view_box} role="group" data-testid="stage"
                    aria-label={props.frame.names.stage_label(&props.frame.vitals, &props.frame.sides)}>
                    if let Some(positions) = &self.positions { {self.render_svg_layers(ctx, positions)} }
                </svg>
                <div class="flights" style={scaled}>
                    if let Some(positions) = &self.positions { {self.render_messages(props, positions)} }
                </div>
                if !props.in_lesson {
                    if let Some(positions) = &self.positions { {render_action_bar(props, positions, zoom)} }
                    {render_corner_buttons(props)}
                    <div class="stage-notice">{error_alert("stage-error", props.error.clone())}</div>
                }
            </div>
        }
    }
}

impl StageDiagram {
    fn zoom(&self) -> f64 {
        zoom_factor(self.size, self.has_kubernetes)
    }

    /// Computes the positions again if what they depend on has changed.
    fn update_layout(&mut self, props: &StageProps) {
        self.has_kubernetes = props.kubernetes.is_some();
        let measured = self.size.0 > 0.0 && self.size.1 > 0.0;
        let previous = self.positions.as_ref();
        let zoom = self.zoom();
        let size = (self.size.0 / zoom, self.size.1 / zoom);
        let inputs = LayoutInputs::new(size, zoom, props);
        if measured && !previous.is_some_and(|positions| positions.is_up_to_date(&inputs, props)) {
            self.positions = Some(Shared::new(Positions::new(
                inputs,
                props,
                previous.map(|p| &**p),
            )));
        }
        let Some(positions) = &self.positions else {
            return;
        };
        // Even a finished meter marks the quorum, which a question may ask for. Lessons with one member don't teach it yet.
        if props.hides_spoilers || props.in_lesson && props.frame.member_ids.len() == 1 {
            self.meters = RegionMeters::default();
        } else {
            self.meters
                .refresh(&props.replication.meters, &positions.partition);
        }
        if !positions.is_playground {
            self.labels.refresh(positions, &props.frame.flights);
        }
    }

    /// The position of the pointer on the stage.
    fn pointer_position(&self, event: &PointerEvent) -> Option<Point> {
        let area = self
            .background
            .cast::<Element>()?
            .get_bounding_client_rect();
        let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
        let zoom = self.zoom();
        Some(Point::new(
            (x - area.left()) / zoom,
            (y - area.top()) / zoom,
        ))
    }

    /// Begins a gesture, if the main button of the pointer went down.
    fn start_gesture(&mut self, event: &PointerEvent, gesture: impl FnOnce(Point) -> Gesture) {
        let is_primary = event.is_primary() && event.button() == 0;
        self.gesture = self
            .pointer_position(event)
            .filter(|_| is_primary)
            .map(gesture);
    }

    fn is_on_background(&self, event: &PointerEvent) -> bool {
        event.target() == self.background.get().map(Into::into)
    }

    /// Sends all events of the pointer to the background from now on, wherever it is.
    fn capture_pointer(&self, event: &PointerEvent) {
        if let (Some(_), Some(element)) = (&self.gesture, self.background.cast::<Element>()) {
            // A pointer that is gone already cannot be captured; the gesture is short then.
            let _ = element.set_pointer_capture(event.pointer_id());
        }
    }

    /// Handles a move of the pointer. Returns whether there is anything to draw.
    fn on_pointer_move(&mut self, event: &PointerEvent) -> bool {
        let Some(at) = self.pointer_position(event) else {
            return false;
        };
        if let Some(gesture) = &mut self.gesture {
            let needs_render = gesture.move_to(at);
            if gesture.is_drawing_line() {
                self.capture_pointer(event);
            }
            return needs_render;
        }
        let positions = self
            .positions
            .as_ref()
            .filter(|_| self.is_on_background(event));
        let positions = positions.filter(|positions| !positions.is_playground);
        let hover = positions.and_then(|positions| positions.link_at(at, hit_radius(event)));
        let changed = hover != self.hovered_link;
        self.hovered_link = hover;
        changed
    }

    /// Everything that stands still, from the back to the front.
    fn render_svg_layers(&self, ctx: &Context<Self>, positions: &Shared<Positions>) -> Html {
        let (props, link) = (ctx.props(), ctx.link());
        let links = LinksProps {
            positions: positions.clone(),
            selected: props.is_bar_open.then_some(props.selection.target),
            highlights: props.highlights.clone(),
            names: props.frame.names.clone(),
            hovered: self.hovered_link.filter(|_| self.gesture.is_none()),
            heartbeats: (
                props.replication.heartbeat_links.clone(),
                props.has_fast_heartbeats,
            ),
        };
        let sides = tinted_sides(props);
        let grab = link.callback(|(cut, event)| StageEvent::GrabCut(cut, event));
        html! {
            <>
                {fault_badges::render_hatch_pattern()}
                {partition_sides::render_tints(positions, sides)}
                {self.render_background(ctx)}
                {kubernetes::view(props, positions)}
                {memo(links)}
                // A card may have no other place than where a cut is, and must not hide it.
                <g>{render_clients(props, positions)}</g>
                {render_partition_lines(positions, &props.frame.names, props.can_cut.then_some(&grab))}
                {partition_sides::render_labels(positions, sides)}
                {render_key_caption(&props.replication.key, positions)}
                <g>{for self.meter_props(props, positions).map(|(region, card)| keyed_memo(region as u64, card))}</g>
                <g onpointerdown={link.callback(StageEvent::PointerDown)} onpointermove={link.callback(StageEvent::PointerMove)}
                    onpointerup={link.callback(|_| StageEvent::CancelGesture)}>{render_members(props, positions)}</g>
                <g>{render_lost_messages(props, positions, self.meter_areas(props, positions))}</g>
                if let Some(gesture) = &self.gesture { {gesture.view(positions)} }
            </>
        }
    }

    /// The background, which gets the strokes, and the clicks on links.
    fn render_background(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let class = match self.hovered_link {
            Some(_) => "ground link-here",
            None => "ground",
        };
        html! {
            <rect ref={&self.background} {class} width="100%" height="100%"
                onpointerdown={link.callback(StageEvent::PointerDown)} onpointermove={link.callback(StageEvent::PointerMove)}
                onpointerup={link.callback(StageEvent::PointerUp)}
                onpointercancel={link.callback(|_| StageEvent::CancelGesture)} />
        }
    }

    /// Returns the meters with the numbers of their regions.
    fn meter_props(
        &self,
        props: &StageProps,
        positions: &Positions,
    ) -> impl Iterator<Item = (usize, QuorumMeterProps)> {
        self.meters.iter().filter_map(|(region, meter, is_shown)| {
            let card = QuorumMeterProps {
                meter: meter.clone(),
                is_shown,
                position: positions.partition.regions.get(region)?.meter_centre?,
                size: positions.layout.meter_size(meter.tallies.len()),
                names: props.frame.names.clone(),
            };
            Some((region, card))
        })
    }

    /// Returns the areas of the meters that are shown.
    fn meter_areas(&self, props: &StageProps, positions: &Positions) -> Vec<Rect> {
        self.meter_props(props, positions)
            .filter(|(_, card)| card.is_shown)
            .map(|(_, card)| Rect::around(card.position, card.size.width, card.size.height))
            .collect()
    }

    /// The messages, above everything else.
    fn render_messages(&self, props: &StageProps, positions: &Positions) -> Html {
        let meters = self.meter_areas(props, positions);
        let is_drawn = |flight: &&Shared<FlightView>| {
            // Messages that have not left their sender yet would lie on top of each other while a commit is held.
            let is_at_sender = (positions.is_playground || props.is_auto_paused)
                && Some(flight.sent) == props.paused_at;
            !(is_at_sender || flight.label.is_empty() && props.has_fast_heartbeats)
        };
        let is_request = |flight: &Shared<FlightView>| flight.shape == MessageShape::Request;
        let messages = props
            .frame
            .flights
            .iter()
            .filter(is_drawn)
            .filter_map(|flight| {
                let selected = props.selection.target == CommandTarget::Message(flight.id);
                let path = positions.message_path(flight)?;
                // A label may pass over a meter, but must not rest on it.
                let rests_on_meter =
                    |now| flight.stopped.is_none() && self.labels.overlaps(flight.id, now, &meters);
                let label = if selected || positions.is_playground {
                    Some(path)
                } else if props.paused_at.is_some_and(rests_on_meter) {
                    None
                } else {
                    self.labels.label_path(flight.id, &path)
                };
                let highlighted = props.highlights.message_highlight(flight.from, flight.to);
                let message = MessageProps {
                    path,
                    message: flight.clone(),
                    is_selected: selected,
                    // A text that speaks of messages means the questions, and not the answers to them.
                    highlight: highlighted.filter(|is_self| !is_self || is_request(flight)),
                    label_path: label,
                    metrics: positions.layout.metrics(),
                    scale: positions.layout.scale(),
                };
                Some(keyed_memo(flight.id.0, message))
            });
        messages.collect()
    }
}

/// Returns the sides of a partition, unless a question is open.
fn tinted_sides(props: &StageProps) -> &[PartitionSide] {
    if props.hides_spoilers {
        &[]
    } else {
        &props.replication.sides
    }
}

/// Renders the name of the shown key, if the members have no room for it.
fn render_key_caption(key: &str, positions: &Positions) -> Html {
    let Some(at) = positions
        .key_caption
        .filter(|_| !key.is_empty() && positions.layout.fits_values())
    else {
        return Html::default();
    };
    // A long key is wider than `CAPTION_SIZE`, so the text is aligned to the nearer edge of the stage.
    let half = CAPTION_SIZE.0 / 2.0 - 5.0;
    let (x, anchor) = if at.x > positions.layout.width / 2.0 {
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

fn render_members(props: &StageProps, positions: &Shared<Positions>) -> Html {
    let (members, replication) = (&props.frame.members, &props.replication);
    let names: Vec<&str> = members.iter().map(|member| &member.name[..]).collect();
    let members = members.iter().zip(names::monograms(&names));
    let members = members.map(|(member, short_name)| {
        let is_student = props.highlights.student_member == Some(member.id);
        let mark = MemberProps {
            member: member.clone(),
            short_name,
            positions: positions.clone(),
            is_selected: props.selected_member == member.id
                && !props.selection.target.is_worker_node(),
            is_highlighted: is_student || props.highlights.has_member(member.id),
            is_student,
            side_letter: member_side_letter(&props.frame.sides, member.id),
            side_has_quorum: { tinted_sides(props).iter() }
                .find(|side| side.members.contains(&member.id))
                .map(|side| side.has_quorum),
            value: replication.value(member.id).map(|value| KeyValueProps {
                key: replication.key.clone(),
                value: value.clone(),
            }),
            hides_spoilers: props.hides_spoilers,
            has_fast_heartbeats: props.has_fast_heartbeats
                && replication
                    .heartbeat_links
                    .iter()
                    .any(|(_, to)| *to == member.id),
        };
        keyed_memo(member.id.0, mark)
    });
    members.collect()
}

fn render_clients(props: &StageProps, positions: &Shared<Positions>) -> Html {
    if let Some(wires) = &props.client_links {
        let wires = wires.iter().filter_map(|wire| {
            let (from, _) = positions.circle_of(Address::Client(wire.client))?;
            let (to, _) = positions.circle_of(Address::Member(wire.member))?;
            Some(render_line(
                if wire.is_waiting {
                    "client-wire active"
                } else {
                    "client-wire"
                },
                from,
                to,
            ))
        });
        return wires.collect();
    }
    let clients = props.frame.clients.iter().map(|client| {
        let (client, positions) = (client.clone(), positions.clone());
        let names = props.frame.names.clone();
        keyed_memo(
            client.id.0.into(),
            ClientProps {
                client,
                names,
                positions,
            },
        )
    });
    clients.collect()
}

/// The crosses where messages were lost, with their names where there is room beside the `meters`.
fn render_lost_messages(props: &StageProps, positions: &Positions, meters: Vec<Rect>) -> Html {
    if props.frame.losses.is_empty() {
        return Html::default();
    }
    let losses = props.frame.losses.iter();
    let (losses, marks): (Vec<_>, Vec<_>) = losses
        .filter_map(|loss| {
            Some((
                loss,
                LostMessageProps::marker(loss, &positions.message_path(&loss.flight)?),
            ))
        })
        .unzip();
    let occupied = [positions.occupied.clone(), meters].concat();
    let sides = positions.layout.label_sides_avoiding(&marks, occupied);
    let losses = losses.into_iter().zip(marks.iter().zip(sides));
    let losses = losses.map(|(loss, (mark, side))| {
        let (loss, at) = (loss.clone(), mark.at);
        keyed_memo(
            loss.flight.id.0,
            LostMessageProps {
                loss,
                position: at,
                label_side: side,
            },
        )
    });
    losses.collect()
}
