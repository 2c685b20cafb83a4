//! The shop above the ring: pods stand on workers, and customers before the pods. The API server is the border to etcd.

use super::RingProps;
use super::places::Places;
use crate::cluster::ClientId;
use crate::cluster::kubernetes::{Pod, Worker};
use crate::lessons::UiPart;
use crate::ui::elements::{click, customer, pod};
use crate::ui::pace::{Memo, Shared, keyed_memo, memo};
use crate::ui::run::{Highlights, Navigation, ask};
use crate::view::commands::CommandTarget;
use crate::view::kubernetes::{ComponentHealth, ComponentStatus, KubernetesView, describe_worker};
use crate::view::stage::geometry::{
    KubernetesLayout, POD_SIZE, Point, Rect, format_coord, translate,
};
use crate::view::{RoleView, client_name};
use crate::words::tr;
use yew::prelude::*;

/// Renders the shop, if there is one.
pub fn view(props: &RingProps, places: &Shared<Places>) -> Html {
    let (Some(shop), Some(layout)) = (&props.shop, &places.shop) else {
        return Html::default();
    };
    let highlights: &Highlights = &props.highlights;
    let first_pod = shop.workers.iter().position(|it| !it.pods.is_empty());
    let workers = shop.workers.iter().enumerate().map(|(place, worker)| {
        let mark = WorkerMark {
            worker: worker.clone(),
            place,
            places: places.clone(),
            selected: props.selection.target == CommandTarget::Client(worker.client),
            highlighted: highlights.part(UiPart::Worker(worker.client)),
            names_pod: highlights.part(UiPart::Pods) && first_pod == Some(place),
        };
        keyed_memo(worker.client.0.into(), mark)
    });
    let runs = props
        .frame
        .members
        .iter()
        .map(|it| it.role != RoleView::Crashed);
    let border = Border {
        shop: shop.clone(),
        places: places.clone(),
        runs: runs.collect(),
        highlighted: [UiPart::ApiServer, UiPart::Controllers].map(|part| highlights.part(part)),
    };
    let letters = format!("font-size:{}px", format_coord(layout.letters));
    html! {
        <g class="shop" style={letters} data-testid="shop">
            {memo(border)}
            <g>{for workers}</g>
        </g>
    }
}

/// The border, the wires that cross it, and the two cards below it.
#[derive(PartialEq)]
struct Border {
    shop: Shared<KubernetesView>,
    places: Shared<Places>,
    /// Whether each member runs.
    runs: Vec<bool>,
    /// Whether the text of a lesson refers to the API server, and to the controllers.
    highlighted: [bool; 2],
}

impl Memo for Border {
    fn view(&self) -> Html {
        let (shop, ring) = (&self.shop, &self.places.layout);
        let Some(layout) = &self.places.shop else {
            return Html::default();
        };
        let answers = shop.api_server.tone == ComponentHealth::Well;
        let wire = |x: f64, (from, to): (f64, f64), runs: bool| {
            let d = format!(
                "M{} {}V{}",
                format_coord(x),
                format_coord(from),
                format_coord(to)
            );
            html! { <path class="shop-wire" data-idle={(!runs || !answers).to_string()} {d} /> }
        };
        let middle = |area: &Rect| (area.left + area.right) / 2.0;
        let workers = layout.slabs.iter().zip(&shop.workers);
        let workers =
            workers.map(|(slab, it)| wire(middle(slab), (slab.bottom, -layout.border), it.runs));
        let members = ring.members.iter().zip(&self.runs);
        let members =
            members.map(|(it, runs)| wire(it.at.x, (0.0, it.at.y - ring.outer_radius()), *runs));
        let cards = layout
            .cards
            .map(|card| wire(middle(&card), (0.0, card.top), true));
        let whole = |top: f64, bottom: f64| Rect {
            left: -2.0,
            right: ring.width + 2.0,
            top,
            bottom,
        };
        let at = Point::new(
            ring.width / 2.0,
            layout.letters * 0.35 - layout.border / 2.0,
        );
        html! {
            <>
                {rect("shop-sky", &whole(-layout.height, 0.0), 0.0)}
                <g>{for workers}{for members}{for cards}</g>
                <g class="api-server" data-tone={shop.api_server.tone.name()} data-spoken={self.highlighted[0].to_string()}>
                    {rect("shop-border", &whole(-layout.border, 0.0), 0.0)}
                    {name(&shop.api_server.text, at, layout, self.highlighted[0])}
                </g>
                {card(ClientId::KUBECTL, &shop.kubectl, &layout.cards[0], false)}
                {card(ClientId::CONTROLLERS, &shop.controllers, &layout.cards[1], self.highlighted[1])}
            </>
        }
    }
}

