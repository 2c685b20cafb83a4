//! Renders the list of scenarios, or the page of one with its script.

use super::{Message, State, Watching};
use crate::script::Scenario;
use crate::ui::browser::{scroll_to, site};
use crate::ui::elements::{button, click};
use crate::view::lesson::faq_url;
use crate::view::names::seconds;
use crate::view::scenarios::{ScriptProgress, Step, listed_by_theme, translate_comment};
use crate::words::{key, tr};
use yew::prelude::*;

pub fn view(state: &State) -> Html {
    match &state.watching {
        Some(watching) if !state.listing => watching.view(),
        _ => list(),
    }
}

fn list() -> Html {
    let each = |scenario: &&'static Scenario| {
        let scenario = *scenario;
        html! {
            <li>
                <button type="button" class="scenario" data-scenario={scenario.name}
                    onclick={click(Message::Watch(scenario))}>
                    <b>{tr(scenario.title)}</b>
                    <span>{tr(scenario.text)}</span>
                </button>
            </li>
        }
    };
    let themes = listed_by_theme().map(|(theme, scenarios)| {
        html! {
            <section>
                <h2>{tr(theme.name())}</h2>
                <ul class="scenarios">{for scenarios.iter().map(each)}</ul>
            </section>
        }
    });
    html! {
        <div class="sect">
            <p class="dim">{tr!("scenario.about")}</p>
            {for themes}
            if let Some(site) = site() {
                <p><a href={site + &faq_url()}>{tr!("scenario.questions")}</a></p>
            }
        </div>
    }
}

impl Watching {
    fn view(&self) -> Html {
        let (scenario, reached) = (self.scenario, self.reached);
        let toggle = match self.shows_script {
            true => key!("lesson.hide-script"),
            false => key!("lesson.script"),
        };
        html! {
            <>
                <div class="sect scenario-page" data-testid="scenario" data-scenario={scenario.name}>
                    {button("btn ghost scenario-all", tr!("scenario.all"), Message::List)}
                    <h2 class="scenario-title">{tr(scenario.title)}</h2>
                    <p>{tr(scenario.text)}</p>
                    {button("quiet", tr(toggle), Message::ToggleScript)}
                    {self.script()}
                    <LineInSight {scenario} {reached} />
                </div>
                {self.foot()}
            </>
        }
    }

    /// How far the script has got, and the buttons for the previous and the next step.
    fn foot(&self) -> Html {
        let reached = self.reached;
        let all = self.played().steps.len();
        let state = match reached.is_own {
            true => Some(("own", tr!("scenario.own"))),
            false if reached.done == all => Some(("passed", tr!("scenario.passed"))),
            false => None,
        };
        let (back, on) = reached.ends;
        let step = |id: &'static str, name: &'static str, message: Message, possible: bool| {
            html! {
                <button type="button" {id} class="btn" disabled={!possible} onclick={click(message)}>{name}</button>
            }
        };
        html! {
            <div class="scenario-foot">
                <div class="scenario-state" role="status" data-testid="scenario-state">
                    if let Some((kind, text)) = state {
                        <p data-state={kind}>{text}</p>
                        if reached.is_own {
                            {button("btn", tr!("scenario.return"), Message::Return)}
                        }
                    }
                </div>
                <div class="row between">
                    {step("scenario-before", tr!("scenario.before"), Message::Previous, back)}
                    <span class="mono dim" data-testid="scenario-step">
                        {tr!("scenario.step", n = reached.done.min(all), all = all)}
                    </span>
                    {step("scenario-next", tr!("scenario.next"), Message::Next, on)}
                </div>
            </div>
        }
    }

    /// The scenario in sentences, or its script line by line. A click on a step goes there.
    fn script(&self) -> Html {
        let steps = self.played().steps;
        let lines = self.scenario.script.lines().zip(1..).map(|(text, line)| {
            let sentence = text.strip_prefix("# ");
            let sentence = sentence.map(|english| translate_comment(self.scenario, line, english));
            let code = html! { <code lang="en">{text}</code> };
            match steps.iter().position(|step| step.line == line) {
                Some(place) => {
                    let text = sentence.map_or(code, |sentence| html! { {sentence} });
                    self.step(place, &steps[place], text)
                }
                None if !self.shows_script => Html::default(),
                None if sentence.is_some() => html! { <li class="script-comment">{sentence}</li> },
                None if text.is_empty() => {
                    html! { <li class="script-gap" aria-hidden="true"></li> }
                }
                // The statement `start` is no step.
                None => html! {
                    <li data-state="done">
                        <span class="script-line"><i aria-hidden="true">{"✓"}</i>{code}</span>
                    </li>
                },
            }
        });
        html! { <ol class="script" aria-label={tr!("scenario.script")}>{for lines}</ol> }
    }

    fn step(&self, place: usize, step: &Step, text: Html) -> Html {
        let reached = self.reached;
        let (mark, state, name) = match place < reached.done {
            true => ("✓", "done", tr!("scenario.line.done")),
            false if place > reached.done || reached.is_own => {
                ("", "ahead", tr!("scenario.line.ahead"))
            }
            false => ("▶", "now", tr!("scenario.line.now")),
        };
        let moment = seconds(step.from.time);
        html! {
            <li data-state={state} data-line={step.line.to_string()}>
                <button type="button" class="script-line" aria-current={(state == "now").then_some("step")}
                    title={tr!("scenario.go", time = moment)}
                    onclick={click(Message::Go(step.from))}>
                    <i aria-hidden="true">{mark}</i><span>{text}</span>
                    <span class="visually-hidden">{name}</span>
                    <span class="script-time">{moment}</span>
                </button>
            </li>
        }
    }
}

#[derive(Clone, Copy, PartialEq, Properties)]
struct Line {
    scenario: &'static Scenario,
    reached: ScriptProgress,
}

/// Renders nothing, but scrolls to the present line of the script whenever it changes.
#[function_component]
fn LineInSight(line: &Line) -> Html {
    use_effect_with(*line, |_| {
        scroll_to(".script [aria-current]", ".scenario-page");
    });
    Html::default()
}
