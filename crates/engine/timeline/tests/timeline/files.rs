//! Saving sessions to files and opening them again.

use super::links::lesson_session;
use super::{crash, playhead_snapshot, session_with_faults};
use quorum_sim::SimTime;
use quorum_timeline::{OpenError, Saved, is_recording};

#[test]
fn file_round_trips_session() {
    let mut session = lesson_session();
    session.seek(SimTime(1_500_000));
    session.act(crash(2)).unwrap();
    session.advance(100_000);
    session.seek(SimTime(1_400_000));
    let saved = session.save();
    assert_eq!(saved.branches.len(), 2);
    let opened = Saved::from_text(&saved.to_file()).unwrap();
    assert_eq!(opened, saved);
    assert_eq!(
        playhead_snapshot(&opened.replay().unwrap()),
        playhead_snapshot(&session)
    );
}

#[test]
fn file_has_header_and_link() {
    let saved = session_with_faults(1).save();
    let file = saved.to_file();
    let expected = format!(
        "quorum recording, version 1\nmembers: 3, seed: 1, branches: 1, actions: 6\n\
         Open this file on the page of Quorum, or put what follows behind the page's address.\n\
         #r={}\n",
        saved.to_base64url()
    );
    assert_eq!(file, expected);
    // Simulate an editor or a mail program: add a byte order mark, quoting and CRLF line endings.
    let changed = format!(
        "\u{feff}> {}  \r\n",
        file.trim_end().replace('\n', "\r\n> ")
    );
    assert_eq!(Saved::from_text(&changed), Ok(saved));
}

/// A script that has a link in its last comment is not a recording.
#[test]
fn is_recording_distinguishes_scripts() {
    let saved = session_with_faults(1).save();
    let (file, link) = (saved.to_file(), saved.to_link().unwrap());
    for text in [&file, &link, &saved.to_base64url(), &file[..file.len() - 9]] {
        assert!(is_recording(text), "{text}");
    }
    let script = format!("start 3 members\n# This gives {link}");
    for text in [&script, "start 3 members", "", "quorum"] {
        assert!(!is_recording(text), "{text}");
    }
    let error = Saved::from_text("start 3 members\nwait until leader").unwrap_err();
    assert!(error.to_string().contains("if it is a script"), "{error}");
}

#[test]
fn corrupt_or_foreign_file_gives_specific_error() {
    let file = session_with_faults(1).save().to_file();
    let cut = &file[..file.len() - 9];
    assert_eq!(Saved::from_text(cut), Err(OpenError::Damaged));
    let other = file.replace("#r=", "#r=!");
    assert_eq!(Saved::from_text(&other), Err(OpenError::Foreign));
    assert_eq!(Saved::from_text("{\"a\": 1}"), Err(OpenError::Foreign));
}
