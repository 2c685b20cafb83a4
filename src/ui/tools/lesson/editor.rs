//! One's own lesson: written in the editor or opened from a file, and played at once. After each change it continues at
//! the same step.

use super::{Message, State};
use crate::lessons::{MAX_LESSON_BYTES, check_file};
use crate::ui::browser::read_file;
use crate::ui::components::{button, file_button, on_input};
use crate::ui::player::dispatcher;
use crate::words::{Language, tr};
use web_sys::File;
use yew::prelude::*;

/// The name of one's own lesson, under which its progress is stored. No lesson of the course has this name.
pub const DRAFT_NAME: &str = "own";
/// The text of the editor before somebody has written anything.
pub const EXAMPLE_LESSON: &str = include_str!("example.md");

/// Reads a lesson from the files that somebody has chosen: one file, or one for each language, named by its code as in
/// the folders of the course.
pub fn read_lesson_files(files: &[File]) {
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
                dispatcher().reform(Message::FileLoaded),
            );
        }
        return;
    }
    dispatcher().emit(Message::ClearTranslations);
    for (file, code) in translations {
        let on_load = move |text| Message::TranslationLoaded(code.clone(), text);
        read_file(
            file,
            MAX_LESSON_BYTES,
            too_long,
            dispatcher().reform(on_load),
        );
    }
}

/// The editor, with the errors in the text.
pub fn view_editor(state: &State) -> Html {
    let text = state.draft.as_deref().unwrap_or_default();
    let oninput = on_input(Message::SetDraft);
    html! {
        <div class="lesson-text own">
            <div class="row between">
                <h1>{tr!("lesson.own")}</h1>
                <span class="row">
                    {file_button(tr!("lesson.file"), ".md,text/markdown,text/plain", true, read_lesson_files)}
                    {button("btn primary", tr!("lesson.read"), Message::ToggleEditor)}
                </span>
            </div>
            <textarea aria-label={tr!("lesson.own")} spellcheck="false" value={text.to_owned()} {oninput} />
            <pre role="status" class="mistakes">{state.error.as_ref().unwrap_or(&state.lint_output).clone()}</pre>
        </div>
    }
}

impl State {
    /// Plays one's own lesson as its readers would, and says what is wrong with it.
    pub(super) fn lint_draft(&mut self) {
        self.needs_lint = false;
        let open = self.open.as_ref().filter(|open| open.name == DRAFT_NAME);
        let lints = open.map(|open| check_file(open.guide.lesson(), &open.source));
        let lines = lints.into_iter().flatten().map(|lint| lint.to_string());
        self.lint_output = lines.collect::<Vec<_>>().join("\n");
    }
}
