//! The address (URL) of the page: reads its query and its fragment, and changes them without loading the page.

use super::{find, is_framed, is_page, window};
use wasm_bindgen::JsValue;
use web_sys::UrlSearchParams;
use web_sys::js_sys::Array;

/// The fragment of the address, including the `#`.
fn fragment() -> String {
    window().location().hash().unwrap_or_default()
}

/// The fragment, if it is a link to a recorded run.
pub fn linked_run() -> Option<String> {
    let is_other = |text: &str| text.starts_with(LESSON) || text.starts_with(INCIDENT);
    Some(fragment()).filter(|text| text.contains("r=") && !is_other(text))
}

/// The lesson of the address: the fragment, if it holds a whole lesson, or else the name in `?lesson=`.
pub fn lesson() -> Option<String> {
    let held = Some(fragment()).filter(|text| text.starts_with(LESSON));
    held.or_else(|| parameter("lesson"))
}

/// The whole address, if it is a link to a proof.
pub fn linked_proof() -> Option<String> {
    parameter("proofs").filter(|_| fragment().len() > 1)?;
    window().location().href().ok()
}

/// Whether the address is that of a certain run or lesson.
pub fn names_run() -> bool {
    linked_run().or_else(lesson).is_some()
}

/// The incident that the address holds.
pub fn linked_incident() -> Option<String> {
    let code = fragment().strip_prefix(INCIDENT)?.to_owned();
    parameter("incident").map(|_| code)
}

/// Takes it out of the address: other logs are shown now.
pub fn leave_incident() {
    replace("?incident");
}

fn replace(address: &str) {
    if let Ok(history) = window().history() {
        // It fails only for pages that have no history.
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(address));
    }
}

/// How a fragment begins that is an incident.
const INCIDENT: &str = "#n=";

/// The start of a fragment that holds a lesson.
const LESSON: &str = "#l=";

/// Parameters that say how a run or a lesson is opened. They no longer apply once somebody works with it.
const BEGINNING: [&str; 8] = [
    "lesson", "step", "at", "speed", "play", "compare", "poster", "title",
];

/// Replaces the address of a linked run by that of the workbench. A reload then continues the run that the browser has
/// stored, which soon differs from the linked one.
pub fn leave_linked_run() {
    let query = window().location().search().unwrap_or_default();
    if let Ok(parameters) = UrlSearchParams::new_with_str(&query) {
        BEGINNING.iter().for_each(|name| parameters.delete(name));
        parameters.set("workbench", "");
        replace(&format!(
            "{}?{}",
            home(),
            String::from(parameters.to_string())
        ));
    }
}

/// The value of a query parameter.
pub fn parameter(name: &str) -> Option<String> {
    let query = window().location().search().ok()?;
    UrlSearchParams::new_with_str(&query).ok()?.get(name)
}

/// All query parameters, in order.
pub fn parameters() -> Vec<(String, String)> {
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
pub fn go_to(query: &str) {
    if let Ok(history) = window().history() {
        // A page that is a file, or in a sandbox, has no history: its address stays.
        let _ = history.push_state_with_url(&JsValue::NULL, "", Some(query));
    }
}

/// The address without query and fragment.
pub fn home() -> String {
    if !is_page() {
        return "https://example.org/quorum/".to_owned();
    }
    let address = window().location().href().unwrap_or_default();
    let page = address.split(['?', '#']).next();
    page.unwrap_or_default().to_owned()
}

/// Returns the id of the site's release. The single file has none.
pub(crate) fn release() -> Option<String> {
    find("meta[name=release]")?.get_attribute("content")
}

/// Reloads the page, which revalidates `index.html`. `link` is the fragment of a run that it opens then.
pub(crate) fn reload(link: Option<&str>) {
    let location = window().location();
    let link = link.map_or_else(fragment, str::to_owned);
    if let Ok(parameters) = UrlSearchParams::new_with_str(&location.search().unwrap_or_default()) {
        // These would move the run back to where the visit began.
        let initial = BEGINNING.iter().filter(|name| **name != "lesson");
        initial.for_each(|name| parameters.delete(name));
        replace(&format!("?{}{link}", String::from(parameters.to_string())));
    }
    // A sandboxed frame cannot replace its URL.
    if fragment() != link {
        let _ = location.set_hash(&link);
    }
    let _ = location.reload();
}

/// The folder of the site, if lessons and questions have pages of their own there. A page that is a single file has none
/// beside it, and a frame keeps its readers in the program.
pub fn site() -> Option<String> {
    let home = home();
    if is_page() {
        release().filter(|_| !is_framed())?;
    }
    let (folder, _) = home.rsplit_once('/')?;
    Some(format!("{folder}/"))
}

/// Whether only this computer can open the page: it is a file, or served by localhost.
pub fn is_here_only() -> bool {
    let home = home();
    let starts = ["//127.", "//localhost", "file:"];
    starts.iter().any(|start| home.contains(start))
}

/// Opens the page in a new tab, with `link` appended to its address.
pub fn open_page(link: &str) {
    // A sandboxed frame may not be allowed to open tabs.
    let _ = window().open_with_url_and_target(&(home() + link), "_blank");
}
