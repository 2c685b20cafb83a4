//! Checks what the tour's prompts say about the cluster while the user ignores them.

use super::coverage::Coverage;
use super::fork::Fork;
use super::random::{playground_action, seeds, write_or_fault};
use super::truth::*;
use crate::guided::playground::{CLIENT_IDS, ClientSettings, KEY, Tour, WriteTracker, new_cluster};
use crate::model::frame::TextSpan;
use crate::model::member_names::Names;
use crate::model::replication::ReplicationView;
use crate::test_support::Xorshift;
use crate::test_support::listed_requests;
use quorum_cluster::Action;
use quorum_raft::{NodeId, Role};
use quorum_timeline::Session;
use quorum_words::{Language, catalogue_entries};

/// Returns the keys and texts of all prompts. `tour.retry` repeats the claim `CanRetry`.
fn prompts() -> Vec<(&'static str, &'static str)> {
    let labels = ["title", "progress", "again", "experiments", "retry"];
    let entries = catalogue_entries(Language::English.file());
    entries
        .filter_map(|(key, text)| Some((key.strip_prefix("tour.")?, text)))
        .filter(|it| !labels.contains(&it.0))
        .collect()
}

struct Visit {
    session: Session,
    clients: ClientSettings,
    /// The members that were leaders when they crashed, and are still down.
    old_leaders: Ids,
    /// The cluster's revision at each crash of a leader.
    crash_revisions: Vec<u64>,
}

impl Visit {
    fn act(&mut self, action: Action) {
        let world = self.session.world();
        match action {
            Action::Crash { member }
                if nodes(world).any(|it| (it.id(), it.role()) == (member, Role::Leader)) =>
            {
                self.old_leaders.insert(member);
                self.crash_revisions.push(newest_store(world).revision().0);
            }
            Action::Restart { member } => _ = self.old_leaders.remove(&member),
            Action::Request { client, member, .. } => self.clients.set_endpoint(client, member),
            _ => {}
        }
        _ = self.session.act(action);
        self.clients
            .fail_over_clients(&CLIENT_IDS, self.session.world());
    }

    /// Returns whether a prompt is true. `value` and `via` are the value and the client's member that it names.
    fn supports(&self, prompt: &str, value: &str, via: NodeId) -> bool {
        let world = self.session.world();
        let up = running(world);
        let side = |id| {
            if up.contains(&id) {
                linked(world, id)
            } else {
                Ids::new()
            }
        };
        let has_leader = |id| {
            side(id)
                .iter()
                .any(|it| node(world, *it).role() == Role::Leader)
        };
        let client_sides = CLIENT_IDS.map(|it| side(self.clients.endpoint(it)).len());
        let is_split = (2..=5).any(|id| !world.connected(NodeId(1), NodeId(id)));
        let has_quorum = up.iter().any(|id| side(*id).len() >= 3);
        let (key, value) = value.split_once(" = ").unwrap_or((KEY, value));
        let written_at = || {
            newest_store(world)
                .get(key.as_bytes())
                .filter(|it| it.value == value.as_bytes())
                .map(|it| it.mod_revision.0)
        };
        let has_survived =
            || written_at().is_some_and(|at| self.crash_revisions.iter().any(|crash| at <= *crash));
        let elects = || {
            let fork = Fork::new(world, &Truth::default());
            let term = nodes(world)
                .filter(|it| it.role() == Role::Leader && side(it.id()).len() >= 3)
                .map(|it| it.term())
                .max();
            fork.assert_eventually(10, |it| {
                nodes(&it.world).any(|it| {
                    it.role() == Role::Leader && side(it.id()).len() >= 3 && Some(it.term()) > term
                })
            })
        };
        match prompt {
            "write" => has_quorum,
            "crash" => world.leader().is_some() && written_at().is_some(),
            "crash-any" => world.leader().is_some(),
            "watch-election" => elects(),
            "watch-majority" => is_split && elects(),
            "restart" => !self.old_leaders.is_empty() && has_survived(),
            "restart-leader" => !self.old_leaders.is_empty(),
            "restarted" => up.len() == 5 && has_survived(),
            "all-running" => up.len() == 5,
            "restart-rest" => up.len() < 5,
            "restart-first" => up.len() < 3,
            "partition" | "healed" => !is_split,
            "write-minority" => has_leader(via),
            "write-minority-late" => (1..3).contains(&side(via).len()),
            "write-majority" => side(via).len() >= 3,
            "connect-minority" => is_split && !client_sides.iter().any(|it| (1..3).contains(it)),
            "connect-majority" => is_split && client_sides.iter().all(|it| *it < 3),
            "heal" => is_split,
            "heal-first" => is_split && !has_quorum,
            "end" => !self.crash_revisions.is_empty(),
            other => panic!("add a check for tour.{other}"),
        }
    }
}

#[test]
fn oracle_accepts_every_prompt_of_the_tour() {
    let (prompts, mut coverage) = (prompts(), Coverage::default());
    for seed in seeds(150, 4) {
        let mut visit = Visit {
            session: new_cluster(5, Default::default()),
            clients: ClientSettings::new(5),
            old_leaders: Ids::new(),
            crash_revisions: Vec::new(),
        };
        let (mut tour, mut tracker, mut random) = (
            Tour::default(),
            WriteTracker::default(),
            Xorshift::new(seed),
        );
        let choose = if seed % 2 == 0 {
            write_or_fault
        } else {
            playground_action
        };
        for turn in 0..120 {
            if turn % 2 == 1 {
                visit.session.advance(random.below(2_000_000));
            } else if let Some(action) = choose(visit.session.world(), &mut random) {
                visit.act(action);
            }
            let session = &visit.session;
            let (view, writes) = (
                ReplicationView::new(session, KEY, &mut Default::default()),
                Vec::from_iter(
                    listed_requests(session, &mut tracker)
                        .iter()
                        .filter_map(|it| it.as_write().cloned()),
                ),
            );
            tour.update_progress(session, &view, &writes);
            let spans = tour.prompt(session, &view, &writes, &visit.clients).text;
            let text = Names::default().plain_text(&spans);
            let value = spans
                .iter()
                .find_map(|it| match it {
                    TextSpan::Code(value) => Some(&value[..]),
                    _ => None,
                })
                .unwrap_or_default();
            let client = usize::from(text.contains("client B"));
            let (name, _) = prompts
                .iter()
                .find(|it| {
                    it.1.replace("{value}", value)
                        .replace("{client}", ["A", "B"][client])
                        == text
                })
                .unwrap();
            assert!(
                visit.supports(name, value, visit.clients.endpoint(CLIENT_IDS[client])),
                "seed {seed}, turn {turn}: {text}"
            );
            coverage.record(name, true);
        }
    }
    coverage.assert_conclusive(&Vec::from_iter(prompts.iter().map(|it| it.0)));
}
