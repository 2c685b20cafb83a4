//! Build-time rendering of everything that a browser shows without the Wasm module.
//!
//! `scripts/prerender.mjs` runs the compiled module under Node, passes it `index.html` and the files of `lessons/` and
//! `questions/`, and writes the result into the site. With the `split` feature, this code is a separate Wasm chunk that
//! is not published.

mod content;
mod course_overview;
mod faq;
mod first_frame;
mod glossary;
mod home;
mod lesson_page;
mod loading_previews;
mod markup;
mod preloads;
mod rich_text;
mod search;
mod stage_placeholder;
mod static_page;
#[cfg(test)]
mod tests;
mod translated;
mod urls;

use crate::ui::components::render_to_string;
use crate::ui::pages::chunks;
use content::{Files, SiteContent};
use quorum_view::playground::TOUR_CLUSTER_SIZE;
use quorum_words::Language;
use serde::{Deserialize, Serialize};
use static_page::StaticPage;
use std::pin::Pin;

#[derive(Deserialize)]
struct Input {
    /// The text of `index.html`.
    template: String,
    files: Files,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Output {
    /// The filled-in `index.html`.
    home: String,
    /// The SVG for the home page's link preview.
    home_picture: String,
    pages: Vec<StaticPage>,
    /// The JSON files with previews of the app, which are shown while the Wasm module loads. Keyed by site path.
    previews: Files,
    preloads: preloads::Preloads,
    /// The content for the site search, in each language.
    search: Vec<search::SearchSource>,
}

/// Renders the static parts of the site. Takes and returns JSON, whose types `scripts/prerender.mjs` declares.
///
/// # Errors
/// Returns a message that names the invalid source file.
pub(crate) async fn prerender(input: String) -> Result<String, String> {
    let rendering = chunk_entry_point(input);
    #[cfg(feature = "split")]
    let rendering = rendering.await;
    rendering.await
}

/// The entry point of the prerenderer's Wasm chunk. The `split` feature turns it into an `async fn` that loads the
/// chunk first.
#[cfg_attr(feature = "split", wasm_split_helpers::wasm_split(prerender))]
fn chunk_entry_point(input: String) -> Pin<Box<dyn Future<Output = Result<String, String>>>> {
    chunks::install_all();
    Box::pin(async move {
        let input = serde_json::from_str(&input).map_err(|error| error.to_string())?;
        serde_json::to_string(&render_site(input).await?).map_err(|error| error.to_string())
    })
}

async fn render_site(Input { template, files }: Input) -> Result<Output, String> {
    // FAQ animations are generated once, in English, and shared by all languages.
    set_language(Language::English);
    let content = SiteContent::read(&files)?;
    let (mut pages, mut search) = (Vec::new(), Vec::new());
    for language in Language::ALL {
        set_language(language);
        pages.extend(faq::render_pages(&content).await);
        pages.extend(lesson_page::render_pages(&content).await);
        pages.push(glossary::glossary_page(&content).render().await);
        search.push(search::search_source(&content));
    }
    Ok(Output {
        home: home::fill_template(&template, &content).await?,
        home_picture: render_to_string(faq::draw_plain_cluster(TOUR_CLUSTER_SIZE)).await,
        pages,
        previews: loading_previews::render_preview_files(&content).await?,
        preloads: preloads::preloads(),
        search,
    })
}

/// Sets the language for subsequent rendering.
fn set_language(language: Language) {
    chunks::translations::set_language(language);
}
