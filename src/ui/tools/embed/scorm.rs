//! The package for a learning platform, made from files of the page's own site.

use super::Message;
use crate::lessons::{PackagedLesson, SCORM_ASSETS, build_scorm_package};
use crate::ui::browser::{download_bytes, fetch_text};
use crate::ui::player::dispatcher;
use crate::words::tr;
use std::cell::RefCell;
use std::rc::Rc;
use yew::Callback;

/// Makes the package with this lesson, and saves it.
pub fn save_package(lesson: &PackagedLesson) {
    // A name without a dot is a lesson of the course, or holds the full text of a lesson.
    let is_file = lesson.name.contains('.');
    let lesson_file = is_file.then(|| lesson.name.clone());
    let names: Vec<String> = SCORM_ASSETS
        .map(str::to_owned)
        .into_iter()
        .chain(lesson_file)
        .collect();
    let loaded: Rc<RefCell<Vec<(String, String)>>> = Rc::default();
    for name in names.clone() {
        let lesson = lesson.clone();
        let (loaded, total, url) = (loaded.clone(), names.len(), name.clone());
        let on_load = move |text: Result<String, String>| match text {
            Ok(text) => {
                loaded.borrow_mut().push((name.clone(), text));
                if loaded.borrow().len() == total {
                    dispatcher().emit(Message::PackageSaved(zip_and_save(
                        &lesson,
                        &loaded.borrow(),
                    )));
                }
            }
            // A page that was opened as a file has no site to load from.
            Err(_) => {
                dispatcher().emit(Message::PackageSaved(Err(tr!("embed.no-site").to_owned())))
            }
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
