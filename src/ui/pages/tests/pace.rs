//! Which parts of the page are refreshed when, while the run plays.

use super::*;
use crate::cluster::{Action, ClientId, Workload};
use crate::raft::Role;
use crate::view::FlightView;
use crate::view::WriteAvailability;

/// Makes the next frame when the page wants it. Returns the wall-clock time until then, in milliseconds.
fn next_frame(page: &mut Page) -> u32 {
    let rate = page.run.playback.rate();
    let ms = page.schedule.rest_ms(rate, page.run.coming());
    page.frame_after(u64::from(ms) * 1_000);
    ms
}

/// The longest time that the page waits for the next frame.
const LONGEST_MS: u32 = 295;

#[test]
fn time_passes_at_the_chosen_speed_while_the_run_plays() {
    let mut page = page(3);
    let now = |page: &Page| page.run.session.now().0;
    page.send(Time::Speed(10));
    page.frame_after(20_000);
    assert_eq!(now(&page), 40_000);
    page.send(Time::Slower);
    page.frame_after(20_000);
    assert_eq!(now(&page), 60_000);
    page.send(Time::Play);
    page.frame_after(20_000);
    assert_eq!(now(&page), 60_000);
}

#[test]
fn from_real_time_on_no_time_is_lost_where_a_quiet_time_ends() {
    for (step, times) in [(9, 1), (10, 2), (12, 10)] {
        let mut page = page(5);
        page.send(Time::Speed(step));
        // The first election, and many heartbeats.
        for frames in 1..=60 {
            page.frame_after(60_000);
            assert_eq!(page.run.session.now().0, frames * 60_000 * times);
        }
    }
}

#[test]
fn under_a_steady_load_what_is_beside_the_stage_is_looked_up_now_and_then_only() {
    let mut page = page(3);
    page.schedule = Schedule::exhausted(false);
    page.send(Time::Speed(9));
    let lags = |page: &Page| page.run.side_frame.step < page.run.frame.step;
    let mut lagged = false;
    // The first election, in frames of 20 ms.
    for _ in 0..40 {
        page.frame_after(20_000);
        assert_eq!(page.run.frame.step, page.run.session.steps());
        assert!(page.run.frame.time.since(page.run.side_frame.time) < 260_000);
        lagged |= lags(&page);
    }
    assert!(lagged);
    while !lags(&page) {
        page.frame_after(20_000);
    }
    page.send(Time::Play);
    assert_eq!(page.run.side_frame, page.run.frame, "what is shown is true");
    page.send(Time::Step(StepFilter::Step, true));
    assert_eq!(page.run.side_frame, page.run.frame);
}

#[test]
fn the_last_events_before_nothing_happens_are_shown_beside_the_stage_too() {
    let mut page = page(3);
    page.schedule = Schedule::exhausted(false);
    page.send(Time::Speed(9));
    while page.run.side_frame.step == page.run.frame.step {
        page.frame_after(20_000);
    }
    // So slow that nothing happens any more. The speed is set directly, since a person's request would refresh
    // everything.
    page.run.playback.set_speed(Speed::at(0));
    let steps = page.run.session.steps();
    for _ in 0..13 {
        page.frame_after(20_000);
    }
    assert_eq!(page.run.session.steps(), steps);
    assert_eq!(page.run.side_frame.step, page.run.frame.step);
}

#[test]
fn answers_and_tables_are_looked_up_a_few_times_a_second_and_are_true_in_a_pause() {
    for place in [ViewId::Why, ViewId::Checks] {
        let mut page = page(3);
        page.schedule = Schedule::watched(false);
        page.advance(1_000_000);
        page.send(Time::Speed(9));
        page.send(Navigation::Open(place));
        let looked_up = |page: &Page| page.tools.inspector.looked_up_for(place);
        let here = |page: &Page| Some(page.run.session.position());
        assert_eq!(looked_up(&page), here(&page), "at once when it is opened");
        let mut times = 0;
        // Two seconds.
        for _ in 0..40 {
            let before = looked_up(&page);
            page.frame_after(50_000);
            times += usize::from(looked_up(&page) != before);
        }
        assert!((4..=8).contains(&times), "{times}");
        while looked_up(&page) == here(&page) {
            page.frame_after(50_000);
        }
        page.send(Time::Play);
        assert_eq!(looked_up(&page), here(&page));
    }
}

