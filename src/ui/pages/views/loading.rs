//! The notices about Wasm chunks that are loading, or have failed to.

use crate::ui::browser::click_static_button;
use crate::ui::components::button;
use crate::ui::layout;
use crate::ui::pages::Page;
use crate::ui::pages::chunks::needs::blocking_chunks;
use crate::ui::player::Chunk;
use quorum_words::tr;
use yew::prelude::*;

/// Calls `render` if `chunk` is loaded, and otherwise renders a loading placeholder.
pub(crate) fn view_when_loaded(page: &Page, chunk: Chunk, render: fn(&Page) -> Html) -> Html {
    if chunk.is_loaded() {
        render(page)
    } else {
        html! { <div class="chunk-place" role="status">{view_chunk_status(page, &[chunk])}</div> }
    }
}

/// Renders the loading banner while the route or a deferred message waits for a Wasm chunk.
pub(crate) fn view_loading_banner(page: &Page) -> Html {
    let chunks = blocking_chunks(page);
    html! {
        if !chunks.is_empty() {
            <div class="address-note chunk-note" role="status">
                {view_chunk_status(page, &chunks)}
                if page.is_route_loaded() && page.navigator.awaited_chunk().is_loaded() { {button("btn", tr!("new.cancel"), layout::Message::Escape)} }
            </div>
        }
    }
}

/// Renders a loading notice, or an error with retry and reload buttons if any of `chunks` failed to load.
fn view_chunk_status(page: &Page, chunks: &[Chunk]) -> Html {
    if chunks
        .iter()
        .any(|chunk| page.chunk_queue.has_failed(*chunk))
    {
        html! {
            <>
                <p>{tr!("chunk.failed")}</p>
                {button("btn", tr!("chunk.again"), layout::Message::RetryChunks)}
                <button type="button" class="btn" onclick={|_| click_static_button("reload")}>{tr!("chunk.reload")}</button>
            </>
        }
    } else {
        html! { <p>{tr!("chunk.loading")}</p> }
    }
}
