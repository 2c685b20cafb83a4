//! `jq`, with the part of its language that people use after `-w json`. It prints what jq 1.6 prints, but keeps the ids of
//! members whole, as later versions do. The Rust library for the whole language would add 200 kB to the workbench.

mod functions;
mod parse;
mod run;
mod value;

use super::StartError;
use super::{ExitCodeAndError, Filter, FilterProcess, wrap_filter};
use crate::options::{OptionSpec, flags_only};
use parse::parse;
use run::run;
use serde_json::{Deserializer, Value};
use value::{Failure, is_true, tidy};

const KNOWN: OptionSpec = flags_only(
    "rcjMeS",
    &[
        ("raw-output", 'r'),
        ("compact-output", 'c'),
        ("join-output", 'j'),
        ("monochrome-output", 'M'),
        ("exit-status", 'e'),
        ("sort-keys", 'S'),
    ],
);

/// `jq [-r] [-c] FILTER`.
pub(super) fn jq(words: &[String]) -> Result<FilterProcess, StartError> {
    let options = KNOWN.parse("jq", words).map_err(|why| (2, why))?;
    let (filter, files) = options.operands.split_first().unwrap_or((&".", &[]));
    let filter = parse(filter).map_err(|why| (3, why))?;
    let joined = options.has('j');
    let raw = joined || options.has('r');
    let [compact, sorted, asks] = ['c', 'S', 'e'].map(|letter| options.has(letter));
    let apply = move |value: &Value, out: &mut String| {
        // With `-e` the exit code says whether the last result is true.
        let mut code = if asks { 4 } else { 0 };
        let ran = run(&filter, value, &mut |mut value| {
            code = u8::from(asks && !is_true(&value));
            if sorted {
                value.sort_all_objects();
            }
            match &value {
                Value::String(text) if raw => out.push_str(text),
                value if compact => out.push_str(&value.to_string()),
                value => out.push_str(&format!("{value:#}")),
            }
            out.push_str(if joined { "" } else { "\n" });
            Ok(())
        });
        match ran {
            Ok(()) => (code, None),
            Err(Failure::Error(why)) => (5, Some(format!("jq: error: {why}"))),
            Err(Failure::Unknown(what)) => {
                (5, Some(format!("jq: this console does not support {what}")))
            }
        }
    };
    let jq = Jq {
        apply: Box::new(apply),
        begun: String::new(),
        code: 0,
        errors: Vec::new(),
    };
    wrap_filter(jq, files).map_err(|why| (2, why))
}

/// Applies a filter to a value, and prints the results.
type Apply = dyn Fn(&Value, &mut String) -> ExitCodeAndError;

struct Jq {
    apply: Box<Apply>,
    /// What follows the last value that was parsed.
    begun: String,
    /// The exit code for the last value.
    code: u8,
    errors: Vec<String>,
}

impl Jq {
    fn parse(&mut self, out: &mut String) {
        let mut done = 0;
        let mut values = Deserializer::from_str(&self.begun).into_iter();
        while let Some(Ok(Some(value))) = values.next().map(|value| value.map(tidy)) {
            done = values.byte_offset();
            let (code, why) = (self.apply)(&value, out);
            self.code = code;
            self.errors.extend(why);
        }
        let rest = self.begun[done..].trim_start();
        self.begun = rest.to_owned();
    }
}

impl Filter for Jq {
    /// Prints the values of the line. One that goes on in the next line waits for the end, so that nothing is parsed twice.
    fn feed(&mut self, line: &str, out: &mut String) {
        let is_new = self.begun.is_empty();
        self.begun += line;
        self.begun.push('\n');
        if is_new {
            self.parse(out);
        }
    }

    fn finish(&mut self, out: &mut String) {
        self.parse(out);
        if !self.begun.is_empty() {
            let why = "jq: error: cannot parse the input; use etcdctl -w json to get JSON";
            self.errors.push(why.to_owned());
            self.code = 4;
        }
    }

    fn exit_status(&self) -> ExitCodeAndError {
        let why = (!self.errors.is_empty()).then(|| self.errors.join("\n"));
        (self.code, why)
    }
}

#[cfg(test)]
mod tests {
    use super::parse::MAX_PARTS;
    use super::*;

