use super::*;
use crate::cluster::WorldOptions;
use crate::timeline::Session;

fn opened(lesson: Option<ShareableLesson>) -> State {
    let run = Run::new(Session::new(WorldOptions::with_members(3), 7).unwrap());
    let mut state = State::default();
    state.take(&run, lesson, false);
    state
}

fn parameters(state: &State) -> Vec<(&'static str, String)> {
    state.embedding().unwrap().parameters
}

fn named(names: &[(&'static str, &str)]) -> Vec<(&'static str, String)> {
    names
        .iter()
        .map(|(name, value)| (*name, (*value).to_owned()))
        .collect()
}

#[test]
fn the_run_is_shown_with_the_parts_and_the_rights_that_are_chosen() {
    let mut state = opened(None);
    state.update(Message::Page(Shown::Parts), &mut Run::any());
    assert_eq!(
        parameters(&state),
        named(&[("show", "log,write"), ("poster", "fff")])
    );
    for message in [
        Message::Part(0),
        Message::Part(3),
        Message::Allow(0),
        Message::Poster(false),
        Message::Language("pt".to_owned()),
        Message::Width("640".to_owned()),
        Message::Height("10".to_owned()),
    ] {
        state.update(message, &mut Run::any());
    }
    let embedding = state.embedding().unwrap();
    assert_eq!(
        embedding.parameters,
        named(&[
            ("show", "write,timeline"),
            ("play", "yes"),
            ("allow", "write,crash,cut,faults"),
            ("lang", "pt")
        ])
    );
    assert_eq!((embedding.width, embedding.height), (640, 320));
    for place in [1, 3] {
        state.update(Message::Part(place), &mut Run::any());
    }
    assert_eq!(parameters(&state)[0].1, "stage");
    state.update(Message::Page(Shown::Workbench), &mut Run::any());
    assert_eq!(parameters(&state)[0].0, "play");
}

#[test]
fn the_lesson_that_is_open_is_shown_unless_the_moment_is_wanted() {
    let lesson = ShareableLesson {
        name: Ok("keys".to_owned()),
        title: "What etcd keeps".to_owned(),
        step: 2,
        files: Vec::new(),
    };
    let mut state = opened(Some(lesson));
    let from = |step| EmbedContent::Lesson("keys".to_owned(), step);
    assert_eq!(
        state.embedding().unwrap().subject,
        from(1),
        "wherever its author is"
    );
    state.update(Message::Step("2".to_owned()), &mut Run::any());
    assert_eq!(state.embedding().unwrap().subject, from(2));
    state.update(Message::Lesson(false), &mut Run::any());
    assert!(matches!(
        state.embedding().unwrap().subject,
        EmbedContent::Run(_)
    ));
}

#[test]
fn playground_is_the_default_unless_it_cannot_continue_the_run() {
    let state = opened(None);
    assert_eq!(
        parameters(&state),
        named(&[("playground", ""), ("poster", "fff")])
    );
    assert!(
        state
            .embedding()
            .unwrap()
            .url("q/")
            .starts_with("q/?playground&poster=fff#r=")
    );
    let large = Run::new(Session::new(WorldOptions::with_members(11), 7).unwrap());
    let mut state = State::default();
    state.take(&large, None, true);
    assert_eq!(parameters(&state)[0], ("show", "log,write".to_owned()));
}
