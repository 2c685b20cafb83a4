//! Loads a lesson: fetches it from the server, decodes it from a share link, or reads the editor's text or a file.

use super::editor::{DRAFT_NAME, EXAMPLE_LESSON};
use super::submission::load_homework;
use super::{Message, OpenLesson, State};
use crate::base::pasted;
use crate::lessons::{
    Guide, Lesson, SharedLesson, UiPart, lint_edition_fallback, play_with_edition_fallback,
    script_to_lesson_markdown, step_epilogues,
};
use crate::script::Failure;
use crate::ui::player::{Effect, Navigation, Player, ViewId};
use crate::view::Wording;
use crate::view::lesson::{self as view, QuizScore, Vocabulary, source_urls};
use crate::view::submissions::Assignment;
use crate::words::{language, tr};
use std::collections::BTreeSet;

impl State {
    /// Abandons the lesson that is being fetched, if any.
    pub(crate) fn cancel_loading(&mut self) {
        self.loading_name = None;
    }

    /// Opens a lesson, fetching it first if necessary. `name` is the lesson's name or path, a share link's encoded
    /// lesson text, or empty for the user's draft.
    pub(super) fn load(&mut self, name: String, player: &mut Player) {
        self.is_editing = name.is_empty();
        if self.is_editing {
            let text = self.draft.as_deref().unwrap_or(EXAMPLE_LESSON).to_owned();
            return self.set_draft(text, player);
        }
        self.load_stored_progress();
        match SharedLesson::from_link(&name) {
            Some(Ok(shared)) => {
                self.loading_name = None;
                let text = shared.source_in_language(language().code()).to_owned();
                self.parse_and_open(shared.name(), shared.to_link(), "lesson", text, player);
            }
            Some(Err(error)) => {
                (self.error, self.loading_name) = (Some(error.wording()), None);
                player.emit(Navigation::OpenView(ViewId::Lesson));
            }
            None => {
                let [url, _] = source_urls(&name);
                player.emit(Effect::fetch(url, Message::Loaded));
                (self.error, self.loading_name) = (None, Some(name));
            }
        }
    }

    /// Replaces the text of the user's draft lesson and reopens it. Called after every edit.
    pub(super) fn set_draft(&mut self, text: String, player: &mut Player) {
        self.draft = Some(text.as_str().into());
        (self.needs_lint, self.lint_output) = (true, String::new());
        if !self.draft_translations.is_empty() {
            self.draft_translations
                .insert(language().code().to_owned(), text.clone());
        }
        self.parse_and_open(DRAFT_NAME.to_owned(), String::new(), "lesson", text, player);
    }

    /// Opens the contents of a file, either a lesson or a script, as the user's draft.
    pub(super) fn open_file(&mut self, file: Result<String, String>, player: &mut Player) {
        match file {
            Ok(text) => self.set_draft(script_to_lesson_markdown(&text).unwrap_or(text), player),
            Err(why) => self.error = Some(why),
        }
        // Only the editor shows that a statement fails in the current edition.
        if let Some(open) = &self.lesson_to_activate {
            self.is_editing |=
                !lint_edition_fallback(open.guide.lesson(), &open.markdown).is_empty();
        }
        if self.error.is_some() {
            player.emit(Navigation::OpenView(ViewId::Lesson));
        }
    }

    /// Stores one translation of the user's draft lesson; `code` is its language code. Also opens the translation if it
    /// is in the UI language, or if no other translation has been stored yet.
    pub(super) fn add_draft_translation(
        &mut self,
        code: String,
        file: Result<String, String>,
        player: &mut Player,
    ) {
        let is_preferred = code == language().code() || self.draft_translations.is_empty();
        if let Ok(text) = &file {
            self.draft_translations.insert(code, text.clone());
        }
        if is_preferred || file.is_err() {
            self.open_file(file, player);
        }
    }

    /// Opens the lesson fetched from the URL `from`, unless another lesson has been requested since. If a translation
    /// could not be fetched, fetches the lesson in its default language instead.
    pub(super) fn handle_loaded(
        &mut self,
        from: &str,
        text: Result<String, String>,
        player: &mut Player,
    ) {
        let is_wanted = |name: &mut String| source_urls(name).iter().any(|url| url == from);
        let Some(name) = self.loading_name.take_if(is_wanted) else {
            return;
        };
        let [_, fallback] = source_urls(&name);
        match text {
            Ok(text) => self.parse_and_open(name.clone(), name, from, text, player),
            Err(_) if from != fallback => {
                self.loading_name = Some(name);
                player.emit(Effect::fetch(fallback, Message::Loaded));
            }
            Err(why) => self.error = Some(tr!("lesson.missing", address = from, why = why)),
        }
    }

