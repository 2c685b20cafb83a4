//! The course and the FAQ, parsed from the files of `lessons/` and `questions/` and checked for consistency.

use quorum_lesson_view::{ClusterState, FaqScene, faq_scenes, lint_faq};
use quorum_lessons::{Lesson, compare_translation};
use quorum_words::{Language, language};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;

/// File contents by path.
pub(super) type Files = BTreeMap<String, String>;

const COURSE_PATH: &str = "lessons/course.json";
const QUESTIONS_PATH: &str = "questions/questions.json";

/// Translations of one text, keyed by language code.
#[derive(Deserialize)]
pub(super) struct LocalizedText(BTreeMap<String, String>);

impl LocalizedText {
    /// Returns the text in the current language, or else in English.
    pub(crate) fn get(&self) -> String {
        let text = self.0.get(language().code()).or(self.0.get("en"));
        text.cloned().unwrap_or_default()
    }
}

/// One language's Markdown file of a lesson or FAQ question.
pub(super) struct Translation {
    pub language: Language,
    pub source: String,
    pub lesson: Lesson,
}

/// A lesson or FAQ question with all its translations.
pub(super) struct LessonDocument {
    /// The folder name, such as `keys`.
    pub name: String,
    /// The folder path, such as `lessons/keys`.
    pub source_path: String,
    /// The available translations, English first.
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
            source_path: folder,
            translations,
        })
    }

    /// Returns the file in the current language, or else the English one.
    pub(crate) fn current_translation(&self) -> &Translation {
        let mut files = self.translations.iter();
        let current = files.find(|file| file.language == language());
        current.unwrap_or(&self.translations[0])
    }

    pub(crate) fn lesson(&self) -> &Lesson {
        &self.current_translation().lesson
    }

    pub(crate) fn title(&self) -> String {
        self.lesson().title.clone()
    }

    /// Returns the `lang` attribute for the document's text if it falls back to English, otherwise `None`.
    pub(crate) fn fallback_lang_tag(&self) -> Option<&'static str> {
        let actual = self.current_translation().language;
        (actual != language()).then(|| actual.tag())
    }

    /// Returns the number of members in the lesson's initial cluster.
    pub(crate) fn member_count(&self) -> usize {
        self.translations[0].lesson.script.start.options.members
    }
}

/// An entry of `questions.json`. `docs/lessons.md` describes the fields.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct QuestionConfig {
    name: String,
    /// The one-based number of a step in the answer's animation. Until the animation plays, the page shows the cluster
    /// as it is at the end of that step.
    #[serde(rename = "moment")]
    initial_step: usize,
    #[serde(default)]
    pub related: Vec<String>,
    /// Search keywords for all languages: English terms and error messages.
    #[serde(default)]
    #[serde(rename = "words")]
    pub keywords: Vec<String>,
    /// More search keywords, by language code.
    #[serde(default, rename = "translatedWords")]
    pub translated_keywords: BTreeMap<String, Vec<String>>,
    pub lesson: Option<String>,
    pub client: Option<LocalizedText>,
    #[serde(default)]
    #[serde(rename = "ports")]
    pub shows_ports: bool,
    /// Whether to show a static diagram of the Kubernetes demo instead of an animation.
    #[serde(default)]
    #[serde(rename = "shop")]
    pub shows_kubernetes_demo: bool,
    /// Whether the home page lists the question.
    #[serde(default)]
    #[serde(rename = "home")]
    pub is_on_home_page: bool,
}

pub(super) struct FaqQuestion {
    pub config: QuestionConfig,
    pub document: LessonDocument,
    /// The scenes of the answer's animation: `scenes[i]` illustrates step `i` of the answer. Later steps are text only.
    pub scenes: Vec<FaqScene>,
    /// The index of the scene whose end state the page shows first.
    pub initial_scene_index: usize,
    /// The URL fragment that opens the simulation run in the app, at the end of `scenes[initial_scene_index]`.
    pub run_fragment: String,
}

