//! The values of the query parameters that configure the app, parsed as the types in their table. An invalid
//! parameter is reported without affecting the others. An unknown one is reported only if it looks like a typo.

use crate::ui::player::{Permission, Permissions, Speed, ViewId};
use crate::ui::router::{ALWAYS_ON_FEATURES, Parameter, ValueType};
use quorum_script::closest_match;
use quorum_sim::SimTime;
use quorum_words::{Language, tr};

#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct UrlParameters {
    /// The zero-based lesson step to open.
    pub step: Option<usize>,
    pub seek_to: Option<SimTime>,
    pub speed: Option<Speed>,
    pub autoplay: Option<bool>,
    /// Whether the user loaded the app by clicking an embed's poster (its static placeholder).
    pub(crate) started_from_poster: bool,
    /// The encoded settings for a what-if comparison, which reruns the simulation with different settings.
    pub what_if_code: Option<String>,
    /// The UI panels that an embedded app shows beside the cluster diagram. `None` shows the full simulator instead.
    pub embedded_views: Option<Vec<ViewId>>,
    pub opens_scenarios: bool,
    /// The name of the playground's experiment to start.
    pub(crate) experiment: Option<String>,
    /// Whether the playground starts with the preset *Basic Raft (Figure 2)*.
    pub(crate) uses_paper_preset: bool,
    pub permissions: Permissions,
    /// One message per invalid parameter, each with an example of a valid value.
    pub errors: Vec<String>,
}

impl UrlParameters {
    pub(crate) fn parse(pairs: impl IntoIterator<Item = (String, String)>) -> UrlParameters {
        let mut parameters = UrlParameters::default();
        for (name, value) in pairs {
            if let Err(expected) = parameters.parse_parameter(&name, value.trim()) {
                parameters
                    .errors
                    .push(invalid_value_error(&name, &value, &expected));
            }
        }
        parameters
    }

    /// Parses one parameter. The error is an example of valid input.
    fn parse_parameter(&mut self, name: &str, text: &str) -> Result<(), String> {
        let Some(parameter) = Parameter::named(name) else {
            return suggest_parameter(name).map_or(Ok(()), |name| Err(name.to_owned()));
        };
        match (parameter, parse_value(parameter, text)?) {
            (Parameter::Step, Value::StepIndex(step)) => self.step = Some(step),
            (Parameter::At, Value::Time(time)) => self.seek_to = Some(time),
            (Parameter::Speed, Value::Speed(speed)) => self.speed = Some(speed),
            (Parameter::Play, Value::Bool(plays)) => self.autoplay = Some(plays),
            (Parameter::Show, Value::Panels(views)) => self.embedded_views = Some(views),
            (Parameter::Allow, Value::Permissions(permissions)) => self.permissions = permissions,
            (Parameter::Poster, _) => self.started_from_poster = true,
            (Parameter::Workbench, _) => self.opens_scenarios = text == "scenarios",
            (Parameter::Experiment, _) => self.experiment = Some(text.to_owned()),
            (Parameter::Paper, _) => self.uses_paper_preset = true,
            (Parameter::Compare, _) => self.what_if_code = Some(text.to_owned()),
            // The others are read from the `Location` whenever they are needed.
            _ => {}
        }
        Ok(())
    }
}

/// A valid value of a [`ValueType`].
enum Value {
    Text,
    Bool(bool),
    /// A zero-based lesson step.
    StepIndex(usize),
    Time(SimTime),
    Speed(Speed),
    Panels(Vec<ViewId>),
    Permissions(Permissions),
}

