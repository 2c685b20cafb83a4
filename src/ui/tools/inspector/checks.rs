//! The properties that are checked after every step, with the results.

use crate::cluster::Property;
use crate::timeline::Position;
use crate::ui::elements::click;
use crate::ui::run::{Navigation, ViewId};
use crate::view::inspector::checks::{
    CheckRow, CheckStatus, ChecksView, DisabledRule, EvidenceView,
};
use crate::view::names;
use crate::words::{key, tr, tr_with};
use yew::prelude::*;

pub fn view(view: &ChecksView) -> Html {
    html! {
        <div class="checks" data-testid="checks">
            <div class="sect">
                <h2>{tr!("checks.about")}</h2>
                if view.violated == 0 {
                    <p><span class="ok">{"✓ "}</span>{tr!("checks.held", n = grouped(view.checked))}</p>
                } else {
                    <p class="error">{format!("✕ {}", tr!("checks.broken", n = view.violated))}</p>
                }
                <ul class="check-list">{for view.rows.iter().map(|row| self::row(row, view.now))}</ul>
            </div>
            <div class="sect">
                <button type="button" class="btn" onclick={click(Navigation::Open(ViewId::Search))}>{
                    tr!("search.open")
                }</button>
            </div>
            if !view.rules.is_empty() {
                <div class="sect">
                    <h2>{tr!("checks.rules")}</h2>
                    <ul class="check-list">{for view.rules.iter().map(rule)}</ul>
                </div>
            }
        </div>
    }
}

fn row(row: &CheckRow, now: Position) -> Html {
    let (class, sign, verdict) = verdict(row);
    let linear = row.property == Property::Linearizability;
    let told = !matches!(row.verdict, CheckStatus::Holds) || row.later.is_some() || linear;
    let more = row.violated.saturating_sub(row.violations.len() as u64);
    html! {
        <li>
            <details open={!row.violations.is_empty()} data-property={row.property.name()} data-verdict={class}>
                <summary>
                    <span {class} aria-hidden="true">{sign}</span>
                    <span>{row.name.clone()}{" "}
                        <span class={if told { class } else { "visually-hidden" }}>{verdict}</span></span>
                    <span class="mono faint">{tr!("checks.count", n = grouped(row.checked))}</span>
                </summary>
                <p class="faint">{row.demand}</p>
                {for row.violations.iter().map(|evidence| violation(evidence, now))}
                if more > 0 && !row.violations.is_empty() {
                    <p class="faint">{tr!("checks.more", n = more)}</p>
                }
            </details>
        </li>
    }
}

/// What contradicts the property, in the order in which it happened.
fn violation(evidence: &[EvidenceView], now: Position) -> Html {
    let last = evidence.len().saturating_sub(1);
    let facts = evidence.iter().enumerate().map(|(place, fact)| {
        let name = match place == last {
            true => tr!("checks.after"),
            false => tr!("checks.earlier"),
        };
        self::fact(name, fact, now)
    });
    html! { <ol class="evidence" data-testid="evidence">{for facts}</ol> }
}

fn fact(name: &'static str, fact: &EvidenceView, now: Position) -> Html {
    let (at, claim) = (fact.at, fact.claim.clone());
    let here = at.step == now.step;
    let claim = match fact.operation {
        Some(id) => html! {
            <button type="button" class="asked" title={tr!("checks.in-clients")}
                onclick={click(Navigation::Operation(id))}><code>{claim}</code></button>
        },
        None => html! { {claim} },
    };
    html! {
        <li aria-current={here.then_some("step")}>
            <span><b>{name}</b>{" "}{claim}</span>
            <button type="button" class="moment" onclick={click(Navigation::Go(at))}
                aria-label={tr!("why.page.go", time = at.time)}>{names::seconds(at.time)}</button>
        </li>
    }
}

/// The verdict on a property: a class, a sign, and words.
fn verdict(row: &CheckRow) -> (&'static str, &'static str, String) {
    let linear = row.property == Property::Linearizability;
    let words = |key| tr(key).to_owned();
    match row.verdict {
        CheckStatus::Violated if linear => ("error", "✕", words(key!("checks.linear.violated"))),
        CheckStatus::Violated => {
            let words = tr!("checks.violated", n = row.violated);
            ("error", "✕", words)
        }
        CheckStatus::Unknown { budget, groups } => {
            let fills: [(&str, &dyn std::fmt::Display); 2] =
                [("groups", &groups), ("budget", &grouped(budget))];
            ("warn", "?", tr_with(key!("checks.unknown"), &fills))
        }
        CheckStatus::NotYet if row.later.is_none() => ("faint", "·", words(key!("checks.not-yet"))),
        CheckStatus::Holds | CheckStatus::NotYet => match row.later {
            Some(at) => {
                let words = tr!("checks.later", time = at.time);
                ("warn", "✓", words)
            }
            None if linear => ("ok", "✓", words(key!("checks.linear.holds"))),
            None => ("ok", "✓", words(key!("checks.holds"))),
        },
    }
}

/// A rule that is switched off in this run.
fn rule(rule: &DisabledRule) -> Html {
    let fills: [(&str, &dyn std::fmt::Display); 2] =
        [("section", &rule.section), ("property", &rule.property)];
    html! {
        <li class="rule-off">
            <p>{rule.sentence}</p>
            <p class="warn">{format!("⚠ {}", tr!("checks.rule-off", without = rule.without))}</p>
            <p class="faint">{tr_with(key!("checks.rule"), &fills)}</p>
        </li>
    }
}

/// A number with its digits in groups of three.
fn grouped(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (place, digit) in digits.chars().enumerate() {
        if place > 0 && (digits.len() - place).is_multiple_of(3) {
            text.push('\u{202f}');
        }
        text.push(digit);
    }
    text
}
