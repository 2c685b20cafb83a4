//! What `!` stands for in a line that is typed.

/// Replaces `!!` with the last line, and `!$` with its last word. `pending`: the lines typed before of the same command,
/// which may have opened a quote.
pub(super) fn expand(pending: &str, line: &str, last: Option<&str>) -> Result<String, String> {
    let mut text = String::new();
    let mut quote = None;
    let mut prev = None;
    for c in pending.chars().chain((!pending.is_empty()).then_some('\n')) {
        quote = next_quote_state(quote, prev, c);
        prev = if prev == Some('\\') { None } else { Some(c) };
    }
    let mut rest = line.chars().peekable();
    while let Some(c) = rest.next() {
        let next = rest.peek().copied();
        let is_plain = match next {
            None => true,
            Some(next) => next.is_whitespace() || "=(".contains(next) || quote == Some(next),
        };
        // `[!a]` and `$!` mean something else.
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

/// The quote that is open after this character.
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

/// The last word of a line as it was typed, with its quotes.
fn last_word(line: &str) -> &str {
    let line = line.trim_end();
    let (mut quote, mut prev, mut from) = (None, None, 0);
    // Signs such as `;` and `&&` are words of their own.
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
            assert_eq!(expand("", line, last).as_deref(), Ok(expanded), "{line}");
        }
        assert_eq!(expand("jq '", "!$'", last).as_deref(), Ok("!$'"));
        assert_eq!(expand("", "!$", Some("sleep 5 &")).as_deref(), Ok("&"));
        assert_eq!(expand("", "!$", Some("a > b\\ c ")).as_deref(), Ok("b\\ c"));
        for line in ["!put", "!$:h", "!-2", "echo a!b"] {
            let why = expand("", line, last).unwrap_err();
            assert!(why.contains("event not found"), "{why}");
        }
        assert!(expand("", "!!", None).is_err());
    }
}
