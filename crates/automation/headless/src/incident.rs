//! `quorum-headless incident`: what happened to a real cluster, from the logs of its members.

use super::{STANDARD_INPUT, Status};
use clap::ValueEnum;
use quorum_incident::{
    Incident, MAX_FILES, MAX_TOTAL_BYTES, ReadError, Reader, json_report, sentences,
    summarize_line, ticket,
};
use std::fs::File;
use std::io::{self, Read, Write};
use std::path::PathBuf;
use std::time::{SystemTime, UNIX_EPOCH};

pub(super) const HELP: &str = "\
Pass the logs of as many members as you have, in any order. They can come directly from etcd or
from journalctl, kubectl or docker, and can be gzipped, rotated or combined into one file.

  quorum-headless incident infra1.log infra2.log infra3.log
  journalctl -u etcd --since yesterday | quorum-headless incident -

See docs/incident.md for what is detected and how.

Exit status:
  0  the logs were read
  2  the logs could not be read, or contain no etcd log lines";

/// What `incident` is told.
#[derive(clap::Args, Debug)]
pub(super) struct IncidentOptions {
    /// Log files, or `-` for standard input
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Print the findings as JSON
    #[arg(long)]
    json: bool,
    /// Print a Markdown or HTML report for a ticket; names are not anonymised
    #[arg(long, value_name = "FORM", value_enum, conflicts_with = "json")]
    report: Option<Form>,
}

/// The form of a report.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
enum Form {
    Markdown,
    Html,
}

/// Reads the logs and tells what happened.
pub(super) fn run(
    options: &IncidentOptions,
    input: &mut impl Read,
    out: &mut impl Write,
) -> Status {
    let mut reader = Reader::default();
    for path in &options.files {
        read(&mut reader, path, input)?;
    }
    let now = SystemTime::now().duration_since(UNIX_EPOCH);
    reader.now = now.ok().and_then(|now| i64::try_from(now.as_micros()).ok());
    let incident = reader.finish();
    if options.json {
        writeln!(out, "{:#}", json_report(&incident))?;
    } else {
        match options.report {
            Some(Form::Markdown) => write!(out, "{}", ticket::markdown(&incident))?,
            Some(Form::Html) => write!(out, "{}", ticket::html(&incident))?,
            None => tell(&incident, out)?,
        }
    }
    match incident.is_empty() {
        true => Err("no etcd log lines were recognised; see docs/incident.md".into()),
        false => Ok(0),
    }
}

/// Reads one file. An error is a sentence.
fn read(reader: &mut Reader, path: &PathBuf, input: &mut impl Read) -> Result<(), String> {
    const STEP: usize = 1 << 20;
    let name = path.display().to_string();
    let unreadable = |error: io::Error| format!("cannot read {name}: {error}");
    let mut file: Box<dyn Read> = if path.as_os_str() == STANDARD_INPUT {
        Box::new(input)
    } else {
        Box::new(File::open(path).map_err(unreadable)?)
    };
    reader.begin_file(&name).map_err(refused)?;
    let mut bytes = vec![0; STEP];
    loop {
        match file.read(&mut bytes).map_err(unreadable)? {
            0 => return reader.end_file().map_err(refused),
            count => reader.feed(&bytes[..count]).map_err(refused)?,
        }
    }
}

fn refused(refusal: ReadError) -> String {
    match refusal {
        ReadError::TooMuch => format!(
            "the input exceeds the limit of {} MB or {MAX_FILES} files; include only logs from around the incident",
            MAX_TOTAL_BYTES >> 20
        ),
        ReadError::Damaged(name) => format!("{name} is a corrupt gzip file"),
    }
}

