//! The partition panel, in which the user assigns members to groups and then cuts or degrades the links between them.

use super::network::side_letter;
use super::{GroupLinkFault, Message, State};
use crate::ui::components::{
    button, close_button, error_alert, glossary_term_button, on_click, segment_button,
};
use crate::ui::player::{Navigation, Player, ViewId};
use crate::view::commands::Direction;
use crate::words::{key, tr};
use yew::prelude::*;

/// Renders the partition panel, or nothing if it is closed.
pub fn view_partition_panel(state: &State, player: &Player) -> Html {
    if !player.open_views.contains(&ViewId::Cut) {
        return Html::default();
    }
    let (draft, selected) = (&state.partition_draft, state.cut_direction);
    let chips = draft.members.iter().map(|(id, group)| {
        let side = side_letter(*group).to_string();
        let leads = player.frame.vitals.leader == Some(*id);
        html! {
            <button type="button" class="chip" onclick={on_click(Message::CycleMemberGroup(*id))} data-side={side.clone()}>
                <span>
                    {player.frame.names.member(*id)}
                    if leads { {" "}<small>{tr!("role.leader")}</small> }
                </span>{" "}
                <span class="visually-hidden">{tr!("stage.on-side")}</span>{" "}<b>{side}</b>
            </button>
        }
    });
    let directions = [
        (Direction::Both, "X ⇄"),
        (Direction::There, "X →"),
        (Direction::Back, "X ←"),
    ];
    let directions = directions
        .map(|(way, sign)| segment_button(sign, way == selected, Message::SetCutDirection(way)));
    let sizes: Vec<String> = draft.voter_counts().iter().map(usize::to_string).collect();
    let cut = tr!("cut.do", sizes = sizes.join(" | "));
    let groups = draft.groups;
    html! {
        <section class="panel cut-panel" aria-label={tr!("stage.cut-title")}>
            <div class="row between">
                <h2>{glossary_term_button(key!("word.cut"), tr!("stage.cut-title"))}</h2>
                {close_button("close-cut", Navigation::ToggleView(ViewId::Cut))}
            </div>
            <div class="chips" role="group" aria-label={tr!("stage.cut-sides")}>{for chips}</div>
            {error_alert("cut-error", player.error_for_view(ViewId::Cut))}
            <div class="row cut-confirm">
                {button("btn primary", cut, Message::ApplyPartition)}
                if player.frame.partition_groups.len() > 1 { {button("btn", tr!("stage.heal"), Message::Heal(ViewId::Cut))} }
                if groups < draft.members.len() {
                    {button("btn ghost", tr!("cut.more"), Message::SetGroupCount(groups + 1))}
                }
                if groups > 2 {
                    {button("btn ghost", tr!("cut.fewer"), Message::SetGroupCount(groups - 1))}
                }
            </div>
            <div class="row">
                <div class="segments" role="group" aria-label={tr!("way.title")}>{for directions}</div>
                {button("btn", tr!("command.slow"), Message::ApplyGroupFault(GroupLinkFault::Slow))}
                {button("btn", tr!("command.loss"), Message::ApplyGroupFault(GroupLinkFault::Lossy))}
            </div>
            <p class="faint">{tr!("stage.cut-hint")}</p>
        </section>
    }
}
