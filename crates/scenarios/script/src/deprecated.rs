//! Deprecated aliases for renamed public items, kept for backward compatibility. Quorum itself doesn't use them.

use crate::comparison::NumericPredicate;
use crate::error::{ScriptError, ScriptErrors, SourceSpan, closest_match};
use crate::faults::LinkEndpoints;
use crate::members::{MemberSelection, Members, Target};
use crate::parser::{FragmentParser, LineParser};
use crate::resolver::NameBindings;
use crate::runner::Runner;
use crate::scenarios::Scenario;
use crate::syntax::{Condition, Script};
use quorum_cluster::World;
use quorum_raft::NodeId;

quorum_base::deprecated_aliases! {
    "SourceSpan" => pub type Place = SourceSpan;
    "closest_match" => pub fn nearest<'a>(word: &str, candidates: impl IntoIterator<Item = &'a str>) -> Option<&'a str> { closest_match(word, candidates) }
    "LinkEndpoints" => pub type Ends = LinkEndpoints;
    "StartTime" => pub use crate::faults::StartTime as When;
    "MemberSelection" => pub type Who = MemberSelection;
    "NumericPredicate" => pub type Number = NumericPredicate;
    "MemberMetric" => pub use crate::comparison::MemberMetric as Quantity;
    "LineParser" => pub type Reader = LineParser;
    "FragmentParser" => pub type Words<'a> = FragmentParser<'a>;
    "NameBindings" => pub type Names = NameBindings;
    "Predicate" => pub use crate::syntax::Predicate as Test;
    "KubernetesPredicate" => pub use crate::syntax::KubernetesPredicate as ShopTest;
    "MemberPredicate" => pub use crate::syntax::MemberPredicate as Trait;
    "ExpectedRole" => pub use crate::syntax::ExpectedRole as RoleWord;
    "ComparedState" => pub use crate::syntax::ComparedState as Equality;
    "ExpectedResponse" => pub use crate::syntax::ExpectedResponse as Answer;
}

impl FragmentParser<'_> {
    quorum_base::deprecated_aliases! {
        "FragmentParser::has_kubernetes_demo" => pub fn has_shop(&self) -> bool { self.has_kubernetes_demo() }
        "FragmentParser::parse_until_condition" => pub fn until(&mut self) -> Result<Condition, ScriptError> { self.parse_until_condition() }
        "FragmentParser::unexpected_token" => pub fn unexpected(&self) -> ScriptError { self.unexpected_token() }
    }
}

impl LineParser {
    quorum_base::deprecated_aliases! {
        "LineParser::parse_line" => pub fn line(&mut self, number: usize, source: &str) -> Result<(), ScriptError> { self.parse_line(number, source) }
        "LineParser::reset_for_new_cluster" => pub fn start_anew(&mut self) { self.reset_for_new_cluster() }
        "LineParser::statement_count" => pub fn count(&self) -> usize { self.statement_count() }
        "LineParser::parse_fragment" => pub fn piece<T>(&self, (line, column): (usize, usize), source: &str, text: &str, parse: impl FnOnce(&mut FragmentParser<'_>) -> Result<T, ScriptError>) -> Result<T, ScriptError> { self.parse_fragment((line, column), source, text, parse) }
    }
}

impl Members {
    quorum_base::deprecated_aliases! {
        "Members::resolve" => pub fn who(&self, world: &World, names: &NameBindings) -> Vec<NodeId> { self.resolve(world, names) }
    }
}

impl Runner {
    quorum_base::deprecated_aliases! {
        "Runner::statement_index" => pub fn place(&self) -> usize { self.statement_index() }
        "Runner::new_at_statement" => pub fn resume(script: Script, statement_index: usize, names: NameBindings) -> Runner { Self::new_at_statement(script, statement_index, names) }
    }
}

impl Script {
    quorum_base::deprecated_aliases! {
        "Script::fall_back_to_passing_edition" => pub fn settle_edition(&mut self, text: &str) -> Option<u64> { self.fall_back_to_passing_edition(text) }
    }
}

impl ScriptErrors {
    quorum_base::deprecated_aliases! {
        "ScriptErrors::for_whole_script" => pub fn whole(message: String) -> ScriptErrors { Self::for_whole_script(message) }
    }
}

impl Target {
    quorum_base::deprecated_aliases! {
        "Target::resolve" => pub fn who(&self, world: &World, names: &NameBindings) -> Option<NodeId> { self.resolve(world, names) }
    }
}

impl Scenario {
    /// Returns the source text of the script. Deprecated: read the `script` field instead.
    #[deprecated(note = "the field says the same")]
    pub fn script(&self) -> &'static str {
        self.script
    }

    /// Returns the recording of the script's run, which the web app replays. Deprecated: read the `played` field
    /// instead.
    #[deprecated(note = "the field says the same")]
    pub fn played(&self) -> &'static str {
        self.played
    }
}

#[doc(hidden)]
#[deprecated = "`start logs` is always available"]
pub fn link_start_logs() {}
