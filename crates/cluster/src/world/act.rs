//! Carries out actions.

use super::super::action::{Action, Links};
use super::super::action_error::ActionError;
use super::super::address::Address;
use super::super::call::Call;
use super::super::fault::{Fault, LinkFault, MemberFault};
use super::super::identity::{MemberInfo, usual_name, usual_peer_url};
use super::super::member::{Member, Roster, Server};
use super::super::program::Job;
use super::super::trace::Fact;
use super::World;
use quorum_raft::NodeId;
use quorum_sim::{FaultId, Link, LinkChange, LinkOptions};
use std::sync::Arc;

impl World {
    /// Does something to the world, as a step of its own.
    ///
    /// # Errors
    /// The action is impossible now, with the reason. Nothing has changed then.
    pub fn act(&mut self, action: Action) -> Result<(), ActionError> {
        self.check(&action)?;
        self.environment.steps += 1;
        self.note(Fact::Acted(Box::new(action.clone())));
        self.perform(action, None);
        self.drop_dead();
        Ok(())
    }

    /// Carries out an action that [`World::check`] allows: for good, or until `fault` ends.
    pub(super) fn perform(&mut self, action: Action, fault: Option<FaultId>) {
        match action {
            Action::Request {
                client,
                member,
                request,
            } => {
                let deadline = self.environment.now.after(self.options.client_timeout_us);
                self.call(client, member, Arc::new(Call::Store(request)), deadline);
            }
            Action::Run {
                client,
                program,
                typed,
            } => {
                self.note_name(&program.job, &typed);
                self.begin_program(client, *program);
            }
            Action::Feed { run, input } => self.with_run(run, |run, out| run.feed(out, input)),
            Action::Interrupt { run } => self.with_run(run, |run, out| run.interrupt(out)),
            Action::SetLoad { client, load } => self.set_workload(client, load, fault),
            Action::Launch { machine, launch } => self.launch(machine, *launch),
            Action::Data { change } => self.change_data(*change),
            Action::Signal { client, signal } => self.signal(client, signal, fault),
            Action::OpenShop { workers, pods } => self.open_shop(workers, pods),
            Action::RestartWorker { client } => self.restart_worker(client),
            Action::During { action, for_us } => self.begin(*action, for_us),
            Action::At { action, time } => self.plan(*action, time),
            Action::Partition { groups } => self.partition(&groups, fault),
            Action::Heal => self.change_all_links(|_| vec![LinkChange::Cut(false)]),
            Action::ResetNetwork => self.change_all_links(|link| as_usual(*link.default_options())),
            other => match other.fault() {
                Some(Fault::Member(id, MemberFault::Join)) => self.join(id),
                Some(Fault::Member(id, MemberFault::Restart)) => self.restart(id),
                Some(Fault::Member(id, MemberFault::Stop)) => self.stop(id),
                Some(Fault::Member(id, what)) => {
                    self.with_member(id, |member, out| member.undergo(what, fault, out));
                }
                Some(Fault::Links(links, what)) => {
                    if what == LinkFault::Mend {
                        self.mended_at = self.environment.now;
                    }
                    self.set_links(&links, what.into(), fault);
                }
                Some(Fault::Message(flight, what)) => self.act_on_message(flight, what),
                None => unreachable!("{other:?} is no fault, so it has a line above"),
            },
        }
    }

    /// Starts the process of an added member for the first time. If its peer URL is the usual one of some member, it
    /// gets the addresses of that member, unless they are taken.
    fn join(&mut self, id: NodeId) {
        let like = self.named_by_url(id).unwrap_or(id);
        let name = self.name_of_added(id);
        self.seat(id, like);
        self.with_member(id, |member, _| member.name = name.into());
        self.start(id);
    }

    /// Remembers the name in `etcdctl member add NAME`. The members are not told of it: a member tells its name itself
    /// when it starts.
    fn note_name(&mut self, job: &Job, typed: &str) {
        if self.options.behaviour().added_members_keep_names()
            && let Job::MemberAdd(new) = job
            && let (Some(url), Some(name)) = (new.peer_urls.first(), added_name(typed))
        {
            self.added_names.insert(url.clone(), name);
        }
    }

    /// The name that an added member will have: the one that it was added with, if that is known and free.
    fn name_of_added(&self, id: NodeId) -> String {
        let url = self.url_of_added(id);
        let known = url.and_then(|url| self.added_names.get(url));
        let usual = || usual_name(self.named_by_url(id).unwrap_or(id));
        let free = known.filter(|name| !self.is_taken(name));
        free.cloned().unwrap_or_else(usual)
    }

    /// The member whose usual peer URL an added member has, if no running member has the name that belongs to it.
    fn named_by_url(&self, id: NodeId) -> Option<NodeId> {
        let url = self.url_of_added(id)?;
        let is_free = |id: NodeId| !self.is_taken(&usual_name(id));
        let mut members = (1..64).map(NodeId);
        members.find(|other| usual_peer_url(*other) == *url && is_free(*other))
    }

