//! The rules of Raft, each of which protects a safety or liveness property.
//!
//! The protocol code calls this module wherever a rule applies, so the module doubles as Raft's safety argument.
//! `table.rs` lists the property that each rule protects and the failure that it prevents. `checks.rs` implements the
//! rules as small functions.
//!
//! Each rule can be disabled for a simulation run, to show why it is needed. In normal use all rules are enabled, and
//! looking one up costs a single bit test.

mod checks;
mod table;

pub use checks::LogPosition;
pub use table::{Rule, RuleInfo};

use std::fmt;

/// The set of enabled Raft rules. All are enabled by default. Disable one to see why Raft needs it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Rules {
    /// One bit for each disabled rule.
    disabled_mask: u64,
}

impl Rules {
    /// Returns the set with every rule enabled, which is correct Raft.
    pub const fn all() -> Rules {
        Rules { disabled_mask: 0 }
    }

    /// Returns a copy of this set with `rule` disabled.
    #[must_use]
    pub const fn without(self, rule: Rule) -> Rules {
        Rules {
            disabled_mask: self.disabled_mask | 1 << rule as u8,
        }
    }

    /// Returns a copy of this set with `rule` enabled.
    #[must_use]
    pub const fn with(self, rule: Rule) -> Rules {
        Rules {
            disabled_mask: self.disabled_mask & !(1 << rule as u8),
        }
    }

    /// Returns whether `rule` is enabled.
    pub const fn is_on(self, rule: Rule) -> bool {
        self.disabled_mask & (1 << rule as u8) == 0
    }

    /// Returns whether every rule is enabled.
    pub const fn all_on(self) -> bool {
        self.disabled_mask == 0
    }

    /// Returns the disabled rules, in the order of [`Rule::ALL`].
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
