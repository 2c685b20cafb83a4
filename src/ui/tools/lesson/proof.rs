//! What a learner hands in: the runs that have done the tasks of a lesson, and the explanations, in one link. The browser
//! stores them, so nothing is lost when a phone loads the page again.

use super::own::OWN;
use super::words::words;
use super::{Message, Open, State};
use crate::lessons::{Homework, MAX_EXPLANATION_CHARS, StepPhase, Text};
use crate::timeline::Saved;
use crate::ui::browser::{home, recall};
use crate::ui::elements::{Dialog, LinkField, button, click, close_button, copied_words, typing};
use crate::ui::run::{Effect, Run, ask};
use crate::view::Wording;
use crate::view::lesson::PageText;
use crate::view::proofs::{Assignment, Column};
use crate::words::{key, tr};
use yew::prelude::*;

/// What a learner can do with their proof.
#[derive(Clone, PartialEq, Debug)]
pub enum Edit {
    /// Opens or closes the form.
    Show(bool),
    /// Changes the name.
    By(String),
    /// Changes the explanation of a step, or of the whole lesson.
    Explain(Option<usize>, String),
    /// Makes the link, and copies it.
    Copy,
    /// Whether the browser has copied the link.
    Copied(bool),
    /// Forgets all of it, for the next learner at this computer; or brings it back.
    Forget,
}

/// The form that makes the proof.
#[derive(Default)]
pub struct Proved {
    is_shown: bool,
    /// What follows the page's address in the link, or why there is none.
    pub link: Option<Result<String, String>>,
    /// Whether the browser has copied the link, once that is known.
    copied: Option<bool>,
    /// The homework that was forgotten last.
    forgotten: Option<Homework>,
}

/// The storage key of the homework of a lesson.
fn key_of(name: &str) -> String {
    format!("quorum.proof.{name}")
}

/// The homework that the browser has stored for a lesson. Runs that no longer do their tasks are left out: the lesson has
/// changed.
pub(super) fn recalled(name: &str, assignment: &Assignment) -> Homework {
    let stored = recall(&key_of(name)).and_then(|text| Homework::from_link(&text).ok());
    let mut homework = stored.unwrap_or_default();
    let proofs = homework.clone();
    homework.runs.retain(|step, _| {
        let proof = proofs.submission(*step);
        proof.is_ok_and(|proof| proof.reaches_goal(&assignment.lesson))
    });
    name.clone_into(&mut homework.lesson);
    homework
}

impl Open {
    /// Keeps the run with which the learner has just done the task, if they have.
    pub(super) fn keep_run(&mut self, run: &mut Run) {
        if let Some(done) = self.guide.solved_run() {
            let code = Saved::from(done.clone()).to_base64url();
            self.homework.runs.insert(self.guide.step_index(), code);
            self.store(run);
        }
    }

    /// An author's lesson changes with every letter, so its homework is not stored.
    fn store(&self, run: &mut Run) {
        if self.name != OWN {
            run.ask(Effect::Remember(
                key_of(&self.name),
                self.homework.to_text(),
            ));
        }
    }

    fn missing(&self) -> Vec<String> {
        let is_done = |step: usize| self.homework.runs.contains_key(&step);
        self.assignment.missing_parts(&self.homework, is_done)
    }

    /// How much of the homework is done, as a sentence.
    fn so_far(&self) -> String {
        let all = self.assignment.part_count();
        tr!("proofs.so-far", n = all - self.missing().len(), all = all)
    }
}

impl State {
    pub(super) fn edit(&mut self, edit: Edit, run: &mut Run) {
        let link = (edit == Edit::Copy).then(|| self.link()).flatten();
        let (Some(open), proved) = (&mut self.open, &mut self.proved) else {
            return;
        };
        match edit {
            Edit::Copied(copied) => return proved.copied = Some(copied),
            Edit::Copy => {}
            Edit::Show(is_shown) => {
                proved.is_shown = is_shown;
                run.ask(Effect::Focus(if is_shown {
                    "#proof-title"
                } else {
                    "#my-proof, #lesson-next"
                }));
            }
            Edit::By(name) => open.homework.by = name,
            Edit::Explain(step, text) => _ = open.homework.explanations.insert(step, text),
            Edit::Forget => {
                let nothing = Homework {
                    lesson: open.name.clone(),
                    ..Homework::default()
                };
                let back = proved.forgotten.take().filter(|_| open.homework.is_empty());
                let before = std::mem::replace(&mut open.homework, back.unwrap_or(nothing));
                proved.forgotten = Some(before).filter(|before| !before.is_empty());
            }
        }
        // A link that was made before lacks the change.
        (proved.link, proved.copied) = (link, None);
        open.store(run);
    }

    /// The link opens the teacher's table, so a click on it shows what was handed in.
    fn link(&self) -> Option<Result<String, String>> {
        let open = self.open.as_ref()?;
        let mut homework = open.homework.clone();
        let mut text = String::new();
        // A lesson that is on no server is part of the link, so that the proof can be checked.
        if let Some(handout) = self.handout_of(open) {
            (homework.lesson, text) = (handout.name(), handout.to_link().replace('#', "&"));
        }
        let link = homework.to_link().map_err(|error| error.wording());
        Some(link.map(|link| format!("?proofs{link}{text}")))
    }
}

