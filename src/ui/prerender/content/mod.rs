//! The course and the FAQ, parsed from the files of `lessons/` and `questions/` and checked for consistency.

use crate::lessons::{Lesson, compare_translation};
use crate::view::lesson::{animation_rows, lint_faq};
use crate::words::{Language, language};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;

mod story;

pub(super) use story::{Event, Member, Message, Outcome, Role, Scene, State, Trouble};

/// File contents by path.
pub(super) type Files = BTreeMap<String, String>;

const COURSE: &str = "lessons/course.json";
const QUESTIONS: &str = "questions/questions.json";

/// A text by language code.
#[derive(Deserialize)]
pub(super) struct Localized(BTreeMap<String, String>);

impl Localized {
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
pub(super) struct Document {
    /// The name of its folder.
    pub name: String,
    /// The path of its folder: `lessons/keys`.
    pub folder: String,
    /// English comes first.
    translations: Vec<Translation>,
}

impl Document {
    fn read(parent: &str, name: &str, files: &Files) -> Result<Document, String> {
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
        Ok(Document {
            name: name.to_owned(),
            folder,
            translations,
        })
    }

    /// Returns the file in the current language, or else the English one.
    pub fn translation(&self) -> &Translation {
        let own = self
            .translations
            .iter()
            .find(|it| it.language == language());
        own.unwrap_or(&self.translations[0])
    }

    pub fn lesson(&self) -> &Lesson {
        &self.translation().lesson
    }

    pub fn title(&self) -> String {
        self.lesson().title.clone()
    }

    /// Returns the `lang` attribute for its text, if that is not in the current language.
    pub fn foreign_tag(&self) -> Option<&'static str> {
        let own = self.translation().language;
        (own != language()).then(|| own.tag())
    }

    /// Returns the size of its first cluster.
    pub fn members(&self) -> usize {
        self.translations[0].lesson.script.start.options.members
    }
}

/// An entry of `questions.json`. `docs/lessons.md` describes the fields.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Entry {
    name: String,
    moment: usize,
    #[serde(default)]
    pub related: Vec<String>,
    #[serde(default)]
    pub words: Vec<String>,
    pub lesson: Option<String>,
    pub client: Option<Localized>,
    #[serde(default)]
    pub ports: bool,
    #[serde(default)]
    pub shop: bool,
}

pub(super) struct Question {
    pub entry: Entry,
    pub document: Document,
    /// One scene for each of the first steps. The other steps are only read.
    pub scenes: Vec<Scene>,
    /// The index of the scene whose end the page shows first.
    pub moment: usize,
    /// The URL fragment of the run at that moment.
    pub link: String,
}

impl Question {
    fn read(entry: Entry, files: &Files) -> Result<Question, String> {
        let document = Document::read("questions", &entry.name, files)?;
        let folder = &document.folder;
        for Translation {
            language, lesson, ..
        } in &document.translations
        {
            let flaws = [
                lint_faq(lesson),
                compare_translation(lesson, &document.translations[0].lesson),
            ];
            if let Some(flaw) = flaws.iter().flatten().next() {
                return Err(format!(
                    "{folder}/{}.md:{}: {}",
                    language.code(),
                    flaw.line,
                    flaw.message
                ));
            }
        }
        let rows = animation_rows(&document.translations[0].lesson)
            .map_err(|failure| format!("{folder}/en.md does not play: {failure}"))?;
        let scenes = story::parse(&rows)
            .map_err(|row| format!("{folder}: the FAQ cannot show this event: {row}"))?;
        let moment = entry.moment.wrapping_sub(1);
        let link = scenes.get(moment).and_then(|scene| scene.link.clone()).ok_or_else(|| {
            let (name, count) = (&entry.name, scenes.len());
            format!("{QUESTIONS}: set \"moment\" of {name} to a step from 1 to {count} whose run fits into a link.")
        })?;
        let mut clients = scenes.iter().flat_map(|scene| scene.end.clients.keys());
        if let Some(client) = clients.find(|name| !["A", "B"].contains(&name.as_str())) {
            return Err(format!(
                "{folder}: the picture has no room for client {client}. Use only A and B."
            ));
        }
        Ok(Question {
            entry,
            document,
            scenes,
            moment,
            link,
        })
    }

    /// Returns the state that the page shows first.
    pub fn key_state(&self) -> &State {
        &self.scenes[self.moment].end
    }
}

/// A group of `course.json` or `questions.json`.
#[derive(Deserialize)]
pub(super) struct Group<T> {
    pub title: Localized,
    #[serde(alias = "lessons", alias = "questions")]
    pub items: Vec<T>,
}

pub(super) struct Content {
    /// The last group has the puzzles.
    pub course: Vec<Group<Document>>,
    pub faq: Vec<Group<Question>>,
}

impl Content {
    pub fn read(files: &Files) -> Result<Content, String> {
        let content = Content {
            course: read_groups(COURSE, files, |name: String| {
                Document::read("lessons", &name, files)
            })?,
            faq: read_groups(QUESTIONS, files, |entry| Question::read(entry, files))?,
        };
        content
            .check_references(files)
            .map_err(|error| format!("{QUESTIONS}: {error}"))?;
        Ok(content)
    }

    fn check_references(&self, files: &Files) -> Result<(), String> {
        let mut folders = files
            .keys()
            .filter_map(|path| Some(path.strip_prefix("questions/")?.split_once('/')?.0));
        if let Some(folder) = folders.find(|name| self.question(name).is_none()) {
            return Err(format!("questions/{folder} is in no group."));
        }
        for Question { entry, .. } in self.questions() {
            if let Some(other) = entry
                .related
                .iter()
                .find(|name| self.question(name).is_none())
            {
                return Err(format!(
                    "{} is related to {other}, which is not a question.",
                    entry.name
                ));
            }
            if let Some(target) = entry
                .lesson
                .as_ref()
                .filter(|target| self.lesson(target).is_none())
            {
                return Err(format!(
                    "{} links to {target}, which is not a lesson.",
                    entry.name
                ));
            }
        }
        Ok(())
    }

    pub fn lessons(&self) -> impl Iterator<Item = &Document> {
        self.course.iter().flat_map(|group| &group.items)
    }

    pub fn questions(&self) -> impl Iterator<Item = &Question> {
        self.faq.iter().flat_map(|group| &group.items)
    }

    pub fn first_lesson(&self) -> &Document {
        &self.course[0].items[0]
    }

    /// Finds a lesson by its name, which URL parameters may follow: `keys&step=2`.
    pub fn lesson(&self, target: &str) -> Option<&Document> {
        self.lessons()
            .find(|lesson| target.split('&').next() == Some(&lesson.name))
    }

    pub fn question(&self, name: &str) -> Option<&Question> {
        self.questions()
            .find(|question| question.entry.name == name)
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
