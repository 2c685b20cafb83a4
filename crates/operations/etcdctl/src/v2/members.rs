//! The v2 `member` commands: `list`, `add`, `remove` and `update`.

use super::connect::{fail_with, run_client};
use crate::command::{Call, Command, NextStep};
use crate::go;
use crate::output::Stop;
use crate::printer::v2::V2Subcommand;
use quorum_cluster::{MemberUrls, V2ClientSubcommand, check_url};

pub(super) const MEMBER: Command =
    Command::new("member", "Manage cluster membership").subcommands(&[
        Command::new("list", "List the members").run(list),
        Command::new(
            "add <name> <peerURL>",
            "Add a member (start its process afterwards)",
        )
        .run(add),
        Command::new("remove <memberID>", "Remove a member").run(remove),
        Command::new(
            "update <memberID> <peerURLs>",
            "Update a member's peer URLs",
        )
        .run(update),
    ]);

fn list(call: &mut Call) -> Result<NextStep, Stop> {
    if !call.args().is_empty() {
        return fail_with(call, "No arguments accepted");
    }
    let subcommand = V2Subcommand::MemberList(None);
    run_client(call, V2ClientSubcommand::Members, subcommand)
}

fn add(call: &mut Call) -> Result<NextStep, Stop> {
    match call.args() {
        [_, url] if check_url(url.trim()).is_err() => fail_with(call, ERR_BAD_REQUEST),
        [name, url] => {
            let (name, members) = (name.clone(), None);
            let add = V2ClientSubcommand::MemberAdd(url.clone());
            run_client(call, add, V2Subcommand::MemberAdd { name, members })
        }
        _ => fail_with(call, "Provide a name and a single member peerURL"),
    }
}

fn remove(call: &mut Call) -> Result<NextStep, Stop> {
    let [id_arg] = call.args() else {
        return fail_with(call, "Provide a single member ID");
    };
    let (id_arg, exists) = (id_arg.clone(), None);
    let remove = V2ClientSubcommand::MemberRemove(parse_member_id(&id_arg));
    run_client(call, remove, V2Subcommand::MemberRemove { id_arg, exists })
}

fn update(call: &mut Call) -> Result<NextStep, Stop> {
    let [id_arg, urls] = call.args() else {
        let why = "Provide an ID and a list of comma separated peerURL (0xabcd http://example.com,http://example1.com)";
        return fail_with(call, why);
    };
    let peer_urls: Vec<String> = urls.split(',').map(str::to_owned).collect();
    if peer_urls.iter().any(|url| check_url(url.trim()).is_err()) {
        return fail_with(call, ERR_BAD_REQUEST);
    }
    let (id_arg, id) = (id_arg.clone(), parse_member_id(id_arg));
    let update = V2ClientSubcommand::MemberUpdate(MemberUrls { id, peer_urls });
    run_client(call, update, V2Subcommand::MemberUpdate { id_arg })
}

/// The error that etcdctl prints when the server rejects the peer URLs.
const ERR_BAD_REQUEST: &str = "unexpected status code 400";

/// Parses a member ID in canonical lowercase hexadecimal. Returns 0, which no member has, for anything else.
fn parse_member_id(id_arg: &str) -> u64 {
    let id = go::parse_uint(id_arg, 16).unwrap_or_default();
    if format!("{id:x}") == id_arg { id } else { 0 }
}
