//! The writing direction of a text that a user has written, such as a caption.

/// Returns whether `text` reads from right to left. Like HTML's `dir="auto"`, this follows the first letter, except that
/// a sentence in Hebrew or Arabic may begin with members' names.
pub fn is_right_to_left(text: &str) -> bool {
    let words = || {
        text.split_whitespace()
            .filter_map(|word| Some((word, word.chars().find(|c| c.is_alphabetic())?)))
    };
    let is_name = |word: &str| {
        word.contains(|c: char| c.is_ascii_digit())
            || word.chars().filter(|c| c.is_alphabetic()).count() == 1
    };
    let right_to_left = words().filter(|it| is_right_to_left_letter(it.1)).count();
    let left_to_right = words()
        .filter(|it| !is_right_to_left_letter(it.1) && !is_name(it.0))
        .count();
    right_to_left > left_to_right
        || words()
            .next()
            .is_some_and(|it| is_right_to_left_letter(it.1))
}

/// Returns the value of HTML's `dir` attribute for `text`.
pub fn text_direction(text: &str) -> &'static str {
    if is_right_to_left(text) { "rtl" } else { "ltr" }
}

/// The characters that make the text between them read from right to left, in any context.
pub const RIGHT_TO_LEFT_ISOLATE: [char; 2] = ['\u{2067}', '\u{2069}'];

/// Returns whether `letter` is in one of the ranges that Unicode reserves for right-to-left scripts.
fn is_right_to_left_letter(letter: char) -> bool {
    matches!(u32::from(letter), 0x590..=0x8ff | 0xfb1d..=0xfdff | 0xfe70..=0xfeff | 0x1_0800..=0x1_0fff | 0x1_e800..=0x1_efff)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn direction_follows_the_sentence_and_not_a_name_or_a_value() {
        for text in [
            "המנהיג infra1 קורס.",
            "S1 קורס, ו-S3 נבחר.",
            "(1) يتعطل leader",
            "A, B קורסים",
        ] {
            assert_eq!(text_direction(text), "rtl", "{text}");
        }
        for text in ["", "123", "S1 crashes.", "S1 writes שלום.", "S1 崩溃"] {
            assert_eq!(text_direction(text), "ltr", "{text}");
        }
    }
}
