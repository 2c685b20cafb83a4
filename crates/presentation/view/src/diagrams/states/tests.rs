use super::*;
use crate::diagrams::figure::Align;
use crate::diagrams::replication::Cache;
use quorum_cluster::{Action, WorldOptions};
use quorum_raft::NodeId;
use quorum_script::{Runner, Script, Verdict};
use quorum_timeline::ElectionEventKind;
use quorum_words::{Language, set_language};

/// The sizes of the view on the home page, in a code block, in a GIF, on a projector, and on a phone and its lesson.
const SIZES: [(f64, f64); 7] = [
    (880.0, 364.0),
    (700.0, 380.0),
    (580.0, 380.0),
    (832.0, 360.0),
    (1_500.0, 800.0),
    (390.0, 396.0),
    (360.0, 330.0),
];

const FAILOVER: &str = "start 5 members with pre-vote off check-quorum off\nelect infra1\nwait 200ms\nisolate infra1\nwait until any except infra1 leads";

fn run(script: &str) -> Session {
    let script = Script::parse(script).unwrap();
    let mut session = script.session(None).unwrap();
    assert_eq!(Runner::new(script).run(&mut session), Verdict::Passed);
    session
}

fn draw_in(session: &Session, size: (f64, f64), shows_future: bool) -> StatesView {
    let viewport = Viewport {
        size,
        can_scroll: true,
        shows_future,
        is_slide: false,
    };
    draw_for(session, viewport)
}

fn draw_for(session: &Session, viewport: Viewport) -> StatesView {
    let frame = crate::frame(session);
    let replication = ReplicationView::new(session, "", &mut Cache::default());
    StatesView::new(
        session,
        &Vec::from_iter(&frame.members),
        &replication,
        viewport,
    )
}

fn draw(session: &Session) -> StatesView {
    draw_in(session, (900.0, 500.0), false)
}

fn text(label: &Label) -> String {
    let lines = label
        .lines
        .iter()
        .map(|line| String::from_iter(line.runs().map(|it| it.0)));
    Vec::from_iter(lines).join(" ")
}

/// Returns each bar as its title and the texts of its segments.
fn bars(view: &StatesView) -> Vec<String> {
    let part = |it: &Segment| it.description.rsplit(": ").next().unwrap().to_owned();
    let describe = |bar: &Bar| {
        format!(
            "{}: {}",
            text(&bar.title),
            Vec::from_iter(bar.segments.iter().map(part)).join(" | ")
        )
    };
    view.terms.bars.iter().map(describe).collect()
}

fn taken(view: &StatesView) -> Vec<&str> {
    view.arrows
        .iter()
        .filter(|it| it.just_taken_term.is_some())
        .map(|it| &it.description[..])
        .collect()
}

fn chip(view: &StatesView, id: u8) -> &Chip {
    view.chips
        .iter()
        .find(|it| it.member == NodeId(id.into()))
        .unwrap()
}

#[test]
fn pre_candidate_and_check_quorum_appear_only_if_the_options_allow_them() {
    for (pre_vote, check_quorum) in [(false, false), (false, true), (true, false), (true, true)] {
        let mut options = WorldOptions::with_members(3);
        (options.raft.pre_vote, options.raft.check_quorum) = (pre_vote, check_quorum);
        let view = draw(&Session::new(options, 1).unwrap());
        assert_eq!(
            view.boxes
                .iter()
                .any(|it| it.role == RoleView::PreCandidate),
            pre_vote
        );
        assert_eq!(
            view.arrows
                .iter()
                .any(|it| it.description.contains("CheckQuorum")),
            check_quorum
        );
        assert_eq!(
            text(&view.terms.legend),
            "No election has started in this run yet."
        );
    }
}

#[test]
fn paused_leader_is_stale_once_a_later_term_has_a_leader() {
    let paused = "start 3 members\nelect infra1\nwait 200ms\npause infra1";
    let description = |script: &str| chip(&draw(&run(script)), 1).description.clone();
    assert_eq!(description(paused), "infra1, leader, term 1, paused");
    assert_eq!(
        description(&format!("{paused}\nwait until any except infra1 leads")),
        "infra1, leader, term 1, paused, stale leader"
    );
}

