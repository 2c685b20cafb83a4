//! Renders the inspector's *Why?* tab: the suggested queries, or one query with its explanation.

use super::{Message, State, certainty_chart};
use crate::timeline::Position;
use crate::ui::components::{button, on_click, view_spans};
use crate::ui::player::Navigation;
use crate::view::certainty::CertaintyStatus;
use crate::view::inspector::why::{Explanation, OutcomeTone, Reason, RuleView, SuggestedQuestion};
use crate::view::{Names, names::format_seconds};
use crate::words::tr;
use yew::prelude::*;

pub fn view_panel(state: &State, names: &Names) -> Html {
    let content = match &state.explanation {
        Some(why) => view_explanation(state, why, names),
        None => view_suggestions(&state.suggestions, names),
    };
    html! { <div class="why" data-testid="why" tabindex="-1">{content}</div> }
}

/// Renders the chart of the failure scenarios that the latest write survives, for use in a lesson.
pub fn view_latest_write_chart(state: &State) -> Html {
    let content = match &state.latest_write_certainty.certainty {
        Some(certainty) => html! {
            <><p><code>{certainty.command.clone()}</code>{" "}<b>{certainty.answer.clone()}</b></p>{certainty_chart::view_chart(certainty)}</>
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

fn view_explanation(state: &State, why: &Explanation, names: &Names) -> Html {
    let tone = match why.tone {
        OutcomeTone::Good => "good",
        OutcomeTone::Open => "open",
        OutcomeTone::Bad => "bad",
    };
    let reasons = why.chain.iter();
    let reasons = reasons.map(|reason| view_reason(reason, state.current_position, names));
    let certainty = state.queried_entry_certainty.certainty.as_ref();
    let question = html! {
        <h2 class="why-question" data-testid="why-question">{view_spans(&why.question, names)}</h2>
    };
    // Once an entry is committed and can no longer be lost, its certainty chart replaces the list of reasons.
    let is_answered = state.is_about_entry
        && why.tone == OutcomeTone::Good
        && certainty.is_some_and(|entry| entry.verdict == CertaintyStatus::Certain);
    let reasons = html! {
        <div class="sect" data-tone={tone}>
            if !is_answered {
                {question.clone()}
                <ol class="why-chain">{for reasons}</ol>
            }
            if let Some(rule) = &why.rule { {view_rule(rule)} }
        </div>
    };
    let question = is_answered.then_some(question);
    let chart = certainty.map(|entry| certainty_chart::view(entry, question));
    let events = certainty.map(|entry| certainty_chart::view_event_list(entry, names));
    let (chart, events) = (chart.unwrap_or_default(), events.unwrap_or_default());
    // For a pending or failed request, the reasons matter most and come first.
    let chart_first = state.is_about_entry || state.scenario_origin.is_some();
    let parts = match (why.tone, chart_first) {
        (OutcomeTone::Good, _) => [chart, events, reasons],
        (_, true) => [chart, reasons, events],
        (_, false) => [reasons, chart, events],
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
            {for parts}
        </>
    }
}

fn view_reason(reason: &Reason, now: Position, names: &Names) -> Html {
    let is_current = reason.at.is_some_and(|at| at.step == now.step);
    html! {
        <li aria-current={is_current.then_some("step")}>
            <span>{view_spans(&reason.sentence, names)}</span>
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
            <p>{rule.sentence}</p>
            <p class="faint">{tr!("why.page.rule", section = rule.section, property = rule.property)}</p>
            if let Some(without) = rule.off {
                <p class="warn">{"⚠ "}{tr!("why.page.rule-off", without = without)}</p>
            }
        </div>
    }
}
