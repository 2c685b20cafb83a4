//! What the parameters of the page's address ask for, beside the run or the lesson: `docs/embedding.md` lists them.
//! Parameters that cannot be read are reported, and the others work.

use crate::script::closest_match;
use crate::sim::SimTime;
use crate::ui::run::{Allowed, Permission, Speed, ViewId};
use crate::words::{Language, key, tr, tr_with};

#[derive(Clone, PartialEq, Debug, Default)]
pub struct UrlParameters {
    /// The step of the lesson, from 0.
    pub step: Option<usize>,
    /// The moment that the playhead goes to.
    pub at: Option<SimTime>,
    pub speed: Option<Speed>,
    pub play: Option<bool>,
    /// Whether the user has pressed a poster to load the app.
    pub(crate) has_poster: bool,
    /// Other settings with which the run is compared.
    pub compare: Option<String>,
    /// The parts that are shown beside the stage; `None` for the whole workbench.
    pub show: Option<Vec<ViewId>>,
    pub scenarios: bool,
    pub allowed: Allowed,
    /// Sentences about the parameters that could not be read, with valid examples.
    pub mistakes: Vec<String>,
}

/// All known parameters. Some of them are read by other modules.
const NAMES: [&str; 18] = [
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
    pub fn read(pairs: impl IntoIterator<Item = (String, String)>) -> UrlParameters {
        let mut parameters = UrlParameters::default();
        for (name, value) in pairs {
            if let Err(expected) = parameters.take(&name, value.trim()) {
                let fills: [(&str, &dyn std::fmt::Display); 3] =
                    [("name", &name), ("value", &value), ("expected", &expected)];
                parameters
                    .mistakes
                    .push(tr_with(key!("embed.mistake"), &fills));
            }
        }
        parameters
    }

    /// Reads a parameter. The error has valid examples.
    fn take(&mut self, name: &str, value: &str) -> Result<(), String> {
        match name {
            "step" => {
                let step = value.parse::<usize>().ok();
                let step = step.and_then(|step| step.checked_sub(1));
                self.step = Some(step.ok_or("step=2")?);
            }
            "at" => self.at = Some(seconds(value).ok_or("at=1.5")?),
            "speed" => {
                let all = (0..=Speed::FASTEST).map(Speed::at);
                let labels = all.map(|speed| speed.label().replace('×', ""));
                let expected = || format!("speed={}", labels.collect::<Vec<_>>().join(", "));
                self.speed = Some(Speed::labelled(value).ok_or_else(expected)?);
            }
            "play" => {
                self.play = Some(match value {
                    "yes" | "true" | "1" | "" => true,
                    "no" | "false" | "0" => false,
                    _ => return Err("play=yes, play=no".to_owned()),
                });
            }
            "poster" => self.has_poster = true,
            "workbench" => self.scenarios = value == "scenarios",
            "compare" => self.compare = Some(value.to_owned()),
            "show" => self.show = Some(list(name, value, &ViewId::EMBEDDED)?),
            "allow" if value == "all" => self.allowed = Allowed::default(),
            "allow" => self.allowed = Allowed::only(list(name, value, &Permission::ALL)?),
            "theme" if !["light", "dark"].contains(&value) => {
                return Err("theme=light, theme=dark".to_owned());
            }
            "lang" if Language::of_tag(value).is_none() => {
                return Err(Language::ALL
                    .map(|one| format!("lang={}", one.code()))
                    .join(", "));
            }
            known if NAMES.contains(&known) || is_of_others(known) => {}
            other => {
                let meant = closest_match(other, NAMES).map(str::to_owned);
                return Err(meant.unwrap_or_else(|| NAMES.join(", ")));
            }
        }
        Ok(())
    }
}

/// The note about a step, from 0, that a lesson with so many steps does not have.
pub fn no_such_step(step: usize, steps: usize) -> String {
    tr!(
        "embed.mistake",
        name = "step",
        value = step + 1,
        expected = format!("step={steps}")
    )
}

