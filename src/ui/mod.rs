//! The Yew app. It renders the view models of [`quorum_view`], and turns user input into actions on the simulation.
//!
//! | in Yew's terms | here |
//! |---|---|
//! | the root component | [`app::App`], which keeps the app's state in a [`pages::Page`] |
//! | the router | [`router::Location`], which converts between URLs and routes |
//! | routes | the implementations of [`pages::Route`] |
//! | panels, with `Message`, `update` and `view` | [`tools`]. `Page` owns their state, so that it outlives a closed panel |
//! | shared state | [`player::Player`]: the session, playback and selection |
//! | `link.callback` | [`player::dispatcher`], which reaches the root from anywhere, without callbacks in props |
//! | stateless components | props structs that implement [`scheduler::Memo`]. Stateful ones are ordinary Yew components |
//! | reusable markup | [`components`], and the `view_*` functions |
//!
//! A user's message re-renders the app as usual. Playback doesn't: [`scheduler`] explains why. `Page` queues effects
//! for `App` instead of calling browser APIs, so most UI tests run natively.
//!
//! `ARCHITECTURE.md` lists the layers, and `tests/browser/selectors.md` the markup that tests rely on.

mod app;
mod browser;
mod components;
mod layout;
mod pages;
mod player;
mod prerender;
mod router;
mod scheduler;
mod storage;
mod tools;

use wasm_bindgen::prelude::wasm_bindgen;

/// Loads the named Wasm chunks and starts the app. Ignores unknown names. Returns `false` if a chunk failed to load.
/// `start/program.js` calls it.
#[wasm_bindgen]
#[allow(unreachable_pub, reason = "JavaScript calls it")]
pub async fn begin(chunks: Vec<String>) -> bool {
    for chunk in chunks
        .iter()
        .filter_map(|name| player::Chunk::from_name(name))
    {
        chunk.load().await;
        if !chunk.is_loaded() {
            return false;
        }
    }
    mount();
    true
}

/// Renders the static parts of the site. The build calls it under Node: see `scripts/prerender.mjs`.
#[wasm_bindgen]
#[allow(unreachable_pub, reason = "JavaScript calls it")]
pub async fn prerender(input: String) -> Result<String, String> {
    prerender::prerender(input).await
}

/// Mounts the Yew app on the element `#app`. In a Web Worker, which has no `window`, runs the worker's task instead.
fn mount() {
    let Some(window) = web_sys::window() else {
        return browser::run_worker(pages::chunks::workbench::run_worker_task);
    };
    let document = window.document();
    if let Some(root) = document.and_then(|document| document.get_element_by_id("app")) {
        yew::Renderer::<app::App>::with_root(root).render();
    }
}
