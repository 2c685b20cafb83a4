//! The list of all questions. `start/list.js` searches it.

use super::picture::{key_picture, thumbnail};
use crate::ui::prerender::content::{Content, Question};
use crate::ui::prerender::static_page::Draft;
use crate::ui::prerender::text::{interpolate, split_first_sentence, with_code};
use crate::ui::prerender::urls::file_name;
use crate::words::{key, language, tr};
use yew::prelude::*;

pub(super) fn draft(content: &Content) -> Draft {
    let description = tr!("question.about", n = content.questions().count());
    let examples = tr!("question.examples")
        .split("; ")
        .enumerate()
        .map(|(i, words)| {
            html! {
                <>{if i == 0 { " " } else { ", " }}<button type="button">{words}</button></>
            }
        });
    let first = content.first_lesson();
    let href = format!("../{}/{}", first.folder, file_name(language()));
    let invitation = [
        ("lesson", html! { <a {href}>{tr!("question.begin")}</a> }),
        ("n", html! { {first.lesson().minutes} }),
    ];
    let groups = content.faq.iter().map(|group| {
        html! {
            <><h2>{group.title.get()}</h2><ul>{for group.items.iter().map(item)}</ul></>
        }
    });
    let main = html! {
        <main class="page long">
            <section class="intro">
                <h1>{tr!("question.title")}</h1>
                <p class="answer">{description.clone()}</p>
                <div id="find">
                    <label for="words">{tr!("question.find")}</label>
                    <input id="words" type="search" spellcheck="false" />
                    <p>{tr!("question.such-as")}{for examples}</p>
                </div>
                <p class="new">{interpolate(key!("question.new"), &invitation)}</p>
            </section>
            <section class="all">
                <p id="result" role="status" data-found={tr!("question.found")} data-none={tr!("question.none")}></p>
                <ul id="found" hidden=true></ul>
                <div id="groups">{for groups}</div>
            </section>
        </main>
    };
    Draft {
        kind: "list",
        folder: "questions".to_owned(),
        title: tr!("question.title").to_owned(),
        description,
        picture: key_picture(&content.faq[0].items[0]),
        main,
    }
}

fn item(question: &Question) -> Html {
    let document = &question.document;
    let (answer, _) = split_first_sentence(&document.lesson().learn);
    html! {
        <li data-words={question.entry.words.join("; ")}>
            <a href={format!("{}/{}", document.name, file_name(language()))}>
                {thumbnail(question.key_state())}<b>{document.title()}</b><span>{with_code(answer)}</span>
                <small class="matches" data-label={tr!("question.matches")}></small>
            </a>
        </li>
    }
}
