//! The inspector's fault injection form: inputs for a fault's duration, start time and parameters, and a button for
//! each kind of fault.

use super::Message;
use crate::ui::components::{button, command_button, labeled_number_input};
use crate::ui::player::{DURATION_INPUT_SPEC, Player, START_TIME_INPUT_SPEC, Selection, ViewId};
use crate::ui::scheduler::{Memo, Shared, memo};
use quorum_view::commands::{CommandTarget, CommandView, Section};
use quorum_words::tr;
use yew::prelude::*;

/// Renders the fault form for the current selection. The form starts collapsed unless a client is selected.
pub(crate) fn view_form(player: &Player) -> Html {
    memo(player.selection().clone())
}

/// Memoized because the form has about a hundred fields and buttons and rarely changes during playback.
impl Memo for Shared<Selection> {
    fn view(&self) -> Html {
        let selection: &Selection = self;
        let sections = Section::SHOWN_IN_FORM.map(|section| view_section(section, selection));
        let duration_field = labeled_number_input(
            "lasts".to_owned(),
            DURATION_INPUT_SPEC.name,
            &selection.duration_input,
            Message::SetFaultDuration,
        );
        let start_time_field = labeled_number_input(
            "at".to_owned(),
            START_TIME_INPUT_SPEC.name,
            &selection.start_time_input,
            Message::SetFaultStartTime,
        );
        let fields = html! {
            <>
                <div class="row when">
                    <span>{duration_field}{" s"}</span><span>{start_time_field}{" s"}</span>
                    <small class="faint">{tr!("command.when-hint")}</small>
                </div>
                {for sections}
            </>
        };
        html! {
            <div class="fault-form">
                if matches!(selection.target, CommandTarget::Client(_)) {
                    {fields}
                } else {
                    <details><summary>{tr!("command.faults")}</summary>{fields}</details>
                }
            </div>
        }
    }
}

/// Renders one section of the fault form. Commands without parameters come first, in a single row.
fn view_section(section: Section, selection: &Selection) -> Html {
    let all = selection.commands.iter();
    let (plain, parameterized): (Vec<_>, Vec<_>) = all
        .filter(|view| view.command.section() == section)
        .partition(|view| view.command.parameters().is_empty());
    if plain.is_empty() && parameterized.is_empty() {
        return Html::default();
    }
    let buttons = plain.into_iter();
    html! {
        <fieldset>
            <legend>{tr(section.title())}</legend>
            <div class="row">{for buttons.map(|view| command_button(selection, view, ViewId::Selected))}</div>
            {for parameterized.into_iter().map(|view| view_command_row(selection, view))}
        </fieldset>
    }
}

/// Renders a command's button, preceded by an input for each of its parameters.
fn view_command_row(selection: &Selection, view: &CommandView) -> Html {
    let inputs = view.command.parameters().iter().map(|&parameter| {
        let id = format!("knob-{}", parameter as usize);
        let message = move |text| Message::SetParameter(parameter, text);
        let value = selection.input_value(parameter);
        labeled_number_input(id, parameter.spec().name, &value, message)
    });
    html! {
        <div class="row command">
            {for inputs}
            {command_button(selection, view, ViewId::Selected)}
            if view.changed {
                {button("btn ghost", tr!("command.usual"), Message::ResetSetting(view.command))}
            }
        </div>
    }
}
