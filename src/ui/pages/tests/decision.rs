//! The lesson "You are infra3": what a learner sees before a decision, and after it.

use super::lesson::learning;
use super::*;
use crate::lessons::StepPhase;
use crate::ui::pages::{Reported, UrlParameters};
use crate::ui::tools::lesson::Message as Learner;
use crate::words::set_language;
use std::fs;

const NAME: &str = "you-are-infra3";

fn deciding(number: usize) -> Page {
    let mut page = learning(NAME);
    page.send(Learner::Step(number - 1));
    page
}

impl Page {
    /// Decides, and watches to where the run stops.
    fn decide(&mut self, rightly: bool) {
        let question = self.tools.lesson.guide().unwrap().question().unwrap();
        let place = question
            .choices
            .iter()
            .position(|it| it.is_right == rightly);
        self.send(Learner::Answer(place.unwrap()));
        self.watch(StepPhase::Stopped);
    }

    /// All of the page, also what only a screen reader finds.
    pub(super) fn source(&self) -> String {
        self.drawn().one(".page").html()
    }
}

/// For each decision: the message, and what comes of the wrong answer.
#[rustfmt::skip]
const DECISIONS: [(&str, &str, &[&str]); 8] = [
    ("infra5 vote?Vote for me in term 1.My log is empty.", "Election Safety: each term has at most one leader.",
        &["client A put name joe OK", "client B put name ann OK", "✕ client A get name joe", "✕ client B get name ann"]),
    ("infra1 vote?Vote for me in term 3.My last entry is at index 3, from term 1.", "Leader Completeness: a new leader has every committed entry.",
        &["client A put name joe OK", "✕ client A get name ann"]),
    ("infra1 append 4I am the leader of term 3.Append entry 4: no-opMy entry at index 3 is from term 2.", "Log Matching: logs that share an entry are identical up to that entry.",
        &["client A put name joe OK", "✕ client A get name key not found"]),
    ("infra1 responseI am in term 2.", "", &["✕ client A put name joe timed out with no response"]),
    ("client B requestget name", "Clients must not get outdated data. Such a response is a stale read.",
        &["client A put name ann OK", "✕ client B get name joe"]),
    ("client B request · 1 ms agoget name", "By default, reads are never stale, even right after an election.",
        &["client A put name ann OK", "✕ client B get name joe"]),
    ("No messages for 1.1 s.", "", &["✕ client A put name joe timed out with no response"]),
    ("infra1 responseI am in term 3.I have persisted entries up to index 1.", "State Machine Safety: all members apply the same entry at each index.",
        &["client B get city --consistency=s rome", "✕ client C get city --consistency=s key not found"]),
];

#[test]
fn each_wrong_answer_shows_who_suffers_and_then_the_right_one_leads_on() {
    let mut page = learning(NAME);
    for (mail, promise, clients) in DECISIONS {
        page.watch(StepPhase::Asking);
        let asked = page.source();
        assert_eq!(page.text(".mail"), mail);
        page.decide(false);
        let drawn = page.drawn();
        let heading = match promise {
            "" => "No safety violation, but a client gets no response",
            _ => "Safety violation",
        };
        assert_eq!(
            (
                &drawn.text(".consequence h2")[..],
                &drawn.texts(".consequence p").concat()[..]
            ),
            (heading, promise)
        );
        let marks = drawn.attributes(".consequence li", "data-bad").into_iter();
        let marks = marks.map(|is_bad| if is_bad == "true" { "✕ " } else { "" });
        let told: Vec<String> = marks
            .zip(drawn.texts(".consequence li"))
            .map(|(mark, text)| format!("{mark}{text}"))
            .collect();
        assert_eq!(told, clients);
        assert!(
            page.tools.lesson.said.contains(heading),
            "a screen reader says it"
        );
        assert_eq!(
            (
                drawn.all(".stage .member").len(),
                drawn.all(".logrow[data-member]").len()
            ),
            (5, 5)
        );
        assert_eq!(drawn.text(".member-text[data-of='3'] .name"), "you");
        assert!(!drawn.has("[data-right=true]"), "the answer is not marked");
        assert!(
            drawn
                .text("[data-testid=sentence]")
                .starts_with("Rule disabled in this run: ")
        );
        assert_eq!(drawn.text("#lesson-next"), "Back to your decision");

        page.send(Learner::Next);
        assert_eq!(page.source(), asked, "time has gone back");
        page.decide(true);
        assert_eq!(page.text(".consequence h2"), "Rule to remember");
        assert!(page.run.session.branch_violations().is_empty());
        page.send(Learner::Next);
    }
    let end = page.drawn();
    assert_eq!(end.all(".morals tbody tr small").len(), 8);
    assert!(
        end.text(".morals tbody tr")
            .ends_with("Election Safety: each term has at most one leader.")
    );
}

