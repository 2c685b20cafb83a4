//! A simulated student carries out each experiment, and does other things in between. The oracle checks each conclusion
//! against the members' own state. `QUORUM_NARRATOR_RUNS` sets the number of runs.

use super::coverage::Coverage;
use super::fork::Fork;
use super::random::{CheckedRun, playground_action, seeds};
use super::truth::*;
use crate::forms::commands::move_member_action;
use crate::guided::playground::experiments::{EXPERIMENTS, Experiment, ExperimentPrompt};
use crate::guided::playground::{
    CLIENT_IDS, ClientCommand, ClientSettings, TourHighlight, WriteTracker, crashed_members,
    new_cluster,
};
use crate::model::frame::TextSpan;
use crate::model::member_names::Names;
use crate::model::members::connected_groups;
use crate::test_support::listed_requests;
use crate::test_support::{Xorshift, send};
use crate::text::wording::labels::response_lines;
use quorum_cluster::{Action, ClientError, ClientId, Operation, Outcome, World};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::Session;

struct Student {
    session: Session,
    clients: ClientSettings,
    tracker: WriteTracker,
    is_paused: bool,
}

impl Student {
    fn new(experiment: &Experiment) -> Student {
        let session = experiment.new_session();
        Student {
            clients: ClientSettings::from_session(&session),
            session,
            tracker: WriteTracker::default(),
            is_paused: false,
        }
    }

    fn prompt(&mut self, experiment: &Experiment) -> ExperimentPrompt {
        self.clients
            .fail_over_clients(&CLIENT_IDS, self.session.world());
        let requests = listed_requests(&self.session, &mut self.tracker);
        experiment.prompt(&self.session, &requests, &self.clients, self.is_paused)
    }

    fn request(&mut self, client: ClientId, command: ClientCommand) -> Vec<Action> {
        self.clients
            .set_value(client, format!("s{}", self.session.operations().len()));
        let card = self.clients.card(client, &[]);
        card.check_endpoint(self.session.world()).unwrap();
        let request = command.to_request(&card.key, &card.input, card.letter());
        vec![Action::Request {
            client,
            member: card.via,
            request: request.unwrap(),
        }]
    }

    /// Does what a prompt says, which has to be possible. Returns `false` if it only says to wait.
    fn follow(&mut self, prompt: &ExperimentPrompt) -> bool {
        let (text, world) = (
            Names::default().plain_text(&prompt.text),
            self.session.world(),
        );
        let down = crashed_members(world);
        let restart = |member: &NodeId| Action::Restart { member: *member };
        for span in &prompt.text {
            match span {
                TextSpan::Code(key) => {
                    (0..2).for_each(|id| self.clients.set_key(ClientId(id), key.clone()))
                }
                TextSpan::Member(id, _) => self.clients.set_endpoint(ClientId(0), *id),
                TextSpan::Text(_) => {}
            }
        }
        let actions = match prompt.highlight {
            _ if prompt.button.is_some() => prompt.button.clone().unwrap().1,
            _ if text.contains("**Crash the leader**") => vec![Action::Crash {
                member: world.leader().unwrap().id(),
            }],
            _ if text.contains("**Restart** all") => down.iter().map(restart).collect(),
            _ if text.contains("3 | 3") => {
                let sides = connected_groups(world);
                let (from, to) = if sides.len() > 2 { (2, 0) } else { (0, 1) };
                vec![
                    move_member_action(world, sides[from][0], sides.get(to).map(|it| it[0]))
                        .unwrap(),
                ]
            }
            Some(TourHighlight::Power) => {
                let wanted = 1 + ["exactly one", "exactly two", "exactly three"]
                    .iter()
                    .position(|it| text.contains(it))
                    .unwrap();
                assert_ne!(down.len(), wanted);
                match running(world).first().filter(|_| down.len() < wanted) {
                    Some(&member) => vec![Action::Crash { member }],
                    None => vec![restart(&down[0])],
                }
            }
            Some(TourHighlight::Play) => {
                assert_eq!(text.contains("**Play**"), self.is_paused, "{text}");
                self.is_paused = !self.is_paused;
                Vec::new()
            }
            Some(TourHighlight::Write(client)) => self.request(client, ClientCommand::Write),
            Some(TourHighlight::Read(client)) => {
                let side = linked(world, self.clients.endpoint(client)).len();
                assert_eq!(side < 3, text.contains("minority"), "{text}");
                self.request(client, ClientCommand::Read)
            }
            Some(TourHighlight::SerializableRead(client)) => {
                self.request(client, ClientCommand::SerializableRead)
            }
            Some(TourHighlight::Endpoint(_)) => Vec::new(),
            _ => return false,
        };
        actions
            .into_iter()
            .for_each(|it| self.session.act(it).unwrap());
        true
    }
}

