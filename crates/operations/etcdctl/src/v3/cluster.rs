//! `member …`, `move-leader`, `alarm …`.

use super::connect::{Client, connect, exactly, store, timed};
use crate::command::{Call, Command, Step};
use crate::flags::Flag;
use crate::go;
use crate::output::{Stop, exit, fail};
use crate::printer::Subcommand;
use quorum_cluster::{self as cluster, ClientSubcommand, MemberUrls, NewMember, check_url};
use quorum_kv::{AlarmRequest, Request};

pub(crate) const MEMBER: Command = Command::new("member <subcommand>", "Manage cluster membership")
    .sub(&[
        Command::new(
            "add <memberName> [options]",
            "Add a member (start its process afterwards)",
        )
        .run(add)
        .flags(&[
            PEER_URLS,
            Flag::off("learner", "add it as a learner (non-voting member)"),
        ]),
        Command::new("remove <memberID>", "Remove a member").run(|call| {
            let id = member(call)?;
            change(call, cluster::Call::MemberRemove(id), id, "removed from")
        }),
        Command::new("update <memberID> [options]", "Update a member's peer URLs")
            .run(update)
            .flags(&[PEER_URLS]),
        Command::new("list", "List the members").run(|call| {
            let job = ClientSubcommand::Call(cluster::Call::MemberList(true));
            timed(call, job, Subcommand::MemberList)
        }),
        Command::new("promote <memberID>", "Promote a learner to a voting member").run(|call| {
            let id = member(call)?;
            change(call, cluster::Call::MemberPromote(id), id, "promoted in")
        }),
    ]);

const PEER_URLS: Flag = Flag::text("peer-urls", "the member's peer URLs, comma-separated");

fn add(call: &mut Call) -> Result<Step, Stop> {
    let name = match call.args() {
        [] => return fail(exit::BAD_ARGS, "member name not provided"),
        [name] => name.clone(),
        args => {
            let mut message = "too many arguments".to_owned();
            let urls = args
                .iter()
                .filter(|arg| arg.to_ascii_lowercase().starts_with("http"));
            urls.for_each(|url| message += &format!(", did you mean --peer-urls={url}"));
            return fail(exit::BAD_ARGS, message);
        }
    };
    let limit = call.span("command-timeout");
    let (client, urls, peer_urls) = located(call)?;
    let learner = call.on("learner");
    let job = ClientSubcommand::MemberAdd(NewMember { peer_urls, learner });
    client.run(limit, job, Subcommand::MemberAdd { name, urls })
}

fn update(call: &mut Call) -> Result<Step, Stop> {
    let id = member(call)?;
    let limit = call.span("command-timeout");
    let (client, _, peer_urls) = located(call)?;
    let job = ClientSubcommand::Call(cluster::Call::MemberUpdate(MemberUrls { id, peer_urls }));
    let done = "updated in";
    client.run(limit, job, Subcommand::MemberChange { id, done })
}

/// Changes one member. `done` is a part of the message, such as `removed from`.
fn change(
    call: &mut Call,
    request: cluster::Call,
    id: u64,
    done: &'static str,
) -> Result<Step, Stop> {
    let subcommand = Subcommand::MemberChange { id, done };
    timed(call, ClientSubcommand::Call(request), subcommand)
}

/// The id of a member, from the only argument.
fn member(call: &Call) -> Result<u64, Stop> {
    let [id] = exactly(call, "member ID is not provided")?;
    go::parse_uint(&id, 16).or_else(|why| {
        let message = format!("bad member ID arg ({why}), expecting ID in Hex");
        fail(exit::BAD_ARGS, message)
    })
}

/// A client for a command about a member with URLs, and these, as typed and one by one.
fn located(call: &mut Call) -> Result<(Client, String, Vec<String>), Stop> {
    let typed = call.text("peer-urls").to_owned();
    if typed.is_empty() {
        return fail(exit::BAD_ARGS, "member peer urls not provided");
    }
    // The client checks the URLs before it sends anything.
    let client = connect(call)?;
    let urls: Vec<String> = typed.split(',').map(str::to_owned).collect();
    let checked = urls.iter().try_for_each(|url| check_url(url.trim()));
    checked.or_else(|why| fail(exit::ERROR, why))?;
    Ok((client, typed, urls))
}

pub(crate) const MOVE_LEADER: Command = Command::new(
    "move-leader <memberID>",
    "Transfer leadership to another member",
)
.run(|call| {
    let [id] = exactly(call, "move-leader command needs 1 argument")?;
    let target = go::parse_uint(&id, 16).or_else(|why| fail(exit::BAD_ARGS, why))?;
    let client = connect(call)?;
    let endpoints = client.endpoints.clone();
    let limit = call.span("command-timeout");
    let subcommand = Subcommand::MoveLeader { target, endpoints };
    client.run(limit, ClientSubcommand::MoveLeader(target), subcommand)
});

pub(crate) const ALARM: Command = Command::new("alarm <subcommand>", "Manage alarms").sub(&[
    Command::new("disarm", "Disarm all alarms").run(|call| {
        exactly::<0>(call, "alarm disarm command accepts no arguments")?;
        timed(
            call,
            ClientSubcommand::Disarm,
            Subcommand::Disarm(Vec::new()),
        )
    }),
    Command::new("list", "List all alarms").run(|call| {
        exactly::<0>(call, "alarm list command accepts no arguments")?;
        let job = store(Request::Alarm(AlarmRequest::default()));
        timed(call, job, Subcommand::Alarms)
    }),
]);
