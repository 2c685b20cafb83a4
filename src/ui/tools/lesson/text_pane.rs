//! Renders a lesson's text: the step's prose, quiz question, goals and hints, and the summary screen at the end.

use super::decision::view_outcome;
use super::editor::view_editor;
use super::feedback::Feedback;
use super::glossary_terms::view_key_terms;
use super::next_parts::view_next_parts;
use super::puzzle::{view_puzzle_controls, view_puzzle_feedback};
use super::question::view_question;
use super::quiz_result::view_quiz_result;
use super::rich_text::{plain_text, view_spans, view_text, view_unhighlighted, view_with_code};
use super::submission::{view_step_explanation, view_submission};
use super::{Message, OpenLesson, State};
use crate::ui::browser::{base_url, can_fullscreen, request_fullscreen, static_pages_url};
use crate::ui::components::{button, close_glossary_tooltip, on_click, view_symbols};
use quorum_lesson_view::{LessonPage, Passage, glossary_url, spoiler_free_script};
use quorum_lessons::{Block, Guide, StepPhase};
use quorum_sharing::embed::EmbedContent;
use quorum_words::tr;
use yew::prelude::*;

/// Renders the lesson text, the editor, a loading notice or a load error. `tools` holds the controls that a task needs.
pub(crate) fn view_text_pane(state: &State, tools: Html) -> Html {
    if state.is_editing {
        return view_editor(state);
    }
    let content = match (&state.error, &state.step_view_model, &state.open_lesson) {
        (Some(error), ..) => html! {
            <div class="lesson-text" role="alert">
                <h1>{tr!("lesson.trouble")}</h1>
                <pre tabindex="0">{error.clone()}</pre>
                <a href={base_url()}>{tr!("lesson.course")}</a>
            </div>
        },
        (None, Some(page), Some(open)) => view_step(page, open, state, tools),
        _ => html! { <div class="lesson-text"><p class="dim">{tr!("lesson.loading")}</p></div> },
    };
    html! { <>{content}<p class="visually-hidden" aria-live="polite">{state.announcement.clone()}</p></> }
}

/// Renders the current lesson step, or the summary screen if the lesson is finished.
fn view_step(page: &LessonPage, open: &OpenLesson, state: &State, tools: Html) -> Html {
    let (number, all) = page.step;
    // A new key makes Yew recreate the element, so each step starts scrolled to the top.
    let step_id = format!("{number} {}", page.phase == StepPhase::Finished);
    if page.phase == StepPhase::Finished {
        return html! { <div class="lesson-step" key={step_id}><div class="lesson-text">{view_end_screen(page, open, state)}</div>{view_next_parts(state)}</div> };
    }
    let name = if state.shows_step_script {
        tr!("lesson.hide-script")
    } else {
        tr!("lesson.script")
    };
    let decision = open.guide.decision();
    // Before a decision, hide the script, which reveals what the member can't know. Afterwards, hide the step's text to
    // make space for the feedback.
    let is_deciding = decision.is_some() && page.chosen_answer.is_none();
    let has_decided = decision.is_some() && page.chosen_answer.is_some();
    let full = EmbedContent::Lesson(open.url_id.clone(), number).url("", &[]);
    let text = html! {
        // A tooltip doesn't scroll with its term. Touch scrolling starts with `pointercancel`.
        <div class="lesson-text" data-asks={question_phase_attribute(page)}
            onwheel={|_| _ = close_glossary_tooltip()} onpointercancel={|_| _ = close_glossary_tooltip()}>
            <div class="lesson-at">
                <span data-testid="lesson-step">{tr!("lesson.step", n = number, all = all)}</span>
                if can_fullscreen() {
                    <button type="button" class="quiet full" onclick={|_| request_fullscreen()}>{tr!("embed.fill")}</button>
                } else if !state.is_lms_graded {
                    // An LMS can't grade work done in another window.
                    <a class="quiet full" target="_blank" href={full}>{tr!("embed.full")}</a>
                }
                if state.shows_draft() { {button("quiet", tr!("lesson.write"), Message::ToggleEditor)} }
                if !is_deciding {
                    <button type="button" class="quiet" aria-expanded={state.shows_step_script.to_string()}
                        onclick={on_click(Message::ToggleStepScript)}>{name}</button>
                }
            </div>
            <h1 id="lesson-words" tabindex="-1">{page.heading.clone()}</h1>
            if state.shows_step_script && !is_deciding {
                <pre class="lesson-script" tabindex="0" lang="en"><code>{
                    spoiler_free_script(&open.markdown, &open.guide)
                }</code></pre>
            }
            if page.phase == StepPhase::Continuing {
                <div class="goes-on">{view_epilogue(open, tr!("lesson.goes-on"))}</div>
            } else {
                if !has_decided { {view_new_cluster_note(&open.guide)}{view_text(&page.text, &open.url_id)} }
                if !state.known_symbols.new_in_this_step.is_empty() {
                    <section class="new-marks" aria-label={tr!("marks.new")}>{view_symbols(&state.known_symbols.new_in_this_step)}</section>
                }
                {view_question(page, open, state.is_lms_graded)}
                {view_outcome(open)}
                {view_hints_and_conclusion(page, open, state)}
                if page.goals.0.is_empty() { {view_step_explanation(open)} }
            }
            {view_submission(open, state)}
        </div>
    };
    // The goals and the form stay in view while the text above them scrolls.
    html! {
        <div class="lesson-step" key={step_id}>
            {text}
            if page.phase != StepPhase::Continuing { <div class="lesson-task">{view_goals(page, open)}{tools}</div> }
        </div>
    }
}

