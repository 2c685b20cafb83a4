//! Resource limits of a session's history: memory per simulated minute, eviction of old trace events, and opening a
//! hostile link.
//!
//! The documented limits assume five members and twenty writes per second. `tests/wasm_speed.rs` measures memory in the
//! browser, where `usize` and pointers are half as wide.

#![cfg(not(target_arch = "wasm32"))]

use base64ct::{Base64UrlUnpadded, Encoding};
use peak_alloc::PeakAlloc;
use quorum_benchmark::SessionLoad;
use quorum_cluster::{Action, ClientId, WorldOptions};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::{OpenError, Saved, Session, StepFilter, trace_hash};
use std::sync::{Mutex, MutexGuard, PoisonError};
use xxhash_rust::xxh3::xxh3_64;

#[global_allocator]
static ALLOCATOR: PeakAlloc = PeakAlloc;

/// Serializes the tests, because the allocator counts the memory of the whole process.
fn lock_allocator() -> MutexGuard<'static, ()> {
    static LOCK: Mutex<()> = Mutex::new(());
    LOCK.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Regression limit for memory growth per simulated minute on a 64-bit machine. The target in the browser is 2 MB.
const MAX_BYTES_PER_MINUTE: usize = 2_450_000;

/// Limit for the memory that cloning a `World` allocates. A clone grows only by one counter per thousand log entries.
const MAX_CLONE_BYTES: usize = 40_000;

#[test]
fn memory_and_steps_per_minute_stay_constant() {
    let _guard = lock_allocator();
    let mut load = SessionLoad::new(5);
    load.play(60);
    let start = ALLOCATOR.current_usage();
    let mut steps = Vec::new();
    for minute in 1..=10 {
        steps.push(load.play(60));
        let before = ALLOCATOR.current_usage();
        let world = load.session().world().clone();
        let copy = ALLOCATOR.current_usage() - before;
        drop(world);
        assert!(copy < MAX_CLONE_BYTES, "minute {minute}: {copy} bytes");
        let now = ALLOCATOR.current_usage();
        println!("minute {minute:2}: {now} bytes in all, {copy} for a copy");
    }
    let per_minute = (ALLOCATOR.current_usage() - start) / 10;
    println!("{per_minute} bytes per minute");
    assert!(per_minute < MAX_BYTES_PER_MINUTE, "{per_minute} bytes");
    let (min, max) = (steps.iter().min().unwrap(), steps.iter().max().unwrap());
    assert!(*max < min + min / 100, "steps per minute vary: {steps:?}");
}

#[test]
fn old_trace_events_are_recomputed_exactly_and_evicted() {
    let _guard = lock_allocator();
    let mut load = SessionLoad::new(3);
    load.play(120);
    let known: Vec<_> = load.session().branch_trace().iter().cloned().collect();
    assert_eq!(load.session().trace_hash(), trace_hash(&known));
    // After a seek, the session keeps only the trace events near the playhead.
    for permille in [3, 500, 499, 998, 10, 1_000] {
        load.seek(permille);
        let shown = load.session().trace().len();
        let hash = trace_hash(&known[..shown]);
        assert_eq!(load.session().trace_hash(), hash, "at {permille}");
    }
    drop(known);
    load.session_mut().go_live();
    let session = load.session_mut();
    while session.step_back(StepFilter::Election) {}
    let few = ALLOCATOR.current_usage();
    let all = session.branch_trace().iter().count();
    let many = ALLOCATOR.current_usage();
    assert!(
        all > 100_000 && many > few + all * 30,
        "{all} trace events: {few} and {many} bytes"
    );
    load.seek(300);
    assert!(ALLOCATOR.current_usage() < few + (many - few) / 2);
}

/// The link holds 400 MB of zeros, compressed to 400 kB.
#[test]
fn decompression_bomb_is_rejected_with_bounded_memory() {
    let _guard = lock_allocator();
    let compressed = miniz_oxide::deflate::compress_to_vec(&vec![0; 400 << 20], 10);
    let mut bytes = vec![3];
    bytes.extend(compressed);
    let checksum = xxh3_64(&bytes).to_le_bytes();
    bytes.extend(&checksum[..4]);
    let bomb = Base64UrlUnpadded::encode_string(&bytes);
    assert!(bomb.len() < 700_000);
    ALLOCATOR.reset_peak_usage();
    let before = ALLOCATOR.current_usage();
    assert_eq!(Saved::from_text(&bomb), Err(OpenError::TooLong));
    let peak = ALLOCATOR.peak_usage() - before;
    assert!(peak < 20_000_000, "decompression used {peak} bytes");
}

#[test]
fn branches_other_than_the_latest_keep_only_their_actions() {
    let _guard = lock_allocator();
    let mut session = Session::new(WorldOptions::with_members(5), 7).unwrap();
    session.advance(30_000_000);
    let rewind_and_write = |session: &mut Session, count: usize| {
        for _ in 0..count {
            session.seek(SimTime(session.now().0 - 1_000));
            let (client, member, request) = (ClientId(1), NodeId(1), Request::put("name", "joe"));
            session
                .act(Action::Request {
                    client,
                    member,
                    request,
                })
                .unwrap();
            session.advance(20_000);
        }
    };
    rewind_and_write(&mut session, 49);
    let before = ALLOCATOR.current_usage();
    rewind_and_write(&mut session, 150);
    let per_branch = ALLOCATOR.current_usage().saturating_sub(before) / 150;
    assert!(per_branch < 50_000, "{per_branch} bytes per branch");

    // Wasm memory never shrinks, so the peak of a replay counts.
    let saved = session.save();
    drop(session);
    ALLOCATOR.reset_peak_usage();
    let before = ALLOCATOR.current_usage();
    assert_eq!(saved.replay().unwrap().branches().count(), 200);
    let peak = ALLOCATOR.peak_usage() - before;
    assert!(peak < 20_000_000, "{peak} bytes");
}
