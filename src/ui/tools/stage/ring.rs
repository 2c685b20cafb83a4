//! The picture of the ring: a component that knows its size, and what a pointer is doing on it.

use super::controls::{action_bar, corner};
use super::flight::{Flight, Loss};
use super::ground::Inputs;
use super::labels::Labels;
use super::member::MemberMark;
use super::meter::{MeterCard, Meters};
use super::network::{Links, cuts, line, side_of};
use super::places::{CAPTION, Places};
use super::pointer::{Gesture, reach};
use super::value::ValueMark;
use super::{RingProps, client::ClientCard, machine, shop, sides};
use crate::cluster::Address;
use crate::ui::browser::{SizeWatch, first_size, media_matches};
use crate::ui::elements::error;
use crate::ui::pace::{Shared, keyed_memo, memo};
use crate::ui::run::ask;
use crate::view::commands::CommandTarget;
use crate::view::replication::{PartitionSide, truncate_key};
use crate::view::stage::geometry::{Point, Rect, format_coord};
use crate::view::{FlightView, MessageShape, names};
use crate::words::tr;
use web_sys::Element;
use yew::prelude::*;

/// The size up to which the ring has more room on a larger stage. Beyond that everything is drawn larger.
const USUAL_SIZE: (f64, f64) = (1_000.0, 620.0);

/// The least height that a shop and a ring need together. On a lower stage everything is drawn smaller.
const WITH_SHOP: f64 = 240.0;

/// Returns the factor by which a stage of this size is scaled: more than 1 on a large screen or a projector.
pub(crate) fn zoom((width, height): (f64, f64), has_shop: bool) -> f64 {
    if has_shop && (1.0..WITH_SHOP).contains(&height) {
        return height / WITH_SHOP;
    }
    (width / USUAL_SIZE.0)
        .min(height / USUAL_SIZE.1)
        .clamp(1.0, 2.0)
}

pub enum RingMessage {
    /// The picture has this width and height now, in pixels.
    Size(f64, f64),
    /// The pointer went down on the background, or on a member or its name: a stroke may begin.
    Down(PointerEvent),
    /// The pointer went down on a cut: it may be dragged.
    Grab(usize, PointerEvent),
    Move(PointerEvent),
    /// The pointer went up: the stroke cuts.
    Up(PointerEvent),
    /// The gesture has ended without a stroke: the pointer went up on a member, or the browser has cancelled it.
    Cancel,
}

#[derive(Default)]
pub struct Ring {
    node: NodeRef,
    ground: NodeRef,
    size: (f64, f64),
    has_shop: bool,
    places: Option<Shared<Places>>,
    labels: Labels,
    meters: Meters,
    gesture: Option<Gesture>,
    hover: Option<CommandTarget>,
    watch: Option<SizeWatch>,
}

impl Component for Ring {
    type Message = RingMessage;
    type Properties = RingProps;

