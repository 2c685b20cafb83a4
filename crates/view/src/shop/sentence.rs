//! The sentence under the stage of a shop: what the customers get, and whether anybody can change that.

use super::{Tone, kubectl};
use quorum_cluster::shop::{Controllers, Shop, Worker};
use quorum_timeline::Session;
use quorum_words::{key, say, tell};

/// `None` without a shop, and until etcd has let it open.
pub(crate) fn sentence(session: &Session) -> Option<String> {
    let (world, shop) = (session.world(), session.world().shop()?);
    let can_change = world.takes_writes() && shop.controllers != Controllers::AreRefused;
    Some(match shop.controllers {
        Controllers::Open if can_change => say!("shop.opens").to_owned(),
        Controllers::Open => return None,
        _ if shop.workers.iter().all(|worker| !worker.runs) => say!("shop.no-worker").to_owned(),
        _ if can_change => with_etcd(&shop),
        _ => without_etcd(&shop, kubectl(session).tone == Tone::Failed),
    })
}

/// The names of the workers that lack pods which the others believe to be there, and that run or not.
fn lacking(shop: &Shop, runs: bool) -> Option<String> {
    let lacks = |worker: &&Worker| worker.runs == runs && worker.pods.iter().any(|pod| !pod.runs);
    let workers = shop.workers.iter().filter(lacks);
    let names: Vec<String> = workers.map(|worker| worker.client.to_string()).collect();
    (!names.is_empty()).then(|| names.join(", "))
}

fn without_etcd(shop: &Shop, kubectl_has_failed: bool) -> String {
    let key = match (lacking(shop, false), lacking(shop, true)) {
        (Some(workers), _) => return tell!("shop.nobody-replaces", workers = workers),
        (_, Some(workers)) => return tell!("shop.nobody-tells", workers = workers),
        _ if shop.served() == 0 => key!("shop.closed"),
        _ if kubectl_has_failed => key!("shop.kubectl-gives-up"),
        _ => key!("shop.still-sells"),
    };
    say(key).to_owned()
}

fn with_etcd(shop: &Shop) -> String {
    let (running, wanted) = (shop.running(), shop.wanted.unwrap_or(0));
    let key = match shop.controllers {
        Controllers::HearNothing => key!("shop.etcd-is-back"),
        Controllers::Wait(wait) if wait.replaces => {
            return tell!("shop.waits-to-replace", worker = wait.worker);
        }
        Controllers::Wait(wait) => return tell!("shop.waits-for-worker", worker = wait.worker),
        _ if running as u64 != wanted || shop.waiting() > 0 => {
            return tell!("shop.changes", n = running, wanted = wanted);
        }
        _ if wanted == 0 => key!("shop.none-wanted"),
        _ => match shop.pods().filter(|pod| pod.is_new).count() {
            0 if running == 1 => key!("shop.one-serves"),
            0 => return tell!("shop.all-serve", n = running),
            1 => key!("shop.one-is-new"),
            n => return tell!("shop.are-new", n = n),
        },
    };
    say(key).to_owned()
}
