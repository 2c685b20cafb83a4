//! The shop above the ring: pods stand on workers, and customers before the pods. The API server is the border to etcd.

use super::StageProps;
use super::positions::Positions;
use crate::cluster::ClientId;
use crate::cluster::kubernetes::{Pod, Worker};
use crate::lessons::UiPart;
use crate::ui::components::{customer_icon, on_click, pod_icon};
use crate::ui::player::{Highlights, Navigation, dispatcher};
use crate::ui::scheduler::{Memo, Shared, keyed_memo, memo};
use crate::view::commands::CommandTarget;
use crate::view::kubernetes::{ComponentHealth, ComponentStatus, KubernetesView, describe_worker};
use crate::view::stage::geometry::{
    KubernetesLayout, POD_SIZE, Point, Rect, format_coord, translate,
};
use crate::view::{RoleView, client_name};
use crate::words::tr;
use yew::prelude::*;

/// Renders the shop, if there is one.
pub fn view(props: &StageProps, positions: &Shared<Positions>) -> Html {
    let (Some(shop), Some(layout)) = (&props.kubernetes, &positions.kubernetes) else {
        return Html::default();
    };
    let highlights: &Highlights = &props.highlights;
    let first_pod = shop.workers.iter().position(|w| !w.pods.is_empty());
    let workers = shop.workers.iter().enumerate().map(|(index, worker)| {
        let mark = WorkerNodeProps {
            worker: worker.clone(),
            index,
            positions: positions.clone(),
            is_selected: props.selection.target == CommandTarget::Client(worker.client),
            is_highlighted: highlights.has_part(UiPart::Worker(worker.client)),
            labels_first_pod: highlights.has_part(UiPart::Pods) && first_pod == Some(index),
        };
        keyed_memo(worker.client.0.into(), mark)
    });
    let running = props
        .frame
        .members
        .iter()
        .map(|w| w.role != RoleView::Crashed);
    let border = ControlPlaneProps {
        kubernetes: shop.clone(),
        positions: positions.clone(),
        members_running: running.collect(),
        highlighted: [UiPart::ApiServer, UiPart::Controllers].map(|part| highlights.has_part(part)),
    };
    let style = format!("font-size:{}px", format_coord(layout.letters));
    html! {
        <g class="shop" style={style} data-testid="shop">
            {memo(border)}
            <g>{for workers}</g>
        </g>
    }
}

/// The border, the wires that cross it, and the two cards below it.
#[derive(PartialEq)]
struct ControlPlaneProps {
    kubernetes: Shared<KubernetesView>,
    positions: Shared<Positions>,
    /// Whether each member runs.
    members_running: Vec<bool>,
    /// Whether the text of a lesson refers to the API server, and to the controllers.
    highlighted: [bool; 2],
}

impl Memo for ControlPlaneProps {
    fn view(&self) -> Html {
        let (shop, ring) = (&self.kubernetes, &self.positions.layout);
        let Some(layout) = &self.positions.kubernetes else {
            return Html::default();
        };
        let is_available = shop.api_server.tone == ComponentHealth::Well;
        let wire = |x: f64, (from, to): (f64, f64), runs: bool| {
            let d = format!(
                "M{} {}V{}",
                format_coord(x),
                format_coord(from),
                format_coord(to)
            );
            html! { <path class="shop-wire" data-idle={(!runs || !is_available).to_string()} {d} /> }
        };
        let middle = |area: &Rect| (area.left + area.right) / 2.0;
        let workers = layout.slabs.iter().zip(&shop.workers);
        let workers = workers
            .map(|(slab, node)| wire(middle(slab), (slab.bottom, -layout.border), node.runs));
        let members = ring.members.iter().zip(&self.members_running);
        let members = members
            .map(|(node, runs)| wire(node.at.x, (0.0, node.at.y - ring.outer_radius()), *runs));
        let cards = layout
            .cards
            .map(|card| wire(middle(&card), (0.0, card.top), true));
        let full_width = |top: f64, bottom: f64| Rect {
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
                {render_rect("shop-sky", &full_width(-layout.height, 0.0), 0.0)}
                <g>{for workers}{for members}{for cards}</g>
                <g class="api-server" data-tone={shop.api_server.tone.name()} data-spoken={self.highlighted[0].to_string()}>
                    {render_rect("shop-border", &full_width(-layout.border, 0.0), 0.0)}
                    {render_name(&shop.api_server.text, at, layout, self.highlighted[0])}
                </g>
                {render_client_card(ClientId::KUBECTL, &shop.kubectl, &layout.cards[0], false)}
                {render_client_card(ClientId::CONTROLLERS, &shop.controllers, &layout.cards[1], self.highlighted[1])}
            </>
        }
    }
}

