//! The page of a link: its state in each direction, and what can be done to it.

use super::form::form;
use crate::cluster::Address;
use crate::ui::elements::{command_bar, error, target_name};
use crate::ui::run::{Run, ViewId};
use crate::view::commands::CommandTarget;
use crate::words::tr;
use yew::prelude::*;

pub fn view(from: Address, to: Address, run: &Run) -> Html {
    html! {
        <div class="sect" data-testid="link">
            <b class="title">{target_name(CommandTarget::Link(from, to), &run.side_frame.names)}</b>
            {command_bar(&run.selection, &run.side_frame.names, ViewId::Selected)}
            {error("link-error", run.notice_at(ViewId::Selected))}
            <dl class="ends">{direction(from, to, run)}{direction(to, from, run)}</dl>
            {form(run)}
        </div>
    }
}

/// The state of the link in one direction.
fn direction(from: Address, to: Address, run: &Run) -> Html {
    let ends = (from, to);
    let mut unusual = run.side_frame.links.iter();
    let state = match unusual.find(|link| (link.from, link.to) == ends) {
        Some(link) => link.label.clone(),
        None => tr!("link.well").to_owned(),
    };
    let names = &run.side_frame.names;
    let name = format!("{} → {}", names.address_name(from), names.address_name(to));
    html! { <><dt>{name}</dt><dd>{state}</dd></> }
}