#[test]
fn replaced_leader_has_a_tail_until_it_sees_the_higher_term() {
    let view = draw(&run(FAILOVER));
    assert!(taken(&view)[0].starts_with(
        "From Candidate to Leader: gets votes from a majority. This was the latest change, by infra"
    ));
    assert_eq!(
        chip(&view, 1).description,
        "infra1, leader, term 1, stale leader, partitioned"
    );
    assert_eq!(bars(&view)[0], "term 1: election | infra1 leads");
    let tail = &view.terms.stale_leader_spans[0];
    assert_eq!(
        text(tail.label.as_ref().unwrap()),
        "infra1 still acts as the leader of term 1"
    );
    assert!((tail.rect.right - view.terms.after_playhead.right).abs() < 0.01);

    let view = draw(&run(&format!("{FAILOVER}\nheal\nwait 2s")));
    assert_eq!(
        taken(&view),
        ["From Leader to Follower: sees a higher term. This was the latest change, by infra1."]
    );
    let tail = &view.terms.stale_leader_spans[0];
    assert_eq!(
        tail.description,
        "infra1 still acted as the leader of term 1"
    );
    assert!(tail.rect.right < view.terms.after_playhead.right - 100.0);
}

#[test]
fn crash_moves_the_leader_to_the_tray_and_leaves_its_term_without_a_leader() {
    let script = "start 3 members\nelect infra2\nwait 100ms\ncrash infra2\nwait 100ms";
    let view = draw(&run(script));
    assert_eq!(view.boxes.last().unwrap().description, "Crashed: infra2");
    assert!(
        taken(&view).is_empty()
            && chip(&view, 2).has_changed_role
            && !chip(&view, 1).has_changed_role
    );
    assert_eq!(
        bars(&view),
        ["term 1: election | infra2 leads | leader crashed"]
    );
    let view = draw(&run(&format!("{script}\nrestart infra2")));
    assert!(taken(&view)[0].starts_with("From Crashed to Follower: starts or restarts."));
}

#[test]
fn leader_without_a_quorum_takes_the_check_quorum_arrow_and_its_bar_says_so() {
    let view = draw(&run(
        "start 3 members\nelect infra1\ncrash infra2 infra3\nwait until none leads",
    ));
    assert!(taken(&view)[0].contains("(CheckQuorum)"));
    assert_eq!(
        bars(&view),
        ["term 1: election | infra1 leads | leader stepped down"]
    );
}

#[test]
fn candidate_shows_no_count_before_its_own_vote_is_durable() {
    let view = draw(&run("start 3 members with pre-vote off\ntime-out infra1"));
    assert_eq!(chip(&view, 1).description, "infra1, candidate, term 1");
}

#[test]
fn vote_is_called_split_only_if_a_quorum_has_voted() {
    let view = draw(&run(
        "start 4 members with pre-vote off\nsplit-vote infra1 infra2",
    ));
    assert_eq!(bars(&view), ["term 1: split vote 2–2, no leader"]);
    assert_eq!(
        text(chip(&view, 1).note.as_ref().unwrap()),
        "2 of 4 votes · needs 3"
    );
    let few = "start 5 members with pre-vote off\ncrash infra3 infra4 infra5\ntime-out infra1\ntime-out infra2\nwait 50ms";
    assert_eq!(bars(&draw(&run(few))), ["term 1: election"]);
    let view = draw(&run(&format!("{few}\ntime-out infra1")));
    assert_eq!(bars(&view), ["term 1: no leader", "term 2: election"]);
}

#[test]
fn label_emphasizes_the_condition_that_applied() {
    let gives_up = Transition::new(Role::Candidate, Role::Follower);
    let text = gives_up.conditions(Some(quorum_raft::RoleReason::ElectionLost));
    assert_eq!(
        text,
        "hears from a leader, sees a higher term, or **is voted down**"
    );
}

#[test]
fn leadership_transfer_adds_the_arrow_that_skips_the_pre_vote() {
    let (before, skips) = (
        "start 3 members\nelect infra1\nwait 100ms",
        Transition::new(Role::Follower, Role::Candidate),
    );
    assert!(
        draw(&run(before))
            .arrows
            .iter()
            .all(|it| it.transition != skips)
    );
    let view = draw(&run(&format!("{before}\nmove-leader infra2\nwait 1s")));
    let arrow = view
        .arrows
        .iter()
        .find(|it| it.transition == skips)
        .unwrap();
    assert_eq!(text(arrow.label.as_ref().unwrap()), "is told to campaign");
}

#[test]
fn learner_is_a_labelled_follower() {
    let session = run(
        "start 3 members\nelect infra1\nwait 6s\nadd infra4 learner via infra1\nwait 1s\njoin infra4\nwait 1s",
    );
    for size in SIZES {
        let view = draw_in(&session, size, false);
        let learner = chip(&view, 4);
        assert_eq!(learner.role, RoleView::Follower);
        assert!(
            learner
                .note
                .iter()
                .chain(&learner.term_label)
                .any(|it| text(it) == "learner"),
            "{size:?}"
        );
    }
}

