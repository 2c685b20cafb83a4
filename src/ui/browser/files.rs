//! File downloads, and reading files that the user selects or drops on the page.

use super::{Listener, document, window};
use quorum_base::decode_text;
use quorum_words::tr;
use std::io::{self, Write};
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::js_sys::{Array, Promise, Uint8Array};
use web_sys::{
    Blob, DragEvent, Event, File, FileList, FileSystemDirectoryEntry, FileSystemEntry,
    FileSystemFileEntry, HtmlAnchorElement, HtmlInputElement, Url,
};
use yew::platform::spawn_local;
use yew::{Callback, TargetCast};

pub(crate) fn download_text(name: &str, text: &str) {
    download_bytes(name, text.as_bytes());
}

pub(crate) fn download_bytes(name: &str, bytes: &[u8]) {
    PendingDownload(Array::of1(&Uint8Array::from(bytes))).save(name);
}

/// A file that is written in parts and then downloaded. The parts are outside the Wasm memory, which never shrinks.
#[derive(Default)]
pub(crate) struct PendingDownload(Array);

impl Write for PendingDownload {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.push(&Uint8Array::from(bytes));
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl PendingDownload {
    pub(crate) fn save(self, name: &str) {
        // The browser reports a failed download to the user itself.
        let _ = Blob::new_with_u8_array_sequence(&self.0).and_then(|it| download_blob(name, &it));
    }
}

pub(super) fn download_blob(name: &str, blob: &Blob) -> Result<(), JsValue> {
    // With this type, no browser appends an extension to the name.
    let kind = "application/octet-stream";
    let blob = blob.slice_with_f64_and_f64_and_content_type(0.0, blob.size(), kind)?;
    let url = Url::create_object_url_with_blob(&blob)?;
    let link: HtmlAnchorElement = document().create_element("a")?.unchecked_into();
    link.set_href(&url);
    link.set_download(name);
    link.click();
    Url::revoke_object_url(&url)
}

fn file_list_to_vec(list: Option<FileList>) -> Vec<File> {
    let files = list.iter();
    let files = files.flat_map(|list| (0..list.length()).filter_map(|index| list.get(index)));
    files.collect()
}

/// Returns the files selected in an `<input type=file>` and clears it, so that selecting them again fires an event.
pub(crate) fn take_selected_files(event: &Event) -> Vec<File> {
    take_files(&event.target_unchecked_into())
}

pub(super) fn take_files(field: &HtmlInputElement) -> Vec<File> {
    let files = file_list_to_vec(field.files());
    field.set_value("");
    files
}

/// Reads a text file and emits its content or an error message. If the file has more than `limit` bytes, the error
/// message is `too_long`.
pub(crate) fn read_text_file(
    file: &File,
    limit: usize,
    too_long: &str,
    on_load: Callback<Result<String, String>>,
) {
    if file.size() > limit as f64 {
        return on_load.emit(Err(too_long.to_owned()));
    }
    let file = file.clone();
    spawn_local(async move {
        let bytes = read_bytes(&file).await;
        let text = bytes.and_then(|bytes| decode_text(bytes).ok());
        on_load.emit(text.ok_or_else(|| tr!("recording.unreadable").to_owned()));
    });
}

/// Reads a file or a slice of one. Returns `None` if the browser can't read it.
pub(crate) async fn read_bytes(blob: &Blob) -> Option<Vec<u8>> {
    let bytes = JsFuture::from(blob.array_buffer()).await.ok()?;
    Some(Uint8Array::new(&bytes).to_vec())
}

/// Window listeners that accept drag-and-drop of files and folders. Dropping this value removes them.
pub(crate) struct DropTarget {
    _on_dragover: Listener,
    _on_drop: Listener,
}

impl DropTarget {
    /// Calls `on_drop` with the files dropped anywhere on the page. A folder is replaced by the files directly in it.
    pub(crate) fn new(on_drop: impl Fn(Vec<File>) + 'static) -> DropTarget {
        let window = window();
        let on_drop = Rc::new(on_drop);
        DropTarget {
            _on_dragover: Listener::new(&window, "dragover", |event: DragEvent| {
                let types = event.data_transfer().map(|data| data.types());
                if types.is_some_and(|types| types.includes(&JsValue::from_str("Files"), 0)) {
                    event.prevent_default();
                }
            }),
            _on_drop: Listener::new(&window, "drop", move |event: DragEvent| {
                let Some(data) = event.data_transfer() else {
                    return;
                };
                let items = data.items();
                let entry = |index| items.get(index)?.webkit_get_as_entry().ok()?;
                let entries: Vec<FileSystemEntry> = (0..items.length()).filter_map(entry).collect();
                let files = file_list_to_vec(data.files());
                if files.is_empty() {
                    return;
                }
                event.prevent_default();
                if !entries.iter().any(FileSystemEntry::is_directory) {
                    return on_drop(files);
                }
                let on_drop = on_drop.clone();
                spawn_local(async move { on_drop(collect_files(entries).await) });
            }),
        }
    }
}

/// Returns the files among `entries`, plus those directly inside the folders among them (not recursively).
async fn collect_files(entries: Vec<FileSystemEntry>) -> Vec<File> {
    let mut all = Vec::new();
    for entry in entries {
        if !entry.is_directory() {
            all.push(entry);
            continue;
        }
        let folder: FileSystemDirectoryEntry = entry.unchecked_into();
        let reader = folder.create_reader();
        let found = Promise::new(&mut |done, failed| {
            let _ = reader.read_entries_with_callback_and_callback(&done, &failed);
        });
        let found = JsFuture::from(found).await.unwrap_or_default();
        let found = Array::from(&found);
        all.extend(found.iter().map(JsCast::unchecked_into::<FileSystemEntry>));
    }
    let mut files = Vec::new();
    for entry in all.into_iter().filter(FileSystemEntry::is_file) {
        let entry: FileSystemFileEntry = entry.unchecked_into();
        let file = Promise::new(&mut |done, failed| {
            entry.file_with_callback_and_callback(&done, &failed);
        });
        let file = JsFuture::from(file).await.ok();
        files.extend(file.map(JsCast::unchecked_into::<File>));
    }
    files
}
