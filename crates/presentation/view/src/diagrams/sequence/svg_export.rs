//! Exports the sequence diagram as a standalone SVG file with a title and legend. All styles are inline and use the
//! light theme, so that the file looks the same in print and in any viewer.

use super::{Diagram, GUTTER_WIDTH, Geometry, Shape, ShapeStyle};
use crate::diagrams::stage::geometry::{Point, format_coord};
use quorum_base::escape_markup;
use quorum_raft::Term;
use quorum_words::{key, tr};

const TITLE_HEIGHT: f64 = 46.0;
const LEGEND_HEIGHT: f64 = 34.0;

/// The light theme's term colours: the first is for term 0, and later terms cycle through the rest. They must match
/// `styles/tokens.css`.
const TERM_COLOURS: [&str; 8] = [
    "#666c74", "#3b6fd4", "#a23b9b", "#0d7d6a", "#41197f", "#00759c", "#7c6a00", "#7d4bd1",
];
const TEXT_COLOUR: &str = "#1d2128";
const MUTED_COLOUR: &str = "#5e6572";
const GRID_COLOUR: &str = "#dcd9d1";
const RED: &str = "#b3261e";
const GREEN: &str = "#1f7a4d";
const BACKGROUND_COLOUR: &str = "#fdfcfa";

pub(crate) fn term_colour(term: Option<Term>) -> &'static str {
    match term {
        None => MUTED_COLOUR,
        Some(Term(0)) => TERM_COLOURS[0],
        Some(Term(term)) => TERM_COLOURS[1 + ((term - 1) % 7) as usize],
    }
}

/// Returns the diagram as a standalone SVG file. `size` excludes the title and legend; `name` identifies the run.
pub fn svg(diagram: &Diagram, size: (f64, f64), name: &str) -> String {
    let (width, height) = (size.0, size.1 + TITLE_HEIGHT + LEGEND_HEIGHT);
    let title = tr!("sequence.paper.title");
    let mut file = SvgWriter::default();
    file.push_markup_line(&format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {0} {1}\" width=\"{0}\" height=\"{1}\" \
         font-family=\"system-ui,'DejaVu Sans',sans-serif\" font-size=\"11\" fill=\"none\">",
        format_coord(width),
        format_coord(height)
    ));
    file.push_markup_line(&format!("<title>{}</title>", escape_markup(title)));
    file.push_markup_line(&format!("<desc>{}</desc>", escape_markup(name)));
    file.push_markup_line(&format!(
        "<rect width=\"100%\" height=\"100%\" fill=\"{BACKGROUND_COLOUR}\"/>"
    ));
    file.write_text_element(Point::new(12.0, 20.0), title, TEXT_COLOUR, "start", "15");
    file.write_text_element(Point::new(12.0, 37.0), name, MUTED_COLOUR, "start", "11");
    file.push_markup_line(&format!(
        "<g transform=\"translate(0 {})\">",
        format_coord(TITLE_HEIGHT)
    ));
    for shape in &diagram.shapes {
        file.write_shape(shape);
    }
    for (x, time) in &diagram.axis {
        file.write_text_element(Point::new(*x, 14.0), time, MUTED_COLOUR, "middle", "10");
    }
    for lane in &diagram.lanes {
        let at = Point::new(GUTTER_WIDTH - 8.0, lane.y + 4.0);
        file.write_text_element(at, &lane.name, term_colour(Some(lane.term)), "end", "12");
    }
    if diagram.omitted > 0 {
        let text = tr!("sequence.left-out", n = diagram.omitted);
        let at = Point::new(width - 8.0, 4.0);
        file.write_text_element(at, &text, MUTED_COLOUR, "end", "10");
    }
    file.push_markup_line("</g>");
    file.write_legend(size.1 + TITLE_HEIGHT + 14.0);
    file.push_markup_line("</svg>");
    file.0
}

#[derive(Default)]
struct SvgWriter(String);

impl SvgWriter {
    fn push_markup_line(&mut self, line: &str) {
        self.0.push_str(line);
        self.0.push('\n');
    }

    fn write_text_element(&mut self, at: Point, text: &str, fill: &str, anchor: &str, size: &str) {
        self.push_markup_line(&format!(
            "<text x=\"{}\" y=\"{}\" fill=\"{fill}\" text-anchor=\"{anchor}\" font-size=\"{size}\">{}</text>",
            format_coord(at.x),
            format_coord(at.y),
            escape_markup(text)
        ));
    }

    fn write_shape(&mut self, shape: &Shape) {
        let style = style_attributes(shape);
        match &shape.geometry {
            Geometry::Path(path) => self.push_markup_line(&format!("<path d=\"{path}\" {style}/>")),
            Geometry::Rect(at, width, height) => self.push_markup_line(&format!(
                "<rect x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" {style}/>",
                format_coord(at.x),
                format_coord(at.y),
                format_coord(*width),
                format_coord(*height)
            )),
            Geometry::Text(at, text) => self.push_markup_line(&format!(
                "<text x=\"{}\" y=\"{}\" text-anchor=\"middle\" font-size=\"10\" {style}>{}</text>",
                format_coord(at.x),
                format_coord(at.y),
                escape_markup(text)
            )),
        }
    }

