//! Builds standalone SVG files: a single image, a storyboard of four captioned panels, or a scenario's handout.

use super::alt_text::join_captions;
use quorum_base::escape_markup;
use quorum_view::stage::geometry::format_coord;
pub(crate) use quorum_view::wording::direction::{RIGHT_TO_LEFT_ISOLATE, is_right_to_left};

const MARGIN_PX: f64 = 24.0;
/// The font size of a storyboard caption, in pixels.
const FONT_SIZE: f64 = 17.0;
const LINE_HEIGHT: f64 = 24.0;
/// The average character width of a wide font, in em. An SVG viewer may substitute a wider font than the app's.
const CHAR_WIDTH_EM: f64 = 0.56;

/// A rectangle, in pixels.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct BoundingBox {
    pub left: f64,
    pub top: f64,
    pub right: f64,
    pub bottom: f64,
}

/// A self-contained SVG copy of part of the app, which doesn't depend on the app's style sheets.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct SvgFragment {
    /// The SVG elements, as markup.
    pub content: String,
    /// The width and height, in pixels.
    pub size: (f64, f64),
    /// The area that contains visible content.
    pub content_bounds: BoundingBox,
    /// The background colour, as a CSS value.
    pub background: String,
    /// The text colour, as a CSS value.
    pub foreground: String,
    pub font_family: String,
}

/// One captioned image of a storyboard.
pub struct StoryboardPanel {
    pub drawing: SvgFragment,
    /// The formatted simulation time that the panel shows.
    pub time: String,
    pub caption: String,
}

/// The drawings of a scenario's [`Handout`](quorum_view::scenarios::Handout).
#[derive(Clone, PartialEq, Debug)]
pub struct DrawnHandout {
    pub title: String,
    /// The drawings, which have the same width, each with its caption and outcome as text.
    pub panels: Vec<(SvgFragment, String)>,
    pub conclusion: String,
}

impl DrawnHandout {
    pub fn new(title: &str, conclusion: &str) -> DrawnHandout {
        DrawnHandout {
            title: title.to_owned(),
            panels: Vec::new(),
            conclusion: conclusion.to_owned(),
        }
    }

    /// Returns the title, the panels' texts and the conclusion.
    pub fn description(&self) -> String {
        let mut texts = vec![&self.title[..]];
        texts.extend(self.panels.iter().map(|it| &it.1[..]));
        texts.push(&self.conclusion);
        join_captions(&texts)
    }

    /// Returns an SVG file with the title, the panels and the conclusion. More than three panels get two columns.
    pub fn to_svg(&self) -> Option<String> {
        self.to_svg_with_columns(1 + usize::from(self.panels.len() > 3))
    }

    pub fn to_svg_with_columns(&self, columns: usize) -> Option<String> {
        let first = &self.panels.first()?.0;
        let pitch = first.size.0 + MARGIN_PX;
        let width = columns as f64 * pitch + MARGIN_PX;
        let paragraph = |text: &str, weight: u32, top: &mut f64| {
            let lines = render_lines(text, width, MARGIN_PX, *top + FONT_SIZE);
            if !lines.is_empty() {
                *top += lines.len() as f64 * LINE_HEIGHT + MARGIN_PX / 2.0;
            }
            let (foreground, font_family) = (&first.foreground, escape_markup(&first.font_family));
            format!(
                r#"<g fill="{foreground}" font-family="{font_family}" font-size="{FONT_SIZE}" font-weight="{weight}">{}</g>"#,
                lines.concat()
            )
        };
        let mut top = MARGIN_PX;
        let mut content = paragraph(&self.title, 700, &mut top);
        for row in self.panels.chunks(columns) {
            for (column, (drawing, _)) in row.iter().enumerate() {
                content += &wrap_in_translate_group(
                    MARGIN_PX + column as f64 * pitch,
                    top,
                    &drawing.content,
                );
            }
            top += row.iter().map(|it| it.0.size.1).fold(0.0, f64::max) + MARGIN_PX;
        }
        content += &paragraph(&self.conclusion, 400, &mut top);
        Some(svg_document(
            (width, top),
            first,
            &self.description(),
            &content,
        ))
    }
}

