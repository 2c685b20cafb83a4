//! Small text utilities.

/// Escapes text for use in HTML, SVG or XML content and double-quoted attributes. The result is one line.
/// Control characters other than tabs and line feeds become `�`, because XML forbids most of them.
pub fn escape_markup(text: &str) -> String {
    let mut markup = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => markup.push_str("&amp;"),
            '<' => markup.push_str("&lt;"),
            '>' => markup.push_str("&gt;"),
            '"' => markup.push_str("&quot;"),
            '\t' => markup.push_str("&#9;"),
            '\n' => markup.push_str("&#10;"),
            c if c.is_control() => markup.push('\u{fffd}'),
            c => markup.push(c),
        }
    }
    markup
}

/// Splits `text` after its leading ASCII digits.
pub fn split_digits(text: &str) -> (&str, &str) {
    let end = text.find(|c: char| !c.is_ascii_digit());
    text.split_at(end.unwrap_or(text.len()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markup_special_characters_are_escaped() {
        let text = "<b title=\"x\">&\t\n\0";
        assert_eq!(
            escape_markup(text),
            "&lt;b title=&quot;x&quot;&gt;&amp;&#9;&#10;\u{fffd}"
        );
    }
}
