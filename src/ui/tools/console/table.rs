//! Renders the output of `-w table` with an element per cell, so that a wide table can wrap between its columns.

use yew::prelude::*;

/// Renders `text`, which starts with a table's top border. The elements don't change the text.
pub(crate) fn view(text: &str) -> Html {
    let Some(lines) = split_cells(text) else {
        return html! { <pre class="out table">{text.to_owned()}</pre> };
    };
    let count = lines.len();
    let lines = lines.into_iter().enumerate().map(|(number, cells)| {
        html! {
            <span style={format!("--line-number:{number}")}>
                for cell in cells { <span>{cell.to_owned()}</span> }
                if number + 1 < count { {"\n"} }
            </span>
        }
    });
    html! { <pre class="out table" style={format!("--lines:{count}")}>{for lines}</pre> }
}

/// Splits each line before the left border of each column. Returns `None` unless all lines have the same columns.
fn split_cells(text: &str) -> Option<Vec<Vec<&str>>> {
    let border = text.lines().next()?;
    let corners = border.strip_suffix('+')?.match_indices('+');
    let mut bounds: Vec<usize> = corners.map(|(at, _)| at).collect();
    bounds.push(border.len());
    let split = |line| {
        let line: &str = line;
        let cells = bounds.windows(2).map(|it| line.get(it[0]..it[1]));
        let cells = cells.map(|cell| cell.filter(|it| it.starts_with(['+', '|'])));
        // Other characters may have other widths, and the lines would then wrap at different columns.
        (line.is_ascii() && line.len() == border.len()).then(|| cells.collect())?
    };
    text.lines().map(split).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_are_split_at_the_columns_of_the_border() {
        let lines = split_cells("+---+-----+\n| a | b|c |").unwrap();
        assert_eq!(lines, [["+---", "+-----+"], ["| a ", "| b|c |"]]);
    }

    #[test]
    fn text_with_other_lines_is_not_split() {
        for text in [
            "+---+\n| a |\nOK",
            "+---+---+\n| a   b |",
            "+---+\n| é|",
            "+-",
        ] {
            assert_eq!(split_cells(text), None, "{text}");
        }
    }
}
