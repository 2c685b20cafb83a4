//! What a person can ask of an incident.

use crate::incident::LineRef;
use crate::ui::browser::{Piece, Reading};

#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// Files were chosen or dropped, and are being read. The number is their size in bytes.
    Open(Reading, u64),
    /// The next piece of these files was read.
    Piece(Reading, Piece),
    /// This text was pasted.
    Paste(String),
    /// The address of the page contains an incident.
    Linked(String),
    /// Stop reading.
    Stop,
    /// Close the incident, to open other logs.
    Another,
    /// Show why and when this finding happened. If it is open already, close it.
    ToggleFinding(usize),
    /// Go to the time of this finding.
    Go(usize),
    /// Read the log around this line.
    Read(LineRef),
    /// Show the next lines of the log (true) or the previous ones.
    ReadOn(bool),
    CloseLog,
    /// Give the member at this index another name.
    Call(usize, String),
    /// Whether to replace names, addresses and keys in what is shared.
    Mask(bool),
    /// Copy a report for a ticket.
    Report,
    /// Whether it could be copied to the clipboard.
    ReportCopied(bool),
    /// Save the report as a page.
    SaveReport,
    /// Save the incident as a file.
    Save,
    /// Make a link to the incident.
    Link,
    /// Whether the link could be copied to the clipboard.
    Copied(bool),
    /// Simulate a cluster to which the same happens.
    PlayHere,
}
