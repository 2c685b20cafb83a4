//! Fits the columns of the log matrix into its width.
//!
//! The cells keep their values for as long as collapsing the common prefix makes enough room. After that they show only
//! terms. If even those don't fit, the first difference between the logs and their ends stay in view.

use quorum_view::log_columns::{Column, choose_columns};

/// The width of a collapsed range, in CSS pixels. It must match the style sheet.
const COLLAPSED_PX: u32 = 20;
const MAX_TERM_COLUMN_PX: u32 = 40;
/// The number of extra columns rendered beyond each edge of the viewport while the matrix scrolls.
const OVERSCAN_COLUMNS: u64 = 4;

/// The logs to fit, and the room for them.
pub(crate) struct MatrixContent {
    pub first: u64,
    pub last: u64,
    /// The first index at which the logs differ, or `last + 1`.
    pub first_difference: u64,
    pub highlighted: Option<u64>,
    /// The least and the greatest width of a column with values.
    pub value_widths: (u32, u32),
    /// Whether the logs change too fast for values.
    pub has_load: bool,
    pub width: u32,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct MatrixColumns {
    /// The columns that are in the DOM.
    pub rendered: Vec<Column>,
    pub column_width: u32,
    pub has_values: bool,
    /// The inline CSS of a row's cells, which reserves the space of the columns that aren't rendered.
    pub style: Option<String>,
}

impl MatrixContent {
    fn count(&self) -> u32 {
        (self.last + 1).saturating_sub(self.first) as u32
    }

    /// Returns columns that need no scrolling.
    pub(crate) fn fitted(&self) -> MatrixColumns {
        let (count, (narrowest, widest)) = (self.count(), self.value_widths);
        let shared = self.first_difference.saturating_sub(1);
        let needed = (self.last + 1)
            .saturating_sub(
                self.first_difference
                    .min(self.highlighted.unwrap_or(u64::MAX)),
            )
            .max(2) as u32;
        let beside_prefix = self.width.saturating_sub(COLLAPSED_PX);
        let (column_width, has_values) = if count * narrowest <= self.width {
            ((self.width / count.max(1)).clamp(narrowest, widest), true)
        } else if needed * narrowest <= beside_prefix && !self.has_load {
            (
                (beside_prefix / (beside_prefix / narrowest)).min(widest),
                true,
            )
        } else {
            let index_width = (7 * (self.last.max(1).ilog10() + 1) + 3).max(17);
            let even = self.width / count.max(1);
            (
                if even >= index_width {
                    even.min(MAX_TERM_COLUMN_PX).max(index_width)
                } else {
                    index_width + 5
                },
                false,
            )
        };
        let mut anchors = vec![self.last];
        if !has_values {
            anchors = vec![
                self.highlighted.unwrap_or(self.last),
                self.last,
                self.first_difference,
                shared,
            ];
        }
        let rendered = choose_columns(
            (self.first, self.last),
            &anchors,
            self.width,
            column_width,
            COLLAPSED_PX.min(column_width),
        );
        MatrixColumns {
            rendered,
            column_width,
            has_values,
            style: None,
        }
    }

    /// Returns the columns near the scroll offset `left`, with values and with nothing collapsed.
    pub(crate) fn scrolled_to(&self, left: u32) -> MatrixColumns {
        let column_width = self.value_widths.1;
        // Round, so that the matrix doesn't re-render on every pixel of scrolling.
        let skipped = (u64::from(left / column_width) / OVERSCAN_COLUMNS).saturating_sub(1)
            * OVERSCAN_COLUMNS;
        let shown = u64::from(self.width / column_width) + 3 * OVERSCAN_COLUMNS;
        let indexes = self.first + skipped..=self.last.min(self.first + skipped + shown);
        MatrixColumns {
            rendered: indexes.map(Column::single).collect(),
            column_width,
            has_values: true,
            style: Some(format!(
                "padding-left:{}px;width:{}px",
                skipped as u32 * column_width,
                self.count() * column_width
            )),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn content(last: u64, first_difference: u64) -> MatrixContent {
        MatrixContent {
            first: 1,
            last,
            first_difference,
            highlighted: None,
            value_widths: (58, 60),
            has_load: false,
            width: 300,
        }
    }

    fn shown(columns: &MatrixColumns) -> (Vec<u64>, bool) {
        let single = columns.rendered.iter().filter(|it| !it.is_collapsed);
        (single.map(|it| it.first).collect(), columns.has_values)
    }

    #[test]
    fn common_prefix_collapses_and_values_go_before_other_columns() {
        assert_eq!(shown(&content(5, 2).fitted()), (vec![1, 2, 3, 4, 5], true));
        assert_eq!(
            shown(&content(40, 38).fitted()),
            (vec![37, 38, 39, 40], true)
        );
        assert_eq!(shown(&content(12, 4).fitted()), ((1..=12).collect(), false));
        let (indexes, has_values) = shown(&content(90, 30).fitted());
        assert!(!has_values && [29, 30, 31, 90].iter().all(|it| indexes.contains(it)));
    }

    #[test]
    fn highlighted_entry_stays_in_view() {
        for index in 1..=40 {
            let logs = MatrixContent {
                highlighted: Some(index),
                ..content(40, 41)
            };
            assert!(shown(&logs.fitted()).0.contains(&index));
        }
    }

    #[test]
    fn only_visible_columns_are_rendered() {
        let (indexes, _) = shown(&content(5_000, 1).scrolled_to(60 * 1_000));
        assert!(indexes.len() < 20 && (1_001..=1_006).all(|it| indexes.contains(&it)));
    }

    #[test]
    fn scrolling_one_pixel_keeps_the_column_range() {
        assert_eq!(
            content(100, 1).scrolled_to(599),
            content(100, 1).scrolled_to(600)
        );
    }
}
