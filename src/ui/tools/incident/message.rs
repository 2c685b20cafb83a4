//! What a person can ask of an incident.

use crate::incident::LineRef;
use crate::ui::browser::{AbortHandle, FileEvent};

#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// Files were chosen or dropped, and are being read. The number is their size in bytes.
    ReadStarted(AbortHandle, u64),
    /// The next piece of these files was read.
    FileRead(AbortHandle, FileEvent),
    /// This text was pasted.
    Paste(String),
    /// The address of the page contains an incident.
    OpenLink(String),
    /// Stop reading.
    CancelRead,
    /// Close the incident, to open other logs.
    CloseIncident,
    /// Show why and when this finding happened. If it is open already, close it.
    ToggleFinding(usize),
    /// Go to the time of this finding.
    SeekToFinding(usize),
    /// Read the log around this line.
    OpenLogAt(LineRef),
    /// Show the next lines of the log (true) or the previous ones.
    ScrollLog(bool),
    CloseLog,
    /// Give the member at this index another name.
    RenameMember(usize, String),
    /// Whether to replace names, addresses and keys in what is shared.
    SetMasked(bool),
    /// Copy a report for a ticket.
    CopyReport,
    /// Whether it could be copied to the clipboard.
    ReportCopied(bool),
    /// Save the report as a page.
    SaveReport,
    /// Save the incident as a file.
    SaveIncident,
    /// Make a link to the incident.
    CreateLink,
    /// Whether the link could be copied to the clipboard.
    LinkCopied(bool),
    /// Simulate a cluster to which the same happens.
    Simulate,
}
