//! A client on the stage: a small card outside the ring of members, with a line to its endpoint.

use super::positions::{CLIENT_CARD_SIZE, Positions};
use crate::cluster::{Address, ClientId};
use crate::ui::components::on_click;
use crate::ui::player::{Navigation, dispatcher};
use crate::ui::scheduler::{Memo, MotionKind, Shared, view_animated};
use crate::view::commands::CommandTarget;
use crate::view::stage::geometry::{Point, Rect, format_coord, svg_translate};
use crate::view::{ClientView, Names, OperationView, OutcomeView, names};
use crate::words::tr;
use yew::prelude::*;

#[derive(PartialEq)]
pub struct ClientProps {
    pub client: Shared<ClientView>,
    /// Whether a click opens a card or the inspector.
    pub is_selectable: bool,
    pub names: Shared<Names>,
    pub positions: Shared<Positions>,
}

impl Memo for ClientProps {
    fn view(&self) -> Html {
        let (client, (width, height)) = (&self.client, CLIENT_CARD_SIZE);
        let from = self.positions.centre_and_radius(Address::Client(client.id));
        let to = self
            .positions
            .centre_and_radius(Address::Member(client.member));
        let Some(((at, _), (member, radius))) = from.zip(to) else {
            return Html::default();
        };
        let end = member.lerp(at, radius / member.distance(at).max(1.0));
        let target = CommandTarget::Client(client.id);
        let onkeydown = move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                event.prevent_default();
                dispatcher().emit(Navigation::Select(target, true));
            }
        };
        html! {
            <g class="client" data-client={client.id.to_string()}>
                <line class={classes!("client-wire", (client.pending > 0).then_some("active"))} x1={format_coord(at.x)} y1={format_coord(at.y)} x2={format_coord(end.x)}
                    y2={format_coord(end.y)} />
                <g transform={svg_translate(at)} role={if self.is_selectable { "button" } else { "img" }} tabindex={self.is_selectable.then_some("0")} {onkeydown}
                    onclick={self.is_selectable.then(|| on_click(Navigation::Select(target, false)))} aria-label={aria_label(client, &self.names)}>
                    <rect x={format_coord(-width / 2.0)} y={format_coord(-height / 2.0)} width={format_coord(width)}
                        height={format_coord(height)} rx="6" />
                </g>
                <g class="card-text" aria-hidden="true" transform={svg_translate(at)}>
                    <text class="name" y="-4">{client.name.clone()}</text>
                    {view_activity(client)}
                </g>
            </g>
        }
    }
}

/// Returns the first word of an operation's command, such as `put`.
fn command_verb(operation: &OperationView) -> &str {
    operation.command.split(' ').next().unwrap_or_default()
}

/// Returns a client's accessible name: its endpoint, its number of pending requests and its last response.
fn aria_label(client: &ClientView, names: &Names) -> String {
    let last = client.last.as_ref().map_or_else(String::new, |last| {
        let response = match &last.outcome {
            OutcomeView::Done(lines) => lines.join(" "),
            OutcomeView::Failed(text) | OutcomeView::Unknown(text) => text.clone(),
            OutcomeView::Pending => String::new(),
        };
        format!("{}: {response}", last.command)
    });
    tr!(
        "client.label",
        client = client.name,
        member = names.member(client.member),
        pending = client.pending,
        last = last
    )
}

/// Renders the second line of a client's card: *paused*, its pending operation, its request rate or its last response.
fn view_activity(client: &ClientView) -> Html {
    let operation = client.operation.as_ref();
    match operation.filter(|operation| operation.outcome == OutcomeView::Pending) {
        Some(operation) if !client.paused => {
            let more = match client.pending {
                0 | 1 => String::new(),
                all => format!(" +{}", all - 1),
            };
            let waiting = format!("{}{more} … ", command_verb(operation));
            let waiting = MotionKind::ElapsedText(waiting, operation.called);
            html! {
                <text class="operation" y="11">
                    if client.pending > 1 {
                        <title>{tr!("client.unanswered", n = client.pending)}</title>
                    }
                    {view_animated("tspan", "", waiting, Html::default())}
                </text>
            }
        }
        _ => {
            let text = match client.load {
                _ if client.paused => tr!("client.paused").to_owned(),
                Some(rate) => tr!("client.rate", rate = rate),
                None => return view_last_response(client),
            };
            html! { <text class="operation" y="11">{text}</text> }
        }
    }
}

fn view_last_response(client: &ClientView) -> Html {
    let Some(last) = &client.last else {
        return html! { <text class="operation" y="11">{tr!("client.idle")}</text> };
    };
    let sign = match &last.outcome {
        OutcomeView::Done(lines) if lines.is_empty() && command_verb(last) == "get" => {
            tr!("client.no-key")
        }
        OutcomeView::Done(_) => "✓",
        OutcomeView::Failed(_) => "✕",
        _ => tr!("client.unknown"),
    };
    html! {
        <text class={classes!("operation", names::outcome_class(&last.outcome))} y="11">
            {format!("{} {sign}", command_verb(last))}
        </text>
    }
}

/// Renders the name of a client whose form is beside the stage.
pub fn view_client_tag(client: ClientId, area: &Rect) -> Html {
    let (width, height) = (area.right - area.left, area.bottom - area.top);
    html! {
        <g class="client-tag" aria-hidden="true" transform={svg_translate(Point::new(area.left, area.top))}>
            <rect width={format_coord(width)} height={format_coord(height)} rx="6" />
            <text x={format_coord(width / 2.0)} y="14">{tr!("playground.client", client = char::from(b'A' + client.0))}</text>
        </g>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::view::replication::display_width;
    use crate::words::{Language, set_language};

    #[test]
    fn last_response_fits_the_card_in_every_language() {
        // The font is monospaced, and 11 px high.
        let columns = (CLIENT_CARD_SIZE.0 / 6.6) as usize;
        for language in Language::ALL {
            set_language(language);
            for sign in [tr!("client.no-key"), tr!("client.unknown")] {
                assert!(display_width(&format!("get {sign}")) <= columns, "{sign}");
            }
        }
    }
}
