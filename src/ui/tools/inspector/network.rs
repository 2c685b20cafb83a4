//! The page of the network: what can be done to all links, the links that have faults, and temporary and planned
//! faults.

use super::faults::faults;
use super::form::form;
use super::{Message, places};
use crate::cluster::Address;
use crate::ui::elements::{button, choose_member, command_bar, error, target_name};
use crate::ui::run::{Navigation, Run, ViewId};
use crate::view::commands::CommandTarget;
use crate::words::{key, tr};
use yew::prelude::*;

/// How many links are listed at most.
const SHOWN: usize = 40;

/// Renders the page, with the regions and zones of the members first.
pub fn view(places: &places::State, run: &Run) -> Html {
    let names = &run.side_frame.names;
    let links = run.side_frame.links.iter().take(SHOWN).map(|link| {
        let (from, to) = (link.from, link.to);
        let ends = format!("{} → {}", names.address_name(from), names.address_name(to));
        let select = Navigation::Select(CommandTarget::Link(from, to), true);
        html! { <li>{button("btn ghost", format!("{ends}: {}", link.label), select)}</li> }
    });
    html! {
        <>
            {places.view(run)}
            <div class="sect" data-testid="network">
                <b class="title">{target_name(CommandTarget::Network, names)}</b>
                {command_bar(&run.selection, names, ViewId::Selected)}
                {error("network-error", run.notice_at(ViewId::Selected))}
                {form(run)}
                <div class="row choose">
                    {button("btn", tr!("client.new"), Message::NewClient)}
                </div>
            </div>
            <div class="sect">
                <h2>{tr!("network.links")}</h2>
                if run.side_frame.links.is_empty() { <p class="faint">{tr!("network.no-links")}</p> }
                <ul class="plain">{for links}</ul>
                if run.side_frame.ids.len() > 1 { {choose(run)} }
            </div>
            {faults(&run.side_frame)}
        </>
    }
}

/// Selects a link by its two ends.
fn choose(run: &Run) -> Html {
    let ((from, to), frame) = (run.selection.link, &run.side_frame);
    let members = (&frame.ids[..], &*frame.names);
    let link = CommandTarget::Link(Address::Member(from), Address::Member(to));
    html! {
        <div class="row choose">
            {choose_member("link-from", key!("network.from"), members, from, move |from| Message::Link(from, to))}
            {choose_member("link-to", key!("network.to"), members, to, move |to| Message::Link(from, to))}
            {button("btn", tr!("network.open"), Navigation::Select(link, true))}
        </div>
    }
}
