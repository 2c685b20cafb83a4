//! Parses session files (console commands and directives) and formats transcripts (the commands with their output).

use quorum_base::pasted::{self, is_fence, is_odd_space};
use std::fmt::Write;

/// A comment, directive or shell command in a session file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum SessionItem {
    /// A comment line, including its `#`.
    Comment(String),
    /// A line that controls the cluster or the console, such as `@kill 1`, without its `@`.
    Directive(SourceLine),
    Command(SourceLine),
}

/// A line of a session file, with its here-document.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct SourceLine {
    /// 1-based line number.
    pub line_number: usize,
    /// Text of the line, without a trailing here-document marker such as `<<EOF`.
    pub text: String,
    /// Lines of the here-document, or `None` if there is none.
    pub stdin: Option<Vec<String>>,
}

/// Parses a session file, first removing copy-and-paste artifacts such as code fences if necessary.
///
/// # Errors
/// Returns a message with the line number if a here-document is not terminated.
pub(super) fn parse(text: &str) -> Result<Vec<SessionItem>, String> {
    let (_, cleaned) = pasted::parse_with_cleanup(text, |text| {
        let is_clean = |items: &Vec<SessionItem>| !items.iter().any(has_paste_artifacts);
        parse_items(text).ok().filter(is_clean).ok_or(())
    });
    cleaned.or_else(|()| parse_items(text))
}

/// Returns whether `item` has copy-and-paste artifacts that would stop it from running: a code fence, `>` quoting,
/// unusual space characters or ANSI escapes.
fn has_paste_artifacts(item: &SessionItem) -> bool {
    let is_odd = |c: char| is_odd_space(c) || c == '\u{1b}';
    match item {
        SessionItem::Comment(_) => false,
        SessionItem::Directive(source) => {
            let mut words = source.text.split(' ').take(2);
            words.any(|word| word.contains(is_odd))
        }
        SessionItem::Command(SourceLine { text: line, .. }) => {
            let trimmed = line.trim_start_matches([' ', '\t']);
            let program = trimmed.split([' ', '=']).next();
            let is_quoted = line.starts_with("> etcd") || line.starts_with("> @");
            is_fence(line) || is_quoted || program.is_some_and(|name| name.contains(is_odd))
        }
    }
}

fn parse_items(text: &str) -> Result<Vec<SessionItem>, String> {
    let mut items = Vec::new();
    let mut lines = text.lines().enumerate().map(|(at, line)| (at + 1, line));
    while let Some((line_number, line)) = lines.next() {
        if line.starts_with('#') {
            items.push(SessionItem::Comment(line.to_owned()));
            continue;
        }
        if line.trim().is_empty() {
            continue;
        }
        let (line, end) = split_heredoc_marker(line);
        let input = match end {
            None => None,
            Some(end) => {
                let mut input = Vec::new();
                loop {
                    match lines.next() {
                        Some((_, line)) if line == end => break Some(input),
                        Some((_, line)) => input.push(line.to_owned()),
                        None if let Some(at) = input.iter().position(|line| line.trim() == end) => {
                            let line_number = line_number + at + 1;
                            return Err(format!(
                                "line {line_number}: remove the spaces around `{end}` so that it ends the here-document"
                            ));
                        }
                        None => {
                            return Err(format!(
                                "line {line_number}: the here-document has no closing `{end}` line"
                            ));
                        }
                    }
                }
            }
        };
        let directive = line.trim_start().strip_prefix('@');
        let source = SourceLine {
            line_number,
            text: directive.unwrap_or(line).to_owned(),
            stdin: input,
        };
        items.push(match directive {
            Some(_) => SessionItem::Directive(source),
            None => SessionItem::Command(source),
        });
    }
    Ok(items)
}

/// Splits a trailing here-document marker off a line: `cat <<EOF` gives `("cat", Some("EOF"))`.
fn split_heredoc_marker(line: &str) -> (&str, Option<&str>) {
    let Some((before, end)) = line.rsplit_once("<<") else {
        return (line, None);
    };
    let word = end.trim().trim_matches(['\'', '"']);
    let is_word = !word.is_empty() && word.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    if is_word && !end.starts_with('<') {
        (before.trim_end(), Some(word))
    } else {
        (line, None)
    }
}

/// An entry in the transcript of a console session.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum TranscriptItem {
    /// A comment or directive without output, printed verbatim.
    Plain(String),
    /// A command or directive with its output.
    Command(CommandRecord),
}

/// A command's input, output and exit status, as shown in a transcript.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(super) struct CommandRecord {
    /// First line of the record, such as `$ etcdctl get a` or `@watch-end w`. Omitted if empty.
    pub first_line: String,
    /// The shell command that produced the output.
    pub command: String,
    pub stdin: Vec<String>,
    pub stdout: Vec<String>,
    pub stderr: Vec<String>,
    pub exit_code: u8,
    /// The command's duration in whole seconds. Set only for slow commands.
    pub duration_s: Option<u64>,
    /// Timeout after which the command was interrupted, or `None` if it exited on its own.
    pub interrupted_after_s: Option<u64>,
}