#[test]
fn many_terms_collapse_around_the_leader_and_the_playhead() {
    let mut session = run(
        "start 3 members with pre-vote off\nelect infra1\nwait 100ms\nisolate infra3\nwait 60s",
    );
    let titles =
        |view: &StatesView| Vec::from_iter(view.terms.bars.iter().map(|it| text(&it.title)));
    let view = draw_in(&session, (390.0, 440.0), true);
    let last = session
        .world()
        .member(NodeId(3))
        .unwrap()
        .server()
        .unwrap()
        .node()
        .term();
    assert!(last.0 > 30 && view.terms.bars.len() < 6);
    assert_eq!(bars(&view)[0], "term 1: election | infra1 leads");
    assert!(
        titles(&view)[1].starts_with("terms 2–")
            && titles(&view).last() == Some(&format!("term {last}"))
    );

    session.seek_position(view.terms.bars[1].segments[0].from);
    let view = draw_in(&session, (390.0, 440.0), true);
    assert_eq!(titles(&view)[..2], ["term 1", "term 2"]);
    assert_eq!(
        view.terms.after_playhead.left,
        view.terms.bars[1].segments[0].rect.left
    );
    assert_eq!(
        titles(&draw(&session)),
        ["term 1", "term 2"],
        "without the future"
    );
}

#[test]
fn acting_in_the_past_drops_the_later_terms() {
    let mut session = run(FAILOVER);
    session.seek_position(draw(&session).terms.bars[0].segments[1].from);
    session.act(Action::Crash { member: NodeId(5) }).unwrap();
    session.advance(10_000_000);
    assert_eq!(
        bars(&draw_in(&session, SIZES[0], true)),
        ["term 1: election | infra1 leads"]
    );
}

#[test]
fn term_that_repeats_after_a_restore_gets_a_new_bar() {
    let session = run(
        "start 1 members\nwait until leader\nput a 1\nwait 100ms\nkeep infra1\ncrash infra1\nrestart infra1\nwait until leader\ncrash infra1\nrestart infra1\nwait until leader\ncrash infra1\nrestore infra1 at infra1\nrestart infra1\nwait until leader",
    );
    let elections = session
        .summary()
        .election_events()
        .iter()
        .filter(|it| matches!(it.kind, ElectionEventKind::Became(Role::Leader, _)));
    let terms = Vec::from_iter(elections.map(|it| Some(it.term)));
    assert!(
        terms.len() == 4 && terms[..3].contains(&terms[3]),
        "{terms:?}"
    );
    assert_eq!(
        Vec::from_iter(draw(&session).terms.bars.iter().map(|it| it.term)),
        terms
    );
}

fn overlap(a: Rect, b: Rect) -> bool {
    a.left.max(b.left) + 0.1 < a.right.min(b.right)
        && a.top.max(b.top) + 0.1 < a.bottom.min(b.bottom)
}

/// Checks that every label is whole, in the drawing, and clear of the other labels, the boxes and the arrows.
fn check_labels(view: &StatesView, case: &str) {
    let terms = &view.terms;
    let mut labels = Vec::from_iter(view.arrows.iter().filter_map(|it| it.label.as_ref()));
    let lines = view.arrows.iter().flat_map(|it| it.points.windows(2));
    let lines = lines.map(|it| {
        Rect::between(
            it[0].x.min(it[1].x) - 0.5,
            it[0].y.min(it[1].y) - 0.5,
            it[0].x.max(it[1].x) + 0.5,
            it[0].y.max(it[1].y) + 0.5,
        )
    });
    let obstacles = Vec::from_iter(lines.chain(view.boxes.iter().map(|it| it.rect)));
    for label in &labels {
        assert!(
            !obstacles.iter().any(|it| overlap(*it, label.bounds)),
            "{case}: {label:?}"
        );
    }
    labels.extend([&terms.title, &terms.legend]);
    labels.extend(
        view.boxes
            .iter()
            .map(|it| &it.title)
            .chain(terms.bars.iter().map(|it| &it.title)),
    );
    labels.extend(
        terms
            .stale_leader_spans
            .iter()
            .filter_map(|it| it.label.as_ref()),
    );
    for (index, label) in labels.iter().enumerate() {
        let (bounds, text) = (label.bounds, text(label));
        assert!(
            !text.ends_with('…') && label.font_size * view.scale >= 8.0,
            "{case}: {text}"
        );
        assert!(
            bounds.left >= 0.0
                && bounds.top >= 0.0
                && bounds.right <= view.size.0
                && bounds.bottom <= view.size.1,
            "{case}: {text}"
        );
        assert!(
            !labels[..index].iter().any(|it| overlap(it.bounds, bounds)),
            "{case}: {text}"
        );
    }
    for (index, chip) in view.chips.iter().enumerate() {
        assert!(
            chip.rect.height() >= 12.0
                && !view.chips[..index]
                    .iter()
                    .any(|it| overlap(it.rect, chip.rect)),
            "{case}: {chip:?}"
        );
        assert!(
            chip.name.align == Align::Start && chip.name.bounds.right <= chip.rect.width(),
            "{case}: {chip:?}"
        );
        assert!(
            chip.term_label
                .iter()
                .all(|it| !overlap(it.bounds, chip.name.bounds)),
            "{case}: {chip:?}"
        );
    }
}

