//! Renders the inspector's *Why?* tab: the suggested queries, or one query with its explanation.

use super::{Message, State, answer, certainty_chart};
use crate::ui::components::{button, on_click, view_spans};
use crate::ui::player::Navigation;
use quorum_timeline::Position;
use quorum_view::Names;
use quorum_view::inspector::why::{
    Explanation, OutcomeTone, Reason, RuleView, SuggestedQuestion, Topic,
};
use quorum_view::names::format_seconds;
use quorum_words::tr;
use yew::prelude::*;

pub(crate) fn view_panel(state: &State, names: &Names) -> Html {
    let content = if state.answer.is_some() || state.explanation.is_some() {
        view_explanation(state, names)
    } else {
        view_suggestions(&state.suggestions, names)
    };
    html! { <div class="why" data-testid="why" tabindex="-1">{content}</div> }
}

/// Renders the chart of the failure scenarios that the latest write survives, for use in a lesson.
pub(crate) fn view_latest_write_chart(state: &State) -> Html {
    let content = match &state.latest_write_certainty.certainty {
        Some(certainty) => html! {
            <><p><code>{certainty.command.clone()}</code>{" "}<b>{certainty.headline.clone()}</b></p>{certainty_chart::view_chart(certainty)}</>
        },
        None => html! { <p class="faint">{tr!("certain.no-write")}</p> },
    };
    html! { <div class="lesson-futures">{content}</div> }
}

fn view_suggestions(suggestions: &[SuggestedQuestion], names: &Names) -> Html {
    let suggestions = suggestions.iter().map(|suggestion| {
        html! {
            <li><button type="button" class="btn question" onclick={on_click(Navigation::Explain(Some(suggestion.topic)))}>
                <span>{view_spans(&suggestion.question, names)}</span>
            </button></li>
        }
    });
    html! {
        <div class="sect">
            <h2>{tr!("why.page.all")}</h2>
            <p class="faint">{tr!("why.page.hint")}</p>
            <ul class="questions">{for suggestions}</ul>
        </div>
    }
}

/// Renders the short answer, or else the chain of reasons. Everything else is under *Details*.
fn view_explanation(state: &State, names: &Names) -> Html {
    let chain = state
        .explanation
        .as_ref()
        .map(|explanation| view_causal_chain(state, explanation, names));
    let (summary, chain) = match &state.answer {
        Some(answer) => (Some(answer::view(answer, names)), chain),
        None => (chain, None),
    };
    let certainty = state.queried_entry_certainty.certainty.as_ref();
    // For a committed entry, the chain would repeat the chart's events.
    let is_about_entry = state
        .answer
        .as_ref()
        .is_some_and(|it| matches!(it.details, Some(Topic::Entry(..))));
    let is_committed = is_about_entry
        && certainty.is_some()
        && state
            .explanation
            .as_ref()
            .is_some_and(|explanation| explanation.tone == OutcomeTone::Good);
    let details_label = match certainty {
        Some(_) => Some(tr!("answer.details-durability")),
        None => chain.is_some().then(|| tr!("answer.details")),
    };
    html! {
        <>
            <div class="why-head">
                <button type="button" class="btn ghost why-all" onclick={on_click(Navigation::Explain(None))}>
                    {"‹ "}{tr!("why.page.all")}
                </button>
                if state.scenario_origin.is_some() {
                    <p class="why-then">
                        <span>{tr!("certain.in-future")}</span>
                        {button("btn", tr!("certain.back"), Message::ReturnToQueryTime)}
                    </p>
                } else if state.current_position < state.asked_at {
                    <p class="why-then">
                        <span>{tr!("why.page.as-of", time = state.asked_at.time)}</span>
                        {button("btn", tr!("why.page.back"), Message::ReturnToQueryTime)}
                    </p>
                }
            </div>
            {summary}
            if let Some(label) = details_label {
                <button type="button" class="why-details" aria-expanded={state.shows_details.to_string()} onclick={on_click(Message::ToggleDetails)}>{label}</button>
            }
            if state.shows_details {
                if let Some(entry) = certainty {
                    {certainty_chart::view(entry)}
                    {certainty_chart::view_event_list(entry, names)}
                }
                if is_committed {
                    if let Some(rule) = state.explanation.as_ref().and_then(|explanation| explanation.rule.as_ref()) { <div class="sect">{view_rule(rule)}</div> }
                } else {
                    {chain}
                }
            }
        </>
    }
}

fn view_causal_chain(state: &State, explanation: &Explanation, names: &Names) -> Html {
    let tone = match explanation.tone {
        OutcomeTone::Good => "good",
        OutcomeTone::Pending => "open",
        OutcomeTone::Bad => "bad",
    };
    let reasons = explanation.reasons.iter();
    let reasons = reasons.map(|reason| view_reason(reason, state.current_position, names));
    html! {
        <div class="sect" data-tone={tone}>
            <h2 class="why-question" data-testid={state.answer.is_none().then_some("why-question")}>{view_spans(&explanation.question, names)}</h2>
            <ol class="why-chain">{for reasons}</ol>
            if let Some(rule) = &explanation.rule { {view_rule(rule)} }
        </div>
    }
}

fn view_reason(reason: &Reason, now: Position, names: &Names) -> Html {
    let is_current = reason.at.is_some_and(|at| at.step == now.step);
    html! {
        <li aria-current={is_current.then_some("step")}>
            <span>{view_spans(&reason.text, names)}</span>
            <span class="why-links">
                if let Some(at) = reason.at { {view_time_link(at)} }
                if let Some(topic) = reason.topic {
                    {button("why-more", tr!("why.page.ask"), Navigation::Explain(Some(topic)))}
                }
            </span>
        </li>
    }
}

/// Renders a timestamp button that seeks to `at`.
fn view_time_link(at: Position) -> Html {
    html! {
        <button type="button" class="moment" onclick={on_click(Message::SeekPosition(at))}
            aria-label={tr!("why.page.go", time = at.time)}>
            {format_seconds(at.time)}
        </button>
    }
}

/// Renders a Raft rule with its section in the paper and the safety property that it protects.
fn view_rule(rule: &RuleView) -> Html {
    html! {
        <div class="why-rule" data-testid="why-rule">
            <p>{rule.description}</p>
            <p class="faint">{tr!("why.page.rule", section = rule.section, property = rule.property)}</p>
            if let Some(consequence) = rule.consequence_if_disabled {
                <p class="warn">{"⚠ "}{tr!("why.page.rule-off", without = consequence)}</p>
            }
        </div>
    }
}
