//! Deprecated items of [`crate::settings`].
#![deprecated(note = "each item in this module names its replacement")]

use crate::forms::settings::{
    Field, OneWayLatencies, Preset, Section, disabled_rule_names, warnings_with_latencies,
};
use quorum_cluster::WorldOptions;
use quorum_words::Key;

// Another name, and no type of its own, so that its variants can be imported as before.
pub use crate::forms::settings::FieldInput as Setting;

/// Now [`Section`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Group {
    /// The key of its title in the catalogue.
    pub title: Key,
    /// The positions of its settings in [`SETTINGS`]: the first, and the one after the last.
    pub settings: (usize, usize),
}

/// Now [`Field::ALL`], each with its [`Field::input`].
pub const SETTINGS: [Setting; Field::ALL.len()] = {
    let mut all = [Field::ALL[0].input(); Field::ALL.len()];
    let mut at = 0;
    while at < all.len() {
        all[at] = Field::ALL[at].input();
        at += 1;
    }
    all
};

/// Now [`Section::ALL`].
pub const GROUPS: [Group; Section::ALL.len()] = {
    let none = Group {
        title: Section::ALL[0].title(),
        settings: (0, 0),
    };
    let mut all = [none; Section::ALL.len()];
    let (mut at, mut from) = (0, 0);
    while at < all.len() {
        let section = Section::ALL[at];
        let to = from + section.fields().len();
        all[at] = Group {
            title: section.title(),
            settings: (from, to),
        };
        (at, from) = (at + 1, to);
    }
    all
};

/// Now [`Field::written`].
pub fn written(options: &WorldOptions) -> Vec<String> {
    let fields = Field::ALL.iter();
    fields.map(|field| field.format_value(options)).collect()
}

/// Now [`Field::set`]. The position is one in [`SETTINGS`].
///
/// # Errors
/// A sentence that says what to write.
pub fn set(options: &mut WorldOptions, position: usize, text: &str) -> Result<(), String> {
    Field::ALL[position].set(options, text)
}

/// Now [`Preset::ALL`], each with its [`Preset::name`]. The first had the timers of [`Preset::Paper`].
pub const PRESETS: [Key; 3] = [
    Preset::Lab.name(),
    Preset::DataCentre.name(),
    Preset::Continents.name(),
];

/// Now [`Preset::options`]. The position is one in [`PRESETS`]; beyond them is the first.
pub fn preset(position: usize) -> WorldOptions {
    let preset = match position {
        1 => Preset::DataCentre,
        2 => Preset::Continents,
        _ => Preset::Paper,
    };
    preset.options()
}

/// Returns localized warnings about `options`, most important first.
#[deprecated = "use `warnings_with_latencies`"]
pub fn warnings(options: &WorldOptions) -> Vec<String> {
    warnings_with_latencies(options, &OneWayLatencies::uniform(options))
}

quorum_base::deprecated_aliases! {
    "FieldInput" => pub use crate::forms::settings::FieldInput as Input;
    "OneWayLatencies" => pub type Distances = OneWayLatencies;
    "disabled_rule_names" => pub fn modified(options: &quorum_cluster::WorldOptions) -> Vec<&'static str> { disabled_rule_names(options) }
    "warnings_with_latencies" => pub fn warnings_at(options: &quorum_cluster::WorldOptions, latencies: &crate::forms::settings::OneWayLatencies) -> Vec<String> { warnings_with_latencies(options, latencies) }
}
