//! The rules of Raft and the properties that must hold, in the language of the page.

use quorum_cluster::Property;
use quorum_raft::rules::Rule;
use quorum_words::{slug, translation};

/// The rule in one sentence.
pub fn description(rule: Rule) -> &'static str {
    let info = rule.info();
    translation(&format!("rule.{}", info.name), info.sentence)
}

/// What goes wrong without the rule.
pub fn consequence_if_off(rule: Rule) -> &'static str {
    let info = rule.info();
    translation(&format!("rule.{}.without", info.name), info.without)
}

/// Where the rule comes from, such as a section of the paper.
pub fn rule_source(rule: Rule) -> &'static str {
    let info = rule.info();
    translation(&format!("rule.{}.section", info.name), info.section)
}

/// The name of the property that the rule protects.
pub fn protected_property(rule: Rule) -> &'static str {
    translate_property_name(rule.info().property)
}

pub fn property_name(property: Property) -> String {
    translate_property_name(property.name()).to_owned()
}

/// What a property demands, in one sentence.
pub fn property_description(property: Property) -> &'static str {
    let name = slug(property.name());
    translation(&format!("property.{name}.demand"), property.sentence())
}

/// Where a property comes from.
pub fn property_source(property: Property) -> &'static str {
    let name = slug(property.name());
    translation(&format!("property.{name}.section"), property.origin())
}

/// The name of a property by its English name: some that rules protect have no check, and are no [`Property`].
pub(super) fn translate_property_name(english: &'static str) -> &'static str {
    translation(&format!("property.{}", slug(english)), english)
}

quorum_base::deprecated_aliases! {
    "consequence_if_off" => pub fn without(rule: quorum_raft::rules::Rule) -> &'static str { consequence_if_off(rule) }
    "description" => pub fn sentence(rule: quorum_raft::rules::Rule) -> &'static str { description(rule) }
    "property_description" => pub fn demand(property: quorum_cluster::Property) -> &'static str { property_description(property) }
    "property_name" => pub fn name(property: quorum_cluster::Property) -> String { property_name(property) }
    "property_source" => pub fn origin(property: quorum_cluster::Property) -> &'static str { property_source(property) }
    "protected_property" => pub fn protects(rule: quorum_raft::rules::Rule) -> &'static str { protected_property(rule) }
    "rule_source" => pub fn section(rule: quorum_raft::rules::Rule) -> &'static str { rule_source(rule) }
}
