//! Tests of the lesson "You are infra3", in which the student makes one member's Raft decisions.

use super::lesson::lesson_page;
use super::*;
use crate::ui::pages::ReportedState;
use crate::ui::tools::lesson;
use quorum_lessons::StepPhase;
use quorum_words::set_language;
use std::fs;

const LESSON: &str = "you-are-infra3";

fn at_decision(number: usize) -> Page {
    let mut page = lesson_page(LESSON);
    page.send(lesson::Message::GoToStep(number - 1));
    page
}

impl Page {
    /// Picks a correct or a wrong answer to the current decision, then plays the simulation until the lesson stops it.
    fn decide(&mut self, is_correct: bool) {
        let question = self.tools.lesson.guide().unwrap().question().unwrap();
        let mut choices = question.choices.iter();
        let index = choices.position(|choice| choice.is_correct == is_correct);
        self.send(lesson::Message::Answer(index.unwrap()));
        self.play_to_phase(StepPhase::Stopped);
    }

    /// Returns the HTML of the whole page, including content that only screen readers present.
    pub(super) fn html(&self) -> String {
        self.dom().find(".page").html()
    }
}

/// The expected texts of each decision: the message that infra3 receives, the safety property that the wrong answer
/// violates (empty if none), and the client responses that follow.
#[rustfmt::skip]
const DECISIONS: [(&str, &str, &[&str]); 8] = [
    ("infra5 vote?Vote for me in term 1.My log is empty.", "Election Safety: each term has at most one leader.",
        &["client A put name joe OK", "client B put name ann OK", "✕ client A get name joe", "✕ client B get name ann"]),
    ("infra1 vote?Vote for me in term 3.My last entry is at index 3, from term 1.", "Leader Completeness: a new leader has every committed entry.",
        &["client A put name joe OK", "✕ client A get name ann"]),
    ("infra1 append 4I am the leader of term 3.Append entry 4: no-opMy entry at index 3 is from term 2.", "Log Matching: logs that share an entry are identical up to that entry.",
        &["client A put name joe OK", "✕ client A get name key not found"]),
    ("infra1 responseI am in term 2.", "", &["✕ client A put name joe gets no response"]),
    ("client B requestget name", "Clients must not get outdated data. Such a response is a stale read.",
        &["client A put name ann OK", "✕ client B get name joe"]),
    ("client B request · 1 ms agoget name", "By default, reads are never stale, even right after an election.",
        &["client A put name ann OK", "✕ client B get name joe"]),
    ("No messages for 1.1 s.", "", &["✕ client A put name joe gets no response"]),
    ("infra1 responseI am in term 3.I have persisted entries up to index 1.", "State Machine Safety: all members apply the same entry at each index.",
        &["client B get city --consistency=s rome", "✕ client C get city --consistency=s key not found"]),
];

#[test]
fn wrong_decision_shows_its_consequence_and_correct_one_continues() {
    let mut page = lesson_page(LESSON);
    for (message, property, clients) in DECISIONS {
        page.play_to_phase(StepPhase::Asking);
        let before = page.html();
        assert_eq!(page.text(".mail"), message);
        page.decide(false);
        let dom = page.dom();
        let heading = match property {
            "" => "No safety violation, but a client gets no response",
            _ => "Safety violation",
        };
        assert_eq!(dom.text(".consequence h2"), heading);
        assert_eq!(dom.texts(".consequence p").concat(), property);
        let marks = dom.attributes(".consequence li", "data-bad").into_iter();
        let marks = marks.map(|is_bad| if is_bad == "true" { "✕ " } else { "" });
        let rows: Vec<String> = marks
            .zip(dom.texts(".consequence li"))
            .map(|(mark, text)| format!("{mark}{text}"))
            .collect();
        assert_eq!(rows, clients);
        assert_contains(&page.tools.lesson.announcement, heading);
        assert_eq!(dom.count(".stage .member"), 5);
        assert_eq!(dom.count(".logrow[data-member]"), 5);
        assert_eq!(dom.text(".member-text[data-of='3'] .name"), "you");
        assert!(!dom.has("[data-right=true]"), "the answer is not marked");
        let status = dom.text("[data-testid=sentence]");
        assert!(status.starts_with("Rule disabled in this run: "));
        assert_eq!(dom.text("#lesson-next"), "Back to your decision");

        page.send(lesson::Message::Next);
        assert_eq!(page.html(), before, "the run is rewound");
        page.decide(true);
        assert_eq!(page.text(".consequence h2"), "Rule to remember");
        assert!(page.player.session.branch_violations().is_empty());
        page.send(lesson::Message::Next);
    }
    let end = page.dom();
    assert_eq!(end.count(".morals tbody tr small"), 8);
    let first_rule = end.text(".morals tbody tr");
    assert!(first_rule.ends_with("Election Safety: each term has at most one leader."));
}

