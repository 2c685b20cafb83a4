//! Questions of a program: sent over any connection that is ready, and asked again where that does
//! no harm.

use super::{ClientProgram, Link, Reply, RunTimer, Step};
use crate::call::Call;
use crate::client::{ClientError, OperationId, Outcome};
use crate::environment::Outside;
use crate::program::Question;
use crate::retry::{Attempt, Attempts, in_turn, is_safe};
use crate::trace::{Fact, Packet, Upstream};
use quorum_base::Behaviour;
use quorum_sim::SimTime;
use std::sync::Arc;

/// A question of a program, with the state of its latest attempt.
#[derive(Clone, Debug, Default)]
pub(super) struct Ask {
    pub number: u64,
    /// What happens with the answer.
    pub step: Step,
    pub call: Call,
    pub to: To,
    /// The operation, while the question is under way.
    pub operation: Option<OperationId>,
    /// The operation of the latest attempt, also after it has failed.
    pub latest: Option<OperationId>,
    /// The operation of the attempt before the latest.
    pub previous: Option<OperationId>,
    /// The connection over which it was sent.
    pub over: usize,
    pub attempts: Attempts,
    /// Whether the question waits before it is sent again.
    pub resting: bool,
    /// How many messages of the stream have arrived.
    pub parts: u64,
    /// When the member was last heard on this stream.
    pub heard: SimTime,
    /// For a watch: the first revision that was not received yet.
    pub next_revision: i64,
    /// For a watch: whether it was set up before.
    pub created: bool,
    /// For a stream: whether a timer checks that the member is still there.
    pub pinging: bool,
}

/// The connections over which a question may be sent.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) enum To {
    #[default]
    Any,
    One(usize),
}

impl ClientProgram {
    /// Asks any endpoint, for as long as it takes.
    pub(super) fn ask(&mut self, out: &mut Outside, step: Step, call: Call) {
        self.ask_until(out, step, call, To::Any, None);
    }

    /// Asks until the time of the whole command is over.
    pub(super) fn ask_in_time(&mut self, out: &mut Outside, step: Step, call: Call, to: To) {
        self.ask_until(out, step, call, to, Some(self.deadline()));
    }

    pub(super) fn ask_until(
        &mut self,
        out: &mut Outside,
        step: Step,
        call: Call,
        to: To,
        deadline: Option<SimTime>,
    ) {
        self.next += 1;
        let number = self.next;
        if let Some(deadline) = deadline {
            out.timer(deadline, RunTimer::Deadline(number));
        }
        self.asks.push(Ask {
            number,
            step,
            call,
            to,
            ..Ask::default()
        });
        self.send_waiting(out);
    }

    /// Looks up `operation`, if it is the latest attempt of an open question.
    pub(crate) fn attempt(&self, operation: OperationId) -> Option<Attempt> {
        let ask = self.asks.iter().find(|ask| ask.latest == Some(operation))?;
        let previous = ask.previous;
        Some(Attempt { previous })
    }

    pub(super) fn place_of(&self, number: u64) -> Option<usize> {
        self.asks.iter().position(|ask| ask.number == number)
    }

    /// Sends the questions that wait for a connection, if one is ready.
    pub(super) fn send_waiting(&mut self, out: &mut Outside) {
        let numbers: Vec<u64> = self.asks.iter().map(|ask| ask.number).collect();
        for number in numbers {
            if let Some(place) = self.place_of(number)
                && self.asks[place].operation.is_none()
                && !self.asks[place].resting
            {
                self.send(out, place);
            }
        }
    }

    fn send(&mut self, out: &mut Outside, place: usize) {
        let ask = &self.asks[place];
        let wanted: Vec<usize> = match ask.to {
            To::One(connection) => vec![connection],
            To::Any => {
                // The next attempt goes to the next endpoint.
                let count = self.program.endpoints.len().min(self.connections.len());
                in_turn(ask.attempts.count(), count).collect()
            }
        };
        let ready = |place: &usize| self.connections[*place].state == Link::Ready;
        let Some(over) = wanted.iter().copied().find(ready) else {
            for connection in wanted {
                if self.connections[connection].state == Link::Idle {
                    self.connect(out, connection);
                }
            }
            return;
        };
        let Some(member) = self.connections[over].member else {
            return;
        };
        let operation = out.environment.next_operation();
        let ask = &mut self.asks[place];
        (ask.operation, ask.over) = (Some(operation), over);
        ask.previous = ask.latest.replace(operation);
        (ask.parts, ask.heard) = (0, out.now);
        ask.attempts.add();
        let call = Arc::new(ask.call.clone());
        let question = Question {
            run: out.run,
            number: ask.number,
        };
        out.environment.note(Fact::Called {
            operation,
            client: self.client,
            member,
            call: call.clone(),
            question: Some(question),
        });
        let caller = self.caller.clone();
        let packet = Packet::Request {
            operation,
            call,
            caller,
        };
        out.send(member, packet);
        self.listen(out, place);
    }

