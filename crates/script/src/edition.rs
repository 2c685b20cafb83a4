//! By which rules a script plays that names no edition.

use super::runner::{Runner, Verdict};
use super::syntax::Script;
use super::token::{TokenKind, tokens};
use quorum_cluster::EDITION;

/// The edition of scripts before they could name one.
const FIRST: u64 = 1;

impl Script {
    /// The editions before today's, newest first, that may explain why the story of a script fails. There are none if the
    /// script names its edition. `text` is what the script was read from.
    pub fn older_editions(&self, text: &str) -> impl Iterator<Item = u64> + use<> {
        let start = text.lines().nth(self.start.line.saturating_sub(1));
        let words = tokens(self.start.line, start.unwrap_or_default()).unwrap_or_default();
        let is_named =
            |word: &TokenKind| matches!(word, TokenKind::Word(word) if word == "edition");
        let names_one = words.iter().any(|token| is_named(&token.kind));
        (FIRST..EDITION).rev().filter(move |_| !names_one)
    }

    /// Chooses the rules for a script that names no edition: today's, unless its story succeeds by older ones only.
    /// Returns the edition if it is an older one.
    pub fn settle_edition(&mut self, text: &str) -> Option<u64> {
        let succeeds = |edition: u64| {
            let mut script = self.clone();
            script.start.options.edition = edition;
            let session = script.session(None);
            session
                .is_ok_and(|mut session| Runner::new(script).run(&mut session) == Verdict::Passed)
        };
        let mut older = self.older_editions(text).peekable();
        older.peek()?;
        if succeeds(EDITION) {
            return None;
        }
        let edition = older.find(|edition| succeeds(*edition))?;
        self.start.options.edition = edition;
        Some(edition)
    }
}

/// What to write into a script that succeeds by the rules of an older edition only.
pub fn edition_advice(edition: u64) -> String {
    format!(
        "this passes only in an older edition; to pin it, add `edition {edition}` to the `start` options: with edition {edition}"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Before edition 2, a member with an empty disk started as if nothing had happened.
    const WIPED: &str = "start 3 members
wait until leader
let one be follower:1
crash one
wipe one
restart one
expect one is running";

    fn read(text: &str) -> Script {
        Script::parse(text).unwrap_or_else(|errors| panic!("{errors}"))
    }

    #[test]
    fn a_script_plays_by_todays_rules_unless_it_needs_older_ones() {
        let mut script = read(WIPED);
        assert_eq!(script.start.options.edition, EDITION);
        assert_eq!(script.settle_edition(WIPED), Some(1));
        assert_eq!(script.start.options.edition, 1);

        let today = WIPED.replace("is running", "is crashed");
        let mut script = read(&today);
        assert_eq!(script.settle_edition(&today), None);
        assert_eq!(script.start.options.edition, EDITION);
    }

    #[test]
    fn a_script_that_names_its_edition_keeps_it() {
        let named = WIPED.replace("members\n", &format!("members with edition {EDITION}\n"));
        assert_eq!(read(&named).settle_edition(&named), None);
    }

    #[test]
    fn a_script_that_always_fails_fails_by_todays_rules() {
        let fails = WIPED.replace("one is running", "none is running");
        let mut script = read(&fails);
        assert_eq!(script.settle_edition(&fails), None);
        assert_eq!(script.start.options.edition, EDITION);
    }
}
