//! Turns a client's form into a request.

use super::State;
use crate::cluster::{Action, ClientId};
use crate::ui::player::{Effect, Player, ViewId};
use crate::view::client_views;
use crate::view::playground::{ClientCard, ClientCommand};
use crate::view::request_form::{Verb, choose_client, request};

impl State {
    pub(super) fn send(&mut self, client: ClientId, command: ClientCommand, player: &mut Player) {
        self.fail_over(player);
        let form = self.settings.card_for_requests(client, &self.requests);
        let (action, view) = if player.policy.names_clients {
            (
                self.settings
                    .request_action(&form, command, player.session.world()),
                ViewId::Stage,
            )
        } else {
            (
                self.action_of_idle_client(&form, command, player),
                ViewId::Write,
            )
        };
        match action.map(|action| player.try_action(action, view)) {
            Ok(true) => {
                self.last_sent = player
                    .session
                    .operations()
                    .iter()
                    .next_back()
                    .map(|it| it.id);
                if self.open_menu == Some(client) {
                    self.close_menu(client, player);
                }
            }
            Ok(false) => {}
            Err(error) => {
                player.error = Some((view, error));
                if view == ViewId::Write {
                    let is_key_valid = ClientCommand::Read.to_request(&form.key, "", None).is_ok();
                    player.emit(Effect::Focus(if is_key_valid {
                        "[name=value]"
                    } else {
                        "[name=key]"
                    }));
                }
            }
        }
    }

    fn action_of_idle_client(
        &self,
        form: &ClientCard,
        command: ClientCommand,
        player: &Player,
    ) -> Result<Action, String> {
        // A lesson's script may use any key and value that etcd accepts, and its task must stay solvable.
        let request = if self
            .task_input
            .as_ref()
            .is_some_and(|(key, value)| (key, value) == (&form.key, &form.input))
        {
            let verb = match command {
                ClientCommand::Write => Verb::Put,
                ClientCommand::Delete => Verb::Delete,
                _ => Verb::Get,
            };
            request(
                verb,
                &form.key,
                &form.input,
                command == ClientCommand::SerializableRead,
            )
        } else {
            command.to_request(&form.key, &form.input, None)?
        };
        Ok(Action::Request {
            client: choose_client(&client_views(&player.session), form.via),
            member: form.via,
            request,
        })
    }
}
