//! URLs between the static pages and into the app.

use crate::words::{Language, language};

/// Returns the last segment of a page's URL. It is empty in English, where the page is its folder's index.
pub(super) fn page_file_name(language: Language) -> String {
    match language {
        Language::English => String::new(),
        other => format!("{}.html", other.code()),
    }
}

/// Returns the URL of the app with a query, in the current language, relative to the page of a lesson or a question.
pub(super) fn app_url(query: &str) -> String {
    format!("../../?{query}&lang={}", language().code())
}
