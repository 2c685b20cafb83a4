//! Renders the editor's panel: the text field, the verdict with its history, and the option that hides the answers.

use super::{Answers, FIGURES, Message, Question, RunKind, State};
use crate::ui::components::{button, dropdown, on_click, on_input, term_style};
use quorum_raft::Term;
use quorum_raft_logs::{Feasibility, LogHistory, LogInput, Notation};
use quorum_words::tr;
use yew::prelude::*;

pub(crate) fn view(state: &State, offers_hiding: bool) -> Html {
    let answers = state.answers.as_ref();
    let history = answers.and_then(|it| match &it.verdict.feasibility {
        Feasibility::Possible(history) if state.shows(Question::Verdict) => {
            Some(view_history(history, &it.input.notation))
        }
        _ => None,
    });
    html! {
        <div class="given-panel">
            {view_field(state)}
            <div class="given-verdict" id="given-verdict" role="status" tabindex="-1">{answers.map(|it| view_verdict(state, it))}</div>
            if let Some(history) = history { {history} }
            if answers.is_some() && offers_hiding { <div class="given-sharing">{view_hide_checkbox(state, tr!("given.hide"))}</div> }
        </div>
    }
}

fn view_field(state: &State) -> Html {
    let rows = state.text.split('\n').count().clamp(3, 9);
    let input = state.answers.as_ref().map(|it| &it.input);
    let warning = input.and_then(|it| it.warning.clone());
    let notes = input
        .map(|it| it.notes.join(" "))
        .filter(|it| !it.is_empty());
    html! {
        <div class="given-field">
            <h2 id="given-title" tabindex="-1">{tr!("given.title")}</h2>
            {view_examples(state)}
            <textarea id="given-text" rows={rows.to_string()} wrap="off" spellcheck="false" autocomplete="off" autocapitalize="off" autocorrect="off"
                aria-label={tr!("logs.title")} aria-invalid={state.answers.is_none().to_string()}
                value={state.text.clone()} oninput={on_input(Message::SetText)} />
            <p id="given-hint">{notes.unwrap_or_else(|| tr!("given.hint").to_owned())}</p>
            <p id="given-error" role="status" data-warning={state.error.is_none().to_string()}>{state.error.clone().or(warning)}</p>
        </div>
    }
}

fn view_examples(state: &State) -> Html {
    let title = tr!("given.examples");
    let mut examples = vec![(title.to_owned(), state.text.clone())];
    examples
        .extend(FIGURES.map(|(name, text)| (tr!("given.figure", name = name), text.to_owned())));
    let others = [
        (tr!("given.from-run"), &state.cluster_text),
        (tr!("given.own-text"), &state.user_text),
    ];
    examples.extend(
        others
            .into_iter()
            .filter_map(|(name, text)| Some((name.to_owned(), text.clone()?))),
    );
    let selected = (1..=FIGURES.len())
        .find(|it| examples[*it].1 == state.text)
        .unwrap_or(0);
    let names: Vec<(String, bool)> = examples
        .iter()
        .enumerate()
        .map(|(i, it)| (it.0.clone(), i == selected))
        .collect();
    // A browser ignores `selected` once the user has chosen an option, so typing replaces the list.
    let key = state.user_text.clone().unwrap_or_default();
    html! { <div><div {key}>{dropdown(title, names, move |i| Message::UseExample(examples[i].1.clone()))}</div></div> }
}

fn view_verdict(state: &State, answers: &Answers) -> Html {
    if !state.shows(Question::Verdict) {
        return html! { <><h3>{tr!("given.question")}</h3>{button("btn", tr!("given.show"), Message::Select(Question::Verdict))}</> };
    }
    let (LogInput { logs, notation, .. }, verdict) = (&answers.input, &answers.verdict);
    let (kind, symbol) = match verdict.feasibility {
        Feasibility::Possible(_) => ("possible", "✓ "),
        Feasibility::Impossible(_) => ("impossible", "✕ "),
        _ => ("undecided", "? "),
    };
    html! {
        <>
            <h3 data-mark={kind}><span aria-hidden="true">{symbol}</span>{verdict.heading(logs)}</h3>
            {for notation.explain_verdict(logs, verdict).into_iter().map(|it| html! { <p>{it}</p> })}
        </>
    }
}

fn view_history(history: &LogHistory, notation: &Notation) -> Html {
    let is_empty = history.terms().is_empty();
    let lines = notation.history_lines(history).into_iter().map(|line| html! {
        <><dt style={term_style(Term(line.term.unwrap_or(0).into()))}>{line.heading}</dt><dd>{view_with_unbroken_ranges(&line.description)}</dd></>
    });
    html! {
        <div class="given-history">
            if is_empty { <p>{tr!("given.new-cluster")}</p> } else { <p>{tr!("given.history")}</p><dl>{for lines}</dl> }
            if let Some(note) = notation.renumbering_note() { <p>{note}</p> }
            <div class="given-actions">
                {button("btn primary", tr!("given.run"), Message::Run(RunKind::FromHere))}
                if !is_empty { {button("btn", tr!("given.watch"), Message::Run(RunKind::History))} }
            </div>
        </div>
    }
}

/// Keeps each range of indexes, such as 4–7, on one line.
fn view_with_unbroken_ranges(text: &str) -> Html {
    let words = text.split_inclusive(' ');
    words
        .map(|word| {
            if word.contains('–') {
                html! { <span>{word}</span> }
            } else {
                word.into()
            }
        })
        .collect()
}

pub(crate) fn view_hide_checkbox(state: &State, label: &'static str) -> Html {
    html! { <label><input type="checkbox" checked={state.hides_answers} onclick={on_click(Message::ToggleHideAnswers)} />{label}</label> }
}
