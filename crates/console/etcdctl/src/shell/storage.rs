//! Saves the part of a shell that outlives its terminal: the files and the command history.

use super::Shell;
use crate::env::StoredFile;
use base64ct::{Base64UrlUnpadded, Encoding};
use quorum_base::codec::{self, impl_struct_codec};

#[derive(Default)]
struct StoredShell {
    files: Vec<StoredFile>,
    history: Vec<String>,
}

impl_struct_codec! { StoredShell { files, history } }

impl Shell {
    /// Encodes the files and the history. The text is empty if there are none.
    pub fn encode_files(&self) -> String {
        let (files, history) = (self.env.stored_files(), self.history.clone());
        if files.is_empty() && history.is_empty() {
            return String::new();
        }
        Base64UrlUnpadded::encode_string(&codec::encode_owned(StoredShell { files, history }))
    }

    /// Adds the files of [`Shell::encode_files`], and takes its history. An empty or damaged text changes nothing.
    pub fn restore_files(&mut self, text: &str) {
        let bytes = Base64UrlUnpadded::decode_vec(text).unwrap_or_default();
        if let Ok(StoredShell { files, history }) = codec::decode(&bytes) {
            self.env.restore_files(files);
            self.history = history;
        }
    }
}
