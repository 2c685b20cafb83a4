//! The client of lessons, embeds and the workbench. Any idle client sends its requests, and its list has them all.

use crate::cluster::{Action, OperationId};
use crate::raft::NodeId;
use crate::timeline::BranchId;
use crate::ui::components::{
    ClientForm, ClientInput, button, error_alert, resume_button, view_request_list,
};
use crate::ui::player::{
    Chunk, Effect, FastForwardTarget, Navigation, Permission, Player, Tool, ViewId,
};
use crate::ui::scheduler::{Memo, memo};
use crate::view::client_views;
use crate::view::inspector::why::Topic;
use crate::view::playground::{CLIENT_IDS, ClientCommand, Response, WriteTracker, failover_target};
use crate::view::request_form::{
    RequestRow, ResponseList, Verb, WriteStates, choose_client, kv_error_text, request,
};
use crate::words::tr;
use yew::prelude::*;

/// The time after which a pending request gets a button that skips to its response, in simulated microseconds.
const SKIP_BUTTON_DELAY_US: u64 = 1_000_000;
/// The longest time that a client waits for a response, in simulated microseconds.
const MAX_WAIT_US: u64 = 20_000_000;
/// The maximum number of rows during fast playback, when older rows go unread.
const MAX_ROWS_WHEN_FAST: usize = 12;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Message {
    SetKey(String),
    SetValue(String),
    SetEndpoint(NodeId),
    ToggleMenu,
    /// Sends a request with the key and value in the form.
    Send(ClientCommand),
    /// Fast-forwards the simulation until the operation completes or fails.
    SkipToResponse(OperationId),
}

/// The form's input values and the latest requests.
#[derive(Debug)]
pub struct State {
    pub key: String,
    pub value: String,
    pub is_menu_open: bool,
    /// The latest requests, newest first.
    pub rows: Vec<RequestRow>,
    /// The member that the user chose although it was down. The client doesn't fail over from it.
    stopped_endpoint: Option<NodeId>,
    /// The form's latest request, whose response screen readers announce.
    last_sent: Option<OperationId>,
    cache: RowCache,
}

/// The inputs from which [`State::rows`] was built.
#[derive(Debug, Default)]
struct RowCache {
    /// `Player::run_generation` and the branch.
    run: Option<(u64, BranchId)>,
    /// Detects a request that has started or completed.
    responses: ResponseList,
    write_states: Option<WriteStates>,
    tracker: WriteTracker,
}

impl Default for State {
    fn default() -> State {
        State {
            key: "name".to_owned(),
            value: "joe".to_owned(),
            is_menu_open: false,
            rows: Vec::new(),
            stopped_endpoint: None,
            last_sent: None,
            cache: RowCache::default(),
        }
    }
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Controls;

    fn update(&mut self, message: Message, player: &mut Player) {
        if self.is_menu_open && matches!(message, Message::ToggleMenu | Message::Send(_)) {
            player.emit(Effect::Focus(":focus, [data-press=menu-a]"));
        }
        match message {
            Message::SetKey(text) => self.key = text,
            Message::SetValue(text) => self.value = text,
            Message::SetEndpoint(member) => {
                self.stopped_endpoint =
                    failover_target(player.session.world(), member, None).map(|_| member);
                player.pin_endpoint(member);
            }
            Message::ToggleMenu => self.is_menu_open = !self.is_menu_open,
            Message::Send(command) => self.send(command, player),
            Message::SkipToResponse(operation) => {
                let latest = player.session.now().after(MAX_WAIT_US);
                player.fast_forward_to(FastForwardTarget::OperationEnd(operation, latest));
            }
        }
    }

