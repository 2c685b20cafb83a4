//! Saving files, and reading files that somebody chooses or drops on the page.

use super::{Listener, document, window};
use crate::base::decode_text;
use crate::words::tr;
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

/// Downloads a text as a file, if the browser allows it.
pub fn download_text(name: &str, text: &str) {
    download_bytes(name, text.as_bytes());
}

pub fn download_bytes(name: &str, bytes: &[u8]) {
    // If the browser cannot save a file, it says so itself.
    let _ = try_download(name, bytes);
}

fn try_download(name: &str, bytes: &[u8]) -> Result<(), JsValue> {
    let blob = Blob::new_with_u8_array_sequence(&Array::of1(&Uint8Array::from(bytes)))?;
    download_blob(name, &blob)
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

/// The files in a list of the browser's.
fn file_list_to_vec(list: Option<FileList>) -> Vec<File> {
    let files = list.iter();
    let files = files.flat_map(|list| (0..list.length()).filter_map(|at| list.get(at)));
    files.collect()
}

/// The files that somebody has chosen in a field. It forgets them: otherwise the browser would send no event when the
/// same file is chosen again.
pub fn take_selected_files(event: &Event) -> Vec<File> {
    let field: HtmlInputElement = event.target_unchecked_into();
    let files = file_list_to_vec(field.files());
    field.set_value("");
    files
}

/// Reads a file of at most `limit` bytes, and calls `on_load` with its text, or with a sentence that says why there is none:
/// `too_long` for a longer file.
pub fn read_file(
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
        let text = read_bytes(&file)
            .await
            .and_then(|bytes| decode_text(bytes).ok());
        on_load.emit(text.ok_or_else(|| tr!("recording.unreadable").to_owned()));
    });
}

/// The content of a file, or of a piece of it. `None` if the browser cannot read it.
pub(super) async fn read_bytes(blob: &Blob) -> Option<Vec<u8>> {
    let bytes = JsFuture::from(blob.array_buffer()).await.ok()?;
    Some(Uint8Array::new(&bytes).to_vec())
}

/// Accepts files that are dropped on the page, until this value is dropped itself. A folder stands for the files in it.
pub struct DropTarget {
    _on_dragover: Listener,
    _on_drop: Listener,
}

impl DropTarget {
    /// Calls `on_drop` with the files of each drop, anywhere on the page.
    pub fn new(on_drop: impl Fn(Vec<File>) + 'static) -> DropTarget {
        let window = window();
        let on_drop = Rc::new(on_drop);
        DropTarget {
            _on_dragover: Listener::new(&window, "dragover", |event: DragEvent| {
                if event
                    .data_transfer()
                    .is_some_and(|data| data.types().includes(&JsValue::from_str("Files"), 0))
                {
                    event.prevent_default();
                }
            }),
            _on_drop: Listener::new(&window, "drop", move |event: DragEvent| {
                let Some(data) = event.data_transfer() else {
                    return;
                };
                let items = data.items();
                let entry = |at| items.get(at)?.webkit_get_as_entry().ok()?;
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

/// The files among these entries, and directly in the folders among them.
async fn collect_files(entries: Vec<FileSystemEntry>) -> Vec<File> {
    let mut all = Vec::new();
    for entry in entries {
        if !entry.is_directory() {
            all.push(entry);
            continue;
        }
        let reader = entry
            .unchecked_into::<FileSystemDirectoryEntry>()
            .create_reader();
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
        files.extend(
            JsFuture::from(file)
                .await
                .ok()
                .map(JsCast::unchecked_into::<File>),
        );
    }
    files
}
