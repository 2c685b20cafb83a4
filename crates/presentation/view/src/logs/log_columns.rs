//! Chooses the log indexes that get a column when not all of them fit. The others collapse into ranges.

use crate::model::frame::{CellState, LogRow};

/// A column of a table of logs: one index, or a collapsed range of them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Column {
    pub first: u64,
    pub last: u64,
    pub is_collapsed: bool,
}

impl Column {
    pub fn single(index: u64) -> Column {
        Column {
            first: index,
            last: index,
            is_collapsed: false,
        }
    }

    pub fn contains(&self, index: u64) -> bool {
        (self.first..=self.last).contains(&index)
    }
}

/// Covers the indexes `first..=last` with columns that fit into `width`. Shows as many `anchors` as fit, in their order
/// of importance, and then their neighbours. The first anchor is shown even if it doesn't fit.
pub fn choose_columns(
    (first, last): (u64, u64),
    anchors: &[u64],
    width: u32,
    column_width: u32,
    collapsed_width: u32,
) -> Vec<Column> {
    let capacity = u64::from(width / column_width);
    if (last + 1).saturating_sub(first) <= capacity {
        return (first..=last).map(Column::single).collect();
    }
    let collapsed = |first, last| Column {
        first,
        last,
        is_collapsed: first < last || collapsed_width < column_width,
    };
    let mut columns = vec![collapsed(first, last)];
    let mut used = collapsed_width;
    let mut show = |index: u64| {
        let Some(at) = columns.iter().position(|it| it.contains(index)) else {
            return false;
        };
        let range = columns[at];
        if !range.is_collapsed {
            return true;
        }
        let (has_before, has_after) = (range.first < index, index < range.last);
        let needed =
            used + column_width + (u32::from(has_before) + u32::from(has_after)) * collapsed_width
                - collapsed_width;
        if needed > width && columns.len() > 1 {
            return false;
        }
        (used, columns[at]) = (needed, Column::single(index));
        if has_after {
            columns.insert(at + 1, collapsed(index + 1, range.last));
        }
        if has_before {
            columns.insert(at, collapsed(range.first, index - 1));
        }
        true
    };
    let mut anchors = anchors.to_vec();
    anchors.retain(|index| show(*index));
    for distance in 1..=capacity {
        for anchor in &anchors {
            show(anchor.saturating_sub(distance));
            show(anchor + distance);
        }
    }
    columns
}

/// Returns the number of leading cells in which all rows have the same entry. A snapshot matches any entry.
pub fn common_prefix_len(rows: &[&LogRow]) -> usize {
    let count = rows.first().map_or(0, |row| row.cells.len());
    let differs = |at: &usize| {
        let mut cells = rows
            .iter()
            .map(|row| &row.cells[*at])
            .filter(|it| it.state != CellState::Snapshot);
        cells.next().is_some_and(|first| {
            first.state == CellState::Missing || cells.any(|it| it.term != first.term)
        })
    };
    (0..count).find(differs).unwrap_or(count)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::Xorshift;

    fn text(columns: &[Column]) -> String {
        let labels = columns.iter().map(|it| {
            if it.is_collapsed {
                format!("({}-{})", it.first, it.last)
            } else {
                it.first.to_string()
            }
        });
        labels.collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn ranges_without_an_anchor_collapse() {
        assert_eq!(text(&choose_columns((1, 4), &[4], 40, 10, 10)), "1 2 3 4");
        assert_eq!(
            text(&choose_columns((1, 50), &[50], 40, 10, 10)),
            "(1-47) 48 49 50"
        );
        assert_eq!(
            text(&choose_columns((1, 100_000), &[100_000, 20], 70, 10, 10)),
            "(1-18) 19 20 21 (22-99998) 99999 100000"
        );
        assert_eq!(text(&choose_columns((1, 0), &[0], 0, 10, 10)), "");
    }

    #[test]
    fn columns_cover_every_index_once_and_fit() {
        let mut random = Xorshift::new(1);
        for _ in 0..2_000 {
            let (last, width, collapsed) = (
                1 + random.below(60),
                60 + random.below(300) as u32,
                10 + 10 * random.below(2) as u32,
            );
            let anchors = [(); 4].map(|()| 1 + random.below(last));
            let columns = choose_columns((1, last), &anchors, width, 20, collapsed);
            assert!(
                columns
                    .iter()
                    .flat_map(|it| it.first..=it.last)
                    .eq(1..=last)
            );
            assert!(columns.contains(&Column::single(anchors[0])));
            assert!(
                columns
                    .iter()
                    .map(|it| if it.is_collapsed { collapsed } else { 20 })
                    .sum::<u32>()
                    <= width
            );
        }
    }
}
