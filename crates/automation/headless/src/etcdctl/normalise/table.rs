//! Reads the tables that etcdctl prints, and draws them again.

use super::super::session::split_lines;
use quorum_etcdctl::draw_table;

pub(super) struct Table {
    pub header: Vec<String>,
    pub rows: Vec<Vec<String>>,
    /// The number of lines that the table takes up.
    pub line_count: usize,
}

/// Reads the table at the beginning of these lines, if there is one.
///
/// # Errors
/// If a table is not laid out as etcdctl prints it.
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
    let header = split_cells(first)
        .into_iter()
        .map(|name| name.trim().to_owned());
    let table = Table {
        header: header.collect(),
        rows: body.map(|line| split_cells(line)).collect(),
        line_count: height,
    };
    let columns = table.header.len();
    if table.rows.iter().any(|row| row.len() != columns) {
        let message = format!("not all table rows have {columns} cells: {first}");
        return Err(message);
    }
    if table.render() != lines[..height] {
        let message = format!("table layout differs from etcdctl's: {first}");
        return Err(message);
    }
    Ok(Some(table))
}

/// The cells of a line. Lists of alarms end with a space of their own.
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
    /// Draws the table again. Each column is as wide as its longest cell.
    pub fn render(&self) -> Vec<String> {
        let widths = vec![0; self.header.len()];
        split_lines(&draw_table(&self.header, &self.rows, widths))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_well_formed_tables_parse() {
        let good = ["+----+", "| ID |", "+----+", "|  a |", "+----+", "after"].map(str::to_owned);
        let table = parse(&good).unwrap().unwrap();
        assert_eq!(
            (table.line_count, table.rows),
            (5, vec![vec!["a".to_owned()]])
        );
        let bad = ["+----+", "| ID |", "+----+", "| a  |", "+----+"].map(str::to_owned);
        assert!(parse(&bad).is_err());
        assert!(parse(&["x".to_owned()]).unwrap().is_none());
    }
}
