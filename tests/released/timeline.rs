//! A program for the release a792744a that asks for what the page no longer shows.

use quorum::cluster::{Action, ClientId, WorldOptions};
use quorum::kv::Request;
use quorum::timeline::{Chronicle, Session, Vacancy};
use quorum::view::inspector::operations::{Cause, Slow, slowest};
use quorum::view::sequence::View;
use quorum::view::timeline::{VacancyView, Window, outline, timeline};
use quorum::view::what_if::Figure;

/// Somebody writes, and the leader crashes.
fn run() -> Session {
    let mut session = Session::new(WorldOptions::with_members(3), 7).unwrap();
    session.advance(1_000_000);
    let member = session.world().leader().unwrap().id();
    let (client, request) = (ClientId(0), Request::put("name", "joe"));
    session
        .act(Action::Request {
            client,
            member,
            request,
        })
        .unwrap();
    session.advance(1_000_000);
    session.act(Action::Crash { member }).unwrap();
    session.advance(1_000_000);
    session
}

#[test]
fn the_slowest_requests_are_listed() {
    let view = View {
        from: 0,
        span_us: 3_000_000,
    };
    let [Slow { words, parts, .. }] = &slowest(&run(), view, "", true)[..] else {
        panic!("there was one request");
    };
    assert_eq!(words, "client A: put name joe");
    assert!(parts.iter().any(|(cause, ..)| *cause == Cause::Network));
}

#[test]
fn a_timeline_has_the_times_without_a_leader() {
    let session = run();
    let window = Window::whole(session.now());
    let views: Vec<VacancyView> = timeline(&session, window, 10_000).vacancies;
    assert_eq!(views.len(), 2);
    assert!(views[1].label.starts_with("no leader for "), "{views:?}");
    assert_eq!(
        outline(session.chronicle(), window, 10_000).vacancies,
        views
    );
    let known: Vec<Vacancy> = session.chronicle().vacancies().to_vec();
    let told = Chronicle::told(vec![], vec![], vec![], vec![], known.clone());
    assert_eq!(told.vacancies(), known);
}

#[test]
fn a_comparison_has_these_figures_and_no_others() {
    use Figure::*;
    let all = [
        Leaderless, Unknown, Failed, Elections, Median, Most, Slowest, Messages, Violated, Founding,
    ];
    assert_eq!(Figure::ALL, all);
}
