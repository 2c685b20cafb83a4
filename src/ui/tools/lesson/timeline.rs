//! A lesson's timeline, with a button for each step. It hides the future, which would give away answers.

use super::{Message, State};
use crate::ui::components::{on_click, term_style};
use quorum_lessons::StepPhase;
use quorum_view::names::format_duration;
use quorum_view::timeline::leaderless_text;
use quorum_words::tr;
use yew::prelude::*;

pub(crate) fn view_timeline(state: &State) -> Html {
    let Some(open) = &state.open_lesson else {
        return Html::default();
    };
    let (timeline, current) = (&state.timeline, open.guide.step_index());
    let bars = timeline.leader_bars.iter().map(|bar| {
        let style = format!("left:{};width:{};", format_percent(bar.from), format_percent(bar.to - bar.from));
        if let Some(term) = bar.term {
            return html! { <i class="led" style={style + term_style(term)}></i> };
        }
        let text = match bar.leaderless_us {
            Some(leaderless_us) => leaderless_text(leaderless_us),
            None => tr!("time.vacant").to_owned(),
        };
        // If the label doesn't fit, the style sheet shows only the duration.
        let time = bar.leaderless_us.map(format_duration);
        html! { <i class="open" style={style}><span>{text}</span><span class="brief" aria-hidden="true">{time}</span></i> }
    });
    let steps = timeline.step_offsets.iter().enumerate().map(|(step, at)| {
        let (number, title) = (step + 1, &open.guide.lesson().steps[step].title);
        let name = tr!("lesson.go-to", n = number, title = title);
        html! {
            <button type="button" class="step" style={format!("left:{}", format_percent(*at))} aria-label={name.clone()} title={name}
                aria-current={(step == current).then_some("step")} data-seen={(step <= current).to_string()}
                data-press={format!("step:{step}")} onclick={on_click(Message::GoToStep(step))}>{number}</button>
        }
    });
    html! {
        <div class="lesson-line" role="group" aria-label={tr!("lesson.steps")}>
            {for bars}
            // A run with a disabled Raft rule is a dead end.
            if open.guide.broken_rule().is_some() && open.guide.phase() == StepPhase::Stopped {
                <i class="dead-end" style={format!("left:{}", format_percent(timeline.step_offsets.get(current).copied().unwrap_or(0)))}></i>
            } else {
                <i class="head" style={format!("left:{}", format_percent(timeline.playhead))}></i>
            }
            {for steps}
        </div>
    }
}

/// Renders the prompt that replaces the status line while a quiz question is unanswered.
pub(crate) fn view_question_prompt() -> Html {
    html! { <div class="say asks"><p>{tr!("lesson.choose")}</p></div> }
}

/// Renders *Paused here* beside the status line while the lesson has paused the simulation.
pub(crate) fn view_stopped_notice(state: &State) -> Html {
    if state.phase() != Some(StepPhase::Stopped) {
        return Html::default();
    }
    html! {
        <p class="stopped">
            <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true"><path d="M3 2v10M9 2v10" /></svg>
            {tr!("lesson.stopped")}
        </p>
    }
}

fn format_percent(thousandths: u64) -> String {
    format!("{}.{}%", thousandths / 10, thousandths % 10)
}
