//! What a learner hands in: the runs that have done the tasks of a lesson, and the explanations, in one link. The browser
//! stores them, so nothing is lost when a phone loads the page again.

use super::editor::DRAFT_NAME;
use super::rich_text::view_text;
use super::{Message, OpenLesson, State};
use crate::lessons::{Homework, MAX_EXPLANATION_CHARS, StepPhase, Text};
use crate::timeline::Saved;
use crate::ui::browser::{base_url, load_local};
use crate::ui::components::{
    CopyField, Dialog, button, close_button, copy_status_text, on_click, on_input,
};
use crate::ui::player::{Effect, Player, dispatcher};
use crate::view::Wording;
use crate::view::lesson::PageText;
use crate::view::proofs::{Assignment, Column};
use crate::words::{key, tr};
use yew::prelude::*;

/// What a learner can do with their proof.
#[derive(Clone, PartialEq, Debug)]
pub enum FormMessage {
    /// Opens or closes the form.
    SetOpen(bool),
    /// Changes the name.
    SetName(String),
    /// Changes the explanation of a step, or of the whole lesson.
    SetExplanation(Option<usize>, String),
    /// Makes the link, and copies it.
    CopyLink,
    /// Whether the browser has copied the link.
    Copied(bool),
    /// Forgets all of it, for the next learner at this computer; or brings it back.
    ClearOrRestore,
}

/// The form that makes the proof.
#[derive(Default)]
pub struct SubmissionForm {
    is_open: bool,
    /// What follows the page's address in the link, or why there is none.
    pub link: Option<Result<String, String>>,
    /// Whether the browser has copied the link, once that is known.
    copied: Option<bool>,
    /// The homework that was forgotten last.
    cleared_homework: Option<Homework>,
}

/// The storage key of the homework of a lesson.
fn storage_key(name: &str) -> String {
    format!("quorum.proof.{name}")
}

/// The homework that the browser has stored for a lesson. Runs that no longer do their tasks are left out: the lesson has
/// changed.
pub(super) fn load_homework(name: &str, assignment: &Assignment) -> Homework {
    let stored = load_local(&storage_key(name)).and_then(|text| Homework::from_link(&text).ok());
    let mut homework = stored.unwrap_or_default();
    let saved = homework.clone();
    homework.runs.retain(|step, _| {
        let submission = saved.submission(*step);
        submission.is_ok_and(|submission| submission.reaches_goal(&assignment.lesson))
    });
    name.clone_into(&mut homework.lesson);
    homework
}

impl OpenLesson {
    /// Keeps the run with which the learner has just done the task, if they have.
    pub(super) fn save_completed_run(&mut self, player: &mut Player) {
        if let Some(done) = self.guide.solved_run() {
            let code = Saved::from(done.clone()).to_base64url();
            self.homework.runs.insert(self.guide.step_index(), code);
            self.save_homework(player);
        }
    }

    /// An author's lesson changes with every letter, so its homework is not stored.
    fn save_homework(&self, player: &mut Player) {
        if self.name != DRAFT_NAME {
            player.emit(Effect::SaveLocal(
                storage_key(&self.name),
                self.homework.to_text(),
            ));
        }
    }

    fn missing_parts(&self) -> Vec<String> {
        let is_done = |step: usize| self.homework.runs.contains_key(&step);
        self.assignment.missing_parts(&self.homework, is_done)
    }

    /// How much of the homework is done, as a sentence.
    fn progress_text(&self) -> String {
        let all = self.assignment.part_count();
        tr!(
            "proofs.so-far",
            n = all - self.missing_parts().len(),
            all = all
        )
    }
}

