//! The playground's list of recent requests. A click on a row replays the request.

use super::{Message, State};
use crate::ui::components::{attempt_label, on_click, quorum_dots, status_color_class, term_style};
use crate::ui::player::{Permission, Player};
use crate::ui::scheduler::{Memo, Shared, keyed_memo};
use crate::view::Names;
use crate::view::playground::RequestView;
use crate::view::replication::truncate;
use crate::words::tr;
use yew::prelude::*;

/// The maximum width of a read's result, in monospace columns.
const MAX_RESULT_WIDTH: usize = 18;

pub fn view_requests(state: &State, player: &Player) -> Html {
    let rows = state.requests.iter().map(|request| {
        let row = RequestRowProps {
            request: request.clone(),
            names: player.frame.names.clone(),
            may_replay: player.permits(Permission::ControlPlayback),
        };
        keyed_memo(request.header().operation.0, row)
    });
    html! {
        <section class="pg-writes" aria-label={tr!("writes.title")}>
            <h2>{tr!("writes.title")}</h2>
            <ol>{for rows}</ol>
        </section>
    }
}

#[derive(PartialEq)]
struct RequestRowProps {
    request: RequestView,
    names: Shared<Names>,
    may_replay: bool,
}

impl Memo for RequestRowProps {
    fn view(&self) -> Html {
        let (header, write, read) = (
            self.request.header(),
            self.request.as_write(),
            self.request.as_read(),
        );
        let (command, state, tone) = match &self.request {
            RequestView::Write(write) => (
                write.command(),
                write.state_text().to_owned(),
                write.state.tone(),
            ),
            RequestView::Read(read) => (
                format!("get {}", read.key),
                truncate(read.result_text(), MAX_RESULT_WIDTH),
                read.tone(),
            ),
            _ => return Html::default(),
        };
        // Isolating the key keeps a right-to-left key and value in their order.
        let text = match write.filter(|it| !it.is_delete) {
            Some(put) => {
                html! { <><bdi>{put.key.clone()}</bdi>{" = "}<bdi>{put.value.clone()}</bdi></> }
            }
            None => command.clone().into(),
        };
        let source = tr!(
            "writes.source",
            client = header.client_letter(),
            member = self.names.member(header.via)
        );
        html! {
            <li>
                <button type="button" class="pg-write" data-tone={status_color_class(tone)} style={write.and_then(|it| it.term).map(term_style)}
                    title={tr!("writes.replay")} disabled={!self.may_replay} onclick={on_click(Message::PlayFrom(header.sent_at))}>
                    <span>
                        <span class="pg-put"><code title={command}>{text}</code>{write.map(attempt_label)}</span>{" "}
                        <b class="pg-state" title={read.map(|it| it.result_text().to_owned())}>
                            {state}
                            if read.is_some_and(|it| it.is_stale()) { {" · "}{tr!("value.stale")} }
                        </b>{" "}
                    </span>
                    <span>
                        <span class="pg-source">
                            {source}
                            if read.is_none_or(|it| it.result.is_some()) { <span>{" · "}{header.response.text_with_latency()}</span> }
                        </span>{" "}
                        {write.map(quorum_dots)}
                        {read.map(|it| if it.is_serializable { tr!("writes.serializable") } else { tr!("writes.linearizable") })}
                    </span>
                </button>
            </li>
        }
    }
}
