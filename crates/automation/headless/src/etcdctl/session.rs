//! Session files and transcripts: what was typed, and what came of it.

use quorum_base::pasted::{self, is_fence, is_odd_space};
use std::fmt::Write;

/// An item of a session file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Item {
    /// A comment, as it is.
    Comment(String),
    /// Something that happens to the cluster or the console, without its `@`.
    Directive(SourceLine),
    Command(SourceLine),
}

/// A line with the standard input that follows it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct SourceLine {
    /// Where it stands in the file, from 1.
    pub line_number: usize,
    /// The line, without the mark of a here-document.
    pub text: String,
    /// The lines of standard input; `None` if it has none.
    pub stdin: Option<Vec<String>>,
}

/// Reads a session file.
///
/// # Errors
/// A sentence that says what is wrong in which line.
pub(super) fn parse(text: &str) -> Result<Vec<Item>, String> {
    let (_, cleaned) = pasted::parse_with_cleanup(text, |text| {
        let items = parse_items(text).ok();
        items
            .filter(|items| !items.iter().any(has_paste_artifacts))
            .ok_or(())
    });
    cleaned.or_else(|()| parse_items(text))
}

/// Whether a line cannot run because of what pasting has added to it.
fn has_paste_artifacts(item: &Item) -> bool {
    let is_odd = |c: char| is_odd_space(c) || c == '\u{1b}';
    match item {
        Item::Comment(_) => false,
        Item::Directive(source) => source
            .text
            .split(' ')
            .take(2)
            .any(|word| word.contains(is_odd)),
        Item::Command(SourceLine { text: line, .. }) => {
            let program = line
                .trim_start_matches([' ', '\t'])
                .split([' ', '='])
                .next();
            let is_quoted = ["> etcd", "> @"]
                .iter()
                .any(|prefix| line.starts_with(prefix));
            is_fence(line) || is_quoted || program.is_some_and(|name| name.contains(is_odd))
        }
    }
}

fn parse_items(text: &str) -> Result<Vec<Item>, String> {
    let mut items = Vec::new();
    let mut lines = text.lines().enumerate().map(|(at, line)| (at + 1, line));
    while let Some((line_number, line)) = lines.next() {
        if line.starts_with('#') {
            items.push(Item::Comment(line.to_owned()));
            continue;
        }
        if line.trim().is_empty() {
            continue;
        }
        let (line, end) = split_heredoc(line);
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
            Some(_) => Item::Directive(source),
            None => Item::Command(source),
        });
    }
    Ok(items)
}

/// Separates the mark of a here-document at the end of a line.
fn split_heredoc(line: &str) -> (&str, Option<&str>) {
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

/// A part of a transcript.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum TranscriptItem {
    /// A comment or a directive, as it is shown.
    Plain(String),
    /// A command, or the end of one in the background.
    Command(CommandRecord),
}

/// A command and what it printed.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(super) struct CommandRecord {
    /// The line that is shown: `$ …`, or `@watch-end …`.
    pub heading: String,
    /// The command itself.
    pub command: String,
    /// Standard input, in lines.
    pub stdin: Vec<String>,
    /// Standard output, in lines.
    pub stdout: Vec<String>,
    /// Standard error, in lines.
    pub stderr: Vec<String>,
    /// The exit code.
    pub exit_code: u8,
    /// How long it took, in whole seconds, if that is worth saying.
    pub duration_s: Option<u64>,
    /// Seconds after which the command was interrupted, if it was.
    pub interrupted_after_s: Option<u64>,
}

impl TranscriptItem {
    /// Appends the record to a transcript.
    pub fn append_to(&self, text: &mut String) {
        let record = match self {
            TranscriptItem::Plain(line) => {
                let _ = writeln!(text, "{line}");
                return;
            }
            TranscriptItem::Command(record) => record,
        };
        if !record.heading.is_empty() {
            let _ = writeln!(text, "{}", record.heading);
        }
        for (prefix, lines) in [
            ("<", &record.stdin),
            ("", &record.stdout),
            ("!", &record.stderr),
        ] {
            for line in lines {
                let space = if prefix.is_empty() || line.is_empty() {
                    ""
                } else {
                    " "
                };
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

/// The lines of a text; a missing line break at the end does not matter.
pub(super) fn split_lines(text: &str) -> Vec<String> {
    text.lines().map(str::to_owned).collect()
}

/// Reads a transcript back.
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
        let command = |title: &str, line: &str| {
            TranscriptItem::Command(CommandRecord {
                heading: title.to_owned(),
                command: line.to_owned(),
                ..CommandRecord::default()
            })
        };
        if let Some(name) = line.strip_prefix("@watch-end ") {
            let found = watches
                .iter()
                .rev()
                .find(|(watches, _)| watches == name)
                .unwrap();
            records.push(command(line, &found.1));
        } else if plain {
            if let Some((name, command)) = line
                .strip_prefix("@watch-begin ")
                .and_then(|rest| rest.split_once(' '))
            {
                watches.push((name.to_owned(), command.to_owned()));
                // Its input follows, which no rule touches.
                records.push(TranscriptItem::Command(CommandRecord {
                    heading: line.to_owned(),
                    ..CommandRecord::default()
                }));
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
            if let Some(input) =
                after("<").filter(|_| !line.starts_with("<ID") && !starts_with_placeholder(line))
            {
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

/// Whether a line begins with something that stands for an id.
#[cfg(test)]
fn starts_with_placeholder(line: &str) -> bool {
    ["<LEASE", "<HASH", "<USAGE", "<CLUSTER"]
        .iter()
        .any(|token| line.starts_with(token))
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
            Item::Command(SourceLine {
                line_number: 4,
                text: "etcdctl put k".to_owned(),
                stdin: Some(vec!["a".to_owned(), String::new()]),
            })
        );
        let Item::Directive(source) = &items[3] else {
            panic!()
        };
        assert_eq!(source.text, "watch-begin i etcdctl watch -i");
        assert_eq!(source.stdin.as_deref(), Some(&["watch a".to_owned()][..]));
        assert!(
            parse("etcdctl put k <<EOF\na\n")
                .unwrap_err()
                .contains("line 1")
        );
    }

    #[test]
    fn transcripts_round_trip() {
        for (name, text) in super::super::tests::read_fixtures("transcripts") {
            let mut written = String::new();
            parse_transcript(&text)
                .iter()
                .for_each(|record| record.append_to(&mut written));
            assert_eq!(written, text, "{name}");
        }
    }
}
