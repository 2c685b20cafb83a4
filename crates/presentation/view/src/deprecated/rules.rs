//! Deprecated items of [`crate::rules`].

use crate::text::rules::{
    consequence_if_off, description, property_citation, property_description, property_name,
    protected_property, rule_citation,
};

quorum_base::deprecated_aliases! {
    "consequence_if_off" => pub fn without(rule: quorum_raft::rules::Rule) -> &'static str { consequence_if_off(rule) }
    "description" => pub fn sentence(rule: quorum_raft::rules::Rule) -> &'static str { description(rule) }
    "property_description" => pub fn demand(property: quorum_cluster::Property) -> &'static str { property_description(property) }
    "property_name" => pub fn name(property: quorum_cluster::Property) -> String { property_name(property) }
    "property_citation" => pub fn origin(property: quorum_cluster::Property) -> &'static str { property_citation(property) }
    "protected_property" => pub fn protects(rule: quorum_raft::rules::Rule) -> &'static str { protected_property(rule) }
    "rule_citation" => pub fn section(rule: quorum_raft::rules::Rule) -> &'static str { rule_citation(rule) }
}
