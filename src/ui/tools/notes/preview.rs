//! The iframe with the script's result. A new script changes only its fragment, so the app in it keeps running.

use super::Message;
use crate::ui::browser::{GuestFrame, scroll_into_view};
use crate::ui::player::dispatcher;
use quorum_words::tr;
use yew::prelude::*;

/// The step that the author last asked to see. Each request differs from the one before, even for the same step.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct StepRequest {
    step: usize,
    generation: u32,
}

impl StepRequest {
    pub(crate) fn next(self, step: usize) -> StepRequest {
        let generation = self.generation.wrapping_add(1);
        StepRequest { step, generation }
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct PreviewProps {
    pub url: String,
    pub height: u32,
    pub step_request: StepRequest,
}

#[function_component]
pub(crate) fn Preview(props: &PreviewProps) -> Html {
    let node = use_node_ref();
    let guest = use_mut_ref(|| None::<GuestFrame>);
    let first_url = use_memo((), |_| props.url.clone());
    let (iframe, shown, connected) = (node.clone(), node.clone(), guest.clone());
    // This effect comes first, so a new iframe has no guest yet and ignores an earlier request.
    use_effect_with(props.step_request, move |request| {
        if let Some(guest) = &*connected.borrow() {
            guest.show_step(request.step);
            shown.cast().inspect(scroll_into_view);
        }
    });
    use_effect_with(props.url.clone(), move |url| {
        let mut guest = guest.borrow_mut();
        match &*guest {
            Some(guest) => guest.replace_url(url),
            None => {
                let on_height = |height| dispatcher().emit(Message::PreviewResized(height));
                *guest = iframe.cast().and_then(|it| GuestFrame::new(&it, on_height));
            }
        }
    });
    html! {
        <iframe ref={node} src={(*first_url).clone()} title={tr!("embed.preview")} height={props.height.to_string()} allow="fullscreen" />
    }
}
