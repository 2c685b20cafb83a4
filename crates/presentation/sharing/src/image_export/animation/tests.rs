//! Tests of the planned frames, which are checked against the status line and the meter at their positions.

use super::pacer::{FRAME_MS, LAST_FRAME_MS, READING_MS};
use super::*;
use crate::image_export::{TimeRange, animation_alt_text};
use crate::test_support::{Xorshift, send};
use quorum_cluster::{Action, ClientId, WorldOptions};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_timeline::Session;
use quorum_view::TextSpan;
use quorum_view::members::running_nodes;
use quorum_view::narrator::narrate;
use quorum_view::playground::{self, ClientSettings, KEY, new_cluster, new_paper_cluster};
use quorum_view::replication::{Cache, MeterState, ReplicationView};
use quorum_view::scenarios::CaptionedRun;

fn planned(mut clip: Clip) -> Clip {
    clip.plan(&mut || false);
    assert!(!clip.is_planning());
    clip
}

fn clip_of(session: &Session) -> Clip {
    planned(Clip::new(session, None))
}

fn leader(session: &Session) -> NodeId {
    session.world().leader().unwrap().id()
}

fn write(session: &mut Session, value: &str) {
    send(
        session,
        0,
        leader(session),
        Request::put(KEY, value.to_owned()),
    );
}

fn partition(session: &mut Session) {
    let mut clients = ClientSettings::new(session.options().members);
    let action = playground::partition_action(session.world(), &mut clients);
    session.act(action.unwrap()).unwrap();
}

/// Calls `read` with the run at each frame.
fn map_frames<T>(clip: &Clip, read: impl Fn(&Session) -> T) -> Vec<T> {
    let mut session = clip.session().clone();
    let frames = clip.frames().iter().map(|frame| {
        session.seek_position(frame.position);
        assert_eq!(session.position(), frame.position);
        read(&session)
    });
    frames.collect()
}

fn status_text(session: &Session) -> String {
    quorum_view::Names::default().plain_text(&narrate(session).without_emphasis())
}

/// Returns the status line without its counts and without the members that it lists.
fn wording(session: &Session) -> String {
    let parts = narrate(session).text.into_iter().map(|span| match span {
        TextSpan::Text(text) | TextSpan::Code(text) => text,
        TextSpan::Member(..) => String::new(),
    });
    let text = parts
        .collect::<String>()
        .replace(|it: char| !it.is_alphabetic(), " ");
    let words = text
        .split(' ')
        .filter(|it| !["", "and", "infra", "s", "ms"].contains(it));
    words.collect::<Vec<_>>().join(" ")
}

/// Returns each sentence with the time for which it stays.
fn sentences(clip: &Clip) -> Vec<(String, u32)> {
    let mut all: Vec<(String, u32)> = Vec::new();
    for (text, frame) in map_frames(clip, wording)
        .into_iter()
        .zip(clip.frames().iter())
    {
        match all.last_mut() {
            Some(last) if last.0 == text => last.1 += frame.duration_ms,
            _ => all.push((text, frame.duration_ms)),
        }
    }
    all
}

/// Checks the rules that every animation follows.
fn assert_playable(clip: &Clip) {
    let frames = clip.frames();
    assert!(frames.is_sorted_by_key(|it| it.position));
    assert!(
        frames
            .iter()
            .all(|it| it.duration_ms >= FRAME_MS && it.duration_ms % 10 == 0)
    );
    assert!(frames.last().unwrap().duration_ms >= LAST_FRAME_MS);
    assert!(clip.duration_ms() <= MAX_DURATION_MS);
    let all = sentences(clip);
    assert!(all.iter().all(|it| it.1 >= READING_MS), "{all:#?}");
}