fn card(client: ClientId, status: &ComponentStatus, area: &Rect, highlighted: bool) -> Html {
    let x = format_coord((area.left + area.right) / 2.0);
    html! {
        <g class="shop-card" data-of={client.to_string()} data-tone={status.tone.name()} data-spoken={highlighted.to_string()}>
            {rect("", area, 8.0)}
            <text class="shop-name" x={x.clone()} y={format_coord(area.top + 17.5)}>{client_name(client)}</text>
            <text class="shop-note" {x} y={format_coord(area.bottom - 7.5)}>{status.text.clone()}</text>
        </g>
    }
}

#[derive(PartialEq)]
struct WorkerMark {
    worker: Worker,
    /// Its place among the workers.
    place: usize,
    places: Shared<Places>,
    selected: bool,
    /// Whether the text of a lesson refers to it.
    highlighted: bool,
    /// Whether its first pod has a tag, since the text refers to pods.
    names_pod: bool,
}

impl Memo for WorkerMark {
    fn view(&self) -> Html {
        let (worker, layout) = (&self.worker, self.places.shop.as_ref());
        let Some((layout, slab)) = layout.and_then(|it| Some((it, it.slabs.get(self.place)?)))
        else {
            return Html::default();
        };
        let select = Navigation::Select(CommandTarget::Client(worker.client), false);
        let onkeydown = move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                event.prevent_default();
                ask().emit(select);
            }
        };
        let (corners, width) = layout.pods(slab, worker.pods.len());
        let scale = width / POD_SIZE.0;
        let pods = worker.pods.iter().zip(&corners).map(|(one, at)| {
            let transform = format!("{} scale({scale:.3})", translate(*at));
            html! {
                <g class="pod" {transform} data-pod={one.number.to_string()} data-runs={one.runs.to_string()}>
                    {pod(one.runs)}
                    if one.has_address { {customer(one.runs)} }
                </g>
            }
        });
        // One word stands above the pods that it is about.
        let above = |is_meant: &dyn Fn(&Pod) -> bool| {
            let meant = worker
                .pods
                .iter()
                .zip(&corners)
                .filter(|(it, _)| is_meant(it));
            let lefts: Vec<f64> = meant.map(|(_, at)| at.x).collect();
            let x = (lefts.first()? + lefts.last()? + width) / 2.0;
            Some(Point::new(
                x,
                slab.top - POD_SIZE.1 * scale - layout.letters * 0.7,
            ))
        };
        let note = |class: &'static str, text: &'static str, at: Point| {
            html! { <text {class} x={format_coord(at.x)} y={format_coord(at.y)}>{text}</text> }
        };
        let first = |one: &Pod| self.names_pod && Some(one) == worker.pods.first();
        let word = None
            .or_else(|| Some(name(tr!("shop.pod"), above(&first)?, layout, true)))
            .or_else(|| {
                Some(note(
                    "shop-note lost",
                    tr!("shop.no-answer"),
                    above(&Pod::is_dead_endpoint)?,
                ))
            })
            .or_else(|| {
                Some(note(
                    "shop-note fresh",
                    tr!("shop.new"),
                    above(&|it| it.is_new)?,
                ))
            });
        let mut title = client_name(worker.client);
        if !worker.runs && layout.slabs.len() * 150 <= self.places.layout.width as usize {
            title = format!("{title} · {}", tr!("state.crashed"));
        }
        // The texts are outside the button, whose accessible name has them in words.
        html! {
            <g class="worker" data-worker={worker.client.to_string()} data-runs={worker.runs.to_string()}
                data-spoken={self.highlighted.to_string()}>
                <g role="button" tabindex="0" aria-label={describe_worker(worker)} aria-pressed={self.selected.to_string()}
                    onclick={click(select)} {onkeydown}>
                    {rect("worker-frame", &layout.worker_area(slab), 8.0)}
                    {for pods}
                    {rect("slab", slab, (slab.bottom - slab.top) / 2.0)}
                </g>
                <g class="card-text" aria-hidden="true">
                    {word}
                    {name(&title, layout.name_position(slab), layout, self.highlighted)}
                </g>
            </g>
        }
    }
}

/// A name. If the text of a lesson refers to it, it stands in a tag.
fn name(text: &str, at: Point, layout: &KubernetesLayout, highlighted: bool) -> Html {
    let letters = layout.letters;
    let width = (text.chars().count() as f64 * 0.6 + 1.4) * letters;
    let tag = Rect::around(at.moved(0.0, -0.35 * letters), width, 1.5 * letters);
    html! {
        <>
            if highlighted { {rect("tag", &tag, 0.75 * letters)} }
            <text class="shop-name" x={format_coord(at.x)} y={format_coord(at.y)}>{text.to_owned()}</text>
        </>
    }
}

fn rect(class: &'static str, area: &Rect, corner: f64) -> Html {
    let (width, height) = (area.right - area.left, area.bottom - area.top);
    html! { <rect {class} x={format_coord(area.left)} y={format_coord(area.top)} width={format_coord(width)} height={format_coord(height)} rx={format_coord(corner)} /> }
}
