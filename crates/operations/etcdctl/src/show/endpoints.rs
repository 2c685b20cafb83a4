//! Answers of endpoints, and `snapshot status`.

use super::{print, unsupported};
use crate::go;
use crate::json::written;
use crate::output::{Format, Output, Stop, Stream};
use crate::printer::Health;
use crate::saved::SavedFile;
use crate::table;
use crate::version::VERSION;
use crate::writer::Writer;
use quorum_cluster::{Header, Status};

pub(crate) fn health(format: Format, all: &[Health], out: &mut Output) -> Result<(), Stop> {
    if format == Format::Simple {
        for Health {
            endpoint,
            took,
            error,
        } in all
        {
            match error.is_empty() {
                true => out.line(&format!(
                    "{endpoint} is healthy: successfully committed proposal: took = {took}"
                )),
                false => out.error(&format!(
                    "{endpoint} is unhealthy: failed to commit proposal: {error}"
                )),
            }
        }
        return Ok(());
    }
    let cells = |row: &Health| {
        let health = row.error.is_empty().to_string();
        let (endpoint, took) = (row.endpoint.clone(), row.took.clone());
        vec![endpoint, health, took, row.error.clone()]
    };
    let heading = ["endpoint", "health", "took", "error"];
    rows(format, out, all, &heading, cells, |writer, row| {
        writer.always("endpoint", "Endpoint", &row.endpoint[..]);
        writer.always("health", "Health", row.error.is_empty());
        writer.always("took", "", &row.took[..]);
        writer.field("error", "", &row.error[..]);
        writer.line(&format!("\"Took\" : {}", row.took));
        writer.line(&format!("\"Error\" : {}\n", row.error));
    })
}

/// Prints one row for each endpoint, in the format of `--write-out`.
fn rows<T>(
    format: Format,
    out: &mut Output,
    rows: &[T],
    heading: &[&str],
    cells: impl Fn(&T) -> Vec<String>,
    fill: impl Fn(&mut Writer, &T),
) -> Result<(), Stop> {
    let write = |row| {
        let mut writer = Writer::default();
        fill(&mut writer, row);
        writer
    };
    match format {
        Format::Simple => rows.iter().for_each(|row| out.line(&cells(row).join(", "))),
        Format::Table => {
            let rows: Vec<Vec<String>> = rows.iter().map(cells).collect();
            out.print(Stream::Out, &table::draw(heading, &rows));
        }
        Format::Json => {
            let all: Vec<_> = rows.iter().map(|row| write(row).json).collect();
            out.line(&written(&all.into()));
        }
        Format::Fields => rows
            .iter()
            .for_each(|row| out.print(Stream::Out, &write(row).text)),
        Format::Protobuf => return unsupported(format),
    }
    Ok(())
}

pub(crate) fn status(
    format: Format,
    all: &[(String, Header, Box<Status>)],
    out: &mut Output,
) -> Result<(), Stop> {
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
    let cells = |(endpoint, header, status): &(String, Header, Box<Status>)| {
        vec![
            endpoint.clone(),
            format!("{:x}", header.member_id),
            VERSION.to_owned(),
            go::bytes(status.db_size),
            (status.leader == header.member_id).to_string(),
            status.is_learner.to_string(),
            status.raft_term.to_string(),
            status.raft_index.to_string(),
            status.raft_applied_index.to_string(),
            status.errors.join(", "),
        ]
    };
    rows(
        format,
        out,
        all,
        &HEADING,
        cells,
        |writer, (endpoint, header, status)| {
            writer.field("Endpoint", "", &endpoint[..]);
            writer.object("Status", |writer| {
                writer.header(header);
                writer.field("version", "Version", VERSION);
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
            writer.line(&format!("\"Errors\" : [{}]", status.errors.join(" ")));
            writer.field("", "Endpoint", &endpoint[..]);
            writer.line("");
        },
    )
}

pub(crate) fn hash(
    format: Format,
    all: &[(String, Header, u32, i64)],
    out: &mut Output,
) -> Result<(), Stop> {
    let cells = |(endpoint, _, hash, _): &(String, Header, u32, i64)| {
        vec![endpoint.clone(), hash.to_string()]
    };
    let heading = ["endpoint", "hash"];
    rows(
        format,
        out,
        all,
        &heading,
        cells,
        |writer, (endpoint, header, hash, compacted)| {
            writer.field("Endpoint", "", &endpoint[..]);
            writer.object("HashKV", |writer| {
                writer.header(header);
                writer.field("", "Endpoint", &endpoint[..]);
                writer.field("hash", "Hash", *hash);
                writer.field("compact_revision", "", *compacted);
            });
            writer.line("");
        },
    )
}

/// `snapshot status`.
pub(crate) fn saved(format: Format, file: &SavedFile, out: &mut Output) -> Result<(), Stop> {
    let cells = vec![
        format!("{:x}", file.hash),
        file.revision.to_string(),
        file.keys.to_string(),
        go::bytes(file.size),
    ];
    if format == Format::Table {
        let heading = ["hash", "revision", "total keys", "total size"];
        out.print(Stream::Out, &table::draw(&heading, &[cells]));
        return Ok(());
    }
    print(format, out, &(cells.join(", ") + "\n"), |writer| {
        writer.always("hash", "Hash", file.hash);
        writer.always("revision", "Revision", file.revision);
        writer.always("totalKey", "Keys", file.keys);
        writer.always("totalSize", "Size", file.size);
    })
}
