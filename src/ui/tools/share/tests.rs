//! Tests of sharing and opening runs, without a browser.

use super::*;
use crate::cluster::{Action, ClientId, WorldOptions};
use crate::kv::Request;
use crate::raft::NodeId;
use crate::sim::SimTime;
use crate::timeline::MAX_TIME;

struct Page {
    state: State,
    run: Run,
    /// The file that is to be saved.
    file: Option<(String, String)>,
    /// Whether the present run is that of the last visit, as it was left.
    resumed: bool,
}

impl Page {
    fn new(members: usize) -> Page {
        let session = Session::new(WorldOptions::with_members(members), 7).unwrap();
        Page {
            state: State::default(),
            run: Run::new(session),
            file: None,
            resumed: false,
        }
    }

    /// A page whose run has an action and has gone on for some seconds.
    fn with_crash() -> Page {
        let mut page = Page::new(5);
        page.run.session.advance(1_000_000);
        let member = NodeId(2);
        assert!(page.run.try_action(Action::Crash { member }, ViewId::Stage));
        page.run.session.advance(3_000_000);
        page
    }

    fn send(&mut self, message: Message) {
        self.state.update(message, &mut self.run);
        self.carry_out();
        self.state.refresh(&self.run);
    }

    fn carry_out(&mut self) {
        for effect in std::mem::take(&mut self.run.effects) {
            match effect {
                Effect::Adopt(session, plays) => self.adopt(*session, plays),
                Effect::Resume(session) => {
                    self.adopt(*session, false);
                    self.resumed = true;
                }
                Effect::Save(name, text) => self.file = Some((name, text)),
                _ => {}
            }
        }
    }

    fn adopt(&mut self, session: Session, plays: bool) {
        let is_untouched = self.run.is_untouched();
        let left = self.run.adopt(session, plays);
        self.state.leave(&left, is_untouched);
        self.state.reset();
    }

    /// Opens a text, and waits until that is done.
    fn open(&mut self, text: &str) {
        self.send(Message::Open(text.to_owned()));
        self.finish();
    }

    fn finish(&mut self) {
        while self.state.progress().is_some() {
            self.send(Message::GoOn(500));
        }
    }

    /// Opens what the browser has stored.
    fn restore(&mut self, text: &str) {
        let saved = Saved::from_text(text);
        self.state.restore(text.to_owned(), saved, &mut self.run);
        self.carry_out();
        self.finish();
    }

    /// Keeps the run of another page as that of the last visit.
    fn keep(&mut self, other: &Page) {
        let code = other.run.session.save().to_base64url();
        let saved = Saved::from_text(&code);
        self.state.keep_last_visit(code, &saved);
    }

    fn link(&mut self) -> String {
        self.state.present(&self.run, None, false);
        match self.state.link.clone().unwrap().unwrap() {
            EmbedContent::Run(link) => link,
            other => panic!("{other:?} is no run"),
        }
    }

    fn members(&self) -> usize {
        self.run.session.options().members
    }

    fn hash(&self) -> u64 {
        self.run.session.trace_hash()
    }
}

#[test]
fn a_link_opens_the_same_run_paused() {
    let mut page = Page::with_crash();
    let link = page.link();
    let mut other = Page::new(3);
    other.open(&link);
    assert_eq!(other.hash(), page.hash());
    assert!(!other.run.playback.playing);
    assert!(other.run.status.is_some());
    assert_eq!(other.run.number, 1, "it is kept as another run");
}

#[test]
fn a_link_says_whether_it_was_copied_until_there_is_another() {
    let mut page = Page::with_crash();
    let copied = |page: &Page| page.state.copied;
    page.link();
    assert_eq!(copied(&page), None);
    page.send(Message::Copied(true));
    assert_eq!(copied(&page), Some(true));
    page.link();
    assert_eq!(copied(&page), None);
}

