//! *Recent runs*, and the notices that a run was replaced or can't be saved.

use crate::ui::browser::format_local_time;
use crate::ui::components::{button, close_button, on_click};
use crate::ui::player::{Chunk, Effect, Player, Tool};
use crate::ui::storage::{RunActions, RunSlot, StoredRun};
use quorum_cluster::Action;
use quorum_kv::Request;
use quorum_timeline::{MAX_BRANCHES, Saved};
use quorum_view::replication::{truncate, truncate_key};
use quorum_words::{Key, tr};
use yew::prelude::*;

/// The maximum width of a key or a value, in monospace columns.
const MAX_TEXT_WIDTH: usize = 16;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Message {
    /// Opens the run at this index of the list.
    Reopen(usize),
    ReopenReplaced,
    DismissNotice,
}

#[derive(Default)]
pub(crate) struct State {
    rows: Vec<RecentRow>,
    /// The run that the notice offers to reopen, and the sentence about it.
    pub reopen_offer: Option<(StoredRun, Key)>,
    /// The reason why the current run isn't saved, until the user dismisses it.
    pub warning: Option<Key>,
    pub limit: Option<LimitNotice>,
}

/// The change that has kept the current run within the limits of a recording.
pub(crate) enum LimitNotice {
    /// The branch with this name was deleted.
    DroppedBranch(String),
    /// The latest actions were undone.
    Undone,
}

impl LimitNotice {
    fn text(&self) -> String {
        match self {
            LimitNotice::DroppedBranch(name) => {
                tr!("recent.dropped-branch", n = MAX_BRANCHES, branch = name)
            }
            LimitNotice::Undone => tr!("recent.undone").to_owned(),
        }
    }
}

struct RecentRow {
    run: StoredRun,
    label: String,
    is_current: bool,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Core;

    fn update(&mut self, message: Message, player: &mut Player) {
        // Each of these buttons disappears when it is pressed.
        player.emit(Effect::Focus(match message {
            Message::Reopen(_) => "#share",
            _ => "#app [data-press=play], #lesson-words",
        }));
        let run = match message {
            Message::Reopen(index) => self.rows.get(index).map(|it| it.run.clone()),
            Message::ReopenReplaced => self.reopen_offer.clone().map(|it| it.0),
            Message::DismissNotice => {
                (self.reopen_offer, self.warning, self.limit) = (None, None, None);
                None
            }
        };
        if let Some(run) = run {
            player.emit(Effect::ReopenRun(run));
        }
    }

    fn reset(&mut self) {
        self.limit = None;
    }

    fn language_changed(&mut self) {
        for row in &mut self.rows {
            row.label = describe(&row.run);
        }
    }
}

impl State {
    /// Lists `runs`. `current` is the run on screen.
    pub(crate) fn set_runs(&mut self, runs: Vec<StoredRun>, current: Option<&RunActions>) {
        let row = |run: StoredRun| RecentRow {
            label: describe(&run),
            is_current: run
                .actions()
                .zip(current)
                .is_some_and(|(it, current)| it.is_same(current)),
            run,
        };
        self.rows = runs.into_iter().map(row).collect();
    }
}

/// Returns the origin of a run, its initial size, its last write and its main kinds of fault, such as
/// `Workbench · 5 members · name = ann · crash`.
fn describe(run: &StoredRun) -> String {
    let Ok(saved) = Saved::from_text(&run.code) else {
        return tr!("recent.unreadable").to_owned();
    };
    let origin = match run.slot {
        RunSlot::Workbench => Some(tr!("lesson.workbench")),
        RunSlot::Lesson => Some(tr!("lesson.face")),
        RunSlot::Home | RunSlot::Standalone => Some(tr!("embed.playground")),
        RunSlot::Transient => None,
    };
    let size = match saved.options.members {
        1 => tr!("playground.one-member").to_owned(),
        n => tr!("playground.members", n = n),
    };
    let actions = || {
        saved
            .branches
            .iter()
            .flat_map(|it| &it.actions)
            .map(|it| &it.action)
    };
    let write = actions().rev().find_map(|action| match action {
        Action::Request {
            request: Request::Put(put),
            ..
        } => {
            let [key, value] = [&put.key, &put.value].map(|it| String::from_utf8_lossy(it));
            Some(format!(
                "{} = {}",
                truncate_key(&key, MAX_TEXT_WIDTH),
                truncate(&value, MAX_TEXT_WIDTH)
            ))
        }
        _ => None,
    });
    let has_crash = actions().any(|it| matches!(it, Action::Crash { .. }));
    let has_partition = actions().any(|it| matches!(it, Action::Partition { .. }));
    let parts = [
        origin,
        Some(&size[..]),
        write.as_deref(),
        has_crash.then(|| tr!("recent.crash")),
        has_partition.then(|| tr!("recent.partition")),
    ];
    parts.into_iter().flatten().collect::<Vec<_>>().join(" · ")
}

pub(crate) fn view_list(state: &State) -> Html {
    let rows = state.rows.iter().enumerate().map(|(index, row)| {
        html! {
            <li>
                <button type="button" class="btn" disabled={row.is_current} onclick={on_click(Message::Reopen(index))}>
                    <span>{row.label.clone()}</span>{" "}
                    if row.run.last_action_ms > 0 { <time class="dim">{format_local_time(row.run.last_action_ms)}</time>{" "} }
                    <b>{if row.is_current { tr!("recent.current") } else { tr!("recent.reopen") }}</b>
                </button>
            </li>
        }
    });
    html! {
        if !state.rows.is_empty() {
            <section class="recent-runs" aria-label={tr!("recent.title")}><h3>{tr!("recent.title")}</h3><ol>{for rows}</ol></section>
        }
    }
}

/// Renders the notice. Its element is always there, so that screen readers announce new content.
pub(crate) fn view_notice(state: &State) -> Html {
    html! {
        <div class="run-notice" aria-live="polite">
            if state.reopen_offer.is_some() || state.warning.is_some() || state.limit.is_some() {
                <p>
                    if let Some((_, message_key)) = &state.reopen_offer { {tr(*message_key)}{" "} }
                    if let Some(limit) = &state.limit { {limit.text()}{" "} }
                    {state.warning.map(tr)}
                </p>
                if state.reopen_offer.is_some() { {button("btn", tr!("recent.reopen"), Message::ReopenReplaced)} }
                {close_button("close-run-notice", Message::DismissNotice)}
            }
        </div>
    }
}