/// Carries out an experiment with up to `detours` random actions. Returns the run, the conclusion and the number of
/// instructions followed.
fn carry_out(
    experiment: &Experiment,
    seed: u64,
    mut detours: u64,
) -> (Session, Vec<TextSpan>, usize) {
    let (mut student, mut random, mut followed) =
        (Student::new(experiment), Xorshift::new(seed), 0);
    let mut last_text = Vec::new();
    loop {
        let prompt = student.prompt(experiment);
        assert!(
            student.session.now().0 < 90_000_000 && followed < 80,
            "{} {seed} is stuck at {prompt:?}",
            experiment.name
        );
        let is_new = std::mem::replace(&mut last_text, prompt.text.clone()) != prompt.text;
        if prompt.is_conclusion {
            return (student.session, prompt.text, followed);
        } else if prompt.needs_restart {
            student = Student::new(experiment);
        } else if detours > 0 && random.below(if is_new { 2 } else { 40 }) == 0 {
            detours -= 1;
            _ = playground_action(student.session.world(), &mut random)
                .map(|it| student.session.act(it));
            student
                .session
                .advance(random.pick(&[0, 5_000, 30_000, 300_000]).unwrap());
        } else if student.follow(&prompt) {
            followed += 1;
        } else {
            assert!(
                !student.is_paused && student.session.step(),
                "nothing happens at {prompt:?}"
            );
        }
    }
}

/// A finished experiment, with the engine's own record of it.
struct Evidence(CheckedRun);

impl Evidence {
    fn operations(&self) -> impl Iterator<Item = &Operation> {
        self.0.session.operations().iter()
    }

    fn puts(&self, value: &str) -> impl Iterator<Item = &Operation> {
        self.operations().filter(move |it| matches!(it.request(), Some(Request::Put(put)) if put.value == value.as_bytes()))
    }

    fn reads(&self, serializable: bool) -> impl Iterator<Item = &Operation> {
        self.operations().filter(move |it| matches!(it.request(), Some(Request::Range(it)) if it.serializable == serializable))
    }

    fn world_at(&self, time: SimTime) -> World {
        let mut past = self.0.session.clone();
        past.seek(time);
        past.world().clone()
    }

    /// Returns the number of members that a request's member reached throughout, and the number that were down.
    fn reach(&self, request: &Operation) -> Option<(usize, usize)> {
        let [start, end] = [request.called, SimTime(end_of(request)?.0 - 1)].map(|time| {
            let world = self.world_at(time);
            (
                linked(&world, request.member).len(),
                crashed_members(&world).len(),
            )
        });
        (start == end).then_some(start)
    }

    fn commit(&self, put: &Operation) -> Option<(u64, SimTime)> {
        self.0
            .truth
            .commits
            .iter()
            .find(|it| it.1.0 == put.id && self.is_stored(put))
            .map(|(index, (_, at))| (index.0, *at))
    }

    /// Returns whether a member crashed as the leader in the given period.
    fn has_leader_crash(&self, from: SimTime, to: SimTime) -> bool {
        self.0.session.past_actions().filter(|it| (from..=to).contains(&it.time)).any(|it| {
            matches!(it.action, Action::Crash { member } if self.0.truth.leaders.iter().any(|it| it.1 == member))
        })
    }

