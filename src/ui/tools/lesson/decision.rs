//! A decision: the curtain that rises after it, what has come of it, and the rules at the end of the lesson.

use super::{OpenLesson, State};
use crate::lessons::{Guide, Moral, PlayedDecision, StepPhase, StyledSpan};
use crate::ui::components::button;
use crate::ui::player::{Navigation, Player};
use crate::view::lesson::{ClientExchange, PageText, RuleImpact};
use crate::view::rules;
use crate::words::tr;
use yew::prelude::*;

impl State {
    /// The decision that the learner has to make now.
    pub fn pending_decision(&self, player: &Player) -> Option<&PlayedDecision> {
        self.guide()?.decision().filter(|_| self.is_asking(player))
    }

    /// Whether the rules of the lesson have the place of the picture.
    pub fn shows_summary(&self) -> bool {
        self.guide().is_some_and(shows_summary)
    }
}

fn shows_summary(guide: &Guide) -> bool {
    guide.phase() == StepPhase::Finished && step_rules(guide).next().is_some()
}

fn step_rules(guide: &Guide) -> impl Iterator<Item = (usize, &Moral)> {
    (0..guide.lesson().steps.len()).filter_map(|step| Some((step, guide.moral(step)?)))
}

/// Replaces the sentence while the learner decides.
pub fn view_decision_prompt() -> Html {
    html! { <div class="say asks"><p><b>{tr!("know.waits")}</b>{" "}{tr!("know.only")}</p></div> }
}

/// Replaces the sentence where a run without a rule has stopped.
pub fn view_disabled_rule_notice(state: &State, player: &Player) -> Option<Html> {
    let guide = state
        .guide()
        .filter(|guide| guide.phase() == StepPhase::Stopped);
    let rule = guide?
        .broken_rule()
        .filter(|_| !state.is_exploring(player))?;
    Some(html! {
        <div class="say">
            <p class="sentence" data-testid="sentence">{tr!("lesson.lacks", rule = rules::description(rule))}</p>
            {button("btn ghost say-why", tr!("why.page.ask"), Navigation::Explain(None))}
        </div>
    })
}

/// Lies on the ring when that comes into sight, and rises.
pub fn view_curtain(state: &State) -> Html {
    let has_decided =
        |guide: &Guide| guide.decision().is_some() && guide.phase() == StepPhase::Playing;
    html! { if state.guide().is_some_and(has_decided) { <div class="curtain" /> } }
}

/// The heading of what has come of an answer, and the sentence below it.
fn describe_outcome(open: &OpenLesson) -> Option<(&'static str, Vec<StyledSpan>)> {
    let guide = &open.guide;
    let moral = guide.moral(guide.step_index());
    match &open.rule_violation {
        Some(RuleImpact {
            broken: Some(broken),
            ..
        }) => {
            let demand = || StyledSpan {
                text: rules::property_description(broken.property).to_owned(),
                ..StyledSpan::default()
            };
            let promise = moral.map_or_else(|| vec![demand()], |moral| moral.promise.clone());
            Some((tr!("lesson.broken"), promise))
        }
        Some(_) => Some((tr!("lesson.vain"), Vec::new())),
        None => {
            let chosen = guide.question()?.choices.get(guide.chosen_answer()?)?;
            let moral = moral.filter(|_| chosen.is_right && guide.phase() == StepPhase::Stopped)?;
            let line_break = StyledSpan {
                text: "\n".to_owned(),
                ..StyledSpan::default()
            };
            let paragraph = [&moral.rule[..], &[line_break], &moral.promise].concat();
            Some((tr!("lesson.remember"), paragraph))
        }
    }
}

/// The promise that an answer breaks and the clients who suffer, or else the rule that it keeps.
pub(super) fn view_outcome(open: &OpenLesson) -> Html {
    let Some((heading, sentence)) = describe_outcome(open) else {
        return Html::default();
    };
    let clients = open.rule_violation.iter().flat_map(|harm| &harm.clients);
    let clients: Vec<Html> = clients.map(view_client_exchange).collect();
    html! {
        <section class="consequence" data-harm={open.rule_violation.is_some().to_string()} data-testid="outcome">
            <h2>{heading}</h2>
            if !sentence.is_empty() { <p>{view_spans(&sentence)}</p> }
            if !clients.is_empty() { <ul>{clients}</ul> }
        </section>
    }
}

fn view_client_exchange(exchange: &ClientExchange) -> Html {
    html! {
        <li data-bad={exchange.is_bad.to_string()}>
            <span>{exchange.client.clone()}</span>{" "}<code>{exchange.command.clone()}</code>{" "}<b>{exchange.answer.clone()}</b>
        </li>
    }
}

/// The same for a screen reader, behind the reply.
pub(super) fn outcome_announcement(open: &OpenLesson) -> String {
    let Some((heading, sentence)) = describe_outcome(open) else {
        return String::new();
    };
    let sentence: String = sentence.iter().map(|span| &span.text[..]).collect();
    let clients = open.rule_violation.iter().flat_map(|harm| &harm.clients);
    let clients =
        clients.map(|call| format!(" {}, {}: {}.", call.client, call.command, call.answer));
    format!(" {heading}: {sentence}{}", clients.collect::<String>())
}

/// All rules of the lesson, each with what it protects.
pub fn view_rule_summary(state: &State) -> Html {
    let Some(open) = &state.open else {
        return Html::default();
    };
    let rows = step_rules(&open.guide).map(|(step, moral)| {
        html! {
            <tr>
                <td class="nth"><span>{step + 1}</span></td>
                <th scope="row">
                    {view_spans(&moral.rule)}
                    if open.rule_breaking_steps.contains(&step) { <small>{tr!("lesson.tried")}</small> }
                </th>
                <td>{view_spans(&moral.promise)}</td>
            </tr>
        }
    });
    html! {
        <section class="morals" tabindex="0" aria-label={tr!("lesson.rules")}>
            <table>
                <thead><tr><td /><th scope="col">{tr!("lesson.rules")}</th><th scope="col">{tr!("lesson.protects")}</th></tr></thead>
                <tbody>{for rows}</tbody>
            </table>
        </section>
    }
}

fn view_spans(spans: &[StyledSpan]) -> Html {
    super::rich_text::view_spans(spans, &PageText::default(), "")
}
