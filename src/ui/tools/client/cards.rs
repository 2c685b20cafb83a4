//! The named clients: their cards, in the upper corners of the stage or beside it, and the list of their requests.

use super::form::ClientForm;
use super::request_list::view_request_list;
use super::{Message, State};
use crate::ui::components::{on_click, status_color_class};
use crate::ui::player::{Permission, Player};
use crate::ui::scheduler::{Memo, memo};
use crate::view::playground::{CLIENT_IDS, ClientCard, RequestView, TourHighlight};
use crate::view::replication::{truncate_command, truncate_value};
use crate::view::request_form::RequestRow;
use crate::words::tr;
use yew::prelude::*;

/// The maximum width of a key or a value on a card, in monospace columns.
const MAX_TEXT_WIDTH: usize = 12;
/// The same for a whole request.
const MAX_SUBJECT_WIDTH: usize = 20;

pub fn view_short_list(state: &State, player: &Player) -> Html {
    view_request_list(
        &mut state.rows.iter().map(|row| (row.clone(), Html::default())),
        player,
    )
}

pub fn view_cards(state: &State, player: &Player, suggested: Option<TourHighlight>) -> Html {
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
        memo(ClientCardProps {
            card: card.clone(),
            form,
            retry_key: failed_read.map(|it| it.key.clone()),
            suggests_retry,
        })
    });
    cards.collect()
}

#[derive(PartialEq)]
struct ClientCardProps {
    card: ClientCard,
    form: ClientForm,
    /// The key of a failed read, which the card offers to repeat as a serializable read.
    retry_key: Option<String>,
    suggests_retry: bool,
}

impl Memo for ClientCardProps {
    fn view(&self) -> Html {
        let (card, form) = (&self.card, &self.form);
        let name = tr!("playground.client", client = card.letter());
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
                    <p class="pg-response" aria-hidden="true" data-tone={card.response.map(|it| status_color_class(it.1))}>{self.view_response()}</p>
                    if let Some(key) = &self.retry_key {
                        <button type="button" class={classes!("pg-link", self.suggests_retry.then_some("suggested"))} data-press={form.button_name("serializable")}
                            onclick={on_click(Message::RetrySerializable(card.id, key.clone()))}>{tr!("playground.try-serializable")}</button>
                    }
                </div>
                <p class="visually-hidden" role="status">{card.latest.as_ref().map(|it| RequestRow::from_request(it).announcement())}</p>
            </div>
        }
    }
}

impl ClientCardProps {
    /// Renders the latest request and its response, such as `ann: ✓ OK`.
    fn view_response(&self) -> Option<Html> {
        let request = self.card.latest.as_ref()?;
        let mut response = match self
            .form
            .members
            .iter()
            .find(|it| Some(it.0) == self.card.pending_at)
        {
            Some((_, name, _)) => tr!("response.sent-to", member = name),
            None => request.header().response.text().to_owned(),
        };
        let subject = match request {
            RequestView::Read(read) => {
                if read.result.is_some() {
                    response = truncate_value(read.result_text(), MAX_TEXT_WIDTH + 2);
                }
                tr!("playground.read-key", key = read.key)
            }
            _ => request.as_write()?.short_command(),
        };
        Some(html! {
            <>
                <span><bdi title={subject.clone()}>{truncate_command(&subject, MAX_SUBJECT_WIDTH)}</bdi>{": "}</span>
                <span>
                    <bdi>{response}</bdi>
                    if request.as_read().is_some_and(|it| it.is_stale()) { {" · "}{tr!("value.stale")} }
                </span>
            </>
        })
    }
}