impl FaqQuestion {
    fn read(config: QuestionConfig, files: &Files) -> Result<FaqQuestion, String> {
        let document = LessonDocument::read("questions", &config.name, files)?;
        let folder = &document.source_path;
        let english = &document.translations[0].lesson;
        for file in &document.translations {
            let (lesson, code) = (&file.lesson, file.language.code());
            let lints = [lint_faq(lesson), compare_translation(lesson, english)];
            if let Some(lint) = lints.iter().flatten().next() {
                let (line, message) = (lint.line, &lint.message);
                return Err(format!("{folder}/{code}.md:{line}: {message}"));
            }
        }
        let scenes = faq_scenes(english)
            .map_err(|failure| format!("{folder}/en.md does not play: {failure}"))?;
        let initial_scene = config.initial_step.wrapping_sub(1);
        let run_fragment = scenes.get(initial_scene).and_then(|scene| scene.run_fragment.clone()).ok_or_else(|| {
            let (name, count) = (&config.name, scenes.len());
            format!("{QUESTIONS_PATH}: set \"moment\" of {name} to a step from 1 to {count} whose run fits into a link.")
        })?;
        let states = scenes.iter().map(|scene| &scene.end_state);
        let mut clients = states.flat_map(|state| state.clients.keys());
        if let Some(client) = clients.find(|name| !["A", "B"].contains(&name.as_str())) {
            return Err(format!(
                "{folder}: the picture has no room for client {client}. Use only A and B."
            ));
        }
        Ok(FaqQuestion {
            config,
            document,
            scenes,
            initial_scene_index: initial_scene,
            run_fragment,
        })
    }

    /// Returns the key of the script's `put` commands, unless they have several. The scenes contain only the values.
    pub(crate) fn written_key(&self) -> Option<&str> {
        let lines = self.document.current_translation().source.lines();
        let mut keys = lines.filter_map(|line| line.strip_prefix("put ")?.split(' ').next());
        keys.next().filter(|first| keys.all(|key| key == *first))
    }

    /// Returns the cluster state that the page shows before the animation plays.
    pub(crate) fn initial_state(&self) -> &ClusterState {
        &self.scenes[self.initial_scene_index].end_state
    }
}

/// A titled group of lessons in `course.json`, or of questions in `questions.json`.
#[derive(Deserialize)]
pub(super) struct Group<T> {
    pub title: LocalizedText,
    /// The line below the title of a course part.
    pub description: Option<LocalizedText>,
    #[serde(alias = "lessons", alias = "questions")]
    pub items: Vec<T>,
}

pub(super) struct SiteContent {
    /// The parts of the course. If there are several groups, the last one holds the puzzles.
    pub course: Vec<Group<LessonDocument>>,
    pub faq: Vec<Group<FaqQuestion>>,
}

impl SiteContent {
    pub(crate) fn read(files: &Files) -> Result<SiteContent, String> {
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
            let (name, mut related) = (&config.name, config.related.iter());
            if let Some(other) = related.find(|other| self.find_question(other).is_none()) {
                return Err(format!(
                    "{name} is related to {other}, which is not a question."
                ));
            }
            if let Some(target) = &config.lesson
                && self.find_lesson(target).is_none()
            {
                return Err(format!("{name} links to {target}, which is not a lesson."));
            }
        }
        Ok(())
    }

    pub(crate) fn lessons(&self) -> impl Iterator<Item = &LessonDocument> {
        self.course.iter().flat_map(|group| &group.items)
    }

    /// Returns the parts of the course, without the puzzles.
    pub(crate) fn parts(&self) -> &[Group<LessonDocument>] {
        &self.course[..self.course.len() - usize::from(self.puzzles().is_some())]
    }

    pub(crate) fn puzzles(&self) -> Option<&Group<LessonDocument>> {
        self.course[1..].last()
    }

    pub(crate) fn questions(&self) -> impl Iterator<Item = &FaqQuestion> {
        self.faq.iter().flat_map(|group| &group.items)
    }

    pub(crate) fn first_lesson(&self) -> &LessonDocument {
        &self.course[0].items[0]
    }

    /// Finds a lesson by name, ignoring any URL parameters after it, as in `keys&step=2`.
    pub(crate) fn find_lesson(&self, target: &str) -> Option<&LessonDocument> {
        self.lessons()
            .find(|lesson| target.split('&').next() == Some(&lesson.name))
    }

    pub(crate) fn find_question(&self, name: &str) -> Option<&FaqQuestion> {
        self.questions()
            .find(|question| question.config.name == name)
    }
}

/// Parses the JSON list of groups at `path`, loading each item with `read`. Fails if the list or a group is empty.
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
    let groups = groups.into_iter().map(|group| {
        let items = group.items.into_iter().map(&read);
        Ok(Group {
            title: group.title,
            description: group.description,
            items: items.collect::<Result<_, _>>()?,
        })
    });
    groups.collect()
}
