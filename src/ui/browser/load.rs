//! Loading texts from the page's own site.

use super::address::release;
use super::{find, window};
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use web_sys::{Url, XmlHttpRequest};
use yew::Callback;

/// Loads a text and calls `tell` with it, or with an HTTP status or error message, which is empty if nobody answered.
/// `address` is relative to the page; other origins are refused.
pub fn load_text(address: &str, tell: Callback<Result<String, String>>) {
    let failed = |error: JsValue| {
        let message = error
            .dyn_ref::<web_sys::js_sys::Error>()
            .map(|error| error.message());
        message.map(String::from).unwrap_or_default()
    };
    if let Err(why) = begin(address, tell.clone()).map_err(failed) {
        tell.emit(Err(why));
    }
}

fn begin(address: &str, tell: Callback<Result<String, String>>) -> Result<(), JsValue> {
    // In a page that is a single file, the texts are in `<script>` elements.
    let block = find(&format!("script[data-src='{address}']"));
    if let Some(text) = block
        .and_then(|block| block.text_content())
        .filter(|text| !text.is_empty())
    {
        tell.emit(Ok(text));
        return Ok(());
    }
    // Lessons of the course and questions have another extension on the server: `published` in scripts/ says why.
    let is_published = |file: &&str| file.starts_with("lessons/") || file.starts_with("questions/");
    let lesson = address.strip_suffix(".md").filter(is_published);
    // With the release in the URL, no cache can pair this module with the text of an earlier one.
    let query = release()
        .map(|id| format!("?release={id}"))
        .unwrap_or_default();
    let address = lesson.map_or(address.to_owned(), |file| format!("{file}.txt{query}"));
    let page = Url::new(&window().location().href()?)?;
    let address = Url::new_with_base(&address, &page.href())?;
    if address.origin() != page.origin() {
        return Err(web_sys::js_sys::Error::new(&address.origin()).into());
    }
    let request = XmlHttpRequest::new()?;
    request.open("GET", &address.href())?;
    let ended = request.clone();
    let callback = Closure::once_into_js(move || {
        let text = ended.response_text().ok().flatten();
        tell.emit(match ended.status() {
            Ok(200..300) => Ok(text.unwrap_or_default()),
            Ok(status @ 1..) => Err(status.to_string()),
            _ => Err(String::new()),
        });
    });
    request.set_onloadend(Some(callback.unchecked_ref()));
    request.send()
}
