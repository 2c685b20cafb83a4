//! Checks whether an action is possible.

use super::super::action::{Action, Links};
use super::super::action_error::{ActionError, short_enough};
use super::super::address::Address;
use super::super::client::ClientId;
use super::super::data::DataChange;
use super::super::fault::{Fault, LinkFault, MemberFault, MessageFault};
use super::super::member::Member;
use super::super::program::{Input, Job, RunId};
use super::super::require::require;
use super::runs::MAX_RUNS;
use super::{RunningProgram, World};
use quorum_raft::NodeId;
use quorum_sim::{Flight, FlightId, HeldBy, LinkSettings, PPM};
use std::collections::BTreeSet;

/// How many members there can be in the course of a run, those that were removed included.
const MAX_EVER: usize = 60;

impl World {
    /// Checks whether an action is possible now.
    ///
    /// # Errors
    /// The reason why it is impossible.
    pub fn check(&self, action: &Action) -> Result<(), ActionError> {
        match action {
            Action::Request {
                client,
                member,
                request,
            } => {
                existing_client(*client)?;
                self.check_awake(*client)?;
                self.existing(*member)?;
                Ok(request.validate()?)
            }
            Action::Run {
                client, program, ..
            } => {
                match *client {
                    ClientId::KUBECTL => self.check_of_shop(*client)?,
                    client => existing_client(client)?,
                }
                self.check_awake(*client)?;
                program.validate()?;
                let room = self.programs().count() < MAX_RUNS;
                require(room, ActionError::TooManyRuns(MAX_RUNS))
            }
            Action::Feed { run, input } => {
                let running = self.running_program(*run)?;
                if *input == Input::Exit {
                    return Ok(());
                }
                let reads = matches!(running.program.job, Job::Watch(_));
                require(reads, ActionError::ReadsNothing(*run))?;
                self.check_awake(running.client)
            }
            Action::Interrupt { run } => {
                let running = self.running_program(*run)?;
                self.check_awake(running.client)
            }
            Action::SetLoad { client, load } => {
                existing_client(*client)?;
                match load {
                    Some(workload) => {
                        self.check_awake(*client)?;
                        for member in &workload.members {
                            self.existing(*member)?;
                        }
                        Ok(workload.validate()?)
                    }
                    None => require(
                        self.workload_of(*client).is_some(),
                        ActionError::NoLoad(*client),
                    ),
                }
            }
            Action::Launch { machine, .. } => self.check_launch(*machine),
            Action::Data { change } => self.check_data(change),
            Action::Signal { client, signal } => {
                match client.is_of_shop() {
                    true => self.check_of_shop(*client)?,
                    false => existing_client(*client)?,
                }
                self.check_signal(*client, *signal)
            }
            Action::OpenShop { workers, pods } => self.check_opening(*workers, *pods),
            Action::RestartWorker { client } => self.check_worker(*client, false),
            Action::During { action, for_us } => {
                require(action.can_end(), ActionError::CannotEnd)?;
                require(*for_us > 0, ActionError::NoTime)?;
                self.check(action)
            }
            Action::At { action, time } => self.check_plan(action, *time),
            Action::Partition { groups } => self.check_groups(groups),
            Action::Heal => {
                let is_cut = self.links().any(|(_, link)| link.settings().cut);
                require(is_cut, ActionError::NothingToHeal)
            }
            Action::ResetNetwork => {
                let is_changed = self.links().any(|(_, link)| !link.has_default_settings());
                require(is_changed, ActionError::NothingToReset)
            }
            _ => match action.fault() {
                Some(Fault::Member(member, MemberFault::Join)) => self.check_join(member),
                Some(Fault::Member(member, fault)) => self.existing(member)?.check(fault),
                Some(Fault::Links(links, fault)) => self.check_links(&links, fault),
                Some(Fault::Message(flight, fault)) => self.check_message(flight, fault),
                None => unreachable!("what is no fault has a line above"),
            },
        }
    }

    /// The member must have been added, and never started.
    fn check_join(&self, member: NodeId) -> Result<(), ActionError> {
        require(
            self.member(member).is_none(),
            ActionError::HasStarted(member),
        )?;
        let known = self.rosters().any(|roster| roster.get(member).is_some());
        require(known, ActionError::NotAdded(member))?;
        let room = self.members.len() < MAX_EVER;
        require(room, ActionError::TooManyMembers(MAX_EVER))
    }

    /// No process may be running on the machine.
    fn check_launch(&self, machine: NodeId) -> Result<(), ActionError> {
        let runs = self
            .on_machine(machine)
            .is_some_and(|member| member.server().is_some());
        require(!runs, ActionError::AlreadyRunning(machine))?;
        let possible = (1..=MAX_EVER as u64).contains(&machine.0) && self.members.len() < MAX_EVER;
        require(possible, ActionError::TooManyMembers(MAX_EVER))
    }