    fn create(ctx: &Context<Self>) -> Self {
        let mut ring = Ring {
            size: ctx.props().size.unwrap_or_else(first_size),
            labels: Labels::new(media_matches("(prefers-reduced-motion: reduce)")),
            ..Ring::default()
        };
        ring.arrange(ctx.props());
        ring
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        let is_measured = first && ctx.props().size.is_none();
        if let (true, Some(element)) = (is_measured, self.node.cast::<Element>()) {
            let link = ctx.link().clone();
            let report = move |width, height| link.send_message(RingMessage::Size(width, height));
            self.watch = Some(SizeWatch::new(element, report));
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &RingProps) -> bool {
        self.arrange(ctx.props());
        true
    }

    fn update(&mut self, ctx: &Context<Self>, event: RingMessage) -> bool {
        match event {
            RingMessage::Size(width, height) => {
                self.size = (width, height);
                self.arrange(ctx.props());
            }
            RingMessage::Down(event) => {
                self.begin(&event, |at| Gesture::Stroke(vec![at]));
                // On a member this may be a click. The pointer is captured when it moves.
                if self.is_on_ground(&event) {
                    self.capture(&event);
                }
            }
            RingMessage::Grab(cut, event) => {
                self.begin(&event, |at| Gesture::Cut(cut, at, at));
                self.capture(&event);
            }
            RingMessage::Move(event) => return self.follow(&event),
            RingMessage::Up(event) => {
                let ended = self.gesture.take().zip(self.places.as_ref());
                let asked = ended.and_then(|(gesture, places)| gesture.end(places, reach(&event)));
                if let Some(message) = asked {
                    ask().emit(message);
                }
            }
            RingMessage::Cancel => {
                self.gesture = None;
                self.hover = None;
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        // In pixels: with percentages every moving part would have the browser lay out the whole picture again.
        let (width, height) = (format_coord(self.size.0), format_coord(self.size.1));
        let grown = self.grown();
        let top = self.places.as_ref().map_or(0.0, |places| places.top());
        let (view_box, scaled) = match grown > 1.0 || top > 0.0 {
            true => {
                let size = (
                    format_coord(self.size.0 / grown),
                    format_coord(self.size.1 / grown),
                );
                let scaled = format!(
                    "transform:scale({grown:.4}) translateY({top:.1}px);transform-origin:0 0"
                );
                (
                    Some(format!("0 {} {} {}", format_coord(-top), size.0, size.1)),
                    Some(scaled),
                )
            }
            false => (None, None),
        };
        html! {
            // In Safari a stroke would select the names.
            <div class={classes!("stage", props.bar.then_some("with-bar"), props.shop.is_some().then_some("with-shop"))} ref={&self.node} data-alone={props.highlights.alone.to_string()}
                onselectstart={|event: Event| event.prevent_default()}>
                <svg {width} {height} viewBox={view_box} role="group" data-testid="stage"
                    aria-label={props.frame.names.stage_label(&props.frame.vitals, &props.frame.sides)}>
                    if let Some(places) = &self.places { {self.scene(ctx, places)} }
                </svg>
                <div class="flights" style={scaled}>
                    if let Some(places) = &self.places { {self.flights(props, places)} }
                </div>
                if !props.in_lesson {
                    if let Some(places) = &self.places { {action_bar(props, places, grown)} }
                    {corner(props)}
                    <div class="stage-notice">{error("stage-error", props.notice.clone())}</div>
                }
            </div>
        }
    }
}

impl Ring {
    fn grown(&self) -> f64 {
        zoom(self.size, self.has_shop)
    }

    /// Computes the positions again if what they depend on has changed.
    fn arrange(&mut self, props: &RingProps) {
        self.has_shop = props.shop.is_some();
        let measured = self.size.0 > 0.0 && self.size.1 > 0.0;
        let known = self.places.as_ref();
        let grown = self.grown();
        let size = (self.size.0 / grown, self.size.1 / grown);
        let inputs = Inputs::new(size, grown, props);
        if measured && !known.is_some_and(|places| places.are_for(&inputs, props)) {
            self.places = Some(Shared::new(Places::new(
                inputs,
                props,
                known.map(|it| &**it),
            )));
        }
        let Some(places) = &self.places else {
            return;
        };
        // Even a finished meter marks the quorum, which a question may ask for. Lessons with one member don't teach it yet.
        if props.hides_verdicts || props.in_lesson && props.frame.ids.len() == 1 {
            self.meters = Meters::default();
        } else {
            self.meters
                .refresh(&props.replication.meters, &places.division);
        }
        if !places.is_playground {
            self.labels.refresh(places, &props.frame.flights);
        }
    }

    /// The position of the pointer on the stage.
    fn place(&self, event: &PointerEvent) -> Option<Point> {
        let area = self.ground.cast::<Element>()?.get_bounding_client_rect();
        let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
        let grown = self.grown();
        Some(Point::new(
            (x - area.left()) / grown,
            (y - area.top()) / grown,
        ))
    }

    /// Begins a gesture, if the main button of the pointer went down.
    fn begin(&mut self, event: &PointerEvent, gesture: impl FnOnce(Point) -> Gesture) {
        let begins = event.is_primary() && event.button() == 0;
        self.gesture = self.place(event).filter(|_| begins).map(gesture);
    }

    fn is_on_ground(&self, event: &PointerEvent) -> bool {
        event.target() == self.ground.get().map(Into::into)
    }

    /// Sends all events of the pointer to the background from now on, wherever it is.
    fn capture(&self, event: &PointerEvent) {
        if let (Some(_), Some(element)) = (&self.gesture, self.ground.cast::<Element>()) {
            // A pointer that is gone already cannot be captured; the gesture is short then.
            let _ = element.set_pointer_capture(event.pointer_id());
        }
    }

    /// Handles a move of the pointer. Returns whether there is anything to draw.
    fn follow(&mut self, event: &PointerEvent) -> bool {
        let Some(at) = self.place(event) else {
            return false;
        };
        if let Some(gesture) = &mut self.gesture {
            let drawn = gesture.follow(at);
            if gesture.is_stroke() {
                self.capture(event);
            }
            return drawn;
        }
        let places = self.places.as_ref().filter(|_| self.is_on_ground(event));
        let places = places.filter(|places| !places.is_playground);
        let hover = places.and_then(|places| places.link_at(at, reach(event)));
        let changed = hover != self.hover;
        self.hover = hover;
        changed
    }

    /// Everything that stands still, from the back to the front.
    fn scene(&self, ctx: &Context<Self>, places: &Shared<Places>) -> Html {
        let (props, link) = (ctx.props(), ctx.link());
        let links = Links {
            places: places.clone(),
            selected: props.bar.then_some(props.selection.target),
            highlights: props.highlights.clone(),
            names: props.frame.names.clone(),
            hover: self.hover.filter(|_| self.gesture.is_none()),
            heartbeats: (
                props.replication.heartbeat_links.clone(),
                props.has_steady_heartbeats,
            ),
        };
        let sides = tinted_sides(props);
        let grab = link.callback(|(cut, event)| RingMessage::Grab(cut, event));
        html! {
            <>
                {machine::patterns()}
                {sides::tints(places, sides)}
                {self.ground(ctx)}
                {shop::view(props, places)}
                {memo(links)}
                // A card may have no other place than where a cut is, and must not hide it.
                <g>{clients(props, places)}</g>
                {cuts(places, &props.frame.names, props.can_cut.then_some(&grab))}
                {sides::labels(places, sides)}
                {caption(&props.replication.key, places)}
                <g>{for self.meters(props, places).map(|(region, card)| keyed_memo(region as u64, card))}</g>
                <g onpointerdown={link.callback(RingMessage::Down)} onpointermove={link.callback(RingMessage::Move)}
                    onpointerup={link.callback(|_| RingMessage::Cancel)}>{members(props, places)}</g>
                <g>{losses(props, places, self.meter_areas(props, places))}</g>
                if let Some(gesture) = &self.gesture { {gesture.view(places)} }
            </>
        }
    }

    /// The background, which gets the strokes, and the clicks on links.
    fn ground(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let class = match self.hover {
            Some(_) => "ground link-here",
            None => "ground",
        };
        html! {
            <rect ref={&self.ground} {class} width="100%" height="100%"
                onpointerdown={link.callback(RingMessage::Down)} onpointermove={link.callback(RingMessage::Move)}
                onpointerup={link.callback(RingMessage::Up)}
                onpointercancel={link.callback(|_| RingMessage::Cancel)} />
        }
    }

    /// Returns the meters with the numbers of their regions.
    fn meters(
        &self,
        props: &RingProps,
        places: &Places,
    ) -> impl Iterator<Item = (usize, MeterCard)> {
        self.meters.iter().filter_map(|(region, meter, is_shown)| {
            let card = MeterCard {
                meter: meter.clone(),
                is_shown,
                at: places.division.regions.get(region)?.meter_centre?,
                size: places.layout.meter_size(meter.tallies.len()),
                names: props.frame.names.clone(),
            };
            Some((region, card))
        })
    }

    /// Returns the areas of the meters that are shown.
    fn meter_areas(&self, props: &RingProps, places: &Places) -> Vec<Rect> {
        self.meters(props, places)
            .filter(|(_, card)| card.is_shown)
            .map(|(_, card)| Rect::around(card.at, card.size.width, card.size.height))
            .collect()
    }

    /// The messages, above everything else.
    fn flights(&self, props: &RingProps, places: &Places) -> Html {
        let meters = self.meter_areas(props, places);
        let is_drawn = |flight: &&Shared<FlightView>| {
            // Messages that have not left their sender yet would lie on top of each other while a commit is held.
            let is_at_sender =
                (places.is_playground || props.is_holding) && Some(flight.sent) == props.stopped_at;
            !(is_at_sender || flight.label.is_empty() && props.has_steady_heartbeats)
        };
        let asks = |flight: &Shared<FlightView>| flight.shape == MessageShape::Request;
        let parts = props
            .frame
            .flights
            .iter()
            .filter(is_drawn)
            .filter_map(|flight| {
                let selected = props.selection.target == CommandTarget::Message(flight.id);
                let way = places.way(flight)?;
                // A label may pass over a meter, but must not rest on it.
                let rests_on_meter =
                    |now| flight.stopped.is_none() && self.labels.covers(flight.id, now, &meters);
                let label = if selected || places.is_playground {
                    Some(way)
                } else if props.stopped_at.is_some_and(rests_on_meter) {
                    None
                } else {
                    self.labels.path(flight.id, &way)
                };
                let highlighted = props.highlights.flight(flight.from, flight.to);
                let part = Flight {
                    way,
                    flight: flight.clone(),
                    selected,
                    // A text that speaks of messages means the questions, and not the answers to them.
                    highlighted: highlighted.filter(|itself| !itself || asks(flight)),
                    label,
                    sizes: places.layout.metrics(),
                    scale: places.layout.scale(),
                };
                Some(keyed_memo(flight.id.0, part))
            });
        parts.collect()
    }
}

/// Returns the sides of a partition, unless a question is open.
fn tinted_sides(props: &RingProps) -> &[PartitionSide] {
    match props.hides_verdicts {
        true => &[],
        false => &props.replication.sides,
    }
}

/// Renders the name of the shown key, if the members have no room for it.
fn caption(key: &str, places: &Places) -> Html {
    let Some(at) = places
        .caption
        .filter(|_| !key.is_empty() && places.layout.fits_values())
    else {
        return Html::default();
    };
    // A long key is wider than `CAPTION`, so the text is aligned to the nearer edge of the stage.
    let half = CAPTION.0 / 2.0 - 5.0;
    let (x, anchor) = match at.x > places.layout.width / 2.0 {
        true => (at.x + half, "end"),
        false => (at.x - half, "start"),
    };
    html! {
        <text class="key-caption" text-anchor={anchor} x={format_coord(x)} y={format_coord(at.y + 3.0)}>
            {tr!("value.caption", key = truncate_key(key, 8))}
        </text>
    }
}

fn members(props: &RingProps, places: &Shared<Places>) -> Html {
    let (members, replication) = (&props.frame.members, &props.replication);
    let names: Vec<&str> = members.iter().map(|member| &member.name[..]).collect();
    let members = members.iter().zip(names::monograms(&names));
    let members = members.map(|(member, sign)| {
        let is_you = props.highlights.you == Some(member.id);
        let mark = MemberMark {
            member: member.clone(),
            sign,
            places: places.clone(),
            selected: props.member == member.id && !props.selection.target.is_worker_node(),
            highlighted: is_you || props.highlights.member(member.id),
            is_you,
            side: side_of(&props.frame.sides, member.id),
            side_has_quorum: { tinted_sides(props).iter() }
                .find(|side| side.members.contains(&member.id))
                .map(|side| side.has_quorum),
            value: replication.value(member.id).map(|value| ValueMark {
                key: replication.key.clone(),
                value: value.clone(),
            }),
            hides_verdicts: props.hides_verdicts,
            has_steady_timer: props.has_steady_heartbeats
                && replication
                    .heartbeat_links
                    .iter()
                    .any(|(_, to)| *to == member.id),
        };
        keyed_memo(member.id.0, mark)
    });
    members.collect()
}

fn clients(props: &RingProps, places: &Shared<Places>) -> Html {
    if let Some(wires) = &props.wires {
        let wires = wires.iter().filter_map(|wire| {
            let (from, _) = places.actor(Address::Client(wire.client))?;
            let (to, _) = places.actor(Address::Member(wire.member))?;
            Some(line(
                if wire.is_active {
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
        let (client, places) = (client.clone(), places.clone());
        let names = props.frame.names.clone();
        keyed_memo(
            client.id.0.into(),
            ClientCard {
                client,
                names,
                places,
            },
        )
    });
    clients.collect()
}

/// The crosses where messages were lost, with their names where there is room beside the `meters`.
fn losses(props: &RingProps, places: &Places, meters: Vec<Rect>) -> Html {
    if props.frame.losses.is_empty() {
        return Html::default();
    }
    let losses = props.frame.losses.iter();
    let (losses, marks): (Vec<_>, Vec<_>) = losses
        .filter_map(|loss| Some((loss, Loss::mark(loss, &places.way(&loss.flight)?))))
        .unzip();
    let taken = [places.taken.clone(), meters].concat();
    let sides = places.layout.label_sides_avoiding(&marks, taken);
    let losses = losses.into_iter().zip(marks.iter().zip(sides));
    let losses = losses.map(|(loss, (mark, side))| {
        let (loss, at) = (loss.clone(), mark.at);
        keyed_memo(loss.flight.id.0, Loss { loss, at, side })
    });
    losses.collect()
}
