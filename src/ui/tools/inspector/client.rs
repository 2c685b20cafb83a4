//! The inspector page for a client: its endpoint, pending request, last response and workload. For a worker node of the
//! Kubernetes demo, the page shows only the node's Pods.

use super::fault_form::view_form;
use crate::ui::components::{button, error_alert, name_value_row, target_name, view_action_bar};
use crate::ui::player::{Navigation, Player, ViewId};
use quorum_cluster::{Address, ClientId};
use quorum_view::commands::CommandTarget;
use quorum_view::kubernetes::describe_worker;
use quorum_view::{ClientView, Names, OutcomeView, client_name};
use quorum_words::tr;
use yew::prelude::*;

pub(crate) fn view(id: ClientId, player: &Player) -> Html {
    let names = &player.side_panel_frame().names;
    let notice = error_alert("client-error", player.error_for_view(ViewId::Selected));
    let mut workers = player.kubernetes().iter().flat_map(|demo| &demo.workers);
    if let Some(worker) = workers.find(|worker| worker.client == id) {
        return html! {
            <div class="sect" data-testid="client">
                <b class="title">{client_name(id)}</b>
                {view_action_bar(player.selection(), names, ViewId::Selected)}
                {notice}
                <dl>{name_value_row(tr!("shop.worker-state"), describe_worker(worker).into())}</dl>
            </div>
        };
    }
    let mut clients = player.side_panel_frame().clients.iter();
    let Some(client) = clients.find(|client| client.id == id) else {
        // The client has not sent a request yet.
        return html! {
            <div class="sect" data-testid="client">
                <b class="title">{target_name(CommandTarget::Client(id), names)}</b>
                <p class="faint">{tr!("client.gone")}</p>
                {notice}
                {view_form(player)}
            </div>
        };
    };
    html! {
        <div class="sect" data-testid="client">
            <b class="title">{client.name.clone()}</b>
            {view_action_bar(player.selection(), names, ViewId::Selected)}
            {notice}
            {view_details(client, names)}
            {view_form(player)}
        </div>
    }
}

fn view_details(client: &ClientView, names: &Names) -> Html {
    let link = CommandTarget::Link(Address::Client(client.id), Address::Member(client.member));
    let link = Navigation::Select(link, true);
    let member = names.member(client.member);
    let operation = client.operation.as_ref();
    let waiting = operation.filter(|operation| operation.outcome == OutcomeView::Pending);
    let last = client.last_completed.as_ref().map(|last| {
        let response = match &last.outcome {
            OutcomeView::Succeeded(lines) => lines.join(" "),
            OutcomeView::Failed(text) | OutcomeView::Indeterminate(text) => text.clone(),
            OutcomeView::Pending => String::new(),
        };
        html! { <>{last.command.clone()}<br />{response}</> }
    });
    html! {
        <dl>
            {name_value_row(tr!("client.talks-to"), button("btn ghost", member, link))}
            {name_value_row(tr!("client.pending"), client.pending.into())}
            if let Some(waiting) = waiting {
                {name_value_row(tr!("client.waits"), waiting.command.clone().into())}
            }
            if let Some(last) = last { {name_value_row(tr!("client.last"), last)} }
            if let Some(rate) = client.requests_per_second { {name_value_row(tr!("client.load"), rate.into())} }
        </dl>
    }
}
