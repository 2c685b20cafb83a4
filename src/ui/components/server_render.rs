//! Server-side rendering of `Html` to a string, for the prerenderer and for tests.

use yew::prelude::*;

#[derive(Properties, PartialEq)]
struct HtmlWrapperProps {
    html: Html,
}

/// A wrapper component for arbitrary `Html`, because Yew's server renderer accepts only components.
#[function_component]
fn HtmlWrapper(props: &HtmlWrapperProps) -> Html {
    props.html.clone()
}

pub(crate) async fn render_to_string(html: Html) -> String {
    let renderer = yew::LocalServerRenderer::<HtmlWrapper>::with_props(HtmlWrapperProps { html });
    renderer.hydratable(false).render().await
}
