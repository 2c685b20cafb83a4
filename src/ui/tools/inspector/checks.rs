//! The inspector's checks tab: the result of each safety property check, and the Raft rules disabled in this run.

use crate::ui::components::on_click;
use crate::ui::player::{Navigation, Player, ViewId};
use quorum_cluster::Property;
use quorum_timeline::Position;
use quorum_view::inspector::checks::{
    CheckRow, CheckStatus, ChecksView, DisabledRule, EvidenceView,
};
use quorum_view::names;
use quorum_view::recovery::discarded_writes;
use quorum_words::{key, tr};
use yew::prelude::*;

pub(crate) fn view(view: &ChecksView, player: &Player) -> Html {
    let checker = player.session.checker();
    let is_checked = |row: &CheckRow| checker.is_checking(row.property);
    html! {
        <div class="checks" data-testid="checks">
            <div class="sect">
                <h2>{tr!("checks.about")}</h2>
                if view.violated_property_count == 0 {
                    <p><span class="ok">{"✓ "}</span>{tr!("checks.held", n = group_digits(view.check_count))}</p>
                } else if let Some(writes) = discarded_writes(checker) {
                    <p>{format!("{}. {}", writes.description, tr!("checks.discarded"))}</p>
                } else {
                    <p class="error">{format!("✕ {}", tr!("checks.broken", n = view.violated_property_count))}</p>
                }
                if !view.rows.iter().all(is_checked) {
                    <p class="faint">{tr!("checks.after-recovery")}</p>
                }
                <ul class="check-list">{for view.rows.iter().map(|row| view_property(row, is_checked(row), view.now))}</ul>
            </div>
            <div class="sect">
                <button type="button" class="btn" onclick={on_click(Navigation::OpenView(ViewId::Search))}>{
                    tr!("search.open")
                }</button>
            </div>
            if !view.disabled_rules.is_empty() {
                <div class="sect">
                    <h2>{tr!("checks.rules")}</h2>
                    <ul class="check-list">{for view.disabled_rules.iter().map(view_disabled_rule)}</ul>
                </div>
            }
        </div>
    }
}

fn view_property(row: &CheckRow, is_checked: bool, now: Position) -> Html {
    let (class, icon, verdict) = status_class_icon_text(row, is_checked);
    let is_linearizability = row.property == Property::Linearizability;
    let shows_verdict = class != "ok" || is_linearizability;
    let omitted_count = row
        .violation_count
        .saturating_sub(row.violations.len() as u64);
    html! {
        <li>
            <details open={!row.violations.is_empty()} data-property={row.property.name()} data-verdict={class}>
                <summary>
                    <span {class} aria-hidden="true">{icon}</span>
                    <span>{row.name.clone()}{" "}
                        <span class={if shows_verdict { class } else { "visually-hidden" }}>{verdict}</span></span>
                    <span class="mono faint">{tr!("checks.count", n = group_digits(row.check_count))}</span>
                </summary>
                <p class="faint">{row.description}</p>
                {for row.violations.iter().map(|evidence| view_violation(evidence, now))}
                if omitted_count > 0 && !row.violations.is_empty() {
                    <p class="faint">{tr!("checks.more", n = omitted_count)}</p>
                }
            </details>
        </li>
    }
}

/// Renders the evidence for one violation of a safety property, in chronological order.
fn view_violation(evidence: &[EvidenceView], now: Position) -> Html {
    let last = evidence.len().saturating_sub(1);
    let items = evidence.iter().enumerate().map(|(index, item)| {
        let name = if index == last {
            tr!("checks.after")
        } else {
            tr!("checks.earlier")
        };
        view_evidence(name, item, now)
    });
    html! { <ol class="evidence" data-testid="evidence">{for items}</ol> }
}

fn view_evidence(name: &'static str, evidence: &EvidenceView, now: Position) -> Html {
    let (at, claim) = (evidence.at, evidence.description.clone());
    let is_current = at.step == now.step;
    let claim = match evidence.operation {
        Some(id) => html! {
            <button type="button" class="asked" title={tr!("checks.in-clients")}
                onclick={on_click(Navigation::ShowOperation(id))}><code>{claim}</code></button>
        },
        None => html! { {claim} },
    };
    html! {
        <li aria-current={is_current.then_some("step")}>
            <span><b>{name}</b>{" "}{claim}</span>
            <button type="button" class="moment" onclick={on_click(Navigation::Seek(at))}
                aria-label={tr!("why.page.go", time = at.time)}>{names::format_seconds(at.time)}</button>
        </li>
    }
}

/// Returns the CSS class, the symbol and the text for the result of a property check.
fn status_class_icon_text(
    row: &CheckRow,
    is_checked: bool,
) -> (&'static str, &'static str, String) {
    let is_linearizability = row.property == Property::Linearizability;
    let text = |key| tr(key).to_owned();
    match row.status {
        CheckStatus::Violated if is_linearizability => {
            ("error", "✕", text(key!("checks.linear.violated")))
        }
        CheckStatus::Violated => (
            "error",
            "✕",
            tr!("checks.violated", n = row.violation_count),
        ),
        CheckStatus::Inconclusive { budget, groups } => {
            let budget = group_digits(budget);
            let text = tr!("checks.unknown", groups = groups, budget = budget);
            ("warn", "?", text)
        }
        _ if !is_checked => ("faint", "–", text(key!("checks.stopped"))),
        CheckStatus::NotChecked if row.upcoming_violation.is_none() => {
            ("faint", "·", text(key!("checks.not-yet")))
        }
        CheckStatus::Holds | CheckStatus::NotChecked => match row.upcoming_violation {
            Some(at) => ("warn", "✓", tr!("checks.later", time = at.time)),
            None if is_linearizability => ("ok", "✓", text(key!("checks.linear.holds"))),
            None => ("ok", "✓", text(key!("checks.holds"))),
        },
    }
}

fn view_disabled_rule(rule: &DisabledRule) -> Html {
    html! {
        <li class="rule-off">
            <p>{rule.description}</p>
            <p class="warn">{format!("⚠ {}", tr!("checks.rule-off", without = rule.consequence))}</p>
            <p class="faint">{tr!("checks.rule", section = rule.section, property = rule.property)}</p>
        </li>
    }
}

/// Formats a number with a narrow no-break space between groups of three digits.
fn group_digits(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push('\u{202f}');
        }
        text.push(digit);
    }
    text
}