#[test]
fn a_file_holds_all_branches() {
    let mut page = Page::with_crash();
    page.run.go_to(SimTime(2_000_000));
    let member = NodeId(3);
    assert!(page.run.try_action(Action::Crash { member }, ViewId::Stage));
    page.send(Message::Save);
    let (name, text) = page.file.clone().unwrap();
    assert_eq!(name, "run.quorum.txt");
    let mut other = Page::new(3);
    other.send(Message::File(Ok(text)));
    other.finish();
    assert_eq!(other.run.session.branches().count(), 2);
    assert_eq!(other.run.session.position(), page.run.session.position());
}

#[test]
fn bad_input_leaves_the_run_alone_and_says_why() {
    let texts = [
        "",
        "#r=",
        "#r=AAAA",
        "#r=!",
        "{\"format\":\"else\"}",
        "{",
        "a picture",
    ];
    let texts = texts.map(|text| Message::Open(text.to_owned()));
    let file = Message::File(Err("it cannot be read".to_owned()));
    for message in texts.into_iter().chain([file]) {
        let mut page = Page::with_crash();
        let before = page.hash();
        page.send(message.clone());
        assert!(page.state.trouble.is_some(), "{message:?}");
        assert_eq!(page.hash(), before, "{message:?}");
        page.send(Message::Dismiss);
        assert_eq!(page.state.trouble, None);
    }
}

#[test]
fn a_run_that_cannot_have_been_ends_with_a_reason() {
    let mut page = Page::with_crash();
    let mut saved = page.run.session.save();
    let crash = &mut saved.branches[0].actions[0];
    let member = NodeId(2);
    assert_eq!(crash.action, Action::Crash { member });
    // A member that runs cannot be restarted.
    crash.action = Action::Restart { member };
    let before = page.hash();
    page.open(&saved.to_file());
    let trouble = page.state.trouble.clone().unwrap();
    assert!(trouble.contains("invalid action"), "{trouble}");
    assert_eq!(page.hash(), before);
}

#[test]
fn opening_can_be_cancelled() {
    let mut long = Page::new(5);
    long.run.session.advance(30_000_000);
    let mut page = Page::new(3);
    page.send(Message::Open(long.run.session.save().to_base64url()));
    let progress = page.state.progress().expect("it takes a while");
    assert!(progress.done > 0 && progress.done < progress.total);
    page.send(Message::Cancel);
    assert_eq!(page.state.progress(), None);
    page.send(Message::GoOn(100));
    assert_eq!(page.members(), 3);
}

#[test]
fn the_run_of_the_last_visit_can_be_had_although_opening_it_was_cancelled() {
    let mut long = Page::new(5);
    long.run.session.advance(30_000_000);
    let mut page = Page::new(3);
    let code = long.run.session.save().to_base64url();
    let saved = Saved::from_text(&code);
    page.state.restore(code, saved, &mut page.run);
    page.send(Message::Cancel);
    assert_eq!(page.members(), 3);
    page.send(Message::Back);
    page.finish();
    assert_eq!(page.hash(), long.hash());
}

#[test]
fn a_long_link_that_is_cancelled_does_not_cost_the_run_of_the_last_visit() {
    let mut long = Page::new(5);
    long.run.session.advance(30_000_000);
    let long = long.run.session.save();
    let kept = Page::with_crash();
    // The link is opened, or it is damaged and the run of the last visit opened instead.
    for (link, last_visit) in [
        (long.to_base64url(), kept.run.session.save()),
        ("#r=AAAA".to_owned(), long),
    ] {
        let mut page = Page::new(3);
        page.state
            .keep_last_visit(String::new(), &Ok(last_visit.clone()));
        page.send(Message::Open(link));
        page.send(Message::Cancel);
        assert_eq!(page.members(), 3);
        page.send(Message::Back);
        page.finish();
        assert_eq!(page.run.session.save().branches, last_visit.branches);
    }
}

#[test]
fn going_back_can_be_cancelled_and_tried_again() {
    let mut long = Page::new(5);
    long.run.session.advance(30_000_000);
    let member = NodeId(2);
    assert!(long.run.try_action(Action::Crash { member }, ViewId::Stage));
    let before = long.hash();
    long.open(&Page::new(3).run.session.save().to_base64url());
    for _ in 0..2 {
        long.send(Message::Back);
        assert!(long.state.progress().is_some());
        long.send(Message::Cancel);
    }
    assert_eq!(long.members(), 3);
    long.send(Message::Back);
    long.finish();
    assert_eq!(long.hash(), before);
}

