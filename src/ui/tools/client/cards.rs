//! The playground's clients: their cards, in the upper corners of the stage or beside it, and the list of their requests.

use super::form::ClientForm;
use super::request_list::view_request_list;
use super::{Message, State};
use crate::ui::components::{on_click, status_color_class};
use crate::ui::player::{Permission, Player};
use crate::ui::scheduler::{Memo, memo};
use quorum_view::playground::{CLIENT_IDS, ClientCard, RequestView, TourHighlight};
use quorum_view::replication::{truncate_command, truncate_value};
use quorum_view::request_form::RequestRow;
use quorum_view::wording::labels::client_letter;
use quorum_words::tr;
use yew::prelude::*;

/// The maximum width of a key or a value on a card, in monospace columns.
const MAX_TEXT_WIDTH: usize = 12;
/// The same for a whole request.
const MAX_SUBJECT_WIDTH: usize = 20;

pub(crate) fn view_short_list(state: &State, player: &Player) -> Html {
    view_request_list(
        &mut state.rows.iter().map(|row| (row.clone(), Html::default())),
        player,
    )
}

pub(crate) fn view_cards(state: &State, player: &Player, suggested: Option<TourHighlight>) -> Html {
    let cards = state.clients.iter().map(|card| {
        let (is_menu_open, may_send) = (
            state.open_menu == Some(card.id),
            player.permits(Permission::Write),
        );
        let read = card.latest.as_ref().and_then(RequestView::as_read);
        let failed_read = read.filter(|it| it.suggests_serializable() && may_send && !is_menu_open);
        let suggests_retry =
            failed_read.is_some() && suggested == Some(TourHighlight::SerializableRead(card.id));
        let form = ClientForm {
            suggested: suggested.filter(|_| !suggests_retry),
            ..ClientForm::new(card, state, player)
        };
        let latest = card.latest.as_ref().map(|it| it.header().operation);
        memo(ClientCardProps {
            request: state
                .rows
                .iter()
                .find(|it| Some(it.operation) == latest)
                .cloned(),
            card: card.clone(),
            form,
            retry_key: failed_read.map(|it| it.key.clone()),
            suggests_retry,
        })
    });
    cards.collect()
}

/// Renders the cards of a scenario's further clients, which the user can't operate.
pub(crate) fn view_cards_without_form(player: &Player) -> Html {
    let clients = player.script.iter().flat_map(|it| &it.other_clients);
    let cards = clients.map(|id| {
        let name = tr!("playground.client", client = client_letter(*id));
        let request = player.latest_requests().iter().find(|it| it.client == *id);
        let via = request.map(|it| tr!("playground.via", member = player.frame().names.member(it.via)));
        html! {
            <div class="pg-client without-form" role="group" aria-label={name.clone()}>
                <b>{name}</b><span class="dim">{via}</span>
                <div class="pg-result">
                    <p class="pg-response" data-tone={request.map(|it| status_color_class(it.state().1))}>{request.map(|it| view_response(it, None))}</p>
                </div>
            </div>
        }
    });
    cards.collect()
}

#[derive(PartialEq)]
struct ClientCardProps {
    card: ClientCard,
    request: Option<RequestRow>,
    form: ClientForm,
    /// The key of a failed read, which the card offers to repeat as a serializable read.
    retry_key: Option<String>,
    suggests_retry: bool,
}

impl Memo for ClientCardProps {
    fn view(&self) -> Html {
        let (card, form) = (&self.card, &self.form);
        let name = tr!("playground.client", client = card.letter());
        let pending_at = form
            .members
            .iter()
            .find(|it| Some(it.0) == card.pending_endpoint);
        let response = self
            .request
            .as_ref()
            .map(|it| view_response(it, pending_at.map(|it| &it.1[..])));
        let corner = if card.id == CLIENT_IDS[0] {
            "first"
        } else {
            "second"
        };
        html! {
            <div class={classes!("pg-client", corner, form.is_menu_open.then_some("open"))} role="group" aria-label={name.clone()}>
                <b>{name}</b>
                {form.view()}
                <div class="pg-result">
                    <p class="pg-response" aria-hidden="true" data-tone={card.response.map(|it| status_color_class(it.1))}>{response}</p>
                    if let Some(key) = &self.retry_key {
                        <button type="button" class={classes!("pg-link", self.suggests_retry.then_some("suggested"))} data-press={form.button_name("serializable")}
                            onclick={on_click(Message::RetrySerializable(card.id, key.clone()))}>{tr!("playground.try-serializable")}</button>
                    }
                </div>
                <p class="visually-hidden" role="status">{self.request.as_ref().map(RequestRow::announcement)}</p>
            </div>
        }
    }
}

/// Renders a request and its response, such as `ann: ✓ OK`. `pending_at` is its member, if the client has left that one.
fn view_response(request: &RequestRow, pending_at: Option<&str>) -> Html {
    let response = match (pending_at, request.read()) {
        (Some(member), _) => tr!("response.sent-to", member = member),
        (None, Some(read)) if read.result.is_some() => {
            truncate_value(request.result(), MAX_TEXT_WIDTH + 2)
        }
        _ => request.result().to_owned(),
    };
    let subject = request.subject();
    html! {
        <>
            <span><bdi title={subject.clone()}>{truncate_command(&subject, MAX_SUBJECT_WIDTH)}</bdi>{": "}</span>
            <span>
                <bdi>{response}</bdi>
                if request.read().is_some_and(|it| it.is_stale()) { {" · "}{tr!("value.stale")} }
            </span>
        </>
    }
}
