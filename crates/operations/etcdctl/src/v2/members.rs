//! `member …` of the version 2 API.

use super::connect::{job, say};
use crate::command::{Call, Command, Step};
use crate::go;
use crate::output::Stop;
use crate::printer::v2::V2Subcommand;
use quorum_cluster::{MemberUrls, V2ClientSubcommand, check_url};

pub(super) const MEMBER: Command = Command::new("member", "Manage cluster membership").sub(&[
    Command::new("list", "List the members").run(|call| match call.args() {
        [] => job(
            call,
            V2ClientSubcommand::Members,
            V2Subcommand::Members(None),
        ),
        _ => say(call, "No arguments accepted"),
    }),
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

fn add(call: &mut Call) -> Result<Step, Stop> {
    match call.args() {
        [_, url] if check_url(url.trim()).is_err() => say(call, BAD_REQUEST),
        [name, url] => {
            let (name, members) = (name.clone(), None);
            let add = V2ClientSubcommand::MemberAdd(url.clone());
            job(call, add, V2Subcommand::MemberAdd { name, members })
        }
        _ => say(call, "Provide a name and a single member peerURL"),
    }
}

fn remove(call: &mut Call) -> Result<Step, Stop> {
    let [typed] = call.args() else {
        return say(call, "Provide a single member ID");
    };
    let (typed, known) = (typed.clone(), None);
    let remove = V2ClientSubcommand::MemberRemove(member_id(&typed));
    job(call, remove, V2Subcommand::MemberRemove { typed, known })
}

fn update(call: &mut Call) -> Result<Step, Stop> {
    let [typed, urls] = call.args() else {
        let why = "Provide an ID and a list of comma separated peerURL (0xabcd http://example.com,http://example1.com)";
        return say(call, why);
    };
    let peer_urls: Vec<String> = urls.split(',').map(str::to_owned).collect();
    if peer_urls.iter().any(|url| check_url(url.trim()).is_err()) {
        return say(call, BAD_REQUEST);
    }
    let (typed, id) = (typed.clone(), member_id(typed));
    let update = V2ClientSubcommand::MemberUpdate(MemberUrls { id, peer_urls });
    job(call, update, V2Subcommand::MemberUpdate { typed })
}

/// What etcdctl prints if a member refuses the URLs.
const BAD_REQUEST: &str = "unexpected status code 400";

/// A member's id, in hexadecimal. If it is not valid: 0, which no member has.
fn member_id(typed: &str) -> u64 {
    let id = go::parse_uint(typed, 16).unwrap_or_default();
    if format!("{id:x}") == typed { id } else { 0 }
}
