//! The page URL: reads it, and changes it through the History API. `router` interprets it.

use super::{has_window, is_in_iframe, query_selector, window};
use wasm_bindgen::JsValue;

pub(crate) fn current_url() -> String {
    window().location().href().unwrap_or_default()
}

/// Sets the query and the fragment without reloading, in a new history entry if `is_new_entry`.
pub(crate) fn set_url(url: &str, is_new_entry: bool) {
    let url = base_url() + url;
    // A sandboxed page may not change its URL.
    let _ = window().history().and_then(|history| {
        if is_new_entry {
            history.push_state_with_url(&JsValue::NULL, "", Some(&url))
        } else {
            history.replace_state_with_url(&JsValue::NULL, "", Some(&url))
        }
    });
}

/// Reloads the page with this query and fragment, which makes the browser check for a newer `index.html`.
pub(crate) fn reload(url: &str) {
    set_url(url, false);
    let location = window().location();
    // A sandboxed page can still set its fragment.
    if let Some((_, fragment)) = url.split_once('#')
        && !current_url().ends_with(fragment)
    {
        let _ = location.set_hash(fragment);
    }
    let _ = location.reload();
}

/// Returns the page URL without query and fragment, or a placeholder outside a browser.
pub(crate) fn base_url() -> String {
    if !has_window() {
        return "https://example.org/quorum/".to_owned();
    }
    let url = current_url();
    let page = url.split(['?', '#']).next();
    page.unwrap_or_default().to_owned()
}

/// Returns the ID of the deployed release, or `None` if the app was built as a single standalone HTML file.
pub(crate) fn release_id() -> Option<String> {
    query_selector("meta[name=release]")?.get_attribute("content")
}

/// Returns the site's root URL, for links to the static pages of lessons and FAQ entries. Returns `None` if the app was
/// built as a single HTML file, which has no static pages. Also returns `None` in an iframe, where links must stay
/// inside the app.
pub(crate) fn static_pages_url() -> Option<String> {
    let home = base_url();
    if has_window() {
        release_id().filter(|_| !is_in_iframe())?;
    }
    let (folder, _) = home.rsplit_once('/')?;
    Some(format!("{folder}/"))
}

/// Returns whether the page URL works only on this computer (`file:` or localhost).
pub(crate) fn is_localhost_or_file() -> bool {
    let home = base_url();
    let starts = ["//127.", "//localhost", "//[::1]", "//0.0.0.0", "file:"];
    starts.iter().any(|start| home.contains(start))
}

/// Returns whether the app is `quorum.html`, which can't rely on the site's other files.
pub(crate) fn is_single_file() -> bool {
    has_window() && release_id().is_none()
}

/// Returns whether the app is in an iframe with an opaque origin. Its sandbox may block downloads without any error.
pub(crate) fn is_sandboxed() -> bool {
    has_window() && is_in_iframe() && window().origin() == "null"
}

/// Opens the app in a new tab, with `link` (a query or fragment) appended to its base URL. Returns `false` if that is blocked.
pub(crate) fn open_app_in_new_tab(link: &str) -> bool {
    matches!(
        window().open_with_url_and_target(&(base_url() + link), "_blank"),
        Ok(Some(_))
    )
}
