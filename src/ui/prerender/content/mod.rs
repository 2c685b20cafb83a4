//! The course and the FAQ, parsed from the files of `lessons/` and `questions/` and checked for consistency.

use crate::lessons::{Lesson, compare_translation};
use crate::view::lesson::{animation_rows, lint_faq};
use crate::words::{Language, language};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;

mod scenes;

pub(super) use scenes::{
    ClientOutcome, ClusterState, FaqMember, FaqMessage, FaqRole, MemberFault, Scene, SceneEvent,
};

/// File contents by path.
pub(super) type Files = BTreeMap<String, String>;

const COURSE_PATH: &str = "lessons/course.json";
const QUESTIONS_PATH: &str = "questions/questions.json";

/// A text by language code.
#[derive(Deserialize)]
pub(super) struct LocalizedText(BTreeMap<String, String>);

impl LocalizedText {
    /// Returns the text in the current language, or else in English.
    pub fn get(&self) -> String {
        let text = self.0.get(language().code()).or(self.0.get("en"));
        text.cloned().unwrap_or_default()
    }
}

/// One Markdown file of a lesson or a question.
pub(super) struct Translation {
    pub language: Language,
    pub source: String,
    pub lesson: Lesson,
}

/// A lesson or a question in all its languages.
pub(super) struct LessonDocument {
    /// The name of its folder.
    pub name: String,
    /// The path of its folder: `lessons/keys`.
    pub folder: String,
    /// English comes first.
    translations: Vec<Translation>,
}

impl LessonDocument {
    fn read(parent: &str, name: &str, files: &Files) -> Result<LessonDocument, String> {
        let folder = format!("{parent}/{name}");
        let mut translations = Vec::new();
        for language in Language::ALL {
            let path = format!("{folder}/{}.md", language.code());
            let Some(source) = files.get(&path).cloned() else {
                if language == Language::English {
                    return Err(format!(
                        "{path} is missing. Add it, or remove {name} from the list in {parent}/."
                    ));
                }
                continue;
            };
            let lesson = Lesson::parse(&source).map_err(|errors| errors.render(&path))?;
            translations.push(Translation {
                language,
                source,
                lesson,
            });
        }
        Ok(LessonDocument {
            name: name.to_owned(),
            folder,
            translations,
        })
    }

    /// Returns the file in the current language, or else the English one.
    pub fn translation(&self) -> &Translation {
        let current = self
            .translations
            .iter()
            .find(|file| file.language == language());
        current.unwrap_or(&self.translations[0])
    }

    pub fn lesson(&self) -> &Lesson {
        &self.translation().lesson
    }

    pub fn title(&self) -> String {
        self.lesson().title.clone()
    }

    /// Returns the `lang` attribute for its text, if that is not in the current language.
    pub fn fallback_lang_tag(&self) -> Option<&'static str> {
        let actual = self.translation().language;
        (actual != language()).then(|| actual.tag())
    }

    /// Returns the size of its first cluster.
    pub fn member_count(&self) -> usize {
        self.translations[0].lesson.script.start.options.members
    }
}

/// An entry of `questions.json`. `docs/lessons.md` describes the fields.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct FaqConfig {
    name: String,
    moment: usize,
    #[serde(default)]
    pub related: Vec<String>,
    #[serde(default)]
    pub words: Vec<String>,
    pub lesson: Option<String>,
    pub client: Option<LocalizedText>,
    #[serde(default)]
    pub ports: bool,
    #[serde(default)]
    pub shop: bool,
}

pub(super) struct FaqQuestion {
    pub config: FaqConfig,
    pub document: LessonDocument,
    /// One scene for each of the first steps. The other steps are only read.
    pub scenes: Vec<Scene>,
    /// The index of the scene whose end the page shows first.
    pub initial_scene: usize,
    /// The URL fragment of the run at that moment.
    pub run_fragment: String,
}

