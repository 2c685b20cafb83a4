//! Links that hold a whole lesson: `#l=…`. They need no file on a server. `docs/lessons.md` describes the format.

use quorum_base::{Localize, Phrase, impl_localized_display, phrase};
use quorum_timeline::{MAX_LINK, OpenError, link_codec};
use thiserror::Error;
use xxhash_rust::xxh3::xxh3_64;

/// The key of a lesson in the fragment of a link.
const FRAGMENT_KEY: &str = "l=";

/// The names of lessons that are on no server begin like this.
const NAME_PREFIX: &str = "own-";

/// Separates the texts. None of them contains it.
const SEPARATOR: char = '\0';

/// A lesson that is shared: its text, or one for each language.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SharedLesson(Vec<(String, String)>);

/// Why a lesson does not fit into a link, or a link cannot be read.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub enum LessonLinkError {
    /// A part of the link is missing or changed.
    Damaged,
    /// A later version wrote the link.
    Newer,
    /// The link would have this many characters.
    TooLong(usize),
}

impl Localize for LessonLinkError {
    fn phrase(&self) -> Phrase {
        match self {
            LessonLinkError::Damaged => phrase!(
                "error.lesson-damaged",
                "this lesson link is incomplete or corrupt; copy the whole link again"
            ),
            LessonLinkError::Newer => phrase!(
                "error.lesson-newer",
                "this lesson needs a newer version of Quorum; reload this page to update"
            ),
            LessonLinkError::TooLong(n) => quorum_words::lesson_link_too_long(*n, MAX_LINK),
        }
    }
}

impl_localized_display!(LessonLinkError);

impl SharedLesson {
    /// A lesson in one language, whichever that is.
    pub fn new(text: &str) -> SharedLesson {
        SharedLesson(vec![(String::new(), text.replace(SEPARATOR, ""))])
    }

    /// A lesson in several languages: pairs of a language code and a text.
    pub fn translated<'a>(texts: impl IntoIterator<Item = (&'a str, &'a str)>) -> SharedLesson {
        let texts = texts.into_iter();
        SharedLesson(
            texts
                .map(|(code, text)| (code.to_owned(), text.replace(SEPARATOR, "")))
                .collect(),
        )
    }

    /// Reads a lesson from a whole link, or from the part behind its `#`. `None` if the link holds no lesson.
    pub fn from_link(link: &str) -> Option<Result<SharedLesson, LessonLinkError>> {
        let fragment = link.rsplit_once('#').map_or(link, |(_, fragment)| fragment);
        let mut fields = fragment.trim().split('&');
        let encoded = fields.find_map(|field| field.strip_prefix(FRAGMENT_KEY))?;
        Some(SharedLesson::decode(encoded))
    }

    fn decode(encoded: &str) -> Result<SharedLesson, LessonLinkError> {
        let body = link_codec::read(encoded).map_err(|error| match error {
            OpenError::Newer(_) => LessonLinkError::Newer,
            _ => LessonLinkError::Damaged,
        })?;
        let body = String::from_utf8(body).map_err(|_| LessonLinkError::Damaged)?;
        let parts: Vec<&str> = body.split(SEPARATOR).collect();
        match &parts[..] {
            [text] => Ok(SharedLesson::new(text)),
            parts if parts.len() % 2 == 0 => Ok(SharedLesson::translated(
                parts.chunks(2).map(|pair| (pair[0], pair[1])),
            )),
            _ => Err(LessonLinkError::Damaged),
        }
    }

    fn payload(&self) -> String {
        match &self.0[..] {
            [(_, text)] => text.clone(),
            texts => {
                let parts = texts.iter().flat_map(|(code, text)| [&code[..], &text[..]]);
                parts.collect::<Vec<_>>().join("\0")
            }
        }
    }

    /// The end of a link that holds the lesson: `#l=…`. Other programs may refuse to pass it on if it is too long.
    pub fn to_link(&self) -> String {
        format!(
            "#{FRAGMENT_KEY}{}",
            link_codec::write(self.payload().as_bytes())
        )
    }

    /// A name for a lesson that has no address. Stored progress and proofs use it. It is made from the text, so other
    /// lessons have other names.
    pub fn name(&self) -> String {
        format!(
            "{NAME_PREFIX}{:08x}",
            xxh3_64(self.payload().as_bytes()) as u32
        )
    }

    /// Whether this is such a name.
    pub fn is_generated_name(name: &str) -> bool {
        name.starts_with(NAME_PREFIX)
    }

    /// The text in a language, else in English, else in the first language that there is.
    pub fn in_language(&self, code: &str) -> &str {
        let find = |code: &str| self.0.iter().find(|(other, _)| other == code);
        let found = find(code).or_else(|| find("en")).or(self.0.first());
        found.map_or("", |(_, text)| text)
    }

    /// The lesson as files: their names and contents. The page can open them together.
    pub fn files(&self) -> impl Iterator<Item = (String, String)> {
        let name = |code: &str| match code {
            "" => "lesson.md".to_owned(),
            code => format!("{code}.md"),
        };
        self.0
            .iter()
            .map(move |(code, text)| (name(code), text.clone()))
    }
}
