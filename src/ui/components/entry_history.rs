//! A table of a log entry's replication history.

use super::term_style;
use quorum_timeline::Position;
use quorum_view::Names;
use quorum_view::inspector::why::EntryHistory;
use quorum_view::names::format_seconds;
use quorum_words::tr;
use yew::prelude::*;

/// Renders a table of the times at which each member received, persisted, committed and applied a log entry. `link`
/// renders each time as a link; without it, times are plain text.
pub(crate) fn entry_history_table(
    history: &EntryHistory,
    names: &Names,
    link: Option<&dyn Fn(Position) -> Html>,
) -> Html {
    let moment = |at: Option<Position>| match (at, link) {
        (None, _) => html! { {"·"} },
        (Some(at), Some(link)) => link(at),
        (Some(at), None) => html! { {format_seconds(at.time)} },
    };
    let rows = history.copies.iter().map(|copy| {
        html! {
            <tr data-member={copy.member.to_string()}>
                <th scope="row" class="name" style={term_style(copy.term)}>{names.member(copy.member)}</th>
                <td>{moment(copy.received)}</td><td>{moment(copy.persisted)}</td>
                <td>{moment(copy.committed)}</td><td>{moment(copy.applied)}</td>
            </tr>
        }
    });
    html! {
        <table class="life" data-testid="life">
            <thead><tr>
                <td></td>
                <th scope="col">{tr!("why.life.received")}</th>
                <th scope="col">{tr!("why.life.stored")}</th>
                <th scope="col">{tr!("why.life.committed")}</th>
                <th scope="col">{tr!("why.life.applied")}</th>
            </tr></thead>
            <tbody>{for rows}</tbody>
        </table>
    }
}
