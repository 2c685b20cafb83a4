//! Dropdowns for choosing a cluster member.

use super::input_value;
use crate::ui::player::{Dispatch, PlayerMessage, dispatcher};
use quorum_raft::NodeId;
use quorum_view::Names;
use quorum_words::{Key, key, tr};
use yew::prelude::*;

/// Renders a labelled `<select>` of the members `ids`.
pub(crate) fn member_select<R: Dispatch>(
    id: &'static str,
    name: Key,
    (ids, names): (&[NodeId], &Names),
    selected: NodeId,
    request: impl Fn(NodeId) -> R + 'static,
) -> Html {
    let onchange = dispatcher()
        .reform(move |event: Event| request(NodeId(input_value(&event).parse().unwrap_or(1))));
    let options = ids.iter().map(|id| {
        html! { <option value={id.to_string()} selected={*id == selected}>{names.member(*id)}</option> }
    });
    html! { <><label for={id}>{tr(name)}</label><select {id} {onchange}>{for options}</select></> }
}

/// Renders the dropdown for the endpoint: the member to which the user's requests and commands are sent.
pub(crate) fn endpoint_select(members: (&[NodeId], &Names), selected: NodeId) -> Html {
    let (label, request) = (key!("write.through"), PlayerMessage::SetEndpoint);
    let members = member_select("through", label, members, selected, request);
    html! { <span class="through">{members}</span> }
}
