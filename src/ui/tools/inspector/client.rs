//! The page of a client: the member that it talks to, what it waits for, the last answer, and the requests that it
//! sends by itself. A worker of a shop has only its pods.

use super::form::form;
use crate::cluster::{Address, ClientId};
use crate::ui::elements::{button, command_bar, error, pair, target_name};
use crate::ui::run::{Navigation, Run, ViewId};
use crate::view::commands::CommandTarget;
use crate::view::kubernetes::describe_worker;
use crate::view::{ClientView, Names, OutcomeView, client_name};
use crate::words::tr;
use yew::prelude::*;

pub fn view(id: ClientId, run: &Run) -> Html {
    let notice = error("client-error", run.notice_at(ViewId::Selected));
    let mut workers = run.shop.iter().flat_map(|shop| &shop.workers);
    if let Some(worker) = workers.find(|worker| worker.client == id) {
        return html! {
            <div class="sect" data-testid="client">
                <b class="title">{client_name(id)}</b>
                {command_bar(&run.selection, &run.side_frame.names, ViewId::Selected)}
                {notice}
                <dl>{pair(tr!("shop.worker-state"), describe_worker(worker).into())}</dl>
            </div>
        };
    }
    let mut clients = run.side_frame.clients.iter();
    let Some(client) = clients.find(|client| client.id == id) else {
        // It has not sent anything yet.
        return html! {
            <div class="sect" data-testid="client">
                <b class="title">{target_name(CommandTarget::Client(id), &run.side_frame.names)}</b>
                <p class="faint">{tr!("client.gone")}</p>
                {notice}
                {form(run)}
            </div>
        };
    };
    html! {
        <div class="sect" data-testid="client">
            <b class="title">{client.name.clone()}</b>
            {command_bar(&run.selection, &run.side_frame.names, ViewId::Selected)}
            {notice}
            {facts(client, &run.side_frame.names)}
            {form(run)}
        </div>
    }
}

fn facts(client: &ClientView, names: &Names) -> Html {
    let wire = CommandTarget::Link(Address::Client(client.id), Address::Member(client.member));
    let wire = Navigation::Select(wire, true);
    let member = names.member(client.member);
    let is_waiting = |outcome: &OutcomeView| *outcome == OutcomeView::Pending;
    let operation = client.operation.as_ref();
    let waiting = operation.filter(|operation| is_waiting(&operation.outcome));
    let last = client.last.as_ref().map(|last| {
        let told = match &last.outcome {
            OutcomeView::Done(lines) => lines.join(" "),
            OutcomeView::Failed(text) | OutcomeView::Unknown(text) => text.clone(),
            OutcomeView::Pending => String::new(),
        };
        html! { <>{last.command.clone()}<br />{told}</> }
    });
    html! {
        <dl>
            {pair(tr!("client.talks-to"), button("btn ghost", member, wire))}
            {pair(tr!("client.pending"), client.pending.into())}
            if let Some(waiting) = waiting {
                {pair(tr!("client.waits"), waiting.command.clone().into())}
            }
            if let Some(last) = last { {pair(tr!("client.last"), last)} }
            if let Some(rate) = client.load { {pair(tr!("client.load"), rate.into())} }
        </dl>
    }
}