    fn refresh(&mut self, player: &Player) {
        // The playground tracks requests itself.
        if player.is_playground {
            return;
        }
        let (session, cache) = (&player.session, &mut self.cache);
        let run = Some((player.run_generation, session.current_branch()));
        if cache.run != run {
            *cache = RowCache {
                run,
                ..RowCache::default()
            };
        }
        let states = WriteStates::new(session, &mut cache.tracker);
        if cache.write_states.as_ref() != Some(&states)
            || !cache.responses.is_up_to_date(session.operations())
        {
            cache.responses = ResponseList::from_recent_operations(session.operations());
            self.rows = RequestRow::recent(session, cache.write_states.insert(states));
        }
    }

    /// Clears the requests but keeps the form's input.
    fn reset(&mut self) {
        (self.rows, self.stopped_endpoint, self.last_sent, self.cache) = Default::default();
    }

    fn language_changed(&mut self) {
        (self.rows, self.last_sent, self.cache) = Default::default();
    }
}

impl State {
    /// Fills in the key and value that a lesson step needs.
    pub fn prefill(&mut self, key: String, value: String) {
        (self.key, self.value, self.is_menu_open, self.last_sent) = (key, value, false, None);
        self.stopped_endpoint = None;
    }

    /// Returns the member that gets the next request. Unlike the console, the client fails over from one that is down.
    fn endpoint(&self, player: &Player) -> NodeId {
        let chosen = player.endpoint;
        failover_target(player.session.world(), chosen, None)
            .filter(|_| self.stopped_endpoint != Some(chosen))
            .unwrap_or(chosen)
    }

    fn send(&mut self, command: ClientCommand, player: &mut Player) {
        self.is_menu_open = false;
        let verb = match command {
            ClientCommand::Write => Verb::Put,
            ClientCommand::Delete => Verb::Delete,
            _ => Verb::Get,
        };
        let request = request(
            verb,
            &self.key,
            &self.value,
            command == ClientCommand::SerializableRead,
        );
        if let Err(error) = request.validate() {
            player.error = Some((ViewId::Write, kv_error_text(error)));
            return player.emit(Effect::Focus("[name=key]"));
        }
        let member = self.endpoint(player);
        let client = choose_client(&client_views(&player.session), member);
        if player.try_action(
            Action::Request {
                client,
                member,
                request,
            },
            ViewId::Write,
        ) {
            self.last_sent = player
                .session
                .operations()
                .iter()
                .next_back()
                .map(|it| it.id);
        }
    }
}

pub fn view_form(state: &State, player: &Player, offers_delete: bool) -> Html {
    let form = ClientForm {
        id: CLIENT_IDS[0],
        letter: None,
        key: state.key.clone(),
        value: state.value.clone(),
        endpoint: state.endpoint(player),
        members: ClientForm::list_members(&player.side_panel_frame),
        is_menu_open: state.is_menu_open,
        may_send: player.permits(Permission::Write),
        offers_delete,
        suggested: None,
    };
    let sent = state
        .rows
        .iter()
        .find(|it| Some(it.operation) == state.last_sent);
    html! {
        <>
            {memo(FormProps(form))}
            {error_alert("write-error", player.error_for_view(ViewId::Write))}
            <p class="visually-hidden" role="status">{sent.map(RequestRow::announcement)}</p>
        </>
    }
}

#[derive(PartialEq)]
struct FormProps(ClientForm);

impl Memo for FormProps {
    fn view(&self) -> Html {
        self.0.view(|_, input| match input {
            ClientInput::Key(text) => Message::SetKey(text),
            ClientInput::Value(text) => Message::SetValue(text),
            ClientInput::Endpoint(member) => Message::SetEndpoint(member),
        })
    }
}

/// Renders the requests. `is_readable` is whether playback is slow enough for the user to read them. `has_question`
/// hides what a real client couldn't see, which may be a quiz answer.
pub fn view_list(state: &State, player: &Player, is_readable: bool, has_question: bool) -> Html {
    let count = if is_readable {
        usize::MAX
    } else {
        MAX_ROWS_WHEN_FAST
    };
    let mut rows = state.rows.iter().take(count).cloned().map(|mut row| {
        if has_question {
            (row.progress, row.retry_leader) = (None, None);
        }
        let is_pending = row.response == Response::Waiting;
        let notes = RowNotesProps {
            operation: row.operation,
            output: row.output(),
            retry_leader: row.retry_leader.map(|it| player.frame.names.member(it)),
            awaits_play: is_pending && !player.playback.appears_playing(),
            is_slow: is_pending && player.session.now().since(row.sent_at) >= SKIP_BUTTON_DELAY_US,
        };
        (row, memo(notes))
    });
    view_request_list(&mut rows, player)
}

