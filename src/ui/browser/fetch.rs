//! Fetches text files, such as lessons, from the app's own origin.

use super::url::release_id;
use super::{query_selector, window};
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use web_sys::{Url, XmlHttpRequest, js_sys::Error};
use yew::Callback;

/// Fetches a same-origin `url`, relative to the page, and emits its text. The error is an HTTP status, an exception
/// message, or empty if there was no response.
pub(crate) fn fetch_text(url: &str, on_load: Callback<Result<String, String>>) {
    if let Err(error) = send_request(url, on_load.clone()) {
        let message = error.dyn_ref::<Error>().map(Error::message);
        on_load.emit(Err(message.map(String::from).unwrap_or_default()));
    }
}

fn send_request(url: &str, on_load: Callback<Result<String, String>>) -> Result<(), JsValue> {
    // The single-file build inlines the files in `<script>` elements.
    let block = query_selector(&format!("script[data-src='{url}']"));
    let inline = block.and_then(|block| block.text_content());
    if let Some(text) = inline.filter(|text| !text.is_empty()) {
        on_load.emit(Ok(text));
        return Ok(());
    }
    // Lessons and FAQ entries are served as `.txt`: `scripts/publish.mjs` says why.
    let is_published = |file: &&str| file.starts_with("lessons/") || file.starts_with("questions/");
    let lesson = url.strip_suffix(".md").filter(is_published);
    // The release ID in the URL keeps caches from pairing this Wasm module with the text of an earlier release.
    let query = release_id().map_or_else(String::new, |id| format!("?release={id}"));
    let url = lesson.map_or(url.to_owned(), |file| format!("{file}.txt{query}"));
    let page = Url::new(&window().location().href()?)?;
    let url = Url::new_with_base(&url, &page.href())?;
    if url.origin() != page.origin() {
        return Err(Error::new(&url.origin()).into());
    }
    let request = XmlHttpRequest::new()?;
    request.open("GET", &url.href())?;
    let ended = request.clone();
    let callback = Closure::once_into_js(move || {
        let text = ended.response_text().ok().flatten();
        on_load.emit(match ended.status() {
            Ok(200..300) => Ok(text.unwrap_or_default()),
            Ok(status @ 1..) => Err(status.to_string()),
            _ => Err(String::new()),
        });
    });
    request.set_onloadend(Some(callback.unchecked_ref()));
    request.send()
}