    /// Handles the answer to an operation.
    pub fn response(&mut self, out: &mut Outside, operation: OperationId, result: Reply) {
        let under_way = |ask: &Ask| ask.operation == Some(operation);
        let Some(place) = self.asks.iter().position(under_way) else {
            return;
        };
        let outcome = match &result {
            Ok(answer) => Outcome::Answered(Arc::new(answer.clone())),
            Err(error) => Outcome::Failed(*error),
        };
        out.returned(operation, outcome);
        self.asks[place].operation = None;
        match result {
            Err(error) if self.may_retry(out.behaviour, place, error) => {
                self.retry(out, place, error)
            }
            result => {
                let ask = self.asks.remove(place);
                self.done(out, ask, result);
            }
        }
    }

    /// Returns whether a question is asked again after this error. As clientv3 does, the program
    /// asks again if the server says that it could not answer, and if that does no harm: the call
    /// reads, or it was certainly not carried out.
    fn may_retry(&self, behaviour: Behaviour, place: usize, error: ClientError) -> bool {
        let ask = &self.asks[place];
        // The API server passes errors on. The programs of a shop begin anew by themselves.
        if self.is_v2() || self.client.is_of_shop() || !ask.attempts.may_go_on() {
            return false;
        }
        let again = matches!(ask.step, Step::LogIn { again: true });
        let again = again && behaviour.clients_retry_like_etcd();
        let repeatable = again || ask.call.may_be_repeated(behaviour);
        let keeps_once = matches!(
            (&ask.step, &ask.call),
            (Step::Last, Call::LeaseKeepAlive(_))
        );
        match error {
            error if error.is_old_token() => self.program.user.is_some(),
            ClientError::ConnectionLost | ClientError::ConnectionRefused => {
                is_safe(error, repeatable)
            }
            // `lease keep-alive --once` takes the first answer of a member, whatever it is.
            _ if keeps_once && behaviour.first_keep_alive_has_timeout() => false,
            // The member waited for a leader until its own time limit: nothing was proposed.
            ClientError::DeadlineExceeded => true,
            ClientError::NoLeader if matches!(ask.step, Step::Watch(_)) => false,
            // Another endpoint may be no learner.
            ClientError::NotSupportedForLearner if behaviour.clients_retry_like_etcd() => {
                ask.to == To::Any && self.program.endpoints.len() > 1
            }
            error => is_safe(error, repeatable),
        }
    }

    fn retry(&mut self, out: &mut Outside, place: usize, error: ClientError) {
        self.resume(place);
        // The client asks for a new token whenever it opens a stream.
        let opens = matches!(self.asks[place].call, Call::Watch(_))
            && out.behaviour.clients_retry_like_etcd();
        if error.is_old_token() || opens && self.program.user.is_some() {
            self.asks[place].resting = true;
            return self.log_in(out, true);
        }
        let ask = &mut self.asks[place];
        match ask.attempts.rest_us(self.program.endpoints.len()) {
            Some(rest) => {
                ask.resting = true;
                out.timer(out.now.after(rest), RunTimer::Again(ask.number));
            }
            None => self.send_waiting(out),
        }
    }

    /// Ends a question that has reached its time limit.
    pub(super) fn out_of_time(&mut self, out: &mut Outside, number: u64) {
        let Some(place) = self.place_of(number) else {
            return;
        };
        let ask = self.asks.remove(place);
        self.give_up(out, &ask, ClientError::DeadlineExceeded);
        self.done(out, ask, Err(ClientError::DeadlineExceeded));
    }

    /// Ends an operation whose answer is not needed any more. What the member has not proposed yet, it never will.
    pub(super) fn give_up(&self, out: &mut Outside, ask: &Ask, error: ClientError) {
        if let Some(operation) = ask.operation {
            self.tell(out, ask, Upstream::Cancel);
            out.returned(operation, Outcome::Failed(error));
        }
    }
}
