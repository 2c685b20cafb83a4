//! Tests of sharing and opening runs, without a browser.

use super::*;
use crate::ui::player::ViewId;
use quorum_cluster::{Action, ClientId, WorldOptions};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::MAX_TIME;

struct Harness {
    state: State,
    player: Player,
    /// The name and contents of the last download.
    saved_file: Option<(String, String)>,
    /// Whether the run from the last visit has been resumed.
    resumed: bool,
}

impl Harness {
    fn new(members: usize) -> Harness {
        let session = Session::new(WorldOptions::with_members(members), 7).unwrap();
        Harness {
            state: State::default(),
            player: Player::new(session),
            saved_file: None,
            resumed: false,
        }
    }

    /// Returns a harness whose run has one crash and has lasted four seconds.
    fn with_crash() -> Harness {
        let mut page = Harness::new(5);
        page.player.session.advance(1_000_000);
        page.crash(NodeId(2));
        page.player.session.advance(3_000_000);
        page
    }

    fn crash(&mut self, member: NodeId) {
        let action = Action::Crash { member };
        assert!(self.player.try_action(action, ViewId::Stage));
    }

    fn send(&mut self, message: Message) {
        self.state.update(message, &mut self.player);
        self.run_effects();
        self.state.refresh(&self.player);
    }

    fn run_effects(&mut self) {
        for effect in self.player.take_effects() {
            match effect {
                Effect::ReplaceSession(session, plays) => self.replace_session(*session, plays),
                Effect::ResumeSession(session) => {
                    self.replace_session(*session, false);
                    self.resumed = true;
                }
                Effect::Download(name, text) => self.saved_file = Some((name, text)),
                _ => {}
            }
        }
    }

    fn replace_session(&mut self, session: Session, plays: bool) {
        self.player.replace_session(session, plays);
        self.state.reset();
    }

    /// Opens the run encoded in `text` and replays it to completion.
    fn open(&mut self, text: &str) {
        self.send(Message::OpenRun(text.to_owned()));
        self.finish_opening();
    }

    fn finish_opening(&mut self) {
        while self.state.replay_progress().is_some() {
            self.send(Message::ContinueOpening(500));
        }
    }

    /// Opens `text` as the run stored at the last visit.
    fn restore(&mut self, text: &str) {
        let saved = Saved::from_text(text);
        self.state.open_stored_run(text, saved, &mut self.player);
        self.run_effects();
        self.finish_opening();
    }

    fn link(&mut self) -> String {
        self.state.on_dialog_open(&self.player, None, None, false);
        match self.state.link_target.clone().unwrap().unwrap() {
            EmbedContent::Run(link) => link,
            other => panic!("expected a run link, got {other:?}"),
        }
    }

    fn member_count(&self) -> usize {
        self.player.session.options().members
    }

    fn trace_hash(&self) -> u64 {
        self.player.session.trace_hash()
    }
}

#[test]
fn a_link_opens_the_same_run_paused() {
    let mut page = Harness::with_crash();
    let link = page.link();
    let mut other = Harness::new(3);
    other.open(&link);
    assert_eq!(other.trace_hash(), page.trace_hash());
    assert!(!other.player.playback.is_playing);
    assert!(other.player.status.is_some());
    assert_eq!(other.player.run_generation(), 1, "it counts as a new run");
}

#[test]
fn new_link_resets_copied_status() {
    let mut page = Harness::with_crash();
    let copied = |page: &Harness| page.state.copy_result.as_ref().map(|it| it.1);
    page.link();
    assert_eq!(copied(&page), None);
    page.send(Message::LinkCopied(String::new(), true));
    assert_eq!(copied(&page), Some(true));
    page.link();
    assert_eq!(copied(&page), None);
}

#[test]
fn a_file_holds_all_branches() {
    let mut page = Harness::with_crash();
    page.player.seek_time(SimTime(2_000_000));
    page.crash(NodeId(3));
    page.send(Message::SaveFile);
    let (name, text) = page.saved_file.clone().unwrap();
    assert_eq!(name, "run.quorum.txt");
    let mut other = Harness::new(3);
    other.send(Message::FileRead(Ok(text)));
    other.finish_opening();
    assert_eq!(other.player.session.branches().count(), 2);
    assert_eq!(
        other.player.session.position(),
        page.player.session.position()
    );
}

