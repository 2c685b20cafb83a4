//! Reads the timestamps of a form's export, far enough to order its rows. All rows have the same format and time zone.

use std::ops::Range;

/// The year, month, day, hour, minute and second.
pub(super) type DateTime = [u32; 6];

/// The first three letters of each month's name, in English and in Portuguese.
const MONTHS: [&str; 12] = [
    "jan", "feb fev", "mar", "apr abr", "may mai", "jun", "jul", "aug ago", "sep set", "oct out",
    "nov", "dec dez",
];

/// Returns the possible readings of each cell of a column: none if it is no date, and two if the whole column can be
/// read both as day/month and as month/day. Readings with the same index use the same order.
pub(super) fn parse_column(cells: &[&str]) -> Vec<Vec<DateTime>> {
    let readings: Vec<_> = cells
        .iter()
        .map(|cell| {
            [true, false]
                .map(|is_day_first| parse_serial(cell).or_else(|| parse(cell, is_day_first)))
        })
        .collect();
    let is_possible = |order: usize| {
        readings
            .iter()
            .all(|it| it[order].is_some() || it[1 - order].is_none())
    };
    let orders: Vec<usize> = (0..2).filter(|order| is_possible(*order)).collect();
    readings
        .iter()
        .map(|it| orders.iter().filter_map(|order| it[*order]).collect())
        .collect()
}

/// Reads a spreadsheet's serial date, such as `46394.5`, which counts days. The result only compares with others of its kind.
pub(super) fn parse_serial(cell: &str) -> Option<DateTime> {
    const DAYS_FROM_2009_TO_2119: Range<u32> = 40_000..80_000;
    let (days, fraction) = cell.split_once(['.', ','])?;
    let days = days
        .parse()
        .ok()
        .filter(|it| DAYS_FROM_2009_TO_2119.contains(it))?;
    let micros = format!("{fraction:0<6.6}").parse().ok()?;
    Some([0, 0, days, 0, 0, micros])
}

fn parse(cell: &str, is_day_first: bool) -> Option<DateTime> {
    let cell = cell.to_lowercase();
    let is_time_char = |it: char| it.is_ascii_digit() || it == ':';
    let time = cell
        .split(|it| !is_time_char(it))
        .find(|it| it.trim_matches(':').contains(':'));
    let date = numbers(&time.map_or(cell.clone(), |time| cell.replacen(time, " ", 1)));
    let letters = cell.replace('.', "");
    let words: Vec<&str> = letters.split(|it: char| !it.is_alphabetic()).collect();
    let is_named = |names: &&str| {
        names
            .split(' ')
            .any(|name| words.iter().any(|it| it.starts_with(name)))
    };
    let named_month = MONTHS
        .iter()
        .position(is_named)
        .map(|index| index as u32 + 1);
    let ([year, month, day], rest) = match (&date[..], named_month) {
        ([year @ (1_000..), day, rest @ ..] | [day, year, rest @ ..], Some(month)) => {
            ([*year, month, *day], rest)
        }
        ([year @ (1_000..), month, day, rest @ ..], None) => ([*year, *month, *day], rest),
        ([day, month, year, rest @ ..], None) if is_day_first => ([*year, *month, *day], rest),
        ([month, day, year, rest @ ..], None) => ([*year, *month, *day], rest),
        _ => return None,
    };
    // Some locales write a time as 10.01 or 10h01.
    let time = time.map_or_else(|| rest.to_vec(), numbers);
    let [mut hour, minute, second] = [0, 1, 2].map(|index| time.get(index).copied().unwrap_or(0));
    if words.contains(&"am") || words.contains(&"pm") {
        hour = hour % 12 + 12 * u32::from(words.contains(&"pm"));
    }
    let is_valid = (1..=12).contains(&month) && (1..=31).contains(&day);
    is_valid.then_some([year, month, day, hour, minute, second])
}

fn numbers(text: &str) -> Vec<u32> {
    text.split(|it: char| !it.is_ascii_digit())
        .filter_map(|it| it.parse().ok())
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_of_forms_and_spreadsheets_give_the_same_time() {
        for cell in [
            "2026-12-22T13:05:00+01:00",
            "2026/12/22 1:05:00 PM GMT-3",
            "22.12.2026 13.05",
            "12/22/2026 1:05 p.m.",
            "Tuesday, 22 December 2026, 1:05 PM",
            "Dec 22, 2026 13:05",
            "Tue Dec 22 13:05:00 2026",
            "terça-feira, 22 de dezembro de 2026, 13h05",
        ] {
            assert_eq!(
                parse_column(&[cell])[0][0],
                [2026, 12, 22, 13, 5, 0],
                "{cell}"
            );
        }
        assert_eq!(
            parse("1/13/2027 12:30 AM", false),
            Some([2027, 1, 13, 0, 30, 0])
        );
    }

    #[test]
    fn one_unambiguous_date_decides_for_its_column() {
        assert_eq!(parse_column(&["01/02/2027", ""]).concat().len(), 2);
        assert_eq!(
            parse_column(&["01/02/2027", "13/02/2027"])[0],
            [[2027, 2, 1, 0, 0, 0]]
        );
        assert_eq!(
            parse_column(&["01/02/2027", "02/13/2027"])[0],
            [[2027, 1, 2, 0, 0, 0]]
        );
    }
}
