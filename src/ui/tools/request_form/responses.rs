//! The list of recent requests and their responses, above the request form.

use super::Message;
use crate::raft::NodeId;
use crate::sim::SimTime;
use crate::ui::components::{
    attempt_label, autoscroll_list, button, quorum_dots, resume_button, status_color_class,
    term_style,
};
use crate::ui::player::Navigation;
use crate::ui::scheduler::{Memo, MotionKind, Shared, keyed_memo, view_animated};
use crate::view::inspector::why::Topic;
use crate::view::playground::WriteView;
use crate::view::request_form::{ResponseList, ResponseRow, WriteStates};
use crate::view::{Names, OperationView, OutcomeView, names};
use crate::words::tr;
use yew::prelude::*;

/// The time after which a pending request gets a button that skips to its response, in simulated microseconds.
const SKIP_BUTTON_DELAY_US: u64 = 1_000_000;
/// The maximum number of response rows rendered during fast playback. At that speed, nobody scrolls back to older rows.
const MAX_ROWS_WHEN_FAST: usize = 16;
/// The largest number of voters for which a write's replication progress, drawn as one dot per voter, fits on one line.
const MAX_VOTER_DOTS: usize = 9;

#[derive(PartialEq)]
pub struct ResponseListProps {
    pub responses: Shared<ResponseList>,
    pub write_states: Option<Shared<WriteStates>>,
    /// Whether to show every response. Fast playback shows at most `MAX_ROWS_WHEN_FAST`.
    pub shows_all_rows: bool,
    pub is_playing: bool,
    /// The playhead's time, rounded down to half a second, while a response is pending; otherwise 0.
    pub coarse_now: SimTime,
    pub names: Shared<Names>,
}

impl Memo for ResponseListProps {
    fn view(&self) -> Html {
        let responses = self.responses.iter();
        let hidden = if self.shows_all_rows {
            0
        } else {
            responses.len().saturating_sub(MAX_ROWS_WHEN_FAST)
        };
        let empty = responses.len() == 0;
        let lines = responses.skip(hidden).map(|response| {
            let pending = response.operation.outcome == OutcomeView::Pending;
            let late = self.coarse_now.since(response.operation.called) >= SKIP_BUTTON_DELAY_US;
            let (id, states) = (response.operation.id, self.write_states.as_ref());
            let retry = states.and_then(|s| s.retry_offer).filter(|s| s.0 == id);
            let line = ResponseRowProps {
                write_state: states.and_then(|s| s.get(id)).cloned(),
                retry_leader: retry.map(|(_, leader)| leader),
                response: response.clone(),
                names: self.names.clone(),
                wait_reason: match self.is_playing {
                    false if pending => Some(WaitReason::Paused),
                    true if pending && late => Some(WaitReason::SlowResponse),
                    _ => None,
                },
            };
            keyed_memo(response.operation.id.0, line)
        });
        let items = html! {
            <>
                if empty { <p class="faint">{tr!("write.answers-empty")}</p> }
                <ol>{for lines}</ol>
            </>
        };
        autoscroll_list("answers", tr!("write.answers"), items)
    }
}

/// The reason that a request is still waiting for its response. Determines the button shown beside the request.
#[derive(Clone, Copy, PartialEq)]
enum WaitReason {
    /// The request has been pending for at least [`SKIP_BUTTON_DELAY_US`].
    SlowResponse,
    /// Playback is paused, so the response can't arrive.
    Paused,
}

/// Props of a row in the response list: a request, its response and a *Why?* button.
#[derive(PartialEq)]
struct ResponseRowProps {
    response: ResponseRow,
    write_state: Option<WriteView>,
    /// The current leader, if this write was lost and would commit if it were sent again.
    retry_leader: Option<NodeId>,
    names: Shared<Names>,
    wait_reason: Option<WaitReason>,
}

impl Memo for ResponseRowProps {
    fn view(&self) -> Html {
        let (member, operation) = (self.response.member, &self.response.operation);
        let why = Navigation::Explain(Some(Topic::Operation(operation.id)));
        html! {
            <li data-testid="answer" data-outcome={names::outcome_class(&operation.outcome)}
                data-member={member.to_string()}>
                <span class="prompt">{format!("{} $", self.names.member(member))}</span>
                {" "}<span class="command">{operation.command.clone()}</span>
                <span class="who faint">{self.response.client.clone()}</span>
                {" "}{button("why-more", tr!("why.page.ask"), why)}
                <div class="outcome">{view_outcome(operation)}{self.view_resume_or_skip()}</div>
                if let Some(write) = &self.write_state { {self.view_replication(write)} }
            </li>
        }
    }
}

impl ResponseRowProps {
    /// Renders a write's replication progress, with a dot per voter.
    fn view_replication(&self, write: &WriteView) -> Html {
        // Without a term, the write's entry is in no log yet, or is too old for its replicas to be counted.
        let has_dots = write.term.is_some() && write.voter_count <= MAX_VOTER_DOTS;
        html! {
            <div class="write-state" data-tone={status_color_class(write.state.tone())} style={write.term.map(term_style)}>
                <span><b>{write.state_text()}</b>{attempt_label(write)}</span>{" "}
                if has_dots { {quorum_dots(write)} }
                if let Some(leader) = self.retry_leader {
                    <span>{tr!("write.again", leader = self.names.member(leader))}</span>
                }
            </div>
        }
    }

    /// Renders the button beside a pending request. The button resumes paused playback, or skips ahead to a slow
    /// response.
    fn view_resume_or_skip(&self) -> Html {
        let (text, button) = match self.wait_reason {
            Some(WaitReason::Paused) => (tr!("write.stands"), resume_button()),
            Some(WaitReason::SlowResponse) => {
                let go = Message::SkipToResponse(self.response.operation.id);
                let name = tr!("write.go-to-answer");
                ("", button("why-more", name, go))
            }
            None => return Html::default(),
        };
        html! { <span class="waits">{text}{" "}{button}</span> }
    }
}

fn view_outcome(operation: &OperationView) -> Html {
    let line = |class: &'static str, sign: &str, text: &str, remark: &'static str| {
        html! { <span {class}>{format!("{sign}{text}")}<small>{remark}</small></span> }
    };
    match &operation.outcome {
        OutcomeView::Pending => {
            let before = format!("{} ", tr!("write.waiting"));
            let waiting = MotionKind::ElapsedText(before, operation.called);
            view_animated("span", "line waiting", waiting, Html::default())
        }
        OutcomeView::Done(lines) if lines.is_empty() => {
            line("line faint", "", tr!("write.no-key"), "")
        }
        OutcomeView::Done(lines) => lines.iter().map(|s| line("line", "", s, "")).collect(),
        OutcomeView::Failed(text) => line("line failed", "✕ ", text, tr!("write.refused")),
        OutcomeView::Unknown(text) => line("line unknown", "? ", text, tr!("write.unknown")),
    }
}
