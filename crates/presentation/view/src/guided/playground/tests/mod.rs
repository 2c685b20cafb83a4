//! Tests of the playground's model against the real engine.

mod random;
mod scenarios;

use super::*;
use crate::explanations::narrator::{Narration, narrate};
use crate::facts::auto_speed::{SpeedInputs, SpeedLevel};
use crate::model::member_names::Names;
use crate::model::replication::ReplicationView;
use quorum_cluster::ClientId;
use quorum_raft::NodeId;

const A: ClientId = CLIENT_IDS[0];
const B: ClientId = CLIENT_IDS[1];

/// A headless playground: a simulation run with its two clients.
struct Fixture {
    session: Session,
    clients: ClientSettings,
    outcomes: WriteTracker,
}

impl Fixture {
    fn new(members: usize) -> Fixture {
        Fixture {
            session: new_cluster(members, Default::default()),
            clients: ClientSettings::new(members),
            outcomes: WriteTracker::default(),
        }
    }

    fn writes(&mut self) -> Vec<WriteView> {
        crate::test_support::writes(&mut self.outcomes, &self.session)
    }

    /// Returns the newest write of this value.
    fn find_write(&mut self, value: &str) -> WriteView {
        let mut writes = self.writes().into_iter();
        writes.find(|write| write.value == value).unwrap()
    }

    fn replication(&self) -> ReplicationView {
        ReplicationView::new(&self.session, KEY, &mut Default::default())
    }

    fn status(&mut self) -> Narration {
        narrate(&self.session)
    }

    fn status_text(&mut self) -> String {
        Names::default().plain_text(&self.status().text)
    }

    #[track_caller]
    fn assert_status_starts_with(&mut self, prefix: &str) {
        let status = self.status_text();
        assert!(status.starts_with(prefix), "{status}");
    }

    fn card(&mut self, client: ClientId) -> ClientCard {
        let writes: Vec<_> = self.writes().into_iter().map(RequestView::Write).collect();
        self.clients.card(client, &writes)
    }

    fn write(&mut self, client: ClientId) -> Result<(), String> {
        let card = self.card(client);
        let request = ClientCommand::Write.to_request(&card.key, &card.input, card.letter())?;
        card.check_endpoint(self.session.world())?;
        self.clients.clear_value(client);
        self.act(Action::Request {
            client,
            member: card.via,
            request,
        });
        Ok(())
    }

    fn act(&mut self, action: Action) {
        self.session.act(action).unwrap();
        self.clients
            .fail_over_clients(&CLIENT_IDS, self.session.world());
    }

    fn crash(&mut self, member: u64) {
        let member = NodeId(member);
        self.act(Action::Crash { member });
    }

    fn restart(&mut self, member: u64) {
        let member = NodeId(member);
        self.act(Action::Restart { member });
    }

    fn partition(&mut self) {
        let action = partition_action(self.session.world(), &mut self.clients).unwrap();
        self.act(action);
    }

    #[track_caller]
    fn step_until(&mut self, condition: impl Fn(&mut Fixture) -> bool) {
        let deadline = self.session.now().after(20_000_000);
        while !condition(self) {
            let is_running = self.session.step() && self.session.now() < deadline;
            assert!(is_running, "condition never held: {}", self.status_text());
        }
    }

    #[track_caller]
    fn step_until_state(&mut self, value: &str, state: WriteState) {
        self.step_until(|it| it.find_write(value).state == state);
    }
}

fn speed(fixture: &Fixture) -> SpeedLevel {
    SpeedInputs::new(&fixture.session, None).speed()
}
