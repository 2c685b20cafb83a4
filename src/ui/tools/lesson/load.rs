//! Loads lessons: from the course, from another file of the page's site, from a link, from the editor, or from a file
//! that somebody opens.

use super::editor::{DRAFT_NAME, EXAMPLE_LESSON};
use super::submission::load_homework;
use super::{Message, OpenLesson, State};
use crate::base::pasted;
use crate::lessons::{
    Guide, Lesson, LessonLinkError, SharedLesson, from_script, play_with_edition_fallback,
    step_epilogues,
};
use crate::script::Failure;
use crate::ui::player::{Effect, Navigation, Player, ViewId};
use crate::view::Wording;
use crate::view::embed::EmbedContent;
use crate::view::lesson::{self as view, source_urls};
use crate::view::proofs::Assignment;
use crate::words::{key, language, tr_with};
use std::collections::BTreeSet;
use std::fmt::Display;

impl State {
    /// Opens another lesson, which may have to be loaded first.
    pub(super) fn load(&mut self, name: String, player: &mut Player) {
        self.is_editing = name.is_empty();
        if self.is_editing {
            let text = self.draft.as_deref().unwrap_or(EXAMPLE_LESSON).to_owned();
            return self.set_draft(text, player);
        }
        if let Some(handout) = SharedLesson::from_link(&name) {
            return self.open_handout(handout, player);
        }
        let [address, _] = source_urls(&name);
        player.emit(Effect::fetch(address, Message::Loaded));
        (self.error, self.loading_name) = (None, Some(name));
    }

    pub(super) fn navigate_to(&mut self, name: String, player: &mut Player) {
        let address = EmbedContent::Lesson(name.clone(), 1).url("", &[]);
        player.emit(Effect::PushQuery(address));
        self.load(name, player);
    }

    /// Opens a lesson whose full text came in a link.
    fn open_handout(
        &mut self,
        handout: Result<SharedLesson, LessonLinkError>,
        player: &mut Player,
    ) {
        self.loading_name = None;
        match handout {
            Ok(handout) => {
                let text = handout.in_language(language().code()).to_owned();
                self.parse_and_open(handout.name(), handout.to_link(), "lesson", text, player);
            }
            Err(error) => {
                self.error = Some(error.wording());
                player.emit(Navigation::Open(ViewId::Lesson));
            }
        }
    }

    /// Opens one's own lesson, after each change of its text.
    pub(super) fn set_draft(&mut self, text: String, player: &mut Player) {
        self.draft = Some(text.as_str().into());
        (self.needs_lint, self.lint_output) = (true, String::new());
        if !self.translations.is_empty() {
            self.translations
                .insert(language().code().to_owned(), text.clone());
        }
        self.parse_and_open(DRAFT_NAME.to_owned(), String::new(), "lesson", text, player);
    }

    /// Opens a lesson or a script from a file.
    pub(super) fn open_file(&mut self, file: Result<String, String>, player: &mut Player) {
        match file {
            Ok(text) => self.set_draft(from_script(&text).unwrap_or(text), player),
            Err(why) => self.error = Some(why),
        }
        if self.error.is_some() {
            player.emit(Navigation::Open(ViewId::Lesson));
        }
    }

    /// Takes one language of a lesson that comes in several files. The page shows its own language, or the first that
    /// comes.
    pub(super) fn open_translation(
        &mut self,
        code: String,
        file: Result<String, String>,
        player: &mut Player,
    ) {
        let is_preferred = code == language().code() || self.translations.is_empty();
        if let Ok(text) = &file {
            self.translations.insert(code, text.clone());
        }
        if is_preferred || file.is_err() {
            self.open_file(file, player);
        }
    }

