//! `get`, `put`, `del`, `compaction`.

use super::connect::{connect, exactly, range, store, timed};
use crate::command::{Call, Command, Step};
use crate::flags::Flag;
use crate::go;
use crate::output::{Format, Stop, exit, fail};
use crate::printer::Subcommand;
use bytes::Bytes;
use quorum_kv::{
    CompactionRequest, DeleteRangeRequest, LeaseId, PutRequest, RangeRequest, Request, SortOrder,
    SortTarget,
};

pub(crate) const GET: Command = Command::new(
    "get [options] <key> [range_end]",
    "Read a key or a range of keys",
)
.run(get)
.flags(&[
    Flag::text(
        "consistency",
        "l: linearizable; s: serializable (may be stale)",
    )
    .default("l"),
    Flag::text("order", "sort order: ASCEND or DESCEND"),
    Flag::text("sort-by", "sort by CREATE, KEY, MODIFY, VALUE or VERSION"),
    Flag::int("limit", "maximum number of results"),
    Flag::off("prefix", "all keys with this prefix"),
    Flag::off("from-key", "all keys from this key onwards"),
    Flag::int("rev", "read as of this revision"),
    Flag::off("keys-only", "print only the keys"),
    Flag::off("count-only", "print only the count"),
    Flag::off("print-value-only", "print only the values (simple output)"),
]);

fn get(call: &mut Call) -> Result<Step, Stop> {
    let request = range_request(call)?;
    let limit = call.span("command-timeout");
    let client = connect(call)?;
    let value_only = call.on("print-value-only");
    // etcdctl only complains about these combinations after it has received the answer.
    let complaint = if call.on("count-only") && client.format != Format::Fields {
        Some("--count-only is only for `--write-out=fields`")
    } else if value_only && client.format != Format::Simple {
        Some("print-value-only is only for `--write-out=simple`")
    } else {
        None
    };
    let subcommand = Subcommand::Get {
        value_only,
        complaint,
    };
    client.run(limit, store(Request::Range(request)), subcommand)
}

pub(crate) const PUT: Command = Command::new(
    "put [options] <key> <value> (the value may come from standard input)",
    "Store a value under a key",
)
.run(|call| {
    let request = Request::Put(put_request(call)?);
    timed(call, store(request), Subcommand::Plain)
})
.flags(&[
    Flag::text("lease", "the lease to attach the key to, in hexadecimal").default("0"),
    Flag::off("prev-kv", "print the previous key and value"),
    Flag::off("ignore-value", "keep the current value"),
    Flag::off("ignore-lease", "keep the current lease"),
]);

pub(crate) const DEL: Command = Command::new(
    "del [options] <key> [range_end]",
    "Delete a key or a range of keys",
)
.run(|call| {
    let request = Request::DeleteRange(delete_request(call)?);
    timed(call, store(request), Subcommand::Plain)
})
.flags(&[
    Flag::off("prefix", "all keys with this prefix"),
    Flag::off("prev-kv", "print the deleted keys and values"),
    Flag::off("from-key", "all keys from this key onwards"),
    Flag::off("range", "delete a range without a warning"),
]);

pub(crate) const COMPACTION: Command = Command::new(
    "compaction [options] <revision>",
    "Discard the history before a revision",
)
.run(|call| {
    let [text] = exactly(call, "compaction command needs 1 argument")?;
    let revision = go::parse_int(&text, 10).or_else(|why| fail(exit::ERROR, why))?;
    let physical = call.on("physical");
    let client = connect(call)?;
    let request = Request::Compaction(CompactionRequest { revision, physical });
    let limit = call.span("command-timeout");
    client.run(limit, store(request), Subcommand::Compaction(revision))
})
.flags(&[Flag::off(
    "physical",
    "wait until old revisions are physically removed",
)]);

