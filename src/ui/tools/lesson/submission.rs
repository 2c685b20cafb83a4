//! Homework submission: packs the student's solved runs and written explanations into one link.

use super::rich_text::view_unhighlighted;
use super::{Message, OpenLesson, State};
use crate::ui::browser::base_url;
use crate::ui::components::{
    AutoCopyField, Dialog, button, close_button, copy_status_text, on_click, on_input,
    view_storage_warning,
};
use crate::ui::player::{Effect, Player, dispatcher};
use crate::ui::router::{Location, RouteId};
use quorum_homework_view::Column;
use quorum_lesson_view::LessonWork;
use quorum_lessons::{MAX_EXPLANATION_CHARS, StepPhase, Text};
use quorum_view::ToLocalizedString;
use quorum_words::{key, tr};
use yew::prelude::*;

/// A message from the homework submission form.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum FormMessage {
    SetOpen(bool),
    SetName(String),
    /// Sets the student's explanation for a step, or for the whole lesson if the step is `None`.
    SetExplanation(Option<usize>, String),
    /// Builds the submission link and copies it to the clipboard.
    CopyLink,
    /// Reports whether copying the link to the clipboard succeeded.
    Copied(bool),
    /// Clears the lesson's work for the next student at this computer, or restores it if it was just cleared.
    ClearOrRestore,
}

/// The state of the dialog that builds a homework submission link.
#[derive(Default)]
pub(crate) struct SubmissionForm {
    is_open: bool,
    /// The submission link relative to the app's base URL, or an error message. `None` until the link is requested.
    pub link: Option<Result<String, String>>,
    /// Whether copying the link to the clipboard succeeded, once that is known.
    copy_succeeded: Option<bool>,
    /// The work that has just been cleared, and the screen that was open, kept so that both can be restored.
    cleared_work: Option<(LessonWork, usize)>,
}

impl SubmissionForm {
    pub(super) fn opened(cleared_work: Option<(LessonWork, usize)>) -> SubmissionForm {
        SubmissionForm {
            is_open: true,
            cleared_work,
            ..SubmissionForm::default()
        }
    }
}

impl OpenLesson {
    fn missing_homework_parts(&self) -> Vec<String> {
        let is_done = |step: usize| self.student_work.runs.contains_key(&step);
        self.assignment.missing_parts(&self.student_work, is_done)
    }

    /// Returns a sentence that says how many parts of the homework are done.
    fn progress_text(&self) -> String {
        let all = self.assignment.part_count();
        let done = all - self.missing_homework_parts().len();
        if requires_explanation(self) {
            tr!("proofs.so-far", n = done, all = all)
        } else {
            tr!("proofs.tasks-solved", n = done, all = all)
        }
    }
}

impl State {
    pub(super) fn handle_form_message(&mut self, message: FormMessage, player: &mut Player) {
        let (Some(open), form) = (&mut self.open_lesson, &mut self.submission_form) else {
            return;
        };
        let store = player.saved_work.clone();
        if let FormMessage::Copied(copied) = message {
            return form.copy_succeeded = Some(copied);
        }
        // Any earlier link is out of date.
        (form.link, form.copy_succeeded) = (None, None);
        match message {
            FormMessage::Copied(_) => {}
            FormMessage::CopyLink => {
                // This saves a suggested name, and reads what other tabs have added.
                let name = open.student_work.by.clone();
                let is_suggested =
                    name == std::mem::take(&mut open.suggested_name) && !name.is_empty();
                open.save(&store, &|change, time| {
                    if is_suggested {
                        change.set_student(name.clone(), time)
                    }
                });
                if open.student_work.by.trim().is_empty() {
                    form.link = Some(Err(tr!("proofs.needs-name").to_owned()));
                    return player.emit(Effect::Focus("#proof-by"));
                }
                self.submission_form.link = self.build_submission_link();
            }
            FormMessage::SetOpen(is_open) => {
                form.is_open = is_open;
                player.emit(Effect::Focus(if is_open {
                    "#proof-title"
                } else {
                    "#my-proof, #lesson-next"
                }));
            }
            FormMessage::SetName(name) => {
                open.suggested_name.clear();
                open.save(&store, &|change, time| {
                    change.set_student(name.clone(), time)
                });
            }
            FormMessage::SetExplanation(step, text) => open.save(&store, &|change, time| {
                change.set_explanation(step, text.clone(), time)
            }),
            FormMessage::ClearOrRestore => {
                match form.cleared_work.take().filter(|_| open.work.is_blank()) {
                    Some(cleared) => self.restore_work(cleared, player),
                    None => self.clear_work(player),
                }
                player.emit(Effect::Focus("#proof-title"));
            }
        }
    }

