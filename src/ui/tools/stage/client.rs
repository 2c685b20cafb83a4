//! A client on the stage: the home page's card without its form, beside the ring of members.

use crate::ui::components::{on_activation_key, on_click, status_color_class};
use crate::ui::player::Navigation;
use crate::ui::scheduler::{Memo, Shared};
use quorum_view::commands::CommandTarget;
use quorum_view::playground::WriteTone;
use quorum_view::replication::{display_width, truncate_key, truncate_value};
use quorum_view::request_form::RequestRow;
use quorum_view::stage::geometry::{Point, Rect, format_coord, svg_translate};
use quorum_view::stage::partition_areas::ClientCardSize;
use quorum_view::wording::labels::client_letter;
use quorum_view::{ClientView, Names};
use quorum_words::tr;
use yew::prelude::*;

/// The maximum width of an endpoint's name, in columns.
const MAX_ENDPOINT_COLUMNS: usize = 11;
/// The maximum width of the request in an accessible name, in columns.
const MAX_ARIA_LABEL_COLUMNS: usize = 160;

#[derive(PartialEq)]
pub(crate) struct ClientProps {
    pub client: Shared<ClientView>,
    pub request: Option<RequestRow>,
    pub size: ClientCardSize,
    pub area: Rect,
    /// Whether a click opens a card or the inspector.
    pub is_selectable: bool,
    /// Whether to hide that a read is stale, which may be a quiz answer.
    pub hides_spoilers: bool,
    pub names: Shared<Names>,
}

impl Memo for ClientProps {
    fn view(&self) -> Html {
        let (client, (width, height)) = (&self.client, self.size.pixels());
        let select =
            |by_keyboard| Navigation::Select(CommandTarget::Client(client.id), by_keyboard);
        let (member, middle) = (self.names.member(client.member), format_coord(width / 2.0));
        let name = tr!("playground.client", client = client_letter(client.id));
        let (activity, tone) = self.activity(MAX_ARIA_LABEL_COLUMNS);
        let label = tr!(
            "client.label",
            client = client.name,
            member = member,
            pending = client.pending,
            last = activity
        );
        let result = |x: String, y: &'static str, columns| {
            html! { <text class="client-result" {x} {y} data-tone={status_color_class(tone)}>{self.activity(columns).0}</text> }
        };
        let text = match self.size {
            ClientCardSize::Full => html! {
                <>
                    <text class="name" x="10" y="19">{name}</text>
                    <text class="client-via" x={format_coord(width - 10.0)} y="19">
                        {tr!("playground.via", member = truncate_value(&member, MAX_ENDPOINT_COLUMNS))}
                    </text>
                    {result("10".to_owned(), "39", 23)}
                </>
            },
            ClientCardSize::Compact => {
                html! { <><text class="name" x={middle.clone()} y="14">{name}</text>{result(middle, "28", 15)}</> }
            }
            _ => html! { <text class="name" x={middle} y="14">{name}</text> },
        };
        // The text is outside the button, whose accessible name words it differently.
        html! {
            <g class={classes!("client", (self.size != ClientCardSize::Full).then_some("small"))} data-client={client.id.to_string()}
                transform={svg_translate(Point::new(self.area.left, self.area.top))}>
                <g role={if self.is_selectable { "button" } else { "img" }} tabindex={self.is_selectable.then_some("0")} aria-label={label}
                    onclick={self.is_selectable.then(|| on_click(select(false)))} onkeydown={on_activation_key(select(true), false)}>
                    <rect width={format_coord(width)} height={format_coord(height)} rx={format_coord((height / 4.0).min(12.0))} />
                </g>
                <g class="card-text" aria-hidden="true">{text}</g>
            </g>
        }
    }
}

impl ClientProps {
    /// Returns the client's state or its latest request, such as `ann: ✓ OK`, within so many columns.
    fn activity(&self, columns: usize) -> (String, WriteTone) {
        let client = &self.client;
        let text = match (client.requests_per_second, &self.request) {
            _ if client.paused => tr!("client.paused").to_owned(),
            (Some(rate), _) => tr!("client.rate", rate = rate),
            // While a command connects, the latest response belongs to the previous command.
            _ if client.busy && client.pending == 0 => tr!("client.running").to_owned(),
            (None, Some(request)) => return self.describe(request, columns),
            (None, None) => tr!("client.idle").to_owned(),
        };
        (text, WriteTone::Neutral)
    }

    /// Describes a request. Its result has priority for the room.
    fn describe(&self, request: &RequestRow, columns: usize) -> (String, WriteTone) {
        let is_stale = request.read().is_some_and(|it| it.is_stale());
        let (suffix, tone) = match self.client.pending {
            _ if is_stale && self.hides_spoilers => (String::new(), WriteTone::Good),
            _ if is_stale => (format!(" · {}", tr!("value.stale")), WriteTone::Warning),
            pending @ 2.. => (format!(" +{}", pending - 1), request.state().1),
            _ => (String::new(), request.state().1),
        };
        let result = truncate_value(request.result(), columns - display_width(&suffix)) + &suffix;
        let room = columns.saturating_sub(display_width(&result) + 2);
        let subject = request.subject();
        // A write's value, a read's shortened key or another request's first word says more than a fragment.
        let value = request.assignment.as_ref().map(|it| &it.1[..]);
        let short = value.or(subject.split(' ').next()).unwrap_or_default();
        // Without its verb, a value such as `Pending` looks like the request's state.
        let with_verb = match request.read() {
            Some(read) => Some(tr!("playground.read-key", key = truncate_key(&read.key, 6))),
            None => value.map(|value| tr!("playground.write-value", value = value)),
        };
        let fitting = [&subject[..], with_verb.as_deref().unwrap_or(short), short]
            .into_iter()
            .find(|it| display_width(it) <= room);
        (
            fitting.map_or_else(|| result.clone(), |it| format!("{it}: {result}")),
            tone,
        )
    }
}
