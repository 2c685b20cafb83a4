//! Tests of the counterexample search and its shrinking.

use super::*;
use quorum_raft::rules::Rule;

fn query(profile: Profile, members: usize) -> SearchQuery {
    SearchQuery {
        profile,
        members,
        disabled_rule: None,
        condition: None,
    }
}

/// Runs a search on simulated threads that only exchange JSON. Thread `i` advances `paces[i]` times per round. Returns
/// the finished search and the number of reports.
fn run_search(query: &SearchQuery, paces: &[usize]) -> (Search, usize) {
    let mut search = Search::new(query.clone(), paces.len());
    let send = |shard: SearchShard| SearchShard::from_task_json(&shard.to_task_json()).unwrap();
    let mut shards: Vec<SearchShard> = search.shards().map(send).collect();
    let mut reports = 0;
    while search.has_more() {
        for (thread, pace) in paces.iter().enumerate() {
            for _ in 0..*pace {
                if shards[thread].has_more() {
                    let report = shards[thread].advance().to_json();
                    search.apply_report(thread, ShardReport::from_json(&report).unwrap());
                    reports += 1;
                }
            }
        }
    }
    (search, reports)
}

/// Runs a single-threaded search until it finds a counterexample, without shrinking it.
fn search_until_found(query: SearchQuery) -> Search {
    let mut search = Search::new(query, 1);
    let mut shard = search.shards().next().unwrap();
    while search.progress().found.is_none() {
        search.apply_report(0, shard.advance().clone());
    }
    search
}

#[test]
fn disabled_rule_yields_a_shrunk_replayable_counterexample() {
    let query = SearchQuery {
        disabled_rule: Some(Rule::MajorityQuorum),
        ..query(Profile::Everything, 4)
    };
    let (search, reports) = run_search(&query, &[1]);
    assert!(reports > 2, "progress is reported along the way");
    let found = search.progress().found.unwrap();
    assert!(found.is_shortest && found.actions.len() < 10, "{found:?}");
    let session = search.replay_counterexample().unwrap();
    assert!(!session.branch_violations().is_empty());
}

#[test]
fn result_is_independent_of_thread_speed() {
    let query = SearchQuery {
        disabled_rule: Some(Rule::UpToDateLog),
        ..query(Profile::Everything, 3)
    };
    let (single, _) = run_search(&query, &[1]);
    for paces in [[1, 1, 1], [5, 1, 2], [1, 1, 7]] {
        let (other, _) = run_search(&query, &paces);
        assert_eq!(single.progress().found, other.progress().found, "{paces:?}");
    }
}

#[test]
fn search_with_condition_ignores_other_failures() {
    let query = SearchQuery {
        disabled_rule: Some(Rule::MajorityQuorum),
        condition: parse_condition(" log has lost write at any ").unwrap(),
        ..query(Profile::Partitions, 3)
    };
    let (search, _) = run_search(&query, &[1, 1]);
    let found = search.progress().found.unwrap();
    assert!(
        found.failure.contains("log has lost write at any"),
        "{found:?}"
    );
    let session = search.replay_counterexample().unwrap();
    let condition = query.condition.unwrap();
    assert!(condition.holds(session.moment(), &Default::default()));
}

#[test]
fn a_client_that_does_not_read_its_own_write_is_found() {
    for (_, text) in PRESET_CONDITIONS {
        assert!(matches!(parse_condition(text), Ok(Some(_))), "{text}");
    }
    let query = SearchQuery {
        condition: parse_condition("answer of any lacks own write").unwrap(),
        ..query(Profile::Partitions, 3)
    };
    let session = search_until_found(query.clone())
        .replay_counterexample()
        .unwrap();
    let condition = query.condition.unwrap();
    assert!(condition.holds(session.moment(), &Default::default()));
    assert!(
        session.branch_violations().is_empty(),
        "a serializable read may be stale"
    );
}

#[test]
fn invalid_condition_reports_parse_error() {
    assert_eq!(parse_condition("  "), Ok(None));
    let error = parse_condition("2 laed").unwrap_err();
    assert!(error.contains("laed"), "{error}");
}

