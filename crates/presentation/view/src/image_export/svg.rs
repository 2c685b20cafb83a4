//! Puts drawings into SVG files: one alone, or four with a sentence each.

use crate::stage::geometry::format_coord;
use quorum_base::escape_markup;

/// The room around a drawing, in pixels.
const MARGIN_PX: f64 = 24.0;
/// The size of the letters below a picture of a strip, and the distance between their lines.
const FONT_SIZE: f64 = 17.0;
const LINE_HEIGHT: f64 = 24.0;
/// The width of an average letter in a wide face, as a share of its size. Other programs may have other faces than the page.
const CHAR_WIDTH_EM: f64 = 0.56;

/// A rectangle, in pixels.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct BoundingBox {
    pub left: f64,
    pub top: f64,
    pub right: f64,
    pub bottom: f64,
}

/// A copy of a part of the page, which needs none of its styles.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct SvgFragment {
    /// Elements of SVG.
    pub content: String,
    /// The size of the part, and the area that has something in it.
    pub size: (f64, f64),
    pub used: BoundingBox,
    /// The colours of the page, and its face.
    pub ground: String,
    pub ink: String,
    pub face: String,
}

/// A picture of a strip.
pub struct StoryboardPanel {
    pub drawing: SvgFragment,
    /// The moment, as a clock shows it.
    pub time: String,
    pub sentence: String,
}

/// A drawing without the empty room around it. `title` is for people who cannot see it.
pub fn single_image_svg(drawing: &SvgFragment, title: &str) -> String {
    let BoundingBox {
        left,
        top,
        right,
        bottom,
    } = drawing.used;
    let size = (
        right - left + 2.0 * MARGIN_PX,
        bottom - top + 2.0 * MARGIN_PX,
    );
    svg_document(
        size,
        drawing,
        title,
        &translate(MARGIN_PX - left, MARGIN_PX - top, &drawing.content),
    )
}

/// The panels in rows of two. All drawings have the same size.
pub fn storyboard_svg(panels: &[StoryboardPanel]) -> Option<String> {
    let first = &panels.first()?.drawing;
    let (width, height) = first.size;
    let (mut content, mut top) = (String::new(), MARGIN_PX);
    for (row, pair) in panels.chunks(2).enumerate() {
        let lines = pair
            .iter()
            .map(|panel| wrap_text(&panel.sentence, width - MARGIN_PX).len());
        let row_height = height + MARGIN_PX + LINE_HEIGHT * (1 + lines.max().unwrap_or(0)) as f64;
        for (column, panel) in pair.iter().enumerate() {
            let left = MARGIN_PX + column as f64 * (width + MARGIN_PX);
            content += &translate(
                left,
                top,
                &render_panel(panel, 2 * row + column + 1, row_height),
            );
        }
        top += row_height + MARGIN_PX;
    }
    let sentences: Vec<&str> = panels.iter().map(|panel| &panel.sentence[..]).collect();
    Some(svg_document(
        (2.0 * width + 3.0 * MARGIN_PX, top),
        first,
        &sentences.join(" "),
        &content,
    ))
}

fn render_panel(
    StoryboardPanel {
        drawing,
        time,
        sentence,
    }: &StoryboardPanel,
    number: usize,
    bottom: f64,
) -> String {
    let ((width, height), ink) = (drawing.size, &drawing.ink);
    let (inset, head) = (MARGIN_PX / 2.0, height + LINE_HEIGHT + 2.0);
    let lines = wrap_text(sentence, width - MARGIN_PX)
        .into_iter()
        .enumerate()
        .map(|(row, line)| {
            let y = height + LINE_HEIGHT * (row + 2) as f64 + 4.0;
            format!(
                r#"<text x="{inset}" y="{y}">{}</text>"#,
                escape_markup(&line)
            )
        });
    format!(
        r#"{}<path d="M0 {height}H{width}M0 0H{width}V{bottom}H0Z" fill="none" stroke="{ink}" stroke-opacity="0.25"/><g fill="{ink}" font-family="{}" font-size="{FONT_SIZE}"><text x="{inset}" y="{head}" font-weight="700">{number}</text><text x="{}" y="{head}" font-size="13" text-anchor="end" opacity="0.7">{}</text>{}</g>"#,
        drawing.content,
        escape_markup(&drawing.face),
        width - inset,
        escape_markup(time),
        lines.collect::<String>()
    )
}

/// Breaks a sentence into lines of this width. SVG does not.
fn wrap_text(sentence: &str, width: f64) -> Vec<String> {
    let max_chars = (width / (FONT_SIZE * CHAR_WIDTH_EM)).max(1.0) as usize;
    let mut lines: Vec<String> = Vec::new();
    for word in sentence.split(|c: char| c.is_whitespace() || c.is_control()) {
        for part in word.chars().collect::<Vec<char>>().chunks(max_chars) {
            match lines.last_mut() {
                Some(line) if line.chars().count() + part.len() < max_chars => {
                    line.extend([' '].iter().chain(part))
                }
                _ => lines.push(part.iter().collect()),
            }
        }
    }
    lines
}

fn translate(x: f64, y: f64, content: &str) -> String {
    format!(
        r#"<g transform="translate({} {})">{content}</g>"#,
        format_coord(x),
        format_coord(y)
    )
}

fn svg_document(size: (f64, f64), style: &SvgFragment, title: &str, content: &str) -> String {
    let (width, height) = (size.0.ceil(), size.1.ceil());
    let title = escape_markup(&title.replace(char::is_control, " "));
    format!(
        r#"<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}" role="img"><title>{title}</title><rect width="{width}" height="{height}" fill="{}"/>{content}</svg>"#,
        style.ground
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sample_fragment() -> SvgFragment {
        SvgFragment {
            content: "<circle r=\"9\"/>".to_owned(),
            size: (400.0, 300.0),
            used: BoundingBox {
                left: 100.0,
                top: 50.0,
                right: 300.0,
                bottom: 150.0,
            },
            ..SvgFragment::default()
        }
    }

    fn svg_size(file: &str) -> [u32; 2] {
        [3, 5].map(|index| file.split('"').nth(index).unwrap().parse().unwrap())
    }

    #[test]
    fn single_image_is_cropped_to_content_plus_margin() {
        let file = single_image_svg(&sample_fragment(), "a < b");
        assert_eq!(svg_size(&file), [248, 148]);
        assert!(
            file.contains("translate(-76 -26)") && file.contains("<title>a &lt; b</title>"),
            "{}",
            file
        );
    }

    #[test]
    fn storyboard_grows_to_fit_wrapped_captions() {
        let render = |sentence: &str| {
            let panel = |_| StoryboardPanel {
                drawing: sample_fragment(),
                time: String::new(),
                sentence: sentence.to_owned(),
            };
            storyboard_svg(&[1, 2, 3, 4].map(panel)).unwrap()
        };
        let long = format!("{} <end> {}", "word ".repeat(30), "x".repeat(90));
        let (short, grown) = (render("Short."), render(&long));
        assert!(
            svg_size(&grown)[0] == svg_size(&short)[0]
                && svg_size(&grown)[1] > svg_size(&short)[1] + 6 * LINE_HEIGHT as u32
        );
        assert!(grown.contains("&lt;end&gt;") && !grown.contains("<end>"));
        let lines = wrap_text(&long, 376.0);
        assert_eq!(lines.concat().replace(' ', ""), long.replace(' ', ""));
        assert!(lines.iter().all(|line| line.len() <= 39), "{lines:?}");
    }
}