/// The sentences, the worst first, each with the lines on which it rests.
fn tell(incident: &Incident, out: &mut impl Write) -> io::Result<()> {
    let answer = sentences::summarize(incident);
    if !incident.is_empty() {
        writeln!(out, "{}\n\n{}", answer.seen, answer.writes)?;
    }
    if !incident.is_empty() && !answer.quiet.is_empty() {
        writeln!(out, "\n{}", answer.quiet)?;
    }
    for group in sentences::group_findings(incident) {
        let (finding, told) = (&incident.findings[group.findings[0]], group.told);
        writeln!(out, "\n{}", told.full_text())?;
        if !told.next.is_empty() {
            writeln!(out, "  {}", told.next)?;
        }
        let lines = finding.lines.iter();
        let lines: Vec<String> = lines
            .map(|line| format!("{}:{}", incident.file(*line), line.number))
            .collect();
        let kind = if finding.what.is_logged() {
            "logged in"
        } else {
            "inferred from"
        };
        writeln!(out, "  {kind} {}", lines.join(" "))?;
    }
    if !answer.unknown.is_empty() {
        writeln!(out, "\n{}:", answer.unknown)?;
    }
    for (line, times) in incident.unrecognized_lines() {
        let whole = incident.quote(line).unwrap_or_default();
        let words = summarize_line(whole).map_or_else(|| whole.to_owned(), |gist| gist.words);
        let (file, number) = (incident.file(line), line.number);
        writeln!(out, "  {times}× {words} ({file}:{number})")?;
    }
    let remarks = sentences::log_caveats(incident);
    if !remarks.is_empty() {
        writeln!(out)?;
    }
    for remark in remarks {
        writeln!(out, "{remark}")?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::super::{Arguments, Task, execute};
    use super::*;

    fn run_with(files: &[&str], json: bool) -> (u8, String, String) {
        let folder = concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/../../operations/incident/tests/incidents/"
        );
        let options = IncidentOptions {
            files: files
                .iter()
                .map(|file| PathBuf::from(format!("{folder}{file}")))
                .collect(),
            json,
            report: None,
        };
        let (mut out, mut err) = (Vec::new(), Vec::new());
        let command = Task::Incident(options);
        let status = execute(&Arguments { command }, &mut io::empty(), &mut out, &mut err).unwrap();
        let text = |bytes| String::from_utf8(bytes).unwrap();
        (status, text(out), text(err))
    }

    const KILLED: [&str; 3] = [
        "leader-killed/infra1.log.gz",
        "leader-killed/infra2.log.gz",
        "leader-killed/infra3.log.gz",
    ];

    #[test]
    fn the_worst_is_told_first_with_the_lines_that_it_rests_on() {
        let (status, out, err) = run_with(&KILLED, false);
        assert_eq!((status, &err[..]), (0, ""));
        let [seen, writes, told] = out.splitn(3, "\n\n").collect::<Vec<&str>>()[..] else {
            panic!("{out}")
        };
        assert!(
            seen.starts_with("Logs from 3 of 3 members")
                && writes.starts_with("Writes were unavailable for 1.6 s"),
            "{out}"
        );
        assert!(
            told.starts_with("At 20:13:20.5, infra3 exited without logging a shutdown"),
            "{out}"
        );
        assert!(told.contains("infra1.log.gz:79"), "{out}");
    }

    #[test]
    fn what_is_not_understood_is_quoted() {
        let (_, out, _) = run_with(&["../posted/learner-never-ready.log"], false);
        let quoted = "4 unrecognised warnings and errors:\n  4× rejecting promote learner";
        assert!(
            out.contains(quoted) && !out.contains("no problems"),
            "{out}"
        );
    }

    #[test]
    fn programs_read_facts() {
        let (_, out, _) = run_with(&KILLED, true);
        let facts: serde_json::Value = serde_json::from_str(&out).unwrap();
        let worst = &facts["findings"][0];
        assert_eq!(
            (worst["what"].as_str(), worst["members"][0].as_str()),
            (Some("killed"), Some("infra3"))
        );
        assert_eq!(worst["lead"]["next"], "infra2");
        assert!(worst["lines"][0]["text"].as_str().unwrap().starts_with('{'));
    }

    #[test]
    fn what_is_no_log_is_refused_in_a_sentence() {
        let (status, _, err) = run_with(&["README.md"], false);
        assert!(status == 2 && err.starts_with("no etcd log lines"), "{err}");
        let (status, _, err) = run_with(&["nowhere.log"], false);
        assert!(status == 2 && err.starts_with("cannot read "), "{err}");
    }
}
