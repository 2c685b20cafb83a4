//! Counts the oracle's checks by kind. A check is inconclusive if its experiment could not have refuted the claim, for
//! example because a timed fault ended first.

use std::collections::BTreeMap;

#[derive(Default)]
pub(crate) struct Coverage(BTreeMap<String, Counts>);

#[derive(Default)]
struct Counts {
    conclusive: usize,
    inconclusive: usize,
}

impl Coverage {
    pub(crate) fn record(&mut self, kind: &str, is_conclusive: bool) {
        let counts = self.0.entry(kind.to_owned()).or_default();
        counts.conclusive += usize::from(is_conclusive);
        counts.inconclusive += usize::from(!is_conclusive);
    }

    pub(crate) fn merge(&mut self, other: Coverage) {
        for (kind, added) in other.0 {
            let counts = self.0.entry(kind).or_default();
            counts.conclusive += added.conclusive;
            counts.inconclusive += added.inconclusive;
        }
    }

    /// Prints the inconclusive checks, and asserts that each recorded or `required` kind has a conclusive one.
    #[track_caller]
    pub(crate) fn assert_conclusive(mut self, required: &[&str]) {
        for kind in required {
            self.0.entry(kind.to_string()).or_default();
        }
        for (kind, counts) in self.0.iter().filter(|it| it.1.inconclusive > 0) {
            println!(
                "{kind}: {} conclusive, {} inconclusive",
                counts.conclusive, counts.inconclusive
            );
        }
        self.0.retain(|_, counts| counts.conclusive == 0);
        assert!(
            self.0.is_empty(),
            "no conclusive check of {:?}",
            self.0.keys()
        );
    }
}

#[test]
#[should_panic(expected = r#"no conclusive check of ["absent", "undecided"]"#)]
fn kind_without_a_conclusive_check_fails() {
    let (mut all, mut run) = (Coverage::default(), Coverage::default());
    all.record("decided", false);
    run.record("decided", true);
    run.record("undecided", false);
    all.merge(run);
    all.assert_conclusive(&["absent"]);
}
