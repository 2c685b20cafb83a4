//! Sorts etcdctl output that has no defined order, such as lists of members, endpoints and alarms.

use super::regex;
use quorum_etcdctl::CommandLineInfo;
use regex_lite::Captures;

/// Returns a natural sort key: `text` with its numbers zero-padded, so that they compare by value.
pub(super) fn natural_key(text: &str) -> String {
    let padded = regex(r"\d+").replace_all(text, |found: &Captures| format!("{:0>24}", &found[0]));
    padded.into_owned()
}

/// Returns whether the command prints its table rows in no defined order.
pub(super) fn should_sort_table(command: &CommandLineInfo) -> bool {
    command.path.first() == Some(&"member") || is_per_endpoint(command)
}

fn is_per_endpoint(command: &CommandLineInfo) -> bool {
    command.path[..] == ["endpoint", "health"]
        || command.cluster && matches!(command.path.first(), Some(&"endpoint" | &"defrag"))
}

/// Prefix of an endpoint's line in etcdctl's `fields` output format.
const ENDPOINT_PREFIX: &str = r#""Endpoint" : "#;

/// Sorts the parts of a command's output that have no defined order. `api` is the value of `ETCDCTL_API`.
pub(super) fn sort_output(lines: &mut Vec<String>, command: &CommandLineInfo, api: &str) {
    // The prefix of a row, the prefix of the line that is a block's sort key, and the name of the JSON array.
    let (row, block, list) = match command.path[..] {
        ["ls"] if api == "2" => ("/", None, "nodes"),
        _ if api == "2" => return,
        ["member", ..] => ("<ID", Some(r#""ID" : "#), "members"),
        ["lease", "timetolive"] => (r#""Key" : "#, None, "keys"),
        ["alarm", ..] => ("memberID:", Some(r#""MemberID" : "#), "alarms"),
        _ if is_per_endpoint(command) => ("", Some(ENDPOINT_PREFIX), ""),
        _ => return,
    };
    let endpoint = regex(r"(https?://)?[A-Za-z0-9.\[\]]+:\d+");
    let is_structured = |line: &String| line.starts_with(['[', '{', '"', '+', '|']);
    let is_plain = !lines.iter().any(is_structured);
    sort_rows(lines, |line| match row {
        "" => is_plain && endpoint.is_match(line) && !line.starts_with("Error: "),
        row => line.starts_with(row),
    });
    if let Some(key) = block {
        sort_blocks(lines, key);
    }
    sort_json_arrays(lines, list);
    for line in lines {
        sort_inline_list(line, "ETCD_INITIAL_CLUSTER=\"", ",", "\"");
        sort_inline_list(line, "attached keys([", " ", "])");
    }
}

/// Sorts the `separator`-delimited items between `start` and `end`, if the line ends with `end`.
fn sort_inline_list(line: &mut String, start: &str, separator: &str, end: &str) {
    if let Some((before, rest)) = line.split_once(start)
        && let Some(items) = rest.strip_suffix(end)
    {
        let mut items: Vec<&str> = items.split(separator).collect();
        items.sort_by_cached_key(|item| natural_key(item));
        *line = format!("{before}{start}{}{end}", items.join(separator));
    }
}

/// Sorts each group of consecutive lines that satisfy `is_row`.
fn sort_rows(lines: &mut [String], is_row: impl Fn(&str) -> bool) {
    for run in lines.chunk_by_mut(|line, next| is_row(line) && is_row(next)) {
        run.sort_by_cached_key(|line| natural_key(line));
    }
}

/// Sorts the blocks of etcdctl's `-w fields` output, each of which ends with a blank line. A block's sort key is the
/// line that starts with `key`. A response header before the first block stays in place.
fn sort_blocks(lines: &mut Vec<String>, key: &str) {
    if !lines.first().is_some_and(|line| line.starts_with('"')) {
        return;
    }
    // A member or alarm list has a single header, but an endpoint list has one per endpoint.
    let is_header = |line: &&String| line.starts_with(r#""ClusterID" : "#);
    let has_header = lines.iter().filter(is_header).count() == 1 && key != ENDPOINT_PREFIX;
    let header_end = lines
        .iter()
        .position(|line| line.starts_with(r#""RaftTerm" : "#));
    let rest = lines.split_off(header_end.filter(|_| has_header).map_or(0, |at| at + 1));
    let mut blocks: Vec<&[String]> = rest.split_inclusive(|line| line.is_empty()).collect();
    let unfinished = blocks.pop_if(|block| !block.ends_with(&[String::new()]));
    blocks.sort_by_cached_key(|block| {
        let line = block.iter().find(|line| line.starts_with(key));
        natural_key(line.map_or("", |line| line))
    });
    blocks.extend(unfinished);
    lines.extend(blocks.concat());
}

/// Sorts the elements of a JSON array in each line: the array in the field `name`, or the top-level array if `name` is
/// empty.
fn sort_json_arrays(lines: &mut [String], name: &str) {
    let (first, start) = match name {
        "" => ('[', "[".to_owned()),
        name => ('{', format!("\"{name}\":[")),
    };
    for line in lines.iter_mut().filter(|line| line.starts_with(first)) {
        if let Some(from) = line.find(&start).map(|at| at + start.len())
            && let Some(mut items) = split_json_array(&line[from..])
        {
            let end = from + items.join(",").len();
            items.sort_by_cached_key(|item| natural_key(item));
            let sorted = items.join(",");
            line.replace_range(from..end, &sorted);
        }
    }
}

/// Splits the text after a JSON array's `[` into its elements. Returns `None` if the closing bracket is missing.
fn split_json_array(text: &str) -> Option<Vec<&str>> {
    let mut items = Vec::new();
    let (mut depth, mut quoted, mut escaped) = (0, false, false);
    let mut from = 0;
    for (at, c) in text.char_indices() {
        match c {
            _ if escaped => escaped = false,
            '\\' if quoted => escaped = true,
            '"' => quoted = !quoted,
            _ if quoted => {}
            '{' | '[' => depth += 1,
            ']' | ',' if depth == 0 => {
                items.push(&text[from..at]);
                if c == ']' {
                    return Some(items);
                }
                from = at + 1;
            }
            '}' | ']' => depth -= 1,
            _ => {}
        }
    }
    None
}

/// Sorts the messages of a v2 API error list (`error #0: …`), leaving the numbers in ascending order.
pub(super) fn sort_numbered_errors(lines: &mut [String]) {
    let error = regex(r"^((?:|.*; )error #\d+: )(.*)$");
    // A list's first error may follow other text on its line. The later ones start their own lines.
    let continuation = regex(r"^(; )?error #[1-9]\d*: ");
    for list in lines.chunk_by_mut(|_, next| continuation.is_match(next)) {
        let parts = list.iter().map(|line| {
            let found = error.captures(line)?;
            Some((found[1].to_owned(), found[2].to_owned()))
        });
        let Some((numbers, mut errors)) = parts.collect::<Option<(Vec<_>, Vec<_>)>>() else {
            continue;
        };
        errors.sort_by_cached_key(|error| natural_key(error));
        for (line, (number, error)) in list.iter_mut().zip(numbers.into_iter().zip(errors)) {
            *line = number + &error;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_sort_as_numbers() {
        let mut texts = [
            "b", "a:22379", "/d2/", "lk2", "a:2379", "/d/x", "lk", "/d/", "<ID10>", "<ID2>",
        ];
        texts.sort_by_cached_key(|text| natural_key(text));
        assert_eq!(
            texts,
            [
                "/d/", "/d/x", "/d2/", "<ID2>", "<ID10>", "a:2379", "a:22379", "b", "lk", "lk2"
            ]
        );
    }

    #[test]
    fn sorted_errors_are_renumbered() {
        let mut lines = [
            "Error:  client: x; error #0: dial tcp 127.0.0.1:22379: no",
            "; error #1: dial tcp 127.0.0.1:4001: no",
            "",
            "error #0: dial tcp 127.0.0.1:22379: no",
            "error #1: dial tcp 127.0.0.1:4001: no",
        ]
        .map(str::to_owned);
        sort_numbered_errors(&mut lines);
        assert_eq!(
            lines,
            [
                "Error:  client: x; error #0: dial tcp 127.0.0.1:4001: no",
                "; error #1: dial tcp 127.0.0.1:22379: no",
                "",
                "error #0: dial tcp 127.0.0.1:4001: no",
                "error #1: dial tcp 127.0.0.1:22379: no",
            ]
        );
    }

    #[test]
    fn json_arrays_are_sorted() {
        let mut lines =
            vec![r#"{"a":1,"members":[{"ID":2,"x":["b","a"]},{"ID":1}],"z":[2,1]}"#.to_owned()];
        sort_json_arrays(&mut lines, "members");
        assert_eq!(
            lines[0],
            r#"{"a":1,"members":[{"ID":1},{"ID":2,"x":["b","a"]}],"z":[2,1]}"#
        );
        let mut lines = vec![
            r#"[{"e":"a:22379"},{"e":"a:2379"}]"#.to_owned(),
            "[]".to_owned(),
        ];
        sort_json_arrays(&mut lines, "");
        assert_eq!(lines, [r#"[{"e":"a:2379"},{"e":"a:22379"}]"#, "[]"]);
    }
}