    /// Builds the link that the student hands in as homework, or returns `None` if no lesson is open. The link opens
    /// the teacher's grading table, so the student can also use it to check the submission.
    fn build_submission_link(&self) -> Option<Result<String, String>> {
        let open = self.open_lesson.as_ref()?;
        let mut homework = open.student_work.clone();
        let mut text = String::new();
        // A lesson that no server hosts is included in the link, so that the submission can be graded.
        if let Some(handout) = self.unhosted_lesson_source(open) {
            (homework.lesson, text) = (handout.name(), handout.to_link().replace('#', "&"));
        }
        let link = homework
            .to_link_with_time(open.work.latest_time() / 1_000)
            .map_err(|error| error.localize());
        Some(link.map(|link| {
            Location::new(RouteId::Submissions)
                .with_fragment(link + &text)
                .to_url()
        }))
    }
}

/// Renders the lesson step's free-text question and its answer field, once the step's playback or task has ended.
pub(crate) fn view_step_explanation(open: &OpenLesson) -> Html {
    use StepPhase::{Done, Reading, Stopped};
    let guide = &open.guide;
    let has_seen_step = matches!(guide.phase(), Reading | Stopped | Done { .. });
    let is_due = has_seen_step && guide.broken_rule().is_none();
    let mut columns = open.assignment.columns.iter();
    let column = columns.find(|column| is_due && column.step == guide.step_index());
    let Some(question) = column.and_then(|column| column.question.as_ref()) else {
        return Html::default();
    };
    view_explanation_field("explain", Some((guide.step_index(), question)), open)
}

/// Renders the field for a written explanation. `asked` is a step's index and question, or `None` for the whole lesson.
fn view_explanation_field(
    id: &str,
    step_prompt: Option<(usize, &Text)>,
    open: &OpenLesson,
) -> Html {
    let step = step_prompt.map(|(step, _)| step);
    let id = format!("{id}-{}", step.map_or(0, |step| step + 1));
    let question = match step_prompt {
        Some((_, text)) => view_unhighlighted(text.clone(), &open.url_id),
        None => html! { <p>{tr!("proofs.explain")}</p> },
    };
    let value = open.student_work.explanations.get(&step);
    let value = value.cloned().unwrap_or_default();
    let oninput =
        on_input(move |text| Message::Submission(FormMessage::SetExplanation(step, text)));
    html! {
        <div class="explain">
            <div id={id.clone()}>{question}</div>
            <textarea rows="3" aria-labelledby={id} maxlength={MAX_EXPLANATION_CHARS.to_string()}
                placeholder={step_prompt.map(|_| tr!("proofs.own-words"))} {value} {oninput} />
        </div>
    }
}

