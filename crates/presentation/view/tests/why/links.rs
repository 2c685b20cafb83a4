//! The links of answers lead to the moments that their sentences describe.

use super::*;
use quorum_chaos::{Case, Profile};
use quorum_raft::VoteRefusal;
use quorum_raft::rules::Rules;
use quorum_view::Span;
use quorum_view::inspector::why::{offers, why};

/// Random runs of five members, each at its end.
fn random_runs() -> impl Iterator<Item = Session> {
    let profiles = [
        Profile::Lossy,
        Profile::Partitions,
        Profile::Crashes,
        Profile::Everything,
    ];
    profiles.into_iter().zip(1..).map(|(profile, seed)| {
        let (members, events, rules) = (5, 2_000, Rules::all());
        let case = Case {
            seed,
            members,
            events,
            profile,
            rules,
        };
        quorum_chaos::play(&case, |_| ())
            .recording
            .replay()
            .unwrap()
    })
}

#[test]
fn linked_step_is_in_the_past_and_involves_a_member_that_the_sentence_names() {
    for mut session in random_runs() {
        for step in (0..session.end().step).step_by(97) {
            session.seek_step(step);
            let answers = offers(&session)
                .into_iter()
                .map(|offer| why(&session, offer.topic));
            for reason in answers.flat_map(|answer| answer.chain) {
                let Some(at) = reason.at else { continue };
                let sentence = Names::default().plain(&reason.sentence);
                assert!(at.step <= step, "{sentence}");
                let facts = session.trace().between(at.time, at.time.after(1));
                let facts: Vec<&TraceEvent> = facts.filter(|it| it.step == at.step).collect();
                let facts = format!("{facts:?}");
                let named: Vec<String> = { reason.sentence.iter() }
                    .filter_map(|span| match span {
                        Span::Member(id, _) => Some(format!("{id:?}")),
                        _ => None,
                    })
                    .collect();
                let is_involved = named.iter().any(|member| facts.contains(member));
                assert!(
                    named.is_empty() || is_involved || facts.contains("Acted"),
                    "{sentence}: {facts}"
                );
            }
        }
    }
}

#[test]
fn cause_of_a_refused_vote_precedes_the_refusal() {
    let mut own_votes = 0;
    for mut session in random_runs() {
        let trace: Vec<TraceEvent> = session.trace().iter().cloned().collect();
        for refused in &trace {
            let TraceEventKind::Learned {
                member,
                event:
                    Event::VoteRefused {
                        candidate, reason, ..
                    },
            } = refused.fact
            else {
                continue;
            };
            session.seek_step((refused.step + 200).min(session.end().step));
            let answer = why(&session, refused_vote(candidate, member, refused));
            // The chain ends with the refusal, or with a later repetition of it.
            let last = answer.chain.last().unwrap().at.unwrap().step;
            let causes = answer
                .chain
                .iter()
                .filter(|it| !Names::default().plain(&it.sentence).contains("is cut"));
            let mut causes = causes.filter_map(|it| it.at).skip(1);
            let is_down = session
                .world()
                .member(candidate)
                .unwrap()
                .server()
                .is_none();
            assert!(
                is_down || causes.all(|at| at.step <= last),
                "{:#?}",
                told(&answer)
            );
            if reason == (VoteRefusal::AlreadyVoted { vote: member }) && last == refused.step {
                links(
                    &session,
                    &answer,
                    &format!("infra{member} votes for itself"),
                );
                own_votes += 1;
            }
        }
    }
    assert!(own_votes > 0);
}
