//! The top of a lesson file: its title, how long it takes, what learners know at its end.

use super::Parser;
use quorum_script::closest_match;

#[derive(Default)]
pub(crate) struct FrontMatter {
    pub(super) title: String,
    pub(super) minutes: u32,
    pub(super) objective: String,
    pub(super) further_practice: Option<String>,
}

/// The names of the fields. The last one is optional.
const FIELDS: [&str; 4] = ["title", "minutes", "learn", "more"];

const FRONT_MATTER_HELP: &str =
    "write title, minutes and learn between two --- lines, for example: title: The leader crashes";

impl Parser<'_> {
    /// Reads the top of the file. Returns it, and the byte at which the rest begins.
    pub(crate) fn parse_front_matter(&mut self) -> (FrontMatter, usize) {
        let lines = self.source.text.lines().count();
        let is_fence = |line: &str| line.trim_start_matches('\u{feff}').trim_end() == "---";
        // An empty line above keeps site generators from taking this for their own front matter.
        let top = (1..=lines).find(|line| !self.source.line(*line).trim().is_empty());
        let top = top.unwrap_or(1);
        let end = (top + 1..=lines).find(|line| is_fence(self.source.line(*line)));
        let (true, Some(end)) = (is_fence(self.source.line(top)), end) else {
            let first = self.source.line_range(1);
            self.error(
                first,
                "a lesson must start with front matter",
                FRONT_MATTER_HELP,
            );
            return (FrontMatter::default(), 0);
        };
        let mut front = FrontMatter::default();
        let mut missing = FIELDS[..3].to_vec();
        let errors = self.errors.len();
        for number in top + 1..end {
            let (bytes, line) = (self.source.line_range(number), self.source.line(number));
            if line.trim().is_empty() {
                continue;
            }
            let (name, value) = line.split_once(':').unwrap_or((line, ""));
            let (name, value) = (name.trim(), unquote(value.trim()));
            if !FIELDS.contains(&name) {
                let near = closest_match(name, FIELDS);
                let help = near.map_or(FRONT_MATTER_HELP.to_owned(), |near| {
                    format!("did you mean `{near}`?")
                });
                self.error(
                    bytes,
                    "expected `title:`, `minutes:`, `learn:` or `more:`",
                    &help,
                );
                continue;
            }
            missing.retain(|missing| *missing != name);
            match name {
                _ if value.is_empty() => self.error(bytes, &format!("`{name}` is empty"), ""),
                "title" => front.title = value.to_owned(),
                "learn" => front.objective = value.to_owned(),
                "more" => front.further_practice = Some(value.to_owned()),
                _ => match value.parse() {
                    Ok(minutes @ 1..=600) => front.minutes = minutes,
                    _ => self.error(bytes, "`minutes` must be a number from 1 to 600", ""),
                },
            }
        }
        if let Some(name) = missing.first()
            && self.errors.len() == errors
        {
            let at = self.source.line_range(end);
            self.error(
                at,
                &format!("the front matter has no `{name}`"),
                FRONT_MATTER_HELP,
            );
        }
        let rest = self.source.line_range(end).end;
        (front, rest)
    }
}

/// A value without the quotes that YAML allows around it.
fn unquote(value: &str) -> &str {
    let inner = |quote: char| value.strip_prefix(quote)?.strip_suffix(quote);
    inner('"').or_else(|| inner('\'')).unwrap_or(value)
}
