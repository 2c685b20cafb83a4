//! ASCII tables like those that etcdctl prints with olekukonko/tablewriter: centered uppercase headings, right-aligned
//! cells, and one space of padding.

/// The cell width above which text is wrapped at spaces.
const MAX_CELL_CHARS: usize = 30;

/// Renders a table, wrapping long cells. The heading is rendered even if there are no rows.
pub(crate) fn render_wrapped(heading: &[&str], rows: &[Vec<String>]) -> String {
    let heading = heading.iter().map(|name| name.to_ascii_uppercase());
    let heading: Vec<String> = heading.collect();
    let mut widths = vec![0; heading.len()];
    let mut lines = Vec::new();
    for row in rows {
        for (column, cell) in widths.iter_mut().zip(row) {
            *column = width(cell).min(MAX_CELL_CHARS).max(*column);
        }
        let cells: Vec<Vec<String>> = row.iter().map(|cell| wrap_words(cell)).collect();
        for at in 0..cells.iter().map(Vec::len).max().unwrap_or(1) {
            let line = cells.iter().map(|cell| cell.get(at).cloned());
            lines.push(line.map(Option::unwrap_or_default).collect());
        }
    }
    render_unwrapped_table(&heading, &lines, widths)
}

/// Renders an ASCII table without wrapping its cells. `widths` gives the minimum width of each column.
pub fn render_unwrapped_table(
    heading: &[String],
    rows: &[Vec<String>],
    mut widths: Vec<usize>,
) -> String {
    for row in rows.iter().map(Vec::as_slice).chain([heading]) {
        for (column, cell) in widths.iter_mut().zip(row) {
            *column = width(cell).max(*column);
        }
    }
    let rule = widths.iter().map(|column| "-".repeat(column + 2) + "+");
    let rule = format!("+{}\n", rule.collect::<String>());
    let line = |cells: &[String], is_centered: bool| {
        let cells = cells.iter().zip(&widths).map(|(cell, column)| {
            let free = column - width(cell);
            let left = if is_centered { free / 2 } else { free };
            format!(" {}{cell}{} |", " ".repeat(left), " ".repeat(free - left))
        });
        format!("|{}\n", cells.collect::<String>())
    };
    let body: String = rows.iter().map(|row| line(row, false)).collect();
    format!("{rule}{}{rule}{body}{rule}", line(heading, true))
}

/// Wraps long text at spaces into lines of similar length, like tablewriter's `WrapWords`. It minimizes the sum of the
/// squared unused widths of all lines but the last.
fn wrap_words(text: &str) -> Vec<String> {
    if width(text) <= MAX_CELL_CHARS {
        return vec![text.to_owned()];
    }
    let words: Vec<&str> = text.split(' ').collect();
    let word_widths = words.iter().map(|word| width(word));
    let limit = word_widths.fold(MAX_CELL_CHARS, usize::max);
    let length = |from: usize, to: usize| {
        let letters: usize = words[from..to].iter().map(|word| width(word)).sum();
        letters + to - from - 1
    };
    // `best[i]` is the lowest cost of wrapping `words[i..]`, and the index at which the first of those lines ends.
    let mut best: Vec<(usize, usize)> = vec![(usize::MAX, words.len()); words.len()];
    for from in (0..words.len()).rev() {
        if length(from, words.len()) <= limit {
            best[from] = (0, words.len());
            continue;
        }
        for end in from + 1..words.len() {
            let missing = limit.abs_diff(length(from, end));
            let penalty = 100_000 * usize::from(length(from, end) > limit);
            let cost = (missing * missing + penalty).saturating_add(best[end].0);
            if cost < best[from].0 {
                best[from] = (cost, end);
            }
        }
    }
    let mut lines = Vec::new();
    let mut from = 0;
    while from < words.len() {
        let end = best[from].1;
        lines.push(words[from..end].join(" "));
        from = end;
    }
    lines
}

fn width(text: &str) -> usize {
    text.chars().count()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn table_matches_etcdctl() {
        let rows = [vec!["127.0.0.1:2379".to_owned(), "true".to_owned()]];
        assert_eq!(
            render_wrapped(&["endpoint", "health"], &rows),
            "\
+----------------+--------+
|    ENDPOINT    | HEALTH |
+----------------+--------+
| 127.0.0.1:2379 |   true |
+----------------+--------+
"
        );
    }

    #[test]
    fn a_table_without_rows_has_a_heading() {
        assert_eq!(
            render_wrapped(&["id"], &[]),
            "+----+\n| ID |\n+----+\n+----+\n"
        );
    }

    #[test]
    fn long_cells_are_wrapped() {
        let long = "etcdserver: rpc not supported for learner";
        let lines = wrap_words(long);
        assert_eq!(lines, ["etcdserver: rpc not supported", "for learner"]);
        let rows = [vec![long.to_owned(), "x".to_owned()]];
        assert_eq!(
            render_wrapped(&["error", "n"], &rows),
            "\
+--------------------------------+---+
|             ERROR              | N |
+--------------------------------+---+
|  etcdserver: rpc not supported | x |
|                    for learner |   |
+--------------------------------+---+
"
        );
    }
}