fn render_client_card(
    client: ClientId,
    status: &ComponentStatus,
    area: &Rect,
    highlighted: bool,
) -> Html {
    let x = format_coord((area.left + area.right) / 2.0);
    html! {
        <g class="shop-card" data-of={client.to_string()} data-tone={status.tone.name()} data-spoken={highlighted.to_string()}>
            {render_rect("", area, 8.0)}
            <text class="shop-name" x={x.clone()} y={format_coord(area.top + 17.5)}>{client_name(client)}</text>
            <text class="shop-note" {x} y={format_coord(area.bottom - 7.5)}>{status.text.clone()}</text>
        </g>
    }
}

#[derive(PartialEq)]
struct WorkerNodeProps {
    worker: Worker,
    /// Its place among the workers.
    index: usize,
    positions: Shared<Positions>,
    is_selected: bool,
    /// Whether the text of a lesson refers to it.
    is_highlighted: bool,
    /// Whether its first pod has a tag, since the text refers to pods.
    labels_first_pod: bool,
}

impl Memo for WorkerNodeProps {
    fn view(&self) -> Html {
        let (worker, layout) = (&self.worker, self.positions.kubernetes.as_ref());
        let Some((layout, slab)) = layout.and_then(|p| Some((p, p.slabs.get(self.index)?))) else {
            return Html::default();
        };
        let select = Navigation::Select(CommandTarget::Client(worker.client), false);
        let onkeydown = move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                event.prevent_default();
                dispatcher().emit(select);
            }
        };
        let (corners, width) = layout.pods(slab, worker.pods.len());
        let scale = width / POD_SIZE.0;
        let pods = worker.pods.iter().zip(&corners).map(|(p, at)| {
            let transform = format!("{} scale({scale:.3})", translate(*at));
            html! {
                <g class="pod" {transform} data-pod={p.number.to_string()} data-runs={p.runs.to_string()}>
                    {pod_icon(p.runs)}
                    if p.has_address { {customer_icon(p.runs)} }
                </g>
            }
        });
        // One word stands above the pods that it is about.
        let above = |matches: &dyn Fn(&Pod) -> bool| {
            let matching = worker.pods.iter().zip(&corners).filter(|(p, _)| matches(p));
            let lefts: Vec<f64> = matching.map(|(_, at)| at.x).collect();
            let x = (lefts.first()? + lefts.last()? + width) / 2.0;
            Some(Point::new(
                x,
                slab.top - POD_SIZE.1 * scale - layout.letters * 0.7,
            ))
        };
        let note = |class: &'static str, text: &'static str, at: Point| {
            html! { <text {class} x={format_coord(at.x)} y={format_coord(at.y)}>{text}</text> }
        };
        let first = |p: &Pod| self.labels_first_pod && Some(p) == worker.pods.first();
        let label = None
            .or_else(|| Some(render_name(tr!("shop.pod"), above(&first)?, layout, true)))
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
                    above(&|p| p.is_new)?,
                ))
            });
        let mut title = client_name(worker.client);
        if !worker.runs && layout.slabs.len() * 150 <= self.positions.layout.width as usize {
            title = format!("{title} · {}", tr!("state.crashed"));
        }
        // The texts are outside the button, whose accessible name has them in words.
        html! {
            <g class="worker" data-worker={worker.client.to_string()} data-runs={worker.runs.to_string()}
                data-spoken={self.is_highlighted.to_string()}>
                <g role="button" tabindex="0" aria-label={describe_worker(worker)} aria-pressed={self.is_selected.to_string()}
                    onclick={on_click(select)} {onkeydown}>
                    {render_rect("worker-frame", &layout.worker_area(slab), 8.0)}
                    {for pods}
                    {render_rect("slab", slab, (slab.bottom - slab.top) / 2.0)}
                </g>
                <g class="card-text" aria-hidden="true">
                    {label}
                    {render_name(&title, layout.name_position(slab), layout, self.is_highlighted)}
                </g>
            </g>
        }
    }
}

/// A name. If the text of a lesson refers to it, it stands in a tag.
fn render_name(text: &str, at: Point, layout: &KubernetesLayout, highlighted: bool) -> Html {
    let font = layout.letters;
    let width = (text.chars().count() as f64 * 0.6 + 1.4) * font;
    let tag = Rect::around(at.moved(0.0, -0.35 * font), width, 1.5 * font);
    html! {
        <>
            if highlighted { {render_rect("tag", &tag, 0.75 * font)} }
            <text class="shop-name" x={format_coord(at.x)} y={format_coord(at.y)}>{text.to_owned()}</text>
        </>
    }
}

fn render_rect(class: &'static str, area: &Rect, corner: f64) -> Html {
    let (width, height) = (area.right - area.left, area.bottom - area.top);
    html! { <rect {class} x={format_coord(area.left)} y={format_coord(area.top)} width={format_coord(width)} height={format_coord(height)} rx={format_coord(corner)} /> }
}