/// Returns an SVG file of `drawing`, cropped to its content plus a margin. `title` is the text for screen readers.
pub fn single_image_svg(drawing: &SvgFragment, title: &str) -> String {
    let used = drawing.content_bounds;
    let width = used.right - used.left + 2.0 * MARGIN_PX;
    let height = used.bottom - used.top + 2.0 * MARGIN_PX;
    let (x, y) = (MARGIN_PX - used.left, MARGIN_PX - used.top);
    let content = wrap_in_translate_group(x, y, &drawing.content);
    svg_document((width, height), drawing, title, &content)
}

/// Returns an SVG file of the whole `drawing`, scaled to `width`.
pub fn scaled_image_svg(drawing: &SvgFragment, width: f64, title: &str) -> String {
    let scale = width / drawing.size.0;
    let content = format!(
        r#"<g transform="scale({scale:.5})">{}</g>"#,
        drawing.content
    );
    svg_document(
        (width, (drawing.size.1 * scale).round()),
        drawing,
        title,
        &content,
    )
}

/// Returns an SVG file with two panels per row, or `None` if there are no panels. All drawings must have the same size.
pub fn storyboard_svg(panels: &[StoryboardPanel]) -> Option<String> {
    let first = &panels.first()?.drawing;
    let (width, height) = first.size;
    let (mut content, mut top) = (String::new(), MARGIN_PX);
    for (row, pair) in panels.chunks(2).enumerate() {
        let lines = pair
            .iter()
            .map(|panel| wrap_text(&panel.caption, width - MARGIN_PX).len());
        let row_height = height + MARGIN_PX + LINE_HEIGHT * (1 + lines.max().unwrap_or(0)) as f64;
        for (column, panel) in pair.iter().enumerate() {
            let left = MARGIN_PX + column as f64 * (width + MARGIN_PX);
            let rendered = render_panel(panel, 2 * row + column + 1, row_height);
            content += &wrap_in_translate_group(left, top, &rendered);
        }
        top += row_height + MARGIN_PX;
    }
    let sentences: Vec<&str> = panels.iter().map(|panel| &panel.caption[..]).collect();
    let size = (2.0 * width + 3.0 * MARGIN_PX, top);
    Some(svg_document(size, first, &sentences.join(" "), &content))
}

fn render_panel(panel: &StoryboardPanel, number: usize, bottom: f64) -> String {
    let drawing = &panel.drawing;
    let ((width, height), foreground) = (drawing.size, &drawing.foreground);
    let (inset, head) = (MARGIN_PX / 2.0, height + LINE_HEIGHT + 2.0);
    let lines = render_lines(
        &panel.caption,
        width,
        inset,
        height + 2.0 * LINE_HEIGHT + 4.0,
    );
    format!(
        r#"{}<path d="M0 {height}H{width}M0 0H{width}V{bottom}H0Z" fill="none" stroke="{foreground}" stroke-opacity="0.25"/><g fill="{foreground}" font-family="{}" font-size="{FONT_SIZE}"><text x="{inset}" y="{head}" font-weight="700">{number}</text><text x="{}" y="{head}" font-size="13" text-anchor="end" opacity="0.7">{}</text>{}</g>"#,
        drawing.content,
        escape_markup(&drawing.font_family),
        width - inset,
        escape_markup(&panel.time),
        lines.concat()
    )
}