impl TranscriptItem {
    /// Appends the item to `text` in transcript format.
    pub fn append_to(&self, text: &mut String) {
        let record = match self {
            TranscriptItem::Plain(line) => {
                let _ = writeln!(text, "{line}");
                return;
            }
            TranscriptItem::Command(record) => record,
        };
        if !record.first_line.is_empty() {
            let _ = writeln!(text, "{}", record.first_line);
        }
        for (prefix, lines) in [
            ("<", &record.stdin),
            ("", &record.stdout),
            ("!", &record.stderr),
        ] {
            for line in lines {
                let needs_space = !prefix.is_empty() && !line.is_empty();
                let space = if needs_space { " " } else { "" };
                let _ = writeln!(text, "{prefix}{space}{line}");
            }
        }
        if record.exit_code != 0 {
            let _ = writeln!(text, "[exit {}]", record.exit_code);
        }
        if let Some(seconds) = record.duration_s {
            let _ = writeln!(text, "[took {seconds}s]");
        }
        if let Some(seconds) = record.interrupted_after_s {
            let _ = writeln!(text, "[interrupted after {seconds}s]");
        }
    }
}

pub(super) fn split_lines(text: &str) -> Vec<String> {
    text.lines().map(str::to_owned).collect()
}

/// Parses a transcript; the inverse of `TranscriptItem::append_to`.
#[cfg(test)]
pub(super) fn parse_transcript(text: &str) -> Vec<TranscriptItem> {
    let mut records: Vec<TranscriptItem> = Vec::new();
    let mut watches: Vec<(String, String)> = Vec::new();
    let number = |text: &str| -> u64 {
        let digits: String = text.chars().filter(char::is_ascii_digit).collect();
        digits.parse().unwrap()
    };
    for line in text.lines() {
        let plain = line.starts_with('#') || line.starts_with('@');
        let command = |heading: &str, line: &str| {
            TranscriptItem::Command(CommandRecord {
                first_line: heading.to_owned(),
                command: line.to_owned(),
                ..CommandRecord::default()
            })
        };
        if let Some(name) = line.strip_prefix("@watch-end ") {
            let watch = watches.iter().rfind(|(known, _)| known == name).unwrap();
            records.push(command(line, &watch.1));
        } else if plain {
            let watch = line.strip_prefix("@watch-begin ");
            if let Some((name, text)) = watch.and_then(|rest| rest.split_once(' ')) {
                watches.push((name.to_owned(), text.to_owned()));
                // Only its standard input follows, which is never normalised.
                records.push(command(line, ""));
            } else {
                records.push(TranscriptItem::Plain(line.to_owned()));
            }
        } else if let Some(text) = line.strip_prefix("$ ") {
            records.push(command(line, text));
        } else if let Some(TranscriptItem::Command(record)) = records.last_mut() {
            let after = |prefix: &str| -> Option<String> {
                let rest = line.strip_prefix(prefix)?;
                Some(rest.strip_prefix(' ').unwrap_or(rest).to_owned())
            };
            if let Some(input) = after("<").filter(|_| !starts_with_placeholder(line)) {
                record.stdin.push(input);
            } else if let Some(err) = after("!") {
                record.stderr.push(err);
            } else if line.starts_with("[exit ") {
                record.exit_code = number(line) as u8;
            } else if line.starts_with("[took ") {
                record.duration_s = Some(number(line));
            } else if line.starts_with("[interrupted ") {
                record.interrupted_after_s = Some(number(line));
            } else {
                record.stdout.push(line.to_owned());
            }
        } else {
            panic!("{line}");
        }
    }
    records
}

/// Returns whether a line starts with a placeholder such as `<ID1>`, as opposed to the `<` of standard input.
#[cfg(test)]
fn starts_with_placeholder(line: &str) -> bool {
    let prefixes = ["<ID", "<LEASE", "<HASH", "<USAGE", "<CLUSTER"];
    prefixes.iter().any(|prefix| line.starts_with(prefix))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn session_with_heredocs_parses() {
        let text = "# about\n@server --x\n\netcdctl put k <<EOF\na\n\nEOF\n@watch-begin i etcdctl watch -i <<END\nwatch a\nEND\netcdctl get k\n";
        let items = parse(text).unwrap();
        assert_eq!(items.len(), 5);
        assert_eq!(
            items[2],
            SessionItem::Command(SourceLine {
                line_number: 4,
                text: "etcdctl put k".to_owned(),
                stdin: Some(vec!["a".to_owned(), String::new()]),
            })
        );
        let SessionItem::Directive(source) = &items[3] else {
            panic!()
        };
        assert_eq!(source.text, "watch-begin i etcdctl watch -i");
        assert_eq!(source.stdin.as_deref(), Some(&["watch a".to_owned()][..]));
        let error = parse("etcdctl put k <<EOF\na\n").unwrap_err();
        assert!(error.contains("line 1"));
    }

    #[test]
    fn transcripts_round_trip() {
        for (name, text) in super::super::tests::read_fixtures("transcripts") {
            let mut written = String::new();
            for record in parse_transcript(&text) {
                record.append_to(&mut written);
            }
            assert_eq!(written, text, "{name}");
        }
    }
}
