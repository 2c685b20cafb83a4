//! Sorts what etcdctl prints in no defined order.

use super::regex;
use quorum_etcdctl::Inspection;
use regex_lite::Captures;

/// The key by which a text is sorted. Its numbers have leading zeros, so that they sort by value.
pub(super) fn natural(text: &str) -> String {
    let padded = regex(r"\d+").replace_all(text, |found: &Captures| format!("{:0>24}", &found[0]));
    padded.into_owned()
}

/// Whether the rows of the tables of a command have no defined order.
pub(super) fn tables_are_sorted(asked: &Inspection) -> bool {
    asked.path.first() == Some(&"member") || by_endpoint(asked)
}

fn by_endpoint(asked: &Inspection) -> bool {
    asked.path[..] == ["endpoint", "health"]
        || asked.cluster && matches!(asked.path.first(), Some(&"endpoint" | &"defrag"))
}

/// How the line with an endpoint begins in the output format `fields`.
const ENDPOINT: &str = r#""Endpoint" : "#;

/// Sorts those parts of a command's output that have no defined order.
pub(super) fn sort(lines: &mut Vec<String>, asked: &Inspection, api: &str) {
    // How a row begins, how the line begins by which blocks are sorted, and the name of a list in JSON.
    let (row, block, list) = match asked.path[..] {
        ["ls"] if api == "2" => ("/", None, "nodes"),
        _ if api == "2" => return,
        ["member", ..] => ("<ID", Some(r#""ID" : "#), "members"),
        ["lease", "timetolive"] => (r#""Key" : "#, None, "keys"),
        ["alarm", ..] => ("memberID:", Some(r#""MemberID" : "#), "alarms"),
        _ if by_endpoint(asked) => ("", Some(ENDPOINT), ""),
        _ => return,
    };
    let endpoint = regex(r"(https?://)?[A-Za-z0-9.\[\]]+:\d+");
    let is_plain = !lines
        .iter()
        .any(|line| line.starts_with(['[', '{', '"', '+', '|']));
    rows(lines, |line| match row {
        "" => is_plain && endpoint.is_match(line) && !line.starts_with("Error: "),
        row => line.starts_with(row),
    });
    if let Some(key) = block {
        blocks(lines, key);
    }
    lists(lines, list);
    for line in lines {
        inside(line, "ETCD_INITIAL_CLUSTER=\"", ",", "\"");
        inside(line, "attached keys([", " ", "])");
    }
}

/// Sorts what stands in a line between `begin` and `end`, which is its end.
fn inside(line: &mut String, begin: &str, separator: &str, end: &str) {
    if let Some((before, rest)) = line.split_once(begin)
        && let Some(items) = rest.strip_suffix(end)
    {
        let mut items: Vec<&str> = items.split(separator).collect();
        items.sort_by_cached_key(|item| natural(item));
        *line = format!("{before}{begin}{}{end}", items.join(separator));
    }
}

/// Sorts each run of consecutive rows.
fn rows(lines: &mut [String], is_row: impl Fn(&str) -> bool) {
    for run in lines.chunk_by_mut(|one, next| is_row(one) && is_row(next)) {
        run.sort_by_cached_key(|line| natural(line));
    }
}

/// Sorts blocks that end with an empty line by the line in them that begins with `key`. A header of four lines may
/// stand before the first block.
fn blocks(lines: &mut Vec<String>, key: &str) {
    if !lines.first().is_some_and(|line| line.starts_with('"')) {
        return;
    }
    // A list of members or alarms has one header, one of endpoints has a header for each.
    let headers = lines
        .iter()
        .filter(|line| line.starts_with(r#""ClusterID" : "#));
    let has_header = headers.count() == 1 && key != ENDPOINT;
    let rest = lines.split_off(if has_header { 4.min(lines.len()) } else { 0 });
    let mut blocks: Vec<&[String]> = rest.split_inclusive(|line| line.is_empty()).collect();
    let unfinished = blocks.pop_if(|block| !block.ends_with(&[String::new()]));
    blocks.sort_by_cached_key(|block| {
        let line = block.iter().find(|line| line.starts_with(key));
        natural(line.map_or("", |line| line))
    });
    blocks.extend(unfinished);
    lines.extend(blocks.concat());
}

/// Sorts the JSON lists with this name. If the name is empty, sorts lines that are lists themselves.
fn lists(lines: &mut [String], name: &str) {
    let (first, start) = match name {
        "" => ('[', "[".to_owned()),
        name => ('{', format!("\"{name}\":[")),
    };
    for line in lines.iter_mut().filter(|line| line.starts_with(first)) {
        if let Some(from) = line.find(&start).map(|at| at + start.len())
            && let Some(mut items) = items(&line[from..])
        {
            let end = from + items.join(",").len();
            items.sort_by_cached_key(|item| natural(item));
            let sorted = items.join(",");
            line.replace_range(from..end, &sorted);
        }
    }
}

/// The items of a list of JSON, up to its closing bracket.
fn items(text: &str) -> Option<Vec<&str>> {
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

/// Sorts the numbered errors of one failure of version 2. Their numbers stay where they are.
pub(super) fn numbered_errors(lines: &mut [String]) {
    let error = regex(r"^((?:|.*; )error #\d+: )(.*)$");
    // A list begins with a sentence before it, or with nothing.
    let goes_on = regex(r"^(; )?error #[1-9]\d*: ");
    for list in lines.chunk_by_mut(|_, next| goes_on.is_match(next)) {
        let parts = list.iter().map(|line| {
            let found = error.captures(line)?;
            Some((found[1].to_owned(), found[2].to_owned()))
        });
        let Some((numbers, mut errors)) = parts.collect::<Option<(Vec<_>, Vec<_>)>>() else {
            continue;
        };
        errors.sort_by_cached_key(|error| natural(error));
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
        let mut all = [
            "b", "a:22379", "/d2/", "lk2", "a:2379", "/d/x", "lk", "/d/", "<ID10>", "<ID2>",
        ];
        all.sort_by_cached_key(|text| natural(text));
        assert_eq!(
            all,
            [
                "/d/", "/d/x", "/d2/", "<ID2>", "<ID10>", "a:2379", "a:22379", "b", "lk", "lk2"
            ]
        );
    }

    #[test]
    fn errors_are_numbered_again() {
        let mut lines = [
            "Error:  client: x; error #0: dial tcp 127.0.0.1:22379: no",
            "; error #1: dial tcp 127.0.0.1:4001: no",
            "",
            "error #0: dial tcp 127.0.0.1:22379: no",
            "error #1: dial tcp 127.0.0.1:4001: no",
        ]
        .map(str::to_owned);
        numbered_errors(&mut lines);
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
    fn lists_of_json_are_sorted() {
        let mut lines =
            vec![r#"{"a":1,"members":[{"ID":2,"x":["b","a"]},{"ID":1}],"z":[2,1]}"#.to_owned()];
        lists(&mut lines, "members");
        assert_eq!(
            lines[0],
            r#"{"a":1,"members":[{"ID":1},{"ID":2,"x":["b","a"]}],"z":[2,1]}"#
        );
        let mut lines = vec![
            r#"[{"e":"a:22379"},{"e":"a:2379"}]"#.to_owned(),
            "[]".to_owned(),
        ];
        lists(&mut lines, "");
        assert_eq!(lines, [r#"[{"e":"a:2379"},{"e":"a:22379"}]"#, "[]"]);
    }
}
