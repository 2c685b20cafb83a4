//! The client's panel in a lesson, the workbench or an embed: its form, and the list of all requests with their details.

use super::form::{ClientForm, Commands};
use super::request_list::view_request_list;
use super::{Message, State};
use crate::ui::components::{button, error_alert, resume_button};
use crate::ui::player::{Player, ViewId};
use crate::ui::scheduler::{Memo, memo};
use quorum_cluster::OperationId;
use quorum_view::playground::Response;
use quorum_view::request_form::RequestRow;
use quorum_words::tr;
use yew::prelude::*;

/// The time after which a pending request gets a button that skips to its response, in simulated microseconds.
const SKIP_BUTTON_DELAY_US: u64 = 1_000_000;
/// The maximum number of rows during fast playback, when older rows go unread.
const MAX_ROWS_WHEN_FAST: usize = 12;

pub(crate) fn view_form(state: &State, player: &Player, commands: Commands) -> Html {
    let forms = state.clients.iter().map(|client| {
        memo(ClientForm {
            commands,
            ..ClientForm::new(client, state, player)
        })
    });
    let sent = state
        .rows
        .iter()
        .find(|it| Some(it.operation) == state.last_sent);
    html! {
        <>
            {for forms}
            {error_alert("write-error", player.error_for_view(ViewId::Write))}
            <p class="visually-hidden" role="status">{sent.map(RequestRow::announcement)}</p>
        </>
    }
}

/// Renders the requests. `is_readable` is whether playback is slow enough for the user to read them. `has_question`
/// hides what a real client couldn't see, which may be a quiz answer.
pub(crate) fn view_list(
    state: &State,
    player: &Player,
    is_readable: bool,
    has_question: bool,
) -> Html {
    let count = if is_readable {
        usize::MAX
    } else {
        MAX_ROWS_WHEN_FAST
    };
    let mut rows = state.rows.iter().take(count).cloned().map(|mut row| {
        if has_question {
            (row.progress, row.retry_leader) = (None, None);
        }
        let is_pending = row.response == Response::Waiting;
        let notes = RowNotesProps {
            operation: row.operation,
            output: row.output(),
            retry_leader: row.retry_leader.map(|it| player.frame().names.member(it)),
            awaits_play: is_pending && !player.playback.appears_playing(),
            is_slow: is_pending && player.session.now().since(row.sent_at) >= SKIP_BUTTON_DELAY_US,
        };
        (row, memo(notes))
    });
    view_request_list(&mut rows, player)
}

/// The additions to a request's row: the output of `etcdctl`, and a way to end the wait.
#[derive(PartialEq)]
struct RowNotesProps {
    operation: OperationId,
    output: Option<String>,
    retry_leader: Option<String>,
    awaits_play: bool,
    is_slow: bool,
}

impl Memo for RowNotesProps {
    fn view(&self) -> Html {
        html! {
            <>
                if let Some(output) = &self.output { <p class="mono request-output">{output.clone()}</p> }
                if self.awaits_play {
                    <p class="waits">{tr!("write.stands")}{" "}{resume_button()}</p>
                } else if self.is_slow {
                    <p class="waits">{button("why-more", tr!("write.go-to-answer"), Message::SkipToResponse(self.operation))}</p>
                }
                if let Some(leader) = &self.retry_leader { <p>{tr!("write.again", leader = leader)}</p> }
            </>
        }
    }
}