#[test]
fn election_timer_of_a_decision_is_as_short_as_in_other_lessons() {
    for number in 1..=DECISIONS.len() {
        let state = at_decision(number).text(".has");
        if let Some((_, left)) = state.split_once("Expires in ") {
            let (amount, unit) = left.split_once(char::is_whitespace).unwrap();
            let is_short = unit.starts_with("ms") || amount.parse::<f64>().unwrap() <= 2.0;
            assert!(is_short, "decision {number}: {left}");
        } else {
            assert_ne!(number, 1, "a follower sees its timer");
        }
    }
}

#[test]
fn consequence_plays_at_constant_speed_and_is_revealed_at_its_end() {
    let mut page = at_decision(2);
    let speed = page.player.playback.speed;
    page.send(lesson::Message::Answer(0));
    while page.phase() == Some(StepPhase::Playing) {
        assert_eq!(page.player.playback.speed, speed);
        assert!(!page.dom().has(".dead-end, .consequence"));
        page.frame_after(300_000);
    }
    assert!(page.dom().has(".dead-end"));
}

#[test]
fn jumping_to_a_decision_moves_the_playhead_to_it() {
    for number in 1..=DECISIONS.len() {
        let dom = at_decision(number).dom();
        assert_eq!(
            dom.attribute(".lesson-line .head", "style"),
            dom.attribute(".lesson-line [aria-current]", "style"),
            "decision {number}"
        );
    }
}

#[test]
fn summary_flags_only_the_rules_that_the_student_violated() {
    let mut page = at_decision(2);
    page.decide(false);
    page.send(lesson::Message::GoToStep(8));
    let tried = page.dom().texts(".morals tr:has(small) .nth");
    assert_eq!(tried, ["2"]);
}

/// Each variant of the script changes what happens to the other members, without infra3 receiving any message about it.
#[test]
fn page_is_independent_of_what_infra3_cannot_know() {
    let text = fs::read_to_string(format!("lessons/{LESSON}/en.md")).unwrap();
    let snapshot = |text: &str, step: usize| {
        let mut page = new_page(5);
        page.send(lesson::Message::SetDraft(text.to_owned()));
        page.send(lesson::Message::ToggleStepScript);
        page.send(lesson::Message::GoToStep(step));
        let error = page.tools.lesson.error();
        assert!(page.dom().has(".knows .me"), "{error:?}");
        let roles = page.player.frame().members.iter().map(|member| member.role);
        (page.html(), roles.collect::<Vec<_>>())
    };
    let claims = [
        "expect infra5 leads\n",
        "expect infra4 leads\nexpect answer is OK\n",
    ];
    let text = claims
        .iter()
        .fold(text, |text, claim| text.replace(claim, ""));
    for (step, from, to) in [
        (
            1,
            "crash infra4 infra5\nheal\n",
            "pause infra4 infra5\nheal\n",
        ),
        (
            4,
            "as B\nwait 4ms\n",
            "as B\ncrash infra1 infra2 infra4 infra5\nwait 4ms\n",
        ),
        (
            6,
            "wait 1.05s\n",
            "crash infra1 infra4 infra5\nwait 1.05s\n",
        ),
    ] {
        let (html, roles) = snapshot(&text, step);
        let (variant_html, variant_roles) = snapshot(&text.replace(from, to), step);
        assert_ne!(roles, variant_roles, "the other members differ");
        assert_eq!(html, variant_html, "step {step}");
    }
}

