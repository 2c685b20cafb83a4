//! Shortens texts that are shown together, so that each keeps the part that tells it apart from the others.

use super::text_width::{display_width, last_segment, truncate, truncate_middle, truncate_value};

/// The greatest width of a `key=value` that keeps its key although the value alone is distinct.
const MAX_WIDTH_WITH_KEY: usize = 8;

/// The ways to shorten a text, best first.
type ShortForms = Vec<String>;

/// The short form of each text that needs one.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Abbreviations(Vec<(String, String)>);

impl Abbreviations {
    /// Shortens the labels of log entries, such as `key=value` and `del key`, to `limit` columns.
    pub fn of_entries(labels: &mut dyn Iterator<Item = &str>, limit: usize) -> Abbreviations {
        Abbreviations::new(labels, limit, entry_forms)
    }

    /// Shortens values to `limit` columns.
    pub fn of_values(values: &mut dyn Iterator<Item = &str>, limit: usize) -> Abbreviations {
        Abbreviations::new(values, limit, value_forms)
    }

    fn new(
        all: &mut dyn Iterator<Item = &str>,
        limit: usize,
        forms_of: fn(&str, usize) -> ShortForms,
    ) -> Abbreviations {
        let mut texts: Vec<(&str, ShortForms)> = Vec::new();
        for text in all {
            if texts.iter().all(|it| it.0 != text) {
                texts.push((text, forms_of(text, limit)));
            }
        }
        let mut chosen: Vec<(String, String)> = Vec::new();
        for (text, forms) in texts.iter().filter(|(text, forms)| forms[0] != *text) {
            let others = || texts.iter().filter(|it| it.0 != *text);
            let is_distinct = |(rank, form): &(usize, &String)| {
                others().all(|(_, other)| other.get(*rank) != Some(form) && other[0] != **form)
                    && chosen.iter().all(|it| it.1 != **form)
            };
            let short = match forms.iter().enumerate().find(is_distinct) {
                Some((_, form)) => form.clone(),
                None => match &text[others()
                    .map(|it| shared_prefix_len(text, it.0))
                    .max()
                    .unwrap_or(0)..]
                {
                    "" => forms[0].clone(),
                    rest if rest == *text => truncate(text, limit),
                    rest => truncate(&format!("…{rest}"), limit),
                },
            };
            chosen.push(((*text).to_owned(), short));
        }
        Abbreviations(chosen)
    }

    /// Returns the short form of `text`, or `text` if it has none.
    pub fn get<'a>(&'a self, text: &'a str) -> &'a str {
        self.0
            .iter()
            .find(|it| it.0 == text)
            .map_or(text, |it| &it.1)
    }
}

/// Returns the length in bytes of the characters with which both texts start.
fn shared_prefix_len(a: &str, b: &str) -> usize {
    a.chars()
        .zip(b.chars())
        .take_while(|(a, b)| a == b)
        .map(|it| it.0.len_utf8())
        .sum()
}

fn value_forms(value: &str, limit: usize) -> ShortForms {
    [truncate_value, truncate_middle]
        .map(|shorten| shorten(value, limit))
        .into()
}

fn entry_forms(label: &str, limit: usize) -> ShortForms {
    let Some((key, value)) = label.split_once('=') else {
        return match label
            .split_once(" /")
            .filter(|_| display_width(label) > limit)
        {
            Some((verb, key)) => value_forms(&format!("{verb} {}", last_segment(key)), limit),
            None => value_forms(label, limit),
        };
    };
    let name = last_segment(key);
    // Without its key, a value such as `age=10` would look like a put of another key.
    if value.contains('=') {
        return value_forms(&format!("{name}={value}"), limit);
    }
    let whole = |limit| {
        [label.to_owned(), format!("{name}={value}")]
            .into_iter()
            .find(|it| display_width(it) <= limit)
    };
    let short_name = truncate_middle(name, limit.saturating_sub(1)) + "=";
    let initial: String = name.chars().take(1).collect();
    vec![
        whole(limit.min(MAX_WIDTH_WITH_KEY)).unwrap_or_else(|| {
            if value.is_empty() {
                short_name.clone()
            } else {
                truncate_value(value, limit)
            }
        }),
        whole(limit).unwrap_or(short_name),
        truncate_middle(value, limit),
        truncate(&format!("{initial}={value}"), limit),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shorten(labels: &[&str], limit: usize) -> Vec<String> {
        let short = Abbreviations::of_entries(&mut labels.iter().copied(), limit);
        labels.iter().map(|it| short.get(it).to_owned()).collect()
    }

    #[test]
    fn entries_keep_the_part_that_differs() {
        for (labels, expected) in [
            (
                [
                    "/registry/pods/nginx=Pending",
                    "/registry/pods/nginx=Running",
                ],
                ["Pendi…", "Runni…"],
            ),
            (
                ["/registry/pods/web=Running", "/registry/pods/db=Running"],
                ["web=", "db="],
            ),
            (
                ["/pods/nginx-1=Running", "/pods/nginx-2=Running"],
                ["ng…-1=", "ng…-2="],
            ),
            (
                ["/pods/web=nginx:1.25", "/pods/web=nginx:1.26"],
                ["ngi…25", "ngi…26"],
            ),
            (
                ["/pods/dev/web=Running", "/pods/prod/web=Running"],
                ["…dev/…", "…prod…"],
            ),
            (["del /pods/db", "del /pods/web"], ["del db", "del w…"]),
            (["/pods/web=v1", "/pods/web=v1"], ["web=v1", "web=v1"]),
            (["ann", "age=ann"], ["ann", "age="]),
        ] {
            assert_eq!(shorten(&labels, 6), expected);
        }
    }

    #[test]
    fn any_two_writes_differ_and_fit() {
        let keys = [
            "a",
            "/registry/pods/web",
            "/registry/pods/web-1",
            "/registry/services/web",
            "/日本語/日本語",
        ];
        let values = [
            "",
            "1",
            "Running",
            "Running2",
            "{\"replicas\":3,\"x\":1}",
            "{\"replicas\":4,\"x\":1}",
            "🙂🙂🙂🙂",
        ];
        let labels = keys
            .map(|key| values.map(|value| format!("{key}={value}")))
            .concat();
        for (i, a) in labels.iter().enumerate() {
            for (b, limit) in labels[..i]
                .iter()
                .flat_map(|b| (5..12).map(move |limit| (b, limit)))
            {
                let short = shorten(&[a, b], limit);
                assert_ne!(short[0], short[1], "{a} {b}");
                assert!(
                    short
                        .iter()
                        .all(|it| (1..=limit).contains(&display_width(it))),
                    "{short:?}"
                );
            }
        }
    }
}
