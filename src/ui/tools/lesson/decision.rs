//! Renders decision steps, in which the student decides what a member does next: the prompt, the animation that reveals
//! the cluster afterwards, the outcome, and the summary of Raft rules at the end of the lesson.

use super::{OpenLesson, State};
use crate::ui::components::button;
use crate::ui::player::{Navigation, Player};
use quorum_lesson_view::{ClientExchange, Passage};
use quorum_lessons::{Guide, PlayedDecision, StepPhase, StyledSpan, Takeaway};
use quorum_timeline::MarkerKind;
use quorum_view::inspector::why::Topic;
use quorum_view::rules;
use quorum_words::tr;
use yew::prelude::*;

impl State {
    /// Returns the decision that the lesson is waiting for the student to make, if any.
    pub(crate) fn pending_decision(&self, player: &Player) -> Option<&PlayedDecision> {
        self.guide()?.decision().filter(|_| self.is_asking(player))
    }

    /// Returns whether the lesson's summary of Raft rules replaces the cluster diagram.
    pub(crate) fn shows_rules_table(&self) -> bool {
        self.guide().is_some_and(shows_rules_table)
    }
}

fn shows_rules_table(guide: &Guide) -> bool {
    guide.phase() == StepPhase::Finished && raft_rules_by_step(guide).next().is_some()
}

fn raft_rules_by_step(guide: &Guide) -> impl Iterator<Item = (usize, &Takeaway)> {
    let steps = guide.lesson().steps.iter().enumerate();
    steps.filter_map(|(index, step)| Some((index, step.takeaway()?)))
}

/// Renders the prompt that replaces the status line while the student makes a decision.
pub(crate) fn view_decision_status() -> Html {
    html! { <div class="say asks"><p><b>{tr!("know.waits")}</b>{" "}{tr!("know.only")}</p></div> }
}

/// Renders a notice naming the Raft rule broken by the student's decision, to replace the status line. Returns `None`
/// unless a rule was broken and the lesson has stopped after showing the consequences.
pub(crate) fn view_disabled_rule_notice(state: &State, player: &Player) -> Option<Html> {
    let guide = state.guide()?;
    let is_stopped = guide.phase() == StepPhase::Stopped && !state.is_exploring(player);
    let rule = guide.broken_rule().filter(|_| is_stopped)?;
    // Only the explanation of a violation is about the missing rule.
    let mut markers = player.session.summary().non_commit_markers().iter().rev();
    let violation =
        markers.find(|it| it.what == MarkerKind::Violated && it.at <= player.session.position());
    let violation = violation.map(|it| Topic::Violation(it.at.step));
    Some(html! {
        <div class="say">
            <p class="sentence" data-testid="sentence">{tr!("lesson.lacks", rule = rules::description(rule))}</p>
            if let Some(topic) = violation { {button("btn ghost say-why", tr!("why.page.ask"), Navigation::Explain(Some(topic)))} }
        </div>
    })
}

/// Renders the curtain animation that reveals the cluster diagram after the student has made a decision.
pub(crate) fn view_reveal_animation(state: &State) -> Html {
    let has_decided =
        |guide: &Guide| guide.decision().is_some() && guide.phase() == StepPhase::Playing;
    html! { if state.guide().is_some_and(has_decided) { <div class="curtain" /> } }
}

/// Returns the heading and text for the outcome of the student's decision, or `None` if there is no outcome to show.
fn describe_outcome(open: &OpenLesson) -> Option<(&'static str, Vec<StyledSpan>)> {
    let guide = &open.guide;
    let moral = guide.step().takeaway();
    let plain = |text: &str| StyledSpan {
        text: text.to_owned(),
        ..StyledSpan::default()
    };
    match open.rule_violation.as_ref().map(|impact| &impact.violation) {
        Some(Some(violation)) => {
            let fallback = || vec![plain(rules::property_description(violation.property))];
            let property = moral.map_or_else(fallback, |moral| moral.safety_property.clone());
            Some((tr!("lesson.broken"), property))
        }
        Some(None) => Some((tr!("lesson.vain"), Vec::new())),
        None => {
            let chosen = guide.question()?.choices.get(guide.chosen_answer()?)?;
            let moral =
                moral.filter(|_| chosen.is_correct && guide.phase() == StepPhase::Stopped)?;
            let paragraph = [&moral.rule[..], &[plain("\n")], &moral.safety_property].concat();
            Some((tr!("lesson.remember"), paragraph))
        }
    }
}

/// Renders the outcome of a decision: the violated safety property and the affected clients after a wrong answer, or
/// the Raft rule to remember after a correct one.
pub(super) fn view_outcome(open: &OpenLesson) -> Html {
    let Some((heading, description)) = describe_outcome(open) else {
        return Html::default();
    };
    let clients = open
        .rule_violation
        .iter()
        .flat_map(|impact| &impact.clients);
    let clients: Vec<Html> = clients.map(view_client_exchange).collect();
    html! {
        <section class="consequence" data-harm={open.rule_violation.is_some().to_string()} data-testid="outcome">
            <h2>{heading}</h2>
            if !description.is_empty() { <p>{view_spans(&description)}</p> }
            if !clients.is_empty() { <ul>{clients}</ul> }
        </section>
    }
}

fn view_client_exchange(exchange: &ClientExchange) -> Html {
    html! {
        <li data-bad={exchange.is_anomalous.to_string()}>
            <span>{exchange.client.clone()}</span>{" "}<code>{exchange.command.clone()}</code>{" "}<b>{exchange.response.clone()}</b>
        </li>
    }
}

/// Returns the outcome of a decision as plain text, to be appended to the screen reader announcement.
pub(super) fn outcome_announcement(open: &OpenLesson) -> String {
    let Some((heading, description)) = describe_outcome(open) else {
        return String::new();
    };
    let description: String = description.iter().map(|span| &span.text[..]).collect();
    let clients = open
        .rule_violation
        .iter()
        .flat_map(|impact| &impact.clients);
    let clients = clients.map(|c| format!(" {}, {}: {}.", c.client, c.command, c.response));
    format!(" {heading}: {description}{}", clients.collect::<String>())
}

/// Renders the table of all Raft rules that the lesson covers, each with the safety property that it protects.
pub(crate) fn view_rules_table(state: &State) -> Html {
    let Some(open) = &state.open_lesson else {
        return Html::default();
    };
    let rows = raft_rules_by_step(&open.guide).map(|(step, moral)| {
        html! {
            <tr>
                <td class="nth"><span>{step + 1}</span></td>
                <th scope="row">
                    {view_spans(&moral.rule)}
                    if open.wrong_decision_steps.contains(&step) { <small>{tr!("lesson.tried")}</small> }
                </th>
                <td>{view_spans(&moral.safety_property)}</td>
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
    super::rich_text::view_spans(spans, &Passage::default(), "")
}
