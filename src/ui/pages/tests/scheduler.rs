//! Tests of frame scheduling during playback: speed, throttling of side panels, and time slicing.

use super::*;
use quorum_cluster::{Action, ClientId, Workload};
use quorum_raft::Role;
use quorum_view::{InFlightMessageView, WriteAvailability};

/// Plays until the next scheduled frame. Returns the delay in wall-clock milliseconds.
fn next_frame(page: &mut Page) -> u32 {
    let (rate, changes) = (
        page.player.playback.rate(),
        page.player.time_until_changes(),
    );
    let ms = page.frame_schedule.next_delay_ms(rate, changes);
    page.frame_after(u64::from(ms) * 1_000);
    ms
}

/// The longest delay between two frames during playback.
const MAX_FRAME_DELAY_MS: u32 = 295;

#[test]
fn time_passes_at_the_chosen_speed_while_the_run_plays() {
    let mut page = new_page(3);
    let now = |page: &Page| page.player.session.now().0;
    page.send(fixed_speed(10));
    page.frame_after(20_000);
    assert_eq!(now(&page), 40_000);
    page.send(Time::Slower);
    page.frame_after(20_000);
    assert_eq!(now(&page), 60_000);
    page.send(Time::TogglePlay);
    page.frame_after(20_000);
    assert_eq!(now(&page), 60_000);
}

#[test]
fn no_time_is_lost_after_idle_periods_at_real_time_or_faster() {
    for (step, times) in [(9, 1), (10, 2), (12, 10)] {
        let mut page = new_page(5);
        page.send(fixed_speed(step));
        // The first election, and many heartbeats.
        for frames in 1..=60 {
            page.frame_after(60_000);
            assert_eq!(page.player.session.now().0, frames * 60_000 * times);
        }
    }
}

#[test]
fn side_panels_are_throttled_under_steady_load() {
    let mut page = new_page(3);
    page.frame_schedule = FrameSchedule::with_empty_budget(false);
    page.send(fixed_speed(9));
    let lags =
        |page: &Page| page.player.side_panel_frame().event_count < page.player.frame().event_count;
    let mut lagged = false;
    // The first election, in frames of 20 ms.
    for _ in 0..40 {
        page.frame_after(20_000);
        assert_eq!(page.player.frame().event_count, page.player.session.steps());
        assert!(
            page.player
                .frame()
                .time
                .since(page.player.side_panel_frame().time)
                < 260_000
        );
        lagged |= lags(&page);
    }
    assert!(lagged);
    while !lags(&page) {
        page.frame_after(20_000);
    }
    page.send(Time::TogglePlay);
    assert_eq!(
        page.player.side_panel_frame(),
        page.player.frame(),
        "after pausing"
    );
    page.send(Time::Step(StepFilter::Step, true));
    assert_eq!(page.player.side_panel_frame(), page.player.frame());
}

#[test]
fn side_panels_catch_up_once_the_run_is_idle() {
    let mut page = new_page(3);
    page.frame_schedule = FrameSchedule::with_empty_budget(false);
    page.send(fixed_speed(9));
    while page.player.side_panel_frame().event_count == page.player.frame().event_count {
        page.frame_after(20_000);
    }
    // So slow that no more events happen. The speed is set directly, because a UI message would refresh everything.
    page.player.playback.set_speed(Speed::from_index(0));
    let steps = page.player.session.steps();
    for _ in 0..13 {
        page.frame_after(20_000);
    }
    assert_eq!(page.player.session.steps(), steps);
    assert_eq!(
        page.player.side_panel_frame().event_count,
        page.player.frame().event_count
    );
}

#[test]
fn inspector_is_throttled_while_playing_and_current_when_paused() {
    for view in [ViewId::Why, ViewId::Checks] {
        let mut page = new_page(3);
        page.frame_schedule = FrameSchedule::new_throttled(false);
        page.advance(1_000_000);
        page.send(fixed_speed(9));
        page.send(Navigation::OpenView(view));
        let refreshed = |page: &Page| page.tools.inspector.computed_at(view);
        let playhead = |page: &Page| Some(page.position());
        assert_eq!(refreshed(&page), playhead(&page), "on opening");
        let mut times = 0;
        // Two seconds.
        for _ in 0..40 {
            let before = refreshed(&page);
            page.frame_after(50_000);
            times += usize::from(refreshed(&page) != before);
        }
        assert!((4..=8).contains(&times), "{times}");
        while refreshed(&page) == playhead(&page) {
            page.frame_after(50_000);
        }
        page.send(Time::TogglePlay);
        assert_eq!(refreshed(&page), playhead(&page));
    }
}

