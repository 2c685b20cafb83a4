//! What the parameters of the page's address ask for, beside the run or the lesson: `docs/embedding.md` lists them.
//! Parameters that cannot be read are reported, and the others work.

use crate::script::closest_match;
use crate::sim::SimTime;
use crate::ui::player::{Permission, Permissions, Speed, ViewId};
use crate::words::{Language, key, tr, tr_with};

#[derive(Clone, PartialEq, Debug, Default)]
pub struct UrlParameters {
    /// The step of the lesson, from 0.
    pub step: Option<usize>,
    /// The moment that the playhead goes to.
    pub seek_to: Option<SimTime>,
    pub speed: Option<Speed>,
    pub autoplay: Option<bool>,
    /// Whether the user has pressed a poster to load the app.
    pub(crate) started_from_poster: bool,
    /// Other settings with which the run is compared.
    pub what_if_code: Option<String>,
    /// The parts that are shown beside the stage; `None` for the whole workbench.
    pub embedded_views: Option<Vec<ViewId>>,
    pub opens_scenarios: bool,
    pub permissions: Permissions,
    /// Sentences about the parameters that could not be read, with valid examples.
    pub errors: Vec<String>,
}

/// All known parameters. Some of them are read by other modules.
const KNOWN_PARAMETERS: [&str; 18] = [
    "lesson",
    "step",
    "at",
    "speed",
    "play",
    "show",
    "allow",
    "alone",
    "compare",
    "theme",
    "lang",
    "poster",
    "title",
    "host",
    "playground",
    "workbench",
    "proofs",
    "incident",
];

impl UrlParameters {
    pub fn parse(pairs: impl IntoIterator<Item = (String, String)>) -> UrlParameters {
        let mut parameters = UrlParameters::default();
        for (name, value) in pairs {
            if let Err(expected) = parameters.parse_parameter(&name, value.trim()) {
                let args: [(&str, &dyn std::fmt::Display); 3] =
                    [("name", &name), ("value", &value), ("expected", &expected)];
                parameters
                    .errors
                    .push(tr_with(key!("embed.mistake"), &args));
            }
        }
        parameters
    }

    /// Reads a parameter. The error has valid examples.
    fn parse_parameter(&mut self, name: &str, value: &str) -> Result<(), String> {
        match name {
            "step" => {
                let step = value.parse::<usize>().ok();
                let step = step.and_then(|step| step.checked_sub(1));
                self.step = Some(step.ok_or("step=2")?);
            }
            "at" => self.seek_to = Some(parse_seconds(value).ok_or("at=1.5")?),
            "speed" => {
                let all = (0..=Speed::MAX_STEP).map(Speed::from_step);
                let labels = all.map(|speed| speed.label().replace('×', ""));
                let expected = || format!("speed={}", labels.collect::<Vec<_>>().join(", "));
                self.speed = Some(Speed::from_label(value).ok_or_else(expected)?);
            }
            "play" => {
                self.autoplay = Some(match value {
                    "yes" | "true" | "1" | "" => true,
                    "no" | "false" | "0" => false,
                    _ => return Err("play=yes, play=no".to_owned()),
                });
            }
            "poster" => self.started_from_poster = true,
            "workbench" => self.opens_scenarios = value == "scenarios",
            "compare" => self.what_if_code = Some(value.to_owned()),
            "show" => self.embedded_views = Some(parse_list(name, value, &ViewId::EMBEDDABLE)?),
            "allow" if value == "all" => self.permissions = Permissions::default(),
            "allow" => {
                self.permissions = Permissions::only(parse_list(name, value, &Permission::ALL)?)
            }
            "theme" if !["light", "dark"].contains(&value) => {
                return Err("theme=light, theme=dark".to_owned());
            }
            "lang" if Language::of_tag(value).is_none() => {
                return Err(Language::ALL
                    .map(|language| format!("lang={}", language.code()))
                    .join(", "));
            }
            known if KNOWN_PARAMETERS.contains(&known) || is_tracking_parameter(known) => {}
            other => {
                let suggestion = closest_match(other, KNOWN_PARAMETERS).map(str::to_owned);
                return Err(suggestion.unwrap_or_else(|| KNOWN_PARAMETERS.join(", ")));
            }
        }
        Ok(())
    }
}

