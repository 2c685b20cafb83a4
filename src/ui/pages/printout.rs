//! What goes on paper in the place of the page: a whole lesson, or a moment of a run with what has led to it. It is there only while
//! the browser prints. Its pictures have fixed sizes, since the browser asks nobody when it lays out the paper.

use super::Route as _;
use super::{LessonRoute, Page, chunks};
use crate::lessons::UiPart;
use crate::ui::browser::{base_url, svg_data_url};
use crate::ui::components::view_spans;
use crate::ui::layout::view_brand;
use crate::ui::player::{Chunk, Player, ViewId};
use crate::ui::tools::lesson::PrintedStep;
use crate::ui::tools::{image_export, knowledge, lesson, log, sequence, stage};
use crate::view::embed::EmbedContent;
use crate::view::image_export::key_positions;
use crate::words::tr;
use yew::prelude::*;

/// The sizes of the stage, in pixels: beside the text of a step, and across the paper.
const STEP_STAGE_SIZE: (f64, f64) = (440.0, 340.0);
const FULL_STAGE_SIZE: (f64, f64) = (672.0, 440.0);
/// How many entries of the logs have room there.
const MAX_LOG_ENTRIES: (u64, u64) = (4, 10);
/// How many events are listed.
const MAX_EVENTS: usize = 10;

impl Page {
    /// Makes the printout, or takes it away. Pages without a run are printed as they are, and so is every page until the chunk of
    /// the workbench is there: the browser does not wait.
    pub fn set_printing(&mut self, is_printing: bool) {
        let is_printing = is_printing && Chunk::Workbench.is_loaded();
        self.printout = is_printing
            .then(|| chunks::workbench::render_printout(self))
            .flatten();
    }

    pub(super) fn render_printout(&self) -> Option<Html> {
        if self.route.name() == LessonRoute.name() {
            return self.lesson_printout();
        }
        let is_run = self.route.shows_run() && self.route.viewed_member(self).is_none();
        is_run.then(|| self.run_printout())
    }

    fn lesson_printout(&self) -> Option<Html> {
        let state = &self.tools.lesson;
        let (lesson, steps) = (state.guide()?.lesson(), lesson::printed_steps(state)?);
        // Nobody types a link that holds a whole lesson.
        let name = state
            .locator()
            .filter(|name| !name.is_empty() && !name.starts_with('#'));
        let url = name.map(|name| EmbedContent::Lesson(name.to_owned(), 1).url(&base_url(), &[]));
        Some(html! {
            <>
                {view_header(&lesson.title, url.as_deref())}
                {for steps.iter().map(view_step)}
                <section class="learned"><h2>{tr!("lesson.known")}</h2><p>{lesson::view_with_code(&lesson.learn)}</p></section>
                {lesson::view_printed_terms(state)}
            </>
        })
    }

    fn run_printout(&self) -> Html {
        let session = &self.player.session;
        if self.layout.stage == ViewId::Storyboard {
            let still = |player: &Player| stage::render_static(player, image_export::PANEL_SIZE_PX);
            let figures = image_export::view_figures(
                &self.tools.image_export,
                still,
                |_, sentence| html! { {sentence.to_owned()} },
            );
            return html! { <>{view_header(tr!("picture.cluster"), None)}{figures}</> };
        }
        let player = Player::paused(session.clone());
        let events = key_positions(session, MAX_EVENTS).into_iter().map(|at| {
            let mut past = session.clone();
            past.seek_position(at);
            html! { <tr><th scope="row">{at.time.to_string()}</th><td>{view_status_line(&Player::paused(past))}</td></tr> }
        });
        let events: Vec<Html> = events.collect();
        html! {
            <>
                {view_header(&tr!("picture.moment", time = session.now()), None)}
                <figure class="across">
                    if self.layout.stage == ViewId::Sequence {
                        <img src={svg_data_url(&sequence::export_svg(&self.tools.sequence, &self.player))} alt={tr!("sequence.title")} />
                    } else {
                        {stage::render_static(&player, FULL_STAGE_SIZE)}
                    }
                    <figcaption>{view_status_line(&player)}</figcaption>
                </figure>
                {log::render_print_table(&player, MAX_LOG_ENTRIES.1)}
                if !events.is_empty() { <section><h2>{tr!("picture.happened")}</h2><table class="turns">{for events}</table></section> }
            </>
        }
    }
}

fn view_header(title: &str, url: Option<&str>) -> Html {
    html! { <header><p class="row">{view_brand()}<span class="dim">{url.map(str::to_owned)}</span></p><h1>{title.to_owned()}</h1></header> }
}

fn view_status_line(player: &Player) -> Html {
    view_spans(&player.frame.sentence, &player.frame.names)
}

/// The words of a step with its tables, and the picture beside them.
fn view_step(step: &PrintedStep) -> Html {
    let player = &step.player;
    let keys = { step.parts.contains(&UiPart::Keys) }
        .then(|| lesson::view_key_table(&lesson::State::default(), player));
    // The keys have a column for each member.
    let (narrow, wide) = if player.frame.member_ids.len() < 3 {
        (keys, None)
    } else {
        (None, keys)
    };
    let (diagram, tables) = match &step.decision {
        Some((member, arrival)) => {
            let mut known = knowledge::State::default();
            known.refresh_member(player, *member, arrival.as_ref());
            (
                knowledge::view_diagram(&known),
                knowledge::view_table(&known, false),
            )
        }
        None => {
            // One or two members are no ring.
            let height = if player.frame.member_ids.len() < 3 && player.kubernetes.is_none() {
                STEP_STAGE_SIZE.1 / 1.7
            } else {
                STEP_STAGE_SIZE.1
            };
            let tables = html! {
                <>
                    {narrow}
                    if step.parts.contains(&UiPart::Log) { {log::render_print_table(player, MAX_LOG_ENTRIES.0)} }
                </>
            };
            (
                html! { <div class="scaled" style={format!("--high:{height:.0}px")}>{stage::render_static_step(player, (STEP_STAGE_SIZE.0, height), step.has_question)}</div> },
                tables,
            )
        }
    };
    html! {
        <section class="step">
            <div><div class="step-words">{step.content.clone()}</div>{tables}</div>
            {diagram}
            {wide}
            {step.explanation_prompt.clone()}
        </section>
    }
}