/// Whether a name looks like one that other sites add to links, to track visitors or to get past a cache: `utm_source`,
/// `fbclid`, `v`.
fn is_of_others(name: &str) -> bool {
    name.len() == 1 || name.contains('_') || name.ends_with("id") || name == "ref"
}

/// Reads a list of names with commas or spaces between them. `play` and `stage` are always there.
fn list<T: Copy>(name: &str, value: &str, known: &[(&str, T)]) -> Result<Vec<T>, String> {
    let words = value
        .split([',', ' '])
        .filter(|word| !["", "play", "stage"].contains(word));
    let find = |word: &str| known.iter().find(|(name, _)| *name == word);
    let found: Option<Vec<T>> = words
        .map(|word| find(word).map(|(_, what)| *what))
        .collect();
    found.ok_or_else(|| {
        let names: Vec<&str> = known.iter().map(|(name, _)| *name).collect();
        format!("{name}={}", names.join(","))
    })
}

/// Reads a time in seconds: `1.5`. A parser for any floating-point number would add 10 kB to the program.
pub fn seconds(text: &str) -> Option<SimTime> {
    const DIGITS: usize = 6;
    let (whole, rest) = text.split_once('.').unwrap_or((text, "0"));
    let rest = rest.get(..DIGITS).unwrap_or(rest);
    let is_number = |text: &str| {
        (1..=DIGITS).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_digit())
    };
    let digits = is_number(whole) && is_number(rest);
    let us = digits.then(|| format!("{whole}{rest:0<DIGITS$}").parse().ok())?;
    us.map(SimTime)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(query: &str) -> UrlParameters {
        let pairs = query
            .split('&')
            .map(|pair| pair.split_once('=').unwrap_or((pair, "")));
        UrlParameters::read(pairs.map(|(name, value)| (name.to_owned(), value.to_owned())))
    }

    #[test]
    fn a_page_says_what_it_wants() {
        let parameters = read(
            "lesson=keys&step=3&at=1.25&speed=1/20&play=no&show=log,write&allow=crash,play&lang=pt-PT&theme=dark&poster&utm_source=x&fbclid=1&v=2",
        );
        assert_eq!(parameters.mistakes, [] as [String; 0]);
        assert_eq!(
            (parameters.step, parameters.at),
            (Some(2), Some(SimTime(1_250_000)))
        );
        assert_eq!(
            (parameters.speed, parameters.play),
            (Some(Speed::at(5)), Some(false))
        );
        assert_eq!(parameters.show, Some(vec![ViewId::Log, ViewId::Write]));
        assert!(
            parameters.allowed.permits(Permission::Crash)
                && !parameters.allowed.permits(Permission::Time)
        );
    }

    #[test]
    fn moments_are_seconds() {
        assert_eq!(seconds("1.5"), Some(SimTime(1_500_000)));
        assert_eq!(seconds("0.1234567"), Some(SimTime(123_456)));
        for text in ["", "soon", "-1", "1.5s", "1e3", "12345678", "."] {
            assert_eq!(seconds(text), None, "{text}");
        }
    }

    #[test]
    fn what_cannot_be_read_is_named_and_the_rest_works() {
        let parameters = read(
            "step=0&speed=fast&allow=all&show=stage,logs&spede=1&at=2&lang=xx&theme=blue&foo=1",
        );
        assert_eq!(parameters.at, Some(SimTime(2_000_000)));
        assert_eq!((parameters.show, parameters.speed), (None, None));
        let expected = [
            "step=2",
            "1/50",
            "show=log,write,console,timeline",
            "speed",
            "lang=en, lang=pt",
            "theme=light",
            "lesson, step, at",
        ];
        assert_eq!(parameters.mistakes.len(), expected.len());
        for (mistake, expected) in parameters.mistakes.iter().zip(expected) {
            assert!(mistake.contains(expected), "{mistake}");
        }
    }
}
