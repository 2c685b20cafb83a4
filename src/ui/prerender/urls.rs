//! URLs between the static pages and into the app.

use quorum_words::{Language, language};

/// Returns the file name in the URL of a static page in `language`, such as `pt.html`. Returns an empty string for
/// English, because the English page is its directory's `index.html`.
pub(super) fn page_url_suffix(language: Language) -> String {
    match language {
        Language::English => String::new(),
        other => format!("{}.html", other.code()),
    }
}

/// Returns the app's URL with `query` and the current language, relative to a static lesson or FAQ page.
pub(super) fn app_url(query: &str) -> String {
    format!("../../?{query}&lang={}", language().code())
}
