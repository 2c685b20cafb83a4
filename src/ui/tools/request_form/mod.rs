//! The request form: sends put, get and delete requests for a key, and lists the latest responses.

mod form;
mod responses;

pub use crate::view::request_form::Verb;

use crate::cluster::{Action, OperationId};
use crate::sim::SimTime;
use crate::timeline::BranchId;
use crate::ui::player::{Chunk, Effect, FastForwardTarget, Player, Tool, ViewId};
use crate::ui::scheduler::{Shared, memo};
use crate::view::playground::WriteTracker;
use crate::view::request_form::{ResponseList, WriteStates, choose_client, kv_error_text, request};
use crate::view::{OutcomeView, client_views};
use form::RequestFormProps;
use responses::ResponseListProps;
use yew::prelude::*;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Message {
    SetKey(String),
    SetValue(String),
    /// Switches between linearizable and serializable reads.
    ToggleSerializable,
    /// Sends a request with the key and value in the form.
    Send(Verb),
    /// Fast-forwards the simulation until the operation completes or fails.
    SkipToResponse(OperationId),
}

/// The request form's input values and the latest responses.
#[derive(Debug)]
pub struct State {
    pub key: String,
    pub value: String,
    /// Whether reads are serializable: served from the member's local store, and possibly stale.
    pub serializable: bool,
    pub responses: Shared<ResponseList>,
    write_states: Shared<WriteStates>,
    /// A cache of the outcomes of client writes, as `(key, cache)`. The key is `Player::run_generation` and the branch.
    write_outcome_cache: (Option<(u64, BranchId)>, WriteTracker),
}

impl Default for State {
    fn default() -> State {
        State {
            key: "name".to_owned(),
            value: "joe".to_owned(),
            serializable: false,
            responses: Shared::default(),
            write_states: Shared::default(),
            write_outcome_cache: Default::default(),
        }
    }
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Controls;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::SetKey(text) => self.key = text,
            Message::SetValue(text) => self.value = text,
            Message::ToggleSerializable => self.serializable = !self.serializable,
            Message::Send(verb) => self.send(verb, player),
            Message::SkipToResponse(operation) => skip_to_response(operation, player),
        }
    }

    fn refresh(&mut self, player: &Player) {
        let operations = player.session.operations();
        if !self.responses.is_up_to_date(operations) {
            self.responses = Shared::new(ResponseList::from_recent_operations(operations));
        }
        let branch = Some((player.run_generation, player.session.current_branch()));
        if self.write_outcome_cache.0 != branch {
            self.write_outcome_cache = (branch, WriteTracker::default());
        }
        // The playground tracks writes in its own list.
        if !player.is_playground {
            let states = WriteStates::new(&player.session, &mut self.write_outcome_cache.1);
            self.write_states.set_if_changed(states);
        }
    }

    /// Clears the responses but keeps the form's input.
    fn reset(&mut self) {
        self.language_changed();
    }

    fn language_changed(&mut self) {
        self.responses = Shared::default();
    }
}

impl State {
    /// Fills in the key and value that a lesson step needs, and turns off serializable reads.
    pub fn prefill(&mut self, key: String, value: String) {
        (self.key, self.value, self.serializable) = (key, value, false);
    }

    /// Returns `now` rounded down to half a second while a response is pending, and otherwise 0. The rounding keeps the
    /// response list from re-rendering on every animation frame.
    fn coarse_time_if_pending(&self, now: SimTime) -> SimTime {
        const HALF_SECOND_US: u64 = 500_000;
        let mut responses = self.responses.iter();
        let is_pending = responses.any(|row| row.operation.outcome == OutcomeView::Pending);
        let rounded = now.0 / HALF_SECOND_US * HALF_SECOND_US;
        SimTime(if is_pending { rounded } else { 0 })
    }

    fn send(&self, verb: Verb, player: &mut Player) {
        let request = request(verb, &self.key, &self.value, self.serializable);
        if let Err(error) = request.validate() {
            player.error = Some((ViewId::Write, kv_error_text(error)));
            return player.emit(Effect::Focus("#key"));
        }
        let member = player.endpoint;
        let action = Action::Request {
            client: choose_client(&client_views(&player.session), member),
            member,
            request,
        };
        player.try_action(action, ViewId::Write);
    }
}

