//! Loads lessons: from the course, from another file of the page's site, from a link, from the editor, or from a file
//! that somebody opens.

use super::own::{EXAMPLE, OWN};
use super::proof::recalled;
use super::{Message, Open, State};
use crate::base::pasted;
use crate::lessons::{
    Guide, Lesson, LessonLinkError, SharedLesson, from_script, play_with_edition_fallback,
    step_epilogues,
};
use crate::script::Failure;
use crate::ui::run::{Effect, Navigation, Run, ViewId};
use crate::view::Wording;
use crate::view::embed::EmbedContent;
use crate::view::lesson::{self as view, source_urls};
use crate::view::proofs::Assignment;
use crate::words::{key, language, tr_with};
use std::collections::BTreeSet;
use std::fmt::Display;

impl State {
    /// Opens another lesson, which may have to be loaded first.
    pub(super) fn want(&mut self, name: String, run: &mut Run) {
        self.writes = name.is_empty();
        if self.writes {
            let text = self.own.as_deref().unwrap_or(EXAMPLE).to_owned();
            return self.write(text, run);
        }
        if let Some(handout) = SharedLesson::from_link(&name) {
            return self.take(handout, run);
        }
        let [address, _] = source_urls(&name);
        run.ask(Effect::load(address, Message::Loaded));
        (self.trouble, self.wanted) = (None, Some(name));
    }

    pub(super) fn choose(&mut self, name: String, run: &mut Run) {
        let address = EmbedContent::Lesson(name.clone(), 1).url("", &[]);
        run.ask(Effect::Address(address));
        self.want(name, run);
    }

    /// Opens a lesson whose full text came in a link.
    fn take(&mut self, handout: Result<SharedLesson, LessonLinkError>, run: &mut Run) {
        self.wanted = None;
        match handout {
            Ok(handout) => {
                let text = handout.in_language(language().code()).to_owned();
                self.read(handout.name(), handout.to_link(), "lesson", text, run);
            }
            Err(error) => {
                self.trouble = Some(error.wording());
                run.ask(Navigation::Open(ViewId::Lesson));
            }
        }
    }

    /// Opens one's own lesson, after each change of its text.
    pub(super) fn write(&mut self, text: String, run: &mut Run) {
        self.own = Some(text.as_str().into());
        (self.unchecked, self.flaws) = (true, String::new());
        if !self.translations.is_empty() {
            self.translations
                .insert(language().code().to_owned(), text.clone());
        }
        self.read(OWN.to_owned(), String::new(), "lesson", text, run);
    }

    /// Opens a lesson or a script from a file.
    pub(super) fn open_file(&mut self, file: Result<String, String>, run: &mut Run) {
        match file {
            Ok(text) => self.write(from_script(&text).unwrap_or(text), run),
            Err(why) => self.trouble = Some(why),
        }
        if self.trouble.is_some() {
            run.ask(Navigation::Open(ViewId::Lesson));
        }
    }

    /// Takes one language of a lesson that comes in several files. The page shows its own language, or the first that
    /// comes.
    pub(super) fn open_translation(
        &mut self,
        code: String,
        file: Result<String, String>,
        run: &mut Run,
    ) {
        let is_better = code == language().code() || self.translations.is_empty();
        if let Ok(text) = &file {
            self.translations.insert(code, text.clone());
        }
        if is_better || file.is_err() {
            self.open_file(file, run);
        }
    }

    /// Takes a text that has been loaded, if it belongs to the lesson that was asked for.
    pub(super) fn take_text(&mut self, from: &str, text: Result<String, String>, run: &mut Run) {
        let is_wanted = |name: &mut String| source_urls(name).iter().any(|address| address == from);
        let Some(name) = self.wanted.take_if(is_wanted) else {
            return;
        };
        let [_, first] = source_urls(&name);
        match text {
            Ok(text) => self.read(name.clone(), name, from, text, run),
            Err(_) if from != first => {
                self.wanted = Some(name);
                run.ask(Effect::load(first, Message::Loaded));
            }
            Err(why) => {
                let fills: [(&str, &dyn Display); 2] = [("address", &from), ("why", &why)];
                self.trouble = Some(tr_with(key!("lesson.missing"), &fills));
            }
        }
    }

    /// Reads a lesson and opens it, or says what is wrong with it.
    fn read(&mut self, name: String, address: String, from: &str, text: String, run: &mut Run) {
        let (text, lesson) = pasted::parse_with_cleanup(&text, Lesson::parse);
        let (text, lesson) = (
            text.into_owned(),
            lesson.map_err(|errors| errors.render(from)),
        );
        let begun = lesson.and_then(|lesson| self.begin(name, address, text, lesson, run));
        self.trouble = begun.err();
    }

    /// Opens a lesson: where it was left, or at its beginning.
    fn begin(
        &mut self,
        name: String,
        address: String,
        text: String,
        mut lesson: Lesson,
        run: &mut Run,
    ) -> Result<(), String> {
        if let Some(open) = self.open.as_mut().filter(|open| open.name == name)
            && open.guide.translate(lesson.clone())
        {
            let begins_anew = open.guide.load_extras(&text, &mut run.session);
            open.assignment = Assignment::new(lesson, &text);
            open.key_terms = view::key_terms(&text);
            (open.afterwords, open.text) = (step_epilogues(&text), text);
            match begins_anew {
                true => self.arrive(run),
                false => self.tell(run),
            }
            return Ok(());
        }
        let step = self.progress.step(&name);
        let failed = |failure: Failure| failure.to_string();
        let (run_of_lesson, played) =
            play_with_edition_fallback(&mut lesson, &text).map_err(failed)?;
        let reigns = view::leader_changes(&run_of_lesson);
        let (mut session, mut guide) = match self.kept.take() {
            Some(mut kept) => {
                let guide = Guide::resume(lesson, step, &mut kept).map_err(failed)?;
                (kept, guide)
            }
            None => {
                let mut session = run_of_lesson;
                let mut guide = Guide::new(lesson, played, &mut session);
                guide.open_step(step, &mut session);
                (session, guide)
            }
        };
        run.status = None;
        guide.load_extras(&text, &mut session);
        let assignment = Assignment::new(guide.lesson().clone(), &text);
        let mut homework = recalled(&name, &assignment);
        if let Some(before) = self.open.as_ref().filter(|_| homework.by.is_empty()) {
            homework.by.clone_from(&before.homework.by);
        }
        self.next = Some(Open {
            homework,
            assignment,
            name,
            address,
            afterwords: step_epilogues(&text),
            key_terms: view::key_terms(&text),
            text,
            seen: guide.played_step().from,
            runs: guide.session_generation(),
            guide,
            reigns,
            harm: None,
            tried: BTreeSet::new(),
        });
        run.ask(Effect::Adopt(Box::new(session), true));
        Ok(())
    }

    /// Loads the lesson in the new language of the page.
    pub fn translate(&mut self, run: &mut Run) {
        match self.address().map(str::to_owned) {
            None => {}
            Some(address) if !address.is_empty() => self.want(address, run),
            Some(_) => {
                if let Some(text) = self.translations.get(language().code()).cloned() {
                    self.write(text, run);
                }
            }
        }
    }
}
