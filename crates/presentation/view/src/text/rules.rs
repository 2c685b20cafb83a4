//! Localized descriptions of Raft's rules and safety properties.

use quorum_cluster::Property;
use quorum_raft::rules::Rule;
use quorum_words::{slug, tr_source};

/// Returns a localized one-sentence description of a Raft rule.
pub fn description(rule: Rule) -> &'static str {
    let info = rule.info();
    tr_source(&format!("rule.{}", info.name), info.sentence)
}

/// Returns a localized description of what can go wrong if `rule` is disabled.
pub fn consequence_if_off(rule: Rule) -> &'static str {
    let info = rule.info();
    tr_source(&format!("rule.{}.without", info.name), info.without)
}

/// Returns the source of a Raft rule, such as a section of the Raft paper.
pub fn rule_citation(rule: Rule) -> &'static str {
    let info = rule.info();
    tr_source(&format!("rule.{}.section", info.name), info.section)
}

/// Returns the localized name of the property that `rule` protects.
pub fn protected_property(rule: Rule) -> &'static str {
    translate_property_name(rule.info().property)
}

pub fn property_name(property: Property) -> String {
    translate_property_name(property.name()).to_owned()
}

/// Returns a localized one-sentence definition of a safety property.
pub fn property_description(property: Property) -> &'static str {
    let name = slug(property.name());
    tr_source(&format!("property.{name}.demand"), property.sentence())
}

/// Returns the source of a safety property, such as a section of the Raft paper.
pub fn property_citation(property: Property) -> &'static str {
    let name = slug(property.name());
    tr_source(&format!("property.{name}.section"), property.origin())
}

/// Translates the English name of a property that a Raft rule protects. Takes a string because [`Property`] has
/// variants only for the properties that the simulator checks.
pub(crate) fn translate_property_name(english: &'static str) -> &'static str {
    tr_source(&format!("property.{}", slug(english)), english)
}
