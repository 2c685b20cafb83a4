//! The rules of Raft and the properties that must hold, in the language of the page.

use quorum_cluster::Property;
use quorum_raft::rules::Rule;
use quorum_words::{slug, translation};

/// The rule in one sentence.
pub fn sentence(rule: Rule) -> &'static str {
    let info = rule.info();
    translation(&format!("rule.{}", info.name), info.sentence)
}

/// What goes wrong without the rule.
pub fn without(rule: Rule) -> &'static str {
    let info = rule.info();
    translation(&format!("rule.{}.without", info.name), info.without)
}

/// Where the rule comes from, such as a section of the paper.
pub fn section(rule: Rule) -> &'static str {
    let info = rule.info();
    translation(&format!("rule.{}.section", info.name), info.section)
}

/// The name of the property that the rule protects.
pub fn protects(rule: Rule) -> &'static str {
    named(rule.info().property)
}

pub fn name(property: Property) -> String {
    named(property.name()).to_owned()
}

/// What a property demands, in one sentence.
pub fn demand(property: Property) -> &'static str {
    let name = slug(property.name());
    translation(&format!("property.{name}.demand"), property.sentence())
}

/// Where a property comes from.
pub fn origin(property: Property) -> &'static str {
    let name = slug(property.name());
    translation(&format!("property.{name}.section"), property.origin())
}

/// The name of a property by its English name: some that rules protect have no check, and are no [`Property`].
pub(super) fn named(english: &'static str) -> &'static str {
    translation(&format!("property.{}", slug(english)), english)
}
