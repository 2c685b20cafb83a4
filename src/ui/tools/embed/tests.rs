//! Tests of the URL and size that the *Embed* dialog's options produce.

use super::*;
use quorum_cluster::WorldOptions;
use quorum_timeline::Session;

fn open_dialog(lesson: Option<ShareableLesson>) -> State {
    let player = Player::new(Session::new(WorldOptions::with_members(3), 7).unwrap());
    let mut state = State::default();
    state.prepare(&player, lesson.as_ref(), None);
    state
}

fn send(state: &mut State, message: Message) {
    state.update(message, &mut Player::for_test());
}

fn query_params(state: &State) -> Vec<(&'static str, String)> {
    state.build_embedding().unwrap().parameters
}

fn owned_pairs(names: &[(&'static str, &str)]) -> Vec<(&'static str, String)> {
    names
        .iter()
        .map(|(name, value)| (*name, (*value).to_owned()))
        .collect()
}

#[test]
fn embed_url_reflects_chosen_panels_and_permissions() {
    let mut state = open_dialog(None);
    send(&mut state, Message::SetLayout(EmbedLayout::CustomPanels));
    assert_eq!(
        query_params(&state),
        owned_pairs(&[("show", "log,write"), ("poster", "fff")])
    );
    for message in [
        Message::TogglePanel(0),
        Message::TogglePanel(3),
        Message::TogglePermission(0),
        Message::SetPosterEnabled(false),
        Message::SetLanguage("pt".to_owned()),
        Message::SetWidth("640".to_owned()),
        Message::SetHeight("10".to_owned()),
    ] {
        send(&mut state, message);
    }
    let embedding = state.build_embedding().unwrap();
    assert_eq!(
        embedding.parameters,
        owned_pairs(&[
            ("show", "write,timeline"),
            ("play", "yes"),
            ("allow", "write,crash,cut,faults"),
            ("lang", "pt")
        ])
    );
    assert_eq!((embedding.width, embedding.height), (640, 320));
    for index in [1, 3] {
        send(&mut state, Message::TogglePanel(index));
    }
    assert_eq!(query_params(&state)[0].1, "stage");
    send(&mut state, Message::SetLayout(EmbedLayout::Workbench));
    assert_eq!(query_params(&state)[0].0, "play");
}

#[test]
fn open_lesson_is_embedded_unless_run_is_chosen() {
    let lesson = ShareableLesson {
        name: Ok("keys".to_owned()),
        title: "What etcd keeps".to_owned(),
        step: 2,
        files: Vec::new(),
    };
    let mut state = open_dialog(Some(lesson));
    let from = |step| EmbedContent::Lesson("keys".to_owned(), step);
    let content = |state: &State| state.build_embedding().unwrap().content;
    assert_eq!(content(&state), from(1), "the author's step is ignored");
    send(&mut state, Message::SetStartStep("2".to_owned()));
    assert_eq!(content(&state), from(2));
    state.prepare(&Player::for_test(), None, None);
    assert!(matches!(content(&state), EmbedContent::Run(_)));
}

#[test]
fn playground_is_the_default_unless_it_cannot_continue_the_run() {
    let state = open_dialog(None);
    assert_eq!(
        query_params(&state),
        owned_pairs(&[("playground", ""), ("poster", "fff")])
    );
    let url = state.build_embedding().unwrap().url("q/");
    assert!(url.starts_with("q/?playground&poster=fff#r="));
    let large = Player::new(Session::new(WorldOptions::with_members(11), 7).unwrap());
    let mut state = State::default();
    state.prepare(&large, None, None);
    assert_eq!(query_params(&state)[0], ("show", "log,write".to_owned()));
}