#[test]
fn bad_input_keeps_current_run_and_shows_error() {
    let texts = [
        "",
        "#r=",
        "#r=AAAA",
        "#r=!",
        "{\"format\":\"else\"}",
        "{",
        "a picture",
    ];
    let texts = texts.map(|text| Message::OpenRun(text.to_owned()));
    let file = Message::FileRead(Err("it cannot be read".to_owned()));
    for message in texts.into_iter().chain([file]) {
        let mut page = Harness::with_crash();
        let before = page.trace_hash();
        page.send(message.clone());
        assert!(page.state.error.is_some(), "{message:?}");
        assert_eq!(page.trace_hash(), before, "{message:?}");
        page.send(Message::DismissError);
        assert_eq!(page.state.error, None);
    }
}

#[test]
fn run_with_invalid_action_fails_to_open() {
    let mut page = Harness::with_crash();
    let mut saved = page.player.session.save();
    let crash = &mut saved.branches[0].actions[0];
    let member = NodeId(2);
    assert_eq!(crash.action, Action::Crash { member });
    // A running member cannot be restarted.
    crash.action = Action::Restart { member };
    let before = page.trace_hash();
    page.open(&saved.to_file());
    let error = page.state.error.clone().unwrap();
    assert!(error.contains("invalid action"), "{error}");
    assert_eq!(page.trace_hash(), before);
}

#[test]
fn opening_can_be_cancelled() {
    let mut long = Harness::new(5);
    long.player.session.advance(30_000_000);
    let mut page = Harness::new(3);
    page.send(Message::OpenRun(long.player.session.save().to_base64url()));
    let progress = page.state.replay_progress().expect("the run is long");
    assert!(progress.done > 0 && progress.done < progress.total);
    page.send(Message::CancelOpening);
    assert_eq!(page.state.replay_progress(), None);
    page.send(Message::ContinueOpening(100));
    assert_eq!(page.member_count(), 3);
}

#[test]
fn stored_run_resumes_without_a_status_message() {
    let stored = Harness::with_crash();
    let mut page = Harness::new(3);
    page.restore(&stored.player.session.save().to_base64url());
    assert!(page.resumed);
    assert_eq!(page.trace_hash(), stored.trace_hash());
    assert_eq!(page.player.status, None);
}

#[test]
fn corrupt_stored_run_can_be_saved_as_file() {
    let mut page = Harness::new(3);
    page.restore("damaged");
    assert!(page.state.error.is_some() && page.state.has_failed_run());
    page.send(Message::SaveFailedRun);
    let file = page.saved_file.clone().unwrap();
    assert_eq!(file, ("kept.quorum.txt".to_owned(), "damaged".to_owned()));
    page.send(Message::DismissError);
    assert!(!page.state.has_failed_run());
}

#[test]
fn run_too_large_for_link_suggests_file() {
    let mut page = Harness::new(1);
    page.player.session.advance(1_000_000);
    // An incompressible value.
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
    assert!(page.player.try_action(action, ViewId::Write));
    page.state.on_dialog_open(&page.player, None, None, false);
    let link = page.state.link_target.clone().unwrap();
    assert!(link.unwrap_err().contains("file"));
}

#[test]
fn run_over_time_limit_shows_error_when_shared() {
    let mut page = Harness::new(1);
    // With its only member down, the cluster is idle, so advancing past the time limit is fast.
    page.crash(NodeId(1));
    page.player.session.advance(MAX_TIME.0 + 1);
    page.state.on_dialog_open(&page.player, None, None, false);
    let link = page.state.link_target.clone().unwrap();
    assert!(link.unwrap_err().contains("too long"));
    page.send(Message::SaveFile);
    assert!(page.state.failure.is_some() && page.saved_file.is_some());
}
