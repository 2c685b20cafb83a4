//! Turns a client's form into a request.

use super::{FIRST_CLIENT, State, has_single_form};
use crate::ui::player::{Effect, Player, ViewId};
use quorum_cluster::{Action, ClientId};
use quorum_kv::Request;
use quorum_view::playground::{ClientCard, ClientCommand};
use quorum_view::request_form::{Verb, choose_client, request};
use quorum_view::{ClientView, client_views};

/// The selectors of each client's key and value fields.
const FIELDS: [[&str; 2]; 2] = [
    ["[name=key]", "[name=value]"],
    [".second [name=key]", ".second [name=value]"],
];

impl State {
    pub(super) fn send(&mut self, client: ClientId, command: ClientCommand, player: &mut Player) {
        self.fail_over(player);
        let form = self.settings.card(client, &self.requests);
        let request = match self.checked_request(&form, command, player) {
            Ok(request) => request,
            Err(error) => return player.error = Some((ViewId::Write, error)),
        };
        // A client that runs a workload or a console command is not free for the form. A single form sends each
        // pending request from a client of its own, so that the stage shows them all.
        let clients = client_views(&player.session);
        let has_program =
            |it: &ClientView| it.busy || it.paused || it.requests_per_second.is_some();
        let is_free =
            |it: &&ClientView| !has_program(it) && (it.pending == 0 || !has_single_form(player));
        let sender = match clients.iter().find(|it| it.id == client) {
            Some(own) if !is_free(&own) => clients
                .iter()
                .find(is_free)
                .map_or_else(|| choose_client(&clients, form.via), |it| it.id),
            _ => client,
        };
        let action = Action::Request {
            client: sender,
            member: form.via,
            request,
        };
        if player.try_action(action, ViewId::Write) {
            self.last_sent = player.session.operations().last().map(|it| it.id);
            if self.open_menu == Some(client) {
                self.close_menu(client, player);
            }
        }
    }

    /// Validates a form, and gives the focus to a field that is invalid. A write makes room for the next value.
    fn checked_request(
        &mut self,
        form: &ClientCard,
        command: ClientCommand,
        player: &mut Player,
    ) -> Result<Request, String> {
        // A lesson's script may send anything that etcd accepts to any member, and its task must stay solvable.
        let mut task_input = self.task_input.iter();
        if task_input.any(|(key, value)| (key, value) == (&form.key, &form.input)) {
            let verb = match command {
                ClientCommand::Write => Verb::Put,
                ClientCommand::Delete => Verb::Delete,
                _ => Verb::Get,
            };
            let is_serializable = command == ClientCommand::SerializableRead;
            return Ok(request(verb, &form.key, &form.input, is_serializable));
        }
        let parse =
            |command: ClientCommand| command.to_request(&form.key, &form.input, form.letter());
        let index = usize::from(form.id != FIRST_CLIENT);
        let request = parse(command).inspect_err(|_| {
            let field = usize::from(parse(ClientCommand::Read).is_ok());
            player.emit(Effect::Focus(FIELDS[index][field]));
        })?;
        if self.stopped_endpoints[index].is_none() {
            form.check_endpoint(player.session.world())?;
        }
        if command == ClientCommand::Write {
            self.settings.clear_value(form.id);
        }
        Ok(request)
    }
}
