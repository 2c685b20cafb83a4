//! The title of the browser's tab.

use super::Page;
use crate::words::{key, tr};

impl Page {
    /// The title of what is open. It begins with what differs between tabs, since a tab shows only the first words. `None`
    /// while a lesson is being loaded, and in the playground, which keeps the title of the site.
    pub fn document_title(&self) -> Option<String> {
        if self.is_playground() {
            return None;
        }
        let lesson = &self.tools.lesson;
        let name = match (self.route.title(), lesson.guide()) {
            (Some(title), _) => title,
            (_, Some(guide)) => {
                let title = &guide.lesson().title;
                let (n, total) = (guide.step_index() + 1, guide.lesson().steps.len());
                // Most puzzles have one step.
                if total == 1 {
                    return Some(title.clone());
                }
                // The title of a question has its own mark at the end.
                let comma = if title.ends_with(['?', '!', '.']) {
                    ""
                } else {
                    ","
                };
                let step = tr!("lesson.of", n = n, all = total);
                return Some(format!("{title}{comma} {step}"));
            }
            _ if lesson.is_active() => return None,
            _ => match self.tools.scenarios.save(&self.player) {
                Some(watched) => watched.scenario.title,
                None => key!("lesson.workbench"),
            },
        };
        Some(format!("{} · {}", tr(name), tr!("top.brand")))
    }
}
