//! Renders the Kubernetes demo above the etcd members: worker nodes, their Pods, and icons for the customers that the
//! Pods serve. The API server is a horizontal band between the worker nodes and the members.

use super::StageProps;
use super::positions::Positions;
use crate::ui::components::{customer_icon, on_click, pod_icon};
use crate::ui::player::{Highlights, Navigation, dispatcher};
use crate::ui::scheduler::{Memo, Shared, keyed_memo, memo};
use quorum_cluster::ClientId;
use quorum_cluster::kubernetes::{Pod, Worker};
use quorum_lessons::UiPart;
use quorum_view::commands::CommandTarget;
use quorum_view::kubernetes::{ComponentHealth, ComponentStatus, KubernetesView, describe_worker};
use quorum_view::stage::geometry::{
    KubernetesLayout, POD_SIZE, Point, Rect, format_coord, svg_translate,
};
use quorum_view::{RoleView, client_name};
use quorum_words::tr;
use yew::prelude::*;

/// Renders the Kubernetes demo, or nothing if the simulation run has none.
pub(crate) fn view(props: &StageProps, positions: &Shared<Positions>) -> Html {
    let (Some(demo), Some(layout)) = (&props.kubernetes, &positions.kubernetes) else {
        return Html::default();
    };
    let highlights: &Highlights = &props.highlights;
    let first_pod = demo.workers.iter().position(|w| !w.pods.is_empty());
    let workers = demo.workers.iter().enumerate().map(|(index, worker)| {
        let node = WorkerNodeProps {
            worker: worker.clone(),
            index,
            positions: positions.clone(),
            is_selected: props.selection.target == CommandTarget::Client(worker.client),
            is_highlighted: highlights.has_ui_part(UiPart::Worker(worker.client)),
            labels_first_pod: highlights.has_ui_part(UiPart::Pods) && first_pod == Some(index),
        };
        keyed_memo(worker.client.0.into(), node)
    });
    let members = props.frame.members.iter();
    let running = members.map(|member| member.role != RoleView::Crashed);
    let control_plane = ControlPlaneProps {
        kubernetes: demo.clone(),
        positions: positions.clone(),
        running_by_member: running.collect(),
        api_and_controllers_highlighted: [UiPart::ApiServer, UiPart::Controllers]
            .map(|part| highlights.has_ui_part(part)),
    };
    let style = format!("font-size:{}px", format_coord(layout.font_size));
    html! {
        <g class="shop" style={style} data-testid="shop">
            {memo(control_plane)}
            <g>{for workers}</g>
        </g>
    }
}

/// Props of the control plane: the API server band, its connections, and the cards for kubectl and the controllers.
#[derive(PartialEq)]
struct ControlPlaneProps {
    kubernetes: Shared<KubernetesView>,
    positions: Shared<Positions>,
    /// Whether each etcd member is running.
    running_by_member: Vec<bool>,
    /// Whether the lesson highlights the API server (index 0) and the controllers (index 1).
    api_and_controllers_highlighted: [bool; 2],
}

impl Memo for ControlPlaneProps {
    fn view(&self) -> Html {
        let (demo, ring) = (&self.kubernetes, &self.positions.member_layout);
        let Some(layout) = &self.positions.kubernetes else {
            return Html::default();
        };
        let is_available = demo.api_server.health == ComponentHealth::Healthy;
        let bent_wire = |from: f64, corner: Point, end: Point, runs: bool| {
            let [x, from, y, end_x, end_y] =
                [corner.x, from, corner.y, end.x, end.y].map(format_coord);
            let d = format!("M{x} {from}V{y}H{end_x}V{end_y}");
            html! { <path class="shop-wire" data-idle={(!runs || !is_available).to_string()} {d} /> }
        };
        let wire = |x: f64, (from, to): (f64, f64), runs: bool| {
            let end = Point::new(x, to);
            bent_wire(from, end, end, runs)
        };
        let middle = |area: &Rect| (area.left + area.right) / 2.0;
        let workers = layout.worker_platforms.iter().zip(&demo.workers);
        let workers = workers.map(|(platform, node)| {
            wire(
                middle(platform),
                (platform.bottom, -layout.api_server_height),
                node.runs,
            )
        });
        let members = ring.members.iter().zip(&self.running_by_member);
        let members = members.map(|(node, runs)| {
            let end = node.position.moved(0.0, -ring.outer_radius());
            bent_wire(0.0, layout.connection_corner(end), end, *runs)
        });
        let card_wire = |card: Rect| wire(middle(&card), (0.0, card.top), true);
        let cards = layout.cards.map(card_wire);
        let full_width = |top: f64, bottom: f64| Rect {
            left: -2.0,
            right: ring.width + 2.0,
            top,
            bottom,
        };
        let baseline = layout.font_size * 0.35 - layout.api_server_height / 2.0;
        let at = Point::new(ring.width / 2.0, baseline);
        html! {
            <>
                {view_rect("shop-sky", &full_width(-layout.height, 0.0), 0.0)}
                <g>{for workers}{for members}{for cards}</g>
                <g class="api-server" data-tone={demo.api_server.health.name()} data-spoken={self.api_and_controllers_highlighted[0].to_string()}>
                    {view_rect("shop-border", &full_width(-layout.api_server_height, 0.0), 0.0)}
                    {view_name(&demo.api_server.text, at, layout, self.api_and_controllers_highlighted[0])}
                </g>
                {view_card(ClientId::KUBECTL, &demo.kubectl, &layout.cards[0], false)}
                {view_card(ClientId::CONTROLLERS, &demo.controllers, &layout.cards[1], self.api_and_controllers_highlighted[1])}
            </>
        }
    }
}

