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

pub(super) use endpoints::{print_hash_kv, print_health, print_snapshot_status, print_status};
pub(super) use members::format_join_env;
pub(super) use watches::commands_for_events;

use super::output::{Format, Output, Stop, Stream, exit, fail};
use super::printer::Printer;
use super::version::VERSION;
use super::writer::ResponseWriter;

/// Prints an answer: `text` in the simple format, otherwise what `fill` writes.
fn print(
    format: Format,
    out: &mut Output,
    text: &str,
    fill: impl FnOnce(&mut ResponseWriter),
) -> Result<(), Stop> {
    match format {
        Format::Simple => out.print(Stream::Out, text),
        Format::Json | Format::Fields => {
            let mut writer = ResponseWriter::default();
            fill(&mut writer);
            out.print(Stream::Out, &writer.finish(format));
        }
        Format::Table | Format::Protobuf => return fail_unsupported(format),
    }
    Ok(())
}

impl Printer {
    /// Prints an answer: `text` in the simple format, otherwise what `fill` writes.
    fn print(&mut self, text: &str, fill: impl FnOnce(&mut ResponseWriter)) -> Result<(), Stop> {
        print(self.format, &mut self.out, text, fill)
    }

    /// Refuses fields, for answers that etcdctl only prints in the simple format and as JSON.
    fn reject_fields_format(&self) -> Result<(), Stop> {
        match self.format {
            Format::Fields => fail_unsupported(Format::Fields),
            _ => Ok(()),
        }
    }
}

fn fail_unsupported(format: Format) -> Result<(), Stop> {
    let why = format!("{} not supported as output format", format.name());
    fail(exit::BAD_FEATURE, why)
}

fn simulate_panic(subject: &str) -> Result<(), Stop> {
    let why = format!("etcdctl {VERSION} cannot print {subject} in this format");
    fail(2, why)
}