/// Returns the count and the quorum of the meter in each frame that shows a commit.
fn commit_counts(clip: &Clip) -> Vec<(usize, usize, u32)> {
    let meters = map_frames(clip, |it| {
        ReplicationView::new(it, KEY, &mut Cache::default()).quorum_meters
    });
    let counts = meters
        .iter()
        .zip(clip.frames().iter())
        .filter_map(|(meters, frame)| {
            let tally = &meters
                .iter()
                .find(|it| it.state == MeterState::Committed)?
                .tallies[0];
            Some((tally.counted_voters.len(), tally.quorum, frame.duration_ms))
        });
    counts.collect()
}

#[test]
fn write_plays_from_before_the_request_to_its_outcome_without_the_setup() {
    let mut session = new_cluster(5, Default::default());
    session.advance(30_000_000);
    let before = session.position();
    write(&mut session, "ann");
    let clip = clip_of(&session);
    assert_playable(&clip);
    assert_eq!(clip.frames()[0].position, before);
    let values = map_frames(&clip, |it| {
        ReplicationView::new(it, KEY, &mut Cache::default()).values
    });
    assert!(
        values
            .last()
            .unwrap()
            .iter()
            .all(|it| it.applied.as_deref() == Some("ann"))
    );
    assert!(clip.range().unwrap().to.since(before.time) < 200_000);
    assert!(clip.duration_ms() < 16_000, "{:#?}", sentences(&clip));
    assert!(
        clip.frames()
            .iter()
            .filter(|it| it.duration_ms == FRAME_MS)
            .count()
            > 20
    );
    assert_eq!(
        (clip.markers().len(), clip.markers()[0].label.as_deref()),
        (1, Some("write ann"))
    );
    assert_eq!(
        session.end(),
        session.position(),
        "the user's run is not continued"
    );
}

#[test]
fn commit_is_held_at_exactly_the_quorum_even_if_all_acknowledgements_arrive_together() {
    for members in 2..=9 {
        let mut options = WorldOptions::with_members(members);
        options.network.jitter_us = 0;
        let mut session = Session::new(options, 3).unwrap();
        session.advance(3_000_000);
        write(&mut session, "ann");
        let clip = clip_of(&session);
        let with_write = commit_counts(&clip);
        let (counted, quorum, ms) = with_write[0];
        assert!(
            counted == quorum && ms > 800,
            "{members} members: {with_write:?}"
        );
    }
}

#[test]
fn failover_ends_with_the_new_leader_although_the_run_has_not_reached_it() {
    let mut session = new_cluster(5, Default::default());
    let member = leader(&session);
    session.act(Action::Crash { member }).unwrap();
    let clip = clip_of(&session);
    assert_playable(&clip);
    let leaders = map_frames(&clip, |it| it.world().leader().map(|it| it.id()));
    assert!(leaders[0] == Some(member) && leaders.last().unwrap().is_some_and(|it| it != member));
    let waiting = clip
        .frames()
        .iter()
        .filter(|it| it.motion == MessageMotion::Fast)
        .count();
    assert!(
        waiting > 10,
        "the election timers run in real time: {waiting}"
    );
}

#[test]
fn long_wait_for_a_timeout_is_cut_but_its_result_is_shown() {
    let mut session = new_cluster(6, Default::default());
    partition(&mut session);
    write(&mut session, "ann");
    let clip = clip_of(&session);
    assert_playable(&clip);
    let range = clip.range().unwrap();
    assert!(
        range.to.since(range.from) >= 7_000_000,
        "{:#?}",
        sentences(&clip)
    );
    let gaps = clip
        .frames()
        .windows(2)
        .map(|it| it[1].position.time.since(it[0].position.time));
    assert!(gaps.max() > Some(1_000_000), "{:#?}", sentences(&clip));
    let alt = animation_alt_text(&clip);
    let last = map_frames(&clip, status_text).pop().unwrap();
    assert!(
        alt.starts_with("Animation of an etcd cluster with 6 members. ") && alt.ends_with(&last),
        "{alt}"
    );
    assert!(
        alt.find("partition") < alt.find("ann")
            && alt.contains("partition")
            && alt.contains(". Client A sends put ")
            && !alt.contains("joe"),
        "{alt}"
    );
}

