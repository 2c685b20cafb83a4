use super::*;
use quorum_raft::rules::Rule;

fn wanted(profile: Profile, members: usize) -> Wanted {
    Wanted {
        profile,
        members,
        without: None,
        condition: None,
    }
}

/// Searches on several threads that exchange nothing but texts, each as fast as `paces` says. Returns the finished
/// search, and the number of reports.
fn search(wanted: &Wanted, paces: &[usize]) -> (Search, usize) {
    let mut search = Search::new(wanted.clone(), paces.len());
    let jobs: Vec<String> = search.hunts().map(|hunt| hunt.write()).collect();
    let mut hunts: Vec<Hunt> = jobs.iter().map(|job| Hunt::read(job).unwrap()).collect();
    let mut told = 0;
    while search.has_more() {
        for (thread, pace) in paces.iter().enumerate() {
            for _ in 0..*pace {
                if hunts[thread].has_more() {
                    let report = hunts[thread].go_on().write();
                    search.take(thread, Report::read(&report).unwrap());
                    told += 1;
                }
            }
        }
    }
    (search, told)
}

#[test]
fn without_a_rule_a_run_is_found_gets_short_and_can_be_watched() {
    let wanted = Wanted {
        without: Some(Rule::MajorityQuorum),
        ..wanted(Profile::Everything, 4)
    };
    let (search, told) = search(&wanted, &[1]);
    assert!(told > 2, "it tells in between");
    let found = search.progress().found.unwrap();
    assert!(found.is_shortest && found.steps.len() < 10, "{found:?}");
    let session = search.session().unwrap();
    assert!(!session.branch_violations().is_empty());
}

#[test]
fn threads_of_any_pace_find_the_same_run() {
    let wanted = Wanted {
        without: Some(Rule::UpToDateLog),
        ..wanted(Profile::Everything, 3)
    };
    let (one, _) = search(&wanted, &[1]);
    for paces in [[1, 1, 1], [5, 1, 2], [1, 1, 7]] {
        let (other, _) = search(&wanted, &paces);
        assert_eq!(one.progress().found, other.progress().found, "{paces:?}");
    }
}

#[test]
fn a_condition_is_found_and_nothing_else() {
    let wanted = Wanted {
        without: Some(Rule::MajorityQuorum),
        condition: condition(" log has lost write at any ").unwrap(),
        ..wanted(Profile::Partitions, 3)
    };
    let (search, _) = search(&wanted, &[1, 1]);
    let found = search.progress().found.unwrap();
    assert!(
        found.failure.contains("log has lost write at any"),
        "{found:?}"
    );
    let session = search.session().unwrap();
    let condition = wanted.condition.unwrap();
    assert!(condition.holds(session.moment(), &Default::default()));
}

#[test]
fn a_client_that_does_not_read_its_own_write_is_found() {
    for (_, text) in SOUGHT {
        assert!(matches!(condition(text), Ok(Some(_))), "{text}");
    }
    let wanted = Wanted {
        condition: condition("answer of any lacks own write").unwrap(),
        ..wanted(Profile::Partitions, 3)
    };
    let mut search = Search::new(wanted.clone(), 1);
    let mut hunt = search.hunts().next().unwrap();
    while search.progress().found.is_none() {
        search.take(0, hunt.go_on().clone());
    }
    let session = search.session().unwrap();
    let condition = wanted.condition.unwrap();
    assert!(condition.holds(session.moment(), &Default::default()));
    assert!(
        session.branch_violations().is_empty(),
        "who asks for an old value may get one"
    );
}

#[test]
fn a_condition_that_cannot_be_read_says_what_is_wrong() {
    assert_eq!(condition("  "), Ok(None));
    let error = condition("2 laed").unwrap_err();
    assert!(error.contains("laed"), "{error}");
}

