//! The shared structure of the static pages (FAQ, lessons, glossary). `scripts/site/` adds the `<head>`.

use super::rich_text::split_first_sentence;
use super::urls::page_url_suffix;
use crate::ui::components::render_to_string;
use crate::ui::layout::{Section, TopBar, next_language};
use quorum_words::{Language, key, language};
use serde::Serialize;
use yew::prelude::*;

/// The content of a static page in the current language, before it is rendered to strings.
pub(super) struct PageDraft {
    /// The page type, which selects the style sheets and script: `question` (an animated FAQ entry), `still-question`
    /// (an FAQ entry without animation), `list` (the FAQ index), `lesson` or `glossary`.
    pub kind: &'static str,
    /// The page's folder in the site, such as `questions/ports`.
    pub folder: String,
    pub title: String,
    pub description: String,
    /// The SVG for the link preview.
    pub preview_image: Html,
    pub main_html: Html,
}

#[derive(Serialize)]
pub(super) struct StaticPage {
    pub kind: &'static str,
    /// The page's URL, relative to the site's root.
    pub path: String,
    /// The BCP 47 language tag.
    pub language: &'static str,
    /// The language tag and `path` of each translation of the page.
    pub translations: Vec<(&'static str, String)>,
    pub title: String,
    pub description: String,
    /// The first sentence of the description.
    pub summary: String,
    #[serde(rename = "picture")]
    pub preview_svg: String,
    pub body: String,
}

impl PageDraft {
    pub(crate) async fn render(self) -> StaticPage {
        let path = |language| format!("{}/{}", self.folder, page_url_suffix(language));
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
            preview_svg: render_to_string(self.preview_image).await,
            body: render_to_string(html! { <>{view_top_bar(self.kind, root)}{self.main_html}</> })
                .await,
        }
    }
}

fn view_top_bar(kind: &str, root: String) -> Html {
    let section = match kind {
        "lesson" => Section::Course,
        "glossary" => Section::Glossary,
        _ => Section::Faq,
    };
    let next = next_language();
    let bar = TopBar {
        home_url: root.clone(),
        pages_url: Some(root),
        language_switch: html! {
            <a id="language" class="topbar-item" href={format!("./{}", page_url_suffix(next))} lang={next.tag()} hreflang={next.tag()}
                title={next.name()}>{next.code().to_ascii_uppercase()}</a>
        },
        theme_label: key!("welcome.theme"),
        ..TopBar::new(Some(section), false, false)
    };
    html! { <div class="static-bar">{bar.view(Html::default())}</div> }
}
