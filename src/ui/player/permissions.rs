//! Permissions: a host page can restrict what the user may do in an embedded cluster.

use quorum_cluster::Action;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Permission {
    /// Seek, and change the playback speed.
    ControlPlayback,
    Write,
    /// Crash and restart members.
    Crash,
    /// Partition and heal the network.
    Partition,
    /// Inject any other fault.
    OtherFaults,
}

impl Permission {
    /// All permissions, with their names in the `allow` URL parameter.
    pub(crate) const ALL: [(&'static str, Permission); 5] = [
        ("time", Permission::ControlPlayback),
        ("write", Permission::Write),
        ("crash", Permission::Crash),
        ("cut", Permission::Partition),
        ("faults", Permission::OtherFaults),
    ];

    fn required_for(action: &Action) -> Permission {
        match action {
            Action::During { action, .. } | Action::At { action, .. } => {
                Permission::required_for(action)
            }
            Action::Request { .. }
            | Action::Run { .. }
            | Action::Feed { .. }
            | Action::Interrupt { .. }
            | Action::SetLoad { .. } => Permission::Write,
            Action::Crash { .. } | Action::Restart { .. } => Permission::Crash,
            _ if action.target_worker().is_some() => Permission::Crash,
            Action::Partition { .. }
            | Action::Heal
            | Action::CutLinks { .. }
            | Action::MendLinks { .. } => Permission::Partition,
            _ => Permission::OtherFaults,
        }
    }
}

/// The set of permissions that the user has. The default permits everything.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Permissions(Option<Vec<Permission>>);

impl Permissions {
    pub(crate) fn only(permissions: Vec<Permission>) -> Permissions {
        Permissions(Some(permissions))
    }

    pub(crate) fn permits(&self, permission: Permission) -> bool {
        let list = self.0.as_ref();
        list.is_none_or(|list| list.contains(&permission))
    }

    pub(crate) fn permits_action(&self, action: &Action) -> bool {
        self.permits(Permission::required_for(action))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ui::player::Player;
    use quorum_cluster::{ClientId, WorldOptions};
    use quorum_raft::NodeId;
    use quorum_timeline::Session;
    use quorum_view::commands::{Command, CommandTarget};

    #[test]
    fn write_permission_does_not_allow_temporary_crash() {
        let crash = Action::Crash { member: NodeId(1) };
        assert!(Permissions::default().permits_action(&crash));
        let allowed = Permissions::only(vec![Permission::Write]);
        assert!(!allowed.permits_action(&crash.during(1_000)));
        assert!(!allowed.permits_action(&Action::Heal));
        let session = || Session::new(WorldOptions::with_members(3), 7).unwrap();
        let mut player = Player::new(session());
        player.permissions = allowed.clone();
        player.replace_session(session(), true);
        assert_eq!(player.permissions, allowed, "kept for the next run");
        let offered = |player: &Player, command: Command| {
            let mut commands = player.selection().commands.iter();
            commands.any(|view| view.command == command)
        };
        player.select(CommandTarget::Member(NodeId(1)));
        assert!(!offered(&player, Command::Isolate) && !offered(&player, Command::Crash));
        player.select(CommandTarget::Client(ClientId(0)));
        assert!(offered(&player, Command::StartLoad));
    }
}
