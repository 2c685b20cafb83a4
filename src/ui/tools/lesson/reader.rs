//! The text of a lesson: the words of the step, the question with its answers, the task with its goals and hints, the
//! end.

use super::decision::outcome;
use super::feedback::Feedback;
use super::foot::own_run;
use super::own::{OWN, editor};
use super::proof::{explain, proof};
use super::puzzle::{advice, puzzle};
use super::terms::key_terms;
use super::words::{plain, plain_span, spans, with_code, words};
use super::{Message, Open, State};
use crate::lessons::{StepPhase, StyledSpan};
use crate::ui::browser::{can_fill_screen, fill_screen, home, site};
use crate::ui::elements::{button, click, close_definition, marks};
use crate::view::embed::EmbedContent;
use crate::view::lesson::{LessonPage, PageText, glossary_url, visible_script};
use crate::words::tr;
use yew::prelude::*;

/// The text, or the editor. Before a lesson is there, says that it is being loaded, or why it could not be. `tools` are
/// those that a task needs.
pub fn reader(state: &State, tools: Html) -> Html {
    if state.writes {
        return editor(state);
    }
    let content = match (&state.trouble, &state.page, &state.open) {
        (Some(trouble), ..) => html! {
            <div class="lesson-text" role="alert">
                <h1>{tr!("lesson.trouble")}</h1>
                <pre tabindex="0">{trouble.clone()}</pre>
                <a href={home()}>{tr!("lesson.course")}</a>
            </div>
        },
        (None, Some(page), Some(open)) => step(page, open, state, tools),
        _ => {
            html! { <div class="lesson-text"><p class="dim">{tr!("lesson.loading")}</p></div> }
        }
    };
    html! { <>{content}<p class="visually-hidden" aria-live="polite">{state.said.clone()}</p></> }
}

/// The page of a step, or the end of the lesson.
fn step(page: &LessonPage, open: &Open, state: &State, tools: Html) -> Html {
    let (number, all) = page.step;
    // With a key for each step, the text of a new one is at its top.
    let place = format!("{number} {}", page.phase == StepPhase::Finished);
    if page.phase == StepPhase::Finished {
        return html! { <div class="lesson-step" key={place}><div class="lesson-text">{end(page, open, proof(open, state))}</div></div> };
    }
    let name = match state.shows_script {
        true => tr!("lesson.hide-script"),
        false => tr!("lesson.script"),
    };
    let decision = open.guide.decision();
    // The script says what the member cannot know. After the answer, the voice of the member would take the room of the reply.
    let (decides, has_decided) = (
        decision.is_some() && page.answer.is_none(),
        decision.is_some() && page.answer.is_some(),
    );
    let full = EmbedContent::Lesson(open.address.clone(), number).url("", &[]);
    let text = html! {
        // A tooltip doesn't scroll with its term. Touch scrolling starts with `pointercancel`.
        <div class="lesson-text" data-asks={asks(page)}
            onwheel={|_| _ = close_definition()} onpointercancel={|_| _ = close_definition()}>
            <div class="lesson-at">
                <span data-testid="lesson-step">{tr!("lesson.step", n = number, all = all)}</span>
                if can_fill_screen() {
                    <button type="button" class="quiet full" onclick={|_| fill_screen()}>{tr!("embed.fill")}</button>
                } else if !state.is_marked {
                    // What is done in another window does not count for a learning platform.
                    <a class="quiet full" target="_blank" href={full}>{tr!("embed.full")}</a>
                }
                if open.name == OWN { {button("quiet", tr!("lesson.write"), Message::ToggleWriting)} }
                if !decides {
                    <button type="button" class="quiet" aria-expanded={state.shows_script.to_string()}
                        onclick={click(Message::ToggleScript)}>{name}</button>
                }
            </div>
            <h1 id="lesson-words" tabindex="-1">{page.heading.clone()}</h1>
            if state.shows_script && !decides {
                <pre class="lesson-script" tabindex="0" lang="en"><code>{
                    visible_script(&open.text, &open.guide)
                }</code></pre>
            }
            if page.phase == StepPhase::GoingOn {
                <div class="goes-on">{afterword(open, tr!("lesson.goes-on"))}</div>
            } else {
                {own_run(page)}
                if !has_decided { {words(&page.text, &open.address)} }
                if !state.met.new.is_empty() {
                    <section class="new-marks" aria-label={tr!("marks.new")}>{marks(&state.met.new)}</section>
                }
                {question(page, open, state.is_marked)}
                {outcome(open)}
                {feedback(page, open, state)}
                if page.goals.0.is_empty() { {explain(open)} }
            }
            {proof(open, state)}
        </div>
    };
    // The goals and the form stay in view while the text above them scrolls.
    html! {
        <div class="lesson-step" key={place}>
            {text}
            if page.phase != StepPhase::GoingOn { <div class="lesson-task">{goals(page, open)}{tools}</div> }
        </div>
    }
}

/// What is read now that the story has been played; `otherwise` if the lesson says nothing.
fn afterword(open: &Open, otherwise: &'static str) -> Html {
    let said = open.afterwords.get(open.guide.step_index());
    match said.filter(|text| !text.blocks.is_empty()) {
        Some(text) => {
            let read = PageText {
                text: text.clone(),
                ..PageText::default()
            };
            words(&read, &open.address)
        }
        None if otherwise.is_empty() => Html::default(),
        None => html! { <p>{otherwise}</p> },
    }
}

