//! Loading texts from the page's own site.

use super::url::release_id;
use super::{query_selector, window};
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use web_sys::{Url, XmlHttpRequest};
use yew::Callback;

/// Loads a text and calls `on_load` with it, or with an HTTP status or error message, which is empty if nobody answered.
/// `url` is relative to the page; other origins are refused.
pub fn fetch_text(url: &str, on_load: Callback<Result<String, String>>) {
    let failed = |error: JsValue| {
        let message = error
            .dyn_ref::<web_sys::js_sys::Error>()
            .map(|error| error.message());
        message.map(String::from).unwrap_or_default()
    };
    if let Err(error) = send_request(url, on_load.clone()).map_err(failed) {
        on_load.emit(Err(error));
    }
}

fn send_request(url: &str, on_load: Callback<Result<String, String>>) -> Result<(), JsValue> {
    // In a page that is a single file, the texts are in `<script>` elements.
    let block = query_selector(&format!("script[data-src='{url}']"));
    if let Some(text) = block
        .and_then(|block| block.text_content())
        .filter(|text| !text.is_empty())
    {
        on_load.emit(Ok(text));
        return Ok(());
    }
    // Lessons of the course and questions have another extension on the server: `published` in scripts/ says why.
    let is_published = |file: &&str| file.starts_with("lessons/") || file.starts_with("questions/");
    let lesson = url.strip_suffix(".md").filter(is_published);
    // With the release in the URL, no cache can pair this module with the text of an earlier one.
    let query = release_id()
        .map(|id| format!("?release={id}"))
        .unwrap_or_default();
    let url = lesson.map_or(url.to_owned(), |file| format!("{file}.txt{query}"));
    let page = Url::new(&window().location().href()?)?;
    let url = Url::new_with_base(&url, &page.href())?;
    if url.origin() != page.origin() {
        return Err(web_sys::js_sys::Error::new(&url.origin()).into());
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
