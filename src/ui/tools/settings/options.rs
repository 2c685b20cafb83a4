//! Every option, in sections that open.

use super::{Message, State, Wrong};
use crate::raft::rules::Rule;
use crate::ui::elements::{button, click, error, field};
use crate::view::rules;
use crate::view::settings::{Field, FieldInput, Section};
use crate::words::{key, tr};
use yew::prelude::*;

pub fn form(state: &State, wrong: &Wrong) -> Html {
    let sections = Section::ALL.iter().map(|section| {
        let changed = state.is_changed(*section);
        let is_shown = |field: &&Field| **field != Field::ElectionMost || state.has_own_range();
        let rows = section.fields().iter().filter(is_shown);
        let rows = rows.map(|field| row(state, *field, wrong));
        html! {
            <details>
                {summary(tr(section.title()), changed)}
                <div class="options">
                    {for rows}
                    if changed { {button("btn ghost", tr!("set.reset"), Message::Reset(*section))} }
                </div>
            </details>
        }
    });
    html! {
        <div class="settings" role="group" aria-label={tr!("set.open")}>
            {for sections}
            {rules_form(state)}
        </div>
    }
}

fn summary(title: &'static str, changed: bool) -> Html {
    html! {
        <summary>
            {title}{" "}if changed { <span class="faint">{tr!("set.changed")}</span> }
        </summary>
    }
}

fn row(state: &State, option: Field, wrong: &Wrong) -> Html {
    let (id, text) = (format!("set-{}", option as usize), state.text(option));
    if let FieldInput::Switch(name) = option.input() {
        return html! {
            <label class="switch">
                <input {id} type="checkbox" checked={text == "on"}
                    onclick={click(Message::Switch(option))} />{tr(name)}
            </label>
        };
    }
    let refused = wrong.get(&option).cloned();
    let name = match option {
        Field::ElectionLeast if !state.has_own_range() => key!("set.election"),
        _ => option.name(),
    };
    html! {
        <>
            <label for={id.clone()}>{tr(name)}</label>
            {field(id.clone(), "decimal", text, refused.is_some(), move |text| Message::Type(option, text))}
            {error(format!("{id}-error"), refused)}
        </>
    }
}

/// The rules of Raft, to be switched off for an experiment.
fn rules_form(state: &State) -> Html {
    let each = Rule::ALL.into_iter().map(|rule| {
        let (info, on) = (rule.info(), state.rules.is_on(rule));
        let name = match on {
            true => info.name.to_owned(),
            false => tr!("set.rule-off", rule = info.name),
        };
        html! {
            <label class={if on { "switch" } else { "switch off" }} title={rules::consequence_if_off(rule)}>
                <input type="checkbox" checked={on} data-rule={info.name} onclick={click(Message::Rule(rule))} />
                <span>
                    <code>{name}</code>
                    {" "}{rules::description(rule)}{" "}<span class="faint">{rules::rule_source(rule)}</span>
                </span>
            </label>
        }
    });
    let all_on = state.rules.all_on();
    html! {
        <details>
            {summary(tr!("set.rules"), !all_on)}
            <div class="options rules">
                <p class="faint">{tr!("set.rules-note")}</p>
                if !all_on { {button("btn ghost", tr!("set.all-rules"), Message::AllRules)} }
                {for each}
            </div>
        </details>
    }
}
