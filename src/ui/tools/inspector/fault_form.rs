//! The form for faults: how long they last, when they happen, and all commands that need numbers.

use super::Message;
use crate::ui::components::{button, command_button, labeled_number_input};
use crate::ui::player::{DURATION_SPEC, Player, START_TIME_SPEC, Selection, ViewId};
use crate::ui::scheduler::{Memo, Shared, memo};
use crate::view::commands::{CommandTarget, CommandView, Section};
use crate::words::tr;
use yew::prelude::*;

/// The form for the selected thing. It is collapsed, except for a client.
pub fn view_form(player: &Player) -> Html {
    memo(player.selection.clone())
}

/// The form has a hundred fields and buttons, and mostly stays as it is while the run plays.
impl Memo for Shared<Selection> {
    fn view(&self) -> Html {
        let selection: &Selection = self;
        let sections = Section::FORM.map(|section| view_section(section, selection));
        let lasts = labeled_number_input(
            "lasts".to_owned(),
            DURATION_SPEC.name,
            &selection.duration_input,
            Message::SetFaultDuration,
        );
        let at = labeled_number_input(
            "at".to_owned(),
            START_TIME_SPEC.name,
            &selection.start_input,
            Message::SetFaultTime,
        );
        let fields = html! {
            <>
                <div class="row when">
                    <span>{lasts}{" s"}</span><span>{at}{" s"}</span>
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

/// The commands of a section: first those without numbers, side by side.
fn view_section(section: Section, selection: &Selection) -> Html {
    let all = selection.commands.iter();
    let (plain, numbered): (Vec<_>, Vec<_>) = all
        .filter(|view| view.command.section() == section)
        .partition(|view| view.command.parameters().is_empty());
    if plain.is_empty() && numbered.is_empty() {
        return Html::default();
    }
    let buttons = plain.into_iter();
    html! {
        <fieldset>
            <legend>{tr(section.title())}</legend>
            <div class="row">{for buttons.map(|view| command_button(selection, view, ViewId::Selected))}</div>
            {for numbered.into_iter().map(|view| view_command(selection, view))}
        </fieldset>
    }
}

/// A command with its numbers.
fn view_command(selection: &Selection, view: &CommandView) -> Html {
    let numbers = view.command.parameters().iter().map(|&parameter| {
        let id = format!("knob-{}", parameter as usize);
        let message = move |text| Message::SetParameter(parameter, text);
        labeled_number_input(
            id,
            parameter.knob().name,
            &selection.input_value(parameter),
            message,
        )
    });
    html! {
        <div class="row command">
            {for numbers}
            {command_button(selection, view, ViewId::Selected)}
            if view.changed {
                {button("btn ghost", tr!("command.usual"), Message::RestoreDefault(view.command))}
            }
        </div>
    }
}