#[test]
fn page_ignores_time_and_keys_during_a_decision() {
    let mut page = at_decision(5);
    let before = page.html();
    let time_keys = [" ", "ArrowRight", "ArrowLeft", "End", "Home", "e", "m"];
    let other_keys = ["y", "s", "b", "c", "i", "5", "n", "x", "w", "/", "l"];
    for key in time_keys.into_iter().chain(other_keys) {
        page.press_keys(&[key]);
        page.frame_after(3_000_000);
        assert_eq!(page.html(), before, "{key}");
    }
    page.navigator.set_pending_parameters(Some(UrlParameters {
        autoplay: Some(true),
        ..UrlParameters::default()
    }));
    page.apply_url_parameters();
    page.frame_after(3_000_000);
    assert_eq!(page.html(), before);
    page.press_keys(&["?"]);
    assert!(page.dom().has("dialog"));
}

#[test]
fn workbench_keeps_the_member_view_and_next_returns_to_the_lesson() {
    let mut page = at_decision(5);
    page.send(layout::Message::SetLessonOnly(false));
    assert_eq!(page.text("#know-who [selected]"), "You are infra3");
    assert_eq!(page.text(".mail"), DECISIONS[4].0);
    page.send(Navigation::ToggleMemberView);
    assert_eq!(page.dom().count(".stage .member"), 5);
    page.send(lesson::Message::Next);
    assert_eq!(page.route.id().name(), "lesson");
    assert_eq!(page.text(".mail"), DECISIONS[5].0);
}

#[test]
fn changing_the_step_resets_the_tools() {
    let mut page = at_decision(1);
    page.decide(false);
    page.send(Navigation::Select(CommandTarget::Member(NodeId(2)), false));
    let generation = page.player.run_generation();
    assert!(page.tools.cards.target().is_some() && page.dom().has(".dead-end"));
    page.send(lesson::Message::GoToStep(1));
    assert!(page.player.run_generation() > generation && page.tools.cards.target().is_none());
    assert!(!page.dom().has(".dead-end"));
}

#[test]
fn run_changed_by_the_student_can_be_restored() {
    let mut page = at_decision(4);
    page.decide(false);
    page.send(lesson::Message::Next);
    assert_eq!(page.runs.recent(), [], "the student has not acted");
    page.decide(false);
    page.press_keys(&["1", "c"]);
    let explored = page.player.session.save().to_base64url();
    page.send(lesson::Message::GoToStep(5));
    assert_eq!(page.runs.recent()[0].code, explored);
}

#[test]
fn language_change_keeps_the_consequence() {
    let mut page = at_decision(3);
    page.decide(false);
    page.send(layout::Message::SetLanguage(Language::Portuguese));
    page.fetch_files();
    let outcome = page.text(".consequence");
    set_language(Language::English);
    assert_contains(&outcome, "logs com uma entrada em comum");
    assert_contains(&outcome, "cliente A");
}

#[test]
fn host_page_receives_events_for_wrong_and_correct_answers() {
    let mut page = at_decision(1);
    let mut answers = Vec::new();
    for is_correct in [false, true] {
        let before = ReportedState::capture(&page);
        page.decide(is_correct);
        let events = before.diff_events(&ReportedState::capture(&page));
        let answer_events = events.iter().filter(|(name, _)| *name == "answer");
        answers.extend(answer_events.map(|(_, data)| data["right"] == true));
        page.send(lesson::Message::Next);
    }
    assert_eq!(answers, [false, true]);
}

#[test]
fn two_leaders_in_one_term_are_both_labelled_and_their_logs_diverge() {
    let mut page = at_decision(1);
    page.decide(false);
    let notes = page.dom().texts(".member-text[data-role=leader] .note");
    let roles: Vec<_> = notes.iter().map(|note| note.split(" · ").next()).collect();
    assert_eq!(roles, [Some("leader"); 2]);
    let status = page.player.status_line_text();
    assert!(
        status.contains("both act as the leader of term"),
        "{status}"
    );
}

#[test]
fn late_skip_does_not_skip_a_consequence_or_a_decision() {
    let mut page = at_decision(2);
    let progress = |page: &Page| {
        let guide = page.tools.lesson.guide().unwrap();
        (guide.step_index() + 1, guide.phase())
    };
    page.send(lesson::Message::Answer(1));
    for _ in 0..2 {
        page.send(lesson::Message::SkipPlayback);
        assert_eq!(progress(&page), (2, StepPhase::Stopped));
    }
    page.send(lesson::Message::Next);
    page.play_to_phase(StepPhase::Asking);
    page.send(lesson::Message::SkipPlayback);
    assert_eq!(progress(&page), (3, StepPhase::Asking));
}
