//! The one-line form that writes, reads and deletes a key, below the latest answers.

mod answers;
mod form;

pub use crate::view::request_form::Verb;

use crate::cluster::{Action, OperationId};
use crate::sim::SimTime;
use crate::timeline::BranchId;
use crate::ui::pace::{Shared, memo};
use crate::ui::run::{Chunk, Effect, Goal, Run, Tool, ViewId};
use crate::view::playground::WriteTracker;
use crate::view::request_form::WriteStates;
use crate::view::request_form::{ResponseList, choose_client, request, request_error};
use crate::view::{OutcomeView, client_views};
use answers::AnswerList;
use form::Form;
use yew::prelude::*;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Message {
    /// The typed key has changed.
    Key(String),
    /// The typed value has changed.
    Value(String),
    /// Read from the member's own store, or not.
    ToggleLocal,
    /// Send the request that is typed.
    Send(Verb),
    /// Go to where this operation is answered, or fails.
    GoToAnswer(OperationId),
}

/// The form as it is filled in, and the latest answers.
#[derive(Debug)]
pub struct State {
    pub key: String,
    pub value: String,
    /// Whether reads are answered from the member's own store.
    pub local: bool,
    /// The latest operations.
    pub answers: Shared<ResponseList>,
    states: Shared<WriteStates>,
    /// The cached outcomes, with the run and the branch that they belong to.
    outcomes: (Option<(u64, BranchId)>, WriteTracker),
}

impl Default for State {
    fn default() -> State {
        State {
            key: "name".to_owned(),
            value: "joe".to_owned(),
            local: false,
            answers: Shared::default(),
            states: Shared::default(),
            outcomes: Default::default(),
        }
    }
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Core;

    fn update(&mut self, message: Message, run: &mut Run) {
        match message {
            Message::Key(text) => self.key = text,
            Message::Value(text) => self.value = text,
            Message::ToggleLocal => self.local = !self.local,
            Message::Send(verb) => self.send(verb, run),
            Message::GoToAnswer(operation) => go_to_answer(operation, run),
        }
    }

    fn refresh(&mut self, run: &Run) {
        let operations = run.session.operations();
        if !self.answers.is_up_to_date(operations) {
            self.answers = Shared::new(ResponseList::latest(operations));
        }
        let branch = Some((run.number, run.session.current_branch()));
        if self.outcomes.0 != branch {
            self.outcomes = (branch, WriteTracker::default());
        }
        // The playground has a list of its own.
        if run.key.is_none() {
            let states = WriteStates::new(&run.session, &mut self.outcomes.1);
            self.states.refresh(states);
        }
    }

    /// Keeps what is typed.
    fn reset(&mut self) {
        self.forget_words();
    }

    fn forget_words(&mut self) {
        self.answers = Shared::default();
    }
}

impl State {
    /// Fills the form with what a lesson asks for.
    pub fn fill(&mut self, key: String, value: String) {
        (self.key, self.value, self.local) = (key, value, false);
    }

    /// The present time, rounded down to half a second, while an answer is pending; otherwise 0. So the answers are not
    /// drawn again in every frame.
    fn pending_since(&self, now: SimTime) -> SimTime {
        const HALF_US: u64 = 500_000;
        let mut answers = self.answers.iter();
        let waits = answers.any(|answer| answer.operation.outcome == OutcomeView::Pending);
        SimTime(if waits { now.0 / HALF_US * HALF_US } else { 0 })
    }

    fn send(&self, verb: Verb, run: &mut Run) {
        let request = request(verb, &self.key, &self.value, self.local);
        if let Err(error) = request.validate() {
            run.notice = Some((ViewId::Write, request_error(error)));
            return run.ask(Effect::Focus("#key"));
        }
        let member = run.through;
        let action = Action::Request {
            client: choose_client(&client_views(&run.session), member),
            member,
            request,
        };
        run.try_action(action, ViewId::Write);
    }
}

