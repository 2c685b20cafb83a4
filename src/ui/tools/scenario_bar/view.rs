//! Renders the caption bar, and the problems that take a scenario's place.

use super::{Message, OpenScenario, State};
use crate::ui::components::{on_click, view_code_spans};
use crate::ui::player::Player;
use quorum_view::scenarios::{ScriptProblem, text_direction};
use quorum_words::tr;
use yew::prelude::*;

/// The largest number of steps that a slide shows as dots.
const MAX_DOTS: usize = 12;

pub(crate) fn view_bar(state: &State, player: &Player, is_slide: bool) -> Html {
    let Some(open) = &state.open else {
        return Html::default();
    };
    let (outline, steps) = (&open.outline, open.outline.step_count());
    let caption = match &outline.captions[open.step][..] {
        _ if open.has_reader_actions => tr!("block.own"),
        "" if is_slide => &outline.title,
        "" if outline.title.is_empty() && !outline.hides_controls() => tr!("block.no-caption"),
        caption => caption,
    };
    let has_dots = is_slide && (2..=MAX_DOTS).contains(&steps);
    let is_counted = !open.has_reader_actions && steps > 1 && open.step < steps && !has_dots;
    let dots =
        (0..steps).map(|step| html! { <i data-reached={(step <= open.step).then_some("")} /> });
    html! {
        <section class="pg-scenario" aria-label={tr!("block.scenario")} data-own={open.has_reader_actions.then_some("")}>
            if !outline.title.is_empty() { <h2 dir={text_direction(&outline.title)}>{&outline.title}</h2> }
            if is_counted { <span class="pg-scenario-step">{tr!("scenario.step", n = open.step + 1, all = steps)}</span> }
            if has_dots { <span class="pg-scenario-step" role="img" aria-label={tr!("scenario.step", n = steps.min(open.step + 1), all = steps)}>{for dots}</span> }
            <div class="pg-captions">
                <p role="status" dir={text_direction(caption)}>{caption}</p>
                // The bar is as high as its longest caption, so that the cluster never moves.
                {for outline.captions.iter().map(|it| html! { <span aria-hidden="true" data-caption={it.clone()} /> })}
            </div>
            if (is_slide || outline.hides_controls()) && outline.captions.len() > 1 { {open.view_back_button()} }
            {open.view_button(player)}
        </section>
    }
}

impl OpenScenario {
    /// Renders the button that returns to the previous step's end, for a scenario without the rewind slider.
    fn view_back_button(&self) -> Html {
        let is_first = self.step == 0;
        html! {
            <button type="button" id="scenario-back" class="btn" aria-label={tr!("lesson.back")} title={tr!("lesson.back")} aria-disabled={is_first.then_some("true")}
                onclick={(!is_first).then(|| on_click(Message::ShowStep(self.step)))}>{"←"}</button>
        }
    }

    /// Renders the button that plays the scenario. It stays the same element, and so keeps the focus.
    fn view_button(&self, player: &Player) -> Html {
        let (outline, position) = (&self.outline, player.session.position());
        let is_at_start = self.step == 0 && position <= outline.start();
        let is_playing_step = player.playback.is_playing && player.auto_pause_at().is_some();
        let last = outline.captions.len() - 1;
        let (label, message, is_primary) = if self.has_reader_actions {
            (tr!("block.return"), Message::ReturnToScript, true)
        } else if is_playing_step {
            (tr!("block.skip"), Message::Next, false)
        } else if last == 0 && outline.start() == outline.timeline.end {
            return Html::default();
        } else if is_at_start {
            (tr!("play.play"), Message::Next, true)
        } else if self.step == last {
            (tr!("block.replay"), Message::Replay, false)
        } else {
            (tr!("block.next"), Message::Next, true)
        };
        html! {
            <button type="button" id="scenario-next" class={classes!("btn", is_primary.then_some("primary"))} onclick={on_click(message)}>{label}</button>
        }
    }
}

pub(crate) fn view_problems(problems: &[ScriptProblem]) -> Html {
    let items = problems.iter().map(|problem| {
        html! {
            <li>
                <p>{view_code_spans(&problem.headline())}</p>
                if let Some((_, text)) = &problem.line { <pre>{text}</pre> }
                <p class="dim">{view_code_spans(&problem.fix)}</p>
            </li>
        }
    });
    html! { <ul class="script-problems">{for items}</ul> }
}
