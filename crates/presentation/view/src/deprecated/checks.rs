//! Deprecated items of [`crate::inspector::checks`].

use crate::explanations::inspector::checks::{
    DisabledRule, ViolatedProperty, checks_view, violated_properties,
};

quorum_base::deprecated_aliases! {
    "CheckStatus" => pub use crate::explanations::inspector::checks::CheckStatus as Verdict;
    "DisabledRule" => pub type RuleOff = DisabledRule;
    "ViolatedProperty" => pub type Broken = ViolatedProperty;
    "checks_view" => pub fn checks(session: &quorum_timeline::Session) -> crate::explanations::inspector::checks::ChecksView { checks_view(session) }
    "violated_properties" => pub fn broken(session: &quorum_timeline::Session) -> Vec<crate::explanations::inspector::checks::ViolatedProperty> { violated_properties(session) }
}
