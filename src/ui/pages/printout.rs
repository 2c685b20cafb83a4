//! What goes on paper in the place of the page: a whole lesson, or a moment of a run with what has led to it. It is there only while
//! the browser prints. Its pictures have fixed sizes, since the browser asks nobody when it lays out the paper.

use super::Kind as _;
use super::{Lesson, Page, chunks};
use crate::lessons::UiPart;
use crate::ui::browser::{home, picture_address};
use crate::ui::elements::sentence;
use crate::ui::layout::brand;
use crate::ui::run::{Chunk, Run, ViewId};
use crate::ui::tools::lesson::PrintedStep;
use crate::ui::tools::{knowledge, lesson, log, picture, sequence, stage};
use crate::view::embed::EmbedContent;
use crate::view::image_export::key_positions;
use crate::words::tr;
use yew::prelude::*;

/// The sizes of the stage, in pixels: beside the text of a step, and across the paper.
const BESIDE: (f64, f64) = (440.0, 340.0);
const ACROSS: (f64, f64) = (672.0, 440.0);
/// How many entries of the logs have room there.
const ENTRIES: (u64, u64) = (4, 10);
/// How many events are listed.
const TURNS: usize = 10;

impl Page {
    /// Makes the printout, or takes it away. Pages without a run are printed as they are, and so is every page until the chunk of
    /// the workbench is there: the browser does not wait.
    pub fn print(&mut self, prints: bool) {
        let prints = prints && Chunk::Workbench.is_loaded();
        self.printout = prints.then(|| chunks::workbench::printout(self)).flatten();
    }

    pub(super) fn make_printout(&self) -> Option<Html> {
        if self.kind.name() == Lesson.name() {
            return self.lesson_printout();
        }
        let is_run = self.kind.has_run() && self.kind.member(self).is_none();
        is_run.then(|| self.run_printout())
    }

    fn lesson_printout(&self) -> Option<Html> {
        let state = &self.tools.lesson;
        let (lesson, steps) = (state.guide()?.lesson(), lesson::printed(state)?);
        // Nobody types a link that holds a whole lesson.
        let name = state
            .address()
            .filter(|name| !name.is_empty() && !name.starts_with('#'));
        let address = name.map(|name| EmbedContent::Lesson(name.to_owned(), 1).url(&home(), &[]));
        Some(html! {
            <>
                {head(&lesson.title, address.as_deref())}
                {for steps.iter().map(step)}
                <section class="learned"><h2>{tr!("lesson.known")}</h2><p>{lesson::with_code(&lesson.learn)}</p></section>
                {lesson::printed_terms(state)}
            </>
        })
    }

    fn run_printout(&self) -> Html {
        let session = &self.run.session;
        if self.layout.stage == ViewId::Strip {
            let still = |run: &Run| stage::still(run, picture::STILL);
            let figures = picture::figures(
                &self.tools.picture,
                still,
                |_, sentence| html! { {sentence.to_owned()} },
            );
            return html! { <>{head(tr!("picture.cluster"), None)}{figures}</> };
        }
        let run = Run::still(session.clone());
        let turns = key_positions(session, TURNS).into_iter().map(|at| {
            let mut then = session.clone();
            then.seek_position(at);
            html! { <tr><th scope="row">{at.time.to_string()}</th><td>{said(&Run::still(then))}</td></tr> }
        });
        let turns: Vec<Html> = turns.collect();
        html! {
            <>
                {head(&tr!("picture.moment", time = session.now()), None)}
                <figure class="across">
                    if self.layout.stage == ViewId::Sequence {
                        <img src={picture_address(&sequence::paper(&self.tools.sequence, &self.run))} alt={tr!("sequence.title")} />
                    } else {
                        {stage::still(&run, ACROSS)}
                    }
                    <figcaption>{said(&run)}</figcaption>
                </figure>
                {log::table(&run, ENTRIES.1)}
                if !turns.is_empty() { <section><h2>{tr!("picture.happened")}</h2><table class="turns">{for turns}</table></section> }
            </>
        }
    }
}

fn head(title: &str, address: Option<&str>) -> Html {
    html! { <header><p class="row">{brand()}<span class="dim">{address.map(str::to_owned)}</span></p><h1>{title.to_owned()}</h1></header> }
}

fn said(run: &Run) -> Html {
    sentence(&run.frame.sentence, &run.frame.names)
}

/// The words of a step with its tables, and the picture beside them.
fn step(step: &PrintedStep) -> Html {
    let run = &step.run;
    let keys = { step.parts.contains(&UiPart::Keys) }
        .then(|| lesson::stored(&lesson::State::default(), run));
    // The keys have a column for each member.
    let (narrow, wide) = if run.frame.ids.len() < 3 {
        (keys, None)
    } else {
        (None, keys)
    };
    let (picture, tables) = match &step.decides {
        Some((member, arrival)) => {
            let mut known = knowledge::State::default();
            known.look(run, *member, arrival.as_ref());
            (knowledge::picture(&known), knowledge::table(&known, false))
        }
        None => {
            // One or two members are no ring.
            let height = if run.frame.ids.len() < 3 && run.shop.is_none() {
                BESIDE.1 / 1.7
            } else {
                BESIDE.1
            };
            let tables = html! {
                <>
                    {narrow}
                    if step.parts.contains(&UiPart::Log) { {log::table(run, ENTRIES.0)} }
                </>
            };
            (
                html! { <div class="scaled" style={format!("--high:{height:.0}px")}>{stage::still_of_step(run, (BESIDE.0, height), step.asks)}</div> },
                tables,
            )
        }
    };
    html! {
        <section class="step">
            <div><div class="step-words">{step.words.clone()}</div>{tables}</div>
            {picture}
            {wide}
            {step.explain.clone()}
        </section>
    }
}
