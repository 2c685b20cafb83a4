//! The lesson dropdown in the top bar.

use super::editor::DRAFT_NAME;
use super::{Message, State};
use crate::ui::browser::ListedLesson;
use crate::ui::components::selected_index;
use crate::ui::player::dispatcher;
use crate::words::{language, tr};
use yew::prelude::*;

impl ListedLesson {
    /// Returns the lesson's number and title in the current language, such as `11 · The leader crashes`.
    pub(super) fn number_and_title(&self) -> String {
        let title = self.titles.get(language() as usize).or(self.titles.first());
        format!("{} · {}", self.number, title.map_or("", String::as_str))
    }
}

/// Renders the lesson dropdown with the open lesson selected, or nothing if the lesson is not part of a course.
pub fn view_picker(state: &State) -> Html {
    if state.course.is_empty() {
        return Html::default();
    }
    let open = state.name();
    let is_listed =
        |name: &str| name == DRAFT_NAME || state.course.iter().any(|lesson| lesson.slug == name);
    // The open lesson gets an extra option if it is neither in the course nor the user's draft.
    let title = state.guide().map(|guide| guide.lesson().title.clone());
    let other = title.filter(|_| !open.is_some_and(is_listed));
    let course = state.course.clone();
    let onchange = move |event: Event| {
        let lesson = course.get(selected_index(&event));
        // The option after the course's lessons is the user's draft.
        let name = lesson.map_or_else(String::new, |lesson| lesson.slug.clone());
        dispatcher().emit(Message::Open(name));
    };
    let options = state.course.iter().map(|lesson| {
        let selected = open == Some(&lesson.slug);
        html! { <option {selected}>{lesson.number_and_title()}</option> }
    });
    html! {
        <select id="lesson" aria-label={tr!("lesson.face")} {onchange}>
            {for options}
            <option selected={open == Some(DRAFT_NAME)}>{tr!("lesson.own")}</option>
            if let Some(title) = other { <option selected=true>{title}</option> }
        </select>
    }
}
