//! The regions and zones of the new cluster: common arrangements, each member by itself, and the distances between the
//! regions.

use super::{Message, State};
use crate::raft::NodeId;
use crate::ui::elements::{button, choose, chosen, error, field};
use crate::ui::run::ask;
use crate::view::commands::Unit;
use crate::view::names;
use crate::view::topology::{Arrangement, Placement, PlacementChange, Region, RegionPair, Zone};
use crate::words::tr;
use yew::prelude::*;

pub fn arrangements(state: &State) -> Html {
    let present = state.plan.as_ref().map(Placement::arrangement);
    let onchange = ask().reform(|event: Event| {
        // The first choice is to have no regions.
        let place = chosen(&event).checked_sub(1);
        Message::Arrange(place.and_then(|place| Arrangement::ALL.get(place).copied()))
    });
    let each = Arrangement::ALL.map(|one| {
        html! { <option selected={present == Some(Some(one))}>{tr(one.name())}</option> }
    });
    html! {
        <div class="field">
            <label for="places">{tr!("places.title")}</label>
            <select id="places" {onchange}>
                <option selected={present.is_none()}>{tr!("places.nowhere")}</option>
                {for each}
                if present == Some(None) { <option selected=true>{tr!("places.own")}</option> }
            </select>
        </div>
    }
}

/// The region and the zone of each member, and all distances. `wrong`: an invalid distance, and why it is invalid.
pub fn placement(plan: &Placement, wrong: Option<(RegionPair, String)>) -> Html {
    let members = (1..).map(NodeId).zip(&plan.members).enumerate();
    let members = members.map(|(at, (id, place))| {
        let name = names::default_member_name(id);
        let regions = Region::ALL.map(|region| (tr(region.name()), region == place.region));
        let zones = Zone::ALL.map(|zone| (zone.letter(), zone == place.zone));
        let region = move |chosen| Message::Place(PlacementChange::Region(at, Region::ALL[chosen]));
        let zone = move |chosen| Message::Place(PlacementChange::Zone(at, Zone::ALL[chosen]));
        html! {
            <>
                <span>{name.clone()}</span>
                {choose(tr!("places.region-of", member = name), regions, region)}
                {choose(tr!("places.zone-of", member = name), zones, zone)}
            </>
        }
    });
    let trips = plan
        .region_pairs()
        .into_iter()
        .map(|pair| trip(plan, pair, &wrong));
    let trips: Vec<Html> = trips.collect();
    html! {
        <details class="places">
            <summary>{tr!("places.each")}</summary>
            <div class="placement">
                {for members}
                if !trips.is_empty() { <p class="faint">{tr!("places.trips")}{" "}{tr!("places.source")}</p> }
                // One child, however many there are, so that the list that was used above keeps the focus.
                {trips.into_iter().collect::<Html>()}
                {button("btn", tr!("places.fit"), Message::FitTimers)}
            </div>
        </details>
    }
}

/// The round trip between two regions.
fn trip(plan: &Placement, pair: RegionPair, wrong: &Option<(RegionPair, String)>) -> Html {
    let id = format!("trip-{}-{}", pair.0.slug(), pair.1.slug());
    let refused = wrong.as_ref().filter(|(known, _)| *known == pair);
    let refused = refused.map(|(_, sentence)| sentence.clone());
    let change = move |text| Message::Place(PlacementChange::RoundTrip(pair, text));
    html! {
        <div class="trip">
            <label for={id.clone()}>{format!("{} – {}", tr(pair.0.name()), tr(pair.1.name()))}</label>
            {field(id.clone(), "decimal", plan.rtt_text(pair), refused.is_some(), change)}
            <span>{Unit::Millis.symbol()}</span>
            {error(format!("{id}-error"), refused)}
        </div>
    }
}
