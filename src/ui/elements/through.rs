//! The choice of a member.

use super::typed;
use crate::raft::NodeId;
use crate::ui::run::{Control, Request, ask};
use crate::view::Names;
use crate::words::{Key, key, tr};
use yew::prelude::*;

/// The list of members with its label.
pub fn choose_member<R: Request>(
    id: &'static str,
    name: Key,
    (ids, names): (&[NodeId], &Names),
    chosen: NodeId,
    request: impl Fn(NodeId) -> R + 'static,
) -> Html {
    let onchange =
        ask().reform(move |event: Event| request(NodeId(typed(&event).parse().unwrap_or(1))));
    let options = ids.iter().map(|id| {
        html! { <option value={id.to_string()} selected={*id == chosen}>{names.member(*id)}</option> }
    });
    html! { <><label for={id}>{tr(name)}</label><select {id} {onchange}>{for options}</select></> }
}

/// The choice of the member that requests and commands go to.
pub fn through(members: (&[NodeId], &Names), chosen: NodeId) -> Html {
    let members = choose_member(
        "through",
        key!("write.through"),
        members,
        chosen,
        Control::TalkTo,
    );
    html! { <span class="through">{members}</span> }
}
