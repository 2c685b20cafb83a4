//! The tabs of the inspector, one per page.

use super::Message;
use crate::ui::browser::SizeWatch;
use crate::ui::elements::tab;
use crate::ui::run::{Area, ViewId, ask};
use crate::words::tr;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct TabsProps {
    /// The open page.
    pub page: ViewId,
    /// The name of the selected thing.
    pub selected: String,
}

/// The tabs also report whether the inspector is visible: in a closed drawer they have no size.
#[function_component]
pub fn Tabs(props: &TabsProps) -> Html {
    let node = use_node_ref();
    let tabs = node.clone();
    use_effect_with((), move |()| {
        let tell = move |width, _| ask().emit(Message::Seen(width > 0.0));
        let watch = tabs.cast().map(|tabs| SizeWatch::new(tabs, tell));
        move || drop(watch)
    });
    let tabs = ViewId::of(Area::Inspector).map(|page| {
        let name = match page {
            ViewId::Selected => props.selected.clone(),
            _ => tr(page.row().title).to_owned(),
        };
        tab(page, props.page == page, name)
    });
    html! {
        <div class="tabs" role="tablist" aria-label={tr!("why.tabs")} ref={node}>
            {for tabs}
        </div>
    }
}
