//! The least sizes of a chip, for which the layout leaves room.

/// The distance between two chips.
pub(super) const GAP: f64 = 3.0;
/// The smallest chip that has a second line.
const TWO_LINE_SIZE: (f64, f64) = (72.0, 27.0);
/// The smallest chip that has a name such as `infra1`, and a short term.
pub(super) const ONE_LINE_SIZE: (f64, f64) = (64.0, 17.0);
/// The name's share of the height of a chip that has a second line.
pub(super) const NAME_SHARE: f64 = 0.58;
/// The font size of a name in a chip that has room.
pub(super) const FULL_NAME_FONT_SIZE: f64 = 15.0;
/// The least width of a chip, in em of its name.
pub(super) const WIDTH_EM: f64 = 6.2;
/// The least height of a name's line, in em.
const HEIGHT_EM: f64 = 1.15;

/// The font size below which the names must not shrink. By default there is no such limit.
#[derive(Clone, Copy, Default)]
pub(super) struct MinNameFontSize(pub f64);

impl MinNameFontSize {
    fn line_height(self) -> f64 {
        self.0 * HEIGHT_EM
    }

    /// Returns the height of `count` chips of one line, one above the other.
    pub(crate) fn column_height(self, count: usize) -> f64 {
        (self.line_height() + GAP) * count as f64 - GAP
    }

    /// Returns the factor by which the other sizes of a chip grow with its name.
    pub(crate) fn zoom(self) -> f64 {
        (self.0 / FULL_NAME_FONT_SIZE).max(1.0)
    }

    /// Returns the smallest chip that has `lines` lines, which is 1 or 2.
    pub(crate) fn chip_size(self, lines: u8) -> (f64, f64) {
        let (min_size, height) = match lines {
            1 => (ONE_LINE_SIZE, self.line_height()),
            _ => (TWO_LINE_SIZE, self.line_height() / NAME_SHARE),
        };
        (min_size.0.max(self.0 * WIDTH_EM), min_size.1.max(height))
    }
}
