//! The address (URL) of the page: reads its query and its fragment, and changes them without loading the page.

use super::{has_window, is_in_iframe, query_selector, window};
use wasm_bindgen::JsValue;
use web_sys::UrlSearchParams;
use web_sys::js_sys::Array;

/// The fragment of the address, including the `#`.
fn fragment() -> String {
    window().location().hash().unwrap_or_default()
}

/// The fragment, if it is a link to a recorded run.
pub fn linked_run() -> Option<String> {
    let is_other =
        |text: &str| text.starts_with(LESSON_PREFIX) || text.starts_with(INCIDENT_PREFIX);
    Some(fragment()).filter(|text| text.contains("r=") && !is_other(text))
}

/// The lesson of the address: the fragment, if it holds a whole lesson, or else the name in `?lesson=`.
pub fn linked_lesson() -> Option<String> {
    let inline = Some(fragment()).filter(|text| text.starts_with(LESSON_PREFIX));
    inline.or_else(|| query_param("lesson"))
}

/// The whole address, if it is a link to a proof.
pub fn linked_submission() -> Option<String> {
    query_param("proofs").filter(|_| fragment().len() > 1)?;
    window().location().href().ok()
}

/// Whether the address is that of a certain run or lesson.
pub fn has_run_or_lesson() -> bool {
    linked_run().or_else(linked_lesson).is_some()
}

/// The incident that the address holds.
pub fn linked_incident() -> Option<String> {
    let code = fragment().strip_prefix(INCIDENT_PREFIX)?.to_owned();
    query_param("incident").map(|_| code)
}

/// Takes it out of the address: other logs are shown now.
pub fn clear_linked_incident() {
    replace_state("?incident");
}

fn replace_state(url: &str) {
    if let Ok(history) = window().history() {
        // It fails only for pages that have no history.
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(url));
    }
}

/// How a fragment begins that is an incident.
const INCIDENT_PREFIX: &str = "#n=";

/// The start of a fragment that holds a lesson.
const LESSON_PREFIX: &str = "#l=";

/// Parameters that say how a run or a lesson is opened. They no longer apply once somebody works with it.
const STARTUP_PARAMS: [&str; 8] = [
    "lesson", "step", "at", "speed", "play", "compare", "poster", "title",
];

/// Replaces the address of a linked run by that of the workbench. A reload then continues the run that the browser has
/// stored, which soon differs from the linked one.
pub fn clear_linked_run() {
    let query = window().location().search().unwrap_or_default();
    if let Ok(parameters) = UrlSearchParams::new_with_str(&query) {
        STARTUP_PARAMS
            .iter()
            .for_each(|name| parameters.delete(name));
        parameters.set("workbench", "");
        replace_state(&format!(
            "{}?{}",
            base_url(),
            String::from(parameters.to_string())
        ));
    }
}

/// The value of a query parameter.
pub fn query_param(name: &str) -> Option<String> {
    let query = window().location().search().ok()?;
    UrlSearchParams::new_with_str(&query).ok()?.get(name)
}

/// All query parameters, in order.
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

/// Changes the query of the address without loading the page. The browser's Back button leads to the previous address.
pub fn push_query(query: &str) {
    if let Ok(history) = window().history() {
        // A page that is a file, or in a sandbox, has no history: its address stays.
        let _ = history.push_state_with_url(&JsValue::NULL, "", Some(query));
    }
}

/// The address without query and fragment.
pub fn base_url() -> String {
    if !has_window() {
        return "https://example.org/quorum/".to_owned();
    }
    let url = window().location().href().unwrap_or_default();
    let page = url.split(['?', '#']).next();
    page.unwrap_or_default().to_owned()
}

/// Returns the id of the site's release. The single file has none.
pub(crate) fn release_id() -> Option<String> {
    query_selector("meta[name=release]")?.get_attribute("content")
}

/// Reloads the page, which revalidates `index.html`. `link` is the fragment of a run that it opens then.
pub(crate) fn reload(link: Option<&str>) {
    let location = window().location();
    let link = link.map_or_else(fragment, str::to_owned);
    if let Ok(parameters) = UrlSearchParams::new_with_str(&location.search().unwrap_or_default()) {
        // These would move the run back to where the visit began.
        let initial = STARTUP_PARAMS.iter().filter(|name| **name != "lesson");
        initial.for_each(|name| parameters.delete(name));
        replace_state(&format!("?{}{link}", String::from(parameters.to_string())));
    }
    // A sandboxed frame cannot replace its URL.
    if fragment() != link {
        let _ = location.set_hash(&link);
    }
    let _ = location.reload();
}

/// The folder of the site, if lessons and questions have pages of their own there. A page that is a single file has none
/// beside it, and a frame keeps its readers in the program.
pub fn site_root() -> Option<String> {
    let home = base_url();
    if has_window() {
        release_id().filter(|_| !is_in_iframe())?;
    }
    let (folder, _) = home.rsplit_once('/')?;
    Some(format!("{folder}/"))
}

/// Whether only this computer can open the page: it is a file, or served by localhost.
pub fn is_local() -> bool {
    let home = base_url();
    let starts = ["//127.", "//localhost", "file:"];
    starts.iter().any(|start| home.contains(start))
}

/// Opens the page in a new tab, with `link` appended to its address.
pub fn open_in_new_tab(link: &str) {
    // A sandboxed frame may not be allowed to open tabs.
    let _ = window().open_with_url_and_target(&(base_url() + link), "_blank");
}
