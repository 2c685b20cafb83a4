//! Tests of the prerendered home page, lesson pages, previews, FAQ and glossary.

use super::*;
use futures::executor::block_on;
use scraper::{Html, Selector};
use serde_json::{Value, json};

const LESSON_SOURCE: &str = "---\ntitle: <b>Who</b> & why\nminutes: 2\nlearn: One `--flag=1` leads. More.\n---\n\
    ```quorum\nstart 3 members\nwait until leader\n```\n\
    ## Read\nThe [leader](#leader) is <script>alert(1)</script> style=\"x\". See [keys](../keys/en.md).\n\
    ## Guess\n```ask\nWhat happens?\n- Nothing. | No.\n+ An election. | Yes.\n```\n```quorum\ncrash leader\nwait 3s\n```\n";
const QUESTION_NAME: &str = "two-leaders";

/// Returns the sources of a site with one English-only lesson and one fully translated FAQ question.
fn site_files(config: Value) -> Files {
    let mut files = Files::new();
    for name in ["en.md", "pt.md"] {
        let path = format!("questions/{QUESTION_NAME}/{name}");
        files.insert(path.clone(), std::fs::read_to_string(path).unwrap());
    }
    let list = |key: &str, item| json!([{ "title": { "en": "Group" }, key: [item] }]).to_string();
    files.insert("questions/questions.json".into(), list("questions", config));
    files.insert("lessons/course.json".into(), list("lessons", json!("keys")));
    files.insert("lessons/keys/en.md".into(), LESSON_SOURCE.into());
    files
}

fn faq_config() -> Value {
    json!({ "name": QUESTION_NAME, "moment": 2, "lesson": "keys&step=2" })
}

fn build_site(files: Files) -> Result<Output, String> {
    let template = std::fs::read_to_string("index.html").unwrap();
    block_on(render_site(Input { template, files }))
}

fn default_site() -> Output {
    build_site(site_files(faq_config())).unwrap()
}

fn page_body<'a>(site: &'a Output, path: &str) -> &'a str {
    let page = site.pages.iter().find(|page| page.path == path);
    &page.unwrap().body
}

/// Returns `attribute` of each element that matches `selector`, or the element's text if `attribute` is empty.
fn select(html: &str, selector: &str, attribute: &str) -> Vec<String> {
    let value = |element: scraper::ElementRef| match attribute {
        "" => element.text().collect(),
        name => element.attr(name).unwrap().to_owned(),
    };
    Html::parse_document(html)
        .select(&Selector::parse(selector).unwrap())
        .map(value)
        .collect()
}

fn preview_json(site: &Output, name: &str) -> Value {
    serde_json::from_str(&site.previews[&format!("previews/{name}.json")]).unwrap()
}

/// Concatenates the interned HTML fragments (`parts`) of a preview or animation at the given indexes.
fn join_parts(file: &Value, indexes: &Value) -> String {
    let part = |i: &Value| {
        file["parts"][i.as_u64().unwrap() as usize]
            .as_str()
            .unwrap()
    };
    indexes.as_array().unwrap().iter().map(part).collect()
}

#[test]
fn home_page_has_texts_course_and_first_frame_in_each_language() {
    let home = default_site().home;
    assert_eq!(
        select(&home, ".topbar > nav [href='#course'] span", ""),
        ["Course", "Curso"]
    );
    assert_eq!(
        select(&home, "[data-lesson=keys][data-members='3'] span", ""),
        ["<b>Who</b> & why"; 2]
    );
    assert_eq!(
        select(&home, "#first-frame > [lang]", "lang"),
        ["en", "pt-BR"]
    );
    assert_eq!(
        home.matches(">joe<").count(),
        2 * (2 * 5 + 5 + 1),
        "two stages, the log and the list"
    );
    let forbidden = "#first-frame [style], #first-frame [id], #first-frame button:not([data-press]):not([disabled])";
    assert_eq!(select(&home, forbidden, ""), [""; 0]);
    assert!(select(&home, "[say]", "").is_empty() && !home.contains("<!-- The course"));
}

#[test]
fn link_to_a_step_opens_that_step_in_the_app() {
    let mut files = site_files(faq_config());
    let lesson = LESSON_SOURCE.replace("en.md)", "en.md#step-2)");
    files.insert("lessons/keys/en.md".into(), lesson);
    let site = build_site(files).unwrap();
    assert_eq!(
        select(page_body(&site, "lessons/keys/"), ".all section a", "href"),
        ["../../?lesson=keys&step=2&lang=en"]
    );
}

