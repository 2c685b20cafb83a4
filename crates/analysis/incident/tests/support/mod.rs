//! Test fixtures: loads the logs and the ground truth of the recorded incidents.

mod claims;

pub(crate) use claims::{contradicted_claims, false_outage_claims, true_outages};

use quorum_incident::{Incident, Reader, stamp, ticket};
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};

pub(crate) fn incidents_dir() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/incidents")
}

pub(crate) fn incident_names() -> Vec<String> {
    let entries = fs::read_dir(incidents_dir()).expect("tests/incidents should exist");
    let folders = entries.flatten().filter(|entry| entry.path().is_dir());
    let mut names: Vec<String> = folders
        .map(|entry| entry.file_name().to_string_lossy().into_owned())
        .collect();
    names.sort();
    names
}

/// Returns the name and gzipped contents of each log file of a recorded incident, sorted by name.
pub(crate) fn gzipped_logs(name: &str) -> Vec<(String, Vec<u8>)> {
    let entries = fs::read_dir(incidents_dir().join(name)).expect("the incident should exist");
    let paths = entries.filter_map(|entry| Some(entry.ok()?.path()));
    let mut paths: Vec<PathBuf> = paths
        .filter(|path| path.extension().is_some_and(|end| end == "gz"))
        .collect();
    paths.sort();
    let read = |path: &PathBuf| {
        let name = path.file_name().expect("a log should have a file name");
        let bytes = fs::read(path).expect("the log should be readable");
        (name.to_string_lossy().into_owned(), bytes)
    };
    paths.iter().map(read).collect()
}

/// Returns the name and decompressed text of each log file of a recorded incident.
pub(crate) fn plain_logs(name: &str) -> Vec<(String, String)> {
    use std::io::Read;
    let unpacked = gzipped_logs(name).into_iter().map(|(name, bytes)| {
        let mut text = String::new();
        flate2::read::GzDecoder::new(&bytes[..])
            .read_to_string(&mut text)
            .expect("the log should be gzipped UTF-8");
        (name.trim_end_matches(".gz").to_owned(), text)
    });
    unpacked.collect()
}

/// Analyses log files, feeding them to the reader in chunks of `chunk_len` bytes.
pub(crate) fn analyze<T: AsRef<[u8]>>(files: &[(String, T)], chunk_len: usize) -> Incident {
    let mut reader = Reader::default();
    for (name, bytes) in files {
        reader.begin_file(name).expect("too many files");
        for part in bytes.as_ref().chunks(chunk_len) {
            reader.feed(part).expect("corrupt log file");
        }
        reader.end_file().expect("corrupt log file");
    }
    reader.finish()
}

pub(crate) fn analyze_text(text: &str) -> Incident {
    analyze(&[("a.log".to_owned(), text)], 1 << 12)
}

/// Returns the text of a log in `tests/posted`.
pub(crate) fn posted_log(name: &str) -> String {
    let path = incidents_dir().with_file_name(format!("posted/{name}.log"));
    fs::read_to_string(path).expect("the log should exist")
}

/// Asserts that the report of `incident` has every phrase of `expected` and none of `unexpected`.
#[track_caller]
pub(crate) fn assert_report(incident: &Incident, expected: &[&str], unexpected: &[&str]) {
    let report = ticket::markdown(incident);
    // Leave out the raw lines that the findings quote.
    let lines = report.split("```").step_by(2);
    let report: String = lines.collect();
    assert!(!incident.has_no_etcd_logs(), "the input was rejected");
    for phrase in expected {
        assert!(report.contains(phrase), "no “{phrase}” in\n{report}");
    }
    for phrase in unexpected {
        assert!(!report.contains(phrase), "“{phrase}” in\n{report}");
    }
}

/// A line of `truth.jsonl`: a fault or other action applied to the cluster while the incident was recorded.
pub(crate) struct TruthEvent {
    pub at: stamp::Timestamp,
    pub kind: String,
    pub json: Value,
}

pub(crate) fn load_truth(name: &str) -> Vec<TruthEvent> {
    let text = fs::read_to_string(incidents_dir().join(name).join("truth.jsonl"))
        .expect("the incident should have a truth.jsonl");
    let events = text.lines().map(|line| {
        let value: Value = serde_json::from_str(line).expect("each line should be JSON");
        let (stamp, _) = stamp::parse_datetime(value["at"].as_str().unwrap()).unwrap();
        TruthEvent {
            at: stamp.at,
            kind: value["did"].as_str().unwrap().to_owned(),
            json: value,
        }
    });
    events.collect()
}

impl TruthEvent {
    pub(crate) fn member(&self) -> usize {
        self.json["member"].as_u64().unwrap() as usize - 1
    }

    /// Returns the links that the event cut, as zero-based (sender, receiver) member indices.
    pub(crate) fn cut_links(&self) -> Vec<(usize, usize)> {
        let pairs = self.json["from_to"].as_array().unwrap().iter();
        let end = |pair: &Value, index: usize| pair[index].as_u64().unwrap() as usize - 1;
        pairs.map(|pair| (end(pair, 0), end(pair, 1))).collect()
    }
}
