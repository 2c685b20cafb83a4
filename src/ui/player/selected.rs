//! Changes to the selection, which keep its commands and its message in line with the run.

use super::{Player, Selection, ViewId};
use crate::ui::scheduler::Shared;
use quorum_cluster::ActionError;
use quorum_raft::NodeId;
use quorum_timeline::Session;
use quorum_view::commands::{self, CommandTarget, Direction};
use quorum_view::{MessageView, message_view};

pub(super) struct Selected {
    selection: Shared<Selection>,
    member: NodeId,
    message: Option<Shared<MessageView>>,
}

impl Default for Selected {
    fn default() -> Selected {
        Selected {
            selection: Shared::default(),
            member: NodeId(1),
            message: None,
        }
    }
}

impl Selected {
    pub(crate) fn first_member(session: &Session) -> Selected {
        Selected {
            selection: Shared::new(Selection::first_member(session)),
            ..Selected::default()
        }
    }
}

impl Player {
    pub(crate) fn selection(&self) -> &Shared<Selection> {
        &self.selected.selection
    }

    /// Returns the member that was selected last, even if something else is selected now.
    pub(crate) fn selected_member(&self) -> NodeId {
        self.selected.member
    }

    /// Returns the selected network message, in flight or in its final state.
    pub(crate) fn selected_message(&self) -> &Option<Shared<MessageView>> {
        &self.selected.message
    }

    /// Selects `target`. Returns `false` for an unknown member or a link from a member to itself.
    pub(crate) fn select(&mut self, target: CommandTarget) -> bool {
        match target {
            CommandTarget::Member(member) if !self.frame().member_ids.contains(&member) => {
                return false;
            }
            CommandTarget::Member(member) => self.selected.member = member,
            CommandTarget::Link(from, to) if from == to => {
                self.set_error(&ActionError::NoLinks, ViewId::Selected);
                return false;
            }
            _ => {}
        }
        self.modify_selection(|selection| {
            selection.target = target;
            selection.direction = Direction::Both;
        });
        self.refresh_selection();
        if matches!(self.error, Some((ViewId::Selected | ViewId::Stage, _))) {
            self.error = None;
        }
        true
    }

    /// Applies `change` to the selection, then recomputes the commands that are available and permitted for it.
    pub(crate) fn modify_selection(&mut self, change: impl FnOnce(&mut Selection)) {
        let mut selection = (*self.selected.selection).clone();
        change(&mut selection);
        selection.refresh_commands(self.scene());
        let (world, target, direction) =
            (self.session.world(), selection.target, selection.direction);
        selection.commands.retain(|view| {
            let action = commands::build_action(world, target, direction, view.command, &[]);
            self.permissions.permits_action(&action)
        });
        self.selected.selection.set_if_changed(selection);
    }

    pub(super) fn refresh_selection(&mut self) {
        let found = match self.selected.selection.target {
            CommandTarget::Message(id) if self.incident.is_none() => {
                message_view(&self.session, id)
            }
            _ => None,
        };
        Shared::set_option_if_changed(&mut self.selected.message, found);
        self.modify_selection(|_| {});
    }
}
