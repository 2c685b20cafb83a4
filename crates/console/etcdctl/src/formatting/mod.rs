//! Prints v3 API responses in the output format selected by `--write-out`.
//!
//! Follows `printer_simple.go`, `printer_fields.go`, `printer_json.go` and `printer_table.go` of etcdctl.
//! Unsupported formats fail with the same exit code as in etcdctl. Where etcdctl would panic, the command prints a
//! message and exits with code 2, like a Go panic.

mod auth;
mod endpoints;
mod files;
mod keys;
mod leases;
mod members;
mod watches;

pub(super) use files::{print_file_hash, print_snapshot_status};
pub(super) use members::format_join_env;
pub(super) use watches::commands_for_events;

use super::output::{Format, Output, StopReason, Stream, exit, fail};
use super::printer::Printer;
use super::writer::ResponseWriter;

/// Prints a response: `text` in the `simple` format, or the values that `fill` writes in `json` and `fields`.
fn print(
    mut writer: ResponseWriter,
    format: Format,
    out: &mut Output,
    text: &str,
    fill: impl FnOnce(&mut ResponseWriter),
) -> Result<(), StopReason> {
    match format {
        Format::Simple => out.print(Stream::Stdout, text),
        Format::Json | Format::Fields => {
            fill(&mut writer);
            out.print(Stream::Stdout, &writer.finish(format));
        }
        Format::Table | Format::Protobuf => return fail_unsupported(format),
    }
    Ok(())
}

impl Printer {
    /// Prints a response: `text` in the `simple` format, or the values that `fill` writes in `json` and `fields`.
    fn print(
        &mut self,
        text: &str,
        fill: impl FnOnce(&mut ResponseWriter),
    ) -> Result<(), StopReason> {
        let writer = ResponseWriter::new(self.release, self.hex);
        print(writer, self.format, &mut self.out, text, fill)
    }

    /// Fails if the output format is `fields`. Used for responses that etcdctl prints only as `simple` or `json`.
    fn reject_fields_format(&self) -> Result<(), StopReason> {
        match self.format {
            Format::Fields => fail_unsupported(Format::Fields),
            _ => Ok(()),
        }
    }

    fn simulate_panic(&self, subject: &str) -> Result<(), StopReason> {
        let version = self.release.version.release();
        fail(
            2,
            format!("etcdctl {version} cannot print {subject} in this format"),
        )
    }
}

fn fail_unsupported(format: Format) -> Result<(), StopReason> {
    let message = format!("{} not supported as output format", format.name());
    fail(exit::BAD_FEATURE, message)
}
