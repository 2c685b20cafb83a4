//! The storage keys of a route's run.

use super::{RunActions, StorageArea};
use quorum_timeline::Saved;

/// A place for one run, from which a reload resumes it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum RunSlot {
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
    pub(crate) fn prefix(self) -> &'static str {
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
        let run = self.read_extras(code, area.text(&self.key("at")), area);
        Some(StoredRun {
            has_user_actions: !is_untouched && run.may_have_user_actions(),
            ..run
        })
    }

    /// Returns a run with the time, the lesson and the console that the slot has.
    pub(super) fn read_extras(
        self,
        code: String,
        state: String,
        area: &dyn StorageArea,
    ) -> StoredRun {
        let [metadata, files, output] =
            ["about", "files", "output"].map(|name| area.text(&self.key(name)));
        StoredRun::from_fields(self, [code, state, metadata, files, output])
    }

    pub(super) fn erase(self, area: &dyn StorageArea) {
        for name in ["run", "untouched", "at", "about", "files", "output"] {
            area.remove(&self.key(name));
        }
    }
}

/// The place in a lesson at which a run was saved.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct LessonOrigin {
    pub lesson: String,
    /// The zero-based step, or the number of steps for the summary.
    pub step: usize,
    /// The number of times that the lesson's work had been cleared when the run began.
    pub clear_count: u64,
}

/// The console of a run, in the console's own encodings. Both texts are empty if it hasn't been used.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct StoredConsole {
    /// The files and the command history.
    pub files: String,
    /// The latest output of each branch.
    pub output: String,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct StoredRun {
    pub slot: RunSlot,
    /// The encoded session.
    pub code: String,
    /// The playback state, in the format of the route that saved it.
    pub state: String,
    /// Whether the user has acted in the run. The actions of a script, a link or a file don't count.
    pub has_user_actions: bool,
    /// The time of the user's last action, in milliseconds since the Unix epoch, or 0 if it is unknown.
    pub last_action_ms: u64,
    pub origin: Option<LessonOrigin>,
    pub console: StoredConsole,
}

impl StoredRun {
    /// Creates a run with user actions from the values of the keys `run`, `at`, `about`, `files` and `output`.
    pub(crate) fn from_fields(
        slot: RunSlot,
        [code, state, metadata, files, output]: [String; 5],
    ) -> StoredRun {
        let mut words = metadata.splitn(4, ' ');
        let [last_action_ms, step, clear_count] = [(); 3].map(|()| {
            words
                .next()
                .and_then(|it| it.parse::<u64>().ok())
                .unwrap_or(0)
        });
        let origin = words.next().map(|lesson| LessonOrigin {
            lesson: lesson.to_owned(),
            step: step as usize,
            clear_count,
        });
        StoredRun {
            slot,
            code,
            state,
            has_user_actions: true,
            last_action_ms,
            origin,
            console: StoredConsole { files, output },
        }
    }

    /// Returns the value of the key `about`.
    pub(super) fn metadata_text(&self) -> String {
        match &self.origin {
            Some(it) => format!(
                "{} {} {} {}",
                self.last_action_ms, it.step, it.clear_count, it.lesson
            ),
            None => self.last_action_ms.to_string(),
        }
    }

    /// Returns `None` if the run is damaged, or from a later version.
    pub(crate) fn actions(&self) -> Option<RunActions> {
        Saved::from_text(&self.code).ok().map(RunActions::new)
    }

    /// Returns whether to treat a run of unknown origin as the user's.
    pub(super) fn may_have_user_actions(&self) -> bool {
        self.actions().is_none_or(|it| !it.is_empty())
    }

    /// Returns `false` if `area` is full. It then has its earlier run, or this one without its latest console.
    pub(super) fn write(&self, area: &dyn StorageArea) -> bool {
        let key = |name| self.slot.key(name);
        let untouched = if self.has_user_actions {
            ""
        } else {
            run_checksum(&self.code)
        };
        let run = [
            (&key("run")[..], &self.code[..]),
            (&key("untouched"), untouched),
            (&key("at"), &self.state),
            (&key("about"), &self.metadata_text()),
        ];
        if !area.set_all(&run) {
            return false;
        }
        let fits = area.set_all(&[(&key("files"), &self.console.files)])
            && area.set_all(&[(&key("output"), &self.console.output)]);
        if !fits {
            // It may be the output of another run.
            area.remove(&key("output"));
        }
        fits
    }
}

/// Returns the checksum of an encoded run: its last six characters.
pub(crate) fn run_checksum(code: &str) -> &str {
    code.get(code.len().saturating_sub(6)..).unwrap_or(code)
}