#[test]
fn with_all_rules_nothing_is_found_and_it_can_be_stopped() {
    let mut search = Search::new(wanted(Profile::Partitions, 3), 1);
    let mut hunt = search.hunts().next().unwrap();
    for _ in 0..30 {
        search.take(0, hunt.go_on().clone());
    }
    let progress = search.progress();
    assert_eq!((progress.tried, progress.found), (30, None));
    assert!(progress.steps > 30 * 2_000);
    search.stop();
    assert!(!search.has_more());
}

#[test]
fn a_search_that_is_stopped_while_it_shortens_does_not_say_that_it_does() {
    let wanted = Wanted {
        without: Some(Rule::MajorityQuorum),
        ..wanted(Profile::Everything, 4)
    };
    let mut search = Search::new(wanted, 1);
    let mut hunt = search.hunts().next().unwrap();
    while search.progress().found.is_none() {
        search.take(0, hunt.go_on().clone());
    }
    let size = |search: &Search| search.progress().found.unwrap().size;
    assert!(size(&search).contains("Shrinking"));
    search.stop();
    let size = size(&search);
    assert!(
        !size.contains("Shrinking") && !size.contains("shorter"),
        "{size}"
    );
}

#[test]
fn operators_who_start_an_emptied_member_as_an_old_one_lose_a_confirmed_write() {
    let lost = |profile| Wanted {
        condition: condition(LOST_WRITE).unwrap(),
        ..wanted(profile, 3)
    };
    let (search, _) = search(&lost(Profile::Operators), &[1, 1]);
    let found = search.progress().found.unwrap();
    assert!(
        found.failure.starts_with("An acknowledged write is lost: "),
        "{found:?}"
    );
    let steps: String = found
        .steps
        .iter()
        .map(|(_, words)| words.as_str())
        .collect();
    assert!(steps.contains("join the existing cluster"), "{steps}");
    let session = search.session().unwrap();
    assert!(quorum_script::lost_write(session.moment()).is_some());
    // Without operators, an unconfirmed write is overwritten in the first runs, and a confirmed one never.
    let mut hunt = Hunt::new(lost(Profile::Partitions), 0, 1);
    for _ in 0..30 {
        hunt.go_on();
    }
    assert_eq!(hunt.go_on().found, None);
}

#[test]
fn a_search_that_finds_nothing_says_what_it_has_tried() {
    let search = Search::new(wanted(Profile::Operators, 3), 1);
    assert!(
        search.nothing().contains("existing"),
        "{}",
        search.nothing()
    );
}

#[test]
fn lost_write_is_named_and_explained_at_the_moment_of_its_loss() {
    use crate::inspector::why::{Topic, why};
    let wanted = Wanted {
        without: Some(Rule::UpToDateLog),
        condition: condition(LOST_WRITE).unwrap(),
        ..wanted(Profile::Everything, 3)
    };
    let (search, _) = search(&wanted, &[1]);
    let (found, mut session) = (search.progress().found.unwrap(), search.session().unwrap());
    let lost = lost_write(session.moment()).unwrap().clone();
    let command = call_line(&lost.call);
    assert!(found.failure.contains(&command), "{found:?}");
    assert!(
        found.steps.iter().any(|(_, step)| step.contains(&command)),
        "{found:?}"
    );
    assert_eq!(search.lost_write(), Some(lost.id));
    let answer = why(&session, Topic::Operation(lost.id));
    let plain = |spans| Names::default().plain(spans);
    let chain: Vec<String> = answer.chain.iter().map(|it| plain(&it.sentence)).collect();
    assert_eq!(plain(&answer.question), format!("Why was {command} lost?"));
    assert!(
        chain
            .last()
            .unwrap()
            .ends_with("an acknowledged write is lost"),
        "{chain:#?}"
    );
    assert!(!chain.concat().contains("will not be lost"), "{chain:#?}");
    assert_eq!(
        answer.chain.last().unwrap().at.unwrap().step,
        session.steps()
    );
    session.seek_step(session.steps() - 1);
    assert!(lost_write(session.moment()).is_none());
}