    fn check_data(&self, change: &DataChange) -> Result<(), ActionError> {
        let there = |name: &String| {
            let known = self.directory(name).is_some();
            require(known, ActionError::NoSuchDirectory(name.clone()))
        };
        let free = |name: &String| match self.user_of(name) {
            Some(member) => Err(ActionError::DiskInUse(member)),
            None => Ok(()),
        };
        match change {
            DataChange::Copy(copy) => there(&copy.from).and_then(|()| free(&copy.to)),
            DataChange::Remove(name) => there(name).and_then(|()| free(name)),
            DataChange::CutLog(cut) => there(&cut.directory).and_then(|()| free(&cut.directory)),
            DataChange::Certificates(certificates) => {
                let machine = NodeId(certificates.machine);
                let member = self.on_machine(machine);
                let speaks_tls =
                    member.is_some_and(|member| member.client_url().starts_with("https"));
                require(speaks_tls, ActionError::NoCertificates(machine))?;
                let changes = certificates.expired != self.has_expired(machine);
                require(changes, ActionError::SameCertificates(machine))
            }
            DataChange::Restore(restore) => {
                free(&restore.directory)?;
                self.restored(restore)
                    .map(|_| ())
                    .map_err(ActionError::CannotRestore)
            }
        }
    }

    fn check_message(&self, id: FlightId, fault: MessageFault) -> Result<(), ActionError> {
        let flight = self.environment.network.flight(id);
        let flight = flight.ok_or(ActionError::NoSuchMessage(id))?;
        let held = flight.is_held_by(HeldBy::Hand);
        match fault {
            MessageFault::Drop | MessageFault::Duplicate => Ok(()),
            MessageFault::Hold => require(!held, ActionError::MessageHeld(id)),
            MessageFault::Release => require(held, ActionError::MessageNotHeld(id)),
            MessageFault::Deliver => {
                let Flight { from, to, .. } = *flight;
                let cut = self.link_settings((from, to)).cut;
                require(!cut, ActionError::LinkIsCut(from, to))?;
                match to {
                    Address::Member(member) => {
                        let runs = self.existing(member)?.server().is_some();
                        require(runs, ActionError::NotRunning(member))
                    }
                    Address::Client(_) => Ok(()),
                }
            }
        }
    }

    /// Delays and shares have to be possible. Everything else has to make a difference to at least one of the links.
    fn check_links(&self, links: &Links, fault: LinkFault) -> Result<(), ActionError> {
        let ends = self.existing_links(links)?;
        let mut settings = ends.iter().map(|ends| self.link_settings(*ends));
        match fault {
            LinkFault::Delay(latency_us, jitter_us) => short_enough([latency_us, jitter_us]),
            LinkFault::Lose(ppm) | LinkFault::Duplicate(ppm) => {
                require(ppm <= PPM, ActionError::TooProbable(ppm))
            }
            LinkFault::Cut => require(settings.any(|link| !link.cut), ActionError::AlreadyCut),
            LinkFault::Mend => require(settings.any(|link| link.cut), ActionError::NotCut),
            LinkFault::Hold => require(settings.any(|link| !link.held), ActionError::AlreadyHeld),
            LinkFault::Release => require(settings.any(|link| link.held), ActionError::NotHeld),
        }
    }

    fn check_groups(&self, groups: &[Vec<NodeId>]) -> Result<(), ActionError> {
        let mut named = BTreeSet::new();
        for id in groups.iter().flatten() {
            self.existing(*id)?;
            require(named.insert(*id), ActionError::InTwoGroups(*id))?;
        }
        let rest = usize::from(named.len() < self.members.len());
        let sides = groups.iter().filter(|group| !group.is_empty()).count() + rest;
        require(sides >= 2, ActionError::OneSided)
    }

    fn running_program(&self, run: RunId) -> Result<RunningProgram<'_>, ActionError> {
        let running = self.programs().find(|running| running.run == run);
        running.ok_or(ActionError::NoSuchRun(run))
    }

    fn existing(&self, id: NodeId) -> Result<&Member, ActionError> {
        self.member(id)
            .ok_or(ActionError::NoSuchMember(id, self.members.len()))
    }

    /// All of these links must be possible, and there must be at least one.
    fn existing_links(&self, links: &Links) -> Result<Vec<(Address, Address)>, ActionError> {
        if let Links::Of(id) | Links::From(id) | Links::To(id) = links {
            self.existing(*id)?;
        }
        let ends = self.ends_of(links);
        require(!ends.is_empty(), ActionError::NoLinks)?;
        for (from, to) in &ends {
            for end in [from, to] {
                match end {
                    Address::Member(id) => self.existing(*id).map(|_| ())?,
                    Address::Client(id) => existing_client(*id)?,
                }
            }
            let member = matches!(from, Address::Member(_)) || matches!(to, Address::Member(_));
            require(member && from != to, ActionError::NoSuchLink(*from, *to))?;
        }
        Ok(ends)
    }

    /// The settings of a link. One that does not exist yet has the default ones, and is open.
    fn link_settings(&self, (from, to): (Address, Address)) -> LinkSettings {
        let link = self.environment.network.link(from, to);
        link.map_or_else(LinkSettings::default, |link| *link.settings())
    }
}

fn existing_client(id: ClientId) -> Result<(), ActionError> {
    require(id.0 < ClientId::COUNT, ActionError::NoSuchClient(id))
}
