//! Streams files in blocks, for files that are too large to hold in memory.

use super::files::read_bytes;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::File;
use yew::Callback;
use yew::platform::spawn_local;

/// The number of bytes read at a time. The UI stays responsive between blocks.
const BLOCK_BYTES: f64 = 1_048_576.0;

/// An event emitted by [`stream_files`].
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum FileEvent {
    /// The start of the file with the given name.
    FileStart(String),
    /// The next block of the current file.
    Bytes(Vec<u8>),
    FileEnd,
    /// All files were read.
    Finished,
    /// The file with the given name couldn't be read. No more events follow.
    Unreadable(String),
}

/// A handle that cancels a [`stream_files`] call.
#[derive(Clone, Debug, Default)]
pub(crate) struct AbortHandle(Rc<Cell<bool>>);

impl PartialEq for AbortHandle {
    fn eq(&self, other: &AbortHandle) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl AbortHandle {
    pub(crate) fn abort(&self) {
        self.0.set(true);
    }
}

/// Reads `files` asynchronously, in order, and emits their content as [`FileEvent`]s.
pub(crate) fn stream_files(files: Vec<File>, handle: AbortHandle, on_event: Callback<FileEvent>) {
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
