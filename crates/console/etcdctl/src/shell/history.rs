//! The command history as in bash: its entries, and the expansion of `!!` and `!$`.

use quorum_shell::grammar::Scanner;

/// Joins a multi-line command into one history entry. Keeps the line breaks if it has quotes, a comment or a
/// here-document.
pub(super) fn entry(mut text: &str) -> String {
    let keeps_lines = text.contains(['\'', '"', '<', '#']);
    let (mut line, mut scanner) = (String::new(), Scanner::default());
    loop {
        if text.starts_with('\n') && !keeps_lines {
            // A blank ends the last word, so that the scanner knows whether it is a reserved word such as `do`.
            scanner.next_token(&mut " ");
            let separator = if scanner.is_at_command_start() {
                " "
            } else {
                "; "
            };
            line.truncate(line.trim_end().len());
            line += separator;
            scanner.next_token(&mut "\n");
            text = text.trim_start();
        }
        match scanner.next_token(&mut text) {
            Some("\\\n") => {}
            Some(token) => line += token,
            None => return line,
        }
    }
}

/// Replaces `!!` in `line` with the previous command (`last`), and `!$` with its last word. `quote` is the quote that
/// the earlier lines of a multi-line command have left open.
pub(super) fn expand(
    mut quote: Option<char>,
    line: &str,
    last: Option<&str>,
) -> Result<String, String> {
    let mut text = String::new();
    let mut prev = None;
    let mut rest = line.chars().peekable();
    while let Some(c) = rest.next() {
        if c == '#' && quote.is_none() && prev.is_none_or(char::is_whitespace) {
            text.push(c);
            text.extend(rest);
            break;
        }
        let next = rest.peek().copied();
        let is_plain = match next {
            None => true,
            Some(next) => next.is_whitespace() || "=(".contains(next) || quote == Some(next),
        };
        // The `!` in `[!a]` and `$!` is not a history expansion.
        let is_plain = is_plain || matches!(prev, Some('\\' | '[' | '$' | '{'));
        if c != '!' || is_plain || quote == Some('\'') {
            quote = next_quote_state(quote, prev, c);
            prev = if prev == Some('\\') { None } else { Some(c) };
            text.push(c);
            continue;
        }
        let event = rest.next();
        text += match (event, rest.peek(), last) {
            (Some('!' | '$'), Some(':'), _) | (_, _, None) => return Err(event_not_found(event)),
            (Some('!'), _, Some(last)) => last,
            (Some('$'), _, Some(last)) => last_word(last),
            _ => return Err(event_not_found(event)),
        };
        prev = None;
    }
    Ok(text)
}

fn event_not_found(event: Option<char>) -> String {
    let event: String = event.into_iter().collect();
    format!(
        "!{event}: event not found. Use !! for the last line, !$ for its last word, Ctrl-R to search, or '!' for a literal !"
    )
}

/// Returns the quote character that is open after `c`, given the one that was `open` before it.
fn next_quote_state(open: Option<char>, prev: Option<char>, c: char) -> Option<char> {
    match (open, c) {
        (Some('\''), '\'') => None,
        (Some('\''), _) => open,
        _ if prev == Some('\\') => open,
        (Some(_), '"') => None,
        (None, '\'' | '"') => Some(c),
        _ => open,
    }
}

/// Returns the last word of a command line as typed, including its quotes.
fn last_word(line: &str) -> &str {
    let line = line.trim_end();
    let (mut quote, mut prev, mut from) = (None, None, 0);
    // Operators such as `;` and `&&` count as separate words.
    let mut kind = ' ';
    for (at, c) in line.char_indices() {
        let class = match (quote, c) {
            (None, c) if c.is_whitespace() && prev != Some('\\') => ' ',
            (None, '|' | ';' | '&' | '(' | ')' | '<' | '>') if prev != Some('\\') => ';',
            _ => 'a',
        };
        if class != kind && class != ' ' {
            from = at;
        }
        kind = class;
        quote = next_quote_state(quote, prev, c);
        prev = if prev == Some('\\') { None } else { Some(c) };
    }
    &line[from..]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_and_words_are_repeated_as_in_bash() {
        let last = Some("etcdctl put /a 'x  y'");
        for (line, expanded) in [
            ("echo !$", "echo 'x  y'"),
            ("sudo !!", "sudo etcdctl put /a 'x  y'"),
            ("echo \"!$\" done!", "echo \"'x  y'\" done!"),
            (
                "echo '!$' \\!$ \"it's !!\"",
                "echo '!$' \\!$ \"it's etcdctl put /a 'x  y'\"",
            ),
            ("ls [!a]* $! != \"a!\" ! b", "ls [!a]* $! != \"a!\" ! b"),
        ] {
            assert_eq!(expand(None, line, last).as_deref(), Ok(expanded), "{line}");
        }
        assert_eq!(expand(Some('\''), "!$'", last).as_deref(), Ok("!$'"));
        assert_eq!(expand(None, "!$", Some("sleep 5 &")).as_deref(), Ok("&"));
        assert_eq!(
            expand(None, "!$", Some("a > b\\ c ")).as_deref(),
            Ok("b\\ c")
        );
        for line in ["!put", "!$:h", "!-2", "echo a!b"] {
            let why = expand(None, line, last).unwrap_err();
            assert!(why.contains("event not found"), "{why}");
        }
        assert!(expand(None, "!!", None).is_err());
    }
}
