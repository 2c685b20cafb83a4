//! Loads the recorded incidents.

#[allow(dead_code, reason = "not every program of this folder needs it")]
mod claims;

#[allow(unused_imports, reason = "not every program of this folder needs it")]
pub use claims::{denials, outages, wrong_outages};

use quorum_incident::{Incident, Reader, stamp};
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};

pub fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/incidents")
}

#[allow(dead_code, reason = "not every program of this folder needs it")]
pub fn names() -> Vec<String> {
    let entries = fs::read_dir(folder()).expect("the incidents are there");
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
pub fn files(name: &str) -> Vec<(String, Vec<u8>)> {
    let entries = fs::read_dir(folder().join(name)).expect("the incident is there");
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
pub fn texts(name: &str) -> Vec<(String, String)> {
    use std::io::Read;
    let unpacked = files(name).into_iter().map(|(name, bytes)| {
        let mut text = String::new();
        flate2::read::GzDecoder::new(&bytes[..])
            .read_to_string(&mut text)
            .expect("it is text");
        (name.trim_end_matches(".gz").to_owned(), text)
    });
    unpacked.collect()
}

/// Reads the files in pieces of `step` bytes.
pub fn read<T: AsRef<[u8]>>(files: &[(String, T)], step: usize) -> Incident {
    let mut reader = Reader::default();
    for (name, bytes) in files {
        reader.begin(name).expect("there are few files");
        for part in bytes.as_ref().chunks(step) {
            reader.feed(part).expect("it is no damaged file");
        }
        reader.end().expect("it is no damaged file");
    }
    reader.finish()
}

/// Something that was done to the cluster: a line of `truth.jsonl`.
#[allow(dead_code, reason = "not every program of this folder needs it")]
pub struct Deed {
    pub at: stamp::Timestamp,
    pub did: String,
    pub value: Value,
}

#[allow(dead_code, reason = "not every program of this folder needs it")]
pub fn truth(name: &str) -> Vec<Deed> {
    let text =
        fs::read_to_string(folder().join(name).join("truth.jsonl")).expect("it says what happened");
    let deeds = text.lines().map(|line| {
        let value: Value = serde_json::from_str(line).expect("an object a line");
        let (stamp, _) = stamp::full(value["at"].as_str().unwrap()).unwrap();
        Deed {
            at: stamp.at,
            did: value["did"].as_str().unwrap().to_owned(),
            value,
        }
    });
    deeds.collect()
}

#[allow(dead_code, reason = "not every program of this folder needs it")]
impl Deed {
    pub fn member(&self) -> usize {
        self.value["member"].as_u64().unwrap() as usize - 1
    }

    /// The links that were cut, by sender and receiver.
    pub fn links(&self) -> Vec<(usize, usize)> {
        let pairs = self.value["from_to"].as_array().unwrap().iter();
        let end = |pair: &Value, place: usize| pair[place].as_u64().unwrap() as usize - 1;
        pairs.map(|pair| (end(pair, 0), end(pair, 1))).collect()
    }
}
