//! The statement `start`.

use super::super::error::nearest;
use super::super::syntax::Start;
use super::cursor::{Cursor, Parsed};
use super::{duration, duration_us};
use quorum_cluster::{EDITION, MAX_MEMBERS, WorldOptions, WorldOptionsError};
use quorum_raft::ReadMode;
use quorum_raft::rules::Rule;

/// `start NUMBER members [seed NUMBER] [with OPTION { OPTION }]`
pub(super) fn start(cursor: &mut Cursor<'_>, line: usize, edition: u64) -> Parsed<Start> {
    let place = cursor.place();
    let count = cursor.number("the number of members", 0, u64::MAX)?;
    let members = usize::try_from(count).unwrap_or(usize::MAX);
    if !(1..=MAX_MEMBERS).contains(&members) {
        let error = WorldOptionsError::Members(members);
        return Err(cursor.error_at(place, error.to_string()));
    }
    let noun = cursor.keyword("members") || (count == 1 && cursor.keyword("member"));
    if !noun {
        return Err(cursor.unexpected());
    }
    let seed = cursor.after("seed", |cursor| cursor.number("the seed", 0, u64::MAX))?;
    let mut options = WorldOptions {
        edition,
        ..WorldOptions::with_members(members)
    };
    if cursor.keyword("with") {
        let first = cursor.position();
        option(cursor, &mut options)?;
        while !cursor.at_end() {
            option(cursor, &mut options)?;
        }
        let all = cursor.place_since(first);
        options
            .validate()
            .map_err(|refused| cursor.error_at(all, refused.to_string()))?;
    }
    cursor.end()?;
    Ok(Start {
        line,
        options,
        seed: seed.unwrap_or(1),
    })
}

fn option(cursor: &mut Cursor<'_>, options: &mut WorldOptions) -> Parsed<()> {
    if cursor.keyword("heartbeat") {
        options.raft.heartbeat_interval = ticks(cursor)?;
    } else if cursor.keyword("election") {
        let raft = &mut options.raft;
        (raft.election_timeout, raft.election_timeout_max) = range(cursor)?;
    } else if cursor.keyword("latency") {
        let network = &mut options.network;
        (network.latency_us, network.jitter_us) = delay(cursor)?;
    } else if cursor.keyword("client-latency") {
        let network = &mut options.client_network;
        (network.latency_us, network.jitter_us) = delay(cursor)?;
    } else if cursor.keyword("sync") {
        (options.disk.sync_us, options.disk.jitter_us) = delay(cursor)?;
    } else if cursor.keyword("client-timeout") {
        options.client_timeout_us = duration(cursor)?;
    } else if cursor.keyword("request-timeout") {
        options.request_timeout_us = duration(cursor)?;
    } else if cursor.keyword("client-retries") {
        options.client_retries = switch(cursor)?;
    } else if cursor.keyword("pre-vote") {
        options.raft.pre_vote = switch(cursor)?;
    } else if cursor.keyword("check-quorum") {
        options.raft.check_quorum = switch(cursor)?;
    } else if cursor.keyword("forwarding") {
        options.raft.forward_proposals = switch(cursor)?;
    } else if cursor.keyword("snapshot-count") {
        options.raft.compaction_distance = cursor.number("a number of entries", 1, u64::MAX)?;
        let tail = |cursor: &mut Cursor<'_>| cursor.number("a number of entries", 0, u64::MAX);
        options.raft.compaction_tail = cursor.after("tail", tail)?.unwrap_or(0);
    } else if cursor.keyword("reads") {
        let modes = [("safe", ReadMode::Safe), ("lease", ReadMode::LeaseBased)];
        options.raft.read_mode = cursor.one_of(&modes).ok_or_else(|| cursor.unexpected())?;
    } else if cursor.keyword("as-etcd") {
        options.as_etcd = switch(cursor)?;
    } else if cursor.keyword("quota") {
        options.quota_bytes = cursor.number("a number of bytes", 1, u64::MAX)?;
    } else if cursor.keyword("edition") {
        options.edition = cursor.number("an edition", 0, EDITION)?;
    } else if cursor.keyword("rule") {
        options.raft.rules = options.raft.rules.without(rule(cursor)?);
        cursor.need("off")?;
    } else {
        return Err(cursor.unexpected());
    }
    Ok(())
}

/// The name of a rule.
pub(super) fn rule(cursor: &mut Cursor<'_>) -> Parsed<Rule> {
    let place = cursor.place();
    let (name, _) = cursor.text("a Raft rule")?;
    let Some(rule) = Rule::by_name(name) else {
        let names: Vec<&str> = Rule::ALL.iter().map(|rule| rule.info().name).collect();
        let help = match nearest(name, names.iter().copied()) {
            Some(near) => format!("did you mean `{near}`?"),
            None => format!("valid rules: {}", names.join(", ")),
        };
        let error = cursor.error_at(place, format!("unknown rule `{name}`"));
        return Err(error.with_help(help));
    };
    Ok(rule)
}

/// `DURATION [jitter DURATION]`. Without the second one it is 0.
pub(super) fn delay(cursor: &mut Cursor<'_>) -> Parsed<(u64, u64)> {
    let shortest = duration(cursor)?;
    Ok((shortest, cursor.after("jitter", duration)?.unwrap_or(0)))
}

fn switch(cursor: &mut Cursor<'_>) -> Parsed<bool> {
    cursor
        .one_of(&[("on", true), ("off", false)])
        .ok_or_else(|| cursor.unexpected())
}

/// A duration in whole milliseconds, which are the ticks of the members' clocks.
fn ticks(cursor: &mut Cursor<'_>) -> Parsed<u64> {
    let place = cursor.place();
    let us = duration(cursor)?;
    match us % 1_000 {
        0 => Ok(us / 1_000),
        _ => Err(cursor.error_at(place, "this must be a whole number of milliseconds")),
    }
}

/// `150ms..300ms`
fn range(cursor: &mut Cursor<'_>) -> Parsed<(u64, u64)> {
    let parsed = cursor.peek_word().and_then(|word| {
        let (low, high) = word.split_once("..")?;
        Some((duration_us(low).ok()?, duration_us(high).ok()?))
    });
    match parsed {
        Some((low, high)) if low % 1_000 == 0 && high % 1_000 == 0 => {
            cursor.advance();
            Ok((low / 1_000, high / 1_000))
        }
        Some(_) => Err(cursor.error_here("both must be whole numbers of milliseconds")),
        None => {
            cursor.could_be("a range of durations (150ms..300ms)");
            Err(cursor.unexpected())
        }
    }
}
