//! The list of keys. It is as high as all of them, but only the visible rows exist.

use super::Message;
use super::wording::{lag, sign};
use crate::ui::browser;
use crate::ui::elements::click;
use crate::ui::pace::Shared;
use crate::ui::run::ask;
use crate::view::Names;
use crate::view::inspector::keys::{DifferingReplica, KeyRow, KeyState, KeysView, Lag};
use crate::words::tr;
use web_sys::Element;
use yew::prelude::*;

/// The height of a row, in CSS pixels; the style sheet agrees.
const ROW: i32 = 26;

/// A row that the list has to scroll to.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Reveal {
    /// The index of the row.
    pub row: usize,
    /// Counts the requests: the same row may have been scrolled away, and be wanted again.
    times: u32,
}

impl Reveal {
    /// Scrolls to this row, also if it was the last one.
    pub fn again(&mut self, row: usize) {
        self.row = row;
        self.times = self.times.wrapping_add(1);
    }
}

#[derive(Properties, PartialEq)]
pub struct ListProps {
    pub view: Shared<KeysView>,
    pub names: Shared<Names>,
    pub reveal: Reveal,
}

#[function_component]
pub fn List(props: &ListProps) -> Html {
    let ListProps {
        view,
        names,
        reveal,
    } = props;
    let node = use_node_ref();
    let list = node.clone();
    use_effect_with(*reveal, move |reveal| {
        if let Some(list) = list.cast::<Element>() {
            browser::reveal(&list, reveal.row as i32 * ROW, ROW);
        }
    });
    let onscroll = ask().reform(|event: Event| {
        let list = event.target_unchecked_into::<Element>();
        let rows = |pixels: i32| usize::try_from(pixels / ROW).unwrap_or(0);
        Message::Scroll(rows(list.scroll_top()), rows(list.client_height()))
    });
    let open = view.open.as_ref().and_then(|open| open.place);
    let places = view.first..;
    let rows = places.zip(&view.rows).map(|(place, row)| {
        let open = open == Some(place);
        self::row((place, view.total), row, open, names)
    });
    let member = names.member(view.member);
    let (height, above) = (view.total as i32 * ROW, view.first as i32 * ROW);
    html! {
        <div id="key-list" class="keys-list" role="listbox" tabindex="0" ref={node}
            aria-label={tr!("keys.list", member = member)}
            aria-activedescendant={open.map(|place| format!("key-{place}"))} {onscroll} onkeydown={press}>
            <div style={format!("height:{height}px;padding-block-start:{above}px")}>{for rows}</div>
        </div>
    }
}

/// The keys of the keyboard go through the list.
fn press(event: KeyboardEvent) {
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
    ask().emit(Message::Move(rows));
}

/// The row at index `place` of `total`. A click opens its key, or closes it.
fn row((place, total): (usize, usize), row: &KeyRow, open: bool, names: &Names) -> Html {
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
        <div id={format!("key-{place}")} key={place} role="option" {class} data-key={row.name.clone()}
            aria-selected={open.to_string()} aria-setsize={total.to_string()} aria-posinset={(place + 1).to_string()}
            onclick={click(Message::Open(key))}>
            <b>{row.name.clone()}</b><span>{value}</span>
            {mark(&row.elsewhere, names)}
            <i>{revision}</i>
        </div>
    }
}

/// A short mark that names the members whose value differs.
fn mark(elsewhere: &[DifferingReplica], names: &Names) -> Html {
    let lags = elsewhere.iter().map(|other| other.lag);
    let Some(worst) = lags.max_by_key(|lag| *lag as u8) else {
        return Html::default();
    };
    let ids: Vec<String> = elsewhere.iter().map(|o| o.member.to_string()).collect();
    let said: Vec<String> = elsewhere.iter().map(|other| lag(other, names)).collect();
    let class = match worst {
        Lag::Conflict => "mark error",
        Lag::Behind | Lag::Ahead => "mark warn",
    };
    html! {
        <em {class} title={said.join("\n")}>
            <span aria-hidden="true">{sign(worst)}{" "}{ids.join(",")}</span>
            <span class="visually-hidden">{said.join(". ")}</span>
        </em>
    }
}
