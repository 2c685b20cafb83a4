//! The rules of Raft: every rule that protects a property is here, and nowhere else.
//!
//! The protocol code asks these functions instead of deciding by itself. So this folder is the
//! safety argument of Raft, one sentence at a time: `table.rs` says for each rule what it protects
//! and what goes wrong without it, `checks.rs` holds the rules themselves, each a small function.
//!
//! Each rule can be switched off for one run, to show what it is good for. While all of them are
//! on, as in every real use, a check costs the test of one bit.

mod checks;
mod table;

pub use checks::LogPosition;
pub use table::{Rule, RuleInfo};

use std::fmt;

/// The set of rules that are in force.
/// By default, it is all of them.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Rules {
    /// One bit for each rule that is switched off.
    disabled_mask: u64,
}

impl Rules {
    /// All rules, as in every real use.
    pub const fn all() -> Rules {
        Rules { disabled_mask: 0 }
    }

    /// These rules, with one more switched off.
    #[must_use]
    pub const fn without(self, rule: Rule) -> Rules {
        Rules {
            disabled_mask: self.disabled_mask | 1 << rule as u8,
        }
    }

    /// Returns whether the rule is in force.
    pub const fn is_on(self, rule: Rule) -> bool {
        self.disabled_mask & (1 << rule as u8) == 0
    }

    /// Returns whether no rule is switched off.
    pub const fn all_on(self) -> bool {
        self.disabled_mask == 0
    }

    /// The rules that are switched off, in the order of the table.
    pub fn switched_off(self) -> impl Iterator<Item = Rule> {
        Rule::ALL.into_iter().filter(move |rule| !self.is_on(*rule))
    }
}

impl fmt::Debug for Rules {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.all_on() {
            return f.write_str("all");
        }
        f.write_str("all without ")?;
        f.debug_list().entries(self.switched_off()).finish()
    }
}
