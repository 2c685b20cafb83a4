//! The FAQ index page, which lists all questions. Its search field and examples open the site search.

use super::diagram::{draw_initial_state, draw_thumbnail};
use crate::ui::prerender::content::{FaqQuestion, SiteContent};
use crate::ui::prerender::rich_text::{split_first_sentence, tr_html, view_backticked};
use crate::ui::prerender::static_page::PageDraft;
use crate::ui::prerender::urls::page_url_suffix;
use quorum_words::{key, language, tr};
use yew::prelude::*;

pub(super) fn list_page(content: &SiteContent) -> PageDraft {
    let description = tr!("question.about", n = content.questions().count());
    let examples = tr!("question.examples").split("; ").enumerate();
    let examples = examples.map(|(i, example)| {
        html! { <>{if i == 0 { " " } else { ", " }}<button type="button" data-site-search={example} aria-haspopup="dialog">{example}</button></> }
    });
    let first = content.first_lesson();
    let href = format!("../{}/{}", first.source_path, page_url_suffix(language()));
    let invitation = [
        ("lesson", html! { <a {href}>{tr!("question.begin")}</a> }),
        ("n", html! { {first.lesson().minutes} }),
    ];
    let groups = content.faq.iter().map(|group| {
        html! {
            <><h2>{group.title.get()}</h2><ul>{for group.items.iter().map(view_list_item)}</ul></>
        }
    });
    let main = html! {
        <main class="page long">
            <section class="intro">
                <h1>{tr!("question.title")}</h1>
                <p class="answer">{description.clone()}</p>
                <div id="find">
                    <button type="button" data-site-search="" aria-haspopup="dialog">{tr!("question.find")}</button>
                    <p>{tr!("question.such-as")}{for examples}</p>
                </div>
                <p class="new">{tr_html(key!("question.new"), &invitation)}</p>
            </section>
            <section class="all">
                <div id="groups">{for groups}</div>
            </section>
        </main>
    };
    PageDraft {
        kind: "list",
        folder: "questions".to_owned(),
        title: tr!("question.title").to_owned(),
        description,
        preview_image: draw_initial_state(&content.faq[0].items[0]),
        main_html: main,
    }
}

fn view_list_item(question: &FaqQuestion) -> Html {
    let document = &question.document;
    let (answer, _) = split_first_sentence(&document.lesson().objective);
    html! {
        <li>
            <a href={format!("{}/{}", document.name, page_url_suffix(language()))}>
                {draw_thumbnail(question.initial_state())}<b>{document.title()}</b><span>{view_backticked(answer)}</span>
            </a>
        </li>
    }
}
