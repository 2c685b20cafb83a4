//! Renders the settings panel's collapsible sections of cluster options and Raft rules.

use super::{FieldErrors, Message, State};
use crate::ui::components::{button, error_alert, on_click, validated_input};
use quorum_raft::rules::Rule;
use quorum_view::rules;
use quorum_view::settings::{Field, FieldInput, Section};
use quorum_words::{key, tr};
use yew::prelude::*;

pub(crate) fn view_option_sections(state: &State, errors: &FieldErrors) -> Html {
    let sections = Section::ALL.iter().map(|section| {
        let changed = state.is_section_changed(*section);
        let is_shown = |field: &&Field| **field != Field::MaxElectionTimeout || state.has_custom_election_range();
        let rows = section.fields().iter().filter(is_shown);
        let rows = rows.map(|field| view_field(state, *field, errors));
        html! {
            <details>
                {view_section_heading(tr(section.title()), changed)}
                <div class="options">
                    {for rows}
                    if changed { {button("btn ghost", tr!("set.reset"), Message::ResetSection(*section))} }
                </div>
            </details>
        }
    });
    html! {
        <div class="settings" role="group" aria-label={tr!("set.open")}>
            {for sections}
            {view_rules(state)}
        </div>
    }
}

fn view_section_heading(title: &'static str, changed: bool) -> Html {
    html! {
        <summary>
            {title}{" "}if changed { <span class="faint">{tr!("set.changed")}</span> }
        </summary>
    }
}

fn view_field(state: &State, option: Field, errors: &FieldErrors) -> Html {
    let (id, text) = (format!("set-{}", option as usize), state.field_text(option));
    if let FieldInput::Switch(name) = option.input() {
        return html! {
            <label class="switch">
                <input {id} type="checkbox" checked={text == "on"}
                    onclick={on_click(Message::ToggleField(option))} />{tr(name)}
            </label>
        };
    }
    let message = errors.get(&option).cloned();
    let name = match option {
        Field::MinElectionTimeout if !state.has_custom_election_range() => key!("set.election"),
        _ => option.label_key(),
    };
    html! {
        <>
            <label for={id.clone()}>{tr(name)}</label>
            {validated_input(id.clone(), "decimal", text, message.is_some(), move |text| Message::SetField(option, text))}
            {error_alert(format!("{id}-error"), message)}
        </>
    }
}

/// Renders the checkboxes for disabling individual Raft rules as an experiment.
fn view_rules(state: &State) -> Html {
    let rows = Rule::ALL.into_iter().map(|rule| {
        let (info, on) = (rule.info(), state.rules.is_on(rule));
        let name = if on { info.name.to_owned() } else { tr!("set.rule-off", rule = info.name) };
        html! {
            <label class={if on { "switch" } else { "switch off" }} title={rules::consequence_if_off(rule)}>
                <input type="checkbox" checked={on} data-rule={info.name} onclick={on_click(Message::ToggleRule(rule))} />
                <span>
                    <code>{name}</code>
                    {" "}{rules::description(rule)}{" "}<span class="faint">{rules::rule_citation(rule)}</span>
                </span>
            </label>
        }
    });
    let all_on = state.rules.all_on();
    html! {
        <details>
            {view_section_heading(tr!("set.rules"), state.rules != state.preset_options().raft.rules)}
            <div class="options rules">
                <p class="faint">{tr!("set.rules-note")}</p>
                if !all_on { {button("btn ghost", tr!("set.all-rules"), Message::EnableAllRules)} }
                {for rows}
            </div>
        </details>
    }
}