    /// Takes a text that has been loaded, if it belongs to the lesson that was asked for.
    pub(super) fn handle_loaded(
        &mut self,
        from: &str,
        text: Result<String, String>,
        player: &mut Player,
    ) {
        let is_wanted = |name: &mut String| source_urls(name).iter().any(|address| address == from);
        let Some(name) = self.loading_name.take_if(is_wanted) else {
            return;
        };
        let [_, first] = source_urls(&name);
        match text {
            Ok(text) => self.parse_and_open(name.clone(), name, from, text, player),
            Err(_) if from != first => {
                self.loading_name = Some(name);
                player.emit(Effect::fetch(first, Message::Loaded));
            }
            Err(why) => {
                let args: [(&str, &dyn Display); 2] = [("address", &from), ("why", &why)];
                self.error = Some(tr_with(key!("lesson.missing"), &args));
            }
        }
    }

    /// Reads a lesson and opens it, or says what is wrong with it.
    fn parse_and_open(
        &mut self,
        name: String,
        address: String,
        from: &str,
        text: String,
        player: &mut Player,
    ) {
        let (text, lesson) = pasted::parse_with_cleanup(&text, Lesson::parse);
        let (text, lesson) = (
            text.into_owned(),
            lesson.map_err(|errors| errors.render(from)),
        );
        let result =
            lesson.and_then(|lesson| self.open_parsed(name, address, text, lesson, player));
        self.error = result.err();
    }

    /// Opens a lesson: where it was left, or at its beginning.
    fn open_parsed(
        &mut self,
        name: String,
        address: String,
        text: String,
        mut lesson: Lesson,
        player: &mut Player,
    ) -> Result<(), String> {
        if let Some(open) = self.open.as_mut().filter(|open| open.name == name)
            && open.guide.translate(lesson.clone())
        {
            let restarts = open.guide.load_extras(&text, &mut player.session);
            open.assignment = Assignment::new(lesson, &text);
            open.key_terms = view::key_terms(&text);
            (open.epilogues, open.source) = (step_epilogues(&text), text);
            if restarts {
                self.enter_phase(player)
            } else {
                self.update_announcement(player)
            }
            return Ok(());
        }
        let step = self.progress.resume_step(&name);
        let failed = |failure: Failure| failure.to_string();
        let (run_of_lesson, played) =
            play_with_edition_fallback(&mut lesson, &text).map_err(failed)?;
        let reigns = view::leader_changes(&run_of_lesson);
        let (mut session, mut guide) = match self.saved_session.take() {
            Some(mut saved) => {
                let guide = Guide::resume(lesson, step, &mut saved).map_err(failed)?;
                (saved, guide)
            }
            None => {
                let mut session = run_of_lesson;
                let mut guide = Guide::new(lesson, played, &mut session);
                guide.open_step(step, &mut session);
                (session, guide)
            }
        };
        player.status = None;
        guide.load_extras(&text, &mut session);
        let assignment = Assignment::new(guide.lesson().clone(), &text);
        let mut homework = load_homework(&name, &assignment);
        if let Some(before) = self.open.as_ref().filter(|_| homework.by.is_empty()) {
            homework.by.clone_from(&before.homework.by);
        }
        self.pending_open = Some(OpenLesson {
            homework,
            assignment,
            name,
            locator: address,
            epilogues: step_epilogues(&text),
            key_terms: view::key_terms(&text),
            source: text,
            furthest_seen: guide.played_step().from,
            run_generation: guide.session_generation(),
            guide,
            leader_intervals: reigns,
            rule_violation: None,
            rule_breaking_steps: BTreeSet::new(),
        });
        player.emit(Effect::ReplaceSession(Box::new(session), true));
        Ok(())
    }

    /// Loads the lesson in the new language of the page.
    pub fn reload_for_language(&mut self, player: &mut Player) {
        match self.locator().map(str::to_owned) {
            None => {}
            Some(address) if !address.is_empty() => self.load(address, player),
            Some(_) => {
                if let Some(text) = self.translations.get(language().code()).cloned() {
                    self.set_draft(text, player);
                }
            }
        }
    }
}
