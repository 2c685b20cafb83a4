//! The etcd version and the preset are set-up: they hold at every position of every branch, and aren't steps of the run.

use super::crash;
use crate::support::files;
use crate::support::sessions::{SECOND, session};
use quorum_cluster::{Action, ActionError, EtcdVersion};
use quorum_timeline::{Position, RecordedAction, ReplayError, Saved, Session};

const VERSION: EtcdVersion = EtcdVersion::V3_6;
const SETUP: Action = Action::SetEtcdVersion { version: VERSION };

/// Returns a run of one second, whose only action is the set-up.
fn session_with_version() -> Session {
    let mut session = session(3, 1);
    session.act(SETUP).unwrap();
    session.advance(SECOND);
    session
}

#[test]
fn version_is_not_a_step_an_edit_or_an_event() {
    let (mut with, mut without) = (session_with_version(), session(3, 1));
    without.advance(SECOND);
    assert_eq!(with.etcd_version(), VERSION);
    assert_eq!(with.position(), without.position());
    assert_eq!(with.trace_hash(), without.trace_hash());
    assert_eq!((with.edits(), with.last_action()), (0, None));
    assert!(!with.undo());
    assert!(with.recording().actions_after_setup().is_empty());
    assert!(with.save().to_file().contains("actions: 0\n"));
}

#[test]
fn branch_from_the_start_keeps_the_version_when_saved() {
    let mut session = session_with_version();
    let first = session.current_branch();
    session.seek_position(Position::START);
    session.act(crash(1)).unwrap();
    assert_eq!(session.etcd_version(), VERSION);
    let mut saves = vec![session.save(), session.save_branch()];
    session.delete_branch(first).unwrap();
    saves.push(session.save());
    for saved in saves {
        let decoded = Saved::from_text(&saved.to_file()).unwrap();
        assert_eq!(decoded, saved);
        let restored = decoded.replay().unwrap();
        assert_eq!(restored.etcd_version(), VERSION);
        assert_eq!(restored.recording(), session.recording());
    }
}

#[test]
fn version_cannot_change_after_a_rewind_or_a_fork() {
    let mut session = session(3, 1);
    session.advance(SECOND);
    session.seek_position(Position::START);
    assert_eq!(session.act(SETUP), Err(ActionError::VersionIsFixed));
    session.fork();
    assert_eq!(session.act(SETUP), Err(ActionError::VersionIsFixed));
}

#[test]
fn default_version_is_not_recorded() {
    let mut session = session(3, 1);
    let version = EtcdVersion::V3_5;
    session.act(Action::SetEtcdVersion { version }).unwrap();
    assert!(session.recording().actions.is_empty());
}

#[test]
fn recording_with_misplaced_setup_is_rejected() {
    let recording = session_with_version().recording();
    let setup = recording.actions[0].clone();
    let later = RecordedAction {
        step: 1,
        ..setup.clone()
    };
    for actions in [vec![setup.clone(), setup], vec![later]] {
        let mut recording = recording.clone();
        recording.actions = actions;
        let error = recording.replay().unwrap_err();
        assert!(matches!(error, ReplayError::Action { .. }), "{error}");
    }
}

#[test]
fn stored_link_keeps_its_version() {
    let text = files::read(files::path("links/etcd-3.6.txt"));
    let link = text.lines().next().unwrap();
    let session = Saved::from_text(link).unwrap().replay().unwrap();
    assert_eq!(session.etcd_version(), VERSION);
}

#[test]
fn paper_preset_survives_rewinding_and_saving_with_either_version() {
    for version in [EtcdVersion::V3_5, VERSION] {
        let mut session = session(3, 1);
        session.act(Action::UsePaperPreset).unwrap();
        session.act(Action::SetEtcdVersion { version }).unwrap();
        session.advance(SECOND);
        assert!(session.act(Action::UsePaperPreset).is_err());
        session.seek_position(Position::START);
        session.act(crash(1)).unwrap();
        let restored = Saved::from_text(&session.save().to_file())
            .unwrap()
            .replay()
            .unwrap();
        assert!(restored.world().uses_paper_preset() && restored.etcd_version() == version);
        assert_eq!(restored.recording().actions_after_setup().len(), 1);
    }
}