#[test]
fn home_page_lists_parts_puzzles_and_only_the_marked_questions() {
    let mut config = faq_config();
    assert!(select(&default_site().home, ".faq li, #puzzles", "").is_empty());
    config["home"] = true.into();
    let mut files = site_files(config);
    let course = json!([
        { "title": { "en": "Part" }, "description": { "en": "About" }, "lessons": ["keys", "b"] },
        { "title": { "en": "Puzzles" }, "lessons": ["c"] },
    ]);
    files.insert("lessons/course.json".into(), course.to_string());
    for name in ["b", "c"] {
        files.insert(format!("lessons/{name}/en.md"), LESSON_SOURCE.into());
    }
    let site = build_site(files).unwrap();
    let home = |selector, attribute| select(&site.home, selector, attribute);
    assert_eq!(home(".part summary [lang=en]", ""), ["Part", "About"]);
    assert_eq!(home(".part-action small", ""), ["4 min"]);
    assert_eq!(home(".part li a", "data-lesson"), ["keys", "b"]);
    assert_eq!(home("#puzzles li a", "data-lesson"), ["c"]);
    assert_eq!(home(".faq li a", "href"), ["questions/two-leaders/"]);
    let next = |path| select(page_body(&site, path), ".next a", "href");
    assert_eq!(next("lessons/keys/"), ["../b/"]);
    assert!(next("lessons/b/").is_empty());
}

#[test]
fn lesson_page_escapes_text_and_falls_back_to_english() {
    let site = default_site();
    let page = page_body(&site, "lessons/keys/pt.html");
    assert_eq!(select(page, "main", "lang"), ["en"]);
    assert_eq!(select(page, "h1", ""), ["<b>Who</b> & why"]);
    assert!(select(page, "script", "").is_empty());
    assert_eq!(select(page, ".all section a", "href"), ["../keys/pt.html"]);
    assert_eq!(select(page, "details code .option", ""), ["--flag="]);
    assert_eq!(
        select(page, "details p", ""),
        ["An election. Yes.", "One --flag=1 leads. More."]
    );
}

#[test]
fn lesson_summary_is_collapsed_and_not_in_link_previews() {
    let site = default_site();
    let page = site.pages.iter().find(|it| it.kind == "lesson").unwrap();
    assert!(
        !markup::remove_between(&page.body, "<details>", "</details>").contains("leads. More.")
    );
    assert!(page.description.starts_with("The leader is"));
}

#[test]
fn static_pages_link_to_all_sections_and_mark_their_own() {
    let site = default_site();
    for (path, root, current) in [
        ("lessons/keys/pt.html", "../../", "Curso"),
        ("questions/pt.html", "../", "FAQ"),
        ("glossary/pt.html", "../", "Glossário"),
    ] {
        let page = page_body(&site, path);
        let urls = [
            "",
            "#course",
            "?workbench",
            "questions/pt.html",
            "glossary/pt.html",
        ];
        assert_eq!(
            select(page, ".topbar > nav a", "href"),
            urls.map(|url| format!("{root}{url}"))
        );
        assert_eq!(select(page, ".topbar > nav [aria-current]", ""), [current]);
    }
}

#[test]
fn lesson_page_shows_the_rule_behind_a_decision() {
    let mut files = site_files(faq_config());
    let text = std::fs::read_to_string("lessons/you-are-infra3/en.md").unwrap();
    files.insert("lessons/keys/en.md".into(), text);
    let site = build_site(files).unwrap();
    let answers = select(page_body(&site, "lessons/keys/"), "details p", "");
    assert!(answers.contains(
        &"Vote only once per term. Election Safety: each term has at most one leader.".to_owned()
    ));
}

#[test]
fn preview_has_each_step_and_the_end_with_only_usable_buttons_enabled() {
    let site = default_site();
    let preview = preview_json(&site, "lessons/keys.pt");
    assert_eq!(preview["source"], "lessons/keys/en");
    let steps = [0, 1, 2].map(|step| join_parts(&preview, &preview["steps"][step]["html"]));
    let html = |step: usize| steps[step].as_str();
    let headings = [0, 1, 2].map(|step| select(html(step), "h1", "").concat());
    assert_eq!(headings, ["Read", "Guess", "Resumo"]);
    assert!(
        select(html(0), ".lesson-text p", "")[0].contains("<script>alert(1)</script> style=\"x\".")
    );
    assert!(select(html(0), "[id], [style], script", "").is_empty());
    assert_eq!(
        select(html(1), ".choice", "data-press"),
        ["answer:0", "answer:1"]
    );
    for name in select(
        html(1),
        "button:not([disabled], [data-site-search])",
        "data-press",
    ) {
        assert!(crate::ui::pages::button_message(&name).is_some(), "{name}");
    }
    let placeholder = join_parts(&preview, &preview["steps"][0]["placeholder"]);
    assert_eq!(select(&placeholder, ".L, .f", "").len(), 3);
    let layout = preview["steps"][0]["layout"].as_str().unwrap();
    assert!(site.previews.contains_key(layout));
}

