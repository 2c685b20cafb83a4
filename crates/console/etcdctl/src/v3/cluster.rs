//! The v3 `member`, `move-leader` and `alarm` commands.

use super::connect::{Client, connect, exact_args, run_with_timeout, wrap_store_request};
use super::keys::CONSISTENCY_FLAG;
use crate::command::{Command, Invocation, NextStep};
use crate::flags::Flag;
use crate::go;
use crate::output::{StopReason, exit, fail};
use crate::printer::Subcommand;
use quorum_cluster::{self as cluster, ClientSubcommand, MemberUrls, NewMember, check_url};
use quorum_kv::{AlarmRequest, Request};

pub(crate) const MEMBER: Command = Command::new("member <subcommand>", "Manage cluster membership")
    .with_subcommands(&[
        Command::new(
            "add <memberName> [options]",
            "Add a member (start its process afterwards)",
        )
        .with_handler(add_member)
        .with_flags(&[
            PEER_URLS_FLAG,
            Flag::bool_off("learner", "add it as a learner (non-voting member)"),
        ]),
        Command::new("remove <memberID>", "Remove a member").with_handler(|call| {
            let id = parse_member_id(call)?;
            send_member_change(call, cluster::Call::MemberRemove(id), id, "removed from")
        }),
        Command::new("update <memberID> [options]", "Update a member's peer URLs")
            .with_handler(update_member)
            .with_flags(&[PEER_URLS_FLAG]),
        Command::new("list", "List the members")
            .with_handler(list_members)
            .with_flags(&[CONSISTENCY_FLAG]),
        Command::new("promote <memberID>", "Promote a learner to a voting member").with_handler(
            |call| {
                let id = parse_member_id(call)?;
                send_member_change(call, cluster::Call::MemberPromote(id), id, "promoted in")
            },
        ),
    ]);

const PEER_URLS_FLAG: Flag = Flag::text("peer-urls", "the member's peer URLs, comma-separated");

fn list_members(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let consistency = call.flag_text("consistency");
    if call.parsed.has_flag("consistency") && !["l", "s"].contains(&consistency) {
        // etcdctl quotes the default of `get --consistency` instead of the given value.
        call.out.eprintln("Error: unknown consistency flag \"l\"");
        call.out.hint("--consistency takes l or s.");
        return Err(StopReason::Exit(exit::BAD_FEATURE));
    }
    let job = ClientSubcommand::Call(cluster::Call::MemberList(consistency != "s"));
    run_with_timeout(call, job, Subcommand::MemberList)
}

fn add_member(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let name = match call.args() {
        [] => return fail(exit::BAD_ARGS, "member name not provided"),
        [name] => name.clone(),
        args => {
            let mut message = "too many arguments".to_owned();
            let is_url = |arg: &&String| arg.to_ascii_lowercase().starts_with("http");
            let urls = args.iter().filter(is_url);
            urls.for_each(|url| message += &format!(", did you mean --peer-urls={url}"));
            return fail(exit::BAD_ARGS, message);
        }
    };
    let timeout = call.flag_micros("command-timeout");
    let (client, urls, peer_urls) = connect_and_parse_urls(call)?;
    let learner = call.flag_bool("learner");
    let job = ClientSubcommand::MemberAdd(NewMember { peer_urls, learner });
    client.into_run_step(timeout, job, Subcommand::MemberAdd { name, urls })
}

fn update_member(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let id = parse_member_id(call)?;
    let timeout = call.flag_micros("command-timeout");
    let (client, _, peer_urls) = connect_and_parse_urls(call)?;
    let job = ClientSubcommand::Call(cluster::Call::MemberUpdate(MemberUrls { id, peer_urls }));
    let verb = "updated in";
    client.into_run_step(timeout, job, Subcommand::MemberChange { id, verb })
}

/// Sends a membership change for the member `id`. `verb` goes into the success message, such as `removed from`.
fn send_member_change(
    call: &mut Invocation,
    request: cluster::Call,
    id: u64,
    verb: &'static str,
) -> Result<NextStep, StopReason> {
    let subcommand = Subcommand::MemberChange { id, verb };
    run_with_timeout(call, ClientSubcommand::Call(request), subcommand)
}

/// Parses the command's only argument as a hexadecimal member ID.
fn parse_member_id(call: &Invocation) -> Result<u64, StopReason> {
    let [id] = exact_args(call, "member ID is not provided")?;
    go::parse_uint(&id, 16).or_else(|error| {
        let message = format!("bad member ID arg ({error}), expecting ID in Hex");
        fail(exit::BAD_ARGS, message)
    })
}

/// Creates a client and validates `--peer-urls`. Returns the client, the flag's raw value, and the list of URLs.
fn connect_and_parse_urls(
    call: &mut Invocation,
) -> Result<(Client, String, Vec<String>), StopReason> {
    let raw = call.flag_text("peer-urls").to_owned();
    if raw.is_empty() {
        return fail(exit::BAD_ARGS, "member peer urls not provided");
    }
    // etcd's client validates the URLs after it is created, but before it sends anything.
    let client = connect(call)?;
    let urls: Vec<String> = raw.split(',').map(str::to_owned).collect();
    let checked = urls.iter().try_for_each(|url| check_url(url.trim()));
    checked.or_else(|error| fail(exit::ERROR, error))?;
    Ok((client, raw, urls))
}

pub(crate) const MOVE_LEADER: Command = Command::new(
    "move-leader <memberID>",
    "Transfer leadership to another member",
)
.with_handler(|call| {
    let [id] = exact_args(call, "move-leader command needs 1 argument")?;
    let target = go::parse_uint(&id, 16).or_else(|error| fail(exit::BAD_ARGS, error))?;
    let client = connect(call)?;
    let endpoints = client.endpoints.clone();
    let timeout = call.flag_micros("command-timeout");
    let subcommand = Subcommand::MoveLeader { target, endpoints };
    client.into_run_step(timeout, ClientSubcommand::MoveLeader(target), subcommand)
});

pub(crate) const ALARM: Command = Command::new("alarm <subcommand>", "Manage alarms")
    .with_subcommands(&[
        Command::new("disarm", "Disarm all alarms").with_handler(|call| {
            exact_args::<0>(call, "alarm disarm command accepts no arguments")?;
            let subcommand = Subcommand::AlarmDisarm(Vec::new());
            run_with_timeout(call, ClientSubcommand::Disarm, subcommand)
        }),
        Command::new("list", "List all alarms").with_handler(|call| {
            exact_args::<0>(call, "alarm list command accepts no arguments")?;
            let job = wrap_store_request(Request::Alarm(AlarmRequest::default()));
            run_with_timeout(call, job, Subcommand::AlarmList)
        }),
    ]);
