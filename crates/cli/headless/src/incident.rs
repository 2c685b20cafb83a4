//! `quorum-headless incident`: analyses the server logs of a real etcd cluster and reports the findings.

use super::{ExitResult, STDIN_PATH};
use clap::ValueEnum;
use quorum_incident::{
    Incident, MAX_FILES, MAX_TOTAL_BYTES, ReadError, Reader, anonymize, json_report, sentences,
    ticket,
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
  2  the logs could not be read, or contain nothing from or about etcd";

#[derive(clap::Args, Debug)]
pub(super) struct IncidentOptions {
    /// Log files, or `-` for standard input
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Print the findings as JSON
    #[arg(long)]
    json: bool,
    /// Print a Markdown or HTML report for a ticket, with names, addresses and keys anonymised
    #[arg(long, value_name = "FORM", value_enum, conflicts_with = "json")]
    report: Option<ReportFormat>,
    /// Keep the real names, addresses and keys in the report
    #[arg(long, requires = "report")]
    no_anonymise: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
enum ReportFormat {
    Markdown,
    Html,
}

/// Analyses the log files and prints the findings as text, JSON or a report.
pub(super) fn run(
    options: &IncidentOptions,
    input: &mut impl Read,
    out: &mut impl Write,
) -> ExitResult {
    let mut reader = Reader::default();
    for path in &options.files {
        read_log(&mut reader, path, input)?;
    }
    let now = SystemTime::now().duration_since(UNIX_EPOCH);
    reader.now = now.ok().and_then(|now| i64::try_from(now.as_micros()).ok());
    let mut incident = reader.finish();
    if options.report.is_some() && !options.no_anonymise {
        incident = anonymize(&incident);
    }
    if options.json {
        writeln!(out, "{:#}", json_report(&incident))?;
    } else {
        match options.report {
            Some(ReportFormat::Markdown) => write!(out, "{}", ticket::markdown(&incident))?,
            Some(ReportFormat::Html) => write!(out, "{}", ticket::html(&incident))?,
            None => print_findings(&incident, out)?,
        }
    }
    if incident.has_no_etcd_logs() {
        Err("no etcd log lines were recognised; see docs/incident.md".into())
    } else {
        Ok(0)
    }
}

/// Streams a log file, or standard input for `-`, into `reader`. Errors are messages for the user.
fn read_log(reader: &mut Reader, path: &PathBuf, input: &mut impl Read) -> Result<(), String> {
    const BUFFER_BYTES: usize = 1 << 20;
    let name = path.display().to_string();
    let unreadable = |error: io::Error| format!("cannot read {name}: {error}");
    let mut file: Box<dyn Read> = if path.as_os_str() == STDIN_PATH {
        Box::new(input)
    } else {
        Box::new(File::open(path).map_err(unreadable)?)
    };
    reader.begin_file(&name).map_err(describe_error)?;
    let mut bytes = vec![0; BUFFER_BYTES];
    loop {
        match file.read(&mut bytes).map_err(unreadable)? {
            0 => return reader.end_file().map_err(describe_error),
            count => reader.feed(&bytes[..count]).map_err(describe_error)?,
        }
    }
}

fn describe_error(error: ReadError) -> String {
    match error {
        ReadError::LimitExceeded => format!(
            "the input exceeds the limit of {} MB or {MAX_FILES} files; include only logs from around the incident",
            MAX_TOTAL_BYTES >> 20
        ),
        ReadError::Corrupt(name) => format!("{name} is a corrupt gzip file"),
    }
}

/// Prints a summary, the warnings, and then the findings, most severe first, with references to their log lines.
fn print_findings(incident: &Incident, out: &mut impl Write) -> io::Result<()> {
    let summary = sentences::summarize(incident);
    if !incident.has_no_etcd_logs() {
        writeln!(out, "{}\n\n{}", summary.coverage, summary.availability)?;
    }
    if !incident.has_no_etcd_logs() && !summary.no_problems.is_empty() {
        writeln!(out, "\n{}", summary.no_problems)?;
    }
    if !incident.has_no_etcd_logs() {
        let [heading, warnings] = ticket::warnings_section(incident);
        writeln!(out, "\n{heading}")?;
        for line in warnings.lines() {
            writeln!(out, "  {line}")?;
        }
    }
    for group in sentences::group_findings(incident) {
        let (finding, text) = (&incident.findings[group.findings[0]], group.text);
        writeln!(out, "\n{}", text.full_text())?;
        if !text.advice.is_empty() {
            writeln!(out, "  {}", text.advice)?;
        }
        let lines = finding.lines.iter();
        let lines: Vec<String> = lines
            .map(|line| format!("{}:{}", incident.file_name_of(*line), line.number))
            .collect();
        let kind = if finding.kind.is_logged() {
            "logged in"
        } else {
            "inferred from"
        };
        writeln!(out, "  {kind} {}", lines.join(" "))?;
    }
    let caveats = sentences::log_caveats(incident);
    if !caveats.is_empty() {
        writeln!(out)?;
    }
    for caveat in caveats {
        writeln!(out, "{caveat}")?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::super::{Arguments, CliCommand, execute};
    use super::*;

    fn run_on_fixtures(files: &[&str], json: bool) -> (u8, String, String) {
        let folder = concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/../../analysis/incident/tests/incidents/"
        );
        let path = |file: &&str| PathBuf::from(format!("{folder}{file}"));
        let options = IncidentOptions {
            files: files.iter().map(path).collect(),
            json,
            report: None,
            no_anonymise: false,
        };
        let (mut out, mut err) = (Vec::new(), Vec::new());
        let command = CliCommand::Incident(options);
        let status = execute(&Arguments { command }, &mut io::empty(), &mut out, &mut err).unwrap();
        let text = |bytes| String::from_utf8(bytes).unwrap();
        (status, text(out), text(err))
    }

    const LEADER_KILLED_LOGS: [&str; 3] = [
        "leader-killed/infra1.log.gz",
        "leader-killed/infra2.log.gz",
        "leader-killed/infra3.log.gz",
    ];

    #[test]
    fn warnings_are_printed_before_the_worst_finding() {
        let (status, out, err) = run_on_fixtures(&LEADER_KILLED_LOGS, false);
        assert_eq!((status, &err[..]), (0, ""));
        let [coverage, writes, warnings, findings] =
            out.splitn(4, "\n\n").collect::<Vec<&str>>()[..]
        else {
            panic!("{out}")
        };
        assert!(
            coverage.starts_with("Logs from 3 of 3 members")
                && writes.starts_with("Writes were unavailable for 1.6 s"),
            "{out}"
        );
        assert!(
            findings.starts_with("At 20:13:20.5, infra3 exited without logging a shutdown"),
            "{out}"
        );
        assert!(findings.contains("infra1.log.gz:79"), "{out}");
        assert!(
            warnings.contains("unexpected EOF\n    warning · 10× · 20:13:20.5 to"),
            "{out}"
        );
    }

    #[test]
    fn unrecognised_warnings_are_quoted() {
        let (_, out, _) = run_on_fixtures(&["../posted/learner-never-ready.log"], false);
        let quoted = "Distinct warnings and errors: 1\n  rejecting promote learner";
        assert!(
            out.contains(quoted) && !out.contains("no problems"),
            "{out}"
        );
    }

    #[test]
    fn report_is_anonymised_unless_a_flag_says_otherwise() {
        let log = r#"{"level":"warn","ts":"2026-12-01T10:00:06Z","caller":"embed/config_logging.go:170","msg":"rejected connection on client endpoint","remote-addr":"[fd00::17]:51544","server-name":"db.corp.example","error":"remote error: tls: bad certificate"}"#;
        for (flags, is_real) in [
            ("markdown", false),
            ("html", false),
            ("markdown --no-anonymise", true),
        ] {
            let line = format!("quorum-headless incident - --report {flags}");
            let arguments = <Arguments as clap::Parser>::parse_from(line.split(' '));
            let mut out = Vec::new();
            execute(&arguments, &mut log.as_bytes(), &mut out, &mut io::sink()).unwrap();
            let report = String::from_utf8(out).unwrap();
            assert!(report.contains("bad certificate"), "{report}");
            assert_eq!(
                ["fd00::17", "db.corp"].map(|it| report.contains(it)),
                [is_real; 2],
                "{report}"
            );
        }
    }

    #[test]
    fn json_output_lists_findings() {
        let (_, out, _) = run_on_fixtures(&LEADER_KILLED_LOGS, true);
        let report: serde_json::Value = serde_json::from_str(&out).unwrap();
        let worst = &report["findings"][0];
        assert_eq!(worst["what"], "killed");
        assert_eq!(worst["members"][0], "infra3");
        assert_eq!(worst["lead"]["next"], "infra2");
        assert!(worst["lines"][0]["text"].as_str().unwrap().starts_with('{'));
    }

    #[test]
    fn non_log_or_missing_file_exits_with_an_error() {
        let (status, _, err) = run_on_fixtures(&["README.md"], false);
        assert!(status == 2 && err.starts_with("no etcd log lines"), "{err}");
        let (status, _, err) = run_on_fixtures(&["nowhere.log"], false);
        assert!(status == 2 && err.starts_with("cannot read "), "{err}");
    }
}