#[test]
fn labels_are_whole_and_overlap_nothing_in_any_size_and_language() {
    for members in [1_usize, 3, 5, 9, 25] {
        for options in ["", " with pre-vote off"] {
            let faults = if members == 1 {
                "crash infra1"
            } else {
                "move-leader infra2\nwait 1s\ncrash infra3\nisolate infra2\nwait 4s"
            };
            let mut session = run(&format!(
                "start {members} members{options}\nelect infra1\nwait 100ms\n{faults}"
            ));
            let moments =
                Vec::from_iter(session.summary().election_events().iter().map(|it| it.at));
            for at in moments.into_iter().step_by(members.div_ceil(4)) {
                session.seek_position(at);
                for (language, size) in Language::ALL
                    .into_iter()
                    .flat_map(|it| SIZES.map(|size| (it, size)))
                {
                    set_language(language);
                    check_labels(
                        &draw_in(&session, size, true),
                        &format!("{members}{options}, {size:?}"),
                    );
                }
                set_language(Language::English);
            }
        }
    }
}

#[test]
fn boxes_stack_on_a_phone_and_only_there() {
    let session = run(FAILOVER);
    for size in SIZES {
        let boxes = draw_in(&session, size, false).boxes;
        assert_eq!(
            boxes[0].rect.left == boxes[1].rect.left,
            size.0 < 400.0,
            "{size:?}"
        );
    }
}

/// The sizes of the view at 1280×720 in reveal.js, Quarto and Marp, below a caption of two lines.
const SLIDE_SIZES: [(f64, f64); 3] = [(676.0, 372.0), (676.0, 349.0), (794.0, 300.0)];

fn draw_on_slide(session: &Session, size: (f64, f64)) -> StatesView {
    draw_for(
        session,
        Viewport {
            size,
            can_scroll: true,
            shows_future: false,
            is_slide: true,
        },
    )
}

#[test]
fn slide_has_whole_names_at_full_size_for_up_to_five_members() {
    for members in 1..=5 {
        let all = Vec::from_iter((1..=members).map(|it| format!("etcd-0{it}")));
        let isolations = String::from_iter(all[1..].iter().map(|it| format!("\nisolate {it}")));
        let transfer = all[1..].last().map(|it| format!("move-leader {it}"));
        let (all, faults) = (
            all.join(" "),
            transfer.unwrap_or_default() + "\nwait 1s" + &isolations,
        );
        for options in ["", " with pre-vote off"] {
            let mut session = run(&format!(
                "start {members} members named {all}{options}\nelect etcd-01\nwait 100ms\n{faults}\nwait 4s\ncrash {all}"
            ));
            let events = session.summary().election_events();
            for at in Vec::from_iter(events.iter().map(|it| it.at)) {
                session.seek_position(at);
                for (language, size) in Language::ALL
                    .into_iter()
                    .flat_map(|it| SLIDE_SIZES.map(|size| (it, size)))
                {
                    set_language(language);
                    let (view, case) = (
                        draw_on_slide(&session, size),
                        format!("{members}{options}, {size:?}, {at:?}"),
                    );
                    check_labels(&view, &case);
                    assert!(view.size.1 * view.scale <= size.1 + 0.01, "{case}");
                    for chip in &view.chips {
                        let name = &chip.name;
                        assert_eq!(text(name), format!("etcd-0{}", chip.member.0), "{case}");
                        assert!(name.font_size * view.scale >= 14.99, "{case}: {chip:?}");
                        assert!(
                            name.font_size * 1.1 <= chip.rect.height(),
                            "{case}: {chip:?}"
                        );
                    }
                }
                set_language(Language::English);
            }
        }
    }
}

#[test]
fn slide_shows_the_votes_of_two_candidates() {
    let session = run("start 4 members with pre-vote off\nsplit-vote infra1 infra2");
    for size in SLIDE_SIZES {
        let view = draw_on_slide(&session, size);
        assert!(text(chip(&view, 2).note.as_ref().unwrap()).starts_with("2 of 4 votes"));
    }
}

#[test]
fn slide_without_room_for_full_size_names_is_drawn_like_a_page() {
    for (members, size) in [(25, SLIDE_SIZES[0]), (3, (480.0, 400.0))] {
        let session = run(&format!("start {members} members"));
        assert_eq!(
            draw_on_slide(&session, size),
            draw_in(&session, size, false)
        );
    }
}
