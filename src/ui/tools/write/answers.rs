//! The latest answers.

use super::Message;
use crate::raft::NodeId;
use crate::sim::SimTime;
use crate::ui::elements::{button, feed, play_again, quorum_dots, term_style, tone_name};
use crate::ui::pace::{Memo, Moving, Shared, keyed_memo, mover};
use crate::ui::run::Navigation;
use crate::view::inspector::why::Topic;
use crate::view::playground::WriteView;
use crate::view::request_form::{ResponseList, ResponseRow, WriteStates};
use crate::view::{Names, OperationView, OutcomeView, names};
use crate::words::tr;
use yew::prelude::*;

/// After this time, in microseconds of the run, a button leads to the answer.
const LATE_US: u64 = 1_000_000;
/// How many answers are drawn while nobody can follow what happens, since nobody scrolls back then.
const IN_SIGHT: usize = 16;
/// The number of voters whose dots fit into a line.
const MAX_DOTS: usize = 9;

#[derive(PartialEq)]
pub struct AnswerList {
    pub answers: Shared<ResponseList>,
    pub states: Option<Shared<WriteStates>>,
    /// Whether somebody can follow what happens.
    pub followed: bool,
    pub playing: bool,
    /// Roughly the time of the playhead while an answer is pending, and otherwise 0.
    pub now: SimTime,
    pub names: Shared<Names>,
}

impl Memo for AnswerList {
    fn view(&self) -> Html {
        let answers = self.answers.iter();
        let hidden = match self.followed {
            true => 0,
            false => answers.len().saturating_sub(IN_SIGHT),
        };
        let empty = answers.len() == 0;
        let lines = answers.skip(hidden).map(|answer| {
            let pending = answer.operation.outcome == OutcomeView::Pending;
            let late = self.now.since(answer.operation.called) >= LATE_US;
            let (id, states) = (answer.operation.id, self.states.as_ref());
            let retry = states.and_then(|it| it.retry_offer).filter(|it| it.0 == id);
            let line = Line {
                state: states.and_then(|it| it.get(id)).cloned(),
                retry_at: retry.map(|(_, leader)| leader),
                answer: answer.clone(),
                names: self.names.clone(),
                delay: match self.playing {
                    false if pending => Some(Delay::Paused),
                    true if pending && late => Some(Delay::Long),
                    _ => None,
                },
            };
            keyed_memo(answer.operation.id.0, line)
        });
        let items = html! {
            <>
                if empty { <p class="faint">{tr!("write.answers-empty")}</p> }
                <ol>{for lines}</ol>
            </>
        };
        feed("answers", tr!("write.answers"), items)
    }
}

/// Why somebody may wait for an answer longer than for a moment.
#[derive(Clone, Copy, PartialEq)]
enum Delay {
    /// It takes long.
    Long,
    /// It cannot arrive, since the run is paused.
    Paused,
}

/// An answer with the question that can be asked about it.
#[derive(PartialEq)]
struct Line {
    answer: ResponseRow,
    state: Option<WriteView>,
    /// The leader that would commit this lost write now.
    retry_at: Option<NodeId>,
    names: Shared<Names>,
    delay: Option<Delay>,
}

impl Memo for Line {
    fn view(&self) -> Html {
        let ResponseRow {
            member,
            client,
            operation,
        } = &self.answer;
        let why = Navigation::Why(Some(Topic::Operation(operation.id)));
        html! {
            <li data-testid="answer" data-outcome={names::outcome_class(&operation.outcome)}
                data-member={member.to_string()}>
                <span class="prompt">{format!("{} $", self.names.member(*member))}</span>
                {" "}<span class="command">{operation.command.clone()}</span>
                <span class="who faint">{client.clone()}</span>
                {" "}{button("why-more", tr!("why.page.ask"), why)}
                <div class="outcome">{outcome(operation)}{self.help()}</div>
                if let Some(write) = &self.state { {self.progress(write)} }
            </li>
        }
    }
}

impl Line {
    /// Renders the state of a write in the cluster.
    fn progress(&self, write: &WriteView) -> Html {
        // Without a term, its entry is in no log yet, or too far back to count its copies.
        let has_dots = write.term.is_some() && write.voters <= MAX_DOTS;
        html! {
            <div class="write-state" data-tone={tone_name(write.state.tone())} style={write.term.map(term_style)}>
                <b>{write.state_text()}</b>{" "}
                if has_dots { {quorum_dots(write)} }
                if let Some(leader) = self.retry_at {
                    <span>{tr!("write.again", leader = self.names.member(leader))}</span>
                }
            </div>
        }
    }

    /// What somebody can do who waits for the answer.
    fn help(&self) -> Html {
        let (text, button) = match self.delay {
            Some(Delay::Paused) => (tr!("write.stands"), play_again()),
            Some(Delay::Long) => {
                let go = Message::GoToAnswer(self.answer.operation.id);
                let name = tr!("write.go-to-answer");
                ("", button("why-more", name, go))
            }
            None => return Html::default(),
        };
        html! { <span class="waits">{text}{" "}{button}</span> }
    }
}

fn outcome(operation: &OperationView) -> Html {
    let line = |class: &'static str, sign: &str, text: &str, remark: &'static str| {
        html! { <span {class}>{format!("{sign}{text}")}<small>{remark}</small></span> }
    };
    match &operation.outcome {
        OutcomeView::Pending => {
            let before = format!("{} ", tr!("write.waiting"));
            let waiting = Moving::Waiting(before, operation.called);
            mover("span", "line waiting", waiting, Html::default())
        }
        OutcomeView::Done(lines) if lines.is_empty() => {
            line("line faint", "", tr!("write.no-key"), "")
        }
        OutcomeView::Done(lines) => lines
            .iter()
            .map(|text| line("line", "", text, ""))
            .collect(),
        OutcomeView::Failed(text) => line("line failed", "✕ ", text, tr!("write.refused")),
        OutcomeView::Unknown(text) => line("line unknown", "? ", text, tr!("write.unknown")),
    }
}
