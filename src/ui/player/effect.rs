//! Requests to the rest of the page. A tool makes them with [`Run::emit`](super::Run::emit). `pages::Page` carries them out, and
//! leaves to `app` what only a browser can do.

use super::{Dispatch, Navigation, dispatcher};
use crate::cluster::WorldOptions;
use crate::timeline::Session;
use crate::view::incident::IncidentPlayback;
use serde_json::Value;
use yew::Callback;

/// A request that concerns others than the tool that makes it.
pub enum Effect {
    /// Shows something else.
    Navigate(Navigation),
    /// Compares the run with one under these settings and this seed.
    CompareWith(Box<WorldOptions>, u64),
    /// Replaces the run. The present one can be restored, and whatever covers the page is closed. `true`: the new run
    /// plays.
    ReplaceSession(Box<Session>, bool),
    /// Says that the lesson has put another run in the place of the session. The other tools forget the old one. If somebody had
    /// acted in that, here it is, and it can be restored.
    SessionReplaced(Option<Box<Session>>),
    /// Says that the playground has started a new cluster. The other tools forget the old one.
    ClusterRestarted,
    /// Shows the lesson alone, if it is beside the workbench.
    ShowLesson,
    /// Shows an incident instead of the run, or the run again.
    ShowIncident(Option<Box<dyn IncidentPlayback>>),
    /// Continues the run that the browser has stored since the last visit, as it was left.
    ResumeSession(Box<Session>),
    /// Puts the focus on the first of these elements (selectors, with commas between them) that can have it.
    Focus(&'static str),
    /// Opens the console with this line typed, to be changed and entered.
    PrefillConsole(String),
    /// Fills the form that writes with a key and a value.
    PrefillWriteForm(String, String),
    /// Closes the buttons beside what is selected on the stage.
    CloseActionBar,
    /// Loads a text from this address, which is relative to the page, and gives it to whoever has asked.
    Fetch(String, Callback<Result<String, String>>),
    /// Changes the query of the page's address.
    PushQuery(String),
    /// Opens a link in a new tab.
    OpenInNewTab(String),
    /// Saves a file with this name and text.
    Download(String, String),
    /// Opens the dialog for printing, once the page is drawn.
    Print,
    /// Stores a text under this key for the next visit.
    SaveLocal(String, String),
    /// Answers a call of the embedding page, by its number.
    RespondToHost(f64, Result<Value, String>),
    /// Says something about the run, until somebody does the next thing.
    SetStatus(String),
    /// Says what could not be opened, and why.
    ShowOpenError(String),
}

impl Effect {
    /// Loads a text. `loaded`: the message that brings it, with its address.
    pub fn fetch<R: Dispatch>(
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
