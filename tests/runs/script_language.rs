//! Edge cases of the script parser: limits, options, clients, and fuzzing with invalid input.

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use quorum_cluster::{ClientId, WorldOptions};
use quorum_kv::{MAX_REQUEST_BYTES, Request};
use quorum_raft::NodeId;
use quorum_script::{
    Condition, Fault, LinkFault, MAX_SCRIPT_BYTES, MAX_STATEMENTS, MemberPredicate, Predicate,
    Quantifier, Script, ScriptErrors, StatementKind, Target,
};
use quorum_sim::LinkOptions;

fn parse_statements(lines: &str) -> Vec<StatementKind> {
    let script = Script::parse(&format!("start 5 members\n{lines}")).unwrap();
    script.statements.into_iter().map(|s| s.kind).collect()
}

fn parse_errors(text: &str) -> ScriptErrors {
    Script::parse(text).expect_err("the script is invalid")
}

fn parse_condition(line: &str) -> Condition {
    match parse_statements(line).pop() {
        Some(StatementKind::Expect(condition)) => condition,
        other => panic!("{other:?}"),
    }
}

#[test]
fn start_uses_default_options_and_seed() {
    let script = Script::parse("start 4 members").unwrap();
    assert_eq!(script.start.options, WorldOptions::with_members(4));
    assert_eq!(script.start.seed, 1);
    let script = Script::parse("# first\n\nstart 1 member seed 18446744073709551615").unwrap();
    assert_eq!((script.start.line, script.start.seed), (3, u64::MAX));
}

#[test]
fn start_options_set_world_options() {
    let script = Script::parse(
        "start 3 members seed 2 with heartbeat 20ms election 100ms..250ms latency 1.5ms jitter 10us \
         client-latency 2ms sync 3ms jitter 1ms client-timeout 4s request-timeout 5s client-retries off \
         pre-vote off check-quorum off forwarding off reads safe",
    );
    let options = script.unwrap().start.options;
    assert_eq!(options.raft.heartbeat_interval, 20);
    assert_eq!(options.raft.election_timeout, 100);
    assert_eq!(options.raft.election_timeout_max, 250);
    let times = |link: LinkOptions| (link.latency_us, link.jitter_us);
    assert_eq!(times(options.network), (1_500, 10));
    assert_eq!(times(options.client_network), (2_000, 0));
    let disk = options.disk;
    assert_eq!((disk.sync_us, disk.jitter_us), (3_000, 1_000));
    assert_eq!(options.client_timeout_us, 4_000_000);
    assert_eq!(options.request_timeout_us, 5_000_000);
    assert!(!options.client_retries);
    assert!(!options.raft.pre_vote && !options.raft.check_quorum);
    assert!(!options.raft.forward_proposals);
}

#[test]
fn a_percentage_has_up_to_four_decimals() {
    for (percentage, ppm) in [("0.5%", 5_000), ("12.0625%", 120_625)] {
        let line = format!("lose {percentage} infra1 -> infra2");
        let kind = parse_statements(&line).pop().unwrap();
        let lost = LinkFault::Lose(ppm);
        assert!(matches!(kind, StatementKind::Fault(Fault::Links(fault, _)) if fault == lost));
    }
}

#[test]
fn conflicting_options_give_the_validation_error() {
    let errors = parse_errors("start 3 members with check-quorum off reads lease");
    assert!(errors.to_string().contains("check_quorum"), "{errors}");
}

#[test]
fn clients_are_letters_and_the_first_one_is_the_default() {
    let clients = |lines: &str| -> Vec<ClientId> {
        let client_of = |kind| match kind {
            StatementKind::Request { client, .. } => client,
            other => panic!("{other:?}"),
        };
        parse_statements(lines).into_iter().map(client_of).collect()
    };
    let lines = "get k via leader\nget k via leader as B\nget k via leader local as client Z";
    assert_eq!(clients(lines), [ClientId(0), ClientId(1), ClientId(25)]);
}