/// Renders a note if the step has its own cluster, so that the previous step's writes don't seem to be lost.
pub(super) fn view_new_cluster_note(guide: &Guide) -> Html {
    let is_new = guide.lesson().starts_new_cluster(guide.step_index());
    html! { if is_new { <p class="new-cluster-note">{tr!("lesson.new-cluster")}</p> } }
}

/// Renders the current task's instruction without its commands and highlights, for a dialog that covers the lesson.
pub(crate) fn view_task_instruction(state: &State) -> Html {
    let Some(open) = state
        .open_lesson
        .as_ref()
        .filter(|it| it.guide.phase() == StepPhase::Solving)
    else {
        return Html::default();
    };
    let mut text = open.guide.step().text.clone();
    text.blocks.retain(|block| !matches!(block, Block::Code(_)));
    html! { <div class="task-instruction">{view_unhighlighted(text, &open.url_id)}</div> }
}

/// Renders the text that follows the lesson step's script, or `otherwise` if the step has none.
fn view_epilogue(open: &OpenLesson, fallback: &'static str) -> Html {
    let epilogue = &open.guide.step().epilogue;
    if !epilogue.blocks.is_empty() {
        view_unhighlighted(epilogue.clone(), &open.url_id)
    } else if fallback.is_empty() {
        Html::default()
    } else {
        html! { <p>{fallback}</p> }
    }
}

/// Returns the quiz question's state for the style sheet: `open` (unanswered), `plays` (the simulation is playing the
/// outcome) or `answered`. `None` if no question is shown. The style sheet dims the step's text after the answer.
fn question_phase_attribute(page: &LessonPage) -> Option<&'static str> {
    page.question.as_ref()?;
    match page.phase {
        StepPhase::Asking => Some("open"),
        StepPhase::Stopped => Some("answered"),
        StepPhase::Continuing => None,
        _ => Some("plays"),
    }
}

fn view_goals(page: &LessonPage, open: &OpenLesson) -> Html {
    let (goals, reached) = &page.goals;
    if goals.is_empty() {
        return Html::default();
    }
    let empty_passage = Passage::default();
    let goals = goals.iter().enumerate().map(|(index, goal)| {
        let is_reached = index < *reached;
        let icon = if is_reached { "✓" } else { "" };
        html! {
            <li class="goal" data-reached={is_reached.to_string()}>
                <i aria-hidden="true">{icon}</i>
                <span>
                    if goal.is_empty() { {tr!("lesson.goal")} } else { <b>{tr!("lesson.goal-label")}</b>{" "}{view_spans(goal, &empty_passage, &open.url_id)} }
                    if is_reached { <span class="visually-hidden">{tr!("lesson.reached")}</span> }
                </span>
            </li>
        }
    });
    html! { <ul class="goals">{for goals}</ul> }
}

/// Renders a puzzle's move counter, and a task's hints or conclusion.
fn view_hints_and_conclusion(page: &LessonPage, open: &OpenLesson, state: &State) -> Html {
    let conclusion = html! {
        if matches!(page.phase, StepPhase::Done { .. }) {
            <Feedback text=""><div class="seen">{view_epilogue(open, "")}{view_step_explanation(open)}</div></Feedback>
        }
    };
    match &state.puzzle {
        Some(puzzle) => {
            html! { <>{view_puzzle_controls(page, puzzle)}{view_puzzle_feedback(page, puzzle, open, state)}{conclusion}</> }
        }
        None => html! { <>{conclusion}{view_hints(page, open, state.pacer.offers_solution)}</> },
    }
}

fn view_hints(page: &LessonPage, open: &OpenLesson, offers: bool) -> Html {
    let hints = &page.hints;
    if page.phase != StepPhase::Solving || (hints.is_empty() && !offers) {
        return Html::default();
    }
    let offer = offers.then(|| tr!("lesson.show-me"));
    let text = hints.iter().map(|hint| plain_text(&hint.text));
    let text: String = text.chain(offer.map(str::to_owned)).collect();
    let hints = hints.iter().map(|hint| view_text(hint, &open.url_id));
    html! {
        <Feedback {text}>
            <div class="lesson-hint" data-testid="hint">
                <h2>{tr!("lesson.hint")}</h2>
                {for hints}
                if let Some(offer) = offer { {button("btn", offer, Message::ShowSolution)} }
            </div>
        </Feedback>
    }
}

fn view_end_screen(page: &LessonPage, open: &OpenLesson, state: &State) -> Html {
    let (objective, further_practice) = &page.conclusion;
    html! {
        <>
            <div class="lesson-at of-all"><span>{page.title.clone()}</span></div>
            <h1 id="lesson-words" tabindex="-1">{tr!("lesson.known")}</h1>
            <p class="known">{view_with_code(objective)}</p>
            {view_quiz_result(open, state)}
            {view_submission(open, state)}
            if let Some(further_practice) = further_practice {
                <div class="lesson-hint">
                    <h2>{tr!("lesson.more")}</h2>
                    <p>{view_with_code(further_practice)}</p>
                </div>
            }
            {view_key_terms(&open.key_terms, static_pages_url().map(|site| site + &glossary_url()))}
        </>
    }
}