#[test]
fn outage_duration_keeps_counting_while_the_run_is_idle() {
    let mut page = new_page(3);
    page.frame_schedule = FrameSchedule::new_throttled(false);
    page.advance(1_000_000);
    for member in [1, 2, 3].map(NodeId) {
        page.player.session.act(Action::Crash { member }).unwrap();
    }
    let crashed = page.player.session.now();
    page.send(fixed_speed(9));
    for _ in 0..60 {
        page.frame_after(50_000);
    }
    let lasted = page.player.session.now().since(crashed);
    let WriteAvailability::Unavailable(shown) =
        page.player.side_panel_frame().health.write_availability
    else {
        panic!("all members are down");
    };
    assert!(lasted >= 2_000_000, "{lasted}");
    assert!(lasted - shown < 400_000, "{shown} of {lasted}");
}

#[test]
fn upcoming_messages_are_prerendered_only_while_playing() {
    let mut page = new_page(3);
    page.frame_schedule = FrameSchedule::new_throttled(false);
    let upcoming = |page: &Page| {
        let now = page.player.session.now();
        let mut flights = page.player.frame().messages_in_flight.iter().cloned();
        flights.find(|flight| flight.sent > now)
    };
    while upcoming(&page).is_none() {
        page.frame_after(20_000);
    }
    let first = upcoming(&page).unwrap();
    while page.player.session.now() < first.sent {
        page.frame_after(2_000);
    }
    // The message is unchanged once it is sent, so its DOM element is reused.
    assert!(page.player.frame().messages_in_flight.contains(&first));
    while upcoming(&page).is_none() {
        page.frame_after(2_000);
    }
    page.send(Time::TogglePlay);
    assert!(upcoming(&page).is_none());
    page.send(Time::TogglePlay);
    assert!(upcoming(&page).is_some());
    page.send(fixed_speed(9));
    page.frame_after(20_000);
    let left: Option<_> = upcoming(&page);
    let id = |flight: &InFlightMessageView| flight.id;
    assert_eq!(left.as_deref().map(id), None, "too fast to follow");
}

#[test]
fn notable_events_trigger_an_early_frame_unless_under_load() {
    let mut page = new_page(3);
    page.frame_schedule = FrameSchedule::new_throttled(false);
    page.advance(1_000_000);
    let leader = page.leader_id();
    let last = |page: &Page| {
        let leader = page.player.session.world().member(leader).unwrap();
        leader.server().unwrap().node().last_index().0
    };
    page.send(PlayerMessage::SetEndpoint(leader));
    for _ in 0..3 {
        for _ in 0..60 {
            let change = page.player.time_until_changes().until_log_change_ms;
            assert_eq!(change, None, "heartbeats are not notable");
            next_frame(&mut page);
        }
        let before = last(&page);
        page.send(Client::Send(A, ClientCommand::Write));
        let mut early = 0;
        for _ in 0..15 {
            early += usize::from(next_frame(&mut page) < MAX_FRAME_DELAY_MS);
            assert_eq!(
                page.player.side_panel_frame().event_count,
                page.player.frame().event_count
            );
        }
        assert_eq!(last(&page), before + 1);
        assert!(early >= 3, "{early}");
    }
    page.frame_schedule = FrameSchedule::with_empty_budget(false);
    page.send(Client::Send(A, ClientCommand::Write));
    let delay_ms = next_frame(&mut page);
    assert_eq!(delay_ms, MAX_FRAME_DELAY_MS, "no early frame under load");
}

