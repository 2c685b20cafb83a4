//! Renders the scenarios panel: the list of scenarios, or the open scenario with its script.

use super::{ActiveScenario, Message, State};
use crate::ui::browser::{reveal_in_container, static_pages_url};
use crate::ui::components::{button, on_click};
use quorum_lesson_view::faq_url;
use quorum_script::Outline;
use quorum_script::Scenario;
use quorum_view::names::format_seconds;
use quorum_view::scenarios::{
    FIGURE_8_PANELS, ScriptProgress, Step, is_figure_8, listed_groups, translated,
};
use quorum_words::{key, tr};
use yew::prelude::*;

pub(crate) fn view(state: &State) -> Html {
    match &state.active {
        Some(active) if !state.shows_list => active.view(),
        _ => view_list(),
    }
}

/// Renders a button for each panel of Figure 8, if that is the open scenario.
pub(crate) fn view_panel_buttons(state: &State) -> Option<Html> {
    state
        .active
        .as_ref()
        .filter(|it| is_figure_8(it.scenario))?;
    let caption = state.current_caption().unwrap_or_default();
    let buttons = FIGURE_8_PANELS.map(|label| html! {
        <button type="button" class="btn" aria-current={caption.starts_with(label).then_some("step")} onclick={on_click(Message::ShowPanel(label))}>{label}</button>
    });
    Some(
        html! { <div class="figure-panels" role="group" aria-label={tr!("scenario.panels")}>{for buttons}</div> },
    )
}

fn view_list() -> Html {
    let view_item = |scenario: &&'static Scenario| {
        let scenario = *scenario;
        html! {
            <li>
                <button type="button" class="scenario" data-scenario={scenario.name}
                    onclick={on_click(Message::Open(scenario))}>
                    <b>{tr(scenario.title)}</b>
                    <span>{tr(scenario.text)}</span>
                </button>
            </li>
        }
    };
    let themes = listed_groups().into_iter().map(|(heading, scenarios)| {
        html! {
            <section>
                <h2>{tr(heading)}</h2>
                <ul class="scenarios">{for scenarios.iter().map(view_item)}</ul>
            </section>
        }
    });
    html! {
        <div class="sect">
            <p class="dim">{tr!("scenario.about")}</p>
            {for themes}
            if let Some(site) = static_pages_url() {
                <p><a href={site + &faq_url()}>{tr!("scenario.questions")}</a></p>
            }
        </div>
    }
}

impl ActiveScenario {
    fn view(&self) -> Html {
        let (scenario, progress) = (self.scenario, self.playback.progress);
        let toggle = if self.shows_script {
            key!("lesson.hide-script")
        } else {
            key!("lesson.script")
        };
        html! {
            <>
                <div class="sect scenario-page" data-testid="scenario" data-scenario={scenario.name}>
                    {button("btn ghost scenario-all", tr!("scenario.all"), Message::ShowList)}
                    <h2 class="scenario-title">{tr(scenario.title)}</h2>
                    <p>{tr(scenario.text)}</p>
                    {button("quiet", tr(toggle), Message::ToggleScript)}
                    {self.view_script()}
                    <ScrollToCurrentLine {scenario} {progress} />
                </div>
                {self.view_footer()}
            </>
        }
    }

    /// Renders the progress through the script, and the previous and next step buttons.
    fn view_footer(&self) -> Html {
        let progress = self.playback.progress;
        let total = self.script_steps().steps.len();
        let state = if progress.has_branched {
            Some(("own", tr!("scenario.own")))
        } else if progress.completed_statements == total {
            Some(("passed", tr!("scenario.passed")))
        } else {
            None
        };
        let (back, forward) = progress.can_seek;
        let step = |id: &'static str, name: &'static str, message: Message, possible: bool| {
            html! {
                <button type="button" {id} class="btn" disabled={!possible} onclick={on_click(message)}>{name}</button>
            }
        };
        html! {
            <div class="scenario-foot">
                <div class="scenario-state" role="status" data-testid="scenario-state">
                    if let Some((kind, text)) = state {
                        <p data-state={kind}>{text}</p>
                        if progress.has_branched {
                            {button("btn", tr!("scenario.return"), Message::ReturnToScript)}
                        }
                    }
                </div>
                <div class="row between">
                    {step("scenario-before", tr!("scenario.before"), Message::PreviousStep, back)}
                    <span class="mono dim" data-testid="scenario-step">
                        {tr!("scenario.step", n = progress.completed_statements.min(total), all = total)}
                    </span>
                    {step("scenario-next", tr!("scenario.next"), Message::NextStep, forward)}
                </div>
            </div>
        }
    }

    /// Renders the scenario's captions, or its script line by line. Clicking a step seeks to it.
    fn view_script(&self) -> Html {
        let steps = self.script_steps().steps;
        let outline = Outline::of_valid_script(self.scenario.script);
        let lines = self.scenario.script.lines().zip(1..).map(|(text, line)| {
            let comment = outline.comments().find(|it| it.line == line);
            let caption = comment.map(|it| translated(self.scenario, it));
            let code = html! { <code lang="en">{text}</code> };
            match steps.iter().position(|step| step.line == line) {
                Some(index) => {
                    let text = caption.map_or(code, |caption| html! { {caption} });
                    self.view_step(index, &steps[index], text)
                }
                None if !self.shows_script => Html::default(),
                None if caption.is_some() => html! { <li class="script-comment">{caption}</li> },
                None if text.is_empty() => {
                    html! { <li class="script-gap" aria-hidden="true"></li> }
                }
                // The `start` statement is not a step.
                None => html! {
                    <li data-state="done">
                        <span class="script-line"><i aria-hidden="true">{"✓"}</i>{code}</span>
                    </li>
                },
            }
        });
        html! { <ol class="script" aria-label={tr!("scenario.script")}>{for lines}</ol> }
    }

    fn view_step(&self, index: usize, step: &Step, text: Html) -> Html {
        let progress = self.playback.progress;
        let (symbol, state, name) = if index < progress.completed_statements {
            ("✓", "done", tr!("scenario.line.done"))
        } else if index > progress.completed_statements || progress.has_branched {
            ("", "ahead", tr!("scenario.line.ahead"))
        } else {
            ("▶", "now", tr!("scenario.line.now"))
        };
        let moment = format_seconds(step.start.time);
        html! {
            <li data-state={state} data-line={step.line.to_string()}>
                <button type="button" class="script-line" aria-current={(state == "now").then_some("step")}
                    title={tr!("scenario.go", time = moment)}
                    onclick={on_click(Message::Seek(step.start))}>
                    <i aria-hidden="true">{symbol}</i><span>{text}</span>
                    <span class="visually-hidden">{name}</span>
                    <span class="script-time">{moment}</span>
                </button>
            </li>
        }
    }
}

#[derive(Clone, Copy, PartialEq, Properties)]
struct ScrollToLineProps {
    scenario: &'static Scenario,
    progress: ScriptProgress,
}

/// A component that renders nothing, but scrolls to the script's current line whenever the progress changes.
#[function_component]
fn ScrollToCurrentLine(props: &ScrollToLineProps) -> Html {
    use_effect_with(*props, |_| {
        reveal_in_container(".script [aria-current]", ".scenario-page");
    });
    Html::default()
}
