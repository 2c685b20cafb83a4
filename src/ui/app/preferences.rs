//! Preferences that the browser stores: theme, language, open parts, progress in the lessons.

use crate::ui::browser::{
    Listener, is_in_iframe, load_local, media_matches, query_selector, save_local,
    set_root_attribute, set_text_content, window,
};
use crate::ui::layout;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::{Chunk, Dispatch, ViewId};
use crate::ui::tools::Message;
use crate::ui::tools::lesson::{CourseProgress, KnownSymbols};
use crate::words::{Key, Language, key, language, tr};
use std::borrow::Cow;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Event;

/// The storage keys.
const THEME_KEY: &str = "quorum.theme";
const LANGUAGE_KEY: &str = "quorum.language";
const SIDEBAR_KEY: &str = "quorum.left";
const LOG_OPEN_KEY: &str = "quorum.log";
const INSPECTOR_KEY: &str = "quorum.inspector";
const PROGRESS_KEY: &str = "quorum.lessons";
const SEEN_SYMBOLS_KEY: &str = "quorum.marks";
const CUSTOM_LESSON_KEY: &str = "quorum.own-lesson";
const TOUR_KEY: &str = "quorum.tour";
/// Windows with room for more tools beside the stage.
const DESKTOP_QUERY: &str = "(min-width: 75em) and (min-height: 38.75em)";
/// Windows in which closing the logs is a preference, and not a matter of room.
const TABLET_QUERY: &str = "(min-width: 55em) and (min-height: 38.75em)";
/// Windows with room for only one panel at a time: phones, upright or sideways.
const PHONE_QUERY: &str = "(width < 37.5em), (height < 30em)";
/// The texts of the crash message. They are written in advance, since a crashed program cannot write them.
const CRASH_TEXTS: [(&str, Key); 5] = [
    ("#broken h2", key!("broken.title")),
    ("#broken p", key!("broken.text")),
    ("#broken-save", key!("broken.save")),
    ("#broken-reload", key!("broken.reload")),
    ("#broken-anew", key!("broken.anew")),
];

/// Whether there is room for more tools beside the stage.
pub fn is_desktop() -> bool {
    media_matches(DESKTOP_QUERY) && !is_in_iframe()
}

/// Whether there is room for only one panel at a time.
pub fn is_phone() -> bool {
    media_matches(PHONE_QUERY)
}

/// An attribute of `<html>`, which `index.html` sets from the address and from the stored preferences.
fn root_attribute(name: &str) -> Option<String> {
    query_selector("html")?.get_attribute(name)
}

/// Whether the dark theme is shown.
fn is_dark_theme() -> bool {
    match root_attribute("data-theme") {
        Some(theme) => theme == "dark",
        None => media_matches("(prefers-color-scheme: dark)"),
    }
}

/// Restores what was chosen at earlier visits. Parts open again if they have room beside the stage.
pub fn restore(page: &mut Page) {
    page.is_dark = is_dark_theme();
    let was_open =
        |name| should_persist(name) && load_local(name).is_some_and(|value| value == "open");
    page.layout.sidebar_open = was_open(SIDEBAR_KEY);
    page.layout.log_open = !should_persist(LOG_OPEN_KEY)
        || load_local(LOG_OPEN_KEY).is_none_or(|value| value != "closed");
    page.layout.inspector_open = was_open(INSPECTOR_KEY);
    let lesson = &mut page.tools.lesson;
    lesson.progress = CourseProgress::from_text(&load_local(PROGRESS_KEY).unwrap_or_default());
    lesson.symbols = KnownSymbols::from_text(&load_local(SEEN_SYMBOLS_KEY).unwrap_or_default());
    lesson.draft = load_local(CUSTOM_LESSON_KEY).map(Into::into);
}

/// Whether a preference is stored in this window. A tool without room of its own, as a drawer or a sheet, is open only
/// for a moment.
fn should_persist(name: &str) -> bool {
    match name {
        LOG_OPEN_KEY => media_matches(TABLET_QUERY) && !is_in_iframe(),
        SIDEBAR_KEY | INSPECTOR_KEY => is_desktop(),
        _ => true,
    }
}

