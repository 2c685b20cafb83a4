//! The shop above the ring: its workers, the API server as a border, and the two that ask from below.

mod quiet;
mod sentence;

pub(crate) use quiet::{is_quiet, is_with_resident};
pub(crate) use sentence::sentence;

use crate::client::ANSWER_SHOWN_US;
use quorum_cluster::kubernetes::{Controllers, KubernetesStatus, Timings, Worker};
use quorum_cluster::{Action, ActionError, ClientError, ClientId, Operation, Outcome, World};
use quorum_sim::SimTime;
use quorum_timeline::Session;
use quorum_words::{Key, key, tr};

/// Everything that is drawn of a shop.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ShopView {
    pub workers: Vec<Worker>,
    /// What stands on the border.
    pub api_server: Status,
    /// What stands on the two cards, below their names.
    pub kubectl: Status,
    pub controllers: Status,
}

/// How something is, in a few words.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Status {
    pub text: String,
    pub tone: Tone,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tone {
    Well,
    /// It waits for etcd.
    Waits,
    Failed,
}

impl Tone {
    /// Its name in the style sheet.
    pub fn name(self) -> &'static str {
        match self {
            Tone::Well => "well",
            Tone::Waits => "waits",
            Tone::Failed => "failed",
        }
    }

    fn say(self, key: Key) -> Status {
        Status {
            text: tr(key).to_owned(),
            tone: self,
        }
    }
}

/// Opens a shop in a session that has just begun, and goes on until its customers are served. Nobody has to wait for that
/// then, and whoever wants to see it can go back.
///
/// # Errors
/// The session has a shop already.
pub fn open(session: &mut Session) -> Result<(), ActionError> {
    const PODS: u8 = 6;
    const MOST_STEPS: u64 = 20_000;
    session.act(Action::OpenShop {
        workers: 3,
        pods: PODS,
    })?;
    let is_open = |shop: KubernetesStatus| shop.serving_pods() == usize::from(PODS);
    // With some options it never is.
    let latest = session
        .now()
        .after(Timings::from_options(session.options()).replaced_us);
    while !session.world().kubernetes_status().is_some_and(is_open)
        && session.now() < latest
        && session.steps() < MOST_STEPS
    {
        session.step();
    }
    Ok(())
}

/// The shop at the playhead, if there is one.
pub fn shop_view(session: &Session) -> Option<ShopView> {
    let shop = session.world().kubernetes_status()?;
    Some(ShopView {
        api_server: api_server(session.world(), &shop),
        kubectl: kubectl(session),
        controllers: controllers(session.world(), &shop),
        workers: shop.workers,
    })
}

fn api_server(world: &World, shop: &KubernetesStatus) -> Status {
    if world
        .visible_members()
        .all(|member| member.server().is_none())
    {
        // Each control-plane machine has one.
        Tone::Waits.say(key!("shop.api-server-down"))
    } else if shop.controllers == Controllers::AreRefused {
        Tone::Waits.say(key!("shop.api-server-refused"))
    } else if world.is_write_available() {
        Tone::Well.say(key!("shop.api-server"))
    } else {
        Tone::Waits.say(key!("shop.api-server-waits"))
    }
}

fn controllers(world: &World, shop: &KubernetesStatus) -> Status {
    match shop.controllers {
        Controllers::AreRefused => Tone::Waits.say(key!("shop.cannot-write")),
        state if state == Controllers::HearNothing || !world.is_write_available() => {
            Tone::Waits.say(key!("shop.hear-nothing"))
        }
        Controllers::Wait(_) => Tone::Well.say(key!("shop.controllers-wait")),
        Controllers::Open => Tone::Well.say(key!("shop.controllers-open")),
        _ => Status {
            text: tr!("shop.see", n = shop.seen, wanted = shop.wanted.unwrap_or(0)),
            tone: Tone::Well,
        },
    }
}

fn kubectl(session: &Session) -> Status {
    match kubectl_command(session).map(|command| &command.returned) {
        None => Tone::Well.say(key!("shop.kubectl-idle")),
        Some(None) => Tone::Waits.say(key!("shop.kubectl-waits")),
        Some(Some((_, Outcome::Answered(_)))) => Tone::Well.say(key!("shop.kubectl-answered")),
        Some(Some((_, Outcome::Failed(error)))) => Tone::Failed.say(match error {
            ClientError::RequestTimedOut | ClientError::DeadlineExceeded => {
                key!("shop.kubectl-timed-out")
            }
            _ => key!("shop.kubectl-failed"),
        }),
    }
}

/// The request of kubectl, while it waits and shortly after it has ended.
fn kubectl_command(session: &Session) -> Option<&Operation> {
    in_sight(session).find(|operation| operation.client == ClientId::KUBECTL)
}

/// The requests that wait or have just ended, latest first.
fn in_sight(session: &Session) -> impl Iterator<Item = &Operation> {
    let (now, options) = (session.now(), session.options());
    let longest_us = options.request_timeout_us + options.client_timeout_us + ANSWER_SHOWN_US;
    let is_fresh = move |(at, _): &(SimTime, Outcome)| now.since(*at) <= ANSWER_SHOWN_US;
    let latest = session.operations().iter().rev();
    let latest = latest.take_while(move |operation| now.since(operation.called) <= longest_us);
    latest.filter(move |operation| operation.returned.as_ref().is_none_or(is_fresh))
}

/// Whether a client with a letter waits for an answer, or has just got one. Then the sentence is about that.
pub(crate) fn others_ask(session: &Session) -> bool {
    in_sight(session).any(|operation| !operation.client.is_kubernetes_client())
}

/// How long the controllers wait for a worker in all, in microseconds, if nothing else is going on.
pub fn idle_us(world: &World) -> Option<u64> {
    let Controllers::Wait(length_us) = world.kubernetes_status()?.controllers else {
        return None;
    };
    let is_asked = world.pending_operations().next().is_some() || world.programs().next().is_some();
    (world.is_write_available() && !is_asked).then_some(length_us)
}

/// How a worker is, for a screen reader and the inspector.
pub fn worker_words(worker: &Worker) -> String {
    let running = worker.pods.iter().filter(|pod| pod.runs).count();
    let waiting = worker
        .pods
        .iter()
        .filter(|pod| pod.is_dead_endpoint())
        .count();
    let name = worker.client;
    let state = match worker.runs {
        true => tr!("shop.worker-runs", worker = name, n = running),
        false => tr!("shop.worker-crashed", worker = name),
    };
    match waiting {
        0 => state,
        n => format!("{state} {}", tr!("shop.worker-waiting", n = n)),
    }
}
