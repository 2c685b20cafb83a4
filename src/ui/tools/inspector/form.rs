//! The form for faults: how long they last, when they happen, and all commands that need numbers.

use super::Message;
use crate::ui::elements::{button, command_button, number};
use crate::ui::pace::{Memo, Shared, memo};
use crate::ui::run::{AT, LASTS, Run, Selection, ViewId};
use crate::view::commands::{CommandTarget, CommandView, Section};
use crate::words::tr;
use yew::prelude::*;

/// The form for the selected thing. It is collapsed, except for a client.
pub fn form(run: &Run) -> Html {
    memo(run.selection.clone())
}

/// The form has a hundred fields and buttons, and mostly stays as it is while the run plays.
impl Memo for Shared<Selection> {
    fn view(&self) -> Html {
        let selection: &Selection = self;
        let sections = Section::FORM.map(|section| fieldset(section, selection));
        let lasts = number(
            "lasts".to_owned(),
            LASTS.name,
            &selection.lasts,
            Message::Lasts,
        );
        let at = number("at".to_owned(), AT.name, &selection.at, Message::At);
        let all = html! {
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
                    {all}
                } else {
                    <details><summary>{tr!("command.faults")}</summary>{all}</details>
                }
            </div>
        }
    }
}

/// The commands of a section: first those without numbers, side by side.
fn fieldset(section: Section, selection: &Selection) -> Html {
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
            {for numbered.into_iter().map(|view| row(selection, view))}
        </fieldset>
    }
}

/// A command with its numbers.
fn row(selection: &Selection, view: &CommandView) -> Html {
    let numbers = view.command.parameters().iter().map(|&parameter| {
        let id = format!("knob-{}", parameter as usize);
        let message = move |text| Message::Number(parameter, text);
        number(
            id,
            parameter.knob().name,
            &selection.number(parameter),
            message,
        )
    });
    html! {
        <div class="row command">
            {for numbers}
            {command_button(selection, view, ViewId::Selected)}
            if view.changed {
                {button("btn ghost", tr!("command.usual"), Message::Usual(view.command))}
            }
        </div>
    }
}
