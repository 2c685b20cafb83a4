//! User preferences in local storage: theme, language, open panels, and the explanations that the user has seen.

use crate::ui::browser::{
    Listener, is_in_iframe, load_local, media_matches, query_selector, save_local,
    set_root_attribute, set_text_content, window,
};
use crate::ui::layout;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::{Chunk, Dispatch, ViewId};
use crate::ui::tools::Message;
use crate::ui::tools::lesson::KnownSymbols;
use quorum_words::{Key, Language, key, language, tr};
use std::borrow::Cow;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Event;

const THEME_KEY: &str = "quorum.theme";
const LANGUAGE_KEY: &str = "quorum.language";
const SIDEBAR_KEY: &str = "quorum.left";
const LOG_OPEN_KEY: &str = "quorum.log";
const INSPECTOR_KEY: &str = "quorum.inspector";
const SEEN_SYMBOLS_KEY: &str = "quorum.marks";
const TOUR_KEY: &str = "quorum.tour";
/// Media query for windows with space for panels beside the stage (cluster diagram).
const DESKTOP_QUERY: &str = "(min-width: 75em) and (min-height: 38.75em)";
/// Media query for tablet-sized and larger windows. The log panel's open state is saved only in such windows, because
/// in smaller ones users close the panel just to free up space.
const TABLET_QUERY: &str = "(min-width: 55em) and (min-height: 38.75em)";
/// Media query for phones in either orientation, which fit only one panel at a time.
const PHONE_QUERY: &str = "(width < 37.5em), (height < 30em)";
/// Media query for an iframe in a text column, from 560 to 760 pixels wide.
const TEXT_COLUMN_QUERY: &str = "(35em <= width <= 47.5em)";
/// The panic dialog's texts, as `(CSS selector, translation key)`. They are translated at startup, before any panic.
const PANIC_DIALOG_TEXTS: [(&str, Key); 6] = [
    ("#broken h2", key!("broken.title")),
    ("#broken-text", key!("broken.text")),
    ("#broken-saved", key!("broken.saved")),
    ("#broken-save", key!("broken.save")),
    ("#broken-reload", key!("broken.reload")),
    ("#broken-anew", key!("broken.anew")),
];

/// Returns whether the window has space for panels beside the stage (cluster diagram). Always `false` in an iframe.
pub(crate) fn is_desktop() -> bool {
    media_matches(DESKTOP_QUERY) && !is_in_iframe()
}

/// Returns whether the window fits only one panel at a time.
pub(crate) fn is_phone() -> bool {
    media_matches(PHONE_QUERY)
}

pub(crate) fn is_text_column() -> bool {
    media_matches(TEXT_COLUMN_QUERY)
}

/// Returns an attribute of `<html>`. `index.html` sets these from the URL and the stored preferences.
fn root_attribute(name: &str) -> Option<String> {
    query_selector("html")?.get_attribute(name)
}

fn is_dark_theme() -> bool {
    match root_attribute("data-theme") {
        Some(theme) => theme == "dark",
        None => media_matches("(prefers-color-scheme: dark)"),
    }
}

/// Restores the stored preferences. Panels reopen only if they fit beside the stage (cluster diagram).
pub(crate) fn restore(page: &mut Page) {
    page.is_dark = is_dark_theme();
    let was_open =
        |name| should_save_key(name) && load_local(name).is_some_and(|value| value == "open");
    page.layout.sidebar_open = was_open(SIDEBAR_KEY);
    page.layout.log_open = !should_save_key(LOG_OPEN_KEY)
        || load_local(LOG_OPEN_KEY).is_none_or(|value| value != "closed");
    page.layout.inspector_open = was_open(INSPECTOR_KEY);
    page.tools.lesson.known_symbols =
        KnownSymbols::from_text(&load_local(SEEN_SYMBOLS_KEY).unwrap_or_default());
}

/// Returns whether the preference `name` should be saved at the current window size. Small windows don't save which
/// panels are open, because panels are only temporary overlays there.
fn should_save_key(name: &str) -> bool {
    match name {
        LOG_OPEN_KEY => media_matches(TABLET_QUERY) && !is_in_iframe(),
        SIDEBAR_KEY | INSPECTOR_KEY => is_desktop(),
        _ => true,
    }
}

pub(crate) fn has_finished_tour() -> bool {
    load_local(TOUR_KEY).is_some()
}

/// Returns the language in `<html lang>`, which the home page's language button changes.
pub(crate) fn document_language() -> Option<Language> {
    Language::from_tag(&root_attribute("lang")?)
}

/// Sets the UI language from `<html lang>`: the user's stored choice, or else the browser's language.
pub(crate) fn init_language() {
    // The translations are missing only if the language was switched during startup. The last line switches it back.
    if let Some(language) = document_language().filter(|_| Chunk::Translations.is_loaded()) {
        chunks::translations::set_language(language);
    }
    set_document_language();
}

fn set_document_language() {
    set_root_attribute("lang", language().tag());
    for (selector, text) in PANIC_DIALOG_TEXTS {
        set_text_content(selector, tr(text));
    }
}

/// The preferences as local storage key-value pairs.
type StorageEntries = [(&'static str, Cow<'static, str>); 7];

fn storage_entries(page: &Page) -> StorageEntries {
    let (layout, lesson) = (&page.layout, &page.tools.lesson);
    let open = |is_open| if is_open { "open" } else { "closed" }.into();
    let shows_lesson = layout.sidebar_tab == ViewId::Lesson;
    let theme = if page.is_dark { "dark" } else { "light" };
    let has_finished_tour = page.tools.playground.has_finished_tour;
    [
        (THEME_KEY, theme.into()),
        (LANGUAGE_KEY, language().tag().into()),
        (SIDEBAR_KEY, open(layout.sidebar_open && !shows_lesson)),
        (LOG_OPEN_KEY, open(layout.log_open)),
        (INSPECTOR_KEY, open(layout.inspector_open)),
        (TOUR_KEY, if has_finished_tour { "done" } else { "" }.into()),
        (SEEN_SYMBOLS_KEY, lesson.known_symbols.to_text().into()),
    ]
}

/// Writer of changed preferences to local storage. It also follows theme changes made outside the app.
#[derive(Default)]
pub(crate) struct PreferenceWriter {
    entries: StorageEntries,
    /// A copy of `Page::is_dark`, shared with the event listener that detects theme changes made outside the app.
    is_dark: Rc<Cell<bool>>,
    _theme_listener: Option<Listener>,
}

impl PreferenceWriter {
    pub(crate) fn new(page: &Page) -> PreferenceWriter {
        let dark = Rc::new(Cell::new(page.is_dark));
        let is_dark = dark.clone();
        // `start/follow.js` fires this event when the operating system or the host page changes the theme.
        let theme = Listener::new(&window(), "quorum-theme", move |_: Event| {
            if is_dark.get() != is_dark_theme() {
                Message::root_callback().emit(layout::Message::ToggleTheme.into());
            }
        });
        PreferenceWriter {
            entries: storage_entries(page),
            is_dark: dark,
            _theme_listener: Some(theme),
        }
    }

    /// Saves the preferences that changed since the last call. Returns whether the language changed.
    pub(crate) fn save_changes(&mut self, page: &Page) -> bool {
        self.is_dark.set(page.is_dark);
        let before = std::mem::replace(&mut self.entries, storage_entries(page));
        let changes = self.entries.iter().zip(before);
        let changes = changes.filter(|(now, before)| *now != before && should_save_key(now.0));
        let mut is_new_language = false;
        for ((name, text), _) in changes {
            // If the document already has this theme, the app only followed it. Don't save that as the user's choice.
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
