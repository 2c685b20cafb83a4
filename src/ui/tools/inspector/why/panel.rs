//! Renders the questions that make sense now, or one with its answer.

use super::{Message, State, line};
use crate::timeline::Position;
use crate::ui::elements::{button, click, sentence};
use crate::ui::run::Navigation;
use crate::view::certainty::CertaintyStatus;
use crate::view::inspector::why::{Explanation, OutcomeTone, Reason, RuleView, SuggestedQuestion};
use crate::view::{Names, names::seconds};
use crate::words::tr;
use yew::prelude::*;

pub fn panel(state: &State, names: &Names) -> Html {
    let content = match &state.why {
        Some(why) => answer(state, why, names),
        None => questions(&state.offers, names),
    };
    html! { <div class="why" data-testid="why" tabindex="-1">{content}</div> }
}

/// The futures of the latest write, for a lesson.
pub fn futures(state: &State) -> Html {
    let content = match &state.latest.certainty {
        Some(certainty) => html! {
            <><p><code>{certainty.command.clone()}</code>{" "}<b>{certainty.answer.clone()}</b></p>{line::picture(certainty)}</>
        },
        None => html! { <p class="faint">{tr!("certain.no-write")}</p> },
    };
    html! { <div class="lesson-futures">{content}</div> }
}

fn questions(offers: &[SuggestedQuestion], names: &Names) -> Html {
    let offers = offers.iter().map(|offer| {
        html! {
            <li><button type="button" class="btn question" onclick={click(Navigation::Why(Some(offer.topic)))}>
                <span>{sentence(&offer.question, names)}</span>
            </button></li>
        }
    });
    html! {
        <div class="sect">
            <h2>{tr!("why.page.all")}</h2>
            <p class="faint">{tr!("why.page.hint")}</p>
            <ul class="questions">{for offers}</ul>
        </div>
    }
}

fn answer(state: &State, why: &Explanation, names: &Names) -> Html {
    let tone = match why.tone {
        OutcomeTone::Good => "good",
        OutcomeTone::Open => "open",
        OutcomeTone::Bad => "bad",
    };
    let reasons = why.chain.iter().map(|it| reason(it, state.now, names));
    let certainty = state.line.certainty.as_ref();
    let question = html! {
        <h2 class="why-question" data-testid="why-question">{sentence(&why.question, names)}</h2>
    };
    // Once an entry is certain and committed, its line answers the question.
    let is_told = state.is_about_entry
        && why.tone == OutcomeTone::Good
        && certainty.is_some_and(|it| it.verdict == CertaintyStatus::Certain);
    let reasons = html! {
        <div class="sect" data-tone={tone}>
            if !is_told {
                {question.clone()}
                <ol class="why-chain">{for reasons}</ol>
            }
            if let Some(rule) = &why.rule { {rule_box(rule)} }
        </div>
    };
    let line = certainty
        .map(|it| line::view(it, is_told.then_some(question)))
        .unwrap_or_default();
    let told = certainty
        .map(|it| line::told(it, names))
        .unwrap_or_default();
    // Whoever asks why a request waits, or has failed, reads that first.
    let parts = match (why.tone, state.is_about_entry || state.left.is_some()) {
        (OutcomeTone::Good, _) => [line, told, reasons],
        (_, true) => [line, reasons, told],
        (_, false) => [reasons, line, told],
    };
    html! {
        <>
            <div class="why-head">
                <button type="button" class="btn ghost why-all" onclick={click(Navigation::Why(None))}>
                    {"‹ "}{tr!("why.page.all")}
                </button>
                if state.left.is_some() {
                    <p class="why-then">
                        <span>{tr!("certain.in-future")}</span>
                        {button("btn", tr!("certain.back"), Message::Back)}
                    </p>
                } else if state.now < state.asked {
                    <p class="why-then">
                        <span>{tr!("why.page.as-of", time = state.asked.time)}</span>
                        {button("btn", tr!("why.page.back"), Message::Back)}
                    </p>
                }
            </div>
            {for parts}
        </>
    }
}

fn reason(reason: &Reason, now: Position, names: &Names) -> Html {
    let here = reason.at.is_some_and(|at| at.step == now.step);
    html! {
        <li aria-current={here.then_some("step")}>
            <span>{sentence(&reason.sentence, names)}</span>
            <span class="why-links">
                if let Some(at) = reason.at { {moment(at)} }
                if let Some(topic) = reason.topic {
                    {button("why-more", tr!("why.page.ask"), Navigation::Why(Some(topic)))}
                }
            </span>
        </li>
    }
}

/// A link to a moment.
fn moment(at: Position) -> Html {
    html! {
        <button type="button" class="moment" onclick={click(Message::Go(at))}
            aria-label={tr!("why.page.go", time = at.time)}>
            {seconds(at.time)}
        </button>
    }
}

/// The rule, where it comes from, and what it protects.
fn rule_box(rule: &RuleView) -> Html {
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
