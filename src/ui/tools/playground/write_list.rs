//! The playground's list of recent writes. A click on a row replays the write.

use super::{Message, State};
use crate::ui::components::{attempt_label, on_click, quorum_dots, status_color_class, term_style};
use crate::ui::player::{Permission, Player};
use crate::ui::scheduler::{Memo, Shared, keyed_memo};
use crate::view::Names;
use crate::view::playground::{KEY, WriteView};
use crate::words::tr;
use yew::prelude::*;

pub fn view_writes(state: &State, player: &Player) -> Html {
    let rows = state.writes.iter().map(|write| {
        let row = WriteRowProps {
            write: write.clone(),
            names: player.frame.names.clone(),
            may_replay: player.permits(Permission::ControlPlayback),
        };
        keyed_memo(write.operation.0, row)
    });
    html! {
        <section class="pg-writes" aria-label={tr!("writes.title")}>
            <h2>{tr!("writes.title")}</h2>
            <ol>{for rows}</ol>
        </section>
    }
}

#[derive(PartialEq)]
struct WriteRowProps {
    write: WriteView,
    names: Shared<Names>,
    may_replay: bool,
}

impl Memo for WriteRowProps {
    fn view(&self) -> Html {
        let write = &self.write;
        let via = self.names.member(write.via);
        let source = tr!(
            "writes.source",
            client = write.client_letter(),
            member = via
        );
        html! {
            <li>
                <button type="button" class="pg-write" data-tone={status_color_class(write.state.tone())} style={write.term.map(term_style)}
                    title={tr!("writes.replay")} disabled={!self.may_replay} onclick={on_click(Message::PlayFrom(write.sent_at))}>
                    <span>
                        <span class="pg-put">
                            <code title={write.value.clone()}>{KEY}{" = "}<bdi>{write.value.clone()}</bdi></code>{attempt_label(write)}
                        </span>{" "}
                        <b class="pg-state">{write.state_text()}</b>{" "}
                    </span>
                    <span>
                        <span class="pg-source">{source}<span>{" · "}{write.response_text()}</span></span>{" "}
                        {quorum_dots(write)}
                    </span>
                </button>
            </li>
        }
    }
}