/// Parses `text` as the type of `parameter`. The error is an example of valid input.
fn parse_value(parameter: Parameter, text: &str) -> Result<Value, String> {
    let name = parameter.name();
    match parameter.info().value_type {
        ValueType::Text => Ok(Value::Text),
        ValueType::OneOf(words, _) if words.contains(&text) => Ok(Value::Text),
        ValueType::OneOf(_, examples) => Err(examples.to_owned()),
        ValueType::YesOrNo => match text {
            "yes" | "true" | "1" | "" => Ok(Value::Bool(true)),
            "no" | "false" | "0" => Ok(Value::Bool(false)),
            _ => Err(format!("{name}=yes, {name}=no")),
        },
        ValueType::StepNumber => {
            let index = text
                .parse::<usize>()
                .ok()
                .and_then(|step| step.checked_sub(1));
            index
                .map(Value::StepIndex)
                .ok_or_else(|| format!("{name}=2"))
        }
        ValueType::Seconds => parse_seconds(text)
            .map(Value::Time)
            .ok_or_else(|| format!("{name}=1.5")),
        ValueType::Speed => Speed::from_label(text).map(Value::Speed).ok_or_else(|| {
            let all = (0..=Speed::MAX_INDEX).map(Speed::from_index);
            let labels: Vec<String> = all.map(|speed| speed.label().replace('×', "")).collect();
            format!("{name}={}", labels.join(", "))
        }),
        ValueType::Panels => parse_list(name, text, &ViewId::EMBEDDABLE).map(Value::Panels),
        ValueType::Permissions if text == "all" => Ok(Value::Permissions(Permissions::default())),
        ValueType::Permissions => parse_list(name, text, &Permission::ALL)
            .map(|list| Value::Permissions(Permissions::only(list))),
        ValueType::Language if Language::from_tag(text).is_some() => Ok(Value::Text),
        ValueType::Language => Err(Language::ALL
            .map(|language| format!("{name}={}", language.code()))
            .join(", ")),
    }
}

/// Returns the parameter of which the unknown `name` may be a typo.
fn suggest_parameter(name: &str) -> Option<&'static str> {
    // `members=3` is meant as a cluster size, which `member` doesn't set.
    let known = Parameter::ALL
        .iter()
        .filter(|known| **known != Parameter::Member);
    closest_match(name, known.map(|known| known.name())).filter(|_| !is_tracking_parameter(name))
}

/// Returns the notice that the parameter `name` can't have `value`. `expected` is an example of valid input.
pub(crate) fn invalid_value_error(name: &str, value: &str, expected: &str) -> String {
    tr!(
        "embed.mistake",
        name = name,
        value = value,
        expected = expected
    )
}

/// Returns whether `name` looks like a tracking or cache-busting parameter, such as `utm_source`, `fbclid` or `v`.
fn is_tracking_parameter(name: &str) -> bool {
    name.len() == 1 || name.contains('_') || name.ends_with("id") || name == "ref"
}

/// Parses a comma- or space-separated list of `known` names.
fn parse_list<T: Copy>(name: &str, value: &str, known: &[(&str, T)]) -> Result<Vec<T>, String> {
    let needs_lookup = |word: &&str| !ALWAYS_ON_FEATURES.contains(word);
    let words = value.split([',', ' ']).filter(needs_lookup);
    let find = |word: &str| known.iter().find(|(name, _)| *name == word);
    let found: Option<Vec<T>> = words.map(|word| Some(find(word)?.1)).collect();
    found.ok_or_else(|| {
        let names: Vec<&str> = known.iter().map(|(name, _)| *name).collect();
        format!("{name}={}", names.join(","))
    })
}

/// Parses decimal seconds, such as `1.5`. It avoids the standard float parser, which would add 10 kB of Wasm.
pub(crate) fn parse_seconds(text: &str) -> Option<SimTime> {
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
        let pairs = query.split('&');
        let pairs = pairs.map(|pair| pair.split_once('=').unwrap_or((pair, "")));
        UrlParameters::parse(pairs.map(|(name, value)| (name.to_owned(), value.to_owned())))
    }

    #[test]
    fn valid_parameters_are_parsed() {
        let parameters = parse_query(
            "lesson=keys&step=3&at=1.25&speed=1/20&play=no&show=log,write&allow=crash,play&lang=pt-PT&theme=dark&poster&utm_source=x&fbclid=1&v=2",
        );
        assert_eq!(parameters.errors, [] as [String; 0]);
        assert_eq!(parameters.step, Some(2));
        assert_eq!(parameters.seek_to, Some(SimTime(1_250_000)));
        assert_eq!(parameters.speed, Some(Speed::from_index(5)));
        assert_eq!(parameters.autoplay, Some(false));
        let views = vec![ViewId::Log, ViewId::Write];
        assert_eq!(parameters.embedded_views, Some(views));
        assert!(parameters.permissions.permits(Permission::Crash));
        assert!(!parameters.permissions.permits(Permission::ControlPlayback));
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
        ];
        assert_eq!(parameters.errors.len(), expected.len());
        for (error, expected) in parameters.errors.iter().zip(expected) {
            assert!(error.contains(expected), "{error}");
        }
    }
}
