//! Breaks text into lines for a figure or an image, because SVG doesn't wrap text.

use crate::text::wording::direction::{RIGHT_TO_LEFT_ISOLATE, is_right_to_left};
use crate::text::wording::text_width::display_width;
use quorum_raft::Term;

/// The distance between two baselines, in em.
pub const LINE_HEIGHT_EM: f64 = 1.25;
/// The size below which text is cut off instead of made smaller.
const MIN_FONT_SIZE: f64 = 10.0;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TextStyle {
    Plain,
    Emphasis,
    /// A member's name, in the colour of this term.
    Member(Term),
    Code,
}

/// Text with a style for each character.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct StyledText(Vec<(char, TextStyle)>);

impl StyledText {
    pub fn plain(text: &str) -> StyledText {
        let mut styled = StyledText::default();
        styled.push(text, TextStyle::Plain);
        styled
    }

    /// Returns `text` with the parts between two `**` emphasized.
    pub(crate) fn with_emphasis(text: &str) -> StyledText {
        let mut styled = StyledText::default();
        styled.push_with_emphasis(text);
        styled
    }

    /// Returns `text` with all of it emphasized.
    pub fn strong(text: &str) -> StyledText {
        let mut styled = StyledText::default();
        styled.push(text, TextStyle::Emphasis);
        styled
    }

    /// Returns `text` with the parts between two backticks as code.
    pub fn with_code(text: &str) -> StyledText {
        let mut styled = StyledText::default();
        styled.push_delimited(text, "`", TextStyle::Code);
        styled
    }

    /// Returns the parts that have one style each.
    pub fn runs(&self) -> impl Iterator<Item = (String, TextStyle)> {
        let runs = self.0.chunk_by(|a, b| a.1 == b.1);
        runs.map(|run| (run.iter().map(|it| it.0).collect(), run[0].1))
    }

    /// Breaks the text into lines of at most `width_em`, at spaces where possible.
    pub fn wrap(&self, width_em: f64) -> Vec<StyledText> {
        let (mut lines, mut rest) = (Vec::new(), &self.0[..]);
        while !rest.is_empty() {
            let mut used_em = 0.0;
            let overflow = rest.iter().position(|it| {
                used_em += char_width_em(*it);
                used_em > width_em
            });
            let (end, next) = match overflow {
                None => (rest.len(), rest.len()),
                Some(at) => match rest[..=at].iter().rposition(|it| it.0 == ' ') {
                    Some(space) => (space, space + 1),
                    None => (at.max(1), at.max(1)),
                },
            };
            lines.push(StyledText(rest[..end].to_vec()));
            rest = &rest[next..];
        }
        lines
    }

    /// Returns the largest font size up to `font_size` at which the text fits a box, and its lines, which have similar lengths.
    /// Each line reads in the direction of the whole text.
    pub fn fit(&self, size: (f64, f64), font_size: f64) -> (f64, Vec<StyledText>) {
        let (font_size, lines) = self.shrink_to_fit(size, font_size);
        (font_size, self.with_direction(lines))
    }

    /// Like [`StyledText::wrap`], but each line reads in the direction of the whole text.
    pub fn wrap_with_direction(&self, width_em: f64) -> Vec<StyledText> {
        self.with_direction(self.wrap(width_em))
    }

    fn with_direction(&self, mut lines: Vec<StyledText>) -> Vec<StyledText> {
        if is_right_to_left(&self.0.iter().map(|it| it.0).collect::<String>()) {
            let [start, end] = RIGHT_TO_LEFT_ISOLATE.map(|it| (it, TextStyle::Plain));
            for line in &mut lines {
                line.0.insert(0, start);
                line.0.push(end);
            }
        }
        lines
    }

    fn shrink_to_fit(
        &self,
        (width, height): (f64, f64),
        mut font_size: f64,
    ) -> (f64, Vec<StyledText>) {
        loop {
            let max_lines = (height / (font_size * LINE_HEIGHT_EM)).max(1.0) as usize;
            let mut lines = self.wrap(width / font_size);
            if lines.len() <= max_lines {
                let even_em = 1.15 * self.width_em() / lines.len().max(1) as f64;
                let even_em = even_em.max(self.longest_word_em() + 0.01);
                let balanced = self.wrap(even_em.min(width / font_size));
                return (
                    font_size,
                    if balanced.len() == lines.len() {
                        balanced
                    } else {
                        lines
                    },
                );
            }
            if font_size <= MIN_FONT_SIZE {
                lines.truncate(max_lines);
                let last = &mut lines[max_lines - 1];
                last.0.truncate(last.0.len().saturating_sub(2));
                last.push("…", TextStyle::Plain);
                return (font_size, lines);
            }
            font_size -= 1.0;
        }
    }