    fn commits_then_times_out(&self, values: [&str; 2], reach: [(usize, usize); 2]) -> bool {
        self.puts(values[0])
            .any(|it| self.commit(it).is_some() && self.reach(it) == Some(reach[0]))
            && self
                .puts(values[1])
                .any(|it| has_timed_out(it) && self.reach(it) == Some(reach[1]))
    }

    /// Returns the result of a read, which has to be in the store at the revision of its response.
    fn result(&self, read: &Operation) -> Option<String> {
        let (_, Outcome::Answered(answer)) = read.returned.as_ref()? else {
            return None;
        };
        let (store, value) = (
            newest_store(self.0.session.world()),
            response_lines(answer).pop(),
        );
        let versions = store
            .history(read.request()?.key()?)
            .filter(|it| it.mod_revision <= answer.revision());
        let stored = versions
            .max_by_key(|it| it.mod_revision)
            .filter(|it| it.version > 0);
        assert_eq!(
            stored.map(|it| &it.value[..]),
            value.as_ref().map(String::as_bytes)
        );
        Some(value.unwrap_or("no value".into()))
    }

    fn supports_race(&self, values: &[&str]) -> bool {
        let (first, second, winner) = match *values {
            [both] => (both, both, both),
            [second, first] => (first, second, second),
            [first, second, third] => (first, second, third),
            _ => return false,
        };
        let store = newest_store(self.0.session.world());
        self.puts(second).any(|later| {
            let key = later.request().unwrap().key().unwrap();
            let has_won = store.get(key).map_or(winner.starts_with("del "), |it| {
                it.value == winner.as_bytes()
            });
            has_won
                && self.puts(first).any(|earlier| {
                    later.client != earlier.client
                        && earlier.request().unwrap().key() == Some(key)
                        && Some(later.called) < end_of(earlier)
                        && self
                            .commit(earlier)
                            .is_some_and(|it| Some(it) < self.commit(later))
                })
        })
    }

    /// Returns whether the store's history has the value of a put.
    fn is_stored(&self, put: &Operation) -> bool {
        let Some(Request::Put(put)) = put.request() else {
            return false;
        };
        newest_store(self.0.session.world())
            .history(&put.key)
            .any(|it| it.value == put.value)
    }

    /// Returns whether a conclusion is true, given the values that it names.
    fn supports(&self, name: &str, values: &[&str], coverage: &mut Coverage) -> bool {
        let (a, b) = (values[0], values[values.len() - 1]);
        let session = &self.0.session;
        match name {
            "minority-read" => {
                let reads = |serializable, side| {
                    self.reads(serializable)
                        .filter(move |it| self.reach(it) == Some((side, 0)))
                };
                reads(false, 2).any(has_timed_out)
                    && reads(false, 2).all(|it| self.result(it).is_none())
                    && reads(true, 2).any(|late| {
                        self.result(late) == Some(a.into())
                            && reads(false, 3).any(|it| {
                                self.result(it) == Some(b.into()) && end_of(it) <= Some(late.called)
                            })
                    })
            }
            "race" => self.supports_race(values),
            "odd-split" => {
                let has_three_sides = |put: &Operation| {
                    let world = self.world_at(put.called);
                    let mut sizes =
                        Vec::from_iter(running(&world).iter().map(|id| linked(&world, *id).len()));
                    sizes.sort();
                    sizes == [1, 2, 2, 2, 2]
                };
                self.puts(a)
                    .any(|it| self.commit(it).is_some() && self.reach(it) == Some((3, 0)))
                    && self
                        .puts(b)
                        .any(|it| has_timed_out(it) && has_three_sides(it))
            }
            "mid-write" => {
                let is_lost = |it: &&Operation| {
                    !self.0.truth.appended.contains(&it.id)
                        && self.has_leader_crash(it.called, session.now())
                };
                let lost = self.puts(a).find(is_lost).unwrap();
                assert!(!self.is_stored(lost) || self.puts(a).count() > 1);
                coverage.record(
                    "mid-write: lost",
                    Fork::new(session.world(), &self.0.truth).assert_write_is_lost(lost.id),
                );
                self.puts(b).any(|it| {
                    self.commit(it)
                        .is_some_and(|(_, at)| self.has_leader_crash(it.called, at))
                })
            }
            "fault-tolerance" => self.commits_then_times_out([a, b], [(3, 2), (2, 3)]),
            "four-members" => self.commits_then_times_out([a, b], [(3, 1), (2, 2)]),
            "even-split" => self.commits_then_times_out([a, b], [(4, 0), (3, 0)]),
            "power-loss" => {
                let mut cuts = session.past_actions().filter(|action| {
                    let mut past = session.clone();
                    past.seek_step(action.step);
                    running(past.world()).is_empty()
                });
                cuts.any(|cut| {
                    self.puts(a).any(|put| {
                        let mut later = self.reads(false).filter(|it| {
                            it.called >= cut.time
                                && it.request().unwrap().key() == put.request().unwrap().key()
                        });
                        self.commit(put).is_some_and(|it| it.1 <= cut.time)
                            && later.any(|it| self.result(it) == Some(b.into()))
                    })
                })
            }
            other => panic!("add a check for the conclusion of {other}"),
        }
    }
}

