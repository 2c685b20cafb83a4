//! Renders the counterexample search panel: the form, the progress and the result.

use super::{Form, MAX_MEMBERS, Message, State};
use crate::ui::browser::scroll_into_view;
use crate::ui::components::{button, error_alert, on_click, on_input, selected_index};
use crate::ui::player::dispatcher;
use quorum_chaos::Profile;
use quorum_raft::rules::Rule;
use quorum_view::names::format_seconds;
use quorum_view::rules;
use quorum_words::{Key, key, tr, tr_with};
use quorum_workbench::search::{
    CounterexampleView, MAX_RUNS, PRESET_CONDITIONS, SearchProgress, profile_name,
};
use std::fmt::Display;
use yew::prelude::*;

pub(crate) fn view(state: &State) -> Html {
    let search = state.search.as_ref();
    let progress = search.map(|search| search.progress()).unwrap_or_default();
    let is_searching = state.is_searching();
    html! {
        <div class="sect search" data-testid="search">
            <p>{tr!("search.about")}</p>
            {state.form.view_options()}
            {state.form.view_condition()}
            <ResultsScroller has_started={search.is_some()} {is_searching} has_found={progress.found.is_some()}>
                <div class="row">
                    if is_searching {
                        {button("btn", tr!("what-if.stop"), Message::Stop)}
                        <progress max={MAX_RUNS.to_string()} value={progress.runs_tried.to_string()}
                            aria-label={tr!("what-if.plays")} />
                    } else {
                        {button("btn primary", tr!("search.begin"), Message::Start)}
                    }
                </div>
                if state.search.is_some() { <p class="small" data-testid="search-sum">{state.progress_text(&progress)}</p> }
                <div role="status">
                    if let Some(found) = &progress.found { {view_counterexample(found)} }
                    else if let Some(search) = search.filter(|_| !is_searching) { <p><b>{search.no_result_text()}</b></p> }
                </div>
            </ResultsScroller>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct ResultsScrollerProps {
    has_started: bool,
    is_searching: bool,
    has_found: bool,
    children: Html,
}

/// A wrapper for the search button, progress and result, which may be off screen below the long form. The wrapper
/// scrolls into view when a search starts, finds a failing run, or ends.
#[function_component]
fn ResultsScroller(props: &ResultsScrollerProps) -> Html {
    let element = use_node_ref();
    let target = element.clone();
    let phase = (props.has_started, props.is_searching, props.has_found);
    use_effect_with(phase, move |(has_started, ..)| {
        if let Some(target) = target.cast().filter(|_| *has_started) {
            scroll_into_view(&target);
        }
    });
    html! { <div class="search-result" ref={element}>{props.children.clone()}</div> }
}

impl Form {
    fn view_options(&self) -> Html {
        let profiles = Profile::ALL.map(|profile| tr(profile_name(profile)));
        let query = &self.query;
        let profile = Profile::ALL.iter().position(|each| *each == query.profile);
        let rules = Rule::ALL.map(rules::description).into_iter();
        let rules: Vec<&str> = rules.chain([tr!("search.all-rules")]).collect();
        let is_disabled = |rule: &Rule| Some(*rule) == query.disabled_rule;
        let off = Rule::ALL.iter().position(is_disabled);
        let sizes: Vec<String> = (1..=MAX_MEMBERS).map(|size| size.to_string()).collect();
        let sizes: Vec<&str> = sizes.iter().map(String::as_str).collect();
        html! {
            <>
                {view_select("search-profile", key!("search.profile"), &profiles, profile.unwrap_or(0), Message::SetProfile)}
                {view_select("search-rule", key!("search.rule"), &rules, off.unwrap_or(Rule::ALL.len()), Message::SetDisabledRule)}
                {view_select("search-members", key!("planner.members"), &sizes, query.members - 1, |index| Message::SetMembers(index + 1))}
            </>
        }
    }

    /// Renders the input for the failure condition, with buttons for the preset conditions.
    fn view_condition(&self) -> Html {
        let (text, problem) = (&self.condition_text, &self.error);
        let presets = PRESET_CONDITIONS.map(|(name, condition)| {
            let message = Message::SetCondition(condition.to_owned());
            html! {
                <button type="button" class="btn ghost" aria-pressed={(text == condition).to_string()}
                    onclick={on_click(message)}>{tr(name)}</button>
            }
        });
        html! {
            <div class="field">
                <label for="search-never">{tr!("search.never")}</label>
                <input id="search-never" type="text" autocomplete="off" spellcheck="false" value={text.clone()}
                    placeholder={tr!("search.always")} aria-invalid={problem.is_some().to_string()}
                    aria-describedby="search-never-about search-error" oninput={on_input(Message::SetCondition)} />
                <div class="often" role="group" aria-label={tr!("search.often")}>{for presets}</div>
                <span class="small dim" id="search-never-about">{tr!("search.never-about")}</span>
                {error_alert("search-error", problem.clone())}
            </div>
        }
    }
}

/// Renders a labelled `<select>` with the option at index `current` selected.
fn view_select(
    id: &'static str,
    name: Key,
    choices: &[&str],
    current: usize,
    message: fn(usize) -> Message,
) -> Html {
    let onchange = dispatcher().reform(move |event: Event| message(selected_index(&event)));
    let options = choices.iter().enumerate().map(|(index, name)| {
        html! { <option selected={index == current}>{(*name).to_owned()}</option> }
    });
    html! {
        <div class="field">
            <label for={id}>{tr(name)}</label>
            <select {id} {onchange}>{for options}</select>
        </div>
    }
}

impl State {
    /// Returns a summary of the runs and steps tried, with the estimated time left while the search is running.
    fn progress_text(&self, progress: &SearchProgress) -> String {
        let counts: [(&str, &dyn Display); 2] =
            [("n", &progress.runs_tried), ("steps", &progress.steps)];
        let is_searching = self.is_searching() && progress.found.is_none();
        let left = self.seconds_left.filter(|_| is_searching);
        let left = left.map(|left| match left {
            0..=90 => tr!("search.seconds-left", n = left),
            _ => tr!("search.minutes-left", n = left.div_ceil(60)),
        });
        tr_with(key!("search.sum"), &counts) + &left.unwrap_or_default()
    }
}

/// Renders the failing run that the search found: the failure, its actions, and a button that opens it.
fn view_counterexample(found: &CounterexampleView) -> Html {
    let steps = found.actions.iter().map(|(time, text)| {
        html! { <li><span class="mono faint">{format_seconds(*time)}</span>{" "}{text.clone()}</li> }
    });
    html! {
        <>
            <p class="error" data-testid="search-failure">{format!("✕ {}", found.failure)}</p>
            <p data-shortest={found.is_shortest.to_string()} data-testid="search-size">{found.size_text.clone()}</p>
            <ol class="plain small">{for steps}</ol>
            {button("btn primary", tr!("search.watch"), Message::OpenCounterexample)}
        </>
    }
}
