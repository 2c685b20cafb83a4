//! The details of the selected key: its metadata, its value, its state on the other members, and its history.

use super::Message;
use super::labels::{
    describe_difference, describe_key_state, difference_symbol, value_format_label,
};
use crate::ui::components::{name_value_row, on_click};
use quorum_view::Names;
use quorum_view::inspector::keys::{DifferenceCause, FormattedValue, KeyDetails, KeyState};
use quorum_words::tr;
use yew::prelude::*;

pub(crate) fn view_details(page: &KeyDetails, names: &Names) -> Html {
    html! {
        <div class="sect key-page" data-testid="key-page">
            <div class="row between">
                <h2>{page.row.name.clone()}</h2>
                <button type="button" class="btn ghost icon" aria-label={tr!("keys.close")}
                    onclick={on_click(Message::Select(None))}>{"×"}</button>
            </div>
            {view_metadata(&page.row.local_state)}
            {for page.value.as_ref().map(view_value)}
            <h2>{tr!("keys.at-members")}</h2>
            {view_differing_replicas(page, names)}
            <h2>{tr!("keys.history")}</h2>
            {view_history(page)}
        </div>
    }
}

fn view_metadata(state: &KeyState) -> Html {
    let KeyState::Present {
        create_revision,
        mod_revision,
        version,
        lease,
        ..
    } = state
    else {
        return html! { <p class="faint">{describe_key_state(state)}</p> };
    };
    html! {
        <dl class="key-numbers">
            {name_value_row(tr!("keys.created"), create_revision.into())}
            {name_value_row(tr!("keys.modified"), mod_revision.into())}
            {name_value_row(tr!("keys.version"), version.into())}
            if let Some(lease) = lease { {name_value_row(tr!("keys.lease"), lease.into())} }
        </dl>
    }
}

fn view_value(value: &FormattedValue) -> Html {
    let kind = value_format_label(value.kind);
    let mut caption = kind.to_owned();
    if value.truncated_bytes > 0 {
        caption += " · ";
        caption += &tr!("keys.left-out", n = value.truncated_bytes);
    }
    html! {
        <>
            <pre class="key-value" tabindex="0" aria-label={tr!("write.value")}
                data-kind={kind}>{value.text.clone()}</pre>
            <p class="faint key-kind">{caption}</p>
        </>
    }
}

/// Lists the members on which the key differs from the selected member's copy.
fn view_differing_replicas(page: &KeyDetails, names: &Names) -> Html {
    if page.row.differing_replicas.is_empty() {
        return html! { <p class="faint">{tr!("keys.as-here")}</p> };
    }
    let others = page.row.differing_replicas.iter().map(|other| {
        let class = match other.cause {
            DifferenceCause::Conflict => "error",
            DifferenceCause::Behind | DifferenceCause::Ahead => "warn",
        };
        html! { <li {class}>{format!("{} {}", difference_symbol(other.cause), describe_difference(other, names))}</li> }
    });
    html! { <ul class="key-members">{for others}</ul> }
}

fn view_history(page: &KeyDetails) -> Html {
    let rows = page.history.iter().map(|revision| {
        let (version, value) = match revision.version {
            0 => (String::new(), tr!("keys.history-deleted").to_owned()),
            version => (version.to_string(), revision.value.clone()),
        };
        html! { <tr><td>{revision.revision}</td><td>{version}</td><td>{value}</td></tr> }
    });
    html! {
        <>
            <table class="keys key-history" data-testid="key-history">
                <thead><tr>
                    <th scope="col">{tr!("vital.revision")}</th>
                    <th scope="col">{tr!("keys.version")}</th>
                    <th scope="col">{tr!("write.value")}</th>
                </tr></thead>
                <tbody>{for rows}</tbody>
            </table>
            if page.omitted_revisions > 0 {
                <p class="faint">{tr!("keys.history-older", n = page.omitted_revisions)}</p>
            }
            if page.compacted_puts > 0 {
                <p class="faint">{tr!("keys.history-compacted", n = page.compacted_puts)}</p>
            }
        </>
    }
}
