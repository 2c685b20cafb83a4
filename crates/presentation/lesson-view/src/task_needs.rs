//! The controls that a lesson's task needs, according to its model solution and its text.

use quorum_cluster::Action;
use quorum_kv::Request;
use quorum_lessons::{Block, Guide, HighlightTarget, Text, UiPart};

/// The controls without which a student can't follow the current task.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct TaskNeeds {
    pub serializable_read: bool,
    pub console: bool,
    /// The button that partitions and heals the network.
    pub network: bool,
    /// The button that stalls and resumes a member's disk.
    pub disk: bool,
}

impl TaskNeeds {
    /// Returns the needs of the current step, or `None` if it has no task.
    pub fn new(guide: &Guide) -> Option<TaskNeeds> {
        guide.task()?;
        let actions = || guide.played_step().actions.iter().map(|it| &it.action);
        let is_on_diagram = |it: &Action| {
            changes_network(it) || matches!(it, Action::Crash { .. } | Action::Restart { .. })
        };
        Some(TaskNeeds {
            serializable_read: actions().any(|it| {
                matches!(it, Action::Request { request: Request::Range(read), .. } if read.serializable)
            }),
            console: !actions().all(is_on_diagram) || guide.step().texts().any(may_refer_to_console),
            // A puzzle's controls must not give its solution away.
            network: guide.is_puzzle() || actions().any(changes_network),
            disk: !guide.is_puzzle() && actions().any(|it| matches!(it, Action::StallDisk { .. })),
        })
    }
}

fn changes_network(action: &Action) -> bool {
    use Action::{CutLinks, Heal, MendLinks, Partition};
    matches!(
        action,
        Partition { .. } | Heal | CutLinks { .. } | MendLinks { .. }
    )
}

/// Returns whether the text highlights the console, or has code, which may be a command.
fn may_refer_to_console(text: &Text) -> bool {
    text.highlight_targets
        .contains(&HighlightTarget::Part(UiPart::Console))
        || text.spans().any(|span| span.code)
        || text.blocks.iter().any(|it| matches!(it, Block::Code(_)))
}
