//! Renders the topology part of the settings form: arrangement presets, member locations and round-trip times.

use super::{Message, State};
use crate::ui::components::{button, dropdown, error_alert, selected_index, validated_input};
use crate::ui::player::dispatcher;
use quorum_raft::NodeId;
use quorum_view::commands::Unit;
use quorum_view::names;
use quorum_words::tr;
use quorum_workbench::topology::{
    Arrangement, Placement, PlacementChange, Region, RegionPair, Zone,
};
use yew::prelude::*;

pub(crate) fn view_topology_preset_select(state: &State) -> Html {
    let current = state
        .placement
        .as_ref()
        .map(Placement::matching_arrangement);
    let onchange = dispatcher().reform(|event: Event| {
        // The first option means no regions.
        let index = selected_index(&event).checked_sub(1);
        Message::SetTopologyPreset(index.and_then(|index| Arrangement::ALL.get(index).copied()))
    });
    let options = Arrangement::ALL.map(|item| {
        html! { <option selected={current == Some(Some(item))}>{tr(item.name())}</option> }
    });
    html! {
        <div class="field">
            <label for="places">{tr!("places.title")}</label>
            <select id="places" {onchange}>
                <option selected={current.is_none()}>{tr!("places.nowhere")}</option>
                {for options}
                if current == Some(None) { <option selected=true>{tr!("places.own")}</option> }
            </select>
        </div>
    }
}

/// Renders each member's region and zone, and a round-trip time input for each pair of regions. `invalid` identifies an
/// input with an invalid value, and gives its error message.
pub(crate) fn view_member_locations(
    plan: &Placement,
    invalid: Option<(RegionPair, String)>,
) -> Html {
    let members = (1..).map(NodeId).zip(&plan.members).enumerate();
    let members = members.map(|(index, (id, location))| {
        let name = names::default_member_name(id);
        let regions = Region::ALL.map(|region| (tr(region.name_key()), region == location.region));
        let zones = Zone::ALL.map(|zone| (zone.letter(), zone == location.zone));
        let region = move |chosen| {
            Message::ChangePlacement(PlacementChange::Region(index, Region::ALL[chosen]))
        };
        let zone =
            move |chosen| Message::ChangePlacement(PlacementChange::Zone(index, Zone::ALL[chosen]));
        html! {
            <>
                <span>{name.clone()}</span>
                {dropdown(tr!("places.region-of", member = name), regions, region)}
                {dropdown(tr!("places.zone-of", member = name), zones, zone)}
            </>
        }
    });
    let pairs = plan.region_pairs().into_iter();
    let trips = pairs.map(|pair| view_rtt_input(plan, pair, &invalid));
    let trips: Vec<Html> = trips.collect();
    html! {
        <details class="places">
            <summary>{tr!("places.each")}</summary>
            <div class="placement">
                {for members}
                if !trips.is_empty() { <p class="faint">{tr!("places.trips")}{" "}{tr!("places.source")}</p> }
                // Always a single child, so that the dropdown above keeps the focus when the number of inputs changes.
                {trips.into_iter().collect::<Html>()}
                {button("btn", tr!("places.fit"), Message::UseAdvisedTimers)}
            </div>
        </details>
    }
}

/// Renders the input for the round-trip time between two regions.
fn view_rtt_input(
    plan: &Placement,
    pair: RegionPair,
    invalid: &Option<(RegionPair, String)>,
) -> Html {
    let id = format!("trip-{}-{}", pair.0.slug(), pair.1.slug());
    let message = invalid.as_ref().filter(|(known, _)| *known == pair);
    let message = message.map(|(_, text)| text.clone());
    let change = move |text| Message::ChangePlacement(PlacementChange::RoundTrip(pair, text));
    html! {
        <div class="trip">
            <label for={id.clone()}>{format!("{} – {}", tr(pair.0.name_key()), tr(pair.1.name_key()))}</label>
            {validated_input(id.clone(), "decimal", plan.rtt_input_text(pair), message.is_some(), change)}
            <span>{Unit::Millis.symbol()}</span>
            {error_alert(format!("{id}-error"), message)}
        </div>
    }
}
