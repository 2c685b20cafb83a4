//! Prints the responses to `member`, `move-leader` and `alarm` commands.

use crate::go;
use crate::json::to_go_json;
use crate::output::{Format, StopReason, Stream};
use crate::printer::{Printer, Subcommand};
use crate::table;
use crate::version::Release;
use crate::writer::ResponseWriter;
use quorum_cluster::{Header, MemberInfo};
use quorum_kv::{AlarmMember, AlarmType};
use serde_json::{Value, json};

impl Printer {
    pub(crate) fn print_member_response(
        &mut self,
        header: &Header,
        member: Option<&MemberInfo>,
        members: &[MemberInfo],
    ) -> Result<(), StopReason> {
        let cluster = header.cluster_id;
        let text = match (&self.subcommand, member) {
            (Subcommand::MemberList, _) => return self.print_member_list(header, members),
            // In older recorded runs, `member add` also requests the member list, to wait until it is up to date. That
            // response isn't printed.
            (Subcommand::MemberAdd { .. }, None) => return Ok(()),
            (Subcommand::MemberAdd { name, urls }, Some(member)) => {
                // The new member needs these settings to join the cluster.
                let settings = format_join_env(name, member.id, members);
                let urls = go::quote(urls.as_bytes());
                let names_role = member.is_learner && self.release.member_add_names_learner;
                let role = if names_role { " as learner" } else { "" };
                format!(
                    "Member {:16x} added{role} to cluster {cluster:16x}\n\n{settings}ETCD_INITIAL_ADVERTISE_PEER_URLS={urls}\nETCD_INITIAL_CLUSTER_STATE=\"existing\"\n",
                    member.id
                )
            }
            (Subcommand::MemberChange { verb, .. }, _)
                if *verb == "promoted in"
                    && self.format != Format::Simple
                    && self.release.member_promote_panics =>
            {
                return self.simulate_panic("a promotion");
            }
            (Subcommand::MemberChange { id, verb }, _) => {
                format!("Member {id:16x} {verb} cluster {cluster:16x}\n")
            }
            _ => String::new(),
        };
        self.reject_fields_format()?;
        let added = member.filter(|_| matches!(self.subcommand, Subcommand::MemberAdd { .. }));
        self.print(&text, |writer| {
            writer.header(header);
            if let Some(member) = added {
                writer.object("member", |writer| write_member(writer, member));
            }
            writer.list("members", members, write_member);
        })
    }

    fn print_member_list(
        &mut self,
        header: &Header,
        members: &[MemberInfo],
    ) -> Result<(), StopReason> {
        if self.format == Format::Json && self.hex {
            self.out
                .println(&hex_member_list_json(self.release, header, members));
            return Ok(());
        }
        let cells = |member: &MemberInfo| {
            // A new member has no name until it has started for the first time.
            let is_new = member.name.is_empty();
            let state = if is_new { "unstarted" } else { "started" };
            vec![
                format!("{:x}", member.id),
                state.to_owned(),
                member.name.clone(),
                member.peer_urls.join(","),
                member.client_urls.join(","),
                member.is_learner.to_string(),
            ]
        };
        let rows: Vec<Vec<String>> = members.iter().map(cells).collect();
        if self.format == Format::Table {
            const HEADING: [&str; 6] = [
                "ID",
                "Status",
                "Name",
                "Peer Addrs",
                "Client Addrs",
                "Is Learner",
            ];
            self.out
                .print(Stream::Stdout, &table::render_wrapped(&HEADING, &rows));
            return Ok(());
        }
        let text: String = rows.iter().map(|row| row.join(", ") + "\n").collect();
        self.print(&text, |writer| {
            writer.header(header);
            writer.list("members", members, write_member);
        })
    }

    pub(crate) fn print_move_leader(&mut self, from: u64, to: u64) -> Result<(), StopReason> {
        self.reject_fields_format()?;
        let target = match self.subcommand {
            Subcommand::MoveLeader { target, .. } => target,
            _ => to,
        };
        let text = format!("Leadership transferred from {from:x} to {target:x}\n");
        self.print(&text, |_| {})
    }

    /// Prints a list of alarms. `header` is `None` for `alarm disarm`.
    pub(crate) fn print_alarms(
        &mut self,
        header: Option<&Header>,
        alarms: &[AlarmMember],
    ) -> Result<(), StopReason> {
        if header.is_none() && self.format == Format::Fields {
            return self.simulate_panic("disarmed alarms");
        }
        let name = |alarm: &AlarmMember| match alarm.alarm {
            AlarmType::None => "NONE",
            AlarmType::NoSpace => "NOSPACE",
            AlarmType::Corrupt => "CORRUPT",
        };
        let line =
            |alarm: &AlarmMember| format!("memberID:{} alarm:{} \n", alarm.member, name(alarm));
        let text: String = alarms.iter().map(line).collect();
        self.print(&text, |writer| {
            if let Some(header) = header {
                writer.header(header);
            }
            writer.list("alarms", alarms, |writer, alarm| {
                writer.id_field("memberID", "MemberID", alarm.member);
                writer.field("alarm", "", alarm.alarm as i64);
                writer.push_raw_line(&format!("\"AlarmType\" : {}\n", name(alarm)));
            });
        })
    }
}

/// Formats the `ETCD_NAME=…` and `ETCD_INITIAL_CLUSTER=…` lines for the new member with the given name and ID.
pub(crate) fn format_join_env(name: &str, id: u64, members: &[MemberInfo]) -> String {
    let mut all = Vec::new();
    for member in members {
        let name = if member.id == id { name } else { &member.name };
        all.extend(member.peer_urls.iter().map(|url| format!("{name}={url}")));
    }
    let (name, all) = (name.as_bytes(), all.join(","));
    let (name, all) = (go::quote(name), go::quote(all.as_bytes()));
    format!("ETCD_NAME={name}\nETCD_INITIAL_CLUSTER={all}\n")
}

fn write_member(writer: &mut ResponseWriter, member: &MemberInfo) {
    writer.id_field("ID", "ID", member.id);
    writer.field("name", "Name", &member.name[..]);
    writer.field("peerURLs", "", &member.peer_urls[..]);
    writer.field("clientURLs", "", &member.client_urls[..]);
    for url in &member.peer_urls {
        writer.field("", "PeerURL", &url[..]);
    }
    for url in &member.client_urls {
        writer.field("", "ClientURL", &url[..]);
    }
    writer.field("isLearner", "IsLearner", member.is_learner);
    writer.push_raw_line("");
}

/// Formats `member list --hex` as JSON. etcdctl has separate code for this case, so the field names differ.
fn hex_member_list_json(release: &Release, header: &Header, members: &[MemberInfo]) -> String {
    let hex = |id: u64| format!("{id:x}");
    let urls = |urls: &[String]| match urls {
        [] => Value::Null,
        urls => json!(urls),
    };
    let member = |member: &MemberInfo| {
        json!({
            "ID": hex(member.id),
            "name": member.name,
            "peerURLs": urls(&member.peer_urls),
            release.hex_client_urls_key: urls(&member.client_urls),
        })
    };
    to_go_json(&json!({
        "header": {
            "cluster_id": hex(header.cluster_id),
            "member_id": hex(header.member_id),
            "raft_term": header.raft_term,
        },
        "members": members.iter().map(member).collect::<Vec<_>>(),
    }))
}
