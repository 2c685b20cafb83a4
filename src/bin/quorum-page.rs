//! The entry points of the Wasm module. `start/program.js` calls `begin` to start the web app.

/// Loads the named Wasm chunks and mounts the Yew app. Returns `false` if a chunk failed to load.
#[cfg(target_arch = "wasm32")]
#[wasm_bindgen::prelude::wasm_bindgen]
pub async fn begin(chunks: Vec<String>) -> bool {
    let is_loaded = quorum::ui::load(&chunks).await;
    if is_loaded {
        quorum::ui::run();
    }
    is_loaded
}

/// Renders the static parts of the site. The build calls it under Node: see `scripts/prerender.mjs`.
#[cfg(target_arch = "wasm32")]
#[wasm_bindgen::prelude::wasm_bindgen]
pub async fn prerender(input: String) -> Result<String, String> {
    quorum::ui::prerender::prerender(input).await
}

fn main() {}