#[test]
fn faq_page_shows_the_end_state_of_its_initial_scene() {
    let site = default_site();
    let page = page_body(&site, "questions/two-leaders/");
    assert_eq!(
        select(page, ".stage .member .note", ""),
        [
            "follower · term 2",
            "stale leader · term 1",
            "leader · term 2"
        ]
    );
    assert_eq!(
        select(page, "[data-stale-leader] text:not(.note)", ""),
        ["name =", "joe", "+ann", "infra2"]
    );
    assert_eq!(select(page, ".wall-line", "d")[0].matches('M').count(), 2);
    assert_eq!(
        select(page, ".scenes a span:not(.said)", ""),
        ["waiting", "waiting", "no response"]
    );
    assert_eq!(
        select(page, ".try a", "href")[1],
        "../../?lesson=keys&step=2&lang=en"
    );
    let animation: Value = serde_json::from_str(&select(page, "#animation", "")[0]).unwrap();
    let keyframes = animation["scenes"][1]["keyframes"].as_array().unwrap();
    let last = keyframes
        .iter()
        .rfind(|keyframe| keyframe["picture"].is_array())
        .unwrap();
    let diagram = format!("<g>{}</g>", join_parts(&animation, &last["picture"]));
    assert!(page.contains(&diagram), "the page shows the last keyframe");
    let lost = keyframes
        .iter()
        .filter(|keyframe| keyframe["message"]["loss"].is_u64());
    assert_eq!(lost.count(), 2);
}

#[test]
fn invalid_content_is_reported_with_the_file_to_change() {
    let with_field = |name: &str, value: Value| {
        let mut config = faq_config();
        config[name] = value;
        site_files(config)
    };
    let with_file = |path: &str, text: &str| {
        let mut files = site_files(faq_config());
        files.insert(path.to_owned(), text.to_owned());
        files
    };
    let question = "questions/two-leaders/en.md";
    let mismatched = LESSON_SOURCE
        .replace("## Read\n", "")
        .replace(
            "The [leader]",
            "## A\nText.\n```quorum\nwait 1s\n```\n## B\n[x]",
        )
        .replace("crash leader\nwait 3s", "");
    for (files, expected) in [
        (
            with_file("questions/questions.json", "[{]"),
            "questions.json: key must be a string at line 1 column 3",
        ),
        (
            with_file("lessons/course.json", "[]"),
            "course.json needs at least one group",
        ),
        (
            with_file("questions/why/en.md", LESSON_SOURCE),
            "questions/why is in no group",
        ),
        (
            with_file("lessons/keys/pt.md", "Words"),
            "lessons/keys/pt.md",
        ),
        (
            with_file(
                "lessons/keys/en.md",
                &LESSON_SOURCE.replace("wait 3s", "expect leader"),
            ),
            "keys/en.md does not play",
        ),
        (
            with_file(question, LESSON_SOURCE),
            "en.md:12: on an FAQ page, steps without a script must come last",
        ),
        (
            with_file("questions/two-leaders/pt.md", &mismatched),
            "two-leaders/pt.md:",
        ),
        (
            with_field("name", json!("gone")),
            "questions/gone/en.md is missing",
        ),
        (with_field("momment", json!(2)), "unknown field `momment`"),
        (
            site_files(json!({ "name": QUESTION_NAME })),
            "missing field `moment`",
        ),
        (with_field("moment", json!(0)), "a step from 1 to 3"),
        (
            with_field("related", json!(["how"])),
            "related to how, which is not a question",
        ),
        (
            with_field("lesson", json!("kees")),
            "links to kees, which is not a lesson",
        ),
    ] {
        let error = build_site(files).err().unwrap_or_default();
        assert!(error.contains(expected), "{expected}: {error}");
    }
}

#[test]
fn glossary_is_sorted_and_links_terms_to_their_lesson_steps() {
    let mut files = site_files(faq_config());
    let lesson = LESSON_SOURCE.replace("What happens?", "Is there a **failover**?");
    files.insert("lessons/keys/en.md".into(), lesson);
    let site = build_site(files).unwrap();
    let page = page_body(&site, "glossary/");
    let names = select(page, "dt", "");
    assert_eq!(names.len(), quorum_words::glossary::terms().len());
    assert!(names.is_sorted_by_key(|name| name.to_lowercase()));
    assert_eq!(
        select(page, "dd a", "href"),
        ["../?lesson=keys&step=2&lang=en"]
    );
    assert_eq!(
        select(page, "#failover a", ""),
        ["Lesson: <b>Who</b> & why"]
    );
    assert_eq!(
        select(page_body(&site, "lessons/keys/"), ".key-terms dt", ""),
        ["failover"]
    );
}

#[test]
fn translated_glossary_has_english_names_and_sorts_without_accents() {
    let site = default_site();
    let page = page_body(&site, "glossary/pt.html");
    assert_eq!(
        select(page, "#network-partition dt", ""),
        ["partição de rede (network partition)"]
    );
    assert_eq!(select(page, "#heartbeat dt", ""), ["heartbeat"]);
    assert_eq!(
        select(page, "h2#I + dl > #index dt", ""),
        ["índice (index)"]
    );
}