fn view_card(client: ClientId, status: &ComponentStatus, area: &Rect, highlighted: bool) -> Html {
    let x = format_coord((area.left + area.right) / 2.0);
    html! {
        <g class="shop-card" data-of={client.to_string()} data-tone={status.health.name()} data-spoken={highlighted.to_string()}>
            {view_rect("", area, 8.0)}
            <text class="shop-name" x={x.clone()} y={format_coord(area.top + 17.5)}>{client_name(client)}</text>
            <text class="shop-note" {x} y={format_coord(area.bottom - 7.5)}>{status.text.clone()}</text>
        </g>
    }
}

#[derive(PartialEq)]
struct WorkerNodeProps {
    worker: Worker,
    index: usize,
    positions: Shared<Positions>,
    is_selected: bool,
    /// Whether the lesson highlights the worker node.
    is_highlighted: bool,
    /// Whether the node's first Pod gets a "Pod" label, because the lesson highlights Pods.
    labels_first_pod: bool,
}

impl Memo for WorkerNodeProps {
    fn view(&self) -> Html {
        let (worker, layout) = (&self.worker, self.positions.kubernetes.as_ref());
        let Some((layout, platform)) =
            layout.and_then(|p| Some((p, p.worker_platforms.get(self.index)?)))
        else {
            return Html::default();
        };
        let select = Navigation::Select(CommandTarget::Client(worker.client), false);
        let onkeydown = move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                event.prevent_default();
                dispatcher().emit(select);
            }
        };
        let (corners, width) = layout.pod_positions(platform, worker.pods.len());
        let scale = width / POD_SIZE.0;
        let pods = worker.pods.iter().zip(&corners).map(|(p, at)| {
            let transform = format!("{} scale({scale:.3})", svg_translate(*at));
            html! {
                <g class="pod" {transform} data-pod={p.number.to_string()} data-runs={p.runs.to_string()}>
                    {pod_icon(p.runs)}
                    if p.has_address { {customer_icon(p.runs)} }
                </g>
            }
        });
        // Returns the position for a label centred above the matching Pods.
        let above = |matches: &dyn Fn(&Pod) -> bool| {
            let matching = worker.pods.iter().zip(&corners).filter(|(p, _)| matches(p));
            let lefts: Vec<f64> = matching.map(|(_, at)| at.x).collect();
            let x = (lefts.first()? + lefts.last()? + width) / 2.0;
            let y = platform.top - POD_SIZE.1 * scale - layout.font_size * 0.7;
            Some(Point::new(x, y))
        };
        let note = |class: &'static str, text: &'static str, matches: &dyn Fn(&Pod) -> bool| {
            let at = above(matches)?;
            let (x, y) = (format_coord(at.x), format_coord(at.y));
            Some(html! { <text {class} {x} {y}>{text}</text> })
        };
        let first = |p: &Pod| self.labels_first_pod && Some(p) == worker.pods.first();
        let is_dead = Pod::is_dead_endpoint;
        let label = above(&first)
            .map(|at| view_name(tr!("shop.pod"), at, layout, true))
            .or_else(|| note("shop-note lost", tr!("shop.no-answer"), &is_dead))
            .or_else(|| note("shop-note fresh", tr!("shop.new"), &|p| p.is_new));
        let mut title = client_name(worker.client);
        if !worker.runs
            && layout.worker_platforms.len() * 150 <= self.positions.member_layout.width as usize
        {
            title = format!("{title} · {}", tr!("state.crashed"));
        }
        // The text is outside the button, whose accessible name already describes the node.
        html! {
            <g class="worker" data-worker={worker.client.to_string()} data-runs={worker.runs.to_string()}
                data-spoken={self.is_highlighted.to_string()}>
                <g role="button" tabindex="0" aria-label={describe_worker(worker)} aria-pressed={self.is_selected.to_string()}
                    onclick={on_click(select)} {onkeydown}>
                    {view_rect("worker-frame", &layout.worker_bounds(platform), 8.0)}
                    {for pods}
                    {view_rect("slab", platform, (platform.bottom - platform.top) / 2.0)}
                </g>
                <g class="card-text" aria-hidden="true">
                    {label}
                    {view_name(&title, layout.worker_name_position(platform), layout, self.is_highlighted)}
                </g>
            </g>
        }
    }
}

/// Renders a name in the Kubernetes demo, on a highlighter's stroke if `highlighted`.
fn view_name(text: &str, at: Point, layout: &KubernetesLayout, highlighted: bool) -> Html {
    let font = layout.font_size;
    let width = (text.chars().count() as f64 * 0.6 + 1.4) * font;
    let tag = Rect::around(at.moved(0.0, -0.35 * font), width, 1.5 * font);
    html! {
        <>
            if highlighted { {view_rect("tag", &tag, 3.0)} }
            <text class="shop-name" x={format_coord(at.x)} y={format_coord(at.y)}>{text.to_owned()}</text>
        </>
    }
}

fn view_rect(class: &'static str, area: &Rect, corner: f64) -> Html {
    let (width, height) = (area.right - area.left, area.bottom - area.top);
    html! { <rect {class} x={format_coord(area.left)} y={format_coord(area.top)} width={format_coord(width)} height={format_coord(height)} rx={format_coord(corner)} /> }
}