/// Returns a `<text>` for each line of `text`, `inset` from both sides of `width`. The first has this `baseline`.
fn render_lines(text: &str, width: f64, inset: f64, baseline: f64) -> Vec<String> {
    let lines = wrap_text(text, width - 2.0 * inset).into_iter().enumerate();
    let lines = lines.map(|(row, line)| {
        let (y, line) = (baseline + LINE_HEIGHT * row as f64, escape_markup(&line));
        if is_right_to_left(text) {
            let ([start, end], right) = (RIGHT_TO_LEFT_ISOLATE, width - inset);
            return format!(
                r#"<text x="{right}" y="{y}" text-anchor="end">{start}{line}{end}</text>"#
            );
        }
        format!(r#"<text x="{inset}" y="{y}">{line}</text>"#)
    });
    lines.collect()
}

/// Wraps a caption into lines of at most `width` pixels, because SVG doesn't wrap text.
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

fn wrap_in_translate_group(x: f64, y: f64, content: &str) -> String {
    let (x, y) = (format_coord(x), format_coord(y));
    format!(r#"<g transform="translate({x} {y})">{content}</g>"#)
}

fn svg_document(size: (f64, f64), style: &SvgFragment, title: &str, content: &str) -> String {
    let (width, height) = (size.0.ceil(), size.1.ceil());
    // These characters would make the whole file invalid XML.
    let is_forbidden = |it: char| it.is_control() || matches!(it, '\u{FFFE}' | '\u{FFFF}');
    let [title, content] =
        [&escape_markup(title)[..], content].map(|it| it.replace(is_forbidden, " "));
    format!(
        r#"<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}" role="img"><title>{title}</title><rect width="{width}" height="{height}" fill="{}"/>{content}</svg>"#,
        style.background
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sample_fragment() -> SvgFragment {
        SvgFragment {
            content: "<circle r=\"9\"/>".to_owned(),
            size: (400.0, 300.0),
            content_bounds: BoundingBox {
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
        assert!(file.contains("translate(-76 -26)"), "{file}");
        assert!(file.contains("<title>a &lt; b</title>"), "{file}");
    }

    #[test]
    fn scaled_image_keeps_its_margins_and_is_valid_xml() {
        let mut drawing = sample_fragment();
        drawing.content = "<text>a\u{1}b\u{FFFF}</text>".to_owned();
        let file = scaled_image_svg(&drawing, 800.0, "");
        assert_eq!(svg_size(&file), [800, 600]);
        assert!(
            file.contains("scale(2.00000)\"><text>a b </text>"),
            "{file}"
        );
    }

    #[test]
    fn handout_has_its_title_its_panels_and_its_conclusion() {
        let render = |title, panels| {
            let mut handout = DrawnHandout::new(title, "So.");
            handout.panels = vec![(sample_fragment(), "Step.".to_owned()); panels];
            handout.to_svg().unwrap()
        };
        let file = render("a < b", 3);
        assert_eq!(file.matches("<circle").count(), 3);
        assert!(
            file.contains("<title>a &lt; b. Step. Step. Step. So.</title>"),
            "{file}"
        );
        assert!(file.contains(">a &lt; b</text>") && file.contains(">So.</text>"));
        assert_eq!(svg_size(&file), [448, 1_068]);
        assert_eq!(svg_size(&render("", 4)), [872, 708]);
    }

    #[test]
    fn storyboard_grows_to_fit_wrapped_captions() {
        let render = |sentence: &str| {
            let panel = |_| StoryboardPanel {
                drawing: sample_fragment(),
                time: String::new(),
                caption: sentence.to_owned(),
            };
            storyboard_svg(&[1, 2, 3, 4].map(panel)).unwrap()
        };
        let long = format!("{} <end> {}", "word ".repeat(30), "x".repeat(90));
        let (short, grown) = (render("Short."), render(&long));
        assert_eq!(svg_size(&grown)[0], svg_size(&short)[0]);
        assert!(svg_size(&grown)[1] > svg_size(&short)[1] + 6 * LINE_HEIGHT as u32);
        assert!(grown.contains("&lt;end&gt;") && !grown.contains("<end>"));
        let lines = wrap_text(&long, 376.0);
        assert_eq!(lines.concat().replace(' ', ""), long.replace(' ', ""));
        assert!(lines.iter().all(|line| line.len() <= 39), "{lines:?}");
    }
}