pub fn has_finished_tour() -> bool {
    load_local(TOUR_KEY).is_some()
}

/// Returns the language that `<html>` names. The home page's language button changes it.
pub fn document_language() -> Option<Language> {
    Language::of_tag(&root_attribute("lang")?)
}

/// Sets the language that was chosen, or else that of the browser.
pub fn init_language() {
    // The translations are missing only if the language was switched during the start. `set_document_language` switches it back.
    if let Some(language) = document_language().filter(|_| Chunk::Translations.is_loaded()) {
        chunks::translations::set_language(language);
    }
    set_document_language();
}

fn set_document_language() {
    set_root_attribute("lang", language().tag());
    CRASH_TEXTS
        .iter()
        .for_each(|(selector, text)| set_text_content(selector, tr(*text)));
}

/// The preferences as the browser stores them: the key of each, and its text.
type StorageEntries = [(&'static str, Cow<'static, str>); 9];

fn storage_entries(page: &Page) -> StorageEntries {
    let (layout, lesson) = (&page.layout, &page.tools.lesson);
    let open = |is_open| if is_open { "open" } else { "closed" }.into();
    let shows_lesson = layout.sidebar == ViewId::Lesson;
    [
        (
            THEME_KEY,
            if page.is_dark { "dark" } else { "light" }.into(),
        ),
        (LANGUAGE_KEY, language().tag().into()),
        (SIDEBAR_KEY, open(layout.sidebar_open && !shows_lesson)),
        (LOG_OPEN_KEY, open(layout.log_open)),
        (INSPECTOR_KEY, open(layout.inspector_open)),
        (PROGRESS_KEY, lesson.progress.to_string().into()),
        (
            TOUR_KEY,
            if page.tools.playground.has_finished_tour {
                "done"
            } else {
                ""
            }
            .into(),
        ),
        (SEEN_SYMBOLS_KEY, lesson.symbols.to_text().into()),
        (
            CUSTOM_LESSON_KEY,
            String::from(lesson.draft.as_deref().unwrap_or_default()).into(),
        ),
    ]
}

/// Stores the preferences that somebody changes.
#[derive(Default)]
pub struct PreferenceStore {
    entries: StorageEntries,
    /// Whether the page takes its theme for the dark one.
    is_dark: Rc<Cell<bool>>,
    _theme_listener: Option<Listener>,
}

impl PreferenceStore {
    pub fn new(page: &Page) -> PreferenceStore {
        let dark = Rc::new(Cell::new(page.is_dark));
        let is_dark = dark.clone();
        // `start/follow.js` sends this when the system or the page around a frame has changed the theme.
        let theme = Listener::new(&window(), "quorum-theme", move |_: Event| {
            if is_dark.get() != is_dark_theme() {
                Message::callback().emit(layout::Message::ToggleTheme.into());
            }
        });
        PreferenceStore {
            entries: storage_entries(page),
            is_dark: dark,
            _theme_listener: Some(theme),
        }
    }

    /// Stores what has changed since the last call. Returns whether the language has.
    pub fn save_changes(&mut self, page: &Page) -> bool {
        self.is_dark.set(page.is_dark);
        let before = std::mem::replace(&mut self.entries, storage_entries(page));
        let changes = self.entries.iter().zip(before);
        let changes = changes.filter(|(now, before)| *now != before && should_persist(now.0));
        let mut is_new_language = false;
        for ((name, text), _) in changes {
            // A theme that is shown already is nobody's choice: the page has only learnt of it.
            if *name == THEME_KEY && page.is_dark == is_dark_theme() {
                continue;
            }
            save_local(name, text);
            match *name {
                THEME_KEY => set_root_attribute("data-theme", text),
                LANGUAGE_KEY => {
                    set_document_language();
                    is_new_language = true;
                }
                _ => {}
            }
        }
        is_new_language
    }
}
