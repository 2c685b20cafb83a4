//! *Add member* and *Remove member*: runs the commands of a [`MembershipChange`] in the console, and waits between
//! attempts until the cluster is healthy.

use super::{Message, OutputStyle, State};
use crate::ui::components::button;
use crate::ui::player::{Effect, Navigation, Permission, Player, ViewId};
use quorum_cluster::{Member, OperationId};
use quorum_etcdctl::Shell;
use quorum_raft::NodeId;
use quorum_view::inspector::why::Topic;
use quorum_words::tr;
use quorum_workbench::membership_change::{MembershipChange, NextStep};
use yew::prelude::*;

/// A membership change in progress.
pub(crate) struct Procedure {
    change: MembershipChange,
    /// The simulation step at which the user asked for the change.
    start_step: u64,
    phase: Phase,
}

#[derive(Clone, Copy)]
enum Phase {
    /// The first attempt starts once the console is free.
    Queued,
    /// The command that started at `start_step` is running. It follows `earlier_operations` client operations.
    Running {
        start_step: u64,
        earlier_operations: usize,
    },
    /// etcd has answered this operation with `unhealthy cluster`.
    Rejected(OperationId),
}

/// The line below the output that says what a membership change is waiting for.
#[derive(PartialEq)]
pub(crate) struct WaitNotice {
    text: String,
    rejected: Option<OperationId>,
}

impl WaitNotice {
    pub(crate) fn view(&self) -> Html {
        html! {
            <p class="waits" data-testid="membership-wait">
                <span role="status">{self.text.clone()}</span>{" "}
                if let Some(id) = self.rejected {
                    {button("why-more", tr!("why.page.ask"), Navigation::Explain(Some(Topic::Operation(id))))}{" "}
                }
                {button("why-more", tr!("new.cancel"), Message::CancelMembershipChange)}
            </p>
        }
    }
}

impl State {
    /// Opens the console and starts to remove the member `removed`, or else to add one.
    pub(super) fn begin_membership_change(&mut self, removed: Option<NodeId>, player: &mut Player) {
        player.emit(Navigation::OpenView(ViewId::Console));
        // The focus in the command line would open a phone's keyboard over the output.
        player.emit(Effect::Focus(".screen"));
        if !player.permits(Permission::Write) {
            return self.print_info(tr!("embed.not-allowed"), player);
        }
        if let Some(current) = self
            .membership_change
            .as_ref()
            .filter(|_| player.session.is_live())
        {
            if current.change.removed_member() == removed {
                return;
            }
            if matches!(current.phase, Phase::Running { .. }) {
                return self.print_hint(tr!("membership.busy"), player);
            }
            // An addition may be waiting for the very member that the user now removes.
            self.cancel_membership_change(player);
        }
        let world = player.session.world();
        let planned = match removed {
            Some(member) => MembershipChange::remove(world, member),
            None => MembershipChange::add(world),
        };
        let change = match planned {
            Ok(change) => change,
            Err(reason) => return self.print_hint(&reason, player),
        };
        if !player.session.is_live() {
            player.session.fork();
            self.sync_branch(player);
        }
        self.membership_change = Some(Box::new(Procedure {
            change,
            start_step: player.session.steps(),
            phase: Phase::Queued,
        }));
        // The first command must start now, so that it counts as the user's action.
        self.continue_membership_change(player);
    }

    pub(super) fn cancel_membership_change(&mut self, player: &Player) {
        if let Some(procedure) = self.membership_change.take() {
            let text = match procedure.phase {
                Phase::Running { .. } => tr!("membership.cancelled"),
                _ => tr!("membership.cancelled-waiting"),
            };
            self.print_hint(text, player);
        }
    }

    /// Ends the change because the run has switched to a branch that forks after `shared_step`.
    pub(super) fn abandon_membership_change(&mut self, shared_step: u64) {
        if self
            .membership_change
            .take()
            .is_some_and(|it| it.start_step < shared_step)
        {
            let text = tr!("membership.cancelled");
            self.screen.print_line(shared_step, OutputStyle::Hint, text);
        }
    }

