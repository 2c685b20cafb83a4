//! Property tests of the linearizability checker: it accepts histories of a real register, and agrees with brute force
//! on mutated ones.

use super::brute_force::is_linearizable;
use bytes::Bytes;
use proptest::prelude::*;
use quorum_check::linear::{BUDGET, Operation, Verdict, check_linearizable};
use quorum_check::spec::{Compare, Input, ObservedRecord, Output, Relation, Reply, Span, Target};

#[derive(Clone, Copy, Debug)]
enum RegisterOp {
    Read,
    Write(u8),
    Cas(Option<u8>, u8),
}

/// A client operation to simulate. `times` holds the relative times of its invocation, effect and completion.
#[derive(Clone, Debug)]
struct PlannedOp {
    op: RegisterOp,
    is_response_lost: bool,
    times: [u16; 3],
}

fn arb_ops(max_len: usize) -> impl Strategy<Value = Vec<PlannedOp>> {
    let op = prop_oneof![
        Just(RegisterOp::Read),
        (0..4u8).prop_map(RegisterOp::Write),
        (prop::option::of(0..4u8), 0..4u8).prop_map(|(from, to)| RegisterOp::Cas(from, to)),
    ];
    let plan = (op, prop::bool::weighted(0.2), any::<[u16; 3]>());
    let plan = plan.prop_map(|(op, is_response_lost, mut times)| {
        times.sort_unstable();
        PlannedOp {
            op,
            is_response_lost,
            times,
        }
    });
    prop::collection::vec(plan, 1..=max_len)
}

fn encode_value(value: u8) -> Bytes {
    value.to_string().into()
}

fn to_input(op: RegisterOp) -> Input {
    let key = Bytes::from_static(b"x");
    let put = |to| Input::Put {
        key: key.clone(),
        value: Some(encode_value(to)),
        lease: Some(0),
    };
    match op {
        RegisterOp::Read => Input::Get {
            span: Span::key(&key),
            limit: 0,
            filtered: false,
        },
        RegisterOp::Write(to) => put(to),
        RegisterOp::Cas(from, to) => Input::Txn {
            compare: vec![Compare {
                span: Span::key(&key),
                relation: Relation::Equal,
                target: from.map_or(Target::Created(0), |from| Target::Value(encode_value(from))),
            }],
            then: vec![put(to)],
            otherwise: Vec::new(),
        },
    }
}

fn read_output(register: Option<u8>) -> Output {
    let seen = |register| ObservedRecord {
        value: Some(encode_value(register)),
        ..ObservedRecord::default()
    };
    let record = register.map(|value| (Bytes::from_static(b"x"), seen(value)));
    Output::Got {
        records: record.into_iter().collect(),
        count: None,
    }
}

/// Applies each planned operation to a register at its effect time, and returns the history that the clients observe.
fn simulate_register(plans: &[PlannedOp]) -> Vec<Operation> {
    // Sort all invocations, effects and completions, so that each gets a unique time.
    let mut events: Vec<(u16, usize, usize)> = Vec::new();
    for (client, plan) in plans.iter().enumerate() {
        for (phase, at) in plan.times.into_iter().enumerate() {
            events.push((at, client, phase));
        }
    }
    events.sort_unstable();
    let mut times = vec![[0u64; 3]; plans.len()];
    let mut register = None;
    let mut outputs = vec![None; plans.len()];
    for (time, (_, client, phase)) in (1..).zip(events) {
        times[client][phase] = time;
        if phase != 1 {
            continue;
        }
        outputs[client] = Some(match plans[client].op {
            RegisterOp::Read => read_output(register),
            RegisterOp::Write(to) => {
                register = Some(to);
                Output::Put { before: None }
            }
            RegisterOp::Cas(from, to) => {
                let succeeded = register == from;
                if succeeded {
                    register = Some(to);
                }
                Output::Txn {
                    succeeded,
                    outputs: None,
                }
            }
        });
    }
    let mut history = Vec::new();
    for (client, plan) in plans.iter().enumerate() {
        let (id, [called, _, returned]) = (client as u64, times[client]);
        let input = to_input(plan.op);
        if plan.is_response_lost {
            history.extend(Operation::indeterminate_alternatives(id, input, called));
        } else {
            history.push(Operation {
                id,
                input,
                reply: Reply {
                    revision: None,
                    output: outputs[client].clone(),
                },
                called,
                returned: Some(returned),
            });
        }
    }
    history.sort_by_key(|operation| operation.called);
    history
}

/// Changes one response: a read now returns `to`, and a compare-and-swap reports the opposite result.
fn mutate_response(history: &mut [Operation], index: usize, to: Option<u8>) {
    let index = index % history.len();
    match &mut history[index].reply.output {
        Some(output @ Output::Got { .. }) => *output = read_output(to),
        Some(Output::Txn { succeeded, .. }) if history[index].returned.is_some() => {
            *succeeded = !*succeeded;
        }
        _ => {}
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(3000))]

    #[test]
    fn real_register_histories_are_linearizable(plans in arb_ops(12)) {
        prop_assert_eq!(check_linearizable(&simulate_register(&plans), BUDGET), Verdict::Linearizable);
    }

    #[test]
    fn checker_agrees_with_brute_force_on_mutated_histories(
        plans in arb_ops(7),
        changes in prop::collection::vec((any::<usize>(), prop::option::of(0..4u8)), 1..3),
    ) {
        let mut history = simulate_register(&plans);
        prop_assume!(!history.is_empty());
        for (index, to) in changes {
            mutate_response(&mut history, index, to);
        }
        let verdict = check_linearizable(&history, BUDGET);
        prop_assert_eq!(verdict == Verdict::Linearizable, is_linearizable(&history));
        if let Verdict::NotLinearizable(contradiction) = verdict {
            // The reported operations must contradict each other even if all others are indeterminate.
            let core: Vec<Operation> = history
                .iter()
                .flat_map(|operation| {
                    if operation.returned.is_none() || contradiction.operations.contains(&operation.id) {
                        vec![operation.clone()]
                    } else {
                        Operation::indeterminate_alternatives(operation.id, operation.input.clone(), operation.called)
                    }
                })
                .collect();
            prop_assert!(!is_linearizable(&core));
            prop_assert!(!contradiction.operations.is_empty());
        }
    }
}
