//! The list of keys. It is as high as all of them, but only the visible rows exist.

use super::Message;
use super::labels::{describe_lag, lag_symbol};
use crate::ui::browser;
use crate::ui::components::on_click;
use crate::ui::player::dispatcher;
use crate::ui::scheduler::Shared;
use crate::view::Names;
use crate::view::inspector::keys::{DifferingReplica, KeyRow, KeyState, KeysView, Lag};
use crate::words::tr;
use web_sys::Element;
use yew::prelude::*;

/// The height of a row, in CSS pixels; the style sheet agrees.
const ROW_HEIGHT_PX: i32 = 26;

/// A row that the list has to scroll to.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct ScrollRequest {
    /// The index of the row.
    pub row: usize,
    /// Counts the requests: the same row may have been scrolled away, and be wanted again.
    generation: u32,
}

impl ScrollRequest {
    /// Scrolls to this row, also if it was the last one.
    pub fn scroll_to(&mut self, row: usize) {
        self.row = row;
        self.generation = self.generation.wrapping_add(1);
    }
}

#[derive(Properties, PartialEq)]
pub struct KeyListProps {
    pub view: Shared<KeysView>,
    pub names: Shared<Names>,
    pub scroll: ScrollRequest,
}

#[function_component]
pub fn KeyList(props: &KeyListProps) -> Html {
    let KeyListProps {
        view,
        names,
        scroll: reveal,
    } = props;
    let node = use_node_ref();
    let list = node.clone();
    use_effect_with(*reveal, move |reveal| {
        if let Some(list) = list.cast::<Element>() {
            browser::scroll_range_into_view(
                &list,
                reveal.row as i32 * ROW_HEIGHT_PX,
                ROW_HEIGHT_PX,
            );
        }
    });
    let onscroll = dispatcher().reform(|event: Event| {
        let list = event.target_unchecked_into::<Element>();
        let rows = |pixels: i32| usize::try_from(pixels / ROW_HEIGHT_PX).unwrap_or(0);
        Message::Scrolled(rows(list.scroll_top()), rows(list.client_height()))
    });
    let open = view.open.as_ref().and_then(|open| open.place);
    let indexes = view.first..;
    let rows = indexes.zip(&view.rows).map(|(index, row)| {
        let open = open == Some(index);
        self::view_row((index, view.total), row, open, names)
    });
    let member = names.member(view.member);
    let (height, above) = (
        view.total as i32 * ROW_HEIGHT_PX,
        view.first as i32 * ROW_HEIGHT_PX,
    );
    html! {
        <div id="key-list" class="keys-list" role="listbox" tabindex="0" ref={node}
            aria-label={tr!("keys.list", member = member)}
            aria-activedescendant={open.map(|index| format!("key-{index}"))} {onscroll} onkeydown={on_keydown}>
            <div style={format!("height:{height}px;padding-block-start:{above}px")}>{for rows}</div>
        </div>
    }
}

/// The keys of the keyboard go through the list.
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

/// The row at index `index` of `total`. A click opens its key, or closes it.
fn view_row((index, total): (usize, usize), row: &KeyRow, open: bool, names: &Names) -> Html {
    let key = (!open).then(|| row.key.clone());
    let (value, revision, class) = match &row.here {
        KeyState::There {
            value, modified, ..
        } => (value.clone(), modified.to_string(), "kv"),
        KeyState::Deleted(revision) => {
            let value = tr!("keys.history-deleted").to_owned();
            (value, revision.to_string(), "kv gone")
        }
        KeyState::Absent => {
            let value = tr!("keys.absent").to_owned();
            (value, "–".to_owned(), "kv gone")
        }
    };
    html! {
        <div id={format!("key-{index}")} key={index} role="option" {class} data-key={row.name.clone()}
            aria-selected={open.to_string()} aria-setsize={total.to_string()} aria-posinset={(index + 1).to_string()}
            onclick={on_click(Message::Select(key))}>
            <b>{row.name.clone()}</b><span>{value}</span>
            {view_lag_badge(&row.elsewhere, names)}
            <i>{revision}</i>
        </div>
    }
}

/// A short mark that names the members whose value differs.
fn view_lag_badge(elsewhere: &[DifferingReplica], names: &Names) -> Html {
    let lags = elsewhere.iter().map(|other| other.lag);
    let Some(worst) = lags.max_by_key(|lag| *lag as u8) else {
        return Html::default();
    };
    let ids: Vec<String> = elsewhere.iter().map(|o| o.member.to_string()).collect();
    let labels: Vec<String> = elsewhere
        .iter()
        .map(|other| describe_lag(other, names))
        .collect();
    let class = match worst {
        Lag::Conflict => "mark error",
        Lag::Behind | Lag::Ahead => "mark warn",
    };
    html! {
        <em {class} title={labels.join("\n")}>
            <span aria-hidden="true">{lag_symbol(worst)}{" "}{ids.join(",")}</span>
            <span class="visually-hidden">{labels.join(". ")}</span>
        </em>
    }
}
