//! The choice of the next part of the course, at the end of the first.

use super::{Message, State};
use crate::ui::browser::ListedLesson;
use crate::ui::components::on_click;
use quorum_lessons::StepPhase;
use quorum_words::tr;
use yew::prelude::*;

impl State {
    /// Returns the first lesson of each other part if the student has just finished the first part, and otherwise none.
    pub(crate) fn next_parts(&self) -> Vec<&ListedLesson> {
        let mut parts = self.course.chunk_by(|a, b| a.part_titles == b.part_titles);
        let last = parts.next().and_then(<[_]>::last).map(|it| &it.slug[..]);
        let is_finished = self.phase() == Some(StepPhase::Finished) && last == self.name();
        // The puzzles have no description, and are not a part that a student takes in order.
        let offered = |first: &&ListedLesson| is_finished && !first.part_description().is_empty();
        parts.map(|lessons| &lessons[0]).filter(offered).collect()
    }
}

pub(super) fn view_next_parts(state: &State) -> Html {
    let parts = state.next_parts();
    let view_part = |first: &&ListedLesson| {
        html! {
            <button type="button" class="choice" onclick={on_click(Message::Open(first.slug.clone()))}>
                <b>{first.part_title()}</b>{" "}<span>{first.part_description()}</span>
            </button>
        }
    };
    html! {
        if !parts.is_empty() {
            <nav class="lesson-task next-parts" aria-labelledby="next-parts">
                <h2 id="next-parts">{tr!("lesson.next-parts")}</h2>
                {for parts.iter().map(view_part)}
            </nav>
        }
    }
}
