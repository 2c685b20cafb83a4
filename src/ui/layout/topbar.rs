//! The top bar of every page, live or prerendered. In narrow windows, the navigation, language and theme move into a
//! menu, which `start/menu.js` operates. `start/search/` operates the search button.

use super::Message;
use crate::ui::browser::{base_url, static_pages_url, with_view_transition};
use crate::ui::components::on_click;
use crate::ui::player::{Navigation, ViewId, dispatcher};
use crate::ui::router::RouteId;
use quorum_lesson_view::{faq_url, glossary_url};
use quorum_words::{Key, Language, key, language, tr};
use yew::prelude::*;

/// A part of the site with an item in the navigation.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Section {
    Playground,
    Course,
    Workbench,
    Faq,
    Glossary,
}

pub(crate) struct TopBar {
    pub current: Option<Section>,
    /// The URL of the home page. Empty on that page.
    pub home_url: String,
    /// The URL of the site's folder, or `None` if the FAQ and the glossary can't be linked to.
    pub pages_url: Option<String>,
    /// Whether a lesson is open. *Course* and *Workbench* then switch between two views of its run.
    pub has_lesson: bool,
    /// Whether the current section is a link too. A link to the open simulator would only interrupt its run.
    pub links_current: bool,
    /// Empty on a page that has nothing to share.
    pub share_button: Html,
    pub language_switch: Html,
    pub theme_label: Key,
    /// Renders a label. The home page contains each one in all languages.
    pub label: fn(Key) -> Html,
}

impl TopBar {
    /// Creates the bar for a route of the app.
    pub(crate) fn new(current: Option<Section>, is_dark: bool, has_lesson: bool) -> TopBar {
        let next = next_language();
        let code = next.code().to_ascii_uppercase();
        TopBar {
            current,
            home_url: base_url(),
            pages_url: static_pages_url(),
            has_lesson,
            links_current: !matches!(current, Some(Section::Playground | Section::Workbench)),
            share_button: Html::default(),
            language_switch: html! {
                <button type="button" id="language" class="topbar-item" lang={next.tag()} data-press={format!("speak:{}", next.tag())}
                    aria-label={format!("{code}: {}", next.name())} title={next.name()}
                    onclick={on_click(Message::SetLanguage(next))}>{code}</button>
            },
            theme_label: [key!("top.to-dark"), key!("top.to-light")][usize::from(is_dark)],
            label: |key| tr(key).into(),
        }
    }

    #[must_use]
    pub(crate) fn with_share_button(mut self, button: Html) -> TopBar {
        self.share_button = button;
        self
    }

    /// Renders the bar, with the page's own `items` after the navigation.
    pub(crate) fn view(self, items: Html) -> Html {
        let (navigation, search) = (self.view_navigation(), self.view_search_button());
        let brand = view_brand(self.home_url);
        html! {
            <header class="topbar">
                // The other pages have a heading of their own.
                if matches!(self.current, Some(Section::Playground | Section::Workbench)) { <h1>{brand}</h1> } else { {brand} }
                {navigation.clone()}
                {items}
                {search.clone()}
                {self.share_button}
                <button type="button" class="topbar-item topbar-toggle" aria-expanded="false">
                    {view_icon("M1 3h12M1 7h12M1 11h12")}<span class="visually-hidden">{(self.label)(key!("top.menu"))}</span>
                </button>
                <div class="topbar-menu">
                    // CSS shows one of the two copies of each, so that the tab order matches the layout at every width.
                    {search}
                    {navigation}
                    {self.language_switch}
                    <button type="button" id="theme" class="topbar-item" title={tr(self.theme_label)} data-press="theme" onclick={on_click(Message::ToggleTheme)}>
                        {view_theme_icon()}<span class="visually-hidden">{(self.label)(self.theme_label)}</span>
                    </button>
                </div>
            </header>
        }
    }

