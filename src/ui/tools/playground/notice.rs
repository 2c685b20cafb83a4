//! The playground's notice: a hint or a warning that needs no response, and so doesn't replace the status line.

use super::{Message, State};
use crate::ui::components::{button, close_button};
use quorum_cluster::Action;
use quorum_kv::Request;
use quorum_timeline::{BranchId, Position, Session};
use quorum_view::narrator::Outlook;
use quorum_words::tr;
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Notice {
    /// An action at the position `at` has replaced `count` later ones, which are still on `branch`.
    ActionsReplaced {
        count: usize,
        branch: BranchId,
        at: Position,
    },
    PartitionHint,
    /// The user has written a value such as `age=10`, and may have meant a key.
    KeyInValue,
    NoNextStep(Outlook),
    NoPreviousStep,
    RestoreFailed,
}

impl Notice {
    /// Returns the notice to show instead of `shown` after an action, which was taken on `branch`.
    pub(super) fn after_action(
        shown: Option<Notice>,
        session: &Session,
        branch: BranchId,
        may_hint: bool,
    ) -> Option<Notice> {
        let info = |id| session.branches().find(|it| it.id == id);
        let (before, now) = (info(branch)?, info(session.current_branch())?);
        if before.id != now.id {
            let added = session
                .past_actions()
                .take_while(|it| it.step > now.fork.step)
                .count();
            let count = (before.actions + added).saturating_sub(now.actions);
            if count > 0 {
                return Some(Notice::ActionsReplaced {
                    count,
                    branch,
                    at: now.fork,
                });
            }
        }
        match (shown, session.last_action()?.action) {
            // Several actions in one pause are undone together.
            (Some(Notice::ActionsReplaced { at, .. }), _) if at.time == session.now() => shown,
            (_, Action::Partition { .. }) if may_hint => Some(Notice::PartitionHint),
            (
                _,
                Action::Request {
                    request: Request::Put(put),
                    ..
                },
            ) if put.value.contains(&b'=') => Some(Notice::KeyInValue),
            _ => None,
        }
    }

    pub(super) fn is_about_step(self) -> bool {
        matches!(self, Notice::NoNextStep(_) | Notice::NoPreviousStep)
    }

    fn text(self) -> String {
        let text = match self {
            Notice::ActionsReplaced { count: 1, .. } => tr!("playground.replaced-one"),
            Notice::ActionsReplaced { count, .. } => return tr!("playground.replaced", n = count),
            Notice::PartitionHint => tr!("playground.partition-hint"),
            Notice::KeyInValue => tr!("playground.key-in-value"),
            Notice::NoNextStep(outlook) => outlook.text(),
            Notice::NoPreviousStep => tr!("playground.no-previous-step"),
            Notice::RestoreFailed => tr!("playground.restore-failed"),
        };
        text.to_owned()
    }
}

pub(crate) fn view_notice(state: &State) -> Html {
    html! {
        <div class={classes!("pg-notice", (state.notice == Some(Notice::PartitionHint)).then_some("pg-hint"))} role="status">
            if let Some(notice) = state.notice {
                <p>{notice.text()}</p>
                if matches!(notice, Notice::ActionsReplaced { .. }) { {button("btn", tr!("playground.undo"), Message::Undo)} }
                {close_button("close-notice", Message::DismissNotice)}
            }
        </div>
    }
}