    /// Takes the change's next steps, as far as they are due. Returns whether it now only waits for time to pass.
    pub(super) fn continue_membership_change(&mut self, player: &mut Player) -> bool {
        while self.foreground.is_none() && player.session.is_live() {
            let Some(procedure) = &mut self.membership_change else {
                break;
            };
            let (change, world) = (&procedure.change, player.session.world());
            if let Phase::Running {
                start_step,
                earlier_operations,
            } = procedure.phase
            {
                // Ctrl-Z turns the command into a job.
                if self.background.iter().any(|it| it.start_step == start_step) {
                    break;
                }
                let next = change.next_step(&player.session, earlier_operations);
                self.take_next_step(next, player);
                continue;
            }
            let Some(endpoint) = change.endpoint(world, player.endpoint()) else {
                self.membership_change = None;
                self.print_hint(tr!("membership.no-endpoint"), player);
                break;
            };
            if let Phase::Rejected(operation) = procedure.phase
                && let Some(wait) = change.wait(&player.session, endpoint.id(), operation)
            {
                return wait.is_temporary;
            }
            procedure.phase = Phase::Running {
                start_step: player.session.steps() + 1,
                earlier_operations: player.session.operations().len(),
            };
            let (line, endpoint) = (change.command(endpoint), endpoint.id());
            self.run_in_new_shell(&line, Some(endpoint), player);
        }
        false
    }

    fn take_next_step(&mut self, next: NextStep, player: &mut Player) {
        let procedure = self.membership_change.take();
        let text = match next {
            NextStep::Retry(operation, reasons) => {
                self.membership_change = procedure;
                if let Some(procedure) = &mut self.membership_change {
                    procedure.phase = Phase::Rejected(operation);
                }
                reasons
            }
            NextStep::Act(action, text) => match player.session.act(action) {
                Ok(()) => text,
                Err(error) => player.scene().names().localize(&error),
            },
            NextStep::Run(line) => return self.run_in_new_shell(&line, None, player),
            NextStep::End(text) => text,
        };
        self.print_hint(&text, player);
    }

    /// Runs one command on the machine of `member`, or else of the new member. The user's variables, aliases and
    /// unfinished input don't affect it.
    fn run_in_new_shell(&mut self, line: &str, member: Option<NodeId>, player: &mut Player) {
        let (mut shell, world) = (Shell::new(), player.session.world());
        let member = member.and_then(|id| world.member(id));
        let address = member.and_then(|it| Some(it.client_url().split_once("://")?.1.to_owned()));
        shell.env.set_endpoint(address);
        shell.env.sync_with(world);
        let host = member.map(Member::name).unwrap_or_default();
        // The command that starts a member is too long to stay in view.
        let style = member.map_or(OutputStyle::Input, |_| OutputStyle::PinnedInput);
        let echo = format!("{host} {}{line}", shell.prompt());
        let step = player.session.steps();
        self.screen.print(step, style, echo.trim_start());
        let entered = shell.enter(line);
        let own = std::mem::replace(&mut self.shell, shell);
        self.handle_line_result(entered, Some(step), player);
        self.shell = own;
        self.reap_finished(player);
    }

    /// Returns what the membership change is waiting for, unless that is its own command.
    pub(super) fn wait_notice(&self, player: &Player) -> Option<WaitNotice> {
        let procedure = self
            .membership_change
            .as_ref()
            .filter(|_| player.session.is_live())?;
        let rejected = match procedure.phase {
            Phase::Running { .. } => return None,
            Phase::Queued => None,
            Phase::Rejected(operation) => Some(operation),
        };
        let (change, world) = (&procedure.change, player.session.world());
        let endpoint = change.endpoint(world, player.endpoint());
        let wait = endpoint.and_then(|it| change.wait(&player.session, it.id(), rejected?));
        let text = wait.map_or_else(|| tr!("membership.queued").to_owned(), |it| it.text);
        Some(WaitNotice { text, rejected })
    }

    fn print_hint(&mut self, text: &str, player: &Player) {
        let step = player.session.steps();
        self.screen.print_line(step, OutputStyle::Hint, text);
    }
}