#[test]
fn the_header_counts_on_while_nobody_can_write_and_nothing_happens() {
    let mut page = page(3);
    page.schedule = Schedule::watched(false);
    page.advance(1_000_000);
    for member in [1, 2, 3].map(NodeId) {
        page.run.session.act(Action::Crash { member }).unwrap();
    }
    let crashed = page.run.session.now();
    page.send(Time::Speed(9));
    for _ in 0..60 {
        page.frame_after(50_000);
    }
    let lasted = page.run.session.now().since(crashed);
    let WriteAvailability::NoneFor(told) = page.run.side_frame.vitals.writes else {
        panic!("all members are down");
    };
    assert!(
        lasted >= 2_000_000 && lasted - told < 400_000,
        "{told} of {lasted}"
    );
}

#[test]
fn what_will_be_sent_is_on_the_stage_before_and_in_a_run_that_stands_only_what_was_sent() {
    let mut page = page(3);
    page.schedule = Schedule::watched(false);
    let coming = |page: &Page| {
        let now = page.run.session.now();
        let mut flights = page.run.frame.flights.iter().cloned();
        flights.find(|flight| flight.sent > now)
    };
    while coming(&page).is_none() {
        page.frame_after(20_000);
    }
    let first = coming(&page).unwrap();
    while page.run.session.now() < first.sent {
        page.frame_after(2_000);
    }
    assert!(
        page.run.frame.flights.contains(&first),
        "it stays the element that it is"
    );
    while coming(&page).is_none() {
        page.frame_after(2_000);
    }
    page.send(Time::Play);
    assert!(coming(&page).is_none());
    page.send(Time::Play);
    assert!(coming(&page).is_some());
    page.send(Time::Speed(9));
    page.frame_after(20_000);
    let left: Option<_> = coming(&page);
    let id = |flight: &FlightView| flight.id;
    assert_eq!(left.as_deref().map(id), None, "nobody could follow it");
}

#[test]
fn news_is_shown_when_it_comes_unless_there_was_much_of_it() {
    let mut page = page(3);
    page.schedule = Schedule::watched(false);
    page.advance(1_000_000);
    let leader = page.run.session.world().leader().unwrap().id();
    let last = |page: &Page| {
        let leader = page.run.session.world().member(leader).unwrap();
        leader.server().unwrap().node().last_index().0
    };
    page.send(Control::TalkTo(leader));
    for _ in 0..3 {
        for _ in 0..60 {
            assert_eq!(page.run.coming().news_ms, None, "heartbeats are no news");
            next_frame(&mut page);
        }
        let before = last(&page);
        page.send(write::Message::Send(Verb::Put));
        let mut early = 0;
        for _ in 0..15 {
            early += usize::from(next_frame(&mut page) < LONGEST_MS);
            assert_eq!(page.run.side_frame.step, page.run.frame.step);
        }
        assert_eq!(last(&page), before + 1);
        assert!(early >= 3, "{early}");
    }
    page.schedule = Schedule::exhausted(false);
    page.send(write::Message::Send(Verb::Put));
    let waits = next_frame(&mut page);
    assert_eq!(waits, LONGEST_MS, "under a load it waits for its turn");
}

