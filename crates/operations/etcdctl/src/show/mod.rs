//! Prints answers in the format of `--write-out`.
//!
//! Sources: etcdctl 3.5.16, `printer_simple.go`, `printer_fields.go`, `printer_json.go` and
//! `printer_table.go`. Formats that a printer there does not support are refused with the same exit
//! code. Where etcdctl crashes, we print a message and exit with code 2, like a Go program that
//! panics.

mod auth;
mod endpoints;
mod keys;
mod leases;
mod members;
mod watches;

pub(super) use endpoints::{hash, health, saved, status};
pub(super) use members::join_settings;
pub(super) use watches::spawns;

use super::output::{Format, Output, Stop, Stream, exit, fail};
use super::printer::Printer;
use super::version::VERSION;
use super::writer::Writer;

/// Prints an answer: `said` in the simple format, otherwise what `fill` writes.
fn print(
    format: Format,
    out: &mut Output,
    said: &str,
    fill: impl FnOnce(&mut Writer),
) -> Result<(), Stop> {
    match format {
        Format::Simple => out.print(Stream::Out, said),
        Format::Json | Format::Fields => {
            let mut writer = Writer::default();
            fill(&mut writer);
            out.print(Stream::Out, &writer.finish(format));
        }
        Format::Table | Format::Protobuf => return unsupported(format),
    }
    Ok(())
}

impl Printer {
    /// Prints an answer: `said` in the simple format, otherwise what `fill` writes.
    fn print(&mut self, said: &str, fill: impl FnOnce(&mut Writer)) -> Result<(), Stop> {
        print(self.format, &mut self.out, said, fill)
    }

    /// Refuses fields, for answers that etcdctl only prints in the simple format and as JSON.
    fn not_fields(&self) -> Result<(), Stop> {
        match self.format {
            Format::Fields => unsupported(Format::Fields),
            _ => Ok(()),
        }
    }
}

fn unsupported(format: Format) -> Result<(), Stop> {
    let why = format!("{} not supported as output format", format.name());
    fail(exit::BAD_FEATURE, why)
}

fn crash(what: &str) -> Result<(), Stop> {
    let why = format!("etcdctl {VERSION} cannot print {what} in this format");
    fail(2, why)
}