/// The note about a step, from 0, that a lesson with so many steps does not have.
pub fn invalid_step_error(step: usize, steps: usize) -> String {
    tr!(
        "embed.mistake",
        name = "step",
        value = step + 1,
        expected = format!("step={steps}")
    )
}

/// Whether a name looks like one that other sites add to links, to track visitors or to get past a cache: `utm_source`,
/// `fbclid`, `v`.
fn is_tracking_parameter(name: &str) -> bool {
    name.len() == 1 || name.contains('_') || name.ends_with("id") || name == "ref"
}

/// Reads a list of names with commas or spaces between them. `play` and `stage` are always there.
fn parse_list<T: Copy>(name: &str, value: &str, known: &[(&str, T)]) -> Result<Vec<T>, String> {
    let words = value
        .split([',', ' '])
        .filter(|word| !["", "play", "stage"].contains(word));
    let find = |word: &str| known.iter().find(|(name, _)| *name == word);
    let found: Option<Vec<T>> = words
        .map(|word| find(word).map(|(_, item)| *item))
        .collect();
    found.ok_or_else(|| {
        let names: Vec<&str> = known.iter().map(|(name, _)| *name).collect();
        format!("{name}={}", names.join(","))
    })
}

/// Reads a time in seconds: `1.5`. A parser for any floating-point number would add 10 kB to the program.
pub fn parse_seconds(text: &str) -> Option<SimTime> {
    const MAX_DIGITS: usize = 6;
    let (integer, fraction) = text.split_once('.').unwrap_or((text, "0"));
    let fraction = fraction.get(..MAX_DIGITS).unwrap_or(fraction);
    let is_number = |text: &str| {
        (1..=MAX_DIGITS).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_digit())
    };
    let is_valid = is_number(integer) && is_number(fraction);
    let us = is_valid.then(|| format!("{integer}{fraction:0<MAX_DIGITS$}").parse().ok())?;
    us.map(SimTime)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse_query(query: &str) -> UrlParameters {
        let pairs = query
            .split('&')
            .map(|pair| pair.split_once('=').unwrap_or((pair, "")));
        UrlParameters::parse(pairs.map(|(name, value)| (name.to_owned(), value.to_owned())))
    }

    #[test]
    fn valid_parameters_are_parsed() {
        let parameters = parse_query(
            "lesson=keys&step=3&at=1.25&speed=1/20&play=no&show=log,write&allow=crash,play&lang=pt-PT&theme=dark&poster&utm_source=x&fbclid=1&v=2",
        );
        assert_eq!(parameters.errors, [] as [String; 0]);
        assert_eq!(
            (parameters.step, parameters.seek_to),
            (Some(2), Some(SimTime(1_250_000)))
        );
        assert_eq!(
            (parameters.speed, parameters.autoplay),
            (Some(Speed::from_step(5)), Some(false))
        );
        assert_eq!(
            parameters.embedded_views,
            Some(vec![ViewId::Log, ViewId::Write])
        );
        assert!(
            parameters.permissions.permits(Permission::Crash)
                && !parameters.permissions.permits(Permission::ControlPlayback)
        );
    }

    #[test]
    fn times_are_parsed_as_decimal_seconds() {
        assert_eq!(parse_seconds("1.5"), Some(SimTime(1_500_000)));
        assert_eq!(parse_seconds("0.1234567"), Some(SimTime(123_456)));
        for text in ["", "soon", "-1", "1.5s", "1e3", "12345678", "."] {
            assert_eq!(parse_seconds(text), None, "{text}");
        }
    }

    #[test]
    fn invalid_parameters_are_reported_and_valid_ones_apply() {
        let parameters = parse_query(
            "step=0&speed=fast&allow=all&show=stage,logs&spede=1&at=2&lang=xx&theme=blue&foo=1",
        );
        assert_eq!(parameters.seek_to, Some(SimTime(2_000_000)));
        assert_eq!((parameters.embedded_views, parameters.speed), (None, None));
        let expected = [
            "step=2",
            "1/50",
            "show=log,write,console,timeline",
            "speed",
            "lang=en, lang=pt",
            "theme=light",
            "lesson, step, at",
        ];
        assert_eq!(parameters.errors.len(), expected.len());
        for (error, expected) in parameters.errors.iter().zip(expected) {
            assert!(error.contains(expected), "{error}");
        }
    }
}