#[test]
fn with_all_rules_nothing_is_found_and_it_can_be_stopped() {
    let mut search = Search::new(query(Profile::Partitions, 3), 1);
    let mut shard = search.shards().next().unwrap();
    for _ in 0..30 {
        search.apply_report(0, shard.advance().clone());
    }
    let progress = search.progress();
    assert_eq!((progress.runs_tried, progress.found), (30, None));
    assert!(progress.steps > 30 * 2_000);
    search.stop();
    assert!(!search.has_more());
}

#[test]
fn stopped_search_no_longer_reports_shrinking() {
    let query = SearchQuery {
        disabled_rule: Some(Rule::MajorityQuorum),
        ..query(Profile::Everything, 4)
    };
    let mut search = search_until_found(query);
    let size = |search: &Search| search.progress().found.unwrap().size_text;
    assert!(size(&search).contains("Shrinking"));
    search.stop();
    let size = size(&search);
    assert!(
        !size.contains("Shrinking") && !size.contains("shorter"),
        "{size}"
    );
}

#[test]
fn restarting_wiped_member_as_existing_loses_acknowledged_write() {
    let lost = |profile| SearchQuery {
        condition: parse_condition(LOST_WRITE_CONDITION).unwrap(),
        ..query(profile, 3)
    };
    let (search, _) = run_search(&lost(Profile::Operators), &[1, 1]);
    let found = search.progress().found.unwrap();
    assert!(
        found.failure.starts_with("An acknowledged write is lost: "),
        "{found:?}"
    );
    let steps: String = found
        .actions
        .iter()
        .map(|(_, text)| text.as_str())
        .collect();
    assert!(steps.contains("join the existing cluster"), "{steps}");
    let session = search.replay_counterexample().unwrap();
    assert!(quorum_script::lost_write(session.moment()).is_some());
    // Without operator errors, only unacknowledged writes are overwritten, which must not count as a lost write.
    let mut shard = SearchShard::new(lost(Profile::Partitions), 0, 1);
    for _ in 0..30 {
        shard.advance();
    }
    assert_eq!(shard.advance().found, None);
}

#[test]
fn no_result_text_names_the_tried_faults() {
    let text = Search::new(query(Profile::Operators, 3), 1).no_result_text();
    assert!(text.contains("existing"), "{text}");
}

#[test]
fn lost_write_is_named_and_explained_at_the_moment_of_its_loss() {
    use quorum_view::inspector::why::{Topic, explain};
    let query = SearchQuery {
        disabled_rule: Some(Rule::UpToDateLog),
        condition: parse_condition(LOST_WRITE_CONDITION).unwrap(),
        ..query(Profile::Everything, 3)
    };
    let (search, _) = run_search(&query, &[1]);
    let (found, mut session) = (
        search.progress().found.unwrap(),
        search.replay_counterexample().unwrap(),
    );
    let lost = lost_write(session.moment()).unwrap().clone();
    let command = format_call(&lost.call);
    assert!(found.failure.contains(&command), "{found:?}");
    assert!(
        found
            .actions
            .iter()
            .any(|(_, step)| step.contains(&command)),
        "{found:?}"
    );
    assert_eq!(search.lost_write(), Some(lost.id));
    let answer = explain(&session, Topic::Operation(lost.id));
    let plain = |spans| Names::default().plain_text(spans);
    let links = answer.reasons.iter();
    let chain: Vec<String> = links.map(|link| plain(&link.text)).collect();
    assert_eq!(plain(&answer.question), format!("Why was {command} lost?"));
    let last = chain.last().unwrap();
    assert!(
        last.ends_with("an acknowledged write is lost"),
        "{chain:#?}"
    );
    assert!(!chain.concat().contains("will not be lost"), "{chain:#?}");
    let lost_at = answer.reasons.last().unwrap().at.unwrap();
    assert_eq!(lost_at.step, session.steps());
    session.seek_step(session.steps() - 1);
    assert!(lost_write(session.moment()).is_none());
}