impl State {
    pub(super) fn message(&mut self, edit: FormMessage, player: &mut Player) {
        let link = (edit == FormMessage::CopyLink)
            .then(|| self.build_submission_link())
            .flatten();
        let (Some(open), form) = (&mut self.open, &mut self.submission_form) else {
            return;
        };
        match edit {
            FormMessage::Copied(copied) => return form.copied = Some(copied),
            FormMessage::CopyLink => {}
            FormMessage::SetOpen(is_open) => {
                form.is_open = is_open;
                player.emit(Effect::Focus(if is_open {
                    "#proof-title"
                } else {
                    "#my-proof, #lesson-next"
                }));
            }
            FormMessage::SetName(name) => open.homework.by = name,
            FormMessage::SetExplanation(step, text) => {
                _ = open.homework.explanations.insert(step, text)
            }
            FormMessage::ClearOrRestore => {
                let nothing = Homework {
                    lesson: open.name.clone(),
                    ..Homework::default()
                };
                let back = form
                    .cleared_homework
                    .take()
                    .filter(|_| open.homework.is_empty());
                let before = std::mem::replace(&mut open.homework, back.unwrap_or(nothing));
                form.cleared_homework = Some(before).filter(|before| !before.is_empty());
            }
        }
        // A link that was made before lacks the change.
        (form.link, form.copied) = (link, None);
        open.save_homework(player);
    }

    /// The link opens the teacher's table, so a click on it shows what was handed in.
    fn build_submission_link(&self) -> Option<Result<String, String>> {
        let open = self.open.as_ref()?;
        let mut homework = open.homework.clone();
        let mut text = String::new();
        // A lesson that is on no server is part of the link, so that the proof can be checked.
        if let Some(handout) = self.handout_for(open) {
            (homework.lesson, text) = (handout.name(), handout.to_link().replace('#', "&"));
        }
        let link = homework.to_link().map_err(|error| error.wording());
        Some(link.map(|link| format!("?proofs{link}{text}")))
    }
}

/// The question of this step with a field for the explanation, once the learner has seen what it is about.
pub fn view_step_explanation(open: &OpenLesson) -> Html {
    let guide = &open.guide;
    let is_due = matches!(
        guide.phase(),
        StepPhase::Reading | StepPhase::Stopped | StepPhase::Done { .. }
    ) && guide.broken_rule().is_none();
    let mut columns = open.assignment.columns.iter();
    let column = columns.find(|column| is_due && column.step == guide.step_index());
    match column.and_then(|column| column.question.as_ref()) {
        Some(question) => {
            view_explanation_field("explain", Some((guide.step_index(), question)), open)
        }
        None => Html::default(),
    }
}

/// The field for the explanation that a step asks for, or for one of the whole lesson.
fn view_explanation_field(id: &str, asked: Option<(usize, &Text)>, open: &OpenLesson) -> Html {
    let step = asked.map(|(step, _)| step);
    let id = format!("{id}-{}", step.map_or(0, |step| step + 1));
    let question = match asked {
        Some((_, text)) => view_text(
            &PageText {
                text: text.clone(),
                ..PageText::default()
            },
            &open.locator,
        ),
        None => html! { <p>{tr!("proofs.explain")}</p> },
    };
    let value = open
        .homework
        .explanations
        .get(&step)
        .cloned()
        .unwrap_or_default();
    let oninput =
        on_input(move |text| Message::Submission(FormMessage::SetExplanation(step, text)));
    html! {
        <div class="explain">
            <div id={id.clone()}>{question}</div>
            <textarea rows="3" aria-labelledby={id} maxlength={MAX_EXPLANATION_CHARS.to_string()}
                placeholder={asked.map(|_| tr!("proofs.own-words"))} {value} {oninput} />
        </div>
    }
}

/// Leads to the form: from any step once the learner has something to hand in, and from the end of a lesson that asks for an
/// explanation.
pub fn view_submission(open: &OpenLesson, state: &State) -> Html {
    let show = |is_open: bool| Message::Submission(FormMessage::SetOpen(is_open));
    let is_over = open.guide.phase() == StepPhase::Finished;
    let (wrapper, class) = if is_over {
        ("lesson-hint my-proof", "btn")
    } else {
        ("my-proof", "quiet")
    };
    html! {
        <>
            if !open.homework.is_empty() || is_over && requires_explanation(open) {
                <div class={wrapper}>
                    <p class={(!is_over).then_some("small")}>
                        {open.progress_text()}{" "}
                        <button type="button" {class} id="my-proof" onclick={on_click(show(true))}>{tr!("proofs.prove")}{"…"}</button>
                    </p>
                </div>
            }
            if state.submission_form.is_open {
                <Dialog label={tr!("proofs.for-teacher")} class="proof" on_close={dispatcher().reform(move |()| show(false))}>
                    {view_form(open, &state.submission_form)}
                </Dialog>
            }
        </>
    }
}

