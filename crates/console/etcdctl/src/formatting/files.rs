//! Prints the output of the commands that read a database file: `snapshot status` and `etcdutl hashkv`.

use super::print;
use crate::go;
use crate::output::{Format, Output, StopReason, Stream};
use crate::snapshot_file::SnapshotFile;
use crate::table;
use crate::version::Release;
use crate::writer::ResponseWriter;

pub(crate) fn print_snapshot_status(
    release: &Release,
    format: Format,
    file: &SnapshotFile,
    out: &mut Output,
) -> Result<(), StopReason> {
    let keys = if release.snapshot_status_counts_live_keys {
        file.live_keys()
    } else {
        file.total_keys
    };
    let mut columns = vec![
        ("hash", format!("{:x}", file.hash)),
        ("revision", file.revision.to_string()),
        ("total keys", keys.to_string()),
        ("total size", go::format_bytes(file.size)),
    ];
    columns.extend(
        release
            .storage_version
            .map(|version| ("version", version.to_owned())),
    );
    print_row(format, out, columns, |writer| {
        writer.force_field("hash", "Hash", file.hash);
        writer.force_field("revision", "Revision", file.revision);
        writer.force_field("totalKey", "Keys", keys);
        writer.force_field("totalSize", "Size", file.size);
        if let Some(version) = release.storage_version {
            writer.force_field("version", "", version);
            writer.push_raw_line(&format!("\"Version\" : {version}"));
        }
    })
}

pub(crate) fn print_file_hash(
    format: Format,
    hash: u32,
    hash_revision: i64,
    compact_revision: i64,
    out: &mut Output,
) -> Result<(), StopReason> {
    let columns = vec![
        ("hash", hash.to_string()),
        ("hash revision", hash_revision.to_string()),
        ("compact revision", compact_revision.to_string()),
    ];
    print_row(format, out, columns, |writer| {
        writer.force_field("hash", "Hash", hash);
        writer.force_field("hashRevision", "Hash revision", hash_revision);
        writer.force_field("compactRevision", "Compact revision", compact_revision);
    })
}

/// Prints one row: `columns` has the headings and cells, and `fill` writes the `json` and `fields` formats.
fn print_row(
    format: Format,
    out: &mut Output,
    columns: Vec<(&str, String)>,
    fill: impl FnOnce(&mut ResponseWriter),
) -> Result<(), StopReason> {
    let (heading, cells): (Vec<&str>, Vec<String>) = columns.into_iter().unzip();
    if format == Format::Table {
        out.print(Stream::Stdout, &table::render_wrapped(&heading, &[cells]));
        return Ok(());
    }
    print(
        ResponseWriter::default(),
        format,
        out,
        &(cells.join(", ") + "\n"),
        fill,
    )
}