    /// What `etcdctl get -w json` prints.
    const ANSWER: &str = r#"{"header":{"cluster_id":14841639068965178418,"revision":3},
        "kvs":[{"key":"Zm9v","value":"YmFy","version":1},{"key":"a2V5","value":"eA==","version":12}],"count":2}"#;

    /// The output of `jq -c`, or what it complains about.
    fn made(filter: &str) -> Result<String, String> {
        let mut jq = jq(&["-c".to_owned(), filter.to_owned()]).map_err(|(_, why)| why)?;
        let mut out = String::new();
        jq.write_stdin(ANSWER, &mut out);
        jq.close_stdin(&mut out);
        jq.exit_status().1.map_or(Ok(out), Err)
    }

    #[test]
    fn ids_stay_whole() {
        let filter =
            r#".header | .cluster_id, "\(.cluster_id)", .cluster_id == 14841639068965178417"#;
        let ids = "14841639068965178418\n\"14841639068965178418\"\nfalse\n";
        assert_eq!(made(filter).as_deref(), Ok(ids));
    }

    /// Not even a `?` hides it.
    #[test]
    fn what_only_the_real_jq_can_do_is_refused() {
        for filter in [
            ".kvs[1:]",
            "..",
            ".count = 3",
            ".count |= 3",
            ".count += 3",
            "if .count then 1 else 2 end",
            ".count as $n | $n",
            "reduce .kvs[] as $k (0; . + 1)",
            "del(.count)",
            "with_entries(.)",
            r#".kvs[].key | test("Z"; "i")"#,
            r#"@base64 "\(.count)""#,
            "@uri",
            "1 | -.",
            ".kvs - []",
            r#""a,b" / ",""#,
            "try .count",
            "(.header * .header)?",
            "(.count | length)?",
            "(.header.cluster_id - 1)?",
            "(.kvs[[1]])?, .kvs[[1]]?",
            r#""/w==" | @base64d?"#,
            r#""ä" | test("\\w")?"#,
            r#""a" | test("(?=a)")?"#,
        ] {
            let error = made(filter).unwrap_err();
            assert!(error.contains("this console"), "{filter}: {error}");
        }
    }

    #[test]
    fn a_filter_of_any_length_is_run_or_refused() {
        for (begin, part, end) in [
            (".", "[0]", ""),
            (".", "?", ""),
            ("1", "+1", ""),
            ("1", "|1", ""),
            ("1", "//1", ""),
            ("", "[", ""),
            ("", "(", ""),
            ("", "{a:", ""),
            ("\"", "\\(\"", ""),
            ("{a", ",a", "}"),
            ("\"", "\\(1)", "\""),
        ] {
            for count in [10, MAX_PARTS / 2 - 2, MAX_PARTS - 2, 100_000] {
                let ran = made(&format!("{begin}{}{end}", part.repeat(count)));
                assert!(count < MAX_PARTS || ran.is_err(), "{begin}{part}{end}");
            }
        }
    }

    #[test]
    fn what_is_wrong_is_said() {
        for (filter, part) in [
            (".a | foo", "foo/0"),
            (".kvs[", "incomplete filter"),
            (".kvs.key", "Cannot index array"),
            (".count[]", "iterate over number"),
            (".a ^ 1", "cannot parse"),
        ] {
            let error = made(filter).unwrap_err();
            assert!(error.contains(part), "{filter}: {error}");
        }
    }

    /// As behind `etcdctl watch -w json`, which never ends.
    #[test]
    fn a_line_is_answered_as_soon_as_it_is_there() {
        let mut jq = jq(&[".a".to_owned()]).unwrap();
        let mut out = String::new();
        for (text, printed) in [("{\"a\":", ""), ("1}\n{\"a\"", "1\n"), (":2}\n", "1\n2\n")] {
            jq.write_stdin(text, &mut out);
            assert_eq!(out, printed);
        }
    }

    #[test]
    fn what_is_no_json_is_refused() {
        for text in ["{\"a\": }", &"[".repeat(100_000)] {
            let (mut jq, mut out) = (jq(&[]).unwrap(), String::new());
            jq.write_stdin(text, &mut out);
            jq.close_stdin(&mut out);
            assert!(out.is_empty() && jq.exit_status().1.is_some());
        }
    }
}