    pub(crate) fn push_with_emphasis(&mut self, text: &str) {
        self.push_delimited(text, "**", TextStyle::Emphasis);
    }

    /// Appends `text` with the parts between two delimiters in `style`.
    fn push_delimited(&mut self, text: &str, delimiter: &str, style: TextStyle) {
        let styles = [TextStyle::Plain, style].into_iter().cycle();
        for (part, style) in text.split(delimiter).zip(styles) {
            self.push(part, style);
        }
    }

    pub(crate) fn push(&mut self, text: &str, style: TextStyle) {
        self.0.extend(
            text.chars()
                .map(|it| (if it.is_control() { ' ' } else { it }, style)),
        );
    }

    fn longest_word_em(&self) -> f64 {
        let words = self.0.split(|it| it.0 == ' ');
        words
            .map(|word| word.iter().copied().map(char_width_em).sum())
            .fold(0.0, f64::max)
    }

    pub(crate) fn width_em(&self) -> f64 {
        self.0.iter().copied().map(char_width_em).sum()
    }
}

/// Returns an upper estimate of a character's width in Inter or JetBrains Mono.
fn char_width_em((character, style): (char, TextStyle)) -> f64 {
    let regular = match (character, display_width(character.encode_utf8(&mut [0; 4]))) {
        (_, 0) => 0.0,
        (_, 2) => 1.25,
        _ if style == TextStyle::Code => return 0.6,
        (' ' | '.' | ',' | ':' | ';' | '\'' | 'i' | 'j' | 'l' | 'I', _) => 0.29,
        ('f' | 'r' | 't' | '(' | ')', _) => 0.39,
        ('m' | 'w' | 'M' | 'W' | '@' | '%' | '…' | '—' | '→', _) => 0.98,
        _ if character.is_uppercase() => 0.76,
        _ => 0.62,
    };
    regular * if style == TextStyle::Plain { 1.0 } else { 1.06 }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(lines: &[StyledText]) -> Vec<String> {
        lines
            .iter()
            .map(|line| line.runs().map(|it| it.0).collect())
            .collect()
    }

    #[test]
    fn every_line_of_a_right_to_left_text_keeps_that_direction() {
        let (_, lines) = StyledText::plain("המנהיג קורס infra3 נבחר").fit((130.0, 100.0), 17.0);
        assert_eq!(
            texts(&lines),
            ["\u{2067}המנהיג קורס\u{2069}", "\u{2067}infra3 נבחר\u{2069}"]
        );
    }

    #[test]
    fn lines_break_at_spaces_and_inside_a_word_that_is_too_long() {
        let lines = StyledText::plain("one bad 0123456789").wrap(4.2);
        assert_eq!(texts(&lines), ["one bad", "012345", "6789"]);
    }

    #[test]
    fn balancing_does_not_break_a_word() {
        let (_, lines) = StyledText::plain("timer expires again").fit((79.0, 60.0), 12.0);
        assert_eq!(texts(&lines), ["timer", "expires", "again"]);
    }

    #[test]
    fn text_is_balanced_then_shrinks_and_is_cut_off_last() {
        let fit = |words: usize| {
            let (size, lines) =
                StyledText::plain("abcd ".repeat(words).trim_end()).fit((400.0, 40.0), 16.0);
            (size, texts(&lines))
        };
        assert_eq!(fit(2), (16.0, vec!["abcd abcd".to_owned()]));
        assert_eq!(
            fit(10),
            (16.0, vec!["abcd abcd abcd abcd abcd".to_owned(); 2])
        );
        let (size, lines) = fit(22);
        assert!(
            size < 16.0 && lines.concat().matches("abcd").count() == 22,
            "{size}: {lines:?}"
        );
        let (size, lines) = fit(200);
        assert_eq!(
            (size, lines.len(), lines[2].ends_with('…')),
            (10.0, 3, true)
        );
    }
}