/// Advances the run until an operation has ended, for at most as long as a client waits.
fn go_to_answer(operation: OperationId, run: &mut Run) {
    const LONGEST_US: u64 = 20_000_000;
    let latest = run.session.now().after(LONGEST_US);
    run.rush(Goal::Answer(operation, latest));
}

/// Renders the answers, and the form below them. `followed`: whether somebody can follow what happens.
/// `shows_states`: whether a write says how far the cluster has got with it, which its client cannot know.
pub fn view(state: &State, run: &Run, followed: bool, shows_states: bool) -> Html {
    html! {
        <>
            {memo(AnswerList {
                answers: state.answers.clone(),
                states: shows_states.then(|| state.states.clone()),
                followed,
                playing: run.playback.seems_to_play(),
                now: state.pending_since(run.session.now()),
                names: run.side_frame.names.clone(),
            })}
            {memo(Form {
                key: state.key.clone(),
                value: state.value.clone(),
                local: state.local,
                ids: run.side_frame.ids.clone(),
                names: run.side_frame.names.clone(),
                through: run.through,
                notice: run.notice_at(ViewId::Write),
            })}
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::WorldOptions;
    use crate::raft::NodeId;
    use crate::timeline::Session;

    fn page() -> (Run, State) {
        let mut session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        session.advance(1_000_000);
        let mut run = Run::new(session);
        run.refresh(0);
        (run, State::default())
    }

    fn outcomes(state: &State) -> Vec<OutcomeView> {
        let answers = state.answers.iter();
        answers
            .map(|answer| answer.operation.outcome.clone())
            .collect()
    }

    #[test]
    fn what_is_typed_is_sent_to_the_chosen_member_and_answered() {
        let (mut run, mut write) = page();
        run.talk_to(NodeId(2));
        write.update(Message::Value("ann".to_owned()), &mut run);
        write.update(Message::Send(Verb::Put), &mut run);
        write.refresh(&run);
        assert_eq!(outcomes(&write), [OutcomeView::Pending]);
        let answer = write.answers.iter().next().unwrap();
        assert_eq!(answer.member, NodeId(2));
        assert_eq!(answer.operation.command, "put name ann");
        run.session.advance(1_000_000);
        write.refresh(&run);
        assert_eq!(outcomes(&write), [OutcomeView::Done(vec!["OK".to_owned()])]);
    }

    #[test]
    fn who_waits_for_an_answer_that_does_not_come_can_go_to_its_end() {
        let (mut run, mut write) = page();
        for member in [1, 3] {
            let action = Action::Crash {
                member: NodeId(member),
            };
            assert!(run.try_action(action, ViewId::Stage));
        }
        run.talk_to(NodeId(2));
        write.update(Message::Send(Verb::Put), &mut run);
        write.refresh(&run);
        let id = write.answers.iter().next().unwrap().operation.id;
        write.update(Message::GoToAnswer(id), &mut run);
        write.refresh(&run);
        assert!(matches!(outcomes(&write)[..], [OutcomeView::Unknown(_)]));
    }

    #[test]
    fn a_request_without_a_key_is_refused_at_the_form() {
        let (mut run, mut write) = page();
        write.update(Message::Key(String::new()), &mut run);
        write.update(Message::Send(Verb::Get), &mut run);
        assert!(matches!(run.effects[..], [Effect::Focus("#key")]));
        assert!(run.notice_at(ViewId::Write).is_some());
        assert!(run.session.operations().is_empty());
        write.update(Message::Key("name".to_owned()), &mut run);
        write.update(Message::Send(Verb::Get), &mut run);
        assert_eq!(run.notice_at(ViewId::Write), None);
    }

    #[test]
    fn what_is_typed_stays_for_another_run_and_the_answers_do_not() {
        let (mut run, mut write) = page();
        write.update(Message::Key("colour".to_owned()), &mut run);
        write.update(Message::ToggleLocal, &mut run);
        write.update(Message::Send(Verb::Delete), &mut run);
        write.refresh(&run);
        write.reset();
        assert_eq!((&write.key[..], write.local), ("colour", true));
        assert_eq!(write.answers.iter().len(), 0);
    }
}