/// The request that `get` sends.
pub(super) fn range_request(call: &mut Call) -> Result<RangeRequest, Stop> {
    let args = call.args();
    let Some(key) = args.first() else {
        let message = "get command needs one argument as key and an optional argument as range_end";
        return fail(exit::BAD_ARGS, message);
    };
    exclusive(call, "prefix", "from-key")?;
    exclusive(call, "keys-only", "count-only")?;
    let serializable = match call.text("consistency") {
        "s" => true,
        "l" => false,
        other => {
            let why = format!("unknown consistency flag {}", go::quote(other.as_bytes()));
            return fail(exit::BAD_FEATURE, why);
        }
    };
    let (key, range_end) = checked_range(call, key, args.get(1))?;
    let (order, target) = (call.text("order"), call.text("sort-by"));
    let mut sort_order = match order.to_ascii_uppercase().as_str() {
        "" => SortOrder::None,
        "ASCEND" => SortOrder::Ascend,
        "DESCEND" => SortOrder::Descend,
        _ => return fail(exit::BAD_FEATURE, format!("bad sort order {order}")),
    };
    let sort_target = match target.to_ascii_uppercase().as_str() {
        "" | "KEY" => SortTarget::Key,
        "CREATE" => SortTarget::Create,
        "MODIFY" => SortTarget::Mod,
        "VALUE" => SortTarget::Value,
        "VERSION" => SortTarget::Version,
        _ => return fail(exit::BAD_FEATURE, format!("bad sort target {target}")),
    };
    if sort_target == SortTarget::Key && sort_order == SortOrder::Ascend {
        // Keys are in this order anyway.
        sort_order = SortOrder::None;
    }
    Ok(RangeRequest {
        key,
        range_end,
        limit: call.int("limit"),
        revision: call.int("rev").max(0),
        sort_order,
        sort_target,
        serializable,
        keys_only: call.on("keys-only"),
        count_only: call.on("count-only"),
        ..RangeRequest::default()
    })
}

pub(super) fn put_request(call: &mut Call) -> Result<PutRequest, Stop> {
    const NEEDS: &str = "put command needs 1 argument and input from stdin or 2 arguments";
    let args = call.args();
    let Some(key) = args.first().cloned() else {
        return fail(exit::BAD_ARGS, NEEDS);
    };
    let ignore_value = call.on("ignore-value");
    if ignore_value && args.len() > 1 {
        let message = "put command needs only 1 argument when 'ignore-value' is set";
        return fail(exit::BAD_ARGS, message);
    }
    let value = match args.get(1) {
        _ if ignore_value => String::new(),
        Some(value) => value.clone(),
        None => match call.input.rest()? {
            "" => return fail(exit::BAD_ARGS, NEEDS),
            value => value.to_owned(),
        },
    };
    let lease = go::parse_int(call.text("lease"), 16).or_else(|why| {
        let message = format!("bad lease ID ({why}), expecting ID in Hex");
        fail(exit::BAD_ARGS, message)
    })?;
    Ok(PutRequest {
        key: key.into(),
        value: value.into(),
        lease: LeaseId(lease),
        prev_kv: call.on("prev-kv"),
        ignore_value,
        ignore_lease: call.on("ignore-lease"),
    })
}

pub(super) fn delete_request(call: &mut Call) -> Result<DeleteRangeRequest, Stop> {
    let args = call.args();
    let ([key] | [key, _]) = args else {
        let message = "del command needs one argument as key and an optional argument as range_end";
        return fail(exit::BAD_ARGS, message);
    };
    exclusive(call, "prefix", "from-key")?;
    let (key, range_end) = checked_range(call, key, args.get(1))?;
    if args.len() > 1 && !call.on("range") {
        call.out.error(
            "In etcd v3.6, the operation will be suspended for a few seconds to provide the user \
             time to verify range.",
        );
    }
    Ok(DeleteRangeRequest {
        key,
        range_end,
        prev_kv: call.on("prev-kv"),
    })
}

/// Fails if both flags are on.
fn exclusive(call: &Call, one: &str, other: &str) -> Result<(), Stop> {
    if !(call.on(one) && call.on(other)) {
        return Ok(());
    }
    let why = format!("`--{one}` and `--{other}` cannot be set at the same time, choose one");
    fail(exit::BAD_ARGS, why)
}

/// A [`range`], for which one argument is enough if there is a flag.
fn checked_range(call: &Call, key: &str, end: Option<&String>) -> Result<(Bytes, Bytes), Stop> {
    if end.is_some() && (call.on("prefix") || call.on("from-key")) {
        let why =
            "too many arguments, only accept one argument when `--prefix` or `--from-key` is set";
        return fail(exit::BAD_ARGS, why);
    }
    Ok(range(call, key, end))
}
