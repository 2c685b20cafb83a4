//! Scripts: stories of a cluster that can be played and judged.
//!
//! A script is plain text, one statement per line. It starts a cluster, does things to it, lets
//! time pass and says what must be true:
//!
//! ```text
//! start 5 members seed 7
//! wait until leader
//! put name joe via follower:1
//! wait until value name = joe at all
//!
//! let old be leader
//! crash old
//! wait until leader within 2s       # the other four elect a new one
//! expect not leader is old
//! expect value name = joe at running
//! ```
//!
//! `docs/script.md` is the manual, with the grammar. The same language serves tests,
//! `quorum-headless`, and the scenarios and lessons of the page.
//!
//! # The parts
//! - `syntax`, `members`, `number` and `faults`: the content of a script, as typed values.
//! - `token` and `parser`: turn text into those values, or into [`ScriptErrors`]: one readable error for each bad line,
//!   with its place, what was expected there and a guess at what was meant.
//! - `resolver`: who `leader`, `follower:1` or `minority` is at a given moment.
//! - `judge`: judges whether a condition holds, and says what is the case instead.
//! - `shop`: carries out the statements about a shop, and judges its tests.
//! - `runner`: plays a script in a [`Session`](quorum_timeline::Session), one small step at a time and never further
//!   than the caller allows, so that the page can play it as slowly as it likes.
//!
//! # What a script cannot do
//! It has no branches, loops or arithmetic: a story that needs them is two stories. Whatever it
//! does to the world is an [`Action`](quorum_cluster::Action), so that a recording of its run needs
//! no script to be played again.

mod comparison;
mod deprecated;
mod edition;
mod error;
mod evaluate;
mod faults;
mod kubernetes;
mod lexer;
mod lost_writes;
mod member_state;
mod members;
mod parser;
mod resolver;
mod runner;
mod scenarios;
mod syntax;

pub use comparison::{Comparison, MemberMetric, NumericPredicate};
pub use edition::edition_advice;
pub use error::closest_match;
pub use error::{ScriptError, ScriptErrors, SourcePosition};
pub use faults::{Fault, LinkEndpoints, Side, StartTime, Timing};
pub use lost_writes::lost_write;
pub use members::{Group, MemberSelection, Members, MembersItem, Quantifier, Target};
pub use parser::{FragmentParser, LineParser};
pub use parser::{MAX_SCRIPT_BYTES, MAX_STATEMENTS};
pub use quorum_cluster::{LinkFault, MemberFault, MessageFault};
pub use resolver::NameBindings;
pub use runner::{Failure, FailureKind, Progress, Runner, Verdict};
pub use scenarios::{SCENARIOS, Scenario, Theme};
pub use syntax::{
    ComparedState, Condition, EntryState, ExpectedResponse, ExpectedRole, KubernetesPredicate,
    Maintenance, MemberPredicate, Predicate, Script, Start, Statement, StatementKind,
};

pub use deprecated::*;
