use super::*;
use crate::diagrams::replication::Cache;
use crate::explanations::inspector::cards::MessageCard;
use crate::explanations::narrator::step_to_next_sentence;
use crate::guided::scenarios::{PaperOpening, load_recording};
use crate::model::frame::CellState;
use quorum_cluster::{Action, ClientId, WorldOptions};
use quorum_kv::Request;
use quorum_raft::Term;
use quorum_script::{Runner, SCENARIOS, Script, Verdict};

fn open(name: &str) -> Session {
    let scenario = SCENARIOS.iter().find(|it| it.name == name).unwrap();
    let (mut session, _) = load_recording(scenario).unwrap();
    session.seek_position(PaperOpening::of(scenario).unwrap().position);
    session
}

fn play(text: &str) -> Session {
    let script = Script::parse(text).unwrap();
    let mut session = script.session(None).unwrap();
    assert_eq!(Runner::new(script).run(&mut session), Verdict::Passed);
    session
}

fn laptop() -> Viewport {
    Viewport {
        width: 1_000.0,
        height: 500.0,
        scroll_top: Some(0.0),
        ..Viewport::default()
    }
}

fn draw(session: &Session, viewport: &Viewport) -> LogsView {
    LogsView::new(
        session,
        &ReplicationView::new(session, "x", &mut Cache::default()),
        viewport,
    )
}

fn terms(view: &LogsView) -> String {
    let row = |row: &Row| {
        row.cells
            .iter()
            .filter(|it| it.entry.term.0 > 0)
            .map(|it| it.entry.term.to_string())
            .collect()
    };
    view.rows.iter().map(row).collect::<Vec<String>>().join(" ")
}

fn note(row: &Row) -> String {
    row.note
        .as_ref()
        .map(|it| format!("{} | {}", it.title, it.detail))
        .unwrap_or_default()
}

/// Steps by sentence until the note of member `id` contains `text`.
#[track_caller]
fn step_until(session: &mut Session, id: usize, text: &str) -> LogsView {
    loop {
        let view = draw(session, &laptop());
        if note(&view.rows[id - 1]).contains(text) {
            return view;
        }
        assert!(step_to_next_sentence(session), "no step shows {text}");
    }
}

#[test]
fn figure_7_opens_whole_on_a_laptop_and_a_phone() {
    for (width, height) in [(1_000.0, 500.0), (390.0, 200.0), (320.0, 200.0)] {
        let view = draw(
            &open("figure-7"),
            &Viewport {
                width,
                height,
                ..laptop()
            },
        );
        assert_eq!(
            terms(&view),
            "1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333"
        );
        assert!(view.layout.column_left(12) <= width && view.height + HEADER_HEIGHT <= height);
    }
}

#[test]
fn steps_of_figure_7_show_votes_rejection_retry_truncation_and_commit() {
    let session = &mut open("figure-7");
    assert!(
        draw(session, &laptop()).rows[1..]
            .iter()
            .all(|it| it.note.is_none()),
        "the votes of term 7 are no news"
    );
    let view = step_until(session, 5, "✕ denies S1 its vote | last term 6 < 7");
    assert_eq!(view.rows[4].compared_entries, [(Index(12), false)]);
    assert_eq!(view.rows[0].compared_entries, [(Index(10), false)]);
    assert_eq!(
        note(&view.rows[1]),
        "✓ votes for S1 | same last term, index 10 > 9"
    );

    let view = step_until(session, 7, "✕ rejects | entry 10: term 3 ≠ 6");
    let row = &view.rows[6];
    assert_eq!(
        (row.progress, &row.compared_entries[..]),
        (Some((Index(0), Index(11))), &[(Index(10), false)][..])
    );
    let card = MessageCard::new(session, row.note.as_ref().unwrap().message_id.unwrap()).unwrap();
    assert_eq!(
        card.checks.unwrap().checks[1].detail,
        "entry 10: term 3 ≠ 6"
    );
    assert!(card.actions.is_empty());
    assert!(
        card.description
            .starts_with("S1 checks that S7's log matches up to entry 10")
    );

    let view = step_until(
        session,
        7,
        "entries 4–10 in flight | retry: back from 11 to 4",
    );
    assert_eq!(view.rows[6].previous_next_index, Some(Index(11)));
    let message = view
        .messages
        .iter()
        .find(|it| it.to_top == view.rows[6].top)
        .unwrap();
    assert!(
        message
            .entries
            .iter()
            .copied()
            .eq((3..).zip([4, 4, 5, 5, 6, 6, 6].map(Term)))
    );

    let view = step_until(
        session,
        7,
        "✓ deletes 4–11, appends 4–10 | entry 3: term 1 = 1",
    );
    assert!(
        view.rows[6]
            .cells
            .iter()
            .filter_map(|it| it.deleted_term)
            .eq([2, 2, 2, 3, 3, 3, 3, 3].map(Term))
    );
    let view = step_until(
        session,
        1,
        "entry 10: 7 of 7 acks | commits only with an entry from term 8",
    );
    assert_eq!(
        note(&view.rows[4]),
        "matches up to 10 | keeps 11–12 until an entry conflicts"
    );
    step_until(session, 2, "entry 11 in flight");
    step_until(session, 5, "deletes 11–12, appends 11");
    let view = step_until(session, 1, "✓ committed up to 11");
    assert_eq!(terms(&view), ["11144556668"; 7].join(" "));
}