fn end_of(request: &Operation) -> Option<SimTime> {
    request.returned.as_ref().map(|it| it.0)
}

fn has_timed_out(request: &Operation) -> bool {
    matches!(
        request.returned,
        Some((
            _,
            Outcome::Failed(ClientError::DeadlineExceeded | ClientError::RequestTimedOut)
        ))
    )
}

fn check_conclusion(name: &str, session: Session, text: &[TextSpan], coverage: &mut Coverage) {
    let values = Vec::from_iter(text.iter().filter_map(|span| match span {
        TextSpan::Code(value) => Some(&value[..]),
        TextSpan::Text(text) => (text == "no value").then_some(&text[..]),
        TextSpan::Member(..) => None,
    }));
    assert!(
        Evidence(CheckedRun::replay(session)).supports(name, &values, coverage),
        "{text:?}"
    );
    coverage.record(name, true);
}

#[test]
fn oracle_accepts_each_conclusion_whatever_the_student_does_in_between() {
    let (count, mut coverage) = (EXPERIMENTS.len() as u64, Coverage::default());
    for (seed, experiment) in seeds(4 * count, 4).zip(EXPERIMENTS.iter().cycle()) {
        println!("{} with seed {seed}", experiment.name);
        let (session, text, _) = carry_out(experiment, seed, seed / count % 4 * 3);
        check_conclusion(experiment.name, session, &text, &mut coverage);
    }
    coverage.assert_conclusive(&Vec::from_iter(EXPERIMENTS.iter().map(|it| it.name)));
}

#[test]
fn race_is_won_by_a_third_write_that_comes_later_in_the_log() {
    let race = Experiment::named("race").unwrap();
    for (third, winner) in [
        (Request::put("name", "kim"), "kim **won**"),
        (Request::delete("name"), "del name **won**"),
    ] {
        let mut student = Student::new(race);
        for (client, request) in [
            (0, Request::put("name", "ann")),
            (1, Request::put("name", "bob")),
            (1, third),
        ] {
            send(
                &mut student.session,
                client,
                student.clients.endpoint(ClientId(client)),
                request,
            );
            student.session.advance(3_000);
        }
        student.session.advance(200_000);
        let text = student.prompt(race).text;
        assert!(
            Names::default().plain_text(&text).contains(winner),
            "{text:?}"
        );
        check_conclusion("race", student.session, &text, &mut Coverage::default());
    }
}

#[test]
fn each_experiment_takes_at_most_four_instructions() {
    let counts = Vec::from_iter(EXPERIMENTS.iter().map(|it| carry_out(it, 0, 0).2));
    // The first instruction of `fault-tolerance` takes two power buttons.
    assert_eq!(counts, [3, 4, 4, 4 + 1, 4, 4, 4, 4]);
}

#[test]
fn three_members_tolerate_one_crash_as_the_experiment_with_four_says() {
    let mut session = new_cluster(3, Default::default());
    for (member, is_available) in [(NodeId(1), true), (NodeId(2), false)] {
        session.act(Action::Crash { member }).unwrap();
        session.advance(5_000_000);
        assert_eq!(session.world().is_write_available(), is_available);
    }
}
