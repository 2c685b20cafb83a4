//! Preferences that the browser stores: theme, language, open parts, progress in the lessons.

use crate::ui::browser::{
    Listener, find, is_framed, mark_root, media_matches, recall, remember, window, write,
};
use crate::ui::layout;
use crate::ui::pages::{Page, chunks};
use crate::ui::run::{Chunk, Request, ViewId};
use crate::ui::tools::Message;
use crate::ui::tools::lesson::{Met, Progress};
use crate::words::{Key, Language, key, language, tr};
use std::borrow::Cow;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Event;

/// The storage keys.
const THEME: &str = "quorum.theme";
const LANGUAGE: &str = "quorum.language";
const SIDEBAR: &str = "quorum.left";
const LOG: &str = "quorum.log";
const INSPECTOR: &str = "quorum.inspector";
const LESSONS: &str = "quorum.lessons";
const MARKS: &str = "quorum.marks";
const OWN_LESSON: &str = "quorum.own-lesson";
const TOUR: &str = "quorum.tour";
/// Windows with room for more tools beside the stage.
const ROOMY: &str = "(min-width: 75em) and (min-height: 38.75em)";
/// Windows in which closing the logs is a preference, and not a matter of room.
const HIGH: &str = "(min-width: 55em) and (min-height: 38.75em)";
/// Windows with room for only one panel at a time: phones, upright or sideways.
const PHONE: &str = "(width < 37.5em), (height < 30em)";
/// The texts of the crash message. They are written in advance, since a crashed program cannot write them.
const CRASH_TEXTS: [(&str, Key); 5] = [
    ("#broken h2", key!("broken.title")),
    ("#broken p", key!("broken.text")),
    ("#broken-save", key!("broken.save")),
    ("#broken-reload", key!("broken.reload")),
    ("#broken-anew", key!("broken.anew")),
];

/// Whether there is room for more tools beside the stage.
pub fn is_roomy() -> bool {
    media_matches(ROOMY) && !is_framed()
}

/// Whether there is room for only one panel at a time.
pub fn is_phone() -> bool {
    media_matches(PHONE)
}

/// An attribute of `<html>`, which `index.html` sets from the address and from the stored preferences.
fn marked(name: &str) -> Option<String> {
    find("html")?.get_attribute(name)
}

/// Whether the dark theme is shown.
fn looks_dark() -> bool {
    match marked("data-theme") {
        Some(theme) => theme == "dark",
        None => media_matches("(prefers-color-scheme: dark)"),
    }
}

/// Restores what was chosen at earlier visits. Parts open again if they have room beside the stage.
pub fn restore(page: &mut Page) {
    page.dark = looks_dark();
    let was_open = |name| stands(name) && recall(name).is_some_and(|before| before == "open");
    page.layout.sidebar_open = was_open(SIDEBAR);
    page.layout.log_stands = !stands(LOG) || recall(LOG).is_none_or(|before| before != "closed");
    page.layout.inspector_stands = was_open(INSPECTOR);
    let lesson = &mut page.tools.lesson;
    lesson.progress = Progress::from_text(&recall(LESSONS).unwrap_or_default());
    lesson.met = Met::from_text(&recall(MARKS).unwrap_or_default());
    lesson.own = recall(OWN_LESSON).map(Into::into);
}

/// Whether a preference is stored in this window. A tool without room of its own, as a drawer or a sheet, is open only
/// for a moment.
fn stands(name: &str) -> bool {
    match name {
        LOG => media_matches(HIGH) && !is_framed(),
        SIDEBAR | INSPECTOR => is_roomy(),
        _ => true,
    }
}

pub fn has_finished_tour() -> bool {
    recall(TOUR).is_some()
}

/// Returns the language that `<html>` names. The home page's language button changes it.
pub fn marked_language() -> Option<Language> {
    Language::of_tag(&marked("lang")?)
}

/// Sets the language that was chosen, or else that of the browser.
pub fn speak_first() {
    // The translations are missing only if the language was switched during the start. `mark_language` switches it back.
    if let Some(language) = marked_language().filter(|_| Chunk::Translations.is_loaded()) {
        chunks::translations::speak(language);
    }
    mark_language();
}

fn mark_language() {
    mark_root("lang", language().tag());
    CRASH_TEXTS
        .iter()
        .for_each(|(selector, text)| write(selector, tr(*text)));
}

/// The preferences as the browser stores them: the key of each, and its text.
type Texts = [(&'static str, Cow<'static, str>); 9];

fn texts(page: &Page) -> Texts {
    let (layout, lesson) = (&page.layout, &page.tools.lesson);
    let open = |is_open| if is_open { "open" } else { "closed" }.into();
    let shows_lesson = layout.sidebar == ViewId::Lesson;
    [
        (THEME, if page.dark { "dark" } else { "light" }.into()),
        (LANGUAGE, language().tag().into()),
        (SIDEBAR, open(layout.sidebar_open && !shows_lesson)),
        (LOG, open(layout.log_stands)),
        (INSPECTOR, open(layout.inspector_stands)),
        (LESSONS, lesson.progress.to_string().into()),
        (
            TOUR,
            if page.tools.playground.has_finished_tour {
                "done"
            } else {
                ""
            }
            .into(),
        ),
        (MARKS, lesson.met.to_text().into()),
        (
            OWN_LESSON,
            String::from(lesson.own.as_deref().unwrap_or_default()).into(),
        ),
    ]
}

/// Stores the preferences that somebody changes.
#[derive(Default)]
pub struct Keeper {
    texts: Texts,
    /// Whether the page takes its theme for the dark one.
    dark: Rc<Cell<bool>>,
    _theme: Option<Listener>,
}

impl Keeper {
    pub fn new(page: &Page) -> Keeper {
        let dark = Rc::new(Cell::new(page.dark));
        let believed = dark.clone();
        // `start/follow.js` sends this when the system or the page around a frame has changed the theme.
        let theme = Listener::new(&window(), "quorum-theme", move |_: Event| {
            if believed.get() != looks_dark() {
                Message::callback().emit(layout::Message::ToggleTheme.into());
            }
        });
        Keeper {
            texts: texts(page),
            dark,
            _theme: Some(theme),
        }
    }

    /// Stores what has changed since the last call. Returns whether the language has.
    pub fn remember_changes(&mut self, page: &Page) -> bool {
        self.dark.set(page.dark);
        let before = std::mem::replace(&mut self.texts, texts(page));
        let changes = self.texts.iter().zip(before);
        let changes = changes.filter(|(now, before)| *now != before && stands(now.0));
        let mut speaks = false;
        for ((name, text), _) in changes {
            // A theme that is shown already is nobody's choice: the page has only learnt of it.
            if *name == THEME && page.dark == looks_dark() {
                continue;
            }
            remember(name, text);
            match *name {
                THEME => mark_root("data-theme", text),
                LANGUAGE => {
                    mark_language();
                    speaks = true;
                }
                _ => {}
            }
        }
        speaks
    }
}
