//! Prints the output of `endpoint health`, `endpoint status`, `endpoint hashkv` and `snapshot status`.

use super::{fail_unsupported, print};
use crate::go;
use crate::json::to_go_json;
use crate::output::{Format, Output, StopReason, Stream};
use crate::printer::{HashKvRow, HealthRow, StatusRow};
use crate::snapshot_file::SnapshotFile;
use crate::table;
use crate::version::ETCD_VERSION;
use crate::writer::ResponseWriter;

pub(crate) fn print_health(
    format: Format,
    all: &[HealthRow],
    out: &mut Output,
) -> Result<(), StopReason> {
    if format == Format::Simple {
        for row in all {
            let (endpoint, took, error) = (&row.endpoint, &row.took, &row.error);
            if error.is_empty() {
                out.println(&format!(
                    "{endpoint} is healthy: successfully committed proposal: took = {took}"
                ))
            } else {
                out.eprintln(&format!(
                    "{endpoint} is unhealthy: failed to commit proposal: {error}"
                ))
            }
        }
        return Ok(());
    }
    let cells = |row: &HealthRow| {
        let health = row.error.is_empty().to_string();
        let (endpoint, took) = (row.endpoint.clone(), row.took.clone());
        vec![endpoint, health, took, row.error.clone()]
    };
    let heading = ["endpoint", "health", "took", "error"];
    print_rows(format, out, all, &heading, cells, |writer, row| {
        writer.force_field("endpoint", "Endpoint", &row.endpoint[..]);
        writer.force_field("health", "Health", row.error.is_empty());
        writer.force_field("took", "", &row.took[..]);
        writer.field("error", "", &row.error[..]);
        writer.push_raw_line(&format!("\"Took\" : {}", row.took));
        writer.push_raw_line(&format!("\"Error\" : {}\n", row.error));
    })
}

/// Prints one row per endpoint. For the `simple` and `table` formats, `cells` returns a row's columns. For the `json`
/// and `fields` formats, `fill` writes a row's fields.
fn print_rows<T>(
    format: Format,
    out: &mut Output,
    rows: &[T],
    heading: &[&str],
    cells: impl Fn(&T) -> Vec<String>,
    fill: impl Fn(&mut ResponseWriter, &T),
) -> Result<(), StopReason> {
    let write = |row| {
        let mut writer = ResponseWriter::default();
        fill(&mut writer, row);
        writer
    };
    match format {
        Format::Simple => rows
            .iter()
            .for_each(|row| out.println(&cells(row).join(", "))),
        Format::Table => {
            let rows: Vec<Vec<String>> = rows.iter().map(cells).collect();
            out.print(Stream::Out, &table::render_wrapped(heading, &rows));
        }
        Format::Json => {
            let all: Vec<_> = rows.iter().map(|row| write(row).json_object).collect();
            out.println(&to_go_json(&all.into()));
        }
        Format::Fields => rows
            .iter()
            .for_each(|row| out.print(Stream::Out, &write(row).fields_text)),
        Format::Protobuf => return fail_unsupported(format),
    }
    Ok(())
}

pub(crate) fn print_status(
    format: Format,
    all: &[StatusRow],
    out: &mut Output,
) -> Result<(), StopReason> {
    const HEADING: [&str; 10] = [
        "endpoint",
        "ID",
        "version",
        "db size",
        "is leader",
        "is learner",
        "raft term",
        "raft index",
        "raft applied index",
        "errors",
    ];
    let cells = |(endpoint, header, status): &StatusRow| {
        vec![
            endpoint.clone(),
            format!("{:x}", header.member_id),
            ETCD_VERSION.to_owned(),
            go::format_bytes(status.db_size),
            (status.leader == header.member_id).to_string(),
            status.is_learner.to_string(),
            status.raft_term.to_string(),
            status.raft_index.to_string(),
            status.raft_applied_index.to_string(),
            status.errors.join(", "),
        ]
    };
    print_rows(format, out, all, &HEADING, cells, |writer, row| {
        let (endpoint, header, status) = row;
        writer.field("Endpoint", "", &endpoint[..]);
        writer.object("Status", |writer| {
            writer.header(header);
            writer.field("version", "Version", ETCD_VERSION);
            writer.field("dbSize", "DBSize", status.db_size);
            writer.field("leader", "Leader", status.leader);
            writer.field("", "IsLearner", status.is_learner);
            writer.field("raftIndex", "RaftIndex", status.raft_index);
            writer.field("raftTerm", "RaftTerm", status.raft_term);
            let applied = status.raft_applied_index;
            writer.field("raftAppliedIndex", "RaftAppliedIndex", applied);
            writer.field("errors", "", &status.errors[..]);
            writer.field("dbSizeInUse", "", status.db_size_in_use);
            writer.field("isLearner", "", status.is_learner);
        });
        writer.push_raw_line(&format!("\"Errors\" : [{}]", status.errors.join(" ")));
        writer.field("", "Endpoint", &endpoint[..]);
        writer.push_raw_line("");
    })
}

pub(crate) fn print_hash_kv(
    format: Format,
    all: &[HashKvRow],
    out: &mut Output,
) -> Result<(), StopReason> {
    let cells = |row: &HashKvRow| vec![row.endpoint.clone(), row.hash.to_string()];
    let heading = ["endpoint", "hash"];
    print_rows(format, out, all, &heading, cells, |writer, row| {
        writer.field("Endpoint", "", &row.endpoint[..]);
        writer.object("HashKV", |writer| {
            writer.header(&row.header);
            writer.field("", "Endpoint", &row.endpoint[..]);
            writer.field("hash", "Hash", row.hash);
            writer.field("compact_revision", "", row.compact_revision);
        });
        writer.push_raw_line("");
    })
}

pub(crate) fn print_snapshot_status(
    format: Format,
    file: &SnapshotFile,
    out: &mut Output,
) -> Result<(), StopReason> {
    let cells = vec![
        format!("{:x}", file.hash),
        file.revision.to_string(),
        file.keys.to_string(),
        go::format_bytes(file.size),
    ];
    if format == Format::Table {
        let heading = ["hash", "revision", "total keys", "total size"];
        out.print(Stream::Out, &table::render_wrapped(&heading, &[cells]));
        return Ok(());
    }
    print(format, out, &(cells.join(", ") + "\n"), |writer| {
        writer.force_field("hash", "Hash", file.hash);
        writer.force_field("revision", "Revision", file.revision);
        writer.force_field("totalKey", "Keys", file.keys);
        writer.force_field("totalSize", "Size", file.size);
    })
}
