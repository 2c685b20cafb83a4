//! The storage keys of a route's run.

use super::{RunActions, StorageArea};
use crate::timeline::Saved;

/// A place for one run, from which a reload resumes it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum RunSlot {
    Workbench,
    Lesson,
    Home,
    /// The playground without the home page.
    Standalone,
    /// Memory only, for a run that the URL describes.
    Transient,
}

impl RunSlot {
    pub(super) const ALL: [RunSlot; 5] = [
        RunSlot::Workbench,
        RunSlot::Lesson,
        RunSlot::Home,
        RunSlot::Standalone,
        RunSlot::Transient,
    ];

    /// Returns the prefix of the slot's keys.
    pub fn prefix(self) -> &'static str {
        match self {
            RunSlot::Workbench => "quorum.",
            RunSlot::Lesson => "quorum.lesson.",
            RunSlot::Home => "quorum.playground.home.",
            RunSlot::Standalone => "quorum.playground.alone.",
            RunSlot::Transient => "quorum.transient.",
        }
    }

    pub(super) fn key(self, name: &str) -> String {
        format!("{}{name}", self.prefix())
    }

    pub(super) fn read(self, area: &dyn StorageArea) -> Option<StoredRun> {
        let code = area.get(&self.key("run"))?;
        let is_untouched = area.get(&self.key("untouched")).as_deref() == Some(run_checksum(&code));
        let run = StoredRun {
            slot: self,
            code,
            state: area.get(&self.key("at")).unwrap_or_default(),
            has_user_actions: false,
        };
        Some(StoredRun {
            has_user_actions: !is_untouched && run.may_have_user_actions(),
            ..run
        })
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct StoredRun {
    pub slot: RunSlot,
    /// The encoded session.
    pub code: String,
    /// The playback state, in the format of the route that saved it.
    pub state: String,
    /// Whether the user has acted in the run. The actions of a script, a link or a file don't count.
    pub has_user_actions: bool,
}

impl StoredRun {
    /// Returns `None` if the run is damaged, or from a later version.
    pub fn actions(&self) -> Option<RunActions> {
        Saved::from_text(&self.code).ok().map(RunActions::new)
    }

    /// Returns whether to treat a run of unknown origin as the user's.
    pub(super) fn may_have_user_actions(&self) -> bool {
        self.actions().is_none_or(|it| !it.is_empty())
    }

    /// Returns `false` if `area` is full.
    pub(super) fn write(&self, area: &dyn StorageArea) -> bool {
        let set = |name, value| area.set(&self.slot.key(name), value);
        let untouched = if self.has_user_actions {
            ""
        } else {
            run_checksum(&self.code)
        };
        set("run", &self.code) && set("untouched", untouched) && set("at", &self.state)
    }
}

/// Returns the checksum of an encoded run: its last six characters.
pub fn run_checksum(code: &str) -> &str {
    code.get(code.len().saturating_sub(6)..).unwrap_or(code)
}
