//! Rendering to HTML text, for the prerenderer and for tests.

use yew::prelude::*;

#[derive(Properties, PartialEq)]
struct FragmentProps {
    html: Html,
}

/// Yew renders only components, so this wraps any `Html` in one.
#[function_component]
fn Fragment(props: &FragmentProps) -> Html {
    props.html.clone()
}

pub(crate) async fn render_to_string(html: Html) -> String {
    let renderer = yew::LocalServerRenderer::<Fragment>::with_props(FragmentProps { html });
    renderer.hydratable(false).render().await
}
