//! The console as a saved run keeps it: the files, the history, and the latest output of each branch. Running commands end.

use super::State;
use super::branches::ParkedOutput;
use super::screen::{OutputBlock, OutputStyle, Scrollback};
use crate::ui::storage::StoredConsole;
use quorum_timeline::Session;
use std::rc::Rc;

/// The amount of output that is saved. The current branch comes first, and then those that were left last.
const MAX_OUTPUT_BYTES: usize = 64_000;
/// The bytes that a block takes besides its text.
const BLOCK_BYTES: usize = 16;

/// The styles by their stored numbers. Only append to this list.
const STYLES: [OutputStyle; 6] = {
    use OutputStyle::{Hint, Info, Input, PinnedInput, Stderr, Stdout};
    [Input, PinnedInput, Stdout, Stderr, Info, Hint]
};

/// Each branch's name, with the step, the style and the text of its blocks.
type StoredOutput<Text> = Vec<(Text, Vec<(u64, usize, Text)>)>;

impl State {
    pub(crate) fn encode(&self, session: &Session) -> StoredConsole {
        let parked = self
            .parked_outputs
            .iter()
            .rev()
            .map(|it| (it.branch, &it.scrollback));
        let shown = self
            .last_synced_branch
            .map(|branch| (branch, &self.screen.scrollback));
        let scrollbacks: Vec<_> = shown
            .into_iter()
            .chain(parked)
            .filter(|it| !it.1.is_empty())
            .collect();
        let branches: Vec<_> = session.branches().collect();
        let (mut output, mut bytes): (StoredOutput<&str>, _) = (Vec::new(), 0);
        for (id, scrollback) in scrollbacks {
            let Some(branch) = branches.iter().find(|it| it.id == id) else {
                continue;
            };
            let latest = scrollback.iter().rev().take_while(|block| {
                bytes += BLOCK_BYTES + block.text.len();
                bytes <= MAX_OUTPUT_BYTES
            });
            let blocks = scrollback[scrollback.len() - latest.count()..]
                .iter()
                .map(|block| {
                    let style = STYLES.iter().position(|it| *it == block.style);
                    (block.step, style.unwrap_or_default(), &block.text[..])
                });
            output.push((&branch.name, blocks.collect()));
        }
        output.retain(|(_, blocks)| !blocks.is_empty());
        StoredConsole {
            files: self.shell.encode_files(),
            output: serde_json::to_string(&output)
                .ok()
                .filter(|_| !output.is_empty())
                .unwrap_or_default(),
        }
    }

    pub(super) fn restore(&mut self, stored: &StoredConsole, session: &Session) {
        if !stored.files.is_empty() {
            // This loads a script's snapshots, which the user may have overwritten.
            self.shell.env.sync_with(session.world());
            self.shell.restore_files(&stored.files);
        }
        let output: StoredOutput<String> = serde_json::from_str(&stored.output).unwrap_or_default();
        for (name, blocks) in output.into_iter().rev() {
            let blocks = blocks.into_iter().filter_map(|(step, style, text)| {
                Some(Rc::new(OutputBlock {
                    step,
                    style: *STYLES.get(style)?,
                    text,
                }))
            });
            let scrollback: Scrollback = blocks.collect();
            match session.branches().find(|it| it.name == name) {
                Some(it) if it.id == session.current_branch() => {
                    self.screen.scrollback = scrollback
                }
                Some(it) => self.parked_outputs.push(ParkedOutput {
                    branch: it.id,
                    scrollback,
                    trace_cursor: 0,
                }),
                None => {}
            }
        }
    }
}
