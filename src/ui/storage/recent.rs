//! The list of the most recent runs with user actions, which all tabs share.

use super::{RunActions, RunSlot, RunStore, StoredRun};
use std::rc::Rc;

const KEY: &str = "quorum.recent";
/// The size of the list without its newest run. Browsers allow a site at least 2,500,000 characters in all.
const MAX_BYTES: usize = 1_000_000;

fn to_line(run: &StoredRun) -> String {
    let fields = [
        run.slot.prefix(),
        &run.code,
        &run.state,
        &run.metadata_text(),
        &run.console.files,
        &run.console.output,
    ];
    fields
        .map(|it| {
            it.replace('%', "%25")
                .replace('\n', "%0A")
                .replace('|', "%7C")
        })
        .join("|")
        + "\n"
}

fn from_line(line: &str) -> Option<StoredRun> {
    let mut fields = line.split('|').map(|it| {
        percent_encoding::percent_decode_str(it)
            .decode_utf8_lossy()
            .into_owned()
    });
    let prefix = fields.next()?;
    let slot = RunSlot::ALL.into_iter().find(|it| it.prefix() == prefix)?;
    let run = StoredRun::from_fields(slot, [(); 5].map(|()| fields.next().unwrap_or_default()));
    (!run.code.is_empty()).then_some(run)
}

impl RunStore {
    /// Returns the recent runs, newest first.
    pub(crate) fn recent(&self) -> Vec<StoredRun> {
        let stored = self.site.get(KEY);
        let mut runs: Vec<StoredRun> = match &self.unsaved_recent {
            // Unless another tab has changed the list since.
            Some((runs, text)) if *text == stored => runs.clone(),
            _ => stored
                .unwrap_or_default()
                .split('\n')
                .filter_map(from_line)
                .collect(),
        };
        runs.retain(|it| !self.is_cleared(it));
        runs
    }

    /// Returns the actions of each of `runs`, and decodes only those that are new since the last call.
    fn decode_all(&mut self, runs: &[StoredRun]) -> Vec<Option<Rc<RunActions>>> {
        let mut known = std::mem::take(&mut self.decoded);
        // The list keeps its order, so the search from the end succeeds at once.
        known.reverse();
        for run in runs {
            self.decoded.push(
                match known.iter().rposition(|(code, _)| *code == run.code) {
                    Some(index) => known.remove(index),
                    None => (run.code.clone(), run.actions().map(Rc::new)),
                },
            );
        }
        self.decoded
            .iter()
            .map(|(_, actions)| actions.clone())
            .collect()
    }

    /// Puts `run` first, in the place of its earlier versions. `before` is the run before the latest action, which may
    /// have deleted others.
    pub(crate) fn record_action(
        &mut self,
        run: &StoredRun,
        actions: &RunActions,
        before: Option<&RunActions>,
    ) {
        if self.is_cleared(run) {
            return;
        }
        let mut runs = self.recent();
        let mut decoded = self.decode_all(&runs).into_iter();
        runs.retain(|_| {
            decoded.next().flatten().is_none_or(|it| {
                !actions.contains(&it) && before.is_none_or(|before| !before.is_same(&it))
            })
        });
        runs.insert(0, run.clone());
        self.set_recent(runs);
    }

    /// Updates the playhead of `run` in the list. Returns whether the list has the run or a continuation of it.
    pub(crate) fn update_recent(&mut self, run: &StoredRun) -> bool {
        let (mut runs, mut is_listed) = (self.recent(), false);
        let Some(actions) = run.actions() else {
            return runs.iter().any(|it| it.code == run.code);
        };
        for (other, listed) in self.decode_all(&runs).into_iter().zip(&mut runs) {
            if let Some(other) = other.filter(|it| it.contains(&actions)) {
                is_listed = true;
                if listed.slot == run.slot && actions.contains(&other) {
                    *listed = StoredRun {
                        last_action_ms: listed.last_action_ms.max(run.last_action_ms),
                        ..run.clone()
                    };
                }
            }
        }
        if runs != self.recent() {
            self.set_recent(runs);
        }
        is_listed
    }

    /// Makes sure that a run which leaves its slot is in the list.
    pub(crate) fn keep_in_recent(&mut self, run: &StoredRun) {
        if !self.update_recent(run) {
            let mut runs = self.recent();
            runs.insert(0, run.clone());
            self.set_recent(runs);
        }
    }

    /// Moves the runs under the slots' `before` keys to the list. Earlier releases and the crash dialog write those.
    pub(super) fn import_backups(&mut self) {
        for slot in RunSlot::ALL.into_iter().rev() {
            for area in [self.site.clone(), self.tab.clone()] {
                let Some(code) = area.get(&slot.key("before")) else {
                    continue;
                };
                let run = slot.read_extras(code, String::new(), &*area);
                if run.may_have_user_actions() {
                    self.keep_in_recent(&run);
                }
                if self.unsaved_recent.is_none() {
                    area.remove(&slot.key("before"));
                }
            }
        }
    }

    /// Saves the newest run, and as many of the others as the size limit allows. Those that don't fit in storage stay in memory.
    pub(super) fn set_recent(&mut self, mut runs: Vec<StoredRun>) {
        let (mut text, mut ends) = (String::new(), Vec::new());
        runs.retain(|run| {
            let line = to_line(run);
            let is_kept = ends
                .first()
                .is_none_or(|newest| text.len() - newest + line.len() <= MAX_BYTES);
            if is_kept {
                text += &line;
                ends.push(text.len());
            }
            is_kept
        });
        let is_complete = self.site.set_all(&[(KEY, &text)]);
        if !is_complete {
            // Each write that fits replaces a shorter one, so the search leaves the longest in storage.
            let _ = ends.partition_point(|end| self.site.set(KEY, &text[..*end]));
        }
        self.unsaved_recent = (!is_complete).then(|| (runs, self.site.get(KEY)));
    }
}
