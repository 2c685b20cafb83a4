//! Tests of what `tests/etcdctl/jq.txt` can't compare with jq 1.6: ids, messages, streaming and the limits.

use super::*;
use crate::filter::StartError;

/// The output of `etcdctl get -w json`.
const RESPONSE: &str = r#"{"header":{"cluster_id":14841639068965178418,"revision":3},
    "kvs":[{"key":"Zm9v","value":"YmFy","version":1},{"key":"a2V5","value":"eA==","version":12}],"count":2}"#;

/// Returns the output of `jq -c`, or its exit code and error message.
fn run_on(input: &str, filter: &str) -> Result<String, StartError> {
    // Unoptimised code needs up to 4 MB at the depth limit: more than a test thread has, but less than a main thread.
    let thread = std::thread::Builder::new().stack_size(6 << 20);
    std::thread::scope(|scope| {
        let running = thread.spawn_scoped(scope, || run_on_this_thread(input, filter));
        running.unwrap().join().unwrap()
    })
}

fn run_on_this_thread(input: &str, filter: &str) -> Result<String, StartError> {
    let mut jq = jq(&["-c", "--", filter].map(str::to_owned))?;
    let mut out = String::new();
    jq.write_stdin(input, &mut out);
    jq.close_stdin(&mut out);
    let (code, why) = jq.exit_status();
    why.map_or(Ok(out), |why| Err((code, why)))
}

fn assert_fails(filter: &str, code: u8, part: &str) {
    let error = run_on(RESPONSE, filter)
        .map(|out| out.len())
        .expect_err(filter);
    assert!(
        error.0 == code && error.1.contains(part),
        "{filter}: {error:?}"
    );
}

#[test]
fn ids_stay_whole() {
    let filter =
        r#".header.cluster_id | ., "\(.)", (tostring | tonumber), . == 14841639068965178417"#;
    let ids = "14841639068965178418\n\"14841639068965178418\"\n14841639068965178418\nfalse\n";
    assert_eq!(run_on(RESPONSE, filter).as_deref(), Ok(ids));
}

#[test]
fn errors_name_their_cause() {
    for (filter, code, part) in [
        (".a | foo", 3, "foo/0 is not defined"),
        (".kvs[", 3, "incomplete filter"),
        (".a ^ 1", 3, "syntax error at `^ 1`"),
        ("{a: .count + 1}", 3, "`+` in parentheses"),
        (".kvs.key", 5, "Cannot index array with string \"key\""),
        (".count[]", 5, "Cannot iterate over number (2)"),
        (".count + \"a\"", 5, "cannot be added"),
        (r#""a" | test("(?=a)")"#, 5, "cannot use the regex"),
    ] {
        assert_fails(filter, code, part);
    }
}

#[test]
fn functions_that_need_the_host_are_refused() {
    let names = [
        "now",
        "localtime",
        "env",
        "$ENV",
        "input_filename",
        "halt",
        "halt(1)",
        "debug",
    ];
    for filter in names.into_iter().chain([r#"import "a" as a; 1"#]) {
        assert_fails(filter, 3, "this console");
    }
}

#[test]
fn endless_or_huge_filter_stops_with_an_error() {
    for filter in [
        "repeat(.)",
        "[range(1e9)]",
        "try (range(1e12) | empty) catch 1",
        "until(false; .)",
        r#""x" * 1e10"#,
        "null | .[1e9] = 1",
        r#""x" | until(false; . + .)"#,
        r#""x" | until(false; tojson)"#,
        "reduce range(60) as $i (1; [., .]) | length",
        "[range(2e4)] | contains(.)",
    ] {
        assert_fails(filter, 5, "more time or memory");
    }
}

#[test]
fn deep_recursion_or_value_stops_with_an_error() {
    for filter in [
        "def f: f; f",
        "def f: 1 + f; f",
        "def f: ., (f | .); 1 | f",
        "def f(g): f(g | g); f(.)",
        "def f: [1, 2] | sort_by(f); f",
        "def f: .a |= f; null | f",
        "def f: reduce f as $x (0; 1); f",
        "def f: .[f]; path(f)",
        r#"def f: {a: "\(f)"}; f"#,
        "reduce range(1e5) as $i (1; [.])",
        "reduce range(1e5) as $i (null; .a = .)",
        "null | path(reduce range(1e5) as $i (.; .a))",
    ] {
        assert_fails(filter, 5, "more deeply");
    }
}

#[test]
fn value_nests_up_to_128_levels() {
    let nested = |depth| format!("reduce range({depth}) as $i (1; [.]) | length");
    assert_eq!(run_on("null", &nested(128)).as_deref(), Ok("1\n"));
    assert_fails(&nested(129), 5, "a value is nested more deeply");
}

#[test]
fn filter_of_any_length_is_run_or_refused() {
    for (begin, part, middle, end) in [
        (".", "[0]?", "", ""),
        (".", "?", "", ""),
        ("", ".a", "", ""),
        ("1", "+1", "", ""),
        ("1", "|1", "", ""),
        ("1", ",1", "", ""),
        ("1", "//1", "", ""),
        ("", "- ", "1", ""),
        ("", "try ", "1", ""),
        ("", "[", "1", "]"),
        ("", "(", "1", ")"),
        ("", "{a:", "1", "}"),
        ("", "\"\\(", "1", ")\""),
        ("{a", ",a", "}", ""),
        ("\"", "\\(1)", "\"", ""),
    ] {
        for count in [10, 99, 199, 290, 590, 100_000] {
            let filter = [begin, &part.repeat(count), middle, &end.repeat(count)].concat();
            let result = run_on(RESPONSE, &filter);
            assert!(count > 99 || result.is_ok(), "{filter}: {result:?}");
            assert!(count < 1000 || part == "?" || result.is_err(), "{part}");
        }
    }
}

#[test]
fn large_input_and_long_streams_stay_within_the_limits() {
    let kv = r#"{"key":"L3JlZ2lzdHJ5L3BvZHMvZGVmYXVsdC93ZWI=","version":1,"value":"YmFy"}"#;
    let response = format!(r#"{{"kvs":[{}]}}"#, [kv; 5_000].join(","));
    let filter =
        ".kvs[].value |= @base64d | .kvs | group_by(.key) | map(map(.value) | join(\"\") | length)";
    assert_eq!(run_on(&response, filter).as_deref(), Ok("[15000]\n"));
    let stream = run_on(&"1\n".repeat(1_000), "\"x\" * 30000 | length");
    assert_eq!(stream, Ok("30000\n".repeat(1_000)));
}

/// As behind `etcdctl watch -w json`, which never ends.
#[test]
fn complete_line_is_processed_before_the_input_ends() {
    let mut jq = jq(&[".a".to_owned()]).unwrap();
    let mut out = String::new();
    for (text, printed) in [("{\"a\":", ""), ("1}\n{\"a\"", "1\n"), (":2}\n", "1\n2\n")] {
        jq.write_stdin(text, &mut out);
        assert_eq!(out, printed);
    }
}

#[test]
fn invalid_json_is_refused() {
    for text in ["{\"a\": }", &"[".repeat(100_000)] {
        assert!(run_on(text, ".").unwrap_err().1.contains("cannot parse"));
    }
}