#[test]
fn the_run_of_the_last_visit_waits_until_somebody_does_something_else() {
    let kept = Page::with_crash();
    let mut page = Page::new(3);
    page.keep(&kept);
    page.send(Message::Moment(true));
    assert!(page.state.has_last_visit() && page.state.before().is_none());
    let member = NodeId(1);
    assert!(page.run.try_action(Action::Crash { member }, ViewId::Stage));
    page.send(Message::Moment(true));
    assert!(!page.state.has_last_visit() && page.state.before().is_some());
    page.send(Message::Back);
    page.finish();
    assert_eq!(page.hash(), kept.hash());
}

#[test]
fn the_run_before_can_be_had_back() {
    let mut page = Page::with_crash();
    let before = page.hash();
    page.open(&Page::new(3).run.session.save().to_base64url());
    assert_eq!(page.members(), 3);
    page.send(Message::Back);
    page.finish();
    assert_eq!(page.hash(), before);
}

#[test]
fn what_the_browser_has_kept_goes_on_and_nothing_is_before_it() {
    let kept = Page::with_crash();
    let mut page = Page::new(3);
    page.restore(&kept.run.session.save().to_base64url());
    assert!(page.resumed);
    assert_eq!(page.hash(), kept.hash());
    assert!(page.state.before.is_none());
    assert_eq!(page.run.status, None);
}

#[test]
fn what_was_kept_and_cannot_be_opened_can_be_saved() {
    let mut page = Page::new(3);
    page.restore("damaged");
    assert!(page.state.trouble.is_some() && page.state.has_unopened());
    page.send(Message::SaveUnopened);
    let file = page.file.clone().unwrap();
    assert_eq!(file, ("kept.quorum.txt".to_owned(), "damaged".to_owned()));
    page.send(Message::Dismiss);
    assert!(!page.state.has_unopened());
}

#[test]
fn a_run_that_is_too_long_for_a_link_says_so() {
    let mut page = Page::new(1);
    page.run.session.advance(1_000_000);
    // A value that no compression makes short.
    let mut number: u64 = 7;
    let digits = (0..5_000).map(|_| {
        number = number
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        number.to_string()
    });
    let request = Request::put("name", digits.collect::<String>());
    let action = Action::Request {
        client: ClientId(0),
        member: NodeId(1),
        request,
    };
    assert!(page.run.try_action(action, ViewId::Write));
    page.state.present(&page.run, None, false);
    let link = page.state.link.clone().unwrap();
    assert!(link.unwrap_err().contains("file"));
}

#[test]
fn a_run_that_nobody_could_open_says_so_before_it_is_given_away() {
    let mut page = Page::new(1);
    // After this, nothing happens for a hundred days.
    let member = NodeId(1);
    assert!(page.run.try_action(Action::Crash { member }, ViewId::Stage));
    page.run.session.advance(MAX_TIME.0 + 1);
    page.state.present(&page.run, None, false);
    let link = page.state.link.clone().unwrap();
    assert!(link.unwrap_err().contains("too long"));
    page.send(Message::Save);
    assert!(page.state.trouble.is_some() && page.file.is_some());
}

#[test]
fn a_damaged_link_does_not_cost_the_run_of_the_last_visit() {
    let kept = Page::with_crash();
    let mut page = Page::new(3);
    page.keep(&kept);
    page.open("#r=AAAA");
    assert_eq!(page.hash(), kept.hash());
    assert!(page.state.trouble.is_some(), "and it says why");
}

#[test]
fn a_link_leaves_the_run_of_the_last_visit_to_go_back_to() {
    let kept = Page::with_crash();
    let link = Page::new(4).link();
    let mut page = Page::new(3);
    page.keep(&kept);
    page.open(&link);
    assert_eq!(page.members(), 4);
    page.send(Message::Back);
    page.finish();
    assert_eq!(page.hash(), kept.hash());
}
