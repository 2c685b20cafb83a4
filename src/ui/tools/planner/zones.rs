//! The quorum planner's section on availability zones: whether the cluster survives the loss of each zone.

use super::{Message, view_number_picker};
use crate::ui::components::on_click;
use quorum_words::{key, tr, tr_with};
use quorum_workbench::planner::{MAX_ZONES, zone_losses};
use yew::prelude::*;

/// Renders the picker for the number of zones, and a table with the effect of losing each zone.
pub(crate) fn view(members: usize, chosen: usize) -> Html {
    let losses = zone_losses(members, chosen);
    let explanation = match chosen {
        _ if losses.iter().all(|zone| zone.goes_on) => key!("planner.zones-safe"),
        1 => key!("planner.zones-one"),
        2 => key!("planner.zones-two"),
        _ => key!("planner.zones-few"),
    };
    let rows = losses.iter().map(|zone| {
        let outcome = if zone.goes_on { key!("planner.zone-stands") } else { key!("planner.zone-stops") };
        let outcome = tr_with(outcome, &[("left", &zone.left), ("n", &members)]);
        let letter = zone.zone.letter();
        let name = tr!("planner.lose-zone", zone = letter);
        html! {
            <tr data-of={letter} data-stands={zone.goes_on.to_string()}>
                <th scope="row">{letter}{": "}{zone.members}</th>
                <td>{outcome}</td>
                <td>if zone.left > 0 {
                    <button type="button" class="btn" aria-label={name}
                        onclick={on_click(Message::SimulateZoneLoss(zone.zone))}>{tr!("planner.try")}</button>
                }</td>
            </tr>
        }
    });
    html! {
        <>
            {view_number_picker("planner-zones", key!("planner.zones"), MAX_ZONES, chosen, Message::SetZones)}
            <p data-testid="planner-zones">{tr(explanation)}</p>
            <table class="cuts zones">
                <caption>{tr!("planner.zone-lost")}</caption>
                <thead><tr>
                    <th scope="col">{tr!("planner.zone")}</th>
                    <th scope="col">{tr!("planner.zone-others")}</th>
                    <th scope="col"><span class="visually-hidden">{tr!("planner.try")}</span></th>
                </tr></thead>
                <tbody>{for rows}</tbody>
            </table>
        </>
    }
}