fn requires_explanation(open: &OpenLesson) -> bool {
    { open.assignment.columns.iter() }.any(|column| column.question.is_some())
}

fn view_form(open: &OpenLesson, form: &SubmissionForm) -> Html {
    let link = match &form.link {
        None => Html::default(),
        Some(Err(why)) => html! { <p class="error" role="alert">{why.clone()}</p> },
        Some(Ok(link)) => html! {
            <CopyField id="proof-link" aria_label={tr!("proofs.link")} text={base_url() + link}
                copied={form.copied} on_copy={dispatcher().reform(|copied| Message::Submission(FormMessage::Copied(copied)))} />
        },
    };
    let onkeydown = |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.is_composing() {
            dispatcher().emit(Message::Submission(FormMessage::CopyLink));
        }
    };
    let missing = open.missing_parts();
    let stored = match load_local(&storage_key(&open.name)) {
        Some(_) => key!("proofs.stored"),
        None => key!("proofs.not-stored"),
    };
    let clear_label = match (open.homework.is_empty(), &form.cleared_homework) {
        (false, _) => Some(tr!("proofs.forget")),
        (true, forgotten) => forgotten.as_ref().map(|_| tr!("proofs.bring-back")),
    };
    html! {
        <>
            <div class="row between"><h2 id="proof-title" tabindex="-1">{tr!("proofs.for-teacher")}</h2>{close_button("close-proof", Message::Submission(FormMessage::SetOpen(false)))}</div>
            <ul class="handed-in">{for open.assignment.columns.iter().map(|column| view_checklist_item(column, open))}</ul>
            if !requires_explanation(open) { {view_explanation_field("proof", None, open)} }
            <label for="proof-by">{tr!("proofs.by")}</label>
            <div class="row">
                <input type="text" id="proof-by" autocomplete="name" maxlength="80" value={open.homework.by.clone()}
                    oninput={on_input(|name| Message::Submission(FormMessage::SetName(name)))} {onkeydown} />
                {button("btn primary", tr!("proofs.prove"), Message::Submission(FormMessage::CopyLink))}
            </div>
            <p class="small" role="status">
                <b>{copy_status_text(form.copied)}</b>
                if !missing.is_empty() { {" "}{tr!("proofs.missing", what = missing.join(", "))} }
            </p>
            {link}
            if let Some(clear_label) = clear_label {
                <p class="small">{tr(stored)}{" "}{button("quiet", clear_label, Message::Submission(FormMessage::ClearOrRestore))}</p>
            }
        </>
    }
}

/// A step of the homework: whether its task is done, and the explanation. Halfway, later questions would give away too much.
fn view_checklist_item(column: &Column, open: &OpenLesson) -> Html {
    let is_explained = open.homework.explanation(Some(column.step)).is_some();
    let is_done = if column.has_task {
        open.homework.runs.contains_key(&column.step)
    } else {
        is_explained
    };
    let is_reached = column.step <= open.guide.step_index()
        || open.homework.explanations.contains_key(&Some(column.step));
    html! {
        <li>
            <div class="goal" data-reached={is_done.to_string()}>
                <i aria-hidden="true">{if is_done { "✓" } else { "" }}</i>
                <span>
                    {column.title.clone()}
                    if is_done { <span class="visually-hidden">{tr!("lesson.reached")}</span> }
                    if !is_done && column.has_task { {button("quiet", tr!("proofs.go-there"), Message::GoToStep(column.step))} }
                </span>
            </div>
            if let Some(question) = column.question.as_ref().filter(|_| is_reached) {
                {view_explanation_field("proof", Some((column.step, question)), open)}
            }
        </li>
    }
}
