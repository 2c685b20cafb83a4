//! Loads the recorded incidents.

#[allow(dead_code, reason = "not every program of this folder needs it")]
mod claims;

#[allow(unused_imports, reason = "not every program of this folder needs it")]
pub use claims::{contradicted_claims, false_outage_claims, true_outages};

use quorum_incident::{Incident, Reader, stamp};
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};

pub fn incidents_dir() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/incidents")
}

#[allow(dead_code, reason = "not every program of this folder needs it")]
pub fn incident_names() -> Vec<String> {
    let entries = fs::read_dir(incidents_dir()).expect("the incidents are there");
    let folders = entries
        .filter_map(Result::ok)
        .filter(|entry| entry.path().is_dir());
    let mut names: Vec<String> = folders
        .map(|entry| entry.file_name().to_string_lossy().into_owned())
        .collect();
    names.sort();
    names
}

/// The compressed files of an incident, with their names.
pub fn gzipped_logs(name: &str) -> Vec<(String, Vec<u8>)> {
    let entries = fs::read_dir(incidents_dir().join(name)).expect("the incident is there");
    let paths = entries.filter_map(|entry| Some(entry.ok()?.path()));
    let mut paths: Vec<PathBuf> = paths
        .filter(|path| path.extension().is_some_and(|end| end == "gz"))
        .collect();
    paths.sort();
    let read = |path: &PathBuf| {
        let name = path
            .file_name()
            .expect("it is a file")
            .to_string_lossy()
            .into_owned();
        (name, fs::read(path).expect("it can be read"))
    };
    paths.iter().map(read).collect()
}

/// The same files, decompressed.
#[allow(dead_code, reason = "not every program of this folder needs it")]
pub fn plain_logs(name: &str) -> Vec<(String, String)> {
    use std::io::Read;
    let unpacked = gzipped_logs(name).into_iter().map(|(name, bytes)| {
        let mut text = String::new();
        flate2::read::GzDecoder::new(&bytes[..])
            .read_to_string(&mut text)
            .expect("it is text");
        (name.trim_end_matches(".gz").to_owned(), text)
    });
    unpacked.collect()
}

/// Reads the files in pieces of `chunk_len` bytes.
pub fn analyze<T: AsRef<[u8]>>(files: &[(String, T)], chunk_len: usize) -> Incident {
    let mut reader = Reader::default();
    for (name, bytes) in files {
        reader.begin_file(name).expect("there are few files");
        for part in bytes.as_ref().chunks(chunk_len) {
            reader.feed(part).expect("it is no damaged file");
        }
        reader.end_file().expect("it is no damaged file");
    }
    reader.finish()
}

/// Something that was done to the cluster: a line of `truth.jsonl`.
#[allow(dead_code, reason = "not every program of this folder needs it")]
pub struct TruthEvent {
    pub at: stamp::Timestamp,
    pub kind: String,
    pub json: Value,
}

#[allow(dead_code, reason = "not every program of this folder needs it")]
pub fn load_truth(name: &str) -> Vec<TruthEvent> {
    let text = fs::read_to_string(incidents_dir().join(name).join("truth.jsonl"))
        .expect("it says what happened");
    let events = text.lines().map(|line| {
        let value: Value = serde_json::from_str(line).expect("an object a line");
        let (stamp, _) = stamp::parse_datetime(value["at"].as_str().unwrap()).unwrap();
        TruthEvent {
            at: stamp.at,
            kind: value["did"].as_str().unwrap().to_owned(),
            json: value,
        }
    });
    events.collect()
}

#[allow(dead_code, reason = "not every program of this folder needs it")]
impl TruthEvent {
    pub fn member(&self) -> usize {
        self.json["member"].as_u64().unwrap() as usize - 1
    }

    /// The links that were cut, by sender and receiver.
    pub fn cut_links(&self) -> Vec<(usize, usize)> {
        let pairs = self.json["from_to"].as_array().unwrap().iter();
        let end = |pair: &Value, index: usize| pair[index].as_u64().unwrap() as usize - 1;
        pairs.map(|pair| (end(pair, 0), end(pair, 1))).collect()
    }
}
