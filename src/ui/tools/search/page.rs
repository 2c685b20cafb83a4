//! The page of the search.

use super::{Form, MEMBERS, Message, State};
use crate::chaos::Profile;
use crate::raft::rules::Rule;
use crate::ui::browser::scroll_into_view;
use crate::ui::elements::{button, chosen, click, error, typing};
use crate::ui::run::ask;
use crate::view::names::seconds;
use crate::view::rules;
use crate::view::search::{
    CounterexampleView, MAX_RUNS, PRESET_CONDITIONS, SearchProgress, profile_name,
};
use crate::words::{Key, key, tr, tr_with};
use std::fmt::Display;
use yew::prelude::*;

pub fn view(state: &State) -> Html {
    let search = state.search.as_ref();
    let progress = search.map(|search| search.progress()).unwrap_or_default();
    let searches = state.has_more();
    html! {
        <div class="sect search" data-testid="search">
            <p>{tr!("search.about")}</p>
            {state.form.choices()}
            {state.form.never()}
            <Results has_begun={search.is_some()} {searches} has_found={progress.found.is_some()}>
                <div class="row">
                    if searches {
                        {button("btn", tr!("what-if.stop"), Message::Stop)}
                        <progress max={MAX_RUNS.to_string()} value={progress.tried.to_string()}
                            aria-label={tr!("what-if.plays")} />
                    } else {
                        {button("btn primary", tr!("search.begin"), Message::Begin)}
                    }
                </div>
                if state.search.is_some() { <p class="small" data-testid="search-sum">{state.sum(&progress)}</p> }
                <div role="status">
                    if let Some(found) = &progress.found { {outcome(found)} }
                    else if let Some(search) = search.filter(|_| !searches) { <p><b>{search.no_result_text()}</b></p> }
                </div>
            </Results>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct ResultsProps {
    has_begun: bool,
    searches: bool,
    has_found: bool,
    children: Html,
}

/// The button, the progress and the result. They follow a long form, so they scroll into view when a search begins, finds a
/// run, or ends.
#[function_component]
fn Results(props: &ResultsProps) -> Html {
    let element = use_node_ref();
    let target = element.clone();
    use_effect_with(
        (props.has_begun, props.searches, props.has_found),
        move |(has_begun, ..)| {
            if let Some(target) = target.cast().filter(|_| *has_begun) {
                scroll_into_view(&target);
            }
        },
    );
    html! { <div class="search-result" ref={element}>{props.children.clone()}</div> }
}

impl Form {
    fn choices(&self) -> Html {
        let profiles = Profile::ALL.map(|profile| tr(profile_name(profile)));
        let wanted = &self.wanted;
        let profile = Profile::ALL
            .iter()
            .position(|other| *other == wanted.profile);
        let rules = Rule::ALL.map(rules::description).into_iter();
        let rules: Vec<&str> = rules.chain([tr!("search.all-rules")]).collect();
        let off = Rule::ALL
            .iter()
            .position(|rule| Some(*rule) == wanted.without);
        let sizes: Vec<String> = (1..=MEMBERS).map(|size| size.to_string()).collect();
        let sizes: Vec<&str> = sizes.iter().map(String::as_str).collect();
        html! {
            <>
                {choice("search-profile", key!("search.profile"), &profiles, profile.unwrap_or(0), Message::Profile)}
                {choice("search-rule", key!("search.rule"), &rules, off.unwrap_or(Rule::ALL.len()), Message::Without)}
                {choice("search-members", key!("planner.members"), &sizes, wanted.members - 1, |place| Message::Members(place + 1))}
            </>
        }
    }

    /// The condition that must never hold.
    fn never(&self) -> Html {
        let (never, why) = (&self.never, &self.error);
        let often = PRESET_CONDITIONS.map(|(name, condition)| {
            let message = Message::Never(condition.to_owned());
            html! {
                <button type="button" class="btn ghost" aria-pressed={(never == condition).to_string()}
                    onclick={click(message)}>{tr(name)}</button>
            }
        });
        html! {
            <div class="field">
                <label for="search-never">{tr!("search.never")}</label>
                <input id="search-never" type="text" autocomplete="off" spellcheck="false" value={never.clone()}
                    placeholder={tr!("search.always")} aria-invalid={why.is_some().to_string()}
                    aria-describedby="search-never-about search-error" oninput={typing(Message::Never)} />
                <div class="often" role="group" aria-label={tr!("search.often")}>{for often}</div>
                <span class="small dim" id="search-never-about">{tr!("search.never-about")}</span>
                {error("search-error", why.clone())}
            </div>
        }
    }
}

/// A list of choices, of which one is the present one.
fn choice(
    id: &'static str,
    name: Key,
    choices: &[&str],
    present: usize,
    message: fn(usize) -> Message,
) -> Html {
    let onchange = ask().reform(move |event: Event| message(chosen(&event)));
    let options = choices.iter().enumerate().map(|(place, name)| {
        html! { <option selected={place == present}>{(*name).to_owned()}</option> }
    });
    html! {
        <div class="field">
            <label for={id}>{tr(name)}</label>
            <select {id} {onchange}>{for options}</select>
        </div>
    }
}

impl State {
    /// How many runs there were, and how long the rest will take.
    fn sum(&self, progress: &SearchProgress) -> String {
        let counts: [(&str, &dyn Display); 2] =
            [("n", &progress.tried), ("steps", &progress.steps)];
        let searches = self.has_more() && progress.found.is_none();
        let left = self.left.filter(|_| searches);
        let left = left.map(|left| match left {
            0..=90 => tr!("search.seconds-left", n = left),
            _ => tr!("search.minutes-left", n = left.div_ceil(60)),
        });
        tr_with(key!("search.sum"), &counts) + &left.unwrap_or_default()
    }
}

/// The run that was found.
fn outcome(found: &CounterexampleView) -> Html {
    let steps = found.steps.iter().map(|(time, words)| {
        html! { <li><span class="mono faint">{seconds(*time)}</span>{" "}{words.clone()}</li> }
    });
    html! {
        <>
            <p class="error" data-testid="search-failure">{format!("✕ {}", found.failure)}</p>
            <p data-shortest={found.is_shortest.to_string()} data-testid="search-size">{found.size.clone()}</p>
            <ol class="plain small">{for steps}</ol>
            {button("btn primary", tr!("search.watch"), Message::Watch)}
        </>
    }
}
