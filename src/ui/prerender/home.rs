//! Fills in the `index.html` template. The result contains all translations, and CSS shows one language at a time.

use super::content::SiteContent;
use super::course_overview::{
    view_common_questions, view_content_counts, view_parts, view_puzzles,
};
use super::first_frame::render_first_frame;
use super::markup::{map_tags, raw_html, remove_attributes};
use super::translated::per_language;
use super::{set_language, stage_placeholder};
use crate::ui::components::render_to_string;
use crate::ui::layout::{Section, TopBar, next_language, view_share_button};
use quorum_words::{Key, Language, key, tr};
use yew::prelude::*;

/// Fills in the `index.html` template. Replaces placeholder comments such as `<!-- The course -->` with generated HTML,
/// and puts translated text into each element that has a `say` attribute.
pub(super) async fn fill_template(template: &str, content: &SiteContent) -> Result<String, String> {
    let mut frames = String::new();
    for language in Language::ALL {
        set_language(language);
        let frame = render_first_frame().await;
        frames += &format!("<div lang=\"{}\">{frame}</div>", language.tag());
    }
    let tags = Language::ALL.map(Language::tag).join(" ");
    let mut page = fill_translations(template).await?;
    let languages = html! { <meta name="languages" content={tags} /> };
    for (name, html) in [
        ("languages", languages),
        ("top bar", raw_html(render_top_bar().await)),
        ("first frame", raw_html(frames)),
        (
            "phone layouts",
            raw_html(super::first_frame::phone_layouts_json()),
        ),
        ("contents", view_content_counts(content)),
        ("course", view_parts(content)),
        ("puzzles", view_puzzles(content)),
        ("FAQ", view_common_questions(content)),
        ("posters", stage_placeholder::draw_posters()),
    ] {
        let comment = format!("<!-- The {name} -->");
        if !page.contains(&comment) {
            return Err(format!("index.html needs the comment {comment}."));
        }
        page = page.replace(&comment, &render_to_string(html).await);
    }
    Ok(page)
}

/// Replaces each element that has a `say` attribute (a translation key) with one translated copy per language.
async fn fill_translations(template: &str) -> Result<String, String> {
    let (mut page, mut rest) = (String::new(), template);
    while let Some((before, after)) = rest.split_once(" say=\"") {
        let parsed = before.rsplit_once('<').zip(after.split_once("\"></"));
        let ((before, start), (key, after)) =
            parsed.ok_or("index.html: an element with `say` must be empty.")?;
        let (name, after) = after.split_once('>').unwrap_or_default();
        page += before;
        for language in Language::ALL {
            set_language(language);
            let text = render_to_string(html! { {tr(Key::named(key))} }).await;
            page += &format!("<{start} lang=\"{}\">{text}</{name}>", language.tag());
        }
        rest = after;
    }
    Ok(page + rest)
}

async fn render_top_bar() -> String {
    let label = |key| per_language(|| tr(key));
    let next = || html! { <span title={next_language().name()}>{next_language().code().to_ascii_uppercase()}</span> };
    let bar = TopBar {
        home_url: String::new(),
        pages_url: Some(String::new()),
        language_switch: html! { <button type="button" id="language" class="topbar-item">{per_language(next)}</button> },
        share_button: view_share_button(None, label(key!("recording.share"))),
        theme_label: key!("welcome.theme"),
        label,
        ..TopBar::new(Some(Section::Playground), false, false)
    };
    let items = html! {
        <>
            <p class="tagline">{label(key!("welcome.tagline"))}</p>
            // On a phone, the playground's own button is below the first screen.
            <button type="button" class="topbar-item" id="welcome-experiments" data-press="experiments">{label(key!("experiment.title"))}</button>
            // `start/course/overview.js` points this link at a returning student's next lesson.
            <a class="topbar-item" id="welcome-continue" href="#course">{label(key!("welcome.nav-course"))}</a>
        </>
    };
    set_language(Language::English);
    // A script switches the theme without waiting for the app, and a button's tooltip can't be in all languages.
    let html = render_to_string(bar.view(items)).await;
    map_tags(&html.replace(" data-press=\"theme\"", ""), |tag| {
        remove_attributes(
            tag,
            tag.starts_with("<button").then_some("title").as_slice(),
        )
    })
}
