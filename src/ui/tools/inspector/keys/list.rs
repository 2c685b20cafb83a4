//! The virtualized list of keys. Its scroll height covers all rows, but only the rows near the viewport are in the DOM.

use super::Message;
use super::labels::{describe_difference, difference_symbol};
use crate::ui::browser;
use crate::ui::components::on_click;
use crate::ui::player::dispatcher;
use crate::ui::scheduler::Shared;
use quorum_view::Names;
use quorum_view::inspector::keys::{DifferenceCause, DifferingReplica, KeyRow, KeyState, KeysView};
use quorum_words::tr;
use web_sys::Element;
use yew::prelude::*;

/// The height of a row. Must match the style sheet.
const ROW_HEIGHT_PX: i32 = 26;

/// A request to scroll a row of the key list into view.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub(crate) struct ScrollRequest {
    pub row: usize,
    /// A request counter, so that a repeated request for the same row still triggers the scroll effect.
    generation: u32,
}

impl ScrollRequest {
    /// Requests a scroll to `row`, even if the previous request was for the same row.
    pub(crate) fn scroll_to(&mut self, row: usize) {
        self.row = row;
        self.generation = self.generation.wrapping_add(1);
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct KeyListProps {
    pub view_model: Shared<KeysView>,
    pub member_names: Shared<Names>,
    pub scroll_request: ScrollRequest,
}

#[function_component]
pub(crate) fn KeyList(props: &KeyListProps) -> Html {
    let (view, names) = (&props.view_model, &props.member_names);
    let node = use_node_ref();
    let list = node.clone();
    use_effect_with(props.scroll_request, move |scroll| {
        if let Some(list) = list.cast::<Element>() {
            let top = scroll.row as i32 * ROW_HEIGHT_PX;
            browser::scroll_range_into_view(&list, top, ROW_HEIGHT_PX);
        }
    });
    let onscroll = dispatcher().reform(|event: Event| {
        let list = event.target_unchecked_into::<Element>();
        let rows = |pixels: i32| usize::try_from(pixels / ROW_HEIGHT_PX).unwrap_or(0);
        Message::Scrolled(rows(list.scroll_top()), rows(list.client_height()))
    });
    let open = view.selected.as_ref().and_then(|open| open.index);
    let indexes = view.first_row..;
    let rows = indexes
        .zip(&view.rows)
        .map(|(index, row)| view_row(index, view.total, row, open == Some(index), names));
    let member = names.member(view.member);
    let height = view.total as i32 * ROW_HEIGHT_PX;
    let above = view.first_row as i32 * ROW_HEIGHT_PX;
    html! {
        <div id="key-list" class="keys-list" role="listbox" tabindex="0" ref={node}
            aria-label={tr!("keys.list", member = member)}
            aria-activedescendant={open.map(|index| format!("key-{index}"))} {onscroll} onkeydown={on_keydown}>
            <div style={format!("height:{height}px;padding-block-start:{above}px")}>{for rows}</div>
        </div>
    }
}

/// Moves the selection in the key list with the arrow keys, Page Up, Page Down, Home and End.
fn on_keydown(event: KeyboardEvent) {
    let rows = match &event.key()[..] {
        "ArrowDown" => 1,
        "ArrowUp" => -1,
        "PageDown" => 10,
        "PageUp" => -10,
        "Home" => isize::MIN,
        "End" => isize::MAX,
        _ => return,
    };
    event.prevent_default();
    event.stop_propagation();
    dispatcher().emit(Message::MoveSelection(rows));
}

/// Renders row `index` of a list of `total` keys. Clicking the row opens or closes the key's details.
fn view_row(index: usize, total: usize, row: &KeyRow, open: bool, names: &Names) -> Html {
    let key = (!open).then(|| row.key.clone());
    let (value, revision, class) = match &row.local_state {
        KeyState::Present {
            value,
            mod_revision,
            ..
        } => (value.clone(), mod_revision.to_string(), "kv"),
        KeyState::Deleted(revision) => {
            let value = tr!("keys.history-deleted").to_owned();
            (value, revision.to_string(), "kv gone")
        }
        KeyState::Absent => (tr!("keys.absent").to_owned(), "–".to_owned(), "kv gone"),
    };
    html! {
        <div id={format!("key-{index}")} key={index} role="option" {class} data-key={row.name.clone()}
            aria-selected={open.to_string()} aria-setsize={total.to_string()} aria-posinset={(index + 1).to_string()}
            onclick={on_click(Message::Select(key))}>
            <b>{row.name.clone()}</b><span>{value}</span>
            {view_difference_badge(&row.differing_replicas, names)}
            <i>{revision}</i>
        </div>
    }
}

/// Renders a badge with the IDs of the members that have a different value for a key, or nothing if all agree.
fn view_difference_badge(replicas: &[DifferingReplica], names: &Names) -> Html {
    let lags = replicas.iter().map(|replica| replica.cause);
    let Some(worst) = lags.max_by_key(|lag| *lag as u8) else {
        return Html::default();
    };
    let ids: Vec<String> = replicas.iter().map(|r| r.member.to_string()).collect();
    let labels: Vec<String> = replicas
        .iter()
        .map(|r| describe_difference(r, names))
        .collect();
    let class = match worst {
        DifferenceCause::Conflict => "mark error",
        DifferenceCause::Behind | DifferenceCause::Ahead => "mark warn",
    };
    html! {
        <em {class} title={labels.join("\n")}>
            <span aria-hidden="true">{difference_symbol(worst)}{" "}{ids.join(",")}</span>
            <span class="visually-hidden">{labels.join(". ")}</span>
        </em>
    }
}