#[test]
fn steps_of_figure_8_show_all_five_pictures() {
    let session = &mut open("figure-8");
    let view = draw(session, &laptop());
    assert_eq!(terms(&view), "12 12 1 1 1");
    let sides: Vec<_> = view
        .rows
        .iter()
        .filter_map(|it| it.side_label.as_deref())
        .collect();
    assert_eq!(
        sides,
        ["Minority: 2 of 5 (S1, S2)", "Majority: 3 of 5 (S3, S4, S5)"]
    );
    assert_eq!(terms(&step_until(session, 5, "entry 2:")), "12 12 1 1 13");
    let replicated = step_until(session, 1, "entry 2: 3 of 5 acks | commits only");
    assert_eq!(
        replicated.rows[0].side_label.as_deref(),
        Some("Majority: 3 of 5 (S1, S2, S3)")
    );
    assert_eq!(terms(&replicated), "12 12 12 1 13");
    assert_eq!(terms(&step_until(session, 1, "entry 3:")), "124 12 12 1 13");
    assert_eq!(
        terms(&step_until(session, 1, "deletes 2–3, appends 2")),
        "13 13 13 13 13"
    );

    let session = &mut open("figure-8e");
    assert_eq!(terms(&draw(session, &laptop())), "124 12 12 1 13");
    assert_eq!(
        terms(&step_until(session, 1, "✓ committed up to 3")),
        "124 124 124 1 13"
    );
    step_until(session, 2, "✕ denies S5 its vote | last term 3 < 4");
}

#[test]
fn split_vote_shows_both_tallies() {
    let session = &mut open("split-vote");
    let sentence = |session: &Session| {
        Names::from_world(session.world())
            .plain_text(&crate::explanations::narrator::narrate(session).text)
    };
    while !sentence(session).contains("S1 has 2, S2 has 2. No candidate can win") {
        assert!(step_to_next_sentence(session));
    }
    let view = draw(session, &laptop());
    assert!(
        note(&view.rows[2]).contains("has voted for") && note(&view.rows[2]) != note(&view.rows[3])
    );
}

#[test]
fn quiz_hides_notes_and_comparisons() {
    let session = &mut open("figure-7");
    step_until(session, 7, "rejects");
    let view = draw(
        session,
        &Viewport {
            hides_notes: true,
            ..laptop()
        },
    );
    assert!(
        view.rows
            .iter()
            .all(|it| it.note.is_none() && it.compared_entries.is_empty())
    );
}

