//! The Markdown for an image that links to a run.

use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};

/// The characters that would end a link's destination, or a table's cell.
const URL_ESCAPE_SET: &AsciiSet = &CONTROLS
    .add(b' ')
    .add(b'(')
    .add(b')')
    .add(b'<')
    .add(b'>')
    .add(b'\\')
    .add(b'|');

/// Returns the Markdown for the image `file`, as a link to `url` if there is one. `alt` can be any text.
pub fn markdown_image(alt: &str, file: &str, url: Option<&str>) -> String {
    let image = format!("![{}]({})", escape_text(alt), escape_url(file));
    match url {
        Some(url) => format!("[{image}]({})", escape_url(url)),
        None => image,
    }
}

pub(crate) fn escape_url(url: &str) -> String {
    utf8_percent_encode(url, URL_ESCAPE_SET).to_string()
}

/// Escapes the markup of Markdown and its extensions, and the braces of MDX and of templates.
pub(crate) fn escape_text(text: &str) -> String {
    let mut escaped = String::new();
    let mut characters = text.chars().peekable();
    while let Some(character) = characters.next() {
        let starts_entity = character == '&' && characters.peek() != Some(&' ');
        if starts_entity || r"\[]<>*_`~^|${}".contains(character) {
            escaped.push('\\');
        }
        escaped.push(if character.is_control() {
            ' '
        } else {
            character
        });
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn line_break_or_parenthesis_does_not_end_the_image() {
        assert_eq!(
            markdown_image("a\n\n# b", "my run.gif", Some("https://example.org/(x)")),
            "[![a  # b](my%20run.gif)](https://example.org/%28x%29)"
        );
    }
}
