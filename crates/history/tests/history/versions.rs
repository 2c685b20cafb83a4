//! Registers with versions, as in Jepsen's test of etcd: the verdicts are those of trying every order.

use super::judged;
use quorum_history::Outcome;

/// A read has no value to write, and a write none to compare.
#[derive(Clone, Copy, Debug)]
struct Operation {
    from: Option<u64>,
    to: Option<u64>,
    called: usize,
    /// When it returned, and the version and the value that it showed.
    answer: Option<(usize, u64, Option<u64>)>,
}

/// Whether some order of the operations that are left fits, from this version and value on.
fn has_order(left: &[Operation], version: u64, value: Option<u64>) -> bool {
    let first_return = left.iter().filter_map(|o| Some(o.answer?.0)).min();
    let Some(first_return) = first_return else {
        return true;
    };
    left.iter().enumerate().any(|(place, o)| {
        let after = (version + u64::from(o.to.is_some()), o.to.or(value));
        o.called < first_return
            && o.from.is_none_or(|from| Some(from) == value)
            && o.answer
                .is_none_or(|(_, version, value)| (version, value) == after)
            && has_order(
                &[&left[..place], &left[place + 1..]].concat(),
                after.0,
                after.1,
            )
    })
}

struct Random(u64);

impl Random {
    fn below(&mut self, end: u64) -> u64 {
        self.0 = self
            .0
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % end
    }
}

/// Clients of a register that is wrong once in `wrong` answers, and loses one in `lost`: the text, and the operations.
fn history(
    random: &mut Random,
    calls: usize,
    (wrong, lost): (u64, u64),
    mut state: (u64, Option<u64>),
) -> (String, Vec<Operation>) {
    let shown = |value: Option<u64>| value.map_or("nil".to_owned(), |value| value.to_string());
    let line = |o: &Operation, kind: &str, version: Option<u64>, read: Option<u64>| {
        let (f, value) = match (o.from, o.to) {
            (Some(from), Some(to)) => ("cas", format!("[{from} {to}]")),
            (_, Some(to)) => ("write", to.to_string()),
            _ => ("read", shown(read)),
        };
        format!(
            "{} :{kind} :{f} [k [{} {value}]]\n",
            o.called,
            shown(version)
        )
    };
    let (mut lines, mut open, mut ended) = (Vec::new(), Vec::new(), Vec::new());
    while lines.len() < 2 * calls || !open.is_empty() {
        if lines.len() < 2 * calls && (open.is_empty() || open.len() < 5 && random.below(2) == 0) {
            let kind = random.below(3);
            let (from, to) = (
                (kind == 2).then(|| random.below(3)),
                (kind > 0).then(|| random.below(3)),
            );
            let operation = Operation {
                from,
                to,
                called: lines.len(),
                answer: None,
            };
            lines.push(line(&operation, "invoke", None, None));
            open.push(operation);
            continue;
        }
        let mut o = open.swap_remove(random.below(open.len() as u64) as usize);
        let (is_lost, fits) = (
            random.below(lost) == 0,
            o.from.is_none() || o.from == state.1,
        );
        if fits && o.to.is_some() && !(is_lost && random.below(3) == 0) {
            state = (state.0 + 1, o.to);
        }
        if state.0 > 0 && random.below(wrong) == 0 {
            state.0 = (state.0 + random.below(4)).max(2) - 1;
        }
        if is_lost || !fits {
            lines.push(line(&o, if is_lost { "info" } else { "fail" }, None, None));
            ended.extend(is_lost.then_some(o));
            continue;
        }
        o.answer = Some((lines.len(), state.0, state.1));
        lines.push(line(
            &o,
            "ok",
            Some(state.0).filter(|version| *version > 0),
            state.1,
        ));
        ended.push(o);
    }
    (lines.concat(), ended)
}

#[test]
fn verdicts_are_those_of_trying_every_order() {
    let mut random = Random(1);
    let (mut good, mut miscounted) = (0, 0);
    for round in 0..20_000 {
        let has_initial = round % 4 == 0;
        let state = if has_initial { (5, Some(1)) } else { (0, None) };
        let (text, operations) = history(&mut random, 7, (6, 2), state);
        if operations.iter().all(|o| o.answer.is_none()) {
            continue;
        }
        let (expected, report) = match has_initial {
            true => (
                (1..30).any(|version| has_order(&operations, version, Some(1))),
                judged(&text, &[("k", "1")]),
            ),
            false => (has_order(&operations, 0, None), judged(&text, &[])),
        };
        let outcome = if expected {
            Outcome::Linearizable
        } else {
            Outcome::NotLinearizable
        };
        assert_eq!(
            report.outcome, outcome,
            "{has_initial}\n{text}{}",
            report.text
        );
        good += u32::from(expected);
        miscounted += u32::from(report.text.contains("inconsistent versions"));
    }
    assert!(good > 5_000 && miscounted > 200, "{good} {miscounted}");
}

#[test]
fn long_histories_with_many_lost_answers_are_judged_within_the_usual_budget() {
    let mut random = Random(2);
    for (calls, lost) in [(200, 4), (300, 10), (5_000, 20)] {
        for _ in 0..10 {
            let (text, _) = history(&mut random, calls, (u64::MAX, lost), (0, None));
            assert_eq!(judged(&text, &[]).outcome, Outcome::Linearizable, "{calls}");
        }
    }
}

#[test]
fn the_history_of_one_key_has_versions_without_a_key() {
    let text = "0 :invoke :write [nil 3]\n0 :ok :write [1 3]\n0 :invoke :cas [nil [3 3]]\n0 :ok :cas [2 [3 3]]\n0 :invoke :read [nil nil]\n0 :ok :read [2 3]\n";
    assert_eq!(judged(text, &[]).text, "linearizable: 3 operations\n");
    let stale = judged(&text.replace("[2 3]", "[1 3]"), &[]);
    assert_eq!(stale.outcome, Outcome::NotLinearizable);
    let hidden = judged(&text.replace("[2 3]", "[nil 3]"), &[]);
    assert_eq!(hidden.outcome, Outcome::Linearizable);
    assert!(hidden.text.contains("not checked"), "{}", hidden.text);
}
