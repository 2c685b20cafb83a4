//! The panel that cuts the network: every member as a chip with its group.

use super::network::side_letter;
use super::{Fault, Message, State};
use crate::ui::elements::{button, click, close_button, define, error, segment};
use crate::ui::run::{Navigation, Run, ViewId};
use crate::view::commands::Direction;
use crate::words::{key, tr};
use yew::prelude::*;

/// Renders the panel, if it is open.
pub fn cut_panel(state: &State, run: &Run) -> Html {
    if !run.views.contains(&ViewId::Cut) {
        return Html::default();
    }
    let (draft, chosen) = (&state.cut, state.way);
    let chips = draft.members.iter().map(|(id, group)| {
        let side = side_letter(*group).to_string();
        let leads = run.frame.vitals.leader == Some(*id);
        html! {
            <button type="button" class="chip" onclick={click(Message::NextGroup(*id))} data-side={side.clone()}>
                <span>
                    {run.frame.names.member(*id)}
                    if leads { {" "}<small>{tr!("role.leader")}</small> }
                </span>{" "}
                <span class="visually-hidden">{tr!("stage.on-side")}</span>{" "}<b>{side}</b>
            </button>
        }
    });
    let ways = [
        (Direction::Both, "X ⇄"),
        (Direction::There, "X →"),
        (Direction::Back, "X ←"),
    ];
    let ways = ways.map(|(way, sign)| segment(sign, way == chosen, Message::Way(way)));
    let sizes: Vec<String> = draft.voter_counts().iter().map(usize::to_string).collect();
    let cut = tr!("cut.do", sizes = sizes.join(" | "));
    let groups = draft.groups;
    html! {
        <section class="panel cut-panel" aria-label={tr!("stage.cut-title")}>
            <div class="row between">
                <h2>{define(key!("word.cut"), tr!("stage.cut-title"))}</h2>
                {close_button("close-cut", Navigation::Toggle(ViewId::Cut))}
            </div>
            <div class="chips" role="group" aria-label={tr!("stage.cut-sides")}>{for chips}</div>
            {error("cut-error", run.notice_at(ViewId::Cut))}
            <div class="row cut-confirm">
                {button("btn primary", cut, Message::Cut)}
                if run.frame.groups.len() > 1 { {button("btn", tr!("stage.heal"), Message::Heal(ViewId::Cut))} }
                if groups < draft.members.len() {
                    {button("btn ghost", tr!("cut.more"), Message::Groups(groups + 1))}
                }
                if groups > 2 {
                    {button("btn ghost", tr!("cut.fewer"), Message::Groups(groups - 1))}
                }
            </div>
            <div class="row">
                <div class="segments" role="group" aria-label={tr!("way.title")}>{for ways}</div>
                {button("btn", tr!("command.slow"), Message::Disturb(Fault::Slow))}
                {button("btn", tr!("command.loss"), Message::Disturb(Fault::Lossy))}
            </div>
            <p class="faint">{tr!("stage.cut-hint")}</p>
        </section>
    }
}