    /// Writes the legend: a row of sample shapes with their names.
    fn write_legend(&mut self, y: f64) {
        let samples = [
            (ShapeStyle::Request, key!("sequence.legend.request")),
            (ShapeStyle::Response, key!("sequence.legend.reply")),
            (ShapeStyle::InFlight, key!("sequence.legend.flying")),
            (ShapeStyle::Lost, key!("sequence.legend.lost")),
            (ShapeStyle::Leader, key!("sequence.legend.leader")),
            (ShapeStyle::Paused, key!("sequence.legend.paused")),
            (ShapeStyle::Crashed, key!("sequence.legend.crashed")),
            (ShapeStyle::Partition, key!("sequence.legend.cut")),
            (ShapeStyle::Commit, key!("sequence.legend.commit")),
        ];
        let mut x = 12.0;
        for (style, key) in samples {
            let geometry = match style {
                ShapeStyle::Partition => Geometry::Rect(Point::new(x, y - 7.0), 22.0, 10.0),
                ShapeStyle::Lost => super::lanes::cross_path(x + 11.0, y - 3.0, 4.5),
                ShapeStyle::Commit => super::lanes::diamond_path(x + 11.0, y - 3.0),
                _ => Geometry::Path(format!("M{} {}h22", format_coord(x), format_coord(y - 3.0))),
            };
            self.write_shape(&Shape {
                style,
                geometry,
                term: None,
                selected: false,
            });
            let text = tr(key);
            self.write_text_element(Point::new(x + 28.0, y), text, TEXT_COLOUR, "start", "11");
            x += 28.0 + text.chars().count() as f64 * 6.3 + 16.0;
        }
    }
}

/// Returns a shape's SVG presentation attributes, which mirror its CSS class in `styles/sequence.css`.
fn style_attributes(shape: &Shape) -> String {
    let hue = term_colour(shape.term);
    let wide = |width: &'static str, selected: &'static str| {
        if shape.selected { selected } else { width }
    };
    match shape.style {
        ShapeStyle::Partition => {
            format!("fill=\"{RED}\" fill-opacity=\".09\" stroke=\"{RED}\" stroke-width=\".7\"")
        }
        ShapeStyle::Grid => stroke_attrs(GRID_COLOUR, "1", ""),
        ShapeStyle::Client => stroke_attrs("#8d8a81", "1", "3 3"),
        ShapeStyle::Follower => stroke_attrs(hue, "2", ""),
        ShapeStyle::Candidate => stroke_attrs(hue, "3", "6 4"),
        ShapeStyle::Leader => stroke_attrs(hue, "6", ""),
        ShapeStyle::Paused => stroke_attrs(hue, "7", "1.5 2.5"),
        ShapeStyle::Crashed => stroke_attrs(TERM_COLOURS[0], "2", "1 6"),
        ShapeStyle::Operation => format!("fill=\"{BACKGROUND_COLOUR}\" stroke=\"{TEXT_COLOUR}\""),
        ShapeStyle::Write => format!("fill=\"{GRID_COLOUR}\" stroke=\"{TEXT_COLOUR}\""),
        ShapeStyle::Failed => stroke_attrs(RED, "1.2", "3 2"),
        ShapeStyle::Indeterminate => stroke_attrs(TEXT_COLOUR, "1.2", "3 3"),
        ShapeStyle::Effect => format!("fill=\"{TEXT_COLOUR}\" stroke=\"{BACKGROUND_COLOUR}\""),
        ShapeStyle::Contradiction => stroke_attrs(RED, "2.5", ""),
        ShapeStyle::Request => stroke_attrs(hue, wide("1.4", "3"), ""),
        ShapeStyle::Response => stroke_attrs(hue, wide("1.2", "3"), "6 3"),
        ShapeStyle::InFlight => stroke_attrs(hue, wide("1.4", "3"), "1 4"),
        ShapeStyle::Lost => stroke_attrs(RED, "2", ""),
        ShapeStyle::Crash => stroke_attrs(TERM_COLOURS[0], "3", ""),
        ShapeStyle::Elected => format!("fill=\"{hue}\""),
        ShapeStyle::Commit => format!("fill=\"{GREEN}\" stroke=\"{BACKGROUND_COLOUR}\""),
        ShapeStyle::Violation => stroke_attrs(RED, "3", ""),
        ShapeStyle::MessageLabel | ShapeStyle::MarkerLabel => {
            let fill = if shape.style == ShapeStyle::MarkerLabel && shape.term.is_none() {
                TEXT_COLOUR
            } else {
                hue
            };
            format!(
                "fill=\"{fill}\" stroke=\"{BACKGROUND_COLOUR}\" stroke-width=\"3\" paint-order=\"stroke\" \
                 font-family=\"ui-monospace,'DejaVu Sans Mono',monospace\""
            )
        }
        ShapeStyle::AfterPlayhead => format!("fill=\"{BACKGROUND_COLOUR}\" fill-opacity=\".75\""),
        ShapeStyle::Playhead => stroke_attrs(TEXT_COLOUR, "1.5", ""),
    }
}

fn stroke_attrs(colour: &str, width: &str, dashes: &str) -> String {
    let dashes = match dashes {
        "" => String::new(),
        dashes => format!(" stroke-dasharray=\"{dashes}\""),
    };
    format!("stroke=\"{colour}\" stroke-width=\"{width}\"{dashes}")
}
