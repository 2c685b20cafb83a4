//! Tests of share links that embed a whole lesson.

use crate::{LessonLinkError, SharedLesson};

const TEXT: &str = "---\ntitle: Quem lidera?\nminutes: 1\nlearn: Já se sabe.\n---\n";

fn parse_link(link: &str) -> Result<SharedLesson, LessonLinkError> {
    SharedLesson::from_link(link).unwrap()
}

#[test]
fn lesson_round_trips_through_a_link() {
    let single = SharedLesson::new(TEXT);
    let link = single.to_link();
    assert!(link.starts_with("#l=") && link.len() < 150, "{link}");
    for prefix in ["https://x.example/q/?lesson", "", "https://x.example/#old"] {
        assert_eq!(parse_link(&format!("{prefix}{link}")), Ok(single.clone()));
    }
    let with_run = format!("#r=AAAA&step=2&{}", &link[1..]);
    assert_eq!(parse_link(&with_run), Ok(single.clone()));
    assert_eq!(single.source_in_language("pt"), TEXT);

    let both = SharedLesson::from_translations([("en", "Who?"), ("pt", "Quem?")]);
    assert_eq!(parse_link(&both.to_link()), Ok(both.clone()));
    let texts = ["pt", "en", "fr"].map(|code| both.source_in_language(code));
    assert_eq!(texts, ["Quem?", "Who?", "Who?"]);
    let files: Vec<(String, String)> = both.files().collect();
    assert_eq!(files[1], ("pt.md".to_owned(), "Quem?".to_owned()));
}

#[test]
fn link_from_the_first_release_still_opens() {
    // Written by the first release that supported lesson links.
    let lesson = parse_link("#l=AldobyBsZWFkcz8qjDX1").unwrap();
    assert_eq!(lesson.source_in_language("en"), "Who leads?");
    assert_eq!(lesson.name(), "own-0475cb29");
}

#[test]
fn different_lessons_get_different_names() {
    let names = [TEXT, "", "Who leads?"].map(|text| SharedLesson::new(text).name());
    assert!(names[0] != names[1] && names[1] != names[2], "{names:?}");
    assert_eq!(names[0], SharedLesson::new(TEXT).name());
}

#[test]
fn unrelated_damaged_and_newer_links_are_rejected() {
    for other in ["", "keys", "#r=AAAA&lesson=keys", "https://x.example/?l=3"] {
        assert_eq!(SharedLesson::from_link(other), None, "{other}");
    }
    let link = SharedLesson::new(TEXT).to_link();
    let half = &link[..link.len() / 2];
    for damaged in ["#l=", "#l=hello world", half, "#l=AgBhAGL_____"] {
        let result = parse_link(damaged);
        assert_eq!(result, Err(LessonLinkError::Damaged), "{damaged}");
    }
    assert_eq!(parse_link("#l=_y7XKWs"), Err(LessonLinkError::Newer));
}