    fn view_search_button(&self) -> Html {
        html! {
            <button type="button" class="topbar-item topbar-search" data-site-search="" aria-haspopup="dialog" aria-keyshortcuts="Control+K Meta+K">
                {view_icon("M10.5 6a4.5 4.5 0 1 1-9 0 4.5 4.5 0 0 1 9 0zM9.2 9.2 13 13")}<span>{(self.label)(key!("site-search.title"))}</span>
            </button>
        }
    }

    fn view_navigation(&self) -> Html {
        use Section::*;
        let home = |suffix: &str| Some(format!("{}{suffix}", self.home_url));
        let page = |path| Some(format!("{}{path}", self.pages_url.as_ref()?));
        let items = [
            (
                Playground,
                key!("embed.playground"),
                home(&RouteId::Home.url()),
            ),
            (Course, key!("welcome.nav-course"), home("#course")),
            (
                Workbench,
                key!("lesson.workbench"),
                home(&RouteId::Workbench.url()),
            ),
            (Faq, key!("welcome.nav-faq"), page(faq_url())),
            (Glossary, key!("glossary.title"), page(glossary_url())),
        ];
        let items = items.map(|(section, name, url)| Some(self.view_item(section, name, url?)));
        html! { <nav aria-label={tr!("top.brand")}>{for items.into_iter().flatten()}</nav> }
    }

    fn view_item(&self, section: Section, name: Key, url: String) -> Html {
        use Section::*;
        let (label, is_current) = ((self.label)(name), self.current == Some(section));
        if self.has_lesson && !is_current && matches!(section, Course | Workbench) {
            let message = Message::SetLessonOnly(section == Course);
            let onclick = move |_| with_view_transition(move || dispatcher().emit(message));
            return html! { <button type="button" class="topbar-item" data-press={format!("show-lesson:{}", section == Course)} {onclick}>{label}</button> };
        }
        let href = (!is_current || self.links_current).then_some(url);
        let takes_run = section == Workbench && self.current == Some(Playground);
        html! {
            <a class="topbar-item" {href} aria-current={is_current.then_some("true")} data-press={takes_run.then_some("workbench")}
                data-page={matches!(section, Faq | Glossary).then_some("")}>{label}</a>
        }
    }
}

/// Renders the logo and the product name, as a link unless `url` is empty.
pub(crate) fn view_brand(url: String) -> Html {
    html! { <a class="brand" href={(!url.is_empty()).then_some(url)}>{view_logo()}{tr!("top.brand")}</a> }
}

/// Returns the language that the language switch leads to.
pub(crate) fn next_language() -> Language {
    Language::ALL[(language() as usize + 1) % Language::ALL.len()]
}

/// Renders the button that opens the *Share* dialog. `is_open` is `None` in static HTML, which doesn't follow the dialog.
pub(crate) fn view_share_button(is_open: Option<bool>, label: Html) -> Html {
    html! {
        <button type="button" class="btn share-button" id="share" data-press="share" aria-expanded={is_open.map(|it| it.to_string())}
            onclick={on_click(Navigation::ToggleView(ViewId::Share))} title={tr!("recording.share")}>
            {view_icon("M2 8v4.5h10V8M7 9.5V1.5M4 4l3-3 3 3")}<span class="share-text">{label}</span>
        </button>
    }
}

fn view_icon(d: &'static str) -> Html {
    html! { <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true"><path {d} stroke="currentColor" stroke-width="1.5" fill="none" /></svg> }
}

fn view_theme_icon() -> Html {
    html! {
        <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
            <circle cx="8" cy="8" r="6" fill="none" stroke="currentColor" stroke-width="1.5" />
            <path d="M8 2a6 6 0 0 1 0 12z" fill="currentColor" />
        </svg>
    }
}

fn view_logo() -> Html {
    html! {
        <svg width="22" height="22" viewBox="0 0 22 22" aria-hidden="true">
            <circle cx="11" cy="11" r="9" fill="none" stroke="var(--ink)" stroke-width="2" />
            <path d="M11 2a9 9 0 0 1 7.8 13.5L11 11z" fill="var(--t3)" />
            <path d="M18.8 15.5A9 9 0 0 1 3.2 15.5L11 11z" fill="var(--t1)" />
        </svg>
    }
}
