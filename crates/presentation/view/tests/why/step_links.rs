//! Tests that each reason in a *Why?* explanation links to the simulation step that it describes.

use super::*;
use quorum_chaos::{Case, Profile};
use quorum_raft::VoteRefusal;
use quorum_raft::rules::Rules;
use quorum_view::TextSpan;
use quorum_view::inspector::why::{explain, suggest_questions};

/// Returns randomized five-member simulation runs, each with the playhead at its end.
fn random_runs() -> impl Iterator<Item = Session> {
    let profiles = [
        Profile::Lossy,
        Profile::Partitions,
        Profile::Crashes,
        Profile::Everything,
    ];
    profiles.into_iter().zip(1..).map(|(profile, seed)| {
        let (members, steps, rules) = (5, 2_000, Rules::all());
        let case = Case {
            seed,
            members,
            steps,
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
            let explanations = suggest_questions(&session)
                .into_iter()
                .map(|question| explain(&session, question.topic));
            for reason in explanations.flat_map(|why| why.reasons) {
                let Some(at) = reason.at else { continue };
                let text = Names::default().plain_text(&reason.text);
                assert!(at.step <= step, "{text}");
                let events = session.trace().between(at.time, at.time.after(1));
                let events: Vec<&TraceEvent> = events.filter(|e| e.step == at.step).collect();
                let events = format!("{events:?}");
                let named: Vec<String> = { reason.text.iter() }
                    .filter_map(|span| match span {
                        TextSpan::Member(id, _) => Some(format!("{id:?}")),
                        _ => None,
                    })
                    .collect();
                let is_involved = named.iter().any(|member| events.contains(member));
                assert!(
                    named.is_empty() || is_involved || events.contains("Acted"),
                    "{text}: {events}"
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
            let why = explain(&session, refusal_topic(candidate, member, refused));
            // The chain ends with the refusal, or with a later repetition of it.
            let last = why.reasons.last().unwrap().at.unwrap().step;
            let causes = why
                .reasons
                .iter()
                .filter(|r| !Names::default().plain_text(&r.text).contains("is cut"));
            let mut causes = causes.filter_map(|r| r.at).skip(1);
            let is_down = session
                .world()
                .member(candidate)
                .unwrap()
                .server()
                .is_none();
            assert!(
                is_down || causes.all(|at| at.step <= last),
                "{:#?}",
                reason_texts(&why)
            );
            if reason == (VoteRefusal::AlreadyVoted { vote: member }) && last == refused.step {
                linked_step(&session, &why, &format!("infra{member} votes for itself"));
                own_votes += 1;
            }
        }
    }
    assert!(own_votes > 0);
}
