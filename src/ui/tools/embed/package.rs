//! The package for a learning platform, made from files of the page's own site.

use super::Message;
use crate::lessons::{PackagedLesson, SCORM_ASSETS, build_scorm_package};
use crate::ui::browser::{load_text, save_bytes};
use crate::ui::run::ask;
use crate::words::tr;
use std::cell::RefCell;
use std::rc::Rc;
use yew::Callback;

/// Makes the package with this lesson, and saves it.
pub fn save(lesson: &PackagedLesson) {
    // A name without a dot is a lesson of the course, or holds the full text of a lesson.
    let is_file = lesson.name.contains('.');
    let own = is_file.then(|| lesson.name.clone());
    let names: Vec<String> = SCORM_ASSETS
        .map(str::to_owned)
        .into_iter()
        .chain(own)
        .collect();
    let come: Rc<RefCell<Vec<(String, String)>>> = Rc::default();
    for name in names.clone() {
        let lesson = lesson.clone();
        let (come, all, from) = (come.clone(), names.len(), name.clone());
        let tell = move |text: Result<String, String>| match text {
            Ok(text) => {
                come.borrow_mut().push((name.clone(), text));
                if come.borrow().len() == all {
                    ask().emit(Message::Packed(pack(&lesson, &come.borrow())));
                }
            }
            // A page that was opened as a file has no site to load from.
            Err(_) => ask().emit(Message::Packed(Err(tr!("embed.no-site").to_owned()))),
        };
        load_text(&from, Callback::from(tell));
    }
}

fn pack(lesson: &PackagedLesson, files: &[(String, String)]) -> Result<(), String> {
    let files: Vec<(&str, &[u8])> = files
        .iter()
        .map(|(name, text)| (&name[..], text.as_bytes()))
        .collect();
    let bytes = build_scorm_package(&lesson.title, std::slice::from_ref(lesson), &files)
        .map_err(|error| error.to_string())?;
    save_bytes("quorum-lesson.zip", &bytes);
    Ok(())
}