#[test]
fn idle_time_between_actions_adds_nothing() {
    let duration = |idle_us| {
        let mut session = new_cluster(3, Default::default());
        write(&mut session, "ann");
        session.advance(idle_us);
        write(&mut session, "bob");
        let (mut clip, mut events) = (Clip::new(&session, None), 0);
        clip.plan(&mut || {
            events += 1;
            false
        });
        (clip.duration_ms(), events)
    };
    let (short, long) = (duration(5_000_000), duration(600_000_000));
    assert!(
        short.0.abs_diff(long.0) < 1_000 && long.1 < 2 * short.1,
        "{short:?} {long:?}"
    );
}

#[test]
fn idle_cluster_is_described_only_before_the_first_action() {
    let mut session = new_cluster(3, Default::default());
    write(&mut session, "ann");
    session.advance(5_000_000);
    write(&mut session, "bob");
    let steady = map_frames(&clip_of(&session), |it| narrate(it).is_steady);
    assert!(steady[0] && !steady[1..].contains(&true), "{steady:?}");
}

#[test]
fn time_between_the_requests_of_a_slow_workload_is_cut() {
    let mut session = new_cluster(3, Default::default());
    let load = quorum_cluster::Workload {
        per_second: 1,
        ..Default::default()
    };
    session
        .act(Action::SetLoad {
            client: ClientId(0),
            load: Some(load),
        })
        .unwrap();
    session.advance(4_000_000);
    let mut clip = clip_of(&session);
    clip.set_range(
        clip.range_with_handle_at(clip.range().unwrap(), RangeHandle::End, 100.0),
        RangeHandle::End,
    );
    let clip = planned(clip);
    assert!(
        !clip.is_shortened() && clip.duration_ms() > 6_000,
        "{}",
        clip.duration_ms()
    );
}

#[test]
fn each_sentence_shows_at_most_two_seconds_of_waiting() {
    let mut session = new_cluster(3, Default::default());
    for member in [1, 2, 3].map(NodeId) {
        session.act(Action::Crash { member }).unwrap();
    }
    send(&mut session, 0, NodeId(1), Request::put(KEY, "ann"));
    session.act(Action::Restart { member: NodeId(2) }).unwrap();
    session.advance(3_000_000);
    send(&mut session, 1, NodeId(2), Request::put(KEY, "bob"));
    let all = sentences(&clip_of(&session));
    let longest = all[..all.len() - 1].iter().map(|it| it.1).max().unwrap();
    assert!((1_900..5_000).contains(&longest), "{all:#?}");
}

#[test]
fn track_leaves_out_the_playgrounds_setup_and_has_no_overlapping_labels() {
    let clip = clip_of(&long_run());
    assert_eq!(clip.track().percent_at(clip.range().unwrap().from), 0.0);
    let labelled: Vec<f64> = clip
        .markers()
        .iter()
        .filter(|it| it.label.is_some())
        .map(|it| it.percent)
        .collect();
    assert!(
        labelled.len() > 2 && labelled.windows(2).all(|it| it[1] - it[0] > 15.0),
        "{labelled:?}"
    );
}

#[test]
fn handle_returns_to_the_exact_start_and_can_leave_it_in_one_step() {
    let mut session = Session::new(WorldOptions::with_members(3), 7).unwrap();
    session.advance(3_000_000);
    write(&mut session, "ann");
    let clip = clip_of(&session);
    let range = clip.range().unwrap();
    let step = (2.0 * clip.track().percent_at(range.from)).round() / 2.0;
    let from_at = |percent| {
        clip.range_with_handle_at(range, RangeHandle::Start, percent)
            .from
    };
    assert!(
        from_at(step - 0.5) < range.from
            && from_at(step) == range.from
            && from_at(step + 0.5) > range.from
    );
}

