//! Finds submission links in text, even after an email client has wrapped, escaped or rewritten them.

use percent_encoding::percent_decode_str;
use quorum_lessons::{Homework, SharedLesson};
use quorum_timeline::MAX_LINK;

/// Returns whether `text` contains a homework submission link.
pub fn has_submissions(text: &str) -> bool {
    !find_links(text).is_empty()
}

/// Returns the URL fragment of each submission link in `text`, including the `#`.
pub(super) fn find_links(text: &str) -> Vec<String> {
    let lines: Vec<&str> = text.lines().collect();
    let mut links = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        let line = unescape_links(line);
        for rest in line.split('#').skip(1) {
            let link = format!("#{}", take_link_chars(rest));
            if is_submission(&link) {
                links.push(join_wrapped_link(&link, &lines[index + 1..]).unwrap_or(link));
            }
        }
    }
    // In HTML and Markdown a link appears twice: as the target and as the link text.
    links.dedup();
    links
}

/// Undoes HTML escaping, and unwraps links that an email scanner has rewritten as `…?url=https%3A…%23by%3DAna&data=…`.
fn unescape_links(line: &str) -> String {
    let words = line.split(' ').map(|word| {
        let word = word.replace("&amp;", "&");
        let inner = word.split('&').find(|field| field.contains("%23"));
        match inner.filter(|_| !word.contains('#')) {
            Some(inner) => percent_decode_str(inner).decode_utf8_lossy().into_owned(),
            None => word,
        }
    });
    words.collect::<Vec<_>>().join(" ")
}

/// Returns `text` up to the first character that can't occur in a link, without the full stop that may end a sentence.
fn take_link_chars(text: &str) -> &str {
    let is_non_link_char = |c: char| !c.is_alphanumeric() && !"-_.%&=".contains(c);
    let end = text.find(is_non_link_char).unwrap_or(text.len());
    text[..end].trim_end_matches('.')
}

fn is_submission(link: &str) -> bool {
    let starts = ["#by=", "#r="];
    starts.iter().any(|start| link.starts_with(start)) || link.contains("&r=")
}

/// Rejoins a submission link that an email client has wrapped. Appends the following `lines` one by one until the link
/// decodes with valid checksums, and returns `None` if it never does.
fn join_wrapped_link(link: &str, lines: &[&str]) -> Option<String> {
    let is_complete = |link: &str| {
        let has_lesson = SharedLesson::from_link(link).is_some_and(|lesson| lesson.is_ok());
        Homework::from_link(link)
            .is_ok_and(|work| has_lesson || !SharedLesson::is_generated_name(&work.lesson))
    };
    let mut link = link.to_owned();
    let mut lines = lines
        .iter()
        .map(|line| line.trim_start_matches(['>', ' ']).trim());
    while !is_complete(&link) {
        let more = take_link_chars(lines.next()?);
        if more.is_empty() || link.len() > 2 * MAX_LINK {
            return None;
        }
        link += more;
    }
    Some(link)
}
