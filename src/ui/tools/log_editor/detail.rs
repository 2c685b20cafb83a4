//! Renders the explanation of the selected entry, vote or election, with the runs that demonstrate it.

use super::{Answers, Message, Question, RunKind, State};
use crate::ui::components::button;
use quorum_raft_logs::{DemonstrationGoal, EntryFate, EntryId, Feasibility, LogInput};
use quorum_words::tr;
use yew::prelude::*;

pub(crate) fn view(state: &State) -> Html {
    let Some(answers) = state
        .answers
        .as_ref()
        .filter(|it| !it.is_impossible() || !state.shows(Question::Verdict))
    else {
        return Html::default();
    };
    let LogInput { logs, notation, .. } = &answers.input;
    let watch = |label: &str, goal: DemonstrationGoal| {
        html! {
            if let Feasibility::Possible(_) = answers.verdict.feasibility { {button("btn", label.to_owned(), Message::Run(RunKind::ToGoal(goal)))} }
        }
    };
    let watch_win = |member: usize| {
        let label = tr!("given.watch-win", member = notation.name(member));
        html! {
            if logs.is_electable(member) && state.shows(Question::Election(member)) { {watch(&label, DemonstrationGoal::Win(member))} }
        }
    };
    let (description, actions) = match state.selected {
        Some(Question::Entry(entry)) => (
            notation.describe_fate(logs, entry),
            html! {
                if answers.fate(entry) == Some(EntryFate::Undecided) {
                    {watch(tr!("given.watch-commit"), DemonstrationGoal::Commit(entry))}
                    {watch(tr!("given.watch-overwrite"), DemonstrationGoal::Overwrite(entry))}
                }
            },
        ),
        Some(Question::Election(member)) => {
            (notation.describe_election(logs, member), watch_win(member))
        }
        Some(Question::Vote { voter, candidate }) => (
            notation.describe_vote(logs, voter, candidate),
            watch_win(candidate),
        ),
        _ if state.hides_answers => (tr!("given.select-hidden").to_owned(), Html::default()),
        _ => (tr!("given.select").to_owned(), Html::default()),
    };
    let why = match state.selected {
        Some(Question::Entry(entry)) => deciding_member(answers, entry),
        _ => None,
    };
    html! {
        <div class="given-detail" data-selected={state.selected.is_some().to_string()}>
            <p>
                <span role="status">{description}</span>{" "}
                {why.map(|member| button("why-more", tr!("given.why"), Message::Select(Question::Election(member))))}
            </p>
            <div class="given-actions">{actions}</div>
        </div>
    }
}

/// Returns the strongest candidate that has a lost entry, or that lacks any other entry.
fn deciding_member(answers: &Answers, entry: EntryId) -> Option<usize> {
    let (logs, is_lost) = (
        &answers.input.logs,
        answers.fate(entry) == Some(EntryFate::Lost),
    );
    logs.members()
        .filter(|it| entry.is_in(&logs.rows()[*it]) == is_lost)
        .rev()
        .max_by_key(|it| logs.last_entry(*it))
}