#[test]
fn election_timer_of_a_decision_is_as_short_as_in_other_lessons() {
    for number in 1..=DECISIONS.len() {
        let has = deciding(number).text(".has");
        if let Some((_, left)) = has.split_once("Expires in ") {
            let (amount, unit) = left.split_once(char::is_whitespace).unwrap();
            let is_short = unit.starts_with("ms") || amount.parse::<f64>().unwrap() <= 2.0;
            assert!(is_short, "decision {number}: {left}");
        } else {
            assert_ne!(number, 1, "a follower sees its timer");
        }
    }
}

#[test]
fn what_comes_of_a_decision_plays_at_one_speed_and_unmarked_to_its_end() {
    let mut page = deciding(2);
    let usual = page.run.playback.speed;
    page.send(Learner::Answer(0));
    while page.tools.lesson.phase() == Some(StepPhase::Playing) {
        assert_eq!(page.run.playback.speed, usual);
        assert!(!page.drawn().has(".dead-end, .consequence"));
        page.frame_after(300_000);
    }
    assert!(page.drawn().has(".dead-end"));
}

#[test]
fn the_playhead_is_at_the_decision_that_somebody_jumps_to() {
    for number in 1..=DECISIONS.len() {
        let drawn = deciding(number).drawn();
        assert_eq!(
            drawn.attribute(".lesson-line .head", "style"),
            drawn.attribute(".lesson-line [aria-current]", "style"),
            "decision {number}"
        );
    }
}

#[test]
fn the_end_tells_only_of_the_rules_that_the_learner_has_broken() {
    let mut page = deciding(2);
    page.decide(false);
    page.send(Learner::Step(8));
    let tried = page.drawn().texts(".morals tr:has(small) .nth");
    assert_eq!(tried, ["2"]);
}

/// In these runs the others do something else. No message tells infra3.
#[test]
fn nothing_on_the_page_depends_on_what_infra3_cannot_know() {
    let text = fs::read_to_string(format!("lessons/{NAME}/en.md")).unwrap();
    let shown = |text: &str, step: usize| {
        let mut page = page(5);
        page.send(Learner::File(Ok(text.to_owned())));
        page.send(Learner::ToggleScript);
        page.send(Learner::Step(step));
        assert!(
            page.drawn().has(".knows .me"),
            "{:?}",
            page.tools.lesson.trouble()
        );
        (
            page.source(),
            page.run
                .frame
                .members
                .iter()
                .map(|it| it.role)
                .collect::<Vec<_>>(),
        )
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
        let (one, other) = (shown(&text, step), shown(&text.replace(from, to), step));
        assert_ne!(one.1, other.1, "the others differ");
        assert_eq!(one.0, other.0, "step {step}");
    }
}

#[test]
fn while_the_learner_decides_neither_time_nor_a_key_changes_the_page() {
    let mut page = deciding(5);
    let asked = page.source();
    let keys = [
        " ",
        "ArrowRight",
        "ArrowLeft",
        "End",
        "Home",
        "e",
        "m",
        "y",
        "s",
        "b",
        "c",
        "i",
        "5",
        "n",
        "x",
        "w",
        "/",
        "l",
    ];
    for key in keys {
        page.press(&[key]);
        page.frame_after(3_000_000);
        assert_eq!(page.source(), asked, "{key}");
    }
    page.url_parameters = Some(UrlParameters {
        play: Some(true),
        ..UrlParameters::default()
    });
    page.apply_url_parameters();
    page.frame_after(3_000_000);
    assert_eq!(page.source(), asked);
    page.press(&["?"]);
    assert!(page.drawn().has("dialog"));
}