#[test]
fn the_next_frame_comes_when_a_member_turns_into_something_else() {
    let mut page = page(3);
    page.schedule = Schedule::watched(false);
    let campaigns = |page: &Page| {
        let mut members = page.run.session.world().members();
        members.any(|member| member.server().unwrap().node().role() == Role::PreCandidate)
    };
    while !campaigns(&page) {
        next_frame(&mut page);
    }
    let latest = page.run.session.trace().iter().next_back().unwrap().time;
    let late_us = page.run.session.now().since(latest);
    assert!(late_us < 2_000, "{late_us}");
}

#[test]
fn quiet_times_pass_faster_and_end_when_something_happens() {
    let mut page = page(3);
    page.schedule = Schedule::watched(false);
    page.advance(1_000_000);
    let flies = |page: &Page| {
        page.run
            .session
            .world()
            .messages_in_flight()
            .next()
            .is_some()
    };
    while flies(&page) {
        next_frame(&mut page);
    }
    assert!(page.run.playback.hurries());
    let mut wall_ms = 0;
    while !flies(&page) {
        wall_ms += next_frame(&mut page);
    }
    assert!(!page.run.playback.hurries());
    assert!(
        wall_ms < 1_000,
        "{wall_ms} ms for the time between two heartbeats"
    );
}

/// A page with a run that has more to do than any machine can: ten times as fast as real time.
fn busy() -> Page {
    let mut page = page(25);
    page.advance(1_000_000);
    let load = Action::SetLoad {
        client: ClientId(0),
        load: Some(Workload {
            per_second: 1_000,
            ..Workload::default()
        }),
    };
    page.run.session.act(load).unwrap();
    page.refresh();
    page.send(Time::Speed(Speed::FASTEST));
    page
}

#[test]
fn a_turn_ends_when_there_is_enough_and_whoever_pauses_then_sees_nothing_more_happen() {
    let mut page = busy();
    let before = page.run.session.steps();
    let left_us = page.pass_until(1_000_000, &|| true);
    let steps = page.run.session.steps() - before;
    assert!((50..100).contains(&steps), "{steps}");
    assert!(
        (900_000..1_000_000).contains(&left_us),
        "it is told what is left: {left_us}"
    );
    let here = page.run.session.position();
    page.send(Time::Play);
    page.frame_after(1_000_000);
    assert_eq!(page.run.session.position(), here);
    assert_eq!(page.run.frame.step, here.step, "and sees all of it");
}

#[test]
fn however_a_run_is_cut_into_turns_it_is_the_same() {
    let mut whole = busy();
    whole.frame_after(300_000);
    let end = whole.run.session.position();
    let mut cut = busy();
    let mut left_us = 300_000;
    let mut turns = 0;
    while left_us > 0 {
        left_us = cut.pass_until(left_us, &|| true);
        turns += 1;
    }
    assert!(turns > 10, "{turns}");
    // The time that is left is rounded.
    cut.run
        .session
        .advance(end.time.since(cut.run.session.now()));
    assert_eq!(cut.run.session.position(), end);
    assert_eq!(cut.run.session.trace_hash(), whole.run.session.trace_hash());
    // The same when it is played again.
    for page in [&mut whole, &mut cut] {
        page.run.go(crate::timeline::Position::START);
        page.run.playback.playing = true;
    }
    whole.frame_after(200_000);
    let there = whole.run.session.position();
    while cut.run.session.now() < there.time {
        let left_us = there.time.since(cut.run.session.now()) / 10 + 1;
        cut.pass_until(left_us, &|| true);
    }
    cut.run.session.seek(there.time);
    assert_eq!(cut.run.session.position(), there);
}

#[test]
fn a_run_that_plays_to_a_stop_comes_there_in_turns_too() {
    let mut page = busy();
    page.frame_after(200_000);
    let stop = page.run.session.position();
    page.run.go(crate::timeline::Position::START);
    page.run.play_to(stop);
    let mut turns = 0;
    while page.run.playback.playing {
        page.pass_until(1_000_000, &|| true);
        turns += 1;
    }
    assert!(turns > 10, "{turns}");
    assert_eq!(page.run.session.position(), stop);
}
