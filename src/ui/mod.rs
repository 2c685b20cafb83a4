//! The Yew app. It renders the view models of [`crate::view`], and turns user input into actions on the simulation.
//!
//! The public API is [`run`] and [`load`]. The submodules are the app's implementation, and may change in any release.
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

pub mod app;
pub mod browser;
pub mod components;
pub mod layout;
pub mod pages;
pub mod player;
pub mod prerender;
pub mod router;
pub mod scheduler;
pub mod storage;
pub mod tools;

/// Mounts the Yew app on the element `#app`. In a Web Worker, which has no `window`, runs the worker's task instead.
pub fn run() {
    let Some(window) = web_sys::window() else {
        return browser::run_worker(pages::chunks::workbench::run_worker_task);
    };
    let document = window.document();
    if let Some(root) = document.and_then(|document| document.get_element_by_id("app")) {
        yew::Renderer::<app::App>::with_root(root).render();
    }
}

/// Loads the named Wasm chunks; call it before [`run()`]. Ignores unknown names. Returns `false` if a chunk fails to
/// load.
pub async fn load(names: &[String]) -> bool {
    let names = names.iter();
    for chunk in names.filter_map(|name| player::Chunk::from_name(name)) {
        chunk.load().await;
        if !chunk.is_loaded() {
            return false;
        }
    }
    true
}