/// The state of the question, for the style sheet, which shows less text beside the answers. `None` without a question.
fn asks(page: &LessonPage) -> Option<&'static str> {
    page.question.as_ref()?;
    match page.phase {
        StepPhase::Asking => Some("open"),
        StepPhase::Stopped => Some("answered"),
        StepPhase::GoingOn => None,
        _ => Some("plays"),
    }
}

fn question(page: &LessonPage, open: &Open, is_marked: bool) -> Html {
    let Some((question, choices)) = &page.question else {
        return Html::default();
    };
    let answers = choices
        .iter()
        .enumerate()
        .map(|(place, choice)| answer(page, open, place, choice));
    html! {
        <div class="lesson-question" id="lesson-question" role="group" tabindex="-1" aria-label={plain(&question.text)}>
            {words(question, &open.address)}
            <div class="choices">{for answers}</div>
            if is_marked && page.phase == StepPhase::Asking { <p class="small">{tr!("lesson.marked")}</p> }
        </div>
    }
}

fn answer(page: &LessonPage, open: &Open, place: usize, choice: &[StyledSpan]) -> Html {
    let letter = char::from(b'A' + place as u8).to_string();
    let text: Html = choice.iter().map(plain_span).collect();
    if page.answer.is_some_and(|answer| answer != place) {
        // A wrong answer is played, and not marked.
        if open.guide.decision().is_some()
            && (open.guide.broken_rule().is_some() || page.right != Some(place))
        {
            return Html::default();
        }
        let is_right = page.right == Some(place);
        let sign = if is_right { "✓".to_owned() } else { letter };
        return html! {
            <div class="choice other" data-right={is_right.to_string()}>
                <span class="letter">{sign}</span>
                <span>if is_right { <span class="guess">{tr!("lesson.right")}</span> }{text}</span>
            </div>
        };
    }
    if page.answer.is_none() {
        return html! {
            <button type="button" class="choice" data-press={format!("answer:{place}")} onclick={click(Message::Answer(place))}>
                <span class="letter">{letter}</span><span>{text}</span>
            </button>
        };
    }
    // First the run shows whether the answer is right.
    let is_right = page.reply.as_ref().is_some_and(|(_, is_right)| *is_right);
    let sign = if is_right { "✓".to_owned() } else { letter };
    let name = match open.guide.decision() {
        Some(_) => tr!("lesson.decided"),
        None => tr!("lesson.guess"),
    };
    html! {
        <div class="choice chosen" data-right={is_right.to_string()}>
            <span class="letter">{sign}</span>
            <span><span class="guess">{name}</span>{text}</span>
            if let Some((reply, _)) = &page.reply {
                <div class="choice-reply" data-testid="reply">{words(reply, &open.address)}</div>
            }
        </div>
    }
}

fn goals(page: &LessonPage, open: &Open) -> Html {
    let (goals, reached) = &page.goals;
    if goals.is_empty() {
        return Html::default();
    }
    let nothing = PageText::default();
    let goals = goals.iter().enumerate().map(|(place, goal)| {
        let is_reached = place < *reached;
        let sign = if is_reached { "✓" } else { "" };
        html! {
            <li class="goal" data-reached={is_reached.to_string()}>
                <i aria-hidden="true">{sign}</i>
                <span>
                    if goal.is_empty() { {tr!("lesson.goal")} } else { {spans(goal, &nothing, &open.address)} }
                    if is_reached { <span class="visually-hidden">{tr!("lesson.reached")}</span> }
                </span>
            </li>
        }
    });
    html! { <ul class="goals">{for goals}</ul> }
}

/// The moves of a puzzle, and the hints or the conclusion of a task.
fn feedback(page: &LessonPage, open: &Open, state: &State) -> Html {
    let seen = html! {
        if matches!(page.phase, StepPhase::Done { .. }) {
            <Feedback text=""><div class="seen">{afterword(open, "")}{explain(open)}</div></Feedback>
        }
    };
    match &state.puzzle {
        Some(found) => {
            html! { <>{puzzle(page, found)}{advice(page, found, open, state)}{seen}</> }
        }
        None => html! { <>{seen}{help(page, open, state.pace.offers)}</> },
    }
}

fn help(page: &LessonPage, open: &Open, offers: bool) -> Html {
    let hints = &page.hints;
    if page.phase != StepPhase::Doing || (hints.is_empty() && !offers) {
        return Html::default();
    }
    let offer = offers.then(|| tr!("lesson.show-me"));
    let text = hints.iter().map(|hint| plain(&hint.text));
    let text: String = text.chain(offer.map(str::to_owned)).collect();
    let hints = hints.iter().map(|hint| words(hint, &open.address));
    html! {
        <Feedback {text}>
            <div class="lesson-hint" data-testid="hint">
                <h2>{tr!("lesson.hint")}</h2>
                {for hints}
                if let Some(offer) = offer { {button("btn", offer, Message::ShowMe)} }
            </div>
        </Feedback>
    }
}

fn end(page: &LessonPage, open: &Open, proof: Html) -> Html {
    let (learn, more) = &page.end;
    html! {
        <>
            <div class="lesson-at of-all"><span>{page.title.clone()}</span></div>
            <h1 id="lesson-words" tabindex="-1">{tr!("lesson.known")}</h1>
            <p class="known">{with_code(learn)}</p>
            {proof}
            if let Some(more) = more {
                <div class="lesson-hint">
                    <h2>{tr!("lesson.more")}</h2>
                    <p>{with_code(more)}</p>
                </div>
            }
            {key_terms(&open.key_terms, site().map(|site| site + &glossary_url()))}
        </>
    }
}