#[test]
fn each_side_of_a_partition_shows_its_own_leaders_progress() {
    let session = play("start 5 members with paper\ntime-out infra1\nwait until infra1 leads\npartition infra1 infra2 | others
        put x 1 via infra1\nwait 60ms\ntime-out infra5\nwait until infra5 leads\nwait 60ms");
    let progress: Vec<_> = draw(&session, &laptop())
        .rows
        .iter()
        .map(|it| it.progress.map(|(matched, next)| (matched.0, next.0)))
        .collect();
    assert_eq!(
        progress,
        [None, Some((1, 2)), Some((0, 1)), Some((0, 1)), None]
    );
}

#[test]
fn snapshot_shows_only_the_term_of_its_last_entry() {
    let session = play("start 3 members with snapshot-count 3\nwait until leader\nput x 1 via leader\nwait 50ms\nput x 2 via leader\nwait 50ms
        put x 3 via leader\nwait 50ms\nput x 4 via leader\nwait 100ms\ncrash infra1");
    for row in draw(&session, &laptop()).rows {
        let index = session
            .world()
            .member(row.member)
            .unwrap()
            .persistent_state()
            .snapshot
            .index
            .0;
        let terms = row
            .cells
            .iter()
            .filter(|it| it.entry.state == CellState::Snapshot)
            .map(|it| it.entry.term.0);
        assert!(
            index > 1 && terms.eq((1..=index).map(|it| u64::from(it == index))),
            "{row:?}"
        );
    }
}

#[test]
fn configuration_entry_is_marked_and_learner_is_not_counted() {
    let session = play("start 3 members\ntime-out infra1\nwait 6s\nadd infra4 learner via infra1\nwait 100ms\njoin infra4\nwait 1s
        crash infra2 infra3\nput x 1 via infra1\nwait 50ms");
    let view = draw(&session, &laptop());
    let (leader, learner) = (&view.rows[0], &view.rows[3]);
    assert_eq!(
        leader
            .cells
            .iter()
            .filter(|it| it.is_configuration)
            .map(|it| it.column.first)
            .collect::<Vec<_>>(),
        [2]
    );
    assert!(note(learner).starts_with("matches up to"));
    assert!(
        note(leader).contains("1 of 3 acks"),
        "the learner doesn't count"
    );
}

#[test]
fn large_cluster_with_a_long_log_yields_only_what_is_on_screen() {
    let (mut session, leader) =
        crate::test_support::run_with_leader(WorldOptions::with_members(25));
    let laggard = NodeId(if leader == NodeId(25) { 24 } else { 25 });
    for batch in 0..6 {
        for _ in 0..50 {
            session
                .act(Action::Request {
                    client: ClientId(0),
                    member: leader,
                    request: Request::put("x", "1"),
                })
                .unwrap();
        }
        session.advance(100_000);
        if batch == 0 {
            session.act(Action::Crash { member: laggard }).unwrap();
        }
    }
    let mut viewport = Viewport {
        height: 300.0,
        ..laptop()
    };
    let shows = |view: &LogsView, index| view.columns.contains(&Column::single(index));
    let view = draw(&session, &viewport);
    assert!(view.rows.len() <= 13 && view.columns.len() <= 24);
    assert!([51, 52, 301].into_iter().all(|it| shows(&view, it)) && !shows(&view, 150));

    (viewport.scroll_top, viewport.anchor) = (Some(10_000.0), Some(150));
    let view = draw(&session, &viewport);
    assert!(view.rows.len() <= 13 && view.rows.last().unwrap().member == NodeId(25));
    assert!((145..=155).all(|it| shows(&view, it)));
}

#[test]
fn heading_of_a_side_stands_over_all_its_rows() {
    let session = &mut open("figure-8");
    let groups = vec![
        vec![NodeId(1), NodeId(3), NodeId(5)],
        vec![NodeId(2), NodeId(4)],
    ];
    session.act(quorum_cluster::Action::Heal).unwrap();
    session
        .act(quorum_cluster::Action::Partition { groups })
        .unwrap();
    let view = draw(session, &laptop());
    let rows = Vec::from_iter(
        view.rows
            .iter()
            .map(|it| (it.member.0, it.side_label.as_deref())),
    );
    assert_eq!(
        rows,
        [
            (1, Some("Majority: 3 of 5 (S1, S3, S5)")),
            (3, None),
            (5, None),
            (2, Some("Minority: 2 of 5 (S2, S4)")),
            (4, None)
        ]
    );
}

#[test]
fn steps_reach_the_caption_of_each_panel() {
    for (name, labels) in [
        ("figure-8", &["(a)", "(b)", "(c)", "(d)"][..]),
        ("figure-8e", &["(c)", "(e)"]),
    ] {
        let session = &mut open(name);
        for label in labels {
            while !crate::guided::scenarios::figure_caption(session)
                .expect(label)
                .starts_with(label)
            {
                assert!(step_to_next_sentence(session), "{label}");
            }
        }
    }
}
