//! Renders the inspector's keys tab: filters, store revisions, the key list, the selected key's details, and leases.

use super::details::view_details;
use super::list::KeyList;
use super::{Message, State};
use crate::ui::components::{dropdown, on_input, term_style};
use crate::ui::scheduler::Shared;
use quorum_view::Names;
use quorum_view::inspector::keys::{Filter, KeysView, LeaseView, StoreView};
use quorum_words::{Key, key, tr, tr_with};
use yew::prelude::*;

/// The options of the filter dropdown, with their labels.
const FILTERS: [(Filter, Key); 3] = [
    (Filter::Present, key!("keys.present")),
    (Filter::Deleted, key!("keys.deleted")),
    (Filter::Different, key!("keys.different")),
];

pub(crate) fn view_panel(state: &State, names: &Shared<Names>) -> Html {
    let Some(view) = &state.view_model else {
        return Html::default();
    };
    html! {
        <div class="keys-tab" data-testid="keys-tab">
            <div class="sect">
                {view_filters(state)}
                {view_member_revisions(view, names)}
            </div>
            if view.is_running {
                {view_list(view, state, names)}
                if let Some(open) = &view.selected { {view_details(open, names)} }
                if !view.leases.is_empty() { {view_leases(view)} }
            } else {
                <p class="sect faint">{tr!("keys.down", member = names.member(view.member))}</p>
            }
        </div>
    }
}

fn view_filters(state: &State) -> Html {
    let oninput = on_input(Message::SetPrefix);
    let filters = FILTERS.map(|(filter, name)| (tr(name), filter == state.query.filter));
    let filter = |index: usize| Message::SetStatusFilter(FILTERS[index].0);
    html! {
        <div class="keys-choice">
            <input id="keys-prefix" type="text" autocomplete="off" autocapitalize="off" spellcheck="false"
                aria-label={tr!("keys.prefix")} placeholder={tr!("keys.prefix")}
                value={state.query.prefix.clone()} {oninput} />
            {dropdown(tr!("keys.filter"), filters, filter)}
        </div>
    }
}

fn view_list(view: &Shared<KeysView>, state: &State, names: &Shared<Names>) -> Html {
    let empty = match (state.query.filter, state.query.prefix.is_empty()) {
        (Filter::Different, _) => tr!("keys.none-different"),
        (_, false) => tr!("keys.none-with"),
        _ => tr!("keys.none"),
    };
    html! {
        <div class="sect keys-sect">
            <p class="keys-head"><span>{tr!("keys.count", n = view.total)}</span>
                <span>{tr!("vital.revision")}</span></p>
            if view.total == 0 { <p class="faint">{empty}</p> }
            <KeyList view_model={view.clone()} member_names={names.clone()} scroll_request={state.scroll_request} />
        </div>
    }
}

/// Renders each member's store revision, or a single line if all members are at the same revision.
fn view_member_revisions(view: &KeysView, names: &Names) -> Html {
    let chip = |store: &StoreView| {
        let text = match store.revision {
            None => tr!("keys.store-down").to_owned(),
            Some(_) if store.revisions_behind > 0 => tr!("keys.behind", n = store.revisions_behind),
            Some(revision) => revision.to_string(),
        };
        let is_lagging = store.revision.is_none() || store.revisions_behind > 0;
        let selected = (store.member == view.member).then_some("own");
        html! {
            <li class={classes!(is_lagging.then_some("warn"), selected)} data-member={store.member.to_string()}>
                <b class="name" style={term_style(store.term)}>{names.member(store.member)}</b>{" "}<span>{text}</span>
            </li>
        }
    };
    let mut stores = view.stores.iter();
    let equal = stores.all(|store| store.revision.is_some() && store.revisions_behind == 0);
    html! {
        <>
            if equal {
                <p class="faint">{tr!("keys.same", revision = view.revision)}</p>
            } else {
                <ul class="stores" data-testid="stores">{for view.stores.iter().map(chip)}</ul>
            }
            if view.compact_revision > 0 {
                <p class="faint">{tr!("keys.compacted", revision = view.compact_revision)}</p>
            }
        </>
    }
}

/// Renders the etcd leases, each with its remaining TTL and attached keys.
fn view_leases(view: &KeysView) -> Html {
    let row = |lease: &LeaseView| {
        let keys = match lease.key_count {
            0 => "–".to_owned(),
            1 => lease.first_key.clone(),
            n => tr!("keys.attached", n = n, key = lease.first_key),
        };
        let granted = ("granted", &lease.granted_ttl_secs as &dyn std::fmt::Display);
        let left = match &lease.remaining_ttl_secs {
            Some(left) => tr_with(key!("keys.left"), &[("left", left), granted]),
            None => tr_with(key!("keys.left-unknown"), &[granted]),
        };
        html! {
            <li data-lease={lease.id.clone()}>
                <code>{lease.id.clone()}</code><span>{left}</span><span class="faint">{keys}</span>
            </li>
        }
    };
    html! {
        <div class="sect">
            <h2>{tr!("keys.leases")}</h2>
            <ul class="leases" data-testid="leases">{for view.leases.iter().map(row)}</ul>
            if view.omitted_leases > 0 {
                <p class="faint">{tr!("keys.more", n = view.omitted_leases)}</p>
            }
        </div>
    }
}
