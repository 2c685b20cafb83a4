//! The inspector's tab bar.

use super::Message;
use crate::ui::browser::SizeObserver;
use crate::ui::components::tab_button;
use crate::ui::player::{PageArea, ViewId, dispatcher};
use quorum_words::tr;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct TabsProps {
    pub active_page: ViewId,
    /// The label of the inspector's first tab, which shows the selected object: a member's name, for example.
    pub selection_label: String,
}

/// The inspector's tab bar. It also reports the inspector as hidden while the bar's width is 0 (its drawer is closed).
#[function_component]
pub(crate) fn Tabs(props: &TabsProps) -> Html {
    let node = use_node_ref();
    let tabs = node.clone();
    use_effect_with((), move |()| {
        let on_resize = move |width, _| dispatcher().emit(Message::SetVisible(width > 0.0));
        let observer = tabs.cast().map(|tabs| SizeObserver::new(tabs, on_resize));
        move || drop(observer)
    });
    let tabs = ViewId::in_area(PageArea::Inspector).map(|page| {
        let name = match page {
            ViewId::Selected => props.selection_label.clone(),
            _ => tr(page.info().title).to_owned(),
        };
        tab_button(page, props.active_page == page, name)
    });
    html! {
        <div class="tabs" role="tablist" aria-label={tr!("why.tabs")} ref={node}>
            {for tabs}
        </div>
    }
}
