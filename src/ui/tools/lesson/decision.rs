//! A decision: the curtain that rises after it, what has come of it, and the rules at the end of the lesson.

use super::{Open, State};
use crate::lessons::{Guide, Moral, PlayedDecision, StepPhase, StyledSpan};
use crate::ui::elements::button;
use crate::ui::run::{Navigation, Run};
use crate::view::lesson::{ClientExchange, PageText, RuleImpact};
use crate::view::rules;
use crate::words::tr;
use yew::prelude::*;

impl State {
    /// The decision that the learner has to make now.
    pub fn decides(&self, run: &Run) -> Option<&PlayedDecision> {
        self.guide()?.decision().filter(|_| self.asks_now(run))
    }

    /// Whether the rules of the lesson have the place of the picture.
    pub fn sums_up(&self) -> bool {
        self.guide().is_some_and(sums_up)
    }
}

fn sums_up(guide: &Guide) -> bool {
    guide.phase() == StepPhase::Finished && all_morals(guide).next().is_some()
}

fn all_morals(guide: &Guide) -> impl Iterator<Item = (usize, &Moral)> {
    (0..guide.lesson().steps.len()).filter_map(|step| Some((step, guide.moral(step)?)))
}

/// Replaces the sentence while the learner decides.
pub fn waits() -> Html {
    html! { <div class="say asks"><p><b>{tr!("know.waits")}</b>{" "}{tr!("know.only")}</p></div> }
}

/// Replaces the sentence where a run without a rule has stopped.
pub fn lacks(state: &State, run: &Run) -> Option<Html> {
    let guide = state
        .guide()
        .filter(|guide| guide.phase() == StepPhase::Stopped);
    let rule = guide?.broken_rule().filter(|_| !state.is_exploring(run))?;
    Some(html! {
        <div class="say">
            <p class="sentence" data-testid="sentence">{tr!("lesson.lacks", rule = rules::description(rule))}</p>
            {button("btn ghost say-why", tr!("why.page.ask"), Navigation::Why(None))}
        </div>
    })
}

/// Lies on the ring when that comes into sight, and rises.
pub fn curtain(state: &State) -> Html {
    let has_decided =
        |guide: &Guide| guide.decision().is_some() && guide.phase() == StepPhase::Playing;
    html! { if state.guide().is_some_and(has_decided) { <div class="curtain" /> } }
}

/// The heading of what has come of an answer, and the sentence below it.
fn verdict(open: &Open) -> Option<(&'static str, Vec<StyledSpan>)> {
    let guide = &open.guide;
    let moral = guide.moral(guide.step_index());
    match &open.harm {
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
pub(super) fn outcome(open: &Open) -> Html {
    let Some((heading, sentence)) = verdict(open) else {
        return Html::default();
    };
    let clients = open.harm.iter().flat_map(|harm| &harm.clients);
    let clients: Vec<Html> = clients.map(exchange).collect();
    html! {
        <section class="consequence" data-harm={open.harm.is_some().to_string()} data-testid="outcome">
            <h2>{heading}</h2>
            if !sentence.is_empty() { <p>{spans(&sentence)}</p> }
            if !clients.is_empty() { <ul>{clients}</ul> }
        </section>
    }
}

fn exchange(one: &ClientExchange) -> Html {
    html! {
        <li data-bad={one.is_bad.to_string()}>
            <span>{one.client.clone()}</span>{" "}<code>{one.command.clone()}</code>{" "}<b>{one.answer.clone()}</b>
        </li>
    }
}

/// The same for a screen reader, behind the reply.
pub(super) fn said(open: &Open) -> String {
    let Some((heading, sentence)) = verdict(open) else {
        return String::new();
    };
    let sentence: String = sentence.iter().map(|span| &span.text[..]).collect();
    let clients = open.harm.iter().flat_map(|harm| &harm.clients);
    let clients = clients.map(|one| format!(" {}, {}: {}.", one.client, one.command, one.answer));
    format!(" {heading}: {sentence}{}", clients.collect::<String>())
}

/// All rules of the lesson, each with what it protects.
pub fn morals(state: &State) -> Html {
    let Some(open) = &state.open else {
        return Html::default();
    };
    let rows = all_morals(&open.guide).map(|(step, moral)| {
        html! {
            <tr>
                <td class="nth"><span>{step + 1}</span></td>
                <th scope="row">
                    {spans(&moral.rule)}
                    if open.tried.contains(&step) { <small>{tr!("lesson.tried")}</small> }
                </th>
                <td>{spans(&moral.promise)}</td>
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

fn spans(spans: &[StyledSpan]) -> Html {
    super::words::spans(spans, &PageText::default(), "")
}
