//! Renders the editor's panel: the text field, the verdict with its history, and the controls for teachers.

use super::{Answers, CopyFormat, FIGURES, Message, Question, RunKind, State};
use crate::raft::Term;
use crate::raft_logs::{Feasibility, LogHistory, text};
use crate::ui::browser::base_url;
use crate::ui::components::{
    AutoCopyField, button, copy_status_text, dropdown, on_click, on_input, term_style,
};
use crate::ui::player::dispatcher;
use crate::view::embed::iframe_snippet;
use crate::words::tr;
use yew::prelude::*;

const IFRAME_HEIGHT_PX: u32 = 640;

pub fn view(state: &State, offers_sharing: bool) -> Html {
    let answers = state.answers.as_ref();
    let feasibility = answers
        .map(|it| &it.feasibility)
        .filter(|_| state.shows(Question::Verdict));
    html! {
        <div class="given-panel">
            {view_field(state)}
            <div class="given-verdict" id="given-verdict" role="status" tabindex="-1">{answers.map(|it| view_verdict(state, it))}</div>
            if let Some(Feasibility::Possible(history)) = feasibility { {view_history(history)} }
            if let Some(link) = state.link.as_ref().filter(|_| offers_sharing) { {view_sharing(state, &link.to_url())} }
        </div>
    }
}

fn view_field(state: &State) -> Html {
    let rows = state.text.split('\n').count().clamp(3, 9);
    let warning = state
        .answers
        .as_ref()
        .and_then(|it| it.input.warning.clone());
    html! {
        <div class="given-field">
            <h2 id="given-title" tabindex="-1">{tr!("given.title")}</h2>
            {view_examples(state)}
            <textarea id="given-text" rows={rows.to_string()} wrap="off" spellcheck="false" autocomplete="off" autocapitalize="off" autocorrect="off"
                aria-label={tr!("logs.title")} aria-invalid={state.answers.is_none().to_string()}
                value={state.text.clone()} oninput={on_input(Message::SetText)} />
            <p id="given-hint">{tr!("given.hint")}</p>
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
        (tr!("given.own-text"), &state.own_text),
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
    let key = state.own_text.clone().unwrap_or_default();
    html! { <div><div {key}>{dropdown(title, names, move |i| Message::UseExample(examples[i].1.clone()))}</div></div> }
}

fn view_verdict(state: &State, answers: &Answers) -> Html {
    if !state.shows(Question::Verdict) {
        return html! { <><h3>{tr!("given.question")}</h3>{button("btn", tr!("given.show"), Message::Select(Question::Verdict))}</> };
    }
    let (kind, symbol) = match answers.feasibility {
        Feasibility::Possible(_) => ("possible", "✓ "),
        Feasibility::Impossible(_) => ("impossible", "✕ "),
        _ => ("undecided", "? "),
    };
    html! {
        <>
            <h3 data-mark={kind}><span aria-hidden="true">{symbol}</span>{text::verdict(&answers.feasibility)}</h3>
            if let Some(reason) = text::reason(&answers.input.logs, &answers.feasibility) { <p>{reason}</p> }
        </>
    }
}

fn view_history(history: &LogHistory) -> Html {
    let is_empty = history.terms().is_empty();
    let lines = text::history_lines(history).into_iter().map(|line| html! {
        <><dt style={term_style(Term(line.term.unwrap_or(0).into()))}>{line.heading}</dt><dd>{view_sentence(&line.sentence)}</dd></>
    });
    html! {
        <div class="given-history">
            if is_empty { <p>{tr!("given.new-cluster")}</p> } else { <p>{tr!("given.history")}</p><dl>{for lines}</dl> }
            <div class="given-actions">
                {button("btn primary", tr!("given.run"), Message::Run(RunKind::FromHere))}
                if !is_empty { {button("btn", tr!("given.watch"), Message::Run(RunKind::History))} }
            </div>
        </div>
    }
}

/// Keeps each range of indexes, such as 4–7, on one line.
fn view_sentence(sentence: &str) -> Html {
    let words = sentence.split_inclusive(' ');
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

fn view_sharing(state: &State, query: &str) -> Html {
    let url = base_url() + query;
    let copied = state.copy.map(|(format, succeeded)| {
        let (aria_label, text) = match format {
            CopyFormat::Link => (tr!("given.copy-link"), url),
            CopyFormat::Iframe => (tr!("given.copy-embed"), iframe_snippet(&url, tr!("given.question"), 0, IFRAME_HEIGHT_PX)),
        };
        html! { <AutoCopyField id="given-copy" {aria_label} {text} {succeeded} on_result={dispatcher().reform(Message::Copied)} /> }
    });
    html! {
        <div class="given-sharing">
            <label><input type="checkbox" checked={state.hides_answers} onclick={on_click(Message::ToggleHiding)} />{tr!("given.hide")}</label>
            <div class="given-actions">
                {button("btn", tr!("given.copy-link"), Message::Copy(CopyFormat::Link))}
                {button("btn", tr!("given.copy-embed"), Message::Copy(CopyFormat::Iframe))}
            </div>
            {copied}
            <p role="status">{copy_status_text(state.copy.and_then(|it| it.1))}</p>
        </div>
    }
}