    fn url_of_added(&self, id: NodeId) -> Option<&String> {
        let info = self.rosters().find_map(|roster| roster.get(id))?;
        info.peer_urls.first()
    }

    fn is_taken(&self, name: &str) -> bool {
        let has_it = |member: &Member| member.server().is_some() && member.name() == name;
        self.members.iter().any(has_it)
    }

    /// The members that were added and have never been started, and the names that they will have.
    pub fn unstarted(&self) -> Vec<(NodeId, String)> {
        let added = self.roster().into_iter().map(|(id, _)| id);
        let added = added.filter(|id| self.member(*id).is_none());
        added.map(|id| (id, self.name_of_added(id))).collect()
    }

    /// The members of the cluster, as known to the running member that has applied most of the log.
    pub fn roster(&self) -> Vec<(NodeId, MemberInfo)> {
        let servers = self.members.iter().filter_map(Member::server);
        let best = servers.max_by_key(|server| server.node().applied_index());
        let members = best.map(|server| server.roster().members());
        let members = members.into_iter().flatten();
        members.map(|(id, info)| (id, info.clone())).collect()
    }

    /// The members of the cluster, as each running member knows them.
    pub(super) fn rosters(&self) -> impl Iterator<Item = &Roster> {
        let servers = self.members.iter().filter_map(Member::server);
        servers.map(Server::roster)
    }

    pub(super) fn restart(&mut self, id: NodeId) {
        if let Some((machine, launch)) = self.without_own_data(id) {
            return self.launch(machine, launch);
        }
        self.start(id);
    }

    /// Cuts exactly the links between members of different groups.
    fn partition(&mut self, groups: &[Vec<NodeId>], fault: Option<FaultId>) {
        let side = |id: NodeId| groups.iter().position(|group| group.contains(&id));
        for (from, to) in self.member_links() {
            let ends = (Address::Member(from), Address::Member(to));
            let network = &mut self.environment.network;
            network.change_link(ends, LinkChange::Cut(false), None);
            if side(from) != side(to) {
                network.change_link(ends, LinkChange::Cut(true), fault);
            }
        }
        self.release_held();
    }

    fn set_links(&mut self, links: &Links, change: LinkChange, fault: Option<FaultId>) {
        for ends in self.ends_of(links) {
            if let (Address::Client(client), Address::Member(member))
            | (Address::Member(member), Address::Client(client)) = ends
            {
                self.environment.wire_client(client, member);
            }
            self.environment.network.change_link(ends, change, fault);
        }
        self.release_held();
    }

    /// Changes every link for good.
    fn change_all_links(&mut self, changes: impl Fn(&Link) -> Vec<LinkChange>) {
        self.mended_at = self.environment.now;
        let links = self.environment.network.links();
        let all: Vec<_> = links.map(|(ends, link)| (ends, changes(link))).collect();
        for (ends, changes) in all {
            for change in changes {
                self.environment.network.change_link(ends, change, None);
            }
        }
        self.release_held();
    }

    /// All ordered pairs of members.
    pub(super) fn member_links(&self) -> Vec<(NodeId, NodeId)> {
        let ids = || self.members.ids();
        let pairs = ids().flat_map(|from| ids().map(move |to| (from, to)));
        pairs.filter(|(from, to)| from != to).collect()
    }

    /// The links that are meant, even if they do not exist.
    pub(super) fn ends_of(&self, links: &Links) -> Vec<(Address, Address)> {
        if let Links::List(list) = links {
            return list.clone();
        }
        let all = self.member_links().into_iter();
        let meant = all.filter(|(from, to)| links.has(*from, *to));
        meant.map(|(from, to)| (from.into(), to.into())).collect()
    }
}

/// What makes a link as it was at the start.
fn as_usual(usual: LinkOptions) -> Vec<LinkChange> {
    vec![
        LinkChange::Delay {
            latency_us: usual.latency_us,
            jitter_us: usual.jitter_us,
        },
        LinkChange::Loss(usual.loss_ppm),
        LinkChange::Duplication(usual.duplicate_ppm),
        LinkChange::Cut(false),
        LinkChange::Held(false),
    ]
}

/// Flags of `etcdctl member add` that have no value behind them.
const SWITCHES: [&str; 8] = [
    "--",
    "--debug",
    "--help",
    "--hex",
    "--insecure-discovery",
    "--insecure-skip-tls-verify",
    "--insecure-transport",
    "--learner",
];

/// The name in `etcdctl member add NAME --peer-urls URL`, also if it comes last.
fn added_name(typed: &str) -> Option<String> {
    let mut words = typed.split_whitespace();
    words.find(|word| *word == "add")?;
    let name = loop {
        let word = words.next()?;
        if !word.starts_with('-') {
            break word.trim_matches(['"', '\'']);
        }
        let is_long = word.starts_with("--") && !word.contains('=');
        if is_long && !SWITCHES.contains(&word) || ["-d", "-w"].contains(&word) {
            words.next();
        }
    };
    (!name.is_empty()).then(|| name.to_owned())
}
