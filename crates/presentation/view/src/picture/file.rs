//! Puts drawings into SVG files: one alone, or four with a sentence each.

use crate::stage::geometry::tenths;
use quorum_base::escape_markup;

/// The room around a drawing, in pixels.
const MARGIN: f64 = 24.0;
/// The size of the letters below a picture of a strip, and the distance between their lines.
const LETTERS: f64 = 17.0;
const LINE: f64 = 24.0;
/// The width of an average letter in a wide face, as a share of its size. Other programs may have other faces than the page.
const LETTER_WIDTH: f64 = 0.56;

/// A rectangle, in pixels.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Area {
    pub left: f64,
    pub top: f64,
    pub right: f64,
    pub bottom: f64,
}

/// A copy of a part of the page, which needs none of its styles.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Drawing {
    /// Elements of SVG.
    pub content: String,
    /// The size of the part, and the area that has something in it.
    pub size: (f64, f64),
    pub used: Area,
    /// The colours of the page, and its face.
    pub ground: String,
    pub ink: String,
    pub face: String,
}

/// A picture of a strip.
pub struct Panel {
    pub drawing: Drawing,
    /// The moment, as a clock shows it.
    pub time: String,
    pub sentence: String,
}

/// A drawing without the empty room around it. `title` is for people who cannot see it.
pub fn single(drawing: &Drawing, title: &str) -> String {
    let Area {
        left,
        top,
        right,
        bottom,
    } = drawing.used;
    let size = (right - left + 2.0 * MARGIN, bottom - top + 2.0 * MARGIN);
    file(
        size,
        drawing,
        title,
        &moved(MARGIN - left, MARGIN - top, &drawing.content),
    )
}

/// The panels in rows of two. All drawings have the same size.
pub fn strip(panels: &[Panel]) -> Option<String> {
    let first = &panels.first()?.drawing;
    let (width, height) = first.size;
    let (mut content, mut top) = (String::new(), MARGIN);
    for (row, pair) in panels.chunks(2).enumerate() {
        let lines = pair
            .iter()
            .map(|panel| lines(&panel.sentence, width - MARGIN).len());
        let whole = height + MARGIN + LINE * (1 + lines.max().unwrap_or(0)) as f64;
        for (column, one) in pair.iter().enumerate() {
            let left = MARGIN + column as f64 * (width + MARGIN);
            content += &moved(left, top, &panel(one, 2 * row + column + 1, whole));
        }
        top += whole + MARGIN;
    }
    let sentences: Vec<&str> = panels.iter().map(|panel| &panel.sentence[..]).collect();
    Some(file(
        (2.0 * width + 3.0 * MARGIN, top),
        first,
        &sentences.join(" "),
        &content,
    ))
}

fn panel(
    Panel {
        drawing,
        time,
        sentence,
    }: &Panel,
    number: usize,
    whole: f64,
) -> String {
    let ((width, height), ink) = (drawing.size, &drawing.ink);
    let (inset, head) = (MARGIN / 2.0, height + LINE + 2.0);
    let lines = lines(sentence, width - MARGIN)
        .into_iter()
        .enumerate()
        .map(|(place, line)| {
            let y = height + LINE * (place + 2) as f64 + 4.0;
            format!(
                r#"<text x="{inset}" y="{y}">{}</text>"#,
                escape_markup(&line)
            )
        });
    format!(
        r#"{}<path d="M0 {height}H{width}M0 0H{width}V{whole}H0Z" fill="none" stroke="{ink}" stroke-opacity="0.25"/><g fill="{ink}" font-family="{}" font-size="{LETTERS}"><text x="{inset}" y="{head}" font-weight="700">{number}</text><text x="{}" y="{head}" font-size="13" text-anchor="end" opacity="0.7">{}</text>{}</g>"#,
        drawing.content,
        escape_markup(&drawing.face),
        width - inset,
        escape_markup(time),
        lines.collect::<String>()
    )
}

/// Breaks a sentence into lines of this width. SVG does not.
fn lines(sentence: &str, width: f64) -> Vec<String> {
    let most = (width / (LETTERS * LETTER_WIDTH)).max(1.0) as usize;
    let mut lines: Vec<String> = Vec::new();
    for word in sentence.split(|c: char| c.is_whitespace() || c.is_control()) {
        for part in word.chars().collect::<Vec<char>>().chunks(most) {
            match lines.last_mut() {
                Some(line) if line.chars().count() + part.len() < most => {
                    line.extend([' '].iter().chain(part))
                }
                _ => lines.push(part.iter().collect()),
            }
        }
    }
    lines
}

fn moved(x: f64, y: f64, content: &str) -> String {
    format!(
        r#"<g transform="translate({} {})">{content}</g>"#,
        tenths(x),
        tenths(y)
    )
}

fn file(size: (f64, f64), like: &Drawing, title: &str, content: &str) -> String {
    let (width, height) = (size.0.ceil(), size.1.ceil());
    let title = escape_markup(&title.replace(char::is_control, " "));
    format!(
        r#"<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}" role="img"><title>{title}</title><rect width="{width}" height="{height}" fill="{}"/>{content}</svg>"#,
        like.ground
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    fn drawing() -> Drawing {
        Drawing {
            content: "<circle r=\"9\"/>".to_owned(),
            size: (400.0, 300.0),
            used: Area {
                left: 100.0,
                top: 50.0,
                right: 300.0,
                bottom: 150.0,
            },
            ..Drawing::default()
        }
    }

    fn size(file: &str) -> [u32; 2] {
        [3, 5].map(|place| file.split('"').nth(place).unwrap().parse().unwrap())
    }

    #[test]
    fn a_single_picture_has_no_empty_room_but_its_margin() {
        let file = single(&drawing(), "a < b");
        assert_eq!(size(&file), [248, 148]);
        assert!(
            file.contains("translate(-76 -26)") && file.contains("<title>a &lt; b</title>"),
            "{}",
            file
        );
    }

    #[test]
    fn a_strip_grows_with_its_sentences_and_loses_no_word() {
        let of = |sentence: &str| {
            let panel = |_| Panel {
                drawing: drawing(),
                time: String::new(),
                sentence: sentence.to_owned(),
            };
            strip(&[1, 2, 3, 4].map(panel)).unwrap()
        };
        let long = format!("{} <end> {}", "word ".repeat(30), "x".repeat(90));
        let (short, grown) = (of("Short."), of(&long));
        assert!(
            size(&grown)[0] == size(&short)[0]
                && size(&grown)[1] > size(&short)[1] + 6 * LINE as u32
        );
        assert!(grown.contains("&lt;end&gt;") && !grown.contains("<end>"));
        let lines = lines(&long, 376.0);
        assert_eq!(lines.concat().replace(' ', ""), long.replace(' ', ""));
        assert!(lines.iter().all(|line| line.len() <= 39), "{lines:?}");
    }
}