impl FaqQuestion {
    fn read(config: FaqConfig, files: &Files) -> Result<FaqQuestion, String> {
        let document = LessonDocument::read("questions", &config.name, files)?;
        let folder = &document.folder;
        for Translation {
            language, lesson, ..
        } in &document.translations
        {
            let lints = [
                lint_faq(lesson),
                compare_translation(lesson, &document.translations[0].lesson),
            ];
            if let Some(lint) = lints.iter().flatten().next() {
                return Err(format!(
                    "{folder}/{}.md:{}: {}",
                    language.code(),
                    lint.line,
                    lint.message
                ));
            }
        }
        let rows = animation_rows(&document.translations[0].lesson)
            .map_err(|failure| format!("{folder}/en.md does not play: {failure}"))?;
        let scenes = scenes::parse(&rows)
            .map_err(|row| format!("{folder}: the FAQ cannot show this event: {row}"))?;
        let initial_scene = config.moment.wrapping_sub(1);
        let run_fragment = scenes.get(initial_scene).and_then(|scene| scene.run_fragment.clone()).ok_or_else(|| {
            let (name, count) = (&config.name, scenes.len());
            format!("{QUESTIONS_PATH}: set \"moment\" of {name} to a step from 1 to {count} whose run fits into a link.")
        })?;
        let mut clients = scenes
            .iter()
            .flat_map(|scene| scene.end_state.clients.keys());
        if let Some(client) = clients.find(|name| !["A", "B"].contains(&name.as_str())) {
            return Err(format!(
                "{folder}: the picture has no room for client {client}. Use only A and B."
            ));
        }
        Ok(FaqQuestion {
            config,
            document,
            scenes,
            initial_scene,
            run_fragment,
        })
    }

    /// Returns the state that the page shows first.
    pub fn initial_state(&self) -> &ClusterState {
        &self.scenes[self.initial_scene].end_state
    }
}

/// A group of `course.json` or `questions.json`.
#[derive(Deserialize)]
pub(super) struct Group<T> {
    pub title: LocalizedText,
    #[serde(alias = "lessons", alias = "questions")]
    pub items: Vec<T>,
}

pub(super) struct SiteContent {
    /// The last group has the puzzles.
    pub course: Vec<Group<LessonDocument>>,
    pub faq: Vec<Group<FaqQuestion>>,
}

impl SiteContent {
    pub fn read(files: &Files) -> Result<SiteContent, String> {
        let content = SiteContent {
            course: read_groups(COURSE_PATH, files, |name: String| {
                LessonDocument::read("lessons", &name, files)
            })?,
            faq: read_groups(QUESTIONS_PATH, files, |config| {
                FaqQuestion::read(config, files)
            })?,
        };
        content
            .check_references(files)
            .map_err(|error| format!("{QUESTIONS_PATH}: {error}"))?;
        Ok(content)
    }

    fn check_references(&self, files: &Files) -> Result<(), String> {
        let mut folders = files
            .keys()
            .filter_map(|path| Some(path.strip_prefix("questions/")?.split_once('/')?.0));
        if let Some(folder) = folders.find(|name| self.find_question(name).is_none()) {
            return Err(format!("questions/{folder} is in no group."));
        }
        for FaqQuestion { config, .. } in self.questions() {
            if let Some(other) = config
                .related
                .iter()
                .find(|name| self.find_question(name).is_none())
            {
                return Err(format!(
                    "{} is related to {other}, which is not a question.",
                    config.name
                ));
            }
            if let Some(target) = config
                .lesson
                .as_ref()
                .filter(|target| self.find_lesson(target).is_none())
            {
                return Err(format!(
                    "{} links to {target}, which is not a lesson.",
                    config.name
                ));
            }
        }
        Ok(())
    }

    pub fn lessons(&self) -> impl Iterator<Item = &LessonDocument> {
        self.course.iter().flat_map(|group| &group.items)
    }

    pub fn questions(&self) -> impl Iterator<Item = &FaqQuestion> {
        self.faq.iter().flat_map(|group| &group.items)
    }

    pub fn first_lesson(&self) -> &LessonDocument {
        &self.course[0].items[0]
    }

    /// Finds a lesson by its name, which URL parameters may follow: `keys&step=2`.
    pub fn find_lesson(&self, target: &str) -> Option<&LessonDocument> {
        self.lessons()
            .find(|lesson| target.split('&').next() == Some(&lesson.name))
    }

    pub fn find_question(&self, name: &str) -> Option<&FaqQuestion> {
        self.questions()
            .find(|question| question.config.name == name)
    }
}

/// Reads a list of groups. Neither the list nor a group can be empty.
fn read_groups<E: DeserializeOwned, T>(
    path: &str,
    files: &Files,
    read: impl Fn(E) -> Result<T, String>,
) -> Result<Vec<Group<T>>, String> {
    let text = files
        .get(path)
        .ok_or_else(|| format!("{path} is missing."))?;
    let groups: Vec<Group<E>> = serde_json::from_str(text)
        .map_err(|error| format!("{path}: {error}. docs/lessons.md has an example."))?;
    if groups.is_empty() || groups.iter().any(|group| group.items.is_empty()) {
        return Err(format!(
            "{path} needs at least one group, and at least one item in each."
        ));
    }
    let groups = groups.into_iter().map(|Group { title, items }| {
        let items = items.into_iter().map(&read).collect::<Result<_, _>>()?;
        Ok(Group { title, items })
    });
    groups.collect()
}
