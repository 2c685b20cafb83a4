//! The iframe with the script's result. A new script changes only its fragment, so the app in it keeps running.

use super::Message;
use crate::ui::browser::GuestFrame;
use crate::ui::player::dispatcher;
use crate::words::tr;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct PreviewProps {
    pub url: String,
    pub height: u32,
}

#[function_component]
pub fn Preview(props: &PreviewProps) -> Html {
    let node = use_node_ref();
    let guest = use_mut_ref(|| None::<GuestFrame>);
    let first_url = use_memo((), |_| props.url.clone());
    let iframe = node.clone();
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
