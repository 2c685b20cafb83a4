//! The list of the most recent runs with user actions, which all tabs share.

use super::{RunActions, RunSlot, RunStore, StoredRun};

const KEY: &str = "quorum.recent";
const CAPACITY: usize = 5;

fn to_line(run: &StoredRun) -> String {
    let fields = [run.slot.prefix(), &run.code, &run.state];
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
    Some(StoredRun {
        slot: RunSlot::ALL.into_iter().find(|it| it.prefix() == prefix)?,
        code: fields.next()?,
        state: fields.next()?,
        has_user_actions: true,
    })
}

impl RunStore {
    /// Returns the recent runs, newest first.
    pub fn recent(&self) -> Vec<StoredRun> {
        let stored = self.site.get(KEY);
        match &self.unsaved_recent {
            // Unless another tab has changed the list since.
            Some((runs, text)) if *text == stored => runs.clone(),
            _ => stored
                .unwrap_or_default()
                .split('\n')
                .filter_map(from_line)
                .collect(),
        }
    }

    /// Puts `run` first, in the place of its earlier versions. `before` is the run before the latest action, which may
    /// have deleted others.
    pub fn record_action(
        &mut self,
        run: &StoredRun,
        actions: &RunActions,
        before: Option<&RunActions>,
    ) {
        let mut runs = self.recent();
        runs.retain(|it| {
            it.actions().is_none_or(|it| {
                !actions.contains(&it) && before.is_none_or(|before| !before.is_same(&it))
            })
        });
        runs.insert(0, run.clone());
        self.set_recent(runs);
    }

    /// Updates the playhead of `run` in the list. Returns whether the list has the run or a continuation of it.
    pub fn update_recent(&mut self, run: &StoredRun) -> bool {
        let (mut runs, mut is_listed) = (self.recent(), false);
        let Some(actions) = run.actions() else {
            return runs.iter().any(|it| it.code == run.code);
        };
        for listed in &mut runs {
            if let Some(other) = listed.actions().filter(|it| it.contains(&actions)) {
                is_listed = true;
                if listed.slot == run.slot && actions.contains(&other) {
                    listed.clone_from(run);
                }
            }
        }
        if runs != self.recent() {
            self.set_recent(runs);
        }
        is_listed
    }

    /// Makes sure that a run which leaves its slot is in the list.
    pub fn keep(&mut self, run: &StoredRun) {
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
                let run = StoredRun {
                    slot,
                    code,
                    state: String::new(),
                    has_user_actions: true,
                };
                if run.may_have_user_actions() {
                    self.keep(&run);
                }
                if self.unsaved_recent.is_none() {
                    area.remove(&slot.key("before"));
                }
            }
        }
    }

    /// Saves as many of the newest runs as fit. The others stay in memory.
    fn set_recent(&mut self, mut runs: Vec<StoredRun>) {
        runs.truncate(CAPACITY);
        let fits = |count: &usize| {
            self.site
                .set(KEY, &runs[..*count].iter().map(to_line).collect::<String>())
        };
        let is_complete = (1..=runs.len()).rev().find(fits) == Some(runs.len());
        self.unsaved_recent = (!is_complete).then(|| (runs, self.site.get(KEY)));
    }
}
