//! What `!` stands for in a line that is typed.

/// Replaces `!!` with the last line, and `!$` with its last word. `begun`: the lines typed before of the same command,
/// which may have opened a quote.
pub(super) fn expand(begun: &str, line: &str, last: Option<&str>) -> Result<String, String> {
    let mut text = String::new();
    let mut quote = None;
    let mut before = None;
    for c in begun.chars().chain((!begun.is_empty()).then_some('\n')) {
        quote = quoted(quote, before, c);
        before = if before == Some('\\') { None } else { Some(c) };
    }
    let mut rest = line.chars().peekable();
    while let Some(c) = rest.next() {
        let next = rest.peek().copied();
        let is_plain = match next {
            None => true,
            Some(next) => next.is_whitespace() || "=(".contains(next) || quote == Some(next),
        };
        // `[!a]` and `$!` mean something else.
        let is_plain = is_plain || matches!(before, Some('\\' | '[' | '$' | '{'));
        if c != '!' || is_plain || quote == Some('\'') {
            quote = quoted(quote, before, c);
            before = if before == Some('\\') { None } else { Some(c) };
            text.push(c);
            continue;
        }
        let event = rest.next();
        text += match (event, rest.peek(), last) {
            (Some('!' | '$'), Some(':'), _) | (_, _, None) => return Err(missing(event)),
            (Some('!'), _, Some(last)) => last,
            (Some('$'), _, Some(last)) => last_word(last),
            _ => return Err(missing(event)),
        };
        before = None;
    }
    Ok(text)
}

fn missing(event: Option<char>) -> String {
    let event: String = event.into_iter().collect();
    format!(
        "!{event}: event not found. Use !! for the last line, !$ for its last word, Ctrl-R to search, or '!' for a literal !"
    )
}

/// The quote that is open after this character.
fn quoted(open: Option<char>, before: Option<char>, c: char) -> Option<char> {
    match (open, c) {
        (Some('\''), '\'') => None,
        (Some('\''), _) => open,
        _ if before == Some('\\') => open,
        (Some(_), '"') => None,
        (None, '\'' | '"') => Some(c),
        _ => open,
    }
}

/// The last word of a line as it was typed, with its quotes.
fn last_word(line: &str) -> &str {
    let line = line.trim_end();
    let (mut quote, mut before, mut from) = (None, None, 0);
    // Signs such as `;` and `&&` are words of their own.
    let mut kind = ' ';
    for (at, c) in line.char_indices() {
        let now = match (quote, c) {
            (None, c) if c.is_whitespace() && before != Some('\\') => ' ',
            (None, '|' | ';' | '&' | '(' | ')' | '<' | '>') if before != Some('\\') => ';',
            _ => 'a',
        };
        if now != kind && now != ' ' {
            from = at;
        }
        kind = now;
        quote = quoted(quote, before, c);
        before = if before == Some('\\') { None } else { Some(c) };
    }
    &line[from..]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_and_words_are_repeated_as_in_bash() {
        let last = Some("etcdctl put /a 'x  y'");
        for (line, whole) in [
            ("echo !$", "echo 'x  y'"),
            ("sudo !!", "sudo etcdctl put /a 'x  y'"),
            ("echo \"!$\" done!", "echo \"'x  y'\" done!"),
            (
                "echo '!$' \\!$ \"it's !!\"",
                "echo '!$' \\!$ \"it's etcdctl put /a 'x  y'\"",
            ),
            ("ls [!a]* $! != \"a!\" ! b", "ls [!a]* $! != \"a!\" ! b"),
        ] {
            assert_eq!(expand("", line, last).as_deref(), Ok(whole), "{line}");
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
