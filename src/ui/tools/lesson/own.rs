//! One's own lesson: written in the editor or opened from a file, and played at once. After each change it continues at
//! the same step.

use super::{Message, State};
use crate::lessons::{MAX_LESSON_BYTES, check_file};
use crate::ui::browser::read_file;
use crate::ui::elements::{button, file_button, typing};
use crate::ui::run::ask;
use crate::words::{Language, tr};
use web_sys::File;
use yew::prelude::*;

/// The name of one's own lesson, under which its progress is stored. No lesson of the course has this name.
pub const OWN: &str = "own";
/// The text of the editor before somebody has written anything.
pub const EXAMPLE: &str = include_str!("example.md");

/// Reads a lesson from the files that somebody has chosen: one file, or one for each language, named by its code as in
/// the folders of the course.
pub fn read_all(files: &[File]) {
    let too_long = tr!("lesson.too-long");
    let codes = Language::ALL.map(Language::code);
    let translation = |file: &File| {
        let name = file.name();
        let code = name.strip_suffix(".md")?;
        codes.contains(&code).then(|| code.to_owned())
    };
    let translations: Vec<(&File, String)> = files
        .iter()
        .filter_map(|file| Some((file, translation(file)?)))
        .collect();
    if translations.len() < 2 {
        let lesson = files.iter().find(|file| file.name().ends_with(".md"));
        if let Some(file) = lesson.or(files.first()) {
            read_file(
                file,
                MAX_LESSON_BYTES,
                too_long,
                ask().reform(Message::File),
            );
        }
        return;
    }
    ask().emit(Message::Languages);
    for (file, code) in translations {
        let come = move |text| Message::Translation(code.clone(), text);
        read_file(file, MAX_LESSON_BYTES, too_long, ask().reform(come));
    }
}

/// The editor, with the errors in the text.
pub fn editor(state: &State) -> Html {
    let text = state.own.as_deref().unwrap_or_default();
    let oninput = typing(Message::Write);
    html! {
        <div class="lesson-text own">
            <div class="row between">
                <h1>{tr!("lesson.own")}</h1>
                <span class="row">
                    {file_button(tr!("lesson.file"), ".md,text/markdown,text/plain", true, read_all)}
                    {button("btn primary", tr!("lesson.read"), Message::ToggleWriting)}
                </span>
            </div>
            <textarea aria-label={tr!("lesson.own")} spellcheck="false" value={text.to_owned()} {oninput} />
            <pre role="status" class="mistakes">{state.trouble.as_ref().unwrap_or(&state.flaws).clone()}</pre>
        </div>
    }
}

impl State {
    /// Plays one's own lesson as its readers would, and says what is wrong with it.
    pub(super) fn check(&mut self) {
        self.unchecked = false;
        let open = self.open.as_ref().filter(|open| open.name == OWN);
        let flaws = open.map(|open| check_file(open.guide.lesson(), &open.text));
        let lines = flaws.into_iter().flatten().map(|flaw| flaw.to_string());
        self.flaws = lines.collect::<Vec<_>>().join("\n");
    }
}
