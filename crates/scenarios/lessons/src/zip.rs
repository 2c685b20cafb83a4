//! Writes the ZIP archives that the app and the CLI export.

use miniz_oxide::deflate::compress_to_vec;
use rawzip::time::UtcDateTime;
use rawzip::{CompressionMethod, Error, ZipArchiveWriter};
use std::io::{Write, sink};

/// The DEFLATE compression level, from 1 to 10.
const COMPRESSION_LEVEL: u8 = 6;

/// A ZIP archive that goes to `W` one file at a time.
pub struct ZipWriter<W> {
    archive: ZipArchiveWriter<W>,
    modified: Option<UtcDateTime>,
}

impl<W: Write> ZipWriter<W> {
    /// Starts an archive whose files have this modification time, in seconds since the Unix epoch, or none.
    pub fn new(output: W, modified: Option<i64>) -> ZipWriter<W> {
        ZipWriter {
            archive: ZipArchiveWriter::new(output),
            modified: modified.map(UtcDateTime::from_unix),
        }
    }

    /// Appends a file.
    ///
    /// # Errors
    /// Fails if the output does, or if the name is too long for a ZIP archive.
    pub fn add(&mut self, name: &str, content: &[u8]) -> Result<(), Error> {
        // Without Unix permissions, `unzip` takes a name for one from DOS, and warns if it is not ASCII.
        let mut file = self.archive.new_file(name).unix_permissions(0o644);
        if let Some(time) = self.modified {
            file = file.last_modified(time);
        }
        let file = file.compression_method(CompressionMethod::DEFLATE);
        let (mut entry, measure) = file.start()?;
        let mut measured = measure.wrap(sink());
        measured.write_all(content)?;
        entry.write_all(&compress_to_vec(content, COMPRESSION_LEVEL))?;
        let (_, size) = measured.finish()?;
        entry.finish(size).map(|_| ())
    }

    /// Writes the archive's directory, and returns the output.
    ///
    /// # Errors
    /// Fails if the output does.
    pub fn finish(self) -> Result<W, Error> {
        self.archive.finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use rawzip::ZipArchive;

    #[test]
    fn file_has_its_unicode_name_its_time_and_unix_permissions() {
        let mut zip = ZipWriter::new(Vec::new(), Some(1_800_000_000));
        zip.add("é/запись.md", b"text").unwrap();
        let archive = ZipArchive::from_slice(zip.finish().unwrap()).unwrap();
        let mut entries = archive.entries();
        let entry = entries.next_entry().unwrap().unwrap();
        assert_eq!(entry.file_path().as_ref(), "é/запись.md".as_bytes());
        assert_eq!(entry.last_modified().year(), 2027);
        assert_eq!(entry.mode().permissions(), 0o644);
    }
}
