//! Files that are too large to be held at once, read piece by piece.

use super::files::read_bytes;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::File;
use yew::Callback;
use yew::platform::spawn_local;

/// So much is read at once, in bytes: the page answers in between.
const BLOCK_BYTES: f64 = 1_048_576.0;

/// What comes of the files, in order.
#[derive(Clone, PartialEq, Debug)]
pub enum FileEvent {
    /// A file of this name begins.
    FileStart(String),
    /// The next of its bytes.
    Bytes(Vec<u8>),
    FileEnd,
    /// All files were read.
    Finished,
    /// The browser could not read this file.
    Unreadable(String),
}

/// Files that are being read, as long as nobody stops it.
#[derive(Clone, Debug, Default)]
pub struct AbortHandle(Rc<Cell<bool>>);

impl PartialEq for AbortHandle {
    fn eq(&self, other: &AbortHandle) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl AbortHandle {
    /// Reads no more.
    pub fn abort(&self) {
        self.0.set(true);
    }
}

/// Reads files, and tells what comes.
pub fn stream_files(files: Vec<File>, handle: AbortHandle, on_event: Callback<FileEvent>) {
    spawn_local(async move {
        for file in files {
            let name = file.name();
            on_event.emit(FileEvent::FileStart(name.clone()));
            let mut from = 0.0;
            while from < file.size() {
                if handle.0.get() {
                    return;
                }
                let Some(bytes) = read_block(&file, from).await else {
                    return on_event.emit(FileEvent::Unreadable(name));
                };
                from += BLOCK_BYTES;
                on_event.emit(FileEvent::Bytes(bytes));
            }
            on_event.emit(FileEvent::FileEnd);
        }
        if !handle.0.get() {
            on_event.emit(FileEvent::Finished);
        }
    });
}

async fn read_block(file: &File, from: f64) -> Option<Vec<u8>> {
    let block = file.slice_with_f64_and_f64(from, from + BLOCK_BYTES).ok()?;
    read_bytes(&block).await
}
