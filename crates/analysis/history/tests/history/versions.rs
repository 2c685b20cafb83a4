//! Tests of versioned registers, as in Jepsen's etcd test. The checker's results must match a brute-force search.

use super::check_history;
use quorum_history::CheckOutcome;

/// A register operation. A read sets neither `cas_expected` nor `written_value`, a write sets only `written_value`, and
/// a compare-and-swap sets both.
#[derive(Clone, Copy, Debug)]
struct Operation {
    cas_expected: Option<u64>,
    written_value: Option<u64>,
    invoked_at: usize,
    /// The operation's response, or `None` if the operation is indeterminate.
    response: Option<Response>,
}

#[derive(Clone, Copy, Debug)]
struct Response {
    completed_at: usize,
    /// The register's version and value after the operation.
    register: Register,
}

/// The state of a versioned register. The default is a register that does not exist.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
struct Register {
    version: u64,
    value: Option<u64>,
}

/// Returns whether the `remaining` operations have a valid order, starting from the given register version and value.
/// Tries every order.
fn has_linearization(remaining: &[Operation], register: Register) -> bool {
    let first_return = remaining
        .iter()
        .filter_map(|op| Some(op.response?.completed_at))
        .min();
    let Some(first_return) = first_return else {
        return true;
    };
    remaining.iter().enumerate().any(|(index, op)| {
        let after = Register {
            version: register.version + u64::from(op.written_value.is_some()),
            value: op.written_value.or(register.value),
        };
        op.invoked_at < first_return
            && op
                .cas_expected
                .is_none_or(|from| Some(from) == register.value)
            && op
                .response
                .is_none_or(|response| response.register == after)
            && has_linearization(
                &[&remaining[..index], &remaining[index + 1..]].concat(),
                after,
            )
    })
}

struct Random(u64);

impl Random {
    fn int_below(&mut self, end: u64) -> u64 {
        self.0 = self
            .0
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % end
    }
}

/// Simulates clients of a faulty register, and returns the history as text and as operations. On average, one in
/// `wrong_one_in` completions corrupts the version, and one in `lost_one_in` is indeterminate.
fn generate_history(
    random: &mut Random,
    calls: usize,
    wrong_one_in: u64,
    lost_one_in: u64,
    mut state: Register,
) -> (String, Vec<Operation>) {
    let format_value =
        |value: Option<u64>| value.map_or("nil".to_owned(), |value| value.to_string());
    let line = |op: &Operation, kind: &str, version: Option<u64>, read: Option<u64>| {
        let (f, value) = match (op.cas_expected, op.written_value) {
            (Some(from), Some(to)) => ("cas", format!("[{from} {to}]")),
            (_, Some(to)) => ("write", to.to_string()),
            _ => ("read", format_value(read)),
        };
        format!(
            "{} :{kind} :{f} [k [{} {value}]]\n",
            op.invoked_at,
            format_value(version)
        )
    };
    let (mut lines, mut pending, mut completed) = (Vec::new(), Vec::new(), Vec::new());
    while lines.len() < 2 * calls || !pending.is_empty() {
        if lines.len() < 2 * calls
            && (pending.is_empty() || pending.len() < 5 && random.int_below(2) == 0)
        {
            let kind = random.int_below(3);
            let (from, to) = (
                (kind == 2).then(|| random.int_below(3)),
                (kind > 0).then(|| random.int_below(3)),
            );
            let operation = Operation {
                cas_expected: from,
                written_value: to,
                invoked_at: lines.len(),
                response: None,
            };
            lines.push(line(&operation, "invoke", None, None));
            pending.push(operation);
            continue;
        }
        let mut op = pending.swap_remove(random.int_below(pending.len() as u64) as usize);
        let (is_lost, fits) = (
            random.int_below(lost_one_in) == 0,
            op.cas_expected.is_none() || op.cas_expected == state.value,
        );
        if fits && op.written_value.is_some() && !(is_lost && random.int_below(3) == 0) {
            state = Register {
                version: state.version + 1,
                value: op.written_value,
            };
        }
        if state.version > 0 && random.int_below(wrong_one_in) == 0 {
            state.version = (state.version + random.int_below(4)).max(2) - 1;
        }
        if is_lost || !fits {
            lines.push(line(&op, if is_lost { "info" } else { "fail" }, None, None));
            completed.extend(is_lost.then_some(op));
            continue;
        }
        op.response = Some(Response {
            completed_at: lines.len(),
            register: state,
        });
        lines.push(line(
            &op,
            "ok",
            Some(state.version).filter(|version| *version > 0),
            state.value,
        ));
        completed.push(op);
    }
    (lines.concat(), completed)
}

#[test]
fn verdicts_match_brute_force() {
    let mut random = Random(1);
    let (mut linearizable, mut miscounted) = (0, 0);
    for round in 0..20_000 {
        let has_initial = round % 4 == 0;
        let state = if has_initial {
            Register {
                version: 5,
                value: Some(1),
            }
        } else {
            Register::default()
        };
        let (text, operations) = generate_history(&mut random, 7, 6, 2, state);
        if operations.iter().all(|o| o.response.is_none()) {
            continue;
        }
        let (expected, report) = if has_initial {
            (
                (1..30)
                    .any(|version| has_linearization(&operations, Register { version, ..state })),
                check_history(&text, &[("k", "1")]),
            )
        } else {
            (
                has_linearization(&operations, state),
                check_history(&text, &[]),
            )
        };
        let outcome = if expected {
            CheckOutcome::Linearizable
        } else {
            CheckOutcome::NotLinearizable
        };
        assert_eq!(
            report.outcome, outcome,
            "{has_initial}\n{text}{}",
            report.text
        );
        linearizable += u32::from(expected);
        miscounted += u32::from(report.text.contains("inconsistent versions"));
    }
    assert!(
        linearizable > 5_000 && miscounted > 200,
        "{linearizable} {miscounted}"
    );
}

#[test]
fn long_lossy_histories_finish_within_default_budget() {
    let mut random = Random(2);
    for (calls, lost_one_in) in [(200, 4), (300, 10), (5_000, 20)] {
        for _ in 0..10 {
            let (text, _) = generate_history(
                &mut random,
                calls,
                u64::MAX,
                lost_one_in,
                Register::default(),
            );
            assert_eq!(
                check_history(&text, &[]).outcome,
                CheckOutcome::Linearizable,
                "{calls}"
            );
        }
    }
}

#[test]
fn single_register_versions_need_no_key() {
    let text = "0 :invoke :write [nil 3]\n0 :ok :write [1 3]\n0 :invoke :cas [nil [3 3]]\n0 :ok :cas [2 [3 3]]\n0 :invoke :read [nil nil]\n0 :ok :read [2 3]\n";
    assert_eq!(
        check_history(text, &[]).text,
        "linearizable: 3 operations\n"
    );
    let stale = check_history(&text.replace("[2 3]", "[1 3]"), &[]);
    assert_eq!(stale.outcome, CheckOutcome::NotLinearizable);
    let hidden = check_history(&text.replace("[2 3]", "[nil 3]"), &[]);
    assert_eq!(hidden.outcome, CheckOutcome::Linearizable);
    assert!(hidden.text.contains("not checked"), "{}", hidden.text);
}
