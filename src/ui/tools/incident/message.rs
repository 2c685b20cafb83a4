//! The messages of the incident (etcd log analysis) tool.

use crate::ui::browser::{AbortHandle, FileEvent};
use quorum_incident::LineRef;

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Message {
    /// Reports that reading of the chosen or dropped files has started, with their total size in bytes.
    ReadStarted(AbortHandle, u64),
    /// Reports progress in reading the user's files. The `AbortHandle` identifies the read operation.
    ReadProgress(AbortHandle, FileEvent),
    /// Reads pasted text as an etcd log or a saved incident.
    Paste(String),
    /// Opens the incident that is encoded in the URL fragment.
    OpenFromLink(String),
    CancelRead,
    /// Closes the incident and returns to the form for opening logs.
    CloseIncident,
    /// Expands the finding at this index, showing its log lines and seeking to its time, or collapses it.
    ToggleFinding(usize),
    /// Moves the playhead to the start of the finding at this index.
    SeekToFinding(usize),
    /// Opens the log excerpt around this line.
    OpenLogAt(LineRef),
    /// Scrolls the log excerpt down (`true`) or up.
    ScrollLog(bool),
    CloseLog,
    /// Sets the display name of the member at this index.
    RenameMember(usize, String),
    /// Sets whether names, addresses and keys are anonymized in shared reports, files and links.
    SetAnonymized(bool),
    /// Generates a Markdown report for a ticket and copies it to the clipboard.
    CopyReport,
    /// Reports whether the Markdown report was copied to the clipboard.
    ReportCopied(bool),
    /// Downloads the incident report as an HTML file.
    SaveReport,
    /// Downloads the incident as a `.quorum-incident` file.
    SaveIncident,
    /// Creates a shareable URL that contains the incident.
    CreateLink,
    /// Reports whether the incident link was copied to the clipboard.
    LinkCopied(bool),
    /// Replays the incident's faults in a simulated cluster and opens it in the workbench.
    Simulate,
}
