//! Parses a lesson's front matter: its title, duration, learning objective and further practice.

use super::Parser;
use quorum_script::closest_match;

#[derive(Default)]
pub(crate) struct FrontMatter {
    pub(super) title: String,
    pub(super) minutes: u32,
    pub(super) objective: String,
    pub(super) further_practice: Option<String>,
}

/// The front matter's field names. The last one is optional.
const FIELDS: [&str; 4] = ["title", "minutes", "learn", "more"];

const FRONT_MATTER_HELP: &str =
    "write title, minutes and learn between two --- lines, for example: title: The leader crashes";

impl Parser<'_> {
    /// Parses the front matter. Also returns the byte offset at which the lesson's body starts.
    pub(crate) fn parse_front_matter(&mut self) -> (FrontMatter, usize) {
        let lines = self.source.text.lines().count();
        let is_fence = |line: &str| line.trim_end() == "---";
        // Allow leading blank lines, which stop static site generators from treating the front matter as their own.
        let top = (1..=lines).find(|line| !self.source.line(*line).trim().is_empty());
        let top = top.unwrap_or(1);
        let end = (top + 1..=lines).find(|line| is_fence(self.source.line(*line)));
        let (true, Some(end)) = (is_fence(self.source.line(top)), end) else {
            let message = "a lesson must start with front matter";
            self.report(self.source.line_range(1), message, FRONT_MATTER_HELP);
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
                let help =
                    closest_match(name, FIELDS).map(|near| format!("did you mean `{near}`?"));
                let message = "expected `title:`, `minutes:`, `learn:` or `more:`";
                self.report(bytes, message, help.as_deref().unwrap_or(FRONT_MATTER_HELP));
                continue;
            }
            missing.retain(|missing| *missing != name);
            match name {
                _ if value.is_empty() => self.report(bytes, &format!("`{name}` is empty"), ""),
                "title" => front.title = value.to_owned(),
                "learn" => front.objective = value.to_owned(),
                "more" => front.further_practice = Some(value.to_owned()),
                _ => match value.parse() {
                    Ok(minutes @ 1..=600) => front.minutes = minutes,
                    _ => self.report(bytes, "`minutes` must be a number from 1 to 600", ""),
                },
            }
        }
        if let Some(name) = missing.first()
            && self.errors.len() == errors
        {
            let message = format!("the front matter has no `{name}`");
            self.report(self.source.line_range(end), &message, FRONT_MATTER_HELP);
        }
        (front, self.source.line_range(end).end)
    }
}

/// Strips the single or double quotes that YAML allows around a value.
fn unquote(value: &str) -> &str {
    let inner = |quote: char| value.strip_prefix(quote)?.strip_suffix(quote);
    inner('"').or_else(|| inner('\'')).unwrap_or(value)
}
