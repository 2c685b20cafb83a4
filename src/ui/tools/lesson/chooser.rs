//! The list of the lessons in the top bar.

use super::own::OWN;
use super::{Message, State};
use crate::ui::browser::Listed;
use crate::ui::elements::chosen;
use crate::ui::run::ask;
use crate::words::{language, tr};
use yew::prelude::*;

impl Listed {
    /// For example `11 · The leader crashes`.
    pub(super) fn label(&self) -> String {
        let title = self.titles.get(language() as usize).or(self.titles.first());
        format!("{} · {}", self.number, title.map_or("", String::as_str))
    }
}

/// The list of lessons, with the open one selected. Empty if a lesson is shown alone.
pub fn chooser(state: &State) -> Html {
    if state.course.is_empty() {
        return Html::default();
    }
    let open = state.name();
    let is_listed =
        |name: &str| name == OWN || state.course.iter().any(|lesson| lesson.name == name);
    // The title of the open lesson, if it is neither in the course nor one's own.
    let title = state.guide().map(|guide| guide.lesson().title.clone());
    let other = title.filter(|_| !open.is_some_and(is_listed));
    let course = state.course.clone();
    let onchange = move |event: Event| {
        let lesson = course.get(chosen(&event));
        // The entry after the course is one's own lesson.
        let name = lesson.map_or_else(String::new, |lesson| lesson.name.clone());
        ask().emit(Message::Choose(name));
    };
    let options = state.course.iter().map(|lesson| {
        let selected = open == Some(&lesson.name);
        html! { <option {selected}>{lesson.label()}</option> }
    });
    html! {
        <select id="lesson" aria-label={tr!("lesson.face")} {onchange}>
            {for options}
            <option selected={open == Some(OWN)}>{tr!("lesson.own")}</option>
            if let Some(title) = other { <option selected=true>{title}</option> }
        </select>
    }
}