#[test]
fn in_the_workbench_the_learner_is_still_infra3_and_the_next_decision_leaves_it() {
    let mut page = deciding(5);
    page.send(layout::Message::ShowLesson(false));
    assert_eq!(page.text("#know-who [selected]"), "You are infra3");
    assert_eq!(page.text(".mail"), DECISIONS[4].0);
    page.send(Navigation::Be);
    assert_eq!(page.drawn().all(".stage .member").len(), 5);
    page.send(Learner::Next);
    assert_eq!(
        (page.kind.name(), &page.text(".mail")[..]),
        ("lesson", DECISIONS[5].0)
    );
}

#[test]
fn the_tools_forget_the_run_of_the_step_before() {
    let mut page = deciding(1);
    page.decide(false);
    page.send(Navigation::Select(CommandTarget::Member(NodeId(2)), false));
    let number = page.run.number;
    assert!(page.tools.stage.bar && page.drawn().has(".dead-end"));
    page.send(Learner::Step(1));
    assert!(page.run.number > number && !page.tools.stage.bar);
    assert!(!page.drawn().has(".dead-end"));
}

#[test]
fn a_run_in_which_the_learner_has_acted_can_be_restored() {
    let mut page = deciding(4);
    let before = page.tools.share.before().cloned();
    page.decide(false);
    page.send(Learner::Next);
    assert_eq!(
        page.tools.share.before(),
        before.as_ref(),
        "nobody has acted"
    );
    page.decide(false);
    page.press(&["1", "c"]);
    let explored = page.run.session.save().to_base64url();
    page.send(Learner::Step(5));
    assert_eq!(
        page.tools.share.before().map(|code| &code[..]),
        Some(&explored[..])
    );
}

#[test]
fn another_language_keeps_what_has_come_of_the_answer() {
    let mut page = deciding(3);
    page.decide(false);
    page.send(layout::Message::Speak(Language::Portuguese));
    page.load();
    let outcome = page.text(".consequence");
    set_language(Language::English);
    assert!(
        outcome.contains("logs com uma entrada em comum") && outcome.contains("cliente A"),
        "{outcome}"
    );
}

#[test]
fn a_page_around_the_lesson_hears_of_both_answers() {
    let mut page = deciding(1);
    let mut answers = Vec::new();
    for rightly in [false, true] {
        let before = Reported::of(&page);
        page.decide(rightly);
        let events = before.until(&Reported::of(&page)).into_iter();
        answers.extend(
            events
                .filter(|(name, _)| *name == "answer")
                .map(|(_, it)| it["right"] == true),
        );
        page.send(Learner::Next);
    }
    assert_eq!(answers, [false, true]);
}

#[test]
fn two_leaders_of_one_term_are_both_called_so_and_their_logs_do_not_agree() {
    let mut page = deciding(1);
    page.decide(false);
    let notes = page.drawn().texts(".member-text[data-role=leader] .note");
    let roles: Vec<_> = notes.iter().map(|it| it.split(" · ").next()).collect();
    assert_eq!(roles, [Some("leader"); 2]);
    let sentence = page.run.sentence();
    assert!(sentence.ends_with("It is ahead of 2 members"), "{sentence}");
}

#[test]
fn a_skip_that_comes_too_late_skips_neither_what_came_of_an_answer_nor_a_decision() {
    let mut page = deciding(2);
    let place = |page: &Page| {
        let guide = page.tools.lesson.guide().unwrap();
        (guide.step_index() + 1, guide.phase())
    };
    page.send(Learner::Answer(1));
    for _ in 0..2 {
        page.send(Learner::Skip);
        assert_eq!(place(&page), (2, StepPhase::Stopped));
    }
    page.send(Learner::Next);
    page.watch(StepPhase::Asking);
    page.send(Learner::Skip);
    assert_eq!(place(&page), (3, StepPhase::Asking));
}