#[test]
fn role_change_triggers_the_next_frame() {
    let mut page = new_page(3);
    page.frame_schedule = FrameSchedule::new_throttled(false);
    let campaigns = |page: &Page| {
        let mut members = page.player.session.world().members();
        members.any(|member| member.server().unwrap().node().role() == Role::PreCandidate)
    };
    while !campaigns(&page) {
        next_frame(&mut page);
    }
    let latest = page.player.session.trace().iter().next_back().unwrap().time;
    let late_us = page.player.session.now().since(latest);
    assert!(late_us < 2_000, "{late_us}");
}

#[test]
fn idle_periods_are_fast_forwarded_until_the_next_message() {
    let mut page = new_page(3);
    page.frame_schedule = FrameSchedule::new_throttled(false);
    page.advance(1_000_000);
    let in_flight = |page: &Page| {
        let mut messages = page.player.session.world().messages_in_flight();
        messages.next().is_some()
    };
    while in_flight(&page) {
        next_frame(&mut page);
    }
    assert!(page.player.playback.is_sped_up());
    let mut wall_ms = 0;
    while !in_flight(&page) {
        wall_ms += next_frame(&mut page);
    }
    assert!(!page.player.playback.is_sped_up());
    assert!(wall_ms < 1_000, "{wall_ms} ms between two heartbeats");
}

/// Returns a page whose simulation no CPU can keep up with: 25 members and 1,000 requests per second, played at the
/// maximum speed.
fn overloaded_page() -> Page {
    let mut page = new_page(25);
    page.advance(1_000_000);
    let load = Action::SetLoad {
        client: ClientId(0),
        load: Some(Workload {
            per_second: 1_000,
            ..Workload::default()
        }),
    };
    page.player.session.act(load).unwrap();
    page.refresh();
    page.send(fixed_speed(Speed::MAX_INDEX));
    page
}

#[test]
fn time_slice_ends_at_its_budget_and_pausing_drops_the_rest() {
    let mut page = overloaded_page();
    let before = page.player.session.steps();
    let left_us = page.advance_time_slice(1_000_000, &|| true);
    let steps = page.player.session.steps() - before;
    assert!((50..100).contains(&steps), "{steps}");
    assert!((900_000..1_000_000).contains(&left_us), "{left_us} µs left");
    let paused_at = page.position();
    page.send(Time::TogglePlay);
    page.frame_after(1_000_000);
    assert_eq!(page.position(), paused_at);
    assert_eq!(
        page.player.frame().event_count,
        paused_at.step,
        "nothing lags"
    );
}

#[test]
fn time_slicing_does_not_change_the_run() {
    let mut unsliced = overloaded_page();
    unsliced.frame_after(300_000);
    let end = unsliced.position();
    let mut sliced = overloaded_page();
    let mut left_us = 300_000;
    let mut slices = 0;
    while left_us > 0 {
        left_us = sliced.advance_time_slice(left_us, &|| true);
        slices += 1;
    }
    assert!(slices > 10, "{slices}");
    // The remaining time is rounded, so the sliced run may end slightly early.
    let session = &mut sliced.player.session;
    session.advance(end.time.since(session.now()));
    assert_eq!(session.position(), end);
    assert_eq!(session.trace_hash(), unsliced.player.session.trace_hash());
    // Slicing does not change a replay either.
    for page in [&mut unsliced, &mut sliced] {
        page.player.seek_position(Position::START);
        page.player.playback.is_playing = true;
    }
    unsliced.frame_after(200_000);
    let target = unsliced.position();
    while sliced.player.session.now() < target.time {
        let left_us = target.time.since(sliced.player.session.now()) / 10 + 1;
        sliced.advance_time_slice(left_us, &|| true);
    }
    sliced.player.session.seek(target.time);
    assert_eq!(sliced.position(), target);
}

#[test]
fn time_sliced_playback_ends_at_its_stop_position() {
    let mut page = overloaded_page();
    page.frame_after(200_000);
    let stop = page.position();
    page.player.seek_position(Position::START);
    page.player.play_to(stop);
    let mut slices = 0;
    while page.player.playback.is_playing {
        page.advance_time_slice(1_000_000, &|| true);
        slices += 1;
    }
    assert!(slices > 10, "{slices}");
    assert_eq!(page.position(), stop);
}
