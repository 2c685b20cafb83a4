//! The scroll container of the *Logs* view. It reports its size and scroll offset, and handles the events of the cells.

use super::super::{Message, cell_events};
use crate::ui::browser::SizeObserver;
use crate::ui::player::dispatcher;
use quorum_raft::NodeId;
use quorum_words::tr;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct ScrollerProps {
    pub selected: NodeId,
    /// The last index of each collapsed range, and the index to which a click on it moves.
    pub pages: Vec<(u64, u64)>,
    pub children: Html,
}

#[derive(Default)]
pub(crate) struct Scroller {
    node: NodeRef,
    observer: Option<SizeObserver>,
}

impl Component for Scroller {
    type Message = ();
    type Properties = ScrollerProps;

    fn create(_: &Context<Self>) -> Self {
        Scroller::default()
    }

    fn rendered(&mut self, _: &Context<Self>, first: bool) {
        if first && let Some(element) = self.node.cast::<Element>() {
            dispatcher().emit(Message::Scrolled(0));
            let report = |width, height| dispatcher().emit(Message::Resized(width, height));
            // The parent's size doesn't depend on a scroll bar.
            self.observer = element
                .parent_element()
                .map(|parent| SizeObserver::for_drawing(parent, report));
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (selected, pages) = (ctx.props().selected, ctx.props().pages.clone());
        let expand = dispatcher().reform(move |last: u64| {
            Message::MoveTo(pages.iter().find(|it| it.0 == last).map(|it| it.1))
        });
        let onclick = cell_events::on_click(expand.clone());
        let onscroll = dispatcher().reform(|event: Event| {
            Message::Scrolled(event.target_unchecked_into::<Element>().scroll_top().max(0) as u32)
        });
        let onkeydown = move |event: KeyboardEvent| {
            // Outside the cells, the left and right arrow keys step through the run.
            if event
                .target_unchecked_into::<Element>()
                .has_attribute("data-index")
                || event.key() == "ArrowDown"
            {
                cell_events::handle_key_down(&event, selected, &expand);
            }
        };
        html! {
            <div class="scroller" ref={&self.node} tabindex="0" role="group" aria-label={tr!("logs.title")} {onscroll} {onclick} {onkeydown}>
                {ctx.props().children.clone()}
            </div>
        }
    }
}
