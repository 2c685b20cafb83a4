//! Exports a lesson as a SCORM package for a learning management system (LMS), using files from the app's own site.

use super::Message;
use crate::ui::browser::{download_bytes, fetch_text};
use crate::ui::player::dispatcher;
use quorum_lessons::{PackagedLesson, SCORM_ASSETS, build_scorm_package};
use quorum_words::tr;
use std::cell::RefCell;
use std::rc::Rc;
use yew::Callback;

/// Fetches the files for the lesson's SCORM package, downloads it as a ZIP file and dispatches `Message::ScormExportFinished`.
pub(crate) fn save_package(lesson: &PackagedLesson) {
    // A name without a dot is a course lesson or contains the lesson's text, so there is no lesson file to fetch.
    let is_file = lesson.name.contains('.');
    let lesson_file = is_file.then(|| lesson.name.clone());
    let assets = SCORM_ASSETS.map(str::to_owned);
    let names: Vec<String> = assets.into_iter().chain(lesson_file).collect();
    let loaded: Rc<RefCell<Vec<(String, String)>>> = Rc::default();
    for name in names.clone() {
        let lesson = lesson.clone();
        let (loaded, total, url) = (loaded.clone(), names.len(), name.clone());
        let on_load = move |text: Result<String, String>| match text {
            Ok(text) => {
                loaded.borrow_mut().push((name.clone(), text));
                if loaded.borrow().len() == total {
                    let result = zip_and_save(&lesson, &loaded.borrow());
                    dispatcher().emit(Message::ScormExportFinished(result));
                }
            }
            // An app opened from a local file has no site to fetch from.
            Err(_) => dispatcher().emit(Message::ScormExportFinished(Err(
                tr!("embed.no-site").to_owned()
            ))),
        };
        fetch_text(&url, Callback::from(on_load));
    }
}

fn zip_and_save(lesson: &PackagedLesson, files: &[(String, String)]) -> Result<(), String> {
    let files: Vec<(&str, &[u8])> = files
        .iter()
        .map(|(name, text)| (&name[..], text.as_bytes()))
        .collect();
    let bytes = build_scorm_package(&lesson.title, std::slice::from_ref(lesson), &files)
        .map_err(|error| error.to_string())?;
    download_bytes("quorum-lesson.zip", &bytes);
    Ok(())
}
