//! The common parts of the pages that need no Wasm module. `scripts/site/` adds the `<head>`.

use super::text::split_first_sentence;
use super::urls::file_name;
use crate::ui::elements::render;
use crate::ui::layout::{logo, theme_icon};
use crate::view::lesson::glossary_url;
use crate::words::{Language, language, tr};
use serde::Serialize;
use yew::prelude::*;

/// A page before rendering, in the current language.
pub(super) struct Draft {
    /// `question`, `still-question`, `list`, `lesson` or `glossary`. It selects the style sheets and the script.
    pub kind: &'static str,
    /// The page's folder in the site: `questions/ports`.
    pub folder: String,
    pub title: String,
    pub description: String,
    /// The SVG for the link preview.
    pub picture: Html,
    pub main: Html,
}

#[derive(Serialize)]
pub(super) struct StaticPage {
    pub kind: &'static str,
    /// The page's URL, relative to the site's root.
    pub path: String,
    /// The language tag.
    pub language: &'static str,
    /// The page's `path` in each language, after the language's tag.
    pub translations: Vec<(&'static str, String)>,
    pub title: String,
    pub description: String,
    /// The first sentence of the description.
    pub summary: String,
    pub picture: String,
    pub body: String,
}

impl Draft {
    pub async fn render(self) -> StaticPage {
        let path = |language| format!("{}/{}", self.folder, file_name(language));
        let root = "../".repeat(self.folder.split('/').count());
        let description = self.description.replace('`', "");
        StaticPage {
            kind: self.kind,
            path: path(language()),
            language: language().tag(),
            translations: Language::ALL
                .map(|language| (language.tag(), path(language)))
                .into(),
            title: self.title,
            summary: split_first_sentence(&description).0.to_owned(),
            description,
            picture: render(self.picture).await,
            body: render(html! { <>{top_bar(&root)}{self.main}</> }).await,
        }
    }
}

fn top_bar(root: &str) -> Html {
    let others = Language::ALL
        .into_iter()
        .filter(|other| *other != language());
    let others = others.map(|other| html! {
        <a href={format!("./{}", file_name(other))} lang={other.tag()} hreflang={other.tag()} title={other.name()}>
            {other.code().to_ascii_uppercase()}
        </a>
    });
    html! {
        <header class="bar">
            <a class="brand" href={root.to_owned()}>{logo()}{tr!("top.brand")}</a>
            <a href={format!("{root}questions/{}", file_name(language()))}>{tr!("question.all")}</a>
            <a href={format!("{root}{}", glossary_url())}>{tr!("glossary.title")}</a>
            <a class="wide" href={root.to_owned()}>{tr!("question.course")}</a>
            {for others}
            <button type="button" id="theme" title={tr!("welcome.theme")} aria-label={tr!("welcome.theme")}>{theme_icon()}</button>
        </header>
    }
}
