//! The place of a figure on the stage, which reports its size.

use super::Message;
use crate::ui::browser::SizeObserver;
use crate::ui::player::dispatcher;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct MeasuredProps {
    /// The accessible name.
    pub name: &'static str,
    pub children: Html,
}

#[derive(Default)]
pub(crate) struct Measured {
    node: NodeRef,
    observer: Option<SizeObserver>,
}

impl Component for Measured {
    type Message = ();
    type Properties = MeasuredProps;

    fn create(_: &Context<Self>) -> Self {
        Measured::default()
    }

    fn rendered(&mut self, _: &Context<Self>, first: bool) {
        if first && let Some(element) = self.node.cast::<Element>() {
            let report = |width, height| dispatcher().emit(Message::Resized(width, height));
            self.observer = Some(SizeObserver::for_drawing(element, report));
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        html! { <section class="figure-view" ref={&self.node} aria-label={ctx.props().name}>{ctx.props().children.clone()}</section> }
    }
}