/// The question of this step with a field for the explanation, once the learner has seen what it is about.
pub fn explain(open: &Open) -> Html {
    let guide = &open.guide;
    let is_due = matches!(
        guide.phase(),
        StepPhase::Reading | StepPhase::Stopped | StepPhase::Done { .. }
    ) && guide.broken_rule().is_none();
    let mut columns = open.assignment.columns.iter();
    let column = columns.find(|column| is_due && column.step == guide.step_index());
    match column.and_then(|column| column.question.as_ref()) {
        Some(question) => field("explain", Some((guide.step_index(), question)), open),
        None => Html::default(),
    }
}

/// The field for the explanation that a step asks for, or for one of the whole lesson.
fn field(id: &str, asked: Option<(usize, &Text)>, open: &Open) -> Html {
    let step = asked.map(|(step, _)| step);
    let id = format!("{id}-{}", step.map_or(0, |step| step + 1));
    let question = match asked {
        Some((_, text)) => words(
            &PageText {
                text: text.clone(),
                ..PageText::default()
            },
            &open.address,
        ),
        None => html! { <p>{tr!("proofs.explain")}</p> },
    };
    let value = open
        .homework
        .explanations
        .get(&step)
        .cloned()
        .unwrap_or_default();
    let oninput = typing(move |text| Message::Proof(Edit::Explain(step, text)));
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
pub fn proof(open: &Open, state: &State) -> Html {
    let show = |is_shown: bool| Message::Proof(Edit::Show(is_shown));
    let is_over = open.guide.phase() == StepPhase::Finished;
    let (around, class) = if is_over {
        ("lesson-hint my-proof", "btn")
    } else {
        ("my-proof", "quiet")
    };
    html! {
        <>
            if !open.homework.is_empty() || is_over && asks_why(open) {
                <div class={around}>
                    <p class={(!is_over).then_some("small")}>
                        {open.so_far()}{" "}
                        <button type="button" {class} id="my-proof" onclick={click(show(true))}>{tr!("proofs.prove")}{"…"}</button>
                    </p>
                </div>
            }
            if state.proved.is_shown {
                <Dialog label={tr!("proofs.for-teacher")} class="proof" close={ask().reform(move |()| show(false))}>
                    {form(open, &state.proved)}
                </Dialog>
            }
        </>
    }
}

fn asks_why(open: &Open) -> bool {
    { open.assignment.columns.iter() }.any(|column| column.question.is_some())
}

fn form(open: &Open, proved: &Proved) -> Html {
    let link = match &proved.link {
        None => Html::default(),
        Some(Err(why)) => html! { <p class="error" role="alert">{why.clone()}</p> },
        Some(Ok(link)) => html! {
            <LinkField id="proof-link" name={tr!("proofs.link")} link={home() + link}
                copied={proved.copied} tell={ask().reform(|copied| Message::Proof(Edit::Copied(copied)))} />
        },
    };
    let onkeydown = |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.is_composing() {
            ask().emit(Message::Proof(Edit::Copy));
        }
    };
    let missing = open.missing();
    let stored = match recall(&key_of(&open.name)) {
        Some(_) => key!("proofs.stored"),
        None => key!("proofs.not-stored"),
    };
    let forgets = match (open.homework.is_empty(), &proved.forgotten) {
        (false, _) => Some(tr!("proofs.forget")),
        (true, forgotten) => forgotten.as_ref().map(|_| tr!("proofs.bring-back")),
    };
    html! {
        <>
            <div class="row between"><h2 id="proof-title" tabindex="-1">{tr!("proofs.for-teacher")}</h2>{close_button("close-proof", Message::Proof(Edit::Show(false)))}</div>
            <ul class="handed-in">{for open.assignment.columns.iter().map(|column| part(column, open))}</ul>
            if !asks_why(open) { {field("proof", None, open)} }
            <label for="proof-by">{tr!("proofs.by")}</label>
            <div class="row">
                <input type="text" id="proof-by" autocomplete="name" maxlength="80" value={open.homework.by.clone()}
                    oninput={typing(|name| Message::Proof(Edit::By(name)))} {onkeydown} />
                {button("btn primary", tr!("proofs.prove"), Message::Proof(Edit::Copy))}
            </div>
            <p class="small" role="status">
                <b>{copied_words(proved.copied)}</b>
                if !missing.is_empty() { {" "}{tr!("proofs.missing", what = missing.join(", "))} }
            </p>
            {link}
            if let Some(forgets) = forgets {
                <p class="small">{tr(stored)}{" "}{button("quiet", forgets, Message::Proof(Edit::Forget))}</p>
            }
        </>
    }
}

/// A step of the homework: whether its task is done, and the explanation. Halfway, later questions would give away too much.
fn part(column: &Column, open: &Open) -> Html {
    let is_explained = open.homework.explanation(Some(column.step)).is_some();
    let is_done = match column.has_task {
        true => open.homework.runs.contains_key(&column.step),
        false => is_explained,
    };
    let has_come = column.step <= open.guide.step_index()
        || open.homework.explanations.contains_key(&Some(column.step));
    html! {
        <li>
            <div class="goal" data-reached={is_done.to_string()}>
                <i aria-hidden="true">{if is_done { "✓" } else { "" }}</i>
                <span>
                    {column.title.clone()}
                    if is_done { <span class="visually-hidden">{tr!("lesson.reached")}</span> }
                    if !is_done && column.has_task { {button("quiet", tr!("proofs.go-there"), Message::Step(column.step))} }
                </span>
            </div>
            if let Some(question) = column.question.as_ref().filter(|_| has_come) {
                {field("proof", Some((column.step, question)), open)}
            }
        </li>
    }
}