fn long_run() -> Session {
    let mut session = new_cluster(3, Default::default());
    for value in 0..40 {
        write(&mut session, &format!("v{value}"));
        session.advance(1_000_000);
    }
    session
}

#[test]
fn long_run_starts_at_its_last_sixty_seconds() {
    let clip = clip_of(&long_run());
    assert_playable(&clip);
    let (whole, shown) = (clip.range().unwrap(), clip.animated_range().unwrap());
    assert!(clip.is_shortened() && shown.from > whole.from && shown.to == whole.to);
    assert!(
        clip.duration_ms() > MAX_DURATION_MS - 2 * READING_MS,
        "{}",
        clip.duration_ms()
    );
}

#[test]
fn handle_that_makes_the_range_too_long_pulls_the_other_one_along() {
    let mut clip = clip_of(&long_run());
    let moved = clip.range_with_handle_at(clip.animated_range().unwrap(), RangeHandle::Start, 10.0);
    clip.set_range(moved, RangeHandle::Start);
    let mut clip = planned(clip);
    assert_playable(&clip);
    let shown = clip.animated_range().unwrap();
    assert!(clip.is_shortened() && shown.from == moved.from && shown.to < moved.to);

    let moved = clip.range_with_handle_at(shown, RangeHandle::End, 13.0);
    clip.set_range(moved, RangeHandle::End);
    let clip = planned(clip);
    assert_playable(&clip);
    assert!(!clip.is_shortened() && clip.frames().last().unwrap().position.time == moved.to);
    let crossed = clip.range_with_handle_at(moved, RangeHandle::End, 0.0);
    assert_eq!(
        crossed,
        TimeRange {
            to: moved.from,
            ..moved
        }
    );
    assert_eq!(
        clip.range_with_handle_at(moved, RangeHandle::Start, 100.0)
            .from,
        moved.to
    );
}

#[test]
fn shortened_animation_does_not_start_with_the_end_of_a_sentence() {
    let mut clip = clip_of(&long_run());
    let whole = clip.range().unwrap();
    for ms in (0..30).step_by(3) {
        let last_write = clip.session().recording().actions.pop().unwrap();
        let to = last_write.time.after(1_000 * ms);
        clip.set_range(TimeRange { to, ..whole }, RangeHandle::End);
        clip = planned(clip);
        assert_playable(&clip);
    }
}

#[test]
fn every_failover_shows_its_wait_for_the_election_timeout() {
    let mut session = new_cluster(7, Default::default());
    for _ in 0..3 {
        let member = leader(&session);
        session.act(Action::Crash { member }).unwrap();
        session.advance(5_000_000);
    }
    let clip = clip_of(&session);
    let running = map_frames(&clip, |it| running_nodes(it.world()).count());
    for count in [6, 5, 4] {
        let frames = clip.frames().iter().zip(&running);
        let waiting = frames.filter(|it| it.0.motion == MessageMotion::Fast && *it.1 == count);
        assert!(waiting.count() > 10, "{count} running members");
    }
}

#[test]
fn repeated_partition_is_shown_each_time() {
    let mut session = new_cluster(3, Default::default());
    let member = NodeId(leader(&session).0 % 3 + 1);
    let groups = vec![vec![member]];
    for _ in 0..2 {
        let groups = groups.clone();
        for action in [Action::Partition { groups }, Action::Heal] {
            session.act(action).unwrap();
            session.advance(1_000);
        }
    }
    let all = sentences(&clip_of(&session));
    assert!(all.len() >= 5 && all[1].0 == all[3].0, "{all:#?}");
}

