//! The page URL: reads its query parameters and fragment, and changes them through the History API.

use super::{has_window, is_in_iframe, query_selector, window};
use wasm_bindgen::JsValue;
use web_sys::UrlSearchParams;
use web_sys::js_sys::Array;

/// Returns the URL fragment, including the `#`.
fn fragment() -> String {
    window().location().hash().unwrap_or_default()
}

/// Returns the URL fragment if it encodes a shared simulation run.
pub fn linked_run() -> Option<String> {
    let is_other =
        |text: &str| text.starts_with(LESSON_PREFIX) || text.starts_with(INCIDENT_PREFIX);
    Some(fragment()).filter(|text| text.contains("r=") && !is_other(text))
}

/// Returns the URL fragment if it encodes an entire lesson, or else the value of `?lesson=`.
pub fn linked_lesson() -> Option<String> {
    let inline = Some(fragment()).filter(|text| text.starts_with(LESSON_PREFIX));
    inline.or_else(|| query_param("lesson"))
}

/// Returns the full URL if it is a homework submission link.
pub fn linked_submission() -> Option<String> {
    query_param("proofs").filter(|_| fragment().len() > 1)?;
    window().location().href().ok()
}

/// Returns whether the URL links to a shared run or a lesson.
pub fn has_run_or_lesson() -> bool {
    linked_run().or_else(linked_lesson).is_some()
}

/// Returns the encoded incident (parsed etcd logs) in the URL fragment, if any.
pub fn linked_incident() -> Option<String> {
    let code = fragment().strip_prefix(INCIDENT_PREFIX)?.to_owned();
    query_param("incident").map(|_| code)
}

/// Removes the encoded incident (parsed etcd logs) from the URL, so that a reload doesn't reopen it.
pub fn clear_linked_incident() {
    replace_state("?incident");
}

/// Replaces the URL with that of the home page.
pub(crate) fn clear_query_and_fragment() {
    replace_state(&base_url());
}

/// Replaces the URL without adding a history entry.
pub(crate) fn replace_state(url: &str) {
    if let Ok(history) = window().history() {
        // Fails only for pages that have no history.
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(url));
    }
}

/// The prefix of a URL fragment that encodes an incident (parsed etcd logs).
const INCIDENT_PREFIX: &str = "#n=";

/// The prefix of a URL fragment that encodes a lesson.
const LESSON_PREFIX: &str = "#l=";

/// The query parameters that set the initial state of a simulation run or lesson. They are removed from the URL when
/// they become outdated, so that a reload doesn't reapply them.
const STARTUP_PARAMS: [&str; 8] = [
    "lesson", "step", "at", "speed", "play", "compare", "poster", "title",
];

/// Replaces the share link in the URL with `?workbench` (the full simulator), so a reload resumes the autosaved run.
pub fn clear_linked_run() {
    let query = window().location().search().unwrap_or_default();
    if let Ok(parameters) = UrlSearchParams::new_with_str(&query) {
        for name in STARTUP_PARAMS {
            parameters.delete(name);
        }
        parameters.delete("logs");
        parameters.set("workbench", "");
        let query = String::from(parameters.to_string());
        replace_state(&format!("{}?{query}", base_url()));
    }
}

pub fn query_param(name: &str) -> Option<String> {
    let query = window().location().search().ok()?;
    UrlSearchParams::new_with_str(&query).ok()?.get(name)
}

/// Returns all query parameters as name-value pairs, in order.
pub fn query_params() -> Vec<(String, String)> {
    let query = window().location().search().unwrap_or_default();
    let parameters = UrlSearchParams::new_with_str(&query).map(|all| all.entries());
    let pairs = parameters.into_iter().flatten().flatten();
    let pairs = pairs.filter_map(|pair| {
        let pair = Array::from(&pair);
        Some((pair.get(0).as_string()?, pair.get(1).as_string()?))
    });
    pairs.collect()
}

/// Pushes a history entry with a new query string, without reloading the page.
pub fn push_query(query: &str) {
    if let Ok(history) = window().history() {
        // A `file:` or sandboxed page has no history, so its URL stays unchanged.
        let _ = history.push_state_with_url(&JsValue::NULL, "", Some(query));
    }
}

/// Returns the page URL without query and fragment, or a placeholder outside a browser.
pub fn base_url() -> String {
    if !has_window() {
        return "https://example.org/quorum/".to_owned();
    }
    let url = window().location().href().unwrap_or_default();
    let page = url.split(['?', '#']).next();
    page.unwrap_or_default().to_owned()
}

/// Returns the ID of the deployed release, or `None` if the app was built as a single standalone HTML file.
pub(crate) fn release_id() -> Option<String> {
    query_selector("meta[name=release]")?.get_attribute("content")
}

/// Reloads the page, which makes the browser check for a newer `index.html`. If `link` is set, it becomes the URL
/// fragment, so that the simulation run encoded in it opens after the reload.
pub(crate) fn reload(link: Option<&str>) {
    let location = window().location();
    let link = link.map_or_else(fragment, str::to_owned);
    if let Ok(parameters) = UrlSearchParams::new_with_str(&location.search().unwrap_or_default()) {
        // These would move the run back to where the visit began.
        let initial = STARTUP_PARAMS.iter().filter(|name| **name != "lesson");
        initial.for_each(|name| parameters.delete(name));
        replace_state(&format!("?{}{link}", String::from(parameters.to_string())));
    }
    // A sandboxed iframe can't replace its URL.
    if fragment() != link {
        let _ = location.set_hash(&link);
    }
    let _ = location.reload();
}

/// Returns the site's root URL, for links to the static pages of lessons and FAQ entries. Returns `None` if the app was
/// built as a single HTML file, which has no static pages. Also returns `None` in an iframe, where links must stay
/// inside the app.
pub fn static_pages_url() -> Option<String> {
    let home = base_url();
    if has_window() {
        release_id().filter(|_| !is_in_iframe())?;
    }
    let (folder, _) = home.rsplit_once('/')?;
    Some(format!("{folder}/"))
}

/// Returns whether the page URL works only on this computer (`file:` or localhost).
pub fn is_localhost_or_file() -> bool {
    let home = base_url();
    let starts = ["//127.", "//localhost", "file:"];
    starts.iter().any(|start| home.contains(start))
}

/// Opens the app in a new tab, with `link` (a query or fragment) appended to its base URL.
pub fn open_app_in_new_tab(link: &str) {
    // A sandboxed iframe may not be allowed to open tabs.
    let _ = window().open_with_url_and_target(&(base_url() + link), "_blank");
}