/// The additions to a request's row: *Why?*, the output of `etcdctl`, and a way to end the wait.
#[derive(PartialEq)]
struct RowNotesProps {
    operation: OperationId,
    output: Option<String>,
    retry_leader: Option<String>,
    awaits_play: bool,
    is_slow: bool,
}

impl Memo for RowNotesProps {
    fn view(&self) -> Html {
        html! {
            <>
                {button("why-more", tr!("why.page.ask"), Navigation::Explain(Some(Topic::Operation(self.operation))))}
                if let Some(output) = &self.output { <p class="mono request-output">{output.clone()}</p> }
                if self.awaits_play {
                    <p class="waits">{tr!("write.stands")}{" "}{resume_button()}</p>
                } else if self.is_slow {
                    <p class="waits">{button("why-more", tr!("write.go-to-answer"), Message::SkipToResponse(self.operation))}</p>
                }
                if let Some(leader) = &self.retry_leader { <p>{tr!("write.again", leader = leader)}</p> }
            </>
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::WorldOptions;
    use crate::timeline::Session;
    use crate::view::OutcomeView;

    fn new_fixture() -> (Player, State) {
        let mut session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        session.advance(1_000_000);
        let mut player = Player::new(session);
        player.refresh(0);
        (player, State::default())
    }

    fn outcomes(state: &State) -> Vec<OutcomeView> {
        state
            .rows
            .iter()
            .flat_map(|row| row.outcome.clone())
            .collect()
    }

    #[test]
    fn typed_request_goes_to_the_endpoint_and_gets_a_response() {
        let (mut player, mut write) = new_fixture();
        player.pin_endpoint(NodeId(2));
        write.update(Message::SetValue("ann".to_owned()), &mut player);
        write.update(Message::Send(ClientCommand::Write), &mut player);
        write.refresh(&player);
        assert_eq!(outcomes(&write), [OutcomeView::Pending]);
        let row = &write.rows[0];
        assert_eq!(row.via, NodeId(2));
        assert_eq!(row.command, "name = ann");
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
        write.update(Message::Send(ClientCommand::Write), &mut player);
        write.refresh(&player);
        let id = write.rows[0].operation;
        write.update(Message::SkipToResponse(id), &mut player);
        write.refresh(&player);
        assert!(matches!(outcomes(&write)[..], [OutcomeView::Unknown(_)]));
    }

    #[test]
    fn empty_key_is_rejected_in_the_form() {
        let (mut player, mut write) = new_fixture();
        write.update(Message::SetKey(String::new()), &mut player);
        write.update(Message::Send(ClientCommand::Read), &mut player);
        assert!(matches!(player.effects[..], [Effect::Focus("[name=key]")]));
        assert!(player.error_for_view(ViewId::Write).is_some());
        assert!(player.session.operations().is_empty());
        write.update(Message::SetKey("name".to_owned()), &mut player);
        write.update(Message::Send(ClientCommand::Read), &mut player);
        assert_eq!(player.error_for_view(ViewId::Write), None);
    }

    #[test]
    fn reset_keeps_the_input_and_clears_the_responses() {
        let (mut player, mut write) = new_fixture();
        write.update(Message::SetKey("colour".to_owned()), &mut player);
        write.update(Message::Send(ClientCommand::Delete), &mut player);
        write.refresh(&player);
        write.reset();
        assert_eq!(write.key, "colour");
        assert_eq!(write.rows.len(), 0);
    }
}