#[test]
fn result_of_a_write_is_shown_before_the_next_action() {
    for mut session in [new_cluster(3, Default::default()), new_paper_cluster(3)] {
        session.advance(3_000_000);
        write(&mut session, "ann");
        session.advance(5_000_000);
        let next_action = session.now();
        write(&mut session, "bob");
        let is_result = map_frames(&clip_of(&session), |it| {
            let values = ReplicationView::new(it, KEY, &mut Cache::default()).values;
            let mut applied = values.iter().map(|it| it.applied.as_deref());
            it.now() < next_action && applied.all(|it| it == Some("ann"))
        });
        assert!(is_result.contains(&true));
    }
}

#[test]
fn longer_caption_stays_longer_up_to_four_seconds() {
    let session = new_cluster(3, Default::default());
    let start = session.position();
    let held_ms = [10, 100, 1_000].map(|length| {
        let mut session = session.clone();
        write(&mut session, "ann");
        session.advance(1_000_000);
        let captions = vec![Caption::new(start, "x".repeat(length))];
        let script = CaptionedScript::new(captions, session.current_branch(), session.end());
        planned(Clip::new(&session, Some(script))).frames()[0].duration_ms - FRAME_MS
    });
    assert_eq!(held_ms, [1_500, 3_000, 4_000]);
}

#[test]
fn run_under_load_is_planned_without_playing_all_of_it() {
    let mut session = new_cluster(3, Default::default());
    let (client, load) = (ClientId(0), Some(Default::default()));
    session.act(Action::SetLoad { client, load }).unwrap();
    assert!((3_100..30_000).contains(&clip_of(&session).duration_ms()));
    session.advance(120_000_000);
    let member = leader(&session);
    session.act(Action::Crash { member }).unwrap();
    let (mut clip, mut events) = (Clip::new(&session, None), 0);
    clip.plan(&mut || {
        events += 1;
        false
    });
    assert_playable(&clip);
    assert!(
        clip.is_shortened() && events < session.steps() / 4,
        "{events} of {}",
        session.steps()
    );
}

#[test]
fn run_without_actions_has_nothing_to_animate() {
    assert!(!clip_of(&new_cluster(5, Default::default())).has_actions());
    assert!(!clip_of(&new_paper_cluster(5)).has_actions());
    let mut session = Session::new(WorldOptions::with_members(3), 7).unwrap();
    session.advance(3_000_000);
    write(&mut session, "joe");
    assert!(
        clip_of(&session).has_actions(),
        "only the playground's first write is setup"
    );
}

#[test]
fn every_caption_is_shown_in_order_for_its_reading_time() {
    let run = CaptionedRun::built_in("leader-crash").unwrap();
    let steps = run
        .captioned_timeline
        .timeline
        .steps
        .iter()
        .zip(&run.captioned_timeline.captions);
    let captions: Vec<Caption> = steps
        .map(|(step, text)| Caption::new(step.start, text))
        .collect();
    let end = run.captioned_timeline.timeline.end;
    let script = CaptionedScript::new(captions.clone(), run.session.current_branch(), end);
    let mut clip = planned(Clip::new(&run.session, Some(script)));
    assert_eq!(clip.range().unwrap().to, end.time);
    clip.set_range(clip.range().unwrap(), RangeHandle::Start);
    let clip = planned(clip);
    assert_playable(&clip);
    let steps: Vec<_> = clip
        .frames()
        .chunk_by(|a, b| a.caption == b.caption)
        .collect();
    assert!(steps.len() >= 3);
    for (index, frames) in steps.iter().enumerate() {
        assert_eq!(
            (frames[0].caption, frames[0].position),
            (Some(index), captions[index].from)
        );
        assert!(frames[0].duration_ms >= READING_MS);
    }
    let (mut clip, second) = (
        planned(Clip::new(
            &run.session,
            Some(CaptionedScript::new(
                captions.clone(),
                run.session.current_branch(),
                end,
            )),
        )),
        captions[1].from.time,
    );
    clip.set_range(
        TimeRange {
            from: second.after(1),
            to: end.time,
        },
        RangeHandle::Start,
    );
    let first = planned(clip).frames()[0];
    assert!(
        first.caption == Some(1) && first.duration_ms >= READING_MS,
        "a range that starts within a step: {first:?}"
    );
}

