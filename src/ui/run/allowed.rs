//! What a person may do. A page that embeds the cluster can leave them less than everything.

use crate::cluster::Action;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Permission {
    /// Go to another moment, and change the speed.
    Time,
    Write,
    /// Crash members, and start them again.
    Crash,
    /// Cut the network, and heal it.
    Cut,
    /// All other faults.
    Faults,
}

impl Permission {
    /// All permissions, by their names in an address.
    pub const ALL: [(&'static str, Permission); 5] = [
        ("time", Permission::Time),
        ("write", Permission::Write),
        ("crash", Permission::Crash),
        ("cut", Permission::Cut),
        ("faults", Permission::Faults),
    ];

    fn to_do(action: &Action) -> Permission {
        match action {
            Action::During { action, .. } | Action::At { action, .. } => Permission::to_do(action),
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
            | Action::MendLinks { .. } => Permission::Cut,
            _ => Permission::Faults,
        }
    }
}

/// The permissions that a person has; all of them by default.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Allowed(Option<Vec<Permission>>);

impl Allowed {
    pub fn only(permissions: Vec<Permission>) -> Allowed {
        Allowed(Some(permissions))
    }

    pub fn permits(&self, permission: Permission) -> bool {
        self.0
            .as_ref()
            .is_none_or(|some| some.contains(&permission))
    }

    pub fn permits_action(&self, action: &Action) -> bool {
        self.permits(Permission::to_do(action))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::{ClientId, WorldOptions};
    use crate::raft::NodeId;
    use crate::timeline::Session;
    use crate::ui::run::Run;
    use crate::view::commands::{Command, CommandTarget};

    #[test]
    fn who_may_only_write_cannot_crash_a_member_for_a_while_either() {
        let crash = Action::Crash { member: NodeId(1) };
        assert!(Allowed::default().permits_action(&crash));
        let allowed = Allowed::only(vec![Permission::Write]);
        assert!(!allowed.permits_action(&crash.during(1_000)));
        assert!(!allowed.permits_action(&Action::Heal));
        let session = || Session::new(WorldOptions::with_members(3), 7).unwrap();
        let mut run = Run::new(session());
        run.allowed = allowed.clone();
        run.adopt(session(), true);
        assert_eq!(run.allowed, allowed, "nor in another run");
        let offered = |run: &Run, command: Command| {
            let mut commands = run.selection.commands.iter();
            commands.any(|view| view.command == command)
        };
        run.select(CommandTarget::Member(NodeId(1)));
        assert!(!offered(&run, Command::Isolate) && !offered(&run, Command::Crash));
        run.select(CommandTarget::Client(ClientId(0)));
        assert!(offered(&run, Command::StartLoad));
    }
}