#[test]
fn quoted_words_are_never_keywords() {
    let parse = |line: &str| parse_statements(line).pop().unwrap();
    let expected = StatementKind::Request {
        request: Request::put("via", "as"),
        via: Target::Member(NodeId(1)),
        client: ClientId(0),
    };
    assert_eq!(parse(r#"put "via" "as" via infra1 as A"#), expected);
    // Without quotes, the position of a word decides what it means.
    assert_eq!(parse("put via as via infra1"), expected);
    parse_errors("start 3 members\n\"crash\" infra1");
    parse_errors("start 3 members\ncrash \"infra1\"");
}

#[test]
fn negation_and_quantifiers_parse_as_written() {
    let parsed =
        parse_condition("expect leader and not any of minority leads and no value k at none");
    assert_eq!(
        parsed.text,
        "leader and not any of minority leads and no value k at none"
    );
    let negated: Vec<bool> = parsed.tests.iter().map(|(negated, _)| *negated).collect();
    assert_eq!(negated, [false, true, false]);
    assert!(
        matches!(&parsed.tests[1].1, Predicate::Members(set, _) if set.quantifier == Quantifier::Any)
    );
    assert!(matches!(
        &parsed.tests[2].1,
        Predicate::Members(set, MemberPredicate::Value(_, None)) if set.quantifier == Quantifier::None
    ));
    assert!(
        parse_condition("expect not no leader").tests == parse_condition("expect leader").tests
    );
}

#[test]
fn request_size_limit_is_exact() {
    let put = |bytes: usize| {
        let value = "x".repeat(bytes);
        format!("start 3 members\nput k {value} via leader")
    };
    assert!(Script::parse(&put(MAX_REQUEST_BYTES - 1)).is_ok());
    let errors = parse_errors(&put(MAX_REQUEST_BYTES));
    assert_eq!(errors.errors[0].message, "etcdserver: request is too large");
    let shown = errors.render("story");
    assert!(shown.len() < 1_000, "the long line should be truncated");
}

#[test]
fn script_size_and_statement_count_are_limited() {
    let errors = parse_errors(&"#".repeat(MAX_SCRIPT_BYTES + 1));
    assert!(errors.to_string().contains("the limit is"), "{errors}");
    let many = format!("start 1 member\n{}", "step\n".repeat(MAX_STATEMENTS));
    assert!(Script::parse(&many).is_ok());
    let errors = parse_errors(&format!("{many}step\n"));
    assert!(errors.to_string().contains("split it"), "{errors}");
}

#[test]
fn many_errors_are_counted_and_the_first_are_shown() {
    let bad = format!("start 1 member\n{}", "crahs\n".repeat(50));
    let errors = parse_errors(&bad);
    assert_eq!(errors.errors.len(), 50);
    let rendered = errors.render("x");
    assert!(rendered.ends_with("… and 30 more lines with errors"));
}

#[test]
fn crlf_line_endings_are_accepted() {
    let script = Script::parse("start 3 members\r\ncrash infra1\r\n").unwrap();
    assert_eq!(script.statements[0].text, "crash infra1");
}

fn proptest_config() -> ProptestConfig {
    ProptestConfig {
        cases: 2_000,
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..ProptestConfig::default()
    }
}

/// Asserts that `text` either parses, or gives errors that can be rendered and lie within their lines.
fn assert_parses_or_errors(text: &str) {
    let Err(errors) = Script::parse(text) else {
        return;
    };
    assert!(!errors.errors.is_empty());
    assert!(!errors.render("x").is_empty() && !errors.to_string().is_empty());
    for error in &errors.errors {
        let line = text.lines().nth(error.place.line - 1).unwrap_or_default();
        assert!(error.source.is_empty() || error.source == line);
        // An error at the end of a line points past its last character.
        assert!(error.place.column <= line.chars().count() + 2, "{error:?}");
        assert!(error.place.length >= 1);
    }
    let lines: Vec<usize> = errors.errors.iter().map(|error| error.place.line).collect();
    assert!(
        lines.is_sorted_by(|a, b| a < b),
        "at most one error per line"
    );
}

const FUZZ_WORDS: &str = "start members seed with put get delete via local as crash restart cut heal \
    time-out let be wait until within step expect not no leader of term infra1 infra9 follower:1 \
    minority:2 all any none except others majority minority followers crashed running is are \
    leads follows reaches value = joe at entry 3 committed log has logs stores equal answer \
    client A pending nothing fails OK \"a b\" | >= 200ms 5 1.5s # \" old commit and";

proptest! {
    #![proptest_config(proptest_config())]

    #[test]
    fn arbitrary_text_parses_or_gives_valid_errors(text in "\\PC{0,80}(\n\\PC{0,80}){0,4}") {
        assert_parses_or_errors(&text);
    }

    #[test]
    fn random_keywords_parse_or_give_valid_errors(picks in prop::collection::vec(0..200_usize, 0..40)) {
        let words: Vec<&str> = FUZZ_WORDS.split_whitespace().collect();
        let mut text = "start 3 members\n".to_owned();
        for pick in picks {
            match words.get(pick % (words.len() + 8)) {
                Some(word) => text.push_str(word),
                None => text.push('\n'),
            }
            text.push(' ');
        }
        assert_parses_or_errors(&text);
    }

    #[test]
    fn script_with_a_typo_parses_or_gives_valid_errors(
        at in any::<prop::sample::Index>(),
        typo in prop_oneof![Just(String::new()), "\\PC", Just("\n".to_owned()), Just("\"".to_owned())],
    ) {
        let script = include_str!("../scripts/partition-3-2.quorum");
        let at = at.index(script.len());
        let mut text = script.to_owned();
        text.replace_range(at..=at, &typo);
        assert_parses_or_errors(&text);
    }
}