/// Renders the homework progress, the button that opens the submission dialog, and the dialog. The button appears once
/// there is something to submit, or at the end of an assigned lesson or one that asks for an explanation.
///
/// A lesson that is opened within the course is rarely homework, so it has only a small link, at its end.
pub(crate) fn view_submission(open: &OpenLesson, state: &State) -> Html {
    let show = |is_open: bool| Message::Submission(FormMessage::SetOpen(is_open));
    let is_over = open.guide.phase() == StepPhase::Finished;
    let is_assigned = state.index_in_course().is_none();
    let unsolved_puzzle = open.unsolved_puzzle().filter(|_| is_over);
    let is_prominent = is_over && is_assigned;
    let (wrapper, class) = if is_prominent {
        ("lesson-hint my-proof", "btn")
    } else {
        ("my-proof", "quiet")
    };
    let has_work = !open.student_work.is_empty()
        || is_over && requires_explanation(open)
        || is_prominent && !open.assignment.columns.is_empty();
    // A reader of an embedded lesson doesn't expect their place to be saved.
    let may_lose_work =
        open.has_unsaved_work && (!open.student_work.is_empty() || is_over && !is_assigned);
    html! {
        <>
            if let Some(step) = unsolved_puzzle {
                <p class="lesson-hint">{tr!("proofs.unsolved-puzzle")}{" "}{button("btn", tr!("proofs.go-there"), Message::GoToStep(step))}</p>
            }
            {view_storage_warning(may_lose_work)}
            if has_work && (is_over || is_assigned) {
                <div class={wrapper}>
                    <p class={(!is_prominent).then_some("small")}>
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
    let mut columns = open.assignment.columns.iter();
    columns.any(|column| column.question.is_some())
}

fn view_form(open: &OpenLesson, form: &SubmissionForm) -> Html {
    let link = match &form.link {
        None => Html::default(),
        Some(Err(error)) => html! { <p class="error" role="alert">{error.clone()}</p> },
        Some(Ok(link)) => html! {
            <AutoCopyField id="proof-link" aria_label={tr!("proofs.link")} text={base_url() + link}
                succeeded={form.copy_succeeded} on_result={dispatcher().reform(|copied| Message::Submission(FormMessage::Copied(copied)))} />
        },
    };
    let onkeydown = |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.is_composing() {
            dispatcher().emit(Message::Submission(FormMessage::CopyLink));
        }
    };
    let missing = open.missing_homework_parts();
    let stored = if open.is_persistent && !open.has_unsaved_work {
        key!("proofs.stored")
    } else {
        key!("proofs.not-stored")
    };
    let clear_label = match (open.work.is_blank(), &form.cleared_work) {
        (false, _) => Some(tr!("proofs.forget")),
        (true, cleared) => cleared.as_ref().map(|_| tr!("proofs.bring-back")),
    };
    html! {
        <>
            <div class="row between"><h2 id="proof-title" tabindex="-1">{tr!("proofs.for-teacher")}</h2>{close_button("close-proof", Message::Submission(FormMessage::SetOpen(false)))}</div>
            <ul class="handed-in">{for open.assignment.columns.iter().map(|column| view_checklist_item(column, open))}</ul>
            if !requires_explanation(open) { {view_explanation_field("proof", None, open)} }
            <label for="proof-by">{tr!("proofs.by")}</label>
            <div class="row">
                <input type="text" id="proof-by" autocomplete="name" maxlength="80" value={open.student_work.by.clone()}
                    oninput={on_input(|name| Message::Submission(FormMessage::SetName(name)))} {onkeydown} />
                {button("btn primary", tr!("proofs.prove"), Message::Submission(FormMessage::CopyLink))}
            </div>
            <p class="small" role="status">
                <b>{copy_status_text(form.copy_succeeded)}</b>
                if !missing.is_empty() { {" "}{tr!("proofs.missing", what = missing.join(", "))} }
            </p>
            {link}
            if let Some(clear_label) = clear_label {
                <p class="small">if !open.work.is_blank() { {tr(stored)}{" "} }{button("quiet", clear_label, Message::Submission(FormMessage::ClearOrRestore))}</p>
            }
        </>
    }
}

/// Renders one lesson step in the homework checklist: whether it is done, and its free-text question with the answer
/// field. The question is hidden until the student reaches the step, to avoid spoilers.
fn view_checklist_item(column: &Column, open: &OpenLesson) -> Html {
    let is_explained = open.student_work.explanation(Some(column.step)).is_some();
    let is_done = if column.has_task {
        open.student_work.runs.contains_key(&column.step)
    } else {
        is_explained
    };
    let is_reached = column.step <= open.guide.step_index()
        || open
            .student_work
            .explanations
            .contains_key(&Some(column.step));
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
