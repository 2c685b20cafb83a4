//! Effects: side effects that a tool's `update` requests with [`Player::emit`](super::Player::emit). `pages::Page`
//! applies them afterwards, and leaves those that need browser APIs to the root component.

use super::{Dispatch, Navigation, ViewId, dispatcher};
use crate::ui::storage::{StoredConsole, StoredRun};
use quorum_cluster::WorldOptions;
use quorum_incident_view::IncidentPlayback;
use quorum_timeline::{Position, Session};
use quorum_view::commands::CommandTarget;
use quorum_view::scenarios::CaptionedRun;
use serde_json::Value;
use yew::Callback;

/// A side effect that a tool (UI panel) requests in `update`, because it involves other tools or the browser.
pub(crate) enum Effect {
    Navigate(Navigation),
    /// Opens the what-if panel, which compares the current run with a rerun that uses the given options and seed.
    StartWhatIf(Box<WorldOptions>, u64),
    /// Replaces the simulation run and closes any overlay. The flag starts playback.
    ReplaceSession(Box<Session>, bool),
    /// Reports that a lesson has replaced the simulation run, which resets all tools (UI panels) except the lesson.
    SessionReplaced,
    /// Starts a new cluster in the playground, with the tour, the named experiment or neither.
    RestartCluster {
        session: Box<Session>,
        with_tour: bool,
        experiment: Option<String>,
    },
    /// Shows a scenario with its captions, in the playground if that can draw it.
    ShowScenario(Box<CaptionedRun>),
    /// Selects the ring or the *Logs* view, without moving the focus or changing the route.
    SetStageView(ViewId),
    /// Switches to *Edit logs*.
    ShowLogEditor,
    /// Plays up to a position, and pauses there.
    PlayTo(Position),
    /// Switches from the full simulator to showing the lesson on its own.
    ShowLessonOnly,
    /// Shows an incident (a replay of real etcd logs) instead of the simulation, or the simulation again for `None`.
    ShowIncident(Option<Box<dyn IncidentPlayback>>),
    /// Starts to open a run from *Recent runs*.
    ReopenRun(StoredRun),
    /// Gives the console the files and the output of a lesson's resumed run.
    RestoreConsole(StoredConsole),
    /// Deletes the open lesson's run from storage, because its work has been cleared.
    ForgetLessonRun,
    /// Shows the result of *Import* on the home page, and the progress that it has brought.
    ShowImportResult(&'static str),
    /// Reports that a run could not be opened, and whether it was from storage.
    OpenFailed(bool),
    /// Opens the files that the user has chosen, as if they were dropped.
    OpenFiles(Vec<web_sys::File>),
    /// Switches to a run from storage, which has been replayed.
    ResumeSession(Box<Session>),
    /// Focuses the first focusable element among the comma-separated selectors, after the next render.
    Focus(&'static str),
    /// Opens the console with a command line typed in but not yet run.
    PrefillConsole(String),
    /// Fills in the form for etcd writes: `(key, value)`. Without a value, the form suggests one.
    PrefillWriteForm(String, Option<String>),
    /// Closes the open card, such as a member's.
    CloseCard,
    /// Selects a target as a click on the stage does, and moves the focus to its buttons.
    OpenCard(CommandTarget),
    /// Fetches a URL relative to the page, and emits the text or an error to the callback.
    Fetch(String, Callback<Result<String, String>>),
    /// Pushes a history entry with the given query and fragment. Only the `Navigator` changes the URL.
    PushUrl(String),
    ReplaceUrl(String),
    /// Reloads the document with the given query and fragment.
    Reload(String),
    /// Opens the app in a new tab, with the given query or fragment.
    OpenInNewTab(String),
    /// Downloads a text file: `(file name, content)`.
    Download(String, String),
    /// Opens the print dialog after the next render.
    Print,
    /// Writes a preference to local storage: `(key, value)`.
    SaveLocal(String, String),
    /// Responds to the host page's `postMessage` request with the given ID.
    RespondToHost(f64, Result<Value, String>),
    /// Shows a status message until the user's next action.
    SetStatus(String),
    /// Shows an error message about a link or file that couldn't be opened.
    ShowOpenError(String),
    /// Shows the reason why another action has failed.
    ReportFailure(String),
}

impl Effect {
    /// Creates an effect that fetches `url` and then dispatches the message `loaded(url, result)`.
    pub(crate) fn fetch<R: Dispatch>(
        url: String,
        loaded: fn(String, Result<String, String>) -> R,
    ) -> Effect {
        let from = url.clone();
        let on_load = dispatcher().reform(move |text| loaded(from.clone(), text));
        Effect::Fetch(url, on_load)
    }
}

impl From<Navigation> for Effect {
    fn from(navigation: Navigation) -> Effect {
        Effect::Navigate(navigation)
    }
}
