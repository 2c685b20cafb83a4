//! The v2 `member` commands: `list`, `add`, `remove` and `update`.

use super::connect::{build_run_step, fail_without_prefix};
use crate::command::{Command, Invocation, NextStep};
use crate::go;
use crate::output::StopReason;
use crate::printer::v2::V2Subcommand;
use quorum_cluster::{MemberUrls, V2ClientSubcommand, check_url};

pub(super) const MEMBER_COMMAND: Command = Command::new("member", "Manage cluster membership")
    .with_subcommands(&[
        Command::new("list", "List the members").with_handler(list),
        Command::new(
            "add <name> <peerURL>",
            "Add a member (start its process afterwards)",
        )
        .with_handler(add),
        Command::new("remove <memberID>", "Remove a member").with_handler(remove),
        Command::new(
            "update <memberID> <peerURLs>",
            "Update a member's peer URLs",
        )
        .with_handler(update),
    ]);

fn list(call: &mut Invocation) -> Result<NextStep, StopReason> {
    if !call.args().is_empty() {
        return fail_without_prefix(call, "No arguments accepted");
    }
    let subcommand = V2Subcommand::MemberList(None);
    build_run_step(call, V2ClientSubcommand::Members, subcommand)
}

fn add(call: &mut Invocation) -> Result<NextStep, StopReason> {
    match call.args() {
        [_, url] if check_url(url.trim()).is_err() => fail_without_prefix(call, ERR_BAD_REQUEST),
        [name, url] => {
            let (name, members) = (name.clone(), None);
            let add = V2ClientSubcommand::MemberAdd(url.clone());
            build_run_step(call, add, V2Subcommand::MemberAdd { name, members })
        }
        _ => fail_without_prefix(call, "Provide a name and a single member peerURL"),
    }
}

fn remove(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let [id_arg] = call.args() else {
        return fail_without_prefix(call, "Provide a single member ID");
    };
    let (id_arg, exists) = (id_arg.clone(), None);
    let remove = V2ClientSubcommand::MemberRemove(parse_member_id(&id_arg));
    build_run_step(call, remove, V2Subcommand::MemberRemove { id_arg, exists })
}

fn update(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let [id_arg, urls] = call.args() else {
        let message = "Provide an ID and a list of comma separated peerURL (0xabcd http://example.com,http://example1.com)";
        return fail_without_prefix(call, message);
    };
    let peer_urls: Vec<String> = urls.split(',').map(str::to_owned).collect();
    if peer_urls.iter().any(|url| check_url(url.trim()).is_err()) {
        return fail_without_prefix(call, ERR_BAD_REQUEST);
    }
    let (id_arg, id) = (id_arg.clone(), parse_member_id(id_arg));
    let update = V2ClientSubcommand::MemberUpdate(MemberUrls { id, peer_urls });
    build_run_step(call, update, V2Subcommand::MemberUpdate { id_arg })
}

/// The error that etcdctl prints when the server rejects the peer URLs.
const ERR_BAD_REQUEST: &str = "unexpected status code 400";

/// Parses a member ID in canonical lowercase hexadecimal. Returns 0, which no member has, for anything else.
fn parse_member_id(id_arg: &str) -> u64 {
    let id = go::parse_uint(id_arg, 16).unwrap_or_default();
    if format!("{id:x}") == id_arg { id } else { 0 }
}
