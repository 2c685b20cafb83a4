//! The page of a member: its state, its keys, and the command that would start it with real etcd.

use super::Message;
use super::faults::faults;
use super::form::form;
use crate::ui::elements::{be_button, button, click, command_bar, define, error, term_style};
use crate::ui::run::{Navigation, Run, ViewId};
use crate::view::cluster_export;
use crate::view::inspector::member::{
    DiskView, disk_view, log_on_disk_text, log_range_text, lost_writes_text, synced_index_text,
};
use crate::view::{MemberView, Names, RoleView, names};
use crate::words::{key, tr};
use yew::prelude::*;

#[derive(Default)]
pub struct State {
    /// Whether the command that starts the member is shown.
    pub(super) flags: bool,
    /// The command that would start the member with real etcd, if it is shown.
    pub(super) command: Option<String>,
    /// What the disk of the member holds, if it is down.
    pub(super) disk: Option<DiskView>,
}

impl State {
    /// Updates the command, and what the disk holds.
    pub fn refresh(&mut self, run: &Run) {
        let world = run.session.world();
        self.disk = disk_view(&run.session, run.member);
        self.command = self
            .flags
            .then(|| cluster_export::multiline_start_command(world, run.member));
    }

    /// Draws the page of the selected member.
    pub fn view(&self, run: &Run) -> Html {
        let Some(member) = run.side_frame.member(run.member) else {
            let words = tr!(
                "look.absent",
                member = run.side_frame.names.member(run.member)
            );
            return html! { <p class="sect dim">{words}</p> };
        };
        let disk = self.disk.as_ref();
        let disk = disk.filter(|disk| disk.member == member.id);
        let role = match member.role {
            // Crashed, removed, or not able to start.
            RoleView::Crashed => member.note.to_string(),
            role => names::role(role, member.term),
        };
        html! {
            <>
                <div class="sect" data-testid="member" data-member={member.id.to_string()}>
                    <div class="row between">
                        <p><b class="title">{member.name.clone()}</b>{" "}
                            <span class="dim" data-testid="role">{role}</span></p>
                        <span class="mono faint">{member.address.clone()}</span>
                    </div>
                    {command_bar(&run.selection, &run.side_frame.names, ViewId::Selected)}
                    {error("member-error", run.notice_at(ViewId::Selected))}
                    {be_button()}
                    {facts(member, disk, &run.side_frame.names)}
                    {form(run)}
                </div>
                {faults(&run.side_frame)}
                {keys(member, disk)}
                {flags(member, self.command.as_deref())}
            </>
        }
    }
}

/// The first keys, and a button that leads to all of them. Nobody can list those of a member that is down.
fn keys(member: &MemberView, disk: Option<&DiskView>) -> Html {
    let is_down = member.role == RoleView::Crashed;
    let (keys, more) = match is_down {
        true => disk.map_or((&[][..], 0), |disk| (&disk.keys, disk.more_keys)),
        false => (&member.keys[..], 0),
    };
    let rows = keys.iter().map(|key| {
        html! {
            <tr key={key.key.clone()} data-key={key.key.clone()}>
                <th scope="row">{key.key.clone()}</th><td>{key.value.clone()}</td>
                <td class="num">{key.mod_revision}</td>
            </tr>
        }
    });
    html! {
        <div class="sect">
            <h2>{tr!("look.keys")}</h2>
            if keys.is_empty() {
                <p class="faint">{tr!("look.no-keys")}</p>
            } else {
                <table class="keys" data-testid="keys">
                    <thead><tr>
                        <th scope="col">{tr!("write.key")}</th><th scope="col">{tr!("write.value")}</th>
                        <th scope="col" class="num">{tr!("vital.revision")}</th>
                    </tr></thead>
                    <tbody>{for rows}</tbody>
                </table>
                if more > 0 { <p class="faint">{tr!("keys.more", n = more)}</p> }
                if !is_down {
                    {button("btn", tr!("keys.all"), Navigation::Open(ViewId::Keys))}
                }
            }
        </div>
    }
}

/// The command line that starts the member with real etcd.
fn flags(member: &MemberView, command: Option<&str>) -> Html {
    html! {
        <div class="sect start-flags">
            <button type="button" class="btn ghost" aria-expanded={command.is_some().to_string()}
                onclick={click(Message::Flags)}>{tr!("real.flags")}</button>
            if let Some(command) = command {
                <pre tabindex="0" data-testid="flags" lang="en">{command.to_owned()}</pre>
                {button("btn", tr!("sidebar.real"), Navigation::Toggle(ViewId::Real))}
            }
            if member.role == RoleView::Crashed {
                {button("btn", tr!("real.start"), Message::Start)}
            }
        </div>
    }
}

/// The state of the member: of its process or, while it is down, what its disk holds.
fn facts(member: &MemberView, disk: Option<&DiskView>, names: &Names) -> Html {
    let none = || tr!("vital.none").to_owned();
    let name = |text: &'static str| html! { {text} };
    let fact = |name: Html, test: &'static str, value: String| {
        html! { <><dt>{name}</dt><dd data-fact={test}>{value}</dd></> }
    };
    let is_down = member.role == RoleView::Crashed;
    let log = match is_down {
        true => log_on_disk_text(member.log),
        false => log_range_text(member.log, member.commit),
    };
    let voted = member.voted_for.map_or_else(none, |id| names.member(id));
    let leader = member.leader.map_or_else(none, |id| names.member(id));
    let commit = define(key!("word.commit-index"), tr!("look.commit"));
    let applied = define(key!("word.applied"), tr!("look.applied"));
    let revision = match is_down {
        true => disk.map(|disk| disk.revision),
        false => Some(member.revision),
    };
    let lost = disk.and_then(|disk| lost_writes_text(disk.lost_writes));
    let remarks = &member.machine.remarks;
    html! {
        <>
            if is_down { <p class="on-disk" data-testid="on-disk">{tr!("look.on-disk")}{" "}{lost}</p> }
            <dl>
                <dt>{define(key!("word.term"), tr!("vital.term"))}</dt>
                <dd class="term" data-fact="term" style={term_style(member.term)}>{member.term.0}</dd>
                {fact(define(key!("word.log"), tr!("look.log")), "log", log)}
                {fact(commit, "commit", member.commit.to_string())}
                if !is_down { {fact(applied, "applied", member.applied.to_string())} }
                {fact(name(tr!("look.voted")), "voted", voted)}
                if !is_down {
                    {fact(define(key!("word.leader"), tr!("role.leader")), "leader", leader)}
                    {fact(name(tr!("look.disk")), "disk", synced_index_text(member.synced))}
                }
                if let Some(revision) = revision {
                    {fact(define(key!("word.revision"), tr!("vital.revision")), "revision", revision.to_string())}
                }
                if let Some(progress) = member.progress {
                    {fact(define(key!("word.progress"), tr!("log.progress")), "progress", names::format_progress(progress))}
                }
                if !remarks.is_empty() {
                    {fact(name(tr!("command.machine")), "machine", remarks.join(", "))}
                }
            </dl>
        </>
    }
}
