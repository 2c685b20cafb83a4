//! Parses and re-renders the ASCII tables that etcdctl prints with `-w table`.

use super::super::session::split_lines;
use quorum_etcdctl::render_unwrapped_table;

pub(super) struct Table {
    pub header: Vec<String>,
    pub rows: Vec<Vec<String>>,
    /// Number of input lines that the table occupies, including borders.
    pub line_count: usize,
}

/// Parses the table at the start of `lines`. Returns `None` if they don't start with a table border.
///
/// # Errors
/// Returns a message if the table is not laid out as etcdctl prints it.
pub(super) fn parse(lines: &[String]) -> Result<Option<Table>, String> {
    let is_rule = |line: &String| line.starts_with("+-") && line.chars().all(|c| "+-".contains(c));
    let Some(rule) = lines.first().filter(|line| is_rule(line)) else {
        return Ok(None);
    };
    let in_table = |line: &&String| is_rule(line) || line.starts_with('|');
    let height = lines.iter().take_while(in_table).count();
    let mut body = lines[..height].iter().filter(|line| !is_rule(line));
    let Some(first) = body.next() else {
        return Err(format!("table has no header: {rule}"));
    };
    // Headings are centred.
    let header = split_cells(first);
    let table = Table {
        header: header.iter().map(|name| name.trim().to_owned()).collect(),
        rows: body.map(|line| split_cells(line)).collect(),
        line_count: height,
    };
    let columns = table.header.len();
    if table.rows.iter().any(|row| row.len() != columns) {
        return Err(format!("not all table rows have {columns} cells: {first}"));
    }
    if table.render() != lines[..height] {
        return Err(format!("table layout differs from etcdctl's: {first}"));
    }
    Ok(Some(table))
}

/// Splits a table line into trimmed cells. A list of alarms keeps the trailing space that etcdctl prints after it.
fn split_cells(line: &str) -> Vec<String> {
    let inner = line.strip_prefix('|').unwrap_or(line);
    let inner = inner.strip_suffix('|').unwrap_or(inner);
    let text = |cell: &str| {
        let text = cell.trim();
        let alarms = text.ends_with("NOSPACE") || text.ends_with("CORRUPT");
        if alarms && cell.ends_with("  ") {
            format!("{text} ")
        } else {
            text.to_owned()
        }
    };
    inner.split('|').map(text).collect()
}

impl Table {
    /// Renders the table as lines, with each column as wide as its longest cell.
    pub(crate) fn render(&self) -> Vec<String> {
        let widths = vec![0; self.header.len()];
        split_lines(&render_unwrapped_table(&self.header, &self.rows, widths))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_well_formed_tables_parse() {
        let good = ["+----+", "| ID |", "+----+", "|  a |", "+----+", "after"].map(str::to_owned);
        let table = parse(&good).unwrap().unwrap();
        assert_eq!(table.line_count, 5);
        assert_eq!(table.rows, [["a"]]);
        let bad = ["+----+", "| ID |", "+----+", "| a  |", "+----+"].map(str::to_owned);
        assert!(parse(&bad).is_err());
        assert!(parse(&["x".to_owned()]).unwrap().is_none());
    }
}