    /// Parses and opens a lesson, or stores the error for display. `from` is the file name used in error messages.
    fn parse_and_open(
        &mut self,
        name: String,
        locator: String,
        from: &str,
        text: String,
        player: &mut Player,
    ) {
        let (text, lesson) = pasted::parse_with_cleanup(&text, Lesson::parse);
        let text = text.into_owned();
        self.error = match lesson {
            Ok(lesson) => self.open_parsed(name, locator, text, lesson, player).err(),
            Err(errors) => Some(errors.render(from)),
        };
    }

    /// Opens a parsed lesson at the step where the student left it, or at the first step.
    fn open_parsed(
        &mut self,
        name: String,
        locator: String,
        text: String,
        mut lesson: Lesson,
        player: &mut Player,
    ) -> Result<(), String> {
        if let Some(open) = self.open_lesson.as_mut().filter(|open| open.name == name)
            && open.guide.switch_translation(lesson.clone())
        {
            let restarts = open.guide.load_extras(&text, &mut player.session);
            // An edit of the draft may have added or removed a question.
            open.score = QuizScore::from_text(&open.score.to_string(), &lesson);
            open.parts_by_step = parts_by_step(&lesson);
            open.assignment = Assignment::new(lesson, &text);
            open.key_terms = view::introduced_terms(&text);
            (open.step_epilogues, open.markdown) = (step_epilogues(&text), text);
            if restarts {
                self.enter_phase(player)
            } else {
                self.update_announcement(player)
            }
            return Ok(());
        }
        let step = self.progress.resume_step(&name);
        let failed = |failure: Failure| failure.to_string();
        let (scripted, played) = play_with_edition_fallback(&mut lesson, &text).map_err(failed)?;
        let leader_intervals = view::leader_changes(&scripted);
        let (mut session, mut guide) = match self.last_visit_session.take() {
            Some(mut saved) => {
                let guide = Guide::resume(lesson, step, &mut saved).map_err(failed)?;
                (saved, guide)
            }
            None => {
                let mut session = scripted;
                let mut guide = Guide::new(lesson, played, &mut session);
                guide.open_step(step, &mut session);
                (session, guide)
            }
        };
        player.status = None;
        guide.load_extras(&text, &mut session);
        let assignment = Assignment::new(guide.lesson().clone(), &text);
        let mut homework = load_homework(&name, &assignment);
        if let Some(before) = self.open_lesson.as_ref().filter(|_| homework.by.is_empty()) {
            homework.by.clone_from(&before.student_work.by);
        }
        self.lesson_to_activate = Some(OpenLesson {
            score: self.stored_score(&name, guide.lesson()),
            retry_steps: Vec::new(),
            student_work: homework,
            parts_by_step: parts_by_step(guide.lesson()),
            vocabulary: Vocabulary::by_step(&name, &text, guide.lesson().steps.len()),
            assignment,
            name,
            url_id: locator,
            step_epilogues: step_epilogues(&text),
            key_terms: view::introduced_terms(&text),
            markdown: text,
            furthest_seen_position: guide.played_step().from,
            run_generation: guide.session_generation(),
            guide,
            leader_changes: leader_intervals,
            rule_violation: None,
            wrong_decision_steps: BTreeSet::new(),
        });
        player.emit(Effect::ReplaceSession(Box::new(session), true));
        Ok(())
    }

    /// Reloads the open lesson after the UI language has changed.
    pub fn reload_for_language(&mut self, player: &mut Player) {
        match self.url_id().map(str::to_owned) {
            None => {}
            Some(locator) if !locator.is_empty() => self.load(locator, player),
            Some(_) => {
                if let Some(text) = self.draft_translations.get(language().code()).cloned() {
                    self.set_draft(text, player);
                }
            }
        }
    }
}

fn parts_by_step(lesson: &Lesson) -> Vec<Vec<UiPart>> {
    let steps = lesson.steps.iter();
    steps.map(|step| step.ui_parts().collect()).collect()
}
