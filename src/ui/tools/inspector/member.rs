//! The inspector page for a member: its Raft state, its keys, and the command line that would start it in real etcd.

use super::Message;
use super::fault_form::view_form;
use super::faults::view_faults;
use crate::ui::components::{
    button, error_alert, glossary_term_button, member_view_button, on_click, term_style,
    view_action_bar,
};
use crate::ui::player::{Navigation, Player, ViewId};
use quorum_view::inspector::member::{
    DiskView, disk_view, log_range_text, lost_writes_text, stopped_log_text, synced_index_text,
};
use quorum_view::{MemberView, Names, RoleView, names};
use quorum_words::{key, tr};
use quorum_workbench::cluster_export;
use yew::prelude::*;

#[derive(Default)]
pub(crate) struct State {
    /// Whether the section with the member's etcd command line is expanded.
    pub(super) shows_start_command: bool,
    /// The command line that would start the member in real etcd, or `None` while that section is collapsed.
    pub(super) start_command: Option<String>,
    /// The contents of the member's disk, or `None` while the member is running.
    pub(super) disk_contents: Option<DiskView>,
}

impl State {
    pub(crate) fn refresh(&mut self, player: &Player) {
        let (world, member) = (player.session.world(), player.selected_member());
        self.disk_contents = disk_view(&player.session, member);
        let command = || cluster_export::multiline_start_command(world, member);
        self.start_command = self.shows_start_command.then(command);
    }

    pub(crate) fn view(&self, player: &Player, buttons: Html) -> Html {
        let names = &player.side_panel_frame().names;
        let Some(member) = player.side_panel_frame().member(player.selected_member()) else {
            let text = tr!(
                "look.absent",
                member = names.member(player.selected_member())
            );
            return html! { <p class="sect dim">{text}</p> };
        };
        let disk = self.disk_contents.as_ref();
        let disk = disk.filter(|disk| disk.member == member.id);
        let role = match member.role {
            // The note says whether the member crashed, was removed, or failed to start.
            RoleView::Crashed => member.status_label.to_string(),
            role => names::role_and_term_text(role, member.term),
        };
        html! {
            <>
                <div class="sect" data-testid="member" data-member={member.id.to_string()}>
                    <div class="row between">
                        <p><b class="title">{member.name.clone()}</b>{" "}
                            <span class="dim" data-testid="role">{role}</span></p>
                        <span class="mono faint">{member.address.clone()}</span>
                    </div>
                    {view_action_bar(player.selection(), names, ViewId::Selected)}
                    {error_alert("member-error", player.error_for_view(ViewId::Selected))}
                    <div class="row actions">{member_view_button()}{buttons}</div>
                    {view_details(member, disk, names)}
                    {view_form(player)}
                </div>
                {view_faults(player.side_panel_frame())}
                {view_keys(member, disk)}
                {view_start_command(member, self.start_command.as_deref())}
            </>
        }
    }
}

/// Renders a member's first few keys and a button that opens the keys tab. For a member that is down, the keys come
/// from its disk and there is no button.
fn view_keys(member: &MemberView, disk: Option<&DiskView>) -> Html {
    let is_down = member.role == RoleView::Crashed;
    let (keys, more) = if is_down {
        disk.map_or((&[][..], 0), |disk| (&disk.keys, disk.omitted_keys))
    } else {
        (&member.keys[..], 0)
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
                    {button("btn", tr!("keys.all"), Navigation::OpenView(ViewId::Keys))}
                }
            }
        </div>
    }
}

/// Renders the collapsible section with the member's etcd command line. `command` is `None` while it is collapsed.
fn view_start_command(member: &MemberView, command: Option<&str>) -> Html {
    html! {
        <div class="sect start-flags">
            <button type="button" class="btn ghost" aria-expanded={command.is_some().to_string()}
                onclick={on_click(Message::ToggleStartCommand)}>{tr!("real.flags")}</button>
            if let Some(command) = command {
                <pre tabindex="0" data-testid="flags" lang="en">{command.to_owned()}</pre>
                {button("btn", tr!("sidebar.real"), Navigation::ToggleView(ViewId::ClusterExport))}
            }
            if member.role == RoleView::Crashed {
                {button("btn", tr!("real.start"), Message::PrefillStartCommand)}
            }
        </div>
    }
}

/// Renders a member's term, log, vote and other state. For a member that is down, shows the state on its disk.
fn view_details(member: &MemberView, disk: Option<&DiskView>, names: &Names) -> Html {
    let none = || tr!("vital.none").to_owned();
    let name = |text: &'static str| html! { {text} };
    let row = |name: Html, test_id: &'static str, value: String| {
        html! { <><dt>{name}</dt><dd data-fact={test_id}>{value}</dd></> }
    };
    let is_down = member.role == RoleView::Crashed;
    let log = if is_down {
        stopped_log_text(member.log)
    } else {
        log_range_text(member.log, member.commit)
    };
    let voted = member.voted_for.map_or_else(none, |id| names.member(id));
    let leader = member.leader.map_or_else(none, |id| names.member(id));
    let commit = glossary_term_button(key!("word.commit-index"), tr!("look.commit"));
    let applied = glossary_term_button(key!("word.applied"), tr!("look.applied"));
    let revision = if is_down {
        disk.map(|disk| disk.revision)
    } else {
        Some(member.revision)
    };
    let lost = disk.and_then(|disk| lost_writes_text(disk.lost_writes));
    let remarks = &member.machine.fault_labels;
    html! {
        <>
            if is_down { <p class="on-disk" data-testid="on-disk">{tr!("look.on-disk")}{" "}{lost}</p> }
            <dl>
                <dt>{glossary_term_button(key!("word.term"), tr!("vital.term"))}</dt>
                <dd class="term" data-fact="term" style={term_style(member.term)}>{member.term.0}</dd>
                {row(glossary_term_button(key!("word.log"), tr!("look.log")), "log", log)}
                {row(commit, "commit", member.commit.to_string())}
                if !is_down { {row(applied, "applied", member.applied.to_string())} }
                {row(name(tr!("look.voted")), "voted", voted)}
                if !is_down {
                    {row(glossary_term_button(key!("word.leader"), tr!("role.leader")), "leader", leader)}
                    {row(name(tr!("look.disk")), "disk", synced_index_text(member.synced))}
                }
                if let Some(revision) = revision {
                    {row(glossary_term_button(key!("word.revision"), tr!("vital.revision")), "revision", revision.to_string())}
                }
                if let Some(progress) = member.progress {
                    {row(glossary_term_button(key!("word.progress"), tr!("log.progress")), "progress", names::format_match_and_next(progress))}
                }
                if !remarks.is_empty() {
                    {row(name(tr!("command.machine")), "machine", remarks.join(", "))}
                }
            </dl>
        </>
    }
}
