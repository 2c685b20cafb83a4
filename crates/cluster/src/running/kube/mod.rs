//! The programs that live in a shop: a kubelet on each worker, and the controllers.
//!
//! Both write their lease again and again, read all objects once, and then watch them. If the member fails or does not
//! answer, they ask the API server anew, and go on with what they know. They draw no random numbers.

mod controllers;
mod kubelet;

pub(crate) use controllers::ControllerManager;
pub(crate) use kubelet::Kubelet;

use super::{Ask, ClientProgram, Link, Reply, RunTimer, Step};
use crate::call::{Answer, AnswerBody, Call, WatchCall, WatchRequest};
use crate::client::ClientError;
use crate::environment::Outside;
use crate::shop::{Objects, Times, keys, prefix_range};
use quorum_kv::{EventType, Request, ResponseBody, prefix_end};
use quorum_sim::SimTime;

/// The state of a kubelet, or of the controllers.
#[derive(Clone, Debug)]
pub(crate) struct Resident {
    pub role: Role,
    /// What it has read last.
    pub objects: Objects,
    pub times: Times,
    renewals: u64,
}

#[derive(Clone, Debug)]
pub(crate) enum Role {
    Kubelet(Kubelet),
    Controllers(ControllerManager),
}

/// What a resident waits for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::running) enum Kube {
    Lease,
    List,
    /// The end of a watch.
    Watch,
    /// A change that the controllers make.
    Change,
}

impl ClientProgram {
    /// Starts as a kubelet, or as the controllers. They write their lease now, then at `first_tick`, and regularly from then on.
    pub(crate) fn move_in(
        &mut self,
        out: &mut Outside,
        role: Role,
        times: Times,
        first_tick: SimTime,
    ) {
        self.resident = Some(Box::new(Resident {
            role,
            objects: Objects::default(),
            times,
            renewals: 0,
        }));
        self.add_connections(self.program.endpoints.clone());
        out.timer(first_tick, RunTimer::Tick);
        self.renew(out);
    }

    pub(super) fn tick(&mut self, out: &mut Outside) {
        let Some(resident) = &mut self.resident else {
            return;
        };
        let times = resident.times;
        let next = out.now.after(match &mut resident.role {
            Role::Kubelet(_) => times.worker_renews_us,
            Role::Controllers(controllers) => {
                controllers.check_lease(out.now, times);
                times.controllers_renew_us
            }
        });
        out.timer(next, RunTimer::Tick);
        let is_overdue =
            |ask: &Ask| !ask.created && out.now.since(ask.heard) >= times.worker_renews_us;
        if self.asks.iter().any(is_overdue) {
            self.hang_up(out, ClientError::DeadlineExceeded);
        }
        self.renew(out);
        self.look(out);
    }

    fn awaits(&self, what: Kube) -> bool {
        let is_it = |ask: &Ask| matches!(ask.step, Step::Kube(step) if step == what);
        self.asks.iter().any(is_it)
    }

    /// Says "I am alive", unless the last time has no answer yet.
    fn renew(&mut self, out: &mut Outside) {
        let is_under_way = self.awaits(Kube::Lease);
        let Some(resident) = self.resident.as_mut().filter(|_| !is_under_way) else {
            return;
        };
        resident.renewals += 1;
        let key = match resident.role {
            Role::Kubelet(_) => format!("{}{}", keys::NODE_LEASES, self.client),
            Role::Controllers(_) => keys::CONTROLLERS_LEASE.to_owned(),
        };
        let call = Call::Store(Request::put(key, resident.renewals.to_string()));
        self.ask(out, Step::Kube(Kube::Lease), call);
    }

    /// Gives up all questions. The next one may go to another member.
    fn hang_up(&mut self, out: &mut Outside, why: ClientError) {
        for ask in std::mem::take(&mut self.asks) {
            let why = if ask.created {
                ClientError::Canceled
            } else {
                why
            };
            self.give_up(out, &ask, why);
        }
        for connection in &mut self.connections {
            connection.state = Link::Idle;
        }
    }

    /// Goes on when a question is answered.
    pub(in crate::running) fn kube(&mut self, out: &mut Outside, step: Kube, result: Reply) {
        let is_refused = matches!(result, Err(ClientError::Refused(_)));
        if step == Kube::Watch || result.is_err() && !is_refused {
            return self.hang_up(out, ClientError::Canceled);
        }
        let Some(resident) = &mut self.resident else {
            return;
        };
        match (step, &mut resident.role, &result) {
            (Kube::Lease, Role::Controllers(controllers), _) => {
                controllers.renewed(out.now, resident.times, is_refused);
            }
            (Kube::Change, Role::Controllers(controllers), Ok(answer)) => {
                controllers.has_written(answer.revision());
            }
            (Kube::List, _, Ok(answer)) => self.listed(out, answer),
            _ => {}
        }
        if step == Kube::Lease && !self.awaits(Kube::List) && !self.awaits(Kube::Watch) {
            let call = Call::Store(prefix_range(keys::ALL));
            self.ask(out, Step::Kube(Kube::List), call);
        }
        // What was refused is tried again with the next tick.
        if !is_refused {
            self.look(out);
        }
    }

    /// Takes all objects, and watches them from there on.
    fn listed(&mut self, out: &mut Outside, answer: &Answer) {
        let body = answer.response().map(|response| &response.body);
        let (Some(resident), Some(ResponseBody::Range(range))) = (&mut self.resident, body) else {
            return;
        };
        resident.objects = Objects::of(&range.kvs, answer.revision());
        let prefixes: &[&'static str] = match &mut resident.role {
            Role::Kubelet(_) => &[keys::PODS, keys::ADDRESSES],
            Role::Controllers(controllers) => {
                controllers.has_written(answer.revision());
                &[keys::ALL]
            }
        };
        for prefix in prefixes {
            let request = WatchRequest {
                key: (*prefix).into(),
                range_end: prefix_end(prefix.as_bytes()),
                start_revision: answer.header.revision as i64 + 1,
                ..WatchRequest::default()
            };
            let call = Call::Watch(WatchCall {
                request,
                require_leader: false,
            });
            self.ask(out, Step::Kube(Kube::Watch), call);
        }
    }

    /// Handles a message of a watch.
    pub(in crate::running) fn objects_changed(&mut self, out: &mut Outside, answer: &Answer) {
        let (Some(resident), AnswerBody::Watch(part)) = (&mut self.resident, &answer.body) else {
            return;
        };
        for event in &part.events {
            let kv = &event.kv;
            let value = (event.kind != EventType::Delete).then_some(&kv.value[..]);
            resident.objects.note(&kv.key, value, kv.mod_revision);
        }
        self.look(out);
    }

    /// Does what follows from the objects, unless they are old.
    fn look(&mut self, out: &mut Outside) {
        let (is_current, is_writing) = (self.awaits(Kube::Watch), self.awaits(Kube::Change));
        let Some(resident) = self.resident.as_mut().filter(|_| is_current) else {
            return;
        };
        let objects = &resident.objects;
        match &mut resident.role {
            Role::Kubelet(kubelet) => {
                if kubelet.run_pods(objects, out.now) {
                    self.renew(out);
                }
            }
            Role::Controllers(_) if is_writing => {}
            Role::Controllers(controllers) => {
                if let Some(request) = controllers.next_change(objects, out.now, resident.times) {
                    self.ask(out, Step::Kube(Kube::Change), Call::Store(request));
                }
            }
        }
    }
}
