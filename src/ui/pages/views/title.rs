//! The document title, shown in the browser tab.

use crate::ui::pages::Page;
use quorum_words::{key, tr};

/// Returns the document title, with the most specific part first because tabs truncate it. Returns `None` while a
/// lesson is loading, and in the playground, which keeps the site's title.
pub(crate) fn document_title(page: &Page) -> Option<String> {
    if page.route.info().needs_static_html {
        return None;
    }
    let lesson = &page.tools.lesson;
    let name = match (page.route.info().title, lesson.guide()) {
        (Some(title), _) => title,
        (_, Some(guide)) => {
            let title = &guide.lesson().title;
            let (n, total) = (guide.step_index() + 1, guide.lesson().steps.len());
            // Most puzzles have one step.
            if total == 1 {
                return Some(title.clone());
            }
            // No comma after a title that ends with punctuation, such as a question.
            let has_punctuation = title.ends_with(['?', '!', '.']);
            let comma = if has_punctuation { "" } else { "," };
            let step = tr!("lesson.of", n = n, all = total);
            return Some(format!("{title}{comma} {step}"));
        }
        _ if lesson.is_active() => return None,
        _ => match page.tools.scenarios.to_saved(&page.player) {
            Some(watched) => watched.scenario.title,
            None => key!("lesson.workbench"),
        },
    };
    Some(format!("{} · {}", tr(name), tr!("top.brand")))
}
