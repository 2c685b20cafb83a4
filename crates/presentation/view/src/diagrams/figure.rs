//! The wrapped labels of the *States* view and the quorum table.

use crate::diagrams::stage::geometry::Rect;
use crate::text::text_layout::{LINE_HEIGHT_EM, StyledText};

/// The place of a label in its area, along one axis.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Align {
    Start,
    Middle,
    End,
}

impl Align {
    /// Returns the share of the free room that is before the label.
    pub fn fraction(self) -> f64 {
        f64::from(self as u8) / 2.0
    }
}

/// Text that is broken into lines.
#[derive(Clone, PartialEq, Debug)]
pub struct Label {
    pub lines: Vec<StyledText>,
    /// An upper estimate of the area that the lines cover.
    pub bounds: Rect,
    pub font_size: f64,
    pub align: Align,
}

impl Label {
    /// Wraps `text` in `area`, with a smaller font if necessary. The alignments are horizontal and vertical.
    pub(crate) fn new(
        text: &StyledText,
        area: Rect,
        font_size: f64,
        (align, vertical): (Align, Align),
    ) -> Label {
        let (font_size, lines) = text.fit((area.width(), area.height()), font_size);
        let width = lines.iter().map(StyledText::width_em).fold(0.0, f64::max) * font_size;
        let height = lines.len() as f64 * font_size * LINE_HEIGHT_EM;
        let x = area.left + (area.width() - width) * align.fraction();
        let y = area.top + (area.height() - height) * vertical.fraction();
        Label {
            lines,
            bounds: Rect::sized(x, y, width, height),
            font_size,
            align,
        }
    }

    /// Fits plain text in `area`, vertically centred.
    pub(crate) fn plain(text: &str, area: Rect, font_size: f64, align: Align) -> Label {
        Label::new(
            &StyledText::plain(text),
            area,
            font_size,
            (align, Align::Middle),
        )
    }
}

/// Returns an upper estimate of the width of `text` on one line.
pub(crate) fn text_width(text: &str, font_size: f64) -> f64 {
    // The margin keeps a rounding error from breaking the line.
    StyledText::plain(text).width_em() * font_size + 0.5
}