/// Fast-forwards the simulation until an operation ends, by at most 20 seconds (the longest that a client waits).
fn skip_to_response(operation: OperationId, player: &mut Player) {
    const MAX_WAIT_US: u64 = 20_000_000;
    let latest = player.session.now().after(MAX_WAIT_US);
    player.fast_forward_to(FastForwardTarget::OperationEnd(operation, latest));
}

/// Renders the response list and the request form. `is_easy_to_follow` is whether playback is slow enough for the user
/// to read the responses. `shows_states` adds each write's replication progress, which a real client couldn't see.
pub fn view(state: &State, player: &Player, is_easy_to_follow: bool, shows_states: bool) -> Html {
    html! {
        <>
            {memo(ResponseListProps {
                responses: state.responses.clone(),
                write_states: shows_states.then(|| state.write_states.clone()),
                shows_all_rows: is_easy_to_follow,
                is_playing: player.playback.appears_playing(),
                coarse_now: state.coarse_time_if_pending(player.session.now()),
                names: player.side_panel_frame.names.clone(),
            })}
            {memo(RequestFormProps {
                key: state.key.clone(),
                value: state.value.clone(),
                serializable: state.serializable,
                member_ids: player.side_panel_frame.member_ids.clone(),
                names: player.side_panel_frame.names.clone(),
                endpoint: player.endpoint,
                error: player.error_for_view(ViewId::Write),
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

    fn new_fixture() -> (Player, State) {
        let mut session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        session.advance(1_000_000);
        let mut player = Player::new(session);
        player.refresh(0);
        (player, State::default())
    }

    fn outcomes(state: &State) -> Vec<OutcomeView> {
        let responses = state.responses.iter();
        responses.map(|row| row.operation.outcome.clone()).collect()
    }

    #[test]
    fn typed_request_goes_to_the_endpoint_and_gets_a_response() {
        let (mut player, mut write) = new_fixture();
        player.pin_endpoint(NodeId(2));
        write.update(Message::SetValue("ann".to_owned()), &mut player);
        write.update(Message::Send(Verb::Put), &mut player);
        write.refresh(&player);
        assert_eq!(outcomes(&write), [OutcomeView::Pending]);
        let row = write.responses.iter().next().unwrap();
        assert_eq!(row.member, NodeId(2));
        assert_eq!(row.operation.command, "put name ann");
        player.session.advance(1_000_000);
        write.refresh(&player);
        assert_eq!(outcomes(&write), [OutcomeView::Done(vec!["OK".to_owned()])]);
    }

    #[test]
    fn skip_to_response_without_quorum_ends_in_unknown_outcome() {
        let (mut player, mut write) = new_fixture();
        for member in [NodeId(1), NodeId(3)] {
            assert!(player.try_action(Action::Crash { member }, ViewId::Stage));
        }
        player.pin_endpoint(NodeId(2));
        write.update(Message::Send(Verb::Put), &mut player);
        write.refresh(&player);
        let id = write.responses.iter().next().unwrap().operation.id;
        write.update(Message::SkipToResponse(id), &mut player);
        write.refresh(&player);
        assert!(matches!(outcomes(&write)[..], [OutcomeView::Unknown(_)]));
    }

    #[test]
    fn empty_key_is_rejected_in_the_form() {
        let (mut player, mut write) = new_fixture();
        write.update(Message::SetKey(String::new()), &mut player);
        write.update(Message::Send(Verb::Get), &mut player);
        assert!(matches!(player.effects[..], [Effect::Focus("#key")]));
        assert!(player.error_for_view(ViewId::Write).is_some());
        assert!(player.session.operations().is_empty());
        write.update(Message::SetKey("name".to_owned()), &mut player);
        write.update(Message::Send(Verb::Get), &mut player);
        assert_eq!(player.error_for_view(ViewId::Write), None);
    }

    #[test]
    fn reset_keeps_the_input_and_clears_the_responses() {
        let (mut player, mut write) = new_fixture();
        write.update(Message::SetKey("colour".to_owned()), &mut player);
        write.update(Message::ToggleSerializable, &mut player);
        write.update(Message::Send(Verb::Delete), &mut player);
        write.refresh(&player);
        write.reset();
        assert_eq!((&write.key[..], write.serializable), ("colour", true));
        assert_eq!(write.responses.iter().len(), 0);
    }
}
