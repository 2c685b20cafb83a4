//! The console's own files in the form in which a saved run keeps them.

use super::{Env, FsEntry};
use crate::pki::Pem;
use crate::snapshot_file::SnapshotFile;
use quorum_base::codec::{Codec, Coder, impl_enum_codec, impl_struct_codec};

#[derive(Clone, Default)]
pub(crate) struct StoredFile {
    path: String,
    content: StoredContent,
}

#[derive(Clone, Default)]
enum StoredContent {
    #[default]
    Directory,
    Text(String),
    Snapshot(SnapshotFile),
    /// A copy of the certificate or key at this path.
    Pem(String),
}

impl Codec for SnapshotFile {
    fn code(&mut self, coder: &mut Coder<'_>) {
        self.hash = coder.number(self.hash.into()) as u32;
        for number in [&mut self.revision, &mut self.total_keys, &mut self.size] {
            number.code(coder);
        }
        self.content.code(coder);
        self.has_checksum.code(coder);
    }
}

impl_struct_codec! { StoredFile { path, content } }
impl_enum_codec! { StoredContent { 0 => Directory, 1 => Text(text), 2 => Snapshot(file), 3 => Pem(path) } }

impl Env {
    /// Returns the files that commands have created, except the manifests, which the run itself records.
    pub(crate) fn stored_files(&self) -> Vec<StoredFile> {
        let files = self.files.iter().filter_map(|(path, entry)| {
            let content = match entry {
                FsEntry::Directory => StoredContent::Directory,
                FsEntry::Text(text) => StoredContent::Text(text.clone()),
                FsEntry::Manifest(_) => return None,
                FsEntry::Snapshot(file) => StoredContent::Snapshot(file.clone()),
                FsEntry::Pem(pem) => StoredContent::Pem(pem.original_path()),
            };
            Some(StoredFile {
                path: path.clone(),
                content,
            })
        });
        files.collect()
    }

    /// Adds `files`, which replace those at the same paths.
    pub(crate) fn restore_files(&mut self, files: Vec<StoredFile>) {
        for StoredFile { path, content } in files {
            let entry = match content {
                StoredContent::Directory => Some(FsEntry::Directory),
                StoredContent::Text(text) => Some(FsEntry::Text(text)),
                StoredContent::Snapshot(file) => Some(FsEntry::Snapshot(file)),
                StoredContent::Pem(original) => Pem::all()
                    .find(|it| it.original_path() == original)
                    .map(FsEntry::Pem),
            };
            self.files.extend(entry.map(|entry| (path, entry)));
        }
        self.written_paths = None;
    }
}
