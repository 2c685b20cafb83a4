//! Lessons in links.

use crate::{Handout, HandoutError};

const TEXT: &str = "---\ntitle: Quem lidera?\nminutes: 1\nlearn: Já se sabe.\n---\n";

fn read(link: &str) -> Result<Handout, HandoutError> {
    Handout::from_link(link).unwrap()
}

#[test]
fn a_lesson_comes_out_of_its_link_as_it_went_in() {
    let one = Handout::new(TEXT);
    let link = one.to_link();
    assert!(link.starts_with("#l=") && link.len() < 150, "{link}");
    for around in ["https://x.example/q/?lesson", "", "https://x.example/#old"] {
        assert_eq!(read(&format!("{around}{link}")), Ok(one.clone()));
    }
    assert_eq!(
        read(&format!("#r=AAAA&step=2&{}", &link[1..])),
        Ok(one.clone())
    );
    assert_eq!(one.in_language("pt"), TEXT);

    let both = Handout::translated([("en", "Who?"), ("pt", "Quem?")]);
    assert_eq!(read(&both.to_link()), Ok(both.clone()));
    let said = ["pt", "en", "fr"].map(|code| both.in_language(code));
    assert_eq!(said, ["Quem?", "Who?", "Who?"]);
    let files: Vec<(String, String)> = both.files().collect();
    assert_eq!(files[1], ("pt.md".to_owned(), "Quem?".to_owned()));
}

#[test]
fn a_link_that_was_handed_out_opens_for_ever() {
    // Written by the first version that had such links.
    let (link, name) = ("#l=AldobyBsZWFkcz8qjDX1", "own-0475cb29");
    let lesson = read(link).unwrap();
    assert_eq!(
        (lesson.in_language("en"), &lesson.name()[..]),
        ("Who leads?", name)
    );
}

#[test]
fn each_lesson_has_a_name_of_its_own() {
    let names = [TEXT, "", "Who leads?"].map(|text| Handout::new(text).name());
    assert!(names[0] != names[1] && names[1] != names[2], "{names:?}");
    assert_eq!(names[0], Handout::new(TEXT).name());
}

#[test]
fn what_is_no_lesson_says_so() {
    for other in ["", "keys", "#r=AAAA&lesson=keys", "https://x.example/?l=3"] {
        assert_eq!(Handout::from_link(other), None, "{other}");
    }
    let link = Handout::new(TEXT).to_link();
    let half = &link[..link.len() / 2];
    for damaged in ["#l=", "#l=hello world", half, "#l=AgBhAGL_____"] {
        assert_eq!(read(damaged), Err(HandoutError::Damaged), "{damaged}");
    }
    assert_eq!(read("#l=_y7XKWs"), Err(HandoutError::Newer));
}