#[test]
fn own_action_in_or_after_a_scenario_starts_an_animation_without_captions() {
    let run = CaptionedRun::built_in("leader-crash").unwrap();
    let (branch, timeline) = (
        run.session.current_branch(),
        &run.captioned_timeline.timeline,
    );
    for at in [timeline.steps[2].start, timeline.end] {
        let mut session = run.session.clone();
        session.seek_position(at);
        partition(&mut session);
        session.seek_step(0);
        let script = CaptionedScript::new(
            vec![Caption::new(timeline.steps[0].start, "Text")],
            branch,
            timeline.end,
        );
        let clip = planned(Clip::new(&session, Some(script)));
        assert_eq!((clip.frames()[0].position, clip.captions().len()), (at, 0));
    }
}

#[test]
fn sentences_stay_for_their_reading_time_in_random_runs() {
    for seed in 0..24 {
        let mut random = Xorshift::new(seed);
        let members = 1 + random.below(7);
        let new = if seed % 4 == 0 {
            new_paper_cluster
        } else {
            |members| new_cluster(members, Default::default())
        };
        let mut session = new(members as usize);
        for step in 0..1 + random.below(6) {
            let (member, client) = (
                NodeId(1 + random.below(members)),
                ClientId(random.below(2) as u8),
            );
            let split = playground::partition_action(
                session.world(),
                &mut ClientSettings::new(members as usize),
            );
            let action = match random.below(8) {
                0 => Action::Crash { member },
                1 => Action::Restart { member },
                2 => split.unwrap_or(Action::Heal),
                3 => Action::Heal,
                4 => Action::Request {
                    client,
                    member,
                    request: Request::get(KEY, false),
                },
                _ => Action::Request {
                    client,
                    member,
                    request: Request::put(KEY, ["ann", "bob"][step as usize % 2]),
                },
            };
            let _ = session.act(action);
            session.advance(
                random
                    .pick(&[0, 4_000, 30_000, 1_200_000, 9_000_000])
                    .unwrap(),
            );
        }
        let mut clip = clip_of(&session);
        assert_playable(&clip);
        let handle = random
            .pick(&[RangeHandle::Start, RangeHandle::End])
            .unwrap();
        clip.set_range(
            clip.range_with_handle_at(clip.range().unwrap(), handle, random.below(101) as f64),
            handle,
        );
        assert_playable(&planned(clip));
    }
}

#[test]
fn step_in_which_only_time_passes_animates_its_heartbeats() {
    let text = "start 3 members\nelect infra1\n# Heartbeats\nwait 20s";
    let mut loader = quorum_view::scenarios::ScriptLoader::new(text).unwrap();
    let run = loader.advance(&mut || false).unwrap().unwrap();
    let captions = vec![Caption::new(run.captioned_timeline.start(), "Heartbeats")];
    let script = CaptionedScript::new(
        captions,
        run.session.current_branch(),
        run.captioned_timeline.timeline.end,
    );
    let script = script.with_heartbeat_steps(run.usage.heartbeat_steps);
    let clip = planned(Clip::new(&run.session, Some(script)));
    assert!(clip.has_actions());
    assert_playable(&clip);
    let has_heartbeat = |session: &Session| {
        let mut flights = session.world().messages_in_flight();
        flights.any(|it| quorum_view::packets::is_heartbeat(&it.1.payload))
    };
    let shown = map_frames(&clip, has_heartbeat);
    let rounds = shown
        .chunk_by(|a, b| a == b)
        .filter(|it| it[0] && it.len() >= 9);
    assert_eq!(rounds.count(), 6);
    assert!(clip.duration_ms() < 20_000, "the rest of the wait is cut");
}
