//! The lesson dropdown in the top bar.

use super::editor::DRAFT_NAME;
use super::{Message, State};
use crate::ui::browser::ListedLesson;
use crate::ui::components::selected_index;
use crate::ui::player::dispatcher;
use quorum_words::tr;
use yew::prelude::*;

/// Renders the lesson dropdown with the open lesson selected, or nothing if the lesson is not part of a course.
pub(crate) fn view_picker(state: &State) -> Html {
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
    let view_option = |lesson: &ListedLesson| {
        html! { <option selected={open == Some(&lesson.slug)}>{lesson.title()}</option> }
    };
    let parts = state.course.chunk_by(|a, b| a.part_titles == b.part_titles);
    let options = parts.map(|lessons| {
        let label = lessons[0].part_title().to_owned();
        html! { <optgroup {label}>{for lessons.iter().map(view_option)}</optgroup> }
    });
    html! {
        <select id="lesson" aria-label={tr!("lesson.face")} {onchange}>
            {for options}
            <option selected={open == Some(DRAFT_NAME)}>{tr!("lesson.own")}</option>
            if let Some(title) = other { <option selected=true>{title}</option> }
        </select>
    }
}
