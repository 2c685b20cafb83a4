//! The list of recent requests on every screen. A click on a row replays the request.

use crate::ui::components::{
    attempt_label, button, on_click, quorum_dots, status_color_class, term_style,
};
use crate::ui::player::{Navigation, Permission, Player, PlayerMessage, WhyPlacement};
use crate::ui::scheduler::{Memo, Shared, keyed_memo};
use quorum_view::inspector::why::Topic;
use quorum_view::playground::Response;
use quorum_view::replication::{truncate_key, truncate_value};
use quorum_view::request_form::RequestRow;
use quorum_view::{Names, names};
use quorum_words::tr;
use yew::prelude::*;

/// The maximum width of a read's result, in monospace columns.
const MAX_RESULT_WIDTH: usize = 18;
/// The maximum width of a written key, which has to leave room for the value.
const MAX_KEY_WIDTH: usize = 14;
/// The largest number of voters whose dots fit on one line.
const MAX_VOTER_DOTS: usize = 9;

/// Renders the list. Each row is followed by the screen's own additions to it.
pub(super) fn view_request_list(
    rows: &mut dyn Iterator<Item = (RequestRow, Html)>,
    player: &Player,
) -> Html {
    let may_replay = player.permits(Permission::ControlPlayback);
    let rows = rows.map(|(row, extra)| {
        let names = player.frame().names.clone();
        keyed_memo(
            row.operation.0,
            RequestRowProps {
                row,
                extra,
                names,
                may_replay,
                offers_why: player.policy.why != WhyPlacement::None,
            },
        )
    });
    html! {
        <section class="requests" aria-label={tr!("writes.title")}>
            <h2>{tr!("writes.title")}</h2>
            // The keyboard must be able to scroll the list even if its buttons are disabled.
            <ol tabindex={(!may_replay).then_some("0")} data-empty={tr!("write.answers-empty")}>{for rows}</ol>
        </section>
    }
}

#[derive(PartialEq)]
struct RequestRowProps {
    row: RequestRow,
    extra: Html,
    names: Shared<Names>,
    may_replay: bool,
    offers_why: bool,
}

impl Memo for RequestRowProps {
    fn view(&self) -> Html {
        let row = &self.row;
        let (write, read, (state, tone)) = (row.write(), row.read(), row.state());
        // Isolating the key keeps a right-to-left key and value in their order.
        let text = match row.assignment.clone() {
            Some((key, value)) => {
                html! { <><bdi>{truncate_key(&key, MAX_KEY_WIDTH)}</bdi>{" = "}<bdi>{value}</bdi></> }
            }
            None => row.command.clone().into(),
        };
        let source = tr!(
            "writes.source",
            client = char::from(b'A'.saturating_add(row.client.0)),
            member = self.names.member(row.via)
        );
        // The copies of an entry that a snapshot has replaced can't be counted.
        let counted = write.filter(|it| {
            it.voter_count <= MAX_VOTER_DOTS && (it.term.is_some() || !it.state.is_committed())
        });
        html! {
            <li data-outcome={row.outcome.as_ref().map(names::outcome_class)} data-via={row.via.to_string()}>
                <button type="button" class="request-row" data-tone={status_color_class(tone)} style={write.and_then(|it| it.term).map(term_style)}
                    title={tr!("writes.replay")} disabled={!self.may_replay} onclick={on_click(PlayerMessage::PlayFrom(row.sent_at))}>
                    <span>
                        <span class="request-command"><code title={row.command.clone()}>{text}</code>{write.map(attempt_label)}</span>{" "}
                        <b class="request-state" title={read.map(|_| state.to_owned())}>
                            if read.is_some() { {truncate_value(state, MAX_RESULT_WIDTH)} } else { {state} }
                            if read.is_some_and(|it| it.is_stale()) { {" · "}{tr!("value.stale")} }
                        </b>{" "}
                    </span>
                    <span>
                        <span class="request-source">
                            {source}
                            if write.is_some() || matches!(row.response, Response::Ok(_)) { <span>{" · "}{row.response.text_with_latency()}</span> }
                        </span>{" "}
                        {counted.map(quorum_dots)}
                        {read.map(|it| if it.is_serializable { tr!("writes.serializable") } else { tr!("writes.linearizable") })}
                    </span>
                </button>
                if self.offers_why { {button("why-more", tr!("why.page.ask"), Navigation::Explain(Some(Topic::Operation(row.operation))))} }
                {self.extra.clone()}
            </li>
        }
    }
}
